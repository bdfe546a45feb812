#include "sim/report/words/instance_table.h"

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/judge/programs/roles.h"
#include "sim/report/words/program_events.h"
#include "sim/scenario/program_clients.h"
#include "sim/world/log_flags.h"
#include "sim/world/request_event.h"

#define INSTANCES_SHOWN 5u /* and those that the verdict names */
#define EVENT_BYTES 160u

/* An instance shows its latest event of each. */
enum event_topic {
	TOPIC_QUORUM = 1,
	TOPIC_GROUP = 2,
	TOPIC_ROLE = 4,
	TOPIC_STATE = 8,
	TOPIC_LINE = 16,
	TOPIC_EXIT = 32,
	TOPIC_FAILED_MULTICAST = 64
};
#define TOPIC_COUNT 7u

static uint32_t topics_of_line(const struct scenario *scenario, const char *line)
{
	uint32_t topics = TOPIC_LINE;

	for (uint32_t i = 0; i < scenario->quorum_need_count; i++)
		if (role_change_of(&scenario->quorum_needs[i].role, line) != ROLE_STAYS)
			topics |= TOPIC_ROLE;
	for (uint32_t i = 0; i < scenario->agreement_count; i++)
		if (scenario->agreements[i].text && line_contains(line, scenario->agreements[i].text))
			topics |= TOPIC_STATE;
	return topics;
}

static uint32_t topics_of(const struct scenario *scenario, const struct account_event *event)
{
	switch (event->kind) {
	case OBSERVE_CALLBACK:
		return ((const struct vq_notification *)event->payload)->kind == VQ_QUORUM ? TOPIC_QUORUM : 0;
	case OBSERVE_REPLY:
		return event->verb == VERB_GETQUORATE ? TOPIC_QUORUM : 0;
	case OBSERVE_REQUEST:
		return ((const struct request_event *)event->payload)->phase == REQUEST_CONFCHG ? TOPIC_GROUP : 0;
	case OBSERVE_PROGRAM_LINE:
		return topics_of_line(scenario, event->payload);
	case OBSERVE_LOG:
		return event->number & LOG_FAILED_MULTICAST ? TOPIC_FAILED_MULTICAST : 0;
	case OBSERVE_PROGRAM_ENDED:
		return TOPIC_EXIT;
	default:
		return 0;
	}
}

/* The latest first. Its start stands for an instance that has done nothing since. */
static uint32_t select_events(const struct run_result *result, uint32_t program, const struct account_event *event,
			      const struct account_event *selected[TOPIC_COUNT])
{
	uint32_t count = 0, seen = 0;

	while (event != result->accounts.events) {
		uint32_t topics;

		if ((--event)->program != program)
			continue;
		topics = topics_of(result->scenario, event);
		/* An exit with 0 before other events is that of a daemon's parent. */
		if (topics == TOPIC_EXIT && count && !event->number)
			continue;
		if (topics & ~seen || (!count && event->kind == OBSERVE_PROGRAM_STARTED))
			selected[count++] = event;
		seen |= topics;
		if (event->kind == OBSERVE_PROGRAM_STARTED)
			break;
	}
	ALWAYS(count <= TOPIC_COUNT);
	return count;
}

static void print_instance(FILE *to, const struct run_result *result, uint32_t program,
			   const struct account_event *end, int width)
{
	const struct account_event *events[TOPIC_COUNT];
	const char *name = result->scenario->programs[program].name;

	for (uint32_t i = select_events(result, program, end, events); i-- > 0; name = "") {
		const struct observation observation = account_observation(events[i]);
		const unsigned long long ms = events[i]->time_ns / SCENARIO_MS;
		char *text = program_event_text(result->scenario, &observation);
		const size_t size = utf8_cut(text, strlen(text), EVENT_BYTES);

		(void)fprintf(to, "%-*s  %3llu.%03llu s  %.*s%s\n", width, name, ms / 1000, ms % 1000, (int)size,
			      text, text[size] ? "..." : "");
		free(text);
	}
}

static bool is_peer(const struct scenario *scenario, const struct verdict *verdict, uint32_t program)
{
	const uint32_t named = verdict->programs[0] - 1;

	if (verdict->faults_from_plus_one) /* its list of faults needs the space */
		return program == named || program + 1 == verdict->programs[1];
	for (uint32_t i = 0; i < scenario->quorum_need_count; i++)
		if (role_has_program(&scenario->quorum_needs[i].role, named) &&
		    role_has_program(&scenario->quorum_needs[i].role, program))
			return true;
	return program_declared_name(&scenario->programs[program]) ==
	       program_declared_name(&scenario->programs[named]);
}

char *instance_table(const struct run_result *result, const struct verdict *verdict, const struct account_event *end)
{
	const struct scenario *scenario = result->scenario;
	struct text_stream text;
	FILE *to = text_open(&text);
	uint32_t shown = 0, omitted = 0;
	size_t width = 0;

	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (is_peer(scenario, verdict, i) && strlen(scenario->programs[i].name) > width)
			width = strlen(scenario->programs[i].name);
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		if (!is_peer(scenario, verdict, i))
			continue;
		if (shown++ < INSTANCES_SHOWN || i + 1 == verdict->programs[0] || i + 1 == verdict->programs[1])
			print_instance(to, result, i, end, (int)width);
		else
			omitted++;
	}
	if (omitted)
		(void)fprintf(to, "(%u more)\n", omitted);
	if (*text_close(&text))
		text.text[text.size - 1] = '\0';
	return text.text;
}
