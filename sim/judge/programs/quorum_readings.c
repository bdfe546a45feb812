/*
 * A read is observed only as a number of events, and an event's content only when it is queued. So each connection keeps
 * the position of the run of equal events at the end of its queue. For example, a suspended program has three events:
 *
 *     1: quorate    2: not quorate    3: not quorate
 *
 * Reading event 2 or 3 tells it that quorum is lost. Reading an earlier event leaves that open, and so does the nodelist
 * of a new ring, from which a program may count the votes itself. An open reading never counts against the program.
 */
#include "sim/judge/programs/quorum_readings.h"

#include "sim/base/ensure.h"
#include "sim/judge/judge.h"
#include "sim/world/library_call.h"
#include "sim/world/program_event.h"
#include "sim/world/request_event.h"

struct event_queue {
	uint32_t queued, read;
	uint32_t first, last; /* of the final run, counted from 1; 0: no event has had the state */
	enum reading_value value;
	uint8_t reserved[7];
};

size_t quorum_readings_size(const struct scenario *scenario)
{
	if (!scenario->quorum_need_count && !scenario->role_count)
		return 0;
	return scenario->program_count * sizeof(struct quorum_reading) +
	       scenario->client_count * sizeof(struct event_queue);
}

static struct quorum_reading *all_readings(const struct judge *judge)
{
	ALWAYS(judge->check->readings_at);
	return (void *)((char *)judge->check + judge->check->readings_at);
}

const struct quorum_reading *quorum_reading_of(const struct judge *judge, uint32_t program)
{
	ALWAYS(program < judge->scenario->program_count);
	return &all_readings(judge)[program];
}

static struct event_queue *event_queue_of(const struct judge *judge, uint32_t client)
{
	ALWAYS(client < judge->scenario->client_count);
	return (struct event_queue *)(void *)&all_readings(judge)[judge->scenario->program_count] + client;
}

static void note_reading(struct quorum_reading *reading, uint64_t now_ns, enum reading_source source,
			 enum reading_value value)
{
	if (value != reading->value) {
		reading->since_ns = now_ns;
		reading->first_source = source;
	}
	if (value != READING_LACKS_QUORUM)
		reading->hopeful_ns = now_ns;
	reading->time_ns = now_ns;
	reading->source = source;
	reading->value = value;
}

static void note_queued_event(const struct judge *judge, struct quorum_reading *reading, struct event_queue *queue)
{
	const struct observation *seen = judge->seen;
	enum reading_value value = READING_IS_OPEN;

	queue->queued++;
	if (seen->notification->kind == VQ_QUORUM) {
		value = reading->sent_value = seen->notification->quorate ? READING_HAS_QUORUM : READING_LACKS_QUORUM;
		reading->sent_ns = seen->time_ns;
	} else if (seen->notification->kind != VQ_NODELIST || !judge_node(judge, seen->node)->in_sync) {
		return;
	}
	if (!queue->first || value != queue->value)
		queue->first = queue->queued;
	queue->last = queue->queued;
	queue->value = value;
}

static void note_read_events(const struct observation *seen, struct quorum_reading *reading,
			     struct event_queue *queue)
{
	const uint32_t before = queue->read;

	queue->read += seen->count;
	if (before >= queue->last || !seen->count)
		return;
	if (before + 1 < queue->first)
		note_reading(reading, seen->time_ns, READING_CALLBACK, READING_IS_OPEN);
	if (queue->read >= queue->first)
		note_reading(reading, seen->time_ns, READING_CALLBACK, queue->value);
}

static void follow_client(const struct judge *judge, struct quorum_reading *reading, struct event_queue *queue)
{
	const struct observation *seen = judge->seen;
	const bool is_query = seen->verb == VERB_GETINFO || seen->verb == VERB_GETQUORATE;

	if (seen->kind == OBSERVE_CALL && seen->verb == VERB_INITIALIZE)
		*queue = (struct event_queue){};
	else if (seen->kind == OBSERVE_QUEUED)
		note_queued_event(judge, reading, queue);
	else if (seen->kind == OBSERVE_READ)
		note_read_events(seen, reading, queue);
	else if (seen->kind == OBSERVE_REPLY && seen->number == VQ_ERR_LIBRARY)
		note_reading(reading, seen->time_ns, READING_ERROR, READING_LACKS_QUORUM);
	else if (seen->kind == OBSERVE_REPLY && seen->number == VQ_OK && is_query && seen->reply)
		note_reading(reading, seen->time_ns, READING_ANSWER,
			     seen->reply->info.flags & VQ_INFO_QUORATE ? READING_HAS_QUORUM : READING_LACKS_QUORUM);
}

void quorum_readings_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const struct program_event *event = program_event_of(seen, (uint32_t)seen->context);

	if (seen->program_plus_one)
		follow_client(judge, &all_readings(judge)[seen->program_plus_one - 1],
			      event_queue_of(judge, seen->client));
	else if (event->kind == PROGRAM_STARTS)
		all_readings(judge)[seen->context] = (struct quorum_reading){};
	else if (event->kind == PROGRAM_FAILS_CALL &&
		 error_of_errno(library_call_decode(event->count).error) == VQ_ERR_LIBRARY)
		note_reading(&all_readings(judge)[seen->context], seen->time_ns, READING_ERROR, READING_LACKS_QUORUM);
}

static void say_notice(char text[512], const char *what, enum reading_value value, uint64_t time_ns)
{
	say(text, "%s%s at ", what,
	    value == READING_IS_OPEN      ? ""
	    : value == READING_HAS_QUORUM ? " with quorum"
					  : " without quorum");
	say_seconds(text, time_ns / SCENARIO_MS);
}

static void say_reading(char text[512], enum reading_source source, enum reading_value value, uint64_t time_ns)
{
	ALWAYS(source != READING_NONE);
	if (source == READING_ERROR)
		say_notice(text, "got CS_ERR_LIBRARY", READING_IS_OPEN, time_ns);
	else
		say_notice(text, source == READING_ANSWER ? "got an answer" : "read a callback", value, time_ns);
}

void say_first_reading(char text[512], const struct quorum_reading *reading)
{
	say_reading(text, reading->first_source, reading->value, reading->since_ns);
}

void say_latest_notice(char text[512], const struct quorum_reading *reading)
{
	if (reading->source > READING_CALLBACK && reading->time_ns >= reading->sent_ns)
		say_reading(text, reading->source, reading->value, reading->time_ns);
	else if (reading->sent_ns)
		say_notice(text, "was sent a callback", reading->sent_value, reading->sent_ns);
	else
		say(text, "was sent no quorum callback, and made no query");
}
