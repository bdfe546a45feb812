/*
 * Internal, for reports/ci/action/steps.sh: `votesim test` with the inputs of the CI action. It needs no project file.
 *
 *   votesim --job [has-inputs] [only-probe] [strict] [real-core] [ARGUMENT OF RUN...] [--probe ARGUMENT OF PROBE...]
 */
#ifndef SIM_COMMAND_PROJECT_PROJECT_COMMAND_H
#define SIM_COMMAND_PROJECT_PROJECT_COMMAND_H

int command_job(int argc, char **argv);

#endif
