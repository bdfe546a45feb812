#include "sim/programs/instrumented/code_counters.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/xxhash.h"
#include "sim/machine/node_namespaces.h"
#include "sim/machine/syscalls/counter_files.h"
#include "sim/programs/instrumented/counter_layout.h"

/* ---- sums ---- */

static struct module_counters *new_module(const char *path, uint64_t count)
{
	struct module_counters *module = allocate(1, sizeof *module + count * sizeof *module->values);

	(void)snprintf(module->path, sizeof module->path, "%s", path);
	module->count = count;
	return module;
}

static struct module_counters *find_or_insert(struct code_counters *counters, const char *path, uint64_t count)
{
	uint32_t at = 0;

	while (at < counters->module_count && strcmp(counters->modules[at]->path, path) < 0)
		at++;
	if (at < counters->module_count && strcmp(counters->modules[at]->path, path) == 0)
		return counters->modules[at];
	counters->modules = doubled(counters->modules, counters->module_count, sizeof(struct module_counters *));
	memmove(counters->modules + at + 1, counters->modules + at,
		(counters->module_count++ - at) * sizeof(struct module_counters *));
	counters->modules[at] = new_module(path, count);
	return counters->modules[at];
}

void code_counters_add(struct code_counters *counters, const struct module_counters *module)
{
	struct module_counters *sum;

	pthread_mutex_lock(&counters->lock);
	sum = find_or_insert(counters, module->path, module->count);
	if (sum->count != module->count) /* it was rebuilt meanwhile; the report says so */
		sum->count = 0;
	for (uint64_t i = 0; i < sum->count; i++)
		sum->values[i] += module->values[i];
	pthread_mutex_unlock(&counters->lock);
}

void code_counters_free(struct code_counters *counters)
{
	for (uint32_t i = 0; i < counters->module_count; i++)
		free(counters->modules[i]);
	free(counters->modules);
	counters->modules = NULL;
	counters->module_count = 0;
}

void code_counters_totals(const struct code_counters *counters, uint64_t *all, uint64_t *reached)
{
	*all = *reached = 0;
	for (uint32_t i = 0; i < counters->module_count; i++) {
		*all += counters->modules[i]->count;
		for (uint64_t k = 0; k < counters->modules[i]->count; k++)
			*reached += counters->modules[i]->values[k] != 0;
	}
}

/* The directory does not count, so that a search is the same wherever the build lies. */
void module_counters_add_edges(const struct module_counters *module, struct code_edges *edges)
{
	const char *name = basename(module->path);
	const uint64_t module_id = XXH3_64bits(name, strlen(name));

	for (uint64_t i = 0; i < module->count; i++)
		if (module->values[i])
			code_edges_add(edges, module_id + i, module->values[i]);
}

/* ---- the files of a run ---- */

static char *directory_path(void)
{
	return text_format("%s/" COUNTER_DIRECTORY, nodes_run_directory());
}

bool code_counters_enable(void)
{
	char *path = directory_path();
	bool exists = mkdir(path, 0700) == 0 && chmod(path, 01777) == 0;

	free(path);
	return exists;
}

struct known_layout {
	char *path;
	struct counter_layout layout; /* empty if the file has no counters */
	bool is_readable;
};

struct counter_reader {
	struct code_counters *counters;
	struct known_layout *layouts;
	uint32_t layout_count;
};

static const struct known_layout *layout_of(struct counter_reader *reader, const char *path)
{
	struct known_layout *known;

	for (uint32_t i = 0; i < reader->layout_count; i++)
		if (strcmp(reader->layouts[i].path, path) == 0)
			return &reader->layouts[i];
	reader->layouts = doubled(reader->layouts, reader->layout_count, sizeof *reader->layouts);
	known = &reader->layouts[reader->layout_count++];
	known->path = text_copy(path);
	known->is_readable = access(path, R_OK) == 0;
	(void)counter_layout_open(&known->layout, path);
	return known;
}

/* Adjacent functions have their counters close together, so one read of the whole span replaces thousands. */
static void add_file(int fd, const struct counter_file_header *header, const struct counter_layout *layout,
		     uint64_t *sums)
{
	uint64_t start = UINT64_MAX, end = 0, *values;

	for (uint32_t i = 0; i < layout->range_count; i++) {
		const struct counter_range *range = &layout->ranges[i];

		if (range->address - header->address > header->size || range->address % 8)
			return;
		start = range->address < start ? range->address : start;
		end = range->address + 8ull * range->count > end ? range->address + 8ull * range->count : end;
	}
	values = reallocate(NULL, end - start, 1);
	if (pread(fd, values, end - start, (off_t)(sizeof *header + start - header->address)) ==
	    (ssize_t)(end - start))
		for (uint32_t i = 0; i < layout->range_count; i++)
			for (uint32_t k = 0; k < layout->ranges[i].count; k++)
				*sums++ += values[(layout->ranges[i].address - start) / 8 + k];
	free(values);
}

static void read_file(struct counter_reader *reader, int fd)
{
	struct counter_file_header header;
	const struct known_layout *known;

	if (pread(fd, &header, sizeof header, 0) != (ssize_t)sizeof header || *header.module != '/')
		return;
	header.module[sizeof header.module - 1] = '\0';
	known = layout_of(reader, header.module);
	if (known->layout.counter_count)
		add_file(fd, &header, &known->layout,
			 find_or_insert(reader->counters, known->path, known->layout.counter_count)->values);
	else if (!known->is_readable) /* it exists only on a node; the report says so */
		(void)find_or_insert(reader->counters, known->path, 0);
}

void code_counters_read_run(struct code_counters *counters)
{
	struct counter_reader reader = {.counters = counters};
	char *path = directory_path();
	DIR *directory = opendir(path);

	for (const struct dirent *entry; directory && (entry = readdir(directory));) {
		int fd = openat(dirfd(directory), entry->d_name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);

		if (fd < 0)
			continue;
		read_file(&reader, fd);
		close(fd);
	}
	if (directory)
		closedir(directory);
	for (uint32_t i = 0; i < reader.layout_count; i++) {
		free(reader.layouts[i].path);
		counter_layout_close(&reader.layouts[i].layout);
	}
	free(reader.layouts);
	free(path);
}
