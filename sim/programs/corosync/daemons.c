#include "sim/programs/corosync/daemons.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/conf/conf.h"
#include "sim/programs/corosync/daemon_process.h"
#include "sim/programs/corosync/devices.h"
#include "sim/machine/embedded_file.h"

EMBED_FILE(daemon_client, DAEMON_CLIENT_FILE)
#define CLIENT "client"

#define WORDS_MAX 512u

struct talker { /* a process that is led by lines */
	struct process process;
	int input; /* -1: it has not begun */
};

struct daemon {
	struct process process;
	struct talker observer;
	char words[WORDS_MAX]; /* of its last complaint */
	char last[WORDS_MAX];  /* that stood outside of its log: "… Assertion `…' failed." */
	bool stops;            /* it was told to, and ends by itself */
	bool is_to_stop;       /* but has not got its signal yet */
	bool has_new_disk;
	uint32_t stored_votes; /* expected votes that its disk is to have when it boots first; 0: none */
	bool is_killed;        /* and the world does not know it yet */
};

struct daemons {
	struct daemons_plan plan;
	struct daemon_build build;
	char client[PATH_MAX];   /* the program */
	struct daemon *daemons;  /* by node */
	struct devices *devices; /* NULL: none asks a server */
	struct talker *clients;
};

/* ---- beginning ---- */

struct daemons *daemons_open(const struct daemons_plan *plan, char *why, size_t why_size)
{
	struct daemons *daemons = allocate(1, sizeof *daemons);

	daemons->plan = *plan;
	snprintf(daemons->client, sizeof daemons->client, "%s/" CLIENT, nodes_run_directory());
	if (!write_new_file(daemons->client, daemon_client, (size_t)(daemon_client_end - daemon_client), 0755) ||
	    chmod(daemons->client, 0755) != 0) {
		snprintf(why, why_size, "%s cannot be written: %s", daemons->client, strerror(errno));
		free(daemons);
		return NULL;
	}
	daemon_build_find(&daemons->build, &daemons->plan);
	daemons->devices = devices_open(&daemons->build);
	daemons->daemons = allocate(plan->scenario->node_count, sizeof *daemons->daemons);
	daemons->clients = allocate(plan->scenario->client_count, sizeof *daemons->clients);
	for (uint32_t i = 0; i < plan->scenario->node_count; i++) {
		daemons->daemons[i].observer.input = -1;
		daemons->daemons[i].has_new_disk =
			true; /* this machine's own corosync may have left something there */
		daemons->daemons[i].stored_votes = plan->scenario->nodes[i].stored_expected_votes;
		daemons->daemons[i].process = daemons->daemons[i].observer.process = NO_PROCESS;
	}
	for (uint32_t i = 0; i < plan->scenario->client_count; i++) {
		daemons->clients[i].input = -1;
		daemons->clients[i].process = NO_PROCESS;
	}
	return daemons;
}

static void begin_talker(struct daemons *daemons, struct talker *talker, uint32_t node, const char *const *arguments)
{
	int ends[2];

	ALWAYS_GETS(pipe2(ends, O_CLOEXEC) == 0);
	talker->input = ends[1];
	(void)daemon_process_begin(&daemons->build, &talker->process, node, arguments, &ends[0]);
	close(ends[0]);
}

static void begin_client(struct daemons *daemons, uint32_t client)
{
	const struct scenario_client *told = &daemons->plan.scenario->clients[client];
	char callbacks[16], slow[24];
	const char *const arguments[] = {daemons->client,
					 callbacks,
					 told->manual ? "1" : "0",
					 slow,
					 told->in_callback == VERB_NONE ? "-" : verb_name(told->in_callback),
					 NULL};

	snprintf(callbacks, sizeof callbacks, "%u", told->callbacks);
	snprintf(slow, sizeof slow, "%llu", (unsigned long long)told->slow_ns);
	begin_talker(daemons, &daemons->clients[client], told->node, arguments);
}

/* ---- ending ---- */

static void stop_talker(struct talker *talker)
{
	if (talker->input >= 0)
		close(talker->input);
	talker->input = -1;
	daemon_process_forget(&talker->process);
}

static void kill_talker(struct daemons *daemons, struct talker *talker)
{
	daemon_process_kill(&daemons->build, &talker->process);
	stop_talker(talker);
}

/* Clients that wait for a connection to this daemon wait no longer. */
static void forget_daemon(struct daemons *daemons, uint32_t node)
{
	daemon_process_forget(&daemons->daemons[node].process);
	kill_talker(daemons, &daemons->daemons[node].observer);
	for (uint32_t i = 0; i < daemons->plan.scenario->client_count; i++)
		if (daemons->plan.scenario->clients[i].node == node && daemons->clients[i].process.pid)
			engine_signal(daemons->plan.engine, daemons->clients[i].process.pid, SIGURG);
}

static void kill_daemon(struct daemons *daemons, uint32_t node)
{
	daemon_process_kill(&daemons->build, &daemons->daemons[node].process);
	forget_daemon(daemons, node);
}

void daemons_power_off(struct daemons *daemons, uint32_t node)
{
	if (daemons->devices)
		devices_cut(daemons->devices, node);
	kill_daemon(daemons, node);
	for (uint32_t i = 0; i < daemons->plan.scenario->client_count; i++)
		if (daemons->plan.scenario->clients[i].node == node)
			kill_talker(daemons, &daemons->clients[i]);
}

static void remove_files(const struct machine *machine, const char *directory, const char *prefix)
{
	char path[PATH_MAX];
	const struct dirent *entry;
	DIR *all;

	snprintf(path, sizeof path, "/proc/%ld/root%s", (long)machine->init_pid, directory);
	all = machine->init_pid ? opendir(path) : NULL;
	while (all && (entry = readdir(all)))
		if (strncmp(entry->d_name, prefix, strlen(prefix)) == 0)
			(void)unlinkat(dirfd(all), entry->d_name, 0); /* folders stay */
	if (all)
		closedir(all);
}

static const char *state_directory(const struct scenario *scenario)
{
	const char *given = scenario->conf ? conf_map_text(&scenario->conf->map, "system.state_dir", "") : "";

	return *given == '/' ? given : "/var/lib/corosync";
}

/* What corosync keeps there: the number of its last ring, and expected votes that it tracks; and its log. */
static void wipe_disk(const struct machine *machine, const char *state)
{
	remove_files(machine, state, "ringid_");
	remove_files(machine, state, "ev_tracking");
	remove_files(machine, "/var/lib/corosync", "");
	remove_files(machine, "/var/log/corosync", "");
}

/* As corosync tracks them: a number of four bytes. */
static void store_votes(const struct machine *machine, const char *state, uint32_t votes)
{
	char path[PATH_MAX];

	snprintf(path, sizeof path, "/proc/%ld/root%s/ev_tracking", (long)machine->init_pid, state);
	if (machine->init_pid)
		(void)write_new_file(path, &votes, sizeof votes, 0600);
}

static void begin_daemon(struct daemons *daemons, uint32_t node)
{
	const char *const corosync[] = {daemons->plan.scenario->daemons, "-f", NULL};
	const char *const loaded[] = {daemons->build.loader,
				      "--library-path",
				      daemons->build.libraries + sizeof "LD_LIBRARY_PATH=" - 1,
				      daemons->plan.scenario->daemons,
				      "-f",
				      NULL};
	const char *const observer[] = {daemons->client, "observe", NULL};
	struct daemon *daemon = &daemons->daemons[node];

	if (daemon->process.pid)
		kill_daemon(daemons, node);
	if (daemon->has_new_disk)
		wipe_disk(&daemons->plan.machines[node], state_directory(daemons->plan.scenario));
	if (daemon->stored_votes)
		store_votes(&daemons->plan.machines[node], state_directory(daemons->plan.scenario),
			    daemon->stored_votes);
	daemon->stored_votes = 0;
	*daemon->words = *daemon->last = '\0';
	daemon->stops = daemon->is_to_stop = daemon->has_new_disk = daemon->is_killed = false;
	if (daemon_process_begin(&daemons->build, &daemon->process, node, *daemons->build.loader ? loaded : corosync,
				 NULL))
		begin_talker(daemons, &daemon->observer, node, observer);
}

void daemons_step_begins(struct daemons *daemons, const struct step *step)
{
	for (uint32_t i = 0; i < step->nodes.count && step->wipe; i++)
		daemons->daemons[step->nodes.index[i]].has_new_disk = true;
}

void daemons_close(struct daemons *daemons)
{
	if (!daemons)
		return;
	devices_close(daemons->devices);
	for (uint32_t i = 0; i < daemons->plan.scenario->node_count; i++) {
		daemon_process_forget(&daemons->daemons[i].process);
		stop_talker(&daemons->daemons[i].observer);
	}
	for (uint32_t i = 0; i < daemons->plan.scenario->client_count; i++)
		stop_talker(&daemons->clients[i]);
	free(daemons->daemons);
	free(daemons->clients);
	free(daemons);
}

/* ---- what the story does to them ---- */

void daemons_kill(struct daemons *daemons, uint32_t node)
{
	daemons->daemons[node].is_killed = true;
	engine_pause(daemons->plan.engine, daemons->daemons[node].process.pid, true);
}

static void say_daemon_line(struct daemons *daemons, const struct talker *talker, uint32_t node, const char *text,
			    size_t size)
{
	char line[size + 1];

	if (talker->input < 0)
		return;
	memcpy(line, text, size);
	line[size] = '\n';
	(void)!write(talker->input, line, size + 1);
	engine_wake_node(daemons->plan.engine, node);
}

/* Its device needs it, and ends before it. */
static void stop_daemon(struct daemons *daemons, uint32_t node)
{
	struct daemon *daemon = &daemons->daemons[node];

	if (!daemon->is_to_stop || (daemons->devices && devices_run(daemons->devices, node)))
		return;
	daemon->is_to_stop = false;
	if (daemon->process.pid)
		engine_signal(daemons->plan.engine, daemon->process.pid, SIGTERM);
}

void daemons_node_event(struct daemons *daemons, enum node_news news, uint32_t node)
{
	static const char reload[] = "reload", cancel[] = "cancel_wait_for_all";
	struct daemon *daemon = &daemons->daemons[node];

	if (daemons->devices && devices_hear(daemons->devices, news, node))
		return;
	switch (news) {
	case NODE_BOOTS:
		begin_daemon(daemons, node);
		break;
	case NODE_STOPS:
		daemon->stops = daemon->is_to_stop = true;
		if (daemons->devices)
			devices_tell(daemons->devices, node, "stop");
		stop_daemon(daemons, node);
		break;
	case NODE_DIES:
		if (!daemon->stops)
			kill_daemon(daemons, node);
		break;
	case NODE_LOSES_POWER:
		kill_daemon(daemons, node);
		break;
	case NODE_PAUSES:
	case NODE_RESUMES:
		engine_pause(daemons->plan.engine, daemon->process.pid, news == NODE_PAUSES);
		break;
	case NODE_RELOADS:
		say_daemon_line(daemons, &daemon->observer, node, reload, sizeof reload - 1);
		break;
	case NODE_CANCELS_WAIT_FOR_ALL:
		say_daemon_line(daemons, &daemon->observer, node, cancel, sizeof cancel - 1);
		break;
	default:
		break;
	}
}

void daemons_send(struct daemons *daemons, const struct outgoing *outgoing)
{
	static const char about_device[] = "device ";
	struct talker *talker = outgoing->client == CLIENT_MONITOR ? &daemons->daemons[outgoing->node].observer
								   : &daemons->clients[outgoing->client];

	if (daemons->devices && outgoing->client == CLIENT_MONITOR && outgoing->size > sizeof about_device - 1 &&
	    memcmp(outgoing->data, about_device, sizeof about_device - 1) == 0) {
		devices_tell(daemons->devices, outgoing->node,
			     (const char *)outgoing->data + sizeof about_device - 1);
		return;
	}
	if (!outgoing->size) {
		kill_talker(daemons, talker);
		return;
	}
	if (talker->input < 0 && outgoing->client != CLIENT_MONITOR)
		begin_client(daemons, outgoing->client);
	say_daemon_line(daemons, talker, outgoing->node, outgoing->data, outgoing->size);
}

/* ---- what they say ---- */

struct daemon_speaker {
	struct daemons *daemons;
	uint32_t node, client; /* CLIENT_MONITOR: the observer */
};

static void take_line(void *ctx, uint32_t output, const char *line, size_t size)
{
	const struct daemon_speaker *speaker = ctx;

	if (output == 0)
		speaker->daemons->plan.on_input(speaker->daemons->plan.ctx,
						&(struct incoming){.kind = IN_CLIENT_MESSAGE,
								   .node = speaker->node,
								   .client = speaker->client,
								   .data = line,
								   .size = size});
}

/* What libqb says as a daemon that dies saves its last messages: "Ringbuffer: ", " ->size [2098176 words]", " =>used …". */
static bool is_of_black_box(const char *line)
{
	return strncmp(line, "Ringbuffer:", 11) == 0 || strncmp(line, " ->", 3) == 0 || strncmp(line, " =>", 3) == 0;
}

/*
 * "[SERV  ] Service engine 'corosync_quorum' failed to load for reason 'configuration error: …'", or a whole line:
 * "error   [MAIN  ] parse error in config: …"
 */
static void keep_complaint(struct daemon *daemon, const char *line, size_t size)
{
	static const char refused[] = "configuration error: ", unread[] = "parse error in config: ";
	static const char *const levels[] = {" error ", " crit ", " alert ", " emerg "};
	char text[WORDS_MAX];

	snprintf(text, sizeof text, "%.*s", (int)size, line);
	if (*text && !strstr(text, "] ") && !is_of_black_box(text))
		memcpy(daemon->last, text, sizeof text);
	if (strstr(text, unread) && strstr(text, levels[0]))
		snprintf(daemon->words, sizeof daemon->words, "%s", strstr(text, levels[0]) + 1);
	if (strstr(text, refused)) {
		snprintf(daemon->words, sizeof daemon->words, "%s", strstr(text, refused));
		for (size_t end = strlen(daemon->words); end && strchr("' .", daemon->words[end - 1]);)
			daemon->words[--end] = '\0';
	}
	for (size_t i = 0; i < sizeof levels / sizeof *levels && !*daemon->words; i++) {
		const char *at = strstr(text, levels[i]), *end = at ? strstr(at, "] ") : NULL;

		if (end)
			snprintf(daemon->words, sizeof daemon->words, "%s", end + 2);
	}
}

static void take_log(void *ctx, uint32_t output, const char *line, size_t size)
{
	const struct daemon_speaker *speaker = ctx;

	(void)output;
	keep_complaint(&speaker->daemons->daemons[speaker->node], line, size);
	speaker->daemons->plan.on_input(
		speaker->daemons->plan.ctx,
		&(struct incoming){.kind = IN_LOG, .node = speaker->node, .data = line, .size = size});
}

static bool collect_talker(struct daemons *daemons, struct talker *talker, uint32_t node, uint32_t client)
{
	struct daemon_speaker speaker = {daemons, node, client};
	bool is_any = process_read(&talker->process, take_line, &speaker);
	int status;

	if (!process_reap(&talker->process, false, &status))
		return is_any;
	process_read(&talker->process, take_line, &speaker);
	stop_talker(talker);
	return true;
}

static void tell_end(struct daemons *daemons, uint32_t node, int status)
{
	const struct daemon *daemon = &daemons->daemons[node];
	const char *words = status > 128 || !*daemon->words ? daemon->last : daemon->words;
	char number[32];

	if (!*words && !daemon->stops) {
		snprintf(number, sizeof number, status > 128 ? "signal %d" : "exit status %d",
			 status > 128 ? status - 128 : status);
		words = number;
	}
	daemons->plan.on_input(daemons->plan.ctx, &(struct incoming){.kind = IN_DAEMON_EXITED,
								     .node = node,
								     .exit_status = (uint32_t)status,
								     .data = words,
								     .size = strlen(words)});
}

static bool collect_daemon(struct daemons *daemons, uint32_t node)
{
	struct daemon *daemon = &daemons->daemons[node];
	struct daemon_speaker speaker = {daemons, node, CLIENT_MONITOR};
	bool is_any = process_read(&daemon->process, take_log, &speaker);
	int status;

	is_any = collect_talker(daemons, &daemon->observer, node, CLIENT_MONITOR) || is_any;
	if (daemon->is_killed) {
		kill_daemon(daemons, node);
		daemon->is_killed = false;
		tell_end(daemons, node, 128 + SIGKILL);
		return true;
	}
	if (!process_reap(&daemon->process, false, &status))
		return is_any;
	process_read(&daemon->process, take_log, &speaker);
	forget_daemon(daemons, node);
	tell_end(daemons, node, status);
	return true;
}

bool daemons_collect(struct daemons *daemons)
{
	bool is_any = daemons->devices && devices_collect(daemons->devices);

	for (uint32_t i = 0; i < daemons->plan.scenario->node_count; i++) {
		stop_daemon(daemons, i);
		is_any = collect_daemon(daemons, i) || is_any;
	}
	for (uint32_t i = 0; i < daemons->plan.scenario->client_count; i++)
		is_any = collect_talker(daemons, &daemons->clients[i], daemons->plan.scenario->clients[i].node, i) ||
			 is_any;
	return is_any;
}

void daemons_report_sent(struct daemons *daemons, uint32_t node, const struct step *step, struct datagrams_sent sent)
{
	char line[16 + DATAGRAM_KINDS_MAX * 22];
	size_t size =
		(size_t)snprintf(line, sizeof line, "sent %u", (uint32_t)(step - daemons->plan.scenario->steps));

	for (uint32_t i = 0; i < sent.count; i++)
		size += (size_t)snprintf(line + size, sizeof line - size, " %u %u", sent.last[i].size,
					 sent.last[i].number);
	if (sent.count)
		take_line(&(struct daemon_speaker){daemons, node, CLIENT_MONITOR}, 0, line, size);
}

void daemons_report_storm(struct daemons *daemons, uint32_t node, uint32_t packets, uint32_t limit)
{
	char line[64];
	size_t size = (size_t)snprintf(line, sizeof line, "storm %u %u", packets, limit);

	take_line(&(struct daemon_speaker){daemons, node, CLIENT_MONITOR}, 0, line, size);
}
