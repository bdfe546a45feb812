/*
 * The story's time as programs have it, and whether all of them wait: then nothing happens before votesim gives them
 * something, or moves the clock.
 */
#ifndef SIM_MACHINE_ENGINE_H
#define SIM_MACHINE_ENGINE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

struct engine;
struct turns;

/*
 * folder: of the run's own, where programs find their library. choose: see turns_open(). speed: of the clock, in thousandths of the real one's;
 * 0: it stands until it is set, and programs go on one thread at a time. NULL: why.
 */
struct engine *clock_open(const char *folder, uint64_t seed, uint32_t speed,
			  uint32_t (*choose)(void *ctx, uint32_t n), void *ctx, char *why, size_t why_size);
void clock_close(struct engine *clock);
/* A child of this process that is none of the programs; their orphans may be its children. */
void clock_leave_out(struct engine *clock, pid_t pid);
void clock_take_back(struct engine *clock, pid_t pid);
/* A program was started; 0: it has ended. */
void engine_add_process(struct engine *clock, pid_t pid);
/* Are programs' system calls caught (turns.h)? Else functions of their C libraries are replaced. */
struct turns *clock_turns(const struct engine *clock);
bool clock_has_turns(const struct engine *clock);
/* votesim has done something that programs on the node may notice. */
void engine_wake_node(struct engine *clock, uint32_t node);
/* The same, when votesim has only said something to a client of corosync. 0: to any. */
void clock_stir_client(struct engine *clock, uint32_t node, pid_t process);
/* votesim reads what programs write there. */
void engine_add_output_pipe(struct engine *clock, int pipe);
/* Everything on the node is dead. */
void clock_forget(struct engine *clock, uint32_t node);
void engine_signal(struct engine *clock, pid_t pid, int number);
void engine_pause(struct engine *clock, pid_t pid, bool is_paused);

uint64_t engine_now_ns(const struct engine *clock);
/* Forward only. */
void clock_set(struct engine *clock, uint64_t now_ns);

/* Returns when all wait, and lets those go on before that whose turn it is. False: somebody has computed for so long. */
bool clock_rest(struct engine *clock, uint64_t patience_ns);
/* Do all wait now? */
bool clock_rests(struct engine *clock);
/* For a clock that moves: returns when somebody begins or ends a wait, and at until_ns at the latest. */
void clock_wait(struct engine *clock, uint64_t until_ns);

/* While all wait: time passes so many thousandths as fast as the real one, for a moment. True: until_ns has come. */
bool clock_pace(struct engine *clock, uint64_t until_ns, uint32_t speed);

/* The earliest moment that somebody waits for; UINT64_MAX: there is none. */
uint64_t clock_next_ns(const struct engine *clock);
/* Wakes the first of those whose moment has come. False: there is none. */
bool clock_wake(struct engine *clock);

/* All wait, and for no moment: for what? False: nobody is there. */
bool clock_tell_waiting(struct engine *clock, char *text, size_t size);
/* SIGTERM and the like, to every process of every program. */
void clock_signal_all(struct engine *clock, int number);

struct power_state *clock_power(const struct engine *clock);

#endif
