/* Reads values from a CIB as Pacemaker does, and adds notes. */
#ifndef SIM_CIB_CIB_VALUES_H
#define SIM_CIB_CIB_VALUES_H

#include "sim/cib/cib.h"

/* Adds a note with this text. The result is for setting the other members, and is valid until the next note. */
struct cib_note *cib_note(struct reading *reading, struct cib *cib, enum cib_note_kind kind, const char *code,
			  const char *id, uint32_t line, const char *format, ...)
	__attribute__((format(printf, 7, 8)));

/* Keeps the longest start, stop, promote and demote of each resource, over all of its clone instances. */
void cib_record_duration(struct reading *reading, struct cib_op_duration **durations, uint32_t *count,
			 struct cib_op_duration duration);

/* The length of a resource id without the clone instance suffix ":N". */
size_t cib_base_id_length(const char *resource);

/* Records where resources are promoted. Call it before the status is dropped. */
void cib_find_primaries(struct reading *reading, struct cib *cib);

/* Gives legacy fencing plugins a pcmk_host_list of the targets they name. */
void cib_list_plugin_hosts(struct reading *reading, struct cib *cib);

/* The name, quoted for a shell if necessary. */
const char *cib_shell_word(struct reading *reading, const char *name);

/* Pacemaker's boolean spellings, case-insensitive. */
bool cib_is_true(const char *value);
bool cib_is_false(const char *value);
/* Parses "10", "10s", "2min", "500ms" or "PT1M30S". */
uint32_t cib_time_ms(const char *value);
/* Parses an integer or score; INFINITY is 1000000. */
int32_t cib_number(const char *value, int32_t fallback);

/* A section of the configuration, such as "nodes" or "constraints", and its first element; NULL if there is none. */
struct cib_element *cib_section(const struct cib *cib, const char *name);
struct cib_element *cib_first_in(const struct cib *cib, const char *section);
/* An attribute of a resource, or of its template: its class, type or provider. */
const char *cib_inherited(const struct cib *cib, const struct cib_element *resource, const char *name);
/* The nvpair that sets a cluster property, or NULL. */
const struct cib_element *cib_property(const struct cib *cib, const char *name);
/* The nvpair in the element's own sets, else in its template's, or NULL. */
const struct cib_element *cib_pair(const struct cib *cib, const struct cib_element *element, const char *set,
				   const char *name);
/*
 * Whether the nvpair is sure to apply: its set has no rule, and no other set of the same or a higher rank has another
 * value. False for NULL.
 */
bool cib_is_certain(const struct cib *cib, const struct cib_element *pair);
/* The value of a cluster property, or "" if it is not set or not certain. */
const char *cib_property_value(const struct cib *cib, const char *name);
bool cib_fencing_is_disabled(const struct cib *cib);
/* The meta-attribute that the resource has itself, or inherits from its template, its parents or rsc_defaults; or NULL. */
const struct cib_element *cib_meta_pair(const struct cib *cib, const struct cib_element *resource, const char *name);
/* The value of such a meta-attribute, or "" if it is not set or not certain. */
const char *cib_meta(const struct cib *cib, const struct cib_element *resource, const char *name);
/* Whether a primitive has or inherits the meta-attribute. */
bool cib_has_meta(const struct cib *cib, const char *name);
/* The effective timeout of a resource's operation. */
uint32_t cib_timeout_ms(const struct cib *cib, const struct cib_element *resource, const char *action);
/* Whether the resource is part of a promotable clone or bundle. */
bool cib_is_promotable(const struct cib *cib, const struct cib_element *resource);
/* The role's name in this file's schema: "Promoted", or "Master" before Pacemaker 2.1. */
const char *cib_promoted_role(const struct cib *cib);
/* The resource's <op> after `op`, or its first if that is NULL; those of its template follow its own. */
const struct cib_element *cib_next_op(const struct cib *cib, const struct cib_element *resource,
				      const struct cib_element *op);
/* The shortest monitor interval, for a promotable resource that of the promoted role; 0: no monitor. */
uint32_t cib_monitor_ms(const struct cib *cib, const struct cib_element *resource);
/* Whether a monitor that would count has enabled=false. */
bool cib_has_disabled_monitor(const struct cib *cib, const struct cib_element *resource);
/* The on-fail of that monitor, or else that of op_defaults; "" if neither has one. */
const char *cib_monitor_on_fail(const struct cib *cib, const struct cib_element *resource, uint32_t *line);
/* The same for the stop operation. */
const char *cib_stop_on_fail(const struct cib *cib, const struct cib_element *resource);
/* The value of cib_pair(), or "". */
const char *cib_value(const struct cib *cib, const struct cib_element *element, const char *set, const char *name);

#endif
