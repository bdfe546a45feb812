/*
 * The cluster with its quorum devices at work (sim/world/qnetd/qdevice.h): a few events, and what each node does
 * then and since when. Nodes are named as a range of them, in the order of their ids.
 */
#ifndef SIM_ADMIN_SURVEY_TRIAL_H
#define SIM_ADMIN_SURVEY_TRIAL_H

#include "sim/conf/conf.h"
#include "sim/scenario/scenario.h"
#include "sim/admin/survey/page_device.h"

struct node_range {
	uint32_t first, count;
};

struct trial_node {
	bool up;
	bool syncs; /* it has a new ring, and is told nothing before all members are ready */
	bool says_quorate;
	bool casts;   /* its device casts its vote */
	bool goes_on; /* quorate, and not in a sync */
	uint64_t says_since_ns, casts_since_ns, goes_on_since_ns;
};

struct page_trial {
	uint32_t node_count;
	struct trial_node *nodes;
	uint64_t event_ns;    /* when the latest event came */
	uint32_t server_node; /* whose fate qnetd shares; SERVER_ON_NO_NODE unless the caller sets it */
	/* private */
	struct trial_node *start;
	struct probe *probe;
	uint32_t *order;
	uint32_t *others;          /* all but the one that was cut off */
	struct index_list *groups; /* two of each event */
	uint32_t event_count;
	uint64_t late_loss_ns;
	struct arena arena;
};

/* All nodes up and settled. device: NULL: there are none. Scenario and device must outlive it. */
void trial_open(struct page_trial *trial, const struct scenario *scenario, const struct conf_device *device);
void trial_close(struct page_trial *trial);
/* Back to the start. */
void trial_restart(struct page_trial *trial);

/* Each ends when the cluster has settled. At most 12 events since the start. */
void trial_wait(struct page_trial *trial, uint64_t wait_ns);
/* verb: a crash is a loss of power; those that start do so at once. */
void trial_nodes(struct page_trial *trial, enum verb verb, struct node_range nodes);
/* A node loses power and boots so long after that. */
void trial_reboot(struct page_trial *trial, uint32_t node, uint64_t after_ns);
/* The first `count` nodes lose the others; all reach the server. */
void trial_split(struct page_trial *trial, uint32_t count);
/* A node loses the others and the server; once since the start. */
void trial_cut_off(struct page_trial *trial, uint32_t node);
enum trial_end { SERVER_DIES, SERVER_FALLS_SILENT, SERVER_RETURNS };
void trial_server(struct page_trial *trial, enum trial_end end);

/* How many of them go on. */
uint32_t trial_going(const struct page_trial *trial, struct node_range nodes);
/* Since the latest event until the last of them goes on; 0: it did not stop them. */
uint64_t trial_until_on_ns(const struct page_trial *trial, struct node_range nodes);

#endif
