/*
 * A search of a cluster that does not start finds nothing, which must not pass for good news.
 */
#include "sim/command/cluster_file.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/command/commands.h"
#include "sim/search/explore/probe.h"
#include "sim/conf/conf.h"
#include "sim/base/json_text.h"
#include "sim/scenario/read/hints/file_kind.h"
#include "sim/base/printable.h"
#include "sim/stage/findings/findings.h"
#include "sim/stage/referenced_files.h"

#define MESSAGE_MAX 2048u

bool is_directory(const char *path)
{
	struct stat status;

	return stat(path, &status) == 0 && S_ISDIR(status.st_mode);
}

bool is_scenario_path(const char *path)
{
	const char *dot = strrchr(path, '.');

	return dot && (strcmp(dot, ".yaml") == 0 || strcmp(dot, ".yml") == 0);
}

int cluster_file_read(const char *path, struct scenario_set *set)
{
	return cluster_file_read_for(path, 0, set);
}

/* A recording or a search is no corosync.conf, whatever its name. */
static const char *what_is_saved(const char *path)
{
	FILE *file = strcmp(path, "-") == 0 ? NULL : fopen(path, "re");
	char begin[64];
	size_t size = file ? fread(begin, 1, sizeof begin, file) : 0;

	if (file)
		fclose(file);
	return what_votesim_saved(begin, size);
}

static int read_into(const char *path, uint32_t versions, bool allows_paste, struct scenario_set *set,
		     char message[MESSAGE_MAX])
{
	const char *saved = what_is_saved(path);
	int status = -1;

	if (saved)
		(void)snprintf(message, MESSAGE_MAX, "%s: %s", path, saved);
	else if (is_scenario_path(path))
		status = scenario_read(path, set, message, MESSAGE_MAX);
	else if (allows_paste)
		status = scenario_read_pasted_conf(path, versions, set, message, MESSAGE_MAX);
	else
		status = scenario_read_conf_for(path, versions, set, message, MESSAGE_MAX);
	if (status == 0 && findings_check(set, message, MESSAGE_MAX) != 0) {
		scenario_free(set);
		status = -1;
	}
	for (uint32_t i = 0; status == 0 && i < set->count; i++)
		referenced_files_add(&set->scenarios[i]);
	return status;
}

static int want_one(const char *path, struct scenario_set *set)
{
	int status = 0;

	if (set->count != 1) {
		status = usage_error("expected one scenario, but %s contains %u", path, set->count);
		scenario_free(set);
	}
	return status;
}

/* Why corosync takes no such file, of a message about it; NULL: the message says something else. */
static const char *refusal_in(const char *message, const char *path)
{
	static const char before[] = " this file: "; /* conf_read() */
	const char *at = is_scenario_path(path) || strlen(message) < strlen(path)
				 ? NULL
				 : strstr(message + strlen(path), before);

	return at ? at + strlen(before) : NULL;
}

int cluster_file_read_for_json(const char *path, const char *name, uint32_t versions, struct scenario_set *set)
{
	struct json json = {.to = stdout};
	char message[MESSAGE_MAX];
	const char *refusal;

	if (read_into(path, versions, false, set, message) == 0)
		return want_one(path, set);
	refusal = refusal_in(message, path);
	if (!refusal)
		return input_error("%s", message);
	json_open(&json, NULL, '{');
	json_text(&json, "path", name);
	json_text(&json, "refused", refusal);
	json_close(&json, '}');
	putchar('\n');
	return EXIT_USAGE;
}

int cluster_file_read_pasted(const char *path, uint32_t versions, bool allows_paste, struct scenario_set *set)
{
	char message[MESSAGE_MAX];

	return read_into(path, versions, allows_paste, set, message) == 0 ? want_one(path, set)
									  : input_error("%s", message);
}

int cluster_file_read_for(const char *path, uint32_t versions, struct scenario_set *set)
{
	return cluster_file_read_pasted(path, versions, false, set);
}

static void tell_refusal(const char *path, const struct conf *conf, uint32_t nodeid, const char *refusal)
{
	const char *note = start_note(refusal);
	const uint32_t line = start_line(conf, refusal);

	put_printable_first(stderr, path);
	if (line)
		fprintf(stderr, ":%u", line);
	fprintf(stderr, ": corosync would not start. Node %u would log:\n  ", nodeid);
	put_printable(stderr, refusal);
	fputc('\n', stderr);
	if (note)
		fprintf(stderr, "  (%s)\n", note);
}

int cluster_file_starts(const char *path, const struct scenario *scenario)
{
	struct probe *probe = probe_create(scenario, 1);
	uint32_t node;
	const char *refusal = probe_refusal(probe, &node);
	int status = refusal ? EXIT_USAGE : 0;

	if (refusal)
		tell_refusal(path, scenario->conf, scenario->nodes[node].nodeid, refusal);
	probe_destroy(probe);
	return status;
}
