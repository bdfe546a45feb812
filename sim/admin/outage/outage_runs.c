/* Runs the fault sequences in parallel. Each run has real programs, in a separate process. */
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "sim/cib/cib_values.h"
#include "sim/cib/sbd_quorum.h"
#include "sim/cib/what_if.h"
#include "sim/base/ensure.h"
#include "sim/base/memory.h"
#include "sim/admin/outage/outcome.h"
#include "sim/admin/outage/reaction_delays.h"
#include "sim/admin/outage/service_record.h"
#include "sim/admin/outage/outage_sequences.h"
#include "sim/admin/outage/simulated_conf.h"
#include "sim/programs/live_run.h"
#include "sim/conf/conf.h"
#include "sim/base/parallel.h"

#define JOBS_MAX 64u

struct outage_runner {
	const struct outage_plan *plan;
	struct outcome *outcome;
	const struct sequence_script *scripts;
	int conf;             /* a memfd with the scenarios' corosync.conf */
	pthread_mutex_t lock; /* protects the members below and the outcome */
	uint32_t next;        /* runs are ordered: all sequences with the first seed, then with the next */
	uint32_t finished, started;
	uint32_t broken;   /* runs that failed before the first fault */
	bool cannot_start; /* the cluster does not start at all */
	bool stopping;
};

/* ---- the CIB ---- */

struct outage_setup {
	struct reading reading;
	const struct outage_plan *plan;
	struct outcome *outcome;
};

static const char *serialize_cib(struct reading *reading, const struct cib *cib)
{
	struct text_stream stream;

	cib_write(text_open(&stream), cib->root);
	return take_owned(reading, text_close(&stream));
}

/* Is fencing enabled, with a device or a watchdog? */
static bool can_fence(const struct cib *cib)
{
	bool is_any = cib_has_bare_sbd(cib);

	for (const struct cib_element *at = cib->root; at; at = cib_walk(at, cib->root))
		is_any |=
			cib_is_fence_device(cib, at) || strcmp(cib_get(at, "name"), "stonith-watchdog-timeout") == 0;
	return is_any && !cib_fencing_is_disabled(cib);
}

static enum pair_quorum pair_quorum_of(const struct vq_config *config)
{
	if (config->device_model && *config->device_model)
		return PAIR_DEVICE;
	if (config->given & VQ_KEY_TWO_NODE && config->two_node)
		return PAIR_TWO_NODE;
	if (config->node_count == 2 && config->nodes[0].votes != config->nodes[1].votes)
		return PAIR_UNEQUAL_VOTES;
	return config->given & VQ_KEY_AUTO_TIE_BREAKER && config->auto_tie_breaker ? PAIR_TIE_BREAKER
										   : PAIR_NEEDS_BOTH;
}

static uint32_t surplus_votes_of(const struct vq_config *config)
{
	uint64_t votes = 0;

	if (config->node_count == 0 || pair_quorum_of(config) == PAIR_DEVICE)
		return 0;
	for (uint32_t i = 0; i < config->node_count; i++)
		votes += config->nodes[i].votes;
	return config->expected_votes > votes ? config->expected_votes - (uint32_t)votes : 0;
}

static enum lone_node lone_node_of(const struct vq_config *config)
{
	bool two_node = config->given & VQ_KEY_TWO_NODE && config->two_node;

	if (config->given & VQ_KEY_WAIT_FOR_ALL ? config->wait_for_all : two_node)
		return LONE_WAITS;
	if (config->device_model && *config->device_model)
		return LONE_ASKS_DEVICE;
	return two_node ? LONE_QUORATE : LONE_INQUORATE;
}

static void prepare(void *ctx)
{
	struct outage_setup *setup = ctx;
	struct reading *reading = &setup->reading;
	struct outcome *outcome = setup->outcome;
	const struct scenario *cluster = setup->plan->cluster;
	struct cib_node nodes[OUTAGE_NODES_MAX];
	bool resumes = false, waits = false;

	cib_read(reading, setup->plan->cib_path, &outcome->cib);
	outcome->node_count = simulated_nodes(reading, cluster, &outcome->cib, nodes);
	if (setup->plan->change_count)
		cib_drop_former_nodes(reading, &outcome->cib, nodes, outcome->node_count);
	for (uint32_t i = 0; i < setup->plan->change_count; i++)
		if (strcmp(setup->plan->changes[i], CIB_RESUME) == 0)
			resumes = true;
		else if (strcmp(setup->plan->changes[i], CIB_WAIT_FOR_ALL) == 0)
			waits = true;
		else
			cib_apply_change(reading, &outcome->cib, setup->plan->changes[i]);
	cib_rewrite(reading, &outcome->cib, nodes, outcome->node_count);
	cib_note_sbd_quorum(reading, &outcome->cib, cluster->nodes[0].config);
	outcome->lone_node = waits ? LONE_WAITS : lone_node_of(cluster->nodes[0].config);
	outcome->pair_quorum = pair_quorum_of(cluster->nodes[0].config);
	outcome->surplus_votes = surplus_votes_of(cluster->nodes[0].config);
	outcome->is_brief = setup->plan->is_brief && cib_has_temporary_state(&outcome->cib);
	if (resumes)
		cib_clear_temporary_state(&outcome->cib);
	else
		cib_defer_temporary_state(&outcome->cib);
	cib_services(reading, &outcome->cib, outcome->node_count, &outcome->services);
	cib_explain_services(reading, &outcome->cib, nodes, outcome->node_count, &outcome->services);
	outcome->conf_text = simulated_conf(reading, cluster, &outcome->cib, nodes, outcome->node_count, waits);
	for (uint32_t i = 0; i < outcome->node_count; i++) {
		outcome->nodes[i] = nodes[i].name ? nodes[i].name : take_format(reading, "node%u", nodes[i].id);
		outcome->node_ids[i] = nodes[i].id;
	}
	outcome->fences = can_fence(&outcome->cib);
	outcome->cib_text = serialize_cib(reading, &outcome->cib);
	durations_read(reading, outcome, setup->plan->durations);
	outcome->extra_wait_s = durations_extra_s(outcome) + reaction_extra_s(outcome, cluster);
}

static bool open_outcome(struct outcome *outcome, const struct outage_plan *plan, char *why, size_t why_size)
{
	struct outage_setup setup = {
		.reading = {.path = plan->cib_path, .variant = "", .message = why, .message_size = why_size},
		.plan = plan,
		.outcome = outcome,
	};
	bool ok;

	*outcome = (struct outcome){.conf_path = plan->cluster->path,
				    .cib_path = plan->cib_path,
				    .change_count = plan->change_count,
				    .changes = plan->changes};
	if (plan->cluster->node_count > OUTAGE_NODES_MAX)
		return fail_with(why, why_size, "%s: --cib supports at most %u nodes, got %u", plan->cluster->path,
				 OUTAGE_NODES_MAX, plan->cluster->node_count);
	ok = attempt(&setup.reading, prepare, &setup);
	outcome->memory = setup.reading.arena;
	return ok;
}

/* ---- one run ---- */

/* Makes the scenario refer to the memfd instead of the corosync.conf that --save writes next to it. */
static char *redirect_conf(const struct outage_runner *runner, const char *scenario)
{
	static const char beside[] = "corosync_conf: corosync.conf";
	const char *at = strstr(scenario, beside);

	ALWAYS(at != NULL);
	return text_format("%.*scorosync_conf: /proc/self/fd/%d%s", (int)(at - scenario), scenario, runner->conf,
			   at + strlen(beside));
}

static void open_conf(struct outage_runner *runner)
{
	const char *text = runner->outcome->conf_text;

	runner->conf = memfd_create("corosync.conf", MFD_CLOEXEC);
	ALWAYS_GETS(runner->conf >= 0);
	if (write(runner->conf, text, strlen(text)) != (ssize_t)strlen(text))
		memory_out();
}

/* Parses the scenario that --save would write, and attaches the CIB and node names that are already in memory. */
static void parse_sequence(const struct outage_runner *runner, const char *saved, struct scenario_set *set)
{
	char *text = redirect_conf(runner, saved);
	struct scenario *scenario;
	struct scenario_pacemaker *pacemaker;
	struct scenario_node *nodes;
	char message[1024];
	bool is_scenario =
		scenario_parse(text, strlen(text), runner->outcome->conf_path, set, message, sizeof message) == 0;

	if (!is_scenario)
		fprintf(stderr, "%s\n", message);
	ALWAYS(is_scenario);
	free(text);
	scenario = set->scenarios;
	pacemaker = (struct scenario_pacemaker *)(uintptr_t)scenario->pacemaker;
	pacemaker->cib_text = runner->outcome->cib_text;
	pacemaker->continue_unsettled = true;
	nodes = (struct scenario_node *)(uintptr_t)scenario->nodes;
	for (uint32_t i = 0; i < scenario->node_count; i++)
		nodes[i].name = runner->outcome->nodes[i];
}

struct sequence_attempt {
	const struct outage_runner *runner;
	const struct scenario *scenario;
	const struct run_options *options;
	struct run_result *result;
	bool is_over; /* the sequence has ended; the cluster itself may never settle */
};

static bool is_over(const struct outage_runner *runner)
{
	return runner->stopping || (runner->plan->stop && *runner->plan->stop);
}

static void advance_to_end(void *ctx)
{
	const struct sequence_attempt *attempted = ctx;
	struct run *run = run_begin(attempted->scenario, attempted->options, attempted->result);

	while (!attempted->is_over && !is_over(attempted->runner) && run_advance(run))
		;
	run_end(run);
}

static void *copy_to_outcome(struct outcome *outcome, const void *list, size_t count, size_t size)
{
	void *memory = arena_take(&outcome->memory, count, size);

	if (count)
		memcpy(memory, list, count * size);
	return memory;
}

/* Copies the run's result into the outcome's arena. */
static void store_run(struct outcome *outcome, struct outcome_sequence *sequence, const struct run_result *result)
{
	struct outcome_run run = *(const struct outcome_run *)run_left(result, &record_watcher);
	const char *error = result->words ? result->words : result->stuck;

	_Static_assert(WARNING_COUNT <= 32, "a bit for each");
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *each = &result->verdicts[i];

		run.warnings |= (uint32_t)(each->kind == VERDICT_WARNING) << each->warning;
		run.hazards |= (uint32_t)(each->kind == VERDICT_HAZARD) << each->hazard;
	}
	run.seed = result->seed;
	run.not_executed = result->not_executed || (error && !run.end_ns);
	run.error = error ? copy_to_outcome(outcome, error, strlen(error) + 1, 1) : NULL;
	run.conf_warning =
		run.conf_warning ? copy_to_outcome(outcome, run.conf_warning, strlen(run.conf_warning) + 1, 1) : NULL;
	run.event_ns = copy_to_outcome(outcome, run.event_ns, sequence->event_count, sizeof *run.event_ns);
	run.placements = copy_to_outcome(outcome, run.placements, run.placement_count, sizeof *run.placements);
	run.downtimes = copy_to_outcome(outcome, run.downtimes, run.downtime_count, sizeof *run.downtimes);
	run.overlaps = copy_to_outcome(outcome, run.overlaps, run.overlap_count, sizeof *run.overlaps);
	run.stales = copy_to_outcome(outcome, run.stales, run.stale_count, sizeof *run.stales);
	run.power_offs = copy_to_outcome(outcome, run.power_offs, run.power_off_count, sizeof *run.power_offs);
	run.reasons = copy_to_outcome(outcome, run.reasons, run.reason_count, sizeof *run.reasons);
	run.confirmations =
		copy_to_outcome(outcome, run.confirmations, run.confirmation_count, sizeof *run.confirmations);
	sequence->runs[sequence->run_count++] = run;
	outcome->virtual_ns += run.end_ns;
}

/* For a run that ran out of memory and has no result. */
static void add_failed_run(struct outcome *outcome, struct outcome_sequence *sequence, uint64_t seed)
{
	uint64_t *event_ns = arena_take(&outcome->memory, sequence->event_count, sizeof *event_ns);

	sequence->runs[sequence->run_count++] = (struct outcome_run){
		.seed = seed, .error = "memory ran out", .not_executed = true, .event_ns = event_ns};
}

static void run_sequence(struct outage_runner *runner, uint32_t number, uint64_t seed)
{
	struct outcome *outcome = runner->outcome;
	struct outcome_sequence *sequence = &outcome->sequences[number];
	const struct live_settings live = {.foreground_program = BACKEND_NO_PROGRAM};
	struct run_options options = {.keeps_warnings = true,
				      .has_seed = true,
				      .seed = seed,
				      .programs = &live_programs,
				      .program_settings = &live,
				      .stop = runner->plan->stop};
	struct run_result result = {0};
	struct scenario_set set;
	struct sequence_attempt attempted = {runner, NULL, &options, &result, false};
	const struct record_settings record = {outcome, sequence, &runner->scripts[number], &attempted.is_over};
	bool has_result;

	parse_sequence(runner, sequence->scenario, &set);
	attempted.scenario = set.scenarios;
	run_watch(&options, &record_watcher, &record);
	has_result = memory_lasts(advance_to_end, &attempted);
	pthread_mutex_lock(&runner->lock);
	if (!is_over(runner) && has_result)
		store_run(outcome, sequence, &result);
	else if (!is_over(runner))
		add_failed_run(outcome, sequence, seed);
	pthread_mutex_unlock(&runner->lock);
	run_result_free(&result);
	scenario_free(&set);
}

/* ---- scheduling ---- */

static bool shows_problem(const struct outcome *outcome, const struct outcome_sequence *sequence)
{
	for (uint32_t i = 0; i < sequence->run_count; i++) {
		if (sequence->runs[i].overlap_count)
			return true;
		for (uint32_t downtime = 0; downtime < sequence->runs[i].downtime_count; downtime++)
			if (sequence->runs[i].downtimes[downtime].persists &&
			    outcome_ran(outcome, &sequence->runs[i], sequence->runs[i].downtimes[downtime].service))
				return true;
	}
	return false;
}

/* Without a race one seed is enough. A pair of failures is redundant if its first failure alone has a finding. */
static bool is_redundant(const struct outage_runner *runner, uint32_t number, uint32_t round)
{
	const struct sequence_script *script = &runner->scripts[number];
	struct outcome_sequence *sequence = &runner->outcome->sequences[number];

	if (runner->plan->only && strcmp(sequence->name, runner->plan->only) != 0)
		return true;
	if (round > 0 && runner->outcome->is_brief)
		return true;
	if (round > 0)
		return !script->has_race || sequence->redundant_with != OUTAGE_NONE;
	if (script->first != OUTAGE_NONE &&
	    shows_problem(runner->outcome, &runner->outcome->sequences[script->first]))
		sequence->redundant_with = script->first;
	return sequence->redundant_with != OUTAGE_NONE;
}

/* Runs that have started, plus those currently expected to follow. */
static uint32_t count_runs(const struct outage_runner *runner)
{
	uint32_t count = runner->started;

	for (uint32_t i = runner->next; i < runner->outcome->sequence_count * runner->plan->seeds; i++)
		count += !is_redundant(runner, i % runner->outcome->sequence_count,
				       i / runner->outcome->sequence_count);
	return count;
}

static bool report_progress(struct outage_runner *runner, uint32_t sequence)
{
	const struct outage_plan *plan = runner->plan;

	return !plan->progress ||
	       plan->progress(plan->ctx, runner->outcome, sequence, runner->finished, count_runs(runner));
}

#define BROKEN_MAX 2u /* all sequences start the cluster in the same way */

static bool cannot_start(struct outage_runner *runner, uint32_t sequence)
{
	const struct outcome_sequence *current = &runner->outcome->sequences[sequence];
	const struct outcome_run *run = current->run_count ? &current->runs[current->run_count - 1] : NULL;

	runner->broken += run && run->error && !run->event_ns[0];
	return runner->broken >= BROKEN_MAX || (run && run->error && !run->end_ns);
}

/* One iteration of parallel_for(). It takes its index under the lock, so that redundancy is decided in order. */
static bool run_next(void *ctx, uint64_t, uint32_t)
{
	struct outage_runner *runner = ctx;
	uint32_t sequence, round;
	bool stopping;

	pthread_mutex_lock(&runner->lock);
	sequence = runner->next % runner->outcome->sequence_count;
	round = runner->next++ / runner->outcome->sequence_count;
	if (!runner->stopping && !is_redundant(runner, sequence, round)) {
		runner->started++;
		runner->outcome->started = runner->outcome->sequences[sequence].name;
		runner->stopping = !report_progress(runner, OUTAGE_NONE);
		pthread_mutex_unlock(&runner->lock);
		run_sequence(runner, sequence, 1 + round);
		pthread_mutex_lock(&runner->lock);
		runner->finished++;
		runner->cannot_start |= cannot_start(runner, sequence);
		runner->stopping = runner->stopping || runner->cannot_start || !report_progress(runner, sequence);
	}
	stopping = runner->stopping;
	pthread_mutex_unlock(&runner->lock);
	return !stopping;
}

/* Why no sequence could be run at all; NULL if one could. */
static const char *fatal_error(const struct outcome *outcome)
{
	const char *why = "no fault sequence was run";

	EACH_RUN(outcome, sequence, run) {
		if (run->end_ns)
			return NULL;
		why = run->error;
	}
	return why;
}

bool outage_run_all(const struct outage_plan *plan, struct outcome *outcome, char *why, size_t why_size)
{
	struct outage_runner runner = {.plan = plan, .outcome = outcome, .lock = PTHREAD_MUTEX_INITIALIZER};
	const char *error;

	if (!open_outcome(outcome, plan, why, why_size)) {
		outcome_free(outcome);
		return false;
	}
	runner.scripts = sequences_generate(outcome, plan);
	open_conf(&runner);
	parallel_for(&(struct parallel_loop){.count = (uint64_t)outcome->sequence_count * plan->seeds,
					     .jobs = plan->jobs < JOBS_MAX ? plan->jobs : JOBS_MAX,
					     .body = run_next,
					     .ctx = &runner});
	close(runner.conf);
	outcome_sort_runs(outcome);
	outcome->stopped = is_over(&runner) && !runner.cannot_start;
	error = outcome->stopped ? NULL : fatal_error(outcome);
	if (!error)
		return true;
	snprintf(why, why_size, "%s", error);
	outcome_free(outcome);
	return false;
}
