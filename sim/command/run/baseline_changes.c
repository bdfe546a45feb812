#include "sim/command/run/baseline_changes.h"

#include <fnmatch.h>
#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/base/text_set.h"
#include "sim/base/text_wrap.h"
#include "sim/command/commands.h"
#include "sim/world/program_event.h"

#define CHANGES_WIDTH 100u
#define CHANGES_INDENT 4u
#define CLUSTER_SCENARIOS "probe-cluster-*"

/* ---- what was checked ---- */

/* --update accepts any difference. */
static enum check_demand demand_of_line(const struct baseline_option *option, enum check_demand demand)
{
	return option->updates ? DEMAND_NONE : option->source->selection->only ? DEMAND_LEFT_OUT : demand;
}

/* Frees `reason`. */
static void add_lost_option(const struct baseline_option *option, struct check_account *account, const char *id,
			    char *reason)
{
	char *own = text_format(BASELINE_CHECK_ID ":%s", id), *subject = text_format("the baseline's %s", id);

	if (!check_account_find(account, own))
		check_account_add(account,
				  (struct check_entry){own, subject, .demand = demand_of_line(option, DEMAND_ERROR),
						       .reason = reason,
						       .failure = "the baseline has checks that this command lacks"});
	free(own);
	free(subject);
	free(reason);
}

/* Is it the rule of a sanitizer, or an id of that rule? */
static bool is_sanitizer_id(const char *id)
{
	for (uint32_t i = 0; i < SANITIZER_COUNT; i++)
		if (strcspn(id, ":") == strlen(sanitizer_name(i)) &&
		    strncmp(id, sanitizer_name(i), strcspn(id, ":")) == 0)
			return true;
	return false;
}

/* An older file does not list the sanitizers, but its findings show them. */
static void note_lost_sanitizer(struct baseline_option *option, const struct check_account *account,
				const struct baseline_entry *line)
{
	char *rule = text_format("%.*s", (int)strcspn(line->id, ":"), line->id);

	if (is_sanitizer_id(rule) && !check_account_find(account, rule) &&
	    baseline_lists(&option->present, line->scenario, NULL) &&
	    !baseline_lists_nearby(&option->present, line->scenario, line->id))
		(void)baseline_add(&option->unchecked, line->scenario, line->key, line->id);
	free(rule);
}

static void compare_check(const struct baseline_option *option, struct check_account *account, const char *id,
			  FILE *weaker)
{
	const struct check_entry *check = check_account_find(account, id);

	if (!check && is_sanitizer_id(id))
		fprintf(weaker, "; the build has lost its sanitizer %s", id);
	else if (!check || (check->state == STATE_NOT_CHECKED && check->demand == DEMAND_NONE))
		add_lost_option(option, account, id,
				text_copy("give the options with which the file was written, or drop this check with "
					  "--update"));
	else if (check->state == STATE_NOT_APPLICABLE ||
		 (check->state == STATE_NOT_CHECKED && check->demand == DEMAND_FAILURE))
		fprintf(weaker, "; %s is no longer checked", id);
}

static void compare_fact(const struct check_account *account, const struct baseline_entry *fact, FILE *weaker)
{
	const char *value = check_account_fact(account, fact->key);

	if (value && baseline_fact_strength(fact->key, value) < baseline_fact_strength(fact->key, fact->id))
		fprintf(weaker, "; %s is %s, and was %s", fact->key, value, fact->id);
}

static void add_lines(struct check_account *account, const char *id, enum check_demand demand, uint32_t count,
		      const char *reason)
{
	char *subject = text_format("%u line%s of the baseline", count, count == 1 ? "" : "s");

	if (count)
		check_account_add(account, (struct check_entry){id, subject, .demand = demand, .reason = reason,
								.state = demand == DEMAND_NONE ? STATE_NOT_APPLICABLE
											       : STATE_NOT_CHECKED});
	free(subject);
}

/* Does the program have a sibling of this scenario? With `not_run`, only those count that this command has not run. */
static bool has_sibling(const struct baseline_option *option, const char *scenario, bool not_run)
{
	const struct scenario_source *source = option->source;
	const char *name;

	for (uint32_t i = 0; (name = source->scenario_name(source->ctx, i)); i++)
		if (baseline_are_siblings(name, scenario) &&
		    !(not_run && baseline_lists(&option->present, name, NULL)))
			return true;
	return false;
}

/* For a line whose scenario is gone: can another scenario still show its finding? */
static bool is_still_tested(const struct baseline_option *option, const struct baseline_entry *line)
{
	const struct probe_baseline *stored = &option->stored;

	for (uint32_t i = 0; i < stored->count; i++)
		if (strcmp(stored->entries[i].id, line->id) == 0 &&
		    has_sibling(option, stored->entries[i].scenario, false))
			return true;
	return false;
}

/*
 * A scenario about a call goes away with that call, which is harmless unless nothing else tests its finding. The cluster
 * scenarios go away with an option. With --only, probe does not know all scenarios that the program has.
 */
static void compare_scenarios(struct baseline_option *option, struct check_account *account)
{
	const struct probe_baseline *stored = &option->stored;
	const struct check_entry *cluster = check_account_find(account, "cluster");
	const bool lacks_cluster = cluster->state != STATE_CHECKED && cluster->demand == DEMAND_NONE;
	uint32_t ran = 0, of_calls = 0, of_cluster = 0;

	for (const struct baseline_entry *each = stored->entries; each && each < stored->entries + stored->count;
	     each++) {
		const bool is_of_cluster = fnmatch(CLUSTER_SCENARIOS, each->scenario, 0) == 0;

		ran += baseline_lists(&option->present, each->scenario, NULL);
		note_lost_sanitizer(option, account, each);
		if (!baseline_entry_is_run(each) || option->source->selection->only ||
		    baseline_option_has_scenario(option, each->scenario))
			continue;
		if (!*each->id && baseline_needs_no_outage(stored, each->scenario))
			continue; /* Its pass has said nothing about such a daemon. */
		of_cluster += is_of_cluster;
		if (*each->id && (is_of_cluster || !is_still_tested(option, each)))
			(void)baseline_add(&option->unrun, each->scenario, each->key, each->id);
		else
			of_calls += !is_of_cluster;
	}
	ran -= option->unchecked.count;
	if (ran)
		check_account_add(account, (struct check_entry){BASELINE_CHECK_ID, "the baseline", .count = ran,
								.unit = "line"});
	if (of_cluster && lacks_cluster)
		add_lost_option(
			option, account, "cluster",
			text_copy(
				"give --holders, --agree or --request again, or drop these scenarios with --update"));
	else if (!option->updates)
		add_lines(account, BASELINE_CHECK_ID ":cluster-scenarios", DEMAND_FAILURE, of_cluster,
			  "this command does not have their cluster scenarios");
	if (option->updates)
		return;
	add_lines(account, BASELINE_CHECK_ID ":calls", DEMAND_NONE, of_calls,
		  "the program no longer makes the calls of their scenarios");
	add_lines(account, BASELINE_CHECK_ID ":not-run", DEMAND_FAILURE, option->unrun.count,
		  "their findings may remain, but their scenarios were not run");
	add_lines(account, BASELINE_CHECK_ID ":not-checked", DEMAND_FAILURE, option->unchecked.count,
		  "their findings may remain, but their rules were not checked");
}

char *baseline_compare(struct baseline_option *option, struct check_account *account)
{
	const struct probe_baseline *stored = &option->stored;
	struct text_stream weaker;

	if (check_account_find(account, "scenarios")) /* a crash or a loop has cut the probe short */
		return NULL;
	text_open(&weaker);
	compare_scenarios(option, account);
	for (const struct baseline_entry *each = stored->entries; each && each < stored->entries + stored->count;
	     each++)
		if (strcmp(each->scenario, BASELINE_CHECKED) == 0)
			compare_check(option, account, each->key, weaker.file);
		else if (strcmp(each->scenario, BASELINE_FACT) == 0)
			compare_fact(account, each, weaker.file);
	if (*text_close(&weaker))
		option->weaker = text_format("weaker than the baseline: %s", weaker.text + strlen("; "));
	free(weaker.text);
	return option->weaker ? text_copy(option->weaker) : NULL;
}

/* ---- the summary ---- */

struct baseline_difference { /* the failures that `own` lists, and neither `other` nor `unchecked` does */
	const char *label;
	const struct probe_baseline *own;
	const struct probe_baseline *other;     /* only its scenarios count; NULL: all do */
	const struct probe_baseline *unchecked; /* may be NULL */
	const struct baseline_option
		*selection; /* a finding may have moved to a sibling that it has not run; or NULL */
};

static bool is_in_difference(const struct baseline_difference *difference, uint32_t index)
{
	const struct baseline_entry *entry = &difference->own->entries[index];

	if (!*entry->id ||
	    (difference->unchecked && baseline_lists(difference->unchecked, entry->scenario, entry->key)))
		return false;
	if (!difference->other)
		return true;
	return baseline_lists(difference->other, entry->scenario, NULL) &&
	       !baseline_lists(difference->other, entry->scenario, entry->key) &&
	       !baseline_lists_nearby(difference->other, entry->scenario, entry->id) &&
	       !(difference->selection && has_sibling(difference->selection, entry->scenario, true));
}

static void print_scenarios_of_key(FILE *to, const struct baseline_difference *difference, const char *key)
{
	const struct baseline_entry *entries = difference->own->entries;
	const char *last = "";
	struct text_stream text;

	fprintf(text_open(&text), "%s: %s, in", difference->label, key);
	for (uint32_t i = 0; i < difference->own->count; i++) {
		if (strcmp(entries[i].key, key) != 0 || strcmp(entries[i].scenario, last) == 0 ||
		    !is_in_difference(difference, i))
			continue;
		fputs(*last ? ", " : " ", text.file);
		last = entries[i].scenario;
		put_printable(text.file, last);
	}
	fputs("  ", to);
	print_wrapped(to, text_close(&text), CHANGES_INDENT, CHANGES_INDENT, CHANGES_WIDTH);
	free(text.text);
}

/* Returns the number of its keys. */
static uint32_t print_baseline_difference(FILE *to, struct baseline_difference difference)
{
	struct texts keys = {0};
	uint32_t count = 0;

	for (uint32_t i = 0; i < difference.own->count; i++) {
		const char *key = difference.own->entries[i].key;

		if (is_in_difference(&difference, i) && texts_number(&keys, key, strlen(key)) == count) {
			print_scenarios_of_key(to, &difference, key);
			count++;
		}
	}
	texts_free(&keys);
	return count;
}

static uint32_t count_unlisted_scenarios(const struct baseline_option *option)
{
	const struct baseline_entry *entries = option->present.entries;
	uint32_t count = 0;

	for (uint32_t i = 0; i < option->present.count; i++)
		if (!i || strcmp(entries[i - 1].scenario, entries[i].scenario) != 0)
			count += baseline_lacks_scenario(&option->stored, entries[i].scenario);
	return count;
}

void baseline_print_changes(const struct baseline_option *option, FILE *to)
{
	const struct baseline_difference differences[] = {
		{"new since the baseline", &option->present, &option->stored, NULL, NULL},
		{"no longer fails", &option->stored, &option->present, &option->unchecked, option},
		{"not checked, so it may still fail", &option->unchecked, NULL, NULL, NULL},
		{"not run, so it may still fail", &option->unrun, NULL, NULL, NULL},
	};
	const uint32_t unlisted = option->updates ? 0 : count_unlisted_scenarios(option);
	const bool loses_checks = option->weaker || option->unchecked.count || option->unrun.count;
	uint32_t changes = unlisted;

	for (size_t i = 0; i < countof(differences); i++)
		changes += print_baseline_difference(to, differences[i]);
	if (option->weaker)
		print_escaped_line(to, "  %s", option->weaker);
	if (unlisted)
		fprintf(to, "  %u new scenario%s; known findings are accepted in %s\n", unlisted,
			unlisted == 1 ? "" : "s", unlisted == 1 ? "it" : "them");
	if (option->is_written)
		print_escaped_line(to, "wrote the baseline %s", option->path);
	else if (option->updates)
		print_escaped_line(to, "the baseline %s was not written%s", option->path,
				   option->is_complete ? "" : ", because the probe is incomplete");
	else if (loses_checks)
		print_escaped_line(to, "if these checks were meant to go, --update removes them from %s",
				   option->path);
	else if (changes)
		print_escaped_line(to, "--update writes these changes to %s", option->path);
}
