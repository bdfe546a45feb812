#include "sim/command/findings/build_changes.h"

#include <inttypes.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/command/commands.h"
#include "sim/command/findings/search_messages.h"

static const char *const state_names[STATE_COUNT] = {"unchanged", "gone", "new"};

/* ---- collecting ---- */

static struct build_change *find_change(const struct build_changes *changes, enum build_change_state state,
					const struct search_finding *found)
{
	for (uint32_t i = 0; i < changes->count; i++)
		if (changes->list[i].state == state &&
		    findings_match(&changes->list[i].found, found, BY_RULE | BY_SYMPTOM | BY_DEFECT))
			return &changes->list[i];
	return NULL;
}

/* A build with which nothing was checked has no baseline to excuse it. */
static bool is_only_here(const struct search_finding *found)
{
	return found->verdict.comparison & VERDICT_IS_NEW || found->kind == FINDING_NOTHING_CHECKED;
}

struct build_change *build_changes_add(struct build_changes *changes, struct change_example example)
{
	const enum build_change_state state = example.build == BASE_BUILD   ? STATE_GONE
					      : is_only_here(example.found) ? STATE_NEW
									    : STATE_UNCHANGED;
	struct build_change *change = find_change(changes, state, example.found);

	if (state == STATE_GONE && !is_only_here(example.found))
		return NULL;
	if (!change && state != STATE_NEW) /* what some run still has is not gone */
		change = find_change(changes, state == STATE_GONE ? STATE_UNCHANGED : STATE_GONE, example.found);
	if (!change) {
		changes->list = doubled(changes->list, changes->count, sizeof *changes->list);
		change = &changes->list[changes->count++];
		*change = (struct build_change){.state = state, .size = UINT64_MAX};
	} else if (change->state == STATE_GONE && state == STATE_UNCHANGED) {
		change->state = state;
		change->gone_count = change->count;
		change->count = 0;
		change->size = UINT64_MAX;
	}
	if (change->counted[example.build] == example.example)
		return NULL;
	change->counted[example.build] = example.example;
	*(change->state == state ? &change->count : &change->gone_count) += example.count;
	if (change->state != state || example.size >= change->size)
		return NULL;
	change->found = *example.found;
	change->example = example.example;
	change->size = example.size;
	return change;
}

enum compared_build build_change_side(const struct build_change *change)
{
	return change->state == STATE_GONE ? BASE_BUILD : CHANGED_BUILD;
}

static bool is_behaviour(const struct build_change *change)
{
	return verdict_is_difference(&change->found.verdict);
}

static bool is_new_violation(const struct build_change *change)
{
	return change->state == STATE_NEW && !is_behaviour(change) && finding_is_defect(&change->found);
}

static bool fails(const struct build_changes *changes, const struct build_change *change)
{
	return is_new_violation(change) && finding_fails(changes->known, &change->found);
}

bool build_changes_fail(const struct build_changes *changes)
{
	for (uint32_t i = 0; i < changes->count; i++)
		if (fails(changes, &changes->list[i]))
			return true;
	return false;
}

void build_changes_free(struct build_changes *changes)
{
	for (uint32_t i = 0; i < changes->count; i++) {
		free(changes->list[i].headline);
		free(changes->list[i].scenario);
		free(changes->list[i].command);
	}
	free(changes->list);
}

/* ---- text ---- */

static void print_text(const void *text, FILE *to)
{
	fputs(text, to);
}

/* Without its comments, which a saved one has. */
static void print_scenario(const char *text)
{
	for (size_t length; *text; text += length + (text[length] == '\n')) {
		length = strcspn(text, "\n");
		if (text[strspn(text, " ")] != '#' && strncmp(text, "description:", strlen("description:")) != 0)
			printf("      %.*s\n", (int)length, text);
	}
}

static int save_scenario(const struct build_change *change, uint32_t number, const char *directory)
{
	char slug[FINDING_NAME_SIZE], name[FINDING_NAME_SIZE + 32];

	finding_slug(&change->found, slug);
	(void)snprintf(name, sizeof name, "%s-%u-%s", state_names[change->state], number, slug);
	return save_finding(directory, name, change->command, print_text, change->scenario);
}

static int print_change(const struct build_changes *changes, const struct build_change *change, uint32_t number,
			const char *directory)
{
	printf("%s %s: ", state_names[change->state], is_behaviour(change) ? "behaviour" : "finding");
	put_printable(stdout, change->headline);
	printf("\n   in %" PRIu64 " %s%s", change->count, changes->unit, change->count == 1 ? "" : "s");
	if (change->gone_count)
		printf(", and gone from %" PRIu64, change->gone_count);
	if (change->found.rule < check_rule_count)
		printf("; rule %s: %s", check_rules[change->found.rule].id, check_rules[change->found.rule].says);
	putchar('\n');
	if (is_new_violation(change) && !fails(changes, change))
		print_known_id("   ", changes->known, &change->found.verdict);
	if (change->scenario && directory)
		return save_scenario(change, number, directory);
	if (change->scenario)
		print_scenario(change->scenario);
	else if (change->command)
		printf("   %s\n", change->command);
	return 0;
}

static void print_build(const char *label, enum compared_build which)
{
	const struct real_core_build *build = real_core_option_build(which);

	printf("%s: the real votequorum of corosync %s, ", label, real_core_version(build));
	put_printable(stdout, real_core_path(build));
	putchar('\n');
}

int build_changes_print(const struct build_changes *changes, const char *directory)
{
	uint32_t counts[STATE_COUNT] = {0}, violations = 0;
	int status = 0;

	for (enum build_change_state state = 0; state < STATE_COUNT; state++)
		for (uint32_t i = 0; i < changes->count; i++) {
			const struct build_change *change = &changes->list[i];

			if (change->state != state)
				continue;
			violations += is_new_violation(change);
			if (print_change(changes, change, ++counts[state], status ? NULL : directory) != 0)
				status = EXIT_USAGE;
			putchar('\n');
		}
	print_build("Base build", BASE_BUILD);
	print_build("Changed build", CHANGED_BUILD);
	printf("%u new, %u gone, %u unchanged; %u new violation%s.\n", counts[STATE_NEW], counts[STATE_GONE],
	       counts[STATE_UNCHANGED], violations, violations == 1 ? "" : "s");
	return status;
}

/* ---- JSON ---- */

static void write_build(struct json *json, const char *key, enum compared_build which)
{
	json_open(json, key, '{');
	json_text(json, "path", real_core_path(real_core_option_build(which)));
	json_text(json, "version", real_core_version(real_core_option_build(which)));
	json_close(json, '}');
}

void build_changes_write_json(const struct build_changes *changes, struct json *json)
{
	json_open(json, "builds", '{');
	write_build(json, "base", BASE_BUILD);
	write_build(json, "changed", CHANGED_BUILD);
	json_close(json, '}');
	json_open(json, "changes", '[');
	for (const struct build_change *change = changes->list; change < changes->list + changes->count; change++) {
		json_open(json, NULL, '{');
		json_text(json, "state", state_names[change->state]);
		json_text(json, "kind", is_behaviour(change) ? "behaviour" : "finding");
		json_text(json, "title", change->headline);
		json_text(json, "id", known_id_of(&change->found.verdict));
		json_text(json, "rule",
			  change->found.rule < check_rule_count ? check_rules[change->found.rule].id : NULL);
		json_bool(json, "fails", fails(changes, change));
		json_number(json, "count", change->count);
		json_number(json, "gone_from", change->gone_count);
		json_text(json, "scenario", change->scenario);
		json_close(json, '}');
	}
	json_close(json, ']');
}
