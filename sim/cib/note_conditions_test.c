/* Tests that a note, a cause or a colocation is reported only where the CIB entails it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/base/text.h"
#include "sim/cib/fake_cib.h"

#define PAIR(id, name, value) "<nvpair id='" id "' name='" name "' value='" value "'/>"
#define SET(tag, id, name, value) "<" tag " id='" id "'>" PAIR(id "-p", name, value) "</" tag ">"
#define META(id, name, value) SET("meta_attributes", id, name, value)
#define PROPERTY(id, name, value) SET("cluster_property_set", id, name, value)
#define WITH(id, type, body) "<primitive id='" id "' class='ocf' provider='x' type='" type "'>" body "</primitive>"
#define MONITOR(id, rest) "<operations id='" id "s'><op id='" id "' name='monitor' " rest "/></operations>"
#define IN(tag, id, body) "<" tag " id='" id "'>" body "</" tag ">"
#define A_AND_B SINGLE("a", "IPaddr2") SINGLE("b", "x")
#define DB IN("clone", "dbs", META("dm", "promotable", "true") SINGLE("db", "drbd"))
#define BAN(resource) "<rsc_location id='ban' rsc='" resource "' node='bravo' score='-INFINITY'/>"
#define PING IN("clone", "pings", WITH("ping", "ping", MONITOR("pm", "interval='10'")))
#define UNLESS_PING(score)                                        \
	"<rsc_location id='l' rsc='a'><rule id='r' score='" score \
	"'><expression id='e' attribute='pingd' operation='lt' value='1'/></rule></rsc_location>"
#define COLOCATION(rest) "<rsc_colocation id='c' " rest "/>"
#define REF(id) "<resource_ref id='" id "'/>"
#define BMC(body) "<primitive id='bmc' class='stonith' type='fence_ipmilan'>" body "</primitive>"
#define ON_BRAVO(name, value)                                 \
	"<node_state id='2' uname='bravo' crmd='online'>" IN( \
		"transient_attributes", "t", SET("instance_attributes", "s", name, value)) "</node_state>"

struct note_case {
	const char *properties, *resources, *constraints, *rest, *status;
	const char *says, *omits; /* parts of what describe() returns */
};

static const struct note_case cases[] = {
	/* inherited and overridden values */
	{.properties = PROPERTY("o", "maintenance-mode", "true")
		 PROPERTY("cib-bootstrap-options", "maintenance-mode", "false"),
	 .omits = "even after a failure"},
	{.properties = PROPERTY("o", "no-quorum-policy", "Ignore"),
	 .resources = SINGLE("dlm", "controld"),
	 .says = "An inquorate partition keeps running"},
	{.properties = PROPERTY("o", "stonith-enabled", "no") PROPERTY("p", "startup-fencing", "no"),
	 .omits = "startup-fencing"},
	{.resources = SINGLE("a", "x") WITH("b", "x", META("m", "target-role", "Started")),
	 .rest = "<rsc_defaults>" META("d", "target-role", "Stopped") "</rsc_defaults>",
	 .says = "Pacemaker does not run a."},
	{.resources =
		 IN("group", "g", META("m", "is-managed", "false") WITH("a", "x", META("n", "is-managed", "true"))),
	 .omits = "stop or move"},
	{.resources = "<template id='t' class='ocf' provider='x' type='y'>" META(
		 "m", "is-managed", "false") "</template><primitive id='a' template='t'/>",
	 .says = "crm_resource --resource a --meta"},
	{.resources = WITH("a", "x", META("m", "target-role", "Unpromoted")), .omits = "does not promote"},
	{.properties = PROPERTY("o", "placement-strategy", "balanced"),
	 .resources = WITH("a", "x", SET("utilization", "u", "cpu", "0")),
	 .omits = "utilization"},
	{.resources = WITH("a", "x", META("m", "container-attribute-target", "container")), .omits = "crash"},
	/* missing constraints */
	{.resources = A_AND_B, .says = "keeps a on the same node as another resource, such as b"},
	{.resources = A_AND_B,
	 .constraints = "<rsc_order id='o' first='a' then='b'/>",
	 .says = "orders b after a, but no colocation"},
	{.resources = IN("group", "g", A_AND_B) IN("clone", "ps", SINGLE("p", "x")),
	 .says = "No resource is colocated with ps"},
	{.resources = DB SINGLE("fs", "Filesystem"),
	 .says = "No resource is colocated with the promoted role of dbs"},
	/* operations */
	{.properties = PROPERTY("o", "start-failure-is-fatal", "false"), .says = "tried again on the same node"},
	{.resources = WITH("a", "x", MONITOR("m", "interval='PT1M'")), .omits = "No monitor"},
	{.resources = WITH("a", "x", MONITOR("m", "interval='10s'")) WITH("b", "x", "<operations id-ref='ms'/>"),
	 .omits = "No monitor"},
	{.resources = WITH("a", "x", MONITOR("m", "interval='10s' enabled='false'")),
	 .says = "The monitor has enabled=false, so failures go undetected: a.",
	 .omits = "No monitor"},
	{.resources = WITH("a", "x", MONITOR("m", "interval='0'")), .says = "No monitor with an interval"},
	{.resources = WITH("a", "x",
			   "<operations><op id='p' name='monitor' interval='0' on-fail='block'/><op id='m' "
			   "name='monitor' interval='5'/></operations>"),
	 .omits = "on-fail"},
	/* fencing */
	{.resources = BMC(SET("instance_attributes", "i", "pcmk_host_list", "alfa,bravo.example.net")),
	 .says = "bmc lists bravo.example.net, while the node's name is bravo."},
	{.resources = BMC(SET("instance_attributes", "i", "pcmk_host_map", "alfa:1;Bravo.lan:2")),
	 .rest = "<fencing-topology><fencing-level id='f' index='1' target='bravo' "
		 "devices='bmc'/></fencing-topology>",
	 .says = "but bmc lists Bravo.lan"},
	{.resources = BMC(SET("instance_attributes", "i", "pcmk_host_list", "alfa bravo2.example.net bra")),
	 .says = "No fencing device can fence bravo",
	 .omits = "bmc lists"},
	{.resources = WITH("a", "x", META("m", "requires", "quorum")), .says = "any resource that requires fencing"},
	/* constraints */
	{.resources = A_AND_B,
	 .constraints = "<rsc_order id='o' first='a' first-action='stop' then='b' then-action='start' score='0'/>",
	 .says = "in reverse: stop b, then start a.",
	 .omits = "Mandatory"},
	{.resources = A_AND_B,
	 .constraints = "<rsc_location id='cli-ban-a' rsc='a' node='bravo' score='-5'/>",
	 .says = "a avoids bravo"},
	{.resources = DB,
	 .constraints = "<rsc_location id='cli-prefer-dbs' rsc='dbs' role='Master' node='bravo' score='INFINITY'/>",
	 .says = "the promoted role of dbs prefers bravo"},
	{.resources = DB, .constraints = BAN("db"), .omits = "only on"},
	{.resources = A_AND_B,
	 .constraints =
		 BAN("b") COLOCATION("rsc='a' with-rsc='b' score='INFINITY'") "<rsc_colocation id='d' rsc='b' "
									      "with-rsc='a' score='INFINITY'/>",
	 .omits = "must run with"},
	{.resources = A_AND_B DB,
	 .constraints = COLOCATION("rsc='a' with-rsc='dbs' with-rsc-role='Master' score='-INFINITY'"),
	 .says = "never lets a share a node with the promoted instance of dbs"},
	{.resources = A_AND_B DB,
	 .constraints = "<rsc_location id='l' rsc='dbs' role='Master' node='bravo' score='-INFINITY'/><rsc_order "
			"id='o' first='dbs' then='a'/>",
	 .omits = "wait for"},
	{.resources = DB SINGLE("fs", "Filesystem"),
	 .constraints = COLOCATION(
		 "rsc='fs' with-rsc='dbs' with-rsc-role='Master' score='INFINITY'") "<rsc_order id='o' first='fs' "
										    "first-action='stop' then='dbs' "
										    "then-action='demote'/>",
	 .omits = "fails to mount"},
	{.resources = A_AND_B IN("clone", "ws", SINGLE("w", "x")),
	 .constraints = COLOCATION("rsc='ws' with-rsc='a' score='INFINITY'"),
	 .omits = "No resource is colocated"},
	{.resources = A_AND_B IN("clone", "ws", WITH("w", "x", MONITOR("m", "interval='5' on-fail='fence'"))),
	 .omits = "an address may stay"},
	{.resources = A_AND_B PING,
	 .constraints = UNLESS_PING("-INFINITY"),
	 .says = "constraint l would then stop a everywhere"},
	{.resources = A_AND_B PING, .constraints = UNLESS_PING("-100"), .omits = "everywhere"},
	{.resources = A_AND_B PING,
	 .constraints = "<rsc_location id='d' rsc='a'><rule id='dr' score='-INFINITY'><expression id='de' "
			"attribute='pingd' operation='not_defined'/></rule></rsc_location>" UNLESS_PING("-INFINITY"),
	 .omits = "only whether"},
	{.resources = A_AND_B,
	 .says = "(doubt) No group or colocation keeps a on the same node as another resource, such as b."},
	{.resources = IN("group", "g", A_AND_B) SINGLE("c", "x"), .omits = "(doubt)"},
	{.resources = SINGLE("a", "IPaddr2") SINGLE("b", "IPaddr2") BMC(""), .omits = "(doubt)"},
	{.resources = A_AND_B PING, .constraints = UNLESS_PING("-100"), .omits = "(doubt)"},
	{.resources = A_AND_B,
	 .constraints = "<rsc_order id='o' first='a' then='b'/>",
	 .says = "(doubt) The constraint o orders b after a",
	 .omits = "No group"},
	{.resources = A_AND_B,
	 .constraints = COLOCATION("rsc='b' with-rsc='a' score='INFINITY'"),
	 .says = "(doubt) The constraint c keeps b with a, but no ordering constraint"},
	{.resources = A_AND_B,
	 .constraints = COLOCATION("rsc='b' with-rsc='a' score='INFINITY'")
		 IN("rsc_order", "o", IN("resource_set", "s", REF("a") REF("b"))),
	 .omits = "(doubt)"},
	{.resources = SINGLE("a", "IPaddr2") IN("clone", "ws", SINGLE("w", "x")),
	 .says = "(doubt) No resource is colocated with ws"},
	{.resources = SINGLE("a", "IPaddr2") DB IN("clone", "ws", SINGLE("w", "x")),
	 .constraints = COLOCATION("rsc='a' with-rsc='dbs' with-rsc-role='Master' score='2000'"),
	 .says = "No resource is colocated with ws",
	 .omits = "(doubt)"},
	/* resources that move together */
	{.resources = A_AND_B,
	 .constraints = COLOCATION("rsc='a' with-rsc='b' score='100'"),
	 .says = "colocations: 1"},
	{.resources = A_AND_B,
	 .constraints = COLOCATION("rsc='a' with-rsc='b' score='100'"),
	 .rest = "<rsc_defaults>" META("d", "resource-stickiness", "200") "</rsc_defaults>",
	 .says = "colocations: 2"},
	{.resources = A_AND_B,
	 .constraints = COLOCATION("rsc='a' with-rsc='b' score='INFINITY' node-attribute='site'"),
	 .says = "colocations: 2"},
	{.resources = A_AND_B,
	 .constraints = "<rsc_colocation id='c' score='INFINITY'><resource_set id='s' sequential='false'>" REF("a")
		 REF("b") "</resource_set></rsc_colocation>",
	 .says = "colocations: 2"},
	{.resources = A_AND_B,
	 .constraints = IN("rsc_colocation", "c",
			   "<resource_set id='s' score='-INFINITY'>" REF("a") REF("b") "</resource_set>"),
	 .says = "colocations: 2"},
	{.resources = IN("group", "g", META("m", "collocated", "false") A_AND_B), .says = "colocations: 2"},
	/* fencing */
	{.resources = BMC(SET("instance_attributes", "i", "pcmk_host_check", "none")),
	 .says = "has no pcmk_host_list that Pacemaker checks"},
	{.resources = BMC("") "<primitive id='pdu' class='stonith' type='fence_apc'/>",
	 .rest = "<fencing-topology><fencing-level id='l' index='1' target='bravo' "
		 "devices='pdu'/></fencing-topology>",
	 .omits = "controls one server"},
	{.resources = BMC(SET("instance_attributes", "i", "pcmk_host_list", "alfa"))
		 WITH("a", "x", META("m", "requires", "quorum")),
	 .says = "no resource that requires fencing"},
	/* the status section */
	{.resources = DB,
	 .constraints = "<rsc_location id='l' rsc='dbs' role='Master' node='bravo' score='50'/>",
	 .status = ON_BRAVO("master-db", "-1"),
	 .omits = "refuses a promotion"},
	{.properties = PROPERTY("o", "node-health-strategy", "only-green"),
	 .resources = WITH("a", "x", META("m", "allow-unhealthy-nodes", "true")),
	 .status = ON_BRAVO("#health-cpu", "red"),
	 .says = "but those with allow-unhealthy-nodes",
	 .omits = "only on"},
	{.resources = A_AND_B,
	 .constraints = "<rsc_ticket id='t' rsc='a' ticket='k'/>",
	 .status = "<tickets><ticket_state id='k' granted='false'/></tickets>",
	 .says = "Ticket k was not granted"},
};

static const struct note_case *current;

static const char *or_empty(const char *text)
{
	return text != NULL ? text : "";
}

static const char *describe(struct fake_cib *fake)
{
	struct reading *reading = &fake->reading;
	struct cib_services services;
	const char *text;

	cib_services(reading, &fake->cib, 2, &services);
	cib_explain_services(reading, &fake->cib, fake->nodes, 2, &services);
	text = take_format(reading, "colocations: %u", services.colocation_count);
	for (const struct cib_note *note = fake->cib.notes; note < fake->cib.notes + fake->cib.note_count; note++)
		text = take_format(reading, "%s\n%s%s %s", text, note->doubts_constraints ? "(doubt) " : "",
				   note->text, or_empty(note->set_command));
	for (uint32_t i = 0; i < services.count; i++)
		text = take_format(reading, "%s\n%s %s", text, or_empty(services.services[i].confinement),
				   or_empty(services.services[i].dependency));
	return text;
}

static void check_case(struct fake_cib *fake)
{
	const char *text = describe(fake);

	if (current->says != NULL && strstr(text, current->says) == NULL)
		fail_msg("expected \"%s\" in:\n%s", current->says, text);
	if (current->omits != NULL && strstr(text, current->omits) != NULL)
		fail_msg("did not expect \"%s\" in:\n%s", current->omits, text);
}

static void only_what_is_entailed_is_said(void **state)
{
	char *text;

	current = *state;
	text = text_format(
		"<cib validate-with='pacemaker-3.7' epoch='1' num_updates='0' admin_epoch='0'><configuration>"
		"<crm_config>%s</crm_config>" NODES "<resources>%s</resources><constraints>%s</constraints>%s"
		"</configuration><status>%s</status></cib>",
		or_empty(current->properties), or_empty(current->resources), or_empty(current->constraints),
		or_empty(current->rest), or_empty(current->status));
	fake_cib_rewrite(text, check_case);
	free(text);
}

int main(void)
{
	struct CMUnitTest tests[countof(cases)];

	for (size_t i = 0; i < countof(cases); i++)
		tests[i] = (struct CMUnitTest){.name = cases[i].says != NULL ? cases[i].says : cases[i].omits,
					       .test_func = only_what_is_entailed_is_said,
					       .initial_state = (void *)(uintptr_t)&cases[i]};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
