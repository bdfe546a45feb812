/* Runs another program on the host. */
#ifndef SIM_BASE_SUBPROCESS_H
#define SIM_BASE_SUBPROCESS_H

#include <sys/types.h>

enum { SUBPROCESS_DEV_NULL = -1, SUBPROCESS_INHERIT = -2 };

struct subprocess {
	const char *const *arguments;   /* the first is looked up in PATH, unless it has a slash */
	const char *const *environment; /* NULL: that of this process */
	int streams[3];                 /* its standard input, output and error: descriptors, or the values above */
	bool may_be_in_sbin;            /* an ordinary user's PATH may lack /usr/sbin */
};

/* Returns 0, or the errno that kept it from starting. */
int subprocess_start(const struct subprocess *process, pid_t *child);
/* Returns its status as waitpid() gives it, or -1 if that is lost. */
int subprocess_wait(pid_t child);

#endif
