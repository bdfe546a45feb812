/*
 * reboot() resets the node. Without namespaces the call goes to the kernel, which refuses it for lack of capability.
 */
#include <errno.h>
#include <stdlib.h>
#include <sys/reboot.h>
#include <unistd.h>

#include "sim/machine/preload/preload_thread.h"
#include "sim/machine/preload/shared_page.h"

EXPORT int reboot(int howto)
{
	const enum power_request request = power_request_of((uint32_t)howto);
	const char *node = getenv(ENV_NODE_INDEX);
	const unsigned long index = node ? strtoul(node, NULL, 10) : POWER_NODES;

	if (!page || getenv(ENV_SOCKET_PREFIX) || index >= POWER_NODES || request == POWER_REQUEST_NONE ||
	    geteuid() != 0)
		return REAL(reboot)(howto);
	page->power.nodes[index].request = request;
	page->power.is_used = 1;
	for (;;)
		pause();
}
