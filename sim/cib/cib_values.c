#include "sim/cib/cib_values.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/ensure.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"

void *cib_grow(struct reading *reading, void *list, uint32_t count, size_t size)
{
	void *grown;

	if (count > 0 && (count < 8 || (count & (count - 1)) != 0))
		return list;
	grown = take(reading, count == 0 ? 8 : 2 * (size_t)count, size);
	if (count > 0)
		memcpy(grown, list, count * size);
	return grown;
}

struct cib_note *cib_note(struct reading *reading, struct cib *cib, enum cib_note_kind kind, const char *code,
			  const char *id, uint32_t line, const char *format, ...)
{
	va_list values;
	char *text;

	va_start(values, format);
	ALWAYS_GETS(vasprintf(&text, format, values) >= 0);
	va_end(values);
	cib->notes = cib_grow(reading, cib->notes, cib->note_count, sizeof *cib->notes);
	cib->notes[cib->note_count] = (struct cib_note){
		.kind = kind, .code = code, .id = id, .line = line, .text = take_format(reading, "%s", text)};
	free(text);
	return &cib->notes[cib->note_count++];
}

static bool is_one_of(const char *value, const char *const *words)
{
	while (*words != NULL && strcasecmp(value, *words) != 0)
		words++;
	return *words != NULL;
}

bool cib_is_true(const char *value)
{
	static const char *const words[] = {"true", "on", "yes", "y", "1", NULL};

	return is_one_of(value, words);
}

bool cib_is_false(const char *value)
{
	static const char *const words[] = {"false", "off", "no", "n", "0", NULL};

	return is_one_of(value, words);
}

uint32_t cib_time_ms(const char *value)
{
	static const struct {
		const char *unit;
		double ms;
	} units[] = {{"ms", 1},  {"msec", 1},  {"s", 1e3},   {"sec", 1e3},
		     {"m", 6e4}, {"min", 6e4}, {"h", 3.6e6}, {"hr", 3.6e6}};
	char *end;
	double number = strtod(value, &end), ms = 1e3;

	end += strspn(end, " ");
	for (size_t i = 0; i < sizeof(units) / sizeof(*units); i++)
		if (strcasecmp(end, units[i].unit) == 0)
			ms = units[i].ms;
	return number * ms > 0 && number * ms < 4e9 ? (uint32_t)(number * ms) : 0;
}

int32_t cib_number(const char *value, int32_t fallback)
{
	const char *digits = value + (*value == '-' || *value == '+');
	long number;
	char *end;

	if (strcasecmp(digits, "INFINITY") == 0)
		return *value == '-' ? -1000000 : 1000000;
	number = strtol(value, &end, 10);
	if (end == value)
		return fallback;
	return number > 1000000 ? 1000000 : number < -1000000 ? -1000000 : (int32_t)number;
}

static const struct cib_element *template_of(const struct cib *cib, const struct cib_element *element)
{
	return cib_has(element, "template") ? cib_by_id(cib->root, cib_get(element, "template")) : NULL;
}

const char *cib_inherited(const struct cib *cib, const struct cib_element *resource, const char *name)
{
	const struct cib_element *template = template_of(cib, resource);

	return template == NULL ? cib_get(resource, name) : cib_get(template, name);
}

/* The target of the element's id-ref, or the element itself. */
static const struct cib_element *follow_id_ref(const struct cib *cib, const struct cib_element *element)
{
	const struct cib_element *other =
		cib_has(element, "id-ref") ? cib_by_id(cib->root, cib_get(element, "id-ref")) : NULL;

	return other == NULL ? element : other;
}

static const struct cib_element *find_pair(const struct cib *cib, const struct cib_element *element, const char *set,
					   const char *name)
{
	for (const struct cib_element *pairs = element->first; pairs != NULL; pairs = pairs->next) {
		if (!cib_is(pairs, set))
			continue;
		for (const struct cib_element *pair = follow_id_ref(cib, pairs)->first; pair != NULL;
		     pair = pair->next)
			if (cib_is(pair, "nvpair") && strcmp(cib_get(follow_id_ref(cib, pair), "name"), name) == 0)
				return follow_id_ref(cib, pair);
	}
	return NULL;
}

const struct cib_element *cib_property(const struct cib *cib, const char *name)
{
	const struct cib_element *configuration = cib_child(cib->root, "configuration");
	const struct cib_element *properties = configuration == NULL ? NULL : cib_child(configuration, "crm_config");

	return properties == NULL ? NULL : find_pair(cib, properties, "cluster_property_set", name);
}

const struct cib_element *cib_pair(const struct cib *cib, const struct cib_element *element, const char *set,
				   const char *name)
{
	const struct cib_element *pair = find_pair(cib, element, set, name);
	const struct cib_element *template = template_of(cib, element);

	return pair != NULL || template == NULL ? pair : find_pair(cib, template, set, name);
}

#define DEFAULT_TIMEOUT_MS 20000u /* Pacemaker's default */

static const char *own_timeout(const struct cib_element *resource, const char *action)
{
	const struct cib_element *operations = resource == NULL ? NULL : cib_child(resource, "operations");

	for (const struct cib_element *at = operations == NULL ? NULL : operations->first; at != NULL; at = at->next)
		if (strcmp(cib_get(at, "name"), action) == 0 && cib_has(at, "timeout"))
			return cib_get(at, "timeout");
	return "";
}

uint32_t cib_timeout_ms(const struct cib *cib, const struct cib_element *resource, const char *action)
{
	const struct cib_element *defaults = cib_child(cib_child(cib->root, "configuration"), "op_defaults");
	const char *timeout = own_timeout(resource, action);
	uint32_t ms;

	if (*timeout == '\0')
		timeout = own_timeout(template_of(cib, resource), action);
	for (const struct cib_element *at = defaults; at != NULL && *timeout == '\0'; at = cib_walk(at, defaults))
		if (cib_is(at, "nvpair") && strcmp(cib_get(at, "name"), "timeout") == 0)
			timeout = cib_get(at, "value");
	ms = cib_time_ms(timeout);
	return ms ? ms : DEFAULT_TIMEOUT_MS;
}

bool cib_is_promotable(const struct cib *cib, const struct cib_element *resource)
{
	const struct cib_element *at = resource->parent;

	while (cib_is(at, "group"))
		at = at->parent;
	for (const struct cib_element *engine = cib_is(at, "bundle") ? at->first : NULL; engine != NULL;
	     engine = engine->next)
		if (cib_number(cib_get(engine, "promoted-max"), 0) + cib_number(cib_get(engine, "masters"), 0) > 0)
			return true;
	return cib_is(at, "master") ||
	       (cib_is(at, "clone") && cib_is_true(cib_value(cib, at, "meta_attributes", "promotable")));
}

const char *cib_promoted_role(const struct cib *cib)
{
	unsigned major = 0, minor = 0;

	(void)sscanf(cib_get(cib->root, "validate-with"), "pacemaker-%u.%u", &major, &minor);
	return major > 3 || (major == 3 && minor >= 7) ? "Promoted" : "Master";
}

/* A monitor without a role covers only unpromoted instances. */
static bool monitors_role(const char *role, bool promoted)
{
	return promoted ? strcmp(role, "Promoted") == 0 || strcmp(role, "Master") == 0 : strcmp(role, "Stopped") != 0;
}

/* The shortest interval of the resource's own monitors for that role, or 0. */
static uint32_t own_monitor_ms(const struct cib_element *resource, bool promoted)
{
	const struct cib_element *operations = resource == NULL ? NULL : cib_child(resource, "operations");
	uint32_t shortest = 0;

	for (const struct cib_element *at = operations == NULL ? NULL : operations->first; at != NULL;
	     at = at->next) {
		uint32_t ms = cib_time_ms(cib_get(at, "interval"));

		if (strcmp(cib_get(at, "name"), "monitor") == 0 && ms != 0 && !cib_is_false(cib_get(at, "enabled")) &&
		    monitors_role(cib_get(at, "role"), promoted) && (shortest == 0 || ms < shortest))
			shortest = ms;
	}
	return shortest;
}

uint32_t cib_monitor_ms(const struct cib *cib, const struct cib_element *resource)
{
	bool promoted = cib_is_promotable(cib, resource);
	uint32_t ms = own_monitor_ms(resource, promoted);

	return ms ? ms : own_monitor_ms(template_of(cib, resource), promoted);
}

const char *cib_monitor_on_fail(const struct cib *cib, const struct cib_element *resource, uint32_t *line)
{
	const struct cib_element *defaults = cib_child(cib_child(cib->root, "configuration"), "op_defaults"), *pair;
	const struct cib_element *owners[] = {resource, template_of(cib, resource)};

	for (size_t i = 0; i < sizeof(owners) / sizeof(*owners); i++)
		for (const struct cib_element *at = owners[i]; at != NULL; at = cib_walk(at, owners[i]))
			if (cib_is(at, "op") && strcmp(cib_get(at, "name"), "monitor") == 0 &&
			    cib_has(at, "on-fail") &&
			    monitors_role(cib_get(at, "role"), cib_is_promotable(cib, resource))) {
				*line = at->line;
				return cib_get(at, "on-fail");
			}
	pair = defaults == NULL ? NULL : find_pair(cib, defaults, "meta_attributes", "on-fail");
	if (pair == NULL || cib_child(pair->parent, "rule") != NULL)
		return "";
	*line = pair->line;
	return cib_get(pair, "value");
}

const char *cib_value(const struct cib *cib, const struct cib_element *element, const char *set, const char *name)
{
	const struct cib_element *pair = cib_pair(cib, element, set, name);

	return pair == NULL ? "" : cib_get(pair, "value");
}

const char *cib_shell_word(struct reading *reading, const char *name)
{
	struct text_stream stream;
	FILE *out = text_open(&stream);
	const char *copy;

	put_shell_word(out, name);
	text_close(&stream);
	copy = take_text(reading, stream.text, stream.size);
	free(stream.text);
	return copy;
}

const struct cib_note *cib_find_note(const struct cib *cib, const char *code)
{
	for (uint32_t i = 0; i < cib->note_count; i++)
		if (strcmp(cib->notes[i].code, code) == 0)
			return &cib->notes[i];
	return NULL;
}
