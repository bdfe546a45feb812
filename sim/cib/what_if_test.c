/*
 * Changes that people try do to a CIB what they say, and what is none is told.
 */
#include "sim/cib/what_if.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/cib/fake_cib.h"

static const char *const *tried; /* NULL behind the last */

static void mend_all(struct fake_cib *fake)
{
	for (const char *const *mend = tried; *mend != NULL; mend++)
		cib_apply_change(&fake->reading, &fake->cib, *mend);
}

/* The CIB with those changes, on one line; to be freed. */
static char *mended;

static void mend_and_write(struct fake_cib *fake)
{
	mend_all(fake);
	mended = fake_cib_written(&fake->cib);
}

#define MEND(text, ...)                                           \
	do {                                                      \
		tried = (const char *const[]){__VA_ARGS__, NULL}; \
		fake_cib_read(text, mend_and_write);              \
	} while (0)

static void assert_has(const char *words)
{
	if (strstr(mended, words) == NULL)
		fail_msg("expected %s in %s", words, mended);
}

static void fencing_ends_any_node(void **state)
{
	(void)state;
	MEND(CIB(RUNS(SINGLE("ip", "IPaddr2"), "")), "fencing");
	assert_has("name=\"stonith-enabled\" value=\"true\"");
	assert_null(strstr(mended, "value=\"false\""));
	assert_has("class=\"stonith\" type=\"" CIB_STUB_FENCE_AGENT "\"");
	assert_has("name=\"pcmk_delay_base\" value=\"alfa:5s\"");
	free(mended);
}

static void fencing_runs_where_constraints_rule(void **state)
{
	(void)state;
	MEND(CIB(OPTIONS("<nvpair id=\"s\" name=\"symmetric-cluster\" value=\"false\"/>") NODES
		 "<resources/><constraints/>"),
	     "fencing");
	assert_has("rsc=\"votesim-fencing\" node=\"alfa\" score=\"0\"");
	assert_has("rsc=\"votesim-fencing\" node=\"bravo\" score=\"0\"");
	free(mended);
}

static void properties_are_set(void **state)
{
	(void)state;
	MEND(CIB(RUNS(SINGLE("ip", "IPaddr2"), "")), "property no-quorum-policy=stop",
	     "property stonith-enabled=true");
	assert_has("name=\"no-quorum-policy\" value=\"stop\"");
	assert_has("name=\"stonith-enabled\" value=\"true\"");
	free(mended);
}

static void what_a_move_left_is_cleared(void **state)
{
	(void)state;
	MEND(CIB(RUNS(SINGLE("ip", "IPaddr2") SINGLE("web", "nginx"),
		      "<rsc_location id=\"cli-prefer-ip\" rsc=\"ip\" node=\"alfa\" score=\"INFINITY\"/>"
		      "<rsc_location id=\"cli-ban-web\" rsc=\"web\" node=\"alfa\" score=\"-INFINITY\"/>"
		      "<rsc_location id=\"mine\" rsc=\"ip\" node=\"alfa\" score=\"1\"/>")),
	     "clear ip");
	assert_null(strstr(mended, "cli-prefer-ip"));
	assert_has("cli-ban-web");
	assert_has("id=\"mine\"");
	free(mended);
}

static void a_delay_is_a_lead_for_sure(void **state)
{
	(void)state;
	MEND(CIB(RUNS("<primitive id=\"f\" class=\"stonith\" type=\"fence_sbd\"><instance_attributes id=\"p\">"
		      "<nvpair id=\"p1\" name=\"pcmk_delay_max\" value=\"15\"/></instance_attributes></primitive>",
		      "")),
	     "delay alfa=10");
	assert_has("name=\"pcmk_delay_base\" value=\"alfa:10s\"");
	assert_null(strstr(mended, "pcmk_delay_max"));
	free(mended);
}

static void an_order_is_made_one_way(void **state)
{
	(void)state;
	MEND(CIB(RUNS(SINGLE("a", "x") SINGLE("b", "x"),
		      "<rsc_order id=\"back\" first=\"a\" then=\"b\" then-action=\"stop\"/>")),
	     "one-way back");
	assert_has("symmetrical=\"false\"");
	free(mended);
}

static void a_resource_is_left_out(void **state)
{
	(void)state;
	MEND(CIB(RUNS(SINGLE("ip", "IPaddr2") SINGLE("web", "nginx"),
		      "<rsc_colocation id=\"c\" rsc=\"ip\" with-rsc=\"web\" score=\"INFINITY\"/>")),
	     "without web");
	assert_null(strstr(mended, "web"));
	assert_has("id=\"ip\"");
	free(mended);
}

static void a_primary_gets_a_monitor_of_its_own(void **state)
{
	(void)state;
	MEND(CIB(RUNS("<master id=\"m\">" SINGLE("disk", "drbd") "</master>", "")), "monitor disk=9");
	assert_has("interval=\"9s\" role=\"Promoted\"");
	free(mended);
}

static void expect_refusal(const char *mend, const char *words)
{
	static const char text[] = CIB(RUNS(SINGLE("ip", "IPaddr2"), ""));
	struct fake_cib fake = {.look = mend_all};

	tried = (const char *const[]){mend, NULL};
	fake_cib_try(&fake, text, strlen(text));
	if (strstr(fake.message, words) == NULL)
		fail_msg("expected %s, got %s", words, fake.message);
}

static void what_cannot_be_tried_is_told(void **state)
{
	(void)state;
	expect_refusal("fence", "expected a change to try such as fencing");
	expect_refusal("property no-quorum-policy", "expected a change to try such as fencing");
	expect_refusal("clear ip", "no \"move\" or \"ban\" has left a constraint for it");
	expect_refusal("delay alfa=5", "there is no fencing device");
	expect_refusal("one-way ip", "there is no order");
	expect_refusal("without web", "there is no resource");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(fencing_ends_any_node),
		cmocka_unit_test(properties_are_set),
		cmocka_unit_test(what_a_move_left_is_cleared),
		cmocka_unit_test(a_delay_is_a_lead_for_sure),
		cmocka_unit_test(fencing_runs_where_constraints_rule),
		cmocka_unit_test(an_order_is_made_one_way),
		cmocka_unit_test(a_resource_is_left_out),
		cmocka_unit_test(a_primary_gets_a_monitor_of_its_own),
		cmocka_unit_test(what_cannot_be_tried_is_told),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
