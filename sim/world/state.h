/*
 * The inside of the world: what lies in the flat block, and how its parts find
 * each other. Only the files of the world include this; the data flows
 *
 *   script.c, restart.c -> daemon.c, application.c, partitions.c
 *   membership.c (who forms a ring) -> ring.c (ordered delivery, sync barriers) -> daemon.c (cores)
 *
 * A reference (u32) into the pool is an offset in units of 16 bytes; 0 is none.
 */
#ifndef SIM_WORLD_STATE_H
#define SIM_WORLD_STATE_H

#include "core/votequorum.h"
#include "sim/conf/conf.h"
#include "sim/scenario/fault_queue.h"
#include "sim/world/link.h"
#include "sim/world/queue.h"
#include "sim/world/race_watcher.h"
#include "sim/world/rng.h"
#include "sim/world/world.h"

#define NONE UINT32_MAX
#define NEVER_NS UINT64_MAX

static inline uint64_t later_of(uint64_t a, uint64_t b)
{
	return a > b ? a : b;
}

static inline uint64_t sooner(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}
#define OBSERVERS_MAX 8u
#define PARTICIPANTS_MAX 14u /* kinds */

enum event_kind {
	EVENT_ORDER = 1,    /* a: ring slot, b: its generation: order one pending message */
	EVENT_DELIVER,      /* a: ring, b: generation, c: message number, detail: 0; to every member */
	EVENT_DELIVER_TO,   /* the same to the one member detail */
	EVENT_DELIVER_EACH, /* the same to each in turn, a step may begin in between: detail: so many are left */
	EVENT_FORM,         /* a: generation: rings are due to form */
	EVENT_RELEASE,      /* a: node, b: ring generation: the sync that its device held goes on */
	EVENT_TURN,         /* a: node, b: ring generation, c: its turn to process in the sync */
	EVENT_LEAVE,        /* a: node, b: boots: a clean stop ends */
	EVENT_ABORT,        /* a: node, b: boots: the daemon's assertion failed */
	EVENT_AGAIN,        /* a: ring slot, b: its generation: its members form it again */
	EVENT_DROP,         /* a: node, b: boots: the others miss a node that is off its nodelist */
	EVENT_REJOIN,       /* the node that a race has dropped reaches the others again */
	EVENT_TIMER,        /* a: node, b: enum vq_timer, c: generation */
	EVENT_WAKE,         /* a: client, b: generation: the application dispatches */
	EVENT_UNTIL,        /* a script waits for this moment */
	/* of who takes part beside the daemons (participant.h); detail: whose, and what */
	EVENT_PARTICIPANT,
	EVENT_PARTICIPANT_TIMER,
	EVENT_DELIVER_STREAM, /* as EVENT_DELIVER_TO, but the cluster can settle before it */
};

struct node_timer {
	uint64_t due_ns;     /* NEVER_NS: not running */
	uint32_t generation; /* of the event that is not stale */
	uint32_t reserved;
};

enum leaving { STAYS, LEAVES, LEFT }; /* LEFT: said goodbye before it went down */

/* The stages of a running node that a reload has removed from its own nodelist. */
enum off_list {
	ON_LIST,
	DEAF,
	UNMISSED,
	DROPPED,  /* with udpu: its totem has stopped for good */
	UNLISTED, /* with knet: it keeps its links, and reaches the nodes that keep theirs */
};

/* What refused reloads leave behind in the daemon's map, until one is taken. */
enum map_flag {
	MAP_RELOADING = 1, /* "a reload is under way": votequorum looks at no key */
	MAP_UNPLACED = 2,  /* the node's own place in the nodelist is gone */
};

enum cut_kind {
	CUT_NONE,
	CUT_RESTLESS, /* rings form again and again, always the same ones */
	CUT_ONE_WAY,  /* one node forms rings alone, and the others may or may not notice */
	CUT_PARTIAL,  /* some node reaches two others that do not reach each other */
	CUT_TANGLED,  /* the same, with more outcomes than are simulated */
};

enum cut_sync { SYNC_AS_MODELLED, SYNC_STALLS, SYNC_FINISHES, SYNC_SLIPS, SYNC_OF_OTHERS_SLIPS, SYNC_NEVER_BEGINS };

struct node_cut {       /* the cut in a node's partition, and the answer to its race */
	uint16_t shape; /* a digest of who hears whom */
	uint16_t heard; /* by so many nodes, with itself */
	uint8_t kind;   /* enum cut_kind */
	uint8_t calls;  /* it calls the others first */
	uint8_t sync;   /* enum cut_sync */
	uint8_t reserved;
};

struct node_state {
	uint64_t ring_seq;        /* on disk */
	uint64_t written_back_ns; /* from then on ring_seq survives a power loss; 0: there is no writeback */
	uint64_t last_arrival_ns; /* of a packet that is under way to it */
	uint64_t met_ns;          /* since when it hears another ring, and one of the two lost members; or NEVER_NS */
	uint64_t lost_ns;         /* without knet: when lost_count last grew */
	uint32_t lost_count;      /* of the members of its ring that have fallen silent */
	uint32_t stored_barrier;  /* on disk */
	uint32_t file_config;     /* the file on its disk, by the numbers of conf_files.h */
	uint32_t running_config;  /* what the daemon has read, likewise */
	uint32_t boots;
	uint32_t group;          /* network partition */
	uint32_t ring;           /* slot; NONE while down */
	uint32_t delivered;      /* messages of this ring */
	uint32_t barriers_early; /* of this ring, delivered here */
	uint32_t barriers;
	uint8_t up;
	uint8_t paused;
	uint8_t leaving;        /* enum leaving */
	uint8_t stop_later;     /* told to stop while paused */
	uint8_t queue_full;     /* totem's queue, while the daemon serves a call */
	uint8_t aborted;        /* its core is not to be called any more; EVENT_ABORT is under way */
	uint8_t held;           /* last told to observers */
	uint8_t turn_missed;    /* its turn in the sync came while it was paused */
	uint8_t off_list;       /* enum off_list */
	uint8_t released;       /* its sync goes on when the token comes */
	uint8_t serves;         /* its first sync is over: it takes connections */
	uint8_t moves;          /* to the ring that is on its way */
	uint8_t map;            /* enum map_flag */
	uint8_t checks_version; /* its file has a config_version, and it has had no ring with others yet */
	uint16_t keys_lost;     /* enum vq_key: the daemon has read them, but they are gone from its map */
	int32_t drift_ppm;      /* of its clock */
	struct node_cut cut;
	struct node_timer timers[VQ_TIMER_COUNT];
};

enum ring_flag {
	RING_USED = 1,
	RING_FIRST = 2,          /* of a node that starts, or was paused too long */
	RING_WHOLE = 4,          /* every member is there: messages flow */
	RING_ORDERING = 8,       /* an EVENT_ORDER is under way */
	RING_REFORM = 16,        /* its token was lost, though all are back */
	RING_TWICE = 32,         /* its members form another soon */
	RING_AGAIN = 64,         /* an EVENT_AGAIN is under way */
	RING_NO_TOKEN = 128,     /* it stayed with a node that is off its nodelist */
	RING_RELEASED = 256,     /* the sync of some member goes on when the token comes */
	RING_HURRIES = 512,      /* RING_FIRST of a node that mostly joins others at once */
	RING_WATCHED = 1024,     /* its token may be late: one of enum lossy_event is under way */
	RING_STALLED = 2048,     /* its token was lost on the way, and is sent again */
	RING_SLEPT = 4096,       /* of a node that was paused, and waits for some that went meanwhile */
	RING_UNSYNCED = 8192,    /* a node that it has left out breaks it before votequorum's turn, again and again */
	RING_TURNS_RACE = 16384, /* see race_for_turn() */
	RING_INSTANT = 32768,    /* its only member runs the sync, and delivers what waited for it, in one event */
	RING_DISAGREES = 65536,  /* since contact_ns: see join_races_contest() */
	RING_MERGE_TIMED = 131072, /* since contact_ns, the time of its merge is chosen */
};

struct ring_state {
	struct vq_ring_id id;
	uint64_t broken_ns; /* since when the token is lost, as the members see it */
	uint64_t missed_ns; /* the same while all are back, but it is not: it is sent again at resent_ns */
	uint64_t resent_ns;
	uint64_t contact_ns; /* since when another ring, or a leave, is known */
	uint64_t quiet_ns;   /* since when nothing is sent on it */
	int64_t shift_ns;    /* by which a time window moves the ring that follows it */
	uint32_t window;     /* the number of the window that its lost token has opened; 0: none */
	uint32_t leave_shift_ns; /* becomes shift_ns when a member that stops has said goodbye */
	uint32_t generation;
	uint32_t flags;
	uint32_t member_count;        /* as installed */
	uint32_t here;                /* members still on it, paused ones too */
	uint32_t ordered;             /* messages ordered so far */
	uint32_t early;               /* 0, or it meets the others after so many packets' time */
	uint32_t stages;              /* so many rings were formed on the way to a larger one, this the last */
	uint32_t by_token;            /* its messages go round the ring */
	uint32_t token_at;            /* the member (by its place) that sent last, then */
	uint32_t strictly;            /* none goes before its turn */
	uint32_t log_first, log_last; /* ordered, not yet delivered to all */
	uint32_t pending_first, pending_last; /* sent, not yet ordered */
};

enum message_kind {
	MESSAGE_VOTEQUORUM,
	MESSAGE_INJECTED,
	MESSAGE_CPG, /* closed process groups: joins, leaves, what their members say */
	MESSAGE_RELOAD,
	/* of one sync: on another ring they mean nothing, and their order among themselves shows nowhere */
	MESSAGE_CPG_NAMED, /* who is in which group at the sender's node */
	MESSAGE_BARRIER_EARLY,
	MESSAGE_BARRIER
};

static inline bool is_of_sync(uint32_t kind)
{
	return kind >= MESSAGE_CPG_NAMED;
}

struct message { /* in the pool */
	uint32_t next;
	uint32_t sender; /* node */
	uint32_t number; /* 1.. in the ring's order */
	uint32_t left;   /* members that have not had it */
	uint16_t kind;
	uint8_t is_batched;  /* the event that delivers the message before it delivers this one, too */
	uint8_t is_confined; /* it was sent on a broken ring, and has reached only a partition */
	uint32_t generation; /* of the ring of a barrier */
	uint32_t size;
	uint32_t waits; /* pending, sent on an older ring, or by a program: until its sender's sync is over */
			/* size bytes */
};

struct note { /* a queued notification, in the pool */
	uint32_t next;
	uint32_t reserved;
	struct vq_notification notification; /* entries is NULL: they follow */
					     /* count entries */
};

enum client_phase {
	CLIENT_FRESH, /* never connected, or a new process after kill */
	CLIENT_OPEN,
	CLIENT_GONE, /* knows that its daemon is gone */
	CLIENT_FINALIZED,
	CLIENT_LINGERS, /* finalized, but a dispatch that waits keeps the connection */
};

struct client_state {
	vq_handle_t handle;
	uint32_t connection; /* number at its node */
	uint32_t boots;      /* of the daemon it is connected to */
	uint32_t phase;
	uint32_t generation; /* of the process: stale wake-ups are ignored */
	uint32_t note_first, note_last, note_count;
	uint32_t reading;            /* note handed to the library */
	uint32_t waiting_step;       /* 1 + step whose call has no answer yet, 0: none */
	uint32_t dispatch_step;      /* the same for a dispatch that waits; other calls go on beside it */
	uint32_t registered_step;    /* 1 + step of the last qdevice_register */
	struct vq_ring_id told_ring; /* of the last nodelist callback */
	uint8_t wake;                /* an EVENT_WAKE is under way */
	uint8_t asked;               /* the daemon has taken the request and will answer */
	uint8_t answered;
	uint8_t untold; /* calls that wait for a connection, which nobody was told of: 1 waiting_step, 2 dispatch_step */
	struct vq_reply answer;
	struct fault_queue faults;
};

enum script_phase {
	SCRIPT_BEFORE,
	SCRIPT_DURING,
	SCRIPT_ENDS, /* the last step is over, and programs are to end */
	SCRIPT_OVER,
};

struct script {
	uint64_t began_ns; /* the step under way */
	uint64_t until_ns; /* it is done not before; NEVER_NS while that is open */
	uint64_t limit_ns; /* real programs may run until then before the script looks again; 0: no limit */
	uint64_t poll_ns;  /* when real daemons are next asked for an `info` that is expected over time */
	uint32_t step;
	uint32_t part;   /* of start: nodes booted so far; of restart: see restart.c */
	uint32_t behind; /* until_ns and part belong to the step so far back: those since have `during` */
	uint16_t phase;
	uint8_t is_concurrent; /* the step is, and is not over yet */
	uint8_t arrival;       /* the step's own moment (at, after) is awaited: 1 by until_ns, 2 beside it */
};

/* From then on the cluster should come to rest. */
static inline uint64_t rest_due_ns(const struct script *script)
{
	return script->until_ns > script->began_ns ? script->until_ns : script->began_ns;
}

#define POOL_CLASSES 24u
struct pool {
	uint32_t used;                     /* units of 16 bytes, the first of which is never handed out */
	uint32_t capacity;                 /* units */
	uint32_t free_first[POOL_CLASSES]; /* blocks of 32 << class bytes */
};

enum forming_phase {
	FORMING_NOTHING,
	FORMING_CHOSEN, /* it is known who moves */
	FORMING_OPENED, /* they have left their old rings, and were told of nothing yet */
};

struct forming { /* a ring that is on its way at this very moment */
	uint32_t phase;
	uint32_t component;
	uint32_t slot;          /* opened */
	uint32_t stages, flags; /* that it will have; chosen */
};

enum stuck { STUCK_NOT, STUCK_RESTLESS, STUCK_RINGS, STUCK_PROGRAMS, STUCK_LOST }; /* why the run was given up */

struct lasting_faults { /* what the first steps have left in force: temporary_faults.c */
	uint32_t step_count;
	uint32_t partition; /* 1 + its step; 0: none */
	uint32_t has_links; /* `link` steps */
	uint32_t unused;
};

struct open_drop { /* a question of CHOOSE_OUTAGE that is about to be asked */
	uint32_t node;
	uint8_t is_open, doubt, may_be_spared, may_form_apart;
};

struct races {
	uint64_t fault_ns;         /* when the script last paused a node or cut a path */
	uint64_t late_until_ns;    /* race_may_drop_until() */
	uint64_t ignored_until_ns; /* so long, real peers may ignore a daemon that has restarted too quickly */
	struct open_drop open;
	uint32_t dropped;          /* 1 + the node that reaches nobody for a moment; 0: none */
	uint16_t late_doubt;       /* enum doubt */
	uint8_t has_late_turn;     /* in this step: see race_for_turn() */
	uint8_t forms_apart;       /* what is left of each ring forms a ring by itself before they merge */
	uint64_t passing, lasting; /* a bit for each enum doubt */
	uint8_t is_rejoining;      /* an EVENT_REJOIN is under way */
	uint8_t is_resuming;       /* a node continues right now, and has the token in its socket */
	uint8_t was_reloaded;
	uint8_t had_lms_rivals;   /* when this step acted */
	uint32_t ring_generation; /* when it began */
	struct boot_race boot;
};

#define WINDOWS_MAX 6u

struct window_choice {
	uint64_t stream; /* of its kind of choice, before it was asked */
	uint32_t number; /* from 1 */
	uint8_t kind;    /* enum window_kind */
	uint8_t reserved;
	uint16_t answer; /* enum window_answer */
};

struct time_window {
	struct window_choice choice;
	uint64_t earliest_ns, chosen_ns, latest_ns;
	uint64_t origin_ns;  /* when its step began */
	uint64_t met_ns;     /* when the script last acted, or ended a step, in it */
	uint64_t exposed_ns; /* from then on, its phase matters to another change */
	uint32_t step;
	uint32_t is_reported;
};

struct time_windows { /* time_windows.c; they are kept only for a race watcher */
	uint64_t effect_ns;
	uint64_t deadline_from_ns;
	uint32_t opened, settled; /* the numbers of the last window, and of the last that no step can fall into */
	uint32_t count;
	uint16_t awaits_deadline;
	uint16_t releases_late; /* at the end of a window, a sync that a device holds also waits a whole hold for the token */
	struct window_note note; /* of the current step */
	struct time_window open[WINDOWS_MAX];
};

struct state { /* the head of the block */
	uint64_t now_ns;
	uint64_t events;
	uint64_t questions; /* to what is outside */
	uint64_t streams[CHOOSE_KIND_COUNT];
	uint64_t size;              /* of the block */
	uint64_t pool_at, queue_at; /* offsets of the parts that grow */
	uint32_t timers_queued;     /* events in the queue that event_is_timer() */
	uint32_t form_generation;
	uint64_t form_ns;         /* when rings are due to form; NEVER_NS: nothing to do */
	uint32_t ring_generation; /* rings so far */
	uint32_t stuck;           /* enum stuck */
	struct forming forming;
	struct script script;
	struct lasting_faults lasting;
	struct races races;
	struct pool pool;
	struct time_windows windows;
};

struct needs { /* at most */
	uint32_t events;
	size_t pool_bytes;
};

/* The timeouts of totem in a file that a node has read. */
struct times_read {
	uint32_t file; /* node_state.running_config */
	bool is_known;
	struct totem_times times;
};

/* The script has nothing to do before that moment, or before the cluster rests. */
struct script_sleep {
	uint64_t until_ns;
	bool rest_ends_it;
};

/* Where the block's parts are now: found anew whenever it moves. */
struct block_parts {
	struct node_state *nodes;
	struct ring_state *rings;
	uint32_t *members;
	struct client_state *clients;
	uint8_t *cores, *libraries, *pool;
	struct queue *queue;
};

/* The handle: the block, where its parts are, and what does not change. */
struct world {
	uint8_t *block;
	size_t block_size; /* of its memory: state.size at least */
	bool maps_block;   /* programs leave most of their connections unused, so those pages are never touched */
	const struct scenario *scenario;
	const struct daemon_ops *daemon_ops; /* simulated or real corosync */
	const struct core_ops *core_ops;     /* the built-in votequorum or corosync's own */
	struct real_cores *real_cores;       /* NULL with the built-in one */
	struct choice choice;
	bool draws_chance;                /* choice_draws_chance() */
	bool chooses_windows;             /* choice_has_windows() */
	struct race_watcher race_watcher; /* step_ended is NULL: none */
	struct observer observers[OBSERVERS_MAX];
	struct world_view view, passive_view; /* what they may ask */
	uint32_t observer_count;
	enum observer_sees sees; /* the most that any of them does */
	bool token_order; /* the first choice of CHOOSE_ORDER is who comes next round the ring, not who sent first */
	bool halts;       /* where a ring is open: world_halt() */
	bool uniform;     /* every packet takes the same time: one event delivers to all */
	struct script_sleep sleep;
	enum script_ending ending;
	struct outside outside;           /* next is NULL: no real program takes part */
	struct lossy *lossy;              /* NULL: every path is sound, or what is lost only comes later */
	struct knet *knet;                /* NULL: the daemons are real, or do not use knet */
	char *lost;                       /* why its programs cannot go on, STUCK_LOST */
	struct edited_file *edited_files; /* conf_files.h */
	uint32_t edited_file_count;
	uint32_t node_count, client_count;
	struct vq_limits limits;
	struct vq_host host; /* what every core is called with */
	size_t core_size, library_size;
	size_t nodes_at, rings_at, members_at, clients_at, cores_at, libraries_at, links_at; /* links_at 0: none */
	size_t server_links_at; /* 0: there is no quorum server */
	size_t links_space_at;  /* what links_at is, or will be after world_use_reserve() */
	uint32_t links_step;    /* not 0: links_at is 0 until this step begins (stepwise.h) */
	struct block_parts parts;
	void *participants[PARTICIPANTS_MAX]; /* what each keeps outside of the block; NULL: it has no part */
	uint32_t taking_part;                 /* a bit for each that does */
	size_t fixed_size;
	size_t note_size_max; /* bytes of the largest notification */
	struct needs for_event, for_call;
	uint32_t clients_per_node_max;
	/* scratch, not part of the world's value */
	struct times_read *times; /* by node */
	struct vq_entry *entries;
	uint32_t *component; /* node -> lowest node of its component, NONE: not active, or in none */
	uint8_t *pace;       /* by component: how often its ring is formed anew, enum pace */
	uint32_t *list, *ids;
	uint64_t *reach;                     /* partitions.c: who hears whom, in bits */
	bool is_reach_known;                 /* false: something has changed since, or the world was restored */
	uint32_t *candidates;                /* CHOOSE_MOVE, CHOOSE_MOVER: who may move */
	uint32_t candidate_count, candidate; /* CHOOSE_MOVER: which of them is asked about */
	uint64_t alike;                      /* CHOOSE_MOVE: world_alike() */
	uint8_t *chosen;
	uint32_t *heads, *heads_before;
	uint32_t *clients_at_node; /* node * clients_per_node_max + connection -> client */
};

static inline struct state *state_of(const struct world *world)
{
	return (struct state *)(void *)world->block;
}

static inline struct node_state *node_of(const struct world *world, uint32_t node)
{
	return world->parts.nodes + node;
}

/* How long until it runs out; 0: it has, while its node is paused; NEVER_NS: it does not run. */
static inline uint64_t timer_after_ns(const struct world *world, const struct node_timer *timer)
{
	uint64_t now_ns = state_of(world)->now_ns;

	if (timer->due_ns == NEVER_NS)
		return NEVER_NS;
	return timer->due_ns > now_ns ? timer->due_ns - now_ns : 0;
}

static inline struct ring_state *ring_of(const struct world *world, uint32_t ring)
{
	return world->parts.rings + ring;
}

/* The members of a ring, ascending node indices. */
static inline uint32_t *ring_members(const struct world *world, uint32_t ring)
{
	return world->parts.members + (size_t)ring * world->node_count;
}

static inline bool ring_has_member(const struct world *world, uint32_t ring, uint32_t node)
{
	for (uint32_t i = 0; i < ring_of(world, ring)->member_count; i++)
		if (ring_members(world, ring)[i] == node)
			return true;
	return false;
}

static inline struct client_state *client_of(const struct world *world, uint32_t client)
{
	return world->parts.clients + client;
}

static inline struct vq *core_of(const struct world *world, uint32_t node)
{
	return (struct vq *)(void *)(world->parts.cores + node * world->core_size);
}

static inline struct vq_client *library_of(const struct world *world, uint32_t client)
{
	return (struct vq_client *)(void *)(world->parts.libraries + client * world->library_size);
}

static inline struct queue *queue_of(const struct world *world)
{
	return world->parts.queue;
}

static inline void *pool_at(const struct world *world, uint32_t reference)
{
	return world->parts.pool + (size_t)reference * 16u;
}

static inline struct message *message_at(const struct world *world, uint32_t reference)
{
	return pool_at(world, reference);
}

static inline struct note *note_at(const struct world *world, uint32_t reference)
{
	return pool_at(world, reference);
}

static inline bool is_out_of_totem(const struct node_state *state)
{
	return state->off_list != ON_LIST && state->off_list != UNLISTED;
}

static inline bool node_active(const struct world *world, uint32_t node)
{
	const struct node_state *state = node_of(world, node);

	return state->up && !state->paused && state->off_list != DROPPED;
}

/* ---- world.c: memory, events, choice, observers ---- */

/* Does the step touch single paths between nodes? */
bool is_about_links(const struct scenario *scenario, const struct step *step);
/* Applies links_step to the current step. */
void world_switch_links(struct world *world);
/* Has a step changed single paths so far? links_at also depends on later steps, which must not change what happens now. */
bool world_has_changed_links(const struct world *world);
void world_grow(struct world *world, uint32_t events, size_t pool_bytes);
/* Room for so many events and bytes in the pool. May move the block: hold no
 * pointer into it across this. Nothing else moves it. */
static inline void world_reserve(struct world *world, uint32_t events, size_t pool_bytes)
{
	const struct queue *queue = queue_of(world);
	const struct pool *pool = &state_of(world)->pool;

	if (queue->capacity - queue->count < events || (size_t)(pool->capacity - pool->used) * 16u < pool_bytes)
		world_grow(world, events, pool_bytes);
}
/* Zeroed. Room must have been reserved. */
uint32_t pool_take(struct world *world, size_t bytes);
void pool_free(struct world *world, uint32_t reference, size_t bytes);
void event_push(struct world *world, uint64_t time_ns, struct event event);
uint32_t world_ask(struct world *world, uint32_t n, enum choice_kind what);
/* 0 .. n-1 */
static inline uint32_t world_pick(struct world *world, uint32_t n, enum choice_kind what)
{
	if (n <= 1)
		return 0;
	if (world->draws_chance && (what == CHOOSE_JITTER || what == CHOOSE_LOSS))
		return (uint32_t)rng_below(&state_of(world)->streams[what], n);
	return world_ask(world, n, what);
}
/* One that only time brings: it does not keep the cluster from being at rest. */
bool event_is_timer(const struct world *world, struct event event);
/* state_hash.c: one that nothing comes of any more: its ring, its timer or its process is gone. */
bool event_is_stale(const struct world *world, struct event event);
bool world_at_rest(const struct world *world);
/* Room for what one call into a node's core, or one call of a client, can need. */
static inline void world_reserve_call(struct world *world)
{
	world_reserve(world, world->for_call.events, world->for_call.pool_bytes);
}
/* To real programs. */
void world_put(struct world *world, const struct outgoing *output);
/* Fill in time and step, then tell every observer. */
void observe(struct world *world, struct observation *observation);
void observe_node(struct world *world, enum observation_kind kind, uint32_t node, uint64_t number, const char *text);

/* ---- partitions.c ---- */
bool link_up(const struct world *world, uint32_t from, uint32_t to);
/* By a step of its own, whatever else keeps them apart. */
bool link_cut(const struct world *world, uint32_t from, uint32_t to);
struct network_way way_between_nodes(const struct world *world, uint32_t from, uint32_t to);
bool nodes_reach(const struct world *world, uint32_t node, uint32_t other);
/* As it is now. */
struct link link_now(const struct world *world, uint32_t from, uint32_t to);
uint64_t packet_delay_ns(struct world *world, uint32_t from, uint32_t to);
/* On any path, where what is lost is sent again so much later. */
uint64_t delay_ns(struct world *world, uint64_t latency_ns, uint32_t loss_ppm, uint64_t resend_ns);
void network_partition(struct world *world, const struct step *step);
void network_heal(struct world *world);
void network_link(struct world *world, const struct step *step);

/* How long after nodes met that also lost some a ring forms of them. */
static inline uint64_t meeting_ns(const struct totem_times *times)
{
	return (times->merge_ms + times->consensus_ms) * SCENARIO_MS;
}

/* ---- lossy.c, heartbeat.c, token.c: only in a lossy world ---- */
/* Where packets are lost, chance goes on to break rings: a step is over once the cluster has been at rest, or will not
 * be for long. */
bool lossy_has_settled(struct world *world);
void lossy_note_rest(struct world *world);
/* Something is done that the cluster has to settle after. */
void lossy_unsettle(struct world *world);
/* Has one of them given the path between them up? */
bool heartbeat_missing(const struct world *world, uint32_t node, uint32_t other);
/* A ring was formed. */
void token_begins(struct world *world, uint32_t ring);

/* ---- component.c ---- */
enum pace {
	PACE_NONE,
	PACE_CONSENSUS,
	PACE_CONSENSUS_AND_TOKEN,
	PACE_STALLED,      /* as PACE_CONSENSUS, with RING_UNSYNCED */
	PACE_SLIPPED,      /* the same, but each round takes twice as long */
	PACE_COMMITS_LOST, /* the same, or as long as it takes to lose two commit tokens first */
};
/* Who can make a ring with whom, into world->component, and world->pace of each component. */
void find_components(struct world *world);

/* ---- membership.c ---- */
/* Who is up, or who reaches whom, has changed. */
void membership_changed(struct world *world);
/* How long a ring lasts that totem breaks up again and again. */
uint64_t pace_ns(enum pace pace, struct totem_times times);
/* EVENT_FORM */
void membership_form(struct world *world);
/* Where it has halted. */
void membership_go_on(struct world *world);
/* EVENT_AGAIN */
void membership_again(struct world *world, uint32_t slot, uint32_t generation);

/* ---- ring.c ---- */
/* A slot for the first ring of a node that starts. */
void ring_open_first(struct world *world, uint32_t node);
/* All of `members` (ascending) move to a new ring, recovering from their old ones. Its slot. */
uint32_t ring_open(struct world *world, const uint32_t *members, uint32_t count);
/* They are told of it, and its sync begins. */
void ring_begin(struct world *world, uint32_t ring);
/* Both. */
void ring_install(struct world *world, const uint32_t *members, uint32_t count);
void ring_forget_node(struct world *world, uint32_t node);
/* All members are back: what was under way goes on. */
void ring_resume(struct world *world, uint32_t ring);
/* The token is back that was lost on its way. */
void ring_go_on(struct world *world, uint32_t ring);
/* Whom the token meets first when the turn to send comes to all members of a sync, by its place: the second of two,
 * the first of three, else the third from the end (recordings sync-order-*). */
static inline uint32_t ring_first_to_speak(uint32_t member_count)
{
	return (2 * member_count - 3) % member_count;
}
/* What its members have sent goes out as the token comes to them: to the node `first` and those after it, then to those before it. */
void ring_speak_from(struct world *world, uint32_t ring, uint32_t first);
/* A reload that `caller` asked for has taken members off their own nodelists: the token goes no farther than to them. */
void ring_lose_dropped(struct world *world, uint32_t ring, uint32_t caller);
/* Is a word of the node's own process groups still to go out? */
bool ring_awaits_group(const struct world *world, uint32_t node);
/* How far round its ring the node is from who sent last. */
uint32_t ring_place(const struct world *world, uint32_t node);
/* How long an idle ring keeps its token each time round. */
uint64_t ring_hold_ns(const struct world *world, uint32_t ring);
/* How long ago the token came to the members of a ring; 0: it goes round without a pause. */
uint64_t ring_token_age_ns(const struct world *world, uint32_t ring);
/* All are back before the token was given up. It is sent again once in a while only (corosync.conf(5),
 * token_retransmit): a cut that comes first goes on with the one before. */
void ring_await_token(struct world *world, uint32_t ring, const struct totem_times *times);
void ring_has_token(struct world *world, uint32_t ring);
/* The script has waited for the cluster to settle, which on real daemons includes the return of each token. */
void rings_settle(struct world *world);
/* Its members are not all there, and miss the token since it came last. */
void ring_lose_token(struct world *world, uint32_t ring);
void ring_send(struct world *world, uint32_t node, enum message_kind kind, const void *bytes, size_t size);
/* The node's sync is over: what it had sent before this ring goes out. */
void ring_synced(struct world *world, uint32_t node);
void ring_order(struct world *world, uint32_t ring, uint32_t generation);
/* One of EVENT_DELIVER and the like. */
void ring_deliver(struct world *world, const struct event *event);

/* ---- core_host.c: every call into a node's core ---- */
extern const struct vq_host core_host; /* but for its scratch */
/* Returns NULL, or why the core refuses the configuration. */
const char *core_start(struct world *world, uint32_t node, const struct vq_config *config);
/* VQ_ACCEPTED: the built-in core has no such refusal. */
enum vq_refusal core_refusal_named(const char *text);
void core_leave(struct world *world, uint32_t node);
void core_reload(struct world *world, uint32_t node, const struct vq_config *config);
void core_failed_reload(struct world *world, uint32_t node, bool was_parsed);
/* It first rereads `config`. */
void core_cancel_wait_for_all(struct world *world, uint32_t node, const struct vq_config *config);
void core_timer(struct world *world, uint32_t node, enum vq_timer timer);
void core_ring(struct world *world, uint32_t node, struct vq_ring_id id, const uint32_t *ids, uint32_t count);
void core_turn(struct world *world, uint32_t node);
void core_activate(struct world *world, uint32_t node);
/* False: no core sends such bytes. */
bool core_deliver(struct world *world, uint32_t node, const struct message *message);
void core_open(struct world *world, uint32_t node, uint32_t connection);
void core_close(struct world *world, uint32_t node, uint32_t connection);
int core_request(struct world *world, uint32_t node, uint32_t connection, const struct vq_request *request,
		 struct vq_reply *reply);

/* ---- daemon.c ---- */
/* Is it up, unpaused, and not about to abort? */
bool daemon_runs(const struct world *world, uint32_t node);
void daemon_start(struct world *world, uint32_t node);
void daemon_stop(struct world *world, uint32_t node, bool wipe);
/* A program has asked for it: none is waited for. */
void daemon_stop_now(struct world *world, uint32_t node);
/* Corosync does not start beside one that still ends: whoever starts it, waits. */
bool daemon_still_stops(const struct world *world, uint32_t node);
void daemon_left(struct world *world, uint32_t node, uint32_t boots);
void daemon_timer_start(struct world *world, uint32_t node, enum vq_timer timer, uint32_t delay_ms);
void daemon_timer_cancel(struct world *world, uint32_t node, enum vq_timer timer);
/* Its part of the sync is done: the barrier goes out. */
void daemon_synced(struct world *world, uint32_t node);
/* An assertion of its core fails. */
void daemon_abort(struct world *world, uint32_t node);
void daemon_aborted(struct world *world, uint32_t node, uint32_t boots);
/* A real one, as it was told to or by itself; words: why. */
void daemon_ended(struct world *world, uint32_t node, const char *words);
/* A power loss, or the end of the process alone. */
void daemon_crash(struct world *world, uint32_t node, const struct step *step);
void daemon_pause(struct world *world, uint32_t node);
void daemon_resume(struct world *world, uint32_t node);
void daemon_inject(struct world *world, uint32_t node, const struct injected *injected);
void daemon_timer(struct world *world, uint32_t node, enum vq_timer timer, uint32_t generation);
void daemon_ring(struct world *world, uint32_t node, struct vq_ring_id id, const uint32_t *ids, uint32_t count);
void daemon_turn(struct world *world, uint32_t node, uint32_t generation);
void daemon_deliver(struct world *world, uint32_t node, const struct message *message);
void daemon_release(struct world *world, uint32_t node, uint32_t generation);
int daemon_request(struct world *world, uint32_t node, uint32_t connection, const struct vq_request *request,
		   struct vq_reply *reply);

/* ---- daemon_file.c ---- */
const struct vq_config *daemon_config(const struct world *world, uint32_t node);
/* Totem's, as the node's daemon read its file last. */
struct totem_times daemon_times(const struct world *world, uint32_t node);
/* The largest sum of a node's token and consensus timeouts. */
uint64_t longest_change_ms(const struct world *world);
/* Are they the same at all nodes that are up? */
bool daemons_agree_on_times(const struct world *world);
/* Is `other` on the nodelist that the node's daemon has read? */
bool daemon_lists(const struct world *world, uint32_t node, uint32_t other);
/* Have all active nodes read the same one? */
bool daemons_agree_on_nodelist(const struct world *world);
void daemon_tell_config(struct world *world, enum observation_kind kind, uint32_t node,
			const struct vq_config *config);
/* Why corosync does not take a file, in its own words; NULL: it does. votequorum is asked later. */
const char *daemon_refusal(const struct corosync_conf *conf, char words[CONF_WORDS_MAX]);
/* A reload on one node, of which its quorum device hears too. file: see conf_files.h */
void node_reload(struct world *world, uint32_t node, uint32_t file);
/* Does it list other running nodes than it did with that file? */
bool daemon_lists_other_peers(const struct world *world, uint32_t node, uint32_t file);
/* The part of the simulated daemon. */
void daemon_reload(struct world *world, uint32_t node, uint32_t reload);
/* EVENT_DROP */
void daemon_dropped(struct world *world, uint32_t node, uint32_t boots);
void daemon_cancel_wait_for_all(struct world *world, uint32_t node);

/* ---- application.c ---- */
void application_step(struct world *world, uint32_t step);
/* The errno that a client library turns into this error of a `fault` step. */
int fault_errno(int error);
void application_wake(struct world *world, uint32_t client, uint32_t generation);
void application_notify(struct world *world, uint32_t node, uint32_t connection,
			const struct vq_notification *notification);
void application_answer(struct world *world, uint32_t node, uint32_t connection, const struct vq_reply *reply);
/* The node's daemon is gone, or answers (again). */
void applications_daemon_gone(struct world *world, uint32_t node);
void applications_daemon_back(struct world *world, uint32_t node);
uint32_t application_at(const struct world *world, uint32_t node, uint32_t connection);

/* A call that a process makes by itself. VQ_PENDING: it has no answer yet; again: ask for that. */
int application_call(struct world *world, uint32_t client, const struct step *step, bool again);
/* It reads what is there. */
void application_read(struct world *world, uint32_t client);
/* A process that dies: its connection closes, what it was told is lost. */
void application_die(struct world *world, uint32_t client);
void application_rouse(struct world *world, uint32_t client);

/* ---- script.c ---- */
bool script_advance(struct world *world);
/* Asked before every event. */
static inline bool script_sleeps(const struct world *world)
{
	const struct state *state = state_of(world);

	return state->now_ns < world->sleep.until_ns && state->stuck == STUCK_NOT &&
	       !(world->sleep.rest_ends_it && queue_of(world)->count == state->timers_queued);
}
/* What the step of this index does, or a part of that. */
void script_act(struct world *world, uint32_t index, const struct step *step);
/* Has the cluster done all that came of the steps so far? */
bool script_has_settled(struct world *world);
void script_wait_until(struct world *world, uint64_t time_ns);
/* Is a `start`, `restart`, `wait` or `for` still in progress? */
bool script_is_busy(const struct world *world);
/* For simulated daemons: warns where a real cluster may behave differently after this step. */
void script_warn_of_limits(struct world *world, uint32_t index);
/* For a step about the node that has a resource: none has. */
void script_found_nobody(struct world *world);

/* ---- program_runs.c ---- */
/* When the first of the commands of `run` steps that still run reaches its time limit; NEVER_NS: none runs. */
uint64_t commands_limit_ns(const struct world *world);
bool command_is_running(const struct world *world, uint32_t program);

/* ---- temporary_faults.c ---- */
/* For a step with `for`. True: its time is over, and it has just been undone. */
bool temporary_fault_undo(struct world *world, const struct step *step);

/* ---- restart.c ---- */
/* True: a machine has gone down or come up. */
bool restart_next(struct world *world, const struct step *step);
bool restart_has_node(const struct world *world, uint32_t node);
bool restart_is_done(const struct world *world, const struct step *step);

#endif
