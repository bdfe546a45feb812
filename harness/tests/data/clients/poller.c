/* Tracks nothing, and calls getinfo every 20 s. ASKS_ONCE, KEEPS_DEAD_HANDLE, TRACKS_UNREAD, POLLS_HOT */
#include <corosync/votequorum.h>
#include <stdio.h>
#include <unistd.h>

int main(void)
{
	struct votequorum_info info;
	votequorum_handle_t handle;

	for (;; sleep(20)) {
		if (votequorum_initialize(&handle, NULL) != CS_OK)
			continue;
#ifdef TRACKS_UNREAD
		if (votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) != CS_OK)
			return 1;
#endif
		while (votequorum_getinfo(handle, 0, &info) == CS_OK) {
#ifdef POLLS_HOT
			if (!(info.flags & VOTEQUORUM_INFO_QUORATE))
				continue;
#endif
			printf("%u votes\n", info.total_votes);
#ifdef ASKS_ONCE
			pause();
#endif
			sleep(20);
		}
#ifdef KEEPS_DEAD_HANDLE
		while (votequorum_getinfo(handle, 0, &info) != CS_OK)
			sleep(1);
#endif
		votequorum_finalize(handle);
	}
}
