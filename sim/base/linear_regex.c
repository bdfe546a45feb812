/* Thompson's construction. Jumps are relative, so a repetition can copy its operand. */
#include "sim/base/linear_regex.h"

#include <stdcountof.h>

#include "sim/base/ensure.h"

#define REGEX_STATES_MAX 2000
#define REGEX_SETS_MAX 200
#define REGEX_DEPTH_MAX 50
#define REGEX_COUNT_MAX 255 /* POSIX's RE_DUP_MAX */
#define REGEX_UNBOUNDED (-1)
#define REGEX_TOO_LARGE "the expression is too large: shorten it, or lower its counts"

enum regex_op { REGEX_BYTE, REGEX_ANY, REGEX_SET, REGEX_BEGIN, REGEX_END, REGEX_JUMP, REGEX_FORK, REGEX_ACCEPT };

struct regex_state {
	uint8_t op;
	int16_t value; /* a byte, the index of a set, or a distance; a fork also continues with the next state */
};

struct regex {
	const char *at, *error, *error_at;
	int count, set_count;
	struct regex_state states[REGEX_STATES_MAX];
	uint8_t sets[REGEX_SETS_MAX][256 / 8];
};

/* ---- compiling ---- */

static void reject_regex(struct regex *regex, const char *at, const char *error)
{
	if (regex->error)
		return;
	regex->error = error;
	regex->error_at = at;
}

static void insert_state(struct regex *regex, int index, enum regex_op op, int value)
{
	if (regex->count == REGEX_STATES_MAX)
		reject_regex(regex, regex->at - 1, REGEX_TOO_LARGE);
	if (regex->error)
		return;
	memmove(&regex->states[index + 1], &regex->states[index],
		(size_t)(regex->count++ - index) * sizeof *regex->states);
	regex->states[index] = (struct regex_state){(uint8_t)op, (int16_t)value};
}

static void append_state(struct regex *regex, enum regex_op op, int value)
{
	insert_state(regex, regex->count, op, value);
}

static bool skip_text(struct regex *regex, const char *text)
{
	const bool is_next = strncmp(regex->at, text, strlen(text)) == 0;

	regex->at += is_next ? strlen(text) : 0;
	return is_next;
}

static void add_byte_range(uint8_t *set, int first, int last)
{
	for (int byte = first; byte <= last; byte++)
		set[byte / 8] |= (uint8_t)(1 << byte % 8);
}

static void parse_byte_class(struct regex *regex, uint8_t *set)
{
	static const struct {
		const char *name, *ranges;
	} classes[] = {
		{"[:alnum:]", "09AZaz"},   {"[:alpha:]", "AZaz"},
		{"[:blank:]", "\t\t  "},   {"[:cntrl:]", "\1\37\177\177"},
		{"[:digit:]", "09"},       {"[:graph:]", "!~"},
		{"[:lower:]", "az"},       {"[:print:]", " ~"},
		{"[:punct:]", "!/:@[`{~"}, {"[:space:]", "\t\r  "},
		{"[:upper:]", "AZ"},       {"[:xdigit:]", "09AFaf"},
	};

	for (size_t i = 0; i < countof(classes); i++) {
		if (!skip_text(regex, classes[i].name))
			continue;
		for (const char *range = classes[i].ranges; *range; range += 2)
			add_byte_range(set, range[0], range[1]);
		return;
	}
	reject_regex(regex, regex->at, "unknown class: write one such as [:alpha:], [:digit:] or [:space:]");
}

/* "x", "[.x.]" or "[=x=]" */
static int parse_set_byte(struct regex *regex)
{
	const char *at = regex->at++;

	if (*at != '[' || !at[1] || !strchr(".=:", at[1]))
		return (uint8_t)*at;
	if (at[1] != ':' && at[2] && at[3] == at[1] && at[4] == ']')
		regex->at = at + 5;
	else
		reject_regex(regex, at, "expected a single character, as in x or [.x.]");
	return (uint8_t)at[2];
}

static void parse_set_item(struct regex *regex, uint8_t *set)
{
	const char *start = regex->at;
	int first, last;

	if (strncmp(start, "[:", 2) == 0) {
		parse_byte_class(regex, set);
		return;
	}
	first = last = parse_set_byte(regex);
	if (regex->at[0] == '-' && regex->at[1] && regex->at[1] != ']') {
		regex->at++;
		last = parse_set_byte(regex);
	}
	if (last < first)
		reject_regex(regex, start, "this range ends before it starts: for a '-' itself, put it last");
	add_byte_range(set, first, last);
}

static void parse_set(struct regex *regex)
{
	const char *bracket = regex->at - 1;
	const bool is_negated = skip_text(regex, "^");
	uint8_t set[sizeof *regex->sets] = {0};

	for (const char *first = regex->at; !regex->error && *regex->at && (*regex->at != ']' || regex->at == first);)
		parse_set_item(regex, set);
	if (!skip_text(regex, "]"))
		reject_regex(regex, bracket, "this '[' is not closed: add ']', or write \\[ for the character");
	if (regex->set_count == REGEX_SETS_MAX)
		reject_regex(regex, bracket, REGEX_TOO_LARGE);
	if (regex->error)
		return;
	for (size_t i = 0; i < sizeof set; i++)
		regex->sets[regex->set_count][i] = is_negated ? (uint8_t)~set[i] : set[i];
	append_state(regex, REGEX_SET, regex->set_count++);
}

static void parse_escape(struct regex *regex)
{
	const char byte = *regex->at;

	if (!byte)
		reject_regex(regex, regex->at - 1, "nothing follows this backslash: write \\\\ for the character");
	else if (byte >= '0' && byte <= '9')
		reject_regex(regex, regex->at - 1, "extended expressions have no back-references: repeat the text");
	else if (((byte | 32) >= 'a' && (byte | 32) <= 'z') || byte == '<' || byte == '>')
		reject_regex(regex, regex->at - 1,
			     "POSIX has no such escape: write a set, such as [0-9], [[:space:]] or [[:alnum:]_]");
	else
		append_state(regex, REGEX_BYTE, (uint8_t)*regex->at++);
}

static void parse_alternatives(struct regex *regex, int depth);

static void parse_atom(struct regex *regex, int depth)
{
	const char *at = regex->at++;

	if (*at == '(' && depth == REGEX_DEPTH_MAX) {
		reject_regex(regex, at, REGEX_TOO_LARGE);
	} else if (*at == '(') {
		parse_alternatives(regex, depth + 1);
		if (!skip_text(regex, ")"))
			reject_regex(regex, at, "this '(' is not closed: add ')', or write \\( for the character");
	} else if (*at == '[') {
		parse_set(regex);
	} else if (*at == '\\') {
		parse_escape(regex);
	} else if (strchr("*+?{", *at)) {
		reject_regex(
			regex, at,
			"there is nothing to repeat: write .* for any text, or a backslash before the character");
	} else if (*at == '^' || *at == '$') {
		append_state(regex, *at == '^' ? REGEX_BEGIN : REGEX_END, 0);
	} else {
		append_state(regex, *at == '.' ? REGEX_ANY : REGEX_BYTE, (uint8_t)*at);
	}
}

/* Repeats the states from `first` on. */
static void repeat_states(struct regex *regex, int first, int least, int most)
{
	const int size = regex->count - first, copies = most == REGEX_UNBOUNDED ? least : most;

	for (int copy = 1; copy < copies; copy++) {
		if (copy >= least)
			append_state(regex, REGEX_FORK, size + 1);
		for (int i = first; i < first + size; i++)
			append_state(regex, regex->states[i].op, regex->states[i].value);
	}
	if (most == REGEX_UNBOUNDED)
		append_state(regex, REGEX_FORK, -size);
	if (most == 0)
		regex->count = first;
	else if (least == 0)
		insert_state(regex, first, REGEX_FORK, regex->count - first + 1);
}

/* REGEX_UNBOUNDED: there is none. */
static int parse_repeat_count(struct regex *regex)
{
	int count = REGEX_UNBOUNDED;

	while (*regex->at >= '0' && *regex->at <= '9' && count <= REGEX_COUNT_MAX)
		count = (count < 0 ? 0 : 10 * count) + *regex->at++ - '0';
	return count;
}

static void parse_repetition(struct regex *regex, int first)
{
	const char *at = regex->at++;
	int least = *at == '+', most = *at == '?' ? 1 : REGEX_UNBOUNDED;

	if (*at == '{') {
		least = parse_repeat_count(regex);
		most = skip_text(regex, ",") ? parse_repeat_count(regex) : least;
		if (!skip_text(regex, "}") || least < 0 || least > REGEX_COUNT_MAX || most > REGEX_COUNT_MAX ||
		    (most >= 0 && most < least))
			reject_regex(
				regex, at,
				"expected counts up to 255, as in {2}, {2,} or {2,5}; write \\{ for the character");
	}
	if (!regex->error)
		repeat_states(regex, first, least, most);
}

static void parse_sequence(struct regex *regex, int depth)
{
	while (!regex->error && *regex->at && *regex->at != '|' && (*regex->at != ')' || !depth)) {
		const int first = regex->count;
		const bool is_anchor = *regex->at == '^' || *regex->at == '$';

		parse_atom(regex, depth);
		while (!regex->error && !is_anchor && *regex->at && strchr("*+?{", *regex->at))
			parse_repetition(regex, first);
	}
}

static void parse_alternatives(struct regex *regex, int depth)
{
	const int first = regex->count;

	parse_sequence(regex, depth);
	while (!regex->error && skip_text(regex, "|")) {
		const int second = regex->count;

		parse_sequence(regex, depth);
		insert_state(regex, second, REGEX_JUMP, regex->count - second + 1);
		insert_state(regex, first, REGEX_FORK, second - first + 2);
	}
}

static void compile_regex(struct regex *regex, const char *expression)
{
	regex->at = regex->error_at = expression;
	regex->error = NULL;
	regex->count = regex->set_count = 0;
	parse_alternatives(regex, 0);
	append_state(regex, REGEX_ACCEPT, 0);
}

const char *regex_check(const char *expression, size_t *offset)
{
	struct regex regex;

	compile_regex(&regex, expression);
	*offset = (size_t)(regex.error_at - expression);
	return regex.error;
}

/* ---- matching ---- */

struct regex_thread {
	int state;
	size_t start;
};

struct regex_search {
	const struct regex *regex;
	const char *text;
	size_t at;
	size_t *visited;              /* by state: 1 + the last position at which a thread has had it */
	struct regex_thread *threads; /* by start, so the leftmost gets a state that several reach */
	int thread_count;
	bool has_match;
	struct text_span match;
};

/* Follows the states that consume no byte. */
static void add_regex_thread(struct regex_search *search, int index, size_t start)
{
	while (search->visited[index] != search->at + 1) {
		const struct regex_state state = search->regex->states[index];

		search->visited[index] = search->at + 1;
		if (state.op <= REGEX_SET) {
			search->threads[search->thread_count++] = (struct regex_thread){index, start};
		} else if (state.op == REGEX_ACCEPT) {
			search->has_match = true;
			search->match = (struct text_span){start, search->at};
		} else if (state.op == REGEX_JUMP) {
			index += state.value;
		} else if (state.op == REGEX_FORK) {
			add_regex_thread(search, index + state.value, start);
			index++;
		} else if (state.op == REGEX_BEGIN ? search->at == 0 : !search->text[search->at]) {
			index++;
		}
	}
}

static bool state_accepts(const struct regex *regex, int index, uint8_t byte)
{
	const struct regex_state state = regex->states[index];

	if (state.op == REGEX_SET)
		return regex->sets[state.value][byte / 8] >> byte % 8 & 1;
	return state.op == REGEX_ANY || state.value == byte;
}

static void consume_byte(struct regex_search *search, struct regex_thread *next)
{
	const struct regex_thread *thread = search->threads, *end = thread + search->thread_count;
	const uint8_t byte = (uint8_t)search->text[search->at++];

	search->threads = next;
	search->thread_count = 0;
	for (; thread < end && (!search->has_match || thread->start <= search->match.start); thread++)
		if (state_accepts(search->regex, thread->state, byte))
			add_regex_thread(search, thread->state + 1, thread->start);
	if (!search->has_match)
		add_regex_thread(search, 0, search->at);
}

/* Compiling costs no more than a few bytes of text do, so nothing is kept between calls. */
bool regex_find(const char *expression, const char *text, struct text_span *match)
{
	struct regex regex;
	struct regex_search search = {.regex = &regex, .text = text};
	struct regex_thread *lists;

	compile_regex(&regex, expression);
	NEVER(regex.error);
	search.visited = allocate((size_t)regex.count, sizeof *search.visited);
	search.threads = lists = allocate((size_t)regex.count, 2 * sizeof *lists);
	add_regex_thread(&search, 0, 0);
	while (text[search.at] && (!search.has_match || (match && search.thread_count)))
		consume_byte(&search, search.threads == lists ? lists + regex.count : lists);
	free(lists);
	free(search.visited);
	if (match)
		*match = search.match;
	return search.has_match;
}
