/*
 * gcov allows for a function that stops in a call, so gcc's counters need a correction only after a crash or a spin.
 * That is made here, while the counters of the process are still apart from all others.
 *
 * llvm-cov allows for no stop at all, and no value of its counters can express one. So the places of all stops travel
 * with the sum, and sim/report/code/unreached_regions.c corrects the lines.
 */
#include "sim/programs/instrumented/stopped_process.h"

#include <sys/param.h>

#include "sim/base/ensure.h"
#include "sim/counters/build_files.h"
#include "sim/counters/stopped_flow.h"
#include "sim/programs/instrumented/debug_info.h"

/* A thread that is killed while it computes has done so for seconds, so its function has a counter above this. */
#define SPINNING_COUNT_MIN 10000u

/* ---- gcc ---- */

struct unfinished_function {
	const struct counter_range *range;
	const struct stopped_frame *frame; /* NULL: it may be anywhere */
	uint32_t count;                    /* of the threads that have stopped in it */
};

struct unfinished_functions {
	struct unfinished_function *list;
	uint32_t count;
};

static void add_unfinished(struct unfinished_functions *functions, const struct counter_range *range,
			   const struct stopped_frame *frame)
{
	for (struct unfinished_function *each = functions->list; each && each < functions->list + functions->count;
	     each++) {
		if (each->range == range) {
			each->count += each->frame != frame;
			return;
		}
	}
	functions->list = doubled(functions->list, functions->count, sizeof *functions->list);
	functions->list[functions->count++] = (struct unfinished_function){range, frame, 1};
}

static void add_functions_above(struct unfinished_functions *functions, const struct stopped_process *process,
				uint64_t least_count)
{
	for (uint32_t i = process->layout->llvm_counter_count; i < process->layout->counter_count; i++)
		if (process->counters[i] >= least_count)
			add_unfinished(functions, counter_layout_range_of(process->layout, i), NULL);
}

static void add_functions_of_frame(struct unfinished_functions *functions, const struct stopped_process *process,
				   const struct stopped_frame *frame)
{
	const struct counter_layout *layout = process->layout;

	if (!frame->function)
		add_functions_above(functions, process, 1);
	for (uint32_t i = 0; i < frame->function_size; i++) {
		const uint32_t counter = counter_layout_reference(layout, (uint64_t)frame->function + i);

		if (counter != UINT32_MAX && counter >= layout->llvm_counter_count)
			add_unfinished(functions, counter_layout_range_of(layout, counter), frame);
	}
}

/* If nothing better is possible, the function does not count for this process. */
static void settle_function(const struct stopped_process *process, const char *module,
			    const struct unfinished_function *function)
{
	const struct counter_range *range = function->range;
	const struct stopped_frame *frame = function->frame;
	const struct gcov_object *object = &process->layout->objects[range->object];
	char why[8], *notes = build_file_notes(module, object, why, sizeof why);
	char *source = frame ? debug_source_line(module, frame->address) : NULL,
	     *colon = source ? strrchr(source, ':') : NULL;
	const struct flow_stop stop = {colon ? flow_file_id(source, (size_t)(colon - source)) : 0,
				       colon ? (uint32_t)strtoul(colon + 1, NULL, 10) : 0,
				       .is_abort = frame && frame->kind == STOP_ABORTED,
				       .is_in_call = frame && frame->kind == STOP_IN_CALL};
	uint64_t *counters = process->counters + range->first;
	struct flow_graph graph = {0};

	if (function->count > 1 || !notes || !flow_graph_read(&graph, notes, object->gcc_major, range->function) ||
	    graph.counter_count != range->count || !stopped_flow_settle(&graph, &stop, counters))
		memset(counters, 0, range->count * sizeof *counters);
	flow_graph_free(&graph);
	free(source);
	free(notes);
}

static void settle_gcc_counters(const struct stopped_process *process, const char *module)
{
	struct unfinished_functions functions = {0};

	for (const struct stopped_thread *thread = process->threads;
	     thread < process->threads + process->thread_count; thread++) {
		const uint32_t count = MIN(thread->frame_count, STOPPED_FRAMES_MAX);

		if (thread->is_running)
			add_functions_above(&functions, process, SPINNING_COUNT_MIN);
		for (uint32_t i = 0; i < count; i++) {
			const struct stopped_frame *frame = &thread->frames[i];

			/* An optimizer may have found that the crashed function has no effects, and so must return. */
			if (frame->kind != STOP_IN_CALL ||
			    (i && frame[-1].kind == STOP_INTERRUPTED && frame->function != frame[-1].function))
				add_functions_of_frame(&functions, process, frame);
		}
	}
	for (uint32_t i = 0; i < functions.count; i++)
		settle_function(process, module, &functions.list[i]);
	free(functions.list);
}

/* ---- clang ---- */

static bool are_all_stops_known(const struct stopped_process *process)
{
	for (uint32_t i = 0; i < process->thread_count; i++)
		if (process->threads[i].is_running || process->threads[i].frame_count > STOPPED_FRAMES_MAX)
			return false;
	return !process->is_incomplete;
}

static void add_llvm_stops(const struct stopped_process *process, struct module_counters **sum)
{
	if (!are_all_stops_known(process)) {
		memset(process->counters, 0, process->layout->llvm_counter_count * sizeof *process->counters);
		return;
	}
	for (const struct stopped_thread *thread = process->threads;
	     thread < process->threads + process->thread_count; thread++)
		for (uint32_t i = 0; i < MIN(thread->frame_count, STOPPED_FRAMES_MAX); i++)
			module_counters_add_stop(sum, (struct code_stop){thread->frames[i].address,
									 thread->frames[i].function,
									 thread->frames[i].function_size, 1});
}

void stopped_process_add(const struct stopped_process *process, struct module_counters **sum)
{
	if (process->layout->object_count)
		settle_gcc_counters(process, (*sum)->path);
	if (process->layout->llvm_counter_count)
		add_llvm_stops(process, sum);
	for (uint64_t i = 0; i < (*sum)->count; i++)
		(*sum)->values[i] += process->counters[i];
}
