/* The format is described in reports/manual/diagnose.md. */
#include <ctype.h>

#include "sim/base/json_text.h"
#include "sim/admin/diagnose/diagnosis_report.h"
#include "sim/report/words/caution.h"

static void write_texts(struct json *json, const char *key, const struct incident_notes *notes)
{
	json_open(json, key, '[');
	for (uint32_t i = 0; i < notes->count; i++)
		json_text(json, NULL, notes->texts[i]);
	json_close(json, ']');
}

static void write_time(struct json *json, const char *key, const struct log_event *event)
{
	json_text(json, key, *event->fact->time.text ? event->fact->time.text : NULL);
}

static void write_line(struct json *json, const struct log_event *event, const char *text, uint32_t count)
{
	json_open(json, NULL, '{');
	json_text(json, "file", event->fact->path);
	json_number(json, "line", event->fact->line);
	write_time(json, "time", event);
	json_text(json, "text", text);
	if (count)
		json_number(json, "count", count);
	json_close(json, '}');
}

static void write_quotes(struct json *json, const struct quotes *quotes)
{
	json_open(json, "quotes", '[');
	for (uint32_t i = 0; i < quotes->count; i++)
		write_line(json, &quotes->list[i].event, quotes->list[i].warning->line, quotes->list[i].count);
	json_close(json, ']');
}

/* NO_AUTHKEY is "no-authkey". */
static void write_claim_name(struct json *json, const char *key, uint32_t claim)
{
	const char *name = claim_rows[claim].name;
	char text[64] = "";

	for (size_t i = 0; name[i] && i + 1 < sizeof text; i++)
		text[i] = name[i] == '_' ? '-' : (char)tolower(name[i]);
	json_text(json, key, text);
}

static void write_incident(struct json *json, const struct incident *incident)
{
	static const char *const severities[] = {"reset", "outage", "fault", "minor"};
	const struct incident_text text = incident_text(incident);

	json_open(json, NULL, '{');
	write_time(json, "time", incident->event);
	json_text(json, "severity", severities[severity_of(incident)]);
	json_text(json, "cause", incident_cause_names[incident->cause]);
	write_claim_name(json, "variant", incident->variant);
	json_open(json, "claims", '[');
	for (const struct claim *claim = incident->claims; claim; claim = claim->next)
		write_claim_name(json, NULL, claim->id);
	json_close(json, ']');
	json_text(json, "confidence", confidence_names[incident->confidence]);
	json_open(json, "nodes", '[');
	for (uint32_t i = 0; i < incident->nodes.count; i++)
		json_number(json, NULL, incident->nodes.list[i]);
	json_close(json, ']');
	json_bool(json, "dropped", incident->was_dropped);
	json_number(json, "count", incident->repeats + 1);
	if (incident->repeats) {
		write_time(json, "first_time", incident->first);
		write_time(json, "last_time", incident->last);
	}
	if (incident->duration_ms)
		json_number(json, "duration_ms", (uint64_t)incident->duration_ms);
	json_text(json, "summary", text.summary);
	write_texts(json, "effects", &text.effects);
	json_open(json, "evidence", '[');
	for (uint32_t i = 0; i < incident->evidence_count; i++)
		write_line(json, incident->evidence[i], incident->evidence[i]->fact->words, 0);
	json_close(json, ']');
	write_quotes(json, &incident->quotes);
	json_text(json, "open", text.doubt);
	json_text(json, "repair", NULL);
	write_texts(json, "prevention", &text.prevention);
	json_close(json, '}');
}

void diagnosis_write_json(struct diagnosis *diagnosis, const struct incident_notes *remarks, FILE *to)
{
	const struct timeline_entries entries = timeline_entries_of(diagnosis);
	struct json json = {.to = to};
	bool recommends = false;

	json_open(&json, NULL, '{');
	json_number(&json, "format", 1);
	json_open(&json, "incidents", '[');
	for (const struct incident *incident = diagnosis->first; incident; incident = incident->next) {
		write_incident(&json, incident);
		recommends |= incident_recommends(incident);
	}
	json_close(&json, ']');
	write_quotes(&json, &diagnosis->quotes);
	json_open(&json, "timeline", '[');
	for (uint32_t i = 0; i < entries.count; i++)
		write_line(&json, entries.list[i].event,
			   claim_text(&diagnosis->timeline, &entries.list[i].claim, entries.list[i].template), 0);
	json_close(&json, ']');
	json_open(&json, "remarks", '[');
	for (uint32_t i = 0; i < remarks->count; i++)
		json_text(&json, NULL, remarks->texts[i]);
	json_text(&json, NULL, diagnosis_recognition(diagnosis));
	if (recommends)
		json_text(&json, NULL, CHANGE_CAUTION);
	json_close(&json, ']');
	json_close(&json, '}');
	fputc('\n', to);
}
