/* The shared state of ipc_tap.c, which reports how programs use the IPC of a real corosync. */
#ifndef SIM_MACHINE_SYSCALLS_IPC_TAP_H
#define SIM_MACHINE_SYSCALLS_IPC_TAP_H

#include "sim/machine/preload/program_reports.h"
#include "sim/world/real/tapped_call.h"

#define IPC_TAP_REPORTS 256u

struct tapped_connection {
	uint32_t serial; /* unique in the run; 0: none */
	uint32_t program, service;
};

struct ipc_report {
	struct tapped_connection connection;
	uint32_t node, action, size;
	unsigned char bytes[TAPPED_BYTES_MAX];
};

struct tapped_thread {
	struct tapped_connection opening; /* until the daemon has accepted it */
	_Atomic uint32_t held_serial;     /* a futex: the thread waits until votesim clears it */
};

struct shared_ipc_tap {
	uint32_t is_used, serials;
	_Atomic uint32_t count;            /* a futex: threads wait while the list is full */
	uint8_t is_tapped[SHARED_CLIENTS]; /* by program */
	struct ipc_report reports[IPC_TAP_REPORTS];
};

#endif
