/*
 * Each scenario ends with a change of membership or quorum, and then the grace period: a program that has survived must
 * notice that change. Nodes crash instead of being cut off, which looks the same to a client, and causes neither a race nor
 * a split brain in any cluster.
 */
#include "sim/writing/probe/client_scenarios.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/client_rules.h"
#include "sim/scenario/program_faults.h"
#include "sim/scenario/write_scenario.h"

#define SECOND_NS (1000 * SCENARIO_MS)
#define BRIEF_NS (5 * SECOND_NS)
#define REPEATED_NS (20 * SECOND_NS) /* what a scenario allows for a repeated error */
#define RESTARTS 4u                  /* one more than the rule `leak` needs */
#define FLAPS 3u

struct client_writer {
	struct client_scenarios *scenarios;
	const struct probed_client *client;
	const struct client_survey *survey; /* NULL: the survey itself is being written */
	uint32_t own, peer;                 /* node ids */
	struct text_stream steps;
};

static bool is_initial(const struct scenario_node *node)
{
	return !node->later.line;
}

uint32_t probed_node_count(const struct scenario *cluster)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < cluster->node_count; i++)
		count += is_initial(&cluster->nodes[i]);
	return count;
}

static uint32_t first_node(const struct scenario *cluster)
{
	uint32_t node = 0;

	while (!is_initial(&cluster->nodes[node]))
		node++;
	return node;
}

/* ---- steps ---- */

__attribute__((format(printf, 2, 3))) static void add_step(struct client_writer *writer, const char *format, ...)
{
	va_list arguments;

	if (!writer->steps.file)
		(void)text_open(&writer->steps);
	fputs("  - ", writer->steps.file);
	va_start(arguments, format);
	(void)vfprintf(writer->steps.file, format, arguments);
	va_end(arguments);
	fputc('\n', writer->steps.file);
}

static void add_wait(struct client_writer *writer, uint64_t duration_ns)
{
	add_step(writer, "wait: %llus", (unsigned long long)((duration_ns + SECOND_NS - 1) / SECOND_NS));
}

/* Long enough for each rule that has the grace period as its deadline. */
static void add_grace(struct client_writer *writer)
{
	add_wait(writer, writer->client->grace_ns + 2 * SECOND_NS);
}

/* All nodes but the program's. A quorum device would keep it quorate, so its server is among them. */
static void add_for_others(struct client_writer *writer, const char *verb, bool includes_server)
{
	const struct scenario *cluster = writer->client->cluster;
	struct text_stream list;
	FILE *to = text_open(&list);

	for (uint32_t i = 0; i < cluster->node_count; i++)
		if (is_initial(&cluster->nodes[i]) && cluster->nodes[i].nodeid != writer->own)
			fprintf(to, ", %u", cluster->nodes[i].nodeid);
	if (includes_server && scenario_is_served(cluster))
		fputs(", qnetd", to);
	add_step(writer, "%s: [%s]", verb, text_close(&list) + 2);
	free(list.text);
}

/* Until the program has made each kind of call that it makes in this phase, and `more_ns` longer. */
static void add_wait_for_calls(struct client_writer *writer, enum survey_phase phase, uint64_t more_ns)
{
	add_wait(writer, writer->survey->busy_ns[phase] / SECOND_NS * SECOND_NS + more_ns);
}

/* The cluster is complete first, because a program may exit if it finds no quorum. */
static void add_startup(struct client_writer *writer)
{
	add_step(writer, "start: all");
	add_step(writer, "run: app");
	add_wait_for_calls(writer, SURVEY_STARTUP, BRIEF_NS);
}

static void add_final_change(struct client_writer *writer)
{
	add_step(writer, "stop: %u", writer->peer);
	add_wait(writer, BRIEF_NS);
	add_step(writer, "start: %u", writer->peer);
	add_grace(writer);
}

/* ---- files ---- */

static struct scenario cluster_alone(const struct scenario *from)
{
	struct scenario cluster = *from;

	cluster.finding_count = cluster.step_count = cluster.package_count = 0;
	cluster.role_count = cluster.never_count = 0;
	cluster.strict = cluster.has_seed = cluster.has_choices = cluster.has_clean_environment = false;
	cluster.simulated_only = NULL;
	cluster.pacemaker = NULL;
	cluster.workload = (struct scenario_workload){0};
	return cluster;
}

/* Ends the scenario whose steps were added. `tag` may be NULL. */
static void finish(struct client_writer *writer, const char *name, const char *description, const char *tag)
{
	const struct probed_client *client = writer->client;
	const struct scenario_program program = {.name = "app",
						 .node = first_node(client->cluster),
						 .arguments = client->arguments,
						 .directory = client->directory,
						 .grace_ns = client->grace_ns};
	const struct quorum_need need = {{.range_count = 1,
					  .ranges = &(struct program_range){0, 1},
					  .from = client->active,
					  .until = client->inactive},
					 client->grace_ns};
	struct client_scenarios *scenarios = writer->scenarios;
	struct scenario head = cluster_alone(client->cluster);
	char *full_name = text_format(PROBE_PREFIX "%s", name);
	const char *tags[3] = {"probe"};
	struct text_stream text;

	head.name = full_name;
	head.description = description;
	head.tags = tags;
	head.tag_count = 1;
	if (tag)
		tags[head.tag_count++] = tag;
	if (client->active) /* the program may exit before it takes the role */
		tags[head.tag_count++] = warning_id(WARNING_CANNOT_FAIL);
	head.program_count = 1;
	head.programs = &program;
	head.quorum_need_count = client->active != NULL;
	head.quorum_needs = &need;
	scenarios->problem =
		scenario_write(&head, &(struct write_notes){.conf_path = client->conf_path}, text_open(&text));
	fputs(text_close(&writer->steps), text.file);
	free(writer->steps.text);
	writer->steps = (struct text_stream){0};
	scenarios->list = doubled(scenarios->list, scenarios->count, sizeof *scenarios->list);
	scenarios->list[scenarios->count++] = (struct client_scenario){full_name, text_close(&text)};
}

static struct client_writer writer_for(struct client_scenarios *scenarios, const struct probed_client *client,
				       const struct client_survey *survey)
{
	const struct scenario *cluster = client->cluster;
	struct client_writer writer = {scenarios, client, survey, .own = cluster->nodes[first_node(cluster)].nodeid};

	for (uint32_t i = 0; i < cluster->node_count; i++)
		if (is_initial(&cluster->nodes[i]))
			writer.peer = cluster->nodes[i].nodeid;
	return writer;
}

void client_scenarios_add_survey(struct client_scenarios *scenarios, const struct probed_client *client)
{
	struct client_writer writer = writer_for(scenarios, client, NULL);

	add_step(&writer, "start: all");
	add_step(&writer, "run: app");
	add_grace(&writer);
	add_final_change(&writer);                 /* SURVEY_CHANGES_STEP */
	add_step(&writer, "kill: %u", writer.own); /* SURVEY_RESTART_STEP */
	add_step(&writer, "start: %u", writer.own);
	add_grace(&writer);
	finish(&writer, "survey", "", NULL);
}

void client_scenarios_free(struct client_scenarios *scenarios)
{
	for (uint32_t i = 0; i < scenarios->count; i++) {
		free(scenarios->list[i].name);
		free(scenarios->list[i].text);
	}
	free(scenarios->list);
	*scenarios = (struct client_scenarios){0};
}

/* ---- what the cluster does ---- */

static void write_quorum_changes(struct client_writer *writer)
{
	add_startup(writer);
	add_for_others(writer, "crash", true);
	add_grace(writer);
	add_for_others(writer, "start", true);
	add_grace(writer);
	finish(writer, "quorum-lost", "All other nodes crash, and come back later.", NULL);

	add_step(writer, "start: %u", writer->own);
	add_step(writer, "run: app");
	add_grace(writer);
	add_for_others(writer, "start", false);
	add_grace(writer);
	finish(writer, "first-node", "The program starts before the other nodes.", NULL);

	add_startup(writer);
	for (uint32_t i = 0; i < FLAPS; i++) {
		add_for_others(writer, "stop", false);
		add_for_others(writer, "start", false);
	}
	add_grace(writer);
	finish(writer, "flapping", "The other nodes leave and join in quick succession.", NULL);
}

/* Some configurations refuse these calls. */
static void write_vote_changes(struct client_writer *writer)
{
	const struct vq_info *info = &writer->survey->info;
	const char *tag = warning_id(WARNING_REFUSED_CALL);

	add_startup(writer);
	add_step(writer, "setexpected: {node: %u, votes: %u}", writer->own, info->total_votes + 1);
	add_wait(writer, BRIEF_NS);
	add_final_change(writer);
	finish(writer, "expected-votes", "An administrator raises the expected votes.", tag);

	for (uint32_t times = 1; times <= 2; times++) {
		add_startup(writer);
		add_for_others(writer, "crash", true);
		add_wait(writer, BRIEF_NS);
		add_step(writer, "setexpected: {node: %u, votes: %u}", writer->own, info->node_votes);
		if (times == 2) {
			add_wait(writer, BRIEF_NS);
			add_step(writer, "reload: {on: [%u]}", writer->own);
		}
		add_grace(writer);
		finish(writer, times == 1 ? "quorum-alone" : "quorum-alone-twice",
		       times == 1 ? "The node gains quorum without a change of membership."
				  : "The node gains and loses quorum without a change of membership.",
		       tag);
	}
}

/* ---- what the program's corosync does ---- */

static void add_outage(struct client_writer *writer, const char *begin, uint64_t duration_ns, const char *end)
{
	add_step(writer, "%s: %u", begin, writer->own);
	add_wait(writer, duration_ns);
	add_step(writer, "%s: %u", end, writer->own);
}

static void write_outage(struct client_writer *writer, const char *name, const char *description, const char *begin,
			 uint64_t duration_ns, const char *end)
{
	add_startup(writer);
	add_outage(writer, begin, duration_ns, end);
	add_wait(writer, BRIEF_NS);
	add_final_change(writer);
	finish(writer, name, description, warning_id(WARNING_LONG_CUT));
}

static void write_outages(struct client_writer *writer)
{
	/* A back-off that doubles without a limit must still end within the grace period. */
	const uint64_t long_ns = writer->client->grace_ns * 3 / 4;

	add_startup(writer);
	add_step(writer, "stop: %u", writer->own);
	add_grace(writer);
	finish(writer, "corosync-stopped", "corosync stops for good.", NULL);

	write_outage(writer, "corosync-killed", "corosync is killed, and starts again.", "kill", SECOND_NS, "start");
	write_outage(writer, "corosync-away", "corosync stops, and starts much later.", "stop", long_ns, "start");
	write_outage(writer, "corosync-paused", "corosync does not answer for a while.", "pause", long_ns, "resume");

	add_startup(writer);
	for (uint32_t i = 0; i < RESTARTS; i++) {
		add_outage(writer, "stop", SECOND_NS, "start");
		add_grace(writer);
	}
	finish(writer, "corosync-restarts", "corosync restarts again and again.", warning_id(WARNING_LONG_CUT));

	add_step(writer, "run: app");
	add_wait_for_calls(writer, SURVEY_STARTUP, BRIEF_NS);
	add_step(writer, "start: all");
	add_wait(writer, BRIEF_NS);
	add_final_change(writer);
	finish(writer, "corosync-late", "The program starts before corosync.", NULL);
}

/* ---- errors ---- */

struct injection {
	enum survey_phase phase;
	enum client_library library;
	enum verb call;
	int error;
	const char *repetition; /* more keys of the fault; "": it fails once */
};

static void add_injection(struct client_writer *writer, const struct injection *injection, const char *library)
{
	const enum survey_phase phase = injection->phase;

	if (phase == SURVEY_STARTUP)
		add_step(writer, "start: all");
	else
		add_startup(writer);
	if (phase == SURVEY_RESTART)
		add_step(writer, "kill: %u", writer->own);
	add_step(writer, "fault: {program: app, library: %s, call: %s, error: %s%s}", library,
		 verb_name(injection->call), vq_error_name(injection->error), injection->repetition);
	if (phase == SURVEY_STARTUP)
		add_step(writer, "run: app");
	if (phase == SURVEY_RESTART)
		add_step(writer, "start: %u", writer->own);
	/* A call that an event causes comes only with the final change. The others must have failed by then. */
	add_wait_for_calls(writer, phase, *injection->repetition ? REPEATED_NS : BRIEF_NS);
	add_final_change(writer);
}

static void write_injection(struct client_writer *writer, struct injection injection)
{
	static const char *const suffixes[] = {"", "-later", "-after-restart"};
	static const char *const moments[] = {"at start-up", "after start-up", "after a restart of corosync"};
	const char *library = injection.library == LIBRARY_QUORUM ? "quorum" : "votequorum";
	const char *cause = program_fault_cause(injection.call, injection.error);
	char *name = text_format("%s-%s-%s%s%s", library, verb_name(injection.call), vq_error_name(injection.error),
				 *injection.repetition ? "-repeatedly" : "", suffixes[injection.phase]);
	char *description =
		text_format("%s_%s() %s CS_ERR_%s %s%s%s.", library, verb_name(injection.call),
			    *injection.repetition ? "keeps returning" : "returns", vq_error_name(injection.error),
			    moments[injection.phase], cause ? ", as when " : ". ",
			    cause ? cause : "The manual lists this error, but corosync 3.1 does not send it here");

	for (char *at = name; *at; at++)
		*at = *at == '_' ? '-' : (char)tolower((unsigned char)*at);
	add_injection(writer, &injection, library);
	finish(writer, name, description,
	       !cause                                                       ? UNLIKELY_ERROR_TAG
	       : *injection.repetition && injection.error == VQ_ERR_LIBRARY ? warning_id(WARNING_UNUSED_FAULT)
									    : NULL);
	free(description);
	free(name);
}

/*
 * TRY_AGAIN can last. LIBRARY ends the connection, and a program may well reconnect at once, so that comes just often enough
 * to show a leak.
 */
static void write_errors_of_call(struct client_writer *writer, struct injection injection)
{
	for (uint32_t i = 0; i < DOCUMENTED_ERROR_COUNT; i++) {
		injection.error = documented_errors[i];
		injection.repetition = "";
		if (!program_fault_is_possible(injection.call, injection.error))
			continue;
		write_injection(writer, injection);
		injection.repetition = injection.error == VQ_ERR_TRY_AGAIN ? ", nth: 1, for: 5s" : ", times: 4";
		if (injection.error == VQ_ERR_TRY_AGAIN || injection.error == VQ_ERR_LIBRARY)
			write_injection(writer, injection);
	}
}

/* After a restart, only the calls that reconnect are new. */
static void write_errors(struct client_writer *writer, enum survey_phase phase, enum client_library library)
{
	const uint64_t known = phase == SURVEY_RESTART ? writer->survey->calls[SURVEY_CHANGES][library] : 0;
	const uint64_t calls = writer->survey->calls[phase][library] & ~known;

	for (enum verb call = VERB_INITIALIZE; call <= VERB_GETQUORATE; call++)
		if (calls >> call & 1)
			write_errors_of_call(writer, (struct injection){phase, library, .call = call});
}

void client_scenarios_derive(struct client_scenarios *scenarios, const struct probed_client *client,
			     const struct client_survey *survey)
{
	struct client_writer writer = writer_for(scenarios, client, survey);

	add_startup(&writer);
	add_final_change(&writer);
	finish(&writer, "leave-and-join", "Another node leaves, and joins again.", NULL);
	if (survey->is_broken)
		return;
	write_quorum_changes(&writer);
	write_vote_changes(&writer);
	write_outages(&writer);
	for (enum survey_phase phase = 0; phase < SURVEY_PHASE_COUNT; phase++) {
		write_errors(&writer, phase, LIBRARY_VOTEQUORUM);
		write_errors(&writer, phase, LIBRARY_QUORUM);
	}
}
