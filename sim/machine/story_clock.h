/*
 * The story's time as programs have it, and whether all of them wait: then nothing happens before votesim gives them
 * something, or moves the clock.
 */
#ifndef SIM_MACHINE_STORY_CLOCK_H
#define SIM_MACHINE_STORY_CLOCK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

struct clock;
struct turns;

/*
 * folder: of the run's own, where programs find their library. choose: see turns_open(). speed: of the clock, in thousandths of the real one's;
 * 0: it stands until it is set, and programs go on one thread at a time. NULL: why.
 */
struct clock *clock_open(const char *folder, uint64_t seed, uint32_t speed, uint32_t (*choose)(void *ctx, uint32_t n),
			 void *ctx, char *why, size_t why_size);
void clock_close(struct clock *clock);
/* A child of this process that is none of the programs; their orphans may be its children. */
void clock_leave_out(struct clock *clock, pid_t pid);
void clock_take_back(struct clock *clock, pid_t pid);
/* A program was started; 0: it has ended. */
void clock_expect(struct clock *clock, pid_t pid);
/* Are programs' system calls caught (turns.h)? Else functions of their C libraries are replaced. */
struct turns *clock_turns(const struct clock *clock);
bool clock_has_turns(const struct clock *clock);
/* votesim has done something that programs on the node may notice. */
void clock_stir(struct clock *clock, uint32_t node);
/* The same, when votesim has only said something to a client of corosync. 0: to any. */
void clock_stir_client(struct clock *clock, uint32_t node, pid_t process);
/* votesim reads what programs write there. */
void clock_reads(struct clock *clock, int pipe);
/* Everything on the node is dead. */
void clock_forget(struct clock *clock, uint32_t node);
void clock_signal(struct clock *clock, pid_t pid, int number);
void clock_pause(struct clock *clock, pid_t pid, bool is_paused);

uint64_t clock_now_ns(const struct clock *clock);
/* Forward only. */
void clock_set(struct clock *clock, uint64_t now_ns);

/* Returns when all wait, and lets those go on before that whose turn it is. False: somebody has computed for so long. */
bool clock_rest(struct clock *clock, uint64_t patience_ns);
/* Do all wait now? */
bool clock_rests(struct clock *clock);
/* For a clock that moves: returns when somebody begins or ends a wait, and at until_ns at the latest. */
void clock_wait(struct clock *clock, uint64_t until_ns);

/* While all wait: time passes so many thousandths as fast as the real one, for a moment. True: until_ns has come. */
bool clock_pace(struct clock *clock, uint64_t until_ns, uint32_t speed);

/* The earliest moment that somebody waits for; UINT64_MAX: there is none. */
uint64_t clock_next_ns(const struct clock *clock);
/* Wakes the first of those whose moment has come. False: there is none. */
bool clock_wake(struct clock *clock);

/* All wait, and for no moment: for what? False: nobody is there. */
bool clock_tell_waiting(struct clock *clock, char *text, size_t size);
/* SIGTERM and the like, to every process of every program. */
void clock_signal_all(struct clock *clock, int number);

struct power_state *clock_power(const struct clock *clock);

#endif
