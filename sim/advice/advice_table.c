#include "sim/advice/advice.h"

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
#define SBD_OUTLASTS_DEVICE                                                                                       \
	"If sbd runs, its watchdog timeout (default 5 s) must already exceed the device's sync_timeout (default " \
	"30 s); otherwise diskless sbd RESETS ALL NODES at once."
#define PCS_ADD_DEVICE "pcs quorum device add model net host={ADDRESS} algorithm=ffsplit"
#define CRMSH_ADD_DEVICE "crm cluster init qdevice --qnetd-hostname {ADDRESS}"
#define SET_PROPERTY(assignment) "pcs property set " assignment, "crm configure property " assignment
#define STOP_CLUSTER "pcs cluster stop --all", "crm cluster stop --all"
#define START_CLUSTER "pcs cluster start --all", "crm cluster start --all"
#define SBD_FILE "/etc/sysconfig/sbd (Debian: /etc/default/sbd)"

const struct advice_row advice_table[ADVICE_COUNT] = {
	/* ---- corosync ---- */

	[ADVICE_EXPECTED_VOTES] = {"expected-votes",
				   OTHERS_ARE_OFF("resources"),
				   {{NULL, "corosync-quorumtool -e {VOTES}"}},
				   .on_proxmox = ADVICE_PROXMOX_EXPECTED_VOTES},
	[ADVICE_END_WAIT] = {"end-wait",
			     OTHERS_ARE_OFF("resources"),
			     {{NULL, "pcs quorum unblock", CANCEL_WAIT}},
			     .on_proxmox = ADVICE_PROXMOX_END_WAIT},
	[ADVICE_RELOAD] = {"reload",
			   "All nodes must have the same, correct corosync.conf.",
			   {{"Reload it on a running node", RELOAD}}},
	[ADVICE_LOWER_TOKEN] = {"lower-token",
				"All nodes and links must be up.",
				{{"Change corosync.conf on all nodes, and reload it on one", RELOAD},
				 {RELOAD_AGAIN, RELOAD}},
				KNET_TIMERS_LAG,
				.on_proxmox = ADVICE_PROXMOX_CHANGE_TOKEN},
	[ADVICE_RAISE_TOKEN] = {"raise-token",
				"First raise the timeouts of sbd, and then those of a quorum device, to match.",
				{{"Change corosync.conf on all nodes, and reload it on one", RELOAD},
				 {RELOAD_AGAIN, RELOAD}},
				KNET_TIMERS_LAG,
				.on_proxmox = ADVICE_PROXMOX_CHANGE_TOKEN},
	[ADVICE_RESTART_COROSYNC] =
		{"restart-corosync",
		 "This stops the node's resources, and the other nodes must have quorum without it.",
		 {{"Stop Pacemaker and corosync on the node", "pcs cluster stop", "crm cluster stop"},
		  {"Start them", "pcs cluster start", "crm cluster start"}},
		 .on_proxmox = ADVICE_PROXMOX_RESTART_COROSYNC},
	[ADVICE_COROSYNC_IN_FOREGROUND] =
		{"corosync-in-foreground",
		 "The corosync service must be stopped on that node. If corosync does start, "
		 "the node joins and votes.",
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
		 "new "
		 "timeout.",
		 {{"Make Pacemaker wait longer, unless these values are higher already",
		   SET_PROPERTY("stonith-watchdog-timeout={TWICE_THAT} stonith-timeout={THRICE_THAT}")},
		  {"Stop the cluster", STOP_CLUSTER},
		  {"Set SBD_WATCHDOG_TIMEOUT={SECONDS} in " SBD_FILE " on all nodes, and start it", START_CLUSTER}}},
	[ADVICE_SBD_DISK_TIMEOUT] =
		{"sbd-disk-timeout",
		 "With sbd disks, their headers override SBD_WATCHDOG_TIMEOUT. All resources stop meanwhile, and the "
		 "watchdog must support the new timeout.",
		 {{"Make Pacemaker wait longer, unless this value is higher already",
		   SET_PROPERTY("stonith-timeout={THRICE_THAT}")},
		  {"Stop the cluster", STOP_CLUSTER},
		  {"Overwrite each disk of SBD_DEVICE with a new watchdog timeout and msgwait",
		   "sbd -d {DISK} -1 {SECONDS} -4 {TWICE_THAT} create"},
		  {"Start the cluster", START_CLUSTER}}},
	[ADVICE_SBD_WAIT] =
		{"sbd-wait",
		 "sbd must run on all nodes, and {SECONDS} must be twice their largest SBD_WATCHDOG_TIMEOUT.",
		 {{"If Pacemaker has exited on all nodes, first start the cluster with the previous "
		   "SBD_WATCHDOG_TIMEOUT"},
		  {"On a node where Pacemaker runs", SET_PROPERTY("stonith-watchdog-timeout={SECONDS}")}}},
	[ADVICE_SBD_CLEAR_SLOT] = {"sbd-clear-slot",
				   "First fix what got the node fenced.",
				   {{"On that node, clear its slot on each disk",
				     "sbd -d {DISK} message LOCAL clear"}}},

	/* ---- Pacemaker ---- */

	[ADVICE_ENABLE_FENCING] = {"enable-fencing",
				   "Each node must have a fencing device that you have tested.",
				   {{NULL, SET_PROPERTY("stonith-enabled=true")}}},
	[ADVICE_TEST_FENCING] = {"test-fencing",
				 "This resets the node, so the others must have quorum without it.",
				 {{"Test the device", "stonith_admin --reboot {NODE}"}}},
	[ADVICE_CLEAR_FENCE_HISTORY] = {"clear-fence-history",
					"Save the history first if you still need it.",
					{{"Clear it", QUERY_FENCE_HISTORY " --cleanup"}}},
	[ADVICE_CLEAN_UP] = {"clean-up",
			     "First fix the cause of the failure. The resource may then start or move.",
			     {{NULL, "crm_resource --cleanup --resource {RESOURCE}"}}},
	[ADVICE_CLEAR_MOVE] = {"clear-move",
			       "The resource may then move.",
			       {{NULL, "pcs resource clear {RESOURCE}", "crm resource clear {RESOURCE}"}}},

	/* ---- Proxmox VE ---- */

	[ADVICE_PROXMOX_EXPECTED_VOTES] = {"proxmox-expected-votes",
					   OTHERS_ARE_OFF("guests"),
					   {{NULL, "pvecm expected {VOTES}"}}},
	[ADVICE_PROXMOX_END_WAIT] = {"proxmox-end-wait", OTHERS_ARE_OFF("guests"), {{NULL, CANCEL_WAIT}}},
	[ADVICE_PROXMOX_EDIT] =
		{"proxmox-edit",
		 "The node must have quorum. A wrong file can cost all nodes their quorum, so disarm HA "
		 "first.",
		 {{"Make a copy", "cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new"},
		  {"Edit it, and raise config_version{version}", "nano /etc/pve/corosync.conf.new"},
		  {"Move it into place", "mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf"}}},
	[ADVICE_PROXMOX_CHANGE_TOKEN] =
		{"proxmox-change-token",
		 "All nodes and links must be up.",
		 {{"Change /etc/pve/corosync.conf and raise its config_version; all nodes reload it"},
		  {RELOAD_AGAIN, RELOAD}},
		 KNET_TIMERS_LAG},
	[ADVICE_PROXMOX_RESTART_COROSYNC] =
		{"proxmox-restart-corosync",
		 "With HA guests, first stop pve-ha-lrm on all nodes, and then pve-ha-crm; "
		 "otherwise nodes without quorum reset themselves.",
		 {{NULL, "systemctl restart corosync"}, {"When all nodes have quorum, start the HA services again"}}},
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
