#include "sim/programs/monitor/settings_reporter.h"

#include <dlfcn.h>
#include <pthread.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "sim/world/real/client_protocol.h"
#include "sim/world/real/daemon_settings.h"

#define RETRY_NS 5000000
#define TRACK_ADD_MODIFY_PREFIX 14

/* libcmap, declared after cmap_overview(3) */
struct cmap_value {
	int type;
	size_t size;
	const void *data;
};

typedef void cmap_callback(uint64_t cmap, uint64_t track, int32_t event, const char *key, struct cmap_value value,
			   struct cmap_value old_value, void *user_data);

static void report(const char *key, const void *data, size_t size)
{
	struct real_message message = {.kind = REAL_MSG_SETTING};
	char line[REAL_LINE_MAX];

	if (size > sizeof message.value ||
	    (daemon_setting_find(key) == SETTING_COUNT && strcmp(key, GIVEN_VOTES_KEY) != 0))
		return;
	memcpy(&message.value, data, size); /* little-endian */
	(void)snprintf(message.text, sizeof message.text, "%s", key);
	real_message_format(&message, line);
	(void)puts(line);
}

static void on_change(uint64_t, uint64_t, int32_t, const char *key, struct cmap_value value, struct cmap_value,
		      void *)
{
	report(key, value.data, value.size);
}

static bool waited_to_retry(int error)
{
	return error == VQ_ERR_TRY_AGAIN && nanosleep(&(const struct timespec){0, RETRY_NS}, NULL) == 0;
}

static void *report_settings(void *library)
{
	static const char *const prefixes[] = {TOTEM_SETTINGS_PREFIX, QUORUM_SETTINGS_PREFIX};
	int (*initialize)(uint64_t *) = dlsym(library, "cmap_initialize");
	int (*get)(uint64_t, const char *, void *, size_t *, int *) = dlsym(library, "cmap_get");
	int (*track_add)(uint64_t, const char *, int32_t, cmap_callback *, void *, uint64_t *) =
		dlsym(library, "cmap_track_add");
	int (*dispatch)(uint64_t, int) = dlsym(library, "cmap_dispatch");
	uint64_t cmap = 0, track;
	int error;

	if (!initialize || !get || !track_add || !dispatch)
		return NULL;
	while (waited_to_retry(error = initialize(&cmap)))
		continue;
	for (size_t i = 0; i < countof(prefixes) && error == VQ_OK; i++)
		while (waited_to_retry(
			error = track_add(cmap, prefixes[i], TRACK_ADD_MODIFY_PREFIX, on_change, NULL, &track)))
			continue;
	if (error != VQ_OK)
		return NULL;
	for (enum daemon_setting setting = SETTING_TOKEN; setting < SETTING_COUNT; setting++) {
		uint32_t value = 0;
		size_t size = sizeof value;
		int type;

		while (waited_to_retry(error = get(cmap, daemon_setting_key(setting), &value, &size, &type)))
			size = sizeof value;
		if (error == VQ_OK)
			report(daemon_setting_key(setting), &value, size);
	}
	(void)dispatch(cmap, VQ_DISPATCH_BLOCKING);
	return NULL;
}

void settings_reporter_start(void)
{
	void *library = dlopen("libcmap.so.4", RTLD_NOW);
	pthread_t thread;

	if (library && pthread_create(&thread, NULL, report_settings, library) == 0)
		pthread_detach(thread);
}
