/* Keeps connections to three libraries. Every 5 s it opens those that are missing. It opens its log soon after its start. */
#include <corosync/cmap.h>
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include <fcntl.h>
#include <unistd.h>

static quorum_handle_t quorum;
static cmap_handle_t map;
static cpg_handle_t groups[2];

static void open_missing(void)
{
	if (!quorum && quorum_initialize(&quorum, &(quorum_callbacks_t){0}, &(uint32_t){0}) == CS_OK &&
	    quorum_trackstart(quorum, CS_TRACK_CHANGES) != CS_OK) {
		quorum_finalize(quorum);
		quorum = 0;
	}
	if (!map && cmap_initialize(&map) != CS_OK)
		map = 0;
	for (int i = 0; i < 2; i++)
		if (!groups[i] && cpg_initialize(&groups[i], &(cpg_callbacks_t){0}) == CS_OK)
			cpg_join(groups[i], &(struct cpg_name){1, {(char)('0' + i)}});
}

int main(void)
{
	for (unsigned tick = 0;; sleep(1), tick++) {
		if (tick % 5 == 0)
			open_missing();
		if (tick == 1 && open("/dev/null", O_WRONLY) < 0)
			return 1;
		if (quorum && quorum_dispatch(quorum, CS_DISPATCH_ALL) != CS_OK)
			return 1;
		for (int i = 0; i < 2; i++)
			if (groups[i] && cpg_dispatch(groups[i], CS_DISPATCH_ALL) != CS_OK)
				return 1;
	}
}
