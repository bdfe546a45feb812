/* The executable and the libraries that the dynamic linker has loaded. */
#ifndef SIM_MACHINE_SYSCALLS_LOADED_OBJECTS_H
#define SIM_MACHINE_SYSCALLS_LOADED_OBJECTS_H

#include <link.h>
#include <sys/mman.h>

#include "sim/machine/syscalls/kernel.h"

extern struct r_debug linker_debug __asm__("_r_debug") __attribute__((weak));

/* The executable, which heads the list. NULL: the dynamic linker has no list. */
static inline const struct link_map *first_object(void)
{
	return &linker_debug ? linker_debug.r_map : NULL;
}

/* NULL: no object has it. The dynamic section follows the text. */
static inline const struct link_map *object_of_code(uintptr_t address)
{
	const struct link_map *object = first_object();

	while (object && (address < object->l_addr || address >= (uintptr_t)object->l_ld))
		object = object->l_next;
	return object;
}

static inline bool object_has_name(const struct link_map *object, const char *prefix)
{
	const char *name = object->l_name;

	for (const char *at = name; *at; at++)
		if (*at == '/')
			name = at + 1;
	return text_has_prefix(name, prefix);
}

static inline uintptr_t dynamic_value(const struct link_map *object, Elf64_Sxword tag)
{
	for (const ElfW(Dyn) *entry = object->l_ld; entry->d_tag != DT_NULL; entry++)
		if (entry->d_tag == tag)
			return entry->d_un.d_ptr;
	return 0;
}

/* glibc relocates the addresses in the dynamic section; other dynamic linkers do not. */
static inline const void *dynamic_address(const struct link_map *object, Elf64_Sxword tag)
{
	uintptr_t value = dynamic_value(object, tag);

	return (const void *)(value < object->l_addr ? object->l_addr + value : value);
}

/*
 * Redirects the object's calls of each function for which replace() returns another. The slot may be read-only by now,
 * and its page may hold writable data otherwise, so it stays writable. Only for x86-64 and arm64.
 */
static inline void redirect_imports(const struct link_map *object, uintptr_t (*replace)(const char *name),
				    uintptr_t page_bytes)
{
	const Elf64_Rela *relocations = dynamic_address(object, DT_JMPREL);
	const Elf64_Sym *symbols = dynamic_address(object, DT_SYMTAB);
	const char *names = dynamic_address(object, DT_STRTAB);

	if (sizeof(uintptr_t) != sizeof(Elf64_Addr))
		return;
	for (size_t i = 0; i < dynamic_value(object, DT_PLTRELSZ) / sizeof *relocations; i++) {
		const uint64_t type = ELF64_R_TYPE(relocations[i].r_info);
		const uintptr_t slot = object->l_addr + (uintptr_t)relocations[i].r_offset;
		uintptr_t function = 0;

		if (type == R_X86_64_JUMP_SLOT || type == R_AARCH64_JUMP_SLOT)
			function = replace(names + symbols[ELF64_R_SYM(relocations[i].r_info)].st_name);
		if (function && K(mprotect, slot & -page_bytes, page_bytes, PROT_READ | PROT_WRITE) == 0)
			*(uintptr_t *)slot = function;
	}
}

/* In lock_loops.c. 0: the object does not define it. */
uintptr_t object_function(const struct link_map *object, const char *name);
/* Likewise: the definition that the program would have got without this library. */
uintptr_t find_next_function(const char *name);

#endif
