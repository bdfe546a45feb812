/*
 * One thread of all goes on at a time, so one processor is enough, and a thread is woken several times as fast there as
 * on another one, which may sleep. votesim stays on a processor, and each thread follows as it has its turn.
 */
#ifndef SIM_MACHINE_CPU_PINNING_H
#define SIM_MACHINE_CPU_PINNING_H

#include <sched.h>
#include <stdbool.h>
#include <stdint.h>

struct one_processor {
	cpu_set_t allowed;
	uint64_t looked_ns;
	bool is_free; /* the kernel may choose another one */
	_Atomic uint32_t *which;
};

/* which: 1 + the processor; 0: any. */
void processor_keep(struct one_processor *one, _Atomic uint32_t *which);
/* Before votesim sleeps, and after. From time to time the kernel chooses: an idle one, where there is any. */
void processor_sleep(struct one_processor *one);
void processor_wake(struct one_processor *one);
/* Several threads go on at once from now on, or the run is over. */
void processor_leave(struct one_processor *one);

#endif
