/*
 * Each agent's actions, from its metadata in fence-agents 4.12, and its power source. A BMC cannot list nodes:
 * without a host list, Pacemaker asks it for each node's status, and assumes that it can fence every node for which
 * it answers.
 */
#include "sim/cib/fence_devices.h"

#include <stdcountof.h>
#include <string.h>

#define SWITCH (CAN_ON | CAN_OFF | CAN_REBOOT | CAN_STATUS | CAN_LIST)
#define BMC (CAN_ON | CAN_OFF | CAN_REBOOT | CAN_STATUS)
#define FABRIC (CAN_ON | CAN_OFF | CAN_STATUS | CAN_LIST | UNFENCES)

/* Names without "fence_", sorted. */
static const struct fence_device devices[] = {
	{"ack_manual", "hand", CAN_OFF | CAN_REBOOT | CUTS_NOTHING},
	{"alom", "node", BMC},
	{"amt", "node", BMC | CAN_DIAG},
	{"brocade", "fabric", FABRIC},
	{"cisco_mds", "fabric", FABRIC},
	{"compute", "own", FABRIC},
	{"drac", "node", BMC},
	{"drac5", "node", SWITCH},
	{"dummy", "own", BMC},
	{"heuristics_ping", "ping", CAN_ON | CAN_OFF | CAN_REBOOT | CUTS_NOTHING},
	{"idrac", "node", BMC | CAN_DIAG},
	{"ifmib", "fabric", FABRIC},
	{"ilo", "node", BMC},
	{"ilo2", "node", BMC},
	{"ilo3", "node", BMC | CAN_DIAG},
	{"ilo3_ssh", "node", BMC},
	{"ilo4", "node", BMC | CAN_DIAG},
	{"ilo4_ssh", "node", BMC},
	{"ilo5", "node", BMC | CAN_DIAG},
	{"ilo5_ssh", "node", BMC},
	{"ilo_mp", "node", BMC},
	{"ilo_ssh", "node", BMC},
	{"imm", "node", BMC | CAN_DIAG},
	{"ipmi", "node", BMC},
	{"ipmilan", "node", BMC | CAN_DIAG},
	{"ipmilanplus", "node", BMC | CAN_DIAG},
	{"kdump", "kdump", CAN_OFF | CUTS_NOTHING},
	{"meatware", "hand", CAN_OFF | CAN_REBOOT | CUTS_NOTHING},
	{"mpath", "fabric", CAN_ON | CAN_OFF | CAN_STATUS | UNFENCES | ON_TARGET},
	{"null", "nothing", SWITCH | CUTS_NOTHING},
	{"ovh", "own", CAN_ON | CAN_OFF | CAN_REBOOT | CAN_LIST},
	{"powerman", "own", BMC},
	{"rcd_serial", "own", CAN_REBOOT},
	{"redfish", "node", BMC | CAN_DIAG},
	{"rsa", "node", BMC},
	{"rsb", "node", BMC},
	{"sanbox2", "fabric", FABRIC},
	{"sbd", "disk", SWITCH},
	{"scsi", "fabric", CAN_ON | CAN_OFF | CAN_STATUS | UNFENCES | ON_TARGET},
	{"vmware", "own", BMC},
};

struct fence_device fence_device_lookup(const char *type)
{
	const char *last = strrchr(type, '/'), *name = last == NULL ? type : last + 1;

	if (strcmp(name, "fence_dummy") == 0)
		name = "null";
	else if (strncmp(name, "fence_", 6) == 0)
		name += 6;
	for (size_t i = 0; i < countof(devices); i++)
		if (strcmp(devices[i].type, name) == 0)
			return devices[i];
	return (struct fence_device){name, "own", SWITCH};
}
