/* A sound client of libvotequorum that tracks, or with "polls" asks every 10 s. Each other argument plants a narrow defect. */
#include <corosync/cmap.h>
#include <corosync/votequorum.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char **arguments;
static unsigned sessions; /* in which it has begun to track */

static bool has(const char *word)
{
	for (char **each = arguments; *each; each++)
		if (strcmp(*each, word) == 0)
			return true;
	return false;
}

static cs_error_t ask(votequorum_handle_t handle)
{
	return votequorum_getinfo(handle, 0, &(struct votequorum_info){0});
}

static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t *nodes)
{
	static uint32_t members_before;
	uint32_t members = 0;

	for (uint32_t i = 0; i < count; i++)
		members += nodes[i].state == VOTEQUORUM_NODESTATE_MEMBER;
	if (has("quits") && quorate && members < members_before)
		exit(0);
	if (has("crashes-at-loss") && !quorate && members < members_before && ask(handle) == CS_ERR_LIBRARY)
		abort();
	members_before = members;
}

static bool read_settings(void)
{
	cmap_handle_t map;
	uint32_t token;
	cs_error_t result;

	if (cmap_initialize(&map) != CS_OK)
		return false;
	result = cmap_get_uint32(map, "runtime.config.totem.token", &token);
	if (result == CS_OK || !has("leaks-cmap"))
		cmap_finalize(map);
	return result == CS_OK;
}

static void poll_until_error(votequorum_handle_t handle)
{
	do
		sleep(10);
	while (ask(handle) == CS_OK || has("keeps-dead-handle"));
}

/* False: the handle is forgotten. */
static bool follow(votequorum_handle_t handle)
{
	cs_error_t result = ask(handle);

	if (result == CS_ERR_LIBRARY && sessions && has("crashes-at-reconnection"))
		abort();
	if (result != CS_OK || !read_settings())
		return true;
	if (has("polls") || (sessions && has("falls-back"))) {
		poll_until_error(handle);
		return true;
	}
	if (votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) != CS_OK)
		return !has("leaks-handle");
	sessions++;
	votequorum_dispatch(handle, CS_DISPATCH_BLOCKING);
	return !has("leaks-file") || open("/dev/null", O_RDONLY | O_CLOEXEC) >= 0;
}

int main(int count, char **words)
{
	arguments = words + 1;
	for (unsigned attempts = 1;; sleep(1), attempts++) {
		votequorum_handle_t handle;
		const cs_error_t result = votequorum_initialize(&handle, &(votequorum_callbacks_t){on_quorum});

		if (result == CS_ERR_NO_SPACE && !sessions && has("crashes-at-start"))
			abort();
		if (attempts == 30 && has("gives-up"))
			pause();
		if (result == CS_OK && follow(handle))
			votequorum_finalize(handle);
	}
}
