/* Deterministic random numbers, derived from the seed, the node's name and the thread's order. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <unistd.h>

#include "sim/machine/preload/preload_thread.h"

#define DEVICE_BYTES (64u << 10) /* readable from each open of /dev/urandom */

static uint64_t initial_state(void)
{
	char name[HOST_NAME_MAX + 1] = "";
	uint64_t state = splitmix64(page->seed) ^ my_slot()->order;

	gethostname(name, sizeof name - 1);
	for (const char *at = name; *at; at++)
		state = splitmix64(state + (unsigned char)*at);
	return state;
}

static uint64_t next_random(void)
{
	static _Thread_local uint64_t state;
	static _Thread_local pid_t owner; /* a forked child gets a new stream */

	if (owner != gettid()) {
		owner = gettid();
		state = initial_state();
	}
	state += 0x9e3779b97f4a7c15ull;
	return splitmix64(state);
}

static void fill_random(void *bytes, size_t size)
{
	for (size_t i = 0; i < size; i += sizeof(uint64_t)) {
		uint64_t number = next_random();

		memcpy((char *)bytes + i, &number, size - i < sizeof number ? size - i : sizeof number);
	}
}

EXPORT ssize_t getrandom(void *bytes, size_t size, unsigned flags)
{
	if (!page)
		return REAL(getrandom)(bytes, size, flags);
	fill_random(bytes, size);
	return (ssize_t)size;
}

EXPORT int getentropy(void *bytes, size_t size)
{
	if (!page || size > 256)
		return REAL(getentropy)(bytes, size);
	fill_random(bytes, size);
	return 0;
}

/* ---- new in glibc 2.36, so declared here ---- */

EXPORT void arc4random_buf(void *bytes, size_t size);
EXPORT uint32_t arc4random(void);
EXPORT uint32_t arc4random_uniform(uint32_t limit);

void arc4random_buf(void *bytes, size_t size)
{
	if (page)
		fill_random(bytes, size);
	else
		while (getentropy(bytes, size < 256 ? size : 256) == 0 && size > 256) {
			bytes = (char *)bytes + 256;
			size -= 256;
		}
}

uint32_t arc4random(void)
{
	uint32_t number;

	arc4random_buf(&number, sizeof number);
	return number;
}

uint32_t arc4random_uniform(uint32_t limit)
{
	return limit ? (uint32_t)((uint64_t)arc4random() * limit >> 32) : 0;
}

/* ---- /dev/urandom, /dev/random ---- */

int open_random(int flags)
{
	char *bytes = malloc(DEVICE_BYTES);
	int fd = bytes ? memfd_create("random", flags & O_CLOEXEC ? MFD_CLOEXEC : 0) : -1;

	if (fd >= 0) {
		fill_random(bytes, DEVICE_BYTES);
		if (write(fd, bytes, DEVICE_BYTES) != (ssize_t)DEVICE_BYTES || lseek(fd, 0, SEEK_SET) != 0) {
			close(fd);
			fd = -1;
		}
	}
	free(bytes);
	return fd;
}

bool is_random(const char *path)
{
	return page && path && path[0] == '/' && path[1] == 'd' &&
	       (strcmp(path, "/dev/urandom") == 0 || strcmp(path, "/dev/random") == 0);
}
