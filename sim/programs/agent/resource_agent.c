/* A resource agent of any kind: what it runs is a file with one word. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/programs/agent/agent_protocol.h"
#include "sim/programs/agent/stub_agent.h"

#define USUAL_MS 1000u /* an instant stop would hide most overlaps */

#define RUNNING "running"

#define SCORE_OLDER (-1) /* below 0 it is never promoted */

/*
 * Promotion goes to the highest score, to which Pacemaker adds a little for the places of all that wants to be beside
 * the promoted copy. Where the data say which copy is the primary, agents leave no room for that.
 */
struct promotion_scores {
	const char *agent; /* how its type begins; "": any other */
	int promoted;
	int primary;  /* not promoted now, and the last that was */
	int follower; /* the first node; each other one has less, otherwise a race would decide */
};

struct played_resource {
	char id[256];    /* "ip:0" where copies differ, and several may be here */
	char name[256];  /* "ip" */
	char agent[256]; /* "heartbeat:IPaddr2" */
	char state[16];  /* "", RUNNING or STATE_PROMOTED */
	bool promotable;
};

static const char *variable(const char *name)
{
	const char *value = getenv(name);

	return value == NULL ? "" : value;
}

void resource_id(char *id, uint32_t size)
{
	char *copy;

	(void)snprintf(id, size, "%s", variable("OCF_RESOURCE_INSTANCE"));
	copy = strrchr(id, ':');
	if (copy != NULL && strcmp(variable("OCF_RESKEY_CRM_meta_globally_unique"), "true") != 0)
		*copy = '\0';
}

static struct played_resource resource_here(void)
{
	struct played_resource resource;

	resource_id(resource.id, sizeof(resource.id));
	(void)snprintf(resource.name, sizeof(resource.name), "%.*s", (int)strcspn(resource.id, ":"), resource.id);
	(void)snprintf(resource.agent, sizeof(resource.agent), "%s:%s", variable("OCF_RESOURCE_PROVIDER"),
		       variable("OCF_RESOURCE_TYPE"));
	resource.promotable = atoi(variable("OCF_RESKEY_CRM_meta_promoted_max")) > 0 ||
			      atoi(variable("OCF_RESKEY_CRM_meta_master_max")) > 0;
	file_get(resource.id, resource.state, sizeof(resource.state));
	return resource;
}

static const struct promotion_scores *scores_of(const char *agent)
{
	static const struct promotion_scores kinds[] = {
		{"SAPHana", 150, 150, 100},
		{"pgsql", 1000, 1000, 100},
		{"", 10, 9, 8},
	};
	const char *type = strchr(agent, ':') + 1;
	size_t kind = 0;

	while (strncmp(type, kinds[kind].agent, strlen(kinds[kind].agent)) != 0)
		kind++;
	return &kinds[kind];
}

/* This node's place in the list of all, from 0. */
static int place_of_node(void)
{
	char names[AGENT_LINE_MAX], *rest = names;
	int place = 0;

	if (!ask(names, "nodes %s", node_name()))
		return 0;
	for (const char *name; place < 3 && (name = strtok_r(rest, " ", &rest)) != NULL; place++)
		if (strcmp(name, node_name()) == 0)
			break;
	return place;
}

/* Of a copy that is not promoted. */
static int score_of_follower(const struct played_resource *resource)
{
	const struct promotion_scores *scores = scores_of(resource->agent);
	const char *first = variable("OCF_RESKEY_votesim_primary"); /* sim/cib/primaries.c */
	char data[AGENT_LINE_MAX];
	int place = place_of_node();

	if (!ask(data, "data %s %s", node_name(), resource->name))
		(void)strcpy(data, "newest");
	if (strcmp(data, "older") == 0)
		return SCORE_OLDER;
	if (strcmp(data, "primary") == 0 ||
	    (strcmp(data, "unused") == 0 && (*first == '\0' ? place == 0 : strcmp(first, node_name()) == 0)))
		return scores->primary;
	return scores->follower - place;
}

static void set_score(const struct played_resource *resource)
{
	char name[300], score[16];
	bool is_promoted = strcmp(resource->state, STATE_PROMOTED) == 0;

	if (!resource->promotable)
		return;
	(void)snprintf(name, sizeof(name), "master-%s", resource->id);
	if (resource->state[0] == '\0') {
		attribute_set(name, NULL, NULL);
		return;
	}
	(void)snprintf(score, sizeof(score), "%d",
		       is_promoted ? scores_of(resource->agent)->promoted : score_of_follower(resource));
	attribute_set(name, score, NULL);
}

/* Only of these it is known that they need a disk that other nodes reach, too. */
static bool has_storage(const struct played_resource *resource)
{
	static const char *const agents[] = {
		"heartbeat:Filesystem", "heartbeat:LVM",       "heartbeat:LVM-activate", "heartbeat:lvmlockd",
		"heartbeat:mysql",      "heartbeat:mariadb",   "heartbeat:pgsql",        "heartbeat:oracle",
		"heartbeat:db2",        "heartbeat:nfsserver", "heartbeat:exportfs",     "heartbeat:VirtualDomain",
		"heartbeat:Xen",        "pacemaker:controld",  "heartbeat:clvm",
	};
	char answer[AGENT_LINE_MAX];

	for (size_t i = 0; getenv(AGENT_STORAGE) != NULL && i < sizeof(agents) / sizeof(*agents); i++)
		if (strcmp(resource->agent, agents[i]) == 0)
			return !ask(answer, "storage %s %s", node_name(), resource->name) ||
			       strcmp(answer, "no") != 0;
	return true;
}

static int become_state(struct played_resource *resource, const char *state)
{
	(void)snprintf(resource->state, sizeof(resource->state), "%s", state);
	if (*state == '\0')
		file_drop(resource->id);
	else if (!file_put(resource->id, state))
		return OCF_ERR_GENERIC;
	return OCF_SUCCESS;
}

static void set_attributes(const struct played_resource *resource)
{
	set_score(resource);
	attributes_of_agent(resource->agent, resource->id, resource->state[0] != '\0');
}

/* For who looks on the copies here are one: it is gone with the last of them. */
static void note_copy(const struct played_resource *resource, const char *action, const char *what, int status)
{
	bool is_gone = resource->state[0] == '\0' && strcmp(what, "ends") == 0 && strcmp(action, "start") != 0;

	if (!is_gone || strcmp(resource->id, resource->name) == 0 || !file_begins(resource->name))
		note(resource->name, action, what, status);
}

/* An action that changes the state, unless it was ordered to fail. */
static int change_state(struct played_resource *resource, const char *action, const char *state)
{
	struct action_order order;
	int status;

	if (strcmp(resource->state, state) == 0) {
		set_attributes(resource); /* those of one that died are still there */
		return OCF_SUCCESS;
	}
	note_copy(resource, action, "begins", 0);
	order = order_for(resource->name, resource->agent, action, USUAL_MS);
	pause_ms(order.ms);
	if (order.status <= 0 && resource->state[0] == '\0' && !has_storage(resource))
		order.status = OCF_ERR_GENERIC;
	status = order.status > 0 ? order.status : become_state(resource, state);
	note_copy(resource, action, "ends", status);
	if (status == OCF_SUCCESS)
		set_attributes(resource);
	return status;
}

static int monitor_resource(struct played_resource *resource)
{
	struct action_order order = order_for(resource->name, resource->agent, "monitor", 0);

	pause_ms(order.ms);
	if (resource->state[0] == '\0' || order.status > 0)
		file_drop(unnoticed(resource->id));
	if (resource->state[0] == '\0')
		return OCF_NOT_RUNNING;
	if (order.status <= 0 && !has_storage(resource))
		order.status = OCF_NOT_RUNNING;
	if (order.status == OCF_NOT_RUNNING) {
		(void)become_state(resource, "");
		note_copy(resource, "monitor", "ends", OCF_NOT_RUNNING);
	}
	if (order.status > 0) {
		if (order.status != OCF_NOT_RUNNING)
			note_copy(resource, "check", "ends", order.status);
		return order.status;
	}
	set_attributes(resource);
	return strcmp(resource->state, STATE_PROMOTED) == 0 ? OCF_RUNNING_PROMOTED : OCF_SUCCESS;
}

static int tell_metadata(void)
{
	static const char *const actions[] = {"start",  "stop",         "monitor",      "promote",
					      "demote", "notify",       "migrate_to",   "migrate_from",
					      "reload", "reload-agent", "validate-all", "meta-data"};

	(void)printf("<?xml version=\"1.0\"?>\n<resource-agent name=\"%s\" version=\"1.0\">\n<version>1.1</version>\n"
		     "<longdesc lang=\"en\">A stand-in of votesim: nothing is started.</longdesc>\n"
		     "<shortdesc lang=\"en\">stand-in</shortdesc>\n<parameters/>\n<actions>\n",
		     variable("OCF_RESOURCE_TYPE"));
	for (size_t i = 0; i < sizeof(actions) / sizeof(*actions); i++)
		(void)printf("<action name=\"%s\" timeout=\"20s\"/>\n", actions[i]);
	(void)printf("</actions>\n</resource-agent>\n");
	return OCF_SUCCESS;
}

int play_resource(const char *action)
{
	static const char *const idle[] = {"notify", "validate-all", "reload", "reload-agent"};
	struct played_resource resource;

	if (strcmp(action, "meta-data") == 0)
		return tell_metadata();
	resource = resource_here();
	if (resource.id[0] == '\0')
		return OCF_ERR_ARGS;
	if (strcmp(action, "monitor") == 0 || strcmp(action, "status") == 0)
		return monitor_resource(&resource);
	if (strcmp(action, "start") == 0 || strcmp(action, "migrate_from") == 0)
		return resource.state[0] != '\0' ? OCF_SUCCESS : change_state(&resource, action, RUNNING);
	if (strcmp(action, "stop") == 0 || strcmp(action, "migrate_to") == 0)
		return change_state(&resource, action, "");
	if (strcmp(action, "promote") == 0 || strcmp(action, "demote") == 0)
		return resource.state[0] == '\0'
			       ? OCF_NOT_RUNNING
			       : change_state(&resource, action, *action == 'p' ? STATE_PROMOTED : RUNNING);
	for (size_t i = 0; i < sizeof(idle) / sizeof(*idle); i++)
		if (strcmp(action, idle[i]) == 0)
			return order_for(resource.name, resource.agent, action, 0).status > 0 ? OCF_ERR_GENERIC
											      : OCF_SUCCESS;
	return OCF_ERR_UNIMPLEMENTED;
}
