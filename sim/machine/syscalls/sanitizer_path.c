/*
 * With -fsanitize=address,undefined, gcc links two runtimes. Each sets its log_path by calling the exported function
 * __sanitizer_set_report_path(), and the dynamic linker binds both calls to libasan's, so UBSan would report to stderr.
 * This library comes first in the search order, and passes each call to the runtime that made it.
 */
#include <link.h>

#include "sim/machine/syscalls/kernel.h"

#define SET_REPORT_PATH "__sanitizer_set_report_path"

typedef void set_path_fn(const char *path);

#pragma weak _r_debug

static uint64_t dynamic_address(const struct link_map *map, int64_t tag)
{
	for (const Elf64_Dyn *entry = map->l_ld; entry && entry->d_tag != DT_NULL; entry++)
		if (entry->d_tag == tag) /* ld.so relocates the entry, unless it is read-only */
			return entry->d_un.d_ptr + (entry->d_un.d_ptr < map->l_addr ? map->l_addr : 0);
	return 0;
}

/* dlsym() would allocate memory, before the sanitizer's allocator exists. */
static set_path_fn *find_definition(const struct link_map *map)
{
	const uint32_t *table = (const uint32_t *)dynamic_address(map, DT_GNU_HASH), *buckets, *chains;
	const Elf64_Sym *symbols = (const Elf64_Sym *)dynamic_address(map, DT_SYMTAB);
	const char *names = (const char *)dynamic_address(map, DT_STRTAB);
	uint32_t hash = 5381;

	if (!table || !table[0])
		return NULL;
	for (const char *at = SET_REPORT_PATH; *at; at++)
		hash = hash * 33 + (uint32_t)*at;
	buckets = table + 4 + 2 * table[2];
	chains = buckets + table[0];
	for (uint32_t i = buckets[hash % table[0]]; i && i >= table[1]; i++) {
		if (symbols[i].st_shndx != SHN_UNDEF && text_equals(names + symbols[i].st_name, SET_REPORT_PATH))
			return (set_path_fn *)(map->l_addr + symbols[i].st_value);
		if (chains[i - table[1]] & 1)
			break;
	}
	return NULL;
}

static void set_report_path(const char *path)
{
	uint64_t caller = (uint64_t)__builtin_return_address(0);
	set_path_fn *chosen = NULL;

	for (const struct link_map *map = &_r_debug ? _r_debug.r_map : NULL; map; map = map->l_next) {
		set_path_fn *found = find_definition(map);

		if (!found || found == set_report_path)
			continue;
		/* A runtime's code lies between its start and its dynamic section. Other callers get the first runtime. */
		if (!chosen || (map->l_addr <= caller && caller < (uint64_t)map->l_ld))
			chosen = found;
	}
	if (chosen)
		chosen(path);
}

set_path_fn exported_set_report_path __asm__(SET_REPORT_PATH)
	__attribute__((alias("set_report_path"), visibility("default")));
