/*
 * Statically linked programs ignore LD_PRELOAD. To run one, we exec a small dynamic program instead
 * (static_loader.c); this library's constructor then maps the static program into that process and jumps to its entry
 * point.
 */
#ifndef SIM_MACHINE_SYSCALLS_COMMON_STATIC_PROGRAM_H
#define SIM_MACHINE_SYSCALLS_COMMON_STATIC_PROGRAM_H

#include <linux/limits.h>

#include "sim/machine/syscalls/kernel.h"

enum program_kind {
	PROGRAM_DYNAMIC, /* or anything else that is left to the kernel */
	PROGRAM_STATIC,  /* or a script with a static interpreter */
	PROGRAM_FOREIGN, /* 32-bit, or for another architecture */
	PROGRAM_MUSL,    /* its dynamic linker gives constructors neither arguments nor the environment */
};

#define MUSL_OBSTACLE \
	"is dynamically linked with musl, which a virtual node cannot run: link it with -static, or with glibc"

#define STATIC_ARGUMENTS 8 /* argv entries needed in addition to the program's */
#define STATIC_BYTES (2 * PATH_MAX + 512)

enum program_kind program_kind(long dirfd, const char *path);
/*
 * Builds the loader's argv: argv[0], the program's path, then the arguments as the kernel would pass them. `buffer`
 * holds the strings. False: the path cannot be resolved.
 */
bool static_loader_arguments(long dirfd, const char *path, char **argv, size_t count, char **loader_argv,
			     char buffer[STATIC_BYTES]);

/* The auxiliary vector on the initial stack. */
uint64_t *auxv_after(char **envp);

/* The static program loaded into this process; NULL: none. */
const char *static_program_path(void);
/* Runs in the loader. stack: the initial stack, which starts with argc. */
_Noreturn void load_static_program(long *stack, void (*on_mapped)(void));

#endif
