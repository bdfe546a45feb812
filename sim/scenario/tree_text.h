/* Writes parsed YAML in one layout: each key of a step or scenario on a line, with its value in flow style. */
#ifndef SIM_SCENARIO_TREE_TEXT_H
#define SIM_SCENARIO_TREE_TEXT_H

#include <stdio.h>

#include "sim/scenario/read/yaml_tree.h"

/* Paths and the directories of programs are made absolute, so that the text can be saved in any directory. */
void tree_write(FILE *to, const struct tree *tree);
/* One line per key, except those in `omit` (NULL-terminated). `first` is the prefix of the first line. Returns the lines. */
uint32_t tree_write_keys(FILE *to, const struct tree *map, const char *first, const char *indent,
			 const char *const *omit);

#endif
