/* What a few runs show of a program on every node: who holds its role, who serves requests, who takes over, and how soon. */
#ifndef SIM_PROBE_CLUSTER_SURVEY_H
#define SIM_PROBE_CLUSTER_SURVEY_H

#include "sim/stage/run.h"

/* The default cluster is also tried with five nodes, so that quorum survives two faults. */
enum cluster_size { CLUSTER_AS_GIVEN, CLUSTER_OF_FIVE, CLUSTER_SIZE_COUNT };
enum cluster_phase {
	CLUSTER_STARTS,
	CLUSTER_SERVES,
	CLUSTER_VARIES_WORDS,
	CLUSTER_FAILS_OVER,
	CLUSTER_REBOOTS,
	CLUSTER_PHASE_COUNT
};

/* Runs are deterministic, so this is also true of the later ones. */
struct cluster_cast {
	uint32_t holder, successor; /* instances; without a role, the first two */
	uint64_t startup_ns;        /* from the start of the nodes until the role was taken */
	uint64_t takeover_ns;       /* from the stop of the holder's corosync until the role was taken again */
	uint64_t handback_ns;       /* from its return until the role next changed; 0: it did not */
	uint64_t claim_ns;          /* from the first holder's gain of quorum until it took the role */
	uint64_t release_ns;        /* from the stop of the holder's corosync until it gave the role up */
	bool is_served_by_one, lacks_words; /* the values of `served_by` and `has_requests` */
	bool has_newest_words; /* with lacks_words: the states drop old words; otherwise they are digests */
	uint32_t bound;  /* of states that keep only their newest items, and so lack no word that is owed; or 0 */
	uint32_t copies; /* the value of that key */
	bool fails_without_fault; /* the survey has violated a rule for requests */
};

struct cluster_survey {
	struct cluster_cast casts[CLUSTER_SIZE_COUNT];
	enum kept_words keeps; /* of the scenarios that test disks */
	uint32_t shown_words;  /* before a reboot of all nodes */
	uint32_t
		snapshot_s; /* how much longer a power loss waits, because the daemon saves only now and then; or 0 */
	uint64_t digest;    /* of the states in the first run of CLUSTER_VARIES_WORDS */
	bool has_digest;
	bool has_rebooted;
	bool needs_reboot; /* the scenario with IS_REBOOT runs even if the daemon keeps nothing */
	bool has_run;
	bool has_holder;
	bool has_multicast;
	bool is_limited_to_three; /* an instance exits, or never connects, only on five nodes */
	bool disagrees;           /* before anything failed, which can explain why there is no holder */
	bool never_agrees;        /* the lines of `agree` keep changing, and are never equal */
	bool is_broken;           /* an instance has crashed or looped before anything failed */
	char *obstacle;           /* why the program cannot run as several instances; owned; NULL: it can */
};

/* False: it has changed the survey, so that the phase must be repeated. */
bool cluster_survey_run(const struct scenario *scenario, const struct run_options *options, enum cluster_size size,
			enum cluster_phase phase, struct cluster_survey *survey);

#endif
