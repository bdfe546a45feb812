/* What the packets of real daemons show about totem's single ring protocol: the `number` of an OBSERVE_TOTEM. */
#ifndef SIM_WORLD_REAL_TOTEM_EVENT_H
#define SIM_WORLD_REAL_TOTEM_EVENT_H

#include <stdint.h>

/* Each comment lists the other members of struct observation that the event uses. */
enum srp_event : uint32_t {
	/* a node's states */
	SRP_GATHER = 1,  /* text: why, or ""; context: tokens that its ring has lost since the node last had one */
	SRP_RECOVERY,    /* ring, nodes; it has sent the commit token */
	SRP_OPERATIONAL, /* ring, nodes */
	/* of a node */
	SRP_LEAVE,
	SRP_TOKEN_START, /* ring; context: how many tokens it has sent on that ring before */
	/* of no node: how a wait for the cluster to settle has ended */
	SRP_DELIVERED,
	SRP_TIMEOUT, /* context: 1 if the rings were complete, but have not been idle for a token timeout */
	/* of no node: the packets cannot be decoded, so no more states follow */
	SRP_UNDECODED,
};

#endif
