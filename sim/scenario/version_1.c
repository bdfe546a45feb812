#include "sim/scenario/version_1.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/conf/totem_options.h"
#include "sim/scenario/stepwise.h"
#include "sim/scenario/tags.h"

/* A file has a mark if it meets all conditions of the row. The rows describe files that exist: never change them. */
static const struct generated_mark {
	const char *name_prefix, *description_part, *tag;
	const char *first_line, *comment;
} generated_marks[] = {
	{.name_prefix = "probe-", .tag = "probe"},                  /* probe -o */
	{.description_part = " of votesim swarm --seed "},          /* swarm -o, campaign */
	{.comment = "\n  # injected fault:"},                       /* the same with programs */
	{.description_part = "Found by votesim explore, "},         /* explore -o */
	{.comment = "\n# expected  "},                              /* shrink */
	{.description_part = "Reconstructed from corosync's logs"}, /* record */
	{.tag = STEPWISE_TAG},                                      /* a saved session with programs */
	{.first_line = "scenario: session"},                        /* any saved session without a name */
};

static bool is_open_to_choice(const struct scenario *scenario)
{
	return !scenario->totem.transport && !scenario->conf && !scenario_needs_knet(scenario);
}

void version_1_pin(struct scenario *scenario)
{
	if (is_open_to_choice(scenario))
		totem_set_transport(&scenario->totem, TRANSPORT_UDPU);
	scenario->boot_order = BOOT_ORDER_EARLY;
}

static bool starts_with(const char *text, size_t size, const char *prefix)
{
	return size >= strlen(prefix) && memcmp(text, prefix, strlen(prefix)) == 0;
}

/* A checkout may have changed the line ends. */
static bool has_first_line(const char *text, size_t size, const char *line)
{
	const size_t end = strlen(line);

	return size > end && starts_with(text, size, line) && (text[end] == '\n' || text[end] == '\r');
}

static bool has_mark(const struct scenario *scenario, const char *text, size_t size,
		     const struct generated_mark *mark)
{
	return (!mark->name_prefix || starts_with(scenario->name, strlen(scenario->name), mark->name_prefix)) &&
	       (!mark->description_part || strstr(scenario->description, mark->description_part)) &&
	       (!mark->tag || scenario_has_tag(scenario, mark->tag)) &&
	       (!mark->first_line || (text && has_first_line(text, size, mark->first_line))) &&
	       (!mark->comment || (text && memmem(text, size, mark->comment, strlen(mark->comment))));
}

void version_1_migrate_generated(struct scenario *scenario, const char *text, size_t size)
{
	const char *next_document;

	if (!is_open_to_choice(scenario))
		return;
	next_document = text ? memmem(text, size, "\n---", strlen("\n---")) : NULL;
	if (next_document)
		size = (size_t)(next_document - text);
	for (size_t i = 0; i < countof(generated_marks); i++)
		if (has_mark(scenario, text, size, &generated_marks[i]))
			version_1_pin(scenario);
}
