/*
 * Which cells a run fills, seen from its observations alone.
 *
 * A tracker meets an event with the flags of its last trackstart that was answered OK,
 * and takes it with the dispatch that it is in, or makes next.
 */
#ifndef SIM_REPORT_COVERAGE_CELLS_WATCH_H
#define SIM_REPORT_COVERAGE_CELLS_WATCH_H

#include "sim/report/coverage/program_observer.h"
#include "sim/stage/watcher.h"

/* Leaves how often each cell of the tables was filled, of rules and history none: uint32_t by cell.
 * The counts of next_behaviours[] follow the last cell. */
extern const struct watcher coverage_watcher;
/* Behind those, an element for each of the scenario's programs. */
struct program_cells *coverage_program_cells(const uint32_t *cells);

#endif
