/* Tests zero-copy messages: from a file as libcpg creates it to a self-contained request. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "core/votequorum.h"
#include "sim/world/services/cpg_memory.h"
#include "sim/world/services/wire.h"

#define SIZE 4096u
#define CONNECTION 3u

struct sharing {
	struct cpg_memory *memory;
	char path[64];
	int file; /* the client's descriptor */
	unsigned char request[152];
	struct incoming incoming;
};

static void begin(struct sharing *sharing, const char *template)
{
	memset(sharing, 0, sizeof *sharing);
	(void)snprintf(sharing->path, sizeof sharing->path, "%s", template);
	sharing->file = mkstemp(sharing->path);
	assert_true(sharing->file >= 0);
	assert_int_equal(ftruncate(sharing->file, SIZE), 0);
	sharing->memory = cpg_memory_create();
	sharing->incoming = (struct incoming){.kind = IN_CONNECT, .service = SERVICE_CPG, .connection = CONNECTION};
	cpg_memory_fill(sharing->memory, &sharing->incoming);
}

static void end(struct sharing *sharing)
{
	(void)close(sharing->file);
	(void)unlink(sharing->path);
	cpg_memory_destroy(sharing->memory);
}

/* Sends a request with two numbers, and returns what the world would receive. */
static const unsigned char *send_request(struct sharing *sharing, uint32_t id, uint64_t first, uint64_t second,
					 size_t size)
{
	wire_set_u32(sharing->request, 0, id);
	wire_set_u64(sharing->request, 16, first);
	if (id == 10)
		wire_set_u64(sharing->request, 24, second);
	sharing->incoming = (struct incoming){
		.kind = IN_REQUEST, .connection = CONNECTION, .data = sharing->request, .size = size};
	cpg_memory_fill(sharing->memory, &sharing->incoming);
	return sharing->incoming.data;
}

static int result(const struct sharing *sharing)
{
	return cpg_memory_result(sharing->incoming.data, sharing->incoming.size);
}

static int share(struct sharing *sharing, uint64_t size)
{
	memset(sharing->request, 0, sizeof sharing->request);
	memcpy(sharing->request + 24, sharing->path, strlen(sharing->path));
	(void)send_request(sharing, 9, size, 0, 152);
	return result(sharing);
}

static uint64_t address_of(const struct sharing *sharing)
{
	uint64_t address = 0;

	assert_int_equal(pread(sharing->file, &address, sizeof address, 8), sizeof address);
	return address;
}

/* Writes a multicast request of that size into the buffer, as libcpg does. */
static void write_message(const struct sharing *sharing, uint32_t size)
{
	unsigned char message[48] = {0};

	wire_set_u32(message, 0, 2);
	wire_set_u32(message, 32, size);
	memcpy(message + 40, "hello", 5);
	assert_int_equal(pwrite(sharing->file, message, sizeof message, 16), sizeof message);
}

static void a_message_is_fetched(void **)
{
	struct sharing sharing;
	const unsigned char *request;
	uint64_t address;

	begin(&sharing, "/dev/shm/votesim-test-XXXXXX");
	assert_int_equal(share(&sharing, SIZE), VQ_OK);
	assert_int_equal(access(sharing.path, F_OK), -1); /* unlinked */
	address = address_of(&sharing);
	assert_true(address != 0);
	write_message(&sharing, 5);
	request = send_request(&sharing, 11, address, 0, 24);
	assert_int_equal(sharing.incoming.size, CPG_MEMORY_HEADER + 45);
	assert_memory_equal(request + CPG_MEMORY_HEADER + 40, "hello", 5);
	(void)send_request(&sharing, 11, address + 1, 0, 24); /* unknown handle */
	assert_int_equal(sharing.incoming.size, CPG_MEMORY_HEADER);
	write_message(&sharing, SIZE); /* longer than the buffer */
	(void)send_request(&sharing, 11, address, 0, 24);
	assert_int_equal(sharing.incoming.size, CPG_MEMORY_HEADER);
	write_message(&sharing, 5);
	assert_int_equal(ftruncate(sharing.file, 20), 0);
	(void)send_request(&sharing, 11, address, 0, 24);
	assert_int_equal(sharing.incoming.size, CPG_MEMORY_HEADER);
	(void)send_request(&sharing, 10, SIZE, address, 32);
	assert_int_equal(result(&sharing), VQ_OK);
	(void)send_request(&sharing, 10, SIZE, address, 32);
	assert_int_equal(result(&sharing), VQ_ERR_INVALID_PARAM);
	end(&sharing);
}

static void release_closes_the_buffers(void **)
{
	struct sharing sharing;
	uint64_t address;

	begin(&sharing, "/dev/shm/votesim-test-XXXXXX");
	assert_int_equal(share(&sharing, SIZE), VQ_OK);
	address = address_of(&sharing);
	write_message(&sharing, 5);
	cpg_memory_release(sharing.memory, CONNECTION);
	(void)send_request(&sharing, 11, address, 0, 24);
	assert_int_equal(sharing.incoming.size, CPG_MEMORY_HEADER);
	end(&sharing);
}

static void other_files_are_left_alone(void **)
{
	struct sharing sharing;

	begin(&sharing, "/tmp/votesim-test-XXXXXX");
	assert_int_equal(share(&sharing, SIZE), VQ_ERR_NO_MEMORY);
	assert_int_equal(access(sharing.path, F_OK), 0);
	assert_true(address_of(&sharing) == 0);
	end(&sharing);
	begin(&sharing, "/dev/shm/votesim-test-XXXXXX");
	assert_int_equal(share(&sharing, SIZE + 1), VQ_ERR_NO_MEMORY); /* the file is shorter than claimed */
	assert_int_equal(access(sharing.path, F_OK), 0);
	end(&sharing);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_message_is_fetched),
		cmocka_unit_test(release_closes_the_buffers),
		cmocka_unit_test(other_files_are_left_alone),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
