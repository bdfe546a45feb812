/* Walks the calling thread's own stack, by the call frame information (.eh_frame) that every x86-64 module has. */
#ifndef SIM_MACHINE_SYSCALLS_CALL_FRAMES_H
#define SIM_MACHINE_SYSCALLS_CALL_FRAMES_H

#include <stdint.h>

struct call_frame {
	uint64_t address;                 /* within the instruction that has not finished */
	uint64_t function, function_size; /* 0: the code has no call frame information, so the walk ends here */
	bool is_interrupted;              /* by a signal, and not in a system call */
};

/* Returns whether the walk goes on. */
typedef bool call_frame_visitor(void *ctx, const struct call_frame *frame);

/* Announces an executable mapping of the module whose ELF header is mapped at `header`. */
void call_frames_add_code(uint64_t start, uint64_t end, uint64_t header);
/* A static program has no table of its functions, so its section .eh_frame must be searched. */
void call_frames_set_unsorted(uint64_t start, uint64_t size);
/* Forgets the mappings that begin in this range. */
void call_frames_forget_code(uint64_t start, uint64_t size);
/* Visits the frames in libraries and in announced code, the innermost first. */
void call_frames_walk(call_frame_visitor *visit, void *ctx);

#endif
