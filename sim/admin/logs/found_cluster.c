/*
 * Without a corosync.conf the cluster is made up: nodes and votes that the logs name, and the settings that would explain
 * who was quorate with half of the votes.
 */
#include "sim/admin/logs/found_cluster.h"

#include "sim/base/yaml_text.h"

/* knet names its peers by id, udpu by address. */
static bool shows_knet(const struct members *members)
{
	for (uint32_t i = 0; i < members->count; i++)
		for (uint32_t j = 0; j < members->list[i].count; j++)
			if (members->list[i].facts[j].kind == FACT_PEER && members->list[i].facts[j].nodeid)
				return true;
	return false;
}

static const struct fact *find_fact(const struct members *members, enum fact_kind kind)
{
	for (uint32_t i = 0; i < members->count; i++)
		for (uint32_t j = 0; j < members->list[i].count; j++)
			if (members->list[i].facts[j].kind == kind)
				return &members->list[i].facts[j];
	return NULL;
}

/* A node's votes, where debug lines tell them. */
static uint32_t votes_of(const struct members *members, uint32_t nodeid)
{
	for (uint32_t i = 0; i < members->count; i++)
		for (uint32_t j = 0; j < members->list[i].count; j++) {
			const struct fact *fact = &members->list[i].facts[j];

			if (fact->kind == FACT_VOTES && fact->nodeid == nodeid)
				return fact->number;
		}
	return 1;
}

static uint32_t votes_in(const struct members *members, const struct ids *ids)
{
	uint32_t votes = 0;

	for (uint32_t i = 0; i < members->count; i++)
		if (!ids || ids_have(ids, members->list[i].nodeid))
			votes += votes_of(members, members->list[i].nodeid);
	return votes;
}

struct halves { /* parts with exactly half of the votes that were quorate */
	bool any, with_lowest, without_lowest;
};

static struct halves quorate_halves(const struct lives_story *story, const struct members *members)
{
	const uint32_t votes = votes_in(members, NULL);
	struct halves halves = {0};

	for (uint32_t i = 0; i < story->count; i++)
		for (uint32_t j = 0; story->steps[i].settled && j < members->count; j++) {
			const struct fact *view = story->steps[i].views[j];

			if (story->steps[i].quorate[j] != 1 || !view || votes_in(members, &view->list) * 2 != votes)
				continue;
			halves.any = true;
			if (ids_have(&view->list, members->list[0].nodeid))
				halves.with_lowest = true;
			else
				halves.without_lowest = true;
		}
	return halves;
}

/* Half of the votes is enough with two_node, which waits for all, or for one of the halves with a tie breaker. */
static void put_features(const struct lives_story *story, const struct members *members, uint32_t votes, FILE *to)
{
	const struct halves halves = quorate_halves(story, members);
	const struct fact *waits = find_fact(members, FACT_WAITING);
	bool two_node = halves.any && members->count == 2 &&
			(waits || find_fact(members, FACT_FENCED) || (halves.with_lowest && halves.without_lowest));
	struct yaml yaml = {to, false};

	yaml_open(&yaml, NULL, '{');
	if (two_node) {
		yaml_number(&yaml, "two_node", 1);
	} else if (halves.any && halves.with_lowest != halves.without_lowest) {
		yaml_number(&yaml, "auto_tie_breaker", 1);
		yaml_word(&yaml, "auto_tie_breaker_node", halves.with_lowest ? "lowest" : "highest");
	}
	if (two_node ? !waits : waits != NULL)
		yaml_number(&yaml, "wait_for_all", !two_node);
	if (waits && waits->other != votes)
		yaml_number(&yaml, "expected_votes", waits->other);
	yaml_close(&yaml, '}');
	fputc('\n', to);
}

bool cluster_shown_halves(const struct lives_story *story, const struct members *members)
{
	return quorate_halves(story, members).any;
}

void cluster_put(const struct lives_story *story, const struct members *members, FILE *to)
{
	uint32_t votes = 0;

	fputs("cluster:\n  nodes: [", to);
	for (uint32_t i = 0; i < members->count; i++) {
		uint32_t its = votes_of(members, members->list[i].nodeid);

		fprintf(to, "%s{nodeid: %u, quorum_votes: %u}", i ? ", " : "", members->list[i].nodeid, its);
		votes += its;
	}
	fputs("]\n  quorum: ", to);
	put_features(story, members, votes, to);
	fprintf(to, "totem: {transport: %s", shows_knet(members) ? "knet" : "udpu");
	if (members->token_ms >= 30 && members->consensus_ms >= 50)
		fprintf(to, ", token: %u, token_coefficient: 0, consensus: %u", members->token_ms,
			members->consensus_ms);
	fputs("}\n", to);
}
