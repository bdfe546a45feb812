/* Checks `exclusive` and `never`, and records which conditions of `sometimes` a run reaches. */
#ifndef SIM_JUDGE_PROGRAMS_RUN_PROPERTIES_H
#define SIM_JUDGE_PROGRAMS_RUN_PROPERTIES_H

#include "sim/judge/checkers.h"

size_t properties_size(const struct scenario *scenario);
void properties_init(const struct judge *judge);
/* Checks the previous instant, so it precedes lifecycle_observe(). */
void properties_advance_clock(const struct judge *judge);
void properties_observe(const struct judge *judge);
uint32_t exclusive_count(const struct scenario *scenario);
bool exclusive_was_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim);
/* Between two events, like `always`. */
void sometimes_sample(const struct judge *judge);
void properties_run_end(const struct judge *judge);
/* Does a property look at this program's output? One that starts at boot is part of the system that they are about. */
bool properties_watch_program(const struct scenario *scenario, uint32_t program);
bool properties_name_program(const struct scenario *scenario, uint32_t program);

/* Of an OBSERVE_PROGRAM_LINE. */
bool line_pattern_matches(const struct line_pattern *pattern, const struct observation *line);

/* ---- shared with needs_quorum.c and progress.c ---- */

#define ROLE_QUOTE_BYTES 104u /* two quotes must fit into a verdict */

/* "one" or "another" */
void append_texts(char text[512], struct text_list list);
/* Of a long line, the part that has the text. */
void copy_quote(char *quote, size_t size, const char *line, const char *text);
/* app@1 on node 1 at 12.345 s: "became leader" */
void append_quote(char text[512], const struct judge *judge, uint32_t number, uint64_t time_ns, const char *line);

#endif
