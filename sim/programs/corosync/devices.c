#include "sim/programs/corosync/devices.h"

#include <signal.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/machine/node/device_conf.h"
#include "sim/conf/conf.h"

struct real_device {
	struct process process;
	char error[REAL_TEXT_MAX];           /* the last that it logged */
	enum real_message_kind pending_vote; /* of a reply whose ring is on the next log line; or REAL_MSG_UNKNOWN */
	bool heuristics_fail;
	uint64_t heuristics_ns;
};

struct devices {
	const struct daemon_build *build;
	struct real_device *devices; /* by node; the server is the last */
	uint32_t server;
	char certificates[PATH_MAX]; /* a directory that all machines share */
};

struct devices *devices_open(const struct daemon_build *build)
{
	const struct scenario *scenario = build->plan->scenario;
	struct devices *devices;

	if (!scenario_is_served(scenario))
		return NULL;
	devices = allocate(1, sizeof *devices);
	devices->build = build;
	devices->server = scenario->node_count - 1;
	snprintf(devices->certificates, sizeof devices->certificates, "%s/certificates", nodes_run_directory());
	devices->devices = allocate(scenario->node_count, sizeof *devices->devices);
	for (uint32_t i = 0; i < scenario->node_count; i++)
		devices->devices[i].process = NO_PROCESS;
	return devices;
}

void devices_close(struct devices *devices)
{
	if (!devices)
		return;
	for (uint32_t i = 0; i <= devices->server; i++)
		daemon_process_close(&devices->devices[i].process);
	free(devices->devices);
	free(devices);
}

/* ---- starting and stopping ---- */

static void path_on(const struct devices *devices, uint32_t node, const char *path, char host_path[128])
{
	snprintf(host_path, 128, "/proc/%ld/root%s", (long)devices->build->plan->machines[node].init_pid, path);
}

/* The heuristics commands of sim/machine/node/device_conf.c look for these files. */
static void write_heuristics_files(const struct devices *devices, uint32_t node)
{
	const struct real_device *device = &devices->devices[node];
	char path[128], seconds[32];
	int size = snprintf(seconds, sizeof seconds, "%llu.%09llu",
			    (unsigned long long)(device->heuristics_ns / 1000000000),
			    (unsigned long long)(device->heuristics_ns % 1000000000));

	path_on(devices, node, HEURISTICS_FAIL_FILE, path);
	if (device->heuristics_fail)
		(void)write_new_file(path, "", 0, 0644);
	else
		(void)unlink(path);
	path_on(devices, node, HEURISTICS_DELAY_FILE, path);
	if (device->heuristics_ns)
		(void)write_new_file(path, seconds, (size_t)size, 0644);
	else
		(void)unlink(path);
}

/*
 * Creates the certificates on the server's machine, as the manual pages describe. The host's own may be unreadable
 * for the user, so a tmpfs hides them. A server that restarts keeps them, because the devices trust no others.
 */
static const char server_script[] =
	"umask 022\n"
	"for of in qnetd qdevice; do\n"
	"	mkdir -p /etc/corosync/$of\n"
	"	mount -t tmpfs votesim /etc/corosync/$of\n"
	"done\n"
	"if [ -d \"$2.server\" ]; then\n"
	"	cp -R \"$2.server\"/. /etc/corosync/qnetd\n"
	"	exec corosync-qnetd -f -s on\n"
	"fi\n"
	"{\n"
	"	corosync-qnetd-certutil -i -G\n"
	"	corosync-qdevice-net-certutil -i -c /etc/corosync/qnetd/nssdb/qnetd-cacert.crt\n"
	"	net=/etc/corosync/qdevice/net/nssdb\n"
	"	corosync-qdevice-net-certutil -r -n \"$1\"\n"
	"	corosync-qnetd-certutil -s -c $net/qdevice-net-node.crq -n \"$1\"\n"
	"	corosync-qdevice-net-certutil -M -c \"/etc/corosync/qnetd/nssdb/cluster-$1.crt\"\n"
	"} >/dev/null\n"
	"cp -R /etc/corosync/qdevice \"$2\"\n"
	"cp -R /etc/corosync/qnetd \"$2.server\"\n"
	"exec corosync-qnetd -f -s on\n",
		  device_script[] = "mkdir -p /etc/corosync/qdevice\n"
				    "mount -t tmpfs votesim /etc/corosync/qdevice\n"
				    "cp -R \"$1\"/. /etc/corosync/qdevice\n"
				    "shift\n"
				    "exec \"$@\"\n";

static void start_device(struct devices *devices, uint32_t node)
{
	const struct scenario *scenario = devices->build->plan->scenario;
	const bool is_test = strcmp(scenario->device->algorithm, "test") == 0;
	const char *const with_tls[] = {"sh",
					"-ec",
					device_script,
					"sh",
					devices->certificates,
					"corosync-qdevice",
					"-f",
					"-d",
					is_test ? "-S" : NULL,
					"net_test_algorithm_enabled=on",
					NULL};
	const char *const *arguments = device_has_tls(scenario) ? with_tls : with_tls + 5;
	struct real_device *device = &devices->devices[node];

	if (device->process.pid)
		return;
	*device->error = '\0';
	device->pending_vote = REAL_MSG_UNKNOWN;
	write_heuristics_files(devices, node);
	(void)daemon_process_start(devices->build, ORIGIN_DEVICE, &device->process, node, arguments, NULL);
}

static void start_server(struct devices *devices)
{
	static const char *const without_tls[] = {"corosync-qnetd", "-f", "-s", "off", NULL};
	const struct scenario *scenario = devices->build->plan->scenario;
	const char *name = scenario->conf && scenario->conf->cluster_name ? scenario->conf->cluster_name : "votesim";
	const char *const with_tls[] = {"sh", "-ec", server_script, "sh", name, devices->certificates, NULL};
	char path[128];

	if (devices->devices[devices->server].process.pid)
		return;
	path_on(devices, devices->server, "/run/corosync-qnetd", path);
	(void)mkdir(path, 0770);
	(void)daemon_process_start(devices->build, ORIGIN_DEVICE, &devices->devices[devices->server].process,
				   devices->server, device_has_tls(scenario) ? with_tls : without_tls, NULL);
}

static void send_signal(const struct devices *devices, uint32_t node, int signal)
{
	pid_t pid = devices->devices[node].process.pid;

	if (pid)
		engine_signal(devices->build->plan->engine, pid, signal);
}

void devices_command(struct devices *devices, uint32_t node, const struct real_command *command)
{
	struct real_device *device = &devices->devices[node];

	if (command->kind == REAL_CMD_DEVICE_START) {
		start_device(devices, node);
	} else if (command->kind == REAL_CMD_DEVICE_STOP || command->kind == REAL_CMD_DEVICE_KILL) {
		send_signal(devices, node, command->kind == REAL_CMD_DEVICE_STOP ? SIGTERM : SIGKILL);
	} else if (command->kind == REAL_CMD_DEVICE_HEURISTICS) {
		device->heuristics_fail = command->heuristics.fail;
		device->heuristics_ns = command->heuristics.duration_ns;
		write_heuristics_files(devices, node);
	} else if (device->process.pid) {
		engine_pause(devices->build->plan->engine, device->process.pid,
			     command->kind == REAL_CMD_DEVICE_PAUSE);
	}
}

bool devices_server_event(struct devices *devices, enum node_news event, uint32_t node)
{
	if (node != devices->server)
		return false;
	if (event == NODE_BOOTS)
		start_server(devices);
	else if (event == NODE_STOPS)
		send_signal(devices, node, SIGTERM);
	else if (event == NODE_DIES)
		send_signal(devices, node, SIGKILL);
	else if (event == NODE_PAUSES || event == NODE_RESUMES)
		engine_pause(devices->build->plan->engine, devices->devices[node].process.pid, event == NODE_PAUSES);
	return true;
}

bool devices_is_running(const struct devices *devices, uint32_t node)
{
	return devices->devices[node].process.pid != 0;
}

void devices_power_off(struct devices *devices, uint32_t node)
{
	daemon_process_kill(devices->build, &devices->devices[node].process);
	daemon_process_close(&devices->devices[node].process);
}

/* ---- their logs ---- */

struct device_source {
	struct devices *devices;
	uint32_t node;
};

/* "vote = ACK", and on the next line "ring id = (1.19)" */
static void parse_vote(struct devices *devices, uint32_t node, const char *text)
{
	struct real_device *device = &devices->devices[node];
	const char *vote = strstr(text, "  vote = "), *ring = strstr(text, "  ring id = (");
	unsigned long long seq;
	unsigned nodeid;

	if (vote)
		device->pending_vote = strstr(vote, "= ACK")    ? REAL_MSG_DEVICE_GOT_ACK
				       : strstr(vote, "= NACK") ? REAL_MSG_DEVICE_GOT_NACK
								: REAL_MSG_UNKNOWN;
	if (!ring || !device->pending_vote || sscanf(ring, "  ring id = (%x.%llx)", &nodeid, &seq) != 2)
		return;
	daemon_report(devices->build->plan, node,
		      &(struct real_message){.kind = device->pending_vote, .ring = {.nodeid = nodeid, .seq = seq}});
	device->pending_vote = REAL_MSG_UNKNOWN;
}

static void parse_debug_line(struct devices *devices, uint32_t node, const char *text)
{
	static const struct {
		const char *first, *later; /* both occur in the line, in this order */
		enum real_message_kind kind;
	} patterns[] = {
		{"Cast vote timer", "voting ACK.", REAL_MSG_DEVICE_CASTS_ACK},
		{"Cast vote timer", "voting NACK.", REAL_MSG_DEVICE_CASTS_NACK},
		{"Cast vote timer", "stopped.", REAL_MSG_DEVICE_CASTS_NOTHING},
		{"Received init reply msg", "", REAL_MSG_DEVICE_CONNECTED},
		{"Algorithm decided to disconnect", "", REAL_MSG_DEVICE_DISCONNECTED},
		{"Sleeping for ", "", REAL_MSG_DEVICE_DISCONNECTED},
	};

	for (size_t i = 0; i < countof(patterns); i++) {
		const char *at = strstr(text, patterns[i].first);

		if (!at || !strstr(at, patterns[i].later))
			continue;
		daemon_report(devices->build->plan, node, &(struct real_message){.kind = patterns[i].kind});
		return;
	}
	parse_vote(devices, node, text);
}

/* "Jan 01 00:00:07 debug   Received vote info" */
static void on_log_line(void *ctx, uint32_t, const char *line, size_t size)
{
	const struct device_source *source = ctx;
	const struct daemons_plan *plan = source->devices->build->plan;
	const bool is_server = source->node == source->devices->server;
	struct real_device *device = &source->devices->devices[source->node];
	char text[PROCESS_LINE_MAX + 1];
	const char *error;

	snprintf(text, sizeof text, "%.*s", (int)size, line);
	if (strstr(text, " debug ") && !is_server) {
		parse_debug_line(source->devices, source->node, text);
		return;
	}
	error = strstr(text, " error ")  ? strstr(text, " error ") + 7
		: strstr(text, " crit ") ? strstr(text, " crit ") + 6
					 : NULL;
	if (error)
		snprintf(device->error, sizeof device->error, "%s", error + strspn(error, " "));
	plan->on_input(plan->ctx, &(struct incoming){.kind = IN_LOG,
						     .node = is_server ? NONE : source->node,
						     .program = NONE,
						     .data = text,
						     .size = strlen(text)});
}

static void report_exit(const struct devices *devices, uint32_t node, int status)
{
	struct real_message message = {.kind = REAL_MSG_DEVICE_EXITED};

	memcpy(message.text, devices->devices[node].error, sizeof message.text);
	if (!*message.text && status)
		(void)exit_status_text(status, message.text);
	daemon_report(devices->build->plan, node, &message);
}

bool devices_collect(struct devices *devices)
{
	bool has_input = false;
	int status;

	for (uint32_t i = 0; i <= devices->server; i++) {
		struct device_source source = {devices, i};
		struct process *process = &devices->devices[i].process;

		has_input = process_read(process, on_log_line, &source) || has_input;
		if (!process_reap(process, false, &status))
			continue;
		process_read(process, on_log_line, &source);
		daemon_process_close(process);
		if (i != devices->server)
			report_exit(devices, i, status);
		has_input = true;
	}
	return has_input;
}
