/*
 * Who asks for memory does so deep in a run; who knows what to do without it stands at
 * its begin. A little is held back for telling what was found.
 */
#include "sim/base/memory.h"

#include <errno.h>
#include <setjmp.h>
#include <stdatomic.h>
#include <stdio.h>
#include <unistd.h>

#include "sim/base/ensure.h"

#define HELD_BACK (4u << 20)

struct way_out {
	jmp_buf jump;
	struct way_out *outer;
	pid_t process; /* a child has a copy of the stack, and must not continue its parent's work on it */
};

static _Thread_local struct way_out *way_out; /* innermost */
static _Atomic(void *) held_back;

static pid_t first_process;

__attribute__((constructor)) static void note_process(void)
{
	first_process = getpid();
}

/* A child must not flush its copies of the parent's buffers, nor run its exit handlers. */
static _Noreturn void end_process(int status)
{
	if (getpid() == first_process)
		exit(status);
	_exit(status);
}

static void hold_back(void)
{
	void *memory = NULL, *none = NULL;

	if (!atomic_load(&held_back))
		memory = malloc(HELD_BACK);
	if (memory && !atomic_compare_exchange_strong(&held_back, &none, memory))
		free(memory);
}

__attribute__((destructor)) static void let_go(void)
{
	free(atomic_exchange(&held_back, NULL));
}

bool memory_lasts(void (*part)(void *ctx), void *ctx)
{
	struct way_out here = {.outer = way_out, .process = getpid()};

	hold_back();
	if (setjmp(here.jump)) {
		way_out = here.outer;
		errno = 0;
		return false;
	}
	way_out = &here;
	part(ctx);
	way_out = here.outer;
	return true;
}

void memory_out(void)
{
	let_go();
	if (way_out && way_out->process == getpid())
		longjmp(way_out->jump, 1);
	fputs("votesim: out of memory\n", stderr);
	end_process(2);
}

void ensure_not_got(const char *file, int line, const char *what)
{
	if (errno == ENOMEM)
		memory_out();
	if (errno == EMFILE || errno == ENFILE) {
		fputs("votesim: too many open files: raise the limit, for example with ulimit -n 65536\n", stderr);
		end_process(2);
	}
	ensure_failed(file, line, what);
}

void ensure_failed(const char *file, int line, const char *what)
{
	fprintf(stderr, "votesim: internal error at %s:%d: %s\n", file, line, what);
	end_process(EXIT_INTERNAL);
}
