#include "sim/judge/callback_diff.h"

#include <string.h>
#include <sys/param.h>

#include "sim/judge/callback_text.h"

/* The proportions of reports/html/src/callbacks.ts, so that both show the same pairs. */
#define COST_OF_GAP 5u
#define COST_OF_CHANGE 6u
#define COST_OF_OTHER_KIND (3 * COST_OF_GAP)

#define NOT_EXPECTED DIFFERENT_KIND
#define LIST_TEXT_MAX 490u /* leaves a verdict's text space for "and N more" */

struct callback_marks {
	uint32_t received[STREAM_RECORDS]; /* the fields that differ from its pattern, or NOT_EXPECTED */
	uint32_t missing, changed;         /* a bit for each pattern */
};

/* Each level is tried if the one before does not fit. */
enum list_brevity { LIST_IN_FULL, LIST_NAMES_MATCHES, LIST_SHORTENS_EXTRAS, LIST_OMITS_MATCHES };

/* ---- alignment by edit distance ---- */

static uint32_t pair_cost(uint32_t differs)
{
	return differs == DIFFERENT_KIND ? COST_OF_OTHER_KIND : differs ? COST_OF_CHANGE : 0;
}

/* What lies beyond the compared patterns or the records is assumed to match as far as it can. */
static void compute_costs(const struct callback_diff *diff, uint32_t patterns,
			  uint64_t costs[DIFF_PATTERNS + 1][STREAM_RECORDS + 1])
{
	for (uint32_t i = patterns + 1; i-- > 0;) {
		for (uint32_t k = diff->count + 1; k-- > 0;) {
			const uint64_t expected = diff->expected->count - i, received = diff->stream->came - k;

			if (i == patterns || k == diff->count)
				costs[i][k] = COST_OF_GAP * (MAX(expected, received) - MIN(expected, received));
			else
				costs[i][k] = MIN(pair_cost(diff->differs[i][k]) + costs[i + 1][k + 1],
						  COST_OF_GAP + MIN(costs[i + 1][k], costs[i][k + 1]));
		}
	}
}

static struct callback_marks align_callbacks(const struct callback_diff *diff)
{
	const struct callback_stream *stream = diff->stream;
	const uint32_t patterns = MIN(diff->expected->count - stream->skipped, DIFF_PATTERNS);
	uint64_t costs[DIFF_PATTERNS + 1][STREAM_RECORDS + 1] = {{0}};
	struct callback_marks marks = {0};
	uint32_t i = stream->matched - stream->skipped, k = i;

	compute_costs(diff, patterns, costs);
	while (i < patterns && k < diff->count) {
		if (costs[i][k] == pair_cost(diff->differs[i][k]) + costs[i + 1][k + 1]) {
			marks.received[k] = diff->differs[i][k];
			marks.changed |= (uint32_t)(marks.received[k++] != 0) << i++;
		} else if (costs[i][k] == COST_OF_GAP + costs[i][k + 1]) {
			marks.received[k++] = NOT_EXPECTED;
		} else {
			marks.missing |= 1u << i++;
		}
	}
	while (k < diff->count && stream->skipped + i == diff->expected->count)
		marks.received[k++] = NOT_EXPECTED;
	while (i < patterns && stream->came && stream->skipped + k == stream->came)
		marks.missing |= 1u << i++;
	return marks;
}

/* ---- text ---- */

static bool has_pattern_bit(const struct callback_diff *diff, uint32_t bits, uint32_t pattern)
{
	const uint32_t skipped = diff->stream->skipped;

	return pattern >= skipped && pattern - skipped < DIFF_PATTERNS && bits >> (pattern - skipped) & 1;
}

/* False: it does not fit. The first line is appended in any case. */
static bool append_list_line(char text[512], const char *line)
{
	if (strlen(text) + strlen(line) > LIST_TEXT_MAX && strchr(text, '\n'))
		return false;
	say_text(text, line);
	return true;
}

static bool list_patterns(const struct callback_diff *diff, const struct callback_marks *marks, bool omits_matches,
			  char text[512])
{
	const struct callbacks_expected *expected = diff->expected;

	for (uint32_t i = omits_matches ? MIN(diff->stream->matched, expected->count - 1) : 0; i < expected->count;
	     i++) {
		const bool is_missing = expected->key == EXPECT_CALLBACKS ? has_pattern_bit(diff, marks->missing, i)
									  : i == diff->stream->matched;
		char line[512] = "";

		if (omits_matches && (marks->missing | marks->changed) &&
		    !has_pattern_bit(diff, marks->missing | marks->changed, i))
			continue;
		say(line, "\n%u. ", i + 1);
		say_pattern(line, &expected->patterns[i]);
		say_text(line, is_missing ? "   <- missing" : "");
		if (!append_list_line(text, line))
			return false;
	}
	return true;
}

static void describe_record(const struct callback_diff *diff, uint32_t index, uint32_t mark,
			    enum list_brevity brevity, char line[512])
{
	static const struct callbacks_expected main_fields;
	const bool is_exact = diff->expected->key == EXPECT_CALLBACKS;
	const bool is_short = mark == NOT_EXPECTED && brevity >= LIST_SHORTENS_EXTRAS;

	say(line, "\n%u. ", diff->stream->skipped + index + 1);
	if (is_exact && !mark && brevity >= LIST_NAMES_MATCHES)
		say_text(line, callback_name(diff->received[index].kind));
	else
		say_received(line, is_short ? &main_fields : diff->expected, &diff->received[index],
			     diff->omitted[index]);
	if (mark == NOT_EXPECTED)
		say_text(line, "   <- not expected");
	else
		say_differences(line, mark);
}

static bool list_records(const struct callback_diff *diff, const struct callback_marks *marks,
			 enum list_brevity brevity, char text[512])
{
	uint32_t i = 0, listed = 0;

	*text = '\0';
	say_text(text, diff->stream->came ? "it received:" : "it received no callback");
	for (; i < diff->count; i++) {
		char line[512] = "";

		if (brevity == LIST_OMITS_MATCHES && !marks->received[i])
			continue;
		describe_record(diff, i, marks->received[i], brevity, line);
		if (!append_list_line(text, line))
			break;
		listed++;
	}
	if (listed < diff->stream->came)
		say(text, "\nand %u more", diff->stream->came - listed);
	return i == diff->count;
}

void callback_diff_describe(const struct callback_diff *diff, struct verdict *verdict)
{
	const bool is_exact = diff->expected->key == EXPECT_CALLBACKS;
	const struct callback_marks marks = is_exact ? align_callbacks(diff) : (struct callback_marks){0};
	const size_t heading = strlen(verdict->expected);
	enum list_brevity brevity = LIST_IN_FULL;

	if (!list_patterns(diff, &marks, false, verdict->expected)) {
		verdict->expected[heading] = '\0';
		(void)list_patterns(diff, &marks, true, verdict->expected);
		say_text(verdict->expected,
			 "\n..."); /* the HTML report then shows this text, not its own alignment */
	}
	while (!list_records(diff, &marks, brevity, verdict->came) && is_exact && brevity < LIST_OMITS_MATCHES)
		brevity++;
}

static bool is_at(const struct verdict *verdict, struct position at)
{
	return verdict->at.line == at.line && verdict->at.column == at.column;
}

bool verdict_is_of_exact_list(const struct scenario *scenario, const struct verdict *verdict)
{
	if (verdict->expectation != EXPECTED_CALLBACKS || verdict->step >= scenario->step_count)
		return false;
	for (uint32_t i = 0; i < scenario->steps[verdict->step].expect.callbacks_count; i++) {
		const struct callbacks_expected *expected = &scenario->steps[verdict->step].expect.callbacks[i];

		for (uint32_t k = 0; expected->key == EXPECT_CALLBACKS && k <= expected->count; k++)
			if (is_at(verdict, k < expected->count ? expected->patterns[k].at : expected->at))
				return true;
	}
	return false;
}
