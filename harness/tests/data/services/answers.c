/* A client for test_service_answers.py. Its argument is `stats`, `keys` or `rejoin`. */
#include <corosync/cmap.h>
#include <corosync/cpg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static int low_byte(struct cmap_notify_value value)
{
	return value.len ? *(const unsigned char *)value.data : -1;
}

static void changed(cmap_handle_t handle, cmap_track_handle_t track, int32_t event, const char *key,
		    struct cmap_notify_value now, struct cmap_notify_value before, void *context)
{
	const char *other = event == CMAP_TRACK_ADD ? "add" : "delete";

	(void)handle, (void)track, (void)context;
	printf("%s %s: old %d, new %d\n", event == CMAP_TRACK_MODIFY ? "modify" : other, strrchr(key, '.') + 1,
	       low_byte(before), low_byte(now));
}

static int track(cmap_map_t map, const char *key)
{
	const int32_t added_or_deleted = CMAP_TRACK_ADD | CMAP_TRACK_DELETE | CMAP_TRACK_PREFIX;
	cmap_track_handle_t tracker;
	cmap_handle_t handle;

	if (cmap_initialize_map(&handle, map) == CS_OK &&
	    cmap_track_add(handle, key, CMAP_TRACK_MODIFY, changed, NULL, &tracker) == CS_OK &&
	    cmap_track_add(handle, "stats.ipcs.", added_or_deleted, changed, NULL, &tracker) == CS_OK)
		cmap_dispatch(handle, CS_DISPATCH_BLOCKING);
	return 1;
}

static const char *join(cpg_handle_t *handle)
{
	cpg_callbacks_t callbacks = {0};
	cs_error_t error = cpg_initialize(handle, &callbacks);

	if (error == CS_OK)
		error = cpg_join(*handle, &(struct cpg_name){5, "group"});
	if (error == CS_ERR_TRY_AGAIN)
		return "try again";
	return error == CS_OK ? "joined" : "failed";
}

int main(int argc, char **argv)
{
	cpg_handle_t handle;

	setlinebuf(stdout);
	if (argc == 2 && strcmp(argv[1], "stats") == 0)
		return track(CMAP_MAP_STATS, "stats.knet.node3.link0.connected");
	if (argc == 2 && strcmp(argv[1], "keys") == 0)
		return track(CMAP_MAP_ICMAP, "my.key");
	printf("first: %s\n", join(&handle));
	sleep(1);
	cpg_finalize(handle);
	printf("at once: %s\n", join(&handle));
	sleep(1);
	printf("later: %s\n", join(&handle));
	return 0;
}
