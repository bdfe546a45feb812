/* Random numbers that are the same on each run: drawn from the seed, the node's name and the thread's place there. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <unistd.h>

#include "sim/machine/preload/preload_thread.h"

#define DEVICE_BYTES (64u << 10) /* of what a program finds in /dev/urandom each time it opens that */

static uint64_t mix(uint64_t number) /* splitmix64 */
{
	number = (number ^ number >> 30) * 0xbf58476d1ce4e5b9ull;
	number = (number ^ number >> 27) * 0x94d049bb133111ebull;
	return number ^ number >> 31;
}

static uint64_t first_state(void)
{
	char name[HOST_NAME_MAX + 1] = "";
	uint64_t state = mix(story->seed) ^ my_place()->order;

	gethostname(name, sizeof name - 1);
	for (const char *at = name; *at; at++)
		state = mix(state + (unsigned char)*at);
	return state;
}

static uint64_t draw_random(void)
{
	static _Thread_local uint64_t state;
	static _Thread_local pid_t whose; /* a child draws others than its parent */

	if (whose != gettid()) {
		whose = gettid();
		state = first_state();
	}
	state += 0x9e3779b97f4a7c15ull;
	return mix(state);
}

static void draw_bytes(void *bytes, size_t size)
{
	for (size_t i = 0; i < size; i += sizeof(uint64_t)) {
		uint64_t number = draw_random();

		memcpy((char *)bytes + i, &number, size - i < sizeof number ? size - i : sizeof number);
	}
}

EXPORT ssize_t getrandom(void *bytes, size_t size, unsigned flags)
{
	if (!story)
		return REAL(getrandom)(bytes, size, flags);
	draw_bytes(bytes, size);
	return (ssize_t)size;
}

EXPORT int getentropy(void *bytes, size_t size)
{
	if (!story || size > 256)
		return REAL(getentropy)(bytes, size);
	draw_bytes(bytes, size);
	return 0;
}

/* ---- those of glibc 2.36 and later, which older ones need not have ---- */

EXPORT void arc4random_buf(void *bytes, size_t size);
EXPORT uint32_t arc4random(void);
EXPORT uint32_t arc4random_uniform(uint32_t limit);

void arc4random_buf(void *bytes, size_t size)
{
	if (story)
		draw_bytes(bytes, size);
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

static int open_random(int flags)
{
	char *bytes = malloc(DEVICE_BYTES);
	int fd = bytes ? memfd_create("random", flags & O_CLOEXEC ? MFD_CLOEXEC : 0) : -1;

	if (fd >= 0) {
		draw_bytes(bytes, DEVICE_BYTES);
		if (write(fd, bytes, DEVICE_BYTES) != (ssize_t)DEVICE_BYTES || lseek(fd, 0, SEEK_SET) != 0) {
			close(fd);
			fd = -1;
		}
	}
	free(bytes);
	return fd;
}

static bool is_random(const char *path)
{
	return story && path && path[0] == '/' && path[1] == 'd' &&
	       (strcmp(path, "/dev/urandom") == 0 || strcmp(path, "/dev/random") == 0);
}

/* The mode that stands behind the flags where a file may be made. */
#define MODE(flags)                                      \
	({                                               \
		mode_t mode_ = 0;                        \
		if ((flags) & (O_CREAT | O_TMPFILE)) {   \
			va_list values_;                 \
			va_start(values_, flags);        \
			mode_ = va_arg(values_, mode_t); \
			va_end(values_);                 \
		}                                        \
		mode_;                                   \
	})

#define OPEN(name)                                                                           \
	EXPORT int name(const char *path, int flags, ...)                                    \
	{                                                                                    \
		mode_t mode = MODE(flags);                                                   \
                                                                                             \
		return is_random(path) ? open_random(flags) : REAL(name)(path, flags, mode); \
	}
#define OPENAT(name)                                                                                 \
	EXPORT int name(int folder, const char *path, int flags, ...)                                \
	{                                                                                            \
		mode_t mode = MODE(flags);                                                           \
                                                                                                     \
		return is_random(path) ? open_random(flags) : REAL(name)(folder, path, flags, mode); \
	}

OPEN(open)
OPEN(open64)
OPENAT(openat)
OPENAT(openat64)
