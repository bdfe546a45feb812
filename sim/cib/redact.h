/*
 * Removes the passwords of a CIB, and those that Pacemaker's log repeats. The name of an attribute does not reveal
 * whether it is a password, so only known attributes keep their values: those that Pacemaker, the stub agent or votesim
 * reads.
 */
#ifndef SIM_CIB_REDACT_H
#define SIM_CIB_REDACT_H

#include "sim/cib/element.h"

/*
 * Blanks the value of each nvpair that is not known, and that no rule or constraint tests. Also blanks alert recipients,
 * and removes free text and the digests of parameters. Returns whether an nvpair or a recipient had such a value.
 */
bool cib_redact(struct reading *reading, struct cib_element *root);
bool cib_is_known_attribute(const char *name, const char *value);
/* For the few places in which a name is all that there is to go by. */
bool cib_name_suggests_password(const char *name);

/* A copy of a line of a log without such values, for the caller to free; NULL: it has none. */
char *cib_redact_log_line(const char *line);

#endif
