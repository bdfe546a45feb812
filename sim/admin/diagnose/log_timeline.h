/* The facts of all logs in one order of time, each once, and what they show of the cluster as a whole. */
#ifndef SIM_ADMIN_DIAGNOSE_LOG_TIMELINE_H
#define SIM_ADMIN_DIAGNOSE_LOG_TIMELINE_H

#include "sim/admin/logs/log_clocks.h"
#include "sim/admin/logs/statement.h"
#include "sim/scenario/scenario.h"

#define SECOND_MS INT64_C(1000)
#define MINUTE_MS (60 * SECOND_MS)
#define SLACK_MS (2 * SECOND_MS) /* between the lines that different programs or hosts log about one event */
#define EXIT_MS (10 * SECOND_MS) /* from an error until corosync has exited */
#define NO_TIME INT64_MAX
#define STATUS_MS (INT64_C(1) << 52) /* a tool's output comes after all logs */

struct log_node {
	uint32_t nodeid;   /* 0: the logs do not show it */
	const char *name;  /* NULL: not known */
	const char *alias; /* NULL, or a second name: the configuration, the host and Pacemaker need not agree */
	const char *path;  /* of its first log; NULL: it has none */
	int64_t first_ms, last_ms;
	struct log_clock clock;
	uint64_t kinds;       /* of the facts in its log, which show how that was filtered */
	bool has_status;      /* the output of a status command shows its corosync running */
	uint64_t quorate_seq; /* of the latest quorate ring in which such output lists it beside others; 0: none */
	const struct fact *total_votes; /* the last line of such output with them; NULL: there is none */
};

struct log_event {
	const struct fact *fact;
	struct log_node *node; /* that logged it */
	int64_t ms;
	int64_t repeated_ms;         /* for so long, the same sign followed */
	struct log_event *next_ring; /* in any log; NULL: there is none */
	struct log_event *link_end;  /* of a failed link: the line that shows it has been up again; NULL: none */
	uint32_t links_down;       /* of a line about a link: a bit for each link to that peer that was down before */
	struct incident *incident; /* that cites it, once all are found */
	bool is_explained;         /* it belongs to an incident */
};

enum logged_state {
	STATE_RUNNING, /* corosync, since its start */
	STATE_MEMBER,  /* of its latest ring */
	STATE_PAUSED,  /* logged when it has ended */
	STATE_NO_QUORUM,
	STATE_STOPPING, /* corosync */
	STATE_PACEMAKER_STOPPING,
	STATE_PACEMAKER_STOPPED,
	STATE_WAITS_FOR_DEVICE,
	STATE_WATCHDOG_WARNED,
	STATE_SBD_NOT_FEEDING,
	STATE_HA_LOCK_LOST,
	STATE_CARD_DOWN,
	STATE_COUNT
};

struct state_changes {
	uint32_t count;
	struct log_event **list; /* by node, and then by time */
};

struct log_timeline {
	struct log_record *record;
	const struct scenario *conf; /* NULL: none was given */
	uint32_t count, node_count;
	struct log_event *events;
	struct log_node *nodes;
	struct state_changes states[STATE_COUNT];
	uint32_t cluster_size;            /* the nodes of the configuration, or as the logs imply */
	uint32_t link_count;              /* as far as is known */
	uint32_t token_ms, consensus_ms;  /* in force */
	uint32_t coefficient_ms;          /* token_coefficient */
	bool is_token_assumed;            /* nothing states them */
	bool is_corosync2, has_corosync3; /* both: during an upgrade */
	bool has_knet, has_unicast, is_proxmox, has_pacemaker, has_sbd, has_device;
	bool has_link_status;  /* the output of corosync-cfgtool is among the logs */
	bool lacks_times;      /* some lines have none */
	bool has_uptimes;      /* all times count from the boot of their machine */
	bool is_order_guessed; /* with that: of the lines of different hosts */
};

void timeline_build(struct log_timeline *timeline, struct log_record *record, const struct scenario *conf);
/* NULL: no log or configuration names it. */
struct log_node *timeline_node(const struct log_timeline *timeline, uint32_t nodeid);
struct log_node *timeline_node_named(const struct log_timeline *timeline, const char *name);
/* The node that the line names, or else the one that logged it. NULL: that name is not known. */
struct log_node *timeline_subject(const struct log_timeline *timeline, const struct log_event *event);
/* False also if the configuration gives it only an address. */
bool timeline_has_host_name(const struct log_node *node);

/* "bravo (node 2)", "node 2" or "bravo" */
const char *timeline_label(const struct log_timeline *timeline, const struct log_node *node);
/* "bravo and node 3" */
const char *timeline_labels(const struct log_timeline *timeline, const struct ids *ids);
/* "6.5 s", "12 min" */
const char *timeline_duration(const struct log_timeline *timeline, int64_t ms);

#define KIND(kind) (UINT64_C(1) << (kind))
#define KINDS_TOKEN (KIND(FACT_SILENCE) | KIND(FACT_TOKEN) | KIND(FACT_LOST))
#define KINDS_LINK (KIND(FACT_LINK_DOWN) | KIND(FACT_LINK_UP))
#define KINDS_PAUSE (KIND(FACT_NOT_SCHEDULED) | KIND(FACT_PROCESS_PAUSE))
#define KINDS_MTU (KIND(FACT_MTU_TROUBLE) | KIND(FACT_PATH_MTU))
#define KINDS_QUORUM (KIND(FACT_PROXMOX) | KIND(FACT_QUORATE))
#define KINDS_START (KIND(FACT_BOOT) | KIND(FACT_MACHINE_BOOT))
#define KINDS_FENCE (KIND(FACT_FENCE_PLANNED) | KIND(FACT_FENCED) | KIND(FACT_FENCE_FAILED))
#define KINDS_WATCHDOG_WARNING (KIND(FACT_HA_LOCK_LOST) | KIND(FACT_SBD_UNHEALTHY))
#define LINK_BIT(event) (1u << ((event)->fact->number & 31))
#define KINDS_ALL UINT64_MAX

struct event_query {
	uint64_t kinds;
	const struct log_node *node; /* NULL: any */
	int64_t from_ms, to_ms;      /* inclusive */
};

/* These look at a bounded number of events, so that a dense log takes linear time. NULL: there is none. */
struct log_event *timeline_first(const struct log_timeline *timeline, struct event_query query);
struct log_event *timeline_last(const struct log_timeline *timeline, struct event_query query);
struct log_event *timeline_next(const struct log_timeline *timeline, const struct log_event *after,
				struct event_query query);
struct log_event *timeline_first_sign(const struct log_timeline *timeline, uint32_t sign, const struct log_node *node,
				      int64_t from_ms, int64_t to_ms);
/* Of the events with this detail, that which is nearest to `ms`. */
struct log_event *timeline_nearest(const struct log_timeline *timeline, struct event_query query, uint32_t detail,
				   int64_t ms);
void timeline_explain(const struct log_timeline *timeline, struct event_query query);
/* The same, with the fields of the query as arguments. */
#define first_event(timeline, ...) timeline_first(timeline, (struct event_query){__VA_ARGS__})
#define last_event(timeline, ...) timeline_last(timeline, (struct event_query){__VA_ARGS__})
#define explain_events(timeline, ...) timeline_explain(timeline, (struct event_query){__VA_ARGS__})
#define next_event(timeline, after, kinds, node, to_ms) \
	timeline_next(timeline, after, (struct event_query){kinds, node, (after)->ms, to_ms})

/* The latest event from `from_ms` on that shows the node in that state. NULL: there is none, or it had ended by `to_ms`. */
struct log_event *node_state(const struct log_timeline *timeline, enum logged_state state,
			     const struct log_node *node, int64_t from_ms, int64_t to_ms);
/* Later lines of the link may belong to another incident. */
bool stays_down(const struct log_event *down, int64_t until_ms);
/* Its log begins before `from_ms`, and lasts until `to_ms`. */
bool log_covers(const struct log_node *node, int64_t from_ms, int64_t to_ms);
/* Pacemaker forces a blocked shutdown after 20 minutes. */
#define is_pacemaker_stopping(timeline, node, ms) \
	node_state(timeline, STATE_PACEMAKER_STOPPING, node, (ms) - 30 * MINUTE_MS, ms)

/* All events, however many they are. */
#define EACH_LOGGED(timeline, event) \
	for (struct log_event *event = (timeline)->events; event < (timeline)->events + (timeline)->count; event++)
#define EACH_MATCH(timeline, event, query)                                     \
	for (struct log_event *event = timeline_first(timeline, query); event; \
	     event = timeline_next(timeline, event, query))
#define EACH_EVENT(timeline, event, ...) EACH_MATCH(timeline, event, ((struct event_query){__VA_ARGS__}))

/* Does a node leave a ring in this period? */
bool timeline_has_departure(const struct log_timeline *timeline, int64_t from_ms, int64_t to_ms);
/* Each node that is known has a log of that time. */
bool timeline_has_all_logs(const struct log_timeline *timeline, int64_t ms);
/* Logs of corosync 3 without a word of knet may just be filtered, and knet is its default. */
bool timeline_assumes_knet(const struct log_timeline *timeline);
/* False only if the configuration shows that there is no authkey. */
bool timeline_may_use_key(const struct log_timeline *timeline);

#endif
