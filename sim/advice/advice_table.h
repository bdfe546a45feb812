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
#define QUERY_CIB_ERRORS "crm_verify -LV"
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
#define QUERY_PACKETS "tcpdump udp port 5405"
#define QUERY_JOURNAL "journalctl" /* with any options that select or format messages */

/* ---- the rows of advice_table[] ---- */

enum advice_id {
	ADVICE_NONE,

	ADVICE_EXPECTED_VOTES, /* VOTES */
	ADVICE_END_WAIT,
	ADVICE_RELOAD,
	ADVICE_LOWER_TOKEN,
	ADVICE_RAISE_TOKEN,
	ADVICE_RESTART_COROSYNC,
	ADVICE_COROSYNC_IN_FOREGROUND,
	ADVICE_ADD_DEVICE,
	ADVICE_RENEW_CERTIFICATES,
	ADVICE_DISABLE_OFFLOADING, /* CARD */

	ADVICE_SBD_TIMEOUT,      /* SECONDS, TWICE_THAT, THRICE_THAT */
	ADVICE_SBD_DISK_TIMEOUT, /* likewise */
	ADVICE_SBD_WAIT,         /* SECONDS */
	ADVICE_SBD_CLEAR_SLOT,

	ADVICE_ENABLE_FENCING,
	ADVICE_TEST_FENCING, /* NODE */
	ADVICE_CLEAR_FENCE_HISTORY,
	ADVICE_CLEAN_UP,   /* RESOURCE */
	ADVICE_CLEAR_MOVE, /* RESOURCE */

	ADVICE_PROXMOX_EXPECTED_VOTES, /* VOTES */
	ADVICE_PROXMOX_END_WAIT,
	ADVICE_PROXMOX_EDIT, /* version */
	ADVICE_PROXMOX_CHANGE_TOKEN,
	ADVICE_PROXMOX_RESTART_COROSYNC,
	ADVICE_PROXMOX_ADD_DEVICE,
	ADVICE_PROXMOX_RENEW_CERTIFICATES,
	ADVICE_PROXMOX_END_MAINTENANCE, /* NODE */
	ADVICE_PROXMOX_CLEAR_ERROR,     /* SERVICE */

	ADVICE_COUNT
};

#endif
