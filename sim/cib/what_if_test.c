/* Tests the what-if changes of --try, and the errors for invalid ones. */
#include "sim/cib/what_if.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/cib/fake_cib.h"

static const char *const *changes; /* NULL-terminated */

static void apply_all(struct fake_cib *fake)
{
	for (const char *const *change = changes; *change != NULL; change++)
		cib_apply_change(&fake->reading, &fake->cib, *change);
}

/* The changed CIB on one line. The test frees it. */
static char *result;

static void apply_and_write(struct fake_cib *fake)
{
	apply_all(fake);
	result = fake_cib_written(&fake->cib);
}

#define APPLY(text, ...)                                            \
	do {                                                        \
		changes = (const char *const[]){__VA_ARGS__, NULL}; \
		fake_cib_read(text, apply_and_write);               \
	} while (0)

static void assert_has(const char *expected)
{
	if (strstr(result, expected) == NULL)
		fail_msg("expected %s in %s", expected, result);
}

static void fencing_adds_a_device_for_all_nodes(void **)
{
	APPLY(CIB(RUNS(SINGLE("ip", "IPaddr2"), "")), "fencing");
	assert_has("name=\"stonith-enabled\" value=\"true\"");
	assert_null(strstr(result, "value=\"false\""));
	assert_has("class=\"stonith\" type=\"" CIB_STUB_FENCE_AGENT "\"");
	assert_has("name=\"pcmk_delay_base\" value=\"alfa:5s\"");
	free(result);
}

static void fencing_device_runs_in_an_opt_in_cluster(void **)
{
	APPLY(CIB(OPTIONS("<nvpair id=\"s\" name=\"symmetric-cluster\" value=\"false\"/>") NODES
		  "<resources/><constraints/>"),
	      "fencing");
	assert_has("rsc=\"votesim-fencing\" node=\"alfa\" score=\"0\"");
	assert_has("rsc=\"votesim-fencing\" node=\"bravo\" score=\"0\"");
	free(result);
}

static void properties_are_set(void **)
{
	APPLY(CIB(RUNS(SINGLE("ip", "IPaddr2"), "")), "property no-quorum-policy=stop",
	      "property stonith-enabled=true");
	assert_has("name=\"no-quorum-policy\" value=\"stop\"");
	assert_has("name=\"stonith-enabled\" value=\"true\"");
	free(result);
}

static void clear_removes_cli_constraints(void **)
{
	APPLY(CIB(RUNS(SINGLE("ip", "IPaddr2") SINGLE("web", "nginx"),
		       "<rsc_location id=\"cli-prefer-ip\" rsc=\"ip\" node=\"alfa\" score=\"INFINITY\"/>"
		       "<rsc_location id=\"cli-ban-web\" rsc=\"web\" node=\"alfa\" score=\"-INFINITY\"/>"
		       "<rsc_location id=\"mine\" rsc=\"ip\" node=\"alfa\" score=\"1\"/>")),
	      "clear ip");
	assert_null(strstr(result, "cli-prefer-ip"));
	assert_has("cli-ban-web");
	assert_has("id=\"mine\"");
	free(result);
}

static void a_property_may_have_its_new_name(void **)
{
	APPLY(CIB(RUNS("", "")), "property fencing-timeout=99");
	assert_has("name=\"stonith-timeout\" value=\"99\"");
	free(result);
}

static void delay_replaces_a_random_delay(void **)
{
	APPLY(CIB(RUNS("<primitive id=\"f\" class=\"stonith\" type=\"fence_sbd\"><instance_attributes id=\"p\">"
		       "<nvpair id=\"p1\" name=\"pcmk_delay_max\" value=\"15\"/></instance_attributes></primitive>",
		       "")),
	      "delay alfa=10");
	assert_has("name=\"pcmk_delay_base\" value=\"alfa:10s\"");
	assert_null(strstr(result, "pcmk_delay_max"));
	free(result);
}

static void delay_reaches_a_device_from_a_template(void **)
{
	APPLY(CIB(RUNS(
		      "<template id=\"t\" class=\"stonith\" type=\"fence_sbd\"/><primitive id=\"f\" template=\"t\"/>",
		      "")),
	      "delay alfa=10");
	assert_has("name=\"pcmk_delay_base\" value=\"alfa:10s\"");
	free(result);
}

static void an_order_is_made_one_way(void **)
{
	APPLY(CIB(RUNS(SINGLE("a", "x") SINGLE("b", "x"),
		       "<rsc_order id=\"back\" first=\"a\" then=\"b\" then-action=\"stop\"/>")),
	      "one-way back");
	assert_has("symmetrical=\"false\"");
	free(result);
}

static void without_removes_a_resource(void **)
{
	APPLY(CIB(RUNS(SINGLE("ip", "IPaddr2") SINGLE("web", "nginx"),
		       "<rsc_colocation id=\"c\" rsc=\"ip\" with-rsc=\"web\" score=\"INFINITY\"/>")),
	      "without web");
	assert_null(strstr(result, "web"));
	assert_has("id=\"ip\"");
	free(result);
}

static void promotable_resource_gets_a_promoted_monitor(void **)
{
	APPLY(CIB(RUNS("<master id=\"m\">" SINGLE("disk", "drbd") "</master>", "")), "monitor disk=9");
	assert_has("interval=\"9s\" role=\"Promoted\"");
	free(result);
}

static void expect_error(const char *change, const char *expected)
{
	static const char text[] = CIB(RUNS(SINGLE("ip", "IPaddr2"), ""));
	struct fake_cib fake = {.check = apply_all};

	changes = (const char *const[]){change, NULL};
	fake_cib_try(&fake, text, strlen(text));
	if (strstr(fake.message, expected) == NULL)
		fail_msg("expected %s, got %s", expected, fake.message);
}

static void invalid_changes_are_rejected(void **)
{
	expect_error("fence", "expected a change to try, such as fencing");
	expect_error("property no-quorum-policy", "expected a change to try, such as fencing");
	expect_error("clear ip", "no \"move\" or \"ban\" has left a constraint for it");
	expect_error("delay alfa=5", "there is no fencing device");
	expect_error("one-way ip", "there is no ordering constraint");
	expect_error("without web", "there is no resource");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(fencing_adds_a_device_for_all_nodes),
		cmocka_unit_test(properties_are_set),
		cmocka_unit_test(clear_removes_cli_constraints),
		cmocka_unit_test(a_property_may_have_its_new_name),
		cmocka_unit_test(delay_replaces_a_random_delay),
		cmocka_unit_test(fencing_device_runs_in_an_opt_in_cluster),
		cmocka_unit_test(delay_reaches_a_device_from_a_template),
		cmocka_unit_test(an_order_is_made_one_way),
		cmocka_unit_test(without_removes_a_resource),
		cmocka_unit_test(promotable_resource_gets_a_promoted_monitor),
		cmocka_unit_test(invalid_changes_are_rejected),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
