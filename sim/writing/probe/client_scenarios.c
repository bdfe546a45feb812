/*
 * Each scenario ends with a change of membership or quorum, and then the grace period: a program that has survived must
 * notice that change. Nodes crash instead of being cut off, which looks the same to a client, and causes neither a race nor
 * a split brain in any cluster.
 */
#include "sim/writing/probe/client_scenarios.h"

#include <ctype.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/client_rules.h"
#include "sim/scenario/program_faults.h"
#include "sim/scenario/write_scenario.h"

#define SECOND_NS (1000 * SCENARIO_MS)

/* ---- steps: a semicolon separates them, and write_variable() gives the values ---- */

/* The cluster is complete first, because a program may exit if it finds no quorum. */
#define STARTUP "start: all; run: app; wait: $startup; "
#define FINAL_CHANGE "stop: $peer; wait: 5s; start: $peer; wait: $grace"
#define ALONE STARTUP "crash: $voters; wait: 5s; "
#define FLAP "stop: $others; start: $others; "
#define RESTART "stop: $own; wait: 1s; start: $own; wait: $grace"

static const struct situation {
	const char *name, *description, *steps;
	const char *tag; /* may be NULL */
} situations[] = {
	{"leave-and-join", "Another node leaves, and joins again.", STARTUP FINAL_CHANGE, NULL},
	{"quorum-lost", "All other nodes crash, and come back later.",
	 STARTUP "crash: $voters; wait: $grace; start: $voters; wait: $grace", "long-cut"},
	{"first-node", "The program starts before the other nodes.",
	 "start: $own; run: app; wait: $grace; start: $others; wait: $grace", NULL},
	{"flapping", "The other nodes leave and join in quick succession.", STARTUP FLAP FLAP FLAP "wait: $grace",
	 NULL},
	/* Some configurations refuse setexpected. */
	{"expected-votes", "An administrator raises the expected votes.",
	 STARTUP "setexpected: {node: $own, votes: $raised}; wait: 5s; " FINAL_CHANGE, "refused-call"},
	{"quorum-alone", "The node gains quorum without a change of membership.",
	 ALONE "setexpected: {node: $own, votes: $lowered}; wait: $grace", "refused-call"},
	{"quorum-alone-twice", "The node gains and loses quorum without a change of membership.",
	 ALONE "setexpected: {node: $own, votes: $lowered}; wait: 5s; reload: {on: [$own]}; wait: $grace",
	 "refused-call"},
	{"corosync-stopped", "corosync stops for good.", STARTUP "stop: $own; wait: $grace", NULL},
	{"corosync-killed", "corosync is killed, and starts again.",
	 STARTUP "kill: $own; wait: 1s; start: $own; wait: 5s; " FINAL_CHANGE, "long-cut"},
	{"corosync-away", "corosync stops, and starts much later.",
	 STARTUP "stop: $own; wait: $long; start: $own; wait: 5s; " FINAL_CHANGE, "long-cut"},
	{"corosync-paused", "corosync does not answer for a while.",
	 STARTUP "pause: $own; wait: $long; resume: $own; wait: 5s; " FINAL_CHANGE, "long-cut"},
	/* One more than the rule `leak` needs. */
	{"corosync-restarts", "corosync restarts again and again.",
	 STARTUP RESTART "; " RESTART "; " RESTART "; " RESTART, "long-cut"},
	{"corosync-back-alone", "The other nodes crash while corosync is stopped, so it comes back without quorum.",
	 STARTUP "stop: $own; crash: $voters; start: $own; wait: $grace", NULL},
	{"corosync-late", "The program starts before corosync.",
	 "run: app; wait: $startup; start: all; wait: 5s; " FINAL_CHANGE, NULL},
};

/* A call that an event causes comes only with the final change. The others must have failed by then. */
static const struct {
	const char *suffix, *moment, *steps;
} injections[SURVEY_PHASE_COUNT] = {
	{"", "at start-up", "start: all; fault: $fault; run: app; wait: $calls; " FINAL_CHANGE},
	{"-later", "after start-up", STARTUP "fault: $fault; wait: $calls; " FINAL_CHANGE},
	{"-after-restart", "after a restart of corosync",
	 STARTUP "kill: $own; fault: $fault; start: $own; wait: $calls; " FINAL_CHANGE},
};

static const struct situation surveyed = {
	"survey", "", "start: all; run: app; wait: $grace; " FINAL_CHANGE "; kill: $own; start: $own; wait: $grace",
	NULL};

struct client_writer {
	const struct probed_client *client;
	const struct client_survey *survey;
	struct client_scenarios scenarios;
	uint32_t own, peer; /* indexes */
	/* The error that is being injected. */
	enum survey_phase phase;
	enum client_library library;
	enum verb call;
	int error;
	bool repeats;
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

static void write_seconds(FILE *to, uint64_t duration_ns)
{
	fprintf(to, "%llus", (unsigned long long)(duration_ns / SECOND_NS));
}

static void write_other_nodes(FILE *to, const struct client_writer *writer, bool includes_server)
{
	const struct scenario *cluster = writer->client->cluster;

	fputc('[', to);
	for (uint32_t i = writer->own + 1; i <= writer->peer; i++)
		if (is_initial(&cluster->nodes[i]))
			fprintf(to, "%u%s", cluster->nodes[i].nodeid, i < writer->peer ? ", " : "");
	fputs(includes_server && scenario_is_served(cluster) ? ", qnetd]" : "]", to);
}

/* LIBRARY ends the connection, and a program may well reconnect at once, so it comes just often enough to show a leak. */
static void write_fault(FILE *to, const struct client_writer *writer)
{
	fprintf(to, "{program: app, library: %s, call: %s, error: %s", client_library_name(writer->library),
		verb_name(writer->call), vq_error_name(writer->error));
	if (writer->repeats)
		fputs(writer->error == VQ_ERR_LIBRARY ? ", times: 4" : ", nth: 1, for: 5s", to);
	fputc('}', to);
}

static void write_variable(FILE *to, const struct client_writer *writer, const char *name)
{
	const struct client_survey *survey = writer->survey;
	const uint64_t grace_ns = writer->client->program.grace_ns;

	if (strcmp(name, "own") == 0 || strcmp(name, "peer") == 0)
		fprintf(to, "%u", writer->client->cluster->nodes[*name == 'o' ? writer->own : writer->peer].nodeid);
	else if (strcmp(name, "others") == 0 || strcmp(name, "voters") == 0) /* a device would keep it quorate */
		write_other_nodes(to, writer, *name == 'v');
	else if (strcmp(name, "raised") == 0)
		fprintf(to, "%u", survey->info.total_votes + 1);
	else if (strcmp(name, "lowered") == 0)
		fprintf(to, "%u", survey->info.node_votes);
	else if (strcmp(name, "grace") == 0) /* long enough for each rule that has it as its deadline */
		write_seconds(to, grace_ns + 3 * SECOND_NS - 1);
	else if (strcmp(name, "long") == 0) /* a back-off that keeps doubling must end within the grace period */
		write_seconds(to, grace_ns * 3 / 4 + SECOND_NS - 1);
	else if (strcmp(name, "startup") == 0)
		write_seconds(to, survey->busy_ns[SURVEY_STARTUP] + 5 * SECOND_NS);
	else if (strcmp(name, "calls") == 0)
		write_seconds(to, survey->busy_ns[writer->phase] + (writer->repeats ? 20u : 5u) * SECOND_NS);
	else
		write_fault(to, writer);
}

static void write_step_list(FILE *to, const struct client_writer *writer, const char *steps)
{
	char name[16];

	fputs("  - ", to);
	for (const char *at = steps; *at; at++)
		if (sscanf(at, "$%15[a-z]", name) == 1) {
			write_variable(to, writer, name);
			at += strlen(name);
		} else {
			fputs(*at == ';' ? "\n  -" : (char[]){*at, '\0'}, to);
		}
	fputc('\n', to);
}

/* ---- scenarios ---- */

static struct scenario cluster_alone(const struct scenario *from)
{
	struct scenario cluster = *from;

	cluster.finding_count = cluster.step_count = cluster.package_count = 0;
#define REMOVE_PROPERTY(name, count, scope, field, ...) cluster.field = 0;
	SCENARIO_CHECKS(SKIP_ROW, REMOVE_PROPERTY)
	cluster.strict = cluster.has_seed = cluster.has_choices = cluster.has_clean_environment = false;
	cluster.simulated_only = NULL;
	cluster.pacemaker = NULL;
	cluster.workload = (struct scenario_workload){0};
	return cluster;
}

static void add_scenario(struct client_writer *writer, const struct situation *situation)
{
	const struct probed_client *client = writer->client;
	struct scenario_program program = client->program;
	const struct quorum_need need = {{.range_count = 1,
					  .ranges = &(struct program_range){0, 1},
					  .from = {1, &client->active},
					  .until = {client->inactive != NULL, &client->inactive}},
					 program.grace_ns};
	struct client_scenarios *scenarios = &writer->scenarios;
	struct scenario head = cluster_alone(client->cluster);
	char *name = text_format(PROBE_PREFIX "%s", situation->name);
	const char *tags[3] = {"probe", situation->tag};
	struct text_stream text;

	program.node = writer->own;
	head.name = name;
	head.description = situation->description;
	head.tags = tags;
	head.tag_count = situation->tag ? 2 : 1;
	if (client->active && writer->survey) /* the program may exit before it takes the role */
		tags[head.tag_count++] = warning_id(WARNING_CANNOT_FAIL);
	head.program_count = 1;
	head.programs = &program;
	head.quorum_need_count = client->active != NULL;
	head.quorum_needs = &need;
	scenarios->problem =
		scenario_write(&head, &(struct write_notes){.conf_path = client->conf_path}, text_open(&text));
	write_step_list(text.file, writer, situation->steps);
	scenarios->list = doubled(scenarios->list, scenarios->count, sizeof *scenarios->list);
	scenarios->list[scenarios->count++] = (struct client_scenario){.name = name, .text = text_close(&text)};
}

static void add_injection(struct client_writer *writer, bool repeats)
{
	const char *library = client_library_name(writer->library), *call = verb_name(writer->call);
	const char *error = vq_error_name(writer->error), *cause = program_fault_cause(writer->call, writer->error);
	const char *tag = repeats && writer->error == VQ_ERR_LIBRARY ? warning_id(WARNING_UNUSED_FAULT) : NULL;
	char name[128], description[256];

	(void)snprintf(name, sizeof name, "%s-%s-%s%s%s", library, call, error, repeats ? "-repeatedly" : "",
		       injections[writer->phase].suffix);
	for (char *at = name; *at; at++)
		*at = *at == '_' ? '-' : (char)tolower((unsigned char)*at);
	(void)snprintf(description, sizeof description, "%s_%s() %s CS_ERR_%s %s%s%s.", library, call,
		       repeats ? "keeps returning" : "returns", error, injections[writer->phase].moment,
		       cause ? ", as when " : ". ",
		       cause ? cause : "The manual lists this error, but corosync 3.1 does not send it here");
	writer->repeats = repeats;
	add_scenario(writer, &(struct situation){name, description, injections[writer->phase].steps,
						 cause ? tag : UNLIKELY_ERROR_TAG});
}

/* After a restart, only the calls that reconnect are new. */
static void add_injections(struct client_writer *writer)
{
	const struct client_survey *survey = writer->survey;
	const uint64_t known = writer->phase == SURVEY_RESTART ? survey->calls[SURVEY_CHANGES][writer->library] : 0;
	const uint64_t calls = survey->calls[writer->phase][writer->library] & ~known;

	for (writer->call = VERB_INITIALIZE; writer->call <= VERB_GETQUORATE; writer->call++)
		for (uint32_t i = 0; i < DOCUMENTED_ERROR_COUNT && calls >> writer->call & 1; i++) {
			writer->error = documented_errors[i];
			if (!program_fault_is_possible(writer->call, writer->error))
				continue;
			add_injection(writer, false);
			if (writer->error == VQ_ERR_TRY_AGAIN || writer->error == VQ_ERR_LIBRARY)
				add_injection(writer, true);
		}
}

struct client_scenarios client_scenarios_write(const struct probed_client *client, const struct client_survey *survey)
{
	struct client_writer writer = {client, survey, .peer = client->cluster->node_count - 1};

	while (!is_initial(&client->cluster->nodes[writer.own]))
		writer.own++;
	while (!is_initial(&client->cluster->nodes[writer.peer]))
		writer.peer--;
	add_scenario(&writer, survey ? situations : &surveyed);
	if (!survey || survey->is_broken)
		return writer.scenarios;
	for (size_t i = 1; i < sizeof situations / sizeof *situations; i++)
		add_scenario(&writer, &situations[i]);
	for (writer.phase = 0; writer.phase < SURVEY_PHASE_COUNT; writer.phase++)
		for (writer.library = 0; writer.library < CLIENT_LIBRARY_COUNT; writer.library++)
			add_injections(&writer);
	return writer.scenarios;
}

void client_scenarios_free(struct client_scenarios *scenarios)
{
	for (uint32_t i = 0; i < scenarios->count; i++) {
		free(scenarios->list[i].name);
		free(scenarios->list[i].text);
	}
	free(scenarios->list);
}
