#include "sim/machine/syscalls/own_reports.h"

#include <sys/ioctl.h>
#include <sys/prctl.h>

#include "sim/machine/syscalls/descriptors.h"

static void push_report(struct process_report *report)
{
	const struct shared_thread *caller = &shared->threads[caller_slot_index()];

	report->program = my_slot()->program_plus_one - 1;
	report->pid = caller->pid;
	report->host_pid = caller->host_pid;
	report_ring_push(&shared->reports, report);
}

void report_action(enum process_action action, uint32_t value)
{
	struct process_report report = {.action = action, .value = value};

	if (!my_slot()->program_plus_one)
		return;
	if (action == ACTION_EXECUTES || action == ACTION_CRASHES || action == ACTION_EXITS_IN_HANDLER)
		K(prctl, PR_GET_NAME, report.name);
	if (action == ACTION_EXECUTES || action == ACTION_ENDS) {
		report.input = descriptor_pipe_inode(0);
		report.output = descriptor_pipe_inode(1);
	}
	push_report(&report);
}

void report_call_site(uint32_t call, const char *module, uint32_t offset)
{
	char (*modules)[REPORTED_PATH_BYTES] = shared->reports.modules;
	uint32_t index = 0;

	while (index < REPORTED_MODULES && *modules[index] && !text_equals(modules[index], module))
		index++;
	if (!my_slot()->program_plus_one || index == REPORTED_MODULES || text_length(module) >= REPORTED_PATH_BYTES)
		return;
	text_append(modules[index], modules[index] + REPORTED_PATH_BYTES, module);
	push_report(&(struct process_report){
		.action = ACTION_CALLS_FROM, .value = call, .input = index, .output = offset});
}

void report_output(long fd)
{
	struct process_report report = {.action = ACTION_WRITES};

	if (!my_slot()->program_plus_one || K(ioctl, fd, FIONREAD, &report.value) != 0)
		return;
	report.output = descriptor_pipe_inode(fd);
	push_report(&report);
}
