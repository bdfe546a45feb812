#include "sim/machine/cleanup_process.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/host_lock.h"
#include "sim/machine/process_marks.h"

static pid_t cleaner;
static int lifeline = -1; /* a pipe: the cleanup process acts when this end is closed */

static _Noreturn void await_and_clean(int alive, void (*clean)(void))
{
	char byte;

	prctl(PR_SET_NAME, "votesim-cleanup");
	setsid(); /* out of reach of the terminal's signals */
	dup2(alive, STDIN_FILENO);
	dup2(alive, STDOUT_FILENO);
	host_lock_close_others();
	while (read(STDIN_FILENO, &byte, 1) < 0 && errno == EINTR)
		;
	clean();
	_exit(0);
}

void cleanup_start(void (*clean)(void))
{
	int ends[2];

	ALWAYS(!cleaner);
	ALWAYS_GETS(pipe2(ends, O_CLOEXEC) == 0);
	cleaner = fork();
	ALWAYS_GETS(cleaner >= 0);
	if (cleaner == 0)
		await_and_clean(ends[0], clean);
	close(ends[0]);
	lifeline = ends[1];
	if (marks_open())
		mark_process(cleaner, MARK_ANY_NODE); /* so that orphans.c waits for it */
}

pid_t cleanup_pid(void)
{
	return cleaner;
}

void cleanup_finish(void)
{
	if (!cleaner)
		return;
	close(lifeline);
	waitpid(cleaner, NULL, 0);
}
