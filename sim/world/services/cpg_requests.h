/* The request ids of the cpg service, for the service and for its client library. */
#ifndef SIM_WORLD_SERVICES_CPG_REQUESTS_H
#define SIM_WORLD_SERVICES_CPG_REQUESTS_H

#include <stddef.h>

enum cpg_request_id {
	JOIN,
	LEAVE,
	MULTICAST,
	MEMBERSHIP_GET,
	LOCAL_GET,
	ITERATION_INITIALIZE,
	ITERATION_NEXT,
	ITERATION_FINALIZE,
	FINALIZE,
	MEMORY_ALLOC,
	MEMORY_FREE,
	MEMORY_MULTICAST,
	FRAGMENT_MULTICAST,
	REQUEST_COUNT
};

/* Where the message begins in a request that multicasts one; `size` for any other request. */
size_t cpg_message_offset(const void *request, size_t size);

#endif
