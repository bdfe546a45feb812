/*
 * Single simplifications of a scenario that is being shrunk. Each takes the draft, a
 * copy whose arrays of steps, nodes and clients may be written to; what those point to
 * may be replaced only. Each says whether it changed anything at all.
 */
#ifndef SIM_SEARCH_SHRINK_SHRINK_EDIT_H
#define SIM_SEARCH_SHRINK_SHRINK_EDIT_H

#include "sim/base/arena.h"
#include "sim/scenario/scenario.h"

struct draft {
	struct arena arena;
	struct scenario scenario;
	struct step *steps;
	struct scenario_node *nodes;
	struct scenario_client *clients;
};

void draft_begin(struct draft *draft, const struct scenario *scenario);
void draft_free(struct draft *draft);
/* A copy that lives as long as the draft. */
void *copy_draft(struct draft *draft, const void *from, size_t count, size_t size);
void *take_draft_memory(struct draft *draft, size_t count, size_t size);

void edit_drop_steps(struct draft *draft, uint32_t first, uint32_t count);
void edit_drop_choices(struct draft *draft, uint32_t first, uint32_t count);
/* And all that is about it. False: it is the last one, or a reload lists it first. */
bool edit_drop_node(struct draft *draft, uint32_t node);
/* Ids from 1 on. False: they are, or stand where they cannot be told from other text. */
bool edit_renumber(struct draft *draft);
/* Number `n` of the ways to simplify something; false: it does not apply. */
#define EDIT_SCENARIO_COUNT 10u
bool edit_scenario(struct draft *draft, uint32_t n);
#define EDIT_CLIENT_COUNT 4u
bool edit_client(struct draft *draft, uint32_t client, uint32_t n);
/* The file of this node, and of all that share it; UINT32_MAX: all files, those of reloads too. Below
 * EDIT_CONFIG_EVEN_VOTES: the key VQ_KEY_* of bit n is not given. */
#define EDIT_CONFIG_EVEN_VOTES 16u /* one vote each */
#define EDIT_CONFIG_COUNT 18u
bool edit_config(struct draft *draft, uint32_t node, uint32_t n);
#define EDIT_STEP_COUNT 28u
bool edit_step(struct draft *draft, uint32_t step, uint32_t n);
/* One node less in a step's list, or two groups of a partition made one. */
bool edit_step_part(struct draft *draft, uint32_t step, uint32_t part);
/* edit_network.c: a node apart from all others instead of a cut path; two groups in one; no node in two groups; a
 * single path instead of all between groups. */
bool edit_cut(struct draft *draft, struct step *step, uint32_t apart);
bool edit_merge_groups(struct draft *draft, struct step *step, uint32_t part);
bool edit_part_groups(struct draft *draft, struct step *step);
bool edit_one_path(struct draft *draft, struct step *step);
/* edit_qdevice.c: without the server of quorum devices and all that is about it; with it, but not in this step; without
 * one setting of what devices read. */
bool edit_drop_server(struct draft *draft);
bool edit_spare_server(struct draft *draft, struct step *step);
#define EDIT_SETTINGS_MAX 8u
bool edit_device_setting(struct draft *draft, uint32_t number);
/* All read the same, throughout. */
bool edit_same_devices(struct draft *draft);
/* edit_settings.c */
#define EDIT_WORKLOAD_COUNT 5u
bool edit_workload(struct draft *draft, uint32_t n);
/* At the start and in reloads. 0: all but the token timeout; 1: the other timeouts; then each option. */
#define EDIT_TOTEM_OPTIONS 2u
#define EDIT_TOTEM_COUNT (EDIT_TOTEM_OPTIONS + TOTEM_OPTION_COUNT)
bool edit_totem(struct draft *draft, uint32_t n);
#define EDIT_REAL_SCENARIO_COUNT 7u
bool edit_real_scenario(struct draft *draft, uint32_t n);
#define EDIT_EXPECT_COUNT (1u + EXPECT_KEY_COUNT)
bool edit_expect(struct draft *draft, uint32_t step, uint32_t n);

#endif
