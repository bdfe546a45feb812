/* A ring without some nodes, as the node that logged it saw that. Shared by the departure*.c files only. */
#ifndef SIM_ADMIN_DIAGNOSE_DEPARTURE_H
#define SIM_ADMIN_DIAGNOSE_DEPARTURE_H

#include "sim/admin/diagnose/incident.h"

#define STOP_MS (30 * SECOND_MS)  /* from the start of a clean stop to the ring without the node */
#define RESET_MS (2 * MINUTE_MS)  /* from the decision to reset a node until it is gone */
#define FENCE_MS (10 * MINUTE_MS) /* from the ring until fencing has ended */

struct departure {
	struct diagnosis *diagnosis;
	const struct log_timeline *timeline;
	struct log_event *ring;
	struct log_event *token; /* the first message that the token is missing; NULL: there is none */
	int64_t begin_ms;        /* when the trouble began */
	struct ids stayed;       /* with the node that logged the ring */
	bool is_clean;           /* nothing shows that those that left have failed */
	bool is_complete; /* "Failed to receive the leave message" would be there: the log is not cut or filtered */
};

#define first_of(departure, ...) first_event((departure)->timeline, __VA_ARGS__)

/* If the observer's id is not known, that of a node which stayed with it stands for its side. */
static inline uint32_t own_side_id(const struct departure *departure)
{
	uint32_t nodeid = departure->ring->node->nodeid;

	return nodeid || !departure->stayed.count ? nodeid : departure->stayed.list[0];
}

/* ---- departure_causes.c ---- */

struct log_event *find_start(const struct departure *departure, const struct log_node *node, int64_t to_ms);
struct log_event *find_sign_of_life(const struct departure *departure, const struct log_node *node);
struct log_event *find_other_side(const struct departure *departure, const struct log_node *node);
/* Each concludes the incident; those that return false have not. back: the ring with the node again, or NULL. */
bool explain_by_fencing(const struct departure *departure, struct incident *incident, struct log_node *node);
void explain_departure(const struct departure *departure, struct incident *incident, struct log_node *node,
		       const struct log_event *back, bool was_fenced);

/* ---- departure_silence.c ---- */

void explain_by_silence(const struct departure *departure, struct incident *incident, const struct log_node *node,
			const struct log_event *back, bool was_fenced);

/* ---- departure_network.c ---- */

bool explain_by_own_card(const struct departure *departure, struct incident *incident, const struct log_node *node);
/* other_side: a line of another log than the observer's, which shows the same trouble; NULL: there is none. */
void explain_by_network(const struct departure *departure, struct incident *incident, const struct log_node *node,
			const struct log_event *other_side);
bool explain_by_shared_network(const struct departure *departure, struct incident *incident,
			       struct event_query rings);

/* ---- departure_effects.c ---- */

bool is_fence_of(const struct departure *departure, const struct log_event *fence, const struct log_node *node);
enum fact_kind note_fencing(const struct departure *departure, struct incident *incident, struct log_node *node,
			    int64_t from_ms);

void note_quorum(const struct departure *departure, struct incident *incident);
void note_absence(const struct departure *departure, struct incident *incident, const struct log_node *node,
		  const struct log_event *back);
void explain_absence(const struct departure *departure, const struct incident *incident, const struct log_node *node);
void note_dead_link(const struct departure *departure, struct incident *incident, const struct log_node *node);
void add_peer_fencing(const struct departure *departure, struct incident *incident, struct log_node *peer);
void add_outcome(const struct departure *departure, struct incident *incident, const struct log_node *node,
		 enum fact_kind fencing);

#endif
