/* Deterministic random bytes for getrandom(2), /dev/urandom, AT_RANDOM and NSS. */
#include "sim/machine/syscalls/handlers.h"

#include "sim/machine/syscalls/dispatch.h"

static uint64_t state;

void seed_random(void)
{
	state = splitmix64(shared->seed + 0x9e3779b97f4a7c15ull * ++shared->random_streams);
}

long handle_getrandom(void *to, size_t size)
{
	unsigned char *bytes = to;
	uint64_t number = 0;

	for (size_t i = 0; i < size; i++) {
		if (i % 8 == 0)
			number = splitmix64(state += 0x9e3779b97f4a7c15ull);
		bytes[i] = (unsigned char)(number >> i % 8 * 8);
	}
	return (long)size;
}

/* The kernel checks the flags and the buffer. */
long sys_getrandom(ucontext_t *context, long number, const long args[6])
{
	const long size = pass_to_kernel(context, number, args);

	return size < 0 ? size : handle_getrandom((void *)args[0], (size_t)size);
}

/*
 * NSS adds RDRAND and the status of the host's files to its seed. knet takes its IVs from here, and they decide a run:
 * while a reload changes the cipher, 1 packet in 256 has valid padding under the wrong one, and is lost.
 */
__attribute__((visibility("default"))) int PK11_GenerateRandom(unsigned char *to, int size)
{
	return (shared ? handle_getrandom(to, (size_t)size) : K(getrandom, to, size, 0)) == size ? 0 : -1;
}
