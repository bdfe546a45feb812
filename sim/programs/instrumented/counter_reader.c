#include "sim/programs/instrumented/counter_reader.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/xxhash.h"
#include "sim/machine/node_namespaces.h"
#include "sim/machine/syscalls/counter_files.h"
#include "sim/counters/counter_layout.h"
#include "sim/programs/instrumented/stopped_process.h"

struct mapped_counters { /* one process's file for a module */
	const struct counter_file_header *header;
	uint64_t address, size; /* as they were checked: the process can still write the header */
};

struct sampled_module {
	struct counter_layout layout; /* empty if the file has no counters, or is not on the host */
	struct module_counters *sums;
	uint8_t *classes; /* by counter: hit_class() at the last sample */
	struct mapped_counters *copies;
	uint32_t copy_count;
	bool is_reported;
};

struct counter_reader {
	DIR *directory;
	struct sampled_module *modules;
	uint32_t module_count;
	struct code_edges edges;
};

struct counter_reader *counter_reader_open(void)
{
	char *path = text_format("%s/" COUNTER_DIRECTORY, nodes_run_directory());
	DIR *directory = mkdir(path, 0700) == 0 && chmod(path, 01777) == 0 ? opendir(path) : NULL;
	struct counter_reader *reader = directory ? allocate(1, sizeof *reader) : NULL;

	if (reader)
		reader->directory = directory;
	free(path);
	return reader;
}

void counter_reader_close(struct counter_reader *reader)
{
	if (!reader)
		return;
	for (uint32_t i = 0; i < reader->module_count; i++) {
		struct sampled_module *module = &reader->modules[i];

		for (uint32_t k = 0; k < module->copy_count; k++)
			munmap((void *)(uintptr_t)module->copies[k].header,
			       counter_file_size(module->copies[k].size));
		counter_layout_close(&module->layout);
		free(module->copies);
		free(module->classes);
		free(module->sums);
	}
	closedir(reader->directory);
	free(reader->modules);
	free(reader->edges.list);
	free(reader);
}

/* ---- new files ---- */

static struct sampled_module *module_at(struct counter_reader *reader, const char *path)
{
	struct sampled_module *module;

	for (uint32_t i = 0; i < reader->module_count; i++)
		if (strcmp(reader->modules[i].sums->path, path) == 0)
			return &reader->modules[i];
	reader->modules = doubled(reader->modules, reader->module_count, sizeof *reader->modules);
	module = memset(&reader->modules[reader->module_count++], 0, sizeof *module);
	/* Other data can look like gcov's. But of a file that exists only on a node, the user has to be told. */
	module->is_reported = counter_layout_open(&module->layout, path) || access(path, R_OK) != 0;
	module->sums = module_counters_new(path, module->layout.counter_count);
	module->classes = allocate(module->layout.counter_count, 1);
	return module;
}

static bool holds_all_counters(const struct counter_file_header *header, const struct counter_layout *layout)
{
	for (uint32_t i = 0; i < layout->range_count; i++) {
		const uint64_t offset = layout->ranges[i].address - header->address;

		if (offset % 8 || offset > header->size || layout->ranges[i].count > (header->size - offset) / 8)
			return false;
	}
	return layout->range_count > 0;
}

/* False: the process is still creating it. */
static bool map_file(struct counter_reader *reader, int fd)
{
	struct counter_file_header header;
	struct sampled_module *module;
	struct stat status;
	const void *mapped;

	if (pread(fd, &header, sizeof header, 0) != (ssize_t)sizeof header || *header.module != '/' ||
	    fstat(fd, &status) != 0 || header.size > (uint64_t)status.st_size ||
	    counter_file_size(header.size) != (uint64_t)status.st_size)
		return false;
	header.module[sizeof header.module - 1] = '\0';
	module = module_at(reader, header.module);
	if (!holds_all_counters(&header, &module->layout))
		return true;
	mapped = mmap(NULL, counter_file_size(header.size), PROT_READ, MAP_SHARED, fd, 0);
	ALWAYS_GETS(mapped != MAP_FAILED);
	module->copies = doubled(module->copies, module->copy_count, sizeof *module->copies);
	module->copies[module->copy_count++] = (struct mapped_counters){mapped, header.address, header.size};
	return true;
}

static void map_new_files(struct counter_reader *reader)
{
	const int directory = dirfd(reader->directory);

	rewinddir(reader->directory);
	for (const struct dirent *entry; (entry = readdir(reader->directory));) {
		int fd = *entry->d_name == '.'
				 ? -1
				 : openat(directory, entry->d_name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);

		if (fd < 0)
			continue;
		if (map_file(reader, fd))
			(void)unlinkat(directory, entry->d_name, 0);
		close(fd);
	}
}

/* ---- samples ---- */

static void add_copy(const struct counter_layout *layout, const struct mapped_counters *copy, uint64_t *sum)
{
	for (uint32_t k = 0; k < layout->range_count; k++) {
		const struct counter_range *range = &layout->ranges[k];
		const uint64_t *values = (const uint64_t *)(copy->header + 1) + (range->address - copy->address) / 8;

		for (uint32_t n = 0; n < range->count; n++)
			*sum++ += values[n];
	}
}

static void clear_sums(struct sampled_module *module)
{
	memset(module->sums->values, 0, module->sums->count * sizeof *module->sums->values);
	module->sums->stop_count = 0;
}

static void sum_copies(struct sampled_module *module)
{
	clear_sums(module);
	for (uint32_t i = 0; i < module->copy_count; i++)
		add_copy(&module->layout, &module->copies[i], module->sums->values);
}

/* A search is guided by the counters as they are, but a report needs each process's unfinished functions settled. */
static void sum_settled_copies(struct sampled_module *module)
{
	uint64_t *counters = allocate(module->sums->count, sizeof *counters);

	clear_sums(module);
	for (const struct mapped_counters *copy = module->copies; copy && copy < module->copies + module->copy_count;
	     copy++) {
		const struct stopped_process process = {
			&module->layout, counters, (const void *)((const char *)(copy->header + 1) + copy->size),
			MIN(copy->header->thread_count, COUNTED_THREADS_MAX), copy->header->is_incomplete != 0};

		memset(counters, 0, module->sums->count * sizeof *counters);
		add_copy(&module->layout, copy, counters);
		stopped_process_add(&process, &module->sums);
	}
	free(counters);
}

/* Coarser than AFL's buckets: the counts are sums over all nodes, so small differences only reflect the cluster's size. */
static uint8_t hit_class(uint64_t hits)
{
	return (uint8_t)((hits >= 1) + (hits >= 8) + (hits >= 64) + (hits >= 512));
}

/* The module's directory does not count, so that a search is the same wherever the build lies. */
static void add_new_edges(struct code_edges *edges, struct sampled_module *module, uint32_t steps_begun)
{
	const char *name = basename(module->sums->path);
	const uint64_t module_id = XXH3_64bits(name, strlen(name));

	for (uint64_t i = 0; i < module->sums->count; i++) {
		const uint64_t feature[] = {module_id, i, hit_class(module->sums->values[i])};

		if (feature[2] <= module->classes[i])
			continue;
		module->classes[i] = (uint8_t)feature[2];
		edges->list = doubled(edges->list, edges->count, sizeof *edges->list);
		edges->list[edges->count++] =
			(struct code_edge){(uint32_t)XXH3_64bits(feature, sizeof feature), steps_begun};
	}
}

void counter_reader_sample(struct counter_reader *reader, uint32_t steps_begun)
{
	map_new_files(reader);
	for (uint32_t i = 0; i < reader->module_count; i++) {
		sum_copies(&reader->modules[i]);
		add_new_edges(&reader->edges, &reader->modules[i], steps_begun);
	}
}

const struct module_counters *counter_reader_module(struct counter_reader *reader, uint32_t index)
{
	for (uint32_t i = 0; i < reader->module_count; i++) {
		if (!reader->modules[i].is_reported || index-- > 0)
			continue;
		sum_settled_copies(&reader->modules[i]);
		return reader->modules[i].sums;
	}
	return NULL;
}

const struct code_edges *counter_reader_edges(const struct counter_reader *reader)
{
	return &reader->edges;
}
