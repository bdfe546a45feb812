/*
 * Programs without a dynamic linker. What is loaded before other programs cannot be loaded before these; so a small
 * program of ours is started instead, in which they are loaded.
 */
#ifndef SIM_MACHINE_SYSCALLS_STATIC_PROGRAM_H
#define SIM_MACHINE_SYSCALLS_STATIC_PROGRAM_H

#include <linux/limits.h>

#include "sim/machine/syscalls/kernel.h"

enum program_kind {
	PROGRAM_DYNAMIC, /* or a script, or nothing at all: as the kernel takes it */
	PROGRAM_STATIC,  /* or a script for one */
	PROGRAM_FOREIGN, /* of 32 bits, or for another processor */
};

#define STATIC_ARGUMENTS 8 /* besides the program's own */
#define STATIC_BYTES (2 * PATH_MAX + 512)

enum program_kind program_kind(long folder, const char *path);
/* For the host: itself, the program's path, then its arguments as the kernel would give them. room has what they
 * point to. False: no path of it is known. */
bool static_loader_arguments(long folder, const char *path, char **arguments, size_t count, char **given,
			     char room[STATIC_BYTES]);

/* The static program that this process stands for; NULL: none. */
const char *static_program(void);
/* In the host: the program takes its place. stack: as the kernel gave it. */
_Noreturn void load_static_program(long *stack);

#endif
