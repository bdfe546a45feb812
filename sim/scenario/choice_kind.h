/*
 * What a scenario leaves open, and may settle by `choices:`. The lowest answer is what most real clusters do.
 */
#ifndef SIM_SCENARIO_CHOICE_KIND_H
#define SIM_SCENARIO_CHOICE_KIND_H

enum choice_kind {
	CHOOSE_ORDER,   /* which sender's oldest message the ring orders next */
	CHOOSE_MOVE,    /* who moves to the next ring: 0 all, k those of the k-th old ring by
			 * themselves first, beyond: of the lowest with one node of another, last: any */
	CHOOSE_CONTACT, /* rings that find each other: 0 after the merge timeout, 1, 2 in the midst of a sync, 3 late */
	CHOOSE_JOIN,    /* a node that starts, or was paused too long: 0 does as most do, that is form a ring alone
		      * first or (RING_HURRIES) join the others at once, 1 the other */
	CHOOSE_RECOVER, /* how many ordered messages of the old ring are lost with their senders */
	CHOOSE_WAKE,    /* how long until an application dispatches, in steps of 100 us */
	CHOOSE_EXIT,    /* a daemon that stops: 0 it is gone before its clients read, 1 they read what it says */
	CHOOSE_STOP,    /* a clean stop: 0 takes a moment, 1 long enough for others to notice one before it */
	CHOOSE_TURN,    /* a node whose turn in the sync has come: 0 at once, 1 a token round later */
	CHOOSE_MOVER,   /* a node, when any may move: 0 it moves, 1 it stays */
	CHOOSE_TOKEN,   /* messages of a new ring: 0 in any order, 1 round the ring, as recordings have it;
			 * a node that a reload takes off its nodelist: 1 it has the token */
	CHOOSE_RELEASE, /* a sync that is released goes on: 0 when the token comes, 1 at once, 2 a round later */
	CHOOSE_PROGRAM, /* real programs: which of the threads that can go on does: 0 the next in turn, 1 the one after */
	CHOOSE_PACKET, /* between real daemons: 0 it arrives as the network has it, else enum packet_fate */
	CHOOSE_JITTER, /* of a packet, in ns */
	CHOOSE_LOSS,   /* a packet: 0 .. 999999, lost when below the loss in ppm */
	/* races: sim/world/races.h */
	CHOOSE_CALLER, /* after a partial cut: 2k the k-th division into rings, 2k + 1 the same with a stalled sync */
	CHOOSE_ONE_WAY, /* those that do not hear a node: enum cut_sync */
	CHOOSE_OUTAGE,  /* near a timeout: 0 as modelled, k the k-th node at risk is dropped, last: none is */
	CHOOSE_PING,    /* the phase of knet's pings: enum window_answer; 1 a ping is lost, or joining rings disagree */
	CHOOSE_MULTICAST, /* around a fault: 0 as real daemons usually deliver it, 1 the other outcome; see cpg_token.c */
	CHOOSE_WINDOW,    /* when an event falls in its time window: enum window_answer */
	CHOOSE_BOOT,      /* the boot programs of a node start: 0 while it is alone, 1 when it has joined the others */
	CHOOSE_KIND_COUNT
};

enum packet_fate {
	PACKET_ARRIVES,
	PACKET_LOST,
	PACKET_TWICE,
	PACKET_LATE, /* by 1 ms, 100 ms or a second: behind others that were sent after it */
	PACKET_LATER,
	PACKET_LATEST,
	PACKET_FATE_COUNT
};

#endif
