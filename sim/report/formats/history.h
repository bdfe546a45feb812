/*
 * All that happened in a run, kept in memory for a report that is looked at.
 *
 * Each event is what a full trace says of it (votesim(1), THE TRACE), split into
 * when and where, and the rest as a numbered text: a million messages have few
 * different ones. Some kinds of event are the history's own: "state", a node's
 * getinfo whenever it has changed, "reach" with who reaches whom, "signal", and the
 * "deadline" or "check" of a verdict. checker_events.h adds more.
 * An event of a program's account has its "owner" instead of a client.
 */
#ifndef SIM_REPORT_FORMATS_HISTORY_H
#define SIM_REPORT_FORMATS_HISTORY_H

#include <stdio.h>

#include "sim/base/text_set.h"
#include "sim/stage/trace.h"
#include "sim/stage/watcher.h"

#define HISTORY_WITH_MESSAGES_MAX 4000000u /* events; messages come no more then */
#define HISTORY_MAX 8000000u               /* nothing comes any more */

struct history_event {
	uint64_t time_ns;
	uint32_t step;
	uint32_t node;   /* index; UINT32_MAX: none */
	uint32_t client; /* index; UINT32_MAX: none */
	uint32_t text;   /* into texts: the members of a JSON object, without its braces */
};

struct history_moment { /* of a verdict */
	uint64_t time_ns;
	bool is_deadline;
};

struct history {
	const struct scenario *scenario;
	struct history_event *events; /* owned */
	uint64_t count;
	struct texts texts;
	struct trace trace;             /* gives the words */
	struct vq_info *last;           /* by node, as last told; node_id 0: not told since it came up; owned */
	uint32_t touched;               /* the node of the last observation, whose state may have changed since */
	struct checker_events *checker; /* owned */
	const struct judge *judge;      /* NULL until the first sample */
	struct history_moment *moments; /* owned */
	uint32_t moment_count;
	uint32_t touched_step;
	uint64_t touched_ns;
	uint64_t messages_end_ns, end_ns; /* when they ended to be kept; UINT64_MAX: they did not */
	bool have_steps_ended;            /* only with programs */
};

/* Leaves the history. */
extern const struct watcher history_watcher;
#define HISTORY_WORDS 128
/* False: what is left out of it, and from when on, in words. */
bool history_is_whole(const struct history *history, char *what, size_t size);

/* For checker_events.c. The number of a text, which this frees. */
uint32_t history_text(struct history *history, char *text);
/* Adds an event at the time of the last observation. */
void history_add(struct history *history, uint32_t node, uint32_t text);
/* Appends a member with a user's name to such a text. */
void history_print_name(FILE *to, const char *key, const char *name);

#endif
