/*
 * A run has windows, each of which begins with a gain or a loss of quorum. A candidate is a part of a line that is in
 * every window of one kind, and in none of the other. Lines also have counts, ids and time stamps, so a part consists of
 * whole words, and has a number only if it needs one, as "quorate=1" does. The gains differ in their members, so that a
 * count is not taken for a constant.
 */
#include "sim/probe/role_lines.h"

#include <ctype.h>
#include <stdcountof.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/roles.h"
#include "sim/probe/client_survey.h"
#include "sim/probe/inherited_values.h"
#include "sim/scenario/project.h"

#define WINDOWS_MAX 9u
#define LINES_MAX 20000u /* of a run */
#define TRIED_LINES_MAX 50u
#define WORDS_OF_LINE_MAX 24u
#define REPEATS_MAX 3u /* in one window: a line that is more frequent is a heartbeat */
#define NODES 3u
#define FIRST_GAIN 2u /* its index in lone_windows */

enum line_window_kind { AFTER_START, AFTER_GAIN, AFTER_LOSS, AFTER_LEAVE, AFTER_OUTAGE };

struct line_window {
	enum line_window_kind kind;
	const char *steps; /* O is the node of the instance, and A and B are the others */
};

/* `run` starts an instance that has exited, as its supervisor would. */
#define GAIN(step) {AFTER_GAIN, step ", {wait: 5s}, {run: app}"}

static const struct line_window lone_windows[] = {
	{AFTER_START, "{start: all}, {run: app}"},
	{AFTER_LOSS, "{crash: [A, B]}"},
	GAIN("{start: A}"),
	{AFTER_LOSS, "{stop: A}"},
	GAIN("{start: [A, B]}"),
	{AFTER_LOSS, "{partition: [[O], [A, B]]}"},
	GAIN("heal"),
	{AFTER_LEAVE, "{stop: B}"}, /* Quorum stays. */
	{AFTER_OUTAGE, "{kill: O}"},
};

static const struct line_window cluster_windows[] = {
	{AFTER_START, "{start: all}"}, {AFTER_LOSS, "{crash: O}"}, {AFTER_GAIN, "{start: O}"}};

struct observed_lines {
	const struct line_window *windows;
	uint32_t window_count;
	const struct scenario *scenario;
	uint32_t window; /* the present one */
	bool exits;
	uint32_t count;
	struct observed_line {
		uint32_t window, program;
		char *text;
	} *list;
};

/* ---- observing ---- */

/* Each window ends with a named step. */
static void observe_lines(void *ctx, const struct world_view *, const struct observation *seen)
{
	struct observed_lines *lines = ctx;

	if (lines->window == lines->window_count)
		return;
	if (seen->kind == OBSERVE_PROGRAM_LINE && lines->count < LINES_MAX) {
		lines->list = doubled(lines->list, lines->count, sizeof *lines->list);
		lines->list[lines->count++] =
			(struct observed_line){lines->window, (uint32_t)seen->context, text_copy(seen->text)};
		inherited_values_mask(lines->list[lines->count - 1].text);
	}
	lines->window += seen->kind == OBSERVE_STEP_END && lines->scenario->steps[seen->step].name;
}

static void follow_lives(void *ctx, const struct judge *judge)
{
	struct observed_lines *lines = ctx;

	if (lines->windows == lone_windows && lines->window < lines->window_count &&
	    lines->windows[lines->window].kind != AFTER_OUTAGE)
		lines->exits |= (instance_record(judge, PROBED_PROGRAM)->changes & LIFE_ENDS) != 0;
}

static char *scenario_of(const struct observed_lines *lines, const char *command, uint32_t own)
{
	struct text_stream text;
	FILE *to = text_open(&text);

	(void)fprintf(to, "{scenario: init, cluster: {nodes: %u}, programs: {app: {run: %s, ", NODES, command);
	if (lines->windows == lone_windows)
		(void)fprintf(to, "node: %u}}, steps: [", own);
	else
		(void)fputs("node: all, boot: true}}, steps: [", to);
	for (uint32_t i = 0; i < lines->window_count; i++) {
		for (const char *at = lines->windows[i].steps; *at; at++)
			(void)fputc(*at == 'O'   ? (int)('0' + own)
				    : *at == 'A' ? '2'
				    : *at == 'B' ? (int)('0' + NODES + 1 - own)
						 : *at,
				    to);
		(void)fputs(", {wait: 60s, name: end}, ", to);
	}
	(void)fputs("]}", to);
	return text_close(&text);
}

static void observe(struct observed_lines *lines, const char *command, uint32_t own,
		    const struct run_options *options)
{
	char *text = scenario_of(lines, command, own), error[256];
	struct scenario_set set;
	struct run_result result;

	ALWAYS_GETS(scenario_parse(text, strlen(text), PROJECT_FILE, &set, error, sizeof error) == 0);
	lines->scenario = set.scenarios;
	survey_run_observed(set.scenarios, options,
			    (struct watcher){.observe = observe_lines, .follow = follow_lives}, lines, &result);
	run_result_free(&result);
	scenario_free(&set);
	free(text);
}

static void free_lines(struct observed_lines *lines)
{
	for (uint32_t i = 0; i < lines->count; i++)
		free(lines->list[i].text);
	free(lines->list);
}

/* ---- candidates ---- */

struct line_search {
	const struct observed_lines *lines;
	enum line_window_kind kind;
	const char
		*longer; /* lines with this text are ignored, as "not quorate" must be for "quorate"; may be NULL */
	bool has_number;
	bool needs_outage;     /* the part must also follow the loss of corosync */
	uint32_t first_window; /* the part need not be in earlier ones */
};

static bool fits(const struct line_search *search, const char *part)
{
	const struct observed_lines *lines = search->lines;
	const char *longer = search->longer && strlen(search->longer) > strlen(part) ? search->longer : NULL;
	uint32_t counts[WINDOWS_MAX] = {0};

	for (uint32_t i = 0; i < lines->count; i++)
		counts[lines->list[i].window] +=
			strstr(lines->list[i].text, part) && !(longer && strstr(lines->list[i].text, longer));
	for (uint32_t i = 0; i < lines->window_count; i++) {
		const enum line_window_kind kind = lines->windows[i].kind;
		const bool is_needed = kind == search->kind || (kind == AFTER_START && search->kind == AFTER_GAIN) ||
				       (kind == AFTER_OUTAGE && search->needs_outage);
		/* Without the line of a start, only this tells a role from lines about members that join and leave. */
		const bool is_excluded = kind == AFTER_GAIN || kind == AFTER_LOSS ||
					 (kind == AFTER_LEAVE && search->kind == AFTER_LOSS && search->first_window);

		if (is_needed ? (!counts[i] && i >= search->first_window) || counts[i] > REPEATS_MAX
			      : counts[i] && is_excluded)
			return false;
	}
	return true;
}

struct line_word {
	const char *start, *end;
	bool has_digit;
};

static bool is_in_word(char byte)
{
	return isalnum((unsigned char)byte) || byte == '_' || byte & 0x80;
}

static uint32_t split_words(const char *line, struct line_word words[WORDS_OF_LINE_MAX])
{
	uint32_t count = 0;

	while (*line && count < WORDS_OF_LINE_MAX) {
		if (!is_in_word(*line)) {
			line += *line == '\033' ? strcspn(line, "m") : 0; /* the code of a colour is no word */
			line += *line != '\0';
			continue;
		}
		words[count] = (struct line_word){.start = line};
		for (; is_in_word(*line); line++)
			words[count].has_digit |= isdigit((unsigned char)*line) != 0;
		words[count++].end = line;
	}
	return count;
}

/* It must mean the same in a scenario, and be fit for a comment. */
static bool is_writable(const char *part)
{
	const size_t size = strlen(part);

	for (size_t at = 0, length; at < size; at += length)
		if ((unsigned char)part[at] < ' ' || !(length = utf8_decode(part + at, size - at, &(uint32_t){0})))
			return false;
	return !strstr(part, "${");
}

/* A comma, a bracket or a quote ends a phrase. */
static bool continues_phrase(const struct line_word *word)
{
	return !word->has_digit && word[-1].end + strspn(word[-1].end, " =:->") == word->start;
}

static void try_part(const struct line_search *search, const char *start, const char *end, char **best)
{
	char *part = text_format("%.*s", (int)(end - start), start);

	if ((!*best || strlen(part) > strlen(*best)) && is_writable(part) && fits(search, part)) {
		free(*best);
		*best = part;
	} else {
		free(part);
	}
}

/* The longest part that fits, of at least `least` words; or of a word and its number. NULL: none fits. */
static char *longest_part(const struct line_search *search, const char *line, uint32_t least)
{
	struct line_word words[WORDS_OF_LINE_MAX];
	const uint32_t count = split_words(line, words);
	char *best = NULL;

	for (uint32_t first = 0; first < count; first++) {
		if (words[first].has_digit)
			continue;
		if (search->has_number && first + 1 < count && words[first + 1].has_digit)
			try_part(search, words[first].start, words[first + 1].end, &best);
		for (uint32_t last = first; last < count && (last == first || continues_phrase(&words[last])); last++)
			if (!search->has_number && last - first + 1 >= least)
				try_part(search, words[first].start, words[last].end, &best);
	}
	return best;
}

/* The same line often tells of the loss of corosync too, in slightly other words. */
static char *part_of_line(struct line_search search, const char *line)
{
	char *part = longest_part(&search, line, 1), *common;

	search.needs_outage = true;
	if (!part || search.kind != AFTER_LOSS || fits(&search, part) || !(common = longest_part(&search, line, 2)))
		return part;
	free(part);
	return common;
}

static bool has_candidate_in(const struct line_candidates *candidates, const char *line)
{
	for (uint32_t i = 0; i < candidates->count; i++)
		if (strstr(line, candidates->texts[i]))
			return true;
	return false;
}

static void find_candidates(struct line_search search, struct line_candidates *candidates)
{
	const struct observed_lines *lines = search.lines;
	uint32_t window = search.first_window, tried = 0;

	while (lines->windows[window].kind != search.kind)
		window++;
	for (uint32_t i = 0; i < lines->count && tried < TRIED_LINES_MAX && candidates->count < LINE_CANDIDATES_MAX;
	     i++) {
		const char *line = lines->list[i].text;

		if (lines->list[i].window != window || has_candidate_in(candidates, line))
			continue;
		tried++;
		candidates->texts[candidates->count] = part_of_line(search, line);
		candidates->count += candidates->texts[candidates->count] != NULL;
	}
	if (!candidates->count && !search.has_number) {
		search.has_number = true;
		find_candidates(search, candidates);
	}
}

static struct role_lines find_role(const struct observed_lines *lines, uint32_t node, uint32_t first_window)
{
	struct role_lines role = {.node = node, .exits = lines->exits};
	struct line_search search = {lines, .kind = AFTER_LOSS, .first_window = first_window};

	find_candidates(search, &role.losses);
	search.kind = AFTER_GAIN;
	find_candidates(search, &role.gains);
	if (!role.gains.count && role.losses.count == 1) {
		search.longer = role.losses.texts[0];
		find_candidates(search, &role.gains);
	}
	if (role.gains.count == 1 && role.losses.count == 1) {
		role.from = role.gains.texts[0];
		role.until = role.losses.texts[0];
	}
	return role;
}

static void observe_lone_instance(struct role_lines *role, const char *command, uint32_t node,
				  const struct run_options *options)
{
	struct observed_lines lines = {lone_windows, .window_count = countof(lone_windows)};

	_Static_assert(countof(lone_windows) <= WINDOWS_MAX, "fits() counts in each");
	observe(&lines, command, node, options);
	*role = find_role(&lines, node, 0);
	/* A program that misses the state at its start, as with CS_TRACK_CHANGES_ONLY, shows its role only from the first
	 * gain on. That defect must not leave the role unchecked. */
	if (!role->gains.count) {
		role_lines_free(role);
		*role = find_role(&lines, node, FIRST_GAIN);
	}
	free_lines(&lines);
}

/* ---- holders ---- */

/* The same at the end of each window, or else any number. */
static enum role_holders count_holders(const struct observed_lines *lines, const struct role_lines *found)
{
	const struct exclusive_role role = {.from = {1, &found->from}, .until = {1, &found->until}};
	bool holds[NODES] = {false}, is_one = true, is_all = true;

	for (uint32_t window = 0, i = 0; window < lines->window_count; window++) {
		const bool is_down = lines->windows[window].kind == AFTER_LOSS;
		uint32_t holders = 0;

		for (; i < lines->count && lines->list[i].window == window; i++) {
			const enum role_change change = role_change_of(&role, lines->list[i].text);

			ALWAYS(lines->list[i].program < NODES);
			if (change == ROLE_BEGINS || change == ROLE_ENDS)
				holds[lines->list[i].program] = change == ROLE_BEGINS;
		}
		holds[found->node - 1] &= !is_down;
		for (uint32_t node = 0; node < NODES; node++)
			holders += holds[node];
		is_one = is_one && holders == 1;
		is_all = is_all && holders == NODES - is_down;
	}
	return is_one ? HOLDERS_ONE : is_all ? HOLDERS_ALL : HOLDERS_ANY;
}

void role_lines_observe(struct role_lines *role, const char *command, const struct run_options *options)
{
	struct observed_lines lines = {cluster_windows, .window_count = countof(cluster_windows)};
	struct role_lines on_last;

	observe_lone_instance(role, command, 1, options);
	if (!role->gains.count || !role->losses.count) { /* The role may go to the highest id. */
		observe_lone_instance(&on_last, command, NODES, options);
		role_lines_free(on_last.from ? role : &on_last);
		*role = on_last.from ? on_last : *role;
	}
	if (!role->from || role->exits)
		return;
	observe(&lines, command, role->node, options);
	role->holders = count_holders(&lines, role);
	free_lines(&lines);
}

void role_lines_free(struct role_lines *role)
{
	for (uint32_t i = 0; i < role->gains.count; i++)
		free(role->gains.texts[i]);
	for (uint32_t i = 0; i < role->losses.count; i++)
		free(role->losses.texts[i]);
}
