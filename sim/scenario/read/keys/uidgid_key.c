#include "sim/scenario/read/keys/uidgid_key.h"

#include <string.h>

#include "sim/base/amount.h"
#include "sim/scenario/read/reader.h"

#define NAME_LENGTH_MAX 64u
#define NAME_START "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_"

const char *const id_kind_keys[ID_KIND_COUNT] = {[ID_USER] = "uid", [ID_GROUP] = "gid"};

static bool starts_like_name(const char *text)
{
	return strspn(text, NAME_START) > 0;
}

/* It is written into a corosync.conf, where it must stay one value. */
static const char *read_name_or_id(struct reader *reader, const struct tree *tree, const char *key)
{
	const char *text = read_text(reader, tree, key);
	uint64_t id;

	if (amount_integer(text, &id) == AMOUNT_OK && id < UINT32_MAX)
		return take_format(&reader->reading, "%u", (uint32_t)id);
	if (!starts_like_name(text) || strlen(text) > NAME_LENGTH_MAX ||
	    text[strspn(text, NAME_START "0123456789-.@$")])
		expected(reader, tree, key, "a name such as daemon, or a number below 4294967295");
	return text;
}

static struct uidgid_list read_id_list(struct reader *reader, const struct tree *tree, const char *key)
{
	const bool is_list = tree->kind == TREE_LIST;
	const uint32_t count = is_list ? tree->count : 1;
	const char **names = take(&reader->reading, count, sizeof *names);

	for (uint32_t i = 0; i < count; i++)
		names[i] = read_name_or_id(reader, is_list ? tree->items[i] : tree, key);
	return (struct uidgid_list){tree->at, count, names};
}

const struct uidgid *read_uidgid(struct reader *reader, const struct tree *tree)
{
	struct uidgid *uidgid = take(&reader->reading, 1, sizeof *uidgid);
	struct fields fields;

	expect_map(reader, tree, "uidgid", "users and groups, as in {uid: [daemon], gid: [haclient]}");
	fields_read(reader, &words_uidgid, tree, &fields);
	for (enum id_kind kind = 0; kind < ID_KIND_COUNT; kind++) {
		const struct field *given = field(&fields, id_kind_keys[kind]);

		if (given)
			uidgid->lists[kind] = read_id_list(reader, given->tree, id_kind_keys[kind]);
	}
	return uidgid;
}

void write_uidgid(struct yaml *yaml, const struct uidgid *uidgid)
{
	if (!uidgid)
		return;
	(void)fputs("  ", yaml->to);
	yaml->comma = false;
	yaml_open(yaml, "uidgid", '{');
	for (enum id_kind kind = 0; kind < ID_KIND_COUNT; kind++) {
		const struct uidgid_list *list = &uidgid->lists[kind];

		if (!list->count)
			continue;
		yaml_open(yaml, id_kind_keys[kind], '[');
		for (uint32_t i = 0; i < list->count; i++)
			(starts_like_name(list->names[i]) ? yaml_text : yaml_word)(yaml, NULL, list->names[i]);
		yaml_close(yaml, ']');
	}
	yaml_close(yaml, '}');
	(void)fputc('\n', yaml->to);
}

void dump_uidgid(struct json *json, const struct uidgid *uidgid)
{
	if (!uidgid)
		return;
	json_open(json, "uidgid", '{');
	for (enum id_kind kind = 0; kind < ID_KIND_COUNT; kind++) {
		json_open(json, id_kind_keys[kind], '[');
		for (uint32_t i = 0; i < uidgid->lists[kind].count; i++)
			json_text(json, NULL, uidgid->lists[kind].names[i]);
		json_close(json, ']');
	}
	json_close(json, '}');
}
