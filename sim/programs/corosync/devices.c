#include "sim/programs/corosync/devices.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/programs/corosync/daemon_process.h"
#include "sim/machine/node/device_conf.h"
#include "sim/machine/node/node_name.h"
#include "sim/machine/node/etc_files.h"
#include "sim/conf/conf.h"

#define WORDS_MAX 512u

struct real_device {
	struct process process;
	char words[WORDS_MAX]; /* of its last complaint */
	char vote[8];          /* of the answer whose ring comes next; "": none */
	bool fails;            /* its heuristics do */
	char takes[32];        /* seconds that they take; "": none */
};

struct devices {
	const struct daemon_build *build;
	struct real_device *devices; /* by node; the server is the last */
	uint32_t server;
	char certificates[PATH_MAX]; /* a folder that all machines see */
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
		daemon_process_forget(&devices->devices[i].process);
	free(devices->devices);
	free(devices);
}

/* ---- beginning and ending ---- */

static void path_on(const struct devices *devices, uint32_t node, const char *path, char room[128])
{
	snprintf(room, 128, "/proc/%ld/root%s", (long)devices->build->plan->machines[node].init_pid, path);
}

/* As the commands of its heuristics find it: node/device_conf.c. */
static void mark_heuristics(const struct devices *devices, uint32_t node)
{
	const char *takes = devices->devices[node].takes;
	char path[128];

	path_on(devices, node, HEURISTICS_FAIL_FILE, path);
	if (devices->devices[node].fails)
		(void)write_new_file(path, "", 0, 0644);
	else
		(void)unlink(path);
	path_on(devices, node, HEURISTICS_DELAY_FILE, path);
	if (*takes)
		(void)write_new_file(path, takes, strlen(takes), 0644);
	else
		(void)unlink(path);
}

/*
 * As their manual pages tell to make certificates, on the server's machine. What this machine has of its own may not be
 * for the user to read: the nodes have other folders in that place.
 */
static const char server_script[] =
	"umask 022\n"
	"for of in qnetd qdevice; do\n"
	"	mkdir -p /etc/corosync/$of\n"
	"	mount -t tmpfs votesim /etc/corosync/$of\n"
	"done\n"
	"{\n"
	"	corosync-qnetd-certutil -i -G\n"
	"	corosync-qdevice-net-certutil -i -c /etc/corosync/qnetd/nssdb/qnetd-cacert.crt\n"
	"	net=/etc/corosync/qdevice/net/nssdb\n"
	"	corosync-qdevice-net-certutil -r -n \"$1\"\n"
	"	corosync-qnetd-certutil -s -c $net/qdevice-net-node.crq -n \"$1\"\n"
	"	corosync-qdevice-net-certutil -M -c \"/etc/corosync/qnetd/nssdb/cluster-$1.crt\"\n"
	"} >/dev/null\n"
	"cp -R /etc/corosync/qdevice \"$2\"\n"
	"exec corosync-qnetd -f -s on\n",
		  device_script[] = "mkdir -p /etc/corosync/qdevice\n"
				    "mount -t tmpfs votesim /etc/corosync/qdevice\n"
				    "cp -R \"$1\"/. /etc/corosync/qdevice\n"
				    "shift\n"
				    "exec \"$@\"\n";

static void begin_device(struct devices *devices, uint32_t node)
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
	*device->words = *device->vote = '\0';
	mark_heuristics(devices, node);
	(void)daemon_process_begin(devices->build, &device->process, node, arguments, NULL);
}

static void begin_server(struct devices *devices)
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
	(void)daemon_process_begin(devices->build, &devices->devices[devices->server].process, devices->server,
				   device_has_tls(scenario) ? with_tls : without_tls, NULL);
}

static void end_real_device(const struct devices *devices, uint32_t node, int signal)
{
	pid_t pid = devices->devices[node].process.pid;

	if (pid)
		engine_signal(devices->build->plan->engine, pid, signal);
}

void devices_tell(struct devices *devices, uint32_t node, const char *what)
{
	if (strcmp(what, "start") == 0) {
		begin_device(devices, node);
	} else if (strcmp(what, "stop") == 0) {
		end_real_device(devices, node, SIGTERM);
	} else if (strcmp(what, "kill") == 0) {
		end_real_device(devices, node, SIGKILL);
	} else if (strcmp(what, "pause") == 0 || strcmp(what, "resume") == 0) {
		if (devices->devices[node].process.pid)
			engine_pause(devices->build->plan->engine, devices->devices[node].process.pid, *what == 'p');
	} else { /* "fail" or "pass 2.500000000": after so many seconds */
		const char *takes = strchr(what, ' ');

		devices->devices[node].fails = *what == 'f';
		snprintf(devices->devices[node].takes, sizeof devices->devices[node].takes, "%s",
			 takes ? takes + 1 : "");
		mark_heuristics(devices, node);
	}
}

bool devices_hear(struct devices *devices, enum node_news news, uint32_t node)
{
	if (node != devices->server)
		return false;
	if (news == NODE_BOOTS)
		begin_server(devices);
	else if (news == NODE_STOPS)
		end_real_device(devices, node, SIGTERM);
	else if (news == NODE_DIES)
		end_real_device(devices, node, SIGKILL);
	else if (news == NODE_PAUSES || news == NODE_RESUMES)
		engine_pause(devices->build->plan->engine, devices->devices[node].process.pid, news == NODE_PAUSES);
	return true;
}

bool devices_run(const struct devices *devices, uint32_t node)
{
	return devices->devices[node].process.pid != 0;
}

void devices_cut(struct devices *devices, uint32_t node)
{
	daemon_process_kill(devices->build, &devices->devices[node].process);
	daemon_process_forget(&devices->devices[node].process);
}

/* ---- what they say ---- */

struct device_speaker {
	struct devices *devices;
	uint32_t node;
};

static void tell_device_news(const struct device_speaker *speaker, enum incoming_kind kind, const char *text)
{
	const struct daemons_plan *plan = speaker->devices->build->plan;

	plan->on_input(
		plan->ctx,
		&(struct incoming){.kind = kind,
				   .node = speaker->node == speaker->devices->server ? UINT32_MAX : speaker->node,
				   .client = CLIENT_MONITOR,
				   .data = text,
				   .size = strlen(text)});
}

/* "vote = ACK", and a line later "ring id = (1.19)" */
static void take_answer(const struct device_speaker *speaker, const char *text)
{
	struct real_device *device = &speaker->devices->devices[speaker->node];
	const char *vote = strstr(text, "  vote = "), *ring = strstr(text, "  ring id = (");
	unsigned long long seq;
	char line[WORDS_MAX];
	unsigned nodeid;

	if (vote)
		snprintf(device->vote, sizeof device->vote, "%s",
			 strstr(vote, "= ACK")    ? "ack"
			 : strstr(vote, "= NACK") ? "nack"
						  : "");
	if (!ring || !*device->vote || sscanf(ring, "  ring id = (%x.%llx)", &nodeid, &seq) != 2)
		return;
	snprintf(line, sizeof line, "device answer %s %u %llu", device->vote, nodeid, seq);
	tell_device_news(speaker, IN_CLIENT_MESSAGE, line);
	*device->vote = '\0';
}

/* Of all that it says when it is asked to say everything, what the story wants to know. */
static void take_debug(const struct device_speaker *speaker, const char *text)
{
	static const struct {
		const char *begin, *end, *news;
	} all[] = {
		{"Cast vote timer", "voting ACK.", "device casts ack"},
		{"Cast vote timer", "voting NACK.", "device casts nack"},
		{"Cast vote timer", "stopped.", "device casts nothing"},
		{"Received init reply msg", "", "device connected"},
		{"Algorithm decided to disconnect", "", "device alone"},
		{"Sleeping for ", "", "device alone"},
	};

	for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
		const char *at = strstr(text, all[i].begin);

		if (!at || !strstr(at, all[i].end))
			continue;
		tell_device_news(speaker, IN_CLIENT_MESSAGE, all[i].news);
		return;
	}
	take_answer(speaker, text);
}

/* "Jan 01 00:00:07 debug   Received vote info" */
static void take_log(void *ctx, uint32_t output, const char *line, size_t size)
{
	const struct device_speaker *speaker = ctx;
	struct real_device *device = &speaker->devices->devices[speaker->node];
	char text[PROCESS_LINE_MAX + 1];
	const char *error;

	(void)output;
	snprintf(text, sizeof text, "%.*s", (int)size, line);
	if (strstr(text, " debug ") && speaker->node != speaker->devices->server) {
		take_debug(speaker, text);
		return;
	}
	error = strstr(text, " error ")  ? strstr(text, " error ") + 7
		: strstr(text, " crit ") ? strstr(text, " crit ") + 6
					 : NULL;
	if (error)
		snprintf(device->words, sizeof device->words, "%s", error + strspn(error, " "));
	tell_device_news(speaker, IN_LOG, text);
}

static void tell_end(const struct device_speaker *speaker, int status)
{
	const struct real_device *device = &speaker->devices->devices[speaker->node];
	char line[WORDS_MAX + 32];

	if (speaker->node == speaker->devices->server)
		return;
	if (*device->words || !status)
		snprintf(line, sizeof line, "device ended %s", device->words);
	else
		snprintf(line, sizeof line, "device ended %s %d", status > 128 ? "signal" : "exit status",
			 status > 128 ? status - 128 : status);
	tell_device_news(speaker, IN_CLIENT_MESSAGE, line);
}

bool devices_collect(struct devices *devices)
{
	bool is_any = false;
	int status;

	for (uint32_t i = 0; i <= devices->server; i++) {
		struct device_speaker speaker = {devices, i};
		struct process *process = &devices->devices[i].process;

		is_any = process_read(process, take_log, &speaker) || is_any;
		if (!process_reap(process, false, &status))
			continue;
		process_read(process, take_log, &speaker);
		daemon_process_forget(process);
		tell_end(&speaker, status);
		is_any = true;
	}
	return is_any;
}
