#include "sim/machine/exit_status.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/wait.h>

#include "sim/base/new_file.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/machine/preload/report_ring.h"

/* The first version of struct pidfd_info, with PIDFD_GET_INFO and PIDFD_INFO_EXIT, which older headers lack. */
struct pidfd_exit_info {
	uint64_t mask, cgroup;
	uint32_t ids[11];
	int32_t wait_status;
};
#define GET_PIDFD_INFO _IOWR(0xff, 11, struct pidfd_exit_info)
#define INFO_HAS_EXIT 8u

/* 0: there is none, or it is another user's. */
static int wait_status_of_zombie(uint32_t pid)
{
	char path[32], fields[1024] = "";
	const char *last;

	(void)snprintf(path, sizeof path, "/proc/%u/stat", pid);
	(void)read_file_once(path, fields, sizeof fields);
	last = strrchr(fields, ' ');
	return last ? (int)strtol(last, NULL, 10) : 0;
}

struct exit_status exit_status_of(uint32_t pid, int pidfd)
{
	struct pidfd_exit_info info = {.mask = INFO_HAS_EXIT};
	int status = wait_status_of_zombie(pid);
	uint32_t signal;

	if (pidfd >= 0 && ioctl(pidfd, GET_PIDFD_INFO, &info) == 0 && info.mask & INFO_HAS_EXIT)
		status = info.wait_status;
	else if (!status)
		return (struct exit_status){.status = REPORTED_STATUS_UNKNOWN};
	if (!WIFSIGNALED(status))
		return (struct exit_status){.status = (uint32_t)WEXITSTATUS(status)};
	signal = (uint32_t)WTERMSIG(status);
	return (struct exit_status){128 + signal, crash_signal_name(signal) ? signal : 0};
}
