#include "sim/scenario/expect_keys.h"

#include <stdcountof.h>

#include "sim/base/ensure.h"

enum storage { STORED_LIST, STORED_SHARED, STORED_ONE };

#define MEMBER(name) offsetof(struct expectation, name)
#define ITEM_SIZE(items) sizeof *((struct expectation *)0)->items
#define STORAGE_LIST(count, items) STORED_LIST, MEMBER(count), MEMBER(items), ITEM_SIZE(items)
#define STORAGE_SHARED(count, items) STORED_SHARED, MEMBER(count), MEMBER(items), ITEM_SIZE(items)
#define STORAGE_ONE(flag, item) STORED_ONE, MEMBER(flag), MEMBER(item), 0
#define ROW(id, name, storage, span, about, compares, within, race) \
	{#name, SPAN_##span | ABOUT_##about | COMPARES_##compares | WITHIN_##within | RACE_##race, STORAGE_##storage},

static const struct expect_row {
	const char *name;
	uint32_t traits;
	enum storage storage;
	size_t count_at, items_at, item_size;
} expect_rows[] = {SCENARIO_CHECKS(ROW, SKIP_ROW)};

#undef ROW
#undef MEMBER
#undef ITEM_SIZE

const char *expect_key_name(enum expect_key key)
{
	return expect_rows[key].name;
}

enum expect_key expect_key_named(const char *name)
{
	enum expect_key key = 0;

	while (key < EXPECT_KEY_COUNT && strcmp(expect_key_name(key), name) != 0)
		key++;
	return key;
}

bool expect_key_is_updated(enum expect_key key)
{
	return key < EXPECT_KEY_COUNT && key != EXPECT_DELAYED && expect_key_is(key, WITHIN_WAITS);
}

bool expect_key_is(enum expect_key key, uint32_t traits)
{
	static const uint32_t columns[] = {SPAN_MOMENT,  ABOUT_NODE,  COMPARES_QUORUM,
					   WITHIN_WAITS, RACE_AT_END, RACE_NEVER << 1};

	for (size_t i = 1; i < countof(columns); i++) {
		const uint32_t mentioned = traits & (columns[i] - columns[i - 1]);

		if (mentioned && !(mentioned & expect_rows[key].traits))
			return false;
	}
	return true;
}

uint32_t expect_count(const struct expectation *expect, enum expect_key key)
{
	const struct expect_row *row = &expect_rows[key];
	uint32_t count, own = 0;

	memcpy(&count, (const char *)expect + row->count_at, sizeof count);
	if (row->storage != STORED_SHARED)
		return row->storage == STORED_LIST ? count : count != 0;
	for (uint32_t i = 0; i < count; i++)
		own += expect->callbacks[i].key == key;
	return own;
}

uint32_t expect_total(const struct expectation *expect, uint32_t traits)
{
	uint32_t total = 0;

	for (enum expect_key key = 0; key < EXPECT_KEY_COUNT; key++) {
		const uint32_t count = expect_count(expect, key);

		total += count && expect_key_is(key, traits) ? count : 0;
	}
	return total;
}

const struct expect_item *expect_item_at(const struct expectation *expect, enum expect_key key, uint32_t index)
{
	const struct expect_row *row = &expect_rows[key];
	const void *field = (const char *)expect + row->items_at;
	const char *items = field;

	if (row->storage != STORED_ONE)
		memcpy(&items, field, sizeof items);
	for (uint32_t i = 0; row->storage == STORED_SHARED && i <= index; i++)
		index += expect->callbacks[i].key != key;
	return (const void *)(items + index * row->item_size);
}

void expect_filter(struct expectation *expect, struct arena *arena,
		   bool (*keep)(const void *ctx, enum expect_key key, void *item), const void *ctx)
{
	for (enum expect_key key = 0; key < EXPECT_KEY_COUNT; key++) {
		const struct expect_row *row = &expect_rows[key];
		uint32_t *count = (void *)((char *)expect + row->count_at), kept = 0;
		char *member = (char *)expect + row->items_at, *items, *copies;

		if (!expect_count(expect, key))
			continue;
		if (row->storage == STORED_ONE) {
			*count = keep(ctx, key, member) ? *count : 0;
			continue;
		}
		memcpy(&items, member, sizeof items);
		copies = arena_take(arena, *count, row->item_size);
		for (uint32_t i = 0; i < *count; i++) {
			void *copy =
				memcpy(copies + kept * row->item_size, items + i * row->item_size, row->item_size);

			kept += (row->storage == STORED_SHARED && expect->callbacks[i].key != key) ||
				keep(ctx, key, copy);
		}
		memcpy(member, &copies, sizeof copies);
		*count = kept;
	}
}

bool scenario_checks_something(const struct scenario *scenario, uint32_t scopes)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].expect.at.line || scenario->steps[i].always_after)
			return true;
	return scenario_property_count(scenario, scopes) > 0;
}
