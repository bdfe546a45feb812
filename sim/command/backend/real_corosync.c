#include "sim/command/backend/real_corosync.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "sim/command/commands.h"
#include "sim/command/backend/corosync_features.h"
#include "sim/command/backend/left_out.h"
#include "sim/scenario/write_conf.h"
#include "sim/stage/corosync_path.h"
#include "sim/base/ensure.h"
#include "sim/base/program_lookup.h"
#include "sim/conf/build_settings.h"
#include "sim/conf/conf.h"
#include "sim/base/printable.h"
#include "sim/base/yaml_text.h"
#include "sim/world/real/client_protocol.h"

/* A command line names at most two: --real and --against. */
static char programs[2][PATH_MAX];
static uint32_t program_count;
static const char *changed_program; /* of --against; NULL: there is none */

const char *real_corosync_lookup(const char *given, char *why, size_t why_size)
{
	char path[PATH_MAX], reason[256], *found = programs[program_count % 2];
	const char *program = given ? found : "corosync", *problem = given ? corosync_path_find(given, found) : NULL;

	if (problem)
		(void)fail_with(why, why_size, "%s: %s", given, problem);
	else if (!given && !program_lookup(program, X_OK, path))
		(void)fail_with(
			why, why_size,
			"--real: corosync is not installed: install it, or specify a build with --real=PROGRAM");
	else if (!corosync_is_supported(program, reason, sizeof reason))
		(void)fail_with(why, why_size, "%s: %s", given ? found : path, reason);
	else
		return program;
	return NULL;
}

const char *real_corosync_find(const char *given)
{
	char why[PATH_MAX + 256];
	const char *program = real_corosync_lookup(given, why, sizeof why);

	if (!program) {
		print_escaped_line(stderr, "votesim: %s", why);
	} else if (given) {
		program_count++;
		conf_expect_build_settings();
	}
	return program;
}

const char *real_corosync_find_changed(const char *given)
{
	changed_program = real_corosync_find(given);
	return changed_program;
}

/* ---- scenarios that real daemons cannot run ---- */

static const char *transport_obstacle(const struct scenario *scenario)
{
	if (scenario->totem.transport == TRANSPORT_UDPU && scenario->daemon_features & DAEMON_WITHOUT_UDPU)
		return "this corosync was built without udpu: write 'transport: knet', or configure it with "
		       "--enable-udpu";
	if (scenario->totem.transport == TRANSPORT_UDPU && scenario->daemon_features & DAEMON_ENFORCES_ENCRYPTION)
		return "this corosync enforces encryption, which udpu lacks: write 'transport: knet', or configure "
		       "it with "
		       "--enable-unencrypted";
	return NULL;
}

static const char *step_obstacle(const struct scenario *scenario, const struct step *step)
{
	for (uint32_t i = 0; i < step->expect.callbacks_count; i++)
		if (scenario->clients[step->expect.callbacks[i].client].is_program)
			return "a program's callbacks from real daemons are not checked: expect its output, or run "
			       "without --real";
	if (step->verb == VERB_INJECT)
		return "real daemons cannot send injected messages: remove this step, or run without --real";
	if (step->verb == VERB_IPC)
		return "an ipc step is only simulated: remove this step, or run without --real";
	if (step->verb == VERB_FAULT && !step->fault_delay_ns)
		return "errors cannot be injected into the real client library: give the fault a delay, or kill or "
		       "pause its corosync";
	if (step->verb == VERB_RELOAD && step->refused != RELOAD_TAKEN)
		return "a reload that corosync refuses is only simulated: remove this step, or run without --real";
	if (verb_is_of_extra_info(step->verb) && scenario->version != VQ_VERSION_NEXT)
		return "extra information needs 'corosync: 3.2.0': add that to the cluster, or run without --real";
	if (link_is_to_self(step) && scenario_transport(scenario) == TRANSPORT_KNET)
		return "knet hands a node its own packets without the network, so they cannot be delayed: use udpu";
	return NULL;
}

/* Why the scenario cannot run, with its position in `at`; NULL if it can. */
static const char *find_obstacle(const struct scenario *scenario, struct position *at)
{
	*at = scenario->simulated_only ? scenario->simulated_only_at : scenario->at;
	if (scenario->simulated_only)
		return scenario->simulated_only;
	if (scenario->node_count > REAL_NODES_MAX)
		return "at most 64 real daemons can run on one host: use fewer nodes, or run without --real";
	if (scenario->version == VQ_VERSION_NEXT && !(scenario->daemon_features & DAEMON_HAS_EXTRA_INFO))
		return "'corosync: 3.2.0' needs a build whose libvotequorum has extra information: remove it, or run "
		       "without --real";
	if (scenario->quirks_off)
		return "the quirks of a real daemon cannot be turned off: remove 'quirks' and 'profile', or run "
		       "without "
		       "--real";
	if (scenario_is_served(scenario) && !(scenario->daemon_features & DAEMON_HAS_QNETD))
		return "real quorum devices need the packages corosync-qdevice and corosync-qnetd";
	if (scenario->conf && !scenario->conf->has_quorum && !scenario->refusal)
		return "its corosync.conf does not set quorum.provider, so corosync would run without votequorum";
	if (!scenario->nodelist_count)
		return "corosync 3 does not start without a nodelist";
	for (const struct step *step = scenario->steps; step < scenario->steps + scenario->step_count; step++)
		if (step_obstacle(scenario, step)) {
			*at = step->at;
			return step_obstacle(scenario, step);
		}
	return transport_obstacle(scenario);
}

static const struct backend_limits limits = {"--real", "real daemons cannot perform", find_obstacle};

static void use_daemons(struct scenario *scenario, const char *program)
{
	const uint32_t own = corosync_features(program),
		       other = changed_program ? corosync_features(changed_program) : own;

	scenario->daemons = program;
	scenario->daemon_features = (own & other) | ((own | other) & DAEMON_RESTRICTIONS);
}

/* What is left out only with this build is named, also in a directory. */
static void name_files_that_need_udpu(const struct collection *collection)
{
	const char *last_path = NULL;

	for (uint32_t i = 0; i < collection->run_count && !collection->skips_are_known; i++) {
		const struct scenario *scenario = collection->runs[i];

		if (scenario->totem.transport != TRANSPORT_UDPU || scenario->simulated_only ||
		    !(scenario->daemon_features & DAEMON_RESTRICTIONS) ||
		    (last_path && strcmp(last_path, scenario->path) == 0))
			continue;
		if (!last_path)
			fputs("votesim: this corosync has only knet, so the runs that need udpu are left out of:\n",
			      stderr);
		print_escaped_line(stderr, "  %s", last_path = scenario->path);
	}
}

int real_corosync_use_for_all(struct collection *collection, const char *program, char *const *paths, int path_count)
{
	for (uint32_t i = 0; i < collection->set_count; i++)
		for (uint32_t k = 0; k < collection->sets[i].count; k++)
			use_daemons(&collection->sets[i].scenarios[k], program);
	if (!changed_program &&
	    (path_count != 1 || !collection->run_count || strcmp(paths[0], collection->runs[0]->path) != 0))
		name_files_that_need_udpu(collection);
	return left_out_select(&limits, collection, paths, path_count);
}

int real_corosync_use(struct scenario *scenario, const char *program)
{
	use_daemons(scenario, program);
	return left_out_require(&limits, scenario);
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
