/* Parses and writes `cluster.uidgid`: the users and groups that may connect to corosync, besides root. */
#ifndef SIM_SCENARIO_UIDGID_KEY_H
#define SIM_SCENARIO_UIDGID_KEY_H

#include "sim/base/json_text.h"
#include "sim/base/position.h"
#include "sim/base/yaml_text.h"

struct reader;
struct tree;

enum id_kind { ID_USER, ID_GROUP, ID_KIND_COUNT };

/* "uid" and "gid", as in corosync.conf */
extern const char *const id_kind_keys[ID_KIND_COUNT];

struct uidgid {
	struct uidgid_list {
		struct position at;
		uint32_t count;
		const char *const *names; /* or decimal numbers */
	} lists[ID_KIND_COUNT];
};

const struct uidgid *read_uidgid(struct reader *reader, const struct tree *tree);
/* Both write nothing for NULL. */
void write_uidgid(struct yaml *yaml, const struct uidgid *uidgid);
void dump_uidgid(struct json *json, const struct uidgid *uidgid);

#endif
