/*
 * Takes memory in one of several ways until that fails, and prints how many MiB it got. It never tries more than the
 * second argument, so it ends even without a limit. See tests/programs/test_memory.py.
 */
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/shm.h>
#include <unistd.h>

#define MIB (1ul << 20)
#define SMALL_BYTES 1024u

static size_t taken_mib, most_mib;
static char block[MIB];
static void *volatile kept;

static bool fill(void *memory, size_t size)
{
	kept = memory;
	if (!memory || memory == MAP_FAILED)
		return false;
	memset(memory, 1, size);
	return true;
}

static bool take_large(void)
{
	return fill(malloc(MIB), MIB);
}

static bool take_small(void)
{
	for (size_t size = 0; size < MIB; size += SMALL_BYTES)
		if (!fill(malloc(SMALL_BYTES), SMALL_BYTES))
			return false;
	return true;
}

static bool take_by_growing(void)
{
	static char *memory;

	memory = realloc(memory, (taken_mib + 1) * MIB);
	return memory && fill(memory + taken_mib * MIB, MIB);
}

static bool take_shared(void)
{
	return fill(mmap(NULL, MIB, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0), MIB);
}

static bool take_segment(void)
{
	const int id = shmget(IPC_PRIVATE, MIB, 0600);

	return id >= 0 && fill(shmat(id, NULL, 0), MIB) && shmdt(kept) == 0;
}

static bool take_memfd(void)
{
	static int fd;

	fd = fd ? fd : memfd_create("hog", 0);
	return write(fd, block, MIB) == MIB;
}

static bool take_unlinked(void)
{
	static int fd;

	fd = fd ? fd : open("/var/lib", O_TMPFILE | O_RDWR, 0600);
	return write(fd, block, MIB) == MIB;
}

/* These two make no system call after the first. */
static bool take_reserved(void)
{
	static char *memory;

	if (!memory)
		memory = mmap(NULL, 1ul << 40, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE,
			      -1, 0);
	return memory != MAP_FAILED && fill(memory + taken_mib * MIB, MIB);
}

static bool take_sparse(void)
{
	static char *memory;
	const int fd = memory ? -1 : open("/var/lib/sparse", O_CREAT | O_RDWR, 0600);

	if (fd >= 0 && ftruncate(fd, (off_t)(most_mib * MIB)) == 0)
		memory = mmap(NULL, most_mib * MIB, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	return memory && fill(memory + taken_mib * MIB, MIB);
}

static bool take_slowly(void)
{
	return take_reserved() && printf("%zu\n", taken_mib) > 0 && usleep(1000) == 0;
}

static const struct method {
	const char *name;
	bool (*take)(void);
} methods[] = {{"large", take_large},        {"small", take_small},       {"thread", take_small},
	       {"growing", take_by_growing}, {"shared", take_shared},     {"segment", take_segment},
	       {"memfd", take_memfd},        {"unlinked", take_unlinked}, {"reserved", take_reserved},
	       {"sparse", take_sparse},      {"slowly", take_slowly}};

static void *take_all(void *method)
{
	while (taken_mib < most_mib && ((const struct method *)method)->take())
		taken_mib++;
	dprintf(STDOUT_FILENO, "%zu %s\n", taken_mib,
		taken_mib == most_mib ? "all"
		: errno == ENOMEM     ? "ENOMEM"
				      : "ENOSPC");
	return NULL;
}

int main(int count, char **arguments)
{
	pthread_t thread;

	most_mib = count > 2 ? strtoul(arguments[2], NULL, 10) : 0;
	for (size_t i = 0; most_mib && i < sizeof methods / sizeof *methods; i++) {
		if (strcmp(arguments[1], methods[i].name) != 0)
			continue;
		if (strcmp(arguments[1], "thread") != 0)
			take_all((void *)&methods[i]);
		else if (pthread_create(&thread, NULL, take_all, (void *)&methods[i]) == 0)
			pthread_join(thread, NULL);
		return count > 3 ? pause() : 0;
	}
	return 2;
}
