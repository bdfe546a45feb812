/* Calls of libcmap. The client compares the daemon's answers about its own keys with its copy of them. */
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/programs/load/workload_client.h"

#define MAP_CONFIGURATION 0
#define MAP_STATS 1
#define TRACK_DELETE 1
#define TRACK_MODIFY 2
#define TRACK_ADD 4
#define TRACK_PREFIX 8
#define TRACK_EVERYTHING (TRACK_DELETE | TRACK_MODIFY | TRACK_ADD | TRACK_PREFIX)
#define TYPE_UINT32 6
#define TYPE_UINT64 8 /* the last integer type */
#define TYPE_STRING 11
#define TYPE_BINARY 12
#define KEY_BYTES 256u
#define VALUE_BYTES 16384u
#define OWN_PREFIX "votesim.workload."
#define OWN_KEYS 4u
#define TOKENS_KEY "stats.srp.orf_token_rx"
#define TOKENS_DURING_CALLS 100u /* far more than can arrive between two calls */
#define KEYS_PER_ITERATION 12u

static struct own_key {
	int type; /* 0: it does not exist */
	size_t size;
	unsigned char value[300];
} own_keys[OWN_KEYS], replaced_value;

static struct client_connection configuration, stats;
static library_handle own_track, stats_track /* 0: none */;
static int32_t tracked_events; /* of the own keys; 0: they are not tracked */
static int32_t due_event;      /* for the change that was just made; 0: none */
static uint32_t due_key;

/* The second is a prefix of the third, and the last is as long as can be. */
static const char *own_name(uint32_t key)
{
	static const char *const short_names[] = {OWN_PREFIX "a", OWN_PREFIX "b", OWN_PREFIX "b.c-d/e:f_0"};
	static char longest[KEY_BYTES] = OWN_PREFIX;

	if (key + 1 < OWN_KEYS)
		return short_names[key];
	memset(longest + strlen(OWN_PREFIX), 'z', sizeof longest - sizeof OWN_PREFIX);
	return longest;
}

static bool is_value_of(const struct own_key *key, int type, const void *value, size_t size)
{
	return type == key->type && size == key->size && memcmp(value, key->value, size) == 0;
}

/* ---- tracking ---- */

static void on_own_change(library_handle, library_handle track, int32_t event, const char *name,
			  struct libcmap_value new_value, struct libcmap_value old_value, void *context)
{
	if (event != due_event || strcmp(name, own_name(due_key)) != 0 || track != own_track || context != own_keys)
		report_wrong("notifies a tracker once of each change that it asked for",
			     "another notification: event %d", event);
	if (event != TRACK_DELETE && !is_value_of(&own_keys[due_key], new_value.type, new_value.data, new_value.size))
		report_wrong("notifies a tracker of the new value", "another value");
	if (event != TRACK_ADD && !is_value_of(&replaced_value, old_value.type, old_value.data, old_value.size))
		report_wrong("notifies a tracker of the old value", "another value");
	due_event = 0;
}

static void on_other_change(library_handle, library_handle, int32_t, const char *name, struct libcmap_value,
			    struct libcmap_value, void *prefix)
{
	if (strncmp(name, prefix, strlen(prefix)) != 0)
		report_wrong("notifies a tracker only of keys with its prefix", "another key");
}

static void track_prefix(const struct client_connection *connection, const char *prefix, int32_t events)
{
	library_handle track;

	MUST("cmap_track_add",
	     libcmap.track_add(connection->handle, prefix, events, on_other_change, (void *)prefix, &track));
}

static void toggle_own_tracking(void)
{
	if (tracked_events) {
		MUST("cmap_track_delete", libcmap.track_delete(configuration.handle, own_track));
		tracked_events = 0;
		return;
	}
	tracked_events = chance(60) ? TRACK_EVERYTHING : TRACK_PREFIX | (int32_t)draw_between(1, 7);
	MUST("cmap_track_add", libcmap.track_add(configuration.handle, OWN_PREFIX, tracked_events, on_own_change,
						 own_keys, &own_track));
}

static void expect_notification(uint32_t key, int32_t event)
{
	due_key = key;
	due_event = event & tracked_events;
	dispatch_now(&configuration);
	if (due_event)
		report_wrong("notifies the trackers of the key", "no notification for event %d", event);
}

/* ---- own keys ---- */

static void check_own_key(uint32_t key)
{
	unsigned char value[sizeof own_keys->value];
	size_t size = sizeof value;
	int type = 0;

	expect_result(RETRY("cmap_get", libcmap.get(configuration.handle, own_name(key), value, &size, &type)),
		      own_keys[key].type ? VQ_OK : VQ_ERR_NOT_EXIST);
	if (own_keys[key].type && !is_value_of(&own_keys[key], type, value, size))
		report_wrong("returns the value that was last stored", "another one, of type %d and %zu bytes", type,
			     size);
}

static struct own_key draw_value(void)
{
	struct own_key drawn = {.type = chance(50) ? (int)draw_between(1, TYPE_UINT64)
						   : (int)draw_between(TYPE_STRING, TYPE_BINARY)};

	drawn.size = drawn.type <= TYPE_UINT64 ? 1u << (drawn.type - 1) / 2 : draw_between(1, sizeof drawn.value);
	for (size_t i = 0; i < drawn.size; i++)
		drawn.value[i] = (unsigned char)(drawn.type == TYPE_STRING ? draw_between('a', 'z') : draw(256));
	if (drawn.type == TYPE_STRING)
		drawn.value[drawn.size - 1] = '\0';
	return drawn;
}

static void set_own_key(uint32_t key)
{
	const struct own_key drawn = draw_value();
	const int32_t event = own_keys[key].type ? TRACK_MODIFY : TRACK_ADD;

	if (is_value_of(&own_keys[key], drawn.type, drawn.value, drawn.size))
		return;
	MUST("cmap_set", libcmap.set(configuration.handle, own_name(key), drawn.value,
				     drawn.size - (drawn.type == TYPE_STRING), drawn.type));
	replaced_value = own_keys[key];
	own_keys[key] = drawn;
	expect_notification(key, event);
}

static void delete_own_key(uint32_t key)
{
	const bool exists = own_keys[key].type != 0;

	expect_result(RETRY("cmap_delete", libcmap.delete(configuration.handle, own_name(key))),
		      exists ? VQ_OK : VQ_ERR_NOT_EXIST);
	replaced_value = own_keys[key];
	own_keys[key].type = 0;
	expect_notification(key, exists ? TRACK_DELETE : 0);
}

/* Real daemons run only on x86-64, so integers are little-endian. */
static void adjust_own_key(uint32_t key)
{
	const bool increments = chance(50);
	uint64_t number = 0;

	if (!own_keys[key].type || own_keys[key].type > TYPE_UINT64)
		return;
	MUST(increments ? "cmap_inc" : "cmap_dec",
	     (increments ? libcmap.inc : libcmap.dec)(configuration.handle, own_name(key)));
	replaced_value = own_keys[key];
	memcpy(&number, own_keys[key].value, own_keys[key].size);
	number = increments ? number + 1 : number - 1;
	memcpy(own_keys[key].value, &number, own_keys[key].size);
	expect_notification(key, TRACK_MODIFY);
}

/* ---- iteration ---- */

/* Reads the first keys with a prefix, and returns how many there were. The daemon's own keys may vanish meanwhile. */
static uint32_t iterate_keys(const struct client_connection *connection, const char *prefix)
{
	static unsigned char value[VALUE_BYTES];
	library_handle iterator;
	uint32_t count = 0;

	MUST("cmap_iter_init", libcmap.iter_init(connection->handle, prefix, &iterator));
	for (; count < KEYS_PER_ITERATION; count++) {
		char name[KEY_BYTES];
		size_t size;
		int type;
		int error =
			RETRY("cmap_iter_next", libcmap.iter_next(connection->handle, iterator, name, &size, &type));

		if (error == CS_ERR_NO_SECTIONS)
			break;
		expect_result(error, VQ_OK);
		if (strncmp(name, prefix, strlen(prefix)) != 0)
			report_wrong("returns only keys with the prefix", "another key");
		size = sizeof value;
		error = RETRY("cmap_get", libcmap.get(connection->handle, name, value, &size, &type));
		if (error != VQ_ERR_NOT_EXIST)
			expect_result(error, VQ_OK);
	}
	MUST("cmap_iter_finalize", libcmap.iter_finalize(connection->handle, iterator));
	return count;
}

static void iterate_own_keys(void)
{
	uint32_t found = iterate_keys(&configuration, OWN_PREFIX), count = 0;

	for (uint32_t key = 0; key < OWN_KEYS; key++)
		count += own_keys[key].type != 0;
	begin_library_call("cmap_iter_next");
	if (found != count)
		report_wrong("returns each key with the prefix once", "%u keys instead of %u", found, count);
}

/* ---- entry points ---- */

static const char *const daemon_prefixes[] = {
	"runtime.members.", "runtime.votequorum.", "runtime.config.", "nodelist.", "totem.", "logging.", "config."};

static const char *draw_daemon_prefix(void)
{
	return daemon_prefixes[draw(countof(daemon_prefixes))];
}

static void connect_to_map(struct client_connection *connection, int map)
{
	MUST("cmap_initialize_map", libcmap.initialize_map(&connection->handle, map));
	watch_connection(connection, "cmap_dispatch", libcmap.dispatch, libcmap.fd_get);
}

/* With its trackers still registered. */
static void disconnect_from_map(struct client_connection *connection)
{
	connection->is_open = false;
	MUST("cmap_finalize", libcmap.finalize(connection->handle));
}

static void write_read_only_key(void)
{
	const uint32_t value = 1;

	expect_result(RETRY("cmap_set", libcmap.set(configuration.handle, "runtime.config.votesim", &value,
						    sizeof value, TYPE_UINT32)),
		      VQ_ERR_ACCESS);
}

/* The daemon then rereads all keys of the section. None of its other settings may change, which the checker watches. */
static void set_and_delete_setting(void)
{
	static const uint32_t threshold = 100; /* the default */
	static const struct {
		const char *name;
		const void *value;
		size_t size;
		int type;
	} settings[] = {{"totem.knet_compression_threshold", &threshold, sizeof threshold, TYPE_UINT32},
			{"logging.syslog_facility", "daemon", sizeof "daemon" - 1, TYPE_STRING}};
	const __typeof__(*settings) *setting = &settings[draw(countof(settings))];
	size_t size = 0;
	int type, error;

	if (RETRY("cmap_get", libcmap.get(configuration.handle, setting->name, NULL, &size, &type)) !=
	    VQ_ERR_NOT_EXIST)
		return;
	MUST("cmap_set",
	     libcmap.set(configuration.handle, setting->name, setting->value, setting->size, setting->type));
	error = RETRY("cmap_delete", libcmap.delete(configuration.handle, setting->name));
	if (error != VQ_ERR_NOT_EXIST) /* a reload may have deleted it */
		expect_result(error, VQ_OK);
}

static void make_cmap_call(void)
{
	const uint32_t key = draw(OWN_KEYS), action = draw(21);

	if (action < 8)
		set_own_key(key);
	else if (action < 10)
		delete_own_key(key);
	else if (action < 15)
		adjust_own_key(key);
	else if (action == 15)
		toggle_own_tracking();
	else if (action == 16)
		iterate_own_keys();
	else if (action == 17)
		(void)iterate_keys(&configuration, draw_daemon_prefix());
	else if (action == 18)
		write_read_only_key();
	else
		set_and_delete_setting();
	check_own_key(key);
}

void use_cmap(void)
{
	if (!configuration.is_open) {
		connect_to_map(&configuration, MAP_CONFIGURATION);
		tracked_events = 0;
		toggle_own_tracking();
		track_prefix(&configuration, draw_daemon_prefix(), TRACK_EVERYTHING);
	}
	for (uint32_t calls = draw_between(1, 4); calls > 0; calls--)
		make_cmap_call();
	if (chance(8))
		disconnect_from_map(&configuration);
}

void set_shutdown_timeout(uint32_t timeout_ms)
{
	static const char name[] = "cfg.shutdown_timeout";
	library_handle handle;

	MUST("cmap_initialize_map", libcmap.initialize_map(&handle, MAP_CONFIGURATION));
	if (timeout_ms)
		MUST("cmap_set", libcmap.set(handle, name, &timeout_ms, sizeof timeout_ms, TYPE_UINT32));
	else
		MUST("cmap_delete", libcmap.delete(handle, name));
	MUST("cmap_finalize", libcmap.finalize(handle));
}

/* ---- statistics ---- */

static uint64_t count_tokens(void)
{
	uint64_t count = 0;
	size_t size = sizeof count;
	int type;

	MUST("cmap_get", libcmap.get(stats.handle, TOKENS_KEY, &count, &size, &type));
	return count;
}

static void clear_stats(void)
{
	static const char *const keys[] = {"stats.clear.totem", "stats.clear.all", "stats.clear.knet",
					   "stats.clear.ipc", "stats.clear.schedmiss"};
	const uint32_t key = draw(countof(keys)), one = 1;
	const uint64_t before = count_tokens();
	const bool clears_totem = key < 2; /* the manual does not promise that the others keep them */
	uint64_t after;

	MUST("cmap_set", libcmap.set(stats.handle, keys[key], &one, sizeof one, TYPE_UINT32));
	after = count_tokens();
	begin_library_call("cmap_set");
	if (clears_totem && before > TOKENS_DURING_CALLS && after >= before)
		report_wrong("clears the statistics of totem", "%llu tokens before %s, and %llu after it",
			     (unsigned long long)before, keys[key], (unsigned long long)after);
}

/* Modifications can be tracked only for single keys. */
static void toggle_stats_tracking(void)
{
	if (stats_track) {
		MUST("cmap_track_delete", libcmap.track_delete(stats.handle, stats_track));
		/* Dispatched singly, a notification of a deleted tracker fails (defects.md). */
		dispatch_now(&stats);
	}
	if (stats_track && chance(50))
		stats_track = 0;
	else
		MUST("cmap_track_add", libcmap.track_add(stats.handle, TOKENS_KEY, TRACK_MODIFY, on_other_change,
							 (void *)TOKENS_KEY, &stats_track));
}

void use_stats(void)
{
	static const char *const prefixes[] = {"stats.srp.",      "stats.pg.",   "stats.knet.",
					       "stats.knet.node", "stats.ipcs.", "stats.ipcs.service",
					       "stats.schedmiss."};
	const char *prefix = prefixes[draw(countof(prefixes))];

	if (!stats.is_open) {
		connect_to_map(&stats, MAP_STATS);
		stats_track = 0;
		if (chance(50))
			track_prefix(&stats, prefix, TRACK_ADD | TRACK_DELETE | TRACK_PREFIX);
	}
	(void)iterate_keys(&stats, prefix);
	if (self.start.is_alone && chance(25))
		clear_stats();
	if (chance(25))
		toggle_stats_tracking();
	if (chance(8))
		disconnect_from_map(&stats);
}
