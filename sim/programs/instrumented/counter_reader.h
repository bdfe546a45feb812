/* Reads the counters of all processes of a run, living or dead, from their files (counter_files.h). */
#ifndef SIM_PROGRAMS_INSTRUMENTED_COUNTER_READER_H
#define SIM_PROGRAMS_INSTRUMENTED_COUNTER_READER_H

#include "sim/counters/code_counters.h"
#include "sim/stage/code_edges.h"

struct counter_reader;

/* Makes the programs that start from now on keep their counters in files. NULL: errno. */
struct counter_reader *counter_reader_open(void);
void counter_reader_close(struct counter_reader *reader);
/* Call it while no program runs: at the start of each step, and at the end. */
void counter_reader_sample(struct counter_reader *reader, uint32_t steps_begun);
/* As of the last sample. NULL: `index` is past the last module. */
const struct module_counters *counter_reader_module(struct counter_reader *reader, uint32_t index);
const struct code_edges *counter_reader_edges(const struct counter_reader *reader);

#endif
