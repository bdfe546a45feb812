#include "sim/programs/session_backend.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/host_lock.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/machine/node/users.h"
#include "sim/machine/node_namespaces.h"
#include "sim/programs/backend_private.h"
#include "sim/programs/corosync/daemons.h"
#include "sim/programs/live_setup.h"
#include "sim/scenario/program_faults.h"
#include "sim/scenario/stepwise.h"

/* What backend_open() prepares only if some step needs it. */
enum machine_need { NEED_DISKS, NEED_EACH_WRITE, NEED_SERVER, NEED_HEURISTICS, NEED_LINKS, NEED_INTERCEPTION };

struct growing_backend {
	struct backend *backend;
	const struct live_settings *settings;
	const struct scenario *first;
	struct scenario scenario;          /* the first one, with the steps, clients and programs of the latest */
	struct scenario_program *programs; /* of backend->scenario, where the quorum server is a node */
	uint32_t needs;                    /* of the first scenario; bits of enum machine_need */
	struct choice_marks marks;
	struct texts sanitizer_places;
	char *rewritten; /* the data of the last input */
};

static uint32_t needs_of(const struct backend *backend, const struct scenario *scenario)
{
	uint32_t needs = (uint32_t)((backend->disks || scenario_has_disk_faults(scenario)) << NEED_DISKS |
				    scenario_keeps_some_unsynced(scenario) << NEED_EACH_WRITE |
				    scenario_has_server_programs(scenario) << NEED_SERVER);

	for (const struct step *step = scenario->steps; step < scenario->steps + scenario->step_count; step++) {
		if (step->takes_ns && scenario->daemons)
			needs |= 1u << NEED_HEURISTICS;
		if ((step->link_has_number || link_needs_real_daemons(step)) && !scenario_is_stepwise(scenario))
			needs |= 1u << NEED_LINKS;
		if (step->verb == VERB_CLOCK && !backend->engine->intercepts_calls)
			needs |= 1u << NEED_INTERCEPTION;
	}
	return needs;
}

/* The steps of growing->scenario may have moved since the last follow(). */
static const char *find_lack(void *ctx, const struct scenario *scenario)
{
	static const char *const texts[] = {
		[NEED_DISKS] = "disks that can fail",
		[NEED_EACH_WRITE] = "disks that record each write",
		[NEED_SERVER] = "a machine for the quorum server",
		[NEED_HEURISTICS] = "heuristics that take time",
		[NEED_LINKS] = "a network with single links",
		[NEED_INTERCEPTION] = "system call interception",
	};
	const struct growing_backend *growing = ctx;
	const uint32_t lacking = needs_of(growing->backend, scenario) & ~growing->needs;

	if (lacking)
		return texts[__builtin_ctz(lacking)];
	if (scenario->node_count != growing->scenario.node_count)
		return "more nodes";
	for (uint32_t i = 0; i < scenario->program_count && scenario->daemons; i++)
		if (program_is_tapped(scenario, i) &&
		    !(i < growing->first->program_count && program_is_tapped(growing->first, i)))
			return "a program whose calls can be delayed";
	for (uint32_t i = growing->scenario.program_count; i < scenario->program_count && !nodes_isolation_warning();
	     i++)
		if (scenario->programs[i].directory && shared_directories_lack(scenario->programs[i].directory))
			return "another directory of the host on the nodes";
	return NULL;
}

/* All parts of the backend point to these scenarios, so they change in place. */
static void update_scenario(const struct scenario *own, const struct scenario *latest,
			    const struct scenario_program *programs)
{
	struct scenario *scenario = (struct scenario *)(uintptr_t)own;

	scenario->numbered_steps = scenario->steps = latest->steps;
	scenario->step_count = latest->step_count;
	scenario->clients = latest->clients;
	scenario->client_count = latest->client_count;
	scenario->programs = programs;
	scenario->program_count = latest->program_count;
}

static void follow(void *ctx, const struct scenario *scenario, struct world_view view)
{
	struct growing_backend *growing = ctx;
	struct backend *backend = growing->backend;
	const uint32_t known = growing->scenario.program_count;

	ALWAYS(known <= scenario->program_count && scenario->program_count <= backend_program_capacity(backend));
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		growing->programs[i] = scenario->programs[i];
		if (growing->programs[i].node == SERVER_INDEX)
			growing->programs[i].node = scenario->node_count;
	}
	update_scenario(&growing->scenario, scenario, scenario->programs);
	update_scenario(backend->cluster, scenario, scenario->programs);
	update_scenario(backend->scenario, scenario, growing->programs);
	backend->view = view;
	if (backend->daemons)
		daemons_add_clients(backend->daemons);
	if (known == scenario->program_count)
		return;
	backend_add_programs(backend, known);
	backend_watch_crashes(backend);
	node_users_load(scenario);
}

static bool next_input(void *ctx, uint64_t, uint64_t until_ns, struct incoming *input)
{
	struct growing_backend *growing = ctx;

	if (!backend_next(growing->backend, until_ns, input))
		return false;
	free(growing->rewritten);
	growing->rewritten = live_rewrite_input(input, &growing->sanitizer_places);
	return true;
}

static void send_output(void *ctx, const struct outgoing *output)
{
	const struct growing_backend *growing = ctx;

	backend_send(growing->backend, output);
}

static void read_counters(void *ctx)
{
	const struct growing_backend *growing = ctx;
	struct counter_reader *reader = backend_counters(growing->backend);
	struct code_counters *counters = growing->settings->counters;
	const struct module_counters *module;

	code_counters_free(counters);
	*counters = CODE_COUNTERS_EMPTY;
	counter_reader_sample(reader, 0);
	for (uint32_t i = 0; (module = counter_reader_module(reader, i)); i++)
		code_counters_add(counters, module);
}

static bool release_files(void *ctx, char *why, size_t why_size)
{
	const struct growing_backend *growing = ctx;
	char reason[BACKEND_ERROR_SIZE];

	if (growing->settings->keep && !backend_keep_files(growing->backend, reason, sizeof reason))
		return fail_with(why, why_size, "keep: some of the nodes' files could not be copied to %s: %s",
				 growing->settings->keep->directory, reason);
	return backend_undo_files(growing->backend, why, why_size);
}

bool session_backend_open(struct session_backend *opened, const struct scenario *first,
			  const struct live_settings *settings, const char *namespace_error, char *why,
			  size_t why_size)
{
	struct growing_backend *growing = allocate(1, sizeof *growing);
	struct backend_plan plan = live_backend_plan(first, &(struct run_options){.program_settings = settings},
						     namespace_error, &growing->marks);

	plan.keep_directory = settings->keep ? settings->keep->directory : NULL;
	host_lock_set_owner(settings->session_owner);
	live_prepare_process();
	growing->settings = settings;
	growing->first = first;
	growing->scenario = *first;
	growing->scenario.is_open = true;
	growing->backend = backend_open(&growing->scenario, &plan, why, why_size);
	if (!growing->backend) {
		opened->namespaces_denied = nodes_setup_was_denied();
		free(growing);
		return false;
	}
	growing->programs = allocate(backend_program_capacity(growing->backend), sizeof *growing->programs);
	growing->needs = needs_of(growing->backend, first);
	*opened = (struct session_backend){
		.programs = {.outside = {.ctx = growing, .next = next_input, .send = send_output},
			     .observer = backend_observer(growing->backend),
			     .find_lack = find_lack,
			     .follow = follow},
		.warning = backend_warning(growing->backend),
		.read_counters = read_counters,
		.release_files = release_files,
	};
	return true;
}
