/* Renders the claims of an incident from the templates of claim_table.h. */
#include <stdcountof.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/unsimulated.h"
#include "sim/admin/diagnose/incident.h"
#include "sim/report/words/caution.h"

#define TEXT_MAX 4096u

const struct claim_row claim_rows[CLAIM_COUNT] = {
#define STATEMENT(id, why, ...) \
	[STATEMENT_##id] = {#id, true, CAUSE_##why, CONFIDENCE_CERTAIN, .summary = __VA_ARGS__},
#include "sim/admin/logs/statement_table.h"
#define VARIANT(id, why, grade, ...) \
	[VARIANT_##id] = {#id, true, CAUSE_##why, CONFIDENCE_##grade, .summary = __VA_ARGS__},
#define NOTE(id, ...) [NOTE_##id] = {.name = #id, __VA_ARGS__},
#include "sim/admin/diagnose/claim_table.h"
};

enum claim_column { COLUMN_SUMMARY, COLUMN_DOUBT };

struct rendering {
	const struct log_timeline *timeline;
	const struct incident *incident, *whole; /* whole: the one that is reported; `incident` may be a part of it */
	const struct claim *claim;
	enum claim_column column;
	const char *before;
};

static const char *render_column(const struct incident *incident, const struct incident *whole,
				 enum claim_column column);

static bool is_field(const char *field, const char *name)
{
	return strncmp(field, name, strlen(name)) == 0 && field[strlen(name)] == '}';
}

static bool condition_holds(const struct rendering *r, const char *field)
{
	const struct log_timeline *timeline = r->timeline;
	const struct incident *incident = r->incident;
	const struct {
		const char *name;
		bool holds;
	} conditions[] = {
		{"n", r->claim->n},
		{"m", r->claim->m},
		{"several", r->claim->nodes.count > 1},
		{"timed", !timeline->lacks_times},
		{"conf", timeline->conf},
		{"knet", timeline_assumes_knet(timeline)},
		{"key", timeline_may_use_key(timeline)},
		{"proxmox", timeline->is_proxmox},
		{"assumed_token", timeline->is_token_assumed || timeline->cluster_size < 2},
		{"half", incident && 2 * incident->nodes.count == timeline->cluster_size},
		{"several_others", incident && timeline->cluster_size - incident->nodes.count > 1},
		{"dropped", incident && incident->was_dropped},
		{"paused", incident && incident->cause == CAUSE_PAUSE},
		{"certain", incident && incident->confidence == CONFIDENCE_CERTAIN},
		{"guess", incident && incident->confidence == CONFIDENCE_GUESS},
		{"measured", incident && incident->duration_ms},
		{"upper_bound", incident && incident->may_be_shorter},
		{"ended", r->whole && incident_has_ended(r->whole)},
		{"status", r->claim->part && r->claim->part->event->fact->kind == FACT_STATUS},
	};
	size_t i = 0;

	while (!is_field(field, conditions[i].name))
		ALWAYS(++i < countof(conditions));
	return conditions[i].holds;
}

/* NULL: the claim lacks that argument, or the condition does not hold. */
static const char *field_text(const struct rendering *r, const char *field)
{
	const struct log_timeline *timeline = r->timeline;
	const struct claim *claim = r->claim;
	const bool is_who = is_field(field, "who");
	const struct log_node *node = is_field(field, "peer") ? claim->peer : claim->node;
	const int64_t ms = is_field(field, "time") ? claim->ms : claim->other_ms;

	if (*field == '?')
		return condition_holds(r, field + 1) ? "" : NULL;
	if (field[1] == '}')
		return take_format(&timeline->record->reading, "%u",
				   *field == 'n'   ? claim->n
				   : *field == 'm' ? claim->m
						   : claim->k);
	if (is_field(field, "nodes") || (is_who && claim->nodes.count))
		return claim->nodes.count ? timeline_labels(timeline, &claim->nodes) : NULL;
	if (is_field(field, "name") || (is_who && claim->name))
		return claim->name;
	if (is_field(field, "node") || is_field(field, "peer") || is_who)
		return node ? timeline_label(timeline, node) : NULL;
	if (is_field(field, "time") || is_field(field, "other_time"))
		return ms == NO_TIME ? NULL : timeline_duration(timeline, ms);
	if (is_field(field, "duration"))
		return r->incident->duration_ms ? timeline_duration(timeline, r->incident->duration_ms) : NULL;
	if (is_field(field, "detection"))
		return timeline_duration(timeline, (int64_t)timeline->token_ms + timeline->consensus_ms);
	if (is_field(field, "place"))
		return claim->place;
	if (is_field(field, "path_check"))
		return timeline_assumes_knet(timeline) && !timeline->has_link_status ? "corosync-cfgtool -s"
										     : "tcpdump udp port 5405";
	if (is_field(field, "part"))
		return render_column(claim->part, r->whole, r->column);
	ALWAYS(is_field(field, "before"));
	return r->before;
}

/* NULL: the result is empty. */
static const char *expand(const struct rendering *r, const char *template)
{
	char text[TEXT_MAX];
	size_t size = 0, choice = 0; /* where the open "[" stands in the text */
	bool is_complete = true;

	for (const char *at = template; *at; at++) {
		if (*at == '[') {
			choice = size;
			is_complete = true;
		} else if (*at == '|' && is_complete) {
			at = strchr(at, ']');
		} else if (*at == '|' || *at == ']') {
			size = is_complete ? size : choice;
			is_complete = true;
		} else if (*at == '{') {
			const char *value = field_text(r, at + 1);

			is_complete &= value != NULL;
			while (value && *value && size < sizeof text)
				text[size++] = *value++;
			at = strchr(at, '}');
		} else if (size < sizeof text) {
			text[size++] = *at;
		}
	}
	return size ? take_text(&r->timeline->record->reading, text, size) : NULL;
}

static const char *render_column(const struct incident *incident, const struct incident *whole,
				 enum claim_column column)
{
	struct rendering r = {incident->timeline, incident, whole, incident->claims, column, NULL};

	for (; r.claim; r.claim = r.claim->next) {
		const struct claim_row *row = &claim_rows[r.claim->id];
		const char *const templates[] = {row->summary, row->doubt};

		if (templates[column])
			r.before = expand(&r, templates[column]);
	}
	return r.before;
}

void notes_add(struct incident_notes *notes, const char *text)
{
	for (uint32_t i = 0; text && i < notes->count; i++)
		text = strcmp(notes->texts[i], text) == 0 ? NULL : text;
	if (text && notes->count < NOTES_MAX)
		notes->texts[notes->count++] = text;
}

static void render_notes(const struct incident *incident, struct incident_text *text)
{
	struct rendering r = {incident->timeline, incident, incident, incident->claims, COLUMN_SUMMARY, NULL};

	for (; r.claim; r.claim = r.claim->next) {
		const struct claim_row *row = &claim_rows[r.claim->id];

		notes_add(&text->effects, row->effect ? expand(&r, row->effect) : NULL);
		notes_add(&text->prevention, row->prevention ? expand(&r, row->prevention) : NULL);
		if (row->has_part_effects)
			render_notes(r.claim->part, text);
	}
}

struct incident_text incident_text(const struct incident *incident)
{
	struct incident_text text = {.summary = render_column(incident, incident, COLUMN_SUMMARY),
				     .doubt = render_column(incident, incident, COLUMN_DOUBT)};

	render_notes(incident, &text);
	return text;
}

const char *claim_text(const struct log_timeline *timeline, const struct claim *claim, const char *template)
{
	return expand(&(struct rendering){.timeline = timeline, .claim = claim}, template);
}

bool claims_agree(const struct claim *one, const struct claim *other, const char *template)
{
#define AGREE(field, is_equal) ((is_equal) || (template && !strstr(template, field)))
	return one->id == other->id && ids_equal(&one->nodes, &other->nodes) &&
	       AGREE("{who}", one->nodes.count || (is_same_name(one->name, other->name) &&
						   (one->name || one->node == other->node))) &&
	       AGREE("{node}", one->node == other->node) && AGREE("{peer}", one->peer == other->peer) &&
	       AGREE("{name}", is_same_name(one->name, other->name)) &&
	       AGREE("{place}", is_same_name(one->place, other->place)) && AGREE("{time}", one->ms == other->ms) &&
	       AGREE("{n}", one->n == other->n) && AGREE("{?n}", !one->n == !other->n) &&
	       AGREE("{m}", one->m == other->m) && AGREE("{k}", one->k == other->k) &&
	       AGREE("{part}", one->part == other->part || (template && incidents_agree(one->part, other->part)));
}

static uint64_t hash_text(uint64_t hash, const char *text)
{
	for (; text && *text; text++)
		hash = hash_more(hash, (unsigned char)*text);
	return hash;
}

uint64_t claim_hash(const struct claim *claim, const char *template)
{
	const bool shows_who = strstr(template, "{who}") && !claim->nodes.count;
	uint64_t hash = hash_ids(claim->id, &claim->nodes);

	if (strstr(template, "{name}") || shows_who)
		hash = hash_text(hash, claim->name);
	if (strstr(template, "{node}") || (shows_who && !claim->name))
		hash = hash_more(hash, (uintptr_t)claim->node);
	hash = hash_text(hash, strstr(template, "{place}") ? claim->place : NULL);
	hash = hash_more(hash, strstr(template, "{peer}") ? (uintptr_t)claim->peer : 0);
	hash = hash_more(hash, strstr(template, "{time}") ? (uint64_t)claim->ms : 0);
	hash = hash_more(hash, strstr(template, "{n}") ? claim->n : 0);
	hash = hash_more(hash, strstr(template, "{m}") ? claim->m : 0);
	hash = hash_more(hash, strstr(template, "{k}") ? claim->k : 0);
	return hash_more(hash, strstr(template, "{part}") && claim->part ? incident_hash(claim->part) : 0);
}
