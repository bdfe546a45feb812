#include "sim/scenario/write/write_properties.h"

#include "sim/scenario/line_text.h"
#include "sim/scenario/write/write_expect.h"
#include "sim/scenario/write/write_programs.h"

/* ---- YAML ---- */

static void open_line(struct yaml *yaml, const char *key, char bracket)
{
	yaml->comma = false;
	yaml_open(yaml, key, bracket);
}

static void close_line(struct yaml *yaml, char bracket)
{
	yaml_close(yaml, bracket);
	fputc('\n', yaml->to);
}

static void write_texts(struct yaml *yaml, const char *key, struct text_list list)
{
	if (list.count > 1)
		yaml_open(yaml, key, '[');
	for (uint32_t i = 0; i < list.count; i++)
		write_line_text(yaml, list.count > 1 ? NULL : key, list.texts[i]);
	if (list.count > 1)
		yaml_close(yaml, ']');
}

static void write_role(struct yaml *yaml, const struct scenario *scenario, const struct exclusive_role *role)
{
	if (role->range_count > 1)
		yaml_open(yaml, "program", '[');
	for (uint32_t i = 0; i < role->range_count; i++)
		yaml_text(yaml, role->range_count > 1 ? NULL : "program",
			  range_name(scenario->programs, role->ranges[i]));
	if (role->range_count > 1)
		yaml_close(yaml, ']');
	write_texts(yaml, "from", role->from);
	write_texts(yaml, "until", role->until);
	if (role->is_keyed)
		yaml_bool(yaml, "keyed", true);
}

static void write_exclusive(struct yaml *yaml, const struct scenario *scenario)
{
	const bool is_list = scenario->role_count > 1;

	open_line(yaml, "exclusive", is_list ? '[' : '{');
	for (uint32_t i = 0; i < scenario->role_count; i++) {
		if (is_list)
			yaml_open(yaml, NULL, '{');
		write_role(yaml, scenario, &scenario->roles[i]);
		if (is_list)
			yaml_close(yaml, '}');
	}
	close_line(yaml, is_list ? ']' : '}');
}

static void write_needs_quorum(struct yaml *yaml, const struct scenario *scenario)
{
	const bool is_list = scenario->quorum_need_count > 1;

	open_line(yaml, "needs_quorum", is_list ? '[' : '{');
	for (uint32_t i = 0; i < scenario->quorum_need_count; i++) {
		const struct quorum_need *need = &scenario->quorum_needs[i];

		if (is_list)
			yaml_open(yaml, NULL, '{');
		write_role(yaml, scenario, &need->role);
		yaml_duration(yaml, "within", need->within_ns);
		if (need->release_within_ns != need->within_ns)
			yaml_duration(yaml, "release_within", need->release_within_ns);
		if (need->resumes)
			yaml_bool(yaml, "resumes", true);
		if (need->holders)
			yaml_text(yaml, "holders", holders_name(need->holders));
		if (need->holders == HOLDERS_ONE && need->overlap_ns != OVERLAP_DEFAULT_NS)
			yaml_duration(yaml, "overlap", need->overlap_ns);
		if (is_list)
			yaml_close(yaml, '}');
	}
	close_line(yaml, is_list ? ']' : '}');
}

static void write_requests(struct yaml *yaml, const struct scenario *scenario)
{
	const struct requests *requests = scenario->requests;

	open_line(yaml, "requests", '{');
	yaml_text(yaml, "program", range_name(scenario->programs, requests->programs));
	yaml_text(yaml, "command", requests->command);
	if (requests->setup)
		yaml_text(yaml, "setup", requests->setup);
	yaml_text(yaml, "served_by", requests->is_served_by_all ? "all" : "one");
	if (requests->at_once > 1)
		yaml_number(yaml, "at_once", requests->at_once);
	yaml_duration(yaml, "within", requests->within_ns);
	close_line(yaml, '}');
}

static void write_agree(struct yaml *yaml, const struct scenario *scenario)
{
	const bool is_list = scenario->agreement_count > 1;

	open_line(yaml, "agree", is_list ? '[' : '{');
	for (uint32_t i = 0; i < scenario->agreement_count; i++) {
		if (is_list)
			yaml_open(yaml, NULL, '{');
		yaml_text(yaml, "program", range_name(scenario->programs, scenario->agreements[i].programs));
		if (scenario->agreements[i].command)
			yaml_text(yaml, "command", scenario->agreements[i].command);
		else
			write_line_text(yaml, "output", scenario->agreements[i].text);
		if (scenario->agreements[i].bound)
			yaml_number(yaml, "has_requests", scenario->agreements[i].bound);
		else if (scenario->agreements[i].has_requests)
			yaml_bool(yaml, "has_requests", true);
		if (scenario->agreements[i].keeps)
			yaml_text(yaml, "keeps", keeps_name(scenario->agreements[i].keeps));
		if (scenario->agreements[i].copies)
			yaml_number(yaml, "copies", scenario->agreements[i].copies);
		if (scenario->agreements[i].until)
			write_line_text(yaml, "until", scenario->agreements[i].until);
		yaml_duration(yaml, "within", scenario->agreements[i].within_ns);
		if (is_list)
			yaml_close(yaml, '}');
	}
	close_line(yaml, is_list ? ']' : '}');
}

/* Two keys can name the same programs, as `app` and `app@1` do on one node, and a mapping must not repeat a key. */
static bool has_same_key(const struct line_pattern *one, const struct line_pattern *other)
{
	return one->programs.first == other->programs.first && one->programs.count == other->programs.count;
}

static void write_line_patterns(struct yaml *yaml, const struct scenario *scenario,
				const struct line_pattern *patterns, uint32_t count)
{
	yaml_open(yaml, "output", '{');
	for (uint32_t i = 0; i < count; i++) {
		uint32_t first = 0;

		while (!has_same_key(&patterns[first], &patterns[i]))
			first++;
		if (first < i)
			continue;
		open_named(yaml, range_name(scenario->programs, patterns[i].programs), '[');
		for (uint32_t k = i; k < count; k++)
			if (has_same_key(&patterns[k], &patterns[i]))
				write_line_text(yaml, NULL, patterns[k].text);
		yaml_close(yaml, ']');
	}
	yaml_close(yaml, '}');
}

static void write_progress(struct yaml *yaml, const struct scenario *scenario)
{
	open_line(yaml, "progress", '{');
	write_line_patterns(yaml, scenario, scenario->progress->lines, scenario->progress->count);
	yaml_duration(yaml, "every", scenario->progress->every_ns);
	close_line(yaml, '}');
}

static void write_never(struct yaml *yaml, const struct scenario *scenario)
{
	open_line(yaml, "never", '{');
	write_line_patterns(yaml, scenario, scenario->never, scenario->never_count);
	close_line(yaml, '}');
}

static void write_sometimes(struct yaml *yaml, const struct scenario *scenario)
{
	const struct sometimes *sometimes = scenario_sometimes(scenario);
	struct line_pattern lines[SOMETIMES_MAX];
	uint32_t line_count = 0;

	open_line(yaml, "sometimes", '{');
	for (uint32_t i = 0; i < sometimes->count; i++)
		if (sometimes->conditions[i].state)
			write_expect_keys(yaml, scenario, sometimes->conditions[i].state);
		else
			lines[line_count++] = sometimes->conditions[i].line;
	if (line_count)
		write_line_patterns(yaml, scenario, lines, line_count);
	close_line(yaml, '}');
}

void write_properties(struct yaml *yaml, const struct scenario *scenario)
{
#define WRITE_PROPERTY(name, count, ...) \
	if (count)                       \
		write_##name(yaml, scenario);
	SCENARIO_CHECKS(SKIP_ROW, WRITE_PROPERTY)
#undef WRITE_PROPERTY
}

/* ---- JSON ---- */

static void dump_range(struct json *json, struct program_range range)
{
	for (uint32_t i = 0; i < range.count; i++)
		json_number(json, NULL, range.first + i);
}

void dump_line_pattern(struct json *json, const struct line_pattern *pattern)
{
	json_open(json, "programs", '[');
	dump_range(json, pattern->programs);
	json_close(json, ']');
	dump_line_text(json, "text", pattern->text);
}

static void dump_line_patterns(struct json *json, const char *key, const struct line_pattern *patterns,
			       uint32_t count)
{
	json_open(json, key, '[');
	for (uint32_t i = 0; i < count; i++) {
		json_open(json, NULL, '{');
		dump_line_pattern(json, &patterns[i]);
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* null, a text, or an array of several. */
static void dump_texts(struct json *json, const char *key, struct text_list list)
{
	if (list.count <= 1) {
		dump_line_text(json, key, list.count ? list.texts[0] : NULL);
		return;
	}
	json_open(json, key, '[');
	for (uint32_t i = 0; i < list.count; i++)
		dump_line_text(json, NULL, list.texts[i]);
	json_close(json, ']');
}

/* `need` may be NULL. */
static void dump_role(struct json *json, const struct exclusive_role *role, const struct quorum_need *need)
{
	json_open(json, NULL, '{');
	json_open(json, "programs", '[');
	for (uint32_t i = 0; i < role->range_count; i++)
		dump_range(json, role->ranges[i]);
	json_close(json, ']');
	dump_texts(json, "from", role->from);
	dump_texts(json, "until", role->until);
	if (role->is_keyed)
		json_bool(json, "keyed", true);
	if (need)
		json_number(json, "within_ns", need->within_ns);
	if (need && need->release_within_ns != need->within_ns)
		json_number(json, "release_within_ns", need->release_within_ns);
	if (need && need->overlap_ns != OVERLAP_DEFAULT_NS)
		json_number(json, "overlap_ns", need->overlap_ns);
	if (need && need->resumes)
		json_bool(json, "resumes", true);
	if (need && need->holders)
		json_text(json, "holders", holders_name(need->holders));
	json_close(json, '}');
}

static void dump_requests(struct json *json, const struct requests *requests)
{
	json_open(json, "requests", '{');
	json_open(json, "programs", '[');
	dump_range(json, requests->programs);
	json_close(json, ']');
	json_text(json, "command", requests->command);
	if (requests->setup)
		json_text(json, "setup", requests->setup);
	json_text(json, "served_by", requests->is_served_by_all ? "all" : "one");
	if (requests->at_once > 1)
		json_number(json, "at_once", requests->at_once);
	json_number(json, "within_ns", requests->within_ns);
	json_close(json, '}');
}

static void dump_agreements(struct json *json, const struct scenario *scenario)
{
	json_open(json, "agree", '[');
	for (uint32_t i = 0; i < scenario->agreement_count; i++) {
		const struct agreement *agreement = &scenario->agreements[i];

		json_open(json, NULL, '{');
		dump_line_pattern(json,
				  &(struct line_pattern){.programs = agreement->programs, .text = agreement->text});
		if (agreement->until)
			dump_line_text(json, "until", agreement->until);
		json_number(json, "within_ns", agreement->within_ns);
		if (agreement->command) {
			json_text(json, "command", agreement->command);
			json_bool(json, "has_requests", agreement->has_requests);
		}
		if (agreement->bound)
			json_number(json, "bound", agreement->bound);
		if (agreement->keeps)
			json_text(json, "keeps", keeps_name(agreement->keeps));
		if (agreement->copies)
			json_number(json, "copies", agreement->copies);
		json_close(json, '}');
	}
	json_close(json, ']');
}

void dump_program_properties(struct json *json, const struct scenario *scenario)
{
	if (scenario->role_count) {
		json_open(json, "exclusive", '[');
		for (uint32_t i = 0; i < scenario->role_count; i++)
			dump_role(json, &scenario->roles[i], NULL);
		json_close(json, ']');
	}
	if (scenario->quorum_need_count) {
		json_open(json, "needs_quorum", '[');
		for (uint32_t i = 0; i < scenario->quorum_need_count; i++)
			dump_role(json, &scenario->quorum_needs[i].role, &scenario->quorum_needs[i]);
		json_close(json, ']');
	}
	if (scenario->requests)
		dump_requests(json, scenario->requests);
	if (scenario->agreement_count)
		dump_agreements(json, scenario);
	if (scenario->progress) {
		json_open(json, "progress", '{');
		dump_line_patterns(json, "output", scenario->progress->lines, scenario->progress->count);
		json_number(json, "every_ns", scenario->progress->every_ns);
		json_close(json, '}');
	}
	if (scenario->never_count)
		dump_line_patterns(json, "never", scenario->never, scenario->never_count);
}
