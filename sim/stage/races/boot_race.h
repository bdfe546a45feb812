/*
 * A boot program may start before its node joins the others, or after that. In the second order a client gets no callback for
 * the join, and never sees its node without quorum.
 *
 * Every run with boot programs meets this race, so it cannot be a doubt that makes their expectations undecided. Instead, the
 * programs of a run that has passed run once more, in the other order.
 */
#ifndef SIM_STAGE_RACES_BOOT_RACE_H
#define SIM_STAGE_RACES_BOOT_RACE_H

#include "sim/stage/run.h"

/* The order that the run has left unchecked. BOOT_ORDER_CHOSEN: there is none, or its programs cannot run again. */
enum boot_order boot_race_other_order(const struct run_result *result);
/* Runs that order. If it fails, `warning` gets the warning `undecided`, and the result is true. */
bool boot_race_fails(const struct run_options *options, const struct run_result *result, struct verdict *warning);
/* The order in which the test of a session must run again. BOOT_ORDER_CHOSEN: there is none. */
enum boot_order boot_race_order_for_test(const struct scenario *scenario, struct boot_race race,
					 const struct inputs *inputs);

#endif
