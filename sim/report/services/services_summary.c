/* What most read first: the worst, what a crash costs, and whether one node alone brings the services back. */
#include <string.h>

#include "sim/report/services/services_report.h"
#include "sim/search/outage/outage_text.h"

#define NAMED_MAX 3u

struct short_lines {
	struct tell *tell;
	struct tell_line *lines;
	uint32_t count;
};

static void add_short_line(struct short_lines *lines, bool bad, const char *words)
{
	lines->lines[lines->count++] = (struct tell_line){bad, words};
}

/* What failed last, before a daemon gave up or the same began anew for ever. */
static void add_endless(struct short_lines *lines)
{
	struct tell *tell = lines->tell;
	const struct outcome_story *story;
	const struct outcome_play *play = tell_endless(tell, &story);
	struct tell_finding at = {0};

	if (play == NULL)
		return;
	if (play->event_ns[0] == 0) {
		add_short_line(lines, true, tell_text(tell, "PACEMAKER DOES NOT RUN: %s.", play->trouble));
		return;
	}
	at.story = (uint32_t)(story - tell->outcome->stories);
	while (at.event + 1 < story->event_count && play->event_ns[at.event + 1] != 0)
		at.event++;
	add_short_line(lines, true,
		       tell_text(tell, "PACEMAKER DOES NOT COME TO REST: when %s, %s.", tell_when(tell, &at),
				 play->trouble));
}

static void add_errors(struct short_lines *lines)
{
	const char *reason = NULL;
	uint32_t count = tell_count_errors(lines->tell, &reason);

	if (count)
		add_short_line(lines, true,
			       tell_text(lines->tell, "INCOMPLETE: %u run%s could not be executed: %s.", count,
					 count == 1 ? "" : "s", reason));
}

/* Then not everything can come back. */
static bool add_never(struct short_lines *lines)
{
	struct tell *tell = lines->tell;

	if (tell->idle.count == 0)
		return false;
	if (tell->group_count == 0)
		add_short_line(lines, true, "NOT RUNNING: everything is down before anything fails.");
	else
		add_short_line(lines, true,
			       tell_text(tell, "NOT RUNNING: %s %s down before anything fails.", tell_idle(tell),
					 tell->idle.count > 1 ? "are" : "is"));
	return true;
}

static bool is_of_one_back(const struct tell *tell, const struct tell_finding *finding)
{
	return finding->trouble == TELL_NOWHERE &&
	       tell->outcome->stories[finding->story].events[finding->event].kind == OUTAGE_ONE_BACK;
}

const char *tell_headline(struct tell *tell, const struct tell_finding *finding)
{
	static const char *const heads[TELL_TROUBLE_COUNT] = {
		[TELL_TWICE] = "SERVICES CAN RUN TWICE",
		[TELL_DUEL] = "ALL NODES CAN GO DOWN",
		[TELL_AGAIN] = "NODES ARE TURNED OFF AGAIN AND AGAIN",
		[TELL_NOWHERE] = "SERVICES CAN STAY DOWN",
		[TELL_STALE] = "DATA CAN BE LOST",
		[TELL_RESTART] = "Healthy nodes restart services",
	};

	const char *head = !finding->waits                  ? heads[finding->trouble]
			   : finding->trouble == TELL_STALE ? "Writes are lost unless replication is synchronous"
							    : "Services wait for you";

	return tell_text(tell, "%s: when %s, %s.", head, tell_when(tell, finding), tell_finding_words(tell, finding));
}

static bool has_trouble(const struct tell *tell, enum tell_trouble trouble)
{
	for (uint32_t i = 0; i < tell->finding_count; i++)
		if (tell->findings[i].trouble == trouble)
			return true;
	return false;
}

/* The first of each kind: the page has them all. Of power losses there is a line of its own. */
static void add_findings(struct short_lines *lines, bool all_ran)
{
	struct tell *tell = lines->tell;
	enum tell_trouble before = TELL_TROUBLE_COUNT;

	if (tell->plays > tell->troubled && tell->group_count != 0 && !has_trouble(tell, TELL_TWICE))
		add_short_line(lines, false, "No service ran twice, in all that was tried.");
	for (uint32_t i = 0; i < tell->finding_count; i++) {
		const struct tell_finding *finding = &tell->findings[i];

		if (finding->trouble == before || is_of_one_back(tell, finding))
			continue;
		before = finding->trouble;
		add_short_line(lines, tell_is_mendable(finding), tell_headline(tell, finding));
	}
	if (all_ran && tell->finding_count == 0 && tell->plays > tell->troubled)
		add_short_line(lines, false, "Everything came back by itself.");
}

/* What the crash of a service's node costs, over all groups. */
static void add_crash(struct short_lines *lines)
{
	struct tell *tell = lines->tell;
	struct tell_span away = {0};

	for (uint32_t row = 0; row < tell->failure_count; row++) {
		const struct tell_failure *failure = &tell->failures[row];

		if (failure->kind != OUTAGE_CRASH || !failure->its || failure->before != TELL_NOT ||
		    failure->then != TELL_NOT)
			continue;
		for (uint32_t group = 0; group < tell->group_count; group++) {
			const struct tell_span *span = &tell_cell(tell, row, group)->away;

			if (span->count == 0)
				continue;
			away.least_ns = away.count && away.least_ns < span->least_ns ? away.least_ns : span->least_ns;
			away.most_ns = away.most_ns > span->most_ns ? away.most_ns : span->most_ns;
			away.count += span->count;
		}
	}
	if (away.count)
		add_short_line(lines, false,
			       tell_text(tell, "A node that crashes costs %s of service.",
					 tell_seconds(tell, away.least_ns, away.most_ns)));
}

/* Does that node bring back all that ran? Then *span is how long that takes. */
static bool brings_back(const struct tell *tell, uint32_t row, struct tell_span *span)
{
	for (uint32_t group = 0; group < tell->group_count; group++) {
		const struct tell_cell *cell = tell_cell(tell, row, group);

		if (tell->groups[group].home == 0)
			continue;
		if (cell->nowhere || cell->partly)
			return false;
		if (cell->away.count && (span->count == 0 || cell->away.least_ns < span->least_ns))
			span->least_ns = cell->away.least_ns;
		if (cell->away.most_ns > span->most_ns)
			span->most_ns = cell->away.most_ns;
		span->count += cell->away.count;
	}
	return span->count != 0;
}

static void add_power_loss(struct short_lines *lines)
{
	struct tell *tell = lines->tell;
	uint32_t asked = 0, able = 0;
	struct tell_span span = {0};

	for (uint32_t row = 0; tell->group_count != 0 && row < tell->failure_count; row++) {
		if (tell->failures[row].kind != OUTAGE_ONE_BACK)
			continue;
		asked |= 1u << tell->failures[row].node;
		if (brings_back(tell, row, &span))
			able |= 1u << tell->failures[row].node;
	}
	if (able != 0)
		add_short_line(lines, false,
			       tell_text(tell,
					 "After a power loss %s alone brings everything back, %s after its start.",
					 able == asked && asked & (asked - 1) ? "any node"
									      : tell_node_names(tell, able, "or"),
					 tell_seconds(tell, span.least_ns, span.most_ns)));
	if (asked & ~able)
		add_short_line(lines, true,
			       tell_text(tell, "After a power loss %s alone does not bring everything back.",
					 able == 0 && asked & (asked - 1)
						 ? "one node"
						 : tell_node_names(tell, asked & ~able, "or")));
}

/* Remote nodes and guests: people would take what runs there for down. */
static void add_left_out(struct short_lines *lines)
{
	struct tell *tell = lines->tell;
	const struct cib *cib = &tell->outcome->cib;
	const char *names = "";
	uint32_t count = 0;

	for (uint32_t i = 0; i < cib->note_count; i++) {
		const struct cib_note *note = &cib->notes[i];

		if (strcmp(note->code, "remote-node") != 0 && strcmp(note->code, "guest-node") != 0)
			continue;
		count++;
		if (count <= NAMED_MAX)
			names = tell_text(tell, "%s%s%s", names, count > 1 ? ", " : "", note->id);
	}
	if (count == 0)
		return;
	if (count > NAMED_MAX)
		names = tell_text(tell, "%s and %u more", names, count - NAMED_MAX);
	add_short_line(
		lines, true,
		tell_text(tell,
			  "NOT PLAYED: remote and guest nodes (%s). What can run only there is down on this page.",
			  names));
}

struct tell_line *tell_short(struct tell *tell, uint32_t *count)
{
	struct short_lines lines = {.tell = tell};

	lines.lines = tell_room(tell, tell->group_count + TELL_TROUBLE_COUNT + 9, sizeof(*lines.lines));
	if (tell->outcome->stopped)
		add_short_line(&lines, true, "INTERRUPTED: there may be more to find than this page tells.");
	add_errors(&lines);
	add_left_out(&lines);
	add_endless(&lines);
	add_findings(&lines, !add_never(&lines));
	add_crash(&lines);
	add_power_loss(&lines);
	*count = lines.count;
	return lines.lines;
}
