/* Redirects the vDSO's functions, which read clocks without a system call. */
#include <elf.h>
#include <stdcountof.h>
#include <sys/mman.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/hardware.h"
#include "sim/machine/syscalls/loaded_objects.h"

static long vdso_getcpu(unsigned *cpu, unsigned *numa_node, void *)
{
	if (cpu)
		*cpu = current_cpu();
	if (numa_node)
		*numa_node = 0;
	return 0;
}

static long vdso_getrandom(void *to, size_t size, unsigned, void *, size_t state_size)
{
	return state_size == ~0ul ? -38 /* ENOSYS, to the query for the state's size */ : handle_getrandom(to, size);
}

static const struct {
	const char *name;
	void *function;
} replaced[] = {
	{"__vdso_clock_gettime", handle_clock_gettime},
	{"__vdso_clock_getres", handle_clock_getres},
	{"__vdso_gettimeofday", handle_gettimeofday},
	{"__vdso_time", handle_time},
	{"__vdso_getcpu", vdso_getcpu},
	{"__vdso_getrandom", vdso_getrandom},
};
#define REPLACED_COUNT countof(replaced)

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

/*
 * The two functions below hide those of libfaketime, which would read a sealed vDSO, and so the host's clock. They ask
 * its clock_gettime() instead. False: it is not loaded.
 */
static bool read_faked_time(struct timespec *now)
{
	static uintptr_t function;
	static bool has_searched;

	for (const struct link_map *object = first_object(); object && !has_searched && !function;
	     object = object->l_next)
		if (object_has_name(object, "libfaketime"))
			function = object_function(object, "clock_gettime");
	has_searched = true;
	return function && ((int (*)(clockid_t, struct timespec *))function)(CLOCK_REALTIME, now) == 0;
}

__attribute__((visibility("default"))) int gettimeofday(struct timeval *restrict time, void *restrict zone)
{
	struct timeval *volatile const to = time; /* the header forbids NULL, but the kernel accepts it */
	const long result = shared ? handle_gettimeofday(to, zone) : K(gettimeofday, to, zone);
	struct timespec faked;

	if (to && read_faked_time(&faked))
		*to = (struct timeval){faked.tv_sec, faked.tv_nsec / 1000};
	return (int)result;
}

__attribute__((visibility("default"))) time_t time(time_t *to)
{
	struct timespec faked;

	if (!read_faked_time(&faked))
		return shared ? handle_time(to) : K(time, to);
	if (to)
		*to = faked.tv_sec;
	return faked.tv_sec;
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
