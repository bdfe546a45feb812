/*
 * With -fsanitize=address,undefined, gcc links two runtimes. Each sets its log_path and prints its summaries by calling
 * functions that both export. The dynamic linker binds all those calls to libasan, so UBSan's reports would go to stderr
 * and their summaries to ASan's file. This library comes first in the search order, and returns each call to the
 * runtime that made it.
 */
#include <link.h>

#include "sim/machine/syscalls/kernel.h"

#define SET_REPORT_PATH "__sanitizer_set_report_path"
#define REPORT_SUMMARY "__sanitizer_report_error_summary"

typedef void output_fn(const char *text);

#pragma weak _r_debug

static uint64_t dynamic_address(const struct link_map *map, int64_t tag)
{
	for (const Elf64_Dyn *entry = map->l_ld; entry && entry->d_tag != DT_NULL; entry++)
		if (entry->d_tag == tag) /* ld.so relocates the entry, unless it is read-only */
			return entry->d_un.d_ptr + (entry->d_un.d_ptr < map->l_addr ? map->l_addr : 0);
	return 0;
}

/* dlsym() would allocate memory, before the sanitizer's allocator exists. */
static output_fn *find_definition(const struct link_map *map, const char *name)
{
	const uint32_t *table = (const uint32_t *)dynamic_address(map, DT_GNU_HASH), *buckets, *chains;
	const Elf64_Sym *symbols = (const Elf64_Sym *)dynamic_address(map, DT_SYMTAB);
	const char *names = (const char *)dynamic_address(map, DT_STRTAB);
	uint32_t hash = 5381;

	if (!table || !table[0])
		return NULL;
	for (const char *at = name; *at; at++)
		hash = hash * 33 + (uint32_t)*at;
	buckets = table + 4 + 2 * table[2];
	chains = buckets + table[0];
	for (uint32_t i = buckets[hash % table[0]]; i && i >= table[1]; i++) {
		if (symbols[i].st_shndx != SHN_UNDEF && text_equals(names + symbols[i].st_name, name))
			return (output_fn *)(map->l_addr + symbols[i].st_value);
		if (chains[i - table[1]] & 1)
			break;
	}
	return NULL;
}

static void forward(const char *name, output_fn *own, const void *return_address, const char *text)
{
	const uint64_t caller = (uint64_t)return_address;
	output_fn *chosen = NULL;

	for (const struct link_map *map = &_r_debug ? _r_debug.r_map : NULL; map; map = map->l_next) {
		output_fn *found = find_definition(map, name);

		if (!found || found == own)
			continue;
		/* A runtime's code lies between its start and its dynamic section. Other callers get the first runtime. */
		if (!chosen || (map->l_addr <= caller && caller < (uint64_t)map->l_ld))
			chosen = found;
	}
	if (chosen)
		chosen(text);
}

static void set_report_path(const char *path)
{
	forward(SET_REPORT_PATH, set_report_path, __builtin_return_address(0), path);
}

static void report_summary(const char *summary)
{
	forward(REPORT_SUMMARY, report_summary, __builtin_return_address(0), summary);
}

output_fn exported_set_report_path __asm__(SET_REPORT_PATH)
	__attribute__((alias("set_report_path"), visibility("default")));
output_fn exported_report_summary __asm__(REPORT_SUMMARY)
	__attribute__((alias("report_summary"), visibility("default")));
