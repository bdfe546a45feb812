/* A watcher that records one run as a struct outcome_run. */
#ifndef SIM_ADMIN_OUTAGE_SERVICE_RECORD_H
#define SIM_ADMIN_OUTAGE_SERVICE_RECORD_H

#include "sim/admin/outage/outage_sequences.h"
#include "sim/stage/watcher.h"

struct record_settings {
	const struct outcome *outcome; /* for its list of services */
	const struct outcome_sequence *sequence;
	const struct sequence_script *script;
	bool *is_over; /* set when the sequence ends; later observations are ignored */
};

/* Its settings are a struct record_settings. Its result is a struct outcome_run without seed and error. */
extern const struct watcher record_watcher;

#endif
