/* The plan is written with empty values, which are filled in as by `run --update`. */
#include "sim/writing/new/sketch.h"

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/base/yaml_text.h"
#include "sim/conf/conf.h"
#include "sim/report/coverage/cells_watch.h"
#include "sim/report/coverage/total.h"
#include "sim/scenario/vocabulary.h"
#include "sim/writing/new/sketch_plan.h"
#include "sim/writing/update/update.h"

static void put_findings(const struct run_result *result, FILE *to)
{
	bool *told = allocate(check_rule_count, sizeof *told);
	const char *between = "findings: [";

	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *verdict = &result->verdicts[i];

		if (verdict->kind != VERDICT_BREACH || told[verdict->rule])
			continue;
		told[verdict->rule] = true;
		fprintf(to, "%s%s", between, check_rules[verdict->rule].id);
		between = ", ";
	}
	if (*between == ',')
		fputs("] # a known corosync defect: the run passes if it occurs\n", to);
	free(told);
}

/* The hazards and idle settings of the cluster that was asked for: a run fails for them unless a tag accepts them. */
static void put_tags(const struct run_result *result, uint32_t hazards, FILE *to)
{
	const char *between = "tags: [";
	bool has_idle_setting = false;

	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *verdict = &result->verdicts[i];

		if (verdict->warning == WARNING_SETTING) {
			fputs("# Warning: ", to);
			put_printable(to, verdict->came);
			fputc('\n', to);
			has_idle_setting = true;
		}
	}
	for (uint32_t number = 0; number < 32; number++)
		if (hazards >> number & 1)
			fprintf(to,
				"# This scenario shows hazard H%u, a documented limitation; votesim run explains "
				"it.\n",
				number);
	for (uint32_t number = 0; number < 32; number++)
		if (hazards >> number & 1) {
			fprintf(to, "%sH%u", between, number);
			between = ", ";
		}
	if (has_idle_setting)
		fprintf(to, "%s%s", between, warning_id(WARNING_SETTING));
	if (hazards || has_idle_setting)
		fputs("] # without these tags, the run fails\n", to);
}

static char *with_values(const char *text, const char *path, uint32_t *hazards, char *message, size_t message_size)
{
	struct scenario_set set;
	char *filled;

	if (scenario_parse_with_empty(text, path, &set, message, message_size) != 0)
		return NULL;
	filled = update_example(&set, hazards);
	scenario_free(&set);
	return filled;
}

char *sketch_fill_in(const char *text, const char *path, char *message, size_t message_size)
{
	struct scenario_set set;
	struct run_result result;
	struct text_stream stream = {0};
	uint32_t hazards = 0; /* bit 1u << number */
	char *filled = with_values(text, path, &hazards, message, message_size);

	if (!filled || scenario_parse_with_empty(filled, path, &set, message, message_size) != 0) {
		free(filled);
		return NULL;
	}
	/* Some warnings depend on the expectations. */
	run_scenario(set.scenarios, &(struct run_options){.keeps_warnings = true}, &result);
	if (result.stuck) {
		(void)fail_with(message, message_size, "the run did not finish: %s", result.stuck);
	} else {
		const char *cluster = strstr(strstr(filled, "scenario: "), "\ncluster:") + 1;

		fprintf(text_open(&stream), "%.*s", (int)(cluster - filled), filled);
		put_tags(&result, hazards, stream.file);
		put_findings(&result, stream.file);
		fputs(cluster, stream.file);
		(void)text_close(&stream);
	}
	free(filled);
	run_result_free(&result);
	scenario_free(&set);
	return stream.text;
}

static void put_head(const struct sketch *sketch, const struct sketch_plan *plan, FILE *to)
{
	fputs("# These expectations were taken from a run. Check that they are what you want, and edit as needed.\n"
	      "# See votesim-scenario(5) for all keys.\nscenario: ",
	      to);
	yaml_put_text(sketch->name, to);
	fprintf(to, "\ndescription: \"%s\"\ncluster:\n  nodes: %s\n", plan->description, plan->nodes);
	if (plan->version == VQ_VERSION_NEXT)
		fputs("  corosync: 3.2.0\n", to);
	if (plan->quorum[0])
		fprintf(to, "  quorum: {%s} # same keys and defaults as corosync.conf\n", plan->quorum);
	if (plan->has_server)
		fputs("  qnetd: true # a quorum server, and corosync-qdevice on each node\n", to);
	fputs("totem: {transport: knet} # corosync's default\n", to);
}

/* A key that has nothing to check in the step is removed again. */
static void put_step(const struct sketch *sketch, const struct sketch_plan *plan, uint32_t index, FILE *to)
{
	const struct plan_step *step = &plan->steps[index];
	char *name = text_format("%.*s", (int)strcspn(step->text, ":"), step->text);
	const enum verb verb = verb_by_name(name);

	fprintf(to, "  - %s%s%s\n    expect:\n", step->text, step->comment ? " # " : "",
		step->comment ? step->comment : "");
	if (!verb_is_call(verb) && verb != VERB_FAULT && (verb < VERB_QDEVICE_START || verb > VERB_QDEVICE_RESUME))
		fputs("      quorate:\n      members:\n", to);
	if (sketch->has_hole && verb_is_call(verb))
		fputs("      reply:\n", to);
	fputs("      refused:\n", to);
	if (!sketch->no_client && index >= plan->client_from)
		fprintf(to, "      callbacks:%s\n",
			index == plan->client_from ? " # exactly these, in this order, since the step started" : "");
	free(name);
}

static bool fills(const struct sketch *sketch, const struct run_result *result)
{
	struct coverage_total total;
	bool filled;

	if (!sketch->has_hole)
		return true;
	coverage_total_init(&total, NULL);
	coverage_total_add(&total, result);
	filled = total.cells[sketch->hole].count > 0;
	coverage_total_free(&total);
	return filled;
}

/* What was written is read and run again: it must pass, and fill the cell that it is for. */
static bool try_text(const struct sketch *sketch, const char *text, char *message, size_t message_size)
{
	struct run_options options = {0};
	struct scenario_set set;
	struct run_result result;
	bool is_good = true;

	if (scenario_parse(text, strlen(text), "the new scenario", &set, message, message_size) != 0)
		return false;
	run_watch(&options, &coverage_watcher, NULL);
	run_scenario(set.scenarios, &options, &result);
	if (result.failures)
		is_good = fail_with(message, message_size,
				    "the scenario behaved differently in a second run: expected %s, got %s",
				    result.verdicts[0].expected, result.verdicts[0].came);
	else if (!fills(sketch, &result))
		is_good = fail_with(message, message_size, "no known steps cover this: start from another scenario");
	else if (!sketch->has_hole && set.scenarios->steps->expect.refused_count)
		is_good = fail_with(message, message_size, "corosync would not start with this configuration: %s",
				    set.scenarios->steps->expect.refused->message);
	run_result_free(&result);
	scenario_free(&set);
	return is_good;
}

char *sketch_write(const struct sketch *sketch, char *message, size_t message_size)
{
	struct sketch_plan plan;
	struct text_stream empty;
	char *text;

	plan_make(&plan, sketch);
	put_head(sketch, &plan, text_open(&empty));
	fputs("steps: # each starts when the cluster has settled\n", empty.file);
	for (uint32_t i = 0; i < plan.count; i++)
		put_step(sketch, &plan, i, empty.file);
	text = sketch_fill_in(text_close(&empty), "the new scenario", message, message_size);
	free(empty.text);
	if (!text || try_text(sketch, text, message, message_size))
		return text;
	free(text);
	return NULL;
}
