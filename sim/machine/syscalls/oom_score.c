/*
 * /proc/PID/oom_score_adj, which daemons and start scripts lower. The kernel lets only the host's root do that. Memory never
 * runs out on a node, so the value is merely kept, in the slots of the process.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <linux/oom.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/hardware.h"
#include "sim/machine/syscalls/user_memory.h"

uint32_t oom_score_owner(long fd)
{
	static const char name[] = "/oom_score_adj";
	char link[DESCRIPTOR_LINK_SIZE], path[64] = "";
	long size;

	if ((K(fcntl, fd, F_GETFL) & O_ACCMODE) == O_RDONLY)
		return 0;
	size = K(readlink, descriptor_link(fd, link), path, sizeof path - 1);
	if (size < (long)sizeof name || !text_has_prefix(path, "/proc/") ||
	    !text_equals(path + size - (sizeof name - 1), name))
		return 0;
	return (uint32_t)text_parse_number(path + sizeof "/proc/" - 1);
}

static bool may_lower_score(void)
{
	struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
	struct __user_cap_data_struct sets[2] = {0};

	K(capget, &header, sets);
	return sets[0].effective & 1u << CAP_SYS_RESOURCE;
}

static bool parse_score(const char *at, const char *end, int32_t *score)
{
	bool is_negative;

	while (at < end && *at == ' ')
		at++;
	while (at < end && (!end[-1] || end[-1] == ' ' || end[-1] == '\n'))
		end--;
	is_negative = at < end && *at == '-';
	at += is_negative || (at < end && *at == '+');
	if (at == end)
		return false;
	for (*score = 0; at < end && *at >= '0' && *at <= '9' && *score <= OOM_SCORE_ADJ_MAX; at++)
		*score = 10 * *score + (*at - '0');
	if (at < end || *score > OOM_SCORE_ADJ_MAX)
		return false;
	*score = is_negative ? -*score : *score;
	return true;
}

long write_oom_score(long fd, const char *bytes, size_t size)
{
	const struct shared_thread *owner = find_thread(oom_score_owner(fd));
	const bool is_privileged = may_lower_score();
	int32_t score;

	if (!can_read(bytes, size))
		return -EFAULT;
	if (!parse_score(bytes, bytes + size, &score))
		return -EINVAL;
	if (score < (owner ? owner->least_oom_score : 0) && !is_privileged)
		return -EACCES;
	for (uint32_t i = 0; owner && i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (thread->node != node || thread->pid != owner->pid)
			continue;
		thread->oom_score = (int16_t)score;
		if (is_privileged)
			thread->least_oom_score = (int16_t)score;
	}
	return (long)size;
}
