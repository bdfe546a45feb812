/* The control flow graph of one function, from the notes (.gcno) that gcc has written for gcov. */
#ifndef SIM_COUNTERS_FLOW_GRAPH_H
#define SIM_COUNTERS_FLOW_GRAPH_H

#include <stddef.h>
#include <stdint.h>

enum { ENTRY_BLOCK, EXIT_BLOCK };

struct flow_arc {
	uint32_t from, to;
	bool is_derived; /* it has no counter: these arcs form a spanning tree */
	bool is_fake;    /* it leads from a call that may not return to the exit */
};

struct flow_line {
	uint32_t block, file, number;
	bool is_last; /* of its block */
};

struct flow_graph {
	struct flow_arc
		*arcs; /* owned; the function's counters belong to those that are not derived, in this order */
	struct flow_line *lines; /* owned */
	uint32_t block_count, arc_count, line_count, counter_count;
};

/* False: the file is unreadable or damaged, or lacks the function. The graph must be freed in either case. */
bool flow_graph_read(struct flow_graph *graph, const char *path, uint32_t gcc_major, uint32_t function);
void flow_graph_free(struct flow_graph *graph);
/* Visits the first line of each coroutine whose body gcov leaves out. A relative `source` begins at `directory`. */
typedef void coroutine_visitor(const void *ctx, const char *directory, const char *source, uint32_t line);
void notes_list_coroutines(const char *path, uint32_t gcc_major, coroutine_visitor *visit, const void *ctx);
/* Of the last component of the path, because the notes and the debug information may spell its directory differently. */
uint32_t flow_file_id(const char *path, size_t length);

#endif
