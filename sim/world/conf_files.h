/*
 * The versions of corosync.conf in a run, by number: 0 is the first file, 1 + N that of step N, and those from
 * FIRST_EDITED_FILE on were written by programs.
 *
 * Like the scenario, the edited files lie outside the block. They are only added to, so snapshots stay valid.
 */
#ifndef SIM_WORLD_CONF_FILES_H
#define SIM_WORLD_CONF_FILES_H

#include "sim/world/state.h"

#define FIRST_EDITED_FILE (1u << 26)

struct corosync_conf conf_file_with_edits(const struct world *world, uint32_t node, uint32_t file);

static inline struct corosync_conf conf_file_of(const struct world *world, uint32_t node, uint32_t file)
{
	return file < FIRST_EDITED_FILE ? scenario_conf(world->scenario, node, file)
					: conf_file_with_edits(world, node, file);
}

/* The scenario's file that a program has edited into this one; or `file` itself. */
uint32_t conf_file_origin(const struct world *world, uint32_t file);
/* NULL: it is a file of the scenario. */
const struct conf *conf_file_edited(const struct world *world, uint32_t file);
uint64_t conf_file_version(const struct world *world, uint32_t node, uint32_t file);
/* Call it before a daemon reads the file. False: only a real daemon can, and the run ends. */
bool conf_file_require_simulated(struct world *world, uint32_t node, uint32_t file);

/* IN_CONF */
void conf_files_input(struct world *world, const struct incoming *input);
void conf_files_free(struct world *world);
/* A file without a nodelist admits every node. In daemon_file.c. */
bool config_lists_node(const struct vq_config *config, uint32_t nodeid);

#endif
