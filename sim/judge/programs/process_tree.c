#include "sim/judge/programs/process_tree.h"

#include <string.h>

#include "sim/base/ensure.h"

uint32_t process_tree_oldest(const struct process_tree *tree, uint64_t among)
{
	uint32_t oldest = 0;

	for (uint32_t i = 1; i < INSTANCE_PROCESSES; i++)
		if (among & process_mask(i) &&
		    (!oldest || tree->processes[i].serial < tree->processes[oldest].serial))
			oldest = i;
	return oldest;
}

bool process_tree_has_client_ancestor(const struct process_tree *tree, uint32_t process)
{
	do
		process = tree->processes[process].parent;
	while (process && !(tree->clients & process_mask(process)));
	return process != 0;
}

static void add_child(struct process_tree *tree, const struct program_event *event, uint64_t now_ns)
{
	const uint32_t parent =
		event->parent < INSTANCE_PROCESSES && tree->living & process_mask(event->parent) ? event->parent : 0;
	struct process_record *child = &tree->processes[event->process];

	*child = (struct process_record){.started_ns = now_ns, .serial = ++tree->serials, .parent = (uint8_t)parent};
	child->is_line_shell = child->is_line_command = parent && tree->processes[parent].is_line_shell;
	memcpy(child->name, tree->processes[parent].name, sizeof child->name);
	tree->living |= process_mask(event->process);
	tree->orphans =
		parent ? tree->orphans & ~process_mask(event->process) : tree->orphans | process_mask(event->process);
	tree->clients &= ~process_mask(event->process);
}

/* The heir of a process that exits with 0 is its youngest child that runs the same executable. */
static void remove_process(struct process_tree *tree, uint32_t number, uint32_t status)
{
	struct process_record *ended = &tree->processes[number];

	tree->living &= ~process_mask(number);
	ended->status = (uint16_t)status;
	for (uint32_t i = 1; i < INSTANCE_PROCESSES; i++) {
		struct process_record *child = &tree->processes[i];

		if (!(tree->living & process_mask(i)) || child->parent != number)
			continue;
		ALWAYS(child->serial > ended->serial);
		child->parent = ended->parent;
		tree->orphans |= process_mask(i);
		if (!status && strcmp(child->name, ended->name) == 0 &&
		    child->serial > tree->processes[ended->heir].serial)
			ended->heir = (uint8_t)i;
	}
	ALWAYS(!ended->parent || tree->living & process_mask(ended->parent));
	if (ended->heir && tree->clients & process_mask(number))
		tree->clients |= process_mask(ended->heir);
}

void process_tree_apply(struct process_tree *tree, const struct program_event *event, uint64_t now_ns)
{
	ALWAYS(event->process < INSTANCE_PROCESSES && !(tree->living & process_mask(0)));
	if (!(tree->living & process_mask(event->process))) {
		if (event->kind == PROGRAM_FORKS && event->process)
			add_child(tree, event, now_ns);
	} else if (event->kind == PROGRAM_EXECUTES) {
		memcpy(tree->processes[event->process].name, event->name, sizeof tree->processes->name - 1);
	} else if (event->kind == PROGRAM_CONNECTS) {
		tree->clients |= process_mask(event->process);
	} else if (event->kind == PROGRAM_LOSES_PROCESS) {
		remove_process(tree, event->process, event->status);
	}
}
