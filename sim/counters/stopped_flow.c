/*
 * gcc counts only the arcs outside a spanning tree of the flow graph. gcov derives the others, because as much flow
 * must leave each block as enters it. A block that ends with a call has a fake arc to the exit, which takes the flow
 * if the call never returns. Any other stop breaks the rule, and gcov then sends the missing unit along the tree:
 *
 *     1  *lease = 0;          crashes
 *     2  if (count < 100)     in the same block, so it seems to run
 *     3          losses++;    its arc has a counter, which stays 0
 *     4  serving = 0;         its arc is derived, so it seems to run
 *
 * The correction has three steps:
 *
 * 1. For each block in which the thread may be, derive the arcs with one unit that ends there. A negative arc shows
 *    that it was not that block.
 * 2. Take that unit back to the last call that it has passed, where gcov lets it end.
 * 3. Keep the least count of each arc over these blocks, and lower it further until the rule holds again.
 *
 * So the function loses the lines between its last call and the crash, once.
 */
#include "sim/counters/stopped_flow.h"

#include <sys/param.h>

#include "sim/base/ensure.h"

#define NO_BLOCK UINT32_MAX

struct flow_block {
	uint32_t first_arc, arc_count; /* in flow_solver.incident */
	uint32_t reached_by;           /* the arc, in the latest search */
	bool is_reached, has_call, has_successor;
	bool has_stop_line, ends_with_stop_line;
	int64_t surplus; /* more flow enters than leaves */
};

struct flow_solver {
	const struct flow_graph *graph;
	const uint64_t *counters;
	struct flow_block *blocks;
	uint32_t *incident; /* the arcs that begin or end in each block */
	uint32_t *queue;
	int64_t *flow; /* by arc */
};

static void index_arcs(struct flow_solver *solver)
{
	const struct flow_graph *graph = solver->graph;
	struct flow_block *blocks = solver->blocks;

	for (const struct flow_arc *arc = graph->arcs; arc < graph->arcs + graph->arc_count; arc++) {
		blocks[arc->from].arc_count++;
		blocks[arc->to].arc_count++;
		blocks[arc->from].has_call |= arc->is_fake;
		blocks[arc->from].has_successor |= !arc->is_fake;
	}
	for (uint32_t i = 0, first = 0; i < graph->block_count; i++) {
		blocks[i].first_arc = first;
		first += blocks[i].arc_count;
		blocks[i].arc_count = 0;
	}
	for (uint32_t i = 0; i < graph->arc_count; i++) {
		struct flow_block *from = &blocks[graph->arcs[i].from], *to = &blocks[graph->arcs[i].to];

		solver->incident[from->first_arc + from->arc_count++] = i;
		solver->incident[to->first_arc + to->arc_count++] = i;
	}
}

/* Without a line that the function has, each block is possible. Returns whether it has one. */
static bool mark_stop_lines(struct flow_solver *solver, const struct flow_stop *stop)
{
	const struct flow_graph *graph = solver->graph;
	bool has_line = false;

	for (const struct flow_line *line = graph->lines; line && line < graph->lines + graph->line_count; line++) {
		if (line->file != stop->file || line->number != stop->line)
			continue;
		has_line = solver->blocks[line->block].has_stop_line = true;
		solver->blocks[line->block].ends_with_stop_line |= line->is_last;
	}
	for (uint32_t i = EXIT_BLOCK + 1; !has_line && i < graph->block_count; i++)
		solver->blocks[i].has_stop_line = true;
	return has_line;
}

static uint32_t other_end(const struct flow_arc *arc, uint32_t block)
{
	return arc->from == block ? arc->to : arc->from;
}

static void add_flow(struct flow_solver *solver, uint32_t arc, int64_t units)
{
	solver->flow[arc] += units;
	solver->blocks[solver->graph->arcs[arc].from].surplus -= units;
	solver->blocks[solver->graph->arcs[arc].to].surplus += units;
}

static void clear_flow(struct flow_solver *solver)
{
	memset(solver->flow, 0, solver->graph->arc_count * sizeof *solver->flow);
	for (uint32_t i = 0; i < solver->graph->block_count; i++)
		solver->blocks[i].surplus = 0;
}

static uint32_t begin_search(struct flow_solver *solver, uint32_t first, uint32_t last)
{
	for (uint32_t i = 0; i < solver->graph->block_count; i++)
		solver->blocks[i].is_reached = i >= first && i <= last;
	for (uint32_t i = first; i <= last; i++)
		solver->queue[i - first] = i;
	return last - first + 1;
}

static void reach(struct flow_solver *solver, uint32_t block, uint32_t arc, uint32_t *queued)
{
	if (solver->blocks[block].is_reached)
		return;
	solver->blocks[block].is_reached = true;
	solver->blocks[block].reached_by = arc;
	solver->queue[(*queued)++] = block;
}

/* Derives all arcs, with one unit that ends in the block. False: one is negative. After fork(), a fake one may be. */
static bool derive_flow(struct flow_solver *solver, uint32_t stop)
{
	const struct flow_graph *graph = solver->graph;
	uint32_t queued = begin_search(solver, ENTRY_BLOCK, EXIT_BLOCK);
	bool is_possible = true;

	clear_flow(solver);
	for (uint32_t i = 0, counter = 0; i < graph->arc_count; i++)
		if (!graph->arcs[i].is_derived)
			add_flow(solver, i, (int64_t)(solver->counters[counter++] & INT64_MAX >> 16));
	for (uint32_t next = 0; next < queued; next++) {
		const struct flow_block *block = &solver->blocks[solver->queue[next]];

		for (const uint32_t *arc = solver->incident + block->first_arc;
		     arc < solver->incident + block->first_arc + block->arc_count; arc++)
			if (graph->arcs[*arc].is_derived)
				reach(solver, other_end(&graph->arcs[*arc], solver->queue[next]), *arc, &queued);
	}
	while (queued-- > EXIT_BLOCK + 1) { /* from the leaves of the tree to its root */
		const uint32_t block = solver->queue[queued], arc = solver->blocks[block].reached_by;
		const int64_t excess = solver->blocks[block].surplus - (block == stop);

		add_flow(solver, arc, graph->arcs[arc].from == block ? excess : -excess);
		is_possible &= solver->flow[arc] >= 0 || graph->arcs[arc].is_fake;
	}
	return is_possible;
}

static bool can_be_unbalanced(const struct flow_solver *solver, uint32_t block)
{
	return block <= EXIT_BLOCK || solver->blocks[block].has_call;
}

/*
 * Removes one unit from the shortest path that ends in the block, or that begins there, and whose other end can do
 * without it. False: no such path has any flow.
 */
static bool remove_unit(struct flow_solver *solver, uint32_t start, bool is_incoming)
{
	const struct flow_graph *graph = solver->graph;
	uint32_t queued = begin_search(solver, start, start);

	for (uint32_t next = 0; next < queued; next++) {
		uint32_t at = solver->queue[next];
		const struct flow_block *block = &solver->blocks[at];

		if (next &&
		    (can_be_unbalanced(solver, at) || (is_incoming ? block->surplus < 0 : block->surplus > 0))) {
			for (; at != start; at = other_end(&graph->arcs[solver->blocks[at].reached_by], at))
				add_flow(solver, solver->blocks[at].reached_by, -1);
			return true;
		}
		for (const uint32_t *arc = solver->incident + block->first_arc;
		     arc < solver->incident + block->first_arc + block->arc_count; arc++)
			if (!graph->arcs[*arc].is_fake && solver->flow[*arc] > 0 &&
			    (is_incoming ? graph->arcs[*arc].to : graph->arcs[*arc].from) == at)
				reach(solver, other_end(&graph->arcs[*arc], at), *arc, &queued);
	}
	return false;
}

static bool has_inflow(const struct flow_solver *solver, uint32_t block)
{
	for (uint32_t i = 0; i < solver->graph->arc_count; i++)
		if (solver->graph->arcs[i].to == block && solver->flow[i] > 0)
			return true;
	return false;
}

/* Is the stop in a call for which gcc has allowed? A call of abort() has no successor. */
static bool is_expected_stop(struct flow_solver *solver, const struct flow_stop *stop, bool has_line)
{
	if (stop->is_in_call && !has_line)
		return true;
	if ((!stop->is_in_call && !stop->is_abort) || !derive_flow(solver, NO_BLOCK))
		return false;
	for (uint32_t i = EXIT_BLOCK + 1; i < solver->graph->block_count; i++) {
		const struct flow_block *block = &solver->blocks[i];

		if (block->has_call && (block->ends_with_stop_line || !has_line) &&
		    (stop->is_in_call || !block->has_successor) && has_inflow(solver, i))
			return true;
	}
	return false;
}

/* Steps 1 and 2. All lines of a block that ends with a call on the line of the stop have begun, so that one counts. */
static bool derive_stopped_flow(struct flow_solver *solver, uint32_t stop)
{
	const struct flow_block *block = &solver->blocks[stop];

	if (!block->has_stop_line || !derive_flow(solver, stop))
		return false;
	return block->has_call && block->ends_with_stop_line ? has_inflow(solver, stop)
							     : remove_unit(solver, stop, true);
}

static bool find_least_flow(struct flow_solver *solver)
{
	const struct flow_graph *graph = solver->graph;
	int64_t *least = allocate(graph->arc_count, sizeof *least);
	bool has_stop = false;

	for (uint32_t stop = EXIT_BLOCK + 1; stop < graph->block_count; stop++) {
		if (!derive_stopped_flow(solver, stop))
			continue;
		for (uint32_t i = 0; i < graph->arc_count; i++)
			least[i] = has_stop ? MIN(least[i], solver->flow[i]) : solver->flow[i];
		has_stop = true;
	}
	clear_flow(solver);
	for (uint32_t i = 0; i < graph->arc_count; i++)
		if (!graph->arcs[i].is_fake)
			add_flow(solver, i, least[i]);
	free(least);
	return has_stop;
}

static bool balance_flow(struct flow_solver *solver)
{
	for (uint32_t i = 0; i < solver->graph->block_count; i++)
		while (!can_be_unbalanced(solver, i) && solver->blocks[i].surplus)
			if (!remove_unit(solver, i, solver->blocks[i].surplus > 0))
				return false;
	return true;
}

bool stopped_flow_settle(const struct flow_graph *graph, const struct flow_stop *stop, uint64_t *counters)
{
	struct flow_solver solver = {graph,
				     counters,
				     allocate(graph->block_count, sizeof *solver.blocks),
				     allocate(graph->arc_count, 2 * sizeof *solver.incident),
				     allocate(graph->block_count, sizeof *solver.queue),
				     allocate(graph->arc_count, sizeof *solver.flow)};
	bool is_settled;

	index_arcs(&solver);
	is_settled = is_expected_stop(&solver, stop, mark_stop_lines(&solver, stop));
	if (!is_settled && find_least_flow(&solver) && balance_flow(&solver)) {
		for (uint32_t i = 0; i < graph->arc_count; i++)
			if (!graph->arcs[i].is_derived)
				*counters++ = (uint64_t)solver.flow[i];
		is_settled = true;
	}
	free(solver.flow);
	free(solver.queue);
	free(solver.incident);
	free(solver.blocks);
	return is_settled;
}
