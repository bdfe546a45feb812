#include <stdlib.h>
#include <string.h>

#include "sim/admin/diagnose/diagnosis_report.h"
#include "sim/admin/logs/stamp.h"
#include "sim/report/words/caution.h"

#define SUMMARY_LINES 18u   /* of 80 columns: with its heading and its last remarks, it fits one screen */
#define LINE_CHARACTERS 68u /* that such a line holds on average */
#define INCIDENTS_LISTED_MAX 30u
#define EVIDENCE_SHOWN_MAX 10u
#define QUOTES_SHOWN_MAX 5u
#define QUOTE_ROWS_MAX 20u /* of 80 columns: with their heading and the count of the rest, they fit one screen */
#define ENTRIES_SHOWN_MAX 60u
#define LONG_FACTOR 16u        /* by which a report for a browser shows more lines */
#define SHORT_TIMELINE_MAX 20u /* a longer one follows the incidents, which it would push out of sight */

static const char *const confidence_words[] = {
	[CONFIDENCE_GUESS] = "a guess", [CONFIDENCE_LIKELY] = "likely", [CONFIDENCE_CERTAIN] = "the logs show it"};

static const char *shifted_time(struct diagnosis *diagnosis, const char *text, int64_t shift_ms)
{
	char *shifted = shift_ms ? stamp_shift(text, shift_ms) : NULL;

	if (shifted)
		text = diagnosis_text(diagnosis, "%s", shifted);
	else if (shift_ms)
		text = diagnosis_text(diagnosis, "%s %c %s", text, shift_ms < 0 ? '-' : '+',
				      timeline_duration(&diagnosis->timeline, llabs(shift_ms)));
	free(shifted);
	return text;
}

static const char *time_of_event(struct diagnosis *diagnosis, const struct log_event *event)
{
	const struct log_time *time = &event->fact->time;
	int64_t shift_ms = time->is_uptime ? 0 : event->ms - event->fact->ms;

	if (*time->text)
		return shifted_time(diagnosis, time->text, shift_ms);
	if (time->after)
		return diagnosis_text(diagnosis, "after %s", shifted_time(diagnosis, time->after, shift_ms));
	return diagnosis_text(diagnosis, "line %u", event->fact->line);
}

static const char *time_of_incident(struct diagnosis *diagnosis, const struct incident *incident)
{
	return diagnosis_text(diagnosis, "%s%s", incident->is_after_event ? "after " : "",
			      time_of_event(diagnosis, incident->event));
}

static const char *plain_path(struct diagnosis *diagnosis, const char *path)
{
	return record_printable(diagnosis->timeline.record, path, strlen(path));
}

static enum doc_style style_of(const struct incident *incident)
{
	if (severity_of(incident) <= SEVERITY_OUTAGE)
		return DOC_BAD;
	return incident->cause == CAUSE_CLEAN_STOP ? DOC_PLAIN : DOC_WARNING;
}

static bool has_time(const struct log_event *event)
{
	return *event->fact->time.text || event->fact->time.after;
}

static const char *period_of(struct diagnosis *diagnosis, const struct incident *incident)
{
	if (!incident->repeats || has_time(incident->first) != has_time(incident->last))
		return time_of_incident(diagnosis, incident);
	return diagnosis_text(diagnosis, "%s%s to %s", incident->is_after_event ? "after " : "",
			      time_of_event(diagnosis, incident->first), time_of_event(diagnosis, incident->last));
}

/* Which of several incidents stands for all. */
static const char *shown_of(const struct incident *incident)
{
	return incident->duration_ms ? "longest" : "first";
}

static bool names_cause(const struct incident *incident)
{
	return incident->cause != CAUSE_UNKNOWN &&
	       (incident->variant != VARIANT_LONE_START || incident_has(incident, NOTE_WAITS_FOR_ALL));
}

const char *diagnosis_recognition(struct diagnosis *diagnosis)
{
	const struct log_record *record = diagnosis->timeline.record;

	return diagnosis_text(diagnosis, "votesim recognized %llu of %llu line%s.",
			      (unsigned long long)record->recognized_lines, (unsigned long long)record->line_count,
			      record->line_count == 1 ? "" : "s");
}

/* Logs can show trouble in words that votesim does not know, and need not show it at all. */
static void add_lack_of_incidents(struct doc_node *section, struct diagnosis *diagnosis)
{
	const struct log_event *stop = last_event(&diagnosis->timeline, KIND(FACT_STOPPING), NULL, -NO_TIME, NO_TIME);

	doc_paragraph(
		section, DOC_PLAIN,
		"votesim cannot tell from these logs whether something went wrong.%s The whole journal of each node "
		"for that time may show more.%s",
		stop ? " They show that corosync was asked to stop, as by a command, a shutdown or a package upgrade."
		     : "",
		diagnosis->timeline.is_proxmox
			? ""
			: " If Pacemaker's resources do not move, use votesim explore corosync.conf --cib cib.xml.");
}

static const char *headline_of(struct diagnosis *diagnosis, const struct incident *incident)
{
	const bool is_counted = incident->repeats && !is_stated(incident);
	const bool is_graded = incident->confidence != CONFIDENCE_CERTAIN && names_cause(incident);

	return diagnosis_text(
		diagnosis, "%s: %s%s%s.", period_of(diagnosis, incident), incident_text(incident).summary,
		is_counted ? diagnosis_text(diagnosis, " (the %s of %u such incidents)", shown_of(incident),
					    incident->repeats + 1)
			   : "",
		is_graded ? diagnosis_text(diagnosis, " (the cause is %s)", confidence_words[incident->confidence])
			  : "");
}

/* What has ended comes last. */
static uint32_t rank_of(const struct incident *incident)
{
	const enum severity severity = severity_of(incident);

	return severity == SEVERITY_MINOR && incident_has_ended(incident) ? SEVERITY_MINOR + 1 : severity;
}

/* By rank, and then by time. Of many incidents, the latest are the most likely to be asked about. */
static const struct incident **rank_incidents(struct diagnosis *diagnosis)
{
	const struct incident **all = take(&diagnosis->timeline.record->reading, 2 * (size_t)diagnosis->count,
					   sizeof(struct incident *)),
			      **by_time = all + diagnosis->count;
	const bool is_latest_first = diagnosis->count > SUMMARY_LINES / 2;
	uint32_t count = 0;

	for (const struct incident *incident = diagnosis->first; incident; incident = incident->next, count++)
		by_time[is_latest_first ? diagnosis->count - 1 - count : count] = incident;
	count = 0;
	for (uint32_t rank = 0; rank <= SEVERITY_MINOR + 1; rank++)
		for (uint32_t i = 0; i < diagnosis->count; i++)
			if (rank_of(by_time[i]) == rank)
				all[count++] = by_time[i];
	return all;
}

/* Returns how many incidents it lists. */
static uint32_t add_summary(struct doc_node *doc, struct diagnosis *diagnosis, const struct incident **ranked)
{
	struct doc_node *section = doc_section(doc, NULL, "In short");
	uint32_t count = 0;

	for (size_t lines = 0; count < diagnosis->count; count++) {
		const char *headline = headline_of(diagnosis, ranked[count]);

		lines += strlen(headline) / LINE_CHARACTERS + 1;
		if (count && lines > SUMMARY_LINES)
			break;
		doc_numbered(section, style_of(ranked[count]), count + 1, "%s", headline);
	}
	if (!count)
		add_lack_of_incidents(section, diagnosis);
	if (count < diagnosis->count)
		doc_paragraph(section, DOC_PLAIN,
			      "These are the most serious of %u incidents; the others are listed below.",
			      diagnosis->count);
	doc_paragraph(section, DOC_PLAIN, "%s", diagnosis_recognition(diagnosis));
	return count;
}

static void add_timeline(struct doc_node *doc, struct diagnosis *diagnosis, struct timeline_entries entries,
			 uint32_t entries_max)
{
	uint32_t first = entries.count > entries_max ? entries.count - entries_max : 0, width = 0;
	struct doc_node *section = entries.count ? doc_section(doc, NULL, "Timeline") : NULL;

	if (first)
		doc_paragraph(section, DOC_PLAIN, "The last %u of %u entries; --format json has all.", entries_max,
			      entries.count);
	for (uint32_t i = first; i < entries.count; i++) {
		uint32_t own = doc_width(time_of_event(diagnosis, entries.list[i].event)) + 2;

		width = own > width ? own : width;
	}
	for (uint32_t i = first; i < entries.count; i++) {
		const struct log_timeline_entry *entry = &entries.list[i];

		doc_row(doc_table(section, width, 0, 0), DOC_PLAIN, time_of_event(diagnosis, entry->event),
			diagnosis_text(diagnosis, "%s%s",
				       claim_text(&diagnosis->timeline, &entry->claim, entry->template),
				       entry->repeats ? " (repeatedly)" : ""),
			NULL);
	}
}

static void add_line(struct doc_node *section, struct diagnosis *diagnosis, const struct log_event *event)
{
	const struct fact *fact = event->fact;

	doc_command(section, 0,
		    diagnosis_text(diagnosis, "%s:%u: %s%s%s%s%s", plain_path(diagnosis, fact->path), fact->line,
				   fact->time.text, *fact->time.text ? " " : "",
				   event->node->name ? event->node->name : "", event->node->name ? ": " : "",
				   fact->words));
}

static void add_omission(struct doc_node *section, uint32_t count, uint32_t shown)
{
	if (count > shown)
		doc_paragraph(section, DOC_PLAIN, "... and %u more; --format json has all.", count - shown);
}

/* Of many lines, the first of each kind is shown. */
static void add_evidence(struct doc_node *section, struct diagnosis *diagnosis, const struct incident *incident,
			 uint32_t max)
{
	uint32_t shown = 0;

	doc_paragraph(section, DOC_BOLD, "Evidence");
	EACH_EVIDENCE(incident, event)
		if (incident->evidence_count <= max ||
		    (shown < max &&
		     event == incident_cited(incident, event->fact->detail ? 0 : KIND(event->fact->kind),
					     event->fact->detail))) {
			add_line(section, diagnosis, event);
			shown++;
		}
	add_omission(section, incident->evidence_count, shown);
}

/* Shows the first, and as many more as fit into `max` quotes and `rows_max` rows of a terminal. */
static void add_quotes(struct doc_node *section, struct diagnosis *diagnosis, const struct quotes *quotes,
		       uint32_t max, uint32_t rows_max)
{
	uint32_t shown = 0;

	for (uint32_t rows = 0; shown < quotes->count && shown < max; shown++) {
		const struct quote *quote = &quotes->list[shown];
		const char *text = diagnosis_text(
			diagnosis, "%s:%u: %s%s", plain_path(diagnosis, quote->event.fact->path),
			quote->event.fact->line, quote->warning->line,
			quote->count > 1 ? diagnosis_text(diagnosis, " (%u times)", quote->count) : "");

		rows += (doc_width(text) + 1) / DOC_COLUMNS + 1;
		if (shown && rows > rows_max)
			break;
		doc_command(section, 0, text);
	}
	add_omission(section, quotes->count, shown);
}

static void add_incident(struct doc_node *doc, struct diagnosis *diagnosis, const struct incident *incident,
			 uint32_t number, uint32_t factor)
{
	const struct incident_text text = incident_text(incident);
	struct doc_node *section =
		doc_section(doc, NULL, "Incident %u, %s", number, time_of_incident(diagnosis, incident));

	doc_paragraph(section, style_of(incident), "Cause (%s): %s.",
		      names_cause(incident) ? confidence_words[incident->confidence] : "not known", text.summary);
	/* Pacemaker and status commands repeat an old failure, so messages are no count of events. */
	if (incident->repeats && is_stated(incident))
		doc_paragraph(section, DOC_PLAIN, "It is reported again, last at %s.",
			      time_of_event(diagnosis, incident->last));
	else if (incident->repeats)
		doc_paragraph(section, DOC_PLAIN, "This happened %u times, last at %s. The %s is shown.",
			      incident->repeats + 1, time_of_event(diagnosis, incident->last), shown_of(incident));
	for (uint32_t i = 0; i < text.effects.count; i++)
		doc_item(section, DOC_PLAIN, "-", "%s", text.effects.texts[i]);
	add_evidence(section, diagnosis, incident, factor * EVIDENCE_SHOWN_MAX);
	if (incident->quotes.count)
		doc_paragraph(section, DOC_BOLD, "Other warnings and errors of that time");
	add_quotes(section, diagnosis, &incident->quotes, factor * QUOTES_SHOWN_MAX, factor * QUOTE_ROWS_MAX);
	if (text.doubt)
		doc_paragraph(section, DOC_PLAIN, "Still open: %s", text.doubt);
	if (text.prevention.count)
		doc_paragraph(section, DOC_BOLD, "What would have prevented it (simulated)");
	for (uint32_t i = 0; i < text.prevention.count; i++)
		doc_item(section, DOC_PLAIN, "-", "%s", text.prevention.texts[i]);
}

static const char *clock_note(struct diagnosis *diagnosis, const struct log_clock *clock)
{
	const int64_t ms = clock->stretch_count ? clock->stretches[0].shift_ms : 0;

	if (diagnosis->timeline.has_uptimes || (!ms && clock->stretch_count < 2))
		return "";
	return diagnosis_text(
		diagnosis, " Its clock seems to %s; all times but those of the evidence are corrected for that.",
		clock->stretch_count > 1
			? "have been stepped"
			: diagnosis_text(diagnosis, "be %s %s", timeline_duration(&diagnosis->timeline, llabs(ms)),
					 ms > 0 ? "behind" : "ahead"));
}

static void add_input(struct doc_node *doc, struct diagnosis *diagnosis, const struct incident_notes *remarks)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct doc_node *section = doc_section(doc, NULL, "What was read");
	struct ids without_log = {0};
	bool has_unknown_id = false;

	for (uint32_t i = 0; i < timeline->node_count; i++)
		if (!timeline->nodes[i].path && timeline->nodes[i].nodeid)
			ids_add(timeline->record, &without_log, timeline->nodes[i].nodeid);
	for (const struct log_node *node = timeline->nodes; node < timeline->nodes + timeline->node_count; node++) {
		has_unknown_id |= node->path && !node->nodeid;
		if (node->path)
			doc_item(section, DOC_PLAIN, "-", "The log of %s, in %s.%s%s",
				 node->name || node->nodeid ? timeline_label(timeline, node) : "an unnamed node",
				 plain_path(diagnosis, node->path),
				 node->nodeid || !without_log.count ? ""
				 : timeline->conf
					 ? " Neither it nor corosync.conf shows its node id: write ID=LOG."
					 : " It does not show its node id: pass --conf FILE, or write ID=LOG.",
				 clock_note(diagnosis, &node->clock));
	}
	if (timeline->count && timeline->events[timeline->count - 1].fact->kind == FACT_STATUS)
		doc_item(section, DOC_PLAIN, "-", "The output of status commands, which shows one moment.");
	if (without_log.count)
		doc_item(section, DOC_PLAIN, "-",
			 has_unknown_id ? "No log could be matched to %s." : "No log of %s was recognized.",
			 timeline_labels(timeline, &without_log));
	if (diagnosis->routine_count)
		doc_item(section, DOC_PLAIN, "-", "Routine lines, as of every start or stop: %u.",
			 diagnosis->routine_count);
	else if (timeline->record->warnings && !timeline->count)
		doc_item(section, DOC_PLAIN, "-", "Only messages that votesim does not know.");
	if (timeline->is_corosync2)
		doc_item(section, DOC_PLAIN, "-", "These are logs of corosync 2%s.",
			 timeline->has_corosync3 ? " and of corosync 3" : "");
	if (timeline->has_uptimes)
		doc_item(section, DOC_WARNING, "-",
			 "Times count from each boot, so a duration across a reboot is too short.");
	if (timeline->lacks_times)
		doc_item(section, DOC_WARNING, "-", "Some lines have no time, so only their order is known.");
	for (uint32_t i = 0; i < remarks->count; i++)
		doc_item(section, DOC_WARNING, "-", "%s", remarks->texts[i]);
}

static void add_other_incidents(struct doc_node *doc, struct diagnosis *diagnosis, const struct incident **ranked,
				uint32_t first, uint32_t max)
{
	struct doc_node *section = doc_section(doc, NULL, "Other incidents");

	for (uint32_t i = first; i < diagnosis->count && i < max; i++)
		doc_numbered(section, style_of(ranked[i]), i + 1, "%s", headline_of(diagnosis, ranked[i]));
	add_omission(section, diagnosis->count, max);
}

static void add_unexplained(struct doc_node *doc, struct diagnosis *diagnosis)
{
	add_quotes(doc_section(doc, NULL, "Lines that votesim cannot explain, the least routine first"), diagnosis,
		   &diagnosis->quotes, UINT32_MAX, QUOTE_ROWS_MAX);
}

struct doc_node *diagnosis_document(struct diagnosis *diagnosis, const struct incident_notes *remarks, bool is_long)
{
	struct doc_node *doc = doc_create("%s", "");
	const struct timeline_entries entries = timeline_entries_of(diagnosis);
	const struct incident **ranked = rank_incidents(diagnosis);
	const uint32_t factor = is_long ? LONG_FACTOR : 1, summarized = add_summary(doc, diagnosis, ranked);
	const uint32_t detailed = is_long ? INCIDENTS_LISTED_MAX : summarized;
	/* Routine lines must not push the incidents out of sight. */
	const bool quotes_first = diagnosis->quotes.count && diagnosis->quotes.list->relevance == QUOTE_MAY_BE_CAUSE;
	bool has_caution = false;

	if (quotes_first)
		add_unexplained(doc, diagnosis);
	if (entries.count <= SHORT_TIMELINE_MAX)
		add_timeline(doc, diagnosis, entries, entries.count);
	for (uint32_t i = 0; i < diagnosis->count && i < detailed; i++) {
		if (ranked[i]->variant != VARIANT_UNKNOWN_MESSAGE) /* which is the first of the quotes */
			add_incident(doc, diagnosis, ranked[i], i + 1, factor);
		if (!has_caution && incident_recommends(ranked[i])) {
			doc_paragraph(doc->last, DOC_WARNING, CHANGE_CAUTION);
			has_caution = true;
		}
	}
	if (detailed < diagnosis->count)
		add_other_incidents(doc, diagnosis, ranked, detailed, factor * INCIDENTS_LISTED_MAX);
	if (diagnosis->quotes.count && !quotes_first)
		add_unexplained(doc, diagnosis);
	if (entries.count > SHORT_TIMELINE_MAX)
		add_timeline(doc, diagnosis, entries, factor * ENTRIES_SHOWN_MAX);
	add_input(doc, diagnosis, remarks);
	return doc;
}

void diagnosis_write_html(const struct doc_node *doc, FILE *to)
{
	doc_html_begin("What happened to the cluster", false, to);
	fputs("<header>\n<p class=\"soft\">Diagnosis from logs</p>\n<h1>What happened to the "
	      "cluster</h1>\n</header>\n<main>\n",
	      to);
	doc_write_html(doc, 0, to);
	fputs("</main>\n<footer><p>Generated by votesim diagnose. This report contains host names and lines of the "
	      "logs.</p></footer>\n",
	      to);
	doc_html_end(to);
}
