/*
 * One thread of all programs goes on at a time: whose turn it is, and when the story's time may move. Every system call
 * of the programs comes to a library of ours (sim/machine/syscalls), so nothing they do is missed.
 */
#ifndef SIM_MACHINE_TURNS_H
#define SIM_MACHINE_TURNS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

struct turns;

enum turns_way {                        /* of catching system calls */
		 TURNS_BY_DISPATCH = 1, /* user dispatch: Linux 5.11 on x86-64 */
		 TURNS_BY_FILTER,       /* seccomp */
};
/* 0: this machine allows neither, and why says that. */
enum turns_way turns_way(const char **why);
/* folder: of the run's own, where programs find the library. prefix: see nodes_socket_prefix(). choose: 0 .. n - 1: who of those that can go on does, in
 * turn; n > 1. NULL: why. */
struct turns *turns_open(const char *folder, const char *prefix, uint64_t seed,
			 uint32_t (*choose)(void *ctx, uint32_t n), void *ctx, char *why, size_t why_size);
void turns_close(struct turns *turns);

/* Called when somebody has sent or wants something that votesim has to bring, before anybody else goes on. */
void turns_serve(struct turns *turns, void (*serve)(void *ctx), void *ctx);
struct shared *turns_shared(const struct turns *turns);

/* A program was started: returns when it waits for its first turn, or has ended. */
void turns_expect(struct turns *turns, pid_t pid);
/* votesim reads what is written there. */
void turns_reads(struct turns *turns, int pipe);
/* votesim has done something that programs on the node may notice: those that wait look again. */
void turns_stir(struct turns *turns, uint32_t node);
/* The same, when a datagram has come for that port. */
void turns_stir_port(struct turns *turns, uint32_t node, uint16_t port);
/* The same, when votesim has only said something to a client of corosync. 0: to any. */
void turns_stir_client(struct turns *turns, uint32_t node, pid_t process);
void turns_signal(struct turns *turns, pid_t pid, int number);
/* Until it goes on, it has no turn, as after SIGSTOP. */
void turns_pause(struct turns *turns, pid_t pid, bool is_paused);
void turns_signal_all(struct turns *turns, int number);
/* Everything on the node is dead. */
void turns_forget(struct turns *turns, uint32_t node);

uint64_t turns_now_ns(const struct turns *turns);
void turns_set(struct turns *turns, uint64_t now_ns);
/* Returns when all wait. False: but for somebody who has computed for ten seconds without any call, and does so still. */
bool turns_rest(struct turns *turns);
/* Who has begun to do so since that was asked last; 0: nobody. */
pid_t turns_spinner(struct turns *turns);
/* The earliest moment that somebody waits for; UINT64_MAX: there is none. */
uint64_t turns_next_ns(const struct turns *turns);
/* Lets the first of those go on whose moment has come. False: there is none. */
bool turns_wake(struct turns *turns);
/* What somebody waits for, in words. False: nobody is there. */
bool turns_tell_waiting(const struct turns *turns, char *text, size_t size);

/* From now on this process waits for no program any more. Async-signal-safe. */
void turns_interrupt(void);
bool turns_are_interrupted(void);

#endif
