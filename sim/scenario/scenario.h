/*
 * A scenario as the world and the judge see it: read, checked, matrix expanded,
 * names resolved. Plain data; nothing here runs anything.
 *
 * A node is meant by its index into nodes[] (ascending nodeid), a client by its
 * index into clients[]; fields called nodeid hold the id itself. Everything a
 * scenario points to lives as long as its scenario_set.
 */
#ifndef SIM_SCENARIO_SCENARIO_H
#define SIM_SCENARIO_SCENARIO_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/votequorum.h"
#include "sim/conf/totem.h"
#include "sim/scenario/machine_faults.h"
#include "sim/scenario/properties.h"
#include "sim/scenario/workload.h"

#define SCENARIO_MS 1000000ull /* a millisecond in ns */

struct index_list {
	uint32_t count;
	uint32_t *index;
};

static inline bool index_list_has(const struct index_list *list, uint32_t index)
{
	for (uint32_t i = 0; i < list->count; i++)
		if (list->index[i] == index)
			return true;
	return false;
}

struct node_overrides { /* how one node differs from the others */
	struct position at;
	const char *authkey;      /* a label: nodes with the same one share a key; NULL: the cluster's key */
	const char *cluster_name; /* NULL: the cluster's */
	bool has_config_version;
	uint32_t config_version; /* of its first file */
};

struct scenario_node {
	uint32_t nodeid;
	const struct vq_config *config;   /* at first start; may be shared between nodes */
	const struct conf_device *device; /* what corosync-qdevice reads beside it; NULL: scenario_device() */
	const char *name;                 /* corosync.conf's name, else ring0_addr; NULL: none is known */
	const char *called;    /* its name, where that means no other node; NULL: people know its id alone */
	struct position later; /* the reload that first lists it: down until then; line 0: there from the start */
	uint32_t stored_expected_votes; /* tracked, on its disk from the start; 0: nothing is */
	uint32_t
		island; /* it hears only nodes of the same island, whatever the network does; 0: the cluster proper */
	const struct node_overrides *overrides; /* NULL: none */
};

enum verb {
	VERB_NONE, /* a step of expect only */
	VERB_START,
	VERB_STOP,
	VERB_CRASH,
	VERB_PAUSE,
	VERB_RESUME,
	VERB_PARTITION,
	VERB_HEAL,
	VERB_LINK,
	VERB_RELOAD,
	VERB_CANCEL_WAIT_FOR_ALL,
	VERB_WAIT,
	VERB_FAULT,
	/* library functions, in the order of enum client_call */
	VERB_INITIALIZE,
	VERB_FINALIZE,
	VERB_DISPATCH,
	VERB_FD_GET,
	VERB_CONTEXT_GET,
	VERB_CONTEXT_SET,
	VERB_GETINFO,
	VERB_SETEXPECTED,
	VERB_SETVOTES,
	VERB_TRACKSTART,
	VERB_TRACKSTOP,
	VERB_QDEVICE_REGISTER,
	VERB_QDEVICE_UNREGISTER,
	VERB_QDEVICE_UPDATE,
	VERB_QDEVICE_POLL,
	VERB_QDEVICE_MASTER_WINS,
	VERB_SET_EXTRA_INFO,
	VERB_GET_EXTRA_INFO,
	VERB_GETQUORATE, /* libquorum's; the last call */
	VERB_KILL,       /* the client process dies without a word: kill: {node, client} */
	VERB_INJECT,     /* a node multicasts what no votequorum sends */
	VERB_IPC,        /* a raw request to cmap, cfg or cpg */
	/* corosync-qdevice at a node */
	VERB_QDEVICE_START,
	VERB_QDEVICE_STOP,
	VERB_QDEVICE_KILL,
	VERB_QDEVICE_PAUSE,
	VERB_QDEVICE_RESUME,
	VERB_HEURISTICS,
	/* real programs */
	VERB_RUN,
	VERB_SIGNAL,
	VERB_RESTART,
	VERB_DISK,
	VERB_CLOCK,
	VERB_FAIL,   /* in files only: read as the command that does it */
	VERB_FREEZE, /* in files only: read as VERB_PAUSE with `freezes` */
	VERB_COUNT
};
/* "start", "qdevice_poll", ... ; "expect" for VERB_NONE */
const char *verb_name(enum verb verb);
static inline bool verb_is_call(enum verb verb)
{
	return verb >= VERB_INITIALIZE && verb <= VERB_GETQUORATE;
}

/* Has this call on one node effects on the others? */
static inline bool verb_affects_other_nodes(enum verb verb)
{
	return verb == VERB_SETEXPECTED || verb == VERB_SETVOTES ||
	       (verb >= VERB_QDEVICE_REGISTER && verb <= VERB_SET_EXTRA_INFO);
}

static inline bool verb_is_of_extra_info(enum verb verb)
{
	return verb == VERB_SET_EXTRA_INFO || verb == VERB_GET_EXTRA_INFO;
}

/* What a client links, and asks. Only real programs link the last three. */
enum client_library {
	LIBRARY_VOTEQUORUM,
	LIBRARY_QUORUM,
	LIBRARY_CMAP,
	LIBRARY_CFG,
	LIBRARY_CPG,
	PROGRAM_LIBRARY_COUNT
};
const char *client_library_name(enum client_library library);
/* Has it this function? */
bool library_has(enum client_library library, enum verb call);

#define CLIENT_ALL_CALLBACKS (1u << VQ_NODELIST | 1u << VQ_QUORUM | 1u << VQ_EXPECTED_VOTES) /* of 3.1.7 */

struct scenario_client {
	const char *name;
	uint32_t node;
	enum client_library library;
	uint32_t model;         /* of libquorum: 0 or 1 */
	bool qdevice;           /* corosync-qdevice: it calls by itself, and no step does */
	bool real;              /* stands for a connection of a real program */
	bool is_program;        /* stands for all connections of a program: see program_clients.h */
	bool manual;            /* dispatches only when a step says so */
	bool awaits_first_call; /* only `fault` steps have named it, so its first call may still set its options */
	uint32_t callbacks;     /* bit 1u << enum vq_notification_kind; default: scenario_callbacks() */
	uint64_t slow_ns;       /* waits this long before each wake-up's dispatch; 0: at once */
	/* called from inside each nodelist and quorum callback: VERB_NONE, VERB_GETINFO (of the node itself),
	 * VERB_QDEVICE_POLL (name of the last register, ring of the last nodelist), VERB_FINALIZE, VERB_TRACKSTOP */
	enum verb in_callback;
};

/*
 * Everything that a scenario can check: KEY(id, name, storage, span, about, compares, within, race) for the keys of
 * `expect`, PROPERTY(name, count, scope, field, names_program) for those at the top level. Zero in `field` removes a
 * property; `names_program` says whether its entry i is about `program`. expect_keys.h explains the traits. The storage is
 * in struct expectation: a LIST, the list SHARED by the keys about callbacks, or ONE item with a uint32_t as its flag.
 */
/* clang-format off */
#define SCENARIO_CHECKS(KEY, PROPERTY) \
	KEY(QUORATE, quorate, LIST(quorate_count, quorate), MOMENT, NODE, QUORUM, WAITS, AT_END) \
	KEY(MEMBERS, members, LIST(members_count, members), MOMENT, NODE, IDS, WAITS, AT_END) \
	KEY(INFO, info, LIST(info_count, info), MOMENT, NODE, IDS, WAITS, AT_END) \
	KEY(CALLBACKS, callbacks, SHARED(callbacks_count, callbacks), EVENTS, CLIENT, IDS, WAITS, DURING) \
	KEY(CALLBACKS_INCLUDE, callbacks_include, SHARED(callbacks_count, callbacks), EVENTS, CLIENT, IDS, WAITS, DURING) \
	KEY(CALLBACKS_EXCLUDE, callbacks_exclude, SHARED(callbacks_count, callbacks), EVENTS, CLIENT, IDS, IGNORES, DURING) \
	KEY(CALLBACKS_LAST, callbacks_last, SHARED(callbacks_count, callbacks), END, CLIENT, IDS, WAITS, AT_END) \
	KEY(REPLY, reply, ONE(reply.at.line, reply), EVENTS, CALL, IDS, WAITS, NEVER) \
	KEY(REFUSED, refused, LIST(refused_count, refused), EVENTS, DAEMON, OTHER, WAITS, NEVER) \
	KEY(LOG, log, LIST(log_count, logs), EVENTS, DAEMON, OTHER, WAITS, DURING) \
	KEY(OUTPUT, output, LIST(output_count, outputs), EVENTS, PROGRAM, OTHER, WAITS, VIA_PROGRAM) \
	KEY(OUTPUT_EXCLUDE, output_exclude, LIST(output_exclude_count, output_excludes), EVENTS, PROGRAM, OTHER, IGNORES, VIA_PROGRAM) \
	KEY(EXIT, exit, LIST(exit_count, exits), END, PROGRAM, OTHER, WAITS, VIA_PROGRAM) \
	KEY(DELAYED, delayed, LIST(delayed_count, delayed), END, PROGRAM, OTHER, WAITS, VIA_PROGRAM) \
	KEY(RESOURCES, resources, LIST(resource_count, resources), MOMENT, RESOURCE, OTHER, WAITS, AT_END) \
	KEY(NEVER_TWICE, never_twice, LIST(never_twice_count, never_twice), THROUGHOUT, RESOURCE, OTHER, IGNORES, AT_END) \
	KEY(NEVER_STALE, never_stale, LIST(never_stale_count, never_stale), THROUGHOUT, RESOURCE, OTHER, IGNORES, AT_END) \
	KEY(AWAY, away, LIST(away_count, away), EVENTS, RESOURCE, OTHER, IGNORES, AT_END) \
	KEY(FENCED, fenced, ONE(fenced.at.line, fenced), EVENTS, CLUSTER, IDS, WAITS, DURING) \
	KEY(SPLIT_BRAIN, split_brain, ONE(has_split_brain, split_brain_at), MOMENT, CLUSTER, QUORUM, WAITS, AT_END) \
	PROPERTY(exclusive, scenario->role_count, EACH_RUN, role_count, role_has_program(&scenario->roles[i], program)) \
	PROPERTY(needs_quorum, scenario->quorum_need_count, EACH_RUN, quorum_need_count, \
		 role_has_program(&scenario->quorum_needs[i].role, program)) \
	PROPERTY(requests, scenario->requests != NULL, EACH_RUN, requests, \
		 range_has_program(scenario->requests->programs, program)) \
	PROPERTY(agree, scenario->agreement_count, EACH_RUN, agreement_count, \
		 range_has_program(scenario->agreements[i].programs, program)) \
	PROPERTY(progress, scenario->progress != NULL, EACH_RUN, progress, \
		 patterns_have_program(scenario->progress->lines, scenario->progress->count, program)) \
	PROPERTY(never, scenario->never_count, EACH_RUN, never_count, range_has_program(scenario->never[i].programs, program)) \
	PROPERTY(sometimes, scenario_sometimes(scenario) ? scenario_sometimes(scenario)->count : 0, SOME_RUN, step_count, \
		 range_has_program(scenario_sometimes(scenario)->conditions[i].line.programs, program))
/* clang-format on */
#define SKIP_ROW(...)
#define EXPECT_KEY_ID(id, ...) EXPECT_##id,
enum expect_key { SCENARIO_CHECKS(EXPECT_KEY_ID, SKIP_ROW) EXPECT_KEY_COUNT };
enum property_scope { SCOPE_EACH_RUN = 1, SCOPE_SOME_RUN = 2, SCOPE_ANY = 3 };

/* what a pattern compares */
enum pattern_field {
	PATTERN_CONTEXT = 1 << 0,
	PATTERN_RING_NODEID = 1 << 1,
	PATTERN_RING_SEQ = 1 << 2,
	PATTERN_MEMBERS = 1 << 3,
	PATTERN_QUORATE = 1 << 4,
	PATTERN_NODES = 1 << 5,         /* as a set */
	PATTERN_NODES_ORDERED = 1 << 6, /* as a list, in delivered order */
	PATTERN_EXPECTED_VOTES = 1 << 7,
	PATTERN_JOINED = 1 << 8, /* of libquorum's nodelist */
	PATTERN_LEFT = 1 << 9,
	PATTERN_EXTRA_NODE = 1 << 10,
	PATTERN_EXTRA_BYTES = 1 << 11,
};

const char *callback_name(uint32_t kind);

struct callback_pattern {
	struct position at;
	uint32_t kind; /* enum vq_notification_kind */
	uint32_t given;
	uint64_t context;
	struct vq_ring_id ring;
	uint32_t quorate;
	uint32_t expected_votes;
	uint32_t count;                 /* of members or nodes */
	const struct vq_entry *entries; /* nodeids (and states) */
	uint32_t joined_count, left_count;
	const uint32_t *joined, *left; /* nodeids, ascending */
	struct vq_extra_info extra;
};

struct callbacks_expected {
	struct position at;
	uint32_t client;
	enum expect_key key;
	uint32_t count;
	const struct callback_pattern *patterns;
	bool is_exception; /* written as `app@3` beside `app` */
};

/* bit numbers of info_pattern.given, in the order of struct vq_info */
enum info_field {
	INFO_NODE_ID,
	INFO_NODE_STATE,
	INFO_NODE_VOTES,
	INFO_NODE_EXPECTED_VOTES,
	INFO_HIGHEST_EXPECTED,
	INFO_TOTAL_VOTES,
	INFO_QUORUM,
	INFO_FLAGS,
	INFO_QDEVICE_VOTES,
	INFO_QDEVICE_NAME,
	INFO_FIELD_COUNT
};
const char *info_field_name(enum info_field field);
/* The name of one of getinfo's flags, without its prefix; NULL: there is none of that value. */
const char *info_flag_name(uint32_t flag);
/* Of every field but the name; 0 for that. */
uint32_t info_field_number(const struct vq_info *info, enum info_field field);

enum node_scope {
	NODE_NAMED,
	NODE_OF_ALL,    /* in the top-level `always`: it applies while the steps have the node running */
	NODE_OF_OTHERS, /* the same anywhere, but not while a `restart` is restarting it */
};

struct info_pattern {
	struct position at;
	uint32_t node; /* where getinfo is asked */
	enum node_scope scope;
	uint32_t of; /* nodeid asked for; 0: the node itself */
	uint32_t given;
	struct vq_info info;
};

struct node_truth { /* quorate, members by node */
	struct position at;
	uint32_t node;
	enum node_scope scope;
	bool quorate;
	uint32_t count;
	const uint32_t *members; /* nodeids, ascending */
};

struct reply_pattern {
	struct position at; /* line 0: none */
	int error;          /* 0: not compared */
	bool has_c_name;    /* the error is written as in C: CS_OK */
	bool has_context;   /* context_get */
	uint64_t context;
	bool has_dispatched; /* dispatch: how many callbacks it made */
	uint32_t dispatched;
	bool has_quorate; /* getquorate */
	bool quorate;
	struct info_pattern info;   /* getinfo */
	struct vq_extra_info extra; /* get_extra_info; bytes NULL: not compared */
};

struct refused_pattern {
	struct position at;
	uint32_t node;
	const char *message; /* a part of the daemon's message */
};

#define LOG_LINES_MAX 7u /* of a node in one step */

struct log_pattern { /* what a daemon logged since the step began: exactly these lines, in this order */
	struct position at;
	uint32_t node;
	uint32_t count;
	const char *const *lines; /* of each a part */
};

struct output_pattern { /* lines of a program since the step began, others may stand between */
	struct position at;
	uint32_t program;
	uint32_t count;
	const char *const *lines; /* of each a part; blanks count as one */
};

#define STATUS_ANY 256u     /* `exit: any`: it has ended */
#define STATUS_RUNNING 257u /* `exit: running`: it has not */

struct delayed_pattern {
	struct position at;
	uint32_t program;
};

struct exit_pattern {
	struct position at;
	uint32_t program;
	uint32_t status; /* or one of the two above */
};

struct resource_pattern {
	struct position at;
	const char *name;
	struct index_list nodes; /* that it runs on */
	uint32_t most;           /* never_twice: nodes that may have it at once; 0: as many as the CIB allows */
};

struct away_pattern { /* how long nobody is served at a stretch, since the step began */
	struct position at;
	const char *name; /* NULL: each resource */
	uint64_t max_ns;
};

struct fenced_pattern {     /* exactly these nodes, since the step began */
	struct position at; /* line 0: none */
	struct index_list nodes;
};

struct expectation {
	struct position at; /* line 0: the step has none */
	uint32_t quorate_count;
	const struct node_truth *quorate;
	uint32_t members_count;
	const struct node_truth *members;
	uint32_t info_count;
	const struct info_pattern *info;
	uint32_t callbacks_count;
	const struct callbacks_expected *callbacks;
	uint32_t refused_count;
	const struct refused_pattern *refused;
	uint32_t log_count;
	const struct log_pattern *logs;
	uint32_t output_count;
	const struct output_pattern *outputs;
	uint32_t output_exclude_count;
	const struct output_pattern *output_excludes; /* no line has any of these parts */
	uint32_t exit_count;
	const struct exit_pattern *exits;
	uint32_t delayed_count;
	const struct delayed_pattern *delayed;
	uint32_t resource_count;
	const struct resource_pattern *resources;
	uint32_t never_twice_count;
	const struct resource_pattern *never_twice; /* on one node at most, at every moment of the step */
	uint32_t never_stale_count;
	const struct resource_pattern *never_stale; /* promoted with the newest data alone, at every moment of it */
	uint32_t away_count;
	const struct away_pattern *away;
	struct fenced_pattern fenced;
	struct reply_pattern reply;
	uint32_t has_split_brain;
	bool split_brain;
	struct position split_brain_at;
	const struct expectation *always; /* only quorate, members, info, split_brain and resources; NULL: none */
	struct position within_at;        /* line 0: no `within` */
	uint64_t within_ns;
	bool has_empty_values; /* for --update: they are placeholders here, and the step cannot pass */
};

struct injected;

enum ipc_action { IPC_OPEN, IPC_SEND, IPC_CLOSE };

struct ipc_step {
	enum ipc_action action;
	uint32_t connection;
	uint32_t service; /* IPC_OPEN: enum corosync_service */
	uint32_t size;    /* IPC_SEND */
	const unsigned char *request;
};

/* "cmap", "cfg" or "cpg" */
const char *ipc_service_name(uint32_t service);

#define SERVER_INDEX (UINT32_MAX - 1) /* of the quorum devices' server, where a node's could stand */

enum refused_reload { /* a file that corosync refuses while it runs */
		      RELOAD_TAKEN,
		      RELOAD_REFUSED_PARSE, /* by its parser: a typo */
		      RELOAD_REFUSED_TOTEM, /* by totem, after the parser has taken it: one of its times is out of range */
};

/* "parse", "totem"; NULL for RELOAD_TAKEN */
const char *refused_reload_name(enum refused_reload refused);

struct round;

struct repeated {                  /* a step `repeat`: each of its rounds has steps of its own in the scenario */
	const struct round *outer; /* that it stands in; NULL: none */
	const char *name;          /* NULL: none */
	struct position at;
	uint32_t times;
	uint32_t position; /* in its list, from 1 on */
};

struct round {
	const struct repeated *of;
	uint32_t number; /* from 1 on */
};

/* How a real daemon is stopped. */
enum stop_method {
	STOP_SIGNAL,
	STOP_SHUTDOWN, /* corosync-cfgtool -H */
	STOP_FORCE,    /* with --force */
	STOP_SYSTEMD,  /* that, and SIGTERM as soon as it returns */
	STOP_METHOD_COUNT
};

extern const char *const stop_method_names[STOP_METHOD_COUNT];

struct step {
	enum verb verb;
	struct position at;
	uint32_t position;             /* in its list, from 1 on: see scenario.numbered_steps */
	const char *name;              /* NULL: none */
	const char *spelling;          /* of its verb in the file; NULL: unknown */
	const struct round *round;     /* that it happens in; NULL: none */
	const struct repeated *closes; /* it does nothing, and has what is expected after this repeat; NULL: none */
	bool settle;                   /* wait until the cluster has settled before the step begins */
	bool during;                   /* it does not wait for a long step before it to complete */
	bool is_in_group;              /* of concurrent steps: see concurrent_steps.h */
	bool extends_period;           /* of the `expect` that has moved to the end of that group */
	bool is_injected;              /* by a search */
	bool spans_injected;           /* its `output` also gets the lines of the injected steps before it */
	bool has_at, has_after;
	uint64_t at_ns;    /* since the start of the run */
	uint64_t after_ns; /* since the begin of the step before */
	uint64_t for_ns;   /* pause, partition: undone after this time; 0: it stays */

	struct index_list nodes; /* start, stop, crash, restart, pause, resume, cancel_wait_for_all, reload (on) */
	const struct located *located; /* the node meant is the one that has a resource; NULL: nodes says which */
	bool together;                 /* start */
	bool wipe;                     /* stop, crash: what is on disk is lost */
	uint32_t packet;               /* crash: after so many that its daemon has sent; 0: at once */
	bool from_new_ring;            /* crash: `packet` counts from its next ring, not from the step's start */
	bool process;                  /* crash: written kill: the process dies, its machine lives */
	bool has_killer;               /* kill: by corosync-cfgtool -k on the node `killer` */
	uint32_t killer;
	uint32_t file_links;  /* reload: the new file has only the first so many; 0: all */
	enum stop_method via; /* stop */
	bool freezes;         /* pause: written freeze: the whole machine stands still */
	bool disables;        /* qdevice_stop: it does not start with its node any more */
	bool has_down;        /* restart: each node is down for down_ns, else until the others have settled */
	uint64_t down_ns;
	bool server;              /* it is about the quorum devices' server, too, or about that alone */
	struct index_list fails;  /* heuristics: those of nodes whose commands fail from now on */
	const uint64_t *takes_ns; /* by place in nodes: how long they take from now on; NULL: no time */

	/* partition: groups cover every node; one that is in two reaches both. link: paths from each node of a group to
	 * each of the groups behind it; none: from link_from to link_to */
	uint32_t group_count;
	const struct index_list *groups;
	uint32_t server_group;     /* when it is about the server */
	const bool *server_groups; /* by group, when the server is in several; NULL: it is in that one */

	uint32_t link_from, link_to; /* link: node indices, or SERVER_INDEX */
	bool both_ways;              /* link: between groups, the way back, too */
	bool link_has_loss, link_has_latency, link_has_up;
	uint32_t link_loss_ppm;
	uint64_t link_latency_ns;
	bool link_up;
	bool link_has_mtu, link_has_number;
	uint32_t link_mtu;    /* larger IP packets are dropped; 0: none is */
	uint32_t link_number; /* the one link of each path that changes */

	/* reload: the new file of each node, by node index (all nodes); nodes says who reloads. scenario_conf() has it whole */
	const struct vq_config *const *configs;
	const struct conf_device *const *devices; /* of these files, by node; NULL: as at the start */
	const struct totem *totem;                /* of these files; NULL: as at the start */
	enum refused_reload refused;              /* then the old files are back at once: nobody starts with these */

	uint64_t wait_ns;

	uint32_t client;            /* library calls, fault, kill */
	struct vq_request request;  /* library calls that reach the daemon; ring: see ring_stale */
	bool ring_stale;            /* qdevice_poll: the ring before the current one */
	bool ring_given;            /* qdevice_poll: request.ring is to be used as it is */
	uint32_t dispatch_type;     /* dispatch: VQ_DISPATCH_* or any other number */
	uint64_t context;           /* context_set */
	struct vq_extra_info extra; /* set_extra_info */

	enum verb fault_call;   /* fault: the library function that meets it; VERB_NONE: any */
	int fault_error;        /* enum vq_error */
	uint32_t fault_repeats; /* `times` - 1 */
	bool fault_is_shared;   /* it names no client, so it also applies to client2, client3 and so on */
	/* fault, for real programs (program_faults.h) */
	struct program_range fault_programs; /* count 0: it names a node */
	bool fault_has_library;              /* false: libvotequorum and libquorum; for a delay, any */
	enum client_library fault_library;
	const char *fault_function; /* one of request_functions, instead of fault_call; or NULL */
	uint32_t fault_nth;         /* the first matching call that fails, from 1; 0: not given */
	uint64_t fault_for_ns;      /* instead of `times`; 0: not given */
	uint64_t fault_delay_ns;    /* instead of an error; 0: not given */

	const struct ipc_step *ipc; /* on the node that nodes names */

	const struct injected *injected; /* inject: by the node that nodes names */

	uint32_t program;        /* run, signal: whose index */
	uint32_t more_instances; /* of that program, which the step is also about */
	int signal;
	const char *input; /* run: the command's standard input; NULL: none */

	const struct expectation *deferred; /* its `expect`, while the group after it may still grow; else NULL */

	enum unsynced unsynced; /* crash */
	struct disk_fault disk;
	struct clock_fault clock;

	struct expectation expect;
	/* The top-level `always`, kept in the first step: it holds from the end of that step on. A search that
	 * replaces the steps takes it over, or refuses it. NULL: none. */
	const struct expectation *always_after;
	const struct sometimes *sometimes; /* the top-level key, kept there too; NULL: none */
};

/* Of a `run` or `signal` step; none for any other. */
static inline struct program_range step_programs(const struct step *step)
{
	return (struct program_range){
		step->program, step->verb == VERB_RUN || step->verb == VERB_SIGNAL ? 1 + step->more_instances : 0};
}

/* Is the server in this group of a partition? */
static inline bool group_has_server(const struct step *step, uint32_t group)
{
	return step->server && (step->server_groups ? step->server_groups[group] : step->server_group == group);
}

/* Is the node in no part of the partition that has the server? */
static inline bool is_cut_from_server(const struct step *step, uint32_t node)
{
	for (uint32_t group = 0; group < step->group_count; group++)
		if (group_has_server(step, group) && index_list_has(&step->groups[group], node))
			return false;
	return true;
}

typedef void link_way(void *context, uint32_t from, uint32_t to);
/* Each direction that a step `link` is about. */
void link_each_way(const struct step *step, link_way *way, void *context);
bool link_has_way(const struct step *step, uint32_t from, uint32_t to);

/* Is it a `link` step that delays the packets that a node sends to itself? */
static inline bool link_is_to_self(const struct step *step)
{
	return step->verb == VERB_LINK && !step->group_count && step->link_from == step->link_to;
}
/* Is it a `link` step whose effect depends on single packets, which the simulator does not have? */
static inline bool link_needs_real_daemons(const struct step *step)
{
	return link_is_to_self(step) || step->link_has_mtu || (step->link_has_number && step->link_has_loss);
}

/* Is some node in two groups of a partition? */
static inline bool groups_overlap(const struct step *step, uint32_t node_count)
{
	uint32_t places = 0;

	for (uint32_t i = 0; i < step->group_count; i++)
		places += step->groups[i].count;
	return places > node_count;
}

/* "TERM"; NULL: no step sends it. */
const char *signal_name(int number);
/* As it is written: a crash of the process alone is called kill. */
const char *step_verb_name(const struct step *step);
/* For messages: the same in the file's own spelling, such as isolate. */
const char *step_label(const struct step *step);

/* The corosync.conf of a node, as far as it counts here. */
struct corosync_conf {
	const struct vq_config *config;   /* votequorum's keys, and the nodelist */
	const struct conf_device *device; /* corosync-qdevice's; NULL: there are none */
	const struct totem *totem;
	const char *
		refusal; /* why corosync takes no such file, in its own words; NULL: it does, but for totem's times */
};

struct network {
	uint64_t latency_ns; /* one way; default 100 us */
	uint64_t jitter_ns;  /* added, drawn evenly from 0 .. jitter; default 0 */
	uint32_t loss_ppm;   /* of each packet; default 0 */
};

#define INJECTED_MORE_MAX 64u

struct injected { /* what no votequorum sends */
	struct vq_message message;
	const char *more; /* behind the message, without a NUL; NULL: nothing */
	uint32_t cut;     /* bytes taken off the end */
	uint32_t size;
	unsigned char bytes[VQ_MESSAGE_MAX + INJECTED_MORE_MAX];
};

struct finding { /* a defect of the real thing that the scenario shows */
	struct position at;
	const char *rule; /* its id, which only the judge knows */
};

#define CHOICE_ALL UINT32_MAX

struct choice_made {     /* a free choice that does not fall to the lowest */
	uint32_t kind;   /* enum choice_kind, neither jitter nor loss */
	uint32_t number; /* which question of that kind, from 0; CHOICE_ALL: those that are not named */
	uint32_t picked; /* the highest there is when there are fewer */
};

enum daemon_feature { /* of a build of corosync */
		      DAEMON_WITHOUT_UDPU = 1,
		      DAEMON_ENFORCES_ENCRYPTION = 2,
		      DAEMON_HAS_QNETD = 4, /* corosync-qdevice and corosync-qnetd are installed */
};

struct generated_scenario { /* by a command that runs it at once */
	const char *text;
	const char *command; /* that writes its file; NULL: this one does */
	size_t only_at;      /* where that lacks the option --only, with its leading space */
};

enum boot_order { /* of boot programs and their node's join */
		  BOOT_ORDER_CHOSEN,
		  BOOT_ORDER_EARLY,
		  BOOT_ORDER_LATE
};

struct scenario {
	const char *path;                           /* as given on the command line */
	const struct generated_scenario *generated; /* NULL: it was read from that file */
	uint32_t base_count;
	const char *const *bases;   /* the paths of the files that it extends, by position_file() - 1 */
	struct position extends_at; /* line 0: it has no base */
	struct text_list inherited; /* a tag for each property from a base: see scenario_inherits() */
	const char *name;
	const char *description;
	const char *variant; /* "two_node=1 nodes=3": this run's matrix values; "" without a matrix */
	struct position at;
	uint32_t tag_count;
	const char *const *tags;
	uint32_t finding_count;
	const struct finding *findings;
	const char *simulated_only; /* why it does not apply to real daemons; NULL: it does */
	struct position simulated_only_at;
	uint32_t capacity; /* nodes it may have; default 384, corosync's own limit */
	uint32_t node_count;
	const struct scenario_node *nodes;
	/* The corosync.conf that it was read from (conf.h): its lines, its remarks, why corosync refuses it; NULL: none. */
	const struct conf *conf;
	/* What in its corosync.conf is likely not meant, in words; of scenario_read_conf_for() only. */
	uint32_t remark_count;
	const char *const *remarks;
	uint32_t nodelist_count; /* nodes in the nodelist at the start; 0: there is no nodelist */
	uint32_t client_count;
	const struct scenario_client *clients;
	uint32_t step_count;
	const struct step *steps;
	const struct step
		*numbered_steps; /* `position` is valid only while these are `steps`, not in an edited copy */
	bool strict;             /* as with --strict */
	bool has_ipc;            /* some step is an `ipc` */
	bool has_repeats;
	bool has_islands; /* false: the nodes' `island` is ignored */
	bool is_open;     /* more steps may be appended while it runs (open_scenario.h) */
	bool has_reserve; /* runs are laid out for what such steps are likely to need */
	bool keeps_latest; /* runs record the latest callbacks, even without `callbacks_last` */
	uint32_t quirks_off;
	uint32_t version;    /* enum vq_version */
	struct totem totem;  /* of the files at the start */
	const char *refusal; /* why corosync takes none of them, in its own words; NULL: it does */
	/* What corosync-qdevice reads of the files (conf.h), when one runs on each node and asks a server; NULL: none does. */
	const struct conf_device *device;
	/* The same, when none does, for real ones that may run; NULL: the conf's. */
	const struct conf_device *real_device;
	uint32_t package_count;
	const struct required_package *packages; /* that the programs need on the host */
	uint32_t program_count;
	const struct scenario_program *programs;    /* real ones */
	const struct scenario_pacemaker *pacemaker; /* on every node; NULL: none */
	uint32_t located_count;                     /* resources that steps locate nodes by */
	uint32_t data_count;                        /* resources that some step expects never to be stale */
	const char *const *data;
	uint32_t role_count, never_count;
	const struct exclusive_role *roles; /* `exclusive` */
	const struct line_pattern *never;
	uint32_t quorum_need_count, agreement_count;
	const struct quorum_need *quorum_needs;
	const struct agreement *agreements;
	const struct requests *requests; /* NULL: none */
	const struct progress *progress; /* NULL: none */
	/* The real corosync that runs on each node: a program by its name or path; NULL: votesim's own. No file says so. */
	const char *daemons;
	uint32_t daemon_features; /* mask of enum daemon_feature */
	uint32_t link_count;      /* `links`; 0: not given. See network_links(). */
	enum unsynced unsynced;   /* of each power loss */
	uint64_t writeback_ns;    /* 0: not given; or WRITEBACK_NEVER */
	uint64_t memory_bytes;    /* of each virtual node; 0: not given */
	uint32_t date;            /* on which the virtual nodes start, as in 20270601; 0: not given */
	enum preemption preemption;
	enum boot_order boot_order; /* no file says so */
	const char *outcome;        /* the only one that runs (sim/stage/races/outcome_names.h); NULL: all are checked */
	const struct uidgid *uidgid; /* uidgid_key.h; NULL: not given */
	bool has_clean_environment;  /* programs do not inherit votesim's */
	struct network network;
	struct scenario_workload workload; /* runs only with `daemons` */
	bool has_seed;
	uint64_t seed;
	bool has_choices; /* false: all are drawn when there is a seed, else fall to the lowest */
	uint32_t choice_count;
	const struct choice_made *choices; /* by kind, then number; the others fall to the lowest */
	bool primary_only;                 /* reserved; false */
};

/* The file that a position is in: its own, or a base. */
static inline const char *scenario_path_at(const struct scenario *scenario, struct position at)
{
	return position_file(at) - 1 < scenario->base_count ? scenario->bases[position_file(at) - 1] : scenario->path;
}
/* For output that shows only its own file: what is in a base stands at `extends`. */
static inline struct position scenario_own_position(const struct scenario *scenario, struct position at)
{
	return position_file(at) ? scenario->extends_at : at;
}
/* The top-level key; NULL: it has none. */
static inline const struct expectation *scenario_always(const struct scenario *scenario)
{
	return scenario->step_count ? scenario->steps[0].always_after : NULL;
}
/* NULL: it has none. */
static inline const struct sometimes *scenario_sometimes(const struct scenario *scenario)
{
	return scenario->step_count ? scenario->steps[0].sometimes : NULL;
}
/* All callbacks that its version of libvotequorum has. */
static inline uint32_t scenario_callbacks(const struct scenario *scenario)
{
	return CLIENT_ALL_CALLBACKS | (scenario->version == VQ_VERSION_NEXT ? 1u << VQ_EXTRA_INFO : 0);
}
/* Do devices vote by themselves in it? */
bool scenario_is_served(const struct scenario *scenario);
/* The transport of its daemons, simulated or real; never TRANSPORT_UNNAMED. A corosync.conf's udp counts as udpu. */
static inline enum totem_transport scenario_transport(const struct scenario *scenario)
{
	return scenario->totem.no_heartbeats ? TRANSPORT_UDPU : TRANSPORT_KNET;
}
/* Has it several links, or a setting that only knet has? */
bool scenario_needs_knet(const struct scenario *scenario);
/* Its totem section for a scenario without its corosync.conf: with the transport, and that file's timing of knet. */
struct totem scenario_standalone_totem(const struct scenario *scenario);
static inline bool scenario_has_knet(const struct scenario *scenario)
{
	return scenario_transport(scenario) == TRANSPORT_KNET;
}
/* The same scenario with one real program more; both outlive `to`, which scenario_free_added() ends. */
void scenario_add_program(const struct scenario *from, const struct scenario_program *program, struct scenario *to);
/* Appends a step to a result of scenario_add_program(): it waits for the added program to exit, with any status, and
 * fails if that takes longer than limit_ns. */
void scenario_await_added(struct scenario *scenario, uint64_t limit_ns);
void scenario_free_added(struct scenario *scenario);
/* Do real programs take part in it? */
bool scenario_has_programs(const struct scenario *scenario);
/* Does more run than corosync, and Pacemaker with stub agents? */
bool scenario_has_user_programs(const struct scenario *scenario);
/* Of these scopes. */
static inline uint32_t scenario_property_count(const struct scenario *scenario, uint32_t scopes)
{
#define COUNT_PROPERTY(name, count, scope, ...) (scopes & SCOPE_##scope ? (count) : 0) +
	return SCENARIO_CHECKS(SKIP_ROW, COUNT_PROPERTY) 0;
}
static inline bool scenario_has_properties(const struct scenario *scenario)
{
	return scenario_property_count(scenario, SCOPE_ANY) > 0;
}
static inline bool scenario_counts_holders(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->quorum_need_count; i++)
		if (scenario->quorum_needs[i].holders)
			return true;
	return false;
}

static inline bool scenario_has_client_rules(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (scenario->programs[i].grace_ns)
			return true;
	return false;
}
/* Is getinfo sampled for `sometimes`? */
static inline bool sometimes_has_info(const struct sometimes *sometimes)
{
	for (uint32_t i = 0; sometimes && i < sometimes->count; i++)
		if (sometimes->conditions[i].state && sometimes->conditions[i].state->info_count)
			return true;
	return false;
}
/* Do quorum devices ask a server, simulated or real? */
bool scenario_has_server(const struct scenario *scenario);
/* Do some of them run on the server of quorum devices? */
bool scenario_has_server_programs(const struct scenario *scenario);
/* Does votesim's own corosync serve them, or `ipc` steps? */
bool scenario_serves_programs(const struct scenario *scenario);
static inline bool client_links_libquorum(const struct scenario *scenario, uint32_t client)
{
	return client < scenario->client_count && scenario->clients[client].library == LIBRARY_QUORUM;
}
/* The index of a node id, or -1. */
int scenario_node_index(const struct scenario *scenario, uint32_t nodeid);
/* The index of the node whose id or name this is, or -1. */
int scenario_find_node(const struct scenario *scenario, const char *text);
#define NODE_ROOM 12u
/* What people call a node: "db1", or "1", which is put into `id`. */
const char *node_called(const struct scenario *scenario, uint32_t node, char id[NODE_ROOM]);
/* The same by its id; the scenario may have no such node. */
const char *nodeid_called(const struct scenario *scenario, uint32_t nodeid, char id[NODE_ROOM]);
/* Does `next` come after a node as people call them, so that a row of such nodes is told by its first and last? db3 comes
 * after db2, and berlin after nobody. */
bool nodeid_follows(const struct scenario *scenario, uint32_t nodeid, uint32_t next);
#define STEP_NUMBER_MAX 256u
/* The number of a step as people read it, from 0 on: "3", or "3.2.1" for the first step in the second round of a repeat. */
const char *step_number(const struct scenario *scenario, uint32_t step, char text[STEP_NUMBER_MAX]);
/* The index of the step with this number; of a repeat, or a round of one, the first step; -1: there is none. */
int scenario_find_step(const struct scenario *scenario, const char *text);
/* What corosync-qdevice reads, where the nodes' files do not differ; NULL: nothing says so. */
const struct conf_device *scenario_device(const struct scenario *scenario);
/* The same of one node, by its file at the start (`reload`: NULL) or after a reload. */
const struct conf_device *scenario_node_device(const struct scenario *scenario, uint32_t node,
					       const struct step *reload);
/* The file that a node has: `reload` is 0 for the one at the start, else 1 + the step that changed it. */
struct corosync_conf scenario_conf(const struct scenario *scenario, uint32_t node, uint32_t reload);
/* In force as the nodes start; a reload may change them. */
uint64_t scenario_token_ms(const struct scenario *scenario);
uint64_t scenario_consensus_ms(const struct scenario *scenario);
/* Has votequorum a timer to run, as the nodes are configured when they start? */
bool scenario_has_timers(const struct scenario *scenario);

/* ---- reading --------------------------------------------------------------- */

struct scenario_set {
	uint32_t count;
	struct scenario *scenarios;     /* one per document and matrix combination, in order */
	void *memory;                   /* of the reader */
	const char *text;               /* of the file, if it was read with empty values allowed; else NULL */
	const struct stale_name *stale; /* likewise: what its expectations name in vain (stale_names.h) */
	const struct project_settings *project; /* of its first document (project.h) */
	bool is_nameless;               /* that document has no `scenario` */
	struct position mistake;        /* where the mistake stands that was told; line 0: in the whole file */
};

/* Read and check a file ("-": standard input). 0, or -1 with one message in
 * `message`: "FILE:LINE:COLUMN: what, and what was meant". Nothing to free then. */
int scenario_read(const char *path, struct scenario_set *set, char *message, size_t message_size);
/* The same from memory; path is used in messages and to find corosync_conf. */
int scenario_parse(const char *text, size_t size, const char *path, struct scenario_set *set, char *message,
		   size_t message_size);

/* The same, with all that is wrong in the file. project.h has the general form. */
int scenario_parse_all(const char *text, size_t size, const char *path, struct scenario_set *set,
		       struct scenario_errors *mistakes);

/* As scenario_parse(), but keys of `expect` may have no value: see empty_values.h. */
int scenario_parse_with_empty(const char *text, const char *path, struct scenario_set *set, char *message,
			      size_t message_size);

/* A corosync.conf ("-": standard input) instead of a scenario: its cluster, named after
 * the path, and one step, start: all. versions: of corosync (conf.h; 0: all that are released). */
int scenario_read_conf_for(const char *path, uint32_t versions, struct scenario_set *set, char *message,
			   size_t message_size);
/* The same, but a file that is refused only for how it was pasted is read as a cleaned copy. */
int scenario_read_pasted_conf(const char *path, uint32_t versions, struct scenario_set *set, char *message,
			      size_t message_size);
/* The same from memory. */
int scenario_parse_conf(const char *text, const char *path, struct scenario_set *set, char *message,
			size_t message_size);
void scenario_free(struct scenario_set *set);

#endif
