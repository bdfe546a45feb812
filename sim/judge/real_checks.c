#include "sim/judge/real_checks.h"

#include <stdlib.h>
#include <string.h>

size_t real_checks_size(const struct scenario *scenario)
{
	return sizeof(struct real_checks) + scenario->node_count * sizeof(struct real_check_node) +
	       scenario->client_count * sizeof(struct tracker_window);
}

/* "3.1.10", or from git "3.1.10.45-2ab885ab". Some packages log no version. */
static void note_version(const struct judge *judge)
{
	static const char name[] = "Corosync Cluster Engine";
	char *at = strstr(judge->seen->text, name);
	uint32_t parts[4] = {0}, version;

	if (!at || !strstr(at, " starting up"))
		return;
	at += strlen(name);
	for (uint32_t i = 0; i < 4 && *at == (i ? '.' : ' '); i++)
		parts[i] = (uint32_t)strtoul(at + 1, &at, 10);
	version = RELEASE_NUMBER(parts[0], parts[1], parts[2]) + (parts[3] != 0);
	if (version > real_checks(judge)->version)
		real_checks(judge)->version = version;
}

void real_checks_before(const struct judge *judge)
{
	real_checks(judge)->ran_program |= judge->seen->kind == OBSERVE_PROGRAM_STARTED;
	if (judge->seen->kind == OBSERVE_LOG)
		note_version(judge);
	ring_rules_observe(judge);
	knet_restarts_observe(judge);
	cfg_requests_observe(judge);
	settings_rules_observe(judge);
	vote_rules_observe(judge);
	tracker_rules_observe(judge);
}

void real_checks_after(const struct judge *judge)
{
	ring_clock_observe(judge);
}

void real_checks_settled(const struct judge *judge)
{
	ring_rules_settled(judge);
	cfg_requests_settled(judge);
	settings_rules_settled(judge);
	vote_rules_settled(judge);
	tracker_rules_settled(judge);
}
