/*
 * Which cells a run fills, seen from its observations alone.
 *
 * A tracker meets an event with the flags of its last trackstart that was answered OK,
 * and takes it with the dispatch that it is in, or makes next.
 */
#ifndef SIM_REPORT_COVERAGE_CELLS_WATCH_H
#define SIM_REPORT_COVERAGE_CELLS_WATCH_H

#include "sim/stage/watcher.h"

/* Leaves how often each cell of the tables was filled, of rules and history none: uint32_t by cell.
 * The counts of next_behaviours[] follow the last cell. */
extern const struct watcher coverage_watcher;

#endif
