#include "sim/cib/cib_values.h"

#include <stdarg.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/ensure.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"

struct cib_note *cib_note(struct reading *reading, struct cib *cib, enum cib_note_kind kind, const char *code,
			  const char *id, uint32_t line, const char *format, ...)
{
	va_list values;
	char *text;

	va_start(values, format);
	ALWAYS_GETS(vasprintf(&text, format, values) >= 0);
	va_end(values);
	cib->notes = take_doubled(reading, cib->notes, cib->note_count, sizeof *cib->notes);
	cib->notes[cib->note_count] = (struct cib_note){
		.kind = kind, .code = code, .id = id, .line = line, .text = take_owned(reading, text)};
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

/* The time part of an ISO 8601 duration, such as "1M30S". */
static double iso_duration_ms(const char *value)
{
	char *end;
	double number = strtod(value, &end);

	if (end == value || *end == '\0')
		return 0;
	return number * (*end == 'H' ? 3.6e6 : *end == 'M' ? 6e4 : 1e3) + iso_duration_ms(end + 1);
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
	for (size_t i = 0; i < countof(units); i++)
		if (strcasecmp(end, units[i].unit) == 0)
			ms = units[i].ms;
	ms = strncmp(value, "PT", 2) == 0 && strlen(value) < 32 ? iso_duration_ms(value + 2) : number * ms;
	return ms > 0 && ms < 4e9 ? (uint32_t)ms : 0;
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

struct cib_element *cib_section(const struct cib *cib, const char *name)
{
	const struct cib_element *configuration = cib_child(cib->root, "configuration");

	return configuration == NULL ? NULL : cib_child(configuration, name);
}

struct cib_element *cib_first_in(const struct cib *cib, const char *section)
{
	const struct cib_element *found = cib_section(cib, section);

	return found == NULL ? NULL : found->first;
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

static const struct cib_element *pair_in(const struct cib *cib, const struct cib_element *set, const char *name)
{
	for (const struct cib_element *pair = follow_id_ref(cib, set)->first; pair != NULL; pair = pair->next)
		if (cib_is(pair, "nvpair") && strcmp(cib_get(follow_id_ref(cib, pair), "name"), name) == 0)
			return follow_id_ref(cib, pair);
	return NULL;
}

/* Of several sets with the same name in them, the one with the highest rank counts. */
static int32_t rank_of(const struct cib *cib, const struct cib_element *set)
{
	if (strcmp(cib_get(set, "id"), "cib-bootstrap-options") == 0)
		return CIB_INFINITY + 1;
	return cib_number(cib_get(follow_id_ref(cib, set), "score"), 0);
}

static const struct cib_element *find_pair(const struct cib *cib, const struct cib_element *element, const char *set,
					   const char *name)
{
	const struct cib_element *best = NULL;

	for (const struct cib_element *at = element->first; at != NULL; at = at->next)
		if (cib_is(at, set) && pair_in(cib, at, name) != NULL &&
		    (best == NULL || rank_of(cib, at) > rank_of(cib, best)))
			best = at;
	return best == NULL ? NULL : pair_in(cib, best, name);
}

/* A tie between sets is not relied on: Pacemaker 2.1.5 takes the last of them, and find_pair() the first. */
bool cib_is_certain(const struct cib *cib, const struct cib_element *pair)
{
	if (pair == NULL || pair->parent->parent == NULL || cib_child(pair->parent, "rule") != NULL)
		return false;
	for (const struct cib_element *set = pair->parent->parent->first; set != NULL; set = set->next) {
		const struct cib_element *rival =
			cib_is(set, pair->parent->name) ? pair_in(cib, set, cib_get(pair, "name")) : NULL;

		if (rival != NULL && rank_of(cib, set) >= rank_of(cib, pair->parent) &&
		    strcasecmp(cib_get(rival, "value"), cib_get(pair, "value")) != 0)
			return false;
	}
	return true;
}

static const char *certain_value(const struct cib *cib, const struct cib_element *pair)
{
	return cib_is_certain(cib, pair) ? cib_get(pair, "value") : "";
}

const struct cib_element *cib_property(const struct cib *cib, const char *name)
{
	const struct cib_element *properties = cib_section(cib, "crm_config");

	return properties == NULL ? NULL : find_pair(cib, properties, "cluster_property_set", name);
}

const struct cib_element *cib_pair(const struct cib *cib, const struct cib_element *element, const char *set,
				   const char *name)
{
	const struct cib_element *pair = find_pair(cib, element, set, name);
	const struct cib_element *template = template_of(cib, element);

	return pair != NULL || template == NULL ? pair : find_pair(cib, template, set, name);
}

const char *cib_property_value(const struct cib *cib, const char *name)
{
	return certain_value(cib, cib_property(cib, name));
}

bool cib_fencing_is_disabled(const struct cib *cib)
{
	return cib_is_false(cib_property_value(cib, "stonith-enabled"));
}

/* `section` is rsc_defaults or op_defaults. */
static const struct cib_element *find_default(const struct cib *cib, const char *section, const char *name)
{
	const struct cib_element *defaults = cib_section(cib, section);

	return defaults == NULL ? NULL : find_pair(cib, defaults, "meta_attributes", name);
}

const struct cib_element *cib_meta_pair(const struct cib *cib, const struct cib_element *resource, const char *name)
{
	const struct cib_element *pair = NULL;

	for (; pair == NULL && resource != NULL && !cib_is(resource, "resources"); resource = resource->parent)
		pair = cib_pair(cib, resource, "meta_attributes", name);
	return pair != NULL ? pair : find_default(cib, "rsc_defaults", name);
}

const char *cib_meta(const struct cib *cib, const struct cib_element *resource, const char *name)
{
	return certain_value(cib, cib_meta_pair(cib, resource, name));
}

bool cib_has_meta(const struct cib *cib, const char *name)
{
	EACH_ELEMENT(at, cib->root, "primitive")
		if (cib_meta_pair(cib, at, name) != NULL)
			return true;
	return false;
}

/* ---- operations ---- */

static const struct cib_element *first_op(const struct cib *cib, const struct cib_element *resource)
{
	const struct cib_element *operations = resource == NULL ? NULL : cib_child(resource, "operations");

	return operations == NULL ? NULL : follow_id_ref(cib, operations)->first;
}

const struct cib_element *cib_next_op(const struct cib *cib, const struct cib_element *resource,
				      const struct cib_element *op)
{
	const struct cib_element *next = op == NULL ? first_op(cib, resource) : op->next;
	const struct cib_element *inherited;

	if (next != NULL)
		return next;
	inherited = first_op(cib, template_of(cib, resource));
	return op != NULL && inherited != NULL && op->parent == inherited->parent ? NULL : inherited;
}

/* An attribute of the operation, its meta-attribute, or else that of op_defaults; or "". */
static const char *op_value(const struct cib *cib, const struct cib_element *op, const char *name, uint32_t *line)
{
	const struct cib_element *pair = op == NULL ? NULL : find_pair(cib, op, "meta_attributes", name);

	if (op != NULL && cib_has(op, name)) {
		*line = op->line;
		return cib_get(op, name);
	}
	pair = pair != NULL ? pair : find_default(cib, "op_defaults", name);
	*line = pair == NULL ? 0 : pair->line;
	return certain_value(cib, pair);
}

#define DEFAULT_TIMEOUT_MS 20000u /* Pacemaker's default */

static const char *action_value(const struct cib *cib, const struct cib_element *resource, const char *action,
				const char *name)
{
	const struct cib_element *op = cib_next_op(cib, resource, NULL);
	uint32_t line;

	while (op != NULL && !(strcmp(cib_get(op, "name"), action) == 0 && cib_has(op, name)))
		op = cib_next_op(cib, resource, op);
	return op_value(cib, op, name, &line);
}

uint32_t cib_timeout_ms(const struct cib *cib, const struct cib_element *resource, const char *action)
{
	uint32_t ms = cib_time_ms(action_value(cib, resource, action, "timeout"));

	return ms ? ms : DEFAULT_TIMEOUT_MS;
}

const char *cib_stop_on_fail(const struct cib *cib, const struct cib_element *resource)
{
	return action_value(cib, resource, "stop", "on-fail");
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

static uint32_t interval_ms(const struct cib_element *op)
{
	return op == NULL ? 0 : cib_time_ms(cib_get(op, "interval"));
}

/* The enabled (or disabled) monitor with the shortest interval, or NULL. The resource's own monitors replace its template's. */
static const struct cib_element *find_monitor(const struct cib *cib, const struct cib_element *resource, bool enabled)
{
	const struct cib_element *found = NULL;
	uint32_t line;

	for (const struct cib_element *op = NULL; (op = cib_next_op(cib, resource, op)) != NULL;)
		if (strcmp(cib_get(op, "name"), "monitor") == 0 && interval_ms(op) != 0 &&
		    cib_is_false(op_value(cib, op, "enabled", &line)) != enabled &&
		    monitors_role(cib_get(op, "role"), cib_is_promotable(cib, resource)) &&
		    (found == NULL || (op->parent == found->parent && interval_ms(op) < interval_ms(found))))
			found = op;
	return found;
}

uint32_t cib_monitor_ms(const struct cib *cib, const struct cib_element *resource)
{
	return interval_ms(find_monitor(cib, resource, true));
}

bool cib_has_disabled_monitor(const struct cib *cib, const struct cib_element *resource)
{
	return find_monitor(cib, resource, false) != NULL;
}

const char *cib_monitor_on_fail(const struct cib *cib, const struct cib_element *resource, uint32_t *line)
{
	return op_value(cib, find_monitor(cib, resource, true), "on-fail", line);
}

const char *cib_value(const struct cib *cib, const struct cib_element *element, const char *set, const char *name)
{
	const struct cib_element *pair = cib_pair(cib, element, set, name);

	return pair == NULL ? "" : cib_get(pair, "value");
}

const char *cib_shell_word(struct reading *reading, const char *name)
{
	return take_owned(reading, shell_word_copy(name));
}

const struct cib_note *cib_find_note(const struct cib *cib, const char *code)
{
	for (uint32_t i = 0; i < cib->note_count; i++)
		if (strcmp(cib->notes[i].code, code) == 0)
			return &cib->notes[i];
	return NULL;
}
