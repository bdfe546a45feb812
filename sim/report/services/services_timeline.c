/* What happened around a finding: what the story did, who was turned off, who started what. */
#include <string.h>

#include "sim/search/outage/outage_text.h"

#define TOGETHER_NS 10000000000u /* what a node starts within so much time is told at once */

struct timeline {
	struct tell *tell;
	const struct tell_finding *finding;
	const struct outcome_story *story;
	const struct outcome_play *play;
	uint64_t from_ns, until_ns;
	struct tell_moment *moments;
	uint32_t count;
};

static void add_moment(struct timeline *timeline, uint64_t ns, const char *words)
{
	uint32_t at = timeline->count++;

	while (at > 0 && timeline->moments[at - 1].ns > ns) {
		timeline->moments[at] = timeline->moments[at - 1];
		at--;
	}
	timeline->moments[at] = (struct tell_moment){ns, words};
}

static void add_events(struct timeline *timeline)
{
	uint32_t last = timeline->finding->event + 1;

	for (uint32_t i = 0; i <= last && i < timeline->story->event_count; i++)
		add_moment(timeline, timeline->play->event_ns[i],
			   tell_happening(timeline->tell, &timeline->story->events[i]));
}

static bool is_under_way(const struct timeline *timeline, uint64_t ns)
{
	return ns >= timeline->from_ns && ns < timeline->until_ns;
}

static void add_downs(struct timeline *timeline)
{
	struct tell *tell = timeline->tell;

	for (uint32_t i = 0; i < timeline->play->down_count; i++) {
		const struct outcome_down *down = &timeline->play->downs[i];

		if (!down->fenced || !is_under_way(timeline, down->from_ns))
			continue;
		add_moment(timeline, down->from_ns,
			   down->by == OUTAGE_NOBODY ? tell_text(tell, "%s is turned off", tell->nodes[down->node])
						     : tell_text(tell, "%s turns %s off", tell->nodes[down->by],
								 tell->nodes[down->node]));
	}
}

/* "mounts fs", "takes ip" */
static const char *deed(struct tell *tell, const struct outcome_stay *stay)
{
	static const struct {
		const char *agent, *verb;
	} verbs[] = {{":Filesystem", "mounts"}, {":IPaddr", "takes"},  {":IPaddr2", "takes"},
		     {":IPv6addr", "takes"},    {":LVM", "activates"}, {":LVM-activate", "activates"},
		     {":exportfs", "exports"}};
	const struct cib_service *service = &tell->outcome->services.services[stay->service];
	const char *type = strrchr(service->agent, ':'), *verb = stay->promoted ? "promotes" : "starts";

	for (size_t i = 0; i < sizeof(verbs) / sizeof(*verbs); i++)
		if (type != NULL && strcmp(type, verbs[i].agent) == 0)
			verb = verbs[i].verb;
	return tell_text(tell, "%s %s", verb, service->id);
}

/* Of a promotable service only its promotion matters. */
static bool is_told(const struct timeline *timeline, const struct outcome_stay *stay)
{
	const struct cib_service *service = &timeline->tell->outcome->services.services[stay->service];

	if (!is_under_way(timeline, stay->from_ns) || stay->promoted != (service->kind == CIB_PROMOTABLE))
		return false;
	for (uint32_t i = 0; i < timeline->tell->group_count; i++)
		if (timeline->finding->groups[i] && tell_has(&timeline->tell->groups[i], stay->service))
			return true;
	return false;
}

static void add_starts(struct timeline *timeline)
{
	struct tell *tell = timeline->tell;
	const struct outcome_stay *stays = timeline->play->stays;
	bool *told = tell_room(tell, timeline->play->stay_count, sizeof(*told));

	for (uint32_t i = 0; i < timeline->play->stay_count; i++) {
		const char *words;

		if (told[i] || !is_told(timeline, &stays[i]))
			continue;
		words = tell_text(tell, "%s %s", tell->nodes[stays[i].node], deed(tell, &stays[i]));
		for (uint32_t j = i + 1; j < timeline->play->stay_count; j++) {
			if (told[j] || stays[j].node != stays[i].node || !is_told(timeline, &stays[j]) ||
			    stays[j].from_ns - stays[i].from_ns > TOGETHER_NS)
				continue;
			told[j] = true;
			words = tell_text(tell, "%s, %s", words, deed(tell, &stays[j]));
		}
		add_moment(timeline, stays[i].from_ns, words);
	}
}

struct tell_moment *tell_timeline(struct tell *tell, const struct tell_finding *finding, uint32_t *count)
{
	const struct outcome_story *story = &tell->outcome->stories[finding->story];
	const struct outcome_play *play = &story->plays[finding->play];
	struct timeline timeline = {.tell = tell,
				    .finding = finding,
				    .story = story,
				    .play = play,
				    .from_ns = play->event_ns[0],
				    .until_ns = tell_until(story, play, finding->event)};

	timeline.moments = tell_room(tell, story->event_count + play->down_count + play->stay_count + 1,
				     sizeof(*timeline.moments));
	add_events(&timeline);
	add_downs(&timeline);
	add_starts(&timeline);
	*count = timeline.count;
	return timeline.moments;
}
