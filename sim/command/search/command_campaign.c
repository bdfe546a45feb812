/*
 * votesim campaign: overnight fuzzing, on many machines. This parses the command line and starts the Python programs of
 * sim/search/campaign, which distribute ranges of runs to votesim swarm.
 */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/program_lookup.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/command/search/campaign_inputs.h"
#include "sim/command/search/campaign_secrets.h"
#include "sim/command/commands.h"
#include "sim/command/options.h"
#include "sim/stage/core_choice.h"

#define NS_PER_SECOND 1000000000u

struct words { /* a command line; it owns its strings */
	char **list;
	uint32_t count;
};

struct campaign {
	struct words own, swarm; /* the arguments for campaign.py, and those that it passes on to votesim swarm */
	bool has_limit;
};

static void add_word(struct words *words, char *word)
{
	words->list = reallocate(words->list, words->count + 2, sizeof *words->list);
	words->list[words->count++] = word;
	words->list[words->count] = NULL;
}

static void free_words(struct words *words)
{
	for (uint32_t i = 0; i < words->count; i++)
		free(words->list[i]);
	free(words->list);
}

static void add_option(struct words *words, const char *name, const char *value)
{
	add_word(words, text_format(value ? "--%s=%s" : "--%s", name, value));
}

static void add_number_option(struct words *words, const char *name, uint64_t number)
{
	char text[24];

	(void)snprintf(text, sizeof text, "%llu", (unsigned long long)number);
	add_option(words, name, text);
}

/* An empty value usually comes from an unset shell variable. */
static int parse_text_option(struct campaign *campaign, const struct option_given *given, const char *wanted)
{
	if (!*given->text)
		return bad_value(given, wanted);
	add_option(&campaign->own, option_table[given->option].name, given->text);
	return 0;
}

/* swarm reports any other problem with the file. */
static int check_rereadable(const char *path)
{
	struct stat status;

	if (!*path)
		return usage_error("campaign: the file name is empty");
	if (strcmp(path, "-") == 0)
		return usage_error("campaign reads its file more than once: name a file instead of standard input");
	if (stat(path, &status) == 0 && !S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode))
		return usage_error("campaign reads its file more than once: save %s to a regular file", path);
	return 0;
}

static int parse_time_limit(struct campaign *campaign, const struct option_given *given)
{
	const char *unit;
	uint64_t ns;

	if (amount_duration(given->text, &ns, &unit) != AMOUNT_OK || ns < NS_PER_SECOND)
		return bad_value(given, "a time of a second or more, such as 8h, 30m or 90s");
	add_number_option(&campaign->own, "for", ns / NS_PER_SECOND);
	campaign->has_limit = true;
	return 0;
}

static int parse_campaign_option(void *ctx, const struct option_given *given)
{
	struct campaign *campaign = ctx;

	switch (given->option) {
	case OPTION_CAMPAIGN_FOR:
		return parse_time_limit(campaign, given);
	case OPTION_CAMPAIGN_RUNS:
		campaign->has_limit = true;
		add_number_option(&campaign->own, "runs", given->number);
		return 0;
	case OPTION_CAMPAIGN_JOBS:
		add_number_option(&campaign->own, "jobs", given->number);
		return 0;
	case OPTION_SCHEDULER:
		return parse_text_option(campaign, given, "an address, such as tls://HOST:8786");
	case OPTION_CODE_COVERAGE:
		return strcmp(given->text, "-") == 0 ? bad_value(given, "a directory")
						     : parse_text_option(campaign, given, "a directory");
	case OPTION_COVERAGE_EXCLUDE:
		return parse_text_option(campaign, given, "a pattern");
	case OPTION_CAMPAIGN_FOLDER:
		return parse_text_option(campaign, given, "a directory");
	case OPTION_AROUND_CIB:
		return parse_text_option(campaign, given, "a file") ? EXIT_USAGE : check_rereadable(given->text);
	default:
		add_option(&campaign->swarm, option_table[given->option].name, given->text);
		return 0;
	}
}

/* In the source tree, or installed. */
static bool find_script(char path[PATH_MAX])
{
	static const char *const places[] = {"sim/search/campaign/campaign.py",
					     "../../sim/search/campaign/campaign.py",
					     "../libexec/votesim/campaign/campaign.py", NULL};

	return find_beside_executable(places, path);
}

static int start(const struct campaign *campaign)
{
	struct words words = {NULL, 0};
	char self[PATH_MAX], path[PATH_MAX];
	int error;

	if (!own_executable(self) || !find_script(path))
		return usage_error(
			"the Python scripts of votesim campaign are missing: install them with make install");
	add_word(&words, text_copy("python3"));
	add_word(&words, text_copy("-B")); /* do not write bytecode next to the scripts */
	add_word(&words, text_copy(path));
	add_option(&words, "program", self);
	add_option(&words, "called", program_called);
	for (uint32_t i = 0; i < campaign->own.count; i++)
		add_word(&words, text_copy(campaign->own.list[i]));
	add_word(&words, text_copy("--"));
	for (uint32_t i = 0; i < campaign->swarm.count; i++)
		add_word(&words, text_copy(campaign->swarm.list[i]));
	execvp(words.list[0], words.list);
	error = errno;
	free_words(&words);
	return usage_error("campaign needs Python 3, but python3 cannot be started: %s", strerror(error));
}

static int check_and_start(struct campaign *campaign, int argc, char **argv)
{
	int status = take_options(COMMAND_CAMPAIGN, argc, argv, parse_campaign_option, campaign);

	for (int i = optind; i < argc && !status; i++)
		status = check_rereadable(argv[i]);
	if (status)
		return status;
	if (!campaign->has_limit)
		return usage_error("campaign requires a limit: --runs N, or a time such as --for 8h");
	if (core_default())
		add_option(&campaign->swarm, "real-core", core_default_argument());
	for (int i = optind; i < argc; i++)
		add_option(&campaign->own, "input", argv[i]);
	return start(campaign);
}

int command_campaign(int argc, char **argv)
{
	struct campaign campaign = {.has_limit = false};
	int status;

	if (argc > 1 && strcmp(argv[1], CAMPAIGN_DESCRIBE) == 0)
		return campaign_describe_inputs(argc - 2, argv + 2);
	if (argc > 1 && strcmp(argv[1], CAMPAIGN_REMOVE_SECRETS) == 0)
		return campaign_remove_secrets(argc - 2, argv + 2);
	status = check_and_start(&campaign, argc, argv);
	free_words(&campaign.own);
	free_words(&campaign.swarm);
	return status;
}
