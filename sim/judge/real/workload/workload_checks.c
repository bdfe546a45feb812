/* Passes the workload's reports to the files that check them, and checks the results of its calls. */
#include "sim/judge/real/workload/workload_checks.h"

#include <string.h>

/* A daemon that exits closes its connections first. */
#define EXIT_NS (2000 * SCENARIO_MS)
#define FRAME_BYTES 1200u
#define TOLERATED_LOSS_PPM 20000u
#define CS_ERR_NO_SECTIONS 27

size_t workload_checks_size(const struct scenario *scenario)
{
	if (!scenario->workload.is_on || !scenario->daemons)
		return 0;
	return sizeof(struct workload_checks) + scenario->node_count * sizeof(struct workload_check_node);
}

/* ---- helpers ---- */

uint64_t nodeid_bit(const struct judge *judge, uint32_t nodeid)
{
	uint32_t node = judge_index(judge, nodeid);

	return node == NOBODY ? 0 : node_bit(node);
}

uint64_t listed_nodes(const struct judge *judge, const struct workload_list *list)
{
	uint64_t nodes = 0;

	for (uint32_t i = 0; i < list->count; i++)
		nodes |= nodeid_bit(judge, list->entries[i].nodeid);
	return nodes;
}

void say_ring_id(char text[512], struct vq_ring_id ring)
{
	say(text, "ring %u.%llu", ring.nodeid, (unsigned long long)ring.seq);
}

static uint32_t worst_loss_ppm(const struct judge *judge, uint32_t node)
{
	uint32_t worst_ppm = 0;

	for (uint32_t other = 0; other < judge->check->node_count; other++) {
		uint32_t loss_ppm = other == node ? 0 : judge->view->way(judge->view->world, node, other).loss_ppm;

		if (ring_members(judge, node) & node_bit(other) && loss_ppm > worst_ppm)
			worst_ppm = loss_ppm;
	}
	return worst_ppm;
}

/* On a slow or lossy ring, a long message can be under way for all of the quiet time before the audit. */
static bool may_still_be_sending(const struct judge *judge, uint32_t node, uint32_t loss_ppm)
{
	const uint64_t rotations = workload_node(judge, node)->largest_burst / FRAME_BYTES;

	return connections_have_backlog(judge, node) &&
	       (loss_ppm || rotations * real_checks(judge)->clock.longest.rotation_ns > WORKLOAD_QUIET_NS);
}

bool workload_node_is_quiet(const struct judge *judge, uint32_t node)
{
	uint32_t loss_ppm = 0;

	if (!workload_node(judge, node)->is_running || real_checks(judge)->clock.limits_size)
		return false;
	for (uint32_t member = 0; member < judge->check->node_count; member++) {
		const struct seen_node *seen = judge_node(judge, member);

		if (member != node && !(ring_members(judge, node) & node_bit(member)))
			continue;
		if (!seen->up || seen->paused || seen->in_sync || workload_node(judge, member)->is_stopping ||
		    workload_node(judge, member)->ring_ns + 2 * WORKLOAD_AUDIT_NS > judge->seen->time_ns)
			return false;
		if (worst_loss_ppm(judge, member) > loss_ppm)
			loss_ppm = worst_loss_ppm(judge, member);
	}
	for (uint32_t member = 0; member < judge->check->node_count; member++)
		if (ring_members(judge, node) & node_bit(member) && may_still_be_sending(judge, member, loss_ppm))
			return false;
	return loss_ppm <= TOLERATED_LOSS_PPM;
}

static bool end_is_waived(const struct judge *judge)
{
	return subject_is_waived(judge,
				 (struct check_subject){.check = CHECK_WORKLOAD_END, .node = judge->seen->node});
}

uint64_t workload_sending_ns(const struct judge *judge, uint32_t node)
{
	const uint64_t frames_per_rotation = real_check_node(judge, node)->settings.in_force[SETTING_MAX_MESSAGES];

	if (!judge->check->workload_at || !frames_per_rotation || !connections_have_backlog(judge, node))
		return 0;
	return workload_node(judge, node)->sent_bytes / FRAME_BYTES / frames_per_rotation *
	       real_checks(judge)->clock.longest.rotation_ns;
}

bool workload_has_backlog(const struct judge *judge)
{
	for (uint32_t node = 0; judge->check->workload_at && node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->reach && connections_have_backlog(judge, node))
			return true;
	return false;
}

/* ---- verdicts ---- */

bool workload_violation(const struct judge *judge, struct verdict *verdict, enum rule_number rule, uint32_t node)
{
	if (workload_checks(judge)->has_failed)
		return false;
	judge_begin_breach(judge, verdict, rule, node);
	return true;
}

void workload_report_violation(const struct judge *judge, struct verdict *verdict)
{
	workload_checks(judge)->has_failed = 1;
	judge_tell(judge, verdict);
}

void workload_defer_violation(const struct judge *judge, struct verdict *verdict, uint32_t node)
{
	struct workload_check_node *own = workload_node(judge, node);

	if (own->is_running && !own->is_stopping && !own->deferred.time_ns)
		own->deferred = (struct deferred_verdict){judge->seen->time_ns, *verdict};
}

static void report_deferred(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		struct deferred_verdict *deferred = &workload_node(judge, node)->deferred;

		if (!deferred->time_ns || judge->seen->time_ns < deferred->time_ns + EXIT_NS ||
		    judge_node(judge, node)->paused)
			continue;
		deferred->time_ns = 0;
		if (!workload_checks(judge)->has_failed)
			workload_report_violation(judge, &deferred->verdict);
	}
}

/* ---- calls ---- */

static void say_result(char text[512], uint32_t error)
{
	const char *name = error == CS_ERR_NO_SECTIONS ? "NO_SECTIONS" : vq_error_name((int)error);

	if (error == VQ_OK)
		say(text, "CS_OK");
	else if (name && *name >= 'A' && *name <= 'Z')
		say(text, "CS_ERR_%s", name);
	else
		say(text, "error %u", error);
}

static void say_caller(char text[512], const struct judge *judge, const struct workload_report *report)
{
	say_process(text, judge_id(judge, judge->seen->node), report->pid);
}

static void report_error(const struct judge *judge, const struct workload_report *report)
{
	struct verdict verdict;

	if (!workload_violation(judge, &verdict, RULE_CALL_RESULT, judge->seen->node))
		return;
	say(verdict.expected, "%s returns ", report->call);
	say_result(verdict.expected, report->flags);
	say(verdict.expected, " while its daemon runs");
	say_caller(verdict.came, judge, report);
	say(verdict.came, " got ");
	say_result(verdict.came, report->error);
	if (report->error == VQ_ERR_LIBRARY || report->error == VQ_ERR_BAD_HANDLE ||
	    workload_node(judge, judge->seen->node)->is_stopping)
		workload_defer_violation(judge, &verdict, judge->seen->node);
	else
		workload_report_violation(judge, &verdict);
}

static void report_wrong(const struct judge *judge, const struct workload_report *report)
{
	const char *got = strstr(report->text, WORKLOAD_GOT);
	struct verdict verdict;

	if (!got || workload_node(judge, judge->seen->node)->is_stopping ||
	    !workload_violation(judge, &verdict, RULE_CALL_RESULT, judge->seen->node))
		return;
	say(verdict.expected, "%s %.*s", report->call, (int)(got - report->text), report->text);
	say_caller(verdict.came, judge, report);
	say(verdict.came, " got %s", got + strlen(WORKLOAD_GOT));
	workload_report_violation(judge, &verdict);
}

static void report_crash(const struct judge *judge, const struct workload_report *report)
{
	struct verdict verdict;

	if (!workload_violation(judge, &verdict, RULE_CALL_RESULT, judge->seen->node))
		return;
	say(verdict.expected, "%s returns to its caller", report->call);
	say_caller(verdict.came, judge, report);
	if (report->error)
		say(verdict.came, " was killed by signal %u in that call", report->error);
	else
		say(verdict.came, " exited with an error in that call");
	workload_report_violation(judge, &verdict);
}

static void report_blocked(const struct judge *judge, const struct workload_report *report)
{
	struct verdict verdict;

	if (end_is_waived(judge) || !workload_violation(judge, &verdict, RULE_CALL_COMPLETES, judge->seen->node))
		return;
	say(verdict.expected, "%s completes once the ring is stable", report->call);
	say_caller(verdict.came, judge, report);
	say(verdict.came, " is still waiting for it, or getting CS_ERR_TRY_AGAIN, on ");
	say_ring_id(verdict.came, judge_node(judge, judge->seen->node)->ring);
	workload_report_violation(judge, &verdict);
}

/* ---- reports ---- */

static void node_down(const struct judge *judge, uint32_t node)
{
	struct workload_check_node *own = workload_node(judge, node);

	own->stopped_with_backlog =
		own->is_stopping &&
		(own->stop_met_backlog || connections_have_backlog(judge, node) || workload_has_backlog(judge));
	group_views_node_down(judge, node);
	memset(own->trackers, 0, sizeof own->trackers);
	own->is_running = own->is_stopping = own->is_audited = 0;
	own->stop_met_backlog = 0;
	own->deferred.time_ns = 0;
}

/* A pass must not suggest that the final state was checked. */
static void note_unchecked_end(const struct judge *judge)
{
	char text[512] = "";
	uint64_t unchecked = 0;

	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (workload_node(judge, node)->is_running && !workload_node(judge, node)->is_audited)
			unchecked |= node_bit(node);
	if (!unchecked || workload_checks(judge)->has_failed)
		return;
	say(text, "the workload's final state was not checked on ");
	say_set(text, judge, &unchecked);
	say(text,
	    ": that takes a running daemon, a stable ring and a network with little loss at the end of the run");
	judge_note(judge, VERDICT_REMARK, judge->seen->step, "", text);
}

static void check_node_report(const struct judge *judge, const struct workload_report *report)
{
	switch (report->kind) {
	case WORKLOAD_ERROR:
		report_error(judge, report);
		break;
	case WORKLOAD_WRONG:
		report_wrong(judge, report);
		break;
	case WORKLOAD_CRASHED:
		report_crash(judge, report);
		break;
	case WORKLOAD_BLOCKED:
		report_blocked(judge, report);
		break;
	case WORKLOAD_AUDITED:
		if (end_is_waived(judge))
			break;
		workload_node(judge, judge->seen->node)->is_audited = 1;
		judge_exercise(judge, RULE_CALL_COMPLETES);
		judge_exercise(judge, RULE_CALL_RESULT);
		break;
	default:
		if (report->kind >= WORKLOAD_TRACKSTART)
			workload_trackers_report(judge, report);
		else if (report->kind >= WORKLOAD_JOINING)
			group_views_report(judge, report);
	}
}

static void check_report_line(const struct judge *judge)
{
	const uint32_t node = judge->seen->node;
	struct workload_report report;

	workload_report_parse(&report, judge->seen->text);
	if (report.kind == WORKLOAD_END) {
		group_views_end(judge);
		note_unchecked_end(judge);
	}
	if (node >= judge->check->node_count)
		return;
	if (report.kind == WORKLOAD_START) {
		workload_node(judge, node)->is_running = judge_node(judge, node)->up;
	} else if (report.kind == WORKLOAD_STOPPING) {
		workload_node(judge, node)->is_stopping = judge_node(judge, node)->up;
		workload_node(judge, node)->deferred.time_ns = 0;
	} else if (workload_node(judge, node)->is_running) {
		check_node_report(judge, &report);
	}
	/* A daemon may exit long after it has left its ring. */
	for (uint32_t other = 0; other < judge->check->node_count; other++)
		if (workload_node(judge, other)->is_stopping &&
		    (connections_have_backlog(judge, other) || workload_has_backlog(judge)))
			workload_node(judge, other)->stop_met_backlog = 1;
}

void workload_checks_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	if (seen->kind == OBSERVE_NODE_DOWN)
		node_down(judge, seen->node);
	report_deferred(judge);
	if (seen->kind == OBSERVE_WORKLOAD)
		check_report_line(judge);
	else if (seen->node < judge->check->node_count)
		ring_history_observe(judge);
}
