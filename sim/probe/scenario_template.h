/* Writes one scenario of probe from a template of its steps. */
#ifndef SIM_PROBE_SCENARIO_TEMPLATE_H
#define SIM_PROBE_SCENARIO_TEMPLATE_H

#include "sim/probe/client_scenarios.h"

#define LARGE_IDS "{nodes: [167772161, 2886729729, 3232235777]}" /* as corosync derives them from IPv4 addresses */
#define WITH_DEVICE "{nodes: 3, qnetd: true, quorum: {device: {model: net, net: {algorithm: lms}}}}"

enum situation_flag {
	AS_FOLLOWER = 1, /* on the last node; or on the first, if the last leads */
	NEEDS_DEFAULT_CLUSTER = 2,
	IS_PLAIN = 4, /* nothing fails, so the checks must come due, and other programs must not fail */
	/* Warnings that the situation itself can cause. */
	REMOVES_RUNNING_NODE = 8,
	MAY_REFUSE_CALL = 16,
	MAY_LEAVE_FAULT = 32,
	HAS_UNLIKELY_ERROR = 64,
	ON_ALL_NODES = 1 << 7,
	HAS_FIVE_NODES = 1 << 8,
	/* For which programs it is. */
	IF_FIRST_LEADS = 1 << 9,
	IF_LAST_LEADS = 1 << 10,
	NEEDS_HOLDERS = 1 << 11,
	NEEDS_INTERCEPTION = 1 << 12,
	ADDS_DEVICE = 1 << 13,
	FAILS_MULTICASTS = 1 << 14,
	NEEDS_REQUESTS = 1 << 15,
	WITHOUT_COMMANDS = 1 << 16, /* a survey that --request and --state would disturb */
	TESTS_DISKS = 1 << 17,      /* it has `keeps` and `writeback` */
	CUTS_ALL_POWER = 1 << 18,
	SHOWS_SHARED_DATA = 1 << 19, /* each node has had the time to write its data, so that warning is true */
	KEEPS_UNSYNCED = 1 << 20,    /* so `writeback` would have no effect */
	SENDS_BURST = 1 << 21,
	/* What the account learns from it. */
	IS_ANY = 1 << 22, /* each scenario gets this one */
	SHOWS_LASTING_QUORUM = 1 << 23,
	SHOWS_ABSENT_NODE = 1 << 24,
	HAS_NO_FAULT = 1 << 25, /* of the cluster scenarios */
	IS_REBOOT = 1 << 26,    /* it stands for the others that cut all power, if those are left out */
	HAS_EQUAL_PIDS = 1 << 27,
	/* Of what operators do. */
	HAS_CONFIG_VERSION = 1 << 28,
	MAY_STAY_IDLE = 1 << 29, /* the program need not hold its role */
	SENDS_SIGNAL = 1 << 30,  /* so the program may exit with any status */
};

struct situation {
	const char *name, *description;
	/* ';' begins a step, and '|' a further key of one. scenario_template.c gives each $variable its value. */
	const char *steps;
	uint32_t flags;      /* enum situation_flag */
	const char *cluster; /* as YAML, in place of the default; may be NULL */
};

struct client_writer {
	const struct probed_client *client;
	const struct client_survey *survey;
	struct client_scenarios scenarios;
};

/* The value of $rounds. */
uint32_t leak_rounds(const struct client_survey *survey);
bool situation_applies(const struct client_writer *writer, const struct situation *situation);
void situation_add(struct client_writer *writer, const struct situation *situation);

/* ---- client_scenarios.c ---- */
/* Frees the three texts. */
void situation_add_derived(struct client_writer *writer, char *name, char *description, char *steps, uint32_t flags);

/* ---- operator_scenarios.c ---- */
void operator_scenarios_add(struct client_writer *writer);
bool needs_idle_hour(const struct probed_client *client, const struct client_survey *survey);

/* ---- cluster_scenarios.c ---- */
void cluster_scenarios_add(struct client_writer *writer);

#endif
