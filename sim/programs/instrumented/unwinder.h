/* Reads the call stack of another process's thread, with libdw of elfutils. */
#ifndef SIM_PROGRAMS_INSTRUMENTED_UNWINDER_H
#define SIM_PROGRAMS_INSTRUMENTED_UNWINDER_H

#include <stdint.h>
#include <sys/types.h>

struct unwound_frame {
	const char *module; /* the path of its executable or library */
	const char *symbol; /* "": not known */
	uint64_t offset;    /* of the instruction, as addr2line takes it */
};

typedef void frame_visitor(void *ctx, const struct unwound_frame *frame);

/* Visits the frames, the innermost first. False: `why` says what is missing. */
bool unwind_thread(pid_t thread, frame_visitor *visit, void *ctx, char *why, size_t why_size);

#endif
