#include "sim/counters/code_counters.h"

#include "sim/base/ensure.h"

struct module_counters *module_counters_new(const char *path, uint64_t count)
{
	struct module_counters *module = allocate(1, sizeof *module + count * sizeof *module->values);

	(void)snprintf(module->path, sizeof module->path, "%s", path);
	module->count = count;
	return module;
}

void module_counters_add_stop(struct module_counters **module, struct code_stop stop)
{
	struct code_stop *stops = (struct code_stop *)((*module)->values + (*module)->count);
	uint64_t at = 0;

	while (at < (*module)->stop_count && stops[at].address < stop.address)
		at++;
	if (at < (*module)->stop_count && stops[at].address == stop.address) {
		stops[at].times += stop.times;
		return;
	}
	*module = reallocate(*module, 1, module_counters_size(*module) + sizeof stop);
	stops = (struct code_stop *)((*module)->values + (*module)->count);
	memmove(stops + at + 1, stops + at, ((*module)->stop_count++ - at) * sizeof stop);
	stops[at] = stop;
}

static struct module_counters **find_or_insert(struct code_counters *counters, const char *path, uint64_t count)
{
	uint32_t at = 0;

	while (at < counters->module_count && strcmp(counters->modules[at]->path, path) < 0)
		at++;
	if (at < counters->module_count && strcmp(counters->modules[at]->path, path) == 0)
		return &counters->modules[at];
	counters->modules = doubled(counters->modules, counters->module_count, sizeof(struct module_counters *));
	memmove(counters->modules + at + 1, counters->modules + at,
		(counters->module_count++ - at) * sizeof(struct module_counters *));
	counters->modules[at] = module_counters_new(path, count);
	return &counters->modules[at];
}

/* With the lock held. */
static void add_module(struct code_counters *counters, const struct module_counters *module)
{
	struct module_counters **sum = find_or_insert(counters, module->path, module->count);

	if ((*sum)->count != module->count) /* it was rebuilt meanwhile; the report says so */
		(*sum)->count = (*sum)->stop_count = 0;
	for (uint64_t i = 0; i < (*sum)->count; i++)
		(*sum)->values[i] += module->values[i];
	for (uint64_t i = 0; i < module->stop_count; i++)
		module_counters_add_stop(sum, module_stops(module)[i]);
}

void code_counters_add(struct code_counters *counters, const struct module_counters *module)
{
	pthread_mutex_lock(&counters->lock);
	add_module(counters, module);
	pthread_mutex_unlock(&counters->lock);
}

void code_counters_add_of_run(struct code_counters *counters, const void *run, const struct module_counters *module)
{
	const size_t size = module_counters_size(module);

	pthread_mutex_lock(&counters->lock);
	if (counters->holds_runs) {
		counters->held = doubled(counters->held, counters->held_count, sizeof *counters->held);
		counters->held[counters->held_count++] =
			(struct held_counters){run, memcpy(allocate(1, size), module, size)};
	} else {
		add_module(counters, module);
	}
	pthread_mutex_unlock(&counters->lock);
}

void code_counters_release(struct code_counters *counters, const void *run, bool counts)
{
	if (!counters->holds_runs)
		return;
	pthread_mutex_lock(&counters->lock);
	for (uint32_t i = counters->held_count; i-- > 0;) {
		if (counters->held[i].run != run)
			continue;
		if (counts)
			add_module(counters, counters->held[i].module);
		free(counters->held[i].module);
		counters->held[i] = counters->held[--counters->held_count];
	}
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
	NEVER(counters->held_count);
	free(counters->held);
	free(counters->modules);
	counters->held = NULL;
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
