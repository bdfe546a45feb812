/* The server says what the real one was recorded to say: harness/conform/truth/qnetd/server.txt, which tells its own form. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/world/qnetd/fake_devices.h"

#define CASES "harness/conform/truth/qnetd/server.txt"

/* "ring 1 | 2 > 1+ 2- > 1w 2N": the last part only where it was recorded. */
static void play_line(struct fake_devices *play, char *line, const char *where)
{
	char casts[FAKE_TEXT_MAX], told[FAKE_TEXT_MAX];
	char *expected = strstr(line, " >"), *expected_told = strstr(expected + 2, " >");

	if (expected_told)
		*expected_told = '\0';
	*expected = '\0';
	assert_true(fake_devices_step(play, line));
	fake_devices_casts(play, casts);
	if (strcmp(casts, expected[2] ? expected + 3 : "") != 0)
		fail_msg("%s: cast %s", where, casts);
	if (!expected_told)
		return;
	fake_devices_replies(play, told);
	if (strcmp(told, expected_told[2] ? expected_told + 3 : "") != 0)
		fail_msg("%s: told %s", where, told);
}

static void it_says_what_the_real_one_said(void **state)
{
	FILE *file = fopen(CASES, "r");
	struct fake_devices play = {0};
	char line[512], where[512] = "";
	uint32_t cases = 0;

	(void)state;
	assert_non_null(file);
	while (fgets(line, sizeof line, file)) {
		line[strcspn(line, "\n")] = '\0';
		if (strncmp(line, "case ", 5) == 0) {
			assert_true(fake_devices_begin(&play, line));
			strcpy(where, line);
			cases++;
		} else if (*line && *line != '#') {
			char place[1100];

			(void)snprintf(place, sizeof place, "%s: %s", where, line);
			play_line(&play, line, place);
		}
	}
	fake_devices_end(&play);
	(void)fclose(file);
	assert_true(cases >= 409);
}

/* What is said last to a node in a cluster of four after a split, and why. */
static const char *reason_after(const char *split, bool keep, const char *before)
{
	struct fake_devices play = {0};
	enum qnetd_reason reason = QNETD_NO_REASON;
	uint32_t count;

	assert_true(
		fake_devices_begin(&play, keep ? "case why ffsplit lowest on 4" : "case why ffsplit lowest off 4"));
	(void)fake_devices_step(&play, "ring_unreported 1 2 3 4");
	(void)fake_devices_step(&play, "connect 1 2 3 4");
	(void)fake_devices_step(&play, before);
	(void)fake_devices_step(&play, split);
	qnetd_hear_heuristics(play.server, 3, QNETD_UNKNOWN); /* it decides once more */
	for (uint32_t i = 0; qnetd_said(play.server, &count), i < count; i++)
		if (qnetd_said(play.server, &count)[i].vote)
			reason = qnetd_said(play.server, &count)[i].reason;
	fake_devices_end(&play);
	return qnetd_reason_words(reason);
}

static void it_says_why(void **state)
{
	(void)state;
	assert_string_equal(reason_after("ring 1 | 2 3 4", true, "wait 0"), "more than half of the nodes go on");
	assert_string_equal(reason_after("ring 1 | 2 | 3 | 4", true, "wait 0"), "no part may have it");
	assert_string_equal(reason_after("ring 1 2 | 3 4", false, "wait 0"),
			    "of two equal parts the tie breaker decides");
	assert_string_equal(reason_after("ring 1 2 | 3 4", true, "wait 0"),
			    "of two equal halves that which had the vote keeps it");
	assert_string_equal(reason_after("ring 1 2 | 3 4", true, "close 1"),
			    "the part with more devices and better heuristics goes on");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_says_what_the_real_one_said),
		cmocka_unit_test(it_says_why),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
