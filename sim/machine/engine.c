#include "sim/machine/engine.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "sim/base/new_file.h"
#include "sim/machine/node_namespaces.h"
#include "sim/machine/turns.h"

static volatile sig_atomic_t is_interrupted;
static char abort_reason[512];

bool engine_will_intercept(enum time_mode time)
{
	return time != TIME_MODE_RUNNING && !turns_unavailable();
}

struct engine *engine_open(const struct engine_plan *plan, char *why, size_t why_size)
{
	struct engine *engine = engine_will_intercept(plan->time) ? turns_open(plan) : preload_engine_open(plan);

	if (!engine)
		snprintf(why, why_size, "%s: cannot create the files of the virtual clock: %s", nodes_run_directory(),
			 strerror(errno));
	return engine;
}

void engine_interrupt(void)
{
	is_interrupted = 1;
}

bool engine_is_interrupted(void)
{
	return is_interrupted;
}

void engine_abort(const char *why)
{
	if (!is_interrupted)
		snprintf(abort_reason, sizeof abort_reason, "%s", why);
	is_interrupted = 1;
}

const char *engine_abort_reason(void)
{
	return *abort_reason ? abort_reason : NULL;
}

bool engine_write_file(const char *name, const void *content, size_t size, mode_t mode)
{
	char path[PATH_MAX];

	snprintf(path, sizeof path, "%s/%s", nodes_run_directory(), name);
	return write_new_file(path, content, size, mode) && chmod(path, mode) == 0;
}

void *engine_map_file(const char *name, size_t size, mode_t mode)
{
	char path[PATH_MAX];
	void *memory = MAP_FAILED;
	int fd;

	snprintf(path, sizeof path, "%s/%s", nodes_run_directory(), name);
	fd = open(path, O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, 0600);
	if (fd < 0)
		return NULL;
	if (fchmod(fd, mode) == 0 && ftruncate(fd, (off_t)size) == 0)
		memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	close(fd);
	if (memory == MAP_FAILED)
		return NULL;
	(void)madvise(memory, size, MADV_NOHUGEPAGE); /* a run touches little of it */
	return memory;
}

uint64_t engine_real_ns(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	return (uint64_t)now.tv_sec * 1000000000u + (uint64_t)now.tv_nsec;
}
