/* What went wrong at one time, with its cause and its evidence. */
#ifndef SIM_ADMIN_DIAGNOSE_INCIDENT_H
#define SIM_ADMIN_DIAGNOSE_INCIDENT_H

#include "sim/admin/diagnose/claim.h"

#define LINK_EVENTS_MAX 64u                    /* that are searched for the state of a link */
#define PROXMOX_CHANGE_MAX_MS (45 * SECOND_MS) /* token and consensus; its watchdog allows 60 s without quorum */
#define SAME_LIST_MS (60 * MINUTE_MS)          /* that is searched for the same retransmit list */
#define RECENT_INCIDENTS 64u                   /* that a finder looks back at */

/* A line of cluster software that votesim cannot explain. */
struct quote {
	struct log_event event;
	const struct log_warning *warning;
	struct incident *incident; /* NULL: it stands on its own */
	uint32_t count, number;    /* of its repeats; in the order read */
	enum { QUOTE_MAY_BE_CAUSE, QUOTE_LATE, QUOTE_CONSEQUENCE, QUOTE_ROUTINE } relevance;
};

struct quotes {
	uint32_t count;
	const struct quote *list; /* those that may name the cause come first */
};

/* The report lists incidents in this order. */
enum severity { SEVERITY_RESET, SEVERITY_OUTAGE, SEVERITY_FAULT, SEVERITY_MINOR };

struct incident {
	const struct log_timeline *timeline;
	struct incident *next;            /* in order of time */
	const struct log_event *event;    /* whose time is shown */
	const struct log_event *dated_by; /* takes its place once all incidents are found; NULL: none does */
	uint32_t number;                  /* in the order found */
	int64_t begin_ms, end_ms;         /* end_ms: NO_TIME if the logs do not show it */
	struct claim *claims;             /* in the order made */
	uint32_t variant;                 /* the id of the last claim that names a cause */
	enum incident_cause cause;
	enum confidence confidence;
	struct ids nodes;       /* those that it happened to, as far as their ids are known */
	uint32_t link;          /* that status output shows as down */
	struct ids peers;       /* at its other end */
	uint64_t status_seq;    /* of the ring that status output shows without quorum; 0: not known */
	int64_t duration_ms;    /* of a pause or an outage; 0: not known */
	int64_t nic_down_ms;    /* a lower bound of an outage whose duration is not known; 0: none */
	bool may_be_shorter;    /* that duration is only an upper bound */
	bool was_dropped;       /* from the membership */
	bool lacks_return;      /* the logs lack that ring, so end_ms is only an upper bound */
	bool cost_quorum;       /* of the nodes that remained */
	uint32_t remaining;     /* with that: how many they are */
	bool is_after_event;    /* which is only the last message before it */
	enum fact_kind fencing; /* the last thing known of that, if it followed; or FACT_NONE */
	bool is_plain_stop;     /* a clean stop without fencing, whose absence join_clean_stops() notes */
	bool has_status;        /* status output shows it too, so no earlier incident stands for it */
	uint32_t evidence_count;
	struct log_event **evidence; /* in order of time */
	struct quotes quotes;
	struct incident *shown_by; /* one that is alike, and stands for it; NULL: none */
	uint32_t repeats;          /* other incidents with the same cause and nodes, which this one stands for */
	const struct log_event *first, *last; /* with those: the events of the first and the last of all */
	int64_t last_stated_ms;               /* with those, of a statement: when the last was last repeated */
	bool is_last_open;                    /* a node left then, and the logs show no return */
};

struct diagnosis {
	struct log_timeline timeline;
	uint32_t count;
	struct incident *first, *latest; /* latest: the one that was added last */
	uint32_t routine_count;          /* of the lines of every start or stop, which are not quoted */
	struct quotes quotes;            /* that belong to no incident, the least routine first */
};

/* Finds all incidents in what `record` has read. Mistakes leave to its reading. conf: NULL if there is none. */
void diagnosis_make(struct diagnosis *diagnosis, struct log_record *record, const struct scenario *conf);

enum severity severity_of(const struct incident *incident); /* precedence.c */
/* Later lines show that the trouble is over. */
bool incident_has_ended(const struct incident *incident);
/* Does its prevention name a change? */
bool incident_recommends(const struct incident *incident); /* prevention.c */

/* Warns of a log that nothing relates to the others in time. */
void note_distant_log(struct diagnosis *diagnosis, struct incident_notes *remarks);

/* ---- for the files that find incidents ---- */

struct incident *incident_open(struct diagnosis *diagnosis, const struct log_event *event);
/* Also cites the event. */
struct incident *incident_open_at(struct diagnosis *diagnosis, struct log_event *event);
/* Adds a copy, unless it has that claim. A variant also sets the cause and the confidence. */
void incident_claim(struct incident *incident, const struct claim *claim);
#define CLAIM(incident, ...) incident_claim(incident, &(struct claim){.id = __VA_ARGS__})
bool incident_has(const struct incident *incident, uint32_t claim);
/* Their summaries make the same claims. */
bool incidents_agree(const struct incident *one, const struct incident *other);
/* Equal for incidents that agree. */
uint64_t incident_hash(const struct incident *incident);
#define is_stated(incident) ((incident)->variant < STATEMENT_COUNT) /* by one message */
/* Returns the event, and marks it as explained. NULL is ignored. */
struct log_event *incident_cite(struct incident *incident, struct log_event *event);
/* Its first evidence of one of these kinds, or else with this detail; NULL: there is none. */
struct log_event *incident_cited(const struct incident *incident, uint64_t kinds, uint32_t detail);
void incident_add_node(struct incident *incident, const struct log_node *node);
/* That its nodes, or else this one, left at its event, and were back at its end. */
void incident_note_absence(struct incident *incident, const struct log_node *node);

#define EACH_EVIDENCE(incident, event)                                      \
	for (struct log_event *const *cited = (incident)->evidence, *event; \
	     cited && cited < (incident)->evidence + (incident)->evidence_count && (event = *cited); cited++)
#define EACH_RECENT(diagnosis, each)                      \
	for (struct incident *each = (diagnosis)->latest; \
	     each && each->number + RECENT_INCIDENTS > (diagnosis)->count; each = each->next)

#define diagnosis_text(diagnosis, ...) take_format(&(diagnosis)->timeline.record->reading, __VA_ARGS__)

/* Each adds incidents for the events that are not explained yet, and is called in this order. */
void excuse_device_starts(struct diagnosis *diagnosis); /* device_losses.c; adds none */
void find_statements(struct diagnosis *diagnosis);      /* statements.c */
void find_status_output(struct diagnosis *diagnosis);   /* status_output.c */
/* A node whose status output shows it running outside the partition of `nodeid`, which has `votes`; 0: none does. */
uint32_t status_of_other_partition(const struct log_timeline *timeline, uint32_t nodeid, uint32_t votes);
void find_fence_races(struct diagnosis *diagnosis);     /* fencing.c */
void find_refused_nodes(struct diagnosis *diagnosis);   /* join_failures.c */
void find_unstable_paths(struct diagnosis *diagnosis);  /* unstable_paths.c */
void find_departures(struct diagnosis *diagnosis);      /* departures.c */
void find_token_losses(struct diagnosis *diagnosis);    /* token_losses.c */
void find_link_trouble(struct diagnosis *diagnosis);    /* link_trouble.c */
void find_fencings(struct diagnosis *diagnosis);        /* fencing.c */
void find_watchdog_resets(struct diagnosis *diagnosis); /* watchdogs.c */
void find_device_losses(struct diagnosis *diagnosis);   /* device_losses.c */
void find_lonely_nodes(struct diagnosis *diagnosis);    /* join_failures.c */
void find_fragments(struct diagnosis *diagnosis);       /* fragments.c */

/* quotes.c: once the incidents are final. Without any, the most serious warning is one. */
void find_quotes(struct diagnosis *diagnosis);

/* congestion.c. all: in order of time; those that become part of another are set to NULL. */
void join_congestion(struct diagnosis *diagnosis, struct incident **all, uint32_t count);
/* clean_stops.c: likewise. */
void join_clean_stops(struct incident **all, uint32_t count);
/* related.c: likewise, and skips those that are NULL. */
void join_related(struct incident **all, uint32_t count);

/* precedence.c: a failed card of the node is the cause of what it reports about others. */
void blame_own_card(struct incident *incident);

/* link_failures.c: adds the incident that begins with this failed link. */
void explain_link_failure(struct diagnosis *diagnosis, struct log_event *first);

/* ---- fencing.c ---- */
/* Why Pacemaker decided on this fencing, in its words; NULL: the line does not say. */
const char *fence_reason(const struct log_event *fence);
/* Adds to the doubt, so it follows the claims that replace that. */
void note_fencing_failure(struct incident *incident);
bool is_manual_fencing(const struct log_event *fence);
void note_manual_fencing(struct incident *incident);
/* The reason is that the node had left. */
bool fence_follows_departure(const struct log_event *fence);
/* The node that could not fence was fenced itself, so its attempt holds nothing up. */
bool is_failure_of_loser(const struct log_timeline *timeline, const struct log_event *failure);

/* ---- local_causes.c: each concludes the incident if the logs show that cause between its begin_ms and until_ms ---- */
bool explain_by_pause(struct incident *incident, const struct log_node *node, int64_t until_ms);
/* How corosync was killed, as exactly as the kernel or systemd says. */
void conclude_kill(struct incident *incident, const struct log_event *killed);
void note_quorum_losses(struct incident *incident, int64_t from_ms, int64_t to_ms);
/* Not one of those that are normal while a new ring starts. */
bool is_real_retransmit(const struct log_timeline *timeline, const struct log_event *event);
/* The peer that the event is about has stopped, or else no link to it works. */
bool is_peer_absent(const struct log_timeline *timeline, const struct log_event *event, bool only_stopped);
/* knet warns of the MTU, or lowers it. */
bool is_mtu_trouble(const struct log_event *event);
struct log_event *find_mtu_trouble(const struct log_timeline *timeline, int64_t from_ms, int64_t to_ms);
/* The same messages of the same ring are still missing. */
bool is_same_retransmit(const struct log_event *one, const struct log_event *other);
/* MTU trouble or lost packets. */
bool explain_by_bad_path(struct incident *incident, int64_t until_ms);
/* Sets its duration: from the first lost packet until the network was back. */
void measure_outage(struct incident *incident, int64_t until_ms);
/* When the token was last seen, from a message that it is missing. */
int64_t token_last_seen_ms(const struct log_timeline *timeline, const struct log_event *event);

/* ---- network_cards.c ---- */
/* Cites and returns what the node's kernel said about its network card; NULL: nothing. */
const struct log_event *cite_network_card(struct incident *incident, const struct log_node *node, int64_t until_ms);
/* That of another node which lost its link at the same time; NULL: there is none. */
struct log_event *find_other_card(const struct log_timeline *timeline, const struct log_event *card);
/* Sets what is still open about that card, and its repair. */
void note_card_failure(struct incident *incident, const struct log_event *card);
/* How long a cited interface was down, if corosync's lines do not show the length of the outage. */
void note_carrier_loss(struct incident *incident);

/* ---- fragments.c ---- */
/* That the node which saw others leave then restarted, as the loser of a fence race does. */
void note_own_restart(struct incident *incident);
/* The nodes to which resources cannot move. */
void note_standby(struct incident *incident);
void note_circumstances(struct incident *incident); /* circumstances.c */
/* agent_reasons.c: false if the line has none. */
bool note_exit_reason(struct incident *incident, struct log_event *failure);
void note_agent_reason(struct incident *incident); /* agent_reasons.c */
/* join_failures.c: notes what is suspect in the nodelist, if that can be the cause. */
void note_nodelist(struct incident *incident);

/* ---- recoveries.c ---- */
/* Status output shows all of them in a quorate ring that is later than this one. */
bool status_shows_return(const struct log_timeline *timeline, const struct ids *nodes, const struct log_event *ring);
/* The first ring of another log from that time on in which the node is a member, and stays one; NULL: there is none. */
struct log_event *find_later_membership(const struct log_timeline *timeline, const struct log_node *node, int64_t ms);
void note_recovery(struct incident *incident);
/* prevention.c: simulates the incident with other settings, and notes those that help. */
void find_prevention(struct incident *incident);

#endif
