#include "sim/cib/element.h"

#include <string.h>

#include "sim/base/xml_text.h"

static struct cib_attribute *find_attribute(const struct cib_element *element, const char *name)
{
	struct cib_attribute *attribute = element->attributes;

	while (attribute != NULL && strcmp(attribute->name, name) != 0)
		attribute = attribute->next;
	return attribute;
}

const char *cib_get(const struct cib_element *element, const char *name)
{
	const struct cib_attribute *attribute = find_attribute(element, name);

	return attribute == NULL ? "" : attribute->value;
}

bool cib_has(const struct cib_element *element, const char *name)
{
	return find_attribute(element, name) != NULL;
}

bool cib_is(const struct cib_element *element, const char *name)
{
	return strcmp(element->name, name) == 0;
}

bool cib_is_within(const struct cib_element *element, const char *name)
{
	while (element != NULL && !cib_is(element, name))
		element = element->parent;
	return element != NULL;
}

bool cib_is_or_contains(const struct cib_element *outer, const struct cib_element *element)
{
	while (element != NULL && element != outer)
		element = element->parent;
	return element != NULL;
}

struct cib_element *cib_child(const struct cib_element *element, const char *name)
{
	struct cib_element *child = element->first;

	while (child != NULL && !cib_is(child, name))
		child = child->next;
	return child;
}

struct cib_element *cib_walk_past(const struct cib_element *element, const struct cib_element *top)
{
	while (element != top && element->next == NULL)
		element = element->parent;
	return element == top ? NULL : element->next;
}

struct cib_element *cib_walk(const struct cib_element *element, const struct cib_element *top)
{
	return element->first != NULL ? element->first : cib_walk_past(element, top);
}

struct cib_element *cib_next(const struct cib_element *top, const struct cib_element *at, const char *name)
{
	struct cib_element *next = at == NULL ? (struct cib_element *)(uintptr_t)top : cib_walk_past(at, top);

	while (next != NULL && !cib_is(next, name))
		next = cib_walk(next, top);
	return next;
}

struct cib_element *cib_by_id(const struct cib_element *top, const char *id)
{
	struct cib_element *element = cib_walk(top, top);

	while (element != NULL && strcmp(cib_get(element, "id"), id) != 0)
		element = cib_walk(element, top);
	return element;
}

static void link_last(struct cib_element *element, struct cib_element *parent)
{
	element->parent = parent;
	element->next = NULL;
	element->before = parent->last;
	if (parent->last != NULL)
		parent->last->next = element;
	else
		parent->first = element;
	parent->last = element;
}

struct cib_element *cib_add(struct reading *reading, struct cib_element *parent, const char *name, uint32_t line)
{
	struct cib_element *element = take(reading, 1, sizeof(*element));

	element->name = name;
	element->line = line;
	if (parent != NULL)
		link_last(element, parent);
	return element;
}

struct cib_element *cib_ensure_child(struct reading *reading, struct cib_element *parent, const char *name)
{
	struct cib_element *child = cib_child(parent, name);

	return child != NULL ? child : cib_add(reading, parent, name, 0);
}

void cib_set(struct reading *reading, struct cib_element *element, const char *name, const char *value)
{
	struct cib_attribute *attribute = find_attribute(element, name), **end = &element->attributes;

	if (attribute == NULL) {
		attribute = take(reading, 1, sizeof(*attribute));
		attribute->name = name;
		while (*end != NULL)
			end = &(*end)->next;
		*end = attribute;
	}
	attribute->value = value;
}

void cib_unset(struct cib_element *element, const char *name)
{
	struct cib_attribute **at = &element->attributes;

	while (*at != NULL && strcmp((*at)->name, name) != 0)
		at = &(*at)->next;
	if (*at != NULL)
		*at = (*at)->next;
}

void cib_remove(struct cib_element *element)
{
	struct cib_element *parent = element->parent;

	*(element->before != NULL ? &element->before->next : &parent->first) = element->next;
	*(element->next != NULL ? &element->next->before : &parent->last) = element->before;
}

void cib_remove_children(struct cib_element *element)
{
	element->first = element->last = NULL;
}

void cib_move(struct cib_element *element, struct cib_element *parent)
{
	cib_remove(element);
	link_last(element, parent);
}

void cib_set_pair(struct reading *reading, struct cib_element *element, const char *set, const char *name,
		  const char *value)
{
	struct cib_element *pairs = cib_child(element, set), *pair;

	if (pairs == NULL || cib_has(pairs, "id-ref")) {
		pairs = cib_add(reading, element, set, 0);
		cib_set(reading, pairs, "id", take_format(reading, "%s-votesim-%s", cib_get(element, "id"), set));
	}
	for (pair = pairs->first; pair != NULL; pair = pair->next)
		if (strcmp(cib_get(pair, "name"), name) == 0)
			break;
	if (pair == NULL) {
		pair = cib_add(reading, pairs, "nvpair", 0);
		cib_set(reading, pair, "id", take_format(reading, "%s-%s", cib_get(pairs, "id"), name));
		cib_set(reading, pair, "name", name);
	}
	cib_set(reading, pair, "value", value);
}

static void write_start_tag(FILE *out, const struct cib_element *element, uint32_t *line)
{
	for (; *line < element->line; ++*line)
		(void)fputc('\n', out);
	(void)fprintf(out, "<%s", element->name);
	for (const struct cib_attribute *attribute = element->attributes; attribute; attribute = attribute->next) {
		(void)fprintf(out, " %s=\"", attribute->name);
		for (const char *at = attribute->value; *at != '\0'; at++)
			xml_write_char(out, *at);
		(void)fputc('"', out);
	}
	(void)fputs(element->first == NULL ? "/>" : ">", out);
}

void cib_write(FILE *out, const struct cib_element *element)
{
	uint32_t line = 1;

	for (const struct cib_element *at = element; at != NULL; at = cib_walk(at, element)) {
		write_start_tag(out, at, &line);
		for (const struct cib_element *last = at; at->first == NULL && last != element && last->next == NULL;
		     last = last->parent)
			(void)fprintf(out, "</%s>", last->parent->name);
	}
	(void)fputc('\n', out);
}
