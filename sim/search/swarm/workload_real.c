/* The workload of votesim swarm --real without a scenario: random clusters and faults, as for simulated clusters. */
#include <stdlib.h>

#include "sim/base/text.h"
#include "sim/scenario/write_scenario.h"
#include "sim/search/swarm/output_signatures.h"
#include "sim/search/swarm/real_results.h"
#include "sim/search/swarm/stored_findings.h"

#define MESSAGE_BYTES 256u

/* A run executes the text that a finding would be saved as, so that the finding reproduces. */
static bool draw_scenario(const struct swarm_options *options, const struct drawn *drawn, struct scenario_set *set,
			  char message[MESSAGE_BYTES])
{
	if (!scenario_reparse(&drawn->scenario, set, message, MESSAGE_BYTES))
		return false;
	set->scenarios->path = options->target->scenario->path;
	return true;
}

static struct run_options run_options_of(const struct swarm_options *options)
{
	struct run_options run = options->target->options;

	run.ends_at_storm = run.is_search = true;
	return run;
}

static void open_worker(struct swarm_worker *worker)
{
	worker->state = draw_open(&worker->options->draw);
}

static void close_worker(struct swarm_worker *worker)
{
	draw_close(worker->state);
}

static void execute(const struct swarm_options *options, const struct drawn *drawn, bool learns,
		    struct real_outcome *outcome)
{
	struct event_steps events = {drawn->steps_after, drawn->event_count};
	const struct run_options run = run_options_of(options);
	struct run_result result;
	struct scenario_set set;

	if (!draw_scenario(options, drawn, &set, outcome->error))
		return;
	events.count -= events.count == options->draw.events_max; /* a branch needs an event of its own */
	run_scenario(set.scenarios, &run, &result);
	real_outcome_read(outcome, &result, learns ? &events : NULL);
	run_result_free(&result);
	scenario_free(&set);
}

static bool run_one(struct swarm_worker *worker, const struct run_name *name)
{
	const struct swarm_options *options = worker->options;
	struct real_outcome outcome = {0};

	execute(options, draw_run(worker->state, options->seed, name), worker->learning != NULL, &outcome);
	return real_outcome_add(worker, name, &outcome);
}

static bool reproduce(const struct swarm_options *options, struct swarm_finding *finding)
{
	struct draw *draw = draw_open(&options->draw);
	struct real_outcome outcome = {0};

	execute(options, draw_run(draw, options->seed, &finding->run), false, &outcome);
	draw_close(draw);
	return stored_finding_match(&finding->found, outcome.findings.list, outcome.findings.count);
}

static void shrink_result(const struct swarm_options *options, struct swarm_result *result)
{
	struct draw *draw = draw_open(&options->draw);
	const struct scenario *scenario = options->target->scenario;
	const struct run_options run = run_options_of(options);
	char message[MESSAGE_BYTES];

	result->has_scenario =
		!result->finding.is_unreproduced &&
		draw_scenario(options, draw_run(draw, options->seed, &result->finding.run), &result->drawn, message);
	draw_close(draw);
	if (result->has_scenario) {
		shrink_real_finding(result->drawn.scenarios, &run, &result->finding.found, result->shrink_runs,
				    &result->shrunk_real);
		result->finding.found = result->shrunk_real.finding;
		scenario = &result->shrunk_real.scenario;
	}
	real_result_describe(result, scenario);
}

static void write_scenario(const struct swarm_options *options, const struct swarm_result *result, FILE *to)
{
	struct scenario scenario = result->shrunk_real.scenario;
	char *head = text_format("%s%s%s", result->title, *result->explanation ? "\n" : "", result->explanation);

	scenario.name = result->name;
	(void)scenario_write(
		&scenario,
		&(struct write_notes){.head = head,
				      .names_conf = true,
				      .conf_path = scenario.conf ? options->target->relocated_conf : NULL},
		to);
	free(head);
}

const struct swarm_workload workload_real = {.learning = LEARNING_DAEMONS,
					     .open = open_worker,
					     .close = close_worker,
					     .run = run_one,
					     .reproduce = reproduce,
					     .group = real_results_group,
					     .shrink = shrink_result,
					     .write = write_scenario};
