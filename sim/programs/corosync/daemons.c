#include "sim/programs/corosync/daemons.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/conf/conf.h"
#include "sim/programs/corosync/daemon_packets.h"
#include "sim/world/real/daemon_log.h"
#include "sim/programs/corosync/call_budget.h"
#include "sim/programs/corosync/daemon_process.h"
#include "sim/programs/corosync/devices.h"
#include "sim/programs/corosync/workload_processes.h"
#include "sim/machine/program_processes.h"
#include "sim/machine/turns.h"

static const unsigned char daemon_client[] = {
#embed "daemon-client"
};
#define CLIENT "client"
#define MONITOR_ARGUMENTS (2 + REAL_NODES_MAX)
#define LARGE_PIPE_BYTES (1 << 20)
#define EXIT_SPIN_NS (10 * SCENARIO_MS)
#define EXIT_HANG_NS (250 * SCENARIO_MS) /* counts only when the budget of calls has run out */

struct client_process { /* a client or a monitor: daemon_client.c */
	struct process process;
	int input; /* the pipe for its commands; -1: it is not running */
};

struct daemon {
	struct process process;
	struct client_process monitor;
	struct client_process shutdown; /* the process that requests it */
	enum stop_method stop_method;
	char error[REAL_TEXT_MAX];     /* the most telling error in its log */
	char last_line[REAL_TEXT_MAX]; /* the last output that is not a log line, such as a failed assertion */
	bool is_stopping;              /* a clean stop is under way */
	bool needs_request;            /* the daemon has not been asked to stop yet */
	bool stops_by_itself;          /* it has logged that, whoever has asked it */
	bool needs_wipe;
	bool has_ring;
	bool has_unloaded;     /* votequorum, on its way to exit */
	bool has_spun_at_exit; /* and that was reported */
	uint32_t stored_votes; /* expected votes to store before its first start; 0: none */
	bool is_killed;        /* by daemons_kill(), and not reported yet */
};

struct daemons {
	struct daemons_plan plan;
	struct daemon_build build;
	char program[PATH_MAX];  /* the path of daemon_client.c's executable */
	struct daemon *daemons;  /* by node */
	struct devices *devices; /* NULL: there is no quorum server */
	struct client_process *clients;
	uint32_t client_count;
	struct workload_processes *workload;
	struct call_budget budget;
	struct daemon_packets *packets;
};

/* ---- starting ---- */

struct daemons *daemons_open(const struct daemons_plan *plan, char *why, size_t why_size)
{
	struct daemons *daemons = allocate(1, sizeof *daemons);

	daemons->plan = *plan;
	snprintf(daemons->program, sizeof daemons->program, "%s/" CLIENT, nodes_run_directory());
	if (!engine_write_file(CLIENT, daemon_client, sizeof daemon_client, 0755)) {
		snprintf(why, why_size, "cannot write %s: %s", daemons->program, strerror(errno));
		free(daemons);
		return NULL;
	}
	daemon_build_find(&daemons->build, &daemons->plan);
	daemons->budget = call_budget_of(plan->scenario);
	daemons->packets = daemon_packets_open(&daemons->plan, &daemons->budget);
	daemons->devices = devices_open(&daemons->build);
	daemons->workload = workload_processes_open(&daemons->build);
	daemons->daemons = allocate(plan->scenario->node_count, sizeof *daemons->daemons);
	for (uint32_t i = 0; i < plan->scenario->node_count; i++) {
		daemons->daemons[i].monitor.input = daemons->daemons[i].shutdown.input = -1;
		daemons->daemons[i].shutdown.process = NO_PROCESS;
		daemons->daemons[i].needs_wipe = true; /* hides the state of the host's corosync */
		daemons->daemons[i].stored_votes = plan->scenario->nodes[i].stored_expected_votes;
		daemons->daemons[i].process = daemons->daemons[i].monitor.process = NO_PROCESS;
	}
	daemons_add_clients(daemons);
	return daemons;
}

void daemons_add_clients(struct daemons *daemons)
{
	const uint32_t count = daemons->plan.scenario->client_count;

	if (count > daemons->client_count)
		daemons->clients = reallocate(daemons->clients, count, sizeof *daemons->clients);
	while (daemons->client_count < count)
		daemons->clients[daemons->client_count++] =
			(struct client_process){.process = NO_PROCESS, .input = -1};
}

static void start_client_process(struct daemons *daemons, struct client_process *client, uint32_t node,
				 const char *const *arguments)
{
	int ends[2];

	ALWAYS_GETS(pipe2(ends, O_CLOEXEC) == 0);
	if (daemons->plan.scenario->version == VQ_VERSION_NEXT) /* its commands may be large */
		(void)fcntl(ends[1], F_SETPIPE_SZ, LARGE_PIPE_BYTES);
	client->input = ends[1];
	(void)daemon_process_start(&daemons->build, ORIGIN_CLIENT, &client->process, node, arguments, &ends[0]);
	close(ends[0]);
}

static const char *role_of(const struct scenario *scenario, const struct scenario_client *client)
{
	if (client->library == LIBRARY_QUORUM)
		return client->model ? "quorum1" : "quorum0";
	return scenario->version == VQ_VERSION_NEXT ? "next" : "client";
}

static void start_client(struct daemons *daemons, uint32_t index)
{
	const struct scenario_client *client = &daemons->plan.scenario->clients[index];
	const char *role = role_of(daemons->plan.scenario, client);
	char callbacks[16], slow_ns[24], in_callback[16];
	const char *const arguments[] = {daemons->program, role,        callbacks, client->manual ? "1" : "0",
					 slow_ns,          in_callback, NULL};

	snprintf(callbacks, sizeof callbacks, "%u", client->callbacks);
	snprintf(slow_ns, sizeof slow_ns, "%llu", (unsigned long long)client->slow_ns);
	snprintf(in_callback, sizeof in_callback, "%u", (unsigned)client->in_callback);
	start_client_process(daemons, &daemons->clients[index], client->node, arguments);
}

static void start_monitor(struct daemons *daemons, uint32_t node)
{
	const struct scenario *scenario = daemons->plan.scenario;
	const char *arguments[MONITOR_ARGUMENTS + 1] = {daemons->program, "monitor"};
	char ids[REAL_NODES_MAX][12];

	for (uint32_t i = 0; i < scenario->node_count - (daemons->devices != NULL) && i < REAL_NODES_MAX; i++) {
		snprintf(ids[i], sizeof ids[i], "%u", scenario->nodes[i].nodeid);
		arguments[2 + i] = ids[i];
	}
	start_client_process(daemons, &daemons->daemons[node].monitor, node, arguments);
}

/* ---- stopping ---- */

static void close_client(struct client_process *client)
{
	if (client->input >= 0)
		close(client->input);
	client->input = -1;
	daemon_process_close(&client->process);
}

static void kill_client(struct daemons *daemons, struct client_process *client)
{
	daemon_process_kill(&daemons->build, &client->process);
	close_client(client);
}

/* SIGSTOP and SIGCONT pause and resume them. */
static void signal_all_processes(struct daemons *daemons, uint32_t node, int signal)
{
	struct engine *engine = daemons->plan.engine;

	for (const struct shared_thread *each = NULL;
	     (each = program_next_process(turns_shared_state(engine), DAEMON_PROGRAM(node), each));)
		if (signal == SIGKILL)
			engine_signal(engine, (pid_t)each->host_pid, signal);
		else
			engine_pause(engine, (pid_t)each->host_pid, signal == SIGSTOP);
}

/* SIGURG makes clients give up connecting to this daemon. */
static void clean_up_daemon(struct daemons *daemons, uint32_t node)
{
	signal_all_processes(daemons, node, SIGKILL);
	daemon_process_close(&daemons->daemons[node].process);
	kill_client(daemons, &daemons->daemons[node].monitor);
	kill_client(daemons, &daemons->daemons[node].shutdown);
	workload_processes_daemon_gone(daemons->workload, node);
	for (uint32_t i = 0; i < daemons->plan.scenario->client_count; i++)
		if (daemons->plan.scenario->clients[i].node == node && daemons->clients[i].process.pid)
			engine_signal(daemons->plan.engine, daemons->clients[i].process.pid, SIGURG);
}

static void kill_daemon(struct daemons *daemons, uint32_t node)
{
	daemon_process_kill(&daemons->build, &daemons->daemons[node].process);
	clean_up_daemon(daemons, node);
}

void daemons_power_off(struct daemons *daemons, uint32_t node)
{
	if (daemons->devices)
		devices_power_off(daemons->devices, node);
	workload_processes_power_off(daemons->workload, node);
	kill_daemon(daemons, node);
	for (uint32_t i = 0; i < daemons->plan.scenario->client_count; i++)
		if (daemons->plan.scenario->clients[i].node == node)
			kill_client(daemons, &daemons->clients[i]);
}

static void remove_files(const struct machine *machine, const char *directory, const char *prefix)
{
	char path[PATH_MAX];
	const struct dirent *entry;
	DIR *entries;

	snprintf(path, sizeof path, "/proc/%ld/root%s", (long)machine->init_pid, directory);
	entries = machine->init_pid ? opendir(path) : NULL;
	while (entries && (entry = readdir(entries)))
		if (strncmp(entry->d_name, prefix, strlen(prefix)) == 0)
			(void)unlinkat(dirfd(entries), entry->d_name, 0); /* fails for directories, which stay */
	if (entries)
		closedir(entries);
}

static const char *state_directory(const struct scenario *scenario)
{
	const char *given = scenario->conf ? conf_map_text(&scenario->conf->map, "system.state_dir", "") : "";

	return *given == '/' ? given : "/var/lib/corosync";
}

/* Removes corosync's last ring id, its tracked expected votes and its log. */
static void wipe_disk(const struct machine *machine, const char *state)
{
	remove_files(machine, state, "ringid_");
	remove_files(machine, state, "ev_tracking");
	remove_files(machine, "/var/lib/corosync", "");
	remove_files(machine, "/var/log/corosync", "");
}

/* In the format of expected_votes_tracking: a 32-bit number. */
static void store_votes(const struct machine *machine, const char *state, uint32_t votes)
{
	char path[PATH_MAX];

	snprintf(path, sizeof path, "/proc/%ld/root%s/ev_tracking", (long)machine->init_pid, state);
	if (machine->init_pid)
		(void)write_new_file(path, &votes, sizeof votes, 0600);
}

static void start_daemon(struct daemons *daemons, uint32_t node)
{
	const char *const corosync[] = {daemons->plan.scenario->daemons, "-f", NULL};
	struct daemon *daemon = &daemons->daemons[node];

	if (daemon->process.pid)
		kill_daemon(daemons, node);
	if (daemon->needs_wipe)
		wipe_disk(&daemons->plan.machines[node], state_directory(daemons->plan.scenario));
	if (daemon->stored_votes)
		store_votes(&daemons->plan.machines[node], state_directory(daemons->plan.scenario),
			    daemon->stored_votes);
	daemon->stored_votes = 0;
	*daemon->error = *daemon->last_line = '\0';
	daemon->stop_method = STOP_SIGNAL;
	daemon->has_ring = daemon->has_unloaded = daemon->has_spun_at_exit = daemon->stops_by_itself = false;
	daemon->is_stopping = daemon->needs_request = daemon->needs_wipe = daemon->is_killed = false;
	if (!daemon_process_start(&daemons->build, ORIGIN_DAEMON, &daemon->process, node, corosync, NULL))
		return;
	daemon_packets_follow(daemons->packets, node, daemon->process.pid);
	start_monitor(daemons, node);
}

void daemons_step_begins(struct daemons *daemons, const struct step *step)
{
	daemons->budget.drops =
		step->link_has_mtu || step->link_loss_ppm || (daemons->budget.drops && step->verb != VERB_HEAL);
	for (uint32_t i = 0; i < step->nodes.count && step->wipe; i++)
		daemons->daemons[step->nodes.index[i]].needs_wipe = true;
	for (uint32_t i = 0; i < step->nodes.count && step->verb == VERB_STOP; i++)
		if (!daemons->daemons[step->nodes.index[i]].is_stopping)
			daemons->daemons[step->nodes.index[i]].stop_method = step->via;
}

void daemons_close(struct daemons *daemons)
{
	if (!daemons)
		return;
	daemon_packets_close(daemons->packets);
	devices_close(daemons->devices);
	workload_processes_close(daemons->workload);
	for (uint32_t i = 0; i < daemons->plan.scenario->node_count; i++) {
		daemon_process_close(&daemons->daemons[i].process);
		close_client(&daemons->daemons[i].monitor);
		close_client(&daemons->daemons[i].shutdown);
	}
	for (uint32_t i = 0; i < daemons->plan.scenario->client_count; i++)
		close_client(&daemons->clients[i]);
	free(daemons->daemons);
	free(daemons->clients);
	free(daemons);
}

/* ---- events and commands from the world ---- */

void daemons_kill(struct daemons *daemons, uint32_t node)
{
	daemons->daemons[node].is_killed = true;
	signal_all_processes(daemons, node, SIGSTOP);
}

/* Omits the unused end, so that the pipe of a process that is blocked in a call holds many commands. */
static void write_command(struct daemons *daemons, const struct client_process *client, struct real_command command)
{
	const unsigned char *bytes = (const unsigned char *)&command;

	if (client->input < 0)
		return;
	command.size = sizeof command;
	while (command.size > offsetof(struct real_command, round) + sizeof command.round && !bytes[command.size - 1])
		command.size--;
	(void)!write(client->input, &command, command.size);
	turns_wake_process(daemons->plan.engine, client->process.pid);
}

/* The quorum device depends on corosync, so it has to exit first. */
static void request_stop_if_ready(struct daemons *daemons, uint32_t node)
{
	struct daemon *daemon = &daemons->daemons[node];
	const char *const shutdown[] = {daemons->program, "shutdown",
					daemon->stop_method == STOP_SHUTDOWN ? "0" : "1", NULL};

	if (!daemon->needs_request || (daemons->devices && devices_is_running(daemons->devices, node)))
		return;
	daemon->needs_request = false;
	if (daemon->process.pid && daemon->stop_method == STOP_SIGNAL)
		engine_signal(daemons->plan.engine, daemon_packets_pid(daemons->packets, node), SIGTERM);
	else if (daemon->process.pid)
		start_client_process(daemons, &daemon->shutdown, node, shutdown);
}

void daemons_node_event(struct daemons *daemons, enum node_news event, uint32_t node)
{
	struct daemon *daemon = &daemons->daemons[node];

	if (daemons->devices && devices_server_event(daemons->devices, event, node))
		return;
	switch (event) {
	case NODE_BOOTS:
		start_daemon(daemons, node);
		break;
	case NODE_STOPS:
		daemon->is_stopping = daemon->needs_request = true;
		if (daemons->devices)
			devices_command(daemons->devices, node, &(struct real_command){.kind = REAL_CMD_DEVICE_STOP});
		request_stop_if_ready(daemons, node);
		break;
	case NODE_DIES:
		if (!daemon->is_stopping && !daemon->stops_by_itself)
			kill_daemon(daemons, node);
		break;
	case NODE_LOSES_POWER:
		kill_daemon(daemons, node);
		break;
	case NODE_PAUSES:
	case NODE_RESUMES:
		signal_all_processes(daemons, node, event == NODE_PAUSES ? SIGSTOP : SIGCONT);
		break;
	case NODE_RELOADS:
		write_command(daemons, &daemon->monitor, (struct real_command){.kind = REAL_CMD_RELOAD});
		break;
	case NODE_CANCELS_WAIT_FOR_ALL:
		write_command(daemons, &daemon->monitor, (struct real_command){.kind = REAL_CMD_CANCEL_WAIT_FOR_ALL});
		break;
	default:
		break;
	}
}

static void report_spin(struct daemons *daemons, uint32_t node)
{
	pid_t pid = daemons->daemons[node].process.pid ? daemon_packets_pid(daemons->packets, node) : 0;
	struct process_spin spin = pid ? turns_process_spin(daemons->plan.engine, pid) : (struct process_spin){0};

	if (spin.duration_ns >= SCENARIO_MS)
		daemon_report(&daemons->plan, node,
			      &(struct real_message){.kind = REAL_MSG_SPIN,
						     .value = (uint32_t)(spin.duration_ns / SCENARIO_MS),
						     .has_input = spin.has_input});
}

void daemons_send(struct daemons *daemons, const struct outgoing *outgoing)
{
	const struct real_command *command = outgoing->data;

	if (outgoing->client == CLIENT_WORKLOAD) {
		workload_processes_send(daemons->workload, outgoing);
	} else if (command->kind >= REAL_CMD_DEVICE_START) {
		devices_command(daemons->devices, outgoing->node, command);
	} else if (outgoing->client == CLIENT_MONITOR) {
		if (command->kind == REAL_CMD_QUERY)
			report_spin(daemons, outgoing->node);
		write_command(daemons, &daemons->daemons[outgoing->node].monitor, *command);
	} else if (command->kind == REAL_CMD_KILL) {
		kill_client(daemons, &daemons->clients[outgoing->client]);
	} else {
		if (daemons->clients[outgoing->client].input < 0)
			start_client(daemons, outgoing->client);
		write_command(daemons, &daemons->clients[outgoing->client], *command);
	}
}

/* ---- their output ---- */

struct daemon_source {
	struct daemons *daemons;
	uint32_t node, client; /* or CLIENT_MONITOR */
};

static void on_message_line(void *ctx, uint32_t output, const char *line, size_t size)
{
	const struct daemon_source *source = ctx;

	if (output == 0 && source->client == CLIENT_MONITOR)
		daemon_packets_check_decoding(source->daemons->packets, line, size);
	if (output == 0)
		daemon_report_line(&source->daemons->plan, source->node, source->client, line, size);
}

/* libqb prints such lines when a dying daemon saves its blackbox. */
static bool is_blackbox_line(const char *line)
{
	return strncmp(line, "Ringbuffer:", 11) == 0 || strncmp(line, " ->", 3) == 0 || strncmp(line, " =>", 3) == 0;
}

/*
 * Remembers why the daemon may exit: the reason of "... failed to load for reason 'configuration error: ...'", a line
 * "error [MAIN ] parse error in config: ...", or else the first message of level error or higher.
 */
static void note_error(struct daemon *daemon, const char *line, size_t size)
{
	static const char refused[] = "configuration error: ", unparsed[] = "parse error in config: ";
	static const char *const levels[] = {" error ", " crit ", " alert ", " emerg "};
	char text[REAL_TEXT_MAX];

	snprintf(text, sizeof text, "%.*s", (int)size, line);
	if (*text && !strstr(text, "] ") && !is_blackbox_line(text))
		memcpy(daemon->last_line, text, sizeof text);
	if (strstr(text, unparsed) && strstr(text, levels[0]))
		snprintf(daemon->error, sizeof daemon->error, "%s", strstr(text, levels[0]) + 1);
	if (strstr(text, refused)) {
		snprintf(daemon->error, sizeof daemon->error, "%s", strstr(text, refused));
		for (size_t end = strlen(daemon->error); end && strchr("' .", daemon->error[end - 1]);)
			daemon->error[--end] = '\0';
	}
	for (size_t i = 0; i < countof(levels) && !*daemon->error; i++) {
		const char *at = strstr(text, levels[i]), *end = at ? strstr(at, "] ") : NULL;

		if (end)
			snprintf(daemon->error, sizeof daemon->error, "%s", end + 2);
	}
}

static void note_progress(struct daemons *daemons, uint32_t node, const char *text)
{
	const struct daemon_log_line line = daemon_log_parse(text);

	daemons->daemons[node].stops_by_itself |=
		daemon_log_announces_stop(&line, daemons->plan.scenario->nodes[node].nodeid);
	daemons->daemons[node].has_unloaded |= line.kind == DAEMON_LOG_VOTEQUORUM_UNLOADED;
	if (line.kind != DAEMON_LOG_NEW_RING)
		return;
	if (daemons->daemons[node].has_ring)
		network_note_new_ring(daemons->plan.network, node);
	daemons->daemons[node].has_ring = true;
}

static void on_log_line(void *ctx, uint32_t, const char *line, size_t size)
{
	const struct daemon_source *source = ctx;
	char text[REAL_TEXT_MAX];

	snprintf(text, sizeof text, "%.*s", (int)size, line);
	note_error(&source->daemons->daemons[source->node], line, size);
	note_progress(source->daemons, source->node, text);
	source->daemons->plan.on_input(
		source->daemons->plan.ctx,
		&(struct incoming){.kind = IN_LOG, .node = source->node, .data = line, .size = size});
}

/* A client that the build's libraries have crashed must not look like a daemon that does not answer. */
static void report_client_exit(struct daemon_source *source, int status)
{
	const struct real_message message = {.kind = REAL_MSG_EXITED, .value = (uint32_t)status};
	const struct daemons_plan *plan = &source->daemons->plan;
	char line[REAL_LINE_MAX], how[REAL_TEXT_MAX];

	if (source->client != CLIENT_MONITOR) {
		on_message_line(source, 0, line, real_message_format(&message, line));
	} else if (status && status != 128 + SIGKILL && status != 128 + SIGTERM) {
		snprintf(line, sizeof line,
			 "votesim's monitor on node %u, a client of corosync's libraries, crashed with %s",
			 plan->scenario->nodes[source->node].nodeid, exit_status_text(status, how));
		daemon_report_loss(plan, LOST_STUCK, line);
	}
}

static bool collect_client(struct daemons *daemons, struct client_process *client, uint32_t node, uint32_t index)
{
	struct daemon_source source = {daemons, node, index};
	bool has_input;
	int status;

	if (!process_had_activity(&client->process))
		return false;
	has_input = process_read(&client->process, on_message_line, &source);
	if (!process_reap(&client->process, false, &status))
		return has_input;
	process_read(&client->process, on_message_line, &source);
	close_client(client);
	report_client_exit(&source, status);
	return true;
}

static bool collect_shutdown(struct daemons *daemons, uint32_t node)
{
	struct daemon *daemon = &daemons->daemons[node];
	struct daemon_source source = {daemons, node, CLIENT_MONITOR};
	int status;

	if (!process_reap(&daemon->shutdown.process, false, &status))
		return false;
	process_read(&daemon->shutdown.process, on_message_line, &source);
	close_client(&daemon->shutdown);
	if (status > 128) /* 1 is a refusal */
		report_client_exit(&source, status);
	if (status != 0 || daemon->stop_method == STOP_SYSTEMD)
		engine_signal(daemons->plan.engine, daemon_packets_pid(daemons->packets, node), SIGTERM);
	return true;
}

static void report_exit(struct daemons *daemons, uint32_t node, int status)
{
	const struct daemon *daemon = &daemons->daemons[node];
	const char *error = status_is_signal(status) || !*daemon->error ? daemon->last_line : daemon->error;
	char how[REAL_TEXT_MAX];

	if (!*error && !daemon->is_stopping)
		error = exit_status_text(status, how);
	daemons->plan.on_input(daemons->plan.ctx, &(struct incoming){.kind = IN_DAEMON_EXITED,
								     .node = node,
								     .exit_status = (uint32_t)status,
								     .data = error,
								     .size = strlen(error)});
}

static bool collect_daemon(struct daemons *daemons, uint32_t node)
{
	struct daemon *daemon = &daemons->daemons[node];
	struct daemon_source source = {daemons, node, CLIENT_MONITOR};
	const bool is_active = process_had_activity(&daemon->process);
	bool has_input = is_active && process_read(&daemon->process, on_log_line, &source);
	int status;

	has_input = collect_client(daemons, &daemon->monitor, node, CLIENT_MONITOR) || has_input;
	has_input = collect_shutdown(daemons, node) || has_input;
	if (daemon->is_killed) {
		kill_daemon(daemons, node);
		daemon->is_killed = false;
		report_exit(daemons, node, 128 + SIGKILL);
		return true;
	}
	if (!is_active || !process_reap(&daemon->process, false, &status))
		return has_input;
	process_read(&daemon->process, on_log_line, &source);
	clean_up_daemon(daemons, node);
	report_exit(daemons, node, status);
	return true;
}

bool daemons_collect(struct daemons *daemons)
{
	bool has_input = daemons->devices && devices_collect(daemons->devices);

	for (uint32_t i = 0; i < daemons->plan.scenario->node_count; i++) {
		request_stop_if_ready(daemons, i);
		has_input = collect_daemon(daemons, i) || has_input;
	}
	for (uint32_t i = 0; i < daemons->plan.scenario->client_count; i++)
		has_input =
			collect_client(daemons, &daemons->clients[i], daemons->plan.scenario->clients[i].node, i) ||
			has_input;
	return workload_processes_collect(daemons->workload) || has_input;
}

/* ---- daemons that spin ---- */

static bool is_exiting(const struct daemon *daemon)
{
	return daemon->process.pid && daemon->has_unloaded && !daemon->is_killed;
}

bool daemons_are_exiting(const struct daemons *daemons)
{
	for (uint32_t node = 0; node < daemons->plan.scenario->node_count; node++)
		if (is_exiting(&daemons->daemons[node]))
			return true;
	return false;
}

/* False: the daemon has not been spinning for that long on its way to exit. */
static bool report_exit_spin(struct daemons *daemons, uint32_t node, enum real_message_kind kind, uint64_t min_ns)
{
	struct process_spin spin;

	if (!is_exiting(&daemons->daemons[node]))
		return false;
	spin = turns_process_spin(daemons->plan.engine, daemon_packets_pid(daemons->packets, node));
	if (spin.duration_ns < min_ns)
		return false;
	daemon_report(&daemons->plan, node,
		      &(struct real_message){.kind = kind, .value = (uint32_t)(spin.duration_ns / SCENARIO_MS)});
	return true;
}

/* The checker learns of it at once, because the other nodes are about to miss the daemon's leave message. */
static bool report_new_exit_spins(struct daemons *daemons)
{
	bool has_reported = false;

	for (uint32_t node = 0; node < daemons->plan.scenario->node_count; node++)
		if (!daemons->daemons[node].has_spun_at_exit &&
		    report_exit_spin(daemons, node, REAL_MSG_EXIT_SPINS, EXIT_SPIN_NS))
			has_reported = daemons->daemons[node].has_spun_at_exit = true;
	return has_reported;
}

/* The run can then continue. */
static bool kill_hung_exits(struct daemons *daemons)
{
	bool has_killed = false;

	for (uint32_t node = 0; node < daemons->plan.scenario->node_count; node++) {
		if (!report_exit_spin(daemons, node, REAL_MSG_EXIT_HANGS, EXIT_HANG_NS))
			continue;
		kill_daemon(daemons, node);
		report_exit(daemons, node, 128 + SIGKILL);
		has_killed = true;
	}
	return has_killed;
}

void daemons_report_runaway(struct daemons *daemons, pid_t pid)
{
	for (uint32_t node = 0; node < daemons->plan.scenario->node_count; node++)
		if (daemons->daemons[node].process.pid && daemon_packets_pid(daemons->packets, node) == pid)
			daemon_report(&daemons->plan, node, &(struct real_message){.kind = REAL_MSG_RUNAWAY});
}

bool daemons_check_spins(struct daemons *daemons)
{
	static const char why[] = "the daemons or their clients keep making system calls without a pause, so the run "
				  "was given up";
	const struct daemons_plan *plan = &daemons->plan;

	if (!call_budget_runs_out(&daemons->budget, turns_shared_state(plan->engine)->total_calls,
				  engine_now_ns(plan->engine)))
		return report_new_exit_spins(daemons);
	if (kill_hung_exits(daemons))
		return true;
	if (!daemons->budget.ends_run)
		return false;
	daemons->budget.ends_run = false;
	if (daemons->budget.credit_left)
		daemon_report_loss(plan, LOST_STUCK, why);
	else
		daemon_report_loss(plan, LOST_ERROR,
				   "retransmissions have cost too many system calls: give the path that drops "
				   "packets more latency, or heal it sooner");
	return true;
}

uint64_t daemons_next_ns(const struct daemons *daemons)
{
	return call_budget_next_ns(&daemons->budget, engine_now_ns(daemons->plan.engine));
}

struct daemon_packets *daemons_packets(const struct daemons *daemons)
{
	return daemons->packets;
}
