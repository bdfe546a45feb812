#include "sim/world/real_core/guest_notices.h"

#include <fnmatch.h>
#include <stdcountof.h>
#include <stddef.h>

/* Where lines are joined, the notice has other punctuation. */
static const char *skip_punctuation(const char *text)
{
	while (*text == ' ' || *text == '.' || *text == ',')
		text++;
	return text;
}

/* What is left of the notice after this line; NULL: it does not continue with it. */
static const char *after_line(const char *notice, const char *line)
{
	for (; *(line = skip_punctuation(line)); line++, notice++)
		if (*(notice = skip_punctuation(notice)) != *line)
			return NULL;
	return skip_punctuation(notice);
}

uint32_t guest_notice_find(const char *const *lines, uint32_t count, enum vq_notice *notice)
{
	uint32_t longest = 0;

	for (int number = 1; number < VQ_NOTICE_COUNT; number++) {
		const char *rest = vq_notice_message((enum vq_notice)number);
		uint32_t used = 0;

		while (rest && *rest && used < count)
			rest = after_line(rest, lines[used++]);
		if (!rest || *rest || used <= longest)
			continue;
		longest = used;
		*notice = (enum vq_notice)number;
	}
	return longest;
}

bool guest_notice_is_routine(const char *line)
{
	static const char *const patterns[] = {
		"A new qdevice with different name*",
		"Failed to find node * for set extra info*", /* the sender's nodeinfo is still to come */
		"Quorum provider: corosync_votequorum failed to initialize*",
		"Registration request already in progress*",
		"Unable to determine origin of the qdevice register call*",
		"Unable to send qdevice registration request to cluster*",
	};

	for (size_t i = 0; i < countof(patterns); i++)
		if (fnmatch(patterns[i], line, 0) == 0)
			return true;
	return false;
}
