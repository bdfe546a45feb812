/* What pasted output of corosync-quorumtool, pvecm status and corosync-cfgtool shows: a state, but not its cause. */
#include "sim/admin/diagnose/incident.h"

#define LINKS_MAX 8u

struct tool_output {
	struct log_event *expected, *total, *blocked, *waits, *device;
	uint64_t seq;               /* of its ring; 0: not shown */
	uint32_t local, link, peer; /* that the lines are about */
	struct ids connected, disconnected[LINKS_MAX];
	struct log_event *first_down[LINKS_MAX];
};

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

static void explain_votes(struct diagnosis *diagnosis, const struct tool_output *output)
{
	uint32_t quorum = output->blocked->fact->number, total = output->total->fact->number;

	const uint32_t peer = status_of_other_partition(&diagnosis->timeline, output->local, total);
	struct incident *incident = incident_open(diagnosis, output->blocked);

	incident_add_node(incident, output->blocked->node);
	incident_cite(incident, output->expected);
	incident_cite(incident, output->total);
	incident_cite(incident, output->blocked);
	incident_cite(incident, output->device);
	if (total >= quorum) {
		CLAIM(incident,
		      incident_cite(incident, output->waits) ? VARIANT_BLOCKED_BY_WAIT_FOR_ALL
							     : VARIANT_BLOCKED_WITH_VOTES,
		      .node = output->blocked->node);
	} else {
		CLAIM(incident, VARIANT_TOO_FEW_VOTES, .node = output->blocked->node, .n = total,
		      .m = output->expected->fact->number, .k = quorum);
		if (output->device)
			CLAIM(incident, NOTE_NO_DEVICE_VOTE);
	}
	incident->status_seq = output->seq;
	CLAIM(incident, peer ? NOTE_PEER_RUNS : NOTE_OTHERS_MISSING, .n = peer);
	if (output->seq && output->blocked->node->quorate_seq > output->seq)
		CLAIM(incident, NOTE_QUORATE_IN_LATER_STATUS);
}

static void explain_disconnected(struct diagnosis *diagnosis, struct log_event *line, uint32_t link,
				 const struct ids *peers, bool has_other_link)
{
	struct incident *incident = incident_open_at(diagnosis, line);

	incident->link = link;
	incident->peers = *peers;
	CLAIM(incident, has_other_link ? VARIANT_ONE_LINK_DISCONNECTED : VARIANT_PEERS_DISCONNECTED,
	      .node = line->node, .nodes = *peers, .n = link);
	if (line->fact->detail == STATUS_FAULTY)
		CLAIM(incident, NOTE_CHECK_RING);
	else if (!has_other_link && have_status(incident->timeline, peers))
		CLAIM(incident, NOTE_PEER_RUNS, .nodes = *peers);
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
		CLAIM(incident_open_at(diagnosis, output->device), VARIANT_DEVICE_WITHOUT_VOTE);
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

	EACH_LOGGED(timeline, line) {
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
	incident_add_node(incident, oldest->node);
	incident_cite(incident, oldest);
	incident_cite(incident, newest);
	CLAIM(incident, VARIANT_OLDER_CONFIG_IN_STATUS, .node = oldest->node, .peer = newest->node,
	      .n = oldest->fact->number, .m = newest->fact->number);
}

void find_status_output(struct diagnosis *diagnosis)
{
	struct tool_output output = {0};

	compare_config_versions(diagnosis);
	EACH_LOGGED(&diagnosis->timeline, event)
		if (event->fact->kind == FACT_STATUS)
			add_line(diagnosis, &output, event);
	finish_output(diagnosis, &output);
}
