#include "sim/machine/syscalls/clocks.h"

#include <elf.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/times.h>

#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/handlers.h"

/* A thread that reads the clock this often in one turn is busy-waiting; each further read advances virtual time. */
#define FREE_CLOCK_READS 5000u
#define CLOCK_READ_NS 1000u
#define PAUSE_NS 50000u /* when it must yield: two such threads would otherwise alternate on every read */
#define CPU_TIME_STEP_NS CLOCK_READ_NS /* CPU time advances by this much per read */

static uint64_t base_ns(long clock)
{
	return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI ||
			       clock == CLOCK_REALTIME_ALARM
		       ? VIRTUAL_EPOCH_NS
		       : VIRTUAL_UPTIME_NS;
}

uint64_t deadline_ns(long clock, const struct __kernel_timespec *time)
{
	uint64_t ns = timespec_to_ns(time), base = base_ns(clock);

	return ns > base ? ns - base : 0;
}

uint64_t real_now_ns(void)
{
	struct __kernel_timespec time = {0};

	K(clock_gettime, CLOCK_REALTIME, &time);
	return timespec_to_ns(&time);
}

static void count_clock_read(void)
{
	struct thread_data *thread = thread_data();

	if (++thread->engine_add_output_pipe <= FREE_CLOCK_READS)
		return;
	if (now_ns() + CLOCK_READ_NS < shared->next_ns) {
		atomic_fetch_add(&shared->now_ns, CLOCK_READ_NS);
		return;
	}
	thread->engine_add_output_pipe = 0; /* another thread's deadline comes first */
	yield_turn(after_ns(PAUSE_NS), WAIT_TIME, "for time to pass");
}

long handle_clock_gettime(long clock, struct __kernel_timespec *time)
{
	static uint64_t cpu_time_ns;

	count_clock_read();
	if (clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID || clock < 0)
		*time = timespec_from_ns(cpu_time_ns += CPU_TIME_STEP_NS);
	else
		*time = timespec_from_ns(base_ns(clock) + now_ns());
	return 0;
}

long handle_gettimeofday(struct timeval *time, void *zone)
{
	struct __kernel_timespec now;

	handle_clock_gettime(CLOCK_REALTIME, &now);
	if (time)
		*time = (struct timeval){now.tv_sec, now.tv_nsec / 1000};
	if (zone)
		memset(zone, 0, sizeof(struct timezone));
	return 0;
}

long handle_time(time_t *time)
{
	struct __kernel_timespec now;

	handle_clock_gettime(CLOCK_REALTIME, &now);
	if (time)
		*time = now.tv_sec;
	return now.tv_sec;
}

long handle_times(void *times)
{
	if (times)
		memset(times, 0, sizeof(struct tms));
	return (long)((VIRTUAL_UPTIME_NS + now_ns()) / 10000000);
}

long handle_getrusage(void *usage)
{
	struct __kernel_timespec cpu_time;
	struct rusage *to = usage;

	handle_clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &cpu_time);
	memset(to, 0, sizeof *to);
	to->ru_utime = (struct timeval){cpu_time.tv_sec, cpu_time.tv_nsec / 1000};
	return 0;
}

/* ---- the vDSO ---- */

static long vdso_getcpu(unsigned *cpu, unsigned *numa_node, void *unused)
{
	(void)unused;
	if (cpu)
		*cpu = 0;
	if (numa_node)
		*numa_node = 0;
	return 0;
}

static long vdso_getrandom(void *to, size_t size, unsigned flags, void *state, size_t state_size)
{
	(void)flags;
	(void)state;
	return state_size == ~0ul ? -38 /* ENOSYS, to the query for the state's size */ : handle_getrandom(to, size);
}

static const struct {
	const char *name;
	void *function;
} replaced[] = {
	{"__vdso_clock_gettime", handle_clock_gettime},
	{"__vdso_gettimeofday", handle_gettimeofday},
	{"__vdso_time", handle_time},
	{"__vdso_getcpu", vdso_getcpu},
	{"__vdso_getrandom", vdso_getrandom},
};
#define REPLACED_COUNT (sizeof replaced / sizeof *replaced)

static const uint64_t *find_auxv(const uint64_t *auxv, uint64_t type)
{
	while (*auxv && *auxv != type)
		auxv += 2;
	return *auxv ? auxv + 1 : NULL;
}

/*
 * For kernels that seal the vDSO: redirects the pointers that the dynamic linker has cached, and removes
 * AT_SYSINFO_EHDR so that no other code finds it. glibc binds gettimeofday() and time() to the vDSO separately in
 * each library; those two are interposed by name below.
 */
static void hide_vdso(uint64_t vdso, const uint64_t offsets[REPLACED_COUNT], uint64_t *auxv)
{
	const uint64_t *linker = find_auxv(auxv, AT_BASE);
	const Elf64_Ehdr *header = linker ? (const Elf64_Ehdr *)*linker : NULL;
	const Elf64_Phdr *segment = header ? (const Elf64_Phdr *)((const char *)header + header->e_phoff) : NULL;

	for (int i = 0; header && i < header->e_phnum; i++) {
		uint64_t *at = (uint64_t *)((*linker + segment[i].p_vaddr + 7) & ~7ull);
		uint64_t *end = (uint64_t *)(*linker + segment[i].p_vaddr + segment[i].p_memsz);
		uint64_t page = (uint64_t)at & ~4095ull;

		if (segment[i].p_type != PT_GNU_RELRO)
			continue;
		K(mprotect, page, (uint64_t)end - page, PROT_READ | PROT_WRITE);
		for (; at < end; at++)
			for (size_t f = 0; f < REPLACED_COUNT; f++)
				if (offsets[f] && *at == vdso + offsets[f])
					*at = (uint64_t)replaced[f].function;
		K(mprotect, page, (uint64_t)end - page, PROT_READ);
	}
	for (; *auxv; auxv += 2)
		if (*auxv == AT_SYSINFO_EHDR)
			*auxv = AT_IGNORE;
}

__attribute__((visibility("default"))) int gettimeofday(struct timeval *restrict time, void *restrict zone)
{
	return (int)(shared ? handle_gettimeofday(time, zone) : K(gettimeofday, time, zone));
}

__attribute__((visibility("default"))) time_t time(time_t *to)
{
	return shared ? handle_time(to) : K(time, to);
}

static void patch_symbol(char *copy, const Elf64_Shdr *names, const Elf64_Sym *symbol,
			 uint64_t offsets[REPLACED_COUNT])
{
	for (size_t f = 0; f < REPLACED_COUNT; f++) {
		if (!text_equals(copy + names->sh_offset + symbol->st_name, replaced[f].name))
			continue;
		offsets[f] = symbol->st_value;
		memcpy(copy + symbol->st_value, "\x48\xb8", 2); /* movabs $function, %rax */
		memcpy(copy + symbol->st_value + 2, &replaced[f].function, 8);
		memcpy(copy + symbol->st_value + 10, "\xff\xe0", 2); /* jmp *%rax */
	}
}

/* The vDSO is not writable, so a patched copy is mapped over it. */
void replace_vdso(uint64_t *auxv)
{
	const uint64_t *at = find_auxv(auxv, AT_SYSINFO_EHDR);
	uint64_t offsets[REPLACED_COUNT] = {0};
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
			patch_symbol(copy, &section[section[i].sh_link],
				     (const Elf64_Sym *)(copy + section[i].sh_offset) + s, offsets);
	K(mprotect, copy, size, PROT_READ | PROT_EXEC);
	if (K(mremap, copy, size, size, MREMAP_MAYMOVE | MREMAP_FIXED, old) < 0)
		hide_vdso((uint64_t)old, offsets, auxv);
}
