/* What came of one play: watches a run, and leaves an outcome_play. */
#ifndef SIM_SEARCH_OUTAGE_SERVICE_RECORD_H
#define SIM_SEARCH_OUTAGE_SERVICE_RECORD_H

#include "sim/search/outage/outage_sequences.h"
#include "sim/stage/watcher.h"

struct record_settings {
	const struct outcome *outcome; /* its services */
	const struct outcome_story *story;
	const struct story_script *script;
	bool *is_over; /* set with the story's end: what comes after it counts no more */
};

/* Settings: a struct record_settings. It leaves a struct outcome_play without seed and trouble, whose lists are freed with it. */
extern const struct watcher record_watcher;

#endif
