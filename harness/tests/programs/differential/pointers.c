/* A pointer that was valid in one call may be invalid in the next. */
#include "frame.h"

CASE(mappings_change)
{
	struct timespec *time = mmap(NULL, 8192, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	char *second = (char *)time + 4096;

	SHOW(RAW(nanosleep, second - 8));
	munmap(second, 4096);
	SHOW(RAW(nanosleep, second - 8));
	SHOW(RAW(nanosleep, time));
	SHOW(RAW(clock_gettime, CLOCK_MONOTONIC, time + 1));
	mprotect(time, 4096, PROT_READ);
	SHOW(RAW(nanosleep, time));
	SHOW(RAW(clock_gettime, CLOCK_MONOTONIC, time + 1));
	TRY(mmap(time, 4096, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0));
	SHOW(RAW(nanosleep, time));
	SHOW(RAW(nanosleep, -1));
	SHOW(RAW(nanosleep, NULL));
}
