/*
 * What has changed is written when time goes on, or before something is told that came
 * after it; so all that happens at one moment stands in one line.
 *
 * Colours are those that people who confuse red and green tell apart (blue, yellow), and
 * each only repeats what a letter says.
 */
#include "sim/report/terminal/table.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/base/text_set.h"
#include "sim/report/terminal/repeated_lines.h"
#include "sim/report/words/facts.h"
#include "sim/conf/totem_options.h"
#include "sim/scenario/node_lists.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/observations.h"
#include "sim/world/log_flags.h"
#include "sim/world/sender_event.h"
#include "sim/world/real/totem_event.h"
#include "sim/stage/program_account.h"

#define TIME_WIDTH 13u /* "  123.456789 " and a blank */
#define CELL_MIN 8u
#define LATER_NS 1000000u /* a sync takes less */
#define BLUE "\033[34m"
#define YELLOW "\033[33m"
#define DIM "\033[2m"
#define BOLD "\033[1m"
#define PLAIN "\033[0m"
#define NO_RING UINT32_MAX
#define ALONE (UINT32_MAX - 1) /* a ring of one node */

struct cell {
	bool up, paused, syncing, quorate;
	bool keeps;    /* it rests in a sync that does not end, and says that it is quorate */
	char totem;    /* of a real daemon: 'g' while it gathers, 'r' while it recovers; else 0 */
	uint32_t ring; /* number of the ring, from 0; NO_RING, ALONE */
};

struct ring {
	struct vq_ring_id id;
	uint32_t count;
	uint32_t *members; /* node ids; owned */
};

struct run_table {
	const struct scenario *scenario;
	struct cell *cells, *shown; /* by node: now, and in the last line */
	struct ring *rings;
	uint32_t ring_count, rings_printed;
	struct texts ring_ids; /* numbered like `rings` */
	uint32_t width, cell_width;
	bool columns; /* else rings are listed */
	bool colour;
	bool changed;
	bool keeps_told;
	uint64_t time_ns, shown_ns; /* now, and in the last line that has a time */
	uint64_t totem_event;       /* enum srp_event: of the last observation; 0: it was of another kind */
	char cause[128];            /* why the last node has gathered */
	struct repeated_lines repeats;
	struct text_stream text;
	FILE *to; /* of `text` */
};

static void print_program_line(void *ctx, uint64_t time_ns, const char *text);

static void *begin_table(const struct scenario *scenario, const void *ctx)
{
	const struct table_settings *settings = ctx;
	struct run_table *table = allocate(1, sizeof *table);

	table->scenario = scenario;
	table->cells = allocate(scenario->node_count, sizeof *table->cells);
	table->shown = allocate(scenario->node_count, sizeof *table->shown);
	table->width = settings->width;
	table->colour = settings->colour;
	table->cell_width = CELL_MIN + (scenario->daemons != NULL);
	for (uint32_t node = 0; node < scenario->node_count; node++) {
		char id[NODE_ROOM];
		uint32_t length = (uint32_t)strlen(node_called(scenario, node, id));

		table->cells[node].ring = NO_RING;
		if (length + 2 > table->cell_width)
			table->cell_width = length + 2;
	}
	table->columns = TIME_WIDTH + (uint64_t)scenario->node_count * table->cell_width <= table->width;
	table->repeats.print = print_program_line;
	table->repeats.ctx = table;
	table->to = text_open(&table->text);
	return table;
}

/* ---- writing ---- */

static void paint_table(const struct run_table *table, const char *colour)
{
	if (table->colour)
		fputs(colour, table->to);
}

/* Words from `column` on, in lines of the terminal's width; those after the first begin at `indent`.
 * No line begins with a word that a CI server would take for a command. */
static void put_wrapped(struct run_table *table, uint32_t column, uint32_t indent, const char *text)
{
	bool first = true;

	while (*text) {
		size_t size = strcspn(text, " \n");
		char *word = text_format("%.*s", (int)size, text), *shown = printable_copy(word);
		const uint32_t width = (uint32_t)strlen(shown);

		if (!first && column + 1 + width > table->width && !is_ci_command(word)) {
			fprintf(table->to, "\n%*s", (int)indent, "");
			column = indent;
		} else if (!first) {
			fputc(' ', table->to);
			column++;
		}
		if (first)
			put_printable_first(table->to, word);
		else
			fputs(shown, table->to);
		free(shown);
		free(word);
		first = false;
		column += width;
		text += size;
		text += strspn(text, " \n");
	}
	fputc('\n', table->to);
}

static void put_time(struct run_table *table)
{
	table->shown_ns = table->time_ns;
	fprintf(table->to, "%5llu.%06llu ", (unsigned long long)(table->time_ns / 1000000000u),
		(unsigned long long)(table->time_ns % 1000000000u / 1000u));
}

/* The same below the table's columns. What comes later than the line above says has its own time. */
static void put_below(struct run_table *table, const char *text)
{
	if (table->time_ns - table->shown_ns >= LATER_NS)
		put_time(table);
	else
		fprintf(table->to, "%*s", (int)TIME_WIDTH, "");
	put_wrapped(table, TIME_WIDTH, TIME_WIDTH + 2, text);
}

static void print_program_line(void *ctx, uint64_t time_ns, const char *text)
{
	struct run_table *table = ctx;
	const uint64_t now_ns = table->time_ns;

	table->time_ns = time_ns;
	put_below(table, text);
	table->time_ns = now_ns;
}

/* A, B, ... Z, AA, AB, ... */
static const char *ring_letters(uint32_t number, char text[8])
{
	char *at = text + 7;

	*at = 0;
	for (number++; number; number = (number - 1) / 26)
		*--at = (char)('A' + (number - 1) % 26);
	return at;
}

static const char *cell_text(const struct cell *cell, char text[16])
{
	char letters[8];

	if (!cell->up)
		return "down";
	if (cell->paused)
		return "paused";
	if (cell->ring == NO_RING)
		return "up";
	snprintf(text, 16, "%s %s%c", cell->ring == ALONE ? "alone" : ring_letters(cell->ring, letters),
		 cell->keeps     ? "q"
		 : cell->syncing ? "~"
		 : cell->quorate ? "Q"
				 : "-",
		 cell->totem);
	return text;
}

static const char *cell_colour(const struct cell *cell)
{
	if (!cell->up || cell->paused || cell->ring == NO_RING || cell->syncing)
		return DIM;
	return cell->quorate ? BLUE : YELLOW;
}

static void put_columns(struct run_table *table)
{
	uint32_t last = table->scenario->node_count - 1;

	put_time(table);
	for (uint32_t node = 0; node <= last; node++) {
		char room[16];
		const char *text = cell_text(&table->cells[node], room);

		paint_table(table, cell_colour(&table->cells[node]));
		fputs(text, table->to);
		paint_table(table, PLAIN);
		if (node < last)
			fprintf(table->to, "%*s", (int)(table->cell_width - strlen(text)), "");
	}
	fputc('\n', table->to);
}

/* Do both look the same? What a sync will make of quorum does not show. */
static bool same_cell(const struct cell *a, const struct cell *b)
{
	if (!a->up || !b->up || a->paused || b->paused)
		return a->up == b->up && (!a->up || a->paused == b->paused);
	return a->ring == b->ring && a->syncing == b->syncing && a->keeps == b->keeps && a->totem == b->totem &&
	       (a->syncing || a->quorate == b->quorate);
}

static bool alike(const struct run_table *table, uint32_t node, uint32_t other)
{
	return same_cell(&table->cells[node], &table->cells[other]);
}

/* " 1..3 5" */
static void put_alike(const struct run_table *table, uint32_t first, FILE *to)
{
	const struct scenario *scenario = table->scenario;
	uint32_t count = scenario->node_count;
	char id[NODE_ROOM];

	for (uint32_t node = first; node < count;) {
		uint32_t end = node + 1;

		if (!alike(table, node, first)) {
			node++;
			continue;
		}
		while (end < count && alike(table, end, first) &&
		       nodeid_follows(scenario, scenario->nodes[end - 1].nodeid, scenario->nodes[end].nodeid))
			end++;
		fprintf(to, " %s", node_called(scenario, node, id));
		if (end - node > 1)
			fprintf(to, "%s%s", end - node > 2 ? ".." : " ", node_called(scenario, end - 1, id));
		node = end;
	}
}

static bool seen_before(const struct run_table *table, uint32_t node)
{
	for (uint32_t other = 0; other < node; other++)
		if (alike(table, other, node))
			return true;
	return false;
}

static void put_list(struct run_table *table)
{
	struct text_stream stream;
	FILE *line = text_open(&stream);

	for (uint32_t node = 0; node < table->scenario->node_count; node++) {
		const char *state;
		char room[16];

		if (seen_before(table, node))
			continue;
		state = cell_text(&table->cells[node], room);
		fprintf(line, "%s%s:", node ? "; " : "", state);
		put_alike(table, node, line);
	}
	text_close(&stream);
	put_time(table);
	put_wrapped(table, TIME_WIDTH, TIME_WIDTH, stream.text);
	free(stream.text);
}

static void put_new_rings(struct run_table *table)
{
	while (table->rings_printed < table->ring_count) {
		const uint32_t i = table->rings_printed++;
		const struct ring *ring = &table->rings[i];
		char letters[8];

		if (!table->columns)
			continue; /* its members are in the line itself */
		paint_table(table, DIM);
		fprintf(table->to, "%*sring %s is %u.%llu: ", (int)TIME_WIDTH, "", ring_letters(i, letters),
			ring->id.nodeid, (unsigned long long)ring->id.seq);
		print_nodeids(table->scenario, ring->members, ring->count, table->to);
		fputc('\n', table->to);
		paint_table(table, PLAIN);
	}
}

static void explain_keeps(struct run_table *table)
{
	bool any = false;

	for (uint32_t node = 0; node < table->scenario->node_count; node++)
		any = any || table->cells[node].keeps;
	if (!any || table->keeps_told)
		return;
	table->keeps_told = true;
	paint_table(table, DIM);
	put_below(table, "q: quorate during a sync");
	paint_table(table, PLAIN);
}

/* One line for all that has changed up to now. */
static void flush_changes(struct run_table *table)
{
	size_t bytes = table->scenario->node_count * sizeof *table->cells;
	bool same = true;

	for (uint32_t node = 0; node < table->scenario->node_count && same; node++)
		same = same_cell(&table->cells[node], &table->shown[node]);
	if (!table->changed || same)
		return;
	repeats_end(&table->repeats);
	if (table->columns)
		put_columns(table);
	else
		put_list(table);
	put_new_rings(table);
	explain_keeps(table);
	memcpy(table->shown, table->cells, bytes);
	table->changed = false;
}

static void put_head(struct run_table *table)
{
	const struct scenario *scenario = table->scenario;
	bool variant = scenario->variant && scenario->variant[0];

	paint_table(table, BOLD);
	put_printable_first(table->to, scenario->name);
	if (variant) {
		fputs(" [", table->to);
		put_printable(table->to, scenario->variant);
		fputc(']', table->to);
	}
	paint_table(table, PLAIN);
	fputc('\n', table->to);
	if (scenario->description && *scenario->description) {
		fputs("  ", table->to);
		put_wrapped(table, 2, 2, scenario->description);
	}
	fprintf(table->to, "Transport: %s.\n", totem_transport_names[scenario_transport(scenario)]);
	put_wrapped(
		table, 0, 2,
		table->columns
			? "Each node: its ring (A, B, ..., or alone); Q quorate, - not quorate, ~ in a sync."
			: "Each ring (A, B, ..., or alone); Q quorate, - not quorate, ~ in a sync; then its nodes.");
	if (scenario->daemons)
		put_wrapped(table, 0, 2, "On the way to the next ring: g totem gathers, r it recovers.");
	if (!table->columns)
		return;
	paint_table(table, BOLD);
	fprintf(table->to, "%*s", (int)TIME_WIDTH, "     time s ");
	for (uint32_t node = 0; node < scenario->node_count; node++) {
		char id[NODE_ROOM];

		fprintf(table->to, "%-*s", node + 1 < scenario->node_count ? (int)table->cell_width : 0,
			node_called(scenario, node, id));
	}
	paint_table(table, PLAIN);
	fputc('\n', table->to);
}

static void put_step(struct run_table *table, uint32_t step)
{
	struct text_stream stream;
	FILE *line = text_open(&stream);

	repeats_end(&table->repeats);
	wording_step_number(table->scenario, step, line);
	fputs("  ", line);
	wording_step(table->scenario, step, line);
	text_close(&stream);
	paint_table(table, BOLD);
	put_wrapped(table, 0, 8, stream.text);
	paint_table(table, PLAIN);
	free(stream.text);
}

static void put_words(struct run_table *table, const struct observation *observation)
{
	char *text = wording_line(table->scenario, observation);

	if (!text)
		return;
	flush_changes(table);
	if (account_owner(observation) != NO_ACCOUNT) {
		repeats_add(&table->repeats, table->time_ns, text);
	} else {
		repeats_end(&table->repeats);
		put_below(table, text);
	}
	free(text);
}

/* ---- following the run ---- */

static uint32_t number_of(struct run_table *table, const struct observation *observation)
{
	const uint64_t id[] = {observation->ring.nodeid, observation->ring.seq};
	struct ring *ring;
	uint32_t number;

	if (observation->count == 1)
		return ALONE;
	number = texts_number(&table->ring_ids, (const char *)id, sizeof id);
	if (number < table->ring_count)
		return number;
	table->rings = doubled(table->rings, table->ring_count, sizeof *table->rings);
	ring = &table->rings[table->ring_count];
	*ring = (struct ring){.id = observation->ring, .count = observation->count};
	ring->members = allocate(ring->count, sizeof *ring->members);
	memcpy(ring->members, observation->nodes, ring->count * sizeof *ring->members);
	return table->ring_count++;
}

static void enter_ring(struct run_table *table, struct cell *cell, const struct observation *observation)
{
	cell->ring = number_of(table, observation);
	cell->syncing = true;
	cell->keeps = false;
}

static bool change_cell(struct run_table *table, const struct observation *observation)
{
	struct cell *cell = &table->cells[observation->node];

	switch (observation->kind) {
	case OBSERVE_NODE_UP:
		*cell = (struct cell){.up = true, .ring = NO_RING};
		return true;
	case OBSERVE_NODE_DOWN:
		*cell = (struct cell){.ring = NO_RING};
		return true;
	case OBSERVE_NODE_PAUSED:
	case OBSERVE_NODE_RESUMED:
		cell->paused = observation->kind == OBSERVE_NODE_PAUSED;
		return true;
	case OBSERVE_RING:
		enter_ring(table, cell, observation);
		return true;
	case OBSERVE_ACTIVATED:
		cell->syncing = cell->keeps = false;
		return true;
	case OBSERVE_PRIMARY:
		cell->quorate = observation->number != 0;
		return true;
	default:
		return false;
	}
}

/* At rest a node is asked, as a failed expectation asks it: what it told the layers beside it may be older. */
static void ask_cells(struct run_table *table, const struct world_view *view)
{
	for (uint32_t node = 0; node < table->scenario->node_count; node++) {
		struct cell *cell = &table->cells[node];
		struct vq_info info;

		if (!cell->up || cell->paused || view->getinfo(view->world, node, 0, &info) != VQ_OK)
			continue;
		cell->quorate = info.flags & VQ_INFO_QUORATE;
		cell->keeps = cell->syncing && cell->quorate;
		table->changed = true;
	}
}

/* Of what a device that votes by itself is told and does only what bears on its vote is news. */
static bool is_told(const struct scenario *scenario, const struct observation *observation)
{
	if (account_owner(observation) != NO_ACCOUNT)
		return true;
	if (observation->client != UINT32_MAX &&
	    (scenario->clients[observation->client].qdevice || scenario->clients[observation->client].real))
		return false;
	switch (observation->kind) {
	case OBSERVE_NODE_REFUSED:
	case OBSERVE_RELOADED:
	case OBSERVE_CANCEL_WFA:
	case OBSERVE_HELD:
	case OBSERVE_NOTICE:
	case OBSERVE_FAULT:
	case OBSERVE_CALLBACK:
	case OBSERVE_CONSUMED:
	case OBSERVE_CLIENT_DIED:
	case OBSERVE_RESOURCE:
	case OBSERVE_FENCED:
		return true;
	case OBSERVE_SENDER:
		return is_sent_command(observation);
	case OBSERVE_ADMIN_CALL:
		return is_refused_reload(observation);
	case OBSERVE_LOG: /* what people want to know of it */
		return observation->number & (LOG_NOTABLE | LOG_SANITIZER);
	case OBSERVE_DEVICE:
		return observation->number != DEVICE_CASTS_VOTE && observation->number != DEVICE_CASTS_NO_VOTE &&
		       observation->number != DEVICE_IS_HEARD;
	case OBSERVE_REPLY: /* the step says what was called; an answer that is not OK is news */
		return observation->number != VQ_OK || observation->verb == VERB_GETINFO ||
		       observation->verb == VERB_GETQUORATE;
	default:
		return false;
	}
}

/* Nodes that enter the same state within a moment share a line, and each cause of a new ring is printed once. */
static void observe_totem(struct run_table *table, const struct observation *observation)
{
	struct cell *cell = observation->number <= SRP_OPERATIONAL ? &table->cells[observation->node] : NULL;

	if (!cell || !cell->up)
		return;
	if (observation->number != table->totem_event || observation->time_ns - table->time_ns >= LATER_NS) {
		flush_changes(table);
		table->time_ns = observation->time_ns;
	}
	table->totem_event = observation->number;
	table->changed = true;
	cell->totem = observation->number == SRP_GATHER ? 'g' : observation->number == SRP_RECOVERY ? 'r' : '\0';
	if (observation->number == SRP_OPERATIONAL)
		enter_ring(table, cell, observation);
	if (observation->number != SRP_GATHER) {
		*table->cause = '\0';
	} else if (observation->text && strcmp(table->cause, observation->text) != 0) {
		(void)snprintf(table->cause, sizeof table->cause, "%s", observation->text);
		put_words(table, observation);
	}
}

static void table_observe(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct run_table *table = ctx;

	if (observation->kind == OBSERVE_TOTEM) {
		observe_totem(table, observation);
		return;
	}
	if (observation->kind == OBSERVE_LOG && !is_told(table->scenario, observation))
		return;
	table->totem_event = 0;
	if (observation->time_ns != table->time_ns || observation->kind == OBSERVE_STEP_BEGIN ||
	    observation->kind == OBSERVE_RUN_END)
		flush_changes(table);
	table->time_ns = observation->time_ns;
	if (observation->kind == OBSERVE_STEP_END)
		ask_cells(table, view);
	if (observation->kind == OBSERVE_STEP_BEGIN) {
		if (observation->step == 0)
			put_head(table);
		put_step(table, observation->step);
	} else if (observation->node != UINT32_MAX && change_cell(table, observation)) {
		table->changed = true;
		if (observation->kind == OBSERVE_NODE_DOWN && observation->number == DOWN_ABORT)
			put_words(table, observation);
	} else if (is_told(table->scenario, observation)) {
		put_words(table, observation);
	}
}

/* The first line of what was expected and of what was got; the whole stands below the table. */
static char *verdict_line(const struct scenario *scenario, const struct verdict *verdict)
{
	struct verdict_words words = verdict_words(scenario, verdict);
	int expected = (int)strcspn(words.expected, "\n"), came = (int)strcspn(words.came, "\n");
	const char *why = words.why[0] ? "; why: " : "";
	char *text = NULL;

	if (verdict_fails(verdict) && verdict->expectation == EXPECTED_CALLBACKS &&
	    (words.expected[expected] || words.came[came]))
		text = text_format(
			"FAILED at line %u: the callbacks of client %s are not as expected (details below)%s%s",
			verdict->at.line, scenario->clients[verdict->client].name, why, words.why);
	else if (verdict_fails(verdict))
		text = text_format("FAILED at line %u: expected %.*s; got: %.*s%s%s%s", verdict->at.line,
				   expected - (expected && words.expected[expected - 1] == ':'), words.expected,
				   came - (came && words.came[came - 1] == ':'), words.came,
				   words.expected[expected] || words.came[came] ? " (details below)" : "", why,
				   words.why);
	else if (verdict->kind == VERDICT_REMARK)
		text = text_format("REMARK: %.*s", came, words.came);
	else if (verdict->kind == VERDICT_WARNING)
		text = text_format("WARNING: %.*s", came, words.came);
	else if (verdict->kind == VERDICT_HAZARD)
		text = text_format("HAZARD H%u: %.*s", verdict->hazard, came, words.came);
	verdict_words_free(&words);
	return text;
}

static void table_verdict(void *ctx, const struct verdict *verdict)
{
	struct run_table *table = ctx;
	char *text = verdict_line(table->scenario, verdict);

	if (!text)
		return;
	flush_changes(table);
	repeats_end(&table->repeats);
	paint_table(table, YELLOW BOLD);
	put_below(table, text);
	paint_table(table, PLAIN);
	free(text);
}

static void *finish_table(void *ctx)
{
	struct run_table *table = ctx;
	char *text;

	repeats_end(&table->repeats);
	text = text_close(&table->text);
	for (uint32_t i = 0; i < table->ring_count; i++)
		free(table->rings[i].members);
	free(table->rings);
	texts_free(&table->ring_ids);
	free(table->cells);
	free(table->shown);
	free(table);
	return text;
}

const struct watcher table_watcher = {
	.begin = begin_table, .observe = table_observe, .judged = table_verdict, .end = finish_table, .free = free};
