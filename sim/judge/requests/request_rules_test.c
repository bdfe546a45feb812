/* The rules on histories of three instances. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "sim/judge/requests/request_rules.h"

#define ALL 7u
#define GRACE 60u
/* Each state is its mask, a newline, and its lines. */
#define AND "\0"
#define READ(present, states) read_states(present, states, sizeof(states), false)

static struct request_history history;
static struct checked_reading reading;

static int form_cluster(void **)
{
	history = (struct request_history){.living = ALL, .quorate = ALL, .cluster_size = 3};
	reading = (struct checked_reading){
		.now_ns = 100, .request_within_ns = GRACE, .state_within_ns = GRACE, .is_served_by_all = true};
	return 0;
}

static int free_reading(void **)
{
	state_reading_free(&reading.states);
	return 0;
}

static void read_states(uint64_t present, const char *states, size_t size, bool only_words)
{
	state_reading_free(&reading.states);
	reading.present = present;
	state_reading_parse(&reading.states, states, size, present, only_words);
}

static void run_command(enum sent_kind kind, uint32_t instance, uint32_t status)
{
	history_start_command(&history, kind, instance, 1);
	history_end_command(&history, history.count - 1, status, ALL, 2);
}

static void restart_instance(uint32_t instance)
{
	history_note_exit(&history, instance, 2);
	history_note_partition(&history, ALL);
}

static uint32_t count_lost(enum loss_kind kind)
{
	uint32_t count;
	const struct command_record *first = rule_lost_write(&history, &reading, kind, &count);

	assert_int_equal(first != NULL, count != 0);
	return count;
}

static void an_open_request_hangs_until_its_instance_exits(void **)
{
	history_start_command(&history, SENT_IN_ROUND, 2, 50);
	READ(ALL, "");
	assert_null(rule_request_hangs(&history, &reading));
	reading.now_ns = 111;
	assert_ptr_equal(rule_request_hangs(&history, &reading), history.commands);
	READ(3, "");
	assert_null(rule_request_hangs(&history, &reading));
	READ(ALL, "");
	restart_instance(2);
	assert_null(rule_request_hangs(&history, &reading));
}

static void a_late_answer_counts_only_in_a_check(void **)
{
	history_start_command(&history, SENT_IN_CHECK, 0, 1);
	history_end_command(&history, 0, 0, ALL, 70);
	READ(ALL, "");
	assert_non_null(rule_request_hangs(&history, &reading));
	reading.first_command = 1;
	assert_null(rule_request_hangs(&history, &reading));
}

static void three_failures_count_on_the_nodes_that_must_serve(void **)
{
	uint64_t failing;

	READ(3, "");
	for (uint32_t instance = 0; instance < 2; instance++) {
		run_command(SENT_IN_ROUND, instance, 1);
		for (uint32_t i = 0; i < CHECK_TRIES; i++) {
			assert_null(rule_request_fails(&history, &reading, &failing));
			run_command(SENT_IN_CHECK, instance, 1);
		}
		assert_non_null(rule_request_fails(&history, &reading, &failing));
		assert_int_equal(failing, instance ? 3 : 1);
		reading.is_served_by_all = false;
	}
}

static void a_state_command_has_one_try(void **)
{
	run_command(SENT_FOR_STATE, 1, 1);
	READ(ALL, "");
	assert_non_null(rule_request_fails(&history, &reading, &(uint64_t){0}));
}

static void a_lost_setup_excuses_the_service_until_it_shows_otherwise(void **)
{
	run_command(SENT_SETUP, 0, 0);
	run_command(SENT_IN_ROUND, 0, 0);
	READ(ALL, "7\n");
	restart_instance(0);
	assert_true(rules_expect_service(&history, &reading));
	restart_instance(1);
	assert_false(rules_expect_service(&history, &reading));
	READ(ALL, "7\nvsq0001");
	assert_true(rules_expect_service(&history, &reading));
	READ(ALL, "7\n");
	run_command(SENT_IN_ROUND, 0, 0);
	assert_true(rules_expect_service(&history, &reading));
}

static void states_are_sorted_lines(void **)
{
	static const char stamped[] = "1\nat 1\nvsq0000" AND "6\nat 2\nvsq0000";

	READ(ALL, "1\na\nb" AND "6\nb\na");
	assert_null(rule_disagree(&reading));
	READ(ALL, "1\na\na\nb" AND "6\nb\nb\na");
	assert_int_equal(rule_disagree(&reading)->instances, 6);
	READ(6, stamped);
	assert_null(rule_disagree(&reading));
	READ(ALL, stamped);
	assert_non_null(rule_disagree(&reading));
	read_states(ALL, stamped, sizeof stamped, true);
	assert_null(rule_disagree(&reading));
}

static void states_count_a_grace_period_after_the_last_acknowledgement(void **)
{
	run_command(SENT_IN_ROUND, 0, 0);
	READ(ALL, "");
	assert_true(rules_trust_states(&history, &reading));
	history_start_command(&history, SENT_FOR_STATE, 0, 61);
	assert_false(rules_trust_states(&history, &reading));
}

static void only_an_acknowledged_word_is_owed(void **)
{
	run_command(SENT_IN_ROUND, 0, 0);
	run_command(SENT_IN_ROUND, 0, 1);
	history_start_command(&history, SENT_IN_ROUND, 0, 3);
	READ(ALL, "7\n<a name=\"vsqvsq00001\"/>");
	assert_int_equal(count_lost(LOST_BY_WITNESSES), 0);
	READ(ALL, "3\nvsq0000" AND "4\nvsq000");
	assert_int_equal(count_lost(LOST_BY_WITNESSES), 1);
}

static void a_word_in_doubt_is_owed_once_a_reading_has_shown_it(void **)
{
	history_start_command(&history, SENT_IN_ROUND, 0, 1);
	history_set_doubting(&history, ALL);
	history_set_doubting(&history, 0);
	history_end_command(&history, 0, 0, ALL, 2);
	READ(ALL, "7\n");
	assert_int_equal(count_lost(LOST_BY_WITNESSES), 0);
	READ(ALL, "7\nvsq0000");
	history_note_reading(&history, &reading, 1);
	READ(ALL, "7\n");
	assert_int_equal(count_lost(LOST_BY_WITNESSES), 1);
}

static void a_word_needs_witnesses(void **)
{
	READ(ALL, "7\n");
	run_command(SENT_IN_ROUND, 0, 0);
	restart_instance(0);
	assert_int_equal(count_lost(LOST_BY_WITNESSES), 1);
	history_note_partition(&history, 1);
	assert_int_equal(count_lost(LOST_BY_WITNESSES), 0);
	run_command(SENT_IN_ROUND, 1, 0);
	assert_int_equal(count_lost(LOST_BY_WITNESSES), 1);
	restart_instance(2);
	assert_int_equal(count_lost(LOST_BY_WITNESSES), 0);
}

static void without_quorum_only_the_word_of_a_check_counts(void **)
{
	history_set_quorate(&history, 3);
	run_command(SENT_IN_ROUND, 2, 0);
	run_command(SENT_IN_CHECK, 2, 0);
	history_note_partition(&history, 3);
	READ(3, "3\n");
	assert_int_equal(count_lost(LOST_WITHOUT_QUORUM), 0);
	READ(ALL, "7\n");
	assert_int_equal(count_lost(LOST_WITHOUT_QUORUM), 1);
	assert_int_equal(count_lost(LOST_BY_WITNESSES), 0);
	restart_instance(2);
	assert_int_equal(count_lost(LOST_WITHOUT_QUORUM), 0);
}

static void lose_all_power(uint64_t now_ns)
{
	history_note_power_loss(&history, now_ns);
	for (uint32_t i = 0; i < 3; i++)
		history_note_exit(&history, i, now_ns);
	history_note_partition(&history, ALL);
	READ(ALL, "7\n");
}

static void show_one_word_of_two(enum kept_words keeps)
{
	history.keeps = keeps;
	run_command(SENT_IN_ROUND, 0, 0);
	READ(ALL, "7\nvsq0000");
	history_note_reading(&history, &reading, 1);
	run_command(SENT_IN_ROUND, 0, 0);
}

static void each_kept_word_has_one_kind_of_loss(void **)
{
	show_one_word_of_two(KEEPS_ACKNOWLEDGED);
	lose_all_power(2 + WRITTEN_BACK_NS);
	history_start_command(&history, SENT_IN_ROUND, 0, 3 + WRITTEN_BACK_NS);
	history_end_command(&history, 2, 0, ALL, 3 + WRITTEN_BACK_NS);
	assert_true(rules_await_all_nodes(&history));
	for (enum loss_kind kind = 0; kind < LOSS_KIND_COUNT; kind++)
		assert_int_equal(count_lost(kind), kind >= LOST_IN_POWER_LOSS);
	history.keeps = KEEPS_CHECKED;
	assert_int_equal(count_lost(LOST_UNFLUSHED), 0);
}

static void a_word_that_was_too_young_for_one_power_loss_is_not_owed_after_the_next(void **)
{
	show_one_word_of_two(KEEPS_CHECKED);
	lose_all_power(1 + WRITTEN_BACK_NS);
	lose_all_power(2 * WRITTEN_BACK_NS);
	assert_int_equal(count_lost(LOST_IN_POWER_LOSS), 0);
}

static void a_split_brain_owes_the_words_of_neither_side(void **)
{
	history.keeps = KEEPS_ACKNOWLEDGED;
	for (uint32_t side = 0; side < 2; side++) {
		history_note_partition(&history, side ? 6 : 1);
		history_start_command(&history, SENT_IN_ROUND, side, 1);
		history_end_command(&history, side, 0, side ? 6 : 1, 2);
	}
	lose_all_power(3);
	assert_int_equal(count_lost(LOST_UNFLUSHED), 0);
}

static void a_failed_request_may_take_effect_once(void **)
{
	uint32_t count;

	run_command(SENT_IN_ROUND, 0, 1);
	READ(ALL, "3\nvsq0000" AND "4\nvsq0000");
	assert_null(rule_applied_twice(&history, &reading, 1, &count));
	READ(ALL, "3\nvsq0000" AND "4\nvsq0000 vsq0000");
	assert_non_null(rule_applied_twice(&history, &reading, 1, &count));
	assert_null(rule_applied_twice(&history, &reading, 2, &count));
}

#define WITH_CLUSTER(test) cmocka_unit_test_setup_teardown(test, form_cluster, free_reading)

int main(void)
{
	const struct CMUnitTest tests[] = {
		WITH_CLUSTER(an_open_request_hangs_until_its_instance_exits),
		WITH_CLUSTER(a_late_answer_counts_only_in_a_check),
		WITH_CLUSTER(three_failures_count_on_the_nodes_that_must_serve),
		WITH_CLUSTER(a_state_command_has_one_try),
		WITH_CLUSTER(a_lost_setup_excuses_the_service_until_it_shows_otherwise),
		WITH_CLUSTER(states_are_sorted_lines),
		WITH_CLUSTER(states_count_a_grace_period_after_the_last_acknowledgement),
		WITH_CLUSTER(only_an_acknowledged_word_is_owed),
		WITH_CLUSTER(a_word_in_doubt_is_owed_once_a_reading_has_shown_it),
		WITH_CLUSTER(a_word_needs_witnesses),
		WITH_CLUSTER(without_quorum_only_the_word_of_a_check_counts),
		WITH_CLUSTER(each_kept_word_has_one_kind_of_loss),
		WITH_CLUSTER(a_word_that_was_too_young_for_one_power_loss_is_not_owed_after_the_next),
		WITH_CLUSTER(a_split_brain_owes_the_words_of_neither_side),
		WITH_CLUSTER(a_failed_request_may_take_effect_once),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
