/* The page as one JSON object: reports/services.schema.json. Times are virtual milliseconds since a story's start. */
#include "sim/report/services/services_report.h"
#include "sim/search/outage/outage_text.h"
#include "sim/base/json_text.h"

static void put_ms(struct json *json, const char *key, uint64_t ns)
{
	json_number(json, key, (ns + 500000) / 1000000);
}

static void put_nodes(struct json *json, const char *key, const struct tell *tell, uint32_t nodes)
{
	json_open(json, key, '[');
	for (uint32_t node = 0; node < tell->outcome->node_count; node++)
		if (nodes >> node & 1)
			json_text(json, NULL, tell->outcome->nodes[node]);
	json_close(json, ']');
}

/* ---- the file ---- */

static void put_notes(struct json *json, const char *key, const struct tell *tell, bool settings)
{
	const struct cib *cib = &tell->outcome->cib;

	json_open(json, key, '[');
	for (uint32_t i = 0; i < cib->note_count; i++) {
		const struct cib_note *note = &cib->notes[i];

		if ((note->kind == CIB_SETTING) != settings)
			continue;
		json_open(json, NULL, '{');
		json_text(json, "code", note->code);
		json_text(json, "id", note->id);
		json_number(json, "line", note->line);
		json_text(json, "text", note->text);
		if (settings) {
			json_text(json, "called", note->spelling ? note->spelling : note->code);
			json_text(json, "pcs", note->pcs);
			json_text(json, "crmsh", note->crmsh);
			json_bool(json, "for_now", note->temporary != NULL);
		}
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_group(struct json *json, const struct tell *tell, const struct tell_group *group)
{
	static const char *const kinds[] = {
		[CIB_SINGLE] = "single", [CIB_CLONE] = "clone", [CIB_PROMOTABLE] = "promotable"};

	json_open(json, NULL, '{');
	json_text(json, "name", group->name);
	json_bool(json, "everywhere", group->everywhere);
	put_nodes(json, "home", tell, group->home);
	json_open(json, "services", '[');
	for (uint32_t i = 0; i < group->count; i++) {
		const struct cib_service *service = &tell->outcome->services.services[group->services[i]];

		json_open(json, NULL, '{');
		json_text(json, "id", service->id);
		json_text(json, "agent", service->agent);
		json_text(json, "kind", kinds[service->kind]);
		json_number(json, "line", service->line);
		json_close(json, '}');
	}
	json_close(json, ']');
	json_close(json, '}');
}

static void put_groups(struct json *json, const struct tell *tell)
{
	json_open(json, "groups", '[');
	for (uint32_t i = 0; i < tell->group_count; i++)
		put_group(json, tell, &tell->groups[i]);
	if (tell->idle.count)
		put_group(json, tell, &tell->idle);
	json_close(json, ']');
}

/* ---- the table ---- */

static void put_span(struct json *json, const char *key, const struct tell_span *span)
{
	json_open(json, key, '{');
	json_number(json, "runs", span->count);
	put_ms(json, "least_ms", span->least_ns);
	put_ms(json, "most_ms", span->most_ns);
	json_close(json, '}');
}

static void put_cell(struct json *json, struct tell *tell, const struct tell_cell *cell, const char *group)
{
	json_open(json, NULL, '{');
	json_text(json, "group", group);
	json_text(json, "text", tell_cell_words(tell, cell));
	json_bool(json, "bad", tell_cell_is_bad(cell));
	json_number(json, "runs", cell->plays);
	json_number(json, "nowhere", cell->nowhere);
	json_number(json, "partly_down", cell->partly);
	put_span(json, "away", &cell->away);
	json_number(json, "twice", cell->twice_on + cell->twice.count);
	put_span(json, "twice_for_a_while", &cell->twice);
	put_nodes(json, "from", tell, cell->from);
	put_nodes(json, "then", tell, cell->then);
	json_close(json, '}');
}

static void put_failures(struct json *json, struct tell *tell)
{
	json_open(json, "failures", '[');
	for (uint32_t row = 0; row < tell->failure_count; row++) {
		json_open(json, NULL, '{');
		json_text(json, "id", tell_failure_id(tell, &tell->failures[row]));
		json_text(json, "text", tell_failure_words(tell, &tell->failures[row]));
		json_open(json, "groups", '[');
		for (uint32_t group = 0; group < tell->group_count; group++)
			if (tell_cell(tell, row, group)->plays)
				put_cell(json, tell, tell_cell(tell, row, group), tell->groups[group].name);
		json_close(json, ']');
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* ---- findings ---- */

static void put_timeline(struct json *json, struct tell *tell, const struct tell_finding *finding)
{
	uint32_t count;
	const struct tell_moment *moments = tell_timeline(tell, finding, &count);

	json_open(json, "timeline", '[');
	for (uint32_t i = 0; i < count; i++) {
		json_open(json, NULL, '{');
		put_ms(json, "ms", moments[i].ns);
		json_text(json, "text", moments[i].words);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static const char *joined_mends(struct tell *tell, const struct tell_advice *advice)
{
	const char *text = advice->mend;

	for (uint32_t i = 0; advice->also[i] != NULL; i++)
		text = tell_text(tell, "%s, %s", text, advice->also[i]);
	return text;
}

static void put_finding(struct json *json, struct tell *tell, const struct tell_finding *finding)
{
	const struct outcome_story *story = &tell->outcome->stories[finding->story];
	const struct tell_advice advice = tell_advice(tell, finding);

	json_open(json, NULL, '{');
	json_text(json, "trouble", tell_trouble_id(finding->trouble));
	json_bool(json, "mendable", !finding->waits);
	json_text(json, "when", tell_when(tell, finding));
	json_text(json, "text", tell_finding_words(tell, finding));
	json_open(json, "groups", '[');
	for (uint32_t group = 0; group < tell->group_count; group++)
		if (finding->groups[group])
			json_text(json, NULL, tell->groups[group].name);
	json_close(json, ']');
	put_nodes(json, "nodes", tell, finding->nodes);
	json_text(json, "story", story->name);
	json_number(json, "seed", story->plays[finding->play].seed);
	json_number(json, "seen", finding->seen);
	json_number(json, "runs", finding->of);
	json_number(json, "more_stories", finding->more);
	put_ms(json, "from_ms", finding->from_ns);
	put_ms(json, "until_ms", finding->until_ns);
	put_timeline(json, tell, finding);
	json_text(json, "advice", advice.words);
	json_text(json, "command", advice.command);
	if (finding->helps == TELL_HELPS)
		json_bool(json, "helps", true);
	else
		json_text(json, "helps", NULL);
	json_text(json, "tried", tell_tried(tell, finding));
	json_text(json, "try", joined_mends(tell, &advice));
	json_text(json, "try_command", tell_try_command(tell, &advice));
	json_text(json, "file", finding->file);
	json_text(json, "test_command", tell_test_command(tell, finding));
	json_close(json, '}');
}

static void put_shots(struct json *json, const struct tell *tell)
{
	json_open(json, "splits", '[');
	for (uint32_t i = 0; i < tell->shot_count; i++) {
		json_open(json, NULL, '{');
		put_nodes(json, "part", tell, tell->shots[i].part);
		json_bool(json, "for_seconds", tell->shots[i].kind == OUTAGE_SHORT_CUT);
		put_nodes(json, "turned_off", tell, tell->shots[i].fenced);
		json_number(json, "seen", tell->shots[i].seen);
		json_number(json, "runs", tell->shots[i].of);
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* ---- runs ---- */

static void put_stays(struct json *json, const struct tell *tell, const struct outcome_play *play)
{
	json_open(json, "stays", '[');
	for (uint32_t i = 0; i < play->stay_count; i++) {
		json_open(json, NULL, '{');
		json_text(json, "service", tell->outcome->services.services[play->stays[i].service].id);
		json_text(json, "node", tell->outcome->nodes[play->stays[i].node]);
		json_bool(json, "promoted", play->stays[i].promoted);
		put_ms(json, "from_ms", play->stays[i].from_ns);
		put_ms(json, "until_ms", play->stays[i].until_ns);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_downs(struct json *json, const struct tell *tell, const struct outcome_play *play)
{
	json_open(json, "downs", '[');
	for (uint32_t i = 0; i < play->down_count; i++) {
		const struct outcome_down *down = &play->downs[i];

		json_open(json, NULL, '{');
		json_text(json, "node", tell->outcome->nodes[down->node]);
		json_bool(json, "fenced", down->fenced);
		json_text(json, "by", down->by == OUTAGE_NOBODY ? NULL : tell->outcome->nodes[down->by]);
		put_ms(json, "from_ms", down->from_ns);
		put_ms(json, "until_ms", down->until_ns);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_play(struct json *json, const struct tell *tell, const struct outcome_story *story,
		     const struct outcome_play *play)
{
	json_open(json, NULL, '{');
	json_number(json, "seed", play->seed);
	json_text(json, "unfinished", play->trouble);
	if (play->trouble == NULL) {
		put_ms(json, "end_ms", play->end_ns);
		json_open(json, "event_ms", '[');
		for (uint32_t i = 0; i < story->event_count; i++)
			put_ms(json, NULL, play->event_ns[i]);
		json_close(json, ']');
		put_stays(json, tell, play);
		put_downs(json, tell, play);
	}
	json_close(json, '}');
}

static void put_stories(struct json *json, struct tell *tell)
{
	json_open(json, "stories", '[');
	for (uint32_t i = 0; i < tell->outcome->story_count; i++) {
		const struct outcome_story *story = &tell->outcome->stories[i];

		if (story->play_count == 0)
			continue;
		json_open(json, NULL, '{');
		json_text(json, "name", story->name);
		json_open(json, "events", '[');
		for (uint32_t j = 0; j < story->event_count; j++)
			json_text(json, NULL, tell_happening(tell, &story->events[j]));
		json_close(json, ']');
		json_open(json, "runs", '[');
		for (uint32_t j = 0; j < story->play_count; j++)
			put_play(json, tell, story, &story->plays[j]);
		json_close(json, ']');
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* ---- all ---- */

static void put_short(struct json *json, struct tell *tell)
{
	uint32_t count;
	const struct tell_line *lines = tell_short(tell, &count);

	json_open(json, "short", '[');
	for (uint32_t i = 0; i < count; i++) {
		json_open(json, NULL, '{');
		json_bool(json, "bad", lines[i].bad);
		json_text(json, "text", lines[i].words);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_page(struct json *json, struct tell *tell)
{
	const struct outcome *outcome = tell->outcome;

	json_text(json, "conf", outcome->conf_path);
	json_text(json, "cib", outcome->cib_path);
	put_nodes(json, "nodes", tell, (1u << outcome->node_count) - 1);
	json_bool(json, "fencing", outcome->fences);
	json_bool(json, "interrupted", outcome->stopped);
	put_short(json, tell);
	put_notes(json, "settings", tell, true);
	json_text(json, "remark", tell_remark(tell));
	json_text(json, "crm_verify", tell_verdict(tell));
	put_groups(json, tell);
	put_failures(json, tell);
	json_open(json, "findings", '[');
	for (uint32_t i = 0; i < tell->finding_count; i++)
		put_finding(json, tell, &tell->findings[i]);
	json_close(json, ']');
	put_shots(json, tell);
	json_text(json, "splits_by_chance", tell->shot_count ? tell_chance(tell) : NULL);
	json_open(json, "trust", '[');
	for (uint32_t i = 0; i < TELL_TRUST_COUNT; i++)
		json_text(json, NULL, tell_trust(tell, i));
	json_close(json, ']');
	put_notes(json, "not_simulated", tell, false);
	json_number(json, "virtual_ms", outcome->virtual_ns / 1000000);
	put_stories(json, tell);
}

void tell_json(struct tell *now, struct tell *mended, const char *mends, FILE *file)
{
	struct json json = {.to = file};

	json_open(&json, NULL, '{');
	json_number(&json, "format", 3); /* reports/services.schema.json */
	put_page(&json, now);
	if (mended != NULL) {
		json_text(&json, "tried", mends);
		json_open(&json, "with_that", '{');
		put_page(&json, mended);
		json_close(&json, '}');
	}
	json_close(&json, '}');
	fputc('\n', file);
}
