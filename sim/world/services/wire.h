/* Accessors for the messages between client libraries and services, which are in host byte order. */
#ifndef SIM_WORLD_SERVICES_WIRE_H
#define SIM_WORLD_SERVICES_WIRE_H

#include <stdint.h>
#include <string.h>

#define WIRE_REQUEST_SIZE 16u  /* request header: id, size */
#define WIRE_RESPONSE_SIZE 24u /* response or event header: id, size, error */

static inline uint32_t wire_u32(const void *bytes, size_t at)
{
	uint32_t value;

	memcpy(&value, (const unsigned char *)bytes + at, sizeof value);
	return value;
}

static inline uint64_t wire_u64(const void *bytes, size_t at)
{
	uint64_t value;

	memcpy(&value, (const unsigned char *)bytes + at, sizeof value);
	return value;
}

static inline uint32_t wire_count(const void *bytes, size_t at, uint32_t max)
{
	return wire_u32(bytes, at) < max ? wire_u32(bytes, at) : max;
}

static inline void wire_set_u32(void *bytes, size_t at, uint32_t value)
{
	memcpy((unsigned char *)bytes + at, &value, sizeof value);
}

static inline void wire_set_u64(void *bytes, size_t at, uint64_t value)
{
	memcpy((unsigned char *)bytes + at, &value, sizeof value);
}

/* The data of IN_CONNECT. What an input lacks is zero: older recordings have no ids. */
struct wire_peer {
	uint32_t pid;
	char name[16];
	uint32_t uid, gid;
};

/* The padding in a request header is uninitialized client memory, which differs from run to run. */
static inline void wire_clear_padding(void *request, size_t size)
{
	if (size < WIRE_REQUEST_SIZE)
		return;
	wire_set_u32(request, 4, 0);
	wire_set_u32(request, 12, 0);
}

/* The header of a response or event. */
static inline void wire_set_header(void *bytes, uint32_t id, size_t size, int error)
{
	wire_set_u32(bytes, 0, id);
	wire_set_u32(bytes, 8, (uint32_t)size);
	wire_set_u32(bytes, 16, (uint32_t)error);
}

/* A cmap key name: its length, then up to 255 bytes and a NUL. */
#define WIRE_KEY_SIZE 256u

static inline void wire_set_key(void *bytes, size_t at, const char *key)
{
	size_t length = strlen(key);

	memcpy((unsigned char *)bytes + at, &(uint16_t){(uint16_t)length}, 2);
	memcpy((unsigned char *)bytes + at + 8, key, length + 1);
}

static inline void wire_key(const void *bytes, size_t at, char key[WIRE_KEY_SIZE])
{
	memcpy(key, (const unsigned char *)bytes + at + 8, WIRE_KEY_SIZE - 1);
	key[WIRE_KEY_SIZE - 1] = 0;
}

#endif
