#include "sim/counters/code_counters.h"

#include "sim/base/ensure.h"

struct module_counters *module_counters_new(const char *path, uint64_t count)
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
	counters->modules[at] = module_counters_new(path, count);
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

void code_counters_merge(struct code_counters *counters, const struct code_counters *other)
{
	for (uint32_t i = 0; i < other->module_count; i++)
		code_counters_add(counters, other->modules[i]);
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
