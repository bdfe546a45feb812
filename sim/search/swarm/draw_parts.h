/* What the parts of the draw share: the run being drawn. */
#ifndef SIM_SEARCH_SWARM_DRAW_PARTS_H
#define SIM_SEARCH_SWARM_DRAW_PARTS_H

#include "sim/search/swarm/draw.h"
#include "sim/world/rng.h"

/* What a run with real daemons is certain to include. */
enum run_focus {
	FOCUS_NONE,
	FOCUS_KILL,
	FOCUS_CIPHER,
	FOCUS_LINK,
	FOCUS_NODELIST,
	FOCUS_CALLS,
	FOCUS_MESSAGES,
	FOCUS_COUNT
};

struct draw {
	const struct draw_options *options;
	const struct run_name *run; /* that is drawn; NULL: out of bytes */
	struct drawn drawn;
	uint64_t seed, random;
	struct choice_bytes *bytes; /* instead of random numbers; may be NULL */
	uint8_t *memory;            /* of the run */
	size_t used, room;
	uint32_t faults; /* bits by enum fault: which this run uses */
	uint32_t calls;  /* bits by number in the list of calls: likewise */
	bool any_calls;  /* those of a device where there is none */
	uint32_t hurry;  /* how many of 8 steps do not wait until the cluster has settled */
	struct step *steps;
	struct scenario_client *clients;
	bool *used_client; /* by client: some step has used it */
	bool *up, *paused; /* by node, as far as the steps tell */
	bool apart;        /* the network is not whole */
	bool loses;        /* the network does, packets */
	bool reloaded;     /* the files are not those of the start */
	uint32_t callers;  /* the first clients: those that steps call for */
	/* where devices vote by themselves */
	uint32_t served_faults; /* bits by enum served_fault: which this run uses */
	bool server_is_down, server_is_paused;
	bool *fails; /* by node: its heuristics */
	/* for simulated daemons: draw_rare.c */
	uint64_t rare_random;
	const char *device_names[2];            /* the usual one, and another */
	uint32_t rare_traits;                   /* bits by enum rare_trait */
	uint32_t first_device, first_libquorum; /* among the clients */
	/* for real daemons */
	enum run_focus focus;
	uint32_t episodes;            /* bits by number in draw_real.c's list: which this run uses */
	struct scenario_node *nodes;  /* the scenario's, writable; NULL with a base */
	const struct vq_config *file; /* since the last reload */
	const struct totem *totem;    /* likewise; NULL: no reload has changed it */
};

/* 0 .. n-1; n-1, which is what is usual, when the bytes are used up. */
uint32_t draw_byte_below(struct choice_bytes *bytes, uint32_t n);

static inline uint32_t draw_below(struct draw *draw, uint32_t n)
{
	if (draw->bytes)
		return draw_byte_below(draw->bytes, n);
	return (uint32_t)((rng_next(&draw->random) >> 32) * n >> 32);
}

static inline bool draw_one_in(struct draw *draw, uint32_t n)
{
	return draw_below(draw, n) == 0;
}

static inline uint32_t draw_bits(struct draw *draw)
{
	return draw->bytes ? draw_byte_below(draw->bytes, UINT32_MAX) : (uint32_t)rng_next(&draw->random);
}

/* Votes: mostly small, now and then extreme. */
uint32_t draw_number(struct draw *draw);
/* Zeroed memory of the run. */
void *draw_take(struct draw *draw, size_t count, size_t size);
/* The next step; when it begins is drawn. */
struct step *draw_step(struct draw *draw, enum verb verb);

void draw_one_node(struct draw *draw, struct step *step, uint32_t node);
void draw_all_nodes(struct draw *draw, struct step *step);
/* has_server: the server of quorum devices is on one side, too. */
void draw_partition(struct draw *draw, bool has_server);

/* config: NULL: the files of the start. */
void draw_new_files(struct draw *draw, struct step *step, const struct vq_config *config);
/* Steps after which all nodes run and the network is whole. */
void draw_recovery(struct draw *draw);

/* draw_totem.c: settings of real daemons */
void draw_totem(struct draw *draw);
const struct totem *draw_reloaded_totem(struct draw *draw, const struct totem *before);
const struct totem *draw_other_cipher(struct draw *draw, const struct totem *before);
const struct totem *draw_newer_version(struct draw *draw, const struct totem *before);
void draw_real_traits(struct draw *draw);

/* draw_real.c: events for real daemons */
enum run_focus focus_of_run(uint64_t run);
/* False also if the cluster or the options rule it out. */
bool focus_has_episode(const struct draw *draw);
void draw_focus_episode(struct draw *draw);
void draw_episode_traits(struct draw *draw);
/* Consumes no random number, so that a run's faults do not depend on the answer. */
uint32_t draw_peek_below(const struct draw *draw, uint32_t n);
/* How long after a start or a heal simulated nodes with knet usually form their common ring; otherwise 0. */
uint64_t draw_meeting_ns(const struct draw *draw, bool follows_start);
/* For a step that stops a node. */
void draw_stop_method(struct draw *draw, struct step *step);
/* False: the event is to be one of draw.c. */
bool draw_episode(struct draw *draw);
/* Now and then the cluster starts without its last node, which a reload adds. False: not this time. */
bool draw_growing_boot(struct draw *draw);

/* draw_cluster.c: nodes and their file */
void draw_cluster(struct draw *draw);
/* What an administrator makes of a file that running daemons can take. */
const struct vq_config *draw_reloaded(struct draw *draw, const struct vq_config *base);

/* draw_client.c */
void draw_clients(struct draw *draw);
/* A call of some client, or its death. False: there is no client. */
bool draw_call(struct draw *draw);
/* A setexpected or setvotes near the cluster's figures, on a node that is up. NULL: there is no client on one. */
struct step *draw_votes_call(struct draw *draw);

/* A step for this call, with random arguments. */
struct step *draw_call_of(struct draw *draw, uint32_t client, enum verb verb);

/* draw_rare.c: what only some runs on simulated daemons have. Each follows the part of the run that it is named after. */
#define JOIN_CLIENTS 4u
#define RARE_CLIENTS(nodes) ((nodes) + 2u + JOIN_CLIENTS)
#define RARE_STEPS_AT_START(nodes) (4u * (nodes) + 2u)
#define RARE_STEPS_PER_EVENT(nodes) (3u * (nodes) + 11u)
void draw_rare_cluster(struct draw *draw);
void draw_rare_clients(struct draw *draw);
void draw_rare_event(struct draw *draw);
/* A set or a get, with random arguments; also for real daemons. */
void draw_extra_info(struct draw *draw, uint32_t client, enum verb verb);

/* draw_qdevice.c: quorum devices that vote by themselves */
/* The file gets such a device, the run a server. */
void draw_server(struct draw *draw, struct vq_config *config);
/* One client for each node. */
void draw_devices(struct draw *draw, struct scenario_client *clients);
void draw_served_traits(struct draw *draw);
/* False: none came of it. */
bool draw_served_fault(struct draw *draw);
/* Everything of theirs works again, once nodes run. */
void draw_served_end(struct draw *draw);

#endif
