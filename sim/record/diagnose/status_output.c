/* What pasted output of corosync-quorumtool, pvecm status and corosync-cfgtool shows: a state, but not its cause. */
#include "sim/record/diagnose/incident.h"
#include "sim/record/statement.h"

#define LINKS_MAX 8u

struct tool_output {
	struct log_event *expected, *total, *blocked, *waits, *device;
	uint64_t seq;               /* of its ring; 0: not shown */
	uint32_t local, link, peer; /* that the lines are about */
	struct ids connected, disconnected[LINKS_MAX];
	struct log_event *first_down[LINKS_MAX];
};

static const char *or_key(const struct log_timeline *timeline)
{
	return timeline_may_use_key(timeline) ? ", another authkey" : "";
}

uint32_t status_of_other_partition(const struct log_timeline *timeline, uint32_t nodeid, uint32_t votes)
{
	for (const struct log_node *node = timeline->nodes; nodeid && node < timeline->nodes + timeline->node_count;
	     node++)
		if (node->has_status && node->nodeid != nodeid &&
		    (votes == 1 || (node->total_votes && node->total_votes->number != votes)))
			return node->nodeid;
	return 0;
}

static bool have_status(const struct log_timeline *timeline, const struct ids *nodes)
{
	for (uint32_t i = 0; i < nodes->count; i++)
		if (timeline_node(timeline, nodes->list[i])->has_status)
			return true;
	return false;
}

static const char *doubt_beside_running_peer(struct diagnosis *diagnosis, const char *peer)
{
	return diagnosis_text(diagnosis,
			      "The status output shows corosync running on %s, so the network, a firewall%s or a "
			      "wrong address may be in the way. "
			      "Check UDP port 5405 between the nodes, and compare their corosync.conf.",
			      peer, or_key(&diagnosis->timeline));
}

static void explain_votes(struct diagnosis *diagnosis, const struct tool_output *output)
{
	uint32_t quorum = output->blocked->fact->number, total = output->total->fact->number;
	const char *who = timeline_label(&diagnosis->timeline, output->blocked->node);
	const uint32_t peer = status_of_other_partition(&diagnosis->timeline, output->local, total);
	struct incident *incident = incident_open(diagnosis, output->blocked);

	incident_add_node(diagnosis, incident, output->blocked->node);
	incident_cite(incident, output->expected);
	incident_cite(incident, output->total);
	incident_cite(incident, output->blocked);
	incident_cite(incident, output->device);
	incident->doubt = diagnosis_text(
		diagnosis,
		"This output does not show why the other nodes are missing: they may be down, or be cut "
		"off by the network, a firewall%s or a wrong address. corosync's log of each node would settle it.",
		or_key(&diagnosis->timeline));
	if (total >= quorum && output->waits) {
		incident_cite(incident, output->waits);
		incident_conclude(
			diagnosis, incident, CAUSE_NO_QUORUM, CONFIDENCE_CERTAIN,
			"%s has no quorum because of wait_for_all, which two_node turns on: since its start, "
			"it has not seen all nodes",
			who);
		incident->remedy = WAIT_FOR_ALL_REMEDY;
	} else if (total >= quorum) {
		incident_conclude(diagnosis, incident, CAUSE_NO_QUORUM, CONFIDENCE_GUESS,
				  "%s has enough votes but no quorum: a tie breaker or wait_for_all may withhold it",
				  who);
	} else {
		incident_conclude(diagnosis, incident, CAUSE_NO_QUORUM, CONFIDENCE_CERTAIN,
				  "%s has no quorum: it has %u of %u votes, and needs %u%s", who, total,
				  output->expected->fact->number, quorum,
				  output->device ? "; the quorum device gives no vote" : "");
		incident->remedy = diagnosis_text(
			diagnosis,
			"Bring the missing votes back. Only if the other nodes are certainly "
			"off, run corosync-quorumtool -e %u (pvecm expected %u). A node that is gone for good must "
			"be removed from the cluster.%s",
			total, total,
			2 * total != output->expected->fact->number || diagnosis->timeline.has_device ? ""
			: total == 1 && diagnosis->timeline.has_pacemaker
				? " In future, a quorum device, or two_node: 1 with working fencing, would keep "
				  "quorum with one of two nodes."
				: " In future, a quorum device would keep quorum with half of the votes.");
		if (output->device) /* corosync keeps expecting its vote, whatever -e says */
			incident->remedy = "Restore the connection to the quorum device's server, or bring the other "
					   "nodes back.";
		else if (!total) /* corosync refuses 0 expected votes */
			incident->remedy = "Bring back nodes that have votes.";
	}
	incident->forces_quorum = true;
	incident->has_running_peer = peer;
	if (peer)
		incident->doubt = doubt_beside_running_peer(diagnosis, diagnosis_text(diagnosis, "node %u", peer));
	incident->status_seq = output->seq;
	if (output->seq && output->blocked->node->quorate_seq > output->seq) {
		incident_note(diagnosis, &incident->effects,
			      "Other status output shows it in a later ring, with quorum.");
		incident->doubt =
			"The output does not show why the votes were missing. corosync's log of each node would.";
		incident->remedy = NULL;
	}
}

static void explain_device_vote(struct diagnosis *diagnosis, struct log_event *line)
{
	struct incident *incident = incident_open(diagnosis, line);

	incident_cite(incident, line);
	incident_conclude(diagnosis, incident, CAUSE_DEVICE_LOST, CONFIDENCE_CERTAIN,
			  "the quorum device gives no vote");
	incident->doubt = "corosync-qdevice may not be running, or not reach its server on TCP port 5403. "
			  "corosync-qdevice-tool -s and its log would settle it.";
}

static void explain_disconnected(struct diagnosis *diagnosis, struct log_event *line, uint32_t link,
				 const struct ids *peers, bool has_other_link)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct incident *incident = incident_open(diagnosis, line);

	incident->link = link;
	incident->peers = *peers;
	incident_cite(incident, line);
	incident_conclude(diagnosis, incident, has_other_link ? CAUSE_LINK_FAILURE : CAUSE_UNKNOWN,
			  has_other_link ? CONFIDENCE_CERTAIN : CONFIDENCE_GUESS, "link %u of %s%s%s is down%s", link,
			  timeline_label(timeline, line->node), peers->count ? " to " : "",
			  peers->count ? timeline_labels(timeline, peers) : "",
			  has_other_link && peers->count ? "; another link works" : "");
	incident->doubt = line->fact->detail == STATUS_FAULTY
				  ? "Check that ring's addresses, cable and switch port, and its mcastport in the "
				    "firewall. A slow or saturated ring is marked faulty too."
			  : has_other_link
				  ? "Check that link's addresses, cable and switch port, and UDP port 5405 plus "
				    "the link's number in the firewall."
			  : have_status(timeline, peers)
				  ? doubt_beside_running_peer(diagnosis,
							      peers->count > 1 ? "at least one of them" : "that node")
				  : diagnosis_text(diagnosis,
						   "corosync may not be running there, or a firewall%s or a wrong "
						   "address is in the way. "
						   "That node's log would settle it.",
						   or_key(timeline));
}

static void explain_link_state(struct diagnosis *diagnosis, const struct tool_output *output, uint32_t link)
{
	struct log_record *record = diagnosis->timeline.record;
	const struct ids lost = ids_without(record, &output->disconnected[link], &output->connected);
	const struct ids reached = ids_without(record, &output->disconnected[link], &lost);

	if (reached.count || !lost.count)
		explain_disconnected(diagnosis, output->first_down[link], link, &reached, true);
	if (lost.count)
		explain_disconnected(diagnosis, output->first_down[link], link, &lost, false);
}

static void finish_output(struct diagnosis *diagnosis, struct tool_output *output)
{
	if (output->expected && output->total && output->blocked)
		explain_votes(diagnosis, output);
	else if (output->device)
		explain_device_vote(diagnosis, output->device);
	for (uint32_t link = 0; link < LINKS_MAX; link++)
		if (output->first_down[link])
			explain_link_state(diagnosis, output, link);
	*output = (struct tool_output){0};
}

static void add_line(struct diagnosis *diagnosis, struct tool_output *output, struct log_event *line)
{
	const struct fact *fact = line->fact;
	const bool is_of_peer = fact->detail == STATUS_PEER_LINK_UP || fact->detail == STATUS_PEER_LINK_DOWN;
	const uint32_t peer = is_of_peer ? output->peer : fact->other;
	/* A node has no link to itself, whatever its own row says. */
	const bool is_down = (fact->detail == STATUS_DISCONNECTED || fact->detail == STATUS_PEER_LINK_DOWN) &&
			     (!peer || peer != output->local);

	if (fact->detail == STATUS_NODE_ID || (fact->detail == STATUS_EXPECTED && output->expected))
		finish_output(diagnosis, output);
	if (fact->detail == STATUS_LINK || fact->detail == STATUS_FAULTY || is_of_peer)
		output->link = fact->number % LINKS_MAX;
	output->local = fact->detail == STATUS_NODE_ID ? fact->nodeid : output->local;
	output->peer = fact->detail == STATUS_PEER ? peer : output->peer;
	output->seq = fact->detail == STATUS_RING ? fact->number : output->seq;
	output->expected = fact->detail == STATUS_EXPECTED ? line : output->expected;
	output->total = fact->detail == STATUS_TOTAL ? line : output->total;
	output->blocked = fact->detail == STATUS_BLOCKED ? line : output->blocked;
	output->waits = fact->detail == STATUS_WAITS_FOR_ALL ? line : output->waits;
	output->device = fact->detail == STATUS_DEVICE_WITHOUT_VOTE ? line : output->device;
	if ((fact->detail == STATUS_CONNECTED || fact->detail == STATUS_PEER_LINK_UP) && peer)
		ids_add(diagnosis->timeline.record, &output->connected, peer);
	if (is_down && peer)
		ids_add(diagnosis->timeline.record, &output->disconnected[output->link], peer);
	if (((is_down && (peer || !is_of_peer)) || fact->detail == STATUS_FAULTY) &&
	    !output->first_down[output->link])
		output->first_down[output->link] = line;
}

static void compare_config_versions(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *oldest = NULL, *newest = NULL;
	struct incident *incident;

	for (struct log_event *line = timeline->events; line < timeline->events + timeline->count; line++) {
		if (line->fact->detail != STATUS_CONFIG_VERSION || !line->node->nodeid)
			continue;
		if (oldest && (line->node == oldest->node || line->node == newest->node))
			return; /* outputs of different times */
		oldest = !oldest || line->fact->number < oldest->fact->number ? line : oldest;
		newest = !newest || line->fact->number > newest->fact->number ? line : newest;
	}
	if (oldest == newest)
		return;
	incident = incident_open(diagnosis, oldest);
	incident_add_node(diagnosis, incident, oldest->node);
	incident_cite(incident, oldest);
	incident_cite(incident, newest);
	incident_conclude(diagnosis, incident, CAUSE_OLD_CONFIG, CONFIDENCE_LIKELY,
			  "%s has an older corosync.conf than %s, with config_version %u instead of %u",
			  timeline_label(timeline, oldest->node), timeline_label(timeline, newest->node),
			  oldest->fact->number, newest->fact->number);
	incident->doubt = "A node without contact gets no new file, so this can also be the result of an outage. "
			  "Comparing /etc/corosync/corosync.conf of both would settle it.";
	incident->remedy = "If addresses, links or nodes differ, copy the right file to /etc/corosync/corosync.conf "
			   "on the other node, and restart corosync there.";
}

void find_status_output(struct diagnosis *diagnosis)
{
	struct tool_output output = {0};

	compare_config_versions(diagnosis);
	for (uint32_t i = 0; i < diagnosis->timeline.count; i++)
		if (diagnosis->timeline.events[i].fact->kind == FACT_STATUS)
			add_line(diagnosis, &output, &diagnosis->timeline.events[i]);
	finish_output(diagnosis, &output);
}
