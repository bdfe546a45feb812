/* The failed operations of resources, from Pacemaker's log: they explain why a resource does not run. */
#ifndef SIM_JUDGE_OPERATION_FAILURES_H
#define SIM_JUDGE_OPERATION_FAILURES_H

#include <stddef.h>

#define FAILURE_TEXT_SIZE 192u

struct operation_failure {
	char result[FAILURE_TEXT_SIZE]; /* "start on node1: Timed Out after 20s"; "": none has failed */
	char output[FAILURE_TEXT_SIZE]; /* the end of what its agent printed */
};

/* Can operation_failure_update() use this line? */
bool is_operation_line(const char *line);
/* If the line is about a failed operation of this resource, stores what it says. */
void operation_failure_update(struct operation_failure *failure, const char *resource, const char *line);

#endif
