/*
 * A CIB as a tree of elements with attributes, allocated from a struct reading.
 *
 * Text nodes are dropped: a CIB has none.
 */
#ifndef SIM_CIB_ELEMENT_H
#define SIM_CIB_ELEMENT_H

#include <stdio.h>

#include "sim/base/mistake.h"

struct cib_attribute {
	struct cib_attribute *next;
	const char *name, *value;
};

struct cib_element {
	struct cib_element *parent, *first, *last, *before, *next;
	struct cib_attribute *attributes;
	const char *name;
	uint32_t line; /* of its start tag in the user's file; 0: added by votesim */
};

/* ---- queries ---- */

/* The value of an attribute, or "" if it is absent. */
const char *cib_get(const struct cib_element *element, const char *name);
bool cib_has(const struct cib_element *element, const char *name);
bool cib_is(const struct cib_element *element, const char *name);
/* Whether the element or one of its ancestors has that name. */
bool cib_is_within(const struct cib_element *element, const char *name);
bool cib_is_or_contains(const struct cib_element *outer, const struct cib_element *element);
/* The first child with that name, or NULL. */
struct cib_element *cib_child(const struct cib_element *element, const char *name);
/* The next element in document order within `top`, or NULL. */
struct cib_element *cib_walk(const struct cib_element *element, const struct cib_element *top);
/* Like cib_walk(), but skips the descendants of `element`. */
struct cib_element *cib_walk_past(const struct cib_element *element, const struct cib_element *top);
/* The first element with that name after `at` within `top`, which may be one itself; start with NULL. */
struct cib_element *cib_next(const struct cib_element *top, const struct cib_element *at, const char *name);
/* In document order. The body may remove `at`. */
#define EACH_ELEMENT(at, top, name) for (struct cib_element *at = NULL; (at = cib_next(top, at, name)) != NULL;)
/* The descendant of `top` with that id, or NULL. */
struct cib_element *cib_by_id(const struct cib_element *top, const char *id);

/* ---- changes ---- */

struct cib_element *cib_add(struct reading *reading, struct cib_element *parent, const char *name, uint32_t line);
/* The first child with that name; it is added if there is none. */
struct cib_element *cib_ensure_child(struct reading *reading, struct cib_element *parent, const char *name);
void cib_set(struct reading *reading, struct cib_element *element, const char *name, const char *value);
void cib_unset(struct cib_element *element, const char *name);
/* The element keeps its own links, so a walk can continue past it. */
void cib_remove(struct cib_element *element);
void cib_remove_children(struct cib_element *element);
/* Makes the element the last child of `parent`. */
void cib_move(struct cib_element *element, struct cib_element *parent);
/* Sets an nvpair in the element's first `set` (meta_attributes, instance_attributes), creating both if needed. */
void cib_set_pair(struct reading *reading, struct cib_element *element, const char *set, const char *name,
		  const char *value);

/* ---- output ---- */

/* Writes XML. Elements keep their lines where possible, so crm_verify's line numbers fit the user's file. */
void cib_write(FILE *out, const struct cib_element *element);

/* ---- xml.c ---- */

/* Returns the root element. Malformed XML or a missing libxml2 is an input error. */
struct cib_element *xml_read(struct reading *reading, const char *text, size_t size);

#endif
