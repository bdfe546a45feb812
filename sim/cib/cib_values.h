/* Notes of a CIB, and values as Pacemaker reads them. */
#ifndef SIM_CIB_CIB_VALUES_H
#define SIM_CIB_CIB_VALUES_H

#include "sim/cib/cib.h"

/* Nothing is copied. */
void cib_note(struct reading *reading, struct cib *cib, struct cib_note note);
/* Room for one more in a list in the memory of the reading; NULL list: the first. */
void *cib_grow(struct reading *reading, void *list, uint32_t count, size_t size);

/* A start, stop, promotion or demotion; of each resource the longest is kept. Copies of a clone count as one. */
void cib_keep_deed(struct reading *reading, struct cib_deed **deeds, uint32_t *count, struct cib_deed deed);

/* How long the id of a resource is without ":N", the number of a clone's copy. */
size_t cib_copy_name_length(const char *resource);

/* Note where resources are promoted, while the status is there and parameters have their values. */
void cib_take_primaries(struct reading *reading, struct cib *cib);

/* A name as a shell takes it: in quotes where it needs them. */
const char *cib_shell_word(struct reading *reading, const char *name);

/* What Pacemaker takes for yes and for no, in any case of letters. */
bool cib_yes(const char *value);
bool cib_no(const char *value);
/* "10", "10s", "2min", "500ms" */
uint32_t cib_time_ms(const char *value);
/* A whole number, INFINITY as 1000000; `otherwise` when there is none. */
int32_t cib_number(const char *value, int32_t otherwise);

/* An attribute of a resource, or of its template: its class, type or provider. */
const char *cib_inherited(const struct cib *cib, const struct cib_element *resource, const char *name);
/* nvpair that is in force for an option of the cluster; NULL: its default is. */
const struct cib_element *cib_option(const struct cib *cib, const char *name);
/* Of an element's own sets and those of its template; NULL: none gives it. */
const struct cib_element *cib_pair(const struct cib *cib, const struct cib_element *element, const char *set,
				   const char *name);
/* How long Pacemaker lets an action of a resource take. */
uint32_t cib_timeout_ms(const struct cib *cib, const struct cib_element *resource, const char *action);
/* Is it promoted on some nodes? */
bool cib_is_promoted_somewhere(const struct cib *cib, const struct cib_element *resource);
/* What the role is called in this file: "Promoted", or "Master" before Pacemaker 2.1. */
const char *cib_primary_role(const struct cib *cib);
/* How often Pacemaker looks after a resource that runs, and after a promotable one where it is promoted; 0: never. */
uint32_t cib_monitor_ms(const struct cib *cib, const struct cib_element *resource);
/* The value of such a pair, or "". */
const char *cib_value(const struct cib *cib, const struct cib_element *element, const char *set, const char *name);

#endif
