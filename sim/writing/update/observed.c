#include "sim/writing/update/observed.h"

#include "sim/base/ensure.h"

const char observed_race[] = "it depends on a race of real daemons";

static struct subject_fact *fact_of(struct observed *observed, const struct sighting *sighting)
{
	const uint32_t name[] = {sighting->key, sighting->at.line, sighting->at.column},
		       known = observed->names.count;
	const uint32_t number = texts_number(&observed->names, (const char *)name, sizeof name);
	struct expect_place *place;
	struct subject_fact *fact;

	if (number == known) {
		observed->places = doubled(observed->places, known, sizeof *observed->places);
		observed->places[number] = (struct expect_place){0};
	}
	place = &observed->places[number];
	for (uint32_t i = 0; i < place->count; i++)
		if (strcmp(place->facts[i]->subject, sighting->subject) == 0)
			return place->facts[i];
	fact = allocate(1, sizeof *fact);
	*fact = (struct subject_fact){.subject = text_copy(sighting->subject),
				      .group = sighting->group ? text_copy(sighting->group) : NULL,
				      .written = value_copy(NULL, sighting->written),
				      .seen = value_copy(NULL, sighting->seen),
				      .is_idle = true,
				      .variant = observed->variant,
				      .run = observed->run};
	place->facts =
		(struct subject_fact **)doubled((void *)place->facts, place->count, sizeof(struct subject_fact *));
	return place->facts[place->count++] = fact;
}

static const char *reason_of_difference(const struct observed *observed, const struct subject_fact *fact)
{
	if (observed->is_trial)
		return observed_race;
	if (observed->run == fact->run)
		return "it differs between the rounds of a repeat, or the steps that share it";
	return observed->variant == fact->variant ? "it differs between seeds" : "it differs between variants";
}

void observed_add(struct observed *observed, struct sighting sighting)
{
	struct subject_fact *fact = fact_of(observed, &sighting);

	if (observed->is_simulation && !fact->simulated)
		fact->simulated = value_copy(NULL, sighting.seen);
	value_intersect(observed->is_simulation ? fact->simulated : fact->seen, sighting.seen,
			reason_of_difference(observed, fact));
	if (observed->is_simulation)
		value_mask(fact->seen, fact->simulated, observed_race);
	if (!observed->is_trial && !observed->is_simulation) {
		fact->is_wrong =
			fact->is_wrong || !(sighting.passes || value_matches(sighting.written, sighting.seen));
		fact->is_idle = fact->is_idle && sighting.is_idle;
		fact->count++;
		observed->uses = doubled(observed->uses, observed->use_count, sizeof *observed->uses);
		observed->uses[observed->use_count++] = (struct fact_use){fact, sighting.step, sighting.key};
	}
	value_free(sighting.written);
	value_free(sighting.seen);
}

const struct expect_place *observed_at(const struct observed *observed, enum expect_key key, struct position at)
{
	const uint32_t name[] = {key, at.line, at.column};

	if (!texts_contain(&observed->names, (const char *)name, sizeof name))
		return NULL;
	return &observed->places[texts_number((struct texts *)&observed->names, (const char *)name, sizeof name)];
}

void observed_free(struct observed *observed)
{
	for (uint32_t i = 0; i < observed->names.count; i++) {
		for (uint32_t k = 0; k < observed->places[i].count; k++) {
			struct subject_fact *fact = observed->places[i].facts[k];

			free(fact->subject);
			free(fact->group);
			value_free(fact->written);
			value_free(fact->seen);
			value_free(fact->simulated);
			free(fact);
		}
		free((void *)observed->places[i].facts);
	}
	free(observed->places);
	free(observed->uses);
	texts_free(&observed->names);
}
