/* The format is described in reports/manual/diagnose.md. */
#include <ctype.h>

#include "sim/base/json_text.h"
#include "sim/record/diagnose/diagnosis_report.h"

static void write_texts(struct json *json, const char *key, const struct incident_notes *notes)
{
	json_open(json, key, '[');
	for (uint32_t i = 0; i < notes->count; i++)
		json_text(json, NULL, notes->texts[i]);
	json_close(json, ']');
}

static void write_line(struct json *json, const struct log_event *event, const char *text)
{
	json_open(json, NULL, '{');
	json_text(json, "file", event->fact->path);
	json_number(json, "line", event->fact->line);
	json_text(json, "time", *event->fact->time.text ? event->fact->time.text : NULL);
	json_text(json, "text", text);
	json_close(json, '}');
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
	const struct incident_text text = incident_text(incident);

	json_open(json, NULL, '{');
	json_text(json, "time", *incident->event->fact->time.text ? incident->event->fact->time.text : NULL);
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
	if (incident->duration_ms)
		json_number(json, "duration_ms", (uint64_t)incident->duration_ms);
	json_text(json, "summary", text.summary);
	write_texts(json, "effects", &text.effects);
	json_open(json, "evidence", '[');
	for (uint32_t i = 0; i < incident->evidence_count; i++)
		write_line(json, incident->evidence[i], incident->evidence[i]->fact->words);
	json_close(json, ']');
	json_text(json, "open", text.doubt);
	json_text(json, "repair", text.remedy);
	write_texts(json, "prevention", &text.prevention);
	json_close(json, '}');
}

void diagnosis_write_json(struct diagnosis *diagnosis, const struct incident_notes *remarks, FILE *to)
{
	const struct timeline_entries entries = timeline_entries_of(diagnosis);
	struct json json = {.to = to};

	json_open(&json, NULL, '{');
	json_number(&json, "format", 1);
	json_open(&json, "incidents", '[');
	for (const struct incident *incident = diagnosis->first; incident; incident = incident->next)
		write_incident(&json, incident);
	json_close(&json, ']');
	json_open(&json, "timeline", '[');
	for (uint32_t i = 0; i < entries.count; i++)
		write_line(&json, entries.list[i].event,
			   claim_text(&diagnosis->timeline, &entries.list[i].claim, entries.list[i].template));
	json_close(&json, ']');
	write_texts(&json, "remarks", remarks);
	json_close(&json, '}');
	fputc('\n', to);
}
