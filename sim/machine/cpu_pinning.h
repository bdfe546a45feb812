/*
 * Only one thread runs at a time, so one CPU is enough, and waking a thread on the same CPU is several times faster than
 * on another, which may be asleep. votesim pins itself to a CPU, and each thread follows when it gets its turn.
 */
#ifndef SIM_MACHINE_CPU_PINNING_H
#define SIM_MACHINE_CPU_PINNING_H

#include <sched.h>
#include <stdint.h>

struct cpu_pinning {
	cpu_set_t allowed;
	uint64_t checked_at_ns;
	bool is_unpinned;             /* for one turn */
	_Atomic uint32_t *shared_cpu; /* read by the programs: 1 + the CPU, or 0 for any; NULL: pinning is off */
};

void pinning_start(struct cpu_pinning *pinning, _Atomic uint32_t *shared_cpu);
/* Call these around each turn. If other work shares the CPU, they now and then let the kernel move votesim to an idle one. */
void pinning_before_turn(struct cpu_pinning *pinning);
void pinning_after_turn(struct cpu_pinning *pinning);
/* Call when several threads run in parallel from now on, or at the end of the run. */
void pinning_stop(struct cpu_pinning *pinning);

#endif
