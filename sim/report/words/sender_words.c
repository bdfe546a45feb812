#include "sim/report/words/sender_words.h"

#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/report/words/observations.h"
#include "sim/scenario/request_keys.h"
#include "sim/world/sender_event.h"

#define FAULTS_SHOWN 8u

static void print_sent_command(const struct scenario *scenario, const struct observation *seen, FILE *to)
{
	const struct sender_event event = sender_event_decode(seen->number);
	char id[NODE_ROOM];

	if (sent_is_request(event.kind))
		fprintf(to, "request " WORD_FORMAT, (uint32_t)seen->context);
	else
		fprintf(to, "the %s command", sent_kind_name(event.kind));
	fprintf(to, " on node %s ", node_called(scenario, seen->node, id));
	if (event.action == SENDER_STARTS_COMMAND)
		fputs("begins", to);
	else if (!event.status)
		fputs(sent_is_request(event.kind) ? "is acknowledged" : "succeeds", to);
	else
		fprintf(to, "fails with status %u%s", event.status, *seen->text ? ": " : "");
	put_printable(to, seen->text);
}

bool print_sender_event(const struct scenario *scenario, const struct observation *seen, FILE *to)
{
	static const char *const texts[SENDER_ACTION_COUNT] = {
		[SENDER_BEGINS_CHECK] = "a check begins",
		[SENDER_HAS_LAST_STATES] = "the check ends",
		[SENDER_ABANDONS_CHECK] = "a change in the cluster interrupts the check",
	};
	const char *text = texts[sender_event_decode(seen->number).action];

	if (is_sent_command(seen))
		print_sent_command(scenario, seen, to);
	else if (text)
		fputs(text, to);
	return text || is_sent_command(seen);
}

/* The first step starts the cluster. */
char *faults_before_verdict(const struct scenario *scenario, const struct verdict *verdict)
{
	uint32_t steps[FAULTS_SHOWN], count = 0;
	struct text_stream text;
	FILE *to = text_open(&text);

	for (uint32_t i = verdict->faults_from_plus_one - 1; i <= verdict->step && i < scenario->step_count; i++)
		if (i && step_is_fault_or_repair(scenario, &scenario->steps[i]))
			steps[count++ % FAULTS_SHOWN] = i;
	if (count > FAULTS_SHOWN)
		fprintf(to, "(%u more)", count - FAULTS_SHOWN);
	for (uint32_t i = count > FAULTS_SHOWN ? count - FAULTS_SHOWN : 0; i < count; i++) {
		fputs(i ? "; " : "", to);
		wording_step(scenario, steps[i % FAULTS_SHOWN], to);
	}
	return text_close(&text);
}
