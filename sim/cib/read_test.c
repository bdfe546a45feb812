/* Tests that a CIB is read however it was saved, and that other files give a helpful error. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/cib/fake_cib.h"

#define SMALL CIB(RUNS(SINGLE("ip", "IPaddr2"), ""))

static void expect_error(const char *text, size_t size, const char *message)
{
	struct fake_cib fake = {0};

	fake_cib_try(&fake, text, size);
	assert_string_equal(fake.message, message);
}

#define REFUSED(text, message) expect_error(text, sizeof(text) - 1, message)
#define SAVE "on a cluster node, run cibadmin --query > cib.xml"

static void other_formats_are_identified(void **)
{
	REFUSED("", "cib.xml: expected a CIB as XML, got an empty file; to get the XML: " SAVE);
	REFUSED("hello\n", "cib.xml: expected a CIB as XML, got a file without <cib>; to get the XML: " SAVE);
	REFUSED("node 1: alfa\nprimitive ip ocf:../..:IPaddr2 params ip=192.0.2.1\n",
		"cib.xml:2: expected a CIB as XML, got crmsh syntax; to get the XML: crm configure save "
		"xml cib.xml");
	REFUSED("Cluster Name: one\nCorosync Nodes:\n alfa bravo\n",
		"cib.xml:2: expected a CIB as XML, got the output of 'pcs config'; to get the XML: pcs cluster cib "
		"cib.xml");
	REFUSED("totem {\n", "cib.xml:1: expected a CIB as XML, got a corosync.conf; to get the XML: " SAVE);
	REFUSED("BZh91AY&SY", "cib.xml: this file is compressed: unpack it first with bunzip2 FILE");
	REFUSED("<configuration><nodes/></configuration>",
		"cib.xml:1: expected a CIB as XML, got a CIB fragment; to get the XML: " SAVE);
}

static void malformed_xml_is_reported_with_its_line(void **)
{
	REFUSED("<cib>\n<configuration>\n</cib>\n",
		"cib.xml:2: malformed XML: Opening and ending tag mismatch: configuration line 2 and cib");
	REFUSED("<cib a='1'\n b=2/>", "cib.xml:2: malformed XML: AttValue: \" or ' expected");
	REFUSED("<cib a=\xe2\x80\x9c"
		"1\xe2\x80\x9d/>",
		"cib.xml:1: malformed XML: AttValue: \" or ' expected; the line contains a typographic quotation "
		"mark, perhaps copied from a web page");
	REFUSED("<cib/>",
		"cib.xml:1: this CIB has no <configuration>; save it again with cibadmin --query > cib.xml");
}

static void check_ip(struct fake_cib *fake)
{
	const struct cib_element *ip = cib_by_id(fake->cib.root, "ip");

	assert_non_null(ip);
	assert_string_equal(cib_get(ip, "type"), "IPaddr2");
}

static void surrounding_tool_output_is_ignored(void **)
{
	fake_cib_read("INFO: dropping expected-quorum-votes\n<?xml version=\"1.0\"?>\n" SMALL "[root@alfa ~]# \n",
		      check_ip);
	fake_cib_read("<pacemaker-result>" SMALL "</pacemaker-result>", check_ip);
	fake_cib_read("\xef\xbb\xbf" SMALL, check_ip);
}

static void utf16_is_read(void **)
{
	struct fake_cib fake = {.check = check_ip};
	char text[2 * sizeof(SMALL)] = "\xff\xfe";

	for (size_t i = 0; i < sizeof(SMALL) - 1; i++)
		text[2 + 2 * i] = SMALL[i];
	fake_cib_try(&fake, text, sizeof(text));
	assert_string_equal(fake.message, "");
}

static void check_accent(struct fake_cib *fake)
{
	assert_non_null(cib_by_id(fake->cib.root, "caf\xc3\xa9"));
}

static void latin1_is_read(void **)
{
	fake_cib_read(CIB(RUNS(SINGLE("caf\xe9", "IPaddr2"), "")), check_accent);
}

static void check_lines(struct fake_cib *fake)
{
	assert_int_equal(cib_by_id(fake->cib.root, "a")->line, 5);
	assert_int_equal(cib_by_id(fake->cib.root, "b")->line, 8);
}

static void element_line_is_that_of_its_start_tag(void **)
{
	fake_cib_read("tool: words\n<cib validate-with=\"pacemaker-3.0\" epoch=\"1\" num_updates=\"0\" "
		      "admin_epoch=\"0\"><configuration>" UNFENCED
		      "<nodes/>\n<!-- <a> -->\n<resources>\n<primitive id=\"a\" class=\"ocf\"\n provider=\"p\"\n "
		      "type=\"t\"/>\n"
		      "<primitive id=\"b\" class=\"ocf\" provider=\"p\" "
		      "type=\"t\"/></resources><constraints/></configuration><status/></cib>",
		      check_lines);
}

static void check_passwords(struct fake_cib *fake)
{
	char *text = fake_cib_written(&fake->cib);

	assert_null(strstr(text, "hunter2"));
	assert_non_null(strstr(text, "name=\"pcmk_host_list\" value=\"alfa\""));
	assert_non_null(strstr(text, "name=\"site\" value=\"north\""));
	free(text);
}

static void passwords_are_redacted_under_any_name(void **)
{
	fake_cib_read(
		CIB(UNFENCED
		    "<nodes><node id=\"1\" uname=\"alfa\"><instance_attributes id=\"n\">"
		    "<nvpair id=\"n-s\" name=\"site\" value=\"north\"/></instance_attributes></node></nodes>"
		    "<resources><primitive id=\"f\" class=\"stonith\" type=\"fence_ipmilan\" description=\"hunter2\">"
		    "<instance_attributes id=\"f-p\"><nvpair id=\"f-1\" name=\"passwd\" value=\"hunter2\"/>"
		    "<nvpair id=\"f-2\" name=\"opts\" value=\"-P hunter2\"/>"
		    "<nvpair id=\"f-3\" name=\"pcmk_host_list\" value=\"alfa\"/></instance_attributes>"
		    "</primitive></resources><constraints/>"),
		check_passwords);
}

static void check_status(struct fake_cib *fake)
{
	const struct cib *cib = &fake->cib;

	assert_int_equal(cib->ticket_count, 1);
	assert_string_equal(cib->tickets[0].id, "north");
	assert_true(cib->tickets[0].granted);
	assert_null(cib_child(cib->root, "status")->first);
	assert_int_equal(cib->duration_count, 1);
	assert_string_equal(cib->durations[0].resource, "db");
	assert_string_equal(cib->durations[0].action, "start");
	assert_int_equal(cib->durations[0].ms, 45000);
}

static void tickets_and_durations_are_taken_from_the_status(void **)
{
	fake_cib_read("<cib validate-with=\"pacemaker-3.0\" epoch=\"1\" num_updates=\"0\" "
		      "admin_epoch=\"0\"><configuration>" RUNS(
			      "", "") "</configuration><status><node_state id=\"1\" "
				      "uname=\"alfa\"><lrm id=\"1\">"
				      "<lrm_resources><lrm_resource id=\"db:0\"><lrm_rsc_op id=\"db_last_0\" "
				      "operation=\"start\" rc-code=\"0\" exec-time=\"45000\"/><lrm_rsc_op "
				      "id=\"db_last_failure_0\" operation=\"start\" rc-code=\"1\" "
				      "exec-time=\"60000\"/><lrm_rsc_op id=\"db_monitor_1000\" "
				      "operation=\"monitor\" rc-code=\"0\" exec-time=\"7\"/></lrm_resource>"
				      "</lrm_resources></lrm></node_state>"
				      "<tickets><ticket_state id=\"north\" granted=\"true\" "
				      "standby=\"false\"/></tickets></status></cib>",
		      check_status);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(other_formats_are_identified),
		cmocka_unit_test(malformed_xml_is_reported_with_its_line),
		cmocka_unit_test(surrounding_tool_output_is_ignored),
		cmocka_unit_test(utf16_is_read),
		cmocka_unit_test(latin1_is_read),
		cmocka_unit_test(element_line_is_that_of_its_start_tag),
		cmocka_unit_test(passwords_are_redacted_under_any_name),
		cmocka_unit_test(tickets_and_durations_are_taken_from_the_status),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
