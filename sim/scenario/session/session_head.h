/* `extends` and `vars` in a session. They are resolved at once, so its text is complete without them. */
#ifndef SIM_SCENARIO_SESSION_HEAD_H
#define SIM_SCENARIO_SESSION_HEAD_H

#include "sim/scenario/read/matrix.h"
#include "sim/scenario/session/step_text.h"

struct session_head {
	struct arena_block *memory;
	struct matrix values;
};

/* The keys with which the session opens, as a plain document. NULL on error. Free the head in either case. */
const struct tree *session_head_read(struct session_head *head, const char *text, char error[OPEN_ERROR_MAX]);
/* Replaces its variables in later steps. Any other ${name} stays, for a shell. NULL on error, or if `steps` is. */
const struct tree *session_head_apply(const struct session_head *head, struct reading *reading,
				      const struct tree *steps);
void session_head_free(struct session_head *head);

#endif
