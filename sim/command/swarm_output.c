#include "sim/command/swarm_output.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text_wrap.h"
#include "sim/base/printable.h"
#include "sim/base/text_file.h"
#include "sim/command/commands.h"
#include "sim/command/output.h"
#include "sim/judge/rules.h"
#include "sim/search/swarm/findings_file.h"

#define FILE_MAX (1024u << 20)
#define ERRORS_PRINTED 5u
#define OTHER_SEARCH "the seed, an option, an input file or the build of corosync differs"

/* ---- files of findings ---- */

static int read_any_findings(const char *path, struct swarm *swarm)
{
	const char *why;
	bool is_mixed;
	uint32_t line;
	size_t size;
	char *text = file_read_bytes(path, FILE_MAX, false, &size, &why);

	if (!text)
		return usage_error("cannot read %s: %s", path, why);
	line = findings_read(text, swarm, &is_mixed);
	free(text);
	if (!line)
		return 0;
	swarm_free(swarm);
	if (is_mixed)
		return usage_error(
			"%s:%u: the findings from here on are of another search than those before: " OTHER_SEARCH,
			path, line);
	return usage_error("%s:%u: these are no whole findings of this version of votesim: let it play the runs anew "
			   "(swarm --findings)",
			   path, line);
}

int swarm_read_findings(const char *path, uint64_t identity, struct swarm *swarm)
{
	int status = read_any_findings(path, swarm);

	if (status || swarm->identity == identity)
		return status;
	swarm_free(swarm);
	return usage_error("%s has the findings of another search: " OTHER_SEARCH
			   "; give the same as with --findings, or run the search again",
			   path);
}

int swarm_write_findings(const char *path, const struct swarm *swarm)
{
	FILE *to = output_open(path);

	if (!to)
		return cannot_write(path);
	findings_write(swarm, to);
	return output_close(to, path);
}

int swarm_join_findings(const struct swarm_files *files)
{
	struct swarm swarm = {0};
	int status = read_any_findings(files->from, &swarm);

	if (status)
		return status;
	status = swarm_status(&swarm, swarm_write_findings(files->to, &swarm), NULL);
	swarm_free(&swarm);
	return status;
}

/* ---- runs that are missing ---- */

static uint64_t count_missing(const struct swarm *swarm, uint64_t *first)
{
	*first = 0;
	return run_ranges_missing(&swarm->wanted, &swarm->done, first);
}

void swarm_print_incomplete(const struct swarm *swarm)
{
	uint64_t first, missing = count_missing(swarm, &first);

	if (!missing)
		return;
	printf("INCOMPLETE: %" PRIu64 " run%s not executed, the first of them run %" PRIu64 ".\n", missing,
	       missing == 1 ? " was" : "s were", first);
	for (uint32_t i = 0; i < swarm->error_count && i < ERRORS_PRINTED; i++) {
		printf("   run %" PRIu64 ": ", swarm->errors[i].run);
		put_printable(stdout, swarm->errors[i].reason);
		putchar('\n');
	}
	if (swarm->error_count > ERRORS_PRINTED)
		printf("   and %u more with an error: --format json lists all\n",
		       swarm->error_count - ERRORS_PRINTED);
}

int swarm_status(const struct swarm *swarm, int status, const atomic_int *stop)
{
	uint64_t first, missing = count_missing(swarm, &first);

	if (!missing && swarm->runs)
		return status;
	if (swarm->starved) {
		fputs("votesim: memory ran out; use fewer threads (-j) or fewer nodes (--nodes)\n", stderr);
	} else if (stop && atomic_load(stop)) {
		fprintf(stderr, "votesim: interrupted; to continue, use --first %" PRIu64 "\n", first);
	} else if (swarm->error_count) {
		fprintf(stderr, "votesim: %u run%s could not be executed; run %" PRIu64 ": ", swarm->error_count,
			swarm->error_count == 1 ? "" : "s", swarm->errors[0].run);
		put_printable(stderr, swarm->errors[0].reason);
		fputc('\n', stderr);
	} else {
		fprintf(stderr, "votesim: the search is incomplete; to continue, use --first %" PRIu64 "\n", first);
	}
	return EXIT_USAGE;
}

/* ---- words ---- */

void swarm_put_why(const char *why)
{
	if (!*why)
		return;
	fputs("   ", stdout);
	print_wrapped(stdout, why, 3, 3, 100);
}

/* ---- JSON ---- */

void swarm_told_free(struct swarm_told *told)
{
	free(told->title);
	free(told->came);
	free(told->command);
	free(told->scenario);
}

static void put_rule(struct json *json, uint32_t rule, uint64_t tested)
{
	json_open(json, NULL, '{');
	json_text(json, "id", check_rules[rule].id);
	json_text(json, "says", check_rules[rule].says);
	json_number(json, "tested", tested);
	json_close(json, '}');
}

static void write_missing(struct json *json, const struct swarm *swarm)
{
	uint64_t first, missing = count_missing(swarm, &first);

	json_bool(json, "complete", !missing && swarm->runs);
	json_number(json, "runs_not_executed", missing);
	json_open(json, "errors", '[');
	for (uint32_t i = 0; i < swarm->error_count; i++) {
		json_open(json, NULL, '{');
		json_number(json, "run", swarm->errors[i].run);
		json_text(json, "reason", swarm->errors[i].reason);
		json_close(json, '}');
	}
	json_close(json, ']');
}

void swarm_json_open(struct json *json, const struct swarm *swarm)
{
	json_open(json, NULL, '{');
	json_number(json, "runs", swarm->runs);
	write_missing(json, swarm);
	if (swarm->totals.events) { /* of simulated clusters */
		json_number(json, "events", swarm->totals.events);
		json_number(json, "callbacks", swarm->totals.callbacks);
		json_open(json, "rules", '[');
		for (uint32_t i = 0; i < check_rule_count; i++)
			put_rule(json, i, swarm->totals.exercised[i]);
		json_close(json, ']');
	}
	json_open(json, "findings", '[');
}

void swarm_json_put(struct json *json, const struct swarm_told *told)
{
	json_open(json, NULL, '{');
	json_text(json, "name", told->name);
	json_text(json, "title", told->title);
	json_bool(json, "defect", told->defect);
	json_text(json, "features", told->features);
	json_number(json, "runs", told->runs);
	json_number(json, "run", told->run);
	json_number(json, "earliest_run", told->earliest);
	json_text(json, "came", told->came);
	json_text(json, "command", told->command);
	if (told->scenario) {
		json_number(json, "nodes", told->nodes);
		json_number(json, "steps", told->steps);
	}
	if (told->scenario && told->knows_smallest)
		json_bool(json, "smallest", told->smallest);
	json_text(json, "scenario", told->scenario);
	json_close(json, '}');
}

void swarm_json_close(struct json *json, const char *warnings)
{
	char *lines = text_copy(warnings);

	json_close(json, ']');
	json_open(json, "warnings", '[');
	for (char *rest = lines; rest && *rest;)
		json_text(json, NULL, strsep(&rest, "\n"));
	free(lines);
	json_close(json, ']');
	json_close(json, '}');
	fputc('\n', json->to);
}
