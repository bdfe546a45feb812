/*
 * votesim explain: is there an interleaving that gives exactly this recording?
 */
#include <stdio.h>

#include "sim/command/commands.h"
#include "sim/command/interrupt.h"
#include "sim/command/options.h"
#include "sim/command/findings/search_messages.h"
#include "sim/replay/explain/explained_run.h"
#include "sim/base/host_clock.h"
#include "sim/base/amount.h"
#include "sim/base/printable.h"
#include "sim/stage/collect.h"
#include "sim/report/words/observations.h"
#include "sim/report/words/verdicts.h"

#define STATES 500000u
#define MEMORY_MIB 1024u

static void put_choice(const struct scenario *scenario, const struct explained_choice *choice)
{
	printf("  at %llu.%06llu s, ", (unsigned long long)(choice->time_ns / 1000000000u),
	       (unsigned long long)(choice->time_ns % 1000000000u / 1000u));
	wording_place(scenario, choice->step, stdout);
	fputs(": ", stdout);
	switch ((enum choice_kind)choice->what) {
	case CHOOSE_ORDER:
		printf("the token passed %u of %u senders\n", choice->picked, choice->n);
		break;
	case CHOOSE_MOVE:
		printf("some nodes formed their own ring first (choice %u of %u)\n", choice->picked, choice->n - 1);
		break;
	case CHOOSE_MOVER:
		puts("... without one of them");
		break;
	case CHOOSE_JOIN:
		puts("the starting node joined the others without forming its own ring first");
		break;
	case CHOOSE_RECOVER:
		printf("the last %u ordered messages of the old ring were lost\n", choice->picked);
		break;
	case CHOOSE_EXIT:
		puts("the client read the last messages of its stopping daemon");
		break;
	case CHOOSE_CONTACT:
		puts(choice->picked == 3 ? "the rings were slow to discover each other"
					 : "the rings discovered each other during a sync");
		break;
	case CHOOSE_STOP:
		puts("the daemon was slow to stop");
		break;
	case CHOOSE_RELEASE:
		puts(choice->picked == 1 ? "a sync that waited for a quorum device resumed immediately"
					 : "a sync that waited for a quorum device resumed one token rotation later");
		break;
	case CHOOSE_TURN:
		puts("a node ran its part of the sync one token rotation later");
		break;
	default:
		printf("%s (choice %u of %u)\n", choice_description(choice->what), choice->picked, choice->n - 1);
	}
}

/* A line of the recording; path: NULL, there is none. */
static void tell_expected(const char *path, uint32_t line, const char *of, const char *client)
{
	fputs("  expected  ", stdout);
	if (path) {
		put_printable(stdout, path);
		printf(":%u", line);
	}
	print_escaped_line(stdout, "%s%s", of, client);
}

/* The shortest stretch that no interleaving gives: how far any came, what was recorded there, what came instead. */
static void tell_where(const struct scenario *scenario, const struct recording *recording, const char *path,
		       const struct explanation *explanation)
{
	uint32_t failed = explanation->failed_stream;
	const struct recorded_stream *stream = &recording->streams[failed];
	const char *client = failed == UINT32_MAX ? NULL : scenario->clients[failed / 2].name;

	fputs("  no run got beyond ", stdout);
	wording_place(scenario, explanation->failed_step, stdout);
	putchar('\n');
	if (!client) {
		for (uint32_t i = 0; i < 2 * scenario->client_count; i++)
			if (explanation->positions[i] < recording->streams[i].count)
				tell_expected(path, recording->streams[i].lines[explanation->positions[i]].line,
					      ", which never arrived, of client ", scenario->clients[i / 2].name);
		return;
	}
	if (explanation->positions[failed] < stream->count)
		tell_expected(path, stream->lines[explanation->positions[failed]].line, ", of client ", client);
	else
		tell_expected(NULL, 0, failed % 2 ? "no more replies of client " : "no more callbacks of client ",
			      client);
	printf("  got       %s\n", explanation->came ? explanation->came : "nothing until the end of the step");
}

static void tell_limit(const struct explanation *explanation, const struct explain_limits *limits)
{
	if (explanation->gave_up && atomic_load(limits->stop))
		puts("  the search was interrupted");
	else if (explanation->full)
		printf("  --memory %llu is too small for more states\n", (unsigned long long)(limits->bytes >> 20));
	else if (explanation->gave_up && explanation->states > limits->states)
		printf("  the limit of --states %llu was reached\n", (unsigned long long)limits->states);
}

static int tell_explanation(const struct scenario *scenario, const struct recording *recording, const char *path,
			    const struct explain_limits *limits, const struct explanation *explanation)
{
	if (explanation->found) {
		printf("explained: %u lines, %llu runs, %llu states\n", recording->line_count,
		       (unsigned long long)explanation->runs, (unsigned long long)explanation->states);
		if (!explanation->token_order)
			puts("  by the default order of events");
		else
			puts("  by messages that circulate each ring, starting at its third-to-last member");
		for (uint32_t i = 0; i < explanation->choice_count; i++)
			put_choice(scenario, &explanation->choices[i]);
		return EXIT_HELD;
	}
	printf("%s after %llu runs, %llu states; the best run matched %u of %u lines\n",
	       explanation->gave_up ? "gave up" : "no order of events produces this recording",
	       (unsigned long long)explanation->runs, (unsigned long long)explanation->states, explanation->matched,
	       recording->line_count);
	tell_limit(explanation, limits);
	tell_where(scenario, recording, path, explanation);
	return EXIT_FAILED;
}

static int check_explained(const struct scenario *scenario, const struct recording *recording,
			   const struct explanation *explanation)
{
	struct run_result result;
	struct verdicts verdicts;
	int status;

	explained_run_check(scenario, recording, explanation, interrupt_stops(), &result);
	status = status_of_run(&result);
	if (status != EXIT_HELD) {
		fflush(stdout);
		fputs("votesim: the scenario fails in this order of events:\n", stderr);
		verdicts_init(&verdicts, true);
		verdicts.again = "the same command";
		verdicts_add(&verdicts, &result);
	}
	run_result_free(&result);
	return status;
}

static int explain_one(const struct scenario *scenario, const char *path, const struct explain_limits *limits)
{
	struct explain_limits left = *limits;
	struct explanation explanation;
	struct recording recording;
	char message[1024];
	uint64_t began_ms = host_clock_ms(CLOCK_MONOTONIC), took_ms;
	int status;

	if (scenario_has_programs(scenario))
		return search_error(scenario, "explain starts no programs: remove them, or use votesim replay");
	if (recording_read(path, scenario, limits->bytes / 4, &recording, message, sizeof message) != 0)
		return input_error("%s", message);
	left.bytes -= recording.bytes < left.bytes ? recording.bytes : left.bytes;
	left.stop = interrupt_stops();
	explain(scenario, &recording, &left, &explanation);
	took_ms = host_clock_ms(CLOCK_MONOTONIC) - began_ms;
	left.bytes = limits->bytes; /* as it was given */
	status = tell_explanation(scenario, &recording, path, &left, &explanation);
	if (explanation.found)
		status = check_explained(scenario, &recording, &explanation);
	/* not beside the result, which is the same every time */
	fprintf(stderr, "searched for %llu.%03llu s\n", (unsigned long long)(took_ms / 1000u),
		(unsigned long long)(took_ms % 1000u));
	explanation_free(&explanation);
	recording_free(&recording);
	return status;
}

struct explain_command {
	const char *recording;
	struct explain_limits limits;
};

static int take_explain_option(void *ctx, const struct option_given *given)
{
	struct explain_command *command = ctx;

	switch (given->option) {
	case OPTION_EXPLAINED:
		command->recording = given->text;
		return 0;
	case OPTION_EXPLAIN_STATES:
		command->limits.states = given->number;
		return 0;
	case OPTION_EXPLAIN_MEMORY:
		command->limits.bytes = given->number << 20;
		return 0;
	default:
		option_without_code(given);
	}
}

int command_explain(int argc, char **argv)
{
	struct explain_command command = {.limits = {.states = STATES, .bytes = (uint64_t)MEMORY_MIB << 20}};
	struct collection collection;
	int status = take_options(COMMAND_EXPLAIN, argc, argv, take_explain_option, &command);

	if (status)
		return status;
	if (!command.recording || optind + 1 != argc)
		return usage_error("usage: votesim explain SCENARIO --recording FILE [--states N] [--memory MIB]");
	collect(&collection, argv + optind, 1, NULL);
	if (collection.mistakes)
		status = EXIT_USAGE;
	else if (collection.run_count != 1)
		status = usage_error("explain requires one scenario, but %s contains %u", argv[optind],
				     collection.run_count);
	else
		status = explain_one(collection.runs[0], command.recording, &command.limits);
	collection_free(&collection);
	return status;
}
