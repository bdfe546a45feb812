/* Tests the list of services, their colocation, and the agents that nodes need. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "sim/cib/fake_cib.h"

#define CLONE(id, metas, resource) \
	"<clone id=\"" id "\"><meta_attributes id=\"" id "-m\">" metas "</meta_attributes>" resource "</clone>"
#define PAIR(id, name, value) "<nvpair id=\"" id "\" name=\"" name "\" value=\"" value "\"/>"

static const char cluster[] = CIB(RUNS(
	CLONE("disk-clone", PAIR("p1", "promotable", "true"), SINGLE("disk", "drbd")) "<group id=\"shop\">" SINGLE(
		"fs", "Filesystem") SINGLE("ip", "IPaddr2") "</group>" SINGLE("mail", "postfix")
		CLONE("web-clone", PAIR("p2", "clone-max", "9"), SINGLE("web", "nginx")),
	"<rsc_colocation id=\"c1\" rsc=\"shop\" with-rsc=\"disk-clone\" with-rsc-role=\"Master\" score=\"INFINITY\"/>"
	"<rsc_colocation id=\"c2\" rsc=\"mail\" with-rsc=\"ip\" score=\"-100\"/>"
	"<rsc_colocation id=\"c3\" rsc=\"mail\" with-rsc=\"web-clone\" score=\"INFINITY\"/>"));

static void check_services(struct fake_cib *fake)
{
	static const struct cib_service expected[] = {
		{"disk", "ocf:heartbeat:drbd", "disk-clone", CIB_PROMOTABLE, 2, 1, 0, .monitor_ms = 0},
		{"fs", "ocf:heartbeat:Filesystem", "shop", CIB_SINGLE, 1, 0, 0, .monitor_ms = 0},
		{"ip", "ocf:heartbeat:IPaddr2", "shop", CIB_SINGLE, 1, 0, 0, .monitor_ms = 0},
		{"mail", "ocf:heartbeat:postfix", "mail", CIB_SINGLE, 1, 0, 1, .monitor_ms = 0},
		{"web", "ocf:heartbeat:nginx", "web-clone", CIB_CLONE, 2, 0, 2, .monitor_ms = 0},
	};
	struct cib_services services;

	cib_services(&fake->reading, &fake->cib, 2, &services);
	assert_int_equal(services.count, 5);
	assert_int_equal(services.colocation_count, 3);
	for (uint32_t i = 0; i < services.count; i++) {
		assert_string_equal(services.services[i].id, expected[i].id);
		assert_string_equal(services.services[i].agent, expected[i].agent);
		assert_string_equal(services.services[i].top, expected[i].top);
		assert_int_equal(services.services[i].kind, expected[i].kind);
		assert_int_equal(services.services[i].instances_max, expected[i].instances_max);
		assert_int_equal(services.services[i].promoted_max, expected[i].promoted_max);
		assert_int_equal(services.services[i].colocation, expected[i].colocation);
		assert_int_equal(services.services[i].monitor_ms, expected[i].monitor_ms);
	}
	assert_true(cib_is_multiple_active(&services.services[1], 2, 0));
	assert_false(cib_is_multiple_active(&services.services[1], 1, 0));
	assert_true(cib_is_multiple_active(&services.services[0], 2, 2));
	assert_false(cib_is_multiple_active(&services.services[0], 2, 1));
	assert_false(cib_is_multiple_active(&services.services[4], 3, 0));
}

static void services_are_listed_with_instance_limits(void **)
{
	fake_cib_rewrite(cluster, check_services);
}

static void check_links(struct fake_cib *fake)
{
	static const char *const paths[] = {"usr/lib/ocf/resource.d/heartbeat/IPaddr2", "usr/sbin/external/sbd",
					    "usr/sbin/fence_xvm", "usr/sbin/sbd"};
	char directory[] = "/tmp/services_test.XXXXXX", path[128], target[64] = "", command[64];
	struct cib_agents agents;

	cib_agents(&fake->reading, &fake->cib, &agents);
	assert_int_equal(agents.count, 4);
	for (uint32_t i = 0; i < agents.count; i++)
		assert_string_equal(agents.paths[i], paths[i]);
	assert_true(agents.sbd);
	assert_int_equal(agents.watchdog_ms, 10000);

	assert_non_null(mkdtemp(directory));
	assert_int_equal(cib_agents_install(&agents, directory, "/bin/true"), 0);
	(void)snprintf(path, sizeof(path), "%s/%s", directory, paths[0]);
	assert_int_equal(readlink(path, target, sizeof(target) - 1), strlen("/bin/true"));
	assert_string_equal(target, "/bin/true");
	(void)snprintf(command, sizeof(command), "rm -r %s", directory);
	assert_int_equal(system(command), 0);
}

static void nodes_get_a_link_for_each_agent(void **)
{
	fake_cib_rewrite(
		CIB(OPTIONS(PAIR("p1", "stonith-watchdog-timeout", "20s")) NODES "<resources>" SINGLE("a", "IPaddr2")
			    SINGLE("b",
				   "IPaddr2") "<primitive id=\"f\" class=\"stonith\" type=\"fence_xvm\"/><primitive "
					      "id=\"g\" class=\"stonith\" type=\"external/sbd\"/>"
					      "</resources><constraints/>"),
		check_links);
}

static void list_agents(struct fake_cib *fake)
{
	struct cib_agents agents;

	cib_agents(&fake->reading, &fake->cib, &agents);
}

static void agent_path_traversal_is_rejected(void **)
{
	static const char text[] = CIB(RUNS(SINGLE("a", "../../../bin/sh"), ""));
	struct fake_cib fake = {.check = list_agents};

	fake_cib_try(&fake, text, strlen(text));
	assert_string_equal(fake.message, "cib.xml:2: expected an agent name, got '../../../bin/sh'");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(services_are_listed_with_instance_limits),
		cmocka_unit_test(nodes_get_a_link_for_each_agent),
		cmocka_unit_test(agent_path_traversal_is_rejected),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
