#include "sim/machine/syscalls/clocks.h"

#include <elf.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/times.h>

#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/random_calls.h"

/* Who looks at the clock so often in a turn waits for it: then it goes on, as looking takes a while. */
#define LOOKS_FREE 5000u
#define LOOK_NS 1000u
#define PAUSE_NS 50000u /* while others have their turn: two who wait so would take turns for each look */
#define WORK_NS LOOK_NS /* of a processor's time for each look at that */

static uint64_t base_ns(long clock)
{
	return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI ||
			       clock == CLOCK_REALTIME_ALARM
		       ? VIRTUAL_EPOCH_NS
		       : VIRTUAL_UPTIME_NS;
}

uint64_t moment_ns(long clock, const struct __kernel_timespec *time)
{
	uint64_t ns = ns_of(time), base = base_ns(clock);

	return ns > base ? ns - base : 0;
}

uint64_t real_now_ns(void)
{
	struct __kernel_timespec time = {0};

	K(clock_gettime, CLOCK_REALTIME, &time);
	return ns_of(&time);
}

static void look_at_story_clock(void)
{
	struct own *thread = own();

	if (++thread->looks <= LOOKS_FREE)
		return;
	if (now_ns() + LOOK_NS < shared->next_ns) {
		atomic_fetch_add(&shared->now_ns, LOOK_NS);
		return;
	}
	thread->looks = 0; /* something else comes first */
	give_turn(after_ns(PAUSE_NS), WAIT_TIME, "for time to pass");
}

long answer_clock(long clock, struct __kernel_timespec *time)
{
	static uint64_t worked_ns;

	look_at_story_clock();
	if (clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID || clock < 0)
		*time = time_of(worked_ns += WORK_NS);
	else
		*time = time_of(base_ns(clock) + now_ns());
	return 0;
}

long answer_gettimeofday(struct timeval *time, void *zone)
{
	struct __kernel_timespec now;

	answer_clock(CLOCK_REALTIME, &now);
	if (time)
		*time = (struct timeval){now.tv_sec, now.tv_nsec / 1000};
	if (zone)
		memset(zone, 0, sizeof(struct timezone));
	return 0;
}

long answer_time(time_t *time)
{
	struct __kernel_timespec now;

	answer_clock(CLOCK_REALTIME, &now);
	if (time)
		*time = now.tv_sec;
	return now.tv_sec;
}

long answer_times(void *times)
{
	if (times)
		memset(times, 0, sizeof(struct tms));
	return (long)((VIRTUAL_UPTIME_NS + now_ns()) / 10000000);
}

long answer_rusage(void *usage)
{
	struct __kernel_timespec worked;
	struct rusage *to = usage;

	answer_clock(CLOCK_PROCESS_CPUTIME_ID, &worked);
	memset(to, 0, sizeof *to);
	to->ru_utime = (struct timeval){worked.tv_sec, worked.tv_nsec / 1000};
	return 0;
}

/* ---- the vDSO ---- */

static long processor_zero(unsigned *processor, unsigned *group, void *unused)
{
	(void)unused;
	if (processor)
		*processor = 0;
	if (group)
		*group = 0;
	return 0;
}

static long random_by_vdso(void *to, size_t size, unsigned flags, void *state, size_t state_size)
{
	(void)flags;
	(void)state;
	return state_size == ~0ul ? -38 /* ENOSYS: it asks how large a state is */ : answer_random(to, size);
}

static const struct {
	const char *name;
	void *by;
} replaced[] = {
	{"__vdso_clock_gettime", answer_clock}, {"__vdso_gettimeofday", answer_gettimeofday},
	{"__vdso_time", answer_time},           {"__vdso_getcpu", processor_zero},
	{"__vdso_getrandom", random_by_vdso},
};
#define REPLACED (sizeof replaced / sizeof *replaced)

static const uint64_t *auxiliary_of(const uint64_t *auxiliary, uint64_t type)
{
	while (*auxiliary && *auxiliary != type)
		auxiliary += 2;
	return *auxiliary ? auxiliary + 1 : NULL;
}

/*
 * Where the kernel seals it, it is hidden: what the dynamic linker has found in it leads here, and who looks for it by
 * himself finds none. glibc resolves two functions for each library: these are replaced by name.
 */
static void hide_vdso(uint64_t vdso, const uint64_t found[REPLACED], uint64_t *auxiliary)
{
	const uint64_t *linker = auxiliary_of(auxiliary, AT_BASE);
	const Elf64_Ehdr *header = linker ? (const Elf64_Ehdr *)*linker : NULL;
	const Elf64_Phdr *part = header ? (const Elf64_Phdr *)((const char *)header + header->e_phoff) : NULL;

	for (int i = 0; header && i < header->e_phnum; i++) {
		uint64_t *at = (uint64_t *)((*linker + part[i].p_vaddr + 7) & ~7ull);
		uint64_t *end = (uint64_t *)(*linker + part[i].p_vaddr + part[i].p_memsz);
		uint64_t page = (uint64_t)at & ~4095ull;

		if (part[i].p_type != PT_GNU_RELRO)
			continue;
		K(mprotect, page, (uint64_t)end - page, PROT_READ | PROT_WRITE);
		for (; at < end; at++)
			for (size_t f = 0; f < REPLACED; f++)
				if (found[f] && *at == vdso + found[f])
					*at = (uint64_t)replaced[f].by;
		K(mprotect, page, (uint64_t)end - page, PROT_READ);
	}
	for (; *auxiliary; auxiliary += 2)
		if (*auxiliary == AT_SYSINFO_EHDR)
			*auxiliary = AT_IGNORE;
}

__attribute__((visibility("default"))) int gettimeofday(struct timeval *restrict time, void *restrict zone)
{
	return (int)(shared ? answer_gettimeofday(time, zone) : K(gettimeofday, time, zone));
}

__attribute__((visibility("default"))) time_t time(time_t *to)
{
	return shared ? answer_time(to) : K(time, to);
}

static void lead_here(char *copy, const Elf64_Shdr *names, const Elf64_Sym *symbol, uint64_t found[REPLACED])
{
	for (size_t f = 0; f < REPLACED; f++) {
		if (!text_is(copy + names->sh_offset + symbol->st_name, replaced[f].name))
			continue;
		found[f] = symbol->st_value;
		memcpy(copy + symbol->st_value, "\x48\xb8", 2); /* movabs $by, %rax */
		memcpy(copy + symbol->st_value + 2, &replaced[f].by, 8);
		memcpy(copy + symbol->st_value + 10, "\xff\xe0", 2); /* jmp *%rax */
	}
}

/* It may not be written to: a copy with jumps to the functions above takes its place. */
void replace_vdso(uint64_t *auxiliary)
{
	const uint64_t *at = auxiliary_of(auxiliary, AT_SYSINFO_EHDR);
	uint64_t found[REPLACED] = {0};
	const Elf64_Ehdr *old;
	const Elf64_Shdr *section;
	char *copy;
	size_t size;

	if (!at)
		return;
	old = (const Elf64_Ehdr *)*at;
	size = (old->e_shoff + (size_t)old->e_shnum * old->e_shentsize + 4095) & ~4095ul;
	copy = (char *)K(mmap, 0, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	memcpy(copy, old, size);
	section = (const Elf64_Shdr *)(copy + old->e_shoff);
	for (int i = 0; i < old->e_shnum; i++)
		for (size_t s = 0; section[i].sh_type == SHT_DYNSYM && s < section[i].sh_size / sizeof(Elf64_Sym);
		     s++)
			lead_here(copy, &section[section[i].sh_link],
				  (const Elf64_Sym *)(copy + section[i].sh_offset) + s, found);
	K(mprotect, copy, size, PROT_READ | PROT_EXEC);
	if (K(mremap, copy, size, size, MREMAP_MAYMOVE | MREMAP_FIXED, old) < 0)
		hide_vdso((uint64_t)old, found, auxiliary);
}
