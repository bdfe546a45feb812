/* What dump.c and write_expect.c share to write JSON. */
#ifndef SIM_SCENARIO_DUMP_PARTS_H
#define SIM_SCENARIO_DUMP_PARTS_H

#include <stdlib.h>

#include "sim/base/json_text.h"
#include "sim/scenario/read/keys/extra_info_key.h"
#include "sim/scenario/scenario.h"

struct dump {
	struct json json;
	const struct scenario *scenario;
};

static inline uint32_t id_of(const struct dump *dump, uint32_t node)
{
	return dump->scenario->nodes[node].nodeid;
}

/* A key in a mapping by node. */
static inline const char *id_key(const struct dump *dump, uint32_t node, char key[16])
{
	(void)snprintf(key, 16, "%u", id_of(dump, node));
	return key;
}

static inline void dump_client(struct dump *dump, uint32_t client)
{
	json_number(&dump->json, "node", id_of(dump, dump->scenario->clients[client].node));
	json_text(&dump->json, "client", dump->scenario->clients[client].name);
}

static inline void dump_at(struct dump *dump, struct position at)
{
	json_number(&dump->json, "line", at.line);
	json_number(&dump->json, "column", position_column(at));
}

static inline void dump_extra_info(struct dump *dump, struct vq_extra_info info)
{
	char *hex;

	if (!info.bytes)
		return;
	hex = extra_info_hex(info);
	json_text(&dump->json, "hex", hex);
	free(hex);
}

/* The keys of an `expect`, without `always` and `within`. */
void dump_expected(struct dump *dump, const struct expectation *expect);

#endif
