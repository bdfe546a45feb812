#include "sim/command/write/rule_catalogue.h"

#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/judge/check.h"
#include "sim/judge/rules.h"
#include "sim/stage/findings/finding_ids.h"
#include "sim/writing/lint/lint.h"

struct id_description {
	const char *id, *description;
};

#define CLIENT_GROUP "Client programs (votesim probe, client_rules)"

/* In the order of enum rule_number. */
static const struct {
	uint32_t first;
	const char *title;
} rule_groups[] = {
	{RULE_I1, "Invariants of the cluster"},
	{RULE_SNAPSHOT, "Tracking flags"},
	{RULE_IN_ORDER, "Order and delivery of callbacks"},
	{RULE_NODELIST, "Content of callbacks"},
	{RULE_MAJORITY, "Quorum"},
	{RULE_GETINFO, "Replies to library calls"},
	{RULE_LIBQUORUM_LISTS, "libquorum"},
	{RULE_MESSAGES, "Messages between nodes"},
	{RULE_SYNC_ENDS, "Liveness"},
	{RULE_PROCESS_GROUP, "Real daemons (--real)"},
	{RULE_ASAN, "Real programs built with a sanitizer"},
	{RULE_CPG_INTEGRITY, "The built-in workload (--real)"},
	{RULE_CLIENT_CRASH, CLIENT_GROUP},
};

static const struct id_description warnings[] = {
	{"setting",
	 "A setting has no effect. lint also reports harmful ones, such as two_node in a three-node cluster."},
	{"refused-call", "A call returned an error, and the step expects no reply."},
	{"no-connection", "A step expects no callbacks from a client that has no tracking connection."},
	{"unchecked-callbacks", "Callbacks arrived between two expectations, and no step checks them."},
	{"machine-stays-up", "A reboot step on a node with programs restarts only corosync."},
	{"long-cut", "A fault that is followed by a wait and a repair lasts much longer than the wait."},
	{"undecided", "An expectation holds only in some outcomes of a race, or a claim depends on outcomes that "
		      "were not run; or a "
		      "program's lines have no known order."},
	{"unused-fault", "No library call used an injected fault as often as its step says."},
	{"program-failed", "A real program exited with an error, and no step expects its status."},
	{"program-killed", "A real program was killed by a signal, and no step expects that."},
	{"program-running",
	 "A real program without boot: true was still running at the end, and no step expects anything of it."},
	{"program-not-started", "No step starts a program that the scenario declares."},
	{"client-rule", "A client violates a rule in a scenario with the tag unlikely-error, which probe sets for "
			"an error that corosync 3.1 does not send there."},
	{"early-exit",
	 "A program with client_rules, or a boot program with a role, exits although nothing has failed."},
	{"node-reset", "A node without Pacemaker has reset itself, and the step does not expect that with fenced."},
	{"no-node-started", "Every node refused its configuration."},
	{"refused-syscall", "A real program made a system call that a virtual node does not support."},
	{"preempted", "A real program computed for so long that the run may not be reproducible."},
	{"shared-data", "A power loss or a disk fault missed a node's data, which is not on its disk."},
	{"out-of-memory", "A node's programs and files have reached its memory limit."},
	{"misaligned", "UBSan reports misaligned accesses in the real corosync."},
	{"undecoded-packets", "The real corosync's packets cannot be decoded, so some rules are not checked."},
	{"waived-violation", "A real daemon violated a rule, and a waiver gives a possible cause."},
	{"no-description", "The scenario has no description. It is reported only beside another warning."},
	{"name-twice", "Two of the given scenarios have the same name."},
	{"expects-nothing", "No step has an expectation, and the scenario lists no findings."},
	{"empty-expectation", "An expectation compares nothing."},
	{"cannot-fail", "An expectation is always true, such as no split brain in a one-node cluster."},
	{"repeated-expectation", "An expectation repeats an earlier one, and nothing can have changed the result."},
	{"unread-tracker",
	 "No step expects a tracker's callbacks, and nothing else is expected after it subscribes."},
	{"unused-client", "A client connects, but never subscribes, queries or changes anything."},
	{"idle-step", "A step changes nothing, such as one that heals a healthy network."},
	{"inert-fault", "A fault changed nothing."},
	{"vacuous", "No step expects anything, and no client receives a callback."},
};

static const struct id_description failures[] = {
	{"expectation", "An expectation of the scenario was not met."},
	{"rest", "The run did not finish, for example because the cluster did not settle."},
	{"not-executed", "A daemon or program could not be started, or memory ran out."},
	{"interrupted", "A signal ended the run."},
	{"mistake", "A scenario file or the selection has an error, so nothing was run."},
};

static void add_entry(struct rule_catalogue *catalogue, const char *id, struct catalogue_entry entry)
{
	ALWAYS(catalogue->count < CATALOGUE_MAX && strlen(id) < sizeof entry.id);
	(void)snprintf(entry.id, sizeof entry.id, "%s", id);
	catalogue->entries[catalogue->count++] = entry;
}

static void add_rules(struct rule_catalogue *catalogue)
{
	static const char *const checked[] = {
		[RULE_ALWAYS] = "throughout the run",
		[RULE_SOMETIMES] = "over the whole run",
		[RULE_EVENTUALLY] = "once the cluster has settled",
	};
	size_t group = 0;

	for (uint32_t i = 0; i < check_rule_count; i++) {
		const struct rule *rule = &check_rules[i];

		if (group + 1 < countof(rule_groups) && rule_groups[group + 1].first == i)
			group++;
		add_entry(catalogue, rule->id,
			  (struct catalogue_entry){
				  .kind = "rule",
				  .group = rule_groups[group].title,
				  .description = rule->says,
				  .source = rule->source,
				  .checked = checked[rule->kind],
				  .effect = rule->kind == RULE_SOMETIMES
						    ? "A run in which this never happens passes; the summary points "
						      "that out."
						    : "A violation fails the run, unless a hazard explains it or the "
						      "scenario lists the rule under 'findings'.",
			  });
	}
}

static void add_hazards(struct rule_catalogue *catalogue)
{
	for (uint32_t i = 0; i < HAZARD_COUNT; i++) {
		if (!check_hazards[i].says)
			continue;
		add_entry(catalogue, hazard_id(i),
			  (struct catalogue_entry){
				  .kind = "hazard",
				  .group = "Hazards: documented causes of a violation",
				  .description = check_hazards[i].says,
				  .source = check_hazards[i].source,
				  .effect = "The run fails, unless the scenario expects the hazard, or a tag or "
					    "--known has its id.",
			  });
	}
}

static void list_rule(struct catalogue_entry *entry, enum rule_number rule)
{
	const size_t used = strlen(entry->rules);

	(void)snprintf(entry->rules + used, sizeof entry->rules - used, "%s%s", used ? ", " : "",
		       check_rules[rule].id);
}

static void add_defects(struct rule_catalogue *catalogue)
{
	for (uint32_t i = 1; i < corosync_defect_count; i++) {
		const struct corosync_defect *defect = &corosync_defects[i];
		const uint32_t version = defect->last_version;
		struct catalogue_entry entry = {
			.kind = "defect",
			.group = "Known defects of corosync",
			.description = defect->description,
			.source = "reports/manual/defects.md",
			.effect = "It violates a rule, and so fails the run. Searches accept it with --known.",
			.condition = defect->condition,
			.expiry = defect->expiry,
		};

		for (const enum rule_number *rule = defect->rules; *rule != RULE_COUNT; rule++)
			list_rule(&entry, *rule);
		if (version)
			(void)snprintf(entry.last_version, sizeof entry.last_version, "%u.%u.%u",
				       version / RELEASE_NUMBER(1, 0, 0),
				       version % RELEASE_NUMBER(1, 0, 0) / RELEASE_NUMBER(0, 1, 0),
				       version % RELEASE_NUMBER(0, 1, 0) / RELEASE_NUMBER(0, 0, 1));
		add_entry(catalogue, defect->id, entry);
	}
}

static void add_waivers(struct rule_catalogue *catalogue)
{
	for (const struct waiver *waiver = check_waivers; waiver < check_waivers + check_waiver_count; waiver++) {
		const bool skips = waiver->effect == WAIVER_SKIPS;
		struct catalogue_entry entry = {
			.kind = "waiver",
			.group = skips ? "Waivers that skip a check (--real)" : "Waivers of a violation (--real)",
			.description = waiver->condition,
			.effect = skips ? "The check is not made. Results count it as waived."
					: "A violation is a warning, and fails the run unless this id is among the "
					  "scenario's tags.",
			.expiry = waiver->expiry,
			.reason = waiver->reason,
		};

		for (enum rule_number rule = RULE_I1; rule < RULE_COUNT; rule++)
			if (waiver_covers_rule(waiver, rule))
				list_rule(&entry, rule);
		add_entry(catalogue, waiver->id, entry);
	}
}

static void add_warning(struct rule_catalogue *catalogue, enum lint_check check)
{
	struct catalogue_entry entry = {
		.kind = "warning",
		.group = check < LINT_OF_RUN ? "Warnings of votesim lint" : "Warnings of votesim run and lint",
		.effect =
			check < LINT_OF_RUN
				? "lint exits with status 1. The id among the scenario's tags suppresses the warning."
			: warning_needs_strict(warning_find(lint_id(check)))
				? "Only lint and run --strict exit with status 1. The id among the scenario's tags "
				  "suppresses the warning."
				: "lint and run exit with status 1. The id among the scenario's tags suppresses the "
				  "warning, and --known accepts it.",
	};

	for (size_t i = 0; i < countof(warnings); i++)
		if (strcmp(warnings[i].id, lint_id(check)) == 0)
			entry.description = warnings[i].description;
	add_entry(catalogue, lint_id(check), entry);
}

void rule_catalogue_init(struct rule_catalogue *catalogue)
{
	catalogue->count = 0;
	add_rules(catalogue);
	for (uint32_t i = 0; i < property_id_count; i++)
		add_entry(catalogue, property_ids[i].id,
			  (struct catalogue_entry){.kind = "failure",
						   .group = CLIENT_GROUP,
						   .description = property_ids[i].description,
						   .effect = "The run fails."});
	add_hazards(catalogue);
	add_defects(catalogue);
	add_waivers(catalogue);
	for (uint32_t i = 0; i < LINT_CHECK_COUNT; i++) /* those of run first */
		add_warning(catalogue, (enum lint_check)((LINT_OF_RUN + i) % LINT_CHECK_COUNT));
	for (size_t i = 0; i < countof(failures); i++)
		add_entry(catalogue, failures[i].id,
			  (struct catalogue_entry){.kind = "failure",
						   .group = "Other failures, as JUnit, TAP and GitLab name them",
						   .description = failures[i].description,
						   .effect = "The run fails."});
}

bool is_unreported_hazard(const char *id)
{
	uint64_t number;

	return (*id == 'H' || *id == 'h') && parse_number(id + 1, 1, HAZARD_COUNT - 1, &number) &&
	       !check_hazards[number].says;
}
