/* Tests that the stub agent of a promotable resource learns where it was promoted when the file was saved. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/cib/fake_cib.h"

#define NAMED(node) "name=\"votesim_primary\" value=\"" node "\""

#define PROMOTABLE(primitive)                                             \
	"<clone id=\"c\"><meta_attributes id=\"c-m\"><nvpair id=\"c-p\" " \
	"name=\"promotable\" value=\"true\"/></meta_attributes>" primitive "</clone>"

/* A node's last operation on the resource. */
#define LAST_OP(id, node, resource, operation, result)                                                   \
	"<node_state id=\"" id "\" uname=\"" node "\"><lrm id=\"" id "\"><lrm_resources><lrm_resource "  \
	"id=\"" resource "\"><lrm_rsc_op id=\"db_last_0\" operation=\"" operation "\" rc-code=\"" result \
	"\"/><lrm_rsc_op id=\"db_last_failure_0\" operation=\"promote\" rc-code=\"0\"/></lrm_resource>"  \
	"</lrm_resources></lrm></node_state>"
#define SAVED(status)                                                                                   \
	"<cib validate-with=\"pacemaker-3.7\" epoch=\"1\" num_updates=\"0\" admin_epoch=\"0\">\n"       \
	"<configuration>" RUNS(PROMOTABLE(SINGLE("db", "mysql")), "") "</configuration><status>" status \
								      "</status></cib>\n"

#define HANA                                                                                       \
	PROMOTABLE("<primitive id=\"hana\" class=\"ocf\" provider=\"suse\" type=\"SAPHana\">"      \
		   "<instance_attributes id=\"h\"><nvpair id=\"h-s\" name=\"SID\" value=\"ABC\"/>" \
		   "</instance_attributes></primitive>")
#define NODE_WITH(id, node, attribute, value)                                                          \
	"<node id=\"" id "\" uname=\"" node "\"><instance_attributes id=\"n" id "\"><nvpair id=\"l" id \
	"\" name=\"" attribute "\" value=\"" value "\"/></instance_attributes></node>"
#define PAIR(attribute, alfa, bravo)                                              \
	CIB(UNFENCED "<nodes>" NODE_WITH("1", "alfa", attribute, alfa) NODE_WITH( \
		"2", "bravo", attribute, bravo) "</nodes><resources>" HANA "</resources><constraints/>")

static bool has(const struct cib *cib, const char *part)
{
	char *text = fake_cib_written(cib);
	bool found = strstr(text, part) != NULL;

	free(text);
	return found;
}

static void expect_bravo(struct fake_cib *fake)
{
	assert_true(has(&fake->cib, NAMED("bravo")));
	assert_false(has(&fake->cib, NAMED("alfa")));
}

static void expect_no_primary(struct fake_cib *fake)
{
	assert_false(has(&fake->cib, "votesim_primary"));
}

static void primary_is_read_from_the_status(void **)
{
	fake_cib_rewrite(
		SAVED(LAST_OP("1", "alfa", "db", "start", "0") LAST_OP("2", "bravo", "db:1", "promote", "0")),
		expect_bravo);
	fake_cib_rewrite(SAVED(LAST_OP("1", "alfa", "db", "demote", "0") LAST_OP("2", "bravo", "db", "monitor", "8")),
			 expect_bravo);
	fake_cib_rewrite(
		SAVED(LAST_OP("1", "alfa", "db", "promote", "1") LAST_OP("2", "bravo", "db", "monitor", "0")),
		expect_no_primary);
	fake_cib_rewrite(SAVED(LAST_OP("9", "gone", "db", "promote", "0")), expect_no_primary);
	fake_cib_rewrite(SAVED(""), expect_no_primary);
}

static void hana_remembers_its_primary_without_a_status(void **)
{
	fake_cib_rewrite(PAIR("lpa_abc_lpt", "30", "1505486195"), expect_bravo);
	fake_cib_rewrite(PAIR("lpa_abc_lpt", "1505486194", "1505486195"), expect_bravo);
	fake_cib_rewrite(PAIR("lpa_xyz_lpt", "30", "1505486195"), expect_no_primary);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(primary_is_read_from_the_status),
		cmocka_unit_test(hana_remembers_its_primary_without_a_status),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
