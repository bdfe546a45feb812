#include "sim/cib/redact.h"

#include <fnmatch.h>
#include <string.h>

#include "sim/base/text.h"

/* clang-format off */
/* Shell patterns. */
static const char *const known[] = {
	/* cluster properties, also obsolete ones */
	"batch-limit", "cluster-delay", "cluster-infrastructure", "cluster-ipc-limit", "cluster-name",
	"cluster-recheck-interval", "concurrent-fencing", "crmd-*-timeout", "crmd-transition-delay", "dc-deadtime",
	"dc-version", "default-action-timeout", "default-resource-stickiness", "election-timeout", "enable-acl",
	"enable-startup-probes", "expected-quorum-votes", "fence-reaction", "fence-remote-without-quorum", "fencing-*",
	"have-watchdog", "is-managed-default", "join-*-timeout", "last-lrm-refresh", "load-threshold",
	"maintenance-mode", "migration-limit", "no-quorum-policy", "node-action-limit", "node-health-*",
	"node-pending-timeout", "pe-*-series-max", "placement-strategy", "priority-fencing-delay", "remove-after-stop",
	"shutdown-escalation", "shutdown-lock", "shutdown-lock-limit", "start-failure-is-fatal", "startup-fencing",
	"stonith-*", "stop-all-resources", "stop-orphan-actions", "stop-orphan-resources", "stop-removed-actions",
	"stop-removed-resources", "symmetric-cluster", "transition-delay",
	/* meta-attributes of resources */
	"allow-migrate", "allow-unhealthy-nodes", "clone-max", "clone-min", "clone-node-max", "collocated",
	"container", "container-attribute-target", "critical", "failure-timeout", "globally-unique", "interleave",
	"is-managed", "maintenance", "master-max", "master-node-max", "migration-threshold", "multiple-active",
	"notify", "ordered", "priority", "promotable", "promoted-max", "promoted-node-max", "provides",
	"remote-addr", "remote-allow-migrate", "remote-connect-timeout", "remote-node", "remote-port", "requires",
	"resource-stickiness", "restart-type", "target-role",
	/* meta-attributes of operations */
	"can_fail", "enabled", "interval", "interval-origin", "on-fail", "record-pending", "role", "role_after_failure",
	"start-delay", "timeout",
	/* node attributes */
	"#*", "pingd", "probe_complete", "resource-discovery-enabled", "shutdown", "site", "site-name", "standby",
	"terminate",
	/* parameters that Pacemaker's fencer reads */
	"action", "pcmk_*",
	/* parameters that the stub agent reads (sim/programs/agent) */
	"active_value", "dampen", "delay", "host_list", "inactive_value", "interface", "method", "multiplier", "name",
	"nodename", "ping_maxfail", "ping_targets", "plug", "port", "votesim_primary",
	/* parameters that plugin_hosts.c and primaries.c read */
	"SID", "hostlist", "hostname",
	NULL,
};

/* Node attributes whose names end with that of a resource or the like. Their values are scores, counts or times. */
static const char *const known_numbers[] = {
	"ethmonitor-*", "fail-count-*", "last-failure-*", "lpa_*_lpt", "master-*", NULL,
};

/* XML attributes with free text, with a container's command line, or with a digest of all parameters. */
static const char *const removed[] = {
	"description", "exit-reason", "op-digest", "op-restart-digest", "op-secure-digest", "options", "run-command", NULL,
};

/* XML attributes that name an nvpair, whose value then decides where resources run or how nodes are fenced. */
static const char *const references[] = {"attribute", "node-attribute", "score-attribute", "target-attribute", NULL};
/* clang-format on */

struct tested_names {
	const char **list;
	uint32_t count;
};

static bool matches_any(const char *name, const char *const *patterns)
{
	while (*patterns && fnmatch(*patterns, name, 0) != 0)
		patterns++;
	return *patterns != NULL;
}

static bool is_score(const char *value)
{
	value += *value == '-' || *value == '+';
	return strcmp(value, "INFINITY") == 0 || value[strspn(value, "0123456789")] == '\0';
}

bool cib_name_suggests_password(const char *name)
{
	return strcasestr(name, "passw") || strcasestr(name, "passphrase") || strcasestr(name, "secret");
}

bool cib_is_known_attribute(const char *name, const char *value)
{
	return (matches_any(name, known) && !cib_name_suggests_password(name)) ||
	       (matches_any(name, known_numbers) && is_score(value));
}

static void add_tested(struct reading *reading, struct tested_names *tested, const char *name)
{
	if (*name == '\0')
		return;
	tested->list = take_doubled(reading, tested->list, tested->count, sizeof *tested->list);
	tested->list[tested->count++] = name;
}

static struct tested_names find_tested(struct reading *reading, const struct cib_element *root)
{
	struct tested_names tested = {0};

	for (const struct cib_element *at = root; at != NULL; at = cib_walk(at, root)) {
		const char *source = cib_get(at, "value-source");

		for (const char *const *reference = references; *reference; reference++)
			add_tested(reading, &tested, cib_get(at, *reference));
		if (strcmp(source, "param") == 0 || strcmp(source, "meta") == 0)
			add_tested(reading, &tested, cib_get(at, "value"));
	}
	return tested;
}

/* In a constraint with rsc-pattern, %0 to %9 stand for parts of a resource's name. */
static bool refers_to(const char *reference, const char *name)
{
	const char *first = strchr(reference, '%'), *last = strrchr(reference, '%');
	size_t tail;

	if (first == NULL || last[1] == '\0')
		return strcmp(reference, name) == 0;
	tail = strlen(last + 2);
	return strncmp(reference, name, (size_t)(first - reference)) == 0 && strlen(name) >= tail &&
	       strcmp(name + strlen(name) - tail, last + 2) == 0;
}

static bool keeps_value(const struct cib_element *pair, const struct tested_names *tested)
{
	const char *name = cib_get(pair, "name"), *value = cib_get(pair, "value");

	if (cib_is_known_attribute(name, value) ||
	    (pair->parent && cib_is(pair->parent, "utilization") && is_score(value)))
		return true;
	for (uint32_t i = 0; i < tested->count; i++)
		if (refers_to(tested->list[i], name))
			return !cib_name_suggests_password(name);
	return false;
}

bool cib_redact(struct reading *reading, struct cib_element *root)
{
	const struct tested_names tested = find_tested(reading, root);
	bool had_values = false;

	for (struct cib_element *at = root; at != NULL; at = cib_walk(at, root)) {
		for (const char *const *name = removed; *name; name++)
			cib_unset(at, *name);
		if (*cib_get(at, "value") != '\0' &&
		    (cib_is(at, "recipient") || (cib_is(at, "nvpair") && !keeps_value(at, &tested)))) {
			cib_set(reading, at, "value", "");
			had_values = true;
		}
	}
	return had_values;
}
