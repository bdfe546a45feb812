#include "sim/admin/cluster_report/conf_changes.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/conf/conf.h"
#include "sim/admin/survey/causes.h"

#define QUORUM "quorum."

static const struct removal {
	enum conf_edit edit;
	const char *key; /* keys that begin with it go too, such as auto_tie_breaker_node */
} removals[] = {
	{REMOVE_TWO_NODE, "two_node"},
	{REMOVE_TIE_BREAKER, "auto_tie_breaker"},
	{REMOVE_LAST_MAN, "last_man_standing"},
	{REMOVE_DOWNSCALE, "allow_downscale"},
	{REMOVE_WAIT_FOR_ALL, "wait_for_all"},
	{REMOVE_EXPECTED_VOTES, "expected_votes"},
	{REMOVE_DEVICE, "device."},
	{0},
};

static bool has_device(const struct conf *conf)
{
	return conf->config.device_model && *conf->config.device_model;
}

uint32_t conf_possible_edits(const struct scenario *scenario)
{
	const struct conf *conf = scenario->conf;
	const struct vq_config *config = &conf->config;
	const bool has_ffsplit = has_device(conf) && strcmp(conf->device.algorithm, "ffsplit") == 0;
	uint32_t edits =
		(config->expected_votes ? REMOVE_EXPECTED_VOTES : 0) |
		(config->given & VQ_KEY_WAIT_FOR_ALL ? REMOVE_WAIT_FOR_ALL : 0) |
		(config->allow_downscale ? REMOVE_DOWNSCALE : 0) | (config->last_man_standing ? REMOVE_LAST_MAN : 0) |
		(config->auto_tie_breaker ? REMOVE_TIE_BREAKER : 0) | (config->two_node ? REMOVE_TWO_NODE : 0) |
		(has_device(conf) ? REMOVE_DEVICE : 0) | (has_ffsplit ? 0 : SET_FFSPLIT);

	for (uint32_t node = 0; node < conf->node_count; node++)
		edits |= conf->nodes[node].votes == 1 ? 0 : SET_ONE_VOTE;
	return edits;
}

static bool is_removed(const char *path, uint32_t edits)
{
	static const char *const of_device[] = {"quorum.device.votes", "quorum.device.net.algorithm", NULL};
	static const char *const of_totem[] = {"totem.token", "totem.token_coefficient", "totem.consensus", NULL};

	for (const struct removal *row = removals; row->key; row++)
		if (edits & row->edit && strncmp(path, QUORUM, strlen(QUORUM)) == 0 &&
		    strncmp(path + strlen(QUORUM), row->key, strlen(row->key)) == 0)
			return strcmp(path, "quorum.expected_votes_tracking") != 0;
	return (edits & SET_ONE_VOTE && strstr(path, ".quorum_votes")) ||
	       (edits & SET_FFSPLIT && text_is_in(path, of_device)) ||
	       (edits & SET_TIMEOUTS && text_is_in(path, of_totem));
}

static void write_additions(const struct conf *conf, const struct conf_change *change, const char *after, FILE *to)
{
	const bool adds_device = change->edits & SET_FFSPLIT && !has_device(conf);

	if (strcmp(after, "quorum.provider") == 0 && change->edits & SET_FFSPLIT)
		fprintf(to, "device {\nmodel: net\nvotes: 1\nnet {\nalgorithm: ffsplit\n%s}\n}\n",
			adds_device ? "host: qnetd.invalid\n" : "");
	if (strcmp(after, "totem.version") != 0)
		return;
	if (adds_device && !conf->cluster_name)
		fputs("cluster_name: cluster\n", to);
	if (change->edits & SET_TIMEOUTS)
		fprintf(to, "token: %u\ntoken_coefficient: %u\n", change->totem.token_ms,
			change->totem.token_coefficient_ms);
}

/* By line number: the key that the line sets, or NULL. */
static const char **keys_by_line(const struct conf *conf)
{
	size_t count = 2;
	const char **keys;

	for (const char *at = conf->text; *at; at++)
		count += *at == '\n';
	keys = (const char **)allocate(count, sizeof *keys);
	for (const struct conf_value *value = conf->map.slots; value < conf->map.slots + conf->map.room; value++)
		if (value->path && value->line < count)
			keys[value->line] = value->path;
	return keys;
}

char *conf_change_apply(const struct scenario *scenario, const struct conf_change *change)
{
	const struct conf *conf = scenario->conf;
	const char **keys = keys_by_line(conf), *line = conf->text;
	struct text_stream stream;
	FILE *to = text_open(&stream);

	for (uint32_t number = 1; *line; number++) {
		const size_t size = strcspn(line, "\n");

		if (!keys[number] || !is_removed(keys[number], change->edits))
			fprintf(to, "%.*s\n", (int)size, line);
		if (keys[number])
			write_additions(conf, change, keys[number], to);
		line += size + (line[size] == '\n');
	}
	free((void *)keys);
	return text_close(&stream);
}

static void describe_timeouts(const struct scenario *scenario, const struct totem *shorter, FILE *to)
{
	const struct totem *now = &scenario->totem;

	if (shorter->token_ms != now->token_ms)
		fprintf(to, "Set token: %u (now %u). ", shorter->token_ms, now->token_ms);
	if (shorter->token_coefficient_ms != now->token_coefficient_ms)
		fprintf(to, "Set token_coefficient: %u (now %u), which requires low latency between all nodes. ",
			shorter->token_coefficient_ms, now->token_coefficient_ms);
	if (now->consensus_ms)
		fprintf(to, "Remove consensus: %u. ", now->consensus_ms);
}

char *conf_change_describe(const struct scenario *scenario, const struct conf_change *change)
{
	const struct conf *conf = scenario->conf;
	struct text_stream stream;
	FILE *to = text_open(&stream);
	char *text;

	for (const struct removal *row = removals; row->key; row++)
		if (change->edits & row->edit) {
			text = cause_setting(scenario, row->edit == REMOVE_DEVICE ? "the quorum device" : row->key);
			fprintf(to, "Remove %s. ", text);
			free(text);
		}
	if (change->edits & SET_ONE_VOTE)
		fputs("Set quorum_votes: 1 for each node. ", to);
	if (change->edits & SET_FFSPLIT && has_device(conf))
		fputs("Set algorithm: ffsplit and votes: 1 for the quorum device. ", to);
	else if (change->edits & SET_FFSPLIT)
		fprintf(to,
			"Add a quorum device (model: net, votes: 1, algorithm: ffsplit) with qnetd outside the "
			"cluster%s. ",
			conf->cluster_name ? "" : ", and the cluster_name that it requires");
	if (change->edits & SET_TIMEOUTS)
		describe_timeouts(scenario, &change->totem, to);
	text = text_close(&stream);
	text[strlen(text) - 1] = '\0';
	return text;
}
