/* Deterministic random bytes for getrandom(2), /dev/urandom and AT_RANDOM. */
#include "sim/machine/syscalls/handlers.h"

#include "sim/machine/syscalls/turn.h"

static uint64_t state;

static uint64_t splitmix64(uint64_t number)
{
	number = (number ^ number >> 30) * 0xbf58476d1ce4e5b9ull;
	number = (number ^ number >> 27) * 0x94d049bb133111ebull;
	return number ^ number >> 31;
}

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
