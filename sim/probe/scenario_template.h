/* Writes one scenario of probe from a template of its steps. */
#ifndef SIM_PROBE_SCENARIO_TEMPLATE_H
#define SIM_PROBE_SCENARIO_TEMPLATE_H

#include "sim/probe/client_scenarios.h"

enum situation_flag {
	ON_LAST_NODE = 1, /* otherwise on the first */
	NEEDS_DEFAULT_CLUSTER = 2,
	IS_PLAIN = 4, /* nothing fails, so the checks must come due, and other programs must not fail */
	/* Warnings that the situation itself can cause. */
	MAY_CUT_LONG = 8,
	MAY_REFUSE_CALL = 16,
	MAY_LEAVE_FAULT = 32,
	HAS_UNLIKELY_ERROR = 64,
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

void situation_add(struct client_writer *writer, const struct situation *situation);

#endif
