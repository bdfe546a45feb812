/*
 * The problems that one message states, as X macros: id, cause, summary, and further columns of struct claim_row.
 * diagnose/claim_table.h describes the templates. {who} is the name in the message, or else the node that logged it.
 */
#define EXPLORE_CIB "votesim explore corosync.conf --cib cib.xml"
#define NO_DEVICE \
	"Is a device missing, or does its pcmk_host_map lack the node? stonith_admin --list NODE shows the devices."
#ifndef STATEMENT
#define STATEMENT(...)
#endif
/* clang-format off */
STATEMENT(NO_AUTHKEY, BAD_CONFIG, "corosync on {who} did not start: it cannot read its authkey",
	.doubt = "Is /etc/corosync/authkey missing there, or too short?")
STATEMENT(NO_CONF, BAD_CONFIG, "corosync on {who} did not start: it cannot read its corosync.conf",
	.doubt = "That is normal on a machine that belongs to no cluster.")
STATEMENT(NOT_IN_NODELIST, BAD_CONFIG, "corosync on {who} did not start: it does not find itself in the nodelist",
	.doubt = "Its address may have changed, or have been set up only after corosync started. Compare uname -n "
	"and ip address with name and ring0_addr in corosync.conf.")
STATEMENT(NO_VOTES, BAD_CONFIG, "corosync on {who} did not start: it has no expected_votes, and no nodelist in which "
	"it finds itself", .doubt = "If corosync.conf has a nodelist, compare ip address with what this "
	"node's ring0_addr resolves to.")
STATEMENT(NO_INTERFACES, BAD_CONFIG, "corosync on {who} did not start: it found no ring address of its own",
	.doubt = "If a later start works, the network or name resolution was not ready yet. Compare ip address with "
	"what this node's ring0_addr resolves to.")
STATEMENT(BAD_ADDRESS, BAD_CONFIG, "corosync failed, because it cannot resolve the ring address {who}",
	.doubt = "If that happens only at boot, the network or name resolution was not ready yet.")
STATEMENT(NO_KNET, BAD_CONFIG, "corosync on {who} did not start: it cannot set up knet",
	.doubt = "In an unprivileged container, knet may not enlarge its socket buffers or lock memory. With debug: "
	"on, knet logs which step failed.")
STATEMENT(ALREADY_RUNNING, BAD_CONFIG, "corosync on {who} did not start, because another corosync is running there",
	.doubt = "That is harmless if systemctl status corosync shows the service running. Stopping the corosync of "
	"a member can get it fenced.")
STATEMENT(START_TIMED_OUT, NOT_JOINED, "corosync on {who} did not finish its start within systemd's timeout",
	.doubt = "It may wait for a name to resolve.")
STATEMENT(CANNOT_BIND, NOT_JOINED, "corosync on {who} cannot bind to its ring address",
	.doubt = "The address may be missing on this node, or another corosync may use the port. Compare ip address "
	"and ss -ulpn with this node's entry in corosync.conf.")
STATEMENT(RELOAD_REFUSED, BAD_CONFIG, "corosync on {who} did not apply the new file: a reload cannot change the "
	"address of a link")
STATEMENT(RELOAD_INVALID, BAD_CONFIG, "corosync on {who} refused a reload, because the new corosync.conf is not "
	"valid", .doubt = "It keeps running with the old settings, but would not start with this file. votesim check "
	"corosync.conf usually names the line.")
STATEMENT(NEEDS_RESTART, BAD_CONFIG,
	"a reload did not apply the new value of {who}, which corosync reads only at its start")
STATEMENT(LOOPBACK, NOT_JOINED, "corosync on {who} [used{?ended}|uses] a loopback address, which no other node can "
	"reach", .doubt = "Usually /etc/hosts resolves the node's name to it. corosync 2 also falls back to it when "
	"its interface is down.")
STATEMENT(FIREWALL, NOT_JOINED, "the firewall on {who} drops packets to corosync's port", .doubt = "That is harmless "
	"if the packets do not come from a node of the cluster. corosync uses UDP ports 5405 to 5412 by default.")
STATEMENT(SEND_DENIED, NOT_JOINED, "the firewall on {who} drops packets that its corosync sends",
	.doubt = "corosync uses UDP ports 5405 to 5412 by default, in both directions.")
STATEMENT(OTHER_VERSION, NOT_JOINED, "{who} receives packets of another major version of corosync, or of another "
	"transport", .doubt = "corosync 2 and 3 cannot form one cluster. corosync -v and the "
	"transport in corosync.conf on each node would settle it.")
STATEMENT(LOCAL_CONF_NEWER, OLD_CONFIG, "on {who}, /etc/corosync/corosync.conf has a higher config_version than the "
	"file in /etc/pve, which is therefore not applied", .doubt = "Which of the two files is right?")
STATEMENT(UNRESOLVED_HOST, BAD_CONFIG, "pve-cluster on {who} did not start: the host name does not resolve to an "
	"address other than loopback", .doubt = "Compare uname -n with /etc/hosts.")
STATEMENT(DEVICE_CERTIFICATE, DEVICE_LOST, "a connection of the quorum device fails on {who}: its TLS certificates "
	"are missing, expired or not accepted")
STATEMENT(SBD_DISK, SBD, "sbd on {who} could not read a disk, or not in time",
	.doubt = "Without most of its disks, sbd resets the node as soon as it also lacks quorum (with two_node, its "
	"peer), or at once if SBD_PACEMAKER is off. The cause is usually the storage, or the path to it.")
STATEMENT(SBD_NO_WATCHDOG, SBD, "sbd on {who} cannot open its watchdog", .doubt = "ls /sys/class/watchdog lists the "
	"devices. Each needs a driver, and only one program at a time can use it.")
STATEMENT(SBD_NO_DISK, SBD, "sbd on {who} cannot open a disk", .doubt = "The path in SBD_DEVICE may be wrong, or "
	"iSCSI or multipath had not set the disk up. sbd -d DISK dump tests it.")
STATEMENT(SBD_NO_HEADER, SBD, "a disk of sbd on {who} has no sbd header",
	.doubt = "SBD_DEVICE may name the wrong disk, or the disk was never initialized, or was overwritten.")
STATEMENT(SBD_SLOT, SBD, "sbd on {who} did not start, because its slot still holds the request that fenced it",
	.effect = "That is what SBD_STARTMODE=clean asks for.")
STATEMENT(SBD_FEW_DISKS, SBD, "sbd on {who} did not start, because too few of its disks were usable",
	.doubt = "Check each disk of SBD_DEVICE with sbd -d DISK dump, and then with sbd -d DISK list. A slot "
	"that still holds a fencing request also makes a disk unusable.")
STATEMENT(SBD_SYNC_TIMEOUT, SBD, "sbd on {who} does not trust the quorum, because the quorum device's sync_timeout "
	"exceeds the watchdog timeout")
STATEMENT(SBD_SHORT_WAIT, SBD, "Pacemaker on {who} refuses a stonith-watchdog-timeout that is too short for sbd's "
	"watchdog")
STATEMENT(SBD_NOT_ACTIVE, SBD,
	"Pacemaker on {who} exits, because stonith-watchdog-timeout is set but sbd does not run there",
	.doubt = "The sbd service may not be enabled on that node, or may have failed to start. Its messages would "
	"settle it.")
STATEMENT(FENCED_ALIVE, FENCING, "{who} was running when it was reported as fenced, to which Pacemaker reacts by "
	"shutting down, or by resetting the node", .doubt = "If the fenced node's uptime is short, it has rebooted "
	"and rejoined before the fencing was confirmed. If not, the device has cut off only its storage, has hit "
	"another machine, or has reported a success that was none.")
STATEMENT(NO_FENCE_DEVICE, FENCING, "[fencing was enabled, but no device could fence the node, so resources did not "
	"start or move{?ended}|fencing is enabled, but no device can fence the node, so resources do not start or "
	"move]", .doubt = "[{?ended}|" NO_DEVICE "]")
STATEMENT(NO_DEVICE_FOR_REQUEST, FENCING, "no device can fence the node that stonith_admin named", .doubt = NO_DEVICE)
STATEMENT(FENCE_DEVICE_FAILED, FENCING, "an attempt to fence {who} with device {place} failed",
	.doubt = "This line alone does not show whether another attempt or device succeeded.")
STATEMENT(FENCE_HISTORY, FENCING, "the fencing history lists a failed attempt to fence {who}", .doubt = "An entry "
	"stays after the trouble has ended. The messages of pacemaker-fenced at its time usually show why it failed.")
STATEMENT(UNFENCING_FAILED, FENCING, "unfencing {who} failed",
	.doubt = "Until it succeeds, resources that require unfencing do not start there.")
STATEMENT(FENCING_DISABLED, FENCING, "fencing [was{?ended}|is] disabled, so the resources of a lost node "
	"[could{?ended}|can] run twice")
STATEMENT(CANNOT_FENCE, FENCING, "Pacemaker cannot fence {who}",
	.doubt = "Fencing may be disabled or have no working device, the cluster may be in maintenance mode, or the "
	"partition may lack quorum. crm_verify -LV and corosync-quorumtool -s would settle it.")
STATEMENT(UNCLEAN, FENCING, "Pacemaker shows {who} as UNCLEAN: until it joins or is fenced, no resource that it may "
	"run starts elsewhere", .doubt = "The node was lost, or has not been seen since Pacemaker started. Fencing "
	"may be under way, have failed, have no device, or wait for quorum. stonith_admin --history '*' and the "
	"messages of pacemaker-fenced would settle it.")
STATEMENT(NO_DC, UNKNOWN, "Pacemaker has no DC, so it starts nothing, and may show running nodes as UNCLEAN",
	.doubt = "That is normal for about 20 s after its start (dc-deadtime). If it lasts, corosync-quorumtool -s "
	"and the messages of pacemaker-controld would show why.")
STATEMENT(FEATURE_SET, NOT_JOINED, "Pacemaker on {who} cannot join, because its version is incompatible with that of "
	"the DC", .effect = "Once a newer node is the DC, older ones cannot rejoin.")
STATEMENT(NEEDS_QUORUM, NO_QUORUM, "the partition of {who} [had{?ended}|has] no quorum, so by default Pacemaker "
	"neither [fenced nor started{?ended}|fences nor starts] resources there",
	.doubt = "corosync-quorumtool -s shows which votes are missing.")
STATEMENT(RUNS_TWICE, RUNS_TWICE, "Pacemaker found that resource {who} is or may be active on several nodes at once",
	.doubt = "That follows a network split without working fencing, or a start outside of the cluster, as by "
	"systemd at boot. A failed probe or live migration gives the same message. " EXPLORE_CIB " shows whether a "
	"split can cause it.")
STATEMENT(DRBD_SPLIT_BRAIN, RUNS_TWICE, "DRBD on {who} found a split brain: both sides were primary while "
	"disconnected", .doubt = "That usually follows a network split without working fencing. " EXPLORE_CIB " "
	"shows whether the configuration allows it.")
STATEMENT(DRBD_RESOLVED, RUNS_TWICE,
	"DRBD on {who} found a split brain, and resolved it by discarding any changes of one side",
	.doubt = "Both sides had been primary while disconnected, which working fencing prevents.")
STATEMENT(REMOTE_LOST, RESOURCE, "Pacemaker lost its connection to the remote node {who}",
	.doubt = "That node, its pacemaker-remoted, or the network to it (TCP port 3121) failed. Its journal would "
	"settle it.")
STATEMENT(HANA_NOT_IN_SYNC, RESOURCE, "SAP HANA's replication is marked as failed (SFAIL), and Pacemaker does not "
	"promote a secondary in that state", .doubt = "That is normal while the secondary is down or catches up, as "
	"after a takeover. systemReplicationStatus.py on the primary shows its state.")
/* The failed operations, up to PROBE_FAILED. */
STATEMENT(STOP_FAILED, RESOURCE, "resource {who} failed to stop on {place}",
	.doubt = "By default, Pacemaker then fences the node; without fencing, the resource is blocked and starts "
	"nowhere else.")
STATEMENT(START_FAILED, RESOURCE, "resource {who} failed to start on {place}",
	.doubt = "By default, Pacemaker does not try that node again until the failure is cleaned up.")
STATEMENT(PROMOTE_FAILED, RESOURCE, "resource {who} could not be promoted on {place}")
STATEMENT(DEMOTE_FAILED, RESOURCE, "resource {who} could not be demoted on {place}")
STATEMENT(MIGRATION_FAILED, RESOURCE, "the live migration of resource {who} failed on {place}")
STATEMENT(MONITOR_FAILED, RESOURCE, "the monitor of resource {who} failed on {place}",
	.doubt = "By default, Pacemaker restarts it on the same node; on-fail, migration-threshold and errors such "
	"as \"not installed\" change that.")
STATEMENT(PROBE_FAILED, RESOURCE, "the probe of resource {who} failed on {place}", .doubt = "Pacemaker probes each "
	"resource on every node, also where it may not run. Its software may be missing there on purpose.")
STATEMENT(FATAL_FAILURE, RESOURCE, "resource {who} [started{?ended}|starts] on no node, because its agent reported a "
	"fatal error, such as \"not configured\"", .doubt = "Its parameters are probably wrong.")
STATEMENT(FAIL_COUNT, RESOURCE, "resource {who} is banned from {place}, because it has failed there",
	.doubt = "The ban lasts until a cleanup, or until failure-timeout.")
STATEMENT(NOWHERE, RESOURCE, "Pacemaker [found{?ended}|finds] no node for resource {who}",
	.doubt = "It may be disabled, banned, or tied to a resource that is stopped. For an instance of a clone, "
	"that is normal while a node is away. crm_simulate -Ls shows the scores.")
STATEMENT(MOVE_CONSTRAINT, RESOURCE, "a constraint that a move or ban has left restricts where a resource runs")
STATEMENT(MAINTENANCE, RESOURCE,
	"the cluster is in maintenance mode, or stop-all-resources is set, so Pacemaker starts and moves nothing")
STATEMENT(NODE_MAINTENANCE, RESOURCE,
	"{who} is in maintenance, so Pacemaker does not monitor, restart or move its resources")
STATEMENT(HA_NO_NODE, RESOURCE, "the HA manager found no node on which to recover {who}",
	.doubt = "A restricted HA group or a strict affinity rule may allow no node that is online. ha-manager "
	"config and ha-manager status would settle it.")
STATEMENT(HA_RECOVERY, RESOURCE, "{who} waits for the HA manager to find a node on which to recover it",
	.doubt = "If that lasts, a restricted HA group or a strict affinity rule may allow no node that is online. "
	"ha-manager config would settle it.")
STATEMENT(HA_FENCE, RESOURCE, "{who} does not move until the HA manager has fenced {place}",
	.doubt = "That takes about two minutes, and needs quorum. If it lasts, the messages of pve-ha-crm may show "
	"why.")
STATEMENT(HA_FROZEN, RESOURCE, "{who} is frozen, so the HA manager does not move it from {place}",
	.doubt = "That is normal while that node reboots, or its pve-ha-lrm is stopped or updated.")
STATEMENT(HA_SILENT, UNKNOWN, "the HA service of {who} has not reported for some time",
	.doubt = "That node may be down or without quorum, its pve-ha-lrm may be stopped, or its clock may be wrong. "
	"pvecm status and its journal would settle it.")
STATEMENT(HA_MAINTENANCE, RESOURCE, "{who} is in HA maintenance mode, so the HA manager keeps guests off it")
STATEMENT(HA_START_FAILED, RESOURCE, "the HA manager could not start {who}",
	.doubt = "The lines of pve-ha-lrm just before usually show why.")
STATEMENT(HA_NO_DISK, RESOURCE, "the volume {who} was not found on the node that was to start its guest",
	.doubt = "After a failover, that usually means that the disk exists only on the old node. pvesm list STORAGE "
	"on each node would settle it.")
STATEMENT(HA_ERROR, RESOURCE, "the HA manager put {who} into the error state, in which it neither starts nor moves "
	"it", .doubt = "The log of the task that failed to start or stop it shows why.")
STATEMENT(HA_RELOCATED, RESOURCE, "the HA manager could not start {who} on {place}, and went on to another node",
	.doubt = "The log of the start task on the first node shows why.")
STATEMENT(HA_MIGRATION_FAILED, RESOURCE, "the HA manager could not migrate {who}, which stays on its node",
	.doubt = "The log of the migration task states why, such as a local disk or device.")
STATEMENT(HA_NO_WATCHDOG, WATCHDOG, "the HA services on {who} cannot open a watchdog, and do not work without one",
	.doubt = "Check WATCHDOG_MODULE in /etc/default/pve-ha-manager, and that no other program uses "
	"/dev/watchdog. Without that setting, softdog is used.")
/* clang-format on */
#undef STATEMENT
