/*
 * The quorum device of a configuration: does corosync-qdevice start with it, and whom does
 * its server vote for?
 */
#ifndef SIM_ADMIN_SURVEY_PAGE_DEVICE_H
#define SIM_ADMIN_SURVEY_PAGE_DEVICE_H

#include "sim/world/qnetd/qnetd_answers.h"
#include "sim/conf/conf.h"
#include "sim/scenario/scenario.h"

struct page_device {
	const char *refusal;   /* corosync-qdevice ends with this in its log; NULL: it runs */
	uint32_t refusal_line; /* 0: what is missing has no line */
	struct qnetd_rules rules;
	struct conf_device conf; /* all that corosync-qdevice reads */
};

void device_read(struct page_device *device, const struct scenario *scenario);

#define SERVER_ON_NO_NODE UINT32_MAX
/* The index of the node whose machine also runs qnetd. */
uint32_t device_server_node(const struct scenario *scenario);
/* The step in which qnetd shares the fate of that node: it fails, starts and is cut off with it. */
struct step device_server_follows(struct step step, uint32_t node);

/* How long an attempt to reach the server may take. */
uint64_t device_connect_ms(const struct scenario *scenario, const struct conf_device *conf);

struct cluster_variant { /* a copy of a cluster whose settings may be changed; it must not be moved */
	struct scenario scenario;
	struct vq_config config;
	struct scenario_node *nodes;
	struct vq_config_node *votes;
};

/* False: its nodes have different files, and there is nothing to close. */
bool variant_open(struct cluster_variant *variant, const struct scenario *scenario);
const struct scenario *variant_without_device(struct cluster_variant *variant);
void variant_close(struct cluster_variant *variant);

#endif
