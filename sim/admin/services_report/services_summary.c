/* The summary: the worst findings, the downtime after a crash, and whether one node alone restores the services. */
#include <stdcountof.h>
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/base/ensure.h"
#include "sim/cib/sbd_quorum.h"
#include "sim/admin/services_report/services_report.h"

#define NAMED_MAX 3u
#define LINES_MAX 40u

struct summary_lines {
	struct outage_analysis *analysis;
	struct summary_line *lines;
	uint32_t count;
};

static void add_line(struct summary_lines *lines, bool bad, const char *phrase)
{
	ALWAYS(lines->count < LINES_MAX);
	lines->lines[lines->count++] = (struct summary_line){bad, phrase};
}

/* Reports a run that never finished, with the events that had occurred by then. */
static void add_unsettled(struct summary_lines *lines)
{
	struct outage_analysis *analysis = lines->analysis;
	const struct outcome_sequence *sequence;
	const struct outcome_run *run = analysis_unsettled_run(analysis, &sequence);
	struct outage_finding at = {0};

	if (run == NULL)
		return;
	if (run->event_ns[0] == 0) {
		add_line(lines, true, analysis_format(analysis, "PACEMAKER DOES NOT RUN: %s.", run->error));
		return;
	}
	at.sequence = (uint32_t)(sequence - analysis->outcome->sequences);
	while (at.event + 1 < sequence->event_count && run->event_ns[at.event + 1] != 0)
		at.event++;
	add_line(lines, true,
		 analysis_format(analysis, "PACEMAKER DOES NOT SETTLE: when %s, %s.", describe_cause(analysis, &at),
				 run->error));
}

static void add_errors(struct summary_lines *lines)
{
	const char *reason = NULL;
	uint32_t count = analysis_count_errors(lines->analysis, &reason);

	if (count)
		add_line(lines, true,
			 analysis_format(lines->analysis, "INCOMPLETE: %u run%s could not be executed: %s.", count,
					 count == 1 ? "" : "s", reason));
}

/* Appends why the group cannot move or run. The shortest reason is the root: colocated services quote it. */
static const char *append_reason(struct outage_analysis *analysis, const char *text, const struct outage_group *group,
				 bool is_idle)
{
	const struct outcome *outcome = analysis->outcome;
	const char *best = NULL, *dependency = NULL;

	for (uint32_t i = 0; i < group->count; i++) {
		const struct cib_service *service = &outcome->services.services[group->services[i]];

		if (service->confinement != NULL && (best == NULL || strlen(service->confinement) < strlen(best)) &&
		    (!is_idle || service->barred_nodes == (1u << outcome->node_count) - 1))
			best = service->confinement;
		dependency = dependency ? dependency : service->dependency;
	}
	if (dependency == NULL && outage_group_has_utilization(analysis, group))
		dependency =
			"The other nodes may lack the capacity (utilization); to check that, use --try 'property "
			"placement-strategy=default'.";
	best = best ? best : is_idle ? NULL : dependency;
	return best == NULL || strstr(text, best) != NULL ? text : analysis_format(analysis, "%s %s", text, best);
}

static void add_never_started(struct summary_lines *lines)
{
	struct outage_analysis *analysis = lines->analysis;
	const char *text = "NOT RUNNING: all resources are down before any failure.";

	if (analysis->late.count != 0)
		add_line(lines, true,
			 analysis_format(analysis, "NOT RUNNING until some failure occurs: %s.",
					 describe_services(analysis, &analysis->late)));
	if (analysis->idle.count == 0)
		return;
	if (analysis->group_count != 0 || outage_group_has_promotable(analysis, &analysis->idle))
		text = analysis_format(analysis, "NOT RUNNING: %s %s down before any failure.",
				       describe_idle(analysis), analysis->idle.count > 1 ? "are" : "is");
	if (analysis->group_count == 0)
		text = append_surplus_votes(analysis, text);
	add_line(lines, true, append_reason(analysis, text, &analysis->idle, true));
}

static bool is_of_one_back(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	return finding->problem == PROBLEM_STAYS_DOWN &&
	       analysis->outcome->sequences[finding->sequence].events[finding->event].kind == OUTAGE_ONE_BACK;
}

const char *services_headline(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	static const char *const heads[PROBLEM_COUNT] = {
		[PROBLEM_MULTIPLE_ACTIVE] = "RESOURCES CAN RUN TWICE",
		[PROBLEM_FENCE_RACE] = "ALL NODES CAN GO DOWN",
		[PROBLEM_FENCE_LOOP] = "NODES ARE FENCED REPEATEDLY",
		[PROBLEM_STAYS_DOWN] = "RESOURCES CAN STAY DOWN",
		[PROBLEM_STALE_DATA] = "DATA CAN BE LOST",
		[PROBLEM_CLONE_RESTART] = "Resources restart on healthy nodes",
	};

	const char *head = !finding->unavoidable ? heads[finding->problem]
			   : finding->problem == PROBLEM_STALE_DATA
				   ? "Writes are lost unless replication is synchronous"
			   : finding->recovery != NULL && finding->recovery->kind == OUTAGE_HEAL && !finding->outlasts
				   ? "No node takes over"
				   : "Manual recovery is needed";

	return analysis_format(analysis, "%s: when %s, %s.%s", head, describe_cause(analysis, finding),
			       describe_problem(analysis, finding), describe_chance(analysis, finding));
}

static bool has_problem(const struct outage_analysis *analysis, enum outage_problem problem)
{
	for (uint32_t i = 0; i < analysis->finding_count; i++)
		if (analysis->findings[i].problem == problem)
			return true;
	return false;
}

static bool lacks_failover(const struct outage_analysis *analysis)
{
	for (uint32_t i = 0; i < analysis->failure_count * analysis->group_count; i++)
		if (analysis->cells[i].without_failover || analysis->cells[i].all_down ||
		    analysis->cells[i].partly_down)
			return true;
	return false;
}

/* The finding of this kind that the summary names: the first that can be fixed, else the first; or NULL. */
static const struct outage_finding *headline_finding(const struct outage_analysis *analysis,
						     enum outage_problem problem)
{
	const struct outage_finding *best = NULL;

	for (uint32_t i = 0; i < analysis->finding_count; i++) {
		const struct outage_finding *finding = &analysis->findings[i];

		if (finding->problem == problem && !is_of_one_back(analysis, finding) &&
		    (best == NULL || finding_is_fixable(finding) > finding_is_fixable(best)))
			best = finding;
	}
	return best;
}

/* One finding of each kind. Power losses get a separate line. */
static void add_findings(struct summary_lines *lines)
{
	struct outage_analysis *analysis = lines->analysis;

	if (analysis->run_count > analysis->unfinished && analysis->group_count != 0 &&
	    !analysis_nothing_runs(analysis) && !has_problem(analysis, PROBLEM_MULTIPLE_ACTIVE))
		add_line(lines, false, "No resource ran twice in any of the runs.");
	for (enum outage_problem problem = 0; problem < PROBLEM_COUNT; problem++) {
		const struct outage_finding *finding = headline_finding(analysis, problem);

		if (finding != NULL)
			add_line(lines, finding_is_fixable(finding), services_headline(analysis, finding));
	}
	if (analysis_all_ran(analysis) && analysis->finding_count == 0 &&
	    analysis->run_count > analysis->unfinished && !lacks_failover(analysis))
		add_line(lines, false, "After each failure, every resource ran again without manual recovery.");
}

/* Whether the summary's line on resources that stay down is about a crash and nothing else. */
static bool headline_is_of_crash(const struct outage_analysis *analysis)
{
	const struct outage_finding *finding = headline_finding(analysis, PROBLEM_STAYS_DOWN);

	return finding != NULL && finding->event == 0 &&
	       analysis->outcome->sequences[finding->sequence].events[0].kind == OUTAGE_CRASH;
}

/* A crash is run once, so it shows one draw of a random delay. */
static const char *describe_downtime_caveats(struct outage_analysis *analysis)
{
	const struct cib *cib = &analysis->outcome->cib;
	const char *text = "";

	if (!analysis->outcome->fences)
		return text;
	if (has_random_fencing_delay(analysis->outcome))
		text = " That varies with the random fencing delay (pcmk_delay_max).";
	return analysis_format(analysis, "%s%s", text,
			       cib_find_note(cib, CIB_NOTE_SBD_MSGWAIT) ? " Real sbd adds its msgwait timeout." : "");
}

/* The downtime after a service's node crashes, over all groups. */
static void add_crash(struct summary_lines *lines)
{
	struct outage_analysis *analysis = lines->analysis;
	struct duration_range downtime = {0};
	const char *stuck = "", *reasons = "", *down = "";
	bool *is_named = arena_take(&analysis->memory, analysis->group_count, sizeof(*is_named));

	for (uint32_t row = 0; row < analysis->failure_count; row++) {
		const struct outage_failure *failure = &analysis->failures[row];

		if (failure->kind != OUTAGE_CRASH || failure->before != OUTAGE_NO_EVENT ||
		    failure->recovery != OUTAGE_NO_EVENT)
			continue;
		for (uint32_t group = 0; group < analysis->group_count; group++) {
			const struct impact_cell *cell = impact_at(analysis, row, group);
			const struct duration_range *span = &cell->downtime;
			const char *name = describe_group_name(analysis, &analysis->groups[group]);

			if ((cell->all_down || cell->partly_down) && !is_named[group]) {
				down = append_name(analysis, down, name);
				is_named[group] = true;
			}
			if (!failure->own_node)
				continue;
			if (cell->without_failover) {
				stuck = append_name(analysis, stuck, name);
				reasons = append_reason(analysis, reasons, &analysis->groups[group], false);
			}
			if (span->count == cell->without_failover)
				continue;
			downtime.min_ns =
				downtime.count && downtime.min_ns < span->min_ns ? downtime.min_ns : span->min_ns;
			downtime.max_ns = downtime.max_ns > span->max_ns ? downtime.max_ns : span->max_ns;
			downtime.count += span->count;
		}
	}
	if (*down && !headline_is_of_crash(analysis))
		add_line(lines, true, analysis_format(analysis, "A node crash can leave %s down.", down));
	if (*stuck)
		add_line(lines, true,
			 analysis_format(
				 analysis,
				 "NO FAILOVER for %s: after a crash, no other node fully took over. The downtime "
				 "ended only because fencing rebooted the crashed node.%s",
				 stuck, *reasons ? reasons : " crm_simulate -Ls shows which nodes are allowed."));
	if (downtime.count)
		add_line(lines, false,
			 analysis_format(analysis,
					 *down || *stuck ? "What does fail over after a crash is down for %s.%s"
							 : "A node crash causes %s of downtime.%s",
					 describe_seconds(analysis, downtime.min_ns, downtime.max_ns),
					 describe_downtime_caveats(analysis)));
}

static bool stays_down_after(const struct outage_analysis *analysis, enum outage_kind kind, uint32_t group,
			     bool own_node)
{
	for (uint32_t row = 0; row < analysis->failure_count; row++) {
		const struct impact_cell *cell = impact_at(analysis, row, group);

		if (analysis->failures[row].kind == kind && analysis->failures[row].own_node == own_node)
			return cell->all_down + cell->partly_down != 0;
	}
	return false;
}

static void add_shutdown(struct summary_lines *lines)
{
	struct outage_analysis *analysis = lines->analysis;
	const char *names = "";
	bool is_locked = false;

	for (uint32_t group = 0; group < analysis->group_count; group++) {
		bool with_own_node = stays_down_after(analysis, OUTAGE_SHUTDOWN, group, true);

		if (with_own_node || stays_down_after(analysis, OUTAGE_SHUTDOWN, group, false))
			names = append_name(analysis, names, describe_group_name(analysis, &analysis->groups[group]));
		is_locked |=
			with_own_node && cib_is_true(cib_property_value(&analysis->outcome->cib, "shutdown-lock"));
	}
	if (*names)
		add_line(lines, true,
			 analysis_format(analysis, "A clean shutdown of a node can leave %s down.%s", names,
					 is_locked ? " With shutdown-lock, the resources of that node wait until it "
						     "returns or shutdown-lock-limit expires."
						   : ""));
}

static void add_standby(struct summary_lines *lines)
{
	struct outage_analysis *analysis = lines->analysis;
	const char *names = "";

	for (uint32_t group = 0; group < analysis->group_count; group++)
		if (stays_down_after(analysis, OUTAGE_STANDBY, group, true) ||
		    stays_down_after(analysis, OUTAGE_STANDBY, group, false))
			names = append_name(analysis, names, describe_group_name(analysis, &analysis->groups[group]));
	if (*names)
		add_line(lines, true,
			 analysis_format(analysis, "Putting a node in standby can leave %s down.", names));
}

/* With no-quorum-policy=freeze the split itself is harmless, which hides that neither half could take over. */
static void add_frozen_halves(struct summary_lines *lines)
{
	const struct outcome *outcome = lines->analysis->outcome;

	if (outcome->node_count == 2 || strcmp(cib_property_value(&outcome->cib, "no-quorum-policy"), "freeze") != 0)
		return;
	for (uint32_t i = 0; i < outcome->sequence_count; i++) {
		const struct outcome_sequence *sequence = &outcome->sequences[i];

		if (sequence->events[0].kind == OUTAGE_EVEN_SPLIT && sequence->run_count != 0 &&
		    sequence->runs[0].inquorate_events & 1 && sequence->runs[0].power_off_count == 0)
			add_line(lines, true,
				 "When the cluster splits evenly, neither side has quorum. With "
				 "no-quorum-policy=freeze, resources keep running, but neither side takes over if "
				 "the other is lost.");
	}
}

static bool stays_down_without_fencing(const struct outage_analysis *analysis)
{
	for (uint32_t row = 0; row < analysis->failure_count; row++)
		for (uint32_t group = 0; group < analysis->group_count; group++) {
			const struct outage_failure *failure = &analysis->failures[row];
			const struct impact_cell *cell = impact_at(analysis, row, group);

			if (failure->before == OUTAGE_FENCING_SILENT && failure->own_node &&
			    !analysis->groups[group].everywhere && cell->all_down + cell->partly_down != 0)
				return true;
		}
	return false;
}

/* The runs in which no device answers stand for a BMC without power. */
static void add_lost_bmc(struct summary_lines *lines)
{
	struct outage_analysis *analysis = lines->analysis;
	uint32_t nodes = stays_down_without_fencing(analysis) ? nodes_with_only_a_bmc(analysis->outcome) : 0;

	if (nodes != 0)
		add_line(lines, true,
			 analysis_format(
				 analysis,
				 "If %s loses power together with the BMC that fences it, fencing fails, and its "
				 "resources are not recovered. The CIB does not show how a BMC is powered.",
				 describe_nodes(analysis, nodes, "or")));
}

static void add_connectivity(struct summary_lines *lines)
{
	struct outage_analysis *analysis = lines->analysis;
	const char *names = "";

	for (uint32_t row = 0; row < analysis->failure_count; row++)
		for (uint32_t group = 0; group < analysis->group_count; group++)
			if (analysis->failures[row].kind == OUTAGE_DISCONNECT &&
			    impact_does_not_move(impact_at(analysis, row, group)))
				names = append_name(analysis, names, analysis->groups[group].name);
	if (*names)
		add_line(lines, true,
			 analysis_format(analysis, "Does not leave a node that loses connectivity: %s.", names));
}

/* Does this row's node restore everything that was running? If so, *span includes the time that it takes. */
static bool brings_back(const struct outage_analysis *analysis, uint32_t row, struct duration_range *span)
{
	for (uint32_t group = 0; group < analysis->group_count; group++) {
		const struct impact_cell *cell = impact_at(analysis, row, group);

		if (analysis->groups[group].initial_nodes == 0)
			continue;
		if (cell->all_down || cell->partly_down)
			return false;
		if (cell->downtime.count && (span->count == 0 || cell->downtime.min_ns < span->min_ns))
			span->min_ns = cell->downtime.min_ns;
		if (cell->downtime.max_ns > span->max_ns)
			span->max_ns = cell->downtime.max_ns;
		span->count += cell->downtime.count;
	}
	return span->count != 0;
}

static bool has_promotable(const struct cib_services *services)
{
	for (uint32_t i = 0; i < services->count; i++)
		if (services->services[i].kind == CIB_PROMOTABLE)
			return true;
	return false;
}

static void add_power_loss(struct summary_lines *lines)
{
	struct outage_analysis *analysis = lines->analysis;
	uint32_t all = (1u << analysis->outcome->node_count) - 1, selected = 0, able = 0;
	struct duration_range span = {0};

	for (uint32_t row = 0; analysis->group_count != 0 && row < analysis->failure_count; row++) {
		if (analysis->failures[row].kind != OUTAGE_ONE_BACK)
			continue;
		selected |= 1u << analysis->failures[row].node;
		if (brings_back(analysis, row, &span))
			able |= 1u << analysis->failures[row].node;
	}
	if (able != 0)
		add_line(lines, false,
			 analysis_format(analysis, "After a power outage, %s alone restores %s, %s after booting.%s",
					 able == all ? "any node" : describe_nodes(analysis, able, "or"),
					 analysis_all_ran(analysis) ? "all resources" : "what ran before",
					 describe_seconds(analysis, span.min_ns, span.max_ns),
					 has_promotable(&analysis->outcome->services)
						 ? " A real agent may refuse to promote until it has seen the other "
						   "copy of the data."
						 : ""));
	if (selected & ~able)
		add_line(lines, true,
			 analysis_format(analysis, "After a power outage, %s alone does not restore all resources.",
					 able == 0 && selected == all
						 ? "one node"
						 : describe_nodes(analysis, selected & ~able, "or")));
}

/* Without this line, what runs on remote and guest nodes would simply appear to be down. */
static void add_remote_nodes(struct summary_lines *lines)
{
	struct outage_analysis *analysis = lines->analysis;
	const struct cib *cib = &analysis->outcome->cib;
	const char *names = "";
	uint32_t count = 0;

	for (uint32_t i = 0; i < cib->note_count; i++) {
		const struct cib_note *note = &cib->notes[i];

		if (strcmp(note->code, "remote-node") != 0 && strcmp(note->code, "guest-node") != 0)
			continue;
		count++;
		if (count <= NAMED_MAX)
			names = analysis_format(analysis, "%s%s%s", names, count > 1 ? ", " : "", note->id);
	}
	if (count == 0)
		return;
	if (count > NAMED_MAX)
		names = analysis_format(analysis, "%s and %u more", names, count - NAMED_MAX);
	add_line(lines, true,
		 analysis_format(analysis,
				 "NOT SIMULATED: remote and guest nodes (%s). Resources that can run only there are "
				 "shown as down.",
				 names));
}

/* Settings that make the results below misleading when read alone. */
static void add_fencing_settings(struct summary_lines *lines)
{
	const struct cib *cib = &lines->analysis->outcome->cib;

	if (cib_find_note(cib, CIB_NOTE_SBD_SYNC_TIMEOUT))
		add_line(lines, true,
			 "SBD DISTRUSTS QUORUM: the quorum device's sync_timeout exceeds the assumed watchdog "
			 "timeout, so a running sbd resets its node, and after a boot neither sbd nor Pacemaker "
			 "starts.");
	if (cib_find_note(cib, "method-cycle"))
		add_line(lines, true,
			 "NOT SIMULATED: fencing with method=cycle can report success before the node is off.");
}

/* The loss of such a node alone may show nothing, if it runs no resources. */
static void add_unfenced_nodes(struct summary_lines *lines)
{
	struct outage_analysis *analysis = lines->analysis;
	uint32_t nodes = 0;

	for (uint32_t node = 0; analysis->outcome->fences && node < analysis->outcome->node_count; node++)
		nodes |= why_unfenced(analysis->outcome, 1u << node) != NULL ? 1u << node : 0;
	if (nodes != 0)
		add_line(lines, true,
			 analysis_format(analysis,
					 "CANNOT BE FENCED: %s. While such a node is unreachable, recovery%s is "
					 "blocked on all nodes.",
					 describe_nodes(analysis, nodes, "and"),
					 cib_has_meta(&analysis->outcome->cib, "requires")
						 ? " of resources that require fencing"
						 : ""));
}

/* Faults that the CIB shows, and that stub agents on healthy nodes do not. */
static void add_unsimulated_faults(struct summary_lines *lines)
{
	static const char *const codes[] = {CIB_NOTE_ACTIVE_TWICE, CIB_NOTE_OFFLINE, CIB_NOTE_FAILED_DEVICE};

	for (size_t i = 0; i < countof(codes); i++) {
		const struct cib_note *note = cib_find_note(&lines->analysis->outcome->cib, codes[i]);

		if (note != NULL)
			add_line(lines, true, analysis_format(lines->analysis, "NOT SIMULATED: %s", note->text));
	}
}

/* A resource that does not follow another one fails no run, but is often what the user is looking for. */
static void add_constraints(struct summary_lines *lines)
{
	const struct cib *cib = &lines->analysis->outcome->cib;

	for (uint32_t i = 0, count = 0; i < cib->note_count && count < NAMED_MAX; i++) {
		bool is_fault = strcmp(cib->notes[i].code, CIB_NOTE_LOOSE_DRBD) == 0;

		if (!cib->notes[i].doubts_constraints)
			continue;
		count++;
		add_line(lines, is_fault,
			 analysis_format(lines->analysis, "Check the constraints: %s%s", cib->notes[i].text,
					 is_fault ? " The runs do not show this." : ""));
	}
}

struct summary_line *services_summary(struct outage_analysis *analysis, uint32_t *count)
{
	struct summary_lines lines = {.analysis = analysis};

	lines.lines = arena_take(&analysis->memory, LINES_MAX, sizeof(*lines.lines));
	if (analysis->outcome->stopped)
		add_line(&lines, true, "INTERRUPTED: this report may be incomplete.");
	add_errors(&lines);
	add_remote_nodes(&lines);
	add_fencing_settings(&lines);
	add_unfenced_nodes(&lines);
	add_unsimulated_faults(&lines);
	add_unsettled(&lines);
	add_never_started(&lines);
	add_findings(&lines);
	add_crash(&lines);
	add_shutdown(&lines);
	add_standby(&lines);
	add_frozen_halves(&lines);
	add_lost_bmc(&lines);
	add_connectivity(&lines);
	add_power_loss(&lines);
	add_constraints(&lines);
	*count = lines.count;
	return lines.lines;
}
