#include "sim/command/findings/build_changes.h"

#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/program_lookup.h"
#include "sim/base/text.h"
#include "sim/command/backend/corosync_features.h"
#include "sim/command/backend/uncompared.h"
#include "sim/command/commands.h"
#include "sim/command/findings/search_messages.h"

#define MUCH_FACTOR 2u /* by which something must be rarer or more frequent */
#define LISTED_MAX 10u /* without -v */

enum change_state { NEW, STILL_FAILING, GONE, MORE_FREQUENT, RARER, UNCHANGED, STATE_COUNT };

static const struct {
	const char *name, *slug;
	enum case_group shown;
} states[STATE_COUNT] = {
	[NEW] = {"new", "new", ONLY_IN_CHANGED},
	[STILL_FAILING] = {"still failing", "still-failing", IN_BOTH},
	[GONE] = {"gone", "gone", ONLY_IN_BASE},
	[MORE_FREQUENT] = {"more frequent", "more-frequent", ONLY_IN_CHANGED},
	[RARER] = {"rarer", "rarer", ONLY_IN_BASE},
	[UNCHANGED] = {"unchanged", "unchanged", IN_BOTH},
};
static const char *const kind_names[] = {"finding", "behaviour"}; /* by is_behaviour */

/* ---- what fails ---- */

/* What a build may do otherwise on purpose. CHECK_FIGURES compares real daemons with the model. */
static bool is_behaviour(const struct build_changes *changes, const struct search_finding *found)
{
	return verdict_is_difference(&found->verdict) || found->verdict.check == CHECK_FIGURES ||
	       found->rule == RULE_NO_LOGGED_ERROR ||
	       (found->kind == FINDING_NO_QUORUM && !finding_is_defect(found)) ||
	       (found->kind == FINDING_EXPECTATION && changes->is_of_scenarios);
}

enum failure_condition { FAILS_NEVER, FAILS_ALWAYS, FAILS_UNLESS_INTENDED, FAILS_IF_STRICT_OR_BUILT_IN };

/* When something that fails the command without --against fails the comparison too. Each pair: a finding, a behaviour. */
static const struct {
	enum failure_condition in_scenario[2], in_search[2];
} decisions[CASE_GROUPS] = {
	[ONLY_IN_CHANGED] = {{FAILS_ALWAYS, FAILS_UNLESS_INTENDED}, {FAILS_ALWAYS, FAILS_NEVER}},
	[IN_BOTH] = {{FAILS_IF_STRICT_OR_BUILT_IN, FAILS_IF_STRICT_OR_BUILT_IN}, {FAILS_NEVER, FAILS_NEVER}},
	[ONLY_IN_BASE] = {{FAILS_NEVER, FAILS_NEVER}, {FAILS_NEVER, FAILS_NEVER}},
};

static enum case_group group_of(const struct change_example *example)
{
	if (!(example->found->verdict.comparison & VERDICT_IS_NEW))
		return IN_BOTH;
	return example->build == BASE_BUILD ? ONLY_IN_BASE : ONLY_IN_CHANGED;
}

bool change_example_fails(const struct build_changes *changes, const struct change_example *example)
{
	const enum case_group group = group_of(example);
	const enum failure_condition *pair =
		changes->is_of_scenarios ? decisions[group].in_scenario : decisions[group].in_search;
	const bool holds[] = {
		[FAILS_NEVER] = false,
		[FAILS_ALWAYS] = true,
		[FAILS_UNLESS_INTENDED] = !changes->known || !changes->known->differences,
		[FAILS_IF_STRICT_OR_BUILT_IN] = example->is_strict || example->fails_built_in,
	};

	return example->fails && holds[pair[is_behaviour(changes, example->found)]];
}

/* ---- collecting ---- */

static struct build_change *find_or_add(struct build_changes *changes, const struct search_finding *found)
{
	const struct build_change added = {.found = *found, .is_behaviour = is_behaviour(changes, found)};

	for (struct build_change *each = changes->list; each < changes->list + changes->count; each++)
		if (each->is_behaviour == added.is_behaviour &&
		    findings_match(&each->found, found, BY_RULE | BY_SYMPTOM | BY_DEFECT))
			return each;
	changes->list = doubled(changes->list, changes->count, sizeof added);
	changes->list[changes->count] = added;
	return &changes->list[changes->count++];
}

static void free_texts(struct change_cases *cases)
{
	free(cases->headline);
	free(cases->scenario);
	free(cases->command);
}

struct change_cases *build_changes_add(struct build_changes *changes, struct change_example example)
{
	const enum case_group group = group_of(&example);
	const bool fails = change_example_fails(changes, &example);
	struct change_cases *cases;
	bool is_best;

	if (example.build == BASE_BUILD && group == IN_BOTH) /* the changed build has counted it */
		return NULL;
	cases = &find_or_add(changes, example.found)->cases[group];
	is_best = !cases->count || (fails != cases->fails ? fails : example.size < cases->size);
	if (!cases->count || cases->latest != example.example)
		cases->count += example.count;
	cases->latest = example.example;
	if (!is_best)
		return NULL;
	free_texts(cases);
	*cases = (struct change_cases){.count = cases->count,
				       .fails = fails,
				       .latest = example.example,
				       .example = example.example,
				       .size = example.size,
				       .found = *example.found};
	return cases;
}

static uint64_t count_in(const struct build_change *change, enum case_group only)
{
	return change->cases[IN_BOTH].count + change->cases[only].count;
}

/* A scenario may well expect that no daemon starts: then the changed build has no entry. */
void build_changes_add_nothing_checked(struct build_changes *changes)
{
	const struct search_finding found = {
		.kind = FINDING_NOTHING_CHECKED, .rule = UINT32_MAX, .verdict.comparison = VERDICT_IS_NEW};
	struct change_example example = {.build = CHANGED_BUILD, .fails = true, .found = &found};

	for (uint32_t i = 0; i < changes->count; i++)
		if (count_in(&changes->list[i], ONLY_IN_CHANGED) > example.count)
			example.count = count_in(&changes->list[i], ONLY_IN_CHANGED);
	if (example.count)
		build_changes_add(changes, example)->headline = finding_headline(NULL, &found);
}

void build_changes_free(struct build_changes *changes)
{
	for (uint32_t i = 0; i < changes->count; i++)
		for (enum case_group group = 0; group < CASE_GROUPS; group++)
			free_texts(&changes->list[i].cases[group]);
	free(changes->list);
}

/* ---- comparing ---- */

static bool change_fails(const struct build_change *change)
{
	return change->cases[ONLY_IN_CHANGED].fails || change->cases[IN_BOTH].fails;
}

/* Each new case of a defect is new. One more case of a hazard is not. */
static enum change_state state_of(const struct build_change *change)
{
	const uint64_t base = count_in(change, ONLY_IN_BASE), changed = count_in(change, ONLY_IN_CHANGED);

	if (change->cases[IN_BOTH].fails && !change->cases[ONLY_IN_CHANGED].fails)
		return STILL_FAILING;
	if (change->cases[ONLY_IN_CHANGED].count && (!base || finding_is_defect(&change->found)))
		return NEW;
	if (!changed)
		return GONE;
	if (changed >= MUCH_FACTOR * base)
		return MORE_FREQUENT;
	return base >= MUCH_FACTOR * changed ? RARER : UNCHANGED;
}

enum case_group build_change_shown(const struct build_changes *changes, const struct build_change *change)
{
	const enum change_state state = state_of(change);

	if (state == UNCHANGED && !changes->lists_all)
		return CASE_GROUPS;
	return change->cases[states[state].shown].count ? states[state].shown : ONLY_IN_CHANGED;
}

bool build_changes_fail(const struct build_changes *changes)
{
	for (uint32_t i = 0; i < changes->count; i++)
		if (change_fails(&changes->list[i]))
			return true;
	return false;
}

/* ---- text ---- */

char *change_headline(const struct scenario *scenario, const struct search_finding *found)
{
	const struct verdict *verdict = &found->verdict;
	char *headline = finding_headline(scenario, found), *with_call;
	const struct step *step;

	if (!scenario->daemons || verdict->client >= scenario->client_count || verdict->step >= scenario->step_count)
		return headline;
	step = &scenario->steps[verdict->step];
	with_call = text_format(
		"%s (at %s_%s)", headline,
		client_links_libquorum(scenario, verdict->client) ? "quorum" : "votequorum",
		verb_name(verb_is_call(step->verb) && step->client == verdict->client ? step->verb : VERB_DISPATCH));
	free(headline);
	return with_call;
}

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

static int save_scenario(const struct change_cases *cases, const char *state, uint32_t number, const char *directory)
{
	char slug[FINDING_NAME_SIZE], name[FINDING_NAME_SIZE + 32];

	finding_slug(&cases->found, slug);
	(void)snprintf(name, sizeof name, "%s-%u-%s", state, number, slug);
	return save_finding(directory, name, cases->command, print_text, cases->scenario);
}

static void print_counts(const struct build_changes *changes, const struct build_change *change)
{
	printf("   %ss that show it: %" PRIu64 " with the base build, %" PRIu64 " with the changed one",
	       changes->unit, count_in(change, ONLY_IN_BASE), count_in(change, ONLY_IN_CHANGED));
	if (change->cases[ONLY_IN_CHANGED].count && count_in(change, ONLY_IN_BASE))
		printf(", of which %" PRIu64 " new", change->cases[ONLY_IN_CHANGED].count);
	if (change->found.rule < check_rule_count)
		printf("; rule %s: %s", check_rules[change->found.rule].id, check_rules[change->found.rule].says);
	putchar('\n');
}

static int print_change(const struct build_changes *changes, const struct build_change *change, uint32_t number)
{
	const enum change_state state = state_of(change);
	const struct change_cases *cases = &change->cases[build_change_shown(changes, change)];

	printf("\n%s %s: ", states[state].name, kind_names[change->is_behaviour]);
	put_printable(stdout, cases->headline);
	putchar('\n');
	print_counts(changes, change);
	if (state == NEW && change->is_behaviour && cases->fails)
		puts("   if it is intended: --known " REFERENCE_MODEL_ID);
	else if (cases->fails || (state == NEW && known_ids_accept(changes->known, &cases->found.verdict)))
		print_known_id("   ", changes->known, &cases->found.verdict);
	if (cases->scenario && changes->directory)
		return save_scenario(cases, states[state].slug, number, changes->directory);
	if (cases->scenario && (state == NEW || changes->lists_all))
		print_scenario(cases->scenario);
	else if (!cases->scenario && cases->command)
		printf("   %s\n", cases->command);
	return 0;
}

static const char *build_path(const struct build_changes *changes, enum compared_build which)
{
	return changes->daemons[which] ? changes->daemons[which] : real_core_path(real_core_option_build(which));
}

static FILE *open_build(const struct build_changes *changes, enum compared_build which)
{
	const char *path = build_path(changes, which);
	char found[PATH_MAX];

	/* --real without a path names the installed daemon. */
	if (changes->daemons[which] && program_lookup(path, X_OK, found))
		path = found;
	return fopen(path, "re");
}

/* As after a forgotten rebuild. With --real, equal executables in two places may still load different libraries. */
static bool are_builds_identical(const struct build_changes *changes)
{
	FILE *base = open_build(changes, BASE_BUILD), *changed = open_build(changes, CHANGED_BUILD);
	bool is_equal = base && changed;

	for (int byte = 0; is_equal && byte != EOF;) {
		byte = getc_unlocked(base);
		is_equal = byte == getc_unlocked(changed);
	}
	if (base)
		(void)fclose(base);
	if (changed)
		(void)fclose(changed);
	return is_equal;
}

static const char *build_version(const struct build_changes *changes, enum compared_build which)
{
	return changes->daemons[which] ? corosync_version(changes->daemons[which])
				       : real_core_version(real_core_option_build(which));
}

static char *uncompared_text(const struct build_changes *changes)
{
	return changes->daemons[BASE_BUILD]
		       ? uncompared_features(changes->daemons[BASE_BUILD], changes->daemons[CHANGED_BUILD])
		       : text_copy("");
}

static void print_build(const struct build_changes *changes, const char *role, enum compared_build which)
{
	const char *program = changes->daemons[which];

	fputs(role, stdout);
	put_printable(stdout, build_path(changes, which));
	fputs(program ? " (corosync " : " (votequorum of corosync ", stdout);
	put_printable(stdout, build_version(changes, which));
	putchar(')');
}

static void print_summary(const struct build_changes *changes, const char *extent)
{
	uint32_t counts[STATE_COUNT][2] = {{0}}, parts = 0;
	char *uncompared = uncompared_text(changes);
	char *libraries = differing_libraries(build_path(changes, BASE_BUILD), build_path(changes, CHANGED_BUILD));

	print_build(changes, "Base build: ", BASE_BUILD);
	print_build(changes, "; changed build: ", CHANGED_BUILD);
	if (are_builds_identical(changes))
		fputs(changes->daemons[BASE_BUILD] || *libraries
			      ? ". Their executables are identical."
			      : ". The builds are identical: was the changed one rebuilt?",
		      stdout);
	if (*libraries)
		printf("\nLibraries that differ: %s.%s", libraries,
		       changes->daemons[BASE_BUILD] ? "" : " Only --real runs them.");
	free(libraries);
	printf("\nIn %s: ", extent);
	for (uint32_t i = 0; i < changes->count; i++)
		counts[state_of(&changes->list[i])][changes->list[i].is_behaviour]++;
	for (enum change_state state = 0; state < UNCHANGED; state++)
		for (int kind = 0; kind < 2; kind++)
			if (counts[state][kind])
				printf("%s%u %s %s%s", parts++ ? ", " : "", counts[state][kind], states[state].name,
				       kind_names[kind], counts[state][kind] == 1 ? "" : "s");
	puts(parts ? "." : "no change.");
	if (*uncompared)
		print_escaped_line(stdout, "Not compared: %s.", uncompared);
	free(uncompared);
}

/* Within a state, findings come before behaviours, and what fails comes first. */
static uint32_t rank_of(const struct build_change *change)
{
	return 4 * state_of(change) + (change_fails(change) ? 0u : 2u) + change->is_behaviour;
}

int build_changes_print(const struct build_changes *changes, const char *extent)
{
	const uint32_t listed_max = changes->lists_all || changes->directory ? UINT32_MAX : LISTED_MAX;
	uint32_t shown = 0;
	int status = 0;

	print_summary(changes, extent);
	for (uint32_t rank = 0; rank < 4 * STATE_COUNT; rank++)
		for (const struct build_change *each = changes->list; each < changes->list + changes->count; each++)
			if (rank_of(each) == rank && build_change_shown(changes, each) != CASE_GROUPS &&
			    ++shown <= listed_max && print_change(changes, each, shown) != 0)
				status = EXIT_USAGE;
	if (shown)
		putchar('\n');
	if (shown > listed_max)
		printf("%u more changes; -v lists them.\n", shown - listed_max);
	if (shown < changes->count)
		printf("%u unchanged; -v lists %s.\n", changes->count - shown,
		       changes->count - shown == 1 ? "it" : "them");
	return status;
}

/* ---- JSON ---- */

static void write_build(const struct build_changes *changes, struct json *json, const char *key,
			enum compared_build which)
{
	json_open(json, key, '{');
	json_text(json, "path", build_path(changes, which));
	json_text(json, "version", build_version(changes, which));
	json_close(json, '}');
}

void build_changes_write_json(const struct build_changes *changes, struct json *json)
{
	char *uncompared = uncompared_text(changes);

	ALWAYS(changes->lists_all);
	if (*uncompared)
		json_text(json, "not_compared", uncompared);
	free(uncompared);
	json_open(json, "builds", '{');
	write_build(changes, json, "base", BASE_BUILD);
	write_build(changes, json, "changed", CHANGED_BUILD);
	json_close(json, '}');
	json_open(json, "changes", '[');
	for (const struct build_change *change = changes->list; change < changes->list + changes->count; change++) {
		const struct change_cases *cases = &change->cases[build_change_shown(changes, change)];

		json_open(json, NULL, '{');
		json_text(json, "state", states[state_of(change)].slug);
		json_text(json, "kind", kind_names[change->is_behaviour]);
		json_text(json, "title", cases->headline);
		json_text(json, "id", known_id_of(&cases->found.verdict));
		json_text(json, "rule",
			  change->found.rule < check_rule_count ? check_rules[change->found.rule].id : NULL);
		json_bool(json, "fails", change_fails(change));
		json_number(json, "count", cases->count);
		json_number(json, "gone_from", change->cases[ONLY_IN_BASE].count);
		json_number(json, "base_count", count_in(change, ONLY_IN_BASE));
		json_number(json, "changed_count", count_in(change, ONLY_IN_CHANGED));
		json_text(json, "scenario", cases->scenario);
		json_close(json, '}');
	}
	json_close(json, ']');
}
