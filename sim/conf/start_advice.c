/* What corosync or corosync-qdevice requires of a file that it refuses. Where that leaves a choice, it is the user's. */
#include <stddef.h>
#include <string.h>

#include "sim/conf/conf.h"

static const struct {
	const char *fix;
	enum vq_key key;
} by_refusal[VQ_REFUSAL_COUNT] = {
	[VQ_REFUSED_NO_EXPECTED_VOTES] = {"List the nodes in a nodelist.", 0},
	[VQ_REFUSED_TWO_NODE_AND_DEVICE] = {"Choose between two_node and the quorum device.", VQ_KEY_TWO_NODE},
	[VQ_REFUSED_TIE_BREAKER_AND_LAST_MAN_ODD] = {"Choose between auto_tie_breaker and last_man_standing. With an "
						     "odd number of nodes, no split has two equal halves.",
						     VQ_KEY_LAST_MAN_STANDING},
	[VQ_REFUSED_DEVICE_AND_LAST_MAN] = {"Choose between last_man_standing and the quorum device.",
					    VQ_KEY_LAST_MAN_STANDING},
	[VQ_REFUSED_DEVICE_AND_TIE_BREAKER] =
		{"Choose between auto_tie_breaker and the quorum device, which has its own tie_breaker.",
		 VQ_KEY_AUTO_TIE_BREAKER},
	[VQ_REFUSED_DEVICE_AND_DOWNSCALE] = {"Choose between allow_downscale and the quorum device.",
					     VQ_KEY_ALLOW_DOWNSCALE},
	[VQ_REFUSED_DEVICE_VOTES_MISSING] =
		{"With expected_votes, state the device's votes too: 1 for the ffsplit algorithm.",
		 VQ_KEY_EXPECTED_VOTES},
	[VQ_REFUSED_DEVICE_VOTES_UNEVEN] = {"With quorum_votes other than 1, state the device's votes too.", 0},
	[VQ_REFUSED_DEVICE_VOTES_TOO_HIGH] =
		{"Check expected_votes: it must count the votes of all nodes and of the device.",
		 VQ_KEY_EXPECTED_VOTES},
};

static const struct {
	const char *substring, *fix;
} by_message[] = {
	{"quorum.device.votes",
	 "Set votes: 1 in the device section. With the ffsplit algorithm the device has one vote."},
	{"all nodes have exactly 1 vote",
	 "Choose between the ffsplit algorithm and nodes with quorum_votes other than 1."},
	{"qdevice has exactly 1 vote", "Set votes: 1 in the device section."},
	{"ends: Can't read quorum.device.model", "Nothing, if the device was removed on purpose: corosync-qdevice is "
						 "still running, but the file has no quorum device."},
	{"quorum.device.model", "If the cluster is to have a quorum device, its section needs model: net."},
	{"device model", "Set model: net in the device section."},
	{"quorum.device.net.host", "Add host: ADDRESS to the net section, with the address of the quorum server."},
	{"totem.cluster_name", "Add cluster_name: NAME to the totem section, with a unique name for each cluster."},
	{"node list", "List the nodes in a nodelist section."},
	{"Unknown decision algorithm", "Write algorithm: ffsplit or algorithm: lms."},
	{"Test algorithm", "Write algorithm: ffsplit."},
	{"keep_active_partition_tie_breaker", "Write on or off."},
	{"net.tls", "Write tls: on, off or required."},
	{"net.port", "Write port: 5403, or remove the line. The address belongs in host."},
	{"heuristics.mode", "Write mode: on, sync or off."},
	{"valid number in range <1000", "The unit is milliseconds: write 5000 for 5 s."},
	{"tie_breaker", "Write tie_breaker: lowest, highest or the id of a node."},
};

enum vq_refusal start_refusal(const char *message)
{
	for (int i = VQ_ACCEPTED + 1; i < VQ_REFUSAL_COUNT; i++)
		if (strstr(message, vq_refusal_message((enum vq_refusal)i)) != NULL)
			return (enum vq_refusal)i;
	return VQ_ACCEPTED;
}

const char *start_advice(const char *message)
{
	const enum vq_refusal refusal = start_refusal(message);

	if (refusal != VQ_ACCEPTED)
		return by_refusal[refusal].fix;
	for (size_t i = 0; i < sizeof(by_message) / sizeof(*by_message); i++)
		if (strstr(message, by_message[i].substring) != NULL)
			return by_message[i].fix;
	return NULL;
}

const char *start_advice_joint(const char *message)
{
	const size_t size = strlen(message);

	return size > 0 && strchr(".!?", message[size - 1]) != NULL ? " " : ". ";
}

uint32_t start_line(const struct conf *conf, const char *message)
{
	const enum vq_key key = by_refusal[start_refusal(message)].key;

	return conf == NULL || key == 0 ? 0 : conf_line(conf, key);
}
