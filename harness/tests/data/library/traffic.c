/* usage: traffic COUNT SIZE. Node 2 multicasts in one burst, and node 1 reads only afterwards. Then comes a lost write. */
#include <assert.h>
#include <corosync/cpg.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <votesim.h>

static struct iovec message;
static int received;

static void fill(int number)
{
	memset(message.iov_base, 1 + number % 251, message.iov_len);
}

static void on_message(cpg_handle_t handle, const struct cpg_name *group, uint32_t node, uint32_t pid, void *bytes,
		       size_t size)
{
	(void)handle, (void)group, (void)pid;
	fill(received++);
	assert(node == 2 && size == message.iov_len && memcmp(bytes, message.iov_base, size) == 0);
}

static cpg_handle_t join(struct votesim *sim, uint32_t node, cpg_deliver_fn_t deliver)
{
	cpg_handle_t handle;

	assert(votesim_on_node(sim, node) == 0);
	assert(cpg_initialize(&handle, &(cpg_callbacks_t){.cpg_deliver_fn = deliver}) == CS_OK);
	assert(cpg_join(handle, &(struct cpg_name){1, "g"}) == CS_OK);
	return handle;
}

static void multicast(cpg_handle_t handle, int number)
{
	cs_error_t error;

	fill(number);
	while ((error = cpg_mcast_joined(handle, CPG_TYPE_AGREED, &message, 1)) == CS_ERR_TRY_AGAIN)
		poll(NULL, 0, 1);
	assert(error == CS_OK);
}

static void drain(cpg_handle_t handle)
{
	struct pollfd input = {.events = POLLIN};

	assert(cpg_fd_get(handle, &input.fd) == CS_OK);
	while (poll(&input, 1, 1000) > 0)
		assert(cpg_dispatch(handle, CS_DISPATCH_ONE) == CS_OK);
}

int main(int argc, char **argv)
{
	struct votesim *sim = votesim_open("{cluster: {nodes: 5}, steps: [start: all]}");
	const cpg_handle_t reader = join(sim, 1, on_message), sender = join(sim, 2, NULL);
	const int count = (int)strtol(argv[1], NULL, 10);

	message.iov_len = strtoul(argv[argc - 1], NULL, 10);
	message.iov_base = malloc(message.iov_len);
	for (int i = 0; i < count; i++)
		multicast(sender, i);
	drain(reader);
	assert(received == count);

	message.iov_len = 1;
	assert(votesim_begin(sim, "partition: [[1, 2], [3, 4, 5]]") == 0);
	multicast(sender, count);
	drain(reader);
	assert(received == count + 1 && votesim_quorate(sim, 1) == 1);
	return votesim_close(sim);
}
