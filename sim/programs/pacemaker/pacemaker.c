#include "sim/programs/pacemaker/pacemaker.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/programs/agent/agent_protocol.h"
#include "sim/cib/pacemaker_install.h"
#include "sim/machine/node/node_name.h"
#include "sim/programs/pacemaker/initial_cib.h"
#include "sim/programs/pacemaker/cluster_facts.h"
#include "sim/programs/pacemaker/pacemaker_files.h"
#include "sim/programs/pacemaker/node_log.h"
#include "sim/programs/pacemaker/agent_requests.h"
#include "sim/machine/process.h"

#define PROGRAM "/usr/sbin/pacemakerd"
#define CALM_NS 2000000000ull /* without news from other nodes it has come to its end */

#define DECISIONS_MAX 200u /* without rest */

struct pacemaker_place { /* on one node */
	struct process process;
	struct node_log *log;
	uint64_t stirred_ns; /* when the cluster last told it something */
	bool has_power, stops;
	bool is_busy; /* as the world knows */
};

struct pacemaker {
	struct pacemaker_plan plan;
	struct facts *facts;
	struct requests *requests;
	uint32_t watchdog_s; /* 0: no sbd runs */
	bool has_sbd_disks;
	bool has_fabric; /* fencing devices that take the storage away */
	struct pacemaker_place *places;
	bool is_lost;
};

static void tell_pacemaker_news(const struct pacemaker *pacemaker, struct incoming incoming)
{
	pacemaker->plan.emit(pacemaker->plan.ctx, &incoming);
}

static void tell_asked(void *ctx, const struct incoming *incoming)
{
	tell_pacemaker_news(ctx, *incoming);
}

/* ---- its end ---- */

static void tell_end(const struct pacemaker *pacemaker, uint32_t node, int status)
{
	char text[64];

	snprintf(text, sizeof text, "pacemakerd has ended with status %d", status);
	tell_pacemaker_news(
		pacemaker,
		(struct incoming){
			.kind = IN_LOG, .node = node, .is_notable = status != 0, .data = text, .size = strlen(text)});
}

static void tell_stopped(struct pacemaker *pacemaker, uint32_t node)
{
	if (pacemaker->places[node].stops)
		tell_pacemaker_news(pacemaker, (struct incoming){.kind = IN_STOPPED, .node = node});
	pacemaker->places[node].stops = false;
}

void pacemaker_observe(struct pacemaker *pacemaker, const struct world_view *view,
		       const struct observation *observation)
{
	facts_see(pacemaker->facts, view, observation);
}

pid_t pacemaker_pid(const struct pacemaker *pacemaker, uint32_t node)
{
	return pacemaker->places[node].process.pid;
}

void pacemaker_stop(struct pacemaker *pacemaker, uint32_t node)
{
	struct pacemaker_place *place = &pacemaker->places[node];

	place->stops = true;
	if (place->process.pid)
		kill(place->process.pid, SIGTERM);
	else
		tell_stopped(pacemaker, node);
}

void pacemaker_node_killed(struct pacemaker *pacemaker, uint32_t node)
{
	struct pacemaker_place *place = &pacemaker->places[node];
	int status;

	if (place->process.pid)
		process_reap(&place->process, true, &status);
	process_close_output(&place->process, NULL, NULL);
	node_log_read(place->log);
	place->has_power = place->stops = place->is_busy = false;
}

/* ---- its begin ---- */

bool pacemaker_start(struct pacemaker *pacemaker, uint32_t node, const struct machine *machine, char *why,
		     size_t why_size)
{
	/* sbd begins before it, and stays beside it. */
	static const char *const arguments[] = {"/usr/sbin/sbd", "watch", PROGRAM, NULL};
	char watchdog[64];
	const char *variables[10] = {
		"PCMK_logfacility=none",
		"PCMK_logfile=/var/log/pacemaker/pacemaker.log",
		"LC_ALL=C",
		AGENT_SOCKET "=" PACEMAKER_SOCKET,
		AGENT_ORDERS "=" PACEMAKER_ORDERS,
		pacemaker->plan.scenario->pacemaker->stub_agents ? AGENT_PLAYS : AGENT_REAL "=" PACEMAKER_REAL,
	};
	uint32_t count = 6;
	const struct process_plan plan = {
		.arguments = pacemaker->watchdog_s ? arguments : arguments + 2,
		.variables = variables,
		.base_directory = "/",
		.disables_aslr = pacemaker->plan.no_aslr,
	};
	struct pacemaker_place *place = &pacemaker->places[node];
	int status;

	if (pacemaker->has_fabric)
		variables[count++] = AGENT_STORAGE "=fenced";
	if (pacemaker->watchdog_s)
		variables[count++] = watchdog;
	if (pacemaker->has_sbd_disks)
		variables[count++] = "SBD_DEVICE=/dev/disk";
	snprintf(watchdog, sizeof watchdog, "SBD_WATCHDOG_TIMEOUT=%u", pacemaker->watchdog_s);
	place->has_power = true;
	if (place->process.pid)
		return true;
	place->is_busy = true; /* the world knows */
	node_log_begin(place->log);
	return process_start(&place->process, machine, &plan, &status, why, why_size);
}

bool pacemaker_mount(void *ctx, uint32_t node, char *why, size_t why_size)
{
	(void)ctx;
	(void)node;
	return furniture_place(why, why_size);
}

/* ---- does it rest? ---- */

static void look_whether_busy(struct pacemaker *pacemaker, uint32_t node, uint64_t now_ns)
{
	struct pacemaker_place *place = &pacemaker->places[node];
	bool is_busy = place->process.pid && (node_log_is_busy(place->log) || now_ns < place->stirred_ns + CALM_NS);

	if (is_busy == place->is_busy)
		return;
	place->is_busy = is_busy;
	node_log_rests(place->log);
	tell_pacemaker_news(pacemaker, (struct incoming){.kind = IN_BUSY, .node = node, .is_busy = is_busy});
}

void pacemaker_wake(struct pacemaker *pacemaker, uint32_t node, uint64_t now_ns)
{
	pacemaker->places[node].stirred_ns = now_ns;
	look_whether_busy(pacemaker, node, now_ns);
}

/* ---- what becomes known ---- */

struct pacemaker_speaker {
	const struct pacemaker *pacemaker;
	uint32_t node;
};

static void tell_line(void *ctx, uint32_t output, const char *line, size_t size)
{
	const struct pacemaker_speaker *speaker = ctx;

	(void)output;
	tell_pacemaker_news(speaker->pacemaker,
			    (struct incoming){.kind = IN_LOG, .node = speaker->node, .data = line, .size = size});
}

static bool collect_node(struct pacemaker *pacemaker, uint32_t node, bool has_news)
{
	struct pacemaker_place *place = &pacemaker->places[node];
	struct pacemaker_speaker speaker = {pacemaker, node};
	bool is_any;
	int status;

	if (!place->process.pid)
		return false;
	is_any = has_news && process_read(&place->process, tell_line, &speaker);
	node_log_read(place->log);
	if (!has_news || !process_reap(&place->process, false, &status))
		return is_any;
	process_close_output(&place->process, tell_line, &speaker);
	node_log_read(place->log);
	tell_end(pacemaker, node, status);
	tell_stopped(pacemaker, node);
	return true;
}

/* It may start and stop the same things for ever, or its own daemons. */
static void look_for_end(struct pacemaker *pacemaker, uint32_t node)
{
	const struct node_log *log = pacemaker->places[node].log;
	char room[NODE_NAME_SIZE], why[512];
	const char *name = name_of_node(pacemaker->plan.scenario, node, room);

	if (pacemaker->is_lost)
		return;
	if (node_log_decisions(log) >= DECISIONS_MAX)
		snprintf(
			why, sizeof why,
			"Pacemaker does not come to rest: its controller on %s has decided %u times in a row what to "
			"start and stop",
			name, DECISIONS_MAX);
	else if (!node_log_ends_again(log, name, why, sizeof why))
		return;
	pacemaker->is_lost = true;
	tell_pacemaker_news(pacemaker,
			    (struct incoming){.kind = IN_LOST, .node = node, .data = why, .size = strlen(why)});
}

bool pacemaker_collect(struct pacemaker *pacemaker, bool has_news, uint64_t now_ns)
{
	bool is_any = requests_answer(pacemaker->requests, now_ns);

	for (uint32_t node = 0; node < pacemaker->plan.scenario->node_count; node++) {
		is_any |= collect_node(pacemaker, node, has_news);
		look_whether_busy(pacemaker, node, now_ns);
		look_for_end(pacemaker, node);
	}
	return is_any;
}

uint64_t pacemaker_deadline_ns(const struct pacemaker *pacemaker)
{
	uint64_t due_ns = requests_due_ns(pacemaker->requests);

	for (uint32_t node = 0; node < pacemaker->plan.scenario->node_count; node++) {
		const struct pacemaker_place *place = &pacemaker->places[node];

		if (place->is_busy && !node_log_is_busy(place->log) && place->stirred_ns + CALM_NS < due_ns)
			due_ns = place->stirred_ns + CALM_NS;
	}
	return due_ns;
}

/* ---- the whole ---- */

static bool has_power(void *ctx, uint32_t node)
{
	const struct pacemaker *pacemaker = ctx;

	return pacemaker->places[node].has_power;
}

/* Paths of a scenario are seen from its folder. */
static char *path_from(const char *folder, const char *path)
{
	char *whole;

	if (*path == '/')
		return text_copy(path);
	if (asprintf(&whole, "%s/%s", folder, path) < 0)
		memory_out();
	return whole;
}

static bool furnish_run(const struct pacemaker_plan *plan, struct cib_agents *needed, char *why, size_t why_size)
{
	const struct scenario_pacemaker *scenario = plan->scenario->pacemaker;
	char *path = path_from(plan->directory, scenario->cib);
	char *agents = scenario->agents ? path_from(plan->directory, scenario->agents) : NULL;
	struct disk_cib cib = {0};
	bool is_whole = disk_cib_make(&cib, plan->scenario, path, why, why_size) &&
			furniture_make(plan->scenario, &cib, agents, why, why_size);

	*needed = cib.agents;
	needed->paths = NULL; /* they go with the CIB */
	disk_cib_free(&cib);
	free(agents);
	free(path);
	return is_whole;
}

struct pacemaker *pacemaker_open(const struct pacemaker_plan *plan, char *why, size_t why_size)
{
	struct pacemaker *pacemaker;
	struct cib_agents needed;

	if (!pacemaker_root() && access(PROGRAM, X_OK) != 0) {
		snprintf(why, why_size, "Pacemaker is not installed here: apt-get install pacemaker");
		return NULL;
	}
	if (!furnish_run(plan, &needed, why, why_size))
		return NULL;
	pacemaker = allocate(1, sizeof *pacemaker);
	pacemaker->plan = *plan;
	pacemaker->has_fabric = needed.fabric;
	pacemaker->has_sbd_disks = needed.sbd_disks;
	pacemaker->watchdog_s = needed.sbd ? (needed.watchdog_ms + 999) / 1000 : 0;
	pacemaker->facts = facts_new(plan->scenario);
	pacemaker->requests = requests_open(&(struct requests_plan){
		plan->scenario, pacemaker->facts, PACEMAKER_SOCKET, has_power, tell_asked, pacemaker});
	if (!pacemaker->requests) {
		snprintf(why, why_size, PACEMAKER_SOCKET ": %s", strerror(errno));
		facts_free(pacemaker->facts);
		free(pacemaker);
		return NULL;
	}
	pacemaker->places = allocate(plan->scenario->node_count, sizeof *pacemaker->places);
	for (uint32_t node = 0; node < plan->scenario->node_count; node++) {
		pacemaker->places[node].process = NO_PROCESS;
		pacemaker->places[node].log = node_log_open(node, plan->emit, plan->ctx);
	}
	return pacemaker;
}

void pacemaker_close(struct pacemaker *pacemaker)
{
	if (!pacemaker)
		return;
	for (uint32_t node = 0; node < pacemaker->plan.scenario->node_count; node++)
		node_log_close(pacemaker->places[node].log);
	requests_close(pacemaker->requests);
	facts_free(pacemaker->facts);
	free(pacemaker->places);
	free(pacemaker);
}
