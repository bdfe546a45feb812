#include "sim/advice/advice_text.h"

/* Rows and steps omit the members that they do not need. */
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"

#define OTHERS_ARE_OFF(workload)                                                                      \
	"Make sure that the missing nodes are powered off, not just unreachable; otherwise " workload \
	" can run twice."
#define CANCEL_WAIT "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1"
#define RELOAD "corosync-cfgtool -R"
#define RELOAD_AGAIN "Reload again, or knet keeps the link timeouts of the old token"
#define KNET_TIMERS_LAG "corosync 3 with knet, at least up to 3.1.10"
/* A running sbd notices a new device. pcs does not check the timeouts. */
#define SBD_OUTLASTS_DEVICE                                                                                          \
	"If sbd runs, its watchdog timeout (default 5 s) must already exceed the device's sync_timeout (default 30 " \
	"s); otherwise diskless sbd RESETS ALL NODES at once."
#define PCS_ADD_DEVICE "pcs quorum device add model net host={ADDRESS} algorithm=ffsplit"
#define CRMSH_ADD_DEVICE "crm cluster init qdevice --qnetd-hostname {ADDRESS}"
#define SET_PROPERTY(assignment) "pcs property set " assignment, "crm configure property " assignment
#define STOP_CLUSTER "pcs cluster stop --all", "crm cluster stop --all"
#define START_CLUSTER "pcs cluster start --all", "crm cluster start --all"
#define MAY_MOVE "Resources may start, restart or move at once."
#define NO_OTHER_SITE "Make sure that no other site holds the ticket; otherwise resources run at both."
#define EITHER_PREFIX "Pacemaker 2 and 3; use the spelling of your CIB, stonith-* or, since 3.0.2, fencing-*"
/* Its watchdog stays armed for about 10 minutes after a node's last HA guest has gone. */
#define DISARM_HA "ha-manager crm-command disarm-ha freeze"
#define ARM_HA "ha-manager crm-command arm-ha"
#define HAS_DISARM                                                                                                 \
	"pve-ha-manager 5.1.3 and later. With an older one, remove all guests from HA instead, and wait about 10 " \
	"minutes until each lrm is idle"
#define UNTIL_DISARMED "Wait until " QUERY_HA_STATUS " shows that HA is disarmed"
#define NODE_IS_EMPTY "The node must have no guests or replication jobs left."
#define DELETE_NODE "pvecm delnode {NAME}"
#define SBD_FILE "/etc/sysconfig/sbd (Debian: /etc/default/sbd)"

const struct advice_row advice_table[ADVICE_COUNT] = {
	/* ---- corosync ---- */

	[ADVICE_EXPECTED_VOTES] = {"expected-votes",
				   OTHERS_ARE_OFF("resources"),
				   {{NULL, "corosync-quorumtool -e {VOTES}"}},
				   .on_proxmox = ADVICE_PROXMOX_EXPECTED_VOTES,
				   .is_tested = true},
	[ADVICE_END_WAIT] = {"end-wait",
			     OTHERS_ARE_OFF("resources"),
			     {{NULL, "pcs quorum unblock", CANCEL_WAIT}},
			     .on_proxmox = ADVICE_PROXMOX_END_WAIT,
			     .is_tested = true},
	[ADVICE_WAIT_FOR_ALL] = {"wait-for-all",
				 "The cluster must be stopped on all nodes. With crmsh, run the command on each.",
				 {{NULL, "pcs quorum update wait_for_all=1",
				   "crm corosync set quorum.wait_for_all 1"}}},
	[ADVICE_RELOAD] = {"reload",
			   "All nodes must have the same, correct corosync.conf.",
			   {{"Reload it on a running node", RELOAD}}},
	[ADVICE_LOWER_TOKEN] = {"lower-token",
				"All nodes and links must be up.",
				{{"Change corosync.conf on all nodes, and reload it on one", RELOAD},
				 {RELOAD_AGAIN, RELOAD}},
				KNET_TIMERS_LAG,
				.on_proxmox = ADVICE_PROXMOX_CHANGE_TOKEN,
				.is_tested = true},
	[ADVICE_RAISE_TOKEN] =
		{"raise-token",
		 "If sbd or a quorum device is used, first raise their timeouts to match, sbd's first.",
		 {{"Change corosync.conf on all nodes, and reload it on one", RELOAD}, {RELOAD_AGAIN, RELOAD}},
		 KNET_TIMERS_LAG,
		 .on_proxmox = ADVICE_PROXMOX_CHANGE_TOKEN},
	[ADVICE_RESTART_COROSYNC] =
		{"restart-corosync",
		 "This stops the node's resources, and the other nodes must have quorum without it.",
		 {{"Stop Pacemaker and corosync on the node", "pcs cluster stop", "crm cluster stop"},
		  {"Start them", "pcs cluster start", "crm cluster start"}},
		 .on_proxmox = ADVICE_PROXMOX_RESTART_COROSYNC},
	[ADVICE_COROSYNC_IN_FOREGROUND] = {"corosync-in-foreground",
					   "The corosync service must be stopped on that node. If corosync does "
					   "start, the node joins and votes.",
					   {{"See its messages", "corosync -f"}}},

	[ADVICE_ADD_DEVICE] = {"add-device",
			       SBD_OUTLASTS_DEVICE,
			       {{"Install corosync-qdevice on all nodes, and corosync-qnetd on the other host"},
				{"Start pcsd on that host, authenticate the nodes to it, and run there",
				 "pcs qdevice setup model net --enable --start", ""},
				{"On one node", PCS_ADD_DEVICE, CRMSH_ADD_DEVICE}},
			       .on_proxmox = ADVICE_PROXMOX_ADD_DEVICE},
	/* With diskless sbd, pcs replaces the device with auto_tie_breaker, which it sets only in a stopped cluster. */
	[ADVICE_RENEW_CERTIFICATES] = {"renew-certificates",
				       "All nodes must be online. With diskless sbd, stop the cluster on all nodes "
				       "first. " SBD_OUTLASTS_DEVICE,
				       {{"Note the device's settings, and remove it", "pcs quorum device remove",
					 "crm cluster remove --qdevice"},
					{"Add it again with those settings, which creates new certificates",
					 "pcs quorum device add model net host={ADDRESS} algorithm={ALGORITHM}",
					 CRMSH_ADD_DEVICE " --qdevice-algo {ALGORITHM}"}},
				       .on_proxmox = ADVICE_PROXMOX_RENEW_CERTIFICATES},
	[ADVICE_DISABLE_OFFLOADING] =
		{"disable-offloading",
		 "The card may lose its link for some seconds, so first move services off the node.",
		 {{"Turn offloading off", "ethtool -K {CARD} tso off gso off"}}},

	/* ---- sbd ---- */

	/* Pacemaker exits if its wait is below sbd's timeout, and gives up a fencing that outlasts stonith-timeout. */
	[ADVICE_SBD_TIMEOUT] =
		{"sbd-timeout",
		 "For diskless sbd, in this order. All resources stop meanwhile, and the watchdog must support the "
		 "new timeout.",
		 {{"Make Pacemaker wait longer, unless these values are higher already",
		   SET_PROPERTY(
			   "{prefix=stonith}-watchdog-timeout={TWICE_THAT} {prefix=stonith}-timeout={THRICE_THAT}")},
		  {"Stop the cluster", STOP_CLUSTER},
		  {"Set SBD_WATCHDOG_TIMEOUT={SECONDS} in " SBD_FILE " on all nodes, and start it", START_CLUSTER}},
		 EITHER_PREFIX,
		 .is_tested = true},
	[ADVICE_SBD_DISK_TIMEOUT] = {"sbd-disk-timeout",
				     "With sbd disks, their headers override SBD_WATCHDOG_TIMEOUT. All resources "
				     "stop meanwhile, and the watchdog must support the new timeout.",
				     {{"Make Pacemaker wait longer, unless this value is higher already",
				       SET_PROPERTY("{prefix=stonith}-timeout={THRICE_THAT}")},
				      {"Stop the cluster", STOP_CLUSTER},
				      {"Overwrite each disk of SBD_DEVICE with a new watchdog timeout and msgwait",
				       "sbd -d {DISK} -1 {SECONDS} -4 {TWICE_THAT} create"},
				      {"Start the cluster", START_CLUSTER}},
				     EITHER_PREFIX},
	[ADVICE_SBD_WAIT] =
		{"sbd-wait",
		 "sbd must run on all nodes, and {SECONDS} must be twice their largest SBD_WATCHDOG_TIMEOUT.",
		 {{"If Pacemaker has exited on all nodes, first start the cluster with the previous "
		   "SBD_WATCHDOG_TIMEOUT"},
		  {"On a node where Pacemaker runs", SET_PROPERTY("{prefix=stonith}-watchdog-timeout={SECONDS}")}},
		 EITHER_PREFIX,
		 .is_tested = true},
	[ADVICE_SBD_CLEAR_SLOT] = {"sbd-clear-slot",
				   "First fix what got the node fenced.",
				   {{"On that node, clear its slot on each disk",
				     "sbd -d {DISK} message LOCAL clear"}}},

	/* ---- Pacemaker: fencing ---- */

	[ADVICE_ENABLE_FENCING] = {"enable-fencing",
				   "Each node must have a fencing device that you have tested.",
				   {{NULL, SET_PROPERTY("{prefix=stonith}-enabled=true")}},
				   .is_tested = true},
	[ADVICE_TEST_FENCING] = {"test-fencing",
				 "This resets the node, so the others must have quorum without it.",
				 {{"Test the device", "stonith_admin --reboot {NODE}"}},
				 .is_tested = true},
	[ADVICE_CONFIRM_FENCING] = {"confirm-fencing",
				    OTHERS_ARE_OFF("resources"),
				    {{NULL, "stonith_admin --confirm {NODE}"}},
				    .is_tested = true},
	[ADVICE_CLEAR_FENCE_HISTORY] = {"clear-fence-history",
					"Save the history first if you still need it.",
					{{"Clear it", QUERY_FENCE_HISTORY " --cleanup"}},
					.is_tested = true},
	[ADVICE_STARTUP_FENCING] = {"startup-fencing",
				    "All nodes must be online, or Pacemaker may fence those that it has not seen.",
				    {{NULL, SET_PROPERTY("startup-fencing=true")}},
				    .is_tested = true},
	[ADVICE_SET_DEVICE_PARAMETER] = {"set-device-parameter",
					 NULL,
					 {{NULL, "pcs stonith update {DEVICE} {NAME}={VALUE}",
					   "crm resource param {DEVICE} set {NAME} {VALUE}"}},
					 .is_tested = true},
	[ADVICE_DELETE_DEVICE_PARAMETER] = {"delete-device-parameter",
					    NULL,
					    {{NULL, "pcs stonith update {DEVICE} {NAME}=",
					      "crm resource param {DEVICE} delete {NAME}"}},
					    .is_tested = true},
	[ADVICE_NAME_TARGET] =
		{"name-target",
		 "NODE must be the server that the device controls; otherwise the wrong one is fenced.",
		 {{NULL, "pcs stonith update {DEVICE} pcmk_host_list={NODE} pcmk_host_check=static-list",
		   "crm resource param {DEVICE} set pcmk_host_list {NODE} && crm resource param {DEVICE} set "
		   "pcmk_host_check static-list"}},
		 .is_tested = true},
	[ADVICE_DELETE_DEVICE] = {"delete-device",
				  "Each node needs another way to be fenced.",
				  {{NULL, "pcs stonith delete {DEVICE}", "crm --force configure delete {DEVICE}"}},
				  .is_tested = true},
	[ADVICE_NO_START_AT_BOOT] = {"no-start-at-boot",
				     "After each reboot, you must then start the cluster yourself.",
				     {{NULL, "pcs cluster disable --all", "crm cluster disable --all"}}},

	/* ---- Pacemaker: the cluster ---- */

	[ADVICE_SET_PROPERTY] = {"set-property", NULL, {{NULL, SET_PROPERTY("{NAME}={VALUE}")}}, .is_tested = true},
	[ADVICE_QUORUM_POLICY] = {"quorum-policy",
				  "The cluster must have quorum now, or the new policy takes effect at once.",
				  {{NULL, SET_PROPERTY("no-quorum-policy={VALUE}")}},
				  .is_tested = true},
	[ADVICE_IGNORE_UTILIZATION] = {"ignore-utilization",
				       "Each node must in fact be able to carry the extra load. " MAY_MOVE,
				       {{NULL, SET_PROPERTY("placement-strategy=default")}},
				       .is_tested = true},
	[ADVICE_SET_UTILIZATION] = {"set-utilization",
				    MAY_MOVE,
				    {{NULL, "pcs node utilization {NODE} {NAME}={NUMBER}",
				      "crm node utilization {NODE} set {NAME} {NUMBER}"}},
				    .is_tested = true},
	[ADVICE_REMOVE_NODE] = {"remove-node",
				"Pacemaker and corosync must be stopped on that node for good.",
				{{NULL, "crm_node --force --remove {NODE}"}},
				.is_tested = true},
	[ADVICE_GRANT_TICKET] = {"grant-ticket",
				 NO_OTHER_SITE " If booth manages it, grant it with booth instead.",
				 {{NULL, "crm_ticket --ticket {TICKET} --grant --force"}},
				 .is_tested = true},
	[ADVICE_ACTIVATE_TICKET] = {"activate-ticket",
				    NO_OTHER_SITE,
				    {{NULL, "crm_ticket --ticket {TICKET} --activate"}},
				    .is_tested = true},

	/* ---- Pacemaker: resources and constraints ---- */

	[ADVICE_CLEAN_UP] = {"clean-up",
			     "First fix the cause of the failure. The resource may then start or move.",
			     {{NULL, "crm_resource --cleanup --resource {RESOURCE}"}},
			     .is_tested = true},
	[ADVICE_SET_META] = {"set-meta",
			     NULL,
			     {{NULL, "pcs resource meta {RESOURCE} {NAME}={VALUE}",
			       "crm resource meta {RESOURCE} set {NAME} {VALUE}"}},
			     .is_tested = true},
	[ADVICE_DELETE_META] = {"delete-meta",
				NULL,
				{{NULL, "pcs resource meta {RESOURCE} {NAME}=",
				  "crm resource meta {RESOURCE} delete {NAME}"}},
				.is_tested = true},
	[ADVICE_ADD_MONITOR] = {"add-monitor",
				"The resource must be healthy, or Pacemaker restarts it at once.",
				{{NULL, "pcs resource op add {RESOURCE} monitor interval={SECONDS}s{options}",
				  "crm configure monitor {RESOURCE}{role} {SECONDS}s"}},
				.is_tested = true},
	/* pcs drops every option of the operation that is not repeated. */
	[ADVICE_SET_TIMEOUT] = {"set-timeout",
				NULL,
				{{"Raise the timeout to {SECONDS} s",
				  "pcs resource update {RESOURCE} op {ACTION} timeout={SECONDS}s{options}",
				  "crm configure edit {RESOURCE}"}},
				.is_tested = true},
	[ADVICE_CLEAR_MOVE] = {"clear-move",
			       "The resource may then move.",
			       {{NULL, "pcs resource clear {RESOURCE}", "crm resource clear {RESOURCE}"}},
			       .is_tested = true},
	[ADVICE_ALLOW_NODE] = {"allow-node",
			       MAY_MOVE,
			       {{NULL, "pcs constraint location {RESOURCE} prefers {NODE}=0",
				 "crm configure location {NAME} {RESOURCE} 0: {NODE}"}},
			       .is_tested = true},
	[ADVICE_COLOCATE] =
		{"colocate",
		 MAY_MOVE,
		 {{NULL, "pcs constraint colocation add {RESOURCE} with {role}{PRIMARY}",
		   "crm configure colocation {RESOURCE}-with-{PRIMARY} inf: {RESOURCE} {PRIMARY}{suffix}"}},
		 .is_tested = true},
	[ADVICE_ORDER_AFTER_PROMOTION] =
		{"order-after-promotion",
		 "The clone must have a promoted instance, or the resource stops.",
		 {{NULL, "pcs constraint order promote {CLONE} then start {RESOURCE}",
		   "crm configure order {RESOURCE}-after-{CLONE} Mandatory: {CLONE}:promote {RESOURCE}:start"}},
		 .is_tested = true},
	[ADVICE_ONE_WAY_ORDER] =
		{"one-way-order",
		 "The constraint is missing for a moment, so no resource may be starting or stopping.",
		 {{NULL,
		   "pcs constraint delete {ID} && pcs constraint order {FIRST_ACTION} {FIRST} then {THEN_ACTION} "
		   "{THEN} kind={KIND} symmetrical=false id={ID}",
		   "crm configure delete {ID} && crm configure order {ID} {KIND}: {FIRST}:{FIRST_ACTION} "
		   "{THEN}:{THEN_ACTION} symmetrical=false"}},
		 .is_tested = true},
	[ADVICE_DELETE_CONSTRAINT] = {"delete-constraint",
				      MAY_MOVE,
				      {{NULL, "pcs constraint delete {ID}", "crm configure delete {ID}"}},
				      .is_tested = true},

	/* ---- Proxmox VE ---- */

	[ADVICE_PROXMOX_EXPECTED_VOTES] = {"proxmox-expected-votes",
					   OTHERS_ARE_OFF("guests"),
					   {{NULL, "pvecm expected {VOTES}"}}},
	[ADVICE_PROXMOX_END_WAIT] = {"proxmox-end-wait", OTHERS_ARE_OFF("guests"), {{NULL, CANCEL_WAIT}}},
	[ADVICE_PROXMOX_EDIT] = {"proxmox-edit",
				 "The node must have quorum. A wrong file can cost all nodes their quorum.",
				 {{"With HA guests, release the watchdogs", DISARM_HA},
				  {UNTIL_DISARMED ", and make a copy",
				   "cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new"},
				  {"Edit it, and raise config_version{version}", "nano /etc/pve/corosync.conf.new"},
				  {"Move it into place", "mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf"},
				  {"When all nodes have quorum", ARM_HA}},
				 HAS_DISARM},
	[ADVICE_PROXMOX_CHANGE_TOKEN] =
		{"proxmox-change-token",
		 "All nodes and links must be up.",
		 {{"Change /etc/pve/corosync.conf and raise its config_version; all nodes reload it"},
		  {RELOAD_AGAIN, RELOAD}},
		 KNET_TIMERS_LAG},
	[ADVICE_PROXMOX_RESTART_COROSYNC] = {"proxmox-restart-corosync",
					     "With HA guests, first stop pve-ha-lrm on all nodes, and then "
					     "pve-ha-crm; otherwise nodes without quorum reset themselves.",
					     {{NULL, "systemctl restart corosync"},
					      {"When all nodes have quorum, start the HA services again"}}},
	[ADVICE_PROXMOX_REBOOT_WITHOUT_QUORUM] =
		{"proxmox-reboot-without-quorum",
		 "All nodes must be online when you begin.",
		 {{"With HA guests, release the watchdogs", DISARM_HA},
		  {UNTIL_DISARMED ". After each reboot, check that the node has rejoined", QUERY_PROXMOX_QUORUM},
		  {"After the last", ARM_HA}},
		 HAS_DISARM},
	/* pvecm kills the node's corosync before it writes the new file, which needs quorum. */
	[ADVICE_PROXMOX_REMOVE_NODE] = {"proxmox-remove-node",
					NODE_IS_EMPTY " All other nodes must be online.",
					{{"Switch the node off for good, and run on another", DELETE_NODE}}},
	[ADVICE_PROXMOX_REMOVE_NEEDED_NODE] =
		{"proxmox-remove-needed-node",
		 NODE_IS_EMPTY
		 " The rest can lose quorum without it, and nodes with HA guests then reset themselves.",
		 {{"With HA guests, release the watchdogs", DISARM_HA},
		  {UNTIL_DISARMED ". Switch the node off for good, and restore quorum{votes}",
		   "pvecm expected {VOTES}"},
		  {"Remove the node", DELETE_NODE},
		  {"Restore the watchdogs", ARM_HA}},
		 HAS_DISARM},
	[ADVICE_PROXMOX_REMOVE_DEVICE] = {"proxmox-remove-device",
					  "First move the node's guests away. All nodes must be online; if the node "
					  "is gone already, keep the QDevice for now, and only delete the node.",
					  {{"Remove the QDevice", "pvecm qdevice remove"}}},
	[ADVICE_PROXMOX_ADD_DEVICE] = {"proxmox-add-device",
				       "All nodes must be online.",
				       {{"On the other host", "apt install corosync-qnetd"},
					{"On all nodes", "apt install corosync-qdevice"},
					{"On one node", "pvecm qdevice setup {ADDRESS}"}}},
	[ADVICE_PROXMOX_RENEW_CERTIFICATES] = {"proxmox-renew-certificates",
					       "All nodes must be online, and stay so.",
					       {{"Remove the QDevice", "pvecm qdevice remove"},
						{"Add it again, which creates new certificates",
						 "pvecm qdevice setup {ADDRESS}"}}},
	[ADVICE_PROXMOX_END_MAINTENANCE] = {"proxmox-end-maintenance",
					    "The maintenance must be over, because guests then move back.",
					    {{NULL, "ha-manager crm-command node-maintenance disable {NODE}"}}},
	[ADVICE_PROXMOX_CLEAR_ERROR] = {"proxmox-clear-error",
					"This stops the guest if it still runs.",
					{{"Disable it", "ha-manager set {SERVICE} --state disabled"},
					 {"Fix the cause, and start it",
					  "ha-manager set {SERVICE} --state started"}}},
};
