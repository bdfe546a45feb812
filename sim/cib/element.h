/*
 * A CIB as a tree of elements with attributes, in the memory of a reading.
 *
 * Text between elements is not kept: a CIB has none.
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
	uint32_t line; /* where it begins in the user's file; 0: it does not stand there */
};

/* ---- looking ---- */

/* The value of an attribute; "": there is none. */
const char *cib_get(const struct cib_element *element, const char *name);
bool cib_has(const struct cib_element *element, const char *name);
bool cib_is(const struct cib_element *element, const char *name);
/* Is it, or something around it, of that name? */
bool cib_is_below(const struct cib_element *element, const char *name);
/* The first child of that name; NULL: there is none. */
struct cib_element *cib_child(const struct cib_element *element, const char *name);
/* The element that follows in the file, inside of `top`; NULL: it was the last. */
struct cib_element *cib_following(const struct cib_element *element, const struct cib_element *top);
/* The same without what is inside of `element`. */
struct cib_element *cib_behind(const struct cib_element *element, const struct cib_element *top);
/* The element inside of `top` with that id. */
struct cib_element *cib_by_id(const struct cib_element *top, const char *id);

/* ---- changing ---- */

struct cib_element *cib_add(struct reading *reading, struct cib_element *parent, const char *name, uint32_t line);
void cib_set(struct reading *reading, struct cib_element *element, const char *name, const char *value);
void cib_unset(struct cib_element *element, const char *name);
void cib_remove(struct cib_element *element);
/* Put it, with all that is inside, behind the last child of `parent`. */
void cib_move(struct cib_element *element, struct cib_element *parent);
/* nvpair `name`=`value` in the first set of that name (meta_attributes, instance_attributes), made where there is none. */
void cib_set_pair(struct reading *reading, struct cib_element *element, const char *set, const char *name,
		  const char *value);

/* ---- writing ---- */

/* As XML, each element on its line of the user's file as far as that is possible: what is said of it holds there. */
void cib_write(FILE *to, const struct cib_element *element);

#endif
