#include "sim/machine/signal_masks.h"

#include <fnmatch.h>
#include <signal.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/new_file.h"
#include "sim/machine/living_thread.h"
#include "sim/machine/program_processes.h"
#include "sim/machine/turns.h"

static uint64_t status_field(const char *status, const char *label, int base)
{
	const char *at = strstr(status, label);

	return at ? strtoull(at + strlen(label), NULL, base) : 0;
}

/* While a thread waits for its turn, the kernel has the mask of the engine's library, and not that of the program. */
static uint64_t blocked_in_turns(const struct shared *shared, pid_t pid)
{
	const uint32_t program = program_of_process(shared, pid);

	for (const struct shared_thread *process = NULL; (process = program_next_process(shared, program, process));)
		if ((pid_t)process->host_pid == pid)
			return process->blocked;
	return 0;
}

struct signal_masks signal_masks_of(struct engine *engine, pid_t pid)
{
	char path[64], status[8192] = "";

	(void)snprintf(path, sizeof path, "/proc/%d/status", (int)pid);
	read_file_once(path, status, sizeof status);
	return (struct signal_masks){.ignored = status_field(status, "\nSigIgn:", 16),
				     .caught = status_field(status, "\nSigCgt:", 16),
				     .blocked = engine->intercepts_calls
							? blocked_in_turns(turns_shared_state(engine), pid)
							: status_field(status, "\nSigBlk:", 16),
				     .parent = (pid_t)status_field(status, "\nPPid:", 10)};
}

uint64_t signals_of_runtime(pid_t pid)
{
	static const struct {
		const char *executables;
		int number;
	} runtimes[] = {{"*/@(python*|bash|dash)", SIGINT}, {"*/java", SIGUSR2}};
	char path[64], executable[4096] = "";

	(void)snprintf(path, sizeof path, "/proc/%d/exe", (int)living_thread_of(pid));
	if (readlink(path, executable, sizeof executable - 1) < 0)
		return 0;
	for (size_t i = 0; i < countof(runtimes); i++)
		if (fnmatch(runtimes[i].executables, strrchr(executable, '/'), FNM_EXTMATCH) == 0)
			return SIGNAL_MASK_OF(runtimes[i].number);
	return 0;
}
