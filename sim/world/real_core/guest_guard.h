/* Runs untrusted code on a stack of its own, and survives its crashes and endless loops. */
#ifndef SIM_WORLD_REAL_CORE_GUEST_GUARD_H
#define SIM_WORLD_REAL_CORE_GUEST_GUARD_H

#include <stdint.h>

enum guard_ending { GUARD_RETURNED, GUARD_STOPPED, GUARD_CRASHED, GUARD_STACK_OVERFLOW, GUARD_ENDLESS };

struct guard_crash {
	int signal;
	uintptr_t instruction, address;
};

/* Claims the signals of faults and ticks. Those that no guarded call causes are passed on. */
/* handle_fault: true if a SIGSEGV at this address is no crash, and the call continues. */
void guard_install(bool (*handle_fault)(uintptr_t address));
/* Calls do not nest. The function must take no lock, because it may be abandoned at any instruction. */
enum guard_ending guard_call(void (*function)(void *), void *argument, struct guard_crash *crash);
/* Ends the call that is in progress, with GUARD_STOPPED or GUARD_ENDLESS. */
_Noreturn void guard_stop(enum guard_ending ending);

#endif
