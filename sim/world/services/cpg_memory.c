/*
 * The client creates a file and sends its path and size. The server writes a handle into it, which the client takes
 * for the server's address of the buffer. The file is read, never mapped, because the client may truncate it.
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

#define SHM_DIRECTORY "/dev/shm/"
#define PATH_SIZE 128u
#define SHARED_MAX 256u /* open buffers of all clients; each takes a descriptor */
#define ADDRESS_STEP 4096u
#define ADDRESS_AT 8u  /* offset in the buffer */
#define MESSAGE_AT 16u /* offset in the buffer */
#define MESSAGE_HEADER 40u
#define MESSAGE_MAX (1u << 20)

enum cpg_memory_request_id { ALLOC = 9, FREE = 10, MULTICAST = 11 };

struct cpg_shared_buffer {
	uint64_t address; /* the handle; 0: unused slot */
	uint64_t size;
	uint32_t connection;
	int file;
};

struct cpg_memory {
	struct cpg_shared_buffer shared[SHARED_MAX];
	uint64_t last_address;
	bool is_cpg[CONNECTIONS_MAX];
	unsigned char request[CPG_MEMORY_HEADER + MESSAGE_MAX];
};

struct cpg_memory *cpg_memory_create(void)
{
	return allocate(1, sizeof(struct cpg_memory));
}

static void close_buffer(struct cpg_shared_buffer *shared)
{
	(void)close(shared->file);
	*shared = (struct cpg_shared_buffer){0};
}

void cpg_memory_release(struct cpg_memory *memory, uint32_t connection)
{
	for (uint32_t i = 0; i < SHARED_MAX; i++)
		if (memory->shared[i].address && memory->shared[i].connection == connection)
			close_buffer(&memory->shared[i]);
}

void cpg_memory_destroy(struct cpg_memory *memory)
{
	if (!memory)
		return;
	for (uint32_t i = 0; i < SHARED_MAX; i++)
		if (memory->shared[i].address)
			close_buffer(&memory->shared[i]);
	free(memory);
}

static struct cpg_shared_buffer *find_buffer(struct cpg_memory *memory, uint32_t connection, uint64_t address)
{
	for (uint32_t i = 0; i < SHARED_MAX; i++)
		if (memory->shared[i].address == address &&
		    (address == 0 || memory->shared[i].connection == connection))
			return &memory->shared[i];
	return NULL;
}

/* Accepts only regular files in the directory where libcpg creates them. Returns -1 otherwise. */
static int open_and_unlink(const char *path, uint64_t size)
{
	struct stat stat;
	int file;

	if (!memchr(path, 0, PATH_SIZE) || strncmp(path, SHM_DIRECTORY, strlen(SHM_DIRECTORY)) != 0 ||
	    strchr(path + strlen(SHM_DIRECTORY), '/'))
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
	struct cpg_shared_buffer *shared = find_buffer(memory, connection, 0);
	uint64_t size = wire_u64(request, 16), address = memory->last_address + ADDRESS_STEP;
	int file;

	if (!shared)
		return VQ_ERR_NO_MEMORY;
	if (size < MESSAGE_AT + MESSAGE_HEADER)
		return VQ_ERR_INVALID_PARAM;
	file = open_and_unlink((const char *)request + 24, size);
	if (file < 0)
		return VQ_ERR_NO_MEMORY;
	if (pwrite(file, &address, sizeof address, ADDRESS_AT) != sizeof address) {
		(void)close(file);
		return VQ_ERR_NO_MEMORY;
	}
	memory->last_address = address;
	*shared =
		(struct cpg_shared_buffer){.address = address, .size = size, .connection = connection, .file = file};
	return VQ_OK;
}

static int unshare(struct cpg_memory *memory, uint32_t connection, uint64_t address)
{
	struct cpg_shared_buffer *shared = address ? find_buffer(memory, connection, address) : NULL;

	if (!shared)
		return VQ_ERR_INVALID_PARAM;
	close_buffer(shared);
	return VQ_OK;
}

/* Copies the message into the request. Returns its size with the header, or 0 if it is invalid. */
static size_t fetch(struct cpg_memory *memory, uint32_t connection, uint64_t address)
{
	struct cpg_shared_buffer *shared = address ? find_buffer(memory, connection, address) : NULL;
	unsigned char *message = memory->request + CPG_MEMORY_HEADER;
	size_t size;

	if (!shared || pread(shared->file, message, MESSAGE_HEADER, MESSAGE_AT) != MESSAGE_HEADER)
		return 0;
	size = MESSAGE_HEADER + (size_t)wire_u32(message, 32);
	if (size > MESSAGE_MAX || size > shared->size - MESSAGE_AT ||
	    pread(shared->file, message, size, MESSAGE_AT) != (ssize_t)size)
		return 0;
	return size;
}

static void rewrite_request(struct cpg_memory *memory, struct incoming *incoming)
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
	memset(memory->request, 0, CPG_MEMORY_HEADER);
	wire_set_u32(memory->request, 0, id);
	wire_set_u32(memory->request, 8, (uint32_t)(CPG_MEMORY_HEADER + message));
	wire_set_u32(memory->request, 16, (uint32_t)result);
	incoming->data = memory->request;
	incoming->size = CPG_MEMORY_HEADER + message;
}

void cpg_memory_fill(struct cpg_memory *memory, struct incoming *incoming)
{
	if (incoming->kind == IN_CONNECT) {
		cpg_memory_release(memory, incoming->connection);
		memory->is_cpg[incoming->connection] = incoming->service == SERVICE_CPG;
	} else if (incoming->kind == IN_CLOSE) {
		cpg_memory_release(memory, incoming->connection);
	} else if (incoming->kind == IN_REQUEST && memory->is_cpg[incoming->connection]) {
		rewrite_request(memory, incoming);
	}
}

int cpg_memory_result(const unsigned char *request, size_t size)
{
	return size == CPG_MEMORY_HEADER ? (int)wire_u32(request, 16) : VQ_ERR_NOT_SUPPORTED;
}
