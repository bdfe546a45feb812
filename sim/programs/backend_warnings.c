/* Warns of what a virtual node has refused to do, and of programs that lost their turn. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/stalls.h"
#include "sim/machine/turns.h"
#include "sim/programs/backend_private.h"
#include "sim/stage/node_warnings.h"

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
