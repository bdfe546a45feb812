/*
 * Totem's times, checked as corosync checks them. Its sums are of single precision, which shows in what it says.
 */
#include <stdio.h>

#include "sim/conf/conf_times.h"

#define LEAST_MS 30u
#define LEAST_HOLD_MS 14u

struct conf_times conf_times(const struct conf_map *map)
{
	return (struct conf_times){
		.token = conf_map_number(map, "totem.token", 0),
		.token_coefficient = conf_map_number(map, "totem.token_coefficient", 650),
		.token_warning = conf_map_number(map, "totem.token_warning", 75),
		.token_retransmit = conf_map_number(map, "totem.token_retransmit", 0),
		.retransmits_before_loss = conf_map_number(map, "totem.token_retransmits_before_loss_const", 0),
		.hold = conf_map_number(map, "totem.hold", 0),
		.join = conf_map_number(map, "totem.join", 0),
		.consensus = conf_map_number(map, "totem.consensus", 0),
		.merge = conf_map_number(map, "totem.merge", 0),
		.downcheck = conf_map_number(map, "totem.downcheck", 0),
		.max_network_delay = conf_map_number(map, "totem.max_network_delay", 0),
	};
}

static uint32_t or_default(uint32_t given, uint32_t otherwise)
{
	return given != 0 ? given : otherwise;
}

/* What does not fit 31 bits becomes the least number there is, whose sign then does not count. */
static uint32_t whole_number(double number)
{
	float single = (float)number;

	return single < 2147483648.0f ? (uint32_t)single : 2147483648u;
}

static bool is_short(struct conf_fault *fault, const char *key, const char *name, uint32_t ms, uint32_t least)
{
	fault->key = key;
	if (ms < least)
		(void)snprintf(fault->words, sizeof(fault->words),
			       "The %s parameter (%u ms) may not be less than (%u ms).", name, ms, least);
	if (ms < least && ms > 0) /* seconds, most likely */
		(void)snprintf(fault->instead, sizeof(fault->instead),
			       "the unit is milliseconds: write %u000 for %u s", ms, ms);
	return ms < least;
}

static bool is_warning_wrong(struct conf_fault *fault, uint32_t percent)
{
	fault->key = "token_warning";
	if (percent > 100)
		(void)snprintf(fault->words, sizeof(fault->words),
			       "The token warning parameter (%d%%) must be between 0 (disabled) and 100.",
			       (int)percent);
	return percent > 100;
}

/* The token is sent again so many times before it counts as lost; each time wants its 30 ms. */
static bool is_retransmit_short(struct conf_fault *fault, const struct conf_times *times, uint32_t token)
{
	uint32_t retransmits = or_default(times->retransmits_before_loss, 4);

	if (times->token_retransmit != 0)
		return is_short(fault, "token_retransmit", "token retransmit timeout", times->token_retransmit,
				LEAST_MS);
	if (whole_number(token / (retransmits + 0.2)) >= LEAST_MS)
		return false;
	fault->key = times->token != 0 ? "token" : "token_retransmits_before_loss_const";
	(void)snprintf(fault->words, sizeof(fault->words),
		       "Not appropriate token or token_retransmits_before_loss_const value set");
	(void)snprintf(fault->instead, sizeof(fault->instead),
		       "the effective token timeout, here %u ms, must be at least %llu ms", token,
		       (unsigned long long)retransmits * LEAST_MS + LEAST_MS / 5);
	return true;
}

static bool is_consensus_short(struct conf_fault *fault, const struct conf_times *times, uint32_t token)
{
	uint32_t consensus = or_default(times->consensus, whole_number(token * 1.2)),
		 join = or_default(times->join, 50);

	if (is_short(fault, "consensus", "consensus timeout", consensus, LEAST_MS))
		return true;
	if (consensus >= join)
		return false;
	fault->key = times->join != 0 ? "join" : times->consensus != 0 ? "consensus" : "token";
	(void)snprintf(fault->words, sizeof(fault->words),
		       "The consensus timeout parameter (%d ms) may not be less than join timeout (%d ms).",
		       (int)consensus, (int)join);
	return true;
}

bool conf_times_taken(const struct conf_times *times, uint32_t nodes, struct conf_fault *fault)
{
	uint32_t more = nodes > 2 ? (nodes - 2) * times->token_coefficient : 0;
	uint32_t token = or_default(times->token, 3000) + more;

	fault->instead[0] = '\0';
	return !(is_short(fault, "max_network_delay", "max_network_delay", or_default(times->max_network_delay, 50),
			  LEAST_MS) ||
		 is_short(fault, "token", "token timeout", token, LEAST_MS) ||
		 is_warning_wrong(fault, times->token_warning) || is_retransmit_short(fault, times, token) ||
		 is_short(fault, "hold", "token hold timeout", or_default(times->hold, LEAST_HOLD_MS),
			  LEAST_HOLD_MS) ||
		 is_short(fault, "join", "join timeout", or_default(times->join, 50), LEAST_MS) ||
		 is_consensus_short(fault, times, token) ||
		 is_short(fault, "merge", "merge timeout", or_default(times->merge, 200), LEAST_MS) ||
		 is_short(fault, "downcheck", "downcheck timeout", or_default(times->downcheck, 1000), LEAST_MS));
}

bool totem_taken(const struct totem *totem, uint32_t nodes, char logged[CONF_WORDS_MAX])
{
	const struct conf_times times = {
		.token = totem->token_ms,
		.token_coefficient = totem->token_coefficient_ms,
		.join = totem->join_ms,
		.consensus = totem->consensus_ms,
		.merge = totem->merge_ms,
		.retransmits_before_loss = totem->retransmits,
		.token_retransmit = totem->token_retransmit_ms,
		.hold = totem->hold_ms,
	};
	struct conf_fault fault;

	if (conf_times_taken(&times, nodes, &fault))
		return true;
	(void)snprintf(logged, CONF_WORDS_MAX, "error   [MAIN  ] parse error in config: %.200s", fault.words);
	return false;
}
