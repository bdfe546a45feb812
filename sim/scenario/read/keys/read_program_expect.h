/* Parses the expectations about programs and about Pacemaker's resources. */
#ifndef SIM_SCENARIO_READ_PROGRAM_EXPECT_H
#define SIM_SCENARIO_READ_PROGRAM_EXPECT_H

#include "sim/scenario/read/reader.h"

void read_outputs(struct reader *reader, const struct tree *tree, struct step *step);
void read_output_excludes(struct reader *reader, const struct tree *tree, struct step *step);
void read_fenced(struct reader *reader, const struct tree *tree, struct step *step);
void read_exits(struct reader *reader, const struct tree *tree, struct step *step);
void read_resources(struct reader *reader, const struct tree *tree, struct step *step);
void read_away(struct reader *reader, const struct tree *tree, struct step *step);
void read_never_twice(struct reader *reader, const struct tree *tree, struct step *step);
void read_never_stale(struct reader *reader, const struct tree *tree, struct step *step);

#endif
