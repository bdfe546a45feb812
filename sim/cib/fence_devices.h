/* The capabilities of the real fence agents. */
#ifndef SIM_CIB_FENCE_DEVICES_H
#define SIM_CIB_FENCE_DEVICES_H

enum {
	CAN_ON = 1 << 0,
	CAN_OFF = 1 << 1,
	CAN_REBOOT = 1 << 2,
	CAN_STATUS = 1 << 3,
	CAN_LIST = 1 << 4,
	UNFENCES = 1 << 5,  /* a returning node must be unfenced */
	ON_TARGET = 1 << 6, /* unfencing runs on that node itself */
	CUTS_NOTHING = 1 << 7,
	CAN_DIAG = 1 << 8, /* sends an NMI, which makes the kernel dump and reboot */
};

struct fence_device {
	const char *type;
	const char *power; /* POWER in agent_protocol.h; with CUTS_NOTHING: ping, kdump, hand or nothing */
	unsigned can;
};

/* Accepts "fence_ipmilan", "external/ipmi" or "ipmi". An unknown agent is treated as a power switch. */
struct fence_device fence_device_lookup(const char *type);

#endif
