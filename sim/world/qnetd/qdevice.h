/*
 * Quorum devices and their server, in the block: only where the scenario has them.
 *
 *   core -> application.c -> qdevice.c -> server_path.c -> qnetd_server.c (sim/world/qnetd decides) -> server_path.c ->
 *   qdevice.c -> core
 */
#ifndef SIM_WORLD_QNETD_QDEVICE_H
#define SIM_WORLD_QNETD_QDEVICE_H

#include "sim/world/qnetd/device_starts.h"
#include "sim/world/qnetd/qnetd_answers.h"
#include "sim/world/participant.h"
#include "sim/world/server_links.h"

enum device_timer {
	DEVICE_CAST,     /* votes once more */
	DEVICE_ECHO,     /* asks whether the server is still there */
	DEVICE_CONNECT,  /* tries again, or gives up what it tries */
	DEVICE_AWAKE,    /* has slept after it lost the server */
	DEVICE_INTERVAL, /* heuristics run */
	DEVICE_BEGIN,    /* it is loaded, after corosync */
	DEVICE_CHECKED,  /* heuristics have ended, or their time has */
	DEVICE_TIMER_COUNT
};

enum device_phase {
	DEVICE_OFF,
	DEVICE_BEGINS,    /* corosync does not take connections yet */
	DEVICE_REGISTERS, /* and waits for the answer */
	DEVICE_RUNS,
};

enum device_way { WAY_NONE, WAY_OPENS, WAY_OPEN, WAY_IDLE /* open, and its device no longer asks for an echo */ };

enum device_check { CHECKS_NOTHING, CHECKS_RING, CHECKS_FOR_SERVER, CHECKS_AGAIN }; /* why heuristics run */

enum device_news { NEWS_RING = 1, NEWS_QUORUM = 2, NEWS_VOTES = 4 };

struct parcels { /* under way in one direction, in the pool; what waits for a path has no event */
	uint32_t first, last;
	uint32_t moves;  /* the number of the event under way; 0: none is */
	uint32_t events; /* so far */
};

struct device_state {                        /* of a node */
	uint64_t due_ns[DEVICE_TIMER_COUNT]; /* NEVER_NS: it does not run */
	struct vq_ring_id ring;              /* of the latest nodelist callback */
	uint64_t told_ring;                  /* to the server, last */
	uint32_t generation[DEVICE_TIMER_COUNT];
	uint32_t connection; /* number of the latest; 0: there was none yet */
	uint32_t file;       /* that it has read, once, when it started; as node_state's running_config */
	uint32_t sleeps;     /* of this process so far */
	struct parcels to_server, from_server;
	uint8_t phase;   /* enum device_phase */
	uint8_t way;     /* enum device_way */
	uint8_t holds;   /* enum qnetd_answer: what it casts */
	uint8_t news;    /* enum device_news: told in callbacks, not yet acted on */
	uint8_t said;    /* enum qnetd_answer: what it has cast last */
	uint8_t quorate; /* as the last quorum callback said */
	uint8_t knows_ring;
	uint8_t asked;      /* to register, and has no answer yet */
	uint8_t unanswered; /* the last echo */
	uint8_t barred;     /* corosync does not take its votes */
	uint8_t late;       /* timers that ran out while it slept, or its node was paused: 1 << enum device_timer */
	uint8_t fails;      /* what its heuristics say by now */
	uint8_t found;      /* enum qnetd_heuristics: what they said when they ran last */
	uint8_t paused;     /* it hangs */
	uint8_t checks;     /* enum device_check */
	uint8_t algorithm;  /* enum qnetd_algorithm: that it asks its server for */
	uint8_t elsewhere;  /* its server is none of the scenario's */
	uint8_t is_disabled;
	uint8_t is_silent; /* it and its server have lost each other, and the phase of their heartbeats is chosen */
	uint8_t report_turn; /* so many other members report the next ring before it */
	uint32_t lag_ns;   /* by which a race delays each message to and from the server */
	uint64_t takes_ns; /* that its heuristics run */
	struct device_starts starts;
};

struct server_client { /* of a node */
	uint64_t heard_ns;
	uint64_t spoke_ns;    /* the same without echo requests */
	uint32_t connection;  /* that is open; 0: none is */
	uint32_t wait;        /* of lms, qnetd_timer(): an event is under way */
	uint64_t answer_ring; /* the vote that it was given or refused last, and for which ring */
	uint32_t answer;      /* enum qnetd_answer */
	uint32_t place;       /* how many open connections are older */
};

struct server_state {
	uint32_t boots;
	uint8_t up;
	uint8_t paused;
	uint8_t no_machine; /* it lost power: nobody refuses a connection */
	uint8_t reserved;
	uint32_t reserved2;
	struct server_client clients[];
};

enum parcel_kind {
	PARCEL_HELLO, /* to the server: a connection, and who asks for it */
	PARCEL_LISTS, /* the configuration's nodelist, the ring and whether it is quorate */
	PARCEL_NODELIST,
	PARCEL_RING,
	PARCEL_QUORUM,
	PARCEL_HEURISTICS,
	PARCEL_RECEIPT,
	PARCEL_ECHO, /* and its answer */
	PARCEL_WELCOME,
	PARCEL_REFUSED, /* another client of that node is there, or those of others want other rules */
	PARCEL_SAYING,
	PARCEL_CLOSE, /* both ways: the connection has ended */
};

struct server_parcel {
	uint32_t next;
	uint32_t kind;
	uint32_t connection;
	uint32_t vote;   /* PARCEL_SAYING, PARCEL_RECEIPT: its number; 0: an answer */
	uint32_t answer; /* enum qnetd_answer */
	uint32_t result; /* enum qnetd_heuristics */
	uint64_t ring;
	uint64_t arrival_ns;
	uint64_t sent_ns; /* for the first time */
	uint32_t lost;    /* since then: TCP sends it again, later and later */
	uint32_t file;    /* PARCEL_HELLO: which its device has read */
			  /* the members of the ring follow, a bit for each node */
};

struct device_times {
	uint64_t cast_ns, heartbeat_ns, connect_ns, sleep_most_ns, interval_ns;
	uint64_t check_ns, sync_check_ns; /* that heuristics may take */
	uint64_t sync_ns;                 /* sync_timeout */
};

/* What the files say that a node's device and its daemon have read last. */
struct device_settings {
	bool is_known;
	uint32_t file, running_config; /* which files: as in device_state and node_state */
	enum heuristics_mode heuristics;
	bool waits_for_all;
	struct device_times times;
};

struct qdevices {                                           /* what does not change */
	size_t devices_at, members_at, server_at, qnetd_at; /* in the block */
	struct qnetd_rules rules;                           /* of scenario_device() */
	struct device_settings *settings;                   /* by node: scratch */
	struct step *poll;                                  /* the call that devices make most: scratch */
	uint32_t clients[];                                 /* by node */
};

static inline const struct qdevices *devices(const struct world *world)
{
	return world->participants[PLACE_QUORUM_DEVICES];
}

static inline struct server_parcel *parcel_at(const struct world *world, uint32_t reference)
{
	return pool_at(world, reference);
}

static inline struct device_state *device_of(const struct world *world, uint32_t node)
{
	return (struct device_state *)(void *)(world->block + devices(world)->devices_at) + node;
}

static inline struct server_state *server_of(const struct world *world)
{
	return (struct server_state *)(void *)(world->block + devices(world)->server_at);
}

static inline struct qnetd *qnetd_of(const struct world *world)
{
	return (struct qnetd *)(void *)(world->block + devices(world)->qnetd_at);
}

/* How long a node's heuristics take after this step. */
static inline uint64_t step_takes_ns(const struct step *step, uint32_t node)
{
	for (uint32_t i = 0; step->takes_ns && i < step->nodes.count; i++)
		if (step->nodes.index[i] == node)
			return step->takes_ns[i];
	return 0;
}

static inline size_t member_bytes(const struct world *world)
{
	return (world->node_count + 63) / 64 * sizeof(uint64_t);
}

/* Of the ring of its latest nodelist callback. */
static inline uint64_t *device_members(const struct world *world, uint32_t node)
{
	return (uint64_t *)(void *)(world->block + devices(world)->members_at + node * member_bytes(world));
}

/* ---- qdevice_times.c ---- */
/* That it read when it started. */
struct corosync_conf device_file(const struct world *world, uint32_t node);
/* Has the file with which the node would start a device? */
bool device_is_configured(const struct world *world, uint32_t node);
/* Its heuristics are those of the file that its node has read last: it looks at them after each reload. */
const struct conf_device *device_heuristics_of(const struct world *world, uint32_t node);
enum heuristics_mode device_heuristics_mode(const struct world *world, uint32_t node);
struct device_times device_times(const struct world *world, uint32_t node);
void device_read_settings(const struct world *world, uint32_t node, struct device_settings *settings);
/* What random() gives a process that never seeds it, for its sleep of that number. */
uint32_t device_random(uint32_t number);

/* Worked out once for each pair of files. */
static inline const struct device_settings *device_settings(const struct world *world, uint32_t node)
{
	struct device_settings *settings = &devices(world)->settings[node];

	if (!settings->is_known || settings->file != device_of(world, node)->file ||
	    settings->running_config != node_of(world, node)->running_config)
		device_read_settings(world, node, settings);
	return settings;
}

/* ---- server_path.c ---- */
bool path_carries(const struct world *world, uint32_t node, enum server_direction way);
bool path_is_whole(const struct world *world, uint32_t node);
/* Do answers come before the device gives up? */
bool path_is_in_time(const struct world *world, uint32_t node);
/* Is something under way? */
bool path_moves(const struct world *world, uint32_t node);
/* members: with PARCEL_RING and PARCEL_LISTS, else NULL */
void path_send(struct world *world, uint32_t node, enum server_direction way, const struct server_parcel *parcel,
	       const uint64_t *members);
/* What waits for a path that carries again goes on. */
void paths_go_on(struct world *world);
/* A machine lost power: what it had not sent yet is gone. */
void path_forget(struct world *world, uint32_t node, enum server_direction way);
/* Its device opens another connection, or none: what was lost of the one before does not come again. */
void path_abandon(struct world *world, uint32_t node);
/* Does the server's machine take its connections? Its silence has other ends than a refusal. */
bool path_is_accepted(const struct world *world, uint32_t node);

/* ---- qnetd_server.c ---- */
void server_hear(struct world *world, uint32_t node, const struct server_parcel *parcel, const uint64_t *members);
/* Would it take the node's device? Not as long as those of others ask for another algorithm or tie breaker. */
bool server_takes(const struct world *world, uint32_t node);
/* Does it still wait for something that time alone brings? */
bool server_rests(const struct world *world, uint32_t node);

/* How long a device may be silent. */
uint64_t server_silence_ns(const struct world *world, uint32_t node);

/* ---- heartbeat_phase.c ---- */
/* After an action of the script: opens a time window if devices and the server have lost each other silently. */
void devices_choose_phase(struct world *world);
/* After the server has started. */
void devices_choose_reconnection(struct world *world);

/* ---- qdevice.c ---- */
void device_hear(struct world *world, uint32_t node, const struct server_parcel *parcel);
void device_timer_start(struct world *world, uint32_t node, enum device_timer timer, uint64_t after_ns);
bool device_timer_runs(const struct world *world, uint32_t node, enum device_timer timer);
/* Without the server, as long as its node is quorate: lms with wait_for_all. */
bool device_goes_on_alone(const struct world *world, uint32_t node);
/* Does it cast no vote once it is without the server? Else it does as before. */
bool device_gives_up_vote(const struct world *world, uint32_t node);
/* What the commands come to when they run at intervals. */
enum qnetd_heuristics device_run_heuristics(const struct world *world, uint32_t node);
/* Does it neither hear nor do anything? */
static inline bool device_hangs(const struct world *world, uint32_t node)
{
	return node_of(world, node)->paused || device_of(world, node)->paused;
}

/* ---- what its files call of each other, and qdevices.c of them ---- */
enum device_event {
	DEVICE_PARCEL, /* a: node, b: enum server_direction, c: parcels' moves: what its device and the server say reaches the other */
	DEVICE_TIMER,        /* a: node, b: enum device_timer, c: generation */
	DEVICE_SERVER_DROPS, /* a: node, b: connection: has its device been silent for too long? */
	DEVICE_SERVER_WAITS, /* a: node, b: qnetd_timer() */
};
/* number, generation: b and c of the event. */
void device_expect(struct world *world, uint64_t time_ns, enum device_event what, uint32_t node, uint32_t number,
		   uint32_t generation);

/* ---- qdevice.c: corosync-qdevice on each node ---- */
/* Its node, number, ring and context are given. why: NULL when there is nothing to say of that */
void observe_deed(struct world *world, struct observation deed, const char *why);
void observe_device(struct world *world, uint32_t node, enum device_deed deed, const char *why);
/* Nobody starts it any more. */
void remark_device_ends(struct world *world, uint32_t node, const char *why);
void device_start(struct world *world, uint32_t node);
/* The same as its node boots. */
void device_boot(struct world *world, uint32_t node);
void device_stop(struct world *world, uint32_t node);
enum device_end { DEVICE_DIES, DEVICE_LOSES_POWER };
void device_end(struct world *world, uint32_t node, enum device_end how);
/* Its client can go on: corosync answers, or has told it something. */
void device_wake(struct world *world, uint32_t node);
/* The same while a callback is called. */
void device_told(struct world *world, uint32_t node, const struct vq_notification *notification);
void device_resume(struct world *world, uint32_t node);
/* Its node has read its file once more. */
void device_reload(struct world *world, uint32_t node);
/* The same, and the nodelist in it is another one. */
void device_new_nodelist(struct world *world, uint32_t node);
void device_heuristics(struct world *world, uint32_t node, bool fail, uint64_t takes_ns);
void device_pause(struct world *world, uint32_t node, bool pause);
void device_timer_fired(struct world *world, uint32_t node, uint32_t timer, uint32_t generation);

/* ---- qnetd_server.c: corosync-qnetd ---- */
void server_start(struct world *world);
void server_end(struct world *world, bool loses_power);
void server_pause(struct world *world, bool pause);
void server_drop(struct world *world, uint32_t node, uint32_t connection);
void server_wait_over(struct world *world, uint32_t node, uint32_t timer);

/* ---- server_path.c: from each device to the server and back ---- */
/* DEVICE_PARCEL */
void path_arrive(struct world *world, uint32_t node, uint32_t way, uint32_t event);

/* ---- hash_devices.c ---- */
void hash_devices(const struct world *world, XXH3_state_t *hash);
/* At rest: without moments, and rings by who is on them. */
void hash_devices_settled(const struct world *world, XXH3_state_t *hash);
bool device_event_is_stale(const struct world *world, struct event event);

#endif
