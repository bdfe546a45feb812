#include "sim/judge/real/real_checks.h"

#include "sim/judge/programs/lifecycle.h"

size_t real_checks_size(const struct scenario *scenario)
{
	return sizeof(struct real_checks) + scenario->node_count * sizeof(struct real_check_node) +
	       scenario->client_count * sizeof(struct tracker_window);
}

static void note_version(const struct judge *judge)
{
	const uint32_t *parts = judge->logged->version;
	const uint32_t version = RELEASE_NUMBER(parts[0], parts[1], parts[2]) + (parts[3] != 0);

	if (version > real_checks(judge)->version)
		real_checks(judge)->version = version;
}

static void follow_programs(const struct judge *judge)
{
	struct real_checks *checks = real_checks(judge);

	if (judge->seen->kind == OBSERVE_PROGRAM_STARTED) {
		checks->ran_program = 1;
		checks->started_alone = 0;
	} else if (judge->seen->kind == OBSERVE_NODE_UP && !any_instance_lives(judge)) {
		checks->started_alone |= node_bit(judge->seen->node);
	}
}

void real_checks_before(const struct judge *judge)
{
	follow_programs(judge);
	if (judge->seen->kind == OBSERVE_LOG)
		note_version(judge);
	ring_rules_observe(judge);
	knet_restarts_observe(judge);
	cfg_requests_observe(judge);
	program_requests_observe(judge);
	settings_rules_observe(judge);
	log_rules_observe(judge);
	vote_rules_observe(judge);
	tracker_rules_observe(judge);
}

void real_checks_after(const struct judge *judge)
{
	ring_clock_observe(judge);
}

void real_checks_settled(const struct judge *judge)
{
	struct real_checks *checks = real_checks(judge);

	ring_rules_settled(judge);
	cfg_requests_settled(judge);
	settings_rules_settled(judge);
	vote_rules_settled(judge);
	tracker_rules_settled(judge);
	if (checks->started_alone == all_nodes(judge) && !checks->has_waived_violation &&
	    !checks->clock.has_timed_out)
		checks->ran_program = 0;
}
