#include "sim/command/findings/search_messages.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/shell_word.h"
#include "sim/command/cluster_file.h"
#include "sim/base/text.h"
#include "sim/command/commands.h"
#include "sim/command/interrupt.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/command/findings/finding_files.h"
#include "sim/command/findings/absolute_scenario.h"
#include "sim/conf/conf.h"
#include "sim/cib/cib.h"
#include "sim/scenario/node_name.h"
#include "sim/report/words/verdicts.h"

int search_error(const struct scenario *scenario, const char *reason)
{
	return input_error("votesim: %s: %s", scenario->path, reason);
}

void print_baseline_failure(const struct run_result *baseline)
{
	struct verdicts verdicts;

	verdicts_init(&verdicts, true);
	if (!is_scenario_path(baseline->scenario->path)) /* votesim has written the scenario, so no file has it */
		verdicts.again = "the same command";
	fputs("votesim: the scenario fails without any injected fault:\n", stderr);
	verdicts_add(&verdicts, baseline);
}

/* Between two builds, a violation that both have is unchanged, and a changed behaviour may be meant. */
static bool is_excused(const struct verdict *verdict)
{
	return verdict->kind == VERDICT_BREACH && verdict->comparison & VERDICT_OF_TWO_BUILDS &&
	       (!(verdict->comparison & VERDICT_IS_NEW) || verdict_is_difference(verdict));
}

int check_written_steps(const struct scenario *scenario, const struct known_ids *known)
{
	struct run_result result;
	uint32_t failures;

	if (!is_scenario_path(scenario->path) || scenario_has_programs(scenario))
		return 0;
	if (real_core_option_build(CHANGED_BUILD))
		real_core_option_compare(CHANGED_BUILD);
	run_scenario(scenario,
		     &(struct run_options){.known = known, .tries_choices = true, .stop = interrupt_stops()},
		     &result);
	failures = result.not_executed || result.interrupted ? 0 : result.failures;
	for (uint32_t i = 0; failures && i < result.verdict_count; i++)
		failures -= is_excused(&result.verdicts[i]);
	if (failures) {
		(void)fflush(stdout);
		print_baseline_failure(&result);
	}
	run_result_free(&result);
	return failures ? EXIT_FAILED : 0;
}

void print_run_options(FILE *to, const struct scenario *scenario, const struct program_options *programs)
{
	put_program_options(to, scenario, &live_programs, &programs->live);
}

void print_known_id(const char *indent, const struct known_ids *known, const struct verdict *verdict)
{
	const char *id = known_id_of(verdict);

	if (known_ids_accept(known, verdict))
		printf("%saccepted by --known %s\n", indent, known_ids_reason(known, verdict));
	else if (id && verdict_is_difference(verdict))
		printf("%sto accept it: --known %s, or for all such differences --known " REFERENCE_MODEL_ID "\n",
		       indent, id);
	else if (id)
		printf("%sto accept it: --known %s\n", indent, id);
}

char *print_to_string(void (*print)(const void *ctx, FILE *to), const void *ctx)
{
	struct text_stream text;

	print(ctx, text_open(&text));
	return text_close(&text);
}

int save_finding(const char *directory, const char *name, const char *command,
		 void (*print)(const void *ctx, FILE *to), const void *ctx)
{
	char *text = print_to_string(print, ctx), *path = finding_file_path(directory, name, text);
	int status = finding_file_write(path, text);

	if (status == 0) {
		printf("   ");
		put_votesim(stdout, command);
		put_shell_word(stdout, path);
		putchar('\n');
	}
	free(path);
	free(text);
	return status;
}

int require_votequorum(const struct scenario *scenario)
{
	if (!scenario->conf || scenario->conf->has_quorum || scenario->refusal)
		return 0;
	return search_error(scenario, "quorum.provider is missing, so corosync would run without votequorum: write "
				      "'provider: corosync_votequorum' into the quorum section");
}

static int refuse_claim(const struct scenario *scenario, struct position at, const char *key, const char *command,
			const char *instead)
{
	return input_error("%s:%u:%u: %s: %s does not check this: remove the key, or %s",
			   scenario_path_at(scenario, at), at.line, position_column(at), key, command, instead);
}

int refuse_always(const struct scenario *scenario, const char *command, const char *instead)
{
	const struct expectation *always = scenario_always(scenario);

	return always ? refuse_claim(scenario, always->at, "always", command, instead) : 0;
}

int refuse_sometimes(const struct scenario *scenario)
{
	const struct sometimes *sometimes = scenario_sometimes(scenario);

	return sometimes ? refuse_claim(scenario, sometimes->conditions->at, "sometimes", "explore",
					"use votesim swarm")
			 : 0;
}

struct cib_notes_reading {
	struct reading reading;
	const struct scenario *scenario;
	FILE *to;
};

static void write_unsimulated(void *ctx)
{
	struct cib_notes_reading *notes = ctx;
	struct reading *reading = &notes->reading;
	const struct scenario *scenario = notes->scenario;
	struct cib_node *nodes = take(reading, scenario->node_count, sizeof *nodes);
	char buffer[NODE_NAME_SIZE];
	struct cib cib;

	for (uint32_t i = 0; i < scenario->node_count; i++) {
		const char *name = name_of_node(scenario, i, buffer);

		nodes[i] = (struct cib_node){scenario->nodes[i].nodeid, take_text(reading, name, strlen(name))};
	}
	cib_read(reading, reading->path, &cib);
	cib_rewrite(reading, &cib, nodes, scenario->node_count);
	for (uint32_t i = 0; i < cib.note_count; i++) {
		if (cib.notes[i].kind != CIB_NOT_SIMULATED)
			continue;
		print_escaped_line(notes->to, "not simulated: %s", cib.notes[i].text);
	}
}

static void write_cib_warnings(const struct scenario *scenario, FILE *to)
{
	struct absolute_scenario absolute;
	char message[1024];
	struct cib_notes_reading notes = {
		.reading = {.variant = "", .message = message, .message_size = sizeof message},
		.scenario = scenario,
		.to = to,
	};

	absolute_scenario_init(scenario, &absolute);
	notes.reading.path = absolute.cib;
	MAYBE(attempt(&notes.reading, write_unsimulated,
		      &notes)); /* the run has reported a CIB that cannot be read */
	arena_free(notes.reading.arena.blocks);
	absolute_scenario_free(&absolute);
}

static void write_warnings(const void *ctx, FILE *to)
{
	const struct run_result *baseline = ctx;
	const struct scenario_pacemaker *pacemaker = baseline->scenario->pacemaker;

	for (uint32_t i = 0; i < baseline->verdict_count; i++) {
		if (baseline->verdicts[i].kind != VERDICT_WARNING)
			continue;
		print_escaped_line(to, "line %u: %s", baseline->verdicts[i].at.line, baseline->verdicts[i].came);
	}
	if (pacemaker && pacemaker->stub_agents)
		write_cib_warnings(baseline->scenario, to);
	if (baseline->limits) {
		put_printable(to, baseline->limits);
		fputc('\n', to);
	}
}

char *baseline_warnings(const struct run_result *baseline)
{
	return print_to_string(write_warnings, baseline);
}

void print_warnings(const char *warnings)
{
	for (const char *end; (end = strchr(warnings, '\n')); warnings = end + 1)
		printf("warning: %.*s\n", (int)(end - warnings), warnings);
}
