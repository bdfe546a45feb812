#include "sim/stage/recorded_run.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/request_keys.h"
#include "sim/scenario/read/hints/file_kind.h"
#include "sim/scenario/version_1.h"
#include "sim/scenario/write_scenario.h"
#include "sim/stage/recorded_inputs.h"
#include "sim/world/program_event.h"
#include "sim/world/services/cpg_requests.h"

#define FIRST_LINE RECORDING_BEGINS RECORDING_FORM "\n"
#define BOOT_LINE "boot order chosen\n"
#define LATE_BOOT_LINE "boot order late\n"
#define BLOB_MAX (64u << 20) /* bytes of one input or of the scenario */
#define TIME_MAX_NS (1ull << 62)
#define DAMAGED "the recording is truncated or corrupt; record the run again"

/* ---- writing ---- */

/* When the written scenario is parsed, named programs come first, then the commands of the steps. */
static uint32_t index_after_parsing(const struct scenario *scenario, uint32_t program)
{
	uint32_t named = 0, before = 0;

	if (program >= scenario->program_count)
		return program;
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		named += scenario->programs[i].name != NULL;
		before += i < program && !scenario->programs[i].name == !scenario->programs[program].name;
	}
	return scenario->programs[program].name ? before : named + before;
}

static void write_triggers(const struct scenario *scenario, FILE *to)
{
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (scenario->programs[i].trigger != PROGRAM_BY_STEP)
			fprintf(to, "begins %u %u %u\n", index_after_parsing(scenario, i),
				(unsigned)scenario->programs[i].trigger, scenario->programs[i].step);
}

/*
 * For real agents Pacemaker has the passwords of the CIB, and multicasts them. A replay needs only the size of such a
 * message, so it is written as zeros. is_private: by connection.
 */
static void write_data(const struct scenario *scenario, const struct incoming *incoming, bool *is_private, FILE *to)
{
	size_t kept = incoming->size;

	if (incoming->kind == IN_CONNECT || incoming->kind == IN_REQUEST)
		ALWAYS(incoming->connection < CONNECTIONS_MAX);
	if (incoming->kind == IN_CONNECT)
		is_private[incoming->connection] = scenario->pacemaker && !scenario->pacemaker->stub_agents &&
						   incoming->service == SERVICE_CPG && !incoming->is_of_program;
	if (incoming->kind == IN_REQUEST && is_private[incoming->connection])
		kept = cpg_message_offset(incoming->data, incoming->size);
	fwrite(incoming->data, 1, kept, to);
	for (; kept < incoming->size; kept++)
		fputc('\0', to);
}

const char *recorded_run_write(const struct run_result *result, bool has_seed, FILE *to)
{
	const struct run_options options = {.has_seed = has_seed, .seed = result->seed};
	uint32_t shutdown = recorded_inputs_shutdown(result->scenario, &options, &result->inputs);
	struct scenario pinned = *result->scenario;
	bool is_private[CONNECTIONS_MAX] = {0};
	const char *problem;
	char *text = NULL;
	size_t size = 0;
	FILE *yaml = open_memstream(&text, &size);

	ALWAYS_GETS(yaml != NULL);
	scenario_pin_power_loss(&pinned);
	problem = scenario_write(&pinned, NULL, yaml);
	ALWAYS_GETS(fclose(yaml) == 0);
	fputs(FIRST_LINE "rules " RULES_DIGEST "\n", to);
	if (has_seed)
		fprintf(to, "seed %" PRIu64 "\n", result->seed);
	else
		fputs("no seed\n", to);
	fprintf(to, "scenario %zu\n", size);
	fwrite(text, 1, size, to);
	fputc('\n', to);
	free(text);
	write_triggers(result->scenario, to);
	if (result->scenario->daemons)
		fputs("daemons real\n", to);
	if (result->boot_race.step_plus_one)
		fputs(BOOT_LINE, to);
	if (result->scenario->boot_order == BOOT_ORDER_LATE)
		fputs(LATE_BOOT_LINE, to);
	for (uint32_t i = 0; i < result->inputs.count; i++) {
		const struct input_entry *entry = &result->inputs.entries[i];
		const struct incoming *incoming = &entry->incoming;

		fprintf(to, "input %" PRIu64 " %u %" PRIu64 " %u %u %u %u %u %u %zu\n", entry->query,
			i < shutdown ? entry->steps_begun : result->scenario->step_count + 1, incoming->time_ns,
			(unsigned)incoming->kind, incoming->node,
			incoming->kind == IN_RESOURCE || incoming->kind == IN_CLIENT_MESSAGE
				? incoming->program
				: index_after_parsing(result->scenario, incoming->program),
			incoming->connection, (unsigned)incoming->service, incoming->number, incoming->size);
		write_data(result->scenario, incoming, is_private, to);
		fputc('\n', to);
	}
	fprintf(to, "end %u\n", result->inputs.count);
	return problem;
}

/* ---- reading ---- */

bool recorded_run_detect(const char *path)
{
	char first[sizeof FIRST_LINE] = "";
	FILE *file = strcmp(path, "-") == 0 ? NULL : fopen(path, "re");
	bool is_recording = file && fgets(first, sizeof first, file) && strcmp(first, FIRST_LINE) == 0;

	if (file)
		fclose(file);
	return is_recording;
}

/* Reads `size` bytes and a newline; NULL if they are missing. The caller frees the result. */
static char *read_blob(FILE *file, size_t size)
{
	char *blob;

	if (size > BLOB_MAX)
		return NULL;
	blob = allocate(size + 1, 1);
	if (fread(blob, 1, size, file) == size && fgetc(file) == '\n')
		return blob;
	free(blob);
	return NULL;
}

static bool read_head(FILE *file, struct recorded_run *run, char **yaml, size_t *size)
{
	char line[64];

	if (!fgets(line, sizeof line, file) || strcmp(line, FIRST_LINE) != 0 || !fgets(line, sizeof line, file))
		return false;
	if (strncmp(line, "rules ", 6) != 0 || !fgets(line, sizeof line, file))
		return false;
	run->has_seed = sscanf(line, "seed %" SCNu64, &run->seed) == 1;
	if (!run->has_seed && strcmp(line, "no seed\n") != 0)
		return false;
	if (!fgets(line, sizeof line, file) || sscanf(line, "scenario %zu", size) != 1)
		return false;
	*yaml = read_blob(file, *size);
	return *yaml != NULL;
}

char *recorded_run_scenario(const char *path, size_t *size)
{
	struct recorded_run run = {0};
	FILE *file = fopen(path, "re");
	char *yaml = NULL;

	if (!file)
		return NULL;
	(void)read_head(file, &run, &yaml, size);
	fclose(file);
	return yaml;
}

static bool is_valid_sender_event(const struct scenario *scenario, const struct incoming *incoming)
{
	const struct sender_event event = sender_event_decode(incoming->number);

	if (!scenario_has_sender(scenario) || event.action >= SENDER_ACTION_COUNT || event.kind >= SENT_KIND_COUNT)
		return false;
	return event.action > SENDER_FINDS_WAITS ||
	       (incoming->command < SENDER_COMMANDS_MAX &&
		sender_instance_on(scenario, incoming->node) != UINT32_MAX &&
		(event.kind == SENT_FOR_STATE ? scenario_state_command(scenario) != NULL
					      : scenario->requests != NULL));
}

/* Checks the members that the world uses as indices. */
static bool has_valid_indices(const struct scenario *scenario, const struct incoming *incoming)
{
	bool is_of_node = incoming->node < scenario->node_count;
	bool is_of_process = incoming->program < scenario->program_count && incoming->process < INSTANCE_PROCESSES;

	switch (incoming->kind) {
	case IN_CONNECT:
		return is_of_node && incoming->connection < CONNECTIONS_MAX &&
		       incoming->is_of_program <= INSTANCE_PROCESSES &&
		       (!incoming->is_of_program || incoming->program < scenario->program_count);
	case IN_REQUEST:
	case IN_READ:
	case IN_CLOSE:
		return is_of_node && incoming->connection < CONNECTIONS_MAX;
	case IN_STARTED:
	case IN_LINE:
	case IN_EXITED:
		return is_of_process;
	case IN_POWER:
		return is_of_node && incoming->power <= POWER_CYCLE &&
		       incoming->requester_plus_one <= scenario->node_count;
	case IN_RESOURCE:
		return is_of_node && incoming->resource_event <= RESOURCE_FAILS;
	case IN_CLIENT_MESSAGE:
		return is_of_node &&
		       (incoming->client < scenario->client_count || incoming->client >= CLIENT_WORKLOAD);
	case IN_TAPPED:
		return is_of_node && incoming->program < scenario->program_count;
	case IN_SENDER:
		return is_valid_sender_event(scenario, incoming);
	case IN_CONF:
		return is_of_node && incoming->conf_state <= CONF_UNSIMULATED;
	case IN_UIDGID:
	case IN_BUSY:
	case IN_STOPPED:
	case IN_DAEMON_EXITED:
		return is_of_node;
	case IN_LOG:
		return !(incoming->is_notable & LOG_OF_INSTANCE) || is_of_process;
	case IN_LOST:
		return true;
	}
	return false;
}

/* A real qnetd has a machine even if no program runs there, and that machine reports its power losses. */
static bool is_log_of_real_server(const struct scenario *scenario, const struct incoming *incoming)
{
	return incoming->kind == IN_LOG &&
	       !(incoming->is_notable & (LOG_OF_INSTANCE | LOG_LINGERS | LOG_LAST_EXIT)) && scenario->daemons &&
	       scenario_has_server(scenario) && incoming->node == scenario->node_count;
}

static bool is_valid(const struct recorded_run *run, uint64_t query, uint32_t steps_begun,
		     const struct incoming *incoming)
{
	const struct scenario *scenario = &run->set.scenarios[0];
	const struct input_entry *last = run->inputs.count ? &run->inputs.entries[run->inputs.count - 1] : NULL;

	return has_valid_indices(scenario, incoming) && incoming->time_ns < TIME_MAX_NS && query < INT64_MAX / 2 &&
	       steps_begun <= scenario->step_count + 1 &&
	       (incoming->node == UINT32_MAX || is_log_of_real_server(scenario, incoming) ||
		incoming->node < scenario->node_count + scenario_has_server_programs(scenario)) &&
	       incoming->service < SERVICE_COUNT &&
	       (!last || (last->query < query && last->incoming.time_ns <= incoming->time_ns));
}

static bool parse_trigger(struct recorded_run *run, const char *line)
{
	const struct scenario *scenario = &run->set.scenarios[0];
	struct scenario_program *programs = (struct scenario_program *)(uintptr_t)scenario->programs;
	unsigned program, when, step;

	if (sscanf(line, "begins %u %u %u", &program, &when, &step) != 3 || program >= scenario->program_count ||
	    when > PROGRAM_WITH_STEP)
		return false;
	programs[program].trigger = (enum program_trigger)when;
	programs[program].step = step;
	return true;
}

/* Reads one record. Returns false at the end of the recording, and on damage. */
static bool read_input(FILE *file, struct recorded_run *run, bool *is_damaged)
{
	unsigned kind, service, count, steps_begun;
	struct incoming incoming = {0};
	uint64_t query;
	char line[256], *data;

	*is_damaged = true;
	if (!fgets(line, sizeof line, file))
		return false;
	if (parse_trigger(run, line)) {
		*is_damaged = false;
		return true;
	}
	if (strcmp(line, "daemons real\n") == 0) {
		run->set.scenarios[0].daemons = "corosync"; /* only selects the kind of daemon: none is started */
		*is_damaged = false;
		return true;
	}
	if (strcmp(line, BOOT_LINE) == 0 || strcmp(line, LATE_BOOT_LINE) == 0) {
		run->set.scenarios[0].boot_order = strcmp(line, BOOT_LINE) == 0 ? BOOT_ORDER_CHOSEN : BOOT_ORDER_LATE;
		*is_damaged = false;
		return true;
	}
	if (sscanf(line, "end %u", &count) == 1) {
		*is_damaged = count != run->inputs.count;
		return false;
	}
	if (sscanf(line, "input %" SCNu64 " %u %" SCNu64 " %u %u %u %u %u %u %zu", &query, &steps_begun,
		   &incoming.time_ns, &kind, &incoming.node, &incoming.program, &incoming.connection, &service,
		   &incoming.number, &incoming.size) != 10)
		return false;
	incoming.kind = (enum incoming_kind)kind;
	incoming.service = (enum corosync_service)service;
	if (!is_valid(run, query, steps_begun, &incoming) || !(data = read_blob(file, incoming.size)))
		return false;
	incoming.data = data;
	inputs_add(&run->inputs, query, steps_begun, &incoming);
	free(data);
	*is_damaged = false;
	return true;
}

static int fail(const char *path, const char *what, char *message, size_t message_size)
{
	(void)snprintf(message, message_size, "%s: %s", path, what);
	return -1;
}

/* 0, or -1 with a message. */
static int fit_inputs(const char *path, struct recorded_run *run, char *message, size_t message_size)
{
	const struct run_options options = {.has_seed = run->has_seed, .seed = run->seed};
	uint32_t count = run->inputs.count,
		 delivered = recorded_inputs_fit(run->set.scenarios, &options, &run->inputs);

	if (delivered == count)
		return 0;
	(void)snprintf(
		message, message_size,
		"%s: the recording cannot be replayed completely: its scenario ends after %u of its %u inputs; "
		"replay it with the votesim that made it, or record the run again",
		path, delivered, count);
	recorded_run_free(run);
	return -1;
}

/* A recording names what its power losses did. One without these keys was made when a disk lost nothing by default. */
static void add_missing_disk_keys(struct scenario *scenario)
{
	if (!scenario_has_user_programs(scenario))
		return;
	if (!scenario->unsynced)
		scenario->unsynced = UNSYNCED_KEPT;
	if (!scenario->writeback_ns)
		scenario->writeback_ns = WRITEBACK_NEVER;
}

int recorded_run_read(const char *path, struct recorded_run *run, char *message, size_t message_size)
{
	FILE *file = fopen(path, "re");
	char *yaml = NULL;
	size_t size = 0;
	bool is_damaged = false;
	int error;

	memset(run, 0, sizeof *run);
	if (!file)
		return fail(path, strerror(errno), message, message_size);
	if (!read_head(file, run, &yaml, &size)) {
		fclose(file);
		return fail(path, DAMAGED, message, message_size);
	}
	error = scenario_parse(yaml, size, path, &run->set, message, message_size);
	free(yaml);
	if (error == 0 && run->set.count == 1) {
		add_missing_disk_keys(run->set.scenarios);
		version_1_pin(run->set.scenarios); /* a later recording names its transport, and has BOOT_LINE */
	}
	while (error == 0 && run->set.count == 1 && read_input(file, run, &is_damaged))
		;
	fclose(file);
	if (error)
		return -1;
	if (!is_damaged && run->set.count == 1)
		return fit_inputs(path, run, message, message_size);
	recorded_run_free(run);
	return fail(path, DAMAGED, message, message_size);
}

void recorded_run_free(struct recorded_run *run)
{
	inputs_free(&run->inputs);
	scenario_free(&run->set);
	memset(run, 0, sizeof *run);
}
