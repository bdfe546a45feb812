/*
 * Stories as scenarios that CI keeps. Those of findings fail until the finding is gone; those that were survived hold from
 * the first day. Each expects that nothing runs twice, and that nothing is away for longer than is usual.
 */
#include <string.h>

#include "sim/search/outage/durations.h"
#include "sim/search/outage/outage_sequences.h"
#include "sim/report/services/services_report.h"
#include "sim/search/outage/outage_text.h"
#include "sim/base/yaml_text.h"

#define SECOND_NS 1000000000u
/* Longer than any start and move of services that take a second, and shorter than the waiting in a story. */
#define AWAY_MOST_NS (60ull * SECOND_NS)

const char *tell_file_name(struct tell *tell, const struct tell_finding *finding)
{
	if (!tell_is_mendable(finding))
		return NULL;
	return tell_text(tell, "found-%s-%s", tell_trouble_id(finding->trouble),
			 tell->outcome->stories[finding->story].name);
}

/* ---- what is expected ---- */

struct expected {
	const struct tell *tell;
	const struct outcome_story *story;
	const struct tell_finding *finding; /* NULL: it was survived */
};

static bool is_of_finding(const struct expected *expected, uint32_t service)
{
	for (uint32_t group = 0; expected->finding && group < expected->tell->group_count; group++)
		if (expected->finding->groups[group] && tell_has(&expected->tell->groups[group], service))
			return true;
	return false;
}

/* How long it may take until it serves again, in steps of 10 s; 0: it may stay down. */
static uint64_t away_most_ns(const struct expected *expected, uint32_t service)
{
	const struct outcome *outcome = expected->tell->outcome;
	const struct outcome_story *story = expected->story;
	uint64_t most_ns = AWAY_MOST_NS + (uint64_t)durations_more_s(outcome) * SECOND_NS;
	bool must_come = expected->finding && expected->finding->trouble != TELL_TWICE &&
			 expected->finding->trouble != TELL_STALE && is_of_finding(expected, service);

	for (uint32_t i = 0; i < story->event_count; i++)
		if (story->events[i].kind == OUTAGE_SERVICE_FAILS)
			most_ns +=
				(uint64_t)outcome->services.services[story->events[i].service].monitor_ms * 1000000 +
				STORY_MONITOR_LATER_S * SECOND_NS;
	for (uint32_t play = 0; !must_come && play < story->play_count; play++)
		for (uint32_t i = 0; i < story->plays[play].away_count; i++) {
			const struct outcome_away *away = &story->plays[play].aways[i];
			uint64_t ns = away->until_ns - away->from_ns;

			if (away->service != service)
				continue;
			if (away->lasts || ns > 2 * most_ns)
				return 0;
			most_ns = ns + ns / 2 > most_ns ? ns + ns / 2 : most_ns;
		}
	return (most_ns + 10ull * SECOND_NS - 1) / (10ull * SECOND_NS) * (10ull * SECOND_NS);
}

/* One that can be in one place only. */
static bool has_place(const struct expected *expected, uint32_t service)
{
	const struct cib_service *told = &expected->tell->outcome->services.services[service];

	return told->kind == CIB_SINGLE || (told->kind == CIB_PROMOTABLE && told->promoted_max == 1);
}

static bool is_stale(const struct expected *expected, uint32_t service)
{
	return expected->finding && expected->finding->trouble == TELL_STALE && is_of_finding(expected, service) &&
	       expected->tell->outcome->services.services[service].promoted_max == 1;
}

static bool is_away(const struct expected *expected, uint32_t service)
{
	return away_most_ns(expected, service) != 0;
}

/* ---- what is expected of each ---- */

static const char *id_of(const struct expected *expected, uint32_t service)
{
	return expected->tell->outcome->services.services[service].id;
}

static void put_id(const struct expected *expected, struct yaml *yaml, uint32_t service)
{
	yaml_text(yaml, NULL, id_of(expected, service));
}

/* Whatever the CIB allows later: a clone that it makes of a database is a double run, too. */
static void put_place(const struct expected *expected, struct yaml *yaml, uint32_t service)
{
	yaml_number(yaml, id_of(expected, service), 1);
}

static void put_away(const struct expected *expected, struct yaml *yaml, uint32_t service)
{
	yaml_open(yaml, id_of(expected, service), '{');
	yaml_duration(yaml, "max", away_most_ns(expected, service));
	yaml_close(yaml, '}');
}

/* brackets: "[]" or "{}". */
static void put_services(const struct expected *expected, struct yaml *yaml, const char *key, const char *brackets,
			 bool (*is_in)(const struct expected *expected, uint32_t service),
			 void (*put)(const struct expected *expected, struct yaml *yaml, uint32_t service))
{
	bool is_open = false;

	for (uint32_t i = 0; i < expected->tell->outcome->services.count; i++) {
		if (!is_in(expected, i))
			continue;
		if (!is_open)
			yaml_open(yaml, key, brackets[0]);
		is_open = true;
		put(expected, yaml, i);
	}
	if (is_open)
		yaml_close(yaml, brackets[1]);
}

static void put_expected(const struct expected *expected, FILE *file)
{
	struct yaml yaml = {.to = file};

	fputs("    expect: ", file);
	yaml_open(&yaml, NULL, '{');
	put_services(expected, &yaml, "never_twice", "{}", has_place, put_place);
	put_services(expected, &yaml, "never_stale", "[]", is_stale, put_id);
	put_services(expected, &yaml, "away", "{}", is_away, put_away);
	yaml_close(&yaml, '}');
	fputc('\n', file);
}

/* ---- files ---- */

/* Each step is one line that begins so. In a story only these take time. */
static const char wait[] = "  - wait: ";

/* With the seed of the play: a race comes out as it did then. */
static void put_story(const struct expected *expected, uint64_t seed, FILE *file)
{
	const char *text = expected->story->scenario;

	for (bool is_first = true; *text != '\0'; is_first = false) {
		size_t size = strcspn(text, "\n");

		fprintf(file, "%.*s\n", (int)size, text);
		if (is_first)
			fprintf(file, "seed: %llu\n", (unsigned long long)seed);
		if (strncmp(text, wait, strlen(wait)) == 0)
			put_expected(expected, file);
		text += size + (text[size] == '\n');
	}
}

void tell_write_scenario(struct tell *tell, const struct tell_finding *finding, FILE *file)
{
	const struct expected expected = {tell, &tell->outcome->stories[finding->story], finding};

	fprintf(file, "# When %s: %s.\n", tell_when(tell, finding), tell_finding_words(tell, finding));
	put_story(&expected, expected.story->plays[finding->play].seed, file);
}

/* Nothing went wrong in it that somebody could mend. */
static bool is_survived(const struct tell *tell, uint32_t number)
{
	const struct outcome_story *story = &tell->outcome->stories[number];

	for (uint32_t i = 0; i < tell->finding_count; i++)
		if (tell->findings[i].story == number && tell_is_mendable(&tell->findings[i]))
			return false;
	for (uint32_t play = 0; play < story->play_count; play++) {
		const struct outcome_play *played = &story->plays[play];

		if (played->trouble || played->twice_count)
			return false;
		for (uint32_t i = 0; i < played->away_count; i++)
			if (played->aways[i].lasts && !tell_has(&tell->idle, played->aways[i].service) &&
			    story->events[story->event_count - 1].kind != OUTAGE_ONE_BACK)
				return false;
	}
	return story->play_count != 0;
}

/* One failure, or all that comes of it: what a second one does is a matter of luck. */
static bool is_plain(const struct tell *tell, uint32_t number)
{
	const struct outcome_story *story = &tell->outcome->stories[number];

	return story->event_count < 3 && story->events[0].kind != OUTAGE_FENCING_SILENT;
}

uint32_t tell_count_survived(const struct tell *tell)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < tell->outcome->story_count; i++)
		count += is_plain(tell, i) && is_survived(tell, i);
	return count;
}

void tell_write_survived(struct tell *tell, FILE *file)
{
	const char *head = "# Failures that this cluster survives.\n";

	for (uint32_t i = 0; i < tell->outcome->story_count; i++) {
		const struct expected expected = {tell, &tell->outcome->stories[i], NULL};

		if (!is_plain(tell, i) || !is_survived(tell, i))
			continue;
		fputs(head, file);
		head = "---\n";
		put_story(&expected, expected.story->plays[0].seed, file);
	}
}
