/* The code under test: a service may write only while its node is quorate. It knows nothing of votesim. */
#ifndef GUARD_H
#define GUARD_H

#include <stdbool.h>

#include <corosync/votequorum.h>

struct guard {
	votequorum_handle_t handle;
	int fd; /* for the service's event loop */
	bool may_write;
};

bool guard_start(struct guard *guard);
/* Call when `fd` is readable. False: corosync is gone, and the guard has stopped. */
bool guard_dispatch(struct guard *guard);
void guard_stop(struct guard *guard);

#endif
