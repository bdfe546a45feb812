/* libcmap's functions. sim/world/services/cmap.c answers them. */
#include <pthread.h>
#include <stdlib.h>

#include "sim/library/services/ipc_request.h"

enum { SET, DELETE, GET, ADJUST, ITERATE, NEXT, END, TRACK, UNTRACK, CHOOSE_MAP };
enum { INT8 = 1, UINT8, INT16, UINT16, INT32, UINT32, INT64, UINT64, FLOAT, DOUBLE, STRING };

#define KEY_AT 16u
#define AFTER_KEY 280u
#define SET_VALUE_AT 296u
#define GET_VALUE_AT 40u
#define EVENT_VALUES_AT 336u

struct notify_value {
	int type;
	size_t size;
	const void *data;
};

typedef void notify_function(uint64_t handle, uint64_t track, int32_t event, const char *key,
			     struct notify_value new_value, struct notify_value old_value, void *user_data);

struct key_track {
	struct key_track *next;
	uint64_t handle;
	uint64_t number; /* in events; unlike a pointer, it is the same in every run */
	uint64_t track;  /* the service's handle for it */
	notify_function *notify;
	void *user_data;
};

static pthread_mutex_t tracks_lock = PTHREAD_MUTEX_INITIALIZER;
static struct key_track *tracks; /* newest first */

static struct library_handle handle_of(uint64_t handle)
{
	return (struct library_handle){handle, API_CMAP};
}

static int put_key(unsigned char *request, const char *key)
{
	if (!key)
		return VQ_ERR_INVALID_PARAM;
	if (strlen(key) >= WIRE_KEY_SIZE)
		return VQ_ERR_NAME_TOO_LONG;
	wire_set_key(request, KEY_AT, key);
	return VQ_OK;
}

/* ---- tracking ---- */

static int deliver(const struct ipc_callbacks *, uint64_t handle, unsigned char *event, size_t)
{
	const struct notify_value new_value = {event[304], (size_t)wire_u64(event, 320), event + EVENT_VALUES_AT};
	const struct notify_value old_value = {event[312], (size_t)wire_u64(event, 328),
					       event + EVENT_VALUES_AT + new_value.size};
	struct key_track found = {0};
	char key[WIRE_KEY_SIZE];

	pthread_mutex_lock(&tracks_lock);
	for (const struct key_track *track = tracks; track; track = track->next)
		if (track->handle == handle && track->number == wire_u64(event, 24))
			found = *track;
	pthread_mutex_unlock(&tracks_lock);
	wire_key(event, 32, key);
	if (!found.notify)
		return VQ_ERR_BAD_HANDLE;
	found.notify(handle, found.track, (int32_t)wire_u32(event, 296), key, new_value, old_value, found.user_data);
	return VQ_OK;
}

static void remove_tracks(uint64_t handle, bool only_deleted)
{
	for (struct key_track **link = &tracks, *track; (track = *link);) {
		if (track->handle == handle && !(only_deleted && track->notify)) {
			*link = track->next;
			free(track);
		} else {
			link = &track->next;
		}
	}
}

/* A deleted entry stays until then, so that its number is not used again while its events are queued. */
static void add_track(struct key_track *added)
{
	pthread_mutex_lock(&tracks_lock);
	for (const struct key_track *track = tracks; track && !added->number; track = track->next)
		if (track->handle == added->handle)
			added->number = track->number;
	added->number++;
	remove_tracks(added->handle, true);
	added->next = tracks;
	tracks = added;
	pthread_mutex_unlock(&tracks_lock);
}

static void set_track(uint64_t handle, uint64_t number, uint64_t service_handle)
{
	pthread_mutex_lock(&tracks_lock);
	for (struct key_track *track = tracks; track; track = track->next) {
		if (track->handle != handle || track->number != number)
			continue;
		track->track = service_handle;
		if (!service_handle)
			track->notify = NULL;
	}
	pthread_mutex_unlock(&tracks_lock);
}

int cmap_track_add(uint64_t handle, const char *key, int32_t type, notify_function *notify, void *user_data,
		   uint64_t *track_handle)
{
	unsigned char request[296] = {0}, response[32] = {0};
	int error = notify && track_handle ? put_key(request, key ? key : "") : VQ_ERR_INVALID_PARAM;
	struct key_track *track = error == VQ_OK ? malloc(sizeof *track) : NULL;
	uint64_t number;

	if (!track)
		return error == VQ_OK ? VQ_ERR_NO_MEMORY : error;
	*track = (struct key_track){.handle = handle, .notify = notify, .user_data = user_data};
	add_track(track);
	number = track->number;
	wire_set_u32(request, AFTER_KEY, (uint32_t)type);
	wire_set_u64(request, 288, number);
	error = SEND(handle_of(handle), TRACK, request, .function = "track_add", .subject = key, INTO(response));
	set_track(handle, number, wire_u64(response, 24));
	if (error == VQ_OK)
		*track_handle = wire_u64(response, 24);
	return error;
}

int cmap_track_delete(uint64_t handle, uint64_t track_handle)
{
	unsigned char request[24] = {0}, response[32];
	int error;

	wire_set_u64(request, 16, track_handle);
	error = SEND(handle_of(handle), UNTRACK, request, .function = "track_delete", INTO(response));
	if (error == VQ_OK)
		set_track(handle, wire_u64(response, 24), 0);
	return error;
}

/* ---- the connection ---- */

int cmap_initialize(uint64_t *handle)
{
	return votesim_private_connect(API_CMAP, &(struct ipc_callbacks){.deliver = deliver}, handle);
}

int cmap_initialize_map(uint64_t *handle, int map)
{
	unsigned char request[24] = {0};
	const int error = cmap_initialize(handle);

	wire_set_u32(request, 16, (uint32_t)map);
	return error == VQ_OK ? SEND(handle_of(*handle), CHOOSE_MAP, request, .function = "initialize_map") : error;
}

int cmap_finalize(uint64_t handle)
{
	pthread_mutex_lock(&tracks_lock);
	remove_tracks(handle, false);
	pthread_mutex_unlock(&tracks_lock);
	return votesim_private_finalize(handle_of(handle));
}

int cmap_fd_get(uint64_t handle, int *fd)
{
	return votesim_private_fd_get(handle_of(handle), fd);
}

int cmap_dispatch(uint64_t handle, int type)
{
	return votesim_private_dispatch(handle_of(handle), type);
}

int cmap_context_get(uint64_t handle, void **context)
{
	return votesim_private_context_get(handle_of(handle), context);
}

int cmap_context_set(uint64_t handle, void *context)
{
	return votesim_private_context_set(handle_of(handle), context);
}

/* ---- keys ---- */

int cmap_set(uint64_t handle, const char *key, const void *value, size_t size, int type)
{
	unsigned char *request = size <= SIZE_MAX - SET_VALUE_AT ? calloc(SET_VALUE_AT + size, 1) : NULL;
	int error = !request ? VQ_ERR_NO_MEMORY : value ? put_key(request, key) : VQ_ERR_INVALID_PARAM;

	if (error == VQ_OK) {
		wire_set_u64(request, AFTER_KEY, size);
		request[288] = (unsigned char)type;
		memcpy(request + SET_VALUE_AT, value, size);
		error = request_send(
			handle_of(handle), SET, request,
			(struct ipc_call){.function = "set", .subject = key, .request_size = SET_VALUE_AT + size});
	}
	free(request);
	return error;
}

int cmap_set_string(uint64_t handle, const char *key, const char *value)
{
	return cmap_set(handle, key, value, value ? strlen(value) : 0, STRING);
}

int cmap_get(uint64_t handle, const char *key, void *value, size_t *size, int *type)
{
	const size_t capacity = value && size ? *size : 0;
	unsigned char request[288] = {0}, *response;
	int error = value && !size ? VQ_ERR_INVALID_PARAM : put_key(request, key);

	if (error != VQ_OK)
		return error;
	response = capacity <= SIZE_MAX - GET_VALUE_AT ? malloc(GET_VALUE_AT + capacity) : NULL;
	if (!response)
		return VQ_ERR_NO_MEMORY;
	wire_set_u64(request, AFTER_KEY, capacity);
	error = SEND(handle_of(handle), GET, request, .function = "get", .subject = key, .response = response,
		     .response_size = GET_VALUE_AT + capacity);
	if (error == VQ_OK && capacity)
		memcpy(value, response + GET_VALUE_AT, (size_t)wire_u64(response, 24));
	if (error == VQ_OK && size)
		*size = (size_t)wire_u64(response, 24);
	if (error == VQ_OK && type)
		*type = response[32];
	free(response);
	return error;
}

int cmap_get_string(uint64_t handle, const char *key, char **text)
{
	size_t size = 0;
	int type = 0, error = cmap_get(handle, key, NULL, &size, &type);
	char *value;

	if (error != VQ_OK || type != STRING)
		return error == VQ_OK ? VQ_ERR_INVALID_PARAM : error;
	if (!text)
		return votesim_private_null(handle_of(handle), "get_string");
	value = calloc(size + 1, 1);
	error = value ? cmap_get(handle, key, value, &size, &type) : VQ_ERR_NO_MEMORY;
	if (error == VQ_OK)
		*text = value;
	else
		free(value);
	return error;
}

static int get_number(uint64_t handle, const char *key, void *number, int wanted)
{
	uint64_t value = 0;
	size_t size = sizeof value;
	int type = 0;
	const int error = cmap_get(handle, key, &value, &size, &type);

	if (error != VQ_OK || type != wanted)
		return error == VQ_OK ? VQ_ERR_INVALID_PARAM : error;
	if (!number)
		return votesim_private_null(handle_of(handle), "get");
	memcpy(number, &value, size);
	return VQ_OK;
}

/* NOLINTBEGIN(bugprone-macro-parentheses): `c_type` is a type */
#define NUMBER_FUNCTIONS(name, c_type, type)                                 \
	int cmap_set_##name(uint64_t handle, const char *key, c_type value)  \
	{                                                                    \
		return cmap_set(handle, key, &value, sizeof value, type);    \
	}                                                                    \
	int cmap_get_##name(uint64_t handle, const char *key, c_type *value) \
	{                                                                    \
		return get_number(handle, key, value, type);                 \
	}
/* NOLINTEND(bugprone-macro-parentheses) */

NUMBER_FUNCTIONS(int8, int8_t, INT8)
NUMBER_FUNCTIONS(uint8, uint8_t, UINT8)
NUMBER_FUNCTIONS(int16, int16_t, INT16)
NUMBER_FUNCTIONS(uint16, uint16_t, UINT16)
NUMBER_FUNCTIONS(int32, int32_t, INT32)
NUMBER_FUNCTIONS(uint32, uint32_t, UINT32)
NUMBER_FUNCTIONS(int64, int64_t, INT64)
NUMBER_FUNCTIONS(uint64, uint64_t, UINT64)
NUMBER_FUNCTIONS(float, float, FLOAT)
NUMBER_FUNCTIONS(double, double, DOUBLE)

static int send_key(uint64_t handle, uint32_t id, const char *function, const char *key, int32_t step)
{
	unsigned char request[288] = {0};
	const int error = put_key(request, key);

	wire_set_u32(request, AFTER_KEY, (uint32_t)step);
	return error == VQ_OK ? SEND(handle_of(handle), id, request, .function = function, .subject = key) : error;
}

int cmap_delete(uint64_t handle, const char *key)
{
	return send_key(handle, DELETE, "delete", key, 0);
}

int cmap_inc(uint64_t handle, const char *key)
{
	return send_key(handle, ADJUST, "inc", key, 1);
}

int cmap_dec(uint64_t handle, const char *key)
{
	return send_key(handle, ADJUST, "dec", key, -1);
}

/* ---- iterators ---- */

int cmap_iter_init(uint64_t handle, const char *prefix, uint64_t *iterator)
{
	unsigned char request[AFTER_KEY] = {0}, response[32];
	int error = iterator ? put_key(request, prefix ? prefix : "") : VQ_ERR_INVALID_PARAM;

	if (error == VQ_OK)
		error = SEND(handle_of(handle), ITERATE, request, .function = "iter_init", .subject = prefix,
			     INTO(response));
	if (error == VQ_OK)
		*iterator = wire_u64(response, 24);
	return error;
}

int cmap_iter_next(uint64_t handle, uint64_t iterator, char key[], size_t *size, int *type)
{
	unsigned char request[24] = {0}, response[304];
	int error;

	wire_set_u64(request, 16, iterator);
	error = key ? SEND(handle_of(handle), NEXT, request, .function = "iter_next", INTO(response))
		    : VQ_ERR_INVALID_PARAM;
	if (error != VQ_OK)
		return error;
	memcpy(key, response + 32, strlen((const char *)response + 32) + 1);
	if (size)
		*size = (size_t)wire_u64(response, 288);
	if (type)
		*type = response[296];
	return VQ_OK;
}

int cmap_iter_finalize(uint64_t handle, uint64_t iterator)
{
	unsigned char request[24] = {0};

	wire_set_u64(request, 16, iterator);
	return SEND(handle_of(handle), END, request, .function = "iter_finalize");
}
