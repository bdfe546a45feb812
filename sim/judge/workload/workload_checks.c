/* Passes the workload's reports to the files that check them, and checks the results of its calls. */
#include "sim/judge/workload/workload_checks.h"

#include <string.h>

/* A daemon that exits closes its connections first. */
#define EXIT_NS (2000 * SCENARIO_MS)
/* knet's frames are this small until it has discovered the path MTU. */
#define SMALLEST_FRAME_BYTES 400u
#define SHORT_FRAMES 1000u /* to each node: joins, small messages and retransmissions */
#define FRAME_BYTES 1200u
#define KNET_FRAME_BYTES 65536u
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

	if (!workload_node(judge, node)->is_running || workload_checks(judge)->drops_by_size)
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

static bool is_resending(const struct judge *judge, uint32_t node)
{
	return judge->seen->time_ns < workload_node(judge, node)->resent_ns + STORM_REPORT_NS;
}

static void note_resent_frames(const struct judge *judge)
{
	struct workload_check_node *own = workload_node(judge, judge->seen->node);

	if (judge->logged->kind != DAEMON_LOG_RETRANSMIT || !had_recent_fault(judge))
		return;
	own->resent_frames =
		(is_resending(judge, judge->seen->node) ? own->resent_frames : 0) + judge->logged->frames;
	own->resent_ns = judge->seen->time_ns;
}

/* knet splits a frame into as many as a hundred packets. If one is lost, all are sent again, by any node that has it. */
static uint64_t resent_bytes(const struct judge *judge, uint32_t node)
{
	uint64_t frame_bytes = 0;

	if (!is_resending(judge, node) || !real_check_node(judge, node)->settings.uses_knet)
		return 0;
	for (uint32_t sender = 0; sender < judge->check->node_count; sender++)
		if (workload_node(judge, sender)->largest_burst > frame_bytes)
			frame_bytes = workload_node(judge, sender)->largest_burst;
	return workload_node(judge, node)->resent_frames *
	       (frame_bytes < KNET_FRAME_BYTES ? frame_bytes : KNET_FRAME_BYTES);
}

bool workload_explains_packets(const struct judge *judge, uint32_t node, uint64_t packets)
{
	uint64_t bytes;

	if (!judge->check->workload_at)
		return false;
	bytes = workload_node(judge, node)->sent_bytes + resent_bytes(judge, node);
	return packets <= (SHORT_FRAMES + bytes / SMALLEST_FRAME_BYTES) * judge->check->node_count;
}

uint64_t workload_sending_ns(const struct judge *judge, uint32_t node)
{
	const uint64_t frames_per_rotation = real_check_node(judge, node)->settings.in_force[SETTING_MAX_MESSAGES];

	if (!judge->check->workload_at || !frames_per_rotation || !connections_have_backlog(judge, node))
		return 0;
	return workload_node(judge, node)->sent_bytes / FRAME_BYTES / frames_per_rotation *
	       real_checks(judge)->clock.longest.rotation_ns;
}

/* A frame is retransmitted with every token if it is too large for a path, or has too many fragments to survive it. */
bool workload_loses_frames(const struct judge *judge)
{
	return judge->check->workload_at &&
	       (workload_checks(judge)->has_dropped_by_size ||
		(workload_checks(judge)->has_lost_frames && real_checks(judge)->clock.ordered_ns != NEVER_NS));
}

void workload_forget_lost_frames(const struct judge *judge)
{
	if (!judge->check->workload_at || workload_has_backlog(judge))
		return;
	workload_checks(judge)->has_dropped_by_size = workload_checks(judge)->drops_by_size;
	workload_checks(judge)->has_lost_frames = 0;
}

bool workload_has_lost_frames(const struct judge *judge)
{
	return judge->check->workload_at && workload_checks(judge)->has_lost_frames;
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

/* The representative starts the token when the commit token returns, which it may do more than once. */
static void check_tokens(const struct judge *judge, uint32_t tokens, uint32_t recoveries)
{
	struct verdict verdict;

	judge_exercise(judge, RULE_ONE_TOKEN);
	if (tokens <= recoveries || !workload_violation(judge, &verdict, RULE_ONE_TOKEN, judge->seen->node))
		return;
	say(verdict.expected, "node " NODE_ID " starts at most one token in each recovery",
	    judge_id(judge, judge->seen->node));
	say(verdict.came, "it has started %u tokens in %u %s", tokens, recoveries,
	    recoveries == 1 ? "recovery" : "recoveries");
	workload_report_violation(judge, &verdict);
}

/* After 3.1.8 the statistic counts every token that is sent. Not all builds log their version. */
static void check_counted_tokens(const struct judge *judge, const struct workload_report *report)
{
	if (real_checks(judge)->version <= RELEASE_NUMBER(3, 1, 8) &&
	    !workload_node(judge, judge->seen->node)->logged_recoveries)
		check_tokens(judge, report->seq, report->size);
}

static void check_logged_tokens(const struct judge *judge)
{
	struct workload_check_node *own = workload_node(judge, judge->seen->node);

	if (judge->logged->kind == DAEMON_LOG_RECOVERY) {
		own->logged_recoveries++;
		own->started_tokens = 0;
	} else if (judge->logged->kind == DAEMON_LOG_TOKEN_STARTED) {
		check_tokens(judge, ++own->started_tokens, 1);
	}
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
	case WORKLOAD_TOKENS:
		check_counted_tokens(judge, report);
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
		if (workload_node(judge, other)->is_stopping && workload_has_backlog(judge))
			workload_node(judge, other)->stop_met_backlog = 1;
}

static void note_step(const struct judge *judge)
{
	const struct step *step = judge_step(judge, judge->seen->step);

	if (step && step->verb == VERB_HEAL)
		workload_checks(judge)->drops_by_size = 0;
	else if (step && step->verb == VERB_LINK && step->link_mtu)
		workload_checks(judge)->drops_by_size = workload_checks(judge)->has_dropped_by_size = 1;
}

static void note_packet_fault(const struct judge *judge, uint32_t node)
{
	if (worst_loss_ppm(judge, node) > TOLERATED_LOSS_PPM && connections_have_backlog(judge, node))
		workload_checks(judge)->has_lost_frames = 1;
}

void workload_checks_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	if (seen->kind == OBSERVE_NODE_DOWN)
		node_down(judge, seen->node);
	report_deferred(judge);
	if (seen->kind == OBSERVE_STEP_BEGIN)
		note_step(judge);
	else if (seen->kind == OBSERVE_WORKLOAD)
		check_report_line(judge);
	else if (seen->node < judge->check->node_count)
		ring_history_observe(judge);
	if (seen->kind == OBSERVE_PACKET_FAULT)
		note_packet_fault(judge, seen->node);
	if (seen->kind == OBSERVE_LOG && seen->node < judge->check->node_count) {
		check_logged_tokens(judge);
		note_resent_frames(judge);
	}
}
