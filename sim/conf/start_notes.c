/*
 * What the message of a daemon that refuses a file leaves out: the line, or the valid values. Nothing here picks a
 * setting, because only a simulation shows whether the cluster is safe with it.
 */
#include <stdcountof.h>
#include <stddef.h>
#include <string.h>

#include "sim/conf/conf.h"

static const enum vq_key blamed_keys[VQ_REFUSAL_COUNT] = {
	[VQ_REFUSED_TWO_NODE_AND_DEVICE] = VQ_KEY_TWO_NODE,
	[VQ_REFUSED_TIE_BREAKER_AND_LAST_MAN_ODD] = VQ_KEY_LAST_MAN_STANDING,
	[VQ_REFUSED_DEVICE_AND_LAST_MAN] = VQ_KEY_LAST_MAN_STANDING,
	[VQ_REFUSED_DEVICE_AND_TIE_BREAKER] = VQ_KEY_AUTO_TIE_BREAKER,
	[VQ_REFUSED_DEVICE_AND_DOWNSCALE] = VQ_KEY_ALLOW_DOWNSCALE,
	[VQ_REFUSED_DEVICE_VOTES_MISSING] = VQ_KEY_EXPECTED_VOTES,
	[VQ_REFUSED_DEVICE_VOTES_TOO_HIGH] = VQ_KEY_EXPECTED_VOTES,
};

static const struct {
	const char *substring, *note;
} start_notes[] = {
	{"No valid name found", "the nodelist does not have this node"},
	{"votes is too high", "expected_votes counts the votes of all nodes and of the device"},
	{"ends: Can't read quorum.device.model",
	 "corosync-qdevice is still running, but the file has no quorum device"},
	{"device model",
	 "votesim knows only corosync-qdevice, whose model is net; a device of another maker may work"},
	{"Unknown decision algorithm", "the algorithms are ffsplit, lms and 2nodelms"},
	{"keep_active_partition_tie_breaker", "the values are on and off"},
	{"net.tls", "the values are on, off and required"},
	{"net.port", "the default is 5403, and the address belongs in host"},
	{"heuristics.mode", "the values are on, sync and off"},
	{"valid number in range <1000", "the unit is milliseconds"},
};

enum vq_refusal start_refusal(const char *message)
{
	for (int i = VQ_ACCEPTED + 1; i < VQ_REFUSAL_COUNT; i++)
		if (strstr(message, vq_refusal_message((enum vq_refusal)i)) != NULL)
			return (enum vq_refusal)i;
	return VQ_ACCEPTED;
}

const char *start_note(const char *message)
{
	for (size_t i = 0; i < countof(start_notes); i++)
		if (strstr(message, start_notes[i].substring) != NULL)
			return start_notes[i].note;
	return NULL;
}

uint32_t start_line(const struct conf *conf, const char *message)
{
	const enum vq_key key = blamed_keys[start_refusal(message)];

	return conf == NULL || key == 0 ? 0 : conf_line(conf, key);
}
