/*
 * The lowest member of a quorate partition leads. The macros KEEPS_ROLE, PANICS and NO_ELECTION each plant one defect.
 * LEADS, FOLLOWS and EXTRA change its lines.
 */
#include <corosync/votequorum.h>
#include <stdio.h>

#ifndef LEADS
#define LEADS "leading"
#endif
#ifndef FOLLOWS
#define FOLLOWS "standby"
#endif

static struct votequorum_info me;

static void changed(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		    votequorum_node_t nodes[])
{
	uint32_t leads = quorate, members = 0;

	(void)handle;
	(void)context;
	for (uint32_t i = 0; i < count; i++) {
		members += nodes[i].state == VOTEQUORUM_NODESTATE_MEMBER;
#ifndef NO_ELECTION
		leads &= nodes[i].state != VOTEQUORUM_NODESTATE_MEMBER || nodes[i].nodeid >= me.node_id;
#endif
	}
#ifdef KEEPS_ROLE
	if (!quorate)
		return;
#endif
#ifdef PANICS
	if (!quorate && count > 1)
		puts("panic");
#endif
#ifdef EXTRA
	if (quorate)
		puts(EXTRA);
#endif
	printf("node %u: %s, %u up\n", me.node_id, leads ? LEADS : FOLLOWS, members);
}

int main(void)
{
	votequorum_handle_t handle;

	setlinebuf(stdout);
	if (votequorum_initialize(&handle, &(votequorum_callbacks_t){.votequorum_quorum_notify_fn = changed}) !=
		    CS_OK ||
	    votequorum_getinfo(handle, 0, &me) != CS_OK ||
	    votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) != CS_OK)
		return 1;
	while (votequorum_dispatch(handle, CS_DISPATCH_ONE) == CS_OK)
		;
	return 1;
}
