/* Parses the settings that corosync-qdevice reads: quorum.device.net and quorum.device.heuristics. */
#ifndef SIM_SCENARIO_READ_DEVICE_H
#define SIM_SCENARIO_READ_DEVICE_H

#include "sim/scenario/read/reader.h"

struct device_section {
	const struct conf_device *before; /* previous settings, kept unless new ones are given; or NULL */
	const struct tree *section;       /* quorum.device for all nodes; NULL: unchanged */
	const struct tree *own;           /* keys specific to this node, or NULL */
	const struct vq_config *config;   /* the rest of the configuration; NULL: none yet */
	struct position at;
};

/* net.host is optional in a scenario, and defaults to CONF_SERVER. */
const struct conf_device *read_device(struct reader *reader, const struct device_section *from);

#endif
