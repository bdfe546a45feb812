#include "sim/programs/pacemaker/pacemaker.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/programs/agent/agent_protocol.h"
#include "sim/cib/pacemaker_install.h"
#include "sim/scenario/node_name.h"
#include "sim/programs/pacemaker/initial_cib.h"
#include "sim/programs/pacemaker/cluster_facts.h"
#include "sim/programs/pacemaker/pacemaker_files.h"
#include "sim/programs/pacemaker/node_log.h"
#include "sim/programs/pacemaker/agent_requests.h"
#include "sim/machine/process.h"

#define CRMSH_LOGS "/var/log/crmsh"
#define PROGRAM "/usr/sbin/pacemakerd"
#define QUIET_NS 2000000000ull /* idle only after this long without input from corosync */

#define TRANSITIONS_MAX 200u /* without becoming idle */

struct pacemaker_node {
	struct process process;
	struct node_log *log;
	uint64_t woken_ns; /* last pacemaker_wake() */
	bool has_power, is_stopping;
	bool is_busy; /* as last reported to the world */
};

struct pacemaker {
	struct pacemaker_plan plan;
	struct facts *facts;
	struct agent_requests *requests;
	uint32_t watchdog_s; /* 0: no sbd runs */
	bool has_sbd_disks;
	bool has_fabric; /* some device does fabric fencing */
	struct pacemaker_node *nodes;
	bool has_given_up;
};

static void emit_input(const struct pacemaker *pacemaker, struct incoming incoming)
{
	pacemaker->plan.emit(pacemaker->plan.ctx, &incoming);
}

static void forward_input(void *ctx, const struct incoming *incoming)
{
	emit_input(ctx, *incoming);
}

/* ---- stopping ---- */

static void emit_exit(const struct pacemaker *pacemaker, uint32_t node, int status)
{
	char text[64];

	snprintf(text, sizeof text, "pacemakerd has ended with status %d", status);
	emit_input(
		pacemaker,
		(struct incoming){
			.kind = IN_LOG, .node = node, .is_notable = status != 0, .data = text, .size = strlen(text)});
}

static void emit_stopped(struct pacemaker *pacemaker, uint32_t node)
{
	if (pacemaker->nodes[node].is_stopping)
		emit_input(pacemaker, (struct incoming){.kind = IN_STOPPED, .node = node});
	pacemaker->nodes[node].is_stopping = false;
}

void pacemaker_observe(struct pacemaker *pacemaker, const struct world_view *view,
		       const struct observation *observation)
{
	facts_observe(pacemaker->facts, view, observation);
}

pid_t pacemaker_pid(const struct pacemaker *pacemaker, uint32_t node)
{
	return pacemaker->nodes[node].process.pid;
}

void pacemaker_stop(struct pacemaker *pacemaker, uint32_t node)
{
	struct pacemaker_node *state = &pacemaker->nodes[node];

	state->is_stopping = true;
	if (state->process.pid)
		kill(state->process.pid, SIGTERM);
	else
		emit_stopped(pacemaker, node);
}

void pacemaker_node_killed(struct pacemaker *pacemaker, uint32_t node)
{
	struct pacemaker_node *state = &pacemaker->nodes[node];
	int status;

	if (state->process.pid)
		process_reap(&state->process, true, &status);
	process_close_output(&state->process, NULL, NULL);
	node_log_read(state->log);
	state->has_power = state->is_stopping = state->is_busy = false;
}

/* ---- starting ---- */

bool pacemaker_start(struct pacemaker *pacemaker, uint32_t node, const struct machine *machine, char *error,
		     size_t error_size)
{
	/* The sbd stub forks into the background, then executes pacemakerd. */
	static const char *const arguments[] = {"/usr/sbin/sbd", "watch", PROGRAM, NULL};
	char watchdog[64];
	const char *variables[10] = {
		"PCMK_logfacility=none",
		"PCMK_logfile=/var/log/pacemaker/pacemaker.log",
		"LC_ALL=C",
		AGENT_SOCKET "=" PACEMAKER_SOCKET,
		AGENT_OVERRIDES "=" PACEMAKER_OVERRIDES,
		pacemaker->plan.scenario->pacemaker->stub_agents ? AGENT_ALL_STUBS : AGENT_REAL "=" PACEMAKER_REAL,
	};
	uint32_t count = 6;
	const struct process_plan plan = {
		.arguments = pacemaker->watchdog_s ? arguments : arguments + 2,
		.variables = variables,
		.base_directory = "/",
		.disables_aslr = pacemaker->plan.no_aslr,
	};
	struct pacemaker_node *state = &pacemaker->nodes[node];
	int status;

	if (pacemaker->has_fabric)
		variables[count++] = AGENT_STORAGE "=fenced";
	if (pacemaker->watchdog_s)
		variables[count++] = watchdog;
	if (pacemaker->has_sbd_disks)
		variables[count++] = "SBD_DEVICE=/dev/disk";
	else if (facts_sbd_cannot_start(pacemaker->facts, node))
		variables[count++] = AGENT_SBD_DISTRUSTS "=1";
	snprintf(watchdog, sizeof watchdog, "SBD_WATCHDOG_TIMEOUT=%u", pacemaker->watchdog_s);
	state->has_power = true;
	if (state->process.pid)
		return true;
	state->is_busy = true; /* the world assumes this after a start */
	node_log_restart(state->log);
	return process_start(&state->process, machine, &plan, &status, error, error_size);
}

bool pacemaker_mount(void *, uint32_t, char *error, size_t error_size)
{
	return pacemaker_files_mount(error, error_size);
}

/* ---- busy or idle ---- */

static void update_busy(struct pacemaker *pacemaker, uint32_t node, uint64_t now_ns)
{
	struct pacemaker_node *state = &pacemaker->nodes[node];
	bool is_busy = state->process.pid && (node_log_is_busy(state->log) || now_ns < state->woken_ns + QUIET_NS);

	if (is_busy == state->is_busy)
		return;
	state->is_busy = is_busy;
	node_log_reset_counters(state->log);
	emit_input(pacemaker, (struct incoming){.kind = IN_BUSY, .node = node, .is_busy = is_busy});
}

void pacemaker_wake(struct pacemaker *pacemaker, uint32_t node, uint64_t now_ns)
{
	pacemaker->nodes[node].woken_ns = now_ns;
	update_busy(pacemaker, node, now_ns);
}

/* ---- collecting output ---- */

struct pacemaker_output {
	const struct pacemaker *pacemaker;
	uint32_t node;
};

static void emit_line(void *ctx, uint32_t, const char *line, size_t size)
{
	const struct pacemaker_output *source = ctx;

	emit_input(source->pacemaker,
		   (struct incoming){.kind = IN_LOG, .node = source->node, .data = line, .size = size});
}

static bool collect_node(struct pacemaker *pacemaker, uint32_t node, bool has_events)
{
	struct pacemaker_node *state = &pacemaker->nodes[node];
	struct pacemaker_output source = {pacemaker, node};
	bool progress;
	int status;

	if (!state->process.pid)
		return false;
	progress = has_events && process_read(&state->process, emit_line, &source);
	node_log_read(state->log);
	if (!has_events || !process_reap(&state->process, false, &status))
		return progress;
	process_close_output(&state->process, emit_line, &source);
	node_log_read(state->log);
	emit_exit(pacemaker, node, status);
	emit_stopped(pacemaker, node);
	return true;
}

/* Ends the run if Pacemaker keeps starting and stopping resources, or respawning a daemon. */
static void check_livelock(struct pacemaker *pacemaker, uint32_t node)
{
	const struct node_log *log = pacemaker->nodes[node].log;
	char buffer[NODE_NAME_SIZE], error[512];
	const char *name = name_of_node(pacemaker->plan.scenario, node, buffer);

	if (pacemaker->has_given_up)
		return;
	if (node_log_transitions(log) >= TRANSITIONS_MAX)
		snprintf(error, sizeof error,
			 "Pacemaker did not settle: its controller on %s ran %u transitions in a row", name,
			 TRANSITIONS_MAX);
	else if (!node_log_has_respawn_loop(log, name, error, sizeof error))
		return;
	pacemaker->has_given_up = true;
	emit_input(pacemaker, (struct incoming){.kind = IN_LOST, .node = node, .data = error, .size = strlen(error)});
}

bool pacemaker_collect(struct pacemaker *pacemaker, bool has_events, uint64_t now_ns)
{
	bool progress = requests_serve(pacemaker->requests, now_ns);

	for (uint32_t node = 0; node < pacemaker->plan.scenario->node_count; node++) {
		progress |= collect_node(pacemaker, node, has_events);
		update_busy(pacemaker, node, now_ns);
		check_livelock(pacemaker, node);
	}
	return progress;
}

uint64_t pacemaker_deadline_ns(const struct pacemaker *pacemaker)
{
	uint64_t deadline_ns = requests_deadline_ns(pacemaker->requests);

	for (uint32_t node = 0; node < pacemaker->plan.scenario->node_count; node++) {
		const struct pacemaker_node *state = &pacemaker->nodes[node];

		if (state->is_busy && !node_log_is_busy(state->log) && state->woken_ns + QUIET_NS < deadline_ns)
			deadline_ns = state->woken_ns + QUIET_NS;
	}
	return deadline_ns;
}

/* ---- setup ---- */

static bool has_power(void *ctx, uint32_t node)
{
	const struct pacemaker *pacemaker = ctx;

	return pacemaker->nodes[node].has_power;
}

/* Paths in a scenario are relative to its directory. The result is absolute, so that links can point to it. */
static char *path_from(const char *directory, const char *path)
{
	char *joined = *path == '/' ? text_copy(path) : text_format("%s/%s", directory, path);
	char *resolved = realpath(joined, NULL);

	if (!resolved)
		return joined;
	free(joined);
	return resolved;
}

/* crmsh, which converts its own syntax, exits unless it can write its log. The host's files are read-only here. */
static bool build_cib(struct initial_cib *cib, const struct scenario *scenario, const char *path, char *error,
		      size_t error_size)
{
	bool is_mounted =
		!scenario->pacemaker->cib_text && mount("votesim", CRMSH_LOGS, "tmpfs", MS_NODEV, NULL) == 0;
	bool ok = initial_cib_build(cib, scenario, path, error, error_size);

	if (is_mounted)
		(void)umount2(CRMSH_LOGS, MNT_DETACH);
	return ok;
}

static bool create_files(const struct pacemaker_plan *plan, struct cib_agents *needed, char *error, size_t error_size)
{
	const struct scenario_pacemaker *scenario = plan->scenario->pacemaker;
	char *path = path_from(plan->directory, scenario->cib);
	char *agents = scenario->agents ? path_from(plan->directory, scenario->agents) : NULL;
	struct initial_cib cib = {0};
	bool ok = build_cib(&cib, plan->scenario, path, error, error_size) &&
		  pacemaker_files_create(plan->scenario, &cib, agents, error, error_size);

	*needed = cib.agents;
	needed->paths = NULL; /* freed with the CIB */
	initial_cib_free(&cib);
	free(agents);
	free(path);
	return ok;
}

struct pacemaker *pacemaker_open(const struct pacemaker_plan *plan, char *error, size_t error_size)
{
	struct pacemaker *pacemaker;
	struct cib_agents needed;

	if (!pacemaker_root() && access(PROGRAM, X_OK) != 0) {
		snprintf(error, error_size, "Pacemaker is not installed: apt-get install pacemaker");
		return NULL;
	}
	if (!create_files(plan, &needed, error, error_size))
		return NULL;
	pacemaker = allocate(1, sizeof *pacemaker);
	pacemaker->plan = *plan;
	pacemaker->has_fabric = needed.fabric;
	pacemaker->has_sbd_disks = needed.sbd_disks;
	pacemaker->watchdog_s = needed.sbd ? (needed.watchdog_ms + 999) / 1000 : 0;
	pacemaker->facts = facts_new(plan->scenario);
	facts_set_watchdog(pacemaker->facts, needed.sbd_disks ? 0 : pacemaker->watchdog_s);
	pacemaker->requests = requests_open(&(struct requests_plan){
		plan->scenario, pacemaker->facts, PACEMAKER_SOCKET, has_power, forward_input, pacemaker});
	if (!pacemaker->requests) {
		snprintf(error, error_size, PACEMAKER_SOCKET ": %s", strerror(errno));
		facts_free(pacemaker->facts);
		free(pacemaker);
		return NULL;
	}
	pacemaker->nodes = allocate(plan->scenario->node_count, sizeof *pacemaker->nodes);
	for (uint32_t node = 0; node < plan->scenario->node_count; node++) {
		pacemaker->nodes[node].process = NO_PROCESS;
		pacemaker->nodes[node].log =
			node_log_open(node, !plan->scenario->pacemaker->stub_agents, plan->emit, plan->ctx);
	}
	return pacemaker;
}

void pacemaker_close(struct pacemaker *pacemaker)
{
	if (!pacemaker)
		return;
	for (uint32_t node = 0; node < pacemaker->plan.scenario->node_count; node++)
		node_log_close(pacemaker->nodes[node].log);
	requests_close(pacemaker->requests);
	facts_free(pacemaker->facts);
	free(pacemaker->nodes);
	free(pacemaker);
}
