/* What a real daemon is doing when it does not sleep: the context of an OBSERVE_SPIN. */
#ifndef SIM_WORLD_REAL_DAEMON_SPIN_H
#define SIM_WORLD_REAL_DAEMON_SPIN_H

enum spin_context {
	SPINS_IDLE,
	SPINS_ON_INPUT,     /* that it does not read */
	SPINS_AT_EXIT,      /* it has unloaded votequorum */
	SPINS_UNTIL_KILLED, /* and is killed for that now */
};

#endif
