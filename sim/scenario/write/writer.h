/* State and helpers shared by the files that write a scenario as YAML. */
#ifndef SIM_SCENARIO_WRITER_H
#define SIM_SCENARIO_WRITER_H

#include "sim/scenario/scenario.h"
#include "sim/base/yaml_text.h"

struct scenario_writer {
	struct yaml yaml;
	const struct scenario *scenario;
	const char *problem; /* set if the scenario cannot be expressed in YAML */
	bool key_a_line, is_identity;
	uint32_t indent;       /* of steps */
	const char *conf_path; /* not NULL: the cluster is written as a reference to this file */
};

static inline uint32_t id_of(const struct scenario_writer *writer, uint32_t node)
{
	return writer->scenario->nodes[node].nodeid;
}

static inline void write_one_node(struct scenario_writer *writer, const char *key, uint32_t node)
{
	char id[NODE_ROOM];

	yaml_word(&writer->yaml, key, node_called(writer->scenario, node, id));
}

void write_ids(struct scenario_writer *writer, const char *key, const struct index_list *nodes, bool server);
void write_reload(struct scenario_writer *writer, const struct step *step);
void write_step(struct scenario_writer *writer, const struct step *step);
/* Writes steps [from, to) of the round `list`, or of the top level if that is NULL. */
void write_steps(struct scenario_writer *writer, uint32_t from, uint32_t to, const struct round *list);

#endif
