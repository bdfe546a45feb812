/*
 * What a run is called. "24" is run 24 of blind drawing. "24:3.9013" is run 9013 of a search that learns: it has the cluster and
 * the first 3 events of run 24, then events of its own. "24:3.9013:5.12000" has two of these, too, and so on. The last number
 * is the run's own. With the seed, the name is all that is needed to play a run again.
 *
 * With real daemons "24:43.9013" has failures of its own, and each node that returns dies after one of its first 43 datagrams: as
 * long a node had something new to say in run 24.
 */
#ifndef SIM_SEARCH_SWARM_RUN_NAME_H
#define SIM_SEARCH_SWARM_RUN_NAME_H

#include <stdbool.h>
#include <stdint.h>

#define RUN_PARTS_MAX 16u
#define RUN_NUMBER_MAX 1000000000000u
#define RUN_EVENTS_MAX 200u
#define RUN_NAME_SIZE (RUN_PARTS_MAX * 18u) /* bytes of the longest, with the final NUL */

struct run_name {
	uint32_t count; /* >= 1 */
	struct run_part {
		uint64_t run;
		uint32_t until; /* so many events the story has when the next part begins; of the last part 0 */
	} parts[RUN_PARTS_MAX];
};

struct run_name run_name_random(uint64_t run);
/* As the other one until it has had so many events. False: it would have too many parts. */
bool run_name_branch(const struct run_name *from, uint32_t until, uint64_t run, struct run_name *name);
uint64_t run_number(const struct run_name *name);
void run_name_text(const struct run_name *name, char text[RUN_NAME_SIZE]);
bool run_name_parse(const char *text, struct run_name *name);

#endif
