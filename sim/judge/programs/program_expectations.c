/* Checks the `output` and `exit` expectations of real programs, and warns about results that no step checks. */
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/amount.h"
#include "sim/base/text.h"
#include "sim/judge/expect_period.h"
#include "sim/judge/programs/call_gaps.h"
#include "sim/judge/programs/fault_steps.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/output_exclusions.h"
#include "sim/judge/programs/output_matches.h"
#include "sim/judge/programs/run_properties.h"
#include "sim/judge/programs/uncaught_errors.h"
#include "sim/judge/real_only.h"
#include "sim/judge/why_late.h"
#include "sim/scenario/command_line.h"
#include "sim/scenario/stepwise.h"
#include "sim/world/observe.h"

#define LINES_KEPT 4u
#define LINE_BYTES 200u
#define WAITS_BYTES 280u

struct seen_program {
	struct process_end held_end;       /* whose warning waits for an exit of the first process; status 0: none */
	uint32_t lines;                    /* since it started */
	uint32_t lines_before;             /* of these, before the step started */
	uint32_t output_step, reserved;    /* see current_output_step() */
	uint32_t cannot_execute;           /* that was reported, and explains all else that it fails */
	uint32_t was_explained;            /* the same, of any of its starts */
	enum real_only real_only;          /* the last that it has used */
	uint16_t is_in_go_stack;           /* whose lines are neither counted nor kept */
	char denied[28];                   /* UID:GID of a connection that its node's corosync denied while it ran */
	char last[LINES_KEPT][LINE_BYTES]; /* quoted when an expectation fails */
	char waits[WAITS_BYTES];           /* where it is blocked, if it is overdue */
};

struct programs {
	uint32_t first_output; /* index of the current step's first `output` among all steps' */
	uint32_t noted;        /* a bit for each enum real_only */
};

/* ---- state ---- */

static uint32_t count_outputs(const struct scenario *scenario, uint32_t from, uint32_t to)
{
	uint32_t count = 0;

	for (uint32_t i = from; i < to; i++)
		count += scenario->steps[i].expect.output_count;
	return count;
}

size_t programs_size(const struct scenario *scenario)
{
	if (!scenario_has_programs(scenario))
		return 0;
	return sizeof(struct programs) + scenario->program_count * sizeof(struct seen_program) +
	       count_outputs(scenario, 0, scenario->step_count) * sizeof(struct output_match);
}

static struct programs *programs_of(const struct judge *judge)
{
	return (struct programs *)(void *)((char *)judge->check + judge->check->programs_at);
}

static struct seen_program *program_of(const struct judge *judge, uint32_t program)
{
	return (struct seen_program *)(void *)(programs_of(judge) + 1) + program;
}

/* Of `output` expectation `number` of the current step or a later one. */
static struct output_match *match_of(const struct judge *judge, uint32_t step, uint32_t number)
{
	return (struct output_match *)(void *)program_of(judge, judge->scenario->program_count) +
	       programs_of(judge)->first_output + count_outputs(judge->scenario, judge->check->step, step) + number;
}

/* ---- lines ---- */

/* The step that the lines of this one can be left to: the next, unless that is injected and a later one spans it. */
static uint32_t next_for_output(const struct scenario *scenario, uint32_t step)
{
	uint32_t own = step + 1;

	while (own < scenario->step_count && scenario->steps[own].is_injected)
		own++;
	return own < scenario->step_count && scenario->steps[own].spans_injected ? own : step + 1;
}

/* A step without `output` leaves its lines to a `wait` that follows it. */
static bool defers_output_to_wait(const struct scenario *scenario, uint32_t step)
{
	const uint32_t next = next_for_output(scenario, step);

	return next < scenario->step_count && scenario->steps[step].expect.output_count == 0 &&
	       scenario->steps[next].verb == VERB_WAIT;
}

static bool expects_output(const struct step *step, uint32_t program)
{
	for (uint32_t i = 0; i < step->expect.output_count; i++)
		if (step->expect.outputs[i].program == program)
			return true;
	return false;
}

/* A session puts `wait: 0s` between a step that has ended and its first poll. */
static bool only_begins_group(const struct scenario *scenario, uint32_t wait)
{
	return !scenario->steps[wait].wait_ns && wait + 1 < scenario->step_count &&
	       scenario->steps[wait + 1].is_in_group;
}

/* The step itself, or else a following `wait` (at most one) or bare `expect`. */
uint32_t step_for_output(const struct scenario *scenario, uint32_t step, uint32_t program)
{
	bool may_wait = true;

	for (; !expects_output(&scenario->steps[step], program); step = next_for_output(scenario, step)) {
		if (may_wait && defers_output_to_wait(scenario, step))
			may_wait = only_begins_group(scenario, step + 1);
		else if (!is_bare_expect(scenario, next_for_output(scenario, step)))
			break;
	}
	return step;
}

static void keep_line(struct seen_program *seen, const char *line)
{
	char *kept = seen->last[seen->lines % LINES_KEPT];

	seen->is_in_go_stack = is_go_stack_line(line, seen->is_in_go_stack);
	if (seen->is_in_go_stack) /* it would displace the panic's message */
		return;
	seen->lines++;
	memset(kept, 0, LINE_BYTES);
	memcpy(kept, line, strnlen(line, LINE_BYTES - 1));
}

/* A group can have thousands of polls, so each line must not search all of them again. */
static uint32_t current_output_step(const struct judge *judge, uint32_t program)
{
	struct seen_program *seen = program_of(judge, program);
	const uint32_t step = judge->check->step;

	if (!judge->scenario->steps[step].extends_period)
		return step_for_output(judge->scenario, step, program);
	if (seen->output_step <= step)
		seen->output_step = step_for_output(judge->scenario, step, program);
	return seen->output_step;
}

static void record_line(const struct judge *judge)
{
	uint32_t program = (uint32_t)judge->seen->context;
	const bool in_step = judge->check->in_step && judge_step(judge, judge->check->step);
	const uint32_t number = in_step ? current_output_step(judge, program) : NOBODY;
	const struct step *step = judge_step(judge, number);

	keep_line(program_of(judge, program), judge->seen->text);
	for (uint32_t i = 0; step && i < step->expect.output_count; i++)
		if (step->expect.outputs[i].program == program)
			output_match_line(match_of(judge, number, i), &step->expect.outputs[i], judge->seen->text);
}

static const char *name_of(const struct judge *judge, uint32_t program)
{
	const char *name = judge->scenario->programs[program].name;

	return name ? name : "the command";
}

/* NOBODY if the node is chosen at run time, or the program runs on the quorum server. */
static uint32_t node_of(const struct judge *judge, uint32_t program)
{
	const struct scenario_program *declared = &judge->scenario->programs[program];

	return declared->located || declared->node == SERVER_INDEX ? NOBODY : declared->node;
}

static const char *last_line(const struct seen_program *seen)
{
	return seen->last[(seen->lines - 1) % LINES_KEPT];
}

/* Lines from before the step do not identify the failure: shrinking may remove the steps in which they were printed. */
static void append_last_lines(struct verdict *verdict, const struct judge *judge, uint32_t program)
{
	const struct seen_program *seen = program_of(judge, program);
	const struct instance_record *record = instance_record(judge, program);
	const uint32_t first =
		seen->lines - seen->lines_before > LINES_KEPT ? seen->lines - LINES_KEPT : seen->lines_before;

	verdict_add_mode(verdict, !seen->lines && record->phase == INSTANCE_NOT_STARTED);
	if (seen->lines && first == seen->lines)
		say(verdict->came, "%s: \"%s\"",
		    verdict->expectation == EXPECTED_OUTPUT ? "no line in this step; its last line" : "its last line",
		    last_line(seen));
	for (uint32_t i = first; i < seen->lines; i++) {
		verdict_add_text(verdict, seen->last[i % LINES_KEPT]);
		say(verdict->came, "%s\"%s\"", i > first ? ", " : "its last lines: ", seen->last[i % LINES_KEPT]);
	}
	if (!seen->lines)
		say(verdict->came, record->phase == INSTANCE_NOT_STARTED ? "it was not started" : "no line");
}

void program_say_last_lines(char text[512], const struct judge *judge, uint32_t program)
{
	const struct seen_program *seen = program_of(judge, program);

	say(text, "%s", seen->lines ? "; its last lines:" : "");
	for (uint32_t i = seen->lines > 3 ? seen->lines - 3 : 0; i < seen->lines; i++) {
		char quote[ROLE_QUOTE_BYTES];

		copy_quote(quote, sizeof quote, seen->last[i % LINES_KEPT], "");
		say(text, "\n\"%s\"", quote);
	}
}

static void append_waits(struct verdict *verdict, const struct judge *judge, uint32_t program)
{
	const char *waits = program_of(judge, program)->waits;

	if (instance_record(judge, program)->phase != INSTANCE_RUNNING || !*waits)
		return;
	verdict_add_text(verdict, waits);
	say(verdict->came, ": %s", waits);
}

static enum real_only find_real_only(const struct judge *judge, uint32_t program)
{
	const struct seen_program *seen = program_of(judge, program);
	enum real_only found = seen->real_only;

	for (const char *const *argument = judge->scenario->programs[program].arguments; *argument && !found;
	     argument++)
		found = real_only_mentioned(judge->scenario, *argument);
	return found || !seen->lines ? found : real_only_mentioned(judge->scenario, last_line(seen));
}

/* Sets `why` if the cluster is a likely cause of the program's failure. */
static bool explain_by_cluster(const struct judge *judge, uint32_t program, struct verdict *verdict)
{
	const struct seen_program *seen = program_of(judge, program);
	const enum real_only feature = find_real_only(judge, program);

	if (*seen->denied)
		(void)snprintf(verdict->why, sizeof verdict->why,
			       "corosync denied a connection from uid:gid %s on this node, with CS_ERR_ACCESS: only "
			       "root, and "
			       "the users and groups of the cluster's 'uidgid', may connect",
			       seen->denied);
	else if (feature)
		(void)snprintf(verdict->why, sizeof verdict->why, "%s", real_only_hint(feature));
	else
		return false;
	return true;
}

static void check_output(const struct judge *judge, uint32_t number, const struct output_pattern *output)
{
	const struct output_match *match = match_of(judge, judge->check->step, number);
	const uint32_t matched = match->count;
	struct verdict verdict;

	if (matched == output->count || program_of(judge, output->program)->cannot_execute)
		return;
	judge_expectation(judge, &verdict, EXPECTED_OUTPUT, output->at, node_of(judge, output->program), NOBODY);
	verdict.programs[0] = output->program + 1;
	verdict.awaited[0] = output->program;
	verdict.awaited[1] = matched;
	say(verdict.expected, "%s prints a line with " LINE_TEXT, name_of(judge, output->program),
	    LINE_TEXT_ARGUMENTS(output->lines[matched]));
	if (matched)
		say(verdict.expected, " after one with " LINE_TEXT, LINE_TEXT_ARGUMENTS(output->lines[matched - 1]));
	append_last_lines(&verdict, judge, output->program);
	if (!output_explain_miss(judge, match, output, verdict.why) &&
	    !explain_by_cluster(judge, output->program, &verdict))
		why_within(judge, output->program, &verdict);
	judge_tell(judge, &verdict);
}

static bool exit_holds(const struct judge *judge, const struct exit_pattern *pattern)
{
	const struct instance_record *record = instance_record(judge, pattern->program);

	if (pattern->status == STATUS_RUNNING)
		return record->phase == INSTANCE_RUNNING;
	return record->phase >= INSTANCE_DETACHED &&
	       (pattern->status == STATUS_ANY || record->first_status == pattern->status);
}

static bool is_overdue_command(const struct judge *judge, uint32_t number)
{
	const struct scenario_program *program = &judge->scenario->programs[number];
	const struct instance_record *record = instance_record(judge, number);

	return !program->name && record->phase == INSTANCE_RUNNING &&
	       judge->seen->time_ns >= record->started_ns + command_timeout_ns(program);
}

static void check_exit(const struct judge *judge, const struct exit_pattern *pattern)
{
	const struct seen_program *program = program_of(judge, pattern->program);
	const struct instance_record *record = instance_record(judge, pattern->program);
	struct verdict verdict;

	if (exit_holds(judge, pattern) || program->cannot_execute || is_overdue_command(judge, pattern->program))
		return;
	judge_expectation(judge, &verdict, EXPECTED_EXIT, pattern->at, node_of(judge, pattern->program), NOBODY);
	verdict.programs[0] = pattern->program + 1;
	verdict.awaited[0] = pattern->program;
	verdict.awaited[1] = record->phase == INSTANCE_RUNNING;
	verdict_add_mode(&verdict, record->phase == INSTANCE_ENDED ? INSTANCE_DETACHED : record->phase);
	say(verdict.expected, "%s %s", name_of(judge, pattern->program),
	    pattern->status == STATUS_RUNNING ? "is still running" : "ends");
	if (pattern->status < STATUS_ANY)
		say(verdict.expected, " with exit status %u", pattern->status);
	if (record->phase >= INSTANCE_DETACHED)
		say(verdict.came, "exit status %u", record->first_status);
	else
		say(verdict.came, record->phase == INSTANCE_RUNNING ? "it is still running" : "it was not started");
	append_waits(&verdict, judge, pattern->program);
	if (record->phase >= INSTANCE_DETACHED) {
		say(verdict.came, "; ");
		append_last_lines(&verdict, judge, pattern->program);
	}
	if (!explain_by_cluster(judge, pattern->program, &verdict))
		why_within(judge, pattern->program, &verdict);
	judge_tell(judge, &verdict);
}

/* ---- programs that could not be executed ---- */

/* The meaning of the statuses 126 and 127, as shells and votesim use them; NULL for any other. */
static const char *exec_failure_reason(uint32_t status)
{
	return status == 127 ? "a program was not found" : status == 126 ? "a program could not be executed" : NULL;
}

/* Is it the program of `votesim exec`, whose status becomes votesim's? */
static bool is_exec_program(const struct judge *judge, uint32_t program)
{
	return judge->scenario->programs[program].trigger != PROGRAM_BY_STEP;
}

/* Does this or a later step expect the status that it has? The step that `exec --wait` adds does not count. */
static bool is_exit_expected(const struct judge *judge, uint32_t program)
{
	for (uint32_t i = judge->check->step; i < judge->scenario->step_count && !is_exec_program(judge, program);
	     i++) {
		const struct exit_pattern *pattern = exit_expected(&judge->scenario->steps[i], program);

		if (pattern && exit_holds(judge, pattern))
			return true;
	}
	return false;
}

static const char *command_of(const struct scenario_program *program)
{
	const char *line = command_line_for_shell(program->arguments);

	return line ? line : program->arguments[0];
}

static bool is_exec_failure_known(const struct judge *judge, uint32_t program)
{
	const struct scenario_program *programs = judge->scenario->programs;

	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		if (program_of(judge, i)->was_explained &&
		    strcmp(command_of(&programs[i]), command_of(&programs[program])) == 0)
			return true;
	return false;
}

/* The program's own line has no absolute path, because it is a part of the trace. */
static void explain_relative_path(const struct judge *judge, uint32_t number, struct verdict *verdict)
{
	const struct scenario_program *program = &judge->scenario->programs[number];
	const char *file = judge->scenario->path, *slash = strrchr(file, '/'), *command = command_of(program);
	const size_t length = strcspn(command, command == program->arguments[0] ? "" : " \t\n");
	const size_t dot = strncmp(command, "./", 2) == 0 ? 2 : 0;
	char tried[512] = "", cwd[256];

	if (*command == '/' || !memchr(command, '/', length) || !program_of(judge, number)->lines ||
	    !memmem(last_line(program_of(judge, number)), LINE_BYTES, command, length))
		return;
	if (!program->directory || *program->directory != '/') {
		if (*file != '/' && getcwd(cwd, sizeof cwd))
			say(tried, "%s/", cwd);
		say(tried, "%.*s", slash ? (int)(slash + 1 - file) : 0, file);
	}
	if (program->directory)
		say(tried, "%s/", program->directory);
	say(tried, "%.*s", (int)(length - dot), command + dot);
	(void)fail_with(verdict->why, sizeof verdict->why, "a relative path starts at %s, so votesim tried %s",
			program->directory ? "the program's directory" : "the directory of the scenario file", tried);
}

static void report_exec_failure(const struct judge *judge, uint32_t program)
{
	const bool is_known = is_exec_failure_known(judge, program);
	uint32_t status = instance_record(judge, program)->first_status;
	struct verdict verdict;

	program_of(judge, program)->cannot_execute = program_of(judge, program)->was_explained = 1;
	if (is_known)
		return;
	judge_expectation(judge, &verdict, EXPECTED_PROGRAM_START, judge->scenario->programs[program].at,
			  judge->seen->node, NOBODY);
	say(verdict.expected, "%s does not exit with %u, which means that %s", name_of(judge, program), status,
	    exec_failure_reason(status));
	say(verdict.came, "exit status %u; ", status);
	append_last_lines(&verdict, judge, program);
	explain_relative_path(judge, program, &verdict);
	judge_tell(judge, &verdict);
}

/* A `run` step fails if its program did not start, for example because the node has no power. */
static void check_started(const struct judge *judge, const struct step *step, uint32_t number)
{
	const struct instance_record *record = instance_record(judge, number);
	const struct scenario_program *declared = &judge->scenario->programs[number];
	struct verdict verdict;

	if (!judge->view->has_programs(judge->view->world) || record->phase == INSTANCE_RUNNING ||
	    record->step_plus_one == 1 + judge->check->step)
		return;
	if (program_is_service(declared) && instance_lives(record)) /* it gets no second copy */
		return;
	judge_expectation(judge, &verdict, EXPECTED_PROGRAM_START, step->at, node_of(judge, number), NOBODY);
	verdict_add_mode(&verdict, record->is_frozen);
	say(verdict.expected, "%s starts", name_of(judge, number));
	if (declared->located)
		say(verdict.came,
		    record->is_frozen ? "no node has %s, except perhaps a frozen one" : "no node has %s",
		    declared->located->resource);
	else if (declared->node == SERVER_INDEX)
		say(verdict.came, "the server %s", record->is_frozen ? "is frozen" : "has no power");
	else
		say(verdict.came, "node " NODE_ID " %s", judge->scenario->nodes[declared->node].nodeid,
		    record->is_frozen ? "is frozen" : "has no power");
	judge_tell(judge, &verdict);
}

/* Reports the programs that should have started with their node, but never did. */
void programs_run_end(const struct judge *judge)
{
	if (!judge->check->programs_at || !judge->view->has_programs(judge->view->world))
		return;
	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		const struct scenario_program *program = &judge->scenario->programs[i];
		struct verdict verdict;
		uint32_t nodeid;

		if (program->trigger != PROGRAM_WITH_NODE || instance_record(judge, i)->phase != INSTANCE_NOT_STARTED)
			continue;
		nodeid = judge->scenario->nodes[program->node].nodeid;
		judge_expectation(judge, &verdict, EXPECTED_PROGRAM_START, program->at, program->node, NOBODY);
		verdict_add_mode(&verdict, judge_node(judge, program->node)->boot != 0);
		say(verdict.expected, "%s starts when node " NODE_ID " is ready", name_of(judge, i), nodeid);
		if (judge_node(judge, program->node)->boot)
			say(verdict.came, "corosync never ran on node " NODE_ID ", so the program did not start",
			    nodeid);
		else
			say(verdict.came, "no step starts node " NODE_ID ", so the program did not start", nodeid);
		judge_tell(judge, &verdict);
	}
}

/* ---- command timeouts ---- */

#define COMMAND_SHOWN 120

/* A named program's name, or an unnamed command's text. */
static void append_program_name(char text[512], const struct judge *judge, uint32_t number)
{
	const struct scenario_program *program = &judge->scenario->programs[number];
	const char *const *argv = program->arguments;
	char line[512] = "";

	if (program->name) {
		say(text, "%s", program->name);
		return;
	}
	if (command_line_for_shell(argv))
		argv += 2;
	for (; *argv; argv++)
		say(line, "%s%s", *line ? " " : "", *argv);
	for (char *at = line; *at; at++)
		if ((unsigned char)*at < ' ')
			*at = ' ';
	say(text, "the command '%.*s%s'", COMMAND_SHOWN, line, strlen(line) > COMMAND_SHOWN ? "..." : "");
}

/* Returns true if the command has timed out, in which case the world ends the run. */
static bool check_timeout(const struct judge *judge, uint32_t number)
{
	const struct scenario_program *program = &judge->scenario->programs[number];
	const struct instance_record *record = instance_record(judge, number);
	char limit[DURATION_TEXT];
	struct verdict verdict;

	if (!is_overdue_command(judge, number))
		return false;
	duration_text(command_timeout_ns(program), limit);
	judge_expectation(judge, &verdict, EXPECTED_IN_TIME, program->at, record->node, NOBODY);
	verdict.step = record->step_plus_one - 1;
	verdict.programs[0] = number + 1;
	append_program_name(verdict.expected, judge, number);
	say(verdict.expected, " exits within its timeout, %s of virtual time", limit);
	say(verdict.came, "it is still running, so the run ends here");
	append_waits(&verdict, judge, number);
	say(verdict.came, "; ");
	append_last_lines(&verdict, judge, number);
	(void)snprintf(verdict.why, sizeof verdict.why,
		       "'command' waits for the program to end: use 'programs' for one that keeps running; if it "
		       "only needs longer, write 'run: {node: ..., command: ..., timeout: 2h}'");
	judge_tell(judge, &verdict);
	return true;
}

/* ---- unchecked results ---- */

static bool excludes_output(const struct step *step, uint32_t program)
{
	for (uint32_t i = 0; i < step->expect.output_exclude_count; i++)
		if (step->expect.output_excludes[i].program == program)
			return true;
	return false;
}

/* Does a property, or a step from the program's start on, check it? For a boot program, any step counts. */
static bool is_checked(const struct judge *judge, uint32_t program)
{
	const struct scenario *scenario = judge->scenario;

	for (uint32_t i = scenario->programs[program].boots ? 0 : instance_record(judge, program)->step_plus_one - 1;
	     i < scenario->step_count; i++)
		if (expects_output(&scenario->steps[i], program) || excludes_output(&scenario->steps[i], program) ||
		    exit_expected(&scenario->steps[i], program))
			return true;
	return scenario->programs[program].grace_ns || properties_watch_program(scenario, program) ||
	       scenario_is_stepwise(scenario);
}

static bool begin_warning(const struct judge *judge, struct verdict *verdict, enum warning_kind kind,
			  uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);
	const struct step *step = judge_step(judge, record->step_plus_one - 1);

	if (!judge_warning(judge, verdict, kind,
			   step && !is_exec_program(judge, program) ? step->at
								    : judge->scenario->programs[program].at))
		return false;
	verdict->node = record->node;
	append_program_name(verdict->came, judge, program);
	return true;
}

/* "exit: {agent: 0}", or "exit: 0" for a command. */
static void append_exit_key(char text[512], const struct judge *judge, uint32_t program, const char *status)
{
	const char *name = judge->scenario->programs[program].name;

	if (name)
		say(text, "'exit: {%.64s: %s}'", name, status);
	else
		say(text, "'exit: %s'", status);
}

static void advise_exit_key(struct verdict *verdict, const struct judge *judge, uint32_t program, uint32_t status)
{
	char why[512] = "", number[16];

	(void)snprintf(number, sizeof number, "%u", status);
	if (crash_signal_name(status - 128)) {
		say(why, "fix the crash, or expect ");
	} else {
		say(why, "expect ");
		append_exit_key(why, judge, program, "0");
		say(why, " if it must succeed, or ");
	}
	append_exit_key(why, judge, program, number);
	say(why, " if this is intended; 'any' accepts every status");
	(void)fail_with(verdict->why, sizeof verdict->why, "%s", why);
}

static void warn_of_end(const struct judge *judge, uint32_t program, const struct process_end *end)
{
	const bool is_killed = warning_of_status(end->status) == WARNING_PROGRAM_KILLED;
	struct verdict verdict;

	if (!begin_warning(judge, &verdict, warning_of_status(end->status), program))
		return;
	verdict.time_ns = end->time_ns;
	if (!end->is_of_first || crash_signal_name(end->status - 128))
		verdict.programs[0] = program + 1;
	if (!end->is_of_first)
		say(verdict.came, *end->name ? ": its process '%s'" : ": its last process", end->name);
	if (end->status == PROCESS_STATUS_UNKNOWN)
		say(verdict.came, " ended without calling exit(): a signal killed it");
	else
		say(verdict.came, is_killed ? " was killed by signal %u" : " failed with exit status %u",
		    is_killed ? end->status - 128 : end->status);
	if (end->is_of_first) {
		say(verdict.came, ", and no step expects its status");
		advise_exit_key(&verdict, judge, program, end->status);
	} else {
		(void)snprintf(
			verdict.why, sizeof verdict.why,
			"'exit' checks only the first process: add 'tags: [%s]' to the scenario if this is intended",
			warning_id(verdict.warning));
	}
	if (program_of(judge, program)->lines)
		say(verdict.came, "; its last line: \"%s\"", last_line(program_of(judge, program)));
	(void)explain_by_cluster(judge, program, &verdict);
	judge_tell(judge, &verdict);
}

static void warn_of_held_end(const struct judge *judge, uint32_t program)
{
	struct process_end *held = &program_of(judge, program)->held_end;

	if (held->status)
		warn_of_end(judge, program, held);
	held->status = 0;
}

/* A wrapper may pass a failure on, as in `./daemon || exit 1`. The first process then stands for both. */
static void note_failed_process(const struct judge *judge, uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);
	const struct process_end *end = &record->failure;
	struct process_end *held = &program_of(judge, program)->held_end;
	/* With `client_rules`, those report each crash and exit that they can recognize. */
	const bool is_reported =
		end_reason(judge, program, end) == END_WITHOUT_REASON &&
		(!judge->scenario->programs[program].grace_ns || end->status == PROCESS_STATUS_UNKNOWN);

	if (end->is_of_first && (held->status == end->status || !held->is_crash))
		held->status = 0;
	if (!is_reported || (end->is_of_first && is_exec_program(judge, program)))
		return;
	if (held->status != end->status)
		warn_of_held_end(judge, program);
	if (end->is_of_first)
		warn_of_end(judge, program, end);
	else if (!held->status)
		*held = *end;
}

static void warn_of_lost_result(const struct judge *judge, uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);
	struct verdict verdict;

	if (!record->has_lost_power || record->first_status != 128 + SIGKILL || record->signal == SIGKILL ||
	    programs_are_ending(judge) || is_exec_program(judge, program) ||
	    judge->scenario->programs[program].boots || is_checked(judge, program) ||
	    !begin_warning(judge, &verdict, WARNING_PROGRAM_KILLED, program))
		return;
	say(verdict.came, " was killed when its node lost power, and no step expects its output or its status");
	advise_exit_key(&verdict, judge, program, record->first_status);
	judge_tell(judge, &verdict);
}

static void note_first_end(const struct judge *judge, uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);

	if (exec_failure_reason(record->first_status) && !is_exit_expected(judge, program)) {
		if (program_of(judge, program)->held_end.status ==
		    record->first_status) /* the shell has passed it on */
			program_of(judge, program)->held_end.status = 0;
		report_exec_failure(judge, program);
	} else if (record->first_status && record->step_plus_one) {
		note_failed_process(judge, program);
		warn_of_lost_result(judge, program);
	}
}

/* A program that starts at boot is a daemon, and meant to. */
static void warn_still_running(const struct judge *judge, uint32_t program)
{
	char why[512] = "";
	struct verdict verdict;

	if (instance_record(judge, program)->phase != INSTANCE_RUNNING || judge->scenario->programs[program].boots ||
	    is_checked(judge, program) || !begin_warning(judge, &verdict, WARNING_PROGRAM_RUNNING, program))
		return;
	say(verdict.came, " was still running when the last step ended, and was killed: its result is unknown");
	if (is_exec_program(judge, program)) {
		say(why,
		    "use --wait to keep the cluster running until it exits; if it is meant to run to the end, add "
		    "'tags: [program-running]' to the scenario");
	} else {
		say(why, "wait for it with 'within: 10m' and ");
		append_exit_key(why, judge, program, "0");
		say(why, "; if it is meant to run to the end, expect its output or ");
		append_exit_key(why, judge, program, "running");
	}
	warning_report(judge, &verdict, why);
}

static void warn_of_closed_output(const struct judge *judge, uint32_t program)
{
	struct verdict verdict;

	if (!instance_lines_are_lost(judge, program) || !properties_name_program(judge->scenario, program) ||
	    !begin_warning(judge, &verdict, WARNING_CANNOT_FAIL, program))
		return;
	say(verdict.came, " has closed its output and runs on, so the properties that name it see no more lines");
	warning_report(judge, &verdict, CLOSED_OUTPUT_ADVICE);
}

/* ---- entry points ---- */

void programs_step_end(const struct judge *judge, const struct step *step)
{
	const struct scenario *scenario = judge->scenario;
	const bool is_last = judge->check->step + 1 == scenario->step_count && !scenario->is_open;
	bool has_timed_out = false;

	for (uint32_t i = 0; step->verb == VERB_RUN && i < step_programs(step).count; i++)
		check_started(judge, step, step->program + i);
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		warn_of_held_end(judge, i);
		has_timed_out = check_timeout(judge, i) || has_timed_out;
	}
	if (is_last || has_timed_out)
		lifecycle_end_steps(judge);
	for (uint32_t i = 0; i < scenario->program_count && is_last && !has_timed_out && judge->warns; i++) {
		warn_still_running(judge, i);
		warn_of_closed_output(judge, i);
	}
}

bool programs_hold(const struct judge *judge, uint32_t step, struct unmet_item *unmet)
{
	const struct expectation *expect = &judge->scenario->steps[step].expect;

	for (uint32_t i = 0; i < expect->output_count; i++)
		if (match_of(judge, step, i)->count < expect->outputs[i].count)
			return note_unmet(unmet, EXPECT_OUTPUT, i, match_of(judge, step, i)->count);
	for (uint32_t i = 0; i < expect->exit_count; i++)
		if (!exit_holds(judge, &expect->exits[i]))
			return note_unmet(unmet, EXPECT_EXIT, i, 0);
	for (uint32_t i = 0; i < expect->delayed_count; i++)
		if (!instance_record(judge, expect->delayed[i].program)->delays)
			return note_unmet(unmet, EXPECT_DELAYED, i, 0);
	return true;
}

static void note_denial(const struct judge *judge)
{
	const char *text = strstr(judge->seen->text, LOG_DENIED_TEXT);

	for (uint32_t i = 0; text && i < judge->scenario->program_count; i++) {
		struct seen_program *seen = program_of(judge, i);

		if (instance_record(judge, i)->node == judge->seen->node && instance_lives(instance_record(judge, i)))
			(void)snprintf(seen->denied, sizeof seen->denied, "%s", text + strlen(LOG_DENIED_TEXT));
	}
}

/* A program may hide the error and pass, so the run gets a note too. */
static void note_real_only(const struct judge *judge, uint32_t program)
{
	const enum real_only feature = real_only_observed(judge);

	if (!feature || program >= judge->scenario->program_count)
		return;
	program_of(judge, program)->real_only = (uint16_t)feature;
	if (!(programs_of(judge)->noted >> feature & 1))
		judge_note(judge, VERDICT_REMARK, judge->check->step, "", real_only_hint(feature));
	programs_of(judge)->noted |= 1u << feature;
}

bool programs_failed_to_execute(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		if (program_of(judge, i)->cannot_execute)
			return true;
	return false;
}

void programs_begin(const struct judge *judge)
{
	const uint32_t number = judge->check->step;
	const struct step *step = judge_step(judge, number);

	if (!judge->check->programs_at || !step)
		return;
	if (number)
		programs_of(judge)->first_output += step[-1].expect.output_count;
	if (number && (defers_output_to_wait(judge->scenario, number - 1) || is_bare_expect(judge->scenario, number)))
		return;
	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		program_of(judge, i)->lines_before = program_of(judge, i)->lines;
		*program_of(judge, i)->waits = '\0';
	}
}

void programs_before_start(const struct judge *judge)
{
	warn_of_held_end(judge, (uint32_t)judge->seen->context);
	warn_of_closed_output(judge, (uint32_t)judge->seen->context);
}

void programs_observe(const struct judge *judge)
{
	uint32_t program = (uint32_t)judge->seen->context;

	note_real_only(judge, program);
	if (is_about_instance(judge->seen) &&
	    judge->seen->time_ns - program_of(judge, program)->held_end.time_ns > PIPELINE_LAG_NS)
		warn_of_held_end(judge, program);
	if (observed_life_changes(judge) & (LIFE_CRASHES | LIFE_FAILS) &&
	    !instance_record(judge, program)->failure.is_of_first)
		note_failed_process(judge, program);
	switch (judge->seen->kind) {
	case OBSERVE_PROGRAM_STARTED:
		*program_of(judge, program) =
			(struct seen_program){.output_step = program_of(judge, program)->output_step,
					      .was_explained = program_of(judge, program)->was_explained};
		break;
	case OBSERVE_PROGRAM_LINE:
		record_line(judge);
		break;
	case OBSERVE_LOG:
		note_denial(judge);
		if (judge->seen->number == LOG_WAITS && program < judge->scenario->program_count)
			(void)snprintf(program_of(judge, program)->waits, WAITS_BYTES, "%s", judge->seen->text);
		if (is_freeze_or_thaw(judge->seen))
			inert_effect(judge, judge->seen->context == LOG_FROZEN ? EFFECT_PAUSED : EFFECT_RESUMED);
		break;
	case OBSERVE_PROGRAM_ENDED:
		note_first_end(judge, program);
		break;
	default:
		break;
	}
}

void programs_end(const struct judge *judge, const struct expectation *expect)
{
	for (uint32_t i = 0; i < expect->output_count; i++)
		check_output(judge, i, &expect->outputs[i]);
	for (uint32_t i = 0; i < expect->exit_count; i++)
		check_exit(judge, &expect->exits[i]);
	for (uint32_t i = 0; i < expect->delayed_count; i++)
		delayed_check(judge, &expect->delayed[i]);
}
