/* The wording is that of the programs' own messages, in the versions that distributions ship. */
#include "sim/admin/logs/symptoms.h"

#include <ctype.h>
#include <stdcountof.h>
#include <string.h>

#include "sim/admin/logs/pattern.h"
#include "sim/admin/logs/statement.h"

#define PATTERN_COUNT countof(patterns)

enum symptom_source {
	FROM_KNET = 1,
	FROM_TOTEM = 2,
	FROM_COROSYNC = 4, /* its other subsystems */
	FROM_KERNEL = 8,
	FROM_SYSTEMD = 16,
	FROM_PACEMAKER = 32,
	FROM_SBD = 64,
	FROM_PROXMOX = 128,
	FROM_QDEVICE = 256,
	FROM_NETWORK_MANAGER = 512,
	FROM_TOOL = 1024, /* the output of a status command */
	FROM_QUORUM = 2048,
	FROM_HA_AGENT = 4096, /* the HA manager logs the same about the locks of the nodes that it fences */
	FROM_DLM = 8192,
	FROM_HANA = 16384,
	FROM_SUDO = 32768,
	FROM_WATCHDOG = 65536, /* the daemon of that name */
	FROM_CRON = 131072,
	FROM_CLUSTER = 262144, /* a daemon of the cluster that the other bits do not mark as one */
	FOR_RECORD = 524288,   /* no source: of corosync's messages, `record` reads only those with this bit */
};

static const struct {
	const char *prefix;
	enum symptom_source source;
} sources[] = {
	{"KNET", FROM_KNET},
	{"TOTEM", FROM_TOTEM},
	{"MAIN", FROM_COROSYNC},
	{"SERV", FROM_COROSYNC},
	{"CMAP", FROM_COROSYNC},
	{"QB", FROM_COROSYNC},
	{"CPG", FROM_COROSYNC},
	{"CFG", FROM_COROSYNC},
	{"VOTEQ", FROM_COROSYNC},
	{"QUORUM", FROM_QUORUM},
	{"kernel", FROM_KERNEL},
	{"systemd", FROM_SYSTEMD},
	{"init.scope", FROM_SYSTEMD}, /* journalctl -o with-unit */
	{"pacemaker", FROM_PACEMAKER},
	{"crmd", FROM_PACEMAKER},
	{"pengine", FROM_PACEMAKER},
	{"stonith", FROM_PACEMAKER},
	{"fence_kdump", FROM_PACEMAKER},
	{"sbd", FROM_SBD},
	{"watchdog-mux", FROM_PROXMOX | FROM_CLUSTER},
	{"watchdog", FROM_WATCHDOG},
	{"pve-ha-lrm", FROM_PROXMOX | FROM_HA_AGENT},
	{"pve-ha-crm", FROM_PROXMOX | FROM_CLUSTER},
	{"pve", FROM_PROXMOX},
	{"pmxcfs", FROM_PROXMOX | FROM_CLUSTER},
	{"vzdump", FROM_PROXMOX},
	{"qemu-ga", FROM_PROXMOX},
	{"corosync-qdevice", FROM_QDEVICE},
	{"corosync-qnetd", FROM_QDEVICE},
	{"corosync", FROM_COROSYNC},
	{"lrmd", FROM_CLUSTER},
	{"attrd", FROM_CLUSTER},
	{"cib", FROM_CLUSTER},

	{"booth", FROM_CLUSTER},
	{"lvmlockd", FROM_CLUSTER},
	{"clvmd", FROM_CLUSTER},
	{"sudo", FROM_SUDO},
	{"CRON", FROM_CRON},
	{"dlm_controld", FROM_DLM},
	{"SAPHana", FROM_HANA},
	{"NetworkManager", FROM_NETWORK_MANAGER},
	{SYMPTOM_TOOL, FROM_TOOL},
};

/* The first pattern that occurs in a message counts. pattern.h has their syntax. */
static const struct symptom_pattern {
	enum symptom_source source;
	enum fact_kind kind;
	const char *pattern;
	uint32_t detail;
} patterns[] = {
	{FROM_COROSYNC, FACT_STATEMENT, "Could not open*authkey", STATEMENT_NO_AUTHKEY},
	{FROM_COROSYNC, FACT_STATEMENT, "Could only read*bits from", STATEMENT_NO_AUTHKEY},
	{FROM_COROSYNC, FACT_STATEMENT, "Can't read file*corosync.conf", STATEMENT_NO_CONF},
	{FROM_COROSYNC, FACT_STATEMENT, "No valid name found for local host", STATEMENT_NOT_IN_NODELIST},
	{FROM_COROSYNC, FACT_STATEMENT, "No valid address found for local host", STATEMENT_NOT_IN_NODELIST},
	{FROM_COROSYNC, FACT_STATEMENT, "failed to find the local node", STATEMENT_NOT_IN_NODELIST},
	{FROM_COROSYNC, FACT_STATEMENT, "nodelist or quorum.expected_votes must be configured", STATEMENT_NO_VOTES},
	{FROM_COROSYNC, FACT_STATEMENT, "failed to parse node address '%s'", STATEMENT_BAD_ADDRESS},
	{FROM_COROSYNC, FACT_STATEMENT, "^parse error in config: No interfaces defined", STATEMENT_NO_INTERFACES},
	{FROM_COROSYNC, FACT_STATEMENT, "Another Corosync instance is already running", STATEMENT_ALREADY_RUNNING},
	{FROM_SYSTEMD, FACT_STATEMENT, "corosync.service: Main process exited, code=exited, status=18/",
	 STATEMENT_ALREADY_RUNNING},
	{FROM_TOTEM, FACT_STATEMENT, "knet_handle_new failed:", STATEMENT_NO_KNET},
	{FROM_TOTEM, FACT_STATEMENT, "cast) failed (non-critical): Operation not permitted", STATEMENT_SEND_DENIED},
	{FROM_SYSTEMD, FACT_STATEMENT, "ConditionPathExists=/etc/corosync/corosync.conf", STATEMENT_NO_CONF},
	{FROM_SYSTEMD, FACT_STATEMENT, "corosync.service*tart operation timed out", STATEMENT_START_TIMED_OUT},
	{FROM_TOTEM | FROM_KNET, FACT_STATEMENT, "Unable to bind", STATEMENT_CANNOT_BIND},
	{FROM_TOTEM | FROM_KNET, FACT_STATEMENT, "bind token socket failed", STATEMENT_CANNOT_BIND},
	{FROM_TOTEM, FACT_STATEMENT, "The network interface [127.", STATEMENT_LOOPBACK},
	{FROM_TOOL, FACT_STATUS, "^addr = 127.", STATEMENT_LOOPBACK},
	{FROM_TOOL, FACT_STATUS, "^id = 127.", STATEMENT_LOOPBACK},
	{FROM_TOTEM, FACT_STATEMENT, "bad magic number (probably sent by Corosync", STATEMENT_OTHER_VERSION},
	{FROM_TOTEM, FACT_STATEMENT, "bad magic number (probably sent by unencrypted Kronosnet",
	 STATEMENT_OTHER_VERSION},
	{FROM_TOTEM, FACT_STATEMENT, "Unsupported incoming packet (probably", STATEMENT_OTHER_VERSION},
	{FROM_TOTEM, FACT_STATEMENT, "has unsupported version", STATEMENT_OTHER_VERSION},
	{FROM_PROXMOX, FACT_STATEMENT, "local corosync.conf is newer", STATEMENT_LOCAL_CONF_NEWER},
	{FROM_PROXMOX, FACT_STATEMENT, "Unable to resolve node name", STATEMENT_UNRESOLVED_HOST},
	{FROM_PROXMOX, FACT_STATEMENT, "Unable to get local IP address", STATEMENT_UNRESOLVED_HOST},
	{FROM_QDEVICE, FACT_STATEMENT, "Can't open NSS DB", STATEMENT_DEVICE_CERTIFICATE},
	{FROM_QDEVICE, FACT_STATEMENT, "SSL peer cannot verify", STATEMENT_DEVICE_CERTIFICATE},
	{FROM_QDEVICE, FACT_STATEMENT, "certificate verification failure", STATEMENT_DEVICE_CERTIFICATE},
	{FROM_QDEVICE, FACT_STATEMENT, "certificate issuer", STATEMENT_DEVICE_CERTIFICATE},
	{FROM_QDEVICE, FACT_STATEMENT, "certificate has an invalid signature", STATEMENT_DEVICE_CERTIFICATE},
	{FROM_QDEVICE, FACT_STATEMENT, "certificate has expired", STATEMENT_DEVICE_CERTIFICATE},
	{FROM_SBD, FACT_SBD_UNHEALTHY, "Majority of devices lost", STATEMENT_SBD_DISK},
	{FROM_SBD, FACT_SBD_UNHEALTHY, "Servant /dev/*is outdated", STATEMENT_SBD_DISK},
	{FROM_SBD, FACT_SBD_UNHEALTHY, "Unable to read header", STATEMENT_SBD_DISK},
	{FROM_SBD, FACT_SBD_UNHEALTHY, "Failed to read header from", STATEMENT_SBD_DISK},
	{FROM_SBD, FACT_SBD_UNHEALTHY, "slot read failed", STATEMENT_SBD_DISK},
	{FROM_SBD, FACT_SBD_UNHEALTHY, "mbox read failed", STATEMENT_SBD_DISK},
	{FROM_COROSYNC, FACT_STATEMENT, "Configuration is not valid", STATEMENT_RELOAD_INVALID},
	{FROM_COROSYNC, FACT_STATEMENT, "To reconfigure an interface it must be deleted", STATEMENT_RELOAD_REFUSED},
	{FROM_COROSYNC, FACT_STATEMENT, "Modified entry '%s'*cannot be changed at run-time", STATEMENT_NEEDS_RESTART},
	{FROM_TOTEM, FACT_STATEMENT, "new config has different address", STATEMENT_RELOAD_REFUSED},
	{FROM_SBD, FACT_STATEMENT, "Opening device /*failed", STATEMENT_SBD_NO_DISK},
	{FROM_SBD, FACT_STATEMENT, "Header magic does not match", STATEMENT_SBD_NO_HEADER},
	{FROM_SBD, FACT_STATEMENT, "Found fencing message", STATEMENT_SBD_SLOT},
	{FROM_SBD, FACT_STATEMENT, "Not enough votes to proceed", STATEMENT_SBD_FEW_DISKS},
	{FROM_SBD, FACT_STATEMENT, "No devices were available at start-up", STATEMENT_SBD_FEW_DISKS},
	{FROM_SBD, FACT_STATEMENT, "quorum using qdevice is distrusted", STATEMENT_SBD_SYNC_TIMEOUT},
	{FROM_KERNEL, FACT_STATEMENT, "BLOCK*PROTO=UDP*DPT=5405 ", STATEMENT_FIREWALL},
	{FROM_KERNEL, FACT_STATEMENT, "REJECT*PROTO=UDP*DPT=5405 ", STATEMENT_FIREWALL},
	{FROM_KERNEL, FACT_STATEMENT, "DROP*PROTO=UDP*DPT=5405 ", STATEMENT_FIREWALL},
	{FROM_SBD, FACT_STATEMENT, "Cannot open watchdog device", STATEMENT_SBD_NO_WATCHDOG},
	{FROM_SBD, FACT_STATEMENT, "isn't a valid watchdog-device", STATEMENT_SBD_NO_WATCHDOG},
	{FROM_PACEMAKER, FACT_STATEMENT, "but SBD not active", STATEMENT_SBD_NOT_ACTIVE},
	{FROM_PACEMAKER, FACT_STATEMENT, "watchdog-timeout*too short", STATEMENT_SBD_SHORT_WAIT},
	{FROM_PACEMAKER, FACT_FENCED, "We were allegedly just fenced", STATEMENT_FENCED_ALIVE},
	{FROM_PACEMAKER | FROM_TOOL, FACT_STATEMENT, "disabled since no *resources have been defined",
	 STATEMENT_NO_FENCE_DEVICE},
	{FROM_PACEMAKER | FROM_TOOL, FACT_STATEMENT, "devices and *-enabled is not false", STATEMENT_NO_FENCE_DEVICE},
	{FROM_PACEMAKER | FROM_TOOL, FACT_STATEMENT, "No devices found in cluster to fence",
	 STATEMENT_NO_FENCE_DEVICE},
	{FROM_PACEMAKER, FACT_STATEMENT, "by <no-one> for stonith_admin.*No such device",
	 STATEMENT_NO_DEVICE_FOR_REQUEST},
	{FROM_PACEMAKER | FROM_TOOL, FACT_STATEMENT, "by <no-one>*No such device", STATEMENT_NO_FENCE_DEVICE},
	{FROM_PACEMAKER, FACT_STATEMENT, "TO KEEP YOUR RESOURCES SAFE", STATEMENT_FENCING_DISABLED},
	{FROM_PACEMAKER, FACT_STATEMENT, "Node %s is unclean but cannot be fenced", STATEMENT_CANNOT_FENCE},
	{FROM_TOOL, FACT_STATUS, "^reboot of %s failed: ", STATEMENT_FENCE_HISTORY},
	{FROM_TOOL, FACT_STATUS, "^Current DC: NONE", STATEMENT_NO_DC},
	{FROM_TOOL, FACT_STATUS, "Node %s: UNCLEAN (offline)", STATEMENT_UNCLEAN},
	{FROM_TOOL, FACT_STATUS, "Node %s (*: UNCLEAN (offline)", STATEMENT_UNCLEAN},
	{FROM_PACEMAKER, FACT_STATEMENT, "disabled due to lack of quorum", STATEMENT_NEEDS_QUORUM},
	{FROM_PACEMAKER, FACT_STATEMENT, "We do not have quorum", STATEMENT_NEEDS_QUORUM},
	{FROM_PACEMAKER, FACT_STATEMENT, "Cannot fence unclean nodes until quorum", STATEMENT_NEEDS_QUORUM},
	{FROM_PACEMAKER, FACT_STATEMENT, "Unclean nodes will not be fenced until quorum", STATEMENT_NEEDS_QUORUM},
	{FROM_TOOL, FACT_STATUS, "partition WITHOUT quorum", STATEMENT_NEEDS_QUORUM},
	{FROM_PACEMAKER, FACT_STATEMENT, "resource %s is active on %n nodes", STATEMENT_RUNS_TWICE},
	{FROM_PACEMAKER, FACT_STATEMENT, "resource %s might be active on %n nodes", STATEMENT_RUNS_TWICE},
	{FROM_PACEMAKER, FACT_STATEMENT, "resource %s (*) is active on %n nodes", STATEMENT_RUNS_TWICE},
	{FROM_KERNEL, FACT_STATEMENT, "Split-Brain detected*ally solved", STATEMENT_DRBD_RESOLVED},
	{FROM_KERNEL, FACT_STATEMENT, "Split-Brain detected", STATEMENT_DRBD_SPLIT_BRAIN},
	{FROM_PACEMAKER, FACT_STATEMENT, "Lost connection to Pacemaker Remote node %s", STATEMENT_REMOTE_LOST},
	{FROM_PACEMAKER, FACT_STATEMENT, "Unexpected disconnect on remote-node %s", STATEMENT_REMOTE_LOST},
	{FROM_PACEMAKER, FACT_STATEMENT, "was recorded for %a of %s on %p", 0},
	{FROM_PACEMAKER, FACT_STATEMENT, "Processing failed %a of %s on %p", 0},
	{FROM_PACEMAKER, FACT_STATEMENT, "Processing failed op %a for %s on %p", 0},
	/* A probe may find the software missing where the resource never runs. The scheduler logs it if that matters. */
	{FROM_PACEMAKER, FACT_NONE, "Result of probe operation", 0},
	{FROM_PACEMAKER, FACT_STATEMENT, "Result of %a operation for %s on %p: %f", 0},
	{FROM_TOOL, FACT_STATUS, "^%s %a on %p returned '", 0},
	{FROM_TOOL, FACT_STATUS, "^%s %a on %p could not be executed", 0},
	/* The only trace of it on the nodes that are neither the DC nor the one where it failed. */
	{FROM_PACEMAKER, FACT_STATEMENT, "Setting fail-count-%s#stop_0[%p]*-> INFINITY", STATEMENT_STOP_FAILED},
	{FROM_PACEMAKER, FACT_STATEMENT, "Result of start operation for %s on %p: *not running",
	 STATEMENT_START_FAILED},
	{FROM_TOOL, FACT_STATUS, "^%s_promote_%n on %p *call=", STATEMENT_PROMOTE_FAILED},
	{FROM_TOOL, FACT_STATUS, "^%s_stop_%n on %p *call=", STATEMENT_STOP_FAILED},
	{FROM_TOOL, FACT_STATUS, "^%s_start_%n on %p *call=", STATEMENT_START_FAILED},
	{FROM_TOOL, FACT_STATUS, "^%s_monitor_0 on %p *call=", STATEMENT_PROBE_FAILED},
	{FROM_TOOL, FACT_STATUS, "^%s *-interval monitor on %p returned '", STATEMENT_MONITOR_FAILED},
	{FROM_TOOL, FACT_STATUS, "^%s_monitor_%n on %p *call=", STATEMENT_MONITOR_FAILED},
	{FROM_PACEMAKER, FACT_STATEMENT, "Preventing %s from re*starting anywhere", STATEMENT_FATAL_FAILURE},
	{FROM_PACEMAKER, FACT_STATEMENT, "Forcing %s away from %p", STATEMENT_FAIL_COUNT},
	{FROM_PACEMAKER, FACT_STATEMENT, ": %s cannot run on %p *migration threshold", STATEMENT_FAIL_COUNT},
	{FROM_PACEMAKER, FACT_STATEMENT, "resource %s cannot run anywhere", STATEMENT_NOWHERE},
	{FROM_TOOL, FACT_STATUS, "cli-ban-", STATEMENT_MOVE_CONSTRAINT},
	{FROM_TOOL, FACT_STATUS, "cli-prefer-", STATEMENT_MOVE_CONSTRAINT},
	{FROM_TOOL, FACT_STATUS, "Resource management is DISABLED", STATEMENT_MAINTENANCE},
	{FROM_PROXMOX, FACT_STATEMENT, "recovering service '%s' from fenced node*no recovery node",
	 STATEMENT_HA_NO_NODE},
	{FROM_PROXMOX, FACT_STATEMENT, "service '%s': state changed from*to 'error'", STATEMENT_HA_ERROR},
	{FROM_PROXMOX, FACT_STATEMENT, "unable to start service %s", STATEMENT_HA_START_FAILED},
	{FROM_PROXMOX, FACT_STATEMENT, "no zvol device link for '%s'", STATEMENT_HA_NO_DISK},
	{FROM_HA_AGENT, FACT_STATEMENT, "no such logical volume %s", STATEMENT_HA_NO_DISK},
	{FROM_HA_AGENT, FACT_STATEMENT, "volume '%s' does not exist", STATEMENT_HA_NO_DISK},
	{FROM_PROXMOX, FACT_STATEMENT, "service %s is in an error state", STATEMENT_HA_ERROR},
	{FROM_TOOL, FACT_STATUS, "^service %s (%p, error)", STATEMENT_HA_ERROR},
	{FROM_TOOL, FACT_STATUS, "^service %s (%p, recovery)", STATEMENT_HA_RECOVERY},
	{FROM_TOOL, FACT_STATUS, "^service %s (%p, fence)", STATEMENT_HA_FENCE},
	{FROM_TOOL, FACT_STATUS, "^service %s (%p, freeze)", STATEMENT_HA_FROZEN},
	{FROM_TOOL, FACT_STATUS, "^lrm %s (old timestamp - dead?", STATEMENT_HA_SILENT},
	{FROM_TOOL, FACT_STATUS, "^lrm %s (maintenance mode", STATEMENT_HA_MAINTENANCE},
	{FROM_TOOL, FACT_STATUS, "^Node %s: maintenance", STATEMENT_NODE_MAINTENANCE},
	{FROM_TOOL, FACT_STATUS, "^Config Version: %n", STATUS_CONFIG_VERSION},
	{FROM_TOOL, FACT_STATUS, "^Node ID: %i", STATUS_NODE_ID},
	{FROM_TOOL, FACT_STATUS, "^Local node ID %i", STATUS_NODE_ID},
	{FROM_TOOL, FACT_STATUS, "^%i * %s (local)", STATUS_LOCAL_NAME},
	{FROM_TOOL, FACT_STATUS, "^Expected votes: %n", STATUS_EXPECTED},
	{FROM_TOOL, FACT_STATUS, "^Total votes: %n", STATUS_TOTAL},
	{FROM_TOOL, FACT_STATUS, "^Quorum: %n Activity blocked", STATUS_BLOCKED},
	{FROM_TOOL, FACT_STATUS, "^Flags: *WaitForAll", STATUS_WAITS_FOR_ALL},
	{FROM_TOOL, FACT_STATUS, "^%o 0 Qdevice", STATUS_DEVICE_WITHOUT_VOTE},
	{FROM_TOOL, FACT_STATUS, "^%i %n *MW %s", STATUS_MEMBER},
	{FROM_TOOL, FACT_STATUS, "^%i %n NR %s", STATUS_MEMBER},
	{FROM_TOOL, FACT_STATUS, "^%i %n %s", STATUS_MEMBER},
	{FROM_TOOL, FACT_STATUS, "^Ring ID: *.%x", STATUS_RING},
	{FROM_TOOL, FACT_STATUS, "^Ring ID: */%n", STATUS_RING},
	{FROM_TOOL, FACT_STATUS, "^master %s (", STATUS_OTHER},
	{FROM_TOOL, FACT_STATUS, "^%n %s clear", STATUS_OTHER}, /* sbd list */
	{FROM_TOOL, FACT_STATUS, "^Online: [", STATUS_OTHER},
	{FROM_TOOL, FACT_STATUS, "^LINK ID %n", STATUS_LINK},
	{FROM_TOOL, FACT_STATUS, "^nodeid: %o: disconnected", STATUS_DISCONNECTED},
	{FROM_TOOL, FACT_STATUS, "^nodeid %o: disconnected", STATUS_DISCONNECTED},
	{FROM_TOOL, FACT_STATUS, "^nodeid %o: link enabled:1 link connected:0", STATUS_DISCONNECTED},
	{FROM_TOOL, FACT_STATUS, "^nodeid: %o: connected", STATUS_CONNECTED},
	{FROM_TOOL, FACT_STATUS, "^nodeid %o: connected", STATUS_CONNECTED},
	{FROM_TOOL, FACT_STATUS, "^nodeid %o: link enabled:1 link connected:1", STATUS_CONNECTED},
	{FROM_TOOL, FACT_STATUS, "^nodeid: %o reachable", STATUS_PEER},
	{FROM_TOOL, FACT_STATUS, "^LINK: %n *enabled connected", STATUS_PEER_LINK_UP},
	{FROM_TOOL, FACT_STATUS, "^LINK: %n *enabled mtu", STATUS_PEER_LINK_DOWN},
	{FROM_TOOL, FACT_STATUS, "^status = Marking*ringid %n interface*FAULTY", STATUS_FAULTY},
	{FROM_KNET, FACT_LINK_DOWN, "host: %i link: %n is down", 0},
	{FROM_KNET, FACT_LINK_UP, "host: %i link: %n is up", 0},
	{FROM_KNET, FACT_LINK_UP, "Resetting MTU for link %n because host %i joined", 0},
	{FROM_KNET, FACT_UNREACHABLE, "host: %i has no active links", 0},
	{FROM_KNET, FACT_BEST_LINK, "host: %i (passive) best link: %n", 0},
	{FROM_KNET, FACT_MTU_TROUBLE, "possible MTU misconfiguration*for host %i link %o", 0},
	{FROM_KNET, FACT_MTU_TROUBLE, "Invalid MTU detected for host: %i link: %o", 0},
	{FROM_KNET, FACT_PATH_MTU, "PMTUD link change for host: %i*from %o to %n", 0},
	{FROM_KNET | FROM_TOTEM, FACT_BAD_PACKET, "Digest does not match", 0},
	{FROM_KNET, FACT_BAD_PACKET, "Unable to decrypt", 0},
	{FROM_KNET, FACT_BAD_PACKET, "Incoming packet is too short", 0},
	{FROM_KNET | FROM_TOTEM, FACT_REJECTED_PACKET, "Packet rejected from %p", 0},
	{FROM_TOTEM, FACT_BAD_PACKET, "has invalid digest", 0},
	{FROM_TOTEM, FACT_BAD_PACKET, "has bad magic number", 0},
	{FROM_TOTEM, FACT_BAD_PACKET, "Invalid packet data", 0},
	/* These show a start in a log that was filtered by subsystem. */
	{FROM_TOTEM, FACT_BOOT, "Initializing transport (UDP/IP Unicast", SIGN_UNICAST},
	{FROM_TOTEM, FACT_BOOT, "Initializing transport (", 0},
	{FROM_QUORUM, FACT_BOOT, "Using quorum provider", 0},
	{FROM_TOTEM, FACT_TRUNCATED_RING, "A processor joined or left the membership", 0}, /* corosync 1 */
	{FROM_TOTEM, FACT_RETRANSMIT, "Retransmit List:", 0},
	{FROM_TOTEM, FACT_RETRANSMIT, "FAILED TO RECEIVE$", SIGN_NEVER_RECEIVED},
	{FROM_TOTEM, FACT_PROCESS_PAUSE, "Process pause detected for %n", 0},
	{FROM_TOTEM, FACT_LINK_DOWN, "ringid %n interface*FAULTY", 0},
	{FROM_TOTEM, FACT_LINK_UP, "Automatically recovered ring %n", 0},
	{FROM_TOTEM, FACT_NIC_DOWN, "The network interface is down", SIGN_NO_ADDRESS},
	{FROM_TOTEM, FACT_NIC_DOWN, "are now bound to localhost", SIGN_NO_ADDRESS},
	{FROM_COROSYNC | FOR_RECORD, FACT_OLD_CONFIG,
	 "Received config version (%n) is different than my config version (%o)", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_OLD_CONFIG, "Received config ver", 0},
	{FROM_COROSYNC, FACT_NO_RING, "Totem is unable to form a cluster", 0},
	{FROM_COROSYNC, FACT_BAD_CONFIG, "parse error in config", 0},
	{FROM_COROSYNC, FACT_BAD_CONFIG, "configuration error", 0},
	{FROM_COROSYNC, FACT_BAD_CONFIG, "Cannot configure new interface definitions", 0},
	{FROM_COROSYNC, FACT_BAD_CONFIG, "parser error", 0},
	{FROM_COROSYNC, FACT_BAD_CONFIG, "Unable to reload config file", 0},
	{FROM_TOTEM, FACT_BAD_CONFIG, "New config has different knet transport", 0},
	{FROM_COROSYNC, FACT_BAD_CONFIG, "Can't read file", 0},
	{FROM_COROSYNC, FACT_KILLED, "Killed by node", SIGN_KILLED_BY_PEER},
	{FROM_COROSYNC, FACT_PEER_STOPPED, "Node %i was shut down by sysadmin", 0},
	{FROM_COROSYNC, FACT_HAS_DEVICE, "waiting for quorum device", 0},
	{FROM_COROSYNC, FACT_DEVICE_LOST, "lost contact with quorum device", 0},
	{FROM_QDEVICE, FACT_DEVICE_LOST, "didn't send echo reply", 0},
	{FROM_QDEVICE, FACT_DEVICE_LOST, ". Disconnecting from server", 0},
	{FROM_QDEVICE, FACT_DEVICE_LOST, "Server closed connection", 0},
	{FROM_QDEVICE, FACT_DEVICE_LOST, "Can't connect to qnetd", SIGN_CONNECT_FAILED},
	{FROM_QDEVICE, FACT_DEVICE_LOST, "Connect timeout", SIGN_CONNECT_FAILED},
	{FROM_KERNEL, FACT_MACHINE_BOOT, "Linux version %n.", 0},
	{FROM_KERNEL, FACT_NIC_DOWN, "Link is Down", 0},
	{FROM_KERNEL, FACT_NIC_DOWN, ": Link down", 0},
	{FROM_KERNEL, FACT_NIC_DOWN, "Unit Hang", SIGN_CARD_HANGS},
	{FROM_KERNEL, FACT_NIC_DOWN, ": carrier off", 0},
	{FROM_KERNEL, FACT_NIC_DOWN, "NETDEV WATCHDOG", SIGN_CARD_HANGS},
	{FROM_KERNEL, FACT_NIC_DOWN, ": tx hang", SIGN_CARD_HANGS},
	{FROM_KERNEL, FACT_NIC_DOWN, ": TX timeout detected", SIGN_CARD_HANGS},
	{FROM_KERNEL, FACT_NIC_DOWN, "Reset adapter", 0},
	{FROM_KERNEL, FACT_NIC_DOWN, "link status definitely down", 0},
	{FROM_KERNEL, FACT_NIC_DOWN, "without any active interface", 0},
	{FROM_KERNEL, FACT_NIC_UP, "Link is Up", 0},
	{FROM_KERNEL, FACT_NIC_UP, ": Link up", 0},
	{FROM_KERNEL, FACT_NIC_UP, "link status definitely up", 0},
	{FROM_KERNEL, FACT_STALL, "soft lockup", 0},
	{FROM_KERNEL, FACT_STALL, "detected stall", 0},
	{FROM_KERNEL, FACT_STALL, "blocked for more than", 0},
	{FROM_KERNEL, FACT_KILLED, "Killed process*(corosync)", SIGN_OUT_OF_MEMORY},
	{FROM_KERNEL, FACT_KILLED, "corosync[*segfault", SIGN_SEGFAULT},
	{FROM_SYSTEMD, FACT_KILLED, "corosync.service*timed out. Killing", SIGN_STOP_HANGS},
	{FROM_SYSTEMD, FACT_KILLED, "corosync.service: Main process exited*/SEGV", SIGN_SEGFAULT},
	{FROM_SYSTEMD, FACT_KILLED, "corosync.service: Main process exited*/ABRT", SIGN_ABORT},
	{FROM_COROSYNC, FACT_KILLED, "^corosync: *: Assertion*failed", SIGN_ABORT},
	{FROM_SYSTEMD, FACT_KILLED, "corosync.service: Main process exited, code=killed", 0},
	{FROM_SYSTEMD, FACT_KILLED, "corosync.service: Main process exited, code=dumped", 0},
	{FROM_SYSTEMD, FACT_ENDED, "corosync.service: Main process exited, code=exited", 0},
	{FROM_SYSTEMD, FACT_SHUTDOWN, "System is rebooting", 0},
	{FROM_SYSTEMD, FACT_SHUTDOWN, "System is powering down", 0},
	/* Not "Reached target Shutdown" or "Journal stopped", which a logout and a boot log too. */
	{FROM_SYSTEMD, FACT_SHUTDOWN, "The system will reboot now", 0},
	{FROM_SYSTEMD, FACT_SHUTDOWN, "The system will power off now", 0},
	{FROM_SYSTEMD, FACT_SHUTDOWN, "Reached target*Reboot", 0},
	{FROM_SYSTEMD, FACT_SHUTDOWN, "Reached target*Power*Off", 0},
	{FROM_SYSTEMD, FACT_SHUTDOWN, "Stopping*Restore /run/initramfs on shutdown", 0},
	{FROM_SYSTEMD, FACT_SHUTDOWN, "Stopped target*Multi-User System", 0},
	{FROM_SYSTEMD, FACT_SHUTDOWN, "Syncing filesystems and block devices", 0},
	{FROM_SYSTEMD, FACT_SIGN, "Power key pressed", SIGN_POWER_KEY},
	{FROM_SYSTEMD, FACT_NIC_DOWN, ": Lost carrier", 0},
	{FROM_SYSTEMD, FACT_NIC_UP, ": Gained carrier", 0},
	{FROM_NETWORK_MANAGER, FACT_NIC_DOWN, "state change: activated -> *'user-requested'", SIGN_TAKEN_DOWN},
	{FROM_NETWORK_MANAGER, FACT_NIC_DOWN, "state change: activated -> *'carrier", 0},
	{FROM_NETWORK_MANAGER, FACT_NIC_DOWN, "state change: activated -> ", SIGN_NO_ADDRESS},
	{FROM_PACEMAKER, FACT_STATEMENT, "Unfencing of %s by*failed", STATEMENT_UNFENCING_FAILED},
	{FROM_PACEMAKER, FACT_STATEMENT, "error: Operation 'on' targeting %s ", STATEMENT_UNFENCING_FAILED},
	/* Unfencing, which precedes every start of a node that is fenced from its storage, is logged in the same words. */
	{FROM_PACEMAKER, FACT_SIGN, "(on) ", SIGN_UNFENCING},
	{FROM_PACEMAKER, FACT_SIGN, "'on' ", SIGN_UNFENCING},
	{FROM_PACEMAKER, FACT_STATEMENT, "Operation '*targeting %s using %p returned 1",
	 STATEMENT_FENCE_DEVICE_FAILED},
	{FROM_PACEMAKER, FACT_STATEMENT, "Operation '*targeting %s using %p could not be executed",
	 STATEMENT_FENCE_DEVICE_FAILED},
	{FROM_PACEMAKER, FACT_STATEMENT, "for host '%s' with device '%p' returned: -", STATEMENT_FENCE_DEVICE_FAILED},
	{FROM_PACEMAKER, FACT_FENCE_PLANNED, "node %s will be fenced", 0},
	{FROM_PACEMAKER, FACT_FENCE_PLANNED, "Scheduling Node %s for STONITH", 0},
	{FROM_PACEMAKER, FACT_FENCE_PLANNED, "Scheduling node %s for fencing", 0},
	{FROM_PACEMAKER, FACT_FENCE_PLANNED, "Requesting fencing (*) of node %s", 0},
	{FROM_PACEMAKER, FACT_FENCE_PLANNED, "Requesting fencing (*) targeting node %s", 0},
	{FROM_PACEMAKER, FACT_FENCE_PLANNED, "perform '*' action targeting %s", 0},
	{FROM_PACEMAKER, FACT_FENCE_PLANNED, "Client stonith_admin.*wants to fence (*) '%s'", 0},
	{FROM_PACEMAKER, FACT_FENCE_PLANNED, "Client stonith_admin.*wants to fence (*) %s", 0},
	{FROM_PACEMAKER, FACT_PEER_LOST, "Node %s state is now lost | nodeid=%i", 0},
	{FROM_PACEMAKER, FACT_PEER_LOST, "Purged 1 peer with *id=%i and/or *name=%s", 0},
	{FROM_PACEMAKER, FACT_PEER_LOST, "Node %s[%i] - state is now lost", 0},
	{FROM_PACEMAKER, FACT_PEER_LOST, "Node %s state is now lost", 0},
	{FROM_PACEMAKER, FACT_FENCE_FAILED,
	 "Peer %s was not terminated (*) by the cluster *stonith_admin.*: No fence device",
	 STATEMENT_NO_DEVICE_FOR_REQUEST},
	{FROM_PACEMAKER, FACT_FENCE_FAILED, "Peer %s was not terminated (*) by the cluster *: No fence device",
	 STATEMENT_NO_FENCE_DEVICE},
	{FROM_PACEMAKER, FACT_FENCE_FAILED, "Peer %s was not terminated", 0},
	{FROM_PACEMAKER, FACT_FENCED, "Peer %s was terminated", 0},
	{FROM_PACEMAKER, FACT_FENCED, "targeting %s by*: OK", 0},
	{FROM_PACEMAKER, FACT_FENCED, "targeting %s on*: OK", 0},
	{FROM_PACEMAKER, FACT_FENCED, "Operation reboot of %s by*: OK", 0},
	{FROM_PACEMAKER, FACT_FENCED, "Operation off of %s by*: OK", 0},
	/* It also follows the failure of every device, so it does not show that there is none. */
	{FROM_PACEMAKER, FACT_FENCE_FAILED, "Couldn't find anyone to fence (*) %s", 0},
	{FROM_TOOL, FACT_STATEMENT, "Couldn't find anyone to fence (*) %s", STATEMENT_CANNOT_FENCE},
	{FROM_PACEMAKER, FACT_FENCE_FAILED, "Too many failures*to fence %s,", 0},
	{FROM_PACEMAKER, FACT_FENCE_FAILED, "targeting %s by*: Error", 0},
	{FROM_PACEMAKER, FACT_FENCE_FAILED, "targeting %s *: Timer expired", 0},
	{FROM_PACEMAKER, FACT_FENCE_FAILED, "Operation reboot of %s by*: Timer expired", 0},
	{FROM_PACEMAKER, FACT_FENCE_FAILED, "error: Operation 'reboot' targeting %s ", 0},
	{FROM_PACEMAKER, FACT_FENCE_FAILED, "error: Operation 'off' targeting %s ", 0},
	{FROM_PACEMAKER, FACT_FENCE_FAILED, "error: Operation reboot of %s by", 0},
	{FROM_SBD, FACT_FENCED, "Received command reset", 0},
	{FROM_SBD, FACT_FENCED, "Received command off", 0},
	{FROM_SBD, FACT_FENCED, "Received command crashdump", 0},
	{FROM_SBD, FACT_FENCED, "/dev/* requested a reset", 0},
	{FROM_SBD, FACT_FENCED, "/dev/* requested a shutoff", 0},
	{FROM_SBD, FACT_FENCED, "/dev/* requested a crashdump", 0},
	{FROM_SBD, FACT_SBD_UNHEALTHY, "health check: UNHEALTHY", 0},
	{FROM_SBD, FACT_SBD_UNHEALTHY, "is outdated", 0},
	{FROM_SBD, FACT_SBD_UNHEALTHY, "No liveness for", SIGN_NO_LIVENESS},
	{FROM_SBD, FACT_SBD_HEALTHY, "Servant *is healthy", 0},
	{FROM_SBD, FACT_SBD_HEALTHY, "health check: OK", 0},
	{FROM_SBD, FACT_SBD_RESET, "Rebooting system", 0},
	{FROM_PROXMOX, FACT_WATCHDOG_EXPIRED, "did not stop watchdog", SIGN_HA_CLIENT_DIED},
	{FROM_PROXMOX, FACT_WATCHDOG_EXPIRED, "watchdog expired", 0},
	{FROM_HA_AGENT, FACT_HA_LOCK_LOST, "lost lock 'ha_agent", 0},
	{FROM_PROXMOX, FACT_HA_LOCK_LOST, "watchdog is about to expire", SIGN_WATCHDOG_WARNS},
	{FROM_HA_AGENT, FACT_CHANGE, "successfully acquired lock 'ha_agent", CHANGE_WATCHDOG_FED},
	{FROM_PROXMOX, FACT_CHANGE, "lost_agent_lock => active", CHANGE_WATCHDOG_FED},
	{FROM_PROXMOX, FACT_CHANGE, "watchdog was updated before expiring", CHANGE_WATCHDOG_FED},
	{FROM_PROXMOX, FACT_FENCE_PLANNED, "node '%s': state changed from 'unknown' => 'fence'", 0},
	{FROM_PROXMOX, FACT_FENCED, "fencing: acknowledged - got agent lock for node '%s'", 0},
	{FROM_PROXMOX, FACT_SIGN, "state changed from 'started' to 'freeze'", SIGN_GUEST_FROZEN},
	{FROM_PROXMOX, FACT_BACKUP, "Starting Backup of VM", 0},
	{FROM_PROXMOX, FACT_BACKUP, "starting new backup job", 0},
	{FROM_PROXMOX, FACT_BACKUP, "guest-fsfreeze called", 0},
	{FROM_PROXMOX, FACT_PROXMOX, "node lost quorum", 0},
	{FROM_PROXMOX, FACT_PROXMOX, "node has quorum", SIGN_HAS_QUORUM},
	{FROM_PROXMOX, FACT_CPG_STUCK, "cpg_send_message retry", 0},
	{FROM_PROXMOX, FACT_SIGN, "cpg_send_message failed", SIGN_CPG_FAILS},
	{FROM_PROXMOX, FACT_CPG_STUCK, "cpg_join retry", 0},
	{FROM_PROXMOX | FROM_TOOL, FACT_SIGN, "error: no quorum!", SIGN_NO_QUORUM},
	{FROM_PROXMOX | FROM_TOOL, FACT_SIGN, "cluster not ready - no quorum", SIGN_NO_QUORUM},
	{FROM_TOOL, FACT_STATUS, "^quorum No quorum on node", SIGN_NO_QUORUM},
	{FROM_PROXMOX, FACT_SIGN, "_initialize failed", SIGN_NO_COROSYNC},
	{FROM_PROXMOX, FACT_SIGN, "can't initialize service", SIGN_NO_COROSYNC},
	{FROM_PACEMAKER, FACT_SIGN, "Connection to the CPG API failed", SIGN_NO_COROSYNC},
	{FROM_PACEMAKER, FACT_SIGN, "Lost connection to cluster layer", SIGN_NO_COROSYNC},
	{FROM_TOOL, FACT_STATUS, "Cannot initialize CMAP service", SIGN_NO_COROSYNC},
	{FROM_TOOL, FACT_STATUS, "Cannot initialize QUORUM service", SIGN_NO_COROSYNC},
	{FROM_SYSTEMD, FACT_SIGN, "Failed to start Corosync Cluster Engine", SIGN_START_FAILED},
	{FROM_SYSTEMD, FACT_SIGN, "Failed to start*Corosync Qdevice daemon", SIGN_DEVICE_START_FAILED},
	{FROM_SYSTEMD, FACT_SIGN, "Failed to start corosync.service", SIGN_START_FAILED},
	{FROM_TOOL, FACT_STATUS, "^OFFLINE: [ %s", SIGN_OFFLINE},
	{FROM_TOOL, FACT_STATUS, "^Node %s: pending", SIGN_PENDING},
	{FROM_TOOL, FACT_STATUS, "^%s (*Stopped (disabled)", SIGN_DISABLED},
	{FROM_TOOL, FACT_STATUS, "^Node %s: standby", SIGN_STANDBY},
	{FROM_PACEMAKER, FACT_SIGN, "Stop %s (*due to node availability", SIGN_NO_NODE},
	{FROM_PACEMAKER, FACT_SIGN, "Result of monitor operation for %s on %p: not running", SIGN_NOT_RUNNING},
	{FROM_PACEMAKER, FACT_SIGN, "++ *<nvpair id=\"nodes-%n-standby\" name=\"standby\" value=\"on\"",
	 SIGN_PUT_IN_STANDBY},
	{FROM_PACEMAKER, FACT_SIGN, "++ *<rsc_location id=\"cli-ban-*rsc=\"%s\"*node=\"%p\"", SIGN_BANNED},
	{FROM_PACEMAKER, FACT_CHANGE, "Starting Pacemaker %n.", CHANGE_PACEMAKER_STARTS},
	{FROM_PACEMAKER, FACT_CHANGE, "Shutdown complete", CHANGE_PACEMAKER_STOPPED},
	{FROM_PACEMAKER, FACT_CHANGE, "Shutting down Pacemaker", CHANGE_PACEMAKER_STOPS},
	{FROM_PACEMAKER, FACT_CHANGE, "Scheduling shutdown of node %s", CHANGE_PEER_STOPS},
	{FROM_PACEMAKER, FACT_CHANGE, "Scheduling Node %s for shutdown", CHANGE_PEER_STOPS},
	{FROM_PACEMAKER, FACT_CHANGE, "Setting shutdown[%s]*(unset) -> %n", CHANGE_PEER_STOPS},
	{FROM_PACEMAKER, FACT_CHANGE, "do_shutdown of peer %s is complete", CHANGE_PEER_STOPS},
	{FROM_PACEMAKER, FACT_CHANGE, "(%s_monitor_0 on %p): expected 'not running' but got 'ok'",
	 CHANGE_FOUND_RUNNING},
	{FROM_PACEMAKER, FACT_CHANGE, "(%s_monitor_0) on %p failed (target: 7 vs. rc: 0)", CHANGE_FOUND_RUNNING},
	{FROM_PACEMAKER, FACT_CHANGE, "Result of start operation for %s on %p: ok", CHANGE_RESOURCE_STARTED},
	{FROM_PACEMAKER, FACT_CHANGE, "Result of start operation for %s on %p: 0 (ok)", CHANGE_RESOURCE_STARTED},
	{FROM_PACEMAKER, FACT_CHANGE, "+ /cib/*stonith-enabled*value=*false", CHANGE_FENCING_DISABLED},
	{FROM_PACEMAKER, FACT_CHANGE, "+ /cib/*stonith-enabled*value=*true", CHANGE_FENCING_ENABLED},
	{FROM_PACEMAKER, FACT_CHANGE, "Quorum acquired", CHANGE_QUORUM_ACQUIRED},
	{FROM_PACEMAKER, FACT_CHANGE, "Another DC detected", CHANGE_OTHER_DC},
	{FROM_PACEMAKER, FACT_CHANGE, "Node %s state is now member", CHANGE_PEER_IS_MEMBER},
	{FROM_SYSTEMD, FACT_SIGN, "Dependency failed for Pacemaker", SIGN_PACEMAKER_BLOCKED},
	{FROM_SYSTEMD, FACT_SIGN, "Dependency failed for pacemaker.service", SIGN_PACEMAKER_BLOCKED},
	{FROM_KERNEL, FACT_NONE, "cgroup out of memory", 0},
	{FROM_KERNEL, FACT_SIGN, "Out of memory: Kill", SIGN_LOW_MEMORY},
	{FROM_KERNEL, FACT_SIGN, "multipath: *Failing path", SIGN_STORAGE_PATH},
	{FROM_KERNEL, FACT_SIGN, "connection%n:*detected conn error", SIGN_STORAGE_PATH},
	{FROM_KERNEL, FACT_SIGN, "with own address as source address", SIGN_BRIDGE_LOOP},
	{FROM_PACEMAKER, FACT_SIGN, "received valid message from", SIGN_KDUMP},
	{FROM_PACEMAKER, FACT_SIGN, "Delaying '*' action targeting", SIGN_FENCE_DELAY},
	{FROM_PACEMAKER, FACT_SIGN, "High CPU load detected", SIGN_HIGH_LOAD},
	{FROM_PROXMOX, FACT_SIGN, "loop t*too long", SIGN_SLOW_HA_LOOP},
	{FROM_PROXMOX, FACT_SIGN, "starting task*:srvreload:networking:", SIGN_NETWORK_RESTART},
	{FROM_SYSTEMD, FACT_SIGN, "Stopping Network Service", SIGN_NETWORK_RESTART},
	{FROM_SYSTEMD, FACT_SIGN, "Stopping*Network Configuration", SIGN_NETWORK_RESTART},
	{FROM_SYSTEMD, FACT_SIGN, "Stopping*Network initialization", SIGN_NETWORK_RESTART},
	{FROM_SYSTEMD, FACT_SIGN, "Stopping*Raise network interfaces", SIGN_NETWORK_RESTART},
	{FROM_SYSTEMD, FACT_SIGN, "DHCP lease lost", SIGN_LEASE_LOST},
	{FROM_NETWORK_MANAGER, FACT_SIGN, "state changed bound -> expire", SIGN_LEASE_LOST},
	{FROM_KERNEL, FACT_SIGN, "nfs: server*not responding", SIGN_STORAGE_PATH},
	{FROM_SBD, FACT_SIGN, "requires both nodes present", SIGN_SBD_NEEDS_PEER},
	{FROM_HANA, FACT_STATEMENT, "_srHook_*=SFAIL", STATEMENT_HANA_NOT_IN_SYNC},
	{FROM_PROXMOX, FACT_STATEMENT, "service '%s' - migration failed", STATEMENT_HA_MIGRATION_FAILED},
	{FROM_PROXMOX, FACT_STATEMENT, "service %s not moved (migration error)", STATEMENT_HA_MIGRATION_FAILED},
	{FROM_PROXMOX, FACT_STATEMENT, "watchdog open: ", STATEMENT_HA_NO_WATCHDOG},
	{FROM_PROXMOX, FACT_STATEMENT, "unable to open watchdog socket", STATEMENT_HA_NO_WATCHDOG},
	{FROM_CRON, FACT_SIGN, "CMD (*backup", SIGN_CRON_BACKUP},
	{FROM_SUDO, FACT_SIGN, "COMMAND=*firewall-cmd --panic-on", SIGN_FIREWALL_COMMAND},
	{FROM_SUDO, FACT_SIGN, "COMMAND=*iptables*DROP", SIGN_FIREWALL_COMMAND},
	{FROM_SUDO, FACT_SIGN, "COMMAND=*iptables*REJECT", SIGN_FIREWALL_COMMAND},
	{FROM_PACEMAKER, FACT_SIGN, "Waiting*to self-fence", SIGN_SELF_FENCING},
	{FROM_KERNEL, FACT_SIGN, "[Hardware Error]", SIGN_HARDWARE_ERROR},
	{FROM_PROXMOX, FACT_SIGN, "starting task*:qmigrate:", SIGN_MIGRATION},
	{FROM_PROXMOX, FACT_STATEMENT, "starting service %s on node '%p' failed, relocating", STATEMENT_HA_RELOCATED},
	{FROM_SYSTEMD, FACT_SIGN, "Reloading firewalld", SIGN_FIREWALL_COMMAND},
	{FROM_KERNEL, FACT_SIGN, ": port %n(*) entered disabled state", SIGN_PORT_DISABLED},
	{FROM_KERNEL, FACT_SIGN, ": port %n(*) entered blocking state", SIGN_PORT_DISABLED},
	{FROM_SYSTEMD, FACT_SIGN, "IPv4 firewall with iptables", SIGN_FIREWALL_COMMAND},
	{FROM_SYSTEMD, FACT_SIGN, "Started firewalld", SIGN_FIREWALL_COMMAND},
	{FROM_KERNEL, FACT_SIGN, "reservation conflict", SIGN_RESERVATION_LOST},
	{FROM_WATCHDOG, FACT_SIGN, "fence_*_check*returned", SIGN_SCSI_WATCHDOG},
	{FROM_KERNEL, FACT_SIGN, "hv_netvsc*VF unregistering", SIGN_HOST_MAINTENANCE},
	{FROM_KERNEL, FACT_SIGN, "hv_netvsc*Data path switched from VF", SIGN_HOST_MAINTENANCE},
	{FROM_KERNEL, FACT_SIGN, "Need access to UpToDate data", SIGN_DRBD_OUTDATED},
	{FROM_PACEMAKER, FACT_STATEMENT, "request from node %s because feature set*is incompatible",
	 STATEMENT_FEATURE_SET},
	{FROM_PACEMAKER, FACT_STATEMENT, "Local feature set*is incompatible", STATEMENT_FEATURE_SET},
	{FROM_DLM, FACT_SIGN, "stateful merge", SIGN_STATEFUL_MERGE},
	{FROM_HANA, FACT_STATEMENT, "secondary with sync status SFAIL", STATEMENT_HANA_NOT_IN_SYNC},
	{FROM_HANA, FACT_STATEMENT, "secondary with sync status FAILED", STATEMENT_HANA_NOT_IN_SYNC},
	{FROM_TOOL, FACT_STATUS, "^hana_*_sync_state : SFAIL", STATEMENT_HANA_NOT_IN_SYNC},
	{FROM_QUORUM, FACT_SYNC_MEMBERS, "Sync joined[%n]:%j", 0},
	{FROM_QUORUM, FACT_SYNC_MEMBERS, "Sync left[%n]:%g", 0},
	{FROM_TOTEM | FOR_RECORD, FACT_RING, "A new membership (%r", 0},
	{FROM_TOTEM | FOR_RECORD, FACT_FAILED, "Failed to receive the leave message. failed:%l", 0},
	{FROM_TOTEM | FOR_RECORD, FACT_SILENCE, "Token has not been received in %n", 0},
	{FROM_TOTEM | FOR_RECORD, FACT_TOKEN, "token timed out (%n*waiting %o", 0},
	{FROM_TOTEM | FOR_RECORD, FACT_LOST, "A processor failed, forming new configuration", 0},
	{FROM_TOTEM | FOR_RECORD, FACT_OWN_ID, "Created or loaded sequence id %h", 0},
	{FROM_TOTEM | FOR_RECORD, FACT_ADDRESS, "The network interface [%w", 0},
	{FROM_TOTEM | FOR_RECORD, FACT_ADDRESS, "local addr: %w", 0},
	{FROM_TOTEM | FOR_RECORD, FACT_PEER, "new UDPU member {%w", 0},
	{FROM_KNET | FOR_RECORD, FACT_PEER, "host: host: %i", 0},
	{FROM_QUORUM | FOR_RECORD, FACT_SYNC_MEMBERS, "Sync members[%n]:%l", 0},
	{FROM_QUORUM | FOR_RECORD, FACT_MEMBERS, "Members[%n]:%l", 0},
	{FROM_QUORUM | FOR_RECORD, FACT_QUORATE, "within the primary component", SIGN_HAS_QUORUM},
	{FROM_QUORUM | FOR_RECORD, FACT_QUORATE, "within the non-primary component", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_WAITING,
	 "Waiting for all cluster members. Current votes: %n*expected_votes: %o", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_VOTES, "node %i state=1, votes=%n, expected=%o", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_BOOT, "Corosync Cluster Engine*starting up", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_BOOT, "Corosync Cluster Engine*started and ready", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_SYNCED, "Completed service synchronization", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_NOT_SCHEDULED, "was not scheduled* for %n*threshold is %o* ms)", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_NOT_SCHEDULED, "was not scheduled* for %n", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_STOPPING, "Node was shut down by", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_STOPPING, "Unloading all Corosync service engines", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_STOPPED, "Corosync Cluster Engine exiting normally", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_STOPPED, "exiting with status 0 ", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_ENDED, "Corosync Cluster Engine exiting", 0},
	{FROM_COROSYNC | FOR_RECORD, FACT_RELOAD, "Config reload requested by node %i", 0},
};

static enum symptom_source source_of(const char *name)
{
	for (size_t i = 0; i < countof(sources); i++)
		if (*name == *sources[i].prefix && strncmp(name, sources[i].prefix, strlen(sources[i].prefix)) == 0)
			return sources[i].source;
	return 0;
}

bool symptom_source_is_known(const char *source)
{
	return source_of(source) != 0;
}

bool symptom_source_is_subsystem(const char *source)
{
	for (size_t i = 0; sources[i].source != FROM_KERNEL; i++) /* corosync's come first */
		if (strcmp(source, sources[i].prefix) == 0)
			return true;
	return false;
}

bool symptom_source_is_cluster(const char *source)
{
	return source_of(source) &
	       (FROM_COROSYNC | FROM_PACEMAKER | FROM_SBD | FROM_QDEVICE | FROM_HA_AGENT | FROM_DLM | FROM_CLUSTER);
}

/* The interfaces of guests and containers go down whenever one stops, and Fibre Channel carries no ring. */
static bool is_other_interface(const char *text)
{
	static const char *const names[] = {"veth",  "vnet%n", "tap%n",   "fwln%n",  "fwpr%n", "docker%n", "cali%n",
					    "lxc%n", "cni%n",  "virbr%n", "qla2xxx", "lpfc",   "pciehp"};
	struct fact fact;

	for (size_t i = 0; i < countof(names); i++)
		if (pattern_matches(names[i], text, NULL, &fact))
			return true;
	return false;
}

static bool is_false_match(const char *text, const struct fact *fact)
{
	if (fact->kind == FACT_NIC_DOWN || fact->kind == FACT_NIC_UP || fact->detail == SIGN_PORT_DISABLED)
		return is_other_interface(text);
	if (fact->detail == STATUS_MEMBER) /* such as the rest of a wrapped retransmit list */
		return !text[strspn(text, "0123456789abcdef ")] &&
		       (fact->number > 9 || isdigit((unsigned char)*fact->name));
	return (fact->kind == FACT_OWN_ID || fact->kind == FACT_VOTES || fact->kind == FACT_PEER) && !fact->nodeid &&
	       !fact->words;
}

void symptom_parse(struct log_record *record, const char *source, const char *text, struct fact *fact)
{
	static struct signature signatures[PATTERN_COUNT];
	static bool has_signatures;
	const struct signature signature = signature_of_text(text);
	const enum symptom_source from = source_of(source);
	const bool is_for_record =
		!record->is_lenient && from & (FROM_KNET | FROM_TOTEM | FROM_COROSYNC | FROM_QUORUM);
	struct fact match;

	for (size_t i = 0; !has_signatures && i < PATTERN_COUNT; i++)
		signatures[i] = signature_of_pattern(patterns[i].pattern);
	has_signatures = true;
	for (size_t i = 0; i < PATTERN_COUNT; i++) {
		if (!(patterns[i].source & from) || (is_for_record && !(patterns[i].source & FOR_RECORD)))
			continue;

		/* Nearly all lines match nothing, so the fact is only set up for one that does. */
		if (!signature_has(&signature, &signatures[i]) ||
		    !pattern_matches(patterns[i].pattern, text, NULL, &match))
			continue;
		match = (struct fact){.kind = from == FROM_TOOL ? FACT_STATUS : patterns[i].kind,
				      .detail = patterns[i].detail};
		(void)pattern_matches(patterns[i].pattern, text, record, &match);
		match.number |= match.detail == SIGN_HAS_QUORUM;
		match.is_from_proxmox = from & FROM_PROXMOX && strcmp(source, "qemu-ga") != 0;
		match.is_from_pacemaker = from == FROM_PACEMAKER || match.detail == STATEMENT_NEEDS_QUORUM;
		if (!is_false_match(text, &match))
			*fact = match;
		return;
	}
}
