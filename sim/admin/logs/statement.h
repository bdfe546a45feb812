/* Messages that state a problem all by themselves. symptoms.c has their wording; statement_table.h explains them. */
#ifndef SIM_ADMIN_LOGS_STATEMENT_H
#define SIM_ADMIN_LOGS_STATEMENT_H

enum statement {
	STATEMENT_NONE,
#define STATEMENT(id, ...) STATEMENT_##id,
#include "sim/admin/logs/statement_table.h"
	STATEMENT_COUNT
};

/* The lines of corosync-quorumtool, pvecm status and corosync-cfgtool -s. */
enum status_field {
	STATUS_NODE_ID = STATEMENT_COUNT, /* nodeid */
	STATUS_EXPECTED,                  /* number, as in the next two */
	STATUS_TOTAL,
	STATUS_BLOCKED, /* the quorum */
	STATUS_WAITS_FOR_ALL,
	STATUS_DEVICE_WITHOUT_VOTE,
	STATUS_LINK,         /* number */
	STATUS_DISCONNECTED, /* other: the peer */
	STATUS_CONNECTED,
	STATUS_FAULTY,       /* number: the ring */
	STATUS_LOCAL_NAME,   /* nodeid, name */
	STATUS_PEER,         /* other: whose links follow, with corosync-cfgtool -n */
	STATUS_PEER_LINK_UP, /* number */
	STATUS_PEER_LINK_DOWN,
	STATUS_CONFIG_VERSION, /* number; it precedes the node's id */
	STATUS_RING,           /* number: its sequence number */
	STATUS_MEMBER,         /* nodeid, name */
	STATUS_OTHER,          /* which shows no trouble */
	STATUS_END
};

/* Messages that are common in healthy clusters, or follow from any trouble: they count only beside others, or alone. */
enum sign {
	SIGN_NO_QUORUM = STATUS_END,
	SIGN_HAS_QUORUM,
	SIGN_NO_COROSYNC,
	SIGN_START_FAILED,
	SIGN_STANDBY,
	SIGN_NO_NODE,        /* for a resource, which is stopped */
	SIGN_NOT_RUNNING,    /* which a monitor of the Stopped role expects */
	SIGN_PUT_IN_STANDBY, /* number: the node */
	SIGN_BANNED,
	SIGN_PACEMAKER_BLOCKED, /* by a service that it requires */
	SIGN_STORAGE_PATH,
	SIGN_BRIDGE_LOOP,
	SIGN_HIGH_LOAD,
	SIGN_UNFENCING,
	SIGN_CARD_HANGS,
	SIGN_TAKEN_DOWN, /* an interface, by a command */
	SIGN_KDUMP,      /* a node has reported that it runs its crash kernel */
	SIGN_STOP_HANGS,
	SIGN_KILLED_BY_PEER,
	SIGN_LOW_MEMORY,
	SIGN_OFFLINE,
	SIGN_FENCE_DELAY,
	SIGN_NEVER_RECEIVED, /* in spite of many retransmissions */
	SIGN_WATCHDOG_WARNS,
	SIGN_HA_CLIENT_DIED, /* without closing its watchdog */
	SIGN_POWER_KEY,
	SIGN_PENDING,
	SIGN_DISABLED,
	SIGN_DEVICE_START_FAILED,
	SIGN_CPG_FAILS,
	SIGN_GUEST_FROZEN,
	SIGN_NO_LIVENESS, /* sbd no longer feeds the watchdog */
	SIGN_OUT_OF_MEMORY,
	SIGN_CONNECT_FAILED, /* of corosync-qdevice */
	SIGN_SEGFAULT,
	SIGN_ABORT,
	SIGN_STATEFUL_MERGE,
	SIGN_SLOW_HA_LOOP,
	SIGN_NO_ADDRESS, /* corosync misses its own */
	SIGN_NETWORK_RESTART,
	SIGN_LEASE_LOST,
	SIGN_SBD_NEEDS_PEER,
	SIGN_FIREWALL_COMMAND,
	SIGN_SELF_FENCING, /* Pacemaker waits for it */
	SIGN_HARDWARE_ERROR,
	SIGN_CRON_BACKUP,
	SIGN_MIGRATION,
	SIGN_PORT_DISABLED, /* of a bridge, as at every boot too */
	SIGN_UNICAST,
	SIGN_RESERVATION_LOST,
	SIGN_SCSI_WATCHDOG,
	SIGN_HOST_MAINTENANCE,
	SIGN_DRBD_OUTDATED,
	SIGN_END
};

/* Changes of the resource manager's state. Unlike a sign, each counts, however soon it follows another. */
enum change {
	CHANGE_PACEMAKER_STARTS = SIGN_END,
	CHANGE_PACEMAKER_STOPS,
	CHANGE_PACEMAKER_STOPPED,
	CHANGE_QUORUM_ACQUIRED,
	CHANGE_OTHER_DC,
	CHANGE_PEER_IS_MEMBER,
	CHANGE_PEER_STOPS,
	CHANGE_FOUND_RUNNING,    /* name, place: a resource, by a probe */
	CHANGE_WATCHDOG_FED,     /* again, by the HA manager of Proxmox VE */
	CHANGE_RESOURCE_STARTED, /* name, place */
	CHANGE_FENCING_DISABLED,
	CHANGE_FENCING_ENABLED,
};

#endif
