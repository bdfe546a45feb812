/*
 * See cpg_memory.h. The program makes a file and says how long it is; its own copy of the memory has the address that it
 * uses for it from then on. The file is read, never mapped: a program may cut it off at any moment.
 */
#include "sim/world/services/cpg_memory.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/votequorum.h"
#include "sim/base/ensure.h"
#include "sim/world/services/wire.h"

#define FOLDER "/dev/shm/"
#define PATH_SIZE 128u
#define SHARED_MAX 256u /* of all programs at once: a file each */
#define ADDRESS_STEP 4096u
#define ADDRESS_AT 8u  /* in the memory */
#define MESSAGE_AT 16u /* in the memory */
#define MESSAGE_HEAD 40u
#define MESSAGE_MAX (1u << 20)

enum cpg_memory_request_id { ALLOC = 9, FREE = 10, MULTICAST = 11 };

struct mapped_memory {
	uint64_t address; /* as the program knows it; 0: unused */
	uint64_t size;
	uint32_t connection;
	int file;
};

struct cpg_memory {
	struct mapped_memory shared[SHARED_MAX];
	uint64_t last_address;
	bool is_cpg[CONNECTIONS_MAX];
	unsigned char request[CPG_MEMORY_HEAD + MESSAGE_MAX];
};

struct cpg_memory *cpg_memory_create(void)
{
	return allocate(1, sizeof(struct cpg_memory));
}

static void end_mapped(struct mapped_memory *shared)
{
	(void)close(shared->file);
	*shared = (struct mapped_memory){0};
}

void cpg_memory_end(struct cpg_memory *memory, uint32_t connection)
{
	for (uint32_t i = 0; i < SHARED_MAX; i++)
		if (memory->shared[i].address && memory->shared[i].connection == connection)
			end_mapped(&memory->shared[i]);
}

void cpg_memory_destroy(struct cpg_memory *memory)
{
	if (!memory)
		return;
	for (uint32_t i = 0; i < SHARED_MAX; i++)
		if (memory->shared[i].address)
			end_mapped(&memory->shared[i]);
	free(memory);
}

static struct mapped_memory *find_mapped(struct cpg_memory *memory, uint32_t connection, uint64_t address)
{
	for (uint32_t i = 0; i < SHARED_MAX; i++)
		if (memory->shared[i].address == address &&
		    (address == 0 || memory->shared[i].connection == connection))
			return &memory->shared[i];
	return NULL;
}

/* Only files that lie where libcpg makes them; -1: it is none. */
static int take_file(const char *path, uint64_t size)
{
	struct stat stat;
	int file;

	if (!memchr(path, 0, PATH_SIZE) || strncmp(path, FOLDER, strlen(FOLDER)) != 0 ||
	    strchr(path + strlen(FOLDER), '/'))
		return -1;
	file = open(path, O_RDWR | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	if (file < 0)
		return -1;
	if (fstat(file, &stat) == 0 && S_ISREG(stat.st_mode) && (uint64_t)stat.st_size >= size && unlink(path) == 0)
		return file;
	(void)close(file);
	return -1;
}

static int share(struct cpg_memory *memory, uint32_t connection, const unsigned char *request)
{
	struct mapped_memory *shared = find_mapped(memory, connection, 0);
	uint64_t size = wire_u64(request, 16), address = memory->last_address + ADDRESS_STEP;
	int file;

	if (!shared)
		return VQ_ERR_NO_MEMORY;
	if (size < MESSAGE_AT + MESSAGE_HEAD)
		return VQ_ERR_INVALID_PARAM;
	file = take_file((const char *)request + 24, size);
	if (file < 0)
		return VQ_ERR_NO_MEMORY;
	if (pwrite(file, &address, sizeof address, ADDRESS_AT) != sizeof address) {
		(void)close(file);
		return VQ_ERR_NO_MEMORY;
	}
	memory->last_address = address;
	*shared = (struct mapped_memory){.address = address, .size = size, .connection = connection, .file = file};
	return VQ_OK;
}

static int unshare(struct cpg_memory *memory, uint32_t connection, uint64_t address)
{
	struct mapped_memory *shared = address ? find_mapped(memory, connection, address) : NULL;

	if (!shared)
		return VQ_ERR_INVALID_PARAM;
	end_mapped(shared);
	return VQ_OK;
}

/* The message's size with its head; 0: there is none. */
static size_t fetch(struct cpg_memory *memory, uint32_t connection, uint64_t address)
{
	struct mapped_memory *shared = address ? find_mapped(memory, connection, address) : NULL;
	unsigned char *message = memory->request + CPG_MEMORY_HEAD;
	size_t size;

	if (!shared || pread(shared->file, message, MESSAGE_HEAD, MESSAGE_AT) != MESSAGE_HEAD)
		return 0;
	size = MESSAGE_HEAD + (size_t)wire_u32(message, 32);
	if (size > MESSAGE_MAX || size > shared->size - MESSAGE_AT ||
	    pread(shared->file, message, size, MESSAGE_AT) != (ssize_t)size)
		return 0;
	return size;
}

static void fill_mapped(struct cpg_memory *memory, struct incoming *incoming)
{
	static const size_t sizes[] = {[ALLOC] = 24 + PATH_SIZE, [FREE] = 32, [MULTICAST] = 24};
	uint32_t id = incoming->size >= WIRE_REQUEST_SIZE ? wire_u32(incoming->data, 0) : 0, connection;
	const unsigned char *request = incoming->data;
	size_t message = 0;
	int result = VQ_OK;

	if (id < ALLOC || id > MULTICAST || incoming->size < sizes[id])
		return;
	connection = incoming->connection;
	if (id == ALLOC)
		result = share(memory, connection, request);
	else if (id == FREE)
		result = unshare(memory, connection, wire_u64(request, 24));
	else
		message = fetch(memory, connection, wire_u64(request, 16));
	memset(memory->request, 0, CPG_MEMORY_HEAD);
	wire_set_u32(memory->request, 0, id);
	wire_set_u32(memory->request, 8, (uint32_t)(CPG_MEMORY_HEAD + message));
	wire_set_u32(memory->request, 16, (uint32_t)result);
	incoming->data = memory->request;
	incoming->size = CPG_MEMORY_HEAD + message;
}

void cpg_memory_fill(struct cpg_memory *memory, struct incoming *incoming)
{
	if (incoming->kind == IN_CONNECT) {
		cpg_memory_end(memory, incoming->connection);
		memory->is_cpg[incoming->connection] = incoming->service == SERVICE_CPG;
	} else if (incoming->kind == IN_CLOSE) {
		cpg_memory_end(memory, incoming->connection);
	} else if (incoming->kind == IN_REQUEST && memory->is_cpg[incoming->connection]) {
		fill_mapped(memory, incoming);
	}
}

int cpg_memory_result(const unsigned char *request, size_t size)
{
	return size == CPG_MEMORY_HEAD ? (int)wire_u32(request, 16) : VQ_ERR_NOT_SUPPORTED;
}
