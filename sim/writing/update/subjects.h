/* Which of the nodes, clients or programs of a place share a key such as `all` or `app`, and which get their own. */
#ifndef SIM_WRITING_UPDATE_SUBJECTS_H
#define SIM_WRITING_UPDATE_SUBJECTS_H

#include "sim/writing/update/observed.h"
#include "sim/writing/update/short_values.h"

/* `place` may be NULL. */
bool is_wrong_anywhere(const struct subject_fact *place);
/* Has each a value, and not the same? */
bool subjects_differ(const struct subject_fact *place);
/* What is true of all of them. */
const struct value_tree *common_value(const struct subject_fact *place);
/*
 * For a key that the file has: returns the fact whose value it should have, and adds the subjects that differ to
 * `exceptions`. That is one for which the written value is right, if there is any. NULL: all are exceptions.
 */
const struct subject_fact *split_subjects(const struct subject_fact *place, bool is_empty,
					  struct value_tree *exceptions);
/* For a key of `expect` without a value: a mapping by subject, unless one value can stand for all. */
struct value_tree *whole_value(const struct subject_fact *place, enum expect_key key, const struct node_words *words);

#endif
