/* Warns of what a virtual node has refused to do, of faults that missed, of programs that lost their turn or are stuck. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/disk/disks.h"
#include "sim/machine/node/private_files.h"
#include "sim/machine/stalls.h"
#include "sim/machine/turns.h"
#include "sim/machine/waits.h"
#include "sim/programs/backend_private.h"
#include "sim/scenario/request_keys.h"
#include "sim/stage/node_warnings.h"
#include "sim/world/log_flags.h"

/* Frees `text`. */
static void emit_warning(struct backend *backend, uint32_t node, enum warning_kind kind, char *text)
{
	char *line = node_warning_line(kind, text);

	backend_emit(backend, &(struct incoming){.kind = IN_LOG, .node = node, .data = line, .size = strlen(line)});
	free(line);
	free(text);
}

/* The entry is in the programs' memory too, so its strings may lack their ends. */
static char *describe_refusal(const struct shared_refusal *refusal)
{
	char failure[96] = "";

	if (refusal->error)
		(void)snprintf(failure, sizeof failure, ", which failed with \"%s\"", strerror((int)refusal->error));
	return text_format("'%.*s' called %.*s%s: %.*s", (int)sizeof refusal->program, refusal->program,
			   (int)sizeof refusal->call, refusal->call, failure, (int)sizeof refusal->reason,
			   refusal->reason);
}

void backend_warn_of_refusals(struct backend *backend)
{
	const struct shared *shared = backend->engine->intercepts_calls ? turns_shared_state(backend->engine) : NULL;

	while (shared && backend->reported_refusals < shared->refusal_count &&
	       backend->reported_refusals < SHARED_REFUSALS) {
		const struct shared_refusal *refusal = &shared->refusals[backend->reported_refusals++];

		emit_warning(backend, refusal->node < backend->scenario->node_count ? refusal->node : UINT32_MAX,
			     WARNING_REFUSED_SYSCALL, describe_refusal(refusal));
	}
}

void backend_warn_of_preemption(struct backend *backend, pid_t pid)
{
	char name[STALL_NAME_SIZE];

	if (backend->reported_preemption)
		return;
	backend->reported_preemption = true;
	emit_warning(backend, UINT32_MAX, WARNING_PREEMPTED,
		     text_format("'%s' computed for so long that the scenario continued without waiting for it, so "
				 "the next run may differ",
				 *process_name(pid, name) ? name : "a program"));
}

/* The default loss is expected to spare the directories of --share. */
void backend_warn_of_shared_data(struct backend *backend, uint32_t node)
{
	const struct scenario *scenario = backend->scenario;
	char *name = disks_missed_by_power_loss(backend->disks, node);

	if (name && (scenario_has_disk_faults(scenario) || scenario_keeps(scenario) != KEEPS_NOTHING))
		emit_warning(
			backend, node, WARNING_SHARED_DATA,
			text_format(
				"the power loss can discard no data: the node has written its data only to shared "
				"directories, such as to the file '%s'",
				name));
	free(name);
}

void backend_warn_of_missed_faults(struct backend *backend, bool has_run_ended)
{
	const char *lack = nodes_isolation_warning() ? "namespaces"
			   : backend->disks          ? "a working directory that allows an overlay"
						     : "system call interception";

	for (uint32_t i = 0; i < backend->scenario->node_count; i++) {
		const uint32_t node = i < backend->cluster->node_count ? i : UINT32_MAX;
		char *name = backend->disks ? disks_missed_by_fault(backend->disks, i, has_run_ended) : NULL;
		char *spared = private_files_pop_spared(i);

		if (name)
			emit_warning(backend, node, WARNING_SHARED_DATA,
				     text_format("the disk fault has affected no data: the node has used only files "
						 "that are not on its disk, such as '%s'",
						 name));
		if (spared)
			emit_warning(
				backend, node, WARNING_SHARED_DATA,
				text_format("the node has read '%s' after a power loss that could not discard its "
					    "unsynced data: that needs %s",
					    spared, lack));
		free(name);
		free(spared);
	}
}

bool backend_warn_of_memory(struct backend *backend)
{
	bool found = false;
	uint32_t node;

	memory_limit_poll(backend->memory);
	for (char *text; (text = memory_limit_pop_warning(backend->memory, &node)); found = true)
		emit_warning(backend, node < backend->cluster->node_count ? node : UINT32_MAX, WARNING_OUT_OF_MEMORY,
			     text);
	return found;
}

void backend_expect_exits(struct backend *backend, const struct step *step)
{
	const uint64_t limit_ns = step->expect.within_ns > step->wait_ns ? step->expect.within_ns : step->wait_ns;

	for (uint32_t i = 0; limit_ns && i < step->expect.exit_count; i++) {
		const struct exit_pattern *exit = &step->expect.exits[i];

		if (exit->status != STATUS_RUNNING && backend->scenario->programs[exit->program].name)
			backend->programs[exit->program].overdue_ns = engine_now_ns(backend->engine) + limit_ns;
	}
}

bool backend_report_overdue(struct backend *backend)
{
	bool found = false;

	for (uint32_t i = 0; backend->engine->intercepts_calls && i < backend->scenario->program_count; i++) {
		struct backend_program *program = &backend->programs[i];
		char *line;

		if (!program->overdue_ns || program->overdue_ns > engine_now_ns(backend->engine))
			continue;
		program->overdue_ns = 0;
		if (!program->process.pid)
			continue;
		line = describe_waits(turns_shared_state(backend->engine), i);
		if (*line)
			backend_emit_log(program, LOG_WAITS, line);
		found |= *line != '\0';
		free(line);
	}
	return found;
}
