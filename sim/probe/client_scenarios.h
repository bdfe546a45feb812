/* The scenarios that put a client program through each situation and error that it can meet. */
#ifndef SIM_PROBE_CLIENT_SCENARIOS_H
#define SIM_PROBE_CLIENT_SCENARIOS_H

#include "sim/probe/client_survey.h"

#define PROBE_PREFIX "probe-" /* of their names */
#define PROBE_CLUSTER_START PROBE_PREFIX "cluster-start"
#define PROBE_TEXTS_MAX 16u /* of --active, and of --inactive */
#define PROBE_GRACE_MIN_NS (1000 * SCENARIO_MS)
#define PROBE_GRACE_MAX_NS (3600 * PROBE_GRACE_MIN_NS)

struct declared_claims;

struct probed_client {
	const struct scenario *cluster; /* its programs with `boot` run too */
	char *conf_path; /* of its corosync.conf, of which a program may read any key; NULL: it has none */
	struct scenario_program program;
	const char *const *active, *const *inactive; /* for `needs_quorum`; each ends with NULL; NULL: not given */
	enum role_holders holders;
	const char *agree, *agree_until; /* NULL: not given */
	bool has_default_cluster, has_interception;
	bool has_isolation; /* of the nodes, by namespaces; known once the cluster has been surveyed */
	const char *request, *state, *setup; /* commands; NULL: not given */
	bool is_durable;                     /* --durable */
	bool has_disks;     /* of the nodes, which can lose data; known once the cluster has been surveyed */
	bool leads_on_last; /* a lone instance takes its role on the last node, and not on the first */
	const struct declared_claims *declared; /* the rest of its file's properties; NULL during the surveys */
	bool has_cluster_claims;                /* one of those needs an instance on every node */
	bool awaits_request;                    /* it connects only at its first one */
	bool is_repeated;                       /* the command is a loop around a tool */
};

static inline bool probed_client_has_commands(const struct probed_client *client)
{
	return client->request || client->state;
}

/* Does an option or a property ask for an instance on every node? */
static inline bool probed_client_needs_cluster(const struct probed_client *client)
{
	return client->holders || client->agree || client->has_cluster_claims || probed_client_has_commands(client);
}

/* Does it get the cluster scenarios? */
static inline bool probed_client_wants_cluster(const struct probed_client *client, const struct client_survey *survey)
{
	return probed_client_needs_cluster(client) || (survey->joins_group && !client->is_repeated);
}

struct client_scenarios {
	struct client_scenario {
		char *name, *text, *command; /* owned */
		struct generated_scenario generated;
		uint32_t flags;   /* enum situation_flag */
		bool is_selected; /* by --only; a shard runs only some of these */
		bool has_run;
	} *list; /* owned */
	uint32_t count;
	uint32_t need_more_nodes, need_interception; /* situations of the cluster that are left out */
	uint32_t need_default_cluster;               /* any situations that are left out */
	const char *problem;                         /* what of the cluster no scenario can express; NULL: nothing */
};

/* `cluster` is a valid value of that key. */
void probed_cluster_parse(const char *cluster, struct scenario_set *set);
/* How many nodes the cluster has at its start. Two are needed. */
uint32_t probed_node_count(const struct scenario *cluster);
/* With `boot`. They have their nodes, and the probed one may depend on them, or conflict with them. */
bool probed_cluster_has_programs(const struct scenario *cluster);
bool programs_have_same_command(const struct scenario_program *one, const struct scenario_program *other);
/* The one that surveys this moment. For all but the first, `survey` must have the first. */
struct client_scenarios client_scenarios_survey(const struct probed_client *client,
						const struct client_survey *survey, enum survey_moment moment);
/* The one that repeats an event so often, for process_survey_fill_cache(). */
struct client_scenarios client_scenarios_repeat(const struct probed_client *client,
						const struct client_survey *survey, enum repeated_event event,
						uint32_t rounds);
struct client_scenarios cluster_scenarios_survey(const struct probed_client *client,
						 const struct client_survey *survey, enum cluster_size size,
						 enum cluster_phase phase);
/* Does the pattern of --only match this name, which has the prefix; or any cluster scenario? NULL matches all. */
bool probe_selects(const char *only, const char *name);
bool probe_selects_cluster(const struct probed_client *client, const char *only);
/* Does it match cluster scenarios, all of which cut the power of all nodes? */
bool probe_selects_only_outages(const char *only);
/* All that apply to the program, the simplest and most telling first. */
struct client_scenarios client_scenarios_write(const struct probed_client *client,
					       const struct client_survey *survey);
void client_scenarios_free(struct client_scenarios *scenarios);

#endif
