/*
 * The CIB that virtual nodes get: what their Pacemaker could not run has another form or is gone, and is told.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/cib/fake_cib.h"

static void expect_part(const struct cib *cib, const char *part)
{
	char *text = fake_cib_written(cib);

	if (strstr(text, part) == NULL)
		fail_msg("expected %s in %s", part, text);
	free(text);
}

static void expect_none(const struct cib *cib, const char *part)
{
	char *text = fake_cib_written(cib);

	if (strstr(text, part) != NULL)
		fail_msg("expected no %s in %s", part, text);
	free(text);
}

/* ---- nodes ---- */

static void expect_nodes(struct fake_cib *fake, struct cib_node one, struct cib_node two, const char *section,
			 const char *message)
{
	char text[2048];

	(void)snprintf(text, sizeof(text), CIB(UNFENCED "%s<resources/><constraints/>"), section);
	fake->rewrites = true;
	fake->nodes[0] = one;
	fake->nodes[1] = two;
	fake_cib_try(fake, text, strlen(text));
	assert_string_equal(fake->message, message);
}

static void look_for_ids(struct fake_cib *fake)
{
	const struct cib_element *nodes = cib_child(cib_child(fake->cib.root, "configuration"), "nodes");

	assert_string_equal(cib_get(cib_by_id(nodes, "5"), "uname"), "alfa");
	assert_string_equal(cib_get(cib_by_id(nodes, "7"), "uname"), "bravo");
	assert_string_equal(fake->nodes[0].name, "alfa");
	assert_string_equal(fake->nodes[1].name, "bravo");
}

static void nodes_get_the_ids_of_corosync(void **state)
{
	struct fake_cib fake = {.look = look_for_ids};
	struct cib_node alfa = {5, "alfa"}, bravo = {7, "bravo"};

	(void)state;
	expect_nodes(&fake, alfa, bravo,
		     "<nodes><node id=\"bravo\" uname=\"bravo\"/><node id=\"alfa\" uname=\"alfa\"/></nodes>", "");
	expect_nodes(&fake, alfa, bravo, "<nodes/>", "");
	/* without names: by id, and by the id that corosync makes of an address */
	expect_nodes(&fake, (struct cib_node){5, "10.0.0.1"}, (struct cib_node){7, NULL},
		     "<nodes><node id=\"7\" uname=\"bravo\"/><node id=\"5\" uname=\"alfa\"/></nodes>", "");
	expect_nodes(
		&fake, (struct cib_node){5, "192.168.122.101"}, (struct cib_node){7, "192.168.122.102"},
		"<nodes><node id=\"1084783206\" uname=\"bravo\"/><node id=\"3232266853\" uname=\"alfa\"/></nodes>",
		"");
}

static void nodes_of_one_file_only_are_refused(void **state)
{
	struct fake_cib fake = {0};
	struct cib_node alfa = {1, "alfa"}, bravo = {2, "bravo"};

	(void)state;
	expect_nodes(&fake, alfa, bravo,
		     "\n<nodes>\n<node id=\"1\" uname=\"alfa\"/><node id=\"2\" uname=\"brava\"/></nodes>",
		     "cib.xml:4: node 'brava' is not in corosync.conf: did you mean 'bravo'?");
	expect_nodes(&fake, alfa, bravo, "<nodes><node id=\"1\" uname=\"alfa\"/></nodes>",
		     "cib.xml:2: node 2 of corosync.conf ('bravo') is not in this CIB: expected 'alfa'");
	expect_nodes(&fake, alfa, (struct cib_node){2, "10.0.0.2"}, "<nodes><node id=\"1\" uname=\"alfa\"/></nodes>",
		     "cib.xml:2: node 2 of corosync.conf ('10.0.0.2') is not in this CIB: expected 'alfa'; a line "
		     "'name:' in the node's "
		     "section of corosync.conf says which it is");
}

/* ---- resources ---- */

static void look_for_agents(struct fake_cib *fake)
{
	expect_part(&fake->cib, "id=\"web\" class=\"ocf\" type=\"nginx@a\" provider=\"systemd\"");
	expect_part(&fake->cib, "id=\"old\" class=\"ocf\" type=\"nfs\" provider=\"lsb\"");
	assert_string_equal(fake_cib_note(&fake->cib, "class")->text, "web (systemd:nginx@a) runs as an OCF agent.");
	assert_int_equal(fake_cib_note(&fake->cib, "class")->kind, CIB_CHANGED);
}

static void units_and_scripts_become_agents(void **state)
{
	(void)state;
	fake_cib_rewrite(CIB(RUNS("<primitive id=\"web\" class=\"systemd\" type=\"nginx@a\"/><primitive id=\"old\" "
				  "class=\"lsb\" type=\"nfs\"/>",
				  "")),
			 look_for_agents);
}

static void look_for_clones(struct fake_cib *fake)
{
	expect_none(&fake->cib, "bundle>");
	expect_none(&fake->cib, "container-attribute-target");
	expect_part(&fake->cib, "<clone id=\"db-bundle\">");
	expect_part(&fake->cib, "name=\"clone-max\" value=\"3\"");
	expect_part(&fake->cib, "name=\"promoted-max\" value=\"1\"");
	expect_part(&fake->cib, "<primitive id=\"web-bundle-container\"");
	assert_string_equal(fake_cib_note(&fake->cib, "bundle")->text,
			    "The bundle db-bundle runs as a clone of 3, without addresses of its own.");
}

static void bundles_become_clones(void **state)
{
	(void)state;
	fake_cib_rewrite(CIB(RUNS("<bundle id=\"db-bundle\"><docker image=\"i\" replicas=\"3\" "
				  "masters=\"1\"/><network ip-range-start=\"192.0.2.1\"/>"
				  "<primitive id=\"db\" class=\"ocf\" provider=\"heartbeat\" "
				  "type=\"galera\"><meta_attributes id=\"db-m\">"
				  "<nvpair id=\"db-m-1\" name=\"container-attribute-target\" "
				  "value=\"host\"/></meta_attributes></primitive></bundle>"
				  "<bundle id=\"web-bundle\"><podman image=\"i\"/></bundle>",
				  "")),
			 look_for_clones);
}

static void look_for_remotes(struct fake_cib *fake)
{
	expect_none(&fake->cib, "far");
	expect_none(&fake->cib, "inner");
	expect_none(&fake->cib, "remote-");
	expect_part(&fake->cib, "<primitive id=\"vm\"");
	expect_part(&fake->cib, "<rsc_location id=\"l2\"");
	assert_int_equal(fake_cib_note(&fake->cib, "remote-node")->kind, CIB_NOT_SIMULATED);
	assert_string_equal(fake_cib_note(&fake->cib, "guest-node")->text,
			    "vm runs as a resource, but is no node: what runs on inner is down.");
}

static void remote_nodes_go_with_all_that_names_them(void **state)
{
	(void)state;
	fake_cib_rewrite(CIB(UNFENCED "<nodes><node id=\"1\" uname=\"alfa\"/><node id=\"2\" uname=\"bravo\"/>"
				      "<node id=\"far\" uname=\"far\" type=\"remote\"/></nodes><resources>"
				      "<group id=\"far-group\"><primitive id=\"far\" class=\"ocf\" "
				      "provider=\"pacemaker\" type=\"remote\"/></group>"
				      "<primitive id=\"vm\" class=\"ocf\" provider=\"heartbeat\" "
				      "type=\"VirtualDomain\"><meta_attributes id=\"vm-m\">"
				      "<nvpair id=\"vm-1\" name=\"remote-node\" value=\"inner\"/><nvpair id=\"vm-2\" "
				      "name=\"remote-port\" value=\"1\"/>"
				      "</meta_attributes></primitive></resources><constraints>"
				      "<rsc_location id=\"l1\" rsc=\"vm\" node=\"far\" score=\"1\"/><rsc_location "
				      "id=\"l2\" rsc=\"vm\" node=\"alfa\" score=\"1\"/>"
				      "<rsc_order id=\"o1\" first=\"far-group\" then=\"vm\"/>"
				      "<rsc_colocation id=\"c1\"><resource_set id=\"c1-1\"><resource_ref "
				      "id=\"far\"/></resource_set></rsc_colocation>"
				      "</constraints>"),
			 look_for_remotes);
}

static void look_for_ip(struct fake_cib *fake)
{
	expect_part(&fake->cib, "<primitive id=\"ip\"");
}

static void a_guest_node_without_a_name_takes_nothing_with_it(void **state)
{
	(void)state;
	fake_cib_rewrite(
		CIB(RUNS(SINGLE("ip", "IPaddr2") "<primitive id=\"vm\" class=\"ocf\" provider=\"heartbeat\" "
						 "type=\"VirtualDomain\">"
						 "<meta_attributes id=\"m\"><nvpair id=\"m-1\" name=\"remote-node\" "
						 "value=\"\"/></meta_attributes></primitive>",
			 "")),
		look_for_ip);
}

/* ---- the rest ---- */

static void look_for_dates(struct fake_cib *fake)
{
	expect_none(&fake->cib, "2026");
	expect_none(&fake->cib, "last-lrm-refresh");
	expect_none(&fake->cib, "script");
	expect_part(&fake->cib, "<date_expression id=\"d1\" operation=\"gt\" start=\"2000-01-01\"/>");
	expect_part(&fake->cib, "<date_expression id=\"d2\" operation=\"lt\" end=\"2000-01-01\"/>");
	expect_part(&fake->cib, "<date_expression id=\"d3\" operation=\"lt\" end=\"2000-01-01\"/>");
	expect_part(&fake->cib, "<date_expression id=\"d4\" operation=\"gt\" start=\"2000-01-01\"/>");
	expect_part(&fake->cib, "<date_expression id=\"d5\" operation=\"lt\" end=\"2000-01-01\"/>");
	assert_string_equal(fake_cib_note(&fake->cib, "date")->text,
			    "The rule with a date in l1 counts as in effect at all times, as on 2026-12-23.");
	assert_string_equal(fake_cib_note(&fake->cib, "alert")->text, "The alert mail is not run.");
}

static void look_for_traces(struct fake_cib *fake)
{
	expect_none(&fake->cib, "crm_feature_set");
	expect_none(&fake->cib, "dc-uuid");
}

/* A Pacemaker that is older than the one that wrote the file would refuse to work with it. */
static void nothing_tells_who_wrote_the_file(void **state)
{
	(void)state;
	fake_cib_rewrite("<cib validate-with=\"pacemaker-3.7\" epoch=\"1\" num_updates=\"0\" admin_epoch=\"0\" "
			 "crm_feature_set=\"3.99.0\" dc-uuid=\"1\">\n<configuration>" RUNS(
				 SINGLE("ip", "IPaddr2"), "") "</configuration><status/></cib>\n",
			 look_for_traces);
}

static void dates_and_alerts_are_taken_out(void **state)
{
	(void)state;
	fake_cib_rewrite(
		CIB(OPTIONS("<nvpair id=\"o1\" name=\"stonith-enabled\" value=\"false\"/>"
			    "<nvpair id=\"o2\" name=\"last-lrm-refresh\" value=\"1403015518\"/>") NODES
		    "<resources>" SINGLE(
			    "ip",
			    "IPaddr2") "</resources><constraints><rsc_location id=\"l1\" rsc=\"ip\">"
				       "<rule id=\"r1\" score=\"5\"><date_expression id=\"d1\" "
				       "operation=\"gt\" start=\"2026-01-01\"/>"
				       "<date_expression id=\"d2\" operation=\"lt\" end=\"2026-12-01\"/>"
				       "<date_expression id=\"d3\" operation=\"date_spec\"><date_spec "
				       "id=\"s3\" hours=\"9-16\"/></date_expression>"
				       "<date_expression id=\"d4\" operation=\"date_spec\"><date_spec "
				       "id=\"s4\" years=\"2025-\" months=\"12\" weekdays=\"1-5\"/></date_expression>"
				       "<date_expression id=\"d5\" operation=\"date_spec\"><date_spec "
				       "id=\"s5\" weekdays=\"6-7\"/></date_expression></rule>"
				       "</rsc_location></constraints><alerts><alert id=\"mail\" "
				       "path=\"/root/script\"/></alerts>"),
		look_for_dates);
}

#define FOR_NOW                                                                                                     \
	CIB(OPTIONS("<nvpair id=\"o1\" name=\"maintenance-mode\" value=\"true\"/>") NODES "<resources>" SINGLE(     \
		"ip",                                                                                               \
		"IPaddr2") "</resources><constraints><rsc_location id=\"cli-ban-ip-1\" "                            \
			   "rsc=\"ip\" role=\"Started\"><rule id=\"r1\" score=\"-INFINITY\"><expression id=\"e1\" " \
			   "attribute=\"#uname\" operation=\"eq\" value=\"bravo\"/><date_expression id=\"d1\" "     \
			   "operation=\"lt\" end=\"2028-01-01 00:00:00Z\"/></rule></rsc_location><rsc_location "    \
			   "id=\"cli-ban-ip-2\" rsc=\"ip\"><rule id=\"r2\" score=\"-INFINITY\"><date_expression "   \
			   "id=\"d2\" "                                                                             \
			   "operation=\"lt\" end=\"2019-01-01 00:00:00Z\"/></rule></rsc_location></constraints>")

/* A ban whose time is over is none, whatever the clock of the cluster shows. */
static void look_for_bans(struct fake_cib *fake)
{
	assert_string_equal(fake_cib_note(&fake->cib, "cli-ban")->text,
			    "Left by a \"ban\" or \"move\": ip never runs on bravo.");
	expect_part(&fake->cib, "<date_expression id=\"d1\" operation=\"gt\" start=\"2000-01-01\"/>");
	expect_part(&fake->cib, "<date_expression id=\"d2\" operation=\"lt\" end=\"2000-01-01\"/>");
}

static void look_for_moments(struct fake_cib *fake)
{
	assert_true(cib_has_temporary_state(&fake->cib));
	cib_clear_temporary_state(&fake->cib);
	assert_false(cib_has_temporary_state(&fake->cib));
	expect_none(&fake->cib, "maintenance-mode");
	expect_none(&fake->cib, "cli-ban-ip-1");
}

/* Maintenance begins when all runs; a ban is there from the start. */
static void look_for_put_off(struct fake_cib *fake)
{
	cib_defer_temporary_state(&fake->cib);
	expect_none(&fake->cib, "maintenance-mode");
	expect_part(&fake->cib, "cli-ban-ip-1");
	assert_string_equal(fake_cib_note(&fake->cib, "maintenance-mode")->set_command,
			    "crm_attribute --type crm_config --name maintenance-mode --update true");
}

static void states_of_the_moment_can_end(void **state)
{
	(void)state;
	fake_cib_rewrite(FOR_NOW, look_for_bans);
	fake_cib_rewrite(FOR_NOW, look_for_moments);
	fake_cib_rewrite(FOR_NOW, look_for_put_off);
}

/* The configuration of a CIB whose ip waits for the ticket north, and what the cluster knew when it was saved. */
#define TICKET(status)                                                                                         \
	"<cib validate-with=\"pacemaker-3.7\" epoch=\"1\" num_updates=\"0\" admin_epoch=\"0\">\n"              \
	"<configuration>" RUNS(SINGLE("ip", "IPaddr2"),                                                        \
			       "<rsc_ticket id=\"t\" rsc=\"ip\" ticket=\"north\"/>") "</configuration>" status \
										     "</cib>\n"
#define STATUS(tickets) "<status><node_state id=\"1\" uname=\"alfa\"/><tickets>" tickets "</tickets></status>"

static void look_for_a_granted_ticket(struct fake_cib *fake)
{
	expect_none(&fake->cib, "rsc_ticket");
	assert_int_equal(fake_cib_note(&fake->cib, "ticket")->kind, CIB_CHANGED);
}

static void look_for_a_missing_ticket(struct fake_cib *fake)
{
	const struct cib_note *note = fake_cib_note(&fake->cib, "ticket");

	assert_non_null(
		cib_child(cib_child(cib_child(fake->cib.root, "configuration"), "constraints"), "rsc_ticket"));
	assert_int_equal(note->kind, CIB_SETTING);
	assert_string_equal(note->pcs, "crm_ticket --ticket north --grant --force");
}

/* What nobody would grant again after a power loss is not waited for. */
static void a_ticket_stays_granted(void **state)
{
	(void)state;
	fake_cib_rewrite(TICKET(STATUS("<ticket_state id=\"north\" granted=\"true\"/>")), look_for_a_granted_ticket);
	fake_cib_rewrite(TICKET("<status/>"), look_for_a_granted_ticket); /* as crmsh saves it */
	fake_cib_rewrite(TICKET(STATUS("")), look_for_a_missing_ticket);
	fake_cib_rewrite(TICKET(STATUS("<ticket_state id=\"north\" granted=\"true\" standby=\"true\"/>")),
			 look_for_a_missing_ticket);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nodes_get_the_ids_of_corosync),
		cmocka_unit_test(nodes_of_one_file_only_are_refused),
		cmocka_unit_test(units_and_scripts_become_agents),
		cmocka_unit_test(bundles_become_clones),
		cmocka_unit_test(remote_nodes_go_with_all_that_names_them),
		cmocka_unit_test(nothing_tells_who_wrote_the_file),
		cmocka_unit_test(dates_and_alerts_are_taken_out),
		cmocka_unit_test(states_of_the_moment_can_end),
		cmocka_unit_test(a_ticket_stays_granted),
		cmocka_unit_test(a_guest_node_without_a_name_takes_nothing_with_it),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
