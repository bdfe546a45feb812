#include "sim/scenario/node_lists.h"

void print_nodeids(const struct scenario *scenario, const uint32_t *nodeids, uint32_t count, FILE *to)
{
	char id[NODE_ROOM];

	for (uint32_t i = 0; i < count; i++) {
		uint32_t last = i;

		while (last + 1 < count && nodeid_follows(scenario, nodeids[last], nodeids[last + 1]))
			last++;
		fprintf(to, "%s%s", i ? " " : "", nodeid_called(scenario, nodeids[i], id));
		if (last - i < NODE_RANGE_MIN - 1)
			continue;
		fprintf(to, "..%s", nodeid_called(scenario, nodeids[last], id));
		i = last;
	}
	fputs(count ? "" : "none", to);
}
