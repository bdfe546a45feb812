#include "sim/scenario/read/empty_values.h"

#include "sim/base/text.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/read/short_forms.h"
#include "sim/scenario/read/stale_names.h"

struct placeholders {
	struct reader *reader;
	const struct step *step;
	enum expect_key key; /* the current one */
	bool has_any;
	bool is_updated; /* empty values are allowed, and the step is not from a base */
};

static const struct tree *field_placeholder(struct reader *reader, const struct tree *name)
{
	static const char *const lists[] = {"members", "joined", "left", "flags", NULL};
	const struct tree *one = new_scalar(reader, name->at, strcmp(name->text, "hex") == 0 ? "00" : "1");
	const struct tree *map = new_collection(reader, TREE_MAP, name->at, 0);

	if (text_is_in(name->text, lists))
		return new_collection(reader, TREE_LIST, name->at, 0);
	if (strcmp(name->text, "ring") == 0)
		return with_pair(reader, with_pair(reader, map, "nodeid", one), "seq", one);
	return strcmp(name->text, "nodes") == 0 ? map : one;
}

/* For one node, client, program or resource, or for a key that has none of these. */
static const struct tree *entry_placeholder(const struct placeholders *found, struct position at)
{
	static const char *const words[EXPECT_KEY_COUNT] = {[EXPECT_QUORATE] = "false",
							    [EXPECT_SPLIT_BRAIN] = "false",
							    [EXPECT_REFUSED] = "",
							    [EXPECT_EXIT] = "0"};

	if (words[found->key])
		return new_scalar(found->reader, at, words[found->key]);
	return new_collection(found->reader,
			      found->key == EXPECT_INFO || found->key == EXPECT_REPLY ? TREE_MAP : TREE_LIST, at, 0);
}

static void add_subject_name(const struct placeholders *found, struct tree *map, const char *name)
{
	if (!tree_get(map, name))
		add_pair(map, new_scalar(found->reader, map->at, name), entry_placeholder(found, map->at));
}

/* Every subject that the key can have. The name "*" stands for the resources, which only a run tells. */
static const struct tree *key_placeholder(const struct placeholders *found, struct position at)
{
	struct reader *reader = found->reader;
	const struct scenario *scenario = reader->scenario;
	struct tree *map = new_collection(reader, TREE_MAP, at,
					  scenario->node_count + scenario->client_count + scenario->program_count);
	bool is_any_running = false;

	if (expect_key_is(found->key, ABOUT_CALL | ABOUT_CLUSTER) ||
	    (expect_key_is(found->key, ABOUT_PROGRAM) && found->step->verb == VERB_RUN &&
	     !scenario->programs[found->step->program].name))
		return entry_placeholder(found, at);
	for (uint32_t i = 0; i < scenario->node_count; i++)
		is_any_running = is_any_running || reader->running[i];
	for (uint32_t i = 0; i < scenario->node_count && expect_key_is(found->key, ABOUT_NODE | ABOUT_DAEMON); i++)
		if (reader->running[i] || !is_any_running)
			add_subject_name(found, map, take_format(&reader->reading, "%u", reader->nodes[i].nodeid));
	for (uint32_t i = 0; i < reader->clients_so_far && expect_key_is(found->key, ABOUT_CLIENT); i++)
		if (!reader->clients[i].qdevice && !reader->clients[i].real)
			add_subject_name(found, map, reader->clients[i].name);
	for (uint32_t i = 0; i < scenario->program_count && expect_key_is(found->key, ABOUT_PROGRAM); i++)
		if (scenario->programs[i].name)
			add_subject_name(found, map, scenario->programs[i].name);
	if (found->key == EXPECT_RESOURCES)
		add_subject_name(found, map, "*");
	return map;
}

/* `depth` is 0 for the value of the key, and 1 for that of a subject. `refused: {1: }` and `- quorum:` are complete. */
static const struct tree *with_placeholders(struct placeholders *found, const struct tree *name,
					    const struct tree *value, uint32_t depth)
{
	const uint32_t width = value->kind == TREE_MAP ? 2 : 1;
	const bool is_entry = depth == 1 && found->key != EXPECT_REPLY;
	struct tree *copy = NULL;

	if (tree_is_null(value) && name && strcmp(name->text, "of") != 0 &&
	    !(is_entry && found->key == EXPECT_REFUSED) && !(depth == 3 && expect_key_is(found->key, ABOUT_CLIENT))) {
		found->has_any = true;
		return depth == 0 ? key_placeholder(found, name->at)
		       : is_entry ? entry_placeholder(found, name->at)
				  : field_placeholder(found->reader, name);
	}
	for (uint32_t i = width - 1; i < width * value->count; i += width) {
		const struct tree *item =
			with_placeholders(found, width == 2 ? value->items[i - 1] : NULL, value->items[i], depth + 1);

		if (item != value->items[i] && !copy) {
			copy = new_collection(found->reader, value->kind, value->at, value->count);
			memcpy((void *)copy->items, (const void *)value->items,
			       sizeof(void *) * width * value->count);
			copy->count = value->count;
		}
		if (copy)
			copy->items[i] = item;
	}
	return copy ? copy : value;
}

static void add_usual_key(struct reader *reader, struct tree *keys, enum expect_key key, const char *subject)
{
	const struct tree *value = new_scalar(reader, keys->at, "");

	if (subject)
		value = with_pair(reader, new_collection(reader, TREE_MAP, keys->at, 0), subject, value);
	add_pair(keys, new_scalar(reader, keys->at, expect_key_name(key)), value);
}

/* What an empty `expect` stands for: quorum, callbacks, fencing, and the step's own result. */
static const struct tree *usual_keys(struct reader *reader, const struct flat_step *flat, const struct step *step)
{
	struct tree *keys = new_collection(reader, TREE_MAP, flat->tree->at, EXPECT_KEY_COUNT);
	const bool has_events = !step->closes && !(flat->part_nodes && verb_affects_other_nodes(step->verb));

	for (size_t i = 0; i < flat->tree->count; i++)
		if (strcmp(flat->tree->items[2 * i]->text, "expect") == 0)
			keys->at = flat->tree->items[2 * i]->at;
	add_usual_key(reader, keys, EXPECT_QUORATE, NULL);
	if (has_events)
		add_usual_key(reader, keys, EXPECT_CALLBACKS, NULL);
	if (has_events && reader->scenario->pacemaker)
		add_usual_key(reader, keys, EXPECT_FENCED, NULL);
	if (verb_is_call(step->verb))
		add_usual_key(reader, keys, EXPECT_REPLY, NULL);
	if (step->verb == VERB_RUN)
		add_usual_key(reader, keys, EXPECT_EXIT, range_name(reader->scenario->programs, step_programs(step)));
	if (step->verb == VERB_RUN && !reader->scenario->programs[step->program].name)
		add_usual_key(reader, keys, EXPECT_OUTPUT, NULL);
	return keys;
}

static bool is_empty_mapping(const struct tree *tree)
{
	return tree->kind == TREE_MAP && !tree->count;
}

static const struct tree *updatable_value(struct placeholders *found, const struct tree *name,
					  const struct tree *written)
{
	struct reader *reader = found->reader;
	const struct tree *value = written;

	if (found->is_updated) {
		value = without_stale_names(reader, found->step, found->key, written);
		value = is_empty_mapping(value) ? new_scalar(reader, value->at, "") : value;
		found->has_any |= value != written;
	}
	return with_placeholders(found, name, value, 0);
}

const struct tree *expect_of_step(struct reader *reader, const struct flat_step *flat, struct step *step)
{
	const struct tree *written = tree_get(flat->tree, "expect"), *expect;
	struct placeholders found = {reader, step, 0, false,
				     reader->allows_empty_values && !position_file(flat->tree->at)};

	if (!written)
		return NULL;
	written = resolve_aliases(reader, &words_expect, written);
	expect = tree_is_null(written) || is_empty_mapping(written) ? usual_keys(reader, flat, step) : written;
	for (size_t i = 0; expect->kind == TREE_MAP && i < expect->count; i++) {
		const struct tree *name = expect->items[2 * i], *value = expect->items[2 * i + 1];

		found.key = expect_key_named(name->text);
		if (expect_key_is_updated(found.key))
			value = updatable_value(&found, name, value);
		if (value != expect->items[2 * i + 1])
			expect = with_pair(reader, expect, name->text, value);
	}
	if (found.has_any && !found.is_updated && !reader->scenario->is_open) {
		const struct scenario_errors *errors = reader->reading.all;
		const uint32_t error_count = errors ? errors->count : 0;
		struct step trial = *step;

		read_expect(reader, expect, flat, &trial); /* an error that the option would not fix comes first */
		if (errors && errors->count > error_count)
			mistake_follows(&reader->reading);
		reader->reading.advice = position_file(flat->tree->at)
						 ? "--update does not change a base, so write the value"
						 : "'votesim run --update' fills in empty values";
	}
	step->expect.has_empty_values = found.has_any && found.is_updated;
	return found.is_updated ? expect : written;
}
