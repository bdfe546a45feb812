/* What scenarios expect of real programs: their lines and their exit status. */
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/amount.h"
#include "sim/judge/judge.h"
#include "sim/world/observe.h"

#define LINES_KEPT 4u
#define LINE_KEPT 200u

enum seen_phase { NOT_STARTED, RUNS, ENDED };

struct seen_program {
	uint32_t phase;
	uint32_t status;
	uint32_t step; /* 1 + that in which it began last; 0: none */
	uint32_t node;
	uint64_t started_ns;
	uint32_t signal;     /* the last that a step has sent it; 0: none */
	uint32_t lost_power; /* its node did, while it ran */
};

struct seen_line { /* for the words of a failed expectation */
	uint32_t program;
	char text[LINE_KEPT];
};

struct programs {
	uint32_t lines;        /* of all programs since the step began */
	uint32_t first_output; /* of the step under way, among those of all steps */
	uint32_t is_over;      /* the steps are: programs are being ended */
	uint32_t reserved;
	struct seen_line last[LINES_KEPT];
};

/* ---- the block ---- */

static uint32_t outputs_of(const struct scenario *scenario, uint32_t from, uint32_t to)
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
	       (outputs_of(scenario, 0, scenario->step_count) + 1) / 2 * 2 * sizeof(uint32_t);
}

static struct programs *programs_of(const struct judge *judge)
{
	return (struct programs *)(void *)((char *)judge->check + judge->check->programs_at);
}

static struct seen_program *program_of(const struct judge *judge, uint32_t program)
{
	return (struct seen_program *)(void *)(programs_of(judge) + 1) + program;
}

/* How many of an expectation's lines have come, by its place in the step under way or a later one. */
static uint32_t *matched_of(const struct judge *judge, uint32_t step, uint32_t number)
{
	return (uint32_t *)(void *)program_of(judge, judge->scenario->program_count) +
	       programs_of(judge)->first_output + outputs_of(judge->scenario, judge->check->step, step) + number;
}

/* ---- lines ---- */

/* Does a line hold the words? Blanks count as one. */
static bool line_holds(const char *line, const char *words)
{
	for (; *line; line++) {
		const char *at = line, *word = words;

		for (; *word; word++, at++) {
			if (*word == ' ' && (*at == ' ' || *at == '\t')) {
				at += strspn(at, " \t") - 1;
				word += strspn(word, " ") - 1;
			} else if (*word != *at) {
				break;
			}
		}
		if (!*word)
			return true;
	}
	return !*words;
}

/* What came of a step may be expected by the wait behind it. */
static bool is_awaited(const struct judge *judge, uint32_t step)
{
	const struct scenario *scenario = judge->scenario;

	return step + 1 < scenario->step_count && scenario->steps[step].expect.output_count == 0 &&
	       scenario->steps[step + 1].verb == VERB_WAIT;
}

static bool expects_output(const struct step *step, uint32_t program)
{
	for (uint32_t i = 0; i < step->expect.output_count; i++)
		if (step->expect.outputs[i].program == program)
			return true;
	return false;
}

/* Whose `output` counts a line that the program prints now: this step's, else that of one wait or bare `expect` after
 * it. */
static uint32_t step_for_output(const struct judge *judge, uint32_t program)
{
	uint32_t step = judge->check->step;
	bool may_wait = true;

	for (; !expects_output(&judge->scenario->steps[step], program); step++) {
		if (may_wait && is_awaited(judge, step))
			may_wait = false;
		else if (!is_bare_expect(judge->scenario, step + 1))
			break;
	}
	return step;
}

static void line_came(const struct judge *judge)
{
	struct programs *programs = programs_of(judge);
	struct seen_line *kept = &programs->last[programs->lines++ % LINES_KEPT];
	uint32_t program = (uint32_t)judge->seen->context;
	const bool in_step = judge->check->in_step && judge_step(judge, judge->check->step);
	const uint32_t number = in_step ? step_for_output(judge, program) : NOBODY;
	const struct step *step = judge_step(judge, number);

	memset(kept, 0, sizeof *kept);
	kept->program = program;
	memcpy(kept->text, judge->seen->text, strnlen(judge->seen->text, LINE_KEPT - 1));
	for (uint32_t i = 0; step && i < step->expect.output_count; i++) {
		const struct output_pattern *output = &step->expect.outputs[i];
		uint32_t *matched = matched_of(judge, number, i);

		if (output->program == program && *matched < output->count &&
		    line_holds(judge->seen->text, output->lines[*matched]))
			++*matched;
	}
}

static const char *name_of(const struct judge *judge, uint32_t program)
{
	const char *name = judge->scenario->programs[program].name;

	return name ? name : "the command";
}

/* NOBODY: it is not known yet, or the server of quorum devices. */
static uint32_t node_of(const struct judge *judge, uint32_t program)
{
	const struct scenario_program *named = &judge->scenario->programs[program];

	return named->located || named->node == SERVER_INDEX ? NOBODY : named->node;
}

static void say_lines(char text[512], const struct judge *judge, uint32_t program)
{
	const struct programs *programs = programs_of(judge);
	uint32_t first = programs->lines > LINES_KEPT ? programs->lines - LINES_KEPT : 0, said = 0;

	for (uint32_t i = first; i < programs->lines; i++) {
		const struct seen_line *line = &programs->last[i % LINES_KEPT];

		if (line->program != program)
			continue;
		say(text, "%s\"%s\"", said ? ", " : "its last lines: ", line->text);
		said++;
	}
	if (!said)
		say(text, program_of(judge, program)->phase == NOT_STARTED ? "it was not started" : "no line");
}

static void output_end(const struct judge *judge, uint32_t number, const struct output_pattern *output)
{
	uint32_t matched = *matched_of(judge, judge->check->step, number);
	struct verdict verdict;

	if (matched == output->count)
		return;
	judge_expectation(judge, &verdict, output->at, node_of(judge, output->program), NOBODY);
	say(verdict.expected, "%s prints a line with \"%s\"", name_of(judge, output->program),
	    output->lines[matched]);
	if (matched)
		say(verdict.expected, " after one with \"%s\"", output->lines[matched - 1]);
	say_lines(verdict.came, judge, output->program);
	judge_tell(judge, &verdict);
}

static bool exit_holds(const struct judge *judge, const struct exit_pattern *pattern)
{
	const struct seen_program *program = program_of(judge, pattern->program);

	if (pattern->status == STATUS_RUNNING)
		return program->phase == RUNS;
	return program->phase == ENDED && (pattern->status == STATUS_ANY || program->status == pattern->status);
}

static void exit_end(const struct judge *judge, const struct exit_pattern *pattern)
{
	const struct seen_program *program = program_of(judge, pattern->program);
	struct verdict verdict;

	if (exit_holds(judge, pattern))
		return;
	judge_expectation(judge, &verdict, pattern->at, node_of(judge, pattern->program), NOBODY);
	say(verdict.expected, "%s %s", name_of(judge, pattern->program),
	    pattern->status == STATUS_RUNNING ? "is still running" : "ends");
	if (pattern->status < STATUS_ANY)
		say(verdict.expected, " with exit status %u", pattern->status);
	if (program->phase == ENDED)
		say(verdict.came, "exit status %u", program->status);
	else
		say(verdict.came, program->phase == RUNS ? "it still runs" : "it was not started");
	if (program->phase == ENDED) {
		say(verdict.came, "; ");
		say_lines(verdict.came, judge, pattern->program);
	}
	judge_tell(judge, &verdict);
}

/* ---- programs that did not run at all ---- */

/* With what shells, and votesim, say that a program did not run; NULL: it is another status. */
static const char *say_not_run(uint32_t status)
{
	return status == 127 ? "a program was not found" : status == 126 ? "a program may not be run" : NULL;
}

/* That which a step expects of a program's exit; NULL: none. */
static const struct exit_pattern *exit_expected(const struct step *step, uint32_t program)
{
	for (uint32_t i = 0; i < step->expect.exit_count; i++)
		if (step->expect.exits[i].program == program)
			return &step->expect.exits[i];
	return NULL;
}

/* Is it the program of `votesim exec`, whose status becomes votesim's? */
static bool is_of_exec(const struct judge *judge, uint32_t program)
{
	return judge->scenario->programs[program].trigger != PROGRAM_BY_STEP;
}

/* Does this step or a later one say how it ends? The wait of `exec --wait` does not. */
static bool is_end_expected(const struct judge *judge, uint32_t program)
{
	for (uint32_t i = judge->check->step; i < judge->scenario->step_count && !is_of_exec(judge, program); i++)
		if (exit_expected(&judge->scenario->steps[i], program))
			return true;
	return false;
}

static void ended_unrun(const struct judge *judge, uint32_t program)
{
	uint32_t status = program_of(judge, program)->status;
	struct verdict verdict;

	judge_expectation(judge, &verdict, judge->scenario->programs[program].at, judge->seen->node, NOBODY);
	say(verdict.expected, "%s does not end with %u, which means that %s", name_of(judge, program), status,
	    say_not_run(status));
	say(verdict.came, "exit status %u; ", status);
	say_lines(verdict.came, judge, program);
	judge_tell(judge, &verdict);
}

/* A program that a step was to start: nothing runs where there is no power. */
static void check_started(const struct judge *judge, const struct step *step)
{
	const struct seen_program *program = program_of(judge, step->program);
	const struct scenario_program *named = &judge->scenario->programs[step->program];
	struct verdict verdict;

	if (!judge->view->has_programs(judge->view->world) || program->phase == RUNS ||
	    program->step == 1 + judge->check->step)
		return;
	judge_expectation(judge, &verdict, step->at, node_of(judge, step->program), NOBODY);
	say(verdict.expected, "%s starts", name_of(judge, step->program));
	if (named->located)
		say(verdict.came, "no node has %s", named->located->resource);
	else if (named->node == SERVER_INDEX)
		say(verdict.came, "the server has no power");
	else
		say(verdict.came, "node " NODE_ID " has no power", judge->scenario->nodes[named->node].nodeid);
	judge_tell(judge, &verdict);
}

/* One that was to start as soon as its node is ready. */
void programs_run_end(const struct judge *judge)
{
	if (!judge->check->programs_at || !judge->view->has_programs(judge->view->world))
		return;
	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		const struct scenario_program *program = &judge->scenario->programs[i];
		struct verdict verdict;
		uint32_t nodeid;

		if (program->trigger != PROGRAM_WITH_NODE || program_of(judge, i)->phase != NOT_STARTED)
			continue;
		nodeid = judge->scenario->nodes[program->node].nodeid;
		judge_expectation(judge, &verdict, program->at, program->node, NOBODY);
		say(verdict.expected, "%s starts when node " NODE_ID " is ready", name_of(judge, i), nodeid);
		if (judge_node(judge, program->node)->boot)
			say(verdict.came, "corosync never ran on node " NODE_ID ", so the program did not start",
			    nodeid);
		else
			say(verdict.came, "no step starts node " NODE_ID ", so the program did not start", nodeid);
		judge_tell(judge, &verdict);
	}
}

/* ---- commands that do not end ---- */

#define COMMAND_SHOWN 120

/* A command by its text, any other by its name. */
static void say_program(char text[512], const struct judge *judge, uint32_t number)
{
	const struct scenario_program *program = &judge->scenario->programs[number];
	const char *const *words = program->arguments;
	char line[512] = "";

	if (program->name) {
		say(text, "%s", program->name);
		return;
	}
	if (strcmp(words[0], "/bin/sh") == 0 && words[1] && strcmp(words[1], "-c") == 0 && words[2])
		words += 2;
	for (; *words; words++)
		say(line, "%s%s", *line ? " " : "", *words);
	for (char *at = line; *at; at++)
		if ((unsigned char)*at < ' ')
			*at = ' ';
	say(text, "the command '%.*s%s'", COMMAND_SHOWN, line, strlen(line) > COMMAND_SHOWN ? "..." : "");
}

/* True: it has run out of time, and the world ends the run. */
static bool check_timeout(const struct judge *judge, uint32_t number)
{
	const struct scenario_program *program = &judge->scenario->programs[number];
	const struct seen_program *seen = program_of(judge, number);
	char limit[DURATION_TEXT];
	struct verdict verdict;

	if (program->name || seen->phase != RUNS ||
	    judge->seen->time_ns < seen->started_ns + command_timeout_ns(program))
		return false;
	duration_text(command_timeout_ns(program), limit);
	judge_expectation(judge, &verdict, program->at, seen->node, NOBODY);
	verdict.step = seen->step - 1;
	say_program(verdict.expected, judge, number);
	say(verdict.expected, " ends within its timeout, %s of virtual time", limit);
	say(verdict.came, "it is still running, so the run ends here; ");
	say_lines(verdict.came, judge, number);
	(void)snprintf(
		verdict.why, sizeof verdict.why,
		"if it needs longer, give it a timeout, as in 'run: {node: ..., command: ..., timeout: 2h}'; if "
		"it is meant to keep running, name it under 'programs'");
	judge_tell(judge, &verdict);
	return true;
}

/* ---- results that nobody looks at ---- */

/* Has a step expected anything of it since it started, or will one? */
static bool is_checked(const struct judge *judge, uint32_t program)
{
	const struct scenario *scenario = judge->scenario;

	for (uint32_t i = program_of(judge, program)->step - 1; i < scenario->step_count; i++)
		if (expects_output(&scenario->steps[i], program) || exit_expected(&scenario->steps[i], program))
			return true;
	return false;
}

/* The same as is_end_expected(), but only until a step starts it again. */
static bool is_status_checked(const struct judge *judge, uint32_t program)
{
	for (uint32_t i = judge->check->step; i < judge->scenario->step_count; i++) {
		const struct step *step = &judge->scenario->steps[i];

		if (i > judge->check->step && step->verb == VERB_RUN && step->program == program)
			return false;
		if (exit_expected(step, program))
			return true;
	}
	return false;
}

static bool begin_warning(const struct judge *judge, struct verdict *verdict, enum warning_kind kind,
			  uint32_t program)
{
	const struct seen_program *seen = program_of(judge, program);
	const struct step *step = judge_step(judge, seen->step - 1);

	if (!judge_warning(judge, verdict, kind,
			   step && !is_of_exec(judge, program) ? step->at : judge->scenario->programs[program].at))
		return false;
	verdict->node = seen->node;
	say_program(verdict->came, judge, program);
	return true;
}

/* "exit: {agent: 0}", or "exit: 0" for a command. */
static void say_exit_key(char text[512], const struct judge *judge, uint32_t program, const char *status)
{
	const char *name = judge->scenario->programs[program].name;

	if (name)
		say(text, "'exit: {%.64s: %s}'", name, status);
	else
		say(text, "'exit: %s'", status);
}

static void warn_of_end(const struct judge *judge, uint32_t program)
{
	const struct seen_program *seen = program_of(judge, program);
	const bool is_killed = seen->status > 128 && seen->status < 128 + NSIG;
	char why[512] = "", status[16];
	struct verdict verdict;

	if (!seen->status || !seen->step || programs_of(judge)->is_over || is_of_exec(judge, program) ||
	    is_status_checked(judge, program))
		return;
	if (is_killed && (seen->status == 128 + seen->signal || (seen->lost_power && is_checked(judge, program))))
		return;
	if (!begin_warning(judge, &verdict, is_killed ? WARNING_PROGRAM_KILLED : WARNING_PROGRAM_FAILED, program))
		return;
	if (is_killed && seen->lost_power)
		say(verdict.came,
		    " was killed when its node lost power, and no step expects its output or its status");
	else if (is_killed)
		say(verdict.came, " was killed by signal %u, and no step expects its status", seen->status - 128);
	else
		say(verdict.came, " failed with exit status %u, and no step expects its status", seen->status);
	(void)snprintf(status, sizeof status, "%u", seen->status);
	say(why, "expect ");
	say_exit_key(why, judge, program, "0");
	say(why, " if it must succeed, or ");
	say_exit_key(why, judge, program, status);
	say(why, " if this is meant; 'any' accepts every status");
	warning_tell(judge, &verdict, why);
}

static void warn_of_running(const struct judge *judge, uint32_t program)
{
	char why[512] = "";
	struct verdict verdict;

	if (program_of(judge, program)->phase != RUNS || is_checked(judge, program) ||
	    !begin_warning(judge, &verdict, WARNING_PROGRAM_RUNNING, program))
		return;
	say(verdict.came, " was still running when the last step ended, and was killed: its result is unknown");
	if (is_of_exec(judge, program)) {
		say(why,
		    "use --wait to keep the cluster running until it exits; if it is meant to run to the end, add "
		    "'tags: [program-running]' to the scenario");
	} else {
		say(why, "wait for it with 'within: 10m' and ");
		say_exit_key(why, judge, program, "0");
		say(why, "; if it is meant to run to the end, expect its output or ");
		say_exit_key(why, judge, program, "running");
	}
	warning_tell(judge, &verdict, why);
}

/* ---- what the judge is told ---- */

void programs_step_end(const struct judge *judge, const struct step *step)
{
	const struct scenario *scenario = judge->scenario;
	const bool is_last = judge->check->step + 1 == scenario->step_count;
	bool has_timed_out = false;

	if (step->verb == VERB_RUN)
		check_started(judge, step);
	for (uint32_t i = 0; i < scenario->program_count; i++)
		has_timed_out = check_timeout(judge, i) || has_timed_out;
	programs_of(judge)->is_over = is_last || has_timed_out;
	for (uint32_t i = 0; i < scenario->program_count && is_last && !has_timed_out && judge->warns; i++)
		warn_of_running(judge, i);
}

bool programs_hold(const struct judge *judge, uint32_t step)
{
	const struct expectation *expect = &judge->scenario->steps[step].expect;

	for (uint32_t i = 0; i < expect->output_count; i++)
		if (*matched_of(judge, step, i) < expect->outputs[i].count)
			return false;
	for (uint32_t i = 0; i < expect->exit_count; i++)
		if (!exit_holds(judge, &expect->exits[i]))
			return false;
	return true;
}

/* node: NOBODY for the server of quorum devices. */
static void lose_power(const struct judge *judge, uint32_t node)
{
	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		if (program_of(judge, i)->phase == RUNS && program_of(judge, i)->node == node)
			program_of(judge, i)->lost_power = 1;
}

void programs_begin(const struct judge *judge)
{
	const uint32_t number = judge->check->step;
	const struct step *step = judge_step(judge, number);

	if (!judge->check->programs_at || !step)
		return;
	if (step->verb == VERB_SIGNAL)
		program_of(judge, step->program)->signal = (uint32_t)step->signal;
	if (step->verb == VERB_CRASH && step->server)
		lose_power(judge, NOBODY);
	if (number)
		programs_of(judge)->first_output += step[-1].expect.output_count;
	if (number && (is_awaited(judge, number - 1) || is_bare_expect(judge->scenario, number)))
		return;
	programs_of(judge)->lines = 0;
	memset(programs_of(judge)->last, 0, sizeof programs_of(judge)->last);
}

void programs_observe(const struct judge *judge)
{
	const struct check *check = judge->check;
	uint32_t program = (uint32_t)judge->seen->context;

	if (!check->programs_at)
		return;
	switch (judge->seen->kind) {
	case OBSERVE_PROGRAM_STARTED:
		*program_of(judge, program) = (struct seen_program){.phase = RUNS,
								    .step = 1 + check->step,
								    .node = judge->seen->node,
								    .started_ns = judge->seen->time_ns};
		break;
	case OBSERVE_PROGRAM_LINE:
		line_came(judge);
		break;
	case OBSERVE_POWER_LOST:
		lose_power(judge, judge->seen->node);
		break;
	case OBSERVE_PROGRAM_ENDED:
		program_of(judge, program)->phase = ENDED;
		program_of(judge, program)->status = (uint32_t)judge->seen->number;
		if (say_not_run((uint32_t)judge->seen->number) && !is_end_expected(judge, program))
			ended_unrun(judge, program);
		else if (judge->warns)
			warn_of_end(judge, program);
		break;
	default:
		break;
	}
}

void programs_end(const struct judge *judge, const struct expectation *expect)
{
	for (uint32_t i = 0; i < expect->output_count; i++)
		output_end(judge, i, &expect->outputs[i]);
	for (uint32_t i = 0; i < expect->exit_count; i++)
		exit_end(judge, &expect->exits[i]);
}
