/* What the page tells, made part by part; and the groups of services that it tells of. */
#include "sim/search/outage/outage_analysis.h"

#include <stdarg.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"

/* ---- memory ---- */

void *tell_room(struct tell *tell, size_t count, size_t size)
{
	void *room = arena_alloc(&tell->memory, count, size);

	if (room == NULL)
		memory_out();
	return room;
}

const char *tell_text(struct tell *tell, const char *format, ...)
{
	va_list arguments;
	char *text, *shown, *kept;

	va_start(arguments, format);
	if (vasprintf(&text, format, arguments) < 0)
		memory_out();
	va_end(arguments);
	shown = printable_copy(text);
	kept = tell_room(tell, strlen(shown) + 1, 1);
	memcpy(kept, shown, strlen(shown) + 1);
	free(shown);
	free(text);
	return kept;
}

/* ---- what the parts share ---- */

bool tell_is_cut(enum outage_kind kind)
{
	return kind == OUTAGE_CUT_OFF || kind == OUTAGE_HALVES || kind == OUTAGE_SHORT_CUT;
}

bool tell_has(const struct tell_group *group, uint32_t service)
{
	for (uint32_t i = 0; i < group->count; i++)
		if (group->services[i] == service)
			return true;
	return false;
}

uint32_t tell_where(const struct tell *tell, const struct outcome_play *play, uint32_t group, uint64_t at_ns)
{
	const struct tell_group *asked = &tell->groups[group];
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < asked->count; i++) {
		const struct cib_service *service = &tell->outcome->services.services[asked->services[i]];

		nodes |= outcome_where(play, asked->services[i], service->kind == CIB_PROMOTABLE, at_ns);
	}
	return nodes;
}

/* A short cut and its end are one failure. */
uint64_t tell_until(const struct outcome_story *story, const struct outcome_play *play, uint32_t event)
{
	if (story->events[event].kind == OUTAGE_SHORT_CUT && event + 1 < story->event_count)
		event++;
	return event + 1 < story->event_count ? play->event_ns[event + 1] : play->end_ns;
}

/* ---- nodes ---- */

/* The domain that all nodes share, from its dot on; "": there is none. */
static const char *shared_domain(const struct outcome *outcome)
{
	const char *domain = strchr(outcome->nodes[0], '.');

	for (uint32_t i = 1; domain != NULL && i < outcome->node_count; i++) {
		const char *other = strchr(outcome->nodes[i], '.');

		if (other == NULL || strcmp(other, domain) != 0)
			return "";
	}
	/* An address is no name in a domain. */
	return domain == NULL || strspn(outcome->nodes[0], "0123456789.") == strlen(outcome->nodes[0]) ? "" : domain;
}

static void name_nodes(struct tell *tell)
{
	const char *domain = shared_domain(tell->outcome);

	for (uint32_t i = 0; i < tell->outcome->node_count; i++) {
		const char *name = tell->outcome->nodes[i];

		tell->nodes[i] = tell_text(tell, "%.*s", (int)(strlen(name) - strlen(domain)), name);
	}
}

/* ---- groups ---- */

/* Can it be in one place only? */
static bool has_place(const struct cib_service *service)
{
	return service->kind == CIB_SINGLE || (service->kind == CIB_PROMOTABLE && service->promoted_max < 2);
}

/* The group of the CIB that holds the most of them, or the first of them. */
static const char *name_group(struct tell *tell, const struct tell_group *group)
{
	const struct cib_service *services = tell->outcome->services.services;
	const char *name = services[group->services[0]].id;
	uint32_t most = 1;

	for (uint32_t i = 0; i < group->count; i++) {
		const char *top = services[group->services[i]].top;
		uint32_t count = 0;

		for (uint32_t j = 0; j < group->count; j++)
			count += strcmp(services[group->services[j]].top, top) == 0;
		if (count <= most)
			continue;
		most = count;
		name = top;
	}
	return tell_text(tell, "%s", name);
}

static struct tell_group *group_of(struct tell *tell, const struct cib_service *service)
{
	const struct cib_service *services = tell->outcome->services.services;
	bool everywhere = !has_place(service);

	for (uint32_t i = 0; i < tell->group_count; i++) {
		struct tell_group *group = &tell->groups[i];

		if (group->everywhere == everywhere &&
		    (everywhere || services[group->services[0]].colocation == service->colocation))
			return group;
	}
	tell->groups[tell->group_count].services =
		tell_room(tell, tell->outcome->services.count, sizeof(*tell->groups->services));
	tell->groups[tell->group_count].everywhere = everywhere;
	return &tell->groups[tell->group_count++];
}

/* Where it is before anything fails, in all plays. */
static uint32_t home_of(const struct tell *tell, uint32_t group)
{
	uint32_t home = 0;

	for (uint32_t i = 0; i < tell->outcome->story_count; i++) {
		const struct outcome_story *story = &tell->outcome->stories[i];

		for (uint32_t j = 0; j < story->play_count; j++)
			if (story->plays[j].trouble == NULL && story->event_count != 0)
				home |= tell_where(tell, &story->plays[j], group, story->plays[j].event_ns[0] - 1);
	}
	return home;
}

/* In no play: then no failure can be to blame. */
static bool never_ran(const struct tell *tell, uint32_t service)
{
	if (tell->plays == tell->troubled)
		return false;
	for (uint32_t i = 0; i < tell->outcome->story_count; i++) {
		const struct outcome_story *story = &tell->outcome->stories[i];

		for (uint32_t j = 0; j < story->play_count; j++)
			if (story->plays[j].trouble == NULL && outcome_ran(tell->outcome, &story->plays[j], service))
				return false;
	}
	return true;
}

/* What is in one place comes first. */
void tell_make_groups(struct tell *tell)
{
	const struct cib_services *services = &tell->outcome->services;

	tell->groups = tell_room(tell, services->count, sizeof(*tell->groups));
	tell->idle = (struct tell_group){.name = "down",
					 .services = tell_room(tell, services->count, sizeof(*tell->idle.services))};
	for (uint32_t pass = 0; pass < 2; pass++)
		for (uint32_t i = 0; i < services->count; i++) {
			struct tell_group *group;

			if (has_place(&services->services[i]) != (pass == 0))
				continue;
			group = never_ran(tell, i) ? &tell->idle : group_of(tell, &services->services[i]);
			group->services[group->count++] = i;
		}
	for (uint32_t i = 0; i < tell->group_count; i++) {
		tell->groups[i].name = tell->groups[i].everywhere ? "everywhere" : name_group(tell, &tell->groups[i]);
		tell->groups[i].home = home_of(tell, i);
	}
}

/* ---- all ---- */

static void count_plays(struct tell *tell)
{
	for (uint32_t i = 0; i < tell->outcome->story_count; i++) {
		const struct outcome_story *story = &tell->outcome->stories[i];

		tell->stories += story->play_count != 0;
		tell->plays += story->play_count;
		for (uint32_t j = 0; j < story->play_count; j++)
			tell->troubled += story->plays[j].trouble != NULL;
	}
}

void tell_make(struct tell *tell, const struct outcome *outcome)
{
	*tell = (struct tell){.outcome = outcome};
	name_nodes(tell);
	count_plays(tell);
	tell_make_groups(tell);
	tell_make_table(tell);
	tell_make_findings(tell);
	tell_make_shots(tell);
}

void tell_free(struct tell *tell)
{
	arena_free(tell->memory.blocks);
	*tell = (struct tell){0};
}
