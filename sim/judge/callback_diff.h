/* The text of a failed list of callbacks. As in a diff, only extra, missing and changed callbacks are marked. */
#ifndef SIM_JUDGE_CALLBACK_DIFF_H
#define SIM_JUDGE_CALLBACK_DIFF_H

#include "sim/judge/judge.h"

#define DIFF_PATTERNS 32u /* that are compared with the records of a stream */

struct callback_diff { /* all indexes count from stream->skipped */
	const struct callbacks_expected *expected;
	const struct callback_stream *stream;
	uint32_t count; /* of records */
	struct vq_notification received[STREAM_RECORDS];
	uint32_t omitted[STREAM_RECORDS];                /* entries that were not recorded */
	uint32_t differs[DIFF_PATTERNS][STREAM_RECORDS]; /* pattern_field bits, or DIFFERENT_KIND */
};

/* Appends the expected list to the verdict's `expected`, and writes its `came`. */
void callback_diff_describe(const struct callback_diff *diff, struct verdict *verdict);
/* Is the verdict about a list under the key `callbacks`? */
bool verdict_is_of_exact_list(const struct scenario *scenario, const struct verdict *verdict);

#endif
