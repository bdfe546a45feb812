/* Tests that important settings are noted with their line and the commands that fix them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/cib/fake_cib.h"

#define PAIR(id, name, value) "\n<nvpair id=\"" id "\" name=\"" name "\" value=\"" value "\"/>"
#define META(id, pairs) "<meta_attributes id=\"" id "\">" pairs "</meta_attributes>"

static void expect(const struct cib *cib, const char *code, uint32_t line, const char *text)
{
	const struct cib_note *note = fake_cib_note(cib, code);

	assert_int_equal(note->kind, CIB_SETTING);
	assert_int_equal(note->line, line);
	assert_string_equal(note->text, text);
}

static void check_orders(struct fake_cib *fake)
{
	expect(&fake->cib, "two-way-order", 5,
	       "back is symmetrical, so it also applies in reverse: start b, then stop a. This can "
	       "deadlock Pacemaker, which then moves nothing.");
	for (uint32_t i = 0; i < fake->cib.note_count; i++)
		assert_true(strcmp(fake->cib.notes[i].id, "plain") != 0 &&
			    strcmp(fake->cib.notes[i].id, "one-way") != 0);
}

#define ORDER(id, rest) "\n<rsc_order id=\"" id "\" first=\"a\" then=\"b\" " rest "/>"

static void symmetrical_start_stop_order_is_noted(void **)
{
	fake_cib_rewrite(
		CIB(OPTIONS("") NODES "<resources>" SINGLE("a", "x") SINGLE(
			"b", "x") "</resources>"
				  "<constraints>" ORDER("plain", "kind=\"Mandatory\"")
					  ORDER("one-way", "then-action=\"stop\" symmetrical=\"false\"") ORDER(
						  "back", "then-action=\"stop\" kind=\"Optional\"") "</constraints>"),
		check_orders);
}

static void check_monitors(struct fake_cib *fake)
{
	expect(&fake->cib, "no-monitor-of-primary", 4,
	       "No monitor with role=Promoted, so a failure of the promoted instance goes undetected: half.");
}

#define PROMOTABLE(id, monitors)                                                                             \
	"\n<clone id=\"" id                                                                                  \
	"s\">" META(id "-m", "<nvpair id=\"" id                                                              \
			     "-p\" name=\"promotable\" value=\"true\"/>") "<primitive id=\"" id              \
									  "\" class=\"ocf\" provider=\"x\" " \
									  "type=\"y\"><operations>" monitors \
									  "</operations></primitive></clone>"

static void missing_promoted_monitor_is_noted(void **)
{
	fake_cib_rewrite(
		CIB(OPTIONS("") NODES "<resources>" PROMOTABLE(
			"whole", "<op id=\"w\" name=\"monitor\" interval=\"9s\" role=\"Master\"/>")
			    PROMOTABLE(
				    "half",
				    "<op id=\"h\" name=\"monitor\" interval=\"9s\"/>") "</resources><constraints/>"),
		check_monitors);
}

static void check_options(struct fake_cib *fake)
{
	expect(&fake->cib, "stonith-enabled", 3,
	       "Unreachable nodes are not fenced, so nothing ensures that their services have stopped.");
	expect(&fake->cib, "no-quorum-policy", 4,
	       "An inquorate partition keeps running its services: only fencing prevents them from running twice.");
	assert_int_equal(fake->cib.note_count, 2);
}

static void cluster_properties_are_noted(void **)
{
	fake_cib_rewrite(
		CIB(OPTIONS(PAIR("p1", "stonith-enabled", "Off") PAIR("p2", "no-quorum-policy", "ignore")
				    PAIR("p3", "maintenance-mode", "false")) NODES "<resources/><constraints/>"),
		check_options);
}

/* The old name has no effect beside the new one. */
static void check_new_names(struct fake_cib *fake)
{
	char *text = fake_cib_written(&fake->cib);

	expect(&fake->cib, "stonith-enabled", 4,
	       "Unreachable nodes are not fenced, so nothing ensures that their services have stopped.");
	assert_string_equal(fake_cib_note(&fake->cib, "stonith-enabled")->spelling, "fencing-enabled");
	assert_non_null(strstr(text, "id=\"p2\" name=\"stonith-enabled\" value=\"false\""));
	assert_null(strstr(text, "id=\"p1\""));
	free(text);
}

static void fencing_properties_have_two_names(void **)
{
	fake_cib_rewrite(CIB(OPTIONS(PAIR("p1", "stonith-enabled", "true") PAIR("p2", "fencing-enabled", "false"))
				     NODES "<resources/><constraints/>"),
			 check_new_names);
}

static void check_resources(struct fake_cib *fake)
{
	expect(&fake->cib, "target-role", 4, "Pacemaker does not run ip.");
	expect(&fake->cib, "is-managed", 5, "Pacemaker does not start, stop or move any resource.");
	assert_string_equal(fake_cib_note(&fake->cib, "is-managed")->set_command,
			    "crm_attribute --type rsc_defaults --name is-managed --update false");
	expect(&fake->cib, "standby", 3, "Node alfa runs no resources.");
	expect(&fake->cib, "cli-ban", 4, "Left behind by a \"ban\" or \"move\": ip cannot run on bravo.");
	expect(&fake->cib, "no-monitor", 3, "No monitor with an interval, so failures go undetected: ip.");
}

static void resource_and_node_settings_are_noted(void **)
{
	fake_cib_rewrite(
		CIB(UNFENCED "<nodes><node id=\"1\" uname=\"alfa\"><instance_attributes id=\"n\">" PAIR(
			"n1", "standby",
			"on") "</instance_attributes></node><node id=\"2\" "
			      "uname=\"bravo\"/></nodes><resources><primitive id=\"ip\" class=\"ocf\" "
			      "provider=\"heartbeat\" type=\"IPaddr2\">" META(
				      "m",
				      PAIR("m1", "target-role",
					   "Stopped")) "</primitive></resources>"
						       "<constraints><rsc_location id=\"cli-ban-ip-on-bravo\" "
						       "rsc=\"ip\" node=\"bravo\" score=\"-INFINITY\"/></constraints>"
						       "<rsc_defaults>" META("d", PAIR("d1", "is-managed",
										       "false")) "</rsc_defaults>"),
		check_resources);
}

static void check_utilization(struct fake_cib *fake)
{
	expect(&fake->cib, "utilization", 3, "ip never runs on alfa, which has no utilization attribute cpu.");
}

static void missing_utilization_is_noted(void **)
{
	fake_cib_rewrite(CIB(OPTIONS("<nvpair id=\"p1\" name=\"stonith-enabled\" value=\"false\"/>"
				     "<nvpair id=\"p2\" name=\"placement-strategy\" value=\"balanced\"/>") NODES
			     "<resources><primitive id=\"ip\" class=\"ocf\" provider=\"heartbeat\" "
			     "type=\"IPaddr2\"><utilization id=\"u\">" PAIR(
				     "u1", "cpu", "2") "</utilization></primitive></resources><constraints/>"),
			 check_utilization);
}

static void check_crash(struct fake_cib *fake)
{
	expect(&fake->cib, "container-attribute-target", 3,
	       "This setting can crash Pacemaker's scheduler because ip is not in a bundle. The simulation ignores "
	       "it.");
	assert_int_equal(fake->cib.note_count, 3); /* with stonith-enabled, and no monitor */
}

static void bundle_attribute_outside_a_bundle_is_noted(void **)
{
	fake_cib_rewrite(CIB(RUNS("<primitive id=\"ip\" class=\"ocf\" provider=\"heartbeat\" type=\"IPaddr2\">" META(
					  "m", PAIR("m1", "container-attribute-target", "host")) "</primitive>",
				  "")),
			 check_crash);
}

static void check_no_device(struct fake_cib *fake)
{
	assert_string_equal(
		fake_cib_note(&fake->cib, "no-fencing-device")->text,
		"Fencing is enabled but no fencing device is configured: Pacemaker does not start any resource.");
	assert_true(!fake->cib.verdict.ran || fake->cib.verdict.errors);
}

static void check_unfenced(struct fake_cib *fake)
{
	assert_string_equal(fake_cib_note(&fake->cib, "not-fenced")->id, "bravo");
	assert_int_equal(fake->cib.note_count, 1);
}

static void check_nothing(struct fake_cib *fake)
{
	assert_int_equal(fake->cib.note_count, 0);
}

static void unfenced_nodes_are_noted(void **)
{
	/* sbd needs no host list. */
	fake_cib_rewrite(CIB("<crm_config/>" NODES "<resources><primitive id=\"f\" class=\"stonith\" "
			     "type=\"external/sbd\"/></resources><constraints/>"),
			 check_nothing);
	fake_cib_rewrite(CIB("<crm_config/>" NODES "<resources/><constraints/>"), check_no_device);
	fake_cib_rewrite(
		CIB("<crm_config/>" NODES "<resources><primitive id=\"f\" class=\"stonith\" "
		    "type=\"fence_xvm\"><instance_attributes id=\"p\">"
		    "<nvpair id=\"p1\" name=\"pcmk_host_map\" "
		    "value=\"alfa:vm1;bravo2:vm2\"/></instance_attributes></primitive></resources><constraints/>"),
		check_unfenced);
}

static void check_helper(struct fake_cib *fake)
{
	assert_string_equal(fake_cib_note(&fake->cib, "device-helper")->text,
			    "f never succeeds in the simulation: no node writes a crash dump.");
	assert_string_equal(fake_cib_note(&fake->cib, "not-fenced")->id, "alfa");
}

static void helper_device_does_not_count_as_fencing(void **)
{
	fake_cib_rewrite(CIB("<crm_config/>" NODES "<resources><primitive id=\"f\" class=\"stonith\" "
			     "type=\"fence_kdump\"/></resources><constraints/>"),
			 check_helper);
}

static void check_dummy(struct fake_cib *fake)
{
	assert_string_equal(fake_cib_note(&fake->cib, "fencing-for-tests")->text,
			    "f reports success without powering the node off: fence_dummy is only for testing. "
			    "Where Pacemaker relies on it, services can run twice.");
}

static void dummy_device_is_noted(void **)
{
	fake_cib_rewrite(CIB("<crm_config/>" NODES "<resources><primitive id=\"f\" class=\"stonith\" "
			     "type=\"fence_dummy\"/></resources><constraints/>"),
			 check_dummy);
}

static void check_each_device(struct fake_cib *fake)
{
	const char *first = cib_fence_device(&fake->cib, "alfa");

	assert_string_equal(first, "f");
	assert_string_equal(cib_next_fence_device(&fake->cib, first, "alfa"), "g");
	assert_null(cib_next_fence_device(&fake->cib, "g", "alfa"));
}

static void each_device_of_a_node_is_found(void **)
{
	fake_cib_rewrite(
		CIB("<crm_config/>" NODES
		    "<resources><primitive id=\"f\" class=\"stonith\" type=\"fence_apc\"/><primitive id=\"k\" "
		    "class=\"stonith\" type=\"fence_kdump\"/><primitive id=\"g\" class=\"stonith\" "
		    "type=\"fence_apc\"/></resources><constraints/>"),
		check_each_device);
}

static void check_locations(struct fake_cib *fake)
{
	const char *confined = "";

	expect(&fake->cib, CIB_NOTE_CONFINED, 3, "a can run only on alfa: the constraint only bans it from bravo.");
	for (uint32_t i = 0; i < fake->cib.note_count; i++)
		if (strcmp(fake->cib.notes[i].code, CIB_NOTE_CONFINED) == 0)
			confined = take_format(&fake->reading, "%s%s", confined, fake->cib.notes[i].id);
	assert_string_equal(confined, "abd"); /* no node has a site, so d is banned everywhere */
}

#define LOCATION(id, resource, rest) "\n<rsc_location id=\"" id "\" rsc=\"" resource "\" " rest "</rsc_location>"
#define BAN_UNLESS(id, attribute)                                                                       \
	"><rule id=\"" id "-r\" score=\"-INFINITY\"><expression id=\"" id "-e\" attribute=\"" attribute \
	"\" operation=\"ne\" value=\"alfa\"/></rule>"

static void resource_without_another_node_is_noted(void **)
{
	fake_cib_rewrite(CIB(RUNS(SINGLE("a", "x") SINGLE("b", "x") SINGLE("c", "x") SINGLE("d", "x"),
				  LOCATION("only", "a", BAN_UNLESS("only", "#uname"))
					  LOCATION("never", "b", "node=\"alfa\" score=\"-INFINITY\">")
						  LOCATION("rather-not", "c", "node=\"alfa\" score=\"-100\">")
							  LOCATION("site", "d", BAN_UNLESS("site", "site")))),
			 check_locations);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(cluster_properties_are_noted),
		cmocka_unit_test(fencing_properties_have_two_names),
		cmocka_unit_test(symmetrical_start_stop_order_is_noted),
		cmocka_unit_test(missing_promoted_monitor_is_noted),
		cmocka_unit_test(resource_and_node_settings_are_noted),
		cmocka_unit_test(missing_utilization_is_noted),
		cmocka_unit_test(bundle_attribute_outside_a_bundle_is_noted),
		cmocka_unit_test(resource_without_another_node_is_noted),
		cmocka_unit_test(unfenced_nodes_are_noted),
		cmocka_unit_test(helper_device_does_not_count_as_fencing),
		cmocka_unit_test(dummy_device_is_noted),
		cmocka_unit_test(each_device_of_a_node_is_found),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
