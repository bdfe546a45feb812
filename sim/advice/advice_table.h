/* The index of the advice table. */
#ifndef SIM_ADVICE_ADVICE_TABLE_H
#define SIM_ADVICE_ADVICE_TABLE_H

/* ---- commands that only read, and so need no precondition; sentences include them ---- */

#define QUERY_QUORUM "corosync-quorumtool -s"
#define QUERY_LINKS "corosync-cfgtool -s"
#define QUERY_DEVICE "corosync-qdevice-tool -s"
#define QUERY_COROSYNC_VERSION "corosync -v"
#define QUERY_COROSYNC_SERVICE "systemctl status corosync"
#define QUERY_PACEMAKER_SERVICE "systemctl status pacemaker"
#define QUERY_STARTS_AT_BOOT "systemctl is-enabled SERVICE"

#define QUERY_CIB "cibadmin --query"
#define QUERY_SAVE_CIB QUERY_CIB " > cib.xml"
#define QUERY_SAVE_CIB_PCS "pcs cluster cib cib.xml"
#define QUERY_SAVE_CIB_CRMSH "crm configure save xml cib.xml"
#define QUERY_CIB_ERRORS "crm_verify -LV"
#define QUERY_FILE_ERRORS "crm_verify -V -x FILE"
#define QUERY_RESOURCES "crm_mon --one-shot --inactive --failcounts"
#define QUERY_WHY_STOPPED "crm_resource --why"
#define QUERY_NEXT_ACTIONS "crm_simulate --live-check"
#define QUERY_FENCE_AGENTS_PCS "pcs stonith list"
#define QUERY_FENCE_AGENTS_CRMSH "crm ra list stonith"
#define QUERY_SCORES "crm_simulate -Ls"
#define QUERY_NODE_ATTRIBUTES "crm_mon -A1"
#define QUERY_FENCE_DEVICES "stonith_admin --list NODE"
#define QUERY_FENCE_HISTORY "stonith_admin --history '*'"
#define QUERY_SBD_HEADER "sbd -d DISK dump"
#define QUERY_SBD_SLOTS "sbd -d DISK list"
#define QUERY_WATCHDOGS "ls /sys/class/watchdog" /* sbd's own query arms them, which can reset the node */
#define QUERY_DRBD "drbdadm status"

#define QUERY_PROXMOX_QUORUM "pvecm status"
#define QUERY_HA_STATUS "ha-manager status"
#define QUERY_HA_CONFIG "ha-manager config"
#define QUERY_STORAGES "pvesm status"
#define QUERY_VOLUMES "pvesm list STORAGE"

#define QUERY_HOST_NAME "uname -n"
#define QUERY_ADDRESSES "ip address"
#define QUERY_INTERFACES "ip link"
#define QUERY_INTERFACE_COUNTERS "ip -s link"
#define QUERY_UDP_PORTS "ss -ulpn"
#define QUERY_PATH_MTU "ping -M do -s SIZE"
#define QUERY_JUMBO_FRAMES "ping -4 -M do -s" /* and a size */
#define QUERY_PACKETS "tcpdump udp port 5405"
#define QUERY_JOURNAL "journalctl" /* with any options that select or format messages */

/* ---- the rows of advice_table[] ---- */

enum advice_id {
	ADVICE_NONE,

	ADVICE_EXPECTED_VOTES, /* VOTES */
	ADVICE_END_WAIT,
	ADVICE_WAIT_FOR_ALL,
	ADVICE_RELOAD,
	ADVICE_LOWER_TOKEN,
	ADVICE_RAISE_TOKEN,
	ADVICE_RESTART_COROSYNC,
	ADVICE_COROSYNC_IN_FOREGROUND,
	ADVICE_ADD_DEVICE,
	ADVICE_RENEW_CERTIFICATES,
	ADVICE_DISABLE_OFFLOADING, /* CARD */

	ADVICE_SBD_TIMEOUT,      /* SECONDS, TWICE_THAT, THRICE_THAT, prefix */
	ADVICE_SBD_DISK_TIMEOUT, /* likewise */
	ADVICE_SBD_WAIT,         /* SECONDS */
	ADVICE_SBD_CLEAR_SLOT,

	ADVICE_ENABLE_FENCING,  /* prefix */
	ADVICE_TEST_FENCING,    /* NODE */
	ADVICE_CONFIRM_FENCING, /* NODE */
	ADVICE_CLEAR_FENCE_HISTORY,
	ADVICE_STARTUP_FENCING,
	ADVICE_SET_DEVICE_PARAMETER,    /* DEVICE, NAME, VALUE */
	ADVICE_DELETE_DEVICE_PARAMETER, /* DEVICE, NAME */
	ADVICE_NAME_TARGET,             /* DEVICE */
	ADVICE_DELETE_DEVICE,           /* DEVICE */
	ADVICE_NO_START_AT_BOOT,

	ADVICE_SET_PROPERTY,  /* NAME, VALUE */
	ADVICE_QUORUM_POLICY, /* VALUE */
	ADVICE_IGNORE_UTILIZATION,
	ADVICE_SET_UTILIZATION, /* NODE, NAME */
	ADVICE_REMOVE_NODE,     /* NODE */
	ADVICE_GRANT_TICKET,    /* TICKET */
	ADVICE_ACTIVATE_TICKET, /* TICKET */

	ADVICE_CLEAN_UP,    /* RESOURCE */
	ADVICE_SET_META,    /* RESOURCE, NAME, VALUE */
	ADVICE_DELETE_META, /* RESOURCE, NAME */
	ADVICE_ADD_MONITOR, /* RESOURCE, SECONDS, options (of pcs), role (of crmsh) */
	ADVICE_SET_TIMEOUT, /* RESOURCE, ACTION, SECONDS, options */
	ADVICE_CLEAR_MOVE,  /* RESOURCE */
	ADVICE_ALLOW_NODE,
	ADVICE_COLOCATE,              /* RESOURCE, PRIMARY, role (of pcs), suffix (of crmsh) */
	ADVICE_ORDER_AFTER_PROMOTION, /* RESOURCE, CLONE */
	ADVICE_ONE_WAY_ORDER,         /* ID, KIND, FIRST, FIRST_ACTION, THEN, THEN_ACTION */
	ADVICE_DELETE_CONSTRAINT,     /* ID */

	ADVICE_PROXMOX_EXPECTED_VOTES, /* VOTES */
	ADVICE_PROXMOX_END_WAIT,
	ADVICE_PROXMOX_EDIT, /* version */
	ADVICE_PROXMOX_CHANGE_TOKEN,
	ADVICE_PROXMOX_RESTART_COROSYNC,
	ADVICE_PROXMOX_REBOOT_WITHOUT_QUORUM,
	ADVICE_PROXMOX_REMOVE_NODE,
	ADVICE_PROXMOX_REMOVE_NEEDED_NODE, /* VOTES */
	ADVICE_PROXMOX_REMOVE_DEVICE,
	ADVICE_PROXMOX_ADD_DEVICE,
	ADVICE_PROXMOX_RENEW_CERTIFICATES,
	ADVICE_PROXMOX_END_MAINTENANCE, /* NODE */
	ADVICE_PROXMOX_CLEAR_ERROR,     /* SERVICE */

	ADVICE_COUNT
};

#endif
