#include "sim/world/program_event.h"

#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Of two flags, the later row counts. */
static const struct {
	uint32_t flags;
	enum program_event_kind kind;
} logged_events[] = {
	{LOG_LINGERS, PROGRAM_DETACHES},
	{LOG_LAST_EXIT, PROGRAM_LAST_EXITS},
	{LOG_MUTE, PROGRAM_CLOSES_OUTPUT},
	{LOG_REFUSED, PROGRAM_IS_REFUSED},
	{LOG_DESCRIPTORS, PROGRAM_HAS_DESCRIPTORS},
	{LOG_CRASH, PROGRAM_CRASHES},
	{LOG_IDLE_DESCRIPTORS, PROGRAM_IDLED_WITH},
	{LOG_DESCRIPTORS | LOG_IDLE_DESCRIPTORS, PROGRAM_KEEPS_DESCRIPTORS},
	{LOG_RESTING_DESCRIPTORS, PROGRAM_RESTS_WITH},
	{LOG_STEADY_DESCRIPTORS, PROGRAM_HAS_STEADY_COUNT},
	{LOG_SPIN, PROGRAM_SPINS},
	{LOG_HOT_RETRY, PROGRAM_RETRIES_HOT},
	{LOG_STUCK, PROGRAM_IS_STUCK},
	{LOG_PROCESS_BEGINS, PROGRAM_FORKS},
	{LOG_PROCESS_EXECUTES, PROGRAM_EXECUTES},
	{LOG_PROCESS_ENDS, PROGRAM_LOSES_PROCESS},
	{LOG_UNORDERED, PROGRAM_MIXES_LINES},
	{LOG_FAILED_MULTICAST, PROGRAM_FAILS_MULTICAST},
	{LOG_CONNECTS, PROGRAM_CONNECTS},
	{LOG_CLIENTS_GONE, PROGRAM_LOSES_CLIENTS},
	{LOG_FAILED_CALL, PROGRAM_FAILS_CALL},
	{LOG_CALL_SITE, PROGRAM_CALLS_FROM},
};

/* The first number of the text is the event's value, and a process's name is in quotes. */
static struct program_event decode_logged(uint64_t flags, const char *text)
{
	const char *name = strchr(text, '\''), *end = strrchr(text, '\'');
	struct program_event event = {.count = (uint32_t)strtoul(text + strcspn(text, "0123456789"), NULL, 10),
				      .was_handled = flags & LOG_HANDLED && flags & LOG_CRASH,
				      .was_dismissed = flags & LOG_HANDLED && flags & LOG_PROCESS_ENDS,
				      .has_reached_quorum = flags & LOG_TO_QUORUM,
				      .has_reached_cpg = flags & LOG_TO_CPG,
				      .feeds_pipe = flags & LOG_FEEDS_PIPE,
				      .is_exact = strncmp(text, EXACT_END_TEXT, strlen(EXACT_END_TEXT)) == 0,
				      .is_runaway = flags & LOG_RUNAWAY && flags & LOG_SPIN};

	for (size_t i = 0; i < countof(logged_events); i++)
		if ((flags & logged_events[i].flags) == logged_events[i].flags)
			event.kind = logged_events[i].kind;
	if (name && name != end)
		(void)snprintf(event.name, sizeof event.name, "%.*s", (int)(end - name - 1), name + 1);
	for (uint32_t i = 0; i < SANITIZER_COUNT && end && event.kind == PROGRAM_CONNECTS; i++)
		event.sanitizers |= (uint8_t)((strstr(end, sanitizer_name(i)) != NULL) << i);
	return event;
}

struct program_event program_event_decode(const struct observation *seen)
{
	switch (seen->kind) {
	case OBSERVE_PROGRAM_STARTED:
		return (struct program_event){.kind = PROGRAM_STARTS};
	case OBSERVE_PROGRAM_LINE:
		return (struct program_event){.kind = PROGRAM_PRINTS};
	case OBSERVE_PROGRAM_ENDED:
		return (struct program_event){.kind = PROGRAM_FIRST_EXITS, .status = (uint32_t)seen->number};
	default:
		return decode_logged(seen->number, seen->text);
	}
}
