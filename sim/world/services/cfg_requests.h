/* The request ids of the cfg service, for the service and for its client library. */
#ifndef SIM_WORLD_SERVICES_CFG_REQUESTS_H
#define SIM_WORLD_SERVICES_CFG_REQUESTS_H

enum cfg_request_id {
	RING_STATUS,
	REENABLE, /* corosync 2 only */
	KILL,
	SHUTDOWN,
	REPLY_TO_SHUTDOWN,
	ADDRESSES,
	LOCAL,
	RELOAD,
	REOPEN_LOGS,
	NODE_STATUS,
	TRACKSTART,
	TRACKSTOP,
	REQUEST_COUNT
};

#endif
