/*
 * Shards that all pass must mean that the whole probe passes. So a shard excuses a missing check only if another shard
 * makes it. Only a run shows that, so the shard runs the others' scenarios until the check has come due, and ignores
 * their verdicts. One of the first few usually settles it.
 *
 * --only asks for less. It excuses a check if any scenario that it leaves out could make it. But an option of the cluster
 * that checks nothing even in the scenario without faults is an error in each selection of cluster scenarios.
 */
#include "sim/probe/probe_selection.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/probe/probe_account.h"
#include "sim/probe/probe_files.h"
#include "sim/probe/scenario_template.h"
#include "sim/programs/live_run.h"

#define OF_CLUSTER (ON_ALL_NODES | HAS_FIVE_NODES | TESTS_DISKS | SENDS_BURST)

static bool fails_job(const struct check_entry *entry)
{
	return entry && entry->state == STATE_NOT_CHECKED &&
	       (entry->demand == DEMAND_FAILURE || entry->demand == DEMAND_ERROR);
}

/* Its runs must leave no trace in the coverage or in the files of --keep. False: it cannot be parsed. */
static bool add_evidence_of(const struct client_probe *probe, const struct client_scenario *scenario,
			    struct probe_evidence *evidence)
{
	struct live_settings settings = *(const struct live_settings *)probe->options->program_settings;
	const struct run_options options = {
		.programs = probe->options->programs, .program_settings = &settings, .stop = probe->options->stop};
	char *path = probe_file_path(probe->directory, scenario->name), error[256];
	struct scenario_set set;
	const bool is_valid =
		scenario_parse(scenario->text, strlen(scenario->text), path, &set, error, sizeof error) == 0;

	settings.counters = NULL;
	settings.keep = NULL;
	if (is_valid) {
		struct run_result result;

		run_scenario(set.scenarios, &options, &result);
		probe_evidence_add(evidence, &result, scenario->flags);
		run_result_free(&result);
		scenario_free(&set);
	}
	free(path);
	return is_valid;
}

/* Runs the scenario if it could make a check with one of these flags, for whose lack the job would fail. */
static void look_ahead(struct check_account *account, const struct client_probe *probe,
		       const struct client_scenario *scenario, uint32_t flags, struct probe_evidence *evidence)
{
	struct check_account wider = {0};
	bool is_needed = false;

	for (uint32_t i = 0; i < account->count; i++)
		is_needed |= fails_job(&account->entries[i]) && account->entries[i].checked_by & flags;
	if (!is_needed || scenario->has_run || evidence->is_interrupted || evidence->has_runaway ||
	    !add_evidence_of(probe, scenario, evidence))
		return;
	probe_account_fill(&wider, probe, evidence);
	for (uint32_t i = 0; i < account->count; i++) {
		struct check_entry *entry = &account->entries[i];
		const struct check_entry *together = check_account_find(&wider, entry->id);

		if (fails_job(entry) && entry->checked_by)
			entry->demand = fails_job(together) ? together->demand : DEMAND_LEFT_OUT;
	}
	check_account_free(&wider);
}

/* The flags of the scenarios that have not run: of those that --only matches, or of the others. */
static uint32_t flags_of_unrun(const struct client_probe *probe, bool are_matched)
{
	const struct client_scenarios *scenarios = &probe->scenarios;
	uint32_t flags = 0;

	for (uint32_t i = 0; i < scenarios->count; i++)
		if (!scenarios->list[i].has_run && scenarios->list[i].is_selected == are_matched)
			flags |= scenarios->list[i].flags;
	if (!are_matched && !probe_selects_cluster(&probe->client, probe->selection.only))
		flags |= OF_CLUSTER; /* The cluster may not have been surveyed, so the list can lack them. */
	return flags;
}

void probe_selection_excuse(struct check_account *account, const struct client_probe *probe, bool has_failed)
{
	const struct client_scenarios *scenarios = &probe->scenarios;
	const bool is_cut_short = check_account_find(account, "scenarios") != NULL;
	const uint32_t of_other_shards = flags_of_unrun(probe, true);
	uint32_t excused = flags_of_unrun(probe, false);
	struct probe_evidence evidence = probe->evidence;
	const bool may_run = !has_failed && !is_cut_short;

	for (uint32_t i = 0; i < scenarios->count && may_run; i++)
		if (scenarios->list[i].is_selected)
			look_ahead(account, probe, &scenarios->list[i], scenarios->list[i].flags, &evidence);
	for (uint32_t i = 0; i < scenarios->count && may_run && evidence.cluster.runs; i++)
		if (scenarios->list[i].flags & HAS_NO_FAULT) {
			excused &= ~(uint32_t)ON_ALL_NODES;
			if (!scenarios->list[i].is_selected)
				look_ahead(account, probe, &scenarios->list[i], ON_ALL_NODES, &evidence);
		}
	if (has_failed || evidence.is_interrupted || evidence.has_runaway)
		excused |= of_other_shards;
	for (uint32_t i = 0; i < account->count; i++) {
		struct check_entry *entry = &account->entries[i];
		const uint32_t flags = is_cut_short ? UINT32_MAX : excused | (fails_job(entry) ? 0 : of_other_shards);

		if (entry->state == STATE_NOT_CHECKED && entry->checked_by & flags)
			entry->demand = DEMAND_LEFT_OUT;
	}
}
