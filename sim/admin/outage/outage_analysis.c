/* Builds the analysis stage by stage, and sorts the services into groups. */
#include "sim/admin/outage/outage_analysis.h"

#include <stdarg.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/cib/cib_values.h"

/* ---- memory ---- */

const char *analysis_format(struct outage_analysis *analysis, const char *format, ...)
{
	va_list arguments;
	char *text, *shown, *copy;

	va_start(arguments, format);
	ALWAYS_GETS(vasprintf(&text, format, arguments) >= 0);
	va_end(arguments);
	shown = printable_copy(text);
	copy = arena_take(&analysis->memory, strlen(shown) + 1, 1);
	memcpy(copy, shown, strlen(shown) + 1);
	free(shown);
	free(text);
	return copy;
}

/* ---- helpers for all stages ---- */

bool outage_is_split(enum outage_kind kind)
{
	return kind == OUTAGE_ISOLATE || kind == OUTAGE_EVEN_SPLIT || kind == OUTAGE_BRIEF_SPLIT;
}

bool outage_group_has(const struct outage_group *group, uint32_t service)
{
	for (uint32_t i = 0; i < group->count; i++)
		if (group->services[i] == service)
			return true;
	return false;
}

bool finding_affects(const struct outage_finding *finding, const struct outage_group *group)
{
	for (uint32_t i = 0; i < group->count; i++)
		if (finding->services[group->services[i]])
			return true;
	return false;
}

const char *outage_meta_attribute(const struct outcome *outcome, uint32_t service, const char *name)
{
	const struct cib_element *resource = cib_by_id(outcome->cib.root, outcome->services.services[service].id);

	return resource == NULL ? "" : cib_meta(&outcome->cib, resource, name);
}

uint32_t analysis_group_nodes(const struct outage_analysis *analysis, const struct outcome_run *run, uint32_t group,
			      uint64_t at_ns)
{
	const struct outage_group *selected = &analysis->groups[group];
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < selected->count; i++) {
		const struct cib_service *service = &analysis->outcome->services.services[selected->services[i]];

		nodes |= outcome_where(run, selected->services[i], service->kind == CIB_PROMOTABLE, at_ns);
	}
	return nodes;
}

/* A brief split and its healing count as one failure. */
uint64_t outage_event_end_ns(const struct outcome_sequence *sequence, const struct outcome_run *run, uint32_t event)
{
	if (sequence->events[event].kind == OUTAGE_BRIEF_SPLIT && event + 1 < sequence->event_count)
		event++;
	while (event + 1 < sequence->event_count && !outcome_had_effect(run, event + 1))
		event++;
	return event + 1 < sequence->event_count ? run->event_ns[event + 1] : run->end_ns;
}

/* ---- nodes ---- */

/* The domain that all nodes share, including its dot; "" if there is none. */
static const char *shared_domain(const struct outcome *outcome)
{
	const char *domain = strchr(outcome->nodes[0], '.');

	for (uint32_t i = 1; domain != NULL && i < outcome->node_count; i++) {
		const char *other = strchr(outcome->nodes[i], '.');

		if (other == NULL || strcmp(other, domain) != 0)
			return "";
	}
	/* An IP address has no domain. */
	return domain == NULL || strspn(outcome->nodes[0], "0123456789.") == strlen(outcome->nodes[0]) ? "" : domain;
}

static void name_nodes(struct outage_analysis *analysis)
{
	const char *domain = shared_domain(analysis->outcome);

	for (uint32_t i = 0; i < analysis->outcome->node_count; i++) {
		const char *name = analysis->outcome->nodes[i];

		analysis->nodes[i] = analysis_format(analysis, "%.*s", (int)(strlen(name) - strlen(domain)), name);
	}
}

/* ---- groups ---- */

/* May it be active (if promotable: promoted) on only one node? */
static bool is_single_instance(const struct cib_service *service)
{
	return service->kind == CIB_SINGLE || (service->kind == CIB_PROMOTABLE && service->promoted_max < 2);
}

/* Named after the CIB group that contains most of the services, or else after the first service. */
static const char *name_group(struct outage_analysis *analysis, const struct outage_group *group)
{
	const struct cib_service *services = analysis->outcome->services.services;
	const char *name = services[group->services[0]].id;
	uint32_t most = 1;

	for (uint32_t i = 0; i < group->count; i++) {
		const char *top = services[group->services[i]].top;
		uint32_t count = 0;

		for (uint32_t j = 0; j < group->count; j++)
			count += strcmp(services[group->services[j]].top, top) == 0;
		if (count <= most)
			continue;
		most = count;
		name = top;
	}
	return analysis_format(analysis, "%s", name);
}

static struct outage_group *group_of(struct outage_analysis *analysis, const struct cib_service *service)
{
	const struct cib_service *services = analysis->outcome->services.services;
	bool everywhere = !is_single_instance(service);

	for (uint32_t i = 0; i < analysis->group_count; i++) {
		struct outage_group *group = &analysis->groups[i];

		if (group->everywhere == everywhere &&
		    (everywhere || services[group->services[0]].colocation == service->colocation))
			return group;
	}
	analysis->groups[analysis->group_count].services =
		arena_take(&analysis->memory, analysis->outcome->services.count, sizeof(*analysis->groups->services));
	analysis->groups[analysis->group_count].everywhere = everywhere;
	return &analysis->groups[analysis->group_count++];
}

static uint32_t initial_nodes_of(const struct outage_analysis *analysis, uint32_t group)
{
	uint32_t initial_nodes = 0;

	EACH_RUN(analysis->outcome, sequence, run)
		if (run->error == NULL && sequence->event_count != 0)
			initial_nodes |= analysis_group_nodes(analysis, run, group, run->event_ns[0] - 1);
	return initial_nodes;
}

/* Whether runs have finished, and `ran` is false for all of them. */
static bool in_no_run(const struct outage_analysis *analysis, uint32_t service,
		      bool (*ran)(const struct outcome *outcome, const struct outcome_run *run, uint32_t service))
{
	if (analysis->run_count == analysis->unfinished)
		return false;
	EACH_RUN(analysis->outcome, sequence, run)
		if (run->error == NULL && ran(analysis->outcome, run, service))
			return false;
	return true;
}

/* Single-instance services come first. */
static void make_groups(struct outage_analysis *analysis)
{
	const struct cib_services *services = &analysis->outcome->services;

	analysis->groups = arena_take(&analysis->memory, services->count, sizeof(*analysis->groups));
	analysis->idle = (struct outage_group){
		.name = "down",
		.services = arena_take(&analysis->memory, services->count, sizeof(*analysis->idle.services))};
	analysis->late.services = arena_take(&analysis->memory, services->count, sizeof(*analysis->late.services));
	for (uint32_t pass = 0; pass < 2; pass++)
		for (uint32_t i = 0; i < services->count; i++) {
			struct outage_group *group;

			if (is_single_instance(&services->services[i]) != (pass == 0))
				continue;
			group = in_no_run(analysis, i, outcome_ran) ? &analysis->idle
								    : group_of(analysis, &services->services[i]);
			group->services[group->count++] = i;
			if (group != &analysis->idle && in_no_run(analysis, i, outcome_ran_initially))
				analysis->late.services[analysis->late.count++] = i;
		}
	for (uint32_t i = 0; i < analysis->group_count; i++) {
		analysis->groups[i].name =
			analysis->groups[i].everywhere ? "everywhere" : name_group(analysis, &analysis->groups[i]);
		analysis->groups[i].initial_nodes = initial_nodes_of(analysis, i);
	}
}

/* ---- the whole analysis ---- */

static void count_runs(struct outage_analysis *analysis)
{
	EACH_RUN(analysis->outcome, sequence, run) {
		analysis->sequence_count += run == sequence->runs;
		analysis->run_count++;
		analysis->unfinished += run->error != NULL;
	}
}

void analysis_make(struct outage_analysis *analysis, const struct outcome *outcome)
{
	*analysis = (struct outage_analysis){.outcome = outcome};
	name_nodes(analysis);
	count_runs(analysis);
	make_groups(analysis);
	analysis_make_table(analysis);
	analysis_make_findings(analysis);
	analysis_make_splits(analysis);
}

void analysis_free(struct outage_analysis *analysis)
{
	arena_free(analysis->memory.blocks);
	*analysis = (struct outage_analysis){0};
}
