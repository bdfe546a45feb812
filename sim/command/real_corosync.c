#include "sim/command/real_corosync.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/command/commands.h"
#include "sim/base/ensure.h"
#include "sim/machine/node/program_lookup.h"
#include "sim/conf/conf.h"
#include "sim/base/printable.h"
#include "sim/base/yaml_text.h"
#include "sim/world/real/client_protocol.h"

/* Two at most are named on a command line. */
static char programs[2][PATH_MAX];
static uint32_t program_count;

static const char *absolute_path(const char *path)
{
	char *room = programs[program_count % 2];

	if (access(path, X_OK) != 0 || !realpath(path, room))
		return NULL;
	program_count++;
	return room;
}

/* An unpacked package, a folder of an installation, or corosync's own source tree once it is built. */
static const char *in_folder(const char *folder)
{
	static const char *const places[] = {"usr/sbin", "usr/local/sbin", "sbin", "exec", "."};
	const char *found = NULL;

	for (size_t i = 0; i < sizeof places / sizeof *places && !found; i++) {
		char *path;

		if (asprintf(&path, "%s/%s/corosync", folder, places[i]) < 0)
			memory_out();
		found = absolute_path(path);
		free(path);
	}
	return found;
}

static bool is_folder(const char *path)
{
	struct stat about;

	return stat(path, &about) == 0 && S_ISDIR(about.st_mode);
}

const char *real_corosync_find(const char *given)
{
	char path[PATH_MAX];
	const char *found;

	if (!given && program_lookup("corosync", X_OK, path))
		return "corosync";
	if (!given) {
		fputs("votesim: --real: corosync is not installed: install it, or name a build with --real=PROGRAM\n",
		      stderr);
		return NULL;
	}
	found = is_folder(given) ? in_folder(given) : absolute_path(given);
	if (found)
		return found;
	fputs("votesim: ", stderr);
	put_printable(stderr, given);
	fputs(is_folder(given) ? ": there is no corosync in this folder: name the program itself\n"
			       : ": this is no program that can be run\n",
	      stderr);
	return NULL;
}

/* ---- what no daemon can be made to do ---- */

static const struct step *first_step(const struct scenario *scenario, bool (*is_such)(const struct step *step))
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (is_such(&scenario->steps[i]))
			return &scenario->steps[i];
	return NULL;
}

static bool injects(const struct step *step)
{
	return step->verb == VERB_INJECT;
}

static bool breaks_transport(const struct step *step)
{
	return step->verb == VERB_FAULT;
}

static bool is_refused(const struct step *step)
{
	return step->verb == VERB_RELOAD && step->refused != RELOAD_TAKEN;
}

static bool links_libquorum(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->client_count; i++)
		if (client_links_libquorum(scenario, i))
			return true;
	return false;
}

/* NULL: it can be played. */
static const char *real_obstacle(const struct scenario *scenario, struct position *at)
{
	static const struct {
		bool (*is_such)(const struct step *step);
		const char *words;
	} steps[] = {
		{injects, "a message that no daemon sends: leave this step out, or run without --real"},
		{breaks_transport, "a fault inside the client library's connection: end or pause its corosync "
				   "instead, by kill or pause"},
		{is_refused, "a file that corosync refuses to reload: leave this step out, or run without --real"},
	};

	char path[PATH_MAX];

	*at = scenario->at;
	if (scenario->node_count > REAL_NODES_MAX)
		return "more than 64 daemons are too many for a machine: give it fewer nodes, or run without --real";
	if (scenario->quirks_off)
		return "quirks are off, and every daemon has them all: leave out quirks and profile, or run without "
		       "--real";
	if (scenario_is_served(scenario) &&
	    !(program_lookup("corosync-qdevice", X_OK, path) && program_lookup("corosync-qnetd", X_OK, path)))
		return "its quorum devices need the packages corosync-qdevice and corosync-qnetd";
	if (links_libquorum(scenario))
		return "clients of libquorum are simulated: start a program of yours that links it, by votesim exec "
		       "--real";
	if (scenario->conf && !scenario->conf->has_quorum && !scenario->refusal)
		return "with its corosync.conf corosync runs without votequorum, which needs quorum.provider";
	if (!scenario->nodelist_count)
		return "corosync 3 does not start without a nodelist";
	for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
		const struct step *step = first_step(scenario, steps[i].is_such);

		if (!step)
			continue;
		*at = step->at;
		return steps[i].words;
	}
	return NULL;
}

static bool is_named(const struct scenario *scenario, char *const *paths, int path_count)
{
	for (int i = 0; i < path_count; i++)
		if (strcmp(scenario->path, paths[i]) == 0)
			return true;
	return false;
}

static void tell_obstacle(const struct scenario *scenario, struct position at, const char *words)
{
	put_printable(stderr, scenario->path);
	fprintf(stderr, ":%u:%u: not with --real: %s\n", at.line, at.column, words);
}

/* Each run of a matrix has the same. */
static bool is_told(const struct scenario *const *refused, uint32_t count, const struct scenario *scenario)
{
	return count && strcmp(refused[count - 1]->path, scenario->path) == 0 &&
	       refused[count - 1]->at.line == scenario->at.line;
}

static bool has_run_of(const struct collection *collection, const char *path)
{
	for (uint32_t i = 0; i < collection->run_count; i++)
		if (strcmp(collection->runs[i]->path, path) == 0)
			return true;
	return false;
}

/* Of files that are named it is said why. False: one of them has no other run. */
static bool tell_left_out(const struct collection *collection, const struct scenario *const *refused, uint32_t count,
			  char *const *paths, int path_count)
{
	bool is_all_named = true, is_any_left = true;

	for (uint32_t i = 0; i < count; i++) {
		struct position at;
		const char *words = real_obstacle(refused[i], &at);

		if (!is_named(refused[i], paths, path_count)) {
			is_all_named = false;
			continue;
		}
		is_any_left = is_any_left && has_run_of(collection, refused[i]->path);
		if (!is_told(refused, i, refused[i]))
			tell_obstacle(refused[i], at, words);
	}
	if (count && is_any_left)
		fprintf(stderr, "votesim: left out %u run%s that no real daemon can play%s\n", count,
			count == 1 ? "" : "s", is_all_named ? "" : ": name a file, and it is said why");
	return is_any_left;
}

int real_corosync_use_for_all(struct collection *collection, const char *program, char *const *paths, int path_count)
{
	uint32_t left = 0, total = collection->run_count;
	const struct scenario **refused = allocate(total + 1, sizeof *refused);
	bool is_any_left;

	for (uint32_t i = 0; i < collection->set_count; i++)
		for (uint32_t k = 0; k < collection->sets[i].count; k++)
			collection->sets[i].scenarios[k].daemons = program;
	for (uint32_t i = 0; i < total; i++) {
		struct position at;
		const char *obstacle = real_obstacle(collection->runs[i], &at);

		if (!obstacle) {
			collection->runs[left++] = collection->runs[i];
			continue;
		}
		refused[i - left] = collection->runs[i];
		collection_skip(collection, collection->runs[i], obstacle);
	}
	collection->run_count = left;
	is_any_left = tell_left_out(collection, refused, total - left, paths, path_count);
	free(refused);
	return is_any_left ? 0 : EXIT_USAGE;
}

int real_corosync_use(struct scenario *scenario, const char *program)
{
	struct position at;
	const char *words;

	scenario->daemons = program;
	words = real_obstacle(scenario, &at);
	if (!words)
		return 0;
	tell_obstacle(scenario, at, words);
	return EXIT_USAGE;
}

int real_corosync_scenario(const char *conf, const char *steps, struct scenario_set *set)
{
	char message[2048], *text = NULL;
	size_t size;
	FILE *to = open_memstream(&text, &size);
	int error;

	ALWAYS_GETS(to != NULL);
	fputs("scenario: real daemons\ncluster: {", to);
	if (conf) {
		fputs("corosync_conf: ", to);
		yaml_put_text(conf, to);
	} else {
		fputs("nodes: 3", to);
	}
	fprintf(to, "}\nsteps:\n%s", steps);
	ALWAYS_GETS(fclose(to) == 0);
	error = scenario_parse(text, size, "", set, message, sizeof message);
	free(text);
	if (!error) {
		set->scenarios[0].path = conf ? conf : "three nodes";
		return 0;
	}
	put_printable(stderr, message);
	fputc('\n', stderr);
	return EXIT_USAGE;
}
