#include "sim/writing/update/observed.h"

#include "sim/base/ensure.h"
#include "sim/scenario/expect_keys.h"
#include "sim/writing/update/value_match.h"

const char observed_race[] = "it depends on a race of real daemons";
const char observed_seeds[] = "it differs between seeds";
const char observed_order[] = "it differs between seeds, which change the order of events";
const char observed_missing_line[] =
	"an expected line is missing; to expect what the program prints instead, empty the list";
const char observed_sequel[] = "it follows callbacks that differ between runs";

/* A requested seed that fails another kind of claim may have found a defect, so that claim stays. */
bool fact_yields_to(const struct subject_fact *fact, const char *reason)
{
	if (fact->is_pinned || fact->lacks_line)
		return false;
	if (reason == observed_seeds)
		return fact->is_undecided || fact->key == EXPECT_CALLBACKS;
	return reason == observed_race || reason == observed_order || reason == observed_sequel;
}

static bool has_yielding_part(const struct subject_fact *fact, const struct value_tree *value)
{
	for (uint32_t i = 0; !value->unknown && i < value->count; i++)
		if (has_yielding_part(fact, value->items[i]))
			return true;
	return fact_yields_to(fact, value->unknown);
}

bool fact_loses_claim(const struct subject_fact *fact)
{
	return fact->is_wrong && has_yielding_part(fact, fact->seen);
}

void fact_mark_undecided(struct subject_fact *fact)
{
	if (!fact->is_pinned)
		fact->is_undecided = fact->is_wrong = true;
}

static struct subject_fact **place_at(struct observed *observed, enum expect_key key, struct position at)
{
	const uint32_t name[] = {key, at.line, at.column}, known = observed->names.count;
	const uint32_t number = texts_number(&observed->names, (const char *)name, sizeof name);

	if (number == known) {
		observed->places = (struct subject_fact **)doubled((void *)observed->places, known,
								   sizeof(struct subject_fact *));
		observed->places[number] = NULL;
	}
	return &observed->places[number];
}

const struct subject_fact *observed_at(struct observed *observed, enum expect_key key, struct position at)
{
	return *place_at(observed, key, at);
}

static struct subject_fact *fact_of(struct observed *observed, struct subject_fact **link, struct subject_fact shown)
{
	while (*link && (*link)->written->key && shown.written->key &&
	       strcmp((*link)->written->key, shown.written->key) != 0)
		link = &(*link)->next;
	if (*link)
		return *link;
	*link = value_memory(&observed->arena, 1, sizeof **link);
	**link = (struct subject_fact){.written = value_copy(&observed->arena, shown.written),
				       .seen = value_copy(&observed->arena, shown.seen),
				       .last = shown.last ? value_copy(&observed->arena, shown.last) : NULL,
				       .some = shown.some ? value_copy(&observed->arena, shown.some) : NULL,
				       .may_be_empty = shown.may_be_empty,
				       .is_pinned = observed->is_pinned,
				       .group = shown.group,
				       .is_idle = true,
				       .variant = observed->variant,
				       .run = observed->run};
	return *link;
}

static const char *reason_of_difference(const struct observed *observed, const struct subject_fact *fact)
{
	if (observed->is_trial)
		return observed_race;
	if (observed->is_sample)
		return observed_order;
	if (observed->run == fact->run)
		return "it differs between the rounds of a repeat, or the steps that share it";
	return observed->variant == fact->variant ? observed_seeds : "it differs between variants";
}

void observed_add(struct observed *observed, uint32_t step, enum expect_key key, struct position at,
		  struct subject_fact shown)
{
	struct subject_fact *fact = fact_of(observed, place_at(observed, key, at), shown);
	const char *reason = reason_of_difference(observed, fact);

	fact->key = key;
	if (observed->is_simulation && !fact->simulated)
		fact->simulated = value_copy(&observed->arena, shown.seen);
	if ((observed->is_trial || observed->is_sample) && fact->seen->count != shown.seen->count &&
	    expect_key_is(key, ABOUT_CLIENT) && key != EXPECT_CALLBACKS && !fact->is_pinned)
		fact->seen->kind = VALUE_SOME; /* it keeps the callbacks that all runs have */
	value_intersect(observed->is_simulation ? fact->simulated : fact->seen, shown.seen, reason);
	if (fact->last) {
		value_intersect(fact->last, shown.last, reason);
		value_intersect(fact->some, shown.some, reason);
		fact->keeps_members |= shown.keeps_members;
	}
	if (observed->is_simulation)
		value_mask(fact->seen, fact->simulated, observed->is_sample ? observed_order : observed_race);
	else if (observed->is_trial && shown.is_wrong)
		fact_mark_undecided(fact);
	if (observed->is_trial || observed->is_sample || observed->is_simulation)
		return;
	fact->is_wrong |= shown.is_wrong;
	fact->lacks_line |= shown.seen->unknown == observed_missing_line;
	fact->is_idle &= shown.is_idle;
	fact->is_restarted |= shown.is_restarted;
	fact->count++;
	observed->uses = doubled(observed->uses, observed->use_count, sizeof *observed->uses);
	observed->uses[observed->use_count++] = (struct fact_use){fact, step, key};
}

void observed_free(struct observed *observed)
{
	arena_free(observed->arena.blocks);
	texts_free(&observed->names);
	free((void *)observed->places);
	free(observed->uses);
	*observed = (struct observed){0};
}
