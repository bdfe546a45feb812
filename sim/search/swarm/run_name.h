/*
 * Names of runs. "24" is the purely random run 24. "24:3.9013" is run 9013 of a search that learns: it has the
 * cluster and the first 3 events of run 24, then new events. "24:3.9013:5.12000" branches off from that run after 5
 * events, and so on. The last number is the run's own. The seed and the name are all that is needed to reproduce a
 * run.
 *
 * "24v1" is that run as votesim 1 drew it, on its default transport. Findings that it has stored get such names.
 *
 * Where faults are injected into a scenario, each fault counts as an event.
 */
#ifndef SIM_SEARCH_SWARM_RUN_NAME_H
#define SIM_SEARCH_SWARM_RUN_NAME_H

#include <stdint.h>

#define RUN_PARTS_MAX 16u
#define RUN_NUMBER_MAX 1000000000000u
#define RUN_EVENTS_MAX 200u
#define RUN_NAME_SIZE (RUN_PARTS_MAX * 18u) /* bytes of the longest, with the final NUL */

struct run_name {
	uint32_t count; /* >= 1 */
	struct run_part {
		uint64_t run;
		uint32_t until; /* the number of events after which the next part takes over; 0 in the last part */
	} parts[RUN_PARTS_MAX];
	bool is_of_version_1;
};

struct run_name run_name_random(uint64_t run);
/* Names a run that equals `from` for its first `until` events. False: the name would have too many parts. */
bool run_name_branch(const struct run_name *from, uint32_t until, uint64_t run, struct run_name *name);
uint64_t run_number(const struct run_name *name);
void run_name_text(const struct run_name *name, char text[RUN_NAME_SIZE]);
bool run_name_parse(const char *text, struct run_name *name);

#endif
