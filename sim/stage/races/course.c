#include "sim/stage/races/course.h"

#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"
#include "sim/world/state.h"

struct node_course {
	uint64_t events, times;
	uint32_t member_count;
};

static uint64_t mixed(uint64_t digest, uint64_t value)
{
	return XXH3_64bits_withSeed(&value, sizeof value, digest);
}

static bool is_part_of_course(const struct observation *seen)
{
	switch (seen->kind) {
	case OBSERVE_NODE_UP:
	case OBSERVE_NODE_DOWN:
	case OBSERVE_RING:
	case OBSERVE_ACTIVATED:
	case OBSERVE_PRIMARY:
		return true;
	case OBSERVE_DEVICE:
		return seen->number == DEVICE_CASTS_VOTE || seen->number == DEVICE_CASTS_NO_VOTE;
	default:
		return false;
	}
}

/* A bare `expect` looks back at the step before it. */
static bool excludes_output(const struct scenario *scenario, uint32_t step)
{
	for (uint32_t i = step; i < scenario->step_count && (i == step || scenario->steps[i].verb == VERB_NONE); i++)
		if (scenario->steps[i].expect.output_exclude_count)
			return true;
	return false;
}

static void note_ring(struct course_recorder *recorder, const struct observation *seen)
{
	uint32_t *member_count = &recorder->nodes[seen->node].member_count;

	if (*member_count && seen->count > *member_count && recorder->world->knet &&
	    excludes_output(recorder->world->scenario, seen->step))
		recorder->excluding_join_plus_one = seen->step + 1;
	*member_count = seen->count;
}

static void add_event(void *ctx, const struct world_view *, const struct observation *seen)
{
	struct course_recorder *recorder = ctx;
	struct node_course *node;
	uint64_t event;

	if (seen->kind == OBSERVE_STEP_BEGIN)
		recorder->step_ns = seen->time_ns;
	if (!is_part_of_course(seen) || seen->node >= recorder->node_count)
		return;
	event = mixed((uint64_t)seen->step << 32 | seen->kind, seen->number);
	if (seen->kind == OBSERVE_RING) {
		event = XXH3_64bits_withSeed(seen->nodes, seen->count * sizeof *seen->nodes, event);
		note_ring(recorder, seen);
	}
	node = &recorder->nodes[seen->node];
	node->events = mixed(node->events, event);
	node->times = mixed(mixed(node->times, event), seen->time_ns - recorder->step_ns);
}

void course_follow(struct course_recorder *recorder, struct stage *stage)
{
	NEVER(recorder->nodes);
	recorder->world = stage->world;
	recorder->node_count = stage->scenario->node_count;
	recorder->nodes = allocate(recorder->node_count, sizeof *recorder->nodes);
	stage_observe(stage, (struct observer){.ctx = recorder, .observe = add_event, .is_passive = true});
}

/* A further answer is a time, which programs may shift. */
void course_add_question(struct course_recorder *recorder, const struct race_question *question)
{
	const uint32_t fields[] = {question->kind, question->answer_count, question->further_answer != 0};

	recorder->questions =
		XXH3_64bits_withSeed(fields, sizeof fields, mixed(recorder->questions, question->stream));
}

struct course course_end(struct course_recorder *recorder)
{
	struct course course = {.questions = recorder->questions,
				.excluding_join_plus_one = recorder->excluding_join_plus_one};

	for (uint32_t node = 0; node < recorder->node_count; node++) {
		course.events = mixed(course.events, recorder->nodes[node].events);
		course.times = mixed(course.times, recorder->nodes[node].times);
	}
	free(recorder->nodes);
	*recorder = (struct course_recorder){0};
	return course;
}
