#include "sim/writing/update/observed.h"

#include "sim/base/ensure.h"
#include "sim/writing/update/value_match.h"

const char observed_race[] = "it depends on a race of real daemons";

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
	if (observed->run == fact->run)
		return "it differs between the rounds of a repeat, or the steps that share it";
	return observed->variant == fact->variant ? "it differs between seeds" : "it differs between variants";
}

void observed_add(struct observed *observed, uint32_t step, enum expect_key key, struct position at,
		  struct subject_fact shown)
{
	struct subject_fact *fact = fact_of(observed, place_at(observed, key, at), shown);

	if (observed->is_simulation && !fact->simulated)
		fact->simulated = value_copy(&observed->arena, shown.seen);
	value_intersect(observed->is_simulation ? fact->simulated : fact->seen, shown.seen,
			reason_of_difference(observed, fact));
	if (fact->last)
		value_intersect(fact->last, shown.last, reason_of_difference(observed, fact));
	if (observed->is_simulation)
		value_mask(fact->seen, fact->simulated, observed_race);
	if (observed->is_trial || observed->is_simulation)
		return;
	fact->is_wrong |= shown.is_wrong;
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
