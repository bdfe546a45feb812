/* The steps that the scenarios of a single instance share. scenario_template.h has their syntax. */
#ifndef SIM_PROBE_INSTANCE_STEPS_H
#define SIM_PROBE_INSTANCE_STEPS_H

/* The cluster is complete first, because a program may exit if it finds no quorum. */
#define RUN "run: $app$role; wait: $startup; "
#define STARTUP "start: all; " RUN
#define SETTLED "start: all; run: $app; wait: $grace; " /* as in the first survey */
#define STARTUP_ALONE "start: $own; run: $app; wait: $startup; "
#define FINAL_CHANGE "stop: $peer; wait: 5s; start: $peer; wait: $grace"
#define ALONE STARTUP "crash: $voters; wait: 5s; "
/*
 * `stop` takes effect at once, whereas a crash is noticed only after the token timeout. Two rings form, so that a program
 * which pairs the events of two connections is left with one that it does not read.
 */
#define LOSE "stop: $peer; stop: $rest"

#endif
