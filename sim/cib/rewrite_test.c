/* Tests that whatever cannot run on virtual nodes is converted or removed, and noted. */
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

static void check_ids(struct fake_cib *fake)
{
	const struct cib_element *nodes = cib_child(cib_child(fake->cib.root, "configuration"), "nodes");

	assert_string_equal(cib_get(cib_by_id(nodes, "5"), "uname"), "alfa");
	assert_string_equal(cib_get(cib_by_id(nodes, "7"), "uname"), "bravo");
	assert_string_equal(fake->nodes[0].name, "alfa");
	assert_string_equal(fake->nodes[1].name, "bravo");
}

static void nodes_get_the_ids_of_corosync(void **)
{
	struct fake_cib fake = {.check = check_ids};
	struct cib_node alfa = {5, "alfa"}, bravo = {7, "bravo"};

	expect_nodes(&fake, alfa, bravo,
		     "<nodes><node id=\"bravo\" uname=\"bravo\"/><node id=\"alfa\" uname=\"alfa\"/></nodes>", "");
	expect_nodes(&fake, alfa, bravo, "<nodes/>", "");
	/* without names: match by id, or by the id that corosync derives from the address */
	expect_nodes(&fake, (struct cib_node){5, "10.0.0.1"}, (struct cib_node){7, NULL},
		     "<nodes><node id=\"7\" uname=\"bravo\"/><node id=\"5\" uname=\"alfa\"/></nodes>", "");
	expect_nodes(
		&fake, (struct cib_node){5, "192.168.122.101"}, (struct cib_node){7, "192.168.122.102"},
		"<nodes><node id=\"1084783206\" uname=\"bravo\"/><node id=\"3232266853\" uname=\"alfa\"/></nodes>",
		"");
}

static void nodes_in_only_one_file_are_rejected(void **)
{
	struct fake_cib fake = {0};
	struct cib_node alfa = {1, "alfa"}, bravo = {2, "bravo"};

	expect_nodes(&fake, alfa, bravo,
		     "\n<nodes>\n<node id=\"1\" uname=\"alfa\"/><node id=\"2\" uname=\"brava\"/></nodes>",
		     "cib.xml:4: node 'brava' is not in corosync.conf: did you mean 'bravo'?");
	expect_nodes(&fake, alfa, bravo, "<nodes><node id=\"1\" uname=\"alfa\"/></nodes>",
		     "cib.xml:2: node 2 of corosync.conf ('bravo') is not in this CIB: expected 'alfa'");
	expect_nodes(&fake, alfa, (struct cib_node){2, "10.0.0.2"}, "<nodes><node id=\"1\" uname=\"alfa\"/></nodes>",
		     "cib.xml:2: node 2 of corosync.conf ('10.0.0.2') is not in this CIB: expected 'alfa'; add "
		     "'name:' to the node's section of corosync.conf to identify it");
}

/* ---- resources ---- */

static void check_agents(struct fake_cib *fake)
{
	expect_part(&fake->cib, "id=\"web\" class=\"ocf\" type=\"nginx@a\" provider=\"systemd\"");
	expect_part(&fake->cib, "id=\"old\" class=\"ocf\" type=\"nfs\" provider=\"lsb\"");
	assert_string_equal(fake_cib_note(&fake->cib, "class")->text,
			    "web (systemd:nginx@a) is simulated as an OCF resource.");
	assert_int_equal(fake_cib_note(&fake->cib, "class")->kind, CIB_CHANGED);
}

static void units_and_scripts_become_agents(void **)
{
	fake_cib_rewrite(CIB(RUNS("<primitive id=\"web\" class=\"systemd\" type=\"nginx@a\"/><primitive id=\"old\" "
				  "class=\"lsb\" type=\"nfs\"/>",
				  "")),
			 check_agents);
}

static void check_clones(struct fake_cib *fake)
{
	expect_none(&fake->cib, "bundle>");
	expect_none(&fake->cib, "container-attribute-target");
	expect_part(&fake->cib, "<clone id=\"db-bundle\">");
	expect_part(&fake->cib, "name=\"clone-max\" value=\"3\"");
	expect_part(&fake->cib, "name=\"promoted-max\" value=\"1\"");
	expect_part(&fake->cib, "<primitive id=\"web-bundle-container\"");
	assert_string_equal(fake_cib_note(&fake->cib, "bundle")->text,
			    "Bundle db-bundle runs as a clone with clone-max=3, without its IP addresses.");
}

static void bundles_become_clones(void **)
{
	fake_cib_rewrite(CIB(RUNS("<bundle id=\"db-bundle\"><docker image=\"i\" replicas=\"3\" "
				  "masters=\"1\"/><network ip-range-start=\"192.0.2.1\"/>"
				  "<primitive id=\"db\" class=\"ocf\" provider=\"heartbeat\" "
				  "type=\"galera\"><meta_attributes id=\"db-m\">"
				  "<nvpair id=\"db-m-1\" name=\"container-attribute-target\" "
				  "value=\"host\"/></meta_attributes></primitive></bundle>"
				  "<bundle id=\"web-bundle\"><podman image=\"i\"/></bundle>",
				  "")),
			 check_clones);
}

static void check_remotes(struct fake_cib *fake)
{
	expect_none(&fake->cib, "far");
	expect_none(&fake->cib, "inner");
	expect_none(&fake->cib, "remote-");
	expect_part(&fake->cib, "<primitive id=\"vm\"");
	expect_part(&fake->cib, "<rsc_location id=\"l2\"");
	assert_int_equal(fake_cib_note(&fake->cib, "remote-node")->kind, CIB_NOT_SIMULATED);
	assert_string_equal(
		fake_cib_note(&fake->cib, "guest-node")->text,
		"vm runs as a resource but not as a guest node: resources that can run only on inner count as down.");
}

static void remote_nodes_are_removed_with_their_references(void **)
{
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
			 check_remotes);
}

static void check_ip(struct fake_cib *fake)
{
	expect_part(&fake->cib, "<primitive id=\"ip\"");
}

static void unnamed_guest_node_removes_nothing_else(void **)
{
	fake_cib_rewrite(
		CIB(RUNS(SINGLE("ip", "IPaddr2") "<primitive id=\"vm\" class=\"ocf\" provider=\"heartbeat\" "
						 "type=\"VirtualDomain\">"
						 "<meta_attributes id=\"m\"><nvpair id=\"m-1\" name=\"remote-node\" "
						 "value=\"\"/></meta_attributes></primitive>",
			 "")),
		check_ip);
}

/* ---- the rest ---- */

static void check_dates(struct fake_cib *fake)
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
			    "The date rule in l1 is treated as always in effect, as on 2026-12-23.");
	assert_string_equal(fake_cib_note(&fake->cib, "alert")->text, "Alert mail is not run.");
}

static void check_provenance(struct fake_cib *fake)
{
	expect_none(&fake->cib, "crm_feature_set");
	expect_none(&fake->cib, "dc-uuid");
}

/* A Pacemaker older than the one that wrote the file would otherwise reject it. */
static void provenance_is_dropped(void **)
{
	fake_cib_rewrite("<cib validate-with=\"pacemaker-3.7\" epoch=\"1\" num_updates=\"0\" admin_epoch=\"0\" "
			 "crm_feature_set=\"3.99.0\" dc-uuid=\"1\">\n<configuration>" RUNS(
				 SINGLE("ip", "IPaddr2"), "") "</configuration><status/></cib>\n",
			 check_provenance);
}

static void dates_are_frozen_and_alerts_dropped(void **)
{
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
		check_dates);
}

#define WITH_TEMPORARY_STATE                                                                                        \
	CIB(OPTIONS("<nvpair id=\"o1\" name=\"maintenance-mode\" value=\"true\"/>") NODES "<resources>" SINGLE(     \
		"ip",                                                                                               \
		"IPaddr2") "</resources><constraints><rsc_location id=\"cli-ban-ip-1\" "                            \
			   "rsc=\"ip\" role=\"Started\"><rule id=\"r1\" score=\"-INFINITY\"><expression id=\"e1\" " \
			   "attribute=\"#uname\" operation=\"eq\" value=\"bravo\"/><date_expression id=\"d1\" "     \
			   "operation=\"lt\" end=\"2028-01-01 00:00:00Z\"/></rule></rsc_location><rsc_location "    \
			   "id=\"cli-ban-ip-2\" rsc=\"ip\"><rule id=\"r2\" score=\"-INFINITY\"><date_expression "   \
			   "id=\"d2\" "                                                                             \
			   "operation=\"lt\" end=\"2019-01-01 00:00:00Z\"/></rule></rsc_location></constraints>")

/* An expired ban has no effect, whatever the virtual clock shows. */
static void check_bans(struct fake_cib *fake)
{
	assert_string_equal(fake_cib_note(&fake->cib, "cli-ban")->text,
			    "Left behind by a \"ban\" or \"move\": ip cannot run on bravo.");
	expect_part(&fake->cib, "<date_expression id=\"d1\" operation=\"gt\" start=\"2000-01-01\"/>");
	expect_part(&fake->cib, "<date_expression id=\"d2\" operation=\"lt\" end=\"2000-01-01\"/>");
}

static void check_cleared(struct fake_cib *fake)
{
	assert_true(cib_has_temporary_state(&fake->cib));
	cib_clear_temporary_state(&fake->cib);
	assert_false(cib_has_temporary_state(&fake->cib));
	expect_none(&fake->cib, "maintenance-mode");
	expect_none(&fake->cib, "cli-ban-ip-1");
}

/* Maintenance is deferred until the resources run; a ban applies from the start. */
static void check_deferred(struct fake_cib *fake)
{
	cib_defer_temporary_state(&fake->cib);
	expect_none(&fake->cib, "maintenance-mode");
	expect_part(&fake->cib, "cli-ban-ip-1");
	assert_string_equal(fake_cib_note(&fake->cib, "maintenance-mode")->set_command,
			    "crm_attribute --type crm_config --name maintenance-mode --update true");
}

static void temporary_states_are_cleared_or_deferred(void **)
{
	fake_cib_rewrite(WITH_TEMPORARY_STATE, check_bans);
	fake_cib_rewrite(WITH_TEMPORARY_STATE, check_cleared);
	fake_cib_rewrite(WITH_TEMPORARY_STATE, check_deferred);
}

/* A CIB whose resource ip depends on the ticket north, with the given status section. */
#define TICKET(status)                                                                                         \
	"<cib validate-with=\"pacemaker-3.7\" epoch=\"1\" num_updates=\"0\" admin_epoch=\"0\">\n"              \
	"<configuration>" RUNS(SINGLE("ip", "IPaddr2"),                                                        \
			       "<rsc_ticket id=\"t\" rsc=\"ip\" ticket=\"north\"/>") "</configuration>" status \
										     "</cib>\n"
#define STATUS(tickets) "<status><node_state id=\"1\" uname=\"alfa\"/><tickets>" tickets "</tickets></status>"

static void check_a_granted_ticket(struct fake_cib *fake)
{
	expect_none(&fake->cib, "rsc_ticket");
	assert_int_equal(fake_cib_note(&fake->cib, "ticket")->kind, CIB_CHANGED);
}

static void check_a_missing_ticket(struct fake_cib *fake)
{
	const struct cib_note *note = fake_cib_note(&fake->cib, "ticket");

	assert_non_null(
		cib_child(cib_child(cib_child(fake->cib.root, "configuration"), "constraints"), "rsc_ticket"));
	assert_int_equal(note->kind, CIB_SETTING);
	assert_non_null(strstr(note->text, fake->cib.ticket_count > 0 && fake->cib.tickets[0].standby
						   ? "was in standby"
						   : "was not granted"));
}

/* Nothing would grant the ticket again after a power loss, so its constraint is removed. */
static void a_ticket_stays_granted(void **)
{
	fake_cib_rewrite(TICKET(STATUS("<ticket_state id=\"north\" granted=\"true\"/>")), check_a_granted_ticket);
	fake_cib_rewrite(TICKET("<status/>"), check_a_granted_ticket); /* as crmsh saves it */
	fake_cib_rewrite(TICKET(STATUS("")), check_a_missing_ticket);
	fake_cib_rewrite(TICKET(STATUS("<ticket_state id=\"north\" granted=\"true\" standby=\"true\"/>")),
			 check_a_missing_ticket);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nodes_get_the_ids_of_corosync),
		cmocka_unit_test(nodes_in_only_one_file_are_rejected),
		cmocka_unit_test(units_and_scripts_become_agents),
		cmocka_unit_test(bundles_become_clones),
		cmocka_unit_test(remote_nodes_are_removed_with_their_references),
		cmocka_unit_test(provenance_is_dropped),
		cmocka_unit_test(dates_are_frozen_and_alerts_dropped),
		cmocka_unit_test(temporary_states_are_cleared_or_deferred),
		cmocka_unit_test(a_ticket_stays_granted),
		cmocka_unit_test(unnamed_guest_node_removes_nothing_else),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
