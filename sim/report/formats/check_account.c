#include "sim/report/formats/check_account.h"

#include <fnmatch.h>
#include <stdcountof.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/judge/claims.h"
#include "sim/judge/rules.h"

#define LEFT_OUT_LABEL "left to other scenarios"

void check_account_add(struct check_account *account, struct check_entry entry)
{
	if (entry.state != STATE_NOT_APPLICABLE)
		entry.state = entry.count ? STATE_CHECKED : STATE_NOT_CHECKED;
	ALWAYS(entry.state == STATE_CHECKED ? entry.unit != NULL : entry.reason != NULL);
	ALWAYS(entry.demand != DEMAND_ERROR || entry.failure);
	entry.failure = entry.demand == DEMAND_ERROR ? entry.failure : NULL;
	entry.subject = text_copy(entry.subject ? entry.subject : entry.id);
	entry.id = text_copy(entry.id);
	entry.reason = entry.state == STATE_CHECKED ? NULL : text_copy(entry.reason);
	account->entries = doubled(account->entries, account->count, sizeof *account->entries);
	account->entries[account->count++] = entry;
}

void check_account_add_fact(struct check_account *account, const char *name, const char *value)
{
	struct derived_fact fact = {.name = name};

	(void)snprintf(fact.value, sizeof fact.value, "%s", value);
	account->facts = doubled(account->facts, account->fact_count, sizeof *account->facts);
	account->facts[account->fact_count++] = fact;
}

/* A claim that one run has left untested is not checked, whatever the other runs have done. */
static void add_claim(struct check_account *account, enum claim_kind kind, const struct run_result *runs,
		      uint32_t count)
{
	const struct run_result *example = NULL;
	uint32_t tested = 0, untested = 0;
	char *reason;

	for (const struct run_result *run = runs; run && run < runs + count; run++) {
		if (!(run->clients.untested_claims >> kind & 1))
			tested += run->clients.tested_claims >> kind & 1u;
		else if (untested++ == 0)
			example = run;
	}
	if (!tested && !example)
		return;
	reason = example ? text_format("it could not have failed in %u of %u runs, such as %s", untested,
				       tested + untested, example->scenario->name)
			 : NULL;
	check_account_add(account, (struct check_entry){claim_name(kind), .count = example ? 0 : tested,
							.unit = "run", .reason = reason});
	free(reason);
}

/* Those of the claims above have no step. */
static void add_idle_expectations(struct check_account *account, const struct run_result *runs, uint32_t count)
{
	for (const struct run_result *run = runs; run && run < runs + count; run++)
		for (const struct verdict *each = run->verdicts; each && each < run->verdicts + run->verdict_count;
		     each++) {
			char *reason;

			if (each->warning != WARNING_CANNOT_FAIL || each->step == UINT32_MAX)
				continue;
			reason = text_format("in %s, %s", run->scenario->name, each->came);
			check_account_add(account, (struct check_entry){"expectations", .reason = reason});
			free(reason);
			return;
		}
}

void check_account_add_runs(struct check_account *account, const struct run_result *runs, uint32_t count)
{
	for (enum claim_kind kind = 0; kind < CLAIM_KIND_COUNT; kind++)
		add_claim(account, kind, runs, count);
	add_idle_expectations(account, runs, count);
}

const struct check_entry *check_account_find(const struct check_account *account, const char *id)
{
	for (uint32_t i = 0; i < account->count; i++)
		if (strcmp(account->entries[i].id, id) == 0)
			return &account->entries[i];
	return NULL;
}

const char *check_account_fact(const struct check_account *account, const char *name)
{
	for (uint32_t i = 0; i < account->fact_count; i++)
		if (strcmp(account->facts[i].name, name) == 0)
			return account->facts[i].value;
	return NULL;
}

const char *check_state_name(enum check_state state)
{
	return state == STATE_CHECKED ? "checked" : state == STATE_NOT_APPLICABLE ? "not-applicable" : "not-checked";
}

static const char *state_words(enum check_state state)
{
	return state == STATE_CHECKED ? "checked" : state == STATE_NOT_APPLICABLE ? "not applicable" : "not checked";
}

char *check_entry_text(const struct check_entry *entry)
{
	if (entry->state == STATE_CHECKED)
		return text_format("%s was checked in %u %s%s", entry->subject, entry->count, entry->unit,
				   entry->count == 1 ? "" : "s");
	return text_format("%s: %s; %s", state_words(entry->state), entry->subject, entry->reason);
}

/* The summary has one line for the counts, one for each gap, and one for the options that a selection has left out. */
enum summary_part { PART_NONE, PART_COUNTS, PART_GAPS, PART_LEFT_OUT };

static enum summary_part summary_part_of(const struct check_entry *entry)
{
	if (entry->state == STATE_CHECKED)
		return entry->shows_count ? PART_COUNTS : PART_NONE;
	if (entry->state == STATE_NOT_CHECKED && entry->demand == DEMAND_LEFT_OUT)
		return entry->failure ? PART_LEFT_OUT : PART_NONE;
	return entry->is_summarized ? PART_NONE : PART_GAPS;
}

static void print_summary_part(const struct check_account *account, enum summary_part part, const char *start,
			       const char *separator, FILE *to)
{
	const char *before = start;

	for (uint32_t i = 0; i < account->count; i++) {
		const struct check_entry *entry = &account->entries[i];
		char *text;

		if (summary_part_of(entry) != part)
			continue;
		text = part == PART_LEFT_OUT ? text_copy(entry->subject) : check_entry_text(entry);
		fputs(before, to);
		put_printable(to, text);
		free(text);
		before = separator;
	}
	if (before != start)
		fputc('\n', to);
}

void check_account_print_counts(const struct check_account *account, FILE *to)
{
	print_summary_part(account, PART_COUNTS, "  ", "; ", to);
}

void check_account_print_gaps(const struct check_account *account, FILE *to)
{
	print_summary_part(account, PART_GAPS, "  ", "\n  ", to);
	print_summary_part(account, PART_LEFT_OUT, "  " LEFT_OUT_LABEL ": ", ", ", to);
}

const char *check_entry_label(const struct check_entry *entry)
{
	if (entry->state == STATE_NOT_CHECKED && entry->demand == DEMAND_LEFT_OUT)
		return summary_part_of(entry) == PART_LEFT_OUT ? LEFT_OUT_LABEL : NULL;
	return entry->is_summarized ? "" : state_words(entry->state);
}

/* An entry whose id begins the ids of probe's findings, such as lost-write, needs no row. */
static const struct {
	const char *ids;
	uint32_t first_rule, last_rule;
	enum expectation_kind expectation;
} checked_rules[] = {
	{"client[-_]rules", RULE_CLIENT_CRASH, RULE_CLIENT_STUCK, EXPECTED_OTHER},
	{"check[-_]exits", RULE_GIVES_UP, RULE_EXIT_ZERO, EXPECTED_OTHER},
	{"holders*", RULE_TWO_HOLDERS, RULE_NO_HOLDER, EXPECTED_OTHER},
	{"agree", RULE_DISAGREE, RULE_DISAGREE, EXPECTED_OTHER},
	{"requests", RULE_REQUEST_HANGS, RULE_REQUEST_FAILS, EXPECTED_OTHER},
	{"needs_quorum", RULE_NO_RESUME, RULE_NO_RESUME, EXPECTED_NEEDS_QUORUM},
	{"exclusive", RULE_COUNT, 0, EXPECTED_EXCLUSIVE},
	{"progress", RULE_COUNT, 0, EXPECTED_PROGRESS},
	{"resources", RULE_COUNT, 0, EXPECTED_NEVER_TWICE},
	{"resources", RULE_COUNT, 0, EXPECTED_NEVER_STALE},
	{"resources", RULE_COUNT, 0, EXPECTED_DOWNTIME},
};

bool check_entry_is_violated_by(const struct check_account *account, const struct check_entry *entry,
				const struct verdict *verdict)
{
	const size_t length = strlen(entry->id);

	if (entry->state != STATE_CHECKED || !(verdict_fails(verdict) || verdict->kind == VERDICT_FINDING))
		return false;
	if (strncmp(verdict->id, entry->id, length) == 0 && strchr(":", verdict->id[length]))
		return true;
	if (strcmp(entry->id, "power-loss") == 0)
		return *verdict->power;
	/* The user's scenarios have one entry for all rules for requests. */
	if (strcmp(entry->id, "requests") == 0 && !check_account_find(account, "lost-write") &&
	    verdict->rule >= RULE_LOST_WRITE && verdict->rule <= RULE_NO_RESTART)
		return true;
	for (size_t i = 0; i < countof(checked_rules); i++)
		if (fnmatch(checked_rules[i].ids, entry->id, 0) == 0 &&
		    ((verdict->rule >= checked_rules[i].first_rule && verdict->rule <= checked_rules[i].last_rule) ||
		     (checked_rules[i].expectation && verdict->expectation == checked_rules[i].expectation)))
			return true;
	return false;
}

void check_account_free(struct check_account *account)
{
	for (uint32_t i = 0; i < account->count; i++) {
		free((void *)(uintptr_t)account->entries[i].id);
		free((void *)(uintptr_t)account->entries[i].subject);
		free((void *)(uintptr_t)account->entries[i].reason);
	}
	free(account->entries);
	free(account->facts);
	*account = (struct check_account){0};
}
