/* Explains why corosync rejects a line of corosync.conf that looks correct. */
#ifndef SIM_CONF_CONF_CAUSES_H
#define SIM_CONF_CONF_CAUSES_H

#include "sim/base/mistake.h"

/* Returns a hint about invisible characters or trailing text in a rejected line (0: the whole file), or NULL. */
const char *conf_cause(struct reading *reading, const char *text, size_t size, uint32_t line);
/* Returns a hint if `value` includes a comment, a trailing ';' or ',', or quotes; else NULL. */
const char *conf_value_hint(struct reading *reading, const char *value);

#endif
