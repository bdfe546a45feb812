/*
 * What changes every answer is told with its line and with commands that mend it.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/cib/fake_cib.h"

#define PAIR(id, name, value) "\n<nvpair id=\"" id "\" name=\"" name "\" value=\"" value "\"/>"
#define META(id, pairs) "<meta_attributes id=\"" id "\">" pairs "</meta_attributes>"

static void expect(const struct cib *cib, const char *code, uint32_t line, const char *words, const char *pcs,
		   const char *crmsh)
{
	const struct cib_note *note = fake_cib_note(cib, code);

	assert_int_equal(note->kind, CIB_SETTING);
	assert_int_equal(note->line, line);
	assert_string_equal(note->text, words);
	if (pcs == NULL) {
		assert_null(note->pcs);
		assert_null(note->crmsh);
		return;
	}
	assert_string_equal(note->pcs, pcs);
	assert_string_equal(note->crmsh, crmsh);
}

static void look_for_orders(struct fake_cib *fake)
{
	expect(&fake->cib, "two-way-order", 5,
	       "back also holds the other way round: a stops only after b has started. Pacemaker may wait for "
	       "itself, and "
	       "move nothing.",
	       "pcs constraint delete back && pcs constraint order start a then stop b kind=Optional "
	       "symmetrical=false "
	       "id=back",
	       "crm configure delete back && crm configure order back Optional: a:start b:stop symmetrical=false");
	for (uint32_t i = 0; i < fake->cib.note_count; i++)
		assert_true(strcmp(fake->cib.notes[i].id, "plain") != 0 &&
			    strcmp(fake->cib.notes[i].id, "one-way") != 0);
}

#define ORDER(id, rest) "\n<rsc_order id=\"" id "\" first=\"a\" then=\"b\" " rest "/>"

static void an_order_that_is_turned_round_is_told(void **state)
{
	(void)state;
	fake_cib_rewrite(
		CIB(OPTIONS("") NODES "<resources>" SINGLE("a", "x") SINGLE(
			"b", "x") "</resources>"
				  "<constraints>" ORDER("plain", "kind=\"Mandatory\"")
					  ORDER("one-way", "then-action=\"stop\" symmetrical=\"false\"") ORDER(
						  "back", "then-action=\"stop\" kind=\"Optional\"") "</constraints>"),
		look_for_orders);
}

static void look_for_monitors(struct fake_cib *fake)
{
	expect(&fake->cib, "no-monitor-of-primary", 4,
	       "Nobody notices when a primary fails, as it has no monitor of its own, with role=Promoted: half.",
	       "pcs resource op add half monitor interval=9s role=Promoted", "crm configure monitor half:Master 9s");
}

#define PROMOTABLE(id, monitors)                                                                             \
	"\n<clone id=\"" id                                                                                  \
	"s\">" META(id "-m", "<nvpair id=\"" id                                                              \
			     "-p\" name=\"promotable\" value=\"true\"/>") "<primitive id=\"" id              \
									  "\" class=\"ocf\" provider=\"x\" " \
									  "type=\"y\"><operations>" monitors \
									  "</operations></primitive></clone>"

static void a_primary_without_a_monitor_is_told(void **state)
{
	(void)state;
	fake_cib_rewrite(
		CIB(OPTIONS("") NODES "<resources>" PROMOTABLE(
			"whole", "<op id=\"w\" name=\"monitor\" interval=\"9s\" role=\"Master\"/>")
			    PROMOTABLE(
				    "half",
				    "<op id=\"h\" name=\"monitor\" interval=\"9s\"/>") "</resources><constraints/>"),
		look_for_monitors);
}

static void look_for_options(struct fake_cib *fake)
{
	expect(&fake->cib, "stonith-enabled", 3,
	       "Nobody makes sure that a node out of reach is off: services can run on both sides. Once the "
	       "cluster has fencing devices:",
	       "pcs property set stonith-enabled=true", "crm configure property stonith-enabled=true");
	expect(&fake->cib, "no-quorum-policy", 4,
	       "A part of the cluster without quorum goes on: only fencing keeps services from running twice.",
	       "pcs property set no-quorum-policy=stop", "crm configure property no-quorum-policy=stop");
	assert_int_equal(fake->cib.note_count, 2);
}

static void options_of_the_cluster_are_told(void **state)
{
	(void)state;
	fake_cib_rewrite(
		CIB(OPTIONS(PAIR("p1", "stonith-enabled", "Off") PAIR("p2", "no-quorum-policy", "ignore")
				    PAIR("p3", "maintenance-mode", "false")) NODES "<resources/><constraints/>"),
		look_for_options);
}

/* The old name has no effect beside the new one. */
static void look_for_new_names(struct fake_cib *fake)
{
	char *text = fake_cib_written(&fake->cib);

	expect(&fake->cib, "stonith-enabled", 4,
	       "Nobody makes sure that a node out of reach is off: services can run on both sides. Once the "
	       "cluster has fencing devices:",
	       "pcs property set fencing-enabled=true", "crm configure property fencing-enabled=true");
	assert_string_equal(fake_cib_note(&fake->cib, "stonith-enabled")->spelling, "fencing-enabled");
	assert_non_null(strstr(text, "id=\"p2\" name=\"stonith-enabled\" value=\"false\""));
	assert_null(strstr(text, "id=\"p1\""));
	free(text);
}

static void options_have_two_names(void **state)
{
	(void)state;
	fake_cib_rewrite(CIB(OPTIONS(PAIR("p1", "stonith-enabled", "true") PAIR("p2", "fencing-enabled", "false"))
				     NODES "<resources/><constraints/>"),
			 look_for_new_names);
}

static void look_for_resources(struct fake_cib *fake)
{
	expect(&fake->cib, "target-role", 4, "ip is stopped.", NULL, NULL);
	expect(&fake->cib, "is-managed", 5, "Pacemaker neither starts, stops nor moves any resource.", NULL, NULL);
	assert_string_equal(fake_cib_note(&fake->cib, "is-managed")->set_command,
			    "crm_attribute --type rsc_defaults --name is-managed --update false");
	expect(&fake->cib, "standby", 3, "The node alfa runs no resources.", NULL, NULL);
	expect(&fake->cib, "cli-ban", 4, "Left by a \"ban\" or \"move\": ip never runs on bravo.",
	       "pcs resource clear ip", "crm resource clear ip");
	expect(&fake->cib, "no-monitor", 3, "Nobody notices when one of these fails, as it has no monitor: ip.",
	       "pcs resource op add ip monitor interval=10s", "crm configure monitor ip 10s");
}

static void resources_and_nodes_are_told(void **state)
{
	(void)state;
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
		look_for_resources);
}

static void look_for_needs(struct fake_cib *fake)
{
	expect(&fake->cib, "utilization", 3, "ip never runs on alfa, which does not say how much cpu it has.",
	       "pcs node utilization alfa cpu=NUMBER", "crm node utilization alfa set cpu NUMBER");
}

static void what_a_resource_waits_for_is_told(void **state)
{
	(void)state;
	fake_cib_rewrite(CIB(OPTIONS("<nvpair id=\"p1\" name=\"stonith-enabled\" value=\"false\"/>"
				     "<nvpair id=\"p2\" name=\"placement-strategy\" value=\"balanced\"/>") NODES
			     "<resources><primitive id=\"ip\" class=\"ocf\" provider=\"heartbeat\" "
			     "type=\"IPaddr2\"><utilization id=\"u\">" PAIR(
				     "u1", "cpu", "2") "</utilization></primitive></resources><constraints/>"),
			 look_for_needs);
}

static void look_for_crash(struct fake_cib *fake)
{
	expect(&fake->cib, "container-attribute-target", 3,
	       "This setting makes Pacemaker's scheduler crash: ip is in no bundle. It is left out here.",
	       "pcs resource meta ip container-attribute-target=",
	       "crm resource meta ip delete container-attribute-target");
	assert_int_equal(fake->cib.note_count, 3); /* with stonith-enabled, and no monitor */
}

static void what_makes_pacemaker_crash_is_told(void **state)
{
	(void)state;
	fake_cib_rewrite(CIB(RUNS("<primitive id=\"ip\" class=\"ocf\" provider=\"heartbeat\" type=\"IPaddr2\">" META(
					  "m", PAIR("m1", "container-attribute-target", "host")) "</primitive>",
				  "")),
			 look_for_crash);
}

static void look_for_no_device(struct fake_cib *fake)
{
	assert_string_equal(fake_cib_note(&fake->cib, "no-fencing-device")->text,
			    "Fencing is on and there is no fencing device: Pacemaker starts no resource.");
	assert_true(!fake->cib.verdict.ran || fake->cib.verdict.errors);
}

static void look_for_unfenced(struct fake_cib *fake)
{
	assert_string_equal(fake_cib_note(&fake->cib, "not-fenced")->id, "bravo");
	assert_int_equal(fake->cib.note_count, 1);
}

static void look_for_nothing(struct fake_cib *fake)
{
	assert_int_equal(fake->cib.note_count, 0);
}

static void nodes_that_nobody_fences_are_told(void **state)
{
	(void)state;
	/* The disk of sbd knows all nodes. */
	fake_cib_rewrite(CIB("<crm_config/>" NODES "<resources><primitive id=\"f\" class=\"stonith\" "
			     "type=\"external/sbd\"/></resources><constraints/>"),
			 look_for_nothing);
	fake_cib_rewrite(CIB("<crm_config/>" NODES "<resources/><constraints/>"), look_for_no_device);
	fake_cib_rewrite(
		CIB("<crm_config/>" NODES "<resources><primitive id=\"f\" class=\"stonith\" "
		    "type=\"fence_xvm\"><instance_attributes id=\"p\">"
		    "<nvpair id=\"p1\" name=\"pcmk_host_map\" "
		    "value=\"alfa:vm1;bravo2:vm2\"/></instance_attributes></primitive></resources><constraints/>"),
		look_for_unfenced);
}

static void look_for_helper(struct fake_cib *fake)
{
	assert_string_equal(fake_cib_note(&fake->cib, "device-helper")->text,
			    "f never succeeds here: no node writes a dump.");
	assert_string_equal(fake_cib_note(&fake->cib, "not-fenced")->id, "alfa");
}

static void a_device_that_cuts_nothing_fences_nobody(void **state)
{
	(void)state;
	fake_cib_rewrite(CIB("<crm_config/>" NODES "<resources><primitive id=\"f\" class=\"stonith\" "
			     "type=\"fence_kdump\"/></resources><constraints/>"),
			 look_for_helper);
}

static void look_for_dummy(struct fake_cib *fake)
{
	assert_string_equal(
		fake_cib_note(&fake->cib, "fencing-for-tests")->text,
		"f says that a node is off, and turns none off: fence_dummy is for tests. Services can run on "
		"both sides. Put a real device in its place.");
}

static void a_device_that_only_says_so_is_told(void **state)
{
	(void)state;
	fake_cib_rewrite(CIB("<crm_config/>" NODES "<resources><primitive id=\"f\" class=\"stonith\" "
			     "type=\"fence_dummy\"/></resources><constraints/>"),
			 look_for_dummy);
}

static void look_for_each_device(struct fake_cib *fake)
{
	const char *first = cib_fence_device(&fake->cib, "alfa");

	assert_string_equal(first, "f");
	assert_string_equal(cib_next_fence_device(&fake->cib, first, "alfa"), "g");
	assert_null(cib_next_fence_device(&fake->cib, "g", "alfa"));
}

static void each_device_of_a_node_is_found(void **state)
{
	(void)state;
	fake_cib_rewrite(
		CIB("<crm_config/>" NODES
		    "<resources><primitive id=\"f\" class=\"stonith\" type=\"fence_apc\"/><primitive id=\"k\" "
		    "class=\"stonith\" type=\"fence_kdump\"/><primitive id=\"g\" class=\"stonith\" "
		    "type=\"fence_apc\"/></resources><constraints/>"),
		look_for_each_device);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(options_of_the_cluster_are_told),
		cmocka_unit_test(options_have_two_names),
		cmocka_unit_test(an_order_that_is_turned_round_is_told),
		cmocka_unit_test(a_primary_without_a_monitor_is_told),
		cmocka_unit_test(resources_and_nodes_are_told),
		cmocka_unit_test(what_a_resource_waits_for_is_told),
		cmocka_unit_test(what_makes_pacemaker_crash_is_told),
		cmocka_unit_test(nodes_that_nobody_fences_are_told),
		cmocka_unit_test(a_device_that_cuts_nothing_fences_nobody),
		cmocka_unit_test(a_device_that_only_says_so_is_told),
		cmocka_unit_test(each_device_of_a_node_is_found),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
