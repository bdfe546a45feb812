/* The critical step in words, and as JSON. */
#include "sim/replay/critical.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/replay/show.h"
#include "sim/report/words/facts.h"
#include "sim/report/words/observations.h"

static void put_bad(const struct scenario *scenario, const struct critical *critical, FILE *to)
{
	const struct verdict *bad = &critical->bad;

	if (critical->options.quorate)
		fputs("No node is quorate at the end", to);
	else if (!bad->kind)
		fputs("The cluster does not settle", to);
	else if (bad->kind == VERDICT_EXPECTATION)
		fputs("An expectation fails in ", to);
	else if (bad->hazard)
		fprintf(to, "Hazard H%u occurs in ", bad->hazard);
	else
		fprintf(to, "Rule %s is violated in ", check_rules[bad->rule].id);
	if (bad->kind)
		show_step(scenario, bad->step, to);
	fputs(".\n", to);
}

static void put_tries(const char *what, const struct critical_tries *tries, FILE *to)
{
	if (tries->tried)
		fprintf(to, "    %s: %u of %u continuations succeed\n", what, tries->well, tries->tried);
}

static void put_choice(const struct scenario *scenario, const struct critical_choice *choice, FILE *to)
{
	char time[FACT_SECONDS_MAX];

	if (!choice->found)
		return;
	fprintf(to, "      for example if at %s s, in ", fact_seconds(choice->time_ns, time));
	show_step(scenario, choice->step, to);
	fprintf(to, ", %s\n", choice_description(choice->what));
}

static void put_before(const struct scenario *scenario, const struct critical_from *from, FILE *to)
{
	fputs("  Tried from the state before this step:\n", to);
	if (from->left_out_tried)
		fprintf(to, "    without this step, with all later steps: %s\n",
			from->left_out_well ? "succeeds" : "fails");
	if (from->rest_left_out_tried)
		fprintf(to, "    without this step and all later steps: %s\n",
			from->rest_left_out_well ? "succeeds" : "fails");
	put_tries("without this step and one later step", &from->with_another, to);
	if (from->with_another.well) {
		fputs("      the first such later step is ", to);
		show_step(scenario, from->another, to);
		fputc('\n', to);
	}
	put_tries("with all steps, in other orders of events", &from->choices, to);
	put_choice(scenario, &from->choice, to);
}

static const char *not_all(const struct critical *critical)
{
	return critical->cut ? "; there are more orders than were tried" : "";
}

static void put_after(const struct critical *critical, FILE *to)
{
	if (!critical->options.quorate && critical->bad.kind && critical->step == critical->bad.step)
		fputs("  After this step the run has already failed.\n", to);
	else if (critical->after_tried)
		fprintf(to,
			"  After this step: none of %llu continuations (without later steps, or in other orders of "
			"events) succeeds%s.\n",
			(unsigned long long)critical->after_tried, not_all(critical));
	else
		fputs("  After this step nothing can change the result.\n", to);
}

static void put_averting(const struct scenario *scenario, const struct critical *critical, FILE *to)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < critical->step_count; i++)
		count += critical->averts[i];
	if (count == 0) {
		fputs("Omitting a single step never prevents the failure.\n", to);
		return;
	}
	fputs("Omitting one of these steps prevents the failure:\n", to);
	for (uint32_t i = 0; i < critical->step_count; i++) {
		if (!critical->averts[i])
			continue;
		fputs("  ", to);
		show_step(scenario, i, to);
		fputc('\n', to);
	}
}

static void put_by_choices(const struct scenario *scenario, const struct critical *critical, FILE *to)
{
	if (critical->by_choices_found && critical->by_choices_step == critical->step)
		return; /* told already */
	if (!critical->by_choices_found) {
		fprintf(to,
			"With all steps, none of %llu other orders of events prevents the failure, whatever step "
			"they "
			"start from%s.\n",
			(unsigned long long)critical->by_choices_tried, not_all(critical));
		return;
	}
	fputs("With all steps, the last step before which another order of events prevents the failure is ", to);
	show_step(scenario, critical->by_choices_step, to);
	fprintf(to, ": %u of %u tried orders do.\n", critical->by_choices.choices.well,
		critical->by_choices.choices.tried);
	put_choice(scenario, &critical->by_choices.choice, to);
}

static void put_meaning(const struct critical *critical, FILE *to)
{
	if (critical->options.quorate)
		fputs("A run succeeds if some node is quorate at the end.\n", to);
	else
		fputs("A run succeeds if no rule is violated, no hazard occurs, the expectations of the failed steps "
		      "pass,\n"
		      "and some node is up at the end. Other expectations are ignored.\n",
		      to);
}

static const char *critical_reason(const struct critical_from *from)
{
	if (from->left_out_well)
		return "without this step";
	if (from->rest_left_out_well)
		return "without this step and all later steps";
	if (from->with_another.well)
		return "without this step and one later step";
	return "in another order of events";
}

static void put_found(const struct scenario *scenario, const struct critical *critical, FILE *to)
{
	char number[STEP_NUMBER_MAX];

	fprintf(to, "Step %s (", step_number(scenario, critical->step, number));
	wording_step(scenario, critical->step, to);
	fprintf(to,
		") is the critical step, the last one before which the run could still succeed.\n"
		"The run succeeds %s.\n",
		critical_reason(&critical->from));
	put_before(scenario, &critical->from, to);
	put_after(critical, to);
	put_averting(scenario, critical, to);
	put_by_choices(scenario, critical, to);
}

void critical_tell(const struct scenario *scenario, const struct critical *critical, FILE *to)
{
	if (!critical->ended_badly) {
		fputs(critical->options.quorate ? "Some node is quorate at the end: no step is critical.\n"
						: "The run succeeds: no step is critical.\n",
		      to);
		return;
	}
	put_bad(scenario, critical, to);
	if (critical->found)
		put_found(scenario, critical, to);
	else
		fprintf(to,
			"No step is critical: none of %llu continuations succeeds, whatever step they start "
			"from%s.\n",
			(unsigned long long)critical->after_tried, not_all(critical));
	put_meaning(critical, to);
}

/* ---- JSON ---- */

static void json_tries(struct json *json, const char *key, const struct critical_tries *tries)
{
	json_open(json, key, '{');
	json_number(json, "tried", tries->tried);
	json_number(json, "well", tries->well);
	json_close(json, '}');
}

static void json_maybe(struct json *json, const char *key, bool tried, bool well)
{
	if (tried)
		json_bool(json, key, well);
	else
		json_text(json, key, NULL);
}

static void json_from(const struct critical_from *from, struct json *json)
{
	json_maybe(json, "left_out_ends_well", from->left_out_tried, from->left_out_well);
	json_maybe(json, "rest_left_out_ends_well", from->rest_left_out_tried, from->rest_left_out_well);
	json_tries(json, "left_out_with_another", &from->with_another);
	json_tries(json, "other_interleavings", &from->choices);
}

static void json_step(struct json *json, const char *key, bool found, uint32_t step)
{
	if (found)
		json_number(json, key, step);
	else
		json_text(json, key, NULL);
}

void critical_json(const struct critical *critical, FILE *to)
{
	struct json json = {to, false};

	json_open(&json, NULL, '{');
	json_text(&json, "goal", critical->options.quorate ? "quorate" : "rules");
	json_bool(&json, "ended_badly", critical->ended_badly);
	json_step(&json, "step", critical->found, critical->step);
	if (critical->found)
		json_from(&critical->from, &json);
	json_number(&json, "tried_after", critical->after_tried);
	json_open(&json, "averting_steps", '[');
	for (uint32_t i = 0; i < critical->step_count; i++)
		if (critical->averts[i])
			json_number(&json, NULL, i);
	json_close(&json, ']');
	json_step(&json, "step_by_interleaving", critical->by_choices_found, critical->by_choices_step);
	json_bool(&json, "all_interleavings", !critical->cut);
	json_close(&json, '}');
	fputc('\n', to);
}
