#include "sim/cib/sbd_quorum.h"

#include "sim/cib/cib_values.h"
#include "sim/cib/location_rules.h"
#include "sim/conf/conf_values.h"

bool sbd_needs_both_nodes(const struct vq_config *config)
{
	return config->given & VQ_KEY_TWO_NODE && config->two_node;
}

uint32_t sbd_excessive_sync_timeout_s(const struct vq_config *config, uint32_t watchdog_s)
{
	uint32_t ms = conf_effective(config, VQ_KEY_DEVICE_SYNC_TIMEOUT);

	return config->device_model && *config->device_model && ms / 1000 > watchdog_s ? ms / 1000 : 0;
}

void cib_note_sbd_quorum(struct reading *reading, struct cib *cib, const struct vq_config *config)
{
	const struct cib_element *timeout = cib_property(cib, "stonith-watchdog-timeout");
	const struct cib_element *have_watchdog = cib_property(cib, "have-watchdog");
	const char *property = cib_user_spelling(reading, cib, "stonith-watchdog-timeout");
	struct cib_agents agents;
	uint32_t watchdog_s, sync_s;

	cib_agents(reading, cib, &agents);
	if (agents.sbd_disks)
		cib_note(reading, cib, CIB_CHANGED, CIB_NOTE_SBD_MSGWAIT, "", 0,
			 "Fencing through an sbd disk takes 3 s here. Real sbd waits for the disk's msgwait timeout, "
			 "which adds to the downtime. The loss of a disk is not simulated.");
	if (!agents.sbd || agents.sbd_disks)
		return;
	if (timeout == NULL || cib_number(cib_get(timeout, "value"), 0) == 0)
		timeout = have_watchdog;
	watchdog_s = (agents.watchdog_ms + 999) / 1000;
	sync_s = sbd_excessive_sync_timeout_s(config, watchdog_s);
	if (sbd_needs_both_nodes(config) && cib_node_count(cib) == 2)
		cib_note(reading, cib, CIB_SETTING, CIB_NOTE_SBD_TWO_NODE, "", timeout->line,
			 "With two_node, diskless sbd counts a lone node as without quorum: when one node is lost, "
			 "the watchdog resets the other.");
	if (sync_s)
		cib_note(reading, cib, CIB_SETTING, CIB_NOTE_SBD_SYNC_TIMEOUT, "", timeout->line,
			 "The quorum device's sync_timeout (%u s) exceeds sbd's watchdog timeout (assumed: %u s), so "
			 "diskless sbd counts every node as without quorum. A running sbd resets its node; at boot "
			 "it does not finish starting, and Pacemaker does not start. To simulate a watchdog timeout "
			 "of %u s, use --try 'property %s=%u'",
			 sync_s, watchdog_s, sync_s + SBD_MARGIN_S, property, 2 * (sync_s + SBD_MARGIN_S));
	cib_note(reading, cib, CIB_CHANGED, CIB_NOTE_SBD_DISKLESS, "", timeout->line,
		 "SBD_WATCHDOG_TIMEOUT is not in the CIB. The simulation assumes %u s, %s%s.", watchdog_s,
		 timeout == have_watchdog ? "the default, and no disk, as there is neither a device nor "
		 : cib_number(cib_get(timeout, "value"), 0) < 0 ? "the default, with a negative "
								: "half of ",
		 property);
}
