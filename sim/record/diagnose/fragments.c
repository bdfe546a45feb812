/* Excerpts that show trouble, but lack the lines from which its cause would follow. */
#include <string.h>

#include "sim/record/diagnose/incident.h"
#include "sim/record/statement.h"

#define AROUND_MS (2 * MINUTE_MS)
#define SAME_LOSS_MS (5 * SECOND_MS)
#define RESTART_MS (10 * MINUTE_MS)
#define LOST_PEERS_MAX 32u
#define NO_STOP "started corosync again, and these logs show no stop before that: it may have crashed or been fenced"
#define IN_STANDBY "is in standby, so Pacemaker places no resources on it"
#define WHOLE_JOURNAL "The whole journal of each node, from two minutes before, would show the cause."

/* Its own corosync has ended, which its other programs log as a loss of quorum and of all peers. */
static bool has_ended(const struct log_timeline *timeline, const struct log_event *event)
{
	const uint64_t ends = KIND(FACT_OLD_CONFIG) | KIND(FACT_STOPPING) | KIND(FACT_ENDED) | KIND(FACT_KILLED);

	return timeline_first(timeline, (struct event_query){ends, event->node, event->ms - 10 * SECOND_MS,
							     event->ms + SECOND_MS}) != NULL;
}

static struct incident *open_fragment(struct diagnosis *diagnosis, struct log_event *event, enum incident_cause cause,
				      const char *who, const char *what)
{
	struct incident *incident = incident_open(diagnosis, event);

	incident_cite(incident, event);
	incident_conclude(diagnosis, incident, cause, cause == CAUSE_UNKNOWN ? CONFIDENCE_GUESS : CONFIDENCE_CERTAIN,
			  "%s %s", who, what);
	incident->doubt = WHOLE_JOURNAL;
	return incident;
}

static struct log_event *find_quorum_gain(const struct log_timeline *timeline, const struct log_event *after)
{
	const struct event_query later = {KINDS_QUORUM, after->node, after->ms, NO_TIME};

	EACH_EVENT(timeline, change, later)
	if (change > after && change->fact->number)
		return change;
	return NULL;
}

static void explain_quorum_loss(struct diagnosis *diagnosis, struct log_event *loss)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *gain = find_quorum_gain(timeline, loss);
	struct log_event *reload = timeline_last(
		timeline, (struct event_query){KIND(FACT_RELOAD), loss->node, loss->ms - SECOND_MS, loss->ms});
	struct incident *incident =
		open_fragment(diagnosis, loss, CAUSE_UNKNOWN, timeline_label(timeline, loss->node), "lost quorum");

	if (reload) {
		incident_cite(incident, reload);
		incident_conclude(diagnosis, incident, CAUSE_NO_QUORUM, CONFIDENCE_LIKELY,
				  "%s when corosync.conf was reloaded", incident->summary);
		incident->doubt = "The new file probably expects more votes, as when a node is added that has not "
				  "joined yet. corosync-quorumtool -s, and the log of a new node, would settle it.";
	}
	if (!gain)
		return;
	incident_cite(incident, gain);
	incident->end_ms = gain->ms;
	if (timeline->lacks_times)
		incident_note(diagnosis, &incident->effects, "Quorum returned later.");
	else
		incident_note(diagnosis, &incident->effects, "Quorum returned %s later.",
			      timeline_duration(timeline, gain->ms - loss->ms));
}

/* The names of the peers that its node lost at that time, as a list. Returns how many they are. */
static uint32_t list_lost_peers(struct diagnosis *diagnosis, const struct log_event *loss, const char **list)
{
	const struct event_query query = {KIND(FACT_PEER_LOST), loss->node, loss->ms, loss->ms + SECOND_MS};
	const char *names[LOST_PEERS_MAX];
	uint32_t count = 0;

	EACH_EVENT(&diagnosis->timeline, event, query)
	{
		uint32_t i = 0;

		while (i < count && strcmp(names[i], event->fact->name) != 0)
			i++;
		if (i == count && count < LOST_PEERS_MAX)
			names[count++] = event->fact->name;
	}
	*list = "";
	for (uint32_t i = 0; i < count; i++)
		*list = diagnosis_text(diagnosis, "%s%s%s", *list,
				       !i              ? ""
				       : i + 1 < count ? ", "
						       : " and ",
				       names[i]);
	return count;
}

/* So it looks to a node that returns from a pause. */
static bool is_back_at_once(const struct log_timeline *timeline, const struct log_event *loss)
{
	const struct event_query later = {KIND(FACT_CHANGE), loss->node, loss->ms, loss->ms + SECOND_MS};

	EACH_EVENT(timeline, change, later)
	if (change > loss && change->fact->detail == CHANGE_PEER_IS_MEMBER &&
	    strcmp(change->fact->name, loss->fact->name) == 0)
		return true;
	return false;
}

static struct log_event *find_peer_stop(const struct log_timeline *timeline, const struct log_event *loss)
{
	const struct event_query around = {KIND(FACT_CHANGE), NULL, loss->ms - SAME_LOSS_MS, loss->ms + SECOND_MS};

	EACH_EVENT(timeline, change, around)
	if (change->fact->detail == CHANGE_PEER_STOPS && strcmp(change->fact->name, loss->fact->name) == 0)
		return change;
	return NULL;
}

/* A node that is cut off logs all others as lost, so the log that has lost the fewest is the best witness. */
static void explain_lost_peers(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct event_query query = {KIND(FACT_PEER_LOST), NULL, first->ms, first->ms + SAME_LOSS_MS};
	struct log_event *best = first, *stop;
	const char *peers, *others;
	uint32_t fewest = list_lost_peers(diagnosis, first, &peers);

	EACH_EVENT(timeline, loss, query)
	{
		bool is_first_of_log =
			fewest > 1 &&
			loss == timeline_first(timeline, (struct event_query){query.kinds, loss->node, query.from_ms,
									      query.to_ms});
		uint32_t count = is_first_of_log ? list_lost_peers(diagnosis, loss, &others) : fewest;

		if (count >= fewest)
			continue;
		best = loss;
		fewest = count;
		peers = others;
	}
	if (fewest == 1 && (stop = find_peer_stop(timeline, best))) {
		struct incident *incident = open_fragment(diagnosis, best, CAUSE_CLEAN_STOP, peers,
							  "left the cluster after its Pacemaker had been shut down");

		incident_cite(incident, stop);
		incident->doubt = NULL;
	} else if (fewest == 1 && !is_back_at_once(timeline, best)) {
		open_fragment(diagnosis, best, CAUSE_UNKNOWN, peers, "left the cluster");
	} else {
		open_fragment(diagnosis, best, CAUSE_UNKNOWN, timeline_label(timeline, best->node),
			      diagnosis_text(diagnosis, "lost %s%s left, or it was itself cut off or paused", peers,
					     fewest == 1 ? ": either that node" : " at once: either they"));
	}
}

static void find_lost_members(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	for (uint32_t i = 0; i < timeline->count; i++) {
		struct log_event *event = &timeline->events[i];
		const struct fact *fact = event->fact;
		bool is_quorum_loss = KIND(fact->kind) & KINDS_QUORUM && !fact->number;

		if (event->is_explained ||
		    !(is_quorum_loss || fact->kind == FACT_PEER_LOST || fact->kind == FACT_FAILED) ||
		    timeline_has_departure(timeline, event->ms - AROUND_MS, event->ms + AROUND_MS) ||
		    has_ended(timeline, event))
			continue;
		if (is_quorum_loss)
			explain_quorum_loss(diagnosis, event);
		else if (fact->kind == FACT_PEER_LOST)
			explain_lost_peers(diagnosis, event);
		else if (fact->list.count)
			open_fragment(diagnosis, event, CAUSE_UNKNOWN, timeline_labels(timeline, &fact->list),
				      "stopped answering");
		timeline_explain(
			timeline,
			(struct event_query){is_quorum_loss ? KINDS_QUORUM : KIND(FACT_PEER_LOST) | KIND(FACT_FAILED),
					     NULL, event->ms, event->ms + SAME_LOSS_MS});
	}
}

/* The same lines are logged during every boot, until corosync is up and has quorum. */
static const char *describe_lasting_sign(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct event_query later = {KIND(FACT_RING) | KIND(FACT_QUORATE) | KIND(FACT_MEMBERS), event->node,
					  event->ms - SECOND_MS, NO_TIME};
	const struct event_query stop = {KIND(FACT_STOPPING) | KIND(FACT_SHUTDOWN), event->node,
					 event->ms - AROUND_MS, event->ms + SECOND_MS};

	if (timeline_first(timeline, later) || timeline_first(timeline, stop) || find_quorum_gain(timeline, event))
		return NULL;
	switch (event->fact->detail) {
	case SIGN_NO_QUORUM:
		return "has no quorum, so /etc/pve is read-only and guests do not start";
	case SIGN_NO_COROSYNC:
		return "has no running corosync, or its programs cannot reach it, which is normal only for the first "
		       "seconds of a boot";
	case SIGN_CPG_FAILS:
		return "could not send through corosync, so writes to /etc/pve failed";
	case SIGN_DEVICE_START_FAILED:
		return "failed to start corosync-qdevice";
	case SIGN_START_FAILED:
		return "failed to start corosync";
	default:
		return NULL;
	}
}

/* Each start logs several lines. A stopping corosync may still complete a ring. */
static bool starts_without_stop(const struct log_timeline *timeline, const struct log_event *start)
{
	const uint64_t ends = KIND(FACT_STOPPING) | KIND(FACT_STOPPED) | KIND(FACT_SHUTDOWN) | KIND(FACT_ENDED);
	const struct log_event *last =
		timeline_last(timeline, (struct event_query){KIND(FACT_SYNCED) | KIND(FACT_BOOT), start->node,
							     -NO_TIME, start->ms - 1});

	return last && last->fact->kind == FACT_SYNCED &&
	       !timeline_first(timeline, (struct event_query){ends, start->node, last->ms - AROUND_MS, start->ms});
}

static bool is_restart_explained(const struct diagnosis *diagnosis, const struct log_event *from,
				 const struct log_event *start)
{
	const uint64_t ends =
		KIND(FACT_KILLED) | KIND(FACT_SBD_RESET) | KIND(FACT_WATCHDOG_EXPIRED) | KIND(FACT_OLD_CONFIG);
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct event_query since = {ends | KIND(FACT_FENCED) | KIND(FACT_MACHINE_BOOT), NULL, from->ms,
					  start->ms};

	EACH_EVENT(timeline, event, since)
	if (timeline_subject(timeline, event) == start->node &&
	    (event->fact->kind != FACT_MACHINE_BOOT || event->is_explained))
		return true;
	return false;
}

void note_own_restart(struct diagnosis *diagnosis, struct incident *incident)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct log_event *ring = incident->event;
	const int64_t until_ms = ring->ms + RESTART_MS < incident->end_ms ? ring->ms + RESTART_MS : incident->end_ms;
	struct log_event *start =
		timeline_first(timeline, (struct event_query){KIND(FACT_BOOT), ring->node, ring->ms + 1, until_ms});

	if (!incident->was_dropped || incident->repeats || incident->dated_by || !start ||
	    is_restart_explained(diagnosis, ring, start) || !starts_without_stop(timeline, start))
		return;
	incident_cite(incident, start);
	incident_note(diagnosis, &incident->effects, "Later, %s " NO_STOP ".", timeline_label(timeline, ring->node));
}

/* NULL: the event is no sign of trouble. */
static const char *describe_sign(const struct log_timeline *timeline, const struct log_event *event)
{
	struct event_query later = {KIND(FACT_LINK_UP) | KIND(FACT_RING), event->node, event->ms, NO_TIME};
	const struct event_query shutdown = {KIND(FACT_SHUTDOWN) | KIND(FACT_STOPPING), event->node, -NO_TIME,
					     event->ms};

	switch (event->fact->kind) {
	case FACT_MACHINE_BOOT:
		return *event->fact->time.text || event->fact->line <= 2 || timeline_last(timeline, shutdown)
			       ? NULL
			       : "rebooted; these logs show no shutdown and no trouble in the cluster before that";
	case FACT_BOOT:
		return starts_without_stop(timeline, event) ? NO_STOP : NULL;
	case FACT_UNREACHABLE:
		EACH_EVENT(timeline, next, later)
		if (next->fact->kind == FACT_LINK_UP || ids_have(&next->fact->list, event->fact->nodeid))
			return NULL;
		return "has no working link to some nodes, which is normal only just after a start, or if they are "
		       "stopped";
	case FACT_WAITING:
		later.kinds = KIND(FACT_QUORATE);
		return timeline_first(timeline, later)
			       ? NULL
			       : "has no quorum: because of wait_for_all or two_node, it waits "
				 "until it has seen all nodes";
	case FACT_HA_LOCK_LOST:
		return "stopped feeding its HA watchdog, which resets it within a minute unless that resumes";
	case FACT_SBD_UNHEALTHY:
		if (timeline_first(timeline, (struct event_query){KIND(FACT_STOPPING), event->node, event->ms,
								  event->ms + SAME_LOSS_MS}))
			return NULL;
		return "was found unhealthy by its sbd, which resets it if that lasts, unless it can still read its "
		       "sbd disks";
	case FACT_STALL:
		return "had a stall in its kernel";
	case FACT_PROCESS_PAUSE:
		return "may not have run its corosync for a moment: rings that form in quick succession give the "
		       "same message";
	case FACT_CPG_STUCK:
		return "had to retry sending through corosync, which delays or blocks writes to /etc/pve";
	case FACT_SIGN:
	case FACT_STATUS:
		if (event->fact->detail == SIGN_POWER_KEY)
			return "had its power button pressed: by hand, by a hypervisor, or by a fencing device";
		return describe_lasting_sign(timeline, event);
	default:
		return NULL;
	}
}

/* Returns false if the event does not tell why a resource stops or moves. */
static bool explain_placement(struct diagnosis *diagnosis, struct log_event *event)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct fact *fact = event->fact;
	const char *who = fact->name, *what, *doubt = NULL;
	const struct log_node *node;

	switch (fact->detail) {
	case SIGN_STANDBY:
		what = IN_STANDBY;
		break;
	case SIGN_PENDING:
		what = "is pending: its corosync is a member, but its Pacemaker has not joined, so it gets no "
		       "resources";
		doubt = "That is normal for a moment after a start. systemctl status pacemaker on that node would "
			"settle it.";
		break;
	case SIGN_DISABLED:
		what = "is disabled (target-role=Stopped), so Pacemaker does not start it";
		break;
	case SIGN_PUT_IN_STANDBY:
		node = timeline_node(timeline, fact->number);
		who = node ? timeline_label(timeline, node) : diagnosis_text(diagnosis, "node %u", fact->number);
		what = "was put in standby, in which Pacemaker places no resources on it";
		break;
	case SIGN_BANNED:
		what = diagnosis_text(diagnosis, "was banned from %s by a command, such as crm_resource --ban",
				      fact->place);
		break;
	case SIGN_NOT_RUNNING:
		what = diagnosis_text(diagnosis, "was not running on %s when its monitor checked it", fact->place);
		doubt = "That is a failure unless the resource was meant to be stopped there. The log of "
			"Pacemaker's DC would settle it.";
		break;
	case SIGN_NO_NODE:
		if (is_during_shutdown(timeline, event))
			return false;
		what = "was to be stopped, because Pacemaker found no node for it";
		doubt = "It may be disabled, its nodes may be in standby or shutting down, or a constraint may "
			"exclude them, as with a ping attribute. crm_simulate -Ls shows the scores.";
		break;
	default:
		return false;
	}
	open_fragment(diagnosis, event, CAUSE_RESOURCE, who, what)->doubt = doubt;
	return true;
}

static void explain_late_quorum(struct diagnosis *diagnosis, struct log_event *start)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const uint64_t kinds = KINDS_QUORUM | KIND(FACT_BOOT) | KIND(FACT_STOPPING);
	struct log_event *gain =
		timeline_next(timeline, start, (struct event_query){kinds, start->node, start->ms, NO_TIME});
	struct log_event *ring =
		gain ? timeline_last(timeline, (struct event_query){KIND(FACT_RING), start->node, start->ms,
								    gain->ms - SAME_LOSS_MS})
		     : NULL;
	struct incident *incident;

	if (!ring || !ring->fact->list.count || !(KIND(gain->fact->kind) & KINDS_QUORUM) || !gain->fact->number ||
	    gain->ms - start->ms < AROUND_MS || timeline->lacks_times)
		return;
	incident = open_fragment(
		diagnosis, start, CAUSE_NO_QUORUM, timeline_label(timeline, start->node),
		diagnosis_text(diagnosis, "gained quorum only %s after its start: until then, its ring had just %s",
			       timeline_duration(timeline, gain->ms - start->ms),
			       timeline_labels(timeline, &ring->fact->list)));
	incident_cite(incident, ring);
	incident_cite(incident, gain);
	incident->doubt = "The logs of the other nodes would show whether they were down or could not be reached.";
}

void note_standby(struct diagnosis *diagnosis, struct incident *incident)
{
	const uint32_t detail = incident->event->fact->detail;
	const struct event_query status = {KIND(FACT_STATUS), NULL, STATUS_MS, NO_TIME};

	if (incident->cause != CAUSE_CLEAN_STOP && detail != STATEMENT_START_FAILED &&
	    detail != STATEMENT_PROMOTE_FAILED && detail != STATEMENT_FAIL_COUNT && detail != STATEMENT_NOWHERE)
		return;
	EACH_EVENT(&diagnosis->timeline, line, status)
	if (line->fact->detail == SIGN_STANDBY) {
		incident_cite(incident, line);
		incident_note(diagnosis, &incident->effects, "From the status output: %s " IN_STANDBY ".",
			      line->fact->name);
	}
}

void find_fragments(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	find_lost_members(diagnosis);
	for (uint32_t i = 0; i < timeline->count && !diagnosis->count; i++) {
		struct log_event *event = &timeline->events[i];
		const char *what = describe_sign(timeline, event);

		if (event->fact->detail == SIGN_OFFLINE)
			open_fragment(diagnosis, event, CAUSE_UNKNOWN, "Pacemaker shows",
				      diagnosis_text(diagnosis, "%s as offline", event->fact->name))
				->doubt = "Its cluster services may be stopped. If each node shows the other as "
					  "offline, they do not reach each other, and without fencing a resource can "
					  "run on both. corosync-quorumtool -s on each would settle it.";
		else if (!explain_placement(diagnosis, event) && what)
			open_fragment(diagnosis, event,
				      event->fact->kind == FACT_WAITING ? CAUSE_NO_QUORUM : CAUSE_UNKNOWN,
				      timeline_label(timeline, event->node), what);
		else if (!diagnosis->count && event->fact->kind == FACT_BOOT)
			explain_late_quorum(diagnosis, event);
	}
}
