/* Fencing, with scripted inputs in place of real programs. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "sim/stage/play.h"
#include "sim/world/look_inside.h"

#define TWO_NODES "scenario: t\ncluster: {nodes: 2}\nprograms: {idle: {node: 1, run: [\"true\"]}}\n"

struct scripted_inputs {
	const struct incoming *inputs;
	uint32_t count, next;
};

static bool next_scripted(void *ctx, uint64_t, uint64_t until_ns, struct incoming *input)
{
	struct scripted_inputs *script = ctx;

	if (script->next == script->count || script->inputs[script->next].time_ns > until_ns)
		return false;
	*input = script->inputs[script->next++];
	return true;
}

/* Is node 2 up at the end, if fencing reboots it 10 s into the run? */
static bool is_up_at_the_end(const char *text)
{
	const struct incoming reboot = {
		.kind = IN_POWER, .time_ns = 10000 * SCENARIO_MS, .node = 1, .power = POWER_CYCLE};
	struct scripted_inputs script = {.inputs = &reboot, .count = 1};
	struct play play;
	bool is_up;

	play_open(&play, text, choice_plain, 0, true);
	world_open(play.world, (struct outside){.ctx = &script, .next = next_scripted});
	while (stage_advance(&play.stage))
		;
	assert_int_equal(play_number(&play, OBSERVE_FENCED, 1), 1);
	is_up = look_node(play.world, 1).up;
	play_close(&play);
	return is_up;
}

static void a_fenced_node_comes_back(void **)
{
	assert_true(is_up_at_the_end(TWO_NODES STEPS STEP("start: all") STEP("{wait: 60s, at: 5s}")));
}

static void a_power_loss_cancels_its_reboot(void **)
{
	assert_false(is_up_at_the_end(TWO_NODES STEPS STEP("start: all") STEP("{crash: all, at: 20s}")
					      STEP("{wait: 60s, settle: false}")));
	assert_false(is_up_at_the_end(TWO_NODES STEPS STEP("start: all") STEP("{crash: 2, at: 20s}")
					      STEP("{wait: 60s, settle: false}")));
	assert_true(is_up_at_the_end(TWO_NODES STEPS STEP("start: all") STEP("{crash: 1, at: 20s}")
					     STEP("{wait: 60s, settle: false}")));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_fenced_node_comes_back),
		cmocka_unit_test(a_power_loss_cancels_its_reboot),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
