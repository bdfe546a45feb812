/* Writes what a step expects, as YAML (write_*) and as JSON (dump_*). */
#include "sim/scenario/write_expect.h"

#include "sim/scenario/dump_parts.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/vocabulary.h"
#include "sim/scenario/write_programs.h"

/* NULL: it is part of an `all` or `others` that has been written. */
static const char *node_key(const struct scenario *scenario, uint32_t node, enum node_scope scope, bool *has_all,
			    char key[NODE_ROOM])
{
	if (scope == NODE_NAMED)
		return node_called(scenario, node, key);
	if (*has_all)
		return NULL;
	*has_all = true;
	return scope == NODE_OF_ALL ? "all" : "others";
}

static void write_quorate(struct yaml *yaml, const struct scenario *scenario, const struct expectation *expect)
{
	char id[NODE_ROOM];
	bool has_all = false;

	yaml_open(yaml, "quorate", '{');
	for (uint32_t i = 0; i < expect->quorate_count; i++) {
		const char *key = node_key(scenario, expect->quorate[i].node, expect->quorate[i].scope, &has_all, id);

		if (key)
			yaml_bool(yaml, key, expect->quorate[i].quorate);
	}
	yaml_close(yaml, '}');
}

static void write_ids(struct yaml *yaml, const struct scenario *scenario, const char *key, const uint32_t *ids,
		      uint32_t count)
{
	char id[NODE_ROOM];

	yaml_open(yaml, key, '[');
	for (uint32_t i = 0; i < count; i++)
		yaml_word(yaml, NULL, nodeid_called(scenario, ids[i], id));
	yaml_close(yaml, ']');
}

static void write_members(struct yaml *yaml, const struct scenario *scenario, const struct expectation *expect)
{
	char id[NODE_ROOM];
	bool has_all = false;

	yaml_open(yaml, "members", '{');
	for (uint32_t i = 0; i < expect->members_count; i++) {
		const struct node_truth *truth = &expect->members[i];
		const char *key = node_key(scenario, truth->node, truth->scope, &has_all, id);

		if (key)
			write_ids(yaml, scenario, key, truth->members, truth->count);
	}
	yaml_close(yaml, '}');
}

static void write_info_fields(struct yaml *yaml, const struct info_pattern *pattern)
{
	const struct vq_info *info = &pattern->info;

	for (uint32_t i = 0; i < INFO_FIELD_COUNT; i++) {
		const char *name = info_field_name((enum info_field)i);

		if ((pattern->given >> i & 1u) == 0)
			continue;
		if (i == INFO_QDEVICE_NAME)
			yaml_text(yaml, name, info->qdevice_name);
		else
			yaml_number(yaml, name, info_field_number(info, (enum info_field)i));
	}
}

/* By node, a list for each: what was asked of several nodes stands in the order asked. */
static void write_info(struct yaml *yaml, const struct scenario *scenario, const struct expectation *expect)
{
	char key[NODE_ROOM];
	bool has_all = false;

	yaml_open(yaml, "info", '{');
	for (uint32_t i = 0; i < expect->info_count; i++) {
		const struct info_pattern *pattern = &expect->info[i];

		if (i == 0 || pattern[-1].node != pattern->node) {
			const char *node = node_key(scenario, pattern->node, pattern->scope, &has_all, key);

			if (!node) /* the others come last */
				break;
			yaml_open(yaml, node, '[');
		}
		yaml_open(yaml, NULL, '{');
		if (pattern->of)
			yaml_word(yaml, "of", nodeid_called(scenario, pattern->of, key));
		write_info_fields(yaml, pattern);
		yaml_close(yaml, '}');
		if (i + 1 == expect->info_count || pattern[1].node != pattern->node)
			yaml_close(yaml, ']');
	}
	yaml_close(yaml, '}');
}

static void write_entries(struct yaml *yaml, const struct scenario *scenario, const struct callback_pattern *pattern)
{
	bool members = pattern->given & PATTERN_MEMBERS, ordered = pattern->given & PATTERN_NODES_ORDERED;
	char key[NODE_ROOM];

	if (!members && !ordered && !(pattern->given & PATTERN_NODES))
		return;
	yaml_open(yaml, members ? "members" : "nodes", members || ordered ? '[' : '{');
	for (uint32_t i = 0; i < pattern->count; i++) {
		const struct vq_entry *entry = &pattern->entries[i];
		const char *node = nodeid_called(scenario, entry->nodeid, key);

		if (members)
			yaml_word(yaml, NULL, node);
		else if (!ordered)
			yaml_number(yaml, node, entry->state);
		else {
			yaml_open(yaml, NULL, '[');
			yaml_word(yaml, NULL, node);
			yaml_number(yaml, NULL, entry->state);
			yaml_close(yaml, ']');
		}
	}
	yaml_close(yaml, members || ordered ? ']' : '}');
}

static void write_pattern(struct yaml *yaml, const struct scenario *scenario, const struct callback_pattern *pattern)
{
	yaml_open(yaml, NULL, '{');
	yaml_open(yaml, callback_name(pattern->kind), '{');
	if (pattern->given & PATTERN_CONTEXT)
		yaml_number(yaml, "context", pattern->context);
	if (pattern->given & (PATTERN_RING_NODEID | PATTERN_RING_SEQ)) {
		yaml_open(yaml, "ring", '{');
		if (pattern->given & PATTERN_RING_NODEID)
			yaml_number(yaml, "nodeid", pattern->ring.nodeid);
		if (pattern->given & PATTERN_RING_SEQ)
			yaml_number(yaml, "seq", pattern->ring.seq);
		yaml_close(yaml, '}');
	}
	if (pattern->given & PATTERN_QUORATE)
		yaml_number(yaml, "quorate", pattern->quorate);
	if (pattern->given & PATTERN_EXPECTED_VOTES)
		yaml_number(yaml, "expected_votes", pattern->expected_votes);
	write_entries(yaml, scenario, pattern);
	if (pattern->given & PATTERN_EXTRA_NODE)
		yaml_number(yaml, "node", pattern->extra.nodeid);
	write_extra_info(yaml, pattern->extra);
	if (pattern->given & PATTERN_JOINED)
		write_ids(yaml, scenario, "joined", pattern->joined, pattern->joined_count);
	if (pattern->given & PATTERN_LEFT)
		write_ids(yaml, scenario, "left", pattern->left, pattern->left_count);
	yaml_close(yaml, '}');
	yaml_close(yaml, '}');
}

static void write_callbacks(struct yaml *yaml, const struct scenario *scenario, const struct expectation *expect,
			    enum expect_key key)
{
	yaml_open(yaml, expect_key_name(key), '{');
	for (uint32_t i = 0; i < expect->callbacks_count; i++) {
		const struct callbacks_expected *callbacks = &expect->callbacks[i];
		const struct scenario_client *client = &scenario->clients[callbacks->client];
		char name[NODE_ROOM + 512], id[NODE_ROOM];

		if (callbacks->key != key)
			continue;
		(void)snprintf(name, sizeof name, "%s@%s", client->name, node_called(scenario, client->node, id));
		if (yaml->comma)
			fputs(", ", yaml->to);
		yaml->comma = false;
		yaml_put_text(name, yaml->to);
		fputs(": ", yaml->to);
		yaml_open(yaml, NULL, '[');
		for (uint32_t j = 0; j < callbacks->count; j++)
			write_pattern(yaml, scenario, &callbacks->patterns[j]);
		yaml_close(yaml, ']');
	}
	yaml_close(yaml, '}');
}

static void write_reply(struct yaml *yaml, const struct reply_pattern *reply)
{
	if (!reply->at.line)
		return;
	yaml_open(yaml, "reply", '{');
	if (reply->error)
		yaml_word(yaml, "error", vq_error_name(reply->error));
	if (reply->has_context)
		yaml_number(yaml, "context", reply->context);
	if (reply->has_dispatched)
		yaml_number(yaml, "dispatched", reply->dispatched);
	if (reply->has_quorate)
		yaml_bool(yaml, "quorate", reply->quorate);
	write_info_fields(yaml, &reply->info);
	write_extra_info(yaml, reply->extra);
	yaml_close(yaml, '}');
}

static void write_logs(struct yaml *yaml, const struct scenario *scenario, const struct expectation *expect)
{
	char key[NODE_ROOM];

	yaml_open(yaml, "log", '{');
	for (uint32_t i = 0; i < expect->log_count; i++) {
		const struct log_pattern *log = &expect->logs[i];

		yaml_open(yaml, node_called(scenario, log->node, key), '[');
		for (uint32_t line = 0; line < log->count; line++)
			yaml_text(yaml, NULL, log->lines[line]);
		yaml_close(yaml, ']');
	}
	yaml_close(yaml, '}');
}

void write_expect_keys(struct yaml *yaml, const struct scenario *scenario, const struct expectation *expect)
{
	char key[NODE_ROOM];

	if (expect->quorate_count)
		write_quorate(yaml, scenario, expect);
	if (expect->members_count)
		write_members(yaml, scenario, expect);
	if (expect->info_count)
		write_info(yaml, scenario, expect);
	for (enum expect_key k = 0; k < EXPECT_KEY_COUNT; k++)
		if (expect_key_is(k, ABOUT_CLIENT) && expect_count(expect, k))
			write_callbacks(yaml, scenario, expect, k);
	write_reply(yaml, &expect->reply);
	if (expect->refused_count) {
		yaml_open(yaml, "refused", '{');
		for (uint32_t i = 0; i < expect->refused_count; i++)
			yaml_text(yaml, node_called(scenario, expect->refused[i].node, key),
				  expect->refused[i].message);
		yaml_close(yaml, '}');
	}
	if (expect->log_count)
		write_logs(yaml, scenario, expect);
	write_program_expect(yaml, scenario, expect);
	if (expect->has_split_brain)
		yaml_bool(yaml, "split_brain", expect->split_brain);
}

void write_always(struct yaml *yaml, const struct scenario *scenario, const struct expectation *always)
{
	yaml_open(yaml, "always", '{');
	write_expect_keys(yaml, scenario, always);
	yaml_close(yaml, '}');
}

void write_expect(struct yaml *yaml, const struct scenario *scenario, const struct expectation *expect)
{
	yaml_open(yaml, "expect", '{');
	if (expect->always)
		write_always(yaml, scenario, expect->always);
	if (expect->within_at.line)
		yaml_duration(yaml, "within", expect->within_ns);
	write_expect_keys(yaml, scenario, expect);
	yaml_close(yaml, '}');
}

/* ---- JSON ---- */

static void dump_quorate(struct dump *dump, const struct expectation *expect)
{
	char key[16];

	json_open(&dump->json, "quorate", '{');
	for (uint32_t i = 0; i < expect->quorate_count; i++)
		json_bool(&dump->json, id_key(dump, expect->quorate[i].node, key), expect->quorate[i].quorate);
	json_close(&dump->json, '}');
}

static void dump_ids(struct dump *dump, const char *key, const uint32_t *ids, uint32_t count)
{
	json_open(&dump->json, key, '[');
	for (uint32_t i = 0; i < count; i++)
		json_number(&dump->json, NULL, ids[i]);
	json_close(&dump->json, ']');
}

static void dump_members(struct dump *dump, const struct expectation *expect)
{
	char key[16];

	json_open(&dump->json, "members", '{');
	for (uint32_t i = 0; i < expect->members_count; i++)
		dump_ids(dump, id_key(dump, expect->members[i].node, key), expect->members[i].members,
			 expect->members[i].count);
	json_close(&dump->json, '}');
}

static void dump_info_fields(struct dump *dump, const struct info_pattern *pattern)
{
	const struct vq_info *info = &pattern->info;

	for (uint32_t i = 0; i < INFO_FIELD_COUNT; i++) {
		const char *name = info_field_name((enum info_field)i);

		if ((pattern->given >> i & 1u) == 0)
			continue;
		if (i == INFO_QDEVICE_NAME)
			json_text(&dump->json, name, info->qdevice_name);
		else
			json_number(&dump->json, name, info_field_number(info, (enum info_field)i));
	}
}

static void dump_info(struct dump *dump, const struct expectation *expect)
{
	json_open(&dump->json, "info", '[');
	for (uint32_t i = 0; i < expect->info_count; i++) {
		json_open(&dump->json, NULL, '{');
		json_number(&dump->json, "node", id_of(dump, expect->info[i].node));
		json_number(&dump->json, "of", expect->info[i].of);
		dump_info_fields(dump, &expect->info[i]);
		json_close(&dump->json, '}');
	}
	json_close(&dump->json, ']');
}

static void dump_entries(struct dump *dump, const struct callback_pattern *pattern)
{
	const char *key = pattern->given & PATTERN_MEMBERS ? "members"
			  : pattern->given & PATTERN_NODES ? "nodes"
							   : "nodes_ordered";

	if ((pattern->given & (PATTERN_MEMBERS | PATTERN_NODES | PATTERN_NODES_ORDERED)) == 0)
		return;
	json_open(&dump->json, key, '[');
	for (uint32_t i = 0; i < pattern->count; i++) {
		if (pattern->given & PATTERN_MEMBERS) {
			json_number(&dump->json, NULL, pattern->entries[i].nodeid);
			continue;
		}
		json_open(&dump->json, NULL, '[');
		json_number(&dump->json, NULL, pattern->entries[i].nodeid);
		json_number(&dump->json, NULL, pattern->entries[i].state);
		json_close(&dump->json, ']');
	}
	json_close(&dump->json, ']');
}

static void dump_pattern(struct dump *dump, const struct callback_pattern *pattern)
{
	json_open(&dump->json, NULL, '{');
	json_text(&dump->json, "callback", callback_name(pattern->kind));
	dump_at(dump, pattern->at);
	if (pattern->given & PATTERN_CONTEXT)
		json_number(&dump->json, "context", pattern->context);
	if (pattern->given & PATTERN_RING_NODEID)
		json_number(&dump->json, "ring_nodeid", pattern->ring.nodeid);
	if (pattern->given & PATTERN_RING_SEQ)
		json_number(&dump->json, "ring_seq", pattern->ring.seq);
	if (pattern->given & PATTERN_QUORATE)
		json_number(&dump->json, "quorate", pattern->quorate);
	if (pattern->given & PATTERN_EXPECTED_VOTES)
		json_number(&dump->json, "expected_votes", pattern->expected_votes);
	dump_entries(dump, pattern);
	if (pattern->given & PATTERN_EXTRA_NODE)
		json_number(&dump->json, "nodeid", pattern->extra.nodeid);
	dump_extra_info(dump, pattern->extra);
	if (pattern->given & PATTERN_JOINED)
		dump_ids(dump, "joined", pattern->joined, pattern->joined_count);
	if (pattern->given & PATTERN_LEFT)
		dump_ids(dump, "left", pattern->left, pattern->left_count);
	json_close(&dump->json, '}');
}

/* Those of callbacks_include are listed under "callbacks". */
static void dump_callbacks(struct dump *dump, const struct expectation *expect, enum expect_key key)
{
	json_open(&dump->json, expect_key_name(key), '[');
	for (uint32_t i = 0; i < expect->callbacks_count; i++) {
		const struct callbacks_expected *callbacks = &expect->callbacks[i];

		if ((callbacks->key == EXPECT_CALLBACKS_INCLUDE ? EXPECT_CALLBACKS : callbacks->key) != key)
			continue;
		json_open(&dump->json, NULL, '{');
		dump_client(dump, callbacks->client);
		if (key == EXPECT_CALLBACKS)
			json_bool(&dump->json, "include", callbacks->key == EXPECT_CALLBACKS_INCLUDE);
		json_open(&dump->json, "patterns", '[');
		for (uint32_t j = 0; j < callbacks->count; j++)
			dump_pattern(dump, &callbacks->patterns[j]);
		json_close(&dump->json, ']');
		json_close(&dump->json, '}');
	}
	json_close(&dump->json, ']');
}

static void dump_reply(struct dump *dump, const struct reply_pattern *reply)
{
	if (reply->at.line == 0)
		return;
	json_open(&dump->json, "reply", '{');
	if (reply->error != 0)
		json_text(&dump->json, "error", vq_error_name(reply->error));
	if (reply->has_context)
		json_number(&dump->json, "context", reply->context);
	if (reply->has_dispatched)
		json_number(&dump->json, "dispatched", reply->dispatched);
	if (reply->has_quorate)
		json_bool(&dump->json, "quorate", reply->quorate);
	dump_info_fields(dump, &reply->info);
	dump_extra_info(dump, reply->extra);
	json_close(&dump->json, '}');
}

static void dump_refused(struct dump *dump, const struct expectation *expect)
{
	char key[16];

	json_open(&dump->json, "refused", '{');
	for (uint32_t i = 0; i < expect->refused_count; i++)
		json_text(&dump->json, id_key(dump, expect->refused[i].node, key), expect->refused[i].message);
	json_close(&dump->json, '}');
}

static void dump_logs(struct dump *dump, const struct expectation *expect)
{
	char key[16];

	json_open(&dump->json, "log", '{');
	for (uint32_t i = 0; i < expect->log_count; i++) {
		json_open(&dump->json, id_key(dump, expect->logs[i].node, key), '[');
		for (uint32_t line = 0; line < expect->logs[i].count; line++)
			json_text(&dump->json, NULL, expect->logs[i].lines[line]);
		json_close(&dump->json, ']');
	}
	json_close(&dump->json, '}');
}

/* "quorate_if_started": [1, 2] */
static void dump_scope(struct dump *dump, const struct expectation *expect, enum expect_key key,
		       enum node_scope scope)
{
	char name[64];
	uint32_t previous = UINT32_MAX;

	(void)snprintf(name, sizeof name, "%s_%s", expect_key_name(key),
		       scope == NODE_OF_ALL ? "if_started" : "others");
	for (uint32_t i = 0; i < expect_count(expect, key); i++) {
		const struct expect_node_item *item = (const void *)expect_item_at(expect, key, i);

		if (item->scope != scope || item->node == previous)
			continue;
		if (previous == UINT32_MAX)
			json_open(&dump->json, name, '[');
		previous = item->node;
		json_number(&dump->json, NULL, id_of(dump, item->node));
	}
	if (previous != UINT32_MAX)
		json_close(&dump->json, ']');
}

void dump_expected(struct dump *dump, const struct expectation *expect)
{
	dump_at(dump, expect->at);
	if (expect->quorate_count)
		dump_quorate(dump, expect);
	if (expect->members_count)
		dump_members(dump, expect);
	if (expect->info_count)
		dump_info(dump, expect);
	if (expect_total(expect, SPAN_EVENTS | ABOUT_CLIENT | WITHIN_WAITS))
		dump_callbacks(dump, expect, EXPECT_CALLBACKS);
	for (enum expect_key key = EXPECT_CALLBACKS_EXCLUDE; key <= EXPECT_CALLBACKS_LAST; key++)
		if (expect_count(expect, key))
			dump_callbacks(dump, expect, key);
	dump_reply(dump, &expect->reply);
	if (expect->refused_count)
		dump_refused(dump, expect);
	if (expect->log_count)
		dump_logs(dump, expect);
	dump_program_expect(&dump->json, dump->scenario, expect);
	if (expect->has_split_brain)
		json_bool(&dump->json, "split_brain", expect->split_brain);
	for (enum expect_key key = 0; key < EXPECT_KEY_COUNT; key++)
		for (enum node_scope scope = NODE_OF_ALL; expect_key_is(key, ABOUT_NODE) && scope <= NODE_OF_OTHERS;
		     scope++)
			dump_scope(dump, expect, key, scope);
}
