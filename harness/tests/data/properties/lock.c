/*
 * A lock over cpg among three nodes. The head of a queue holds it for a second, and then asks to go to the back. Each
 * change of the group empties the queue; with -DFAULTY only a join does, so a member that has left keeps its turn.
 */
#include <corosync/cpg.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>

#define NODES 3

static uint32_t me, queue[NODES];
static size_t queued, members;
static int must_ask, has_asked;

static void move_to_back(cpg_handle_t handle, const struct cpg_name *group, uint32_t sender, uint32_t pid, void *data,
			 size_t size)
{
	size_t kept = 0;

	for (size_t i = 0; i < queued; i++)
		if (queue[i] != sender)
			queue[kept++] = queue[i];
	queue[kept] = sender;
	queued = kept + 1;
	has_asked &= sender != me;
}

static void group_changed(cpg_handle_t handle, const struct cpg_name *group, const struct cpg_address *member_list,
			  size_t member_count, const struct cpg_address *left, size_t left_count,
			  const struct cpg_address *joined, size_t joined_count)
{
	members = member_count;
#ifdef FAULTY
	if (!joined_count)
		return;
#endif
	queued = 0;
	must_ask = 1;
}

int main(void)
{
	cpg_callbacks_t callbacks = {move_to_back, group_changed};
	cpg_handle_t handle;
	cs_error_t result;
	int fd;

	setvbuf(stdout, NULL, _IOLBF, 0);
	if (cpg_initialize(&handle, &callbacks) != CS_OK || cpg_fd_get(handle, &fd) != CS_OK ||
	    cpg_local_get(handle, &me) != CS_OK)
		return 0;
	while ((result = cpg_join(handle, &(struct cpg_name){4, "lock"})) == CS_ERR_TRY_AGAIN)
		usleep(100000);
	while ((result == CS_OK || result == CS_ERR_TRY_AGAIN) && cpg_dispatch(handle, CS_DISPATCH_ALL) == CS_OK) {
		if (!must_ask && !has_asked && queued && queue[0] == me && 2 * members > NODES) {
			puts("acquired");
			sleep(1);
			puts("released");
			must_ask = 1;
		}
		if (must_ask) {
			result = cpg_mcast_joined(handle, CPG_TYPE_AGREED, &(struct iovec){&me, sizeof me}, 1);
			has_asked = result == CS_OK;
			must_ask = !has_asked;
		}
		poll(&(struct pollfd){fd, POLLIN, 0}, 1, must_ask ? 100 : -1);
	}
	return 0; /* corosync is gone; the next boot starts both */
}
