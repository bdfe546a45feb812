/* Daemonizes, closes its output, and tracks libquorum's model 1. DIVIDES, ASSERTS, IGNORES_TERM, BUSY_WAITS */
#include <assert.h>
#include <corosync/quorum.h>
#include <signal.h>
#include <unistd.h>

static volatile unsigned int share, is_quorate = 1;

static void on_quorum(quorum_handle_t handle, uint32_t quorate, struct quorum_ring_id ring, uint32_t count,
		      const uint32_t *members)
{
	(void)handle, (void)ring, (void)members;
	is_quorate = quorate;
#ifdef DIVIDES
	share = 100 / (count - 1);
#else
	share = count;
#endif
#ifdef BUSY_WAITS
	while (!is_quorate)
		;
#endif
}

int main(void)
{
	quorum_model_v1_data_t model = {.model = QUORUM_MODEL_V1, .quorum_notify_fn = on_quorum};
	quorum_handle_t handle;
	uint32_t type;

	if (daemon(0, 0) != 0)
		return 1;
#ifdef IGNORES_TERM
	signal(SIGTERM, SIG_IGN);
#endif
	for (;; sleep(2)) {
		cs_error_t error;

		if (quorum_model_initialize(&handle, QUORUM_MODEL_V1, (quorum_model_data_t *)&model, &type, NULL) !=
		    CS_OK)
			continue;
		error = quorum_trackstart(handle, CS_TRACK_CHANGES);
#ifdef ASSERTS
		assert(error == CS_OK || error == CS_ERR_LIBRARY);
#endif
		if (error == CS_OK)
			quorum_dispatch(handle, CS_DISPATCH_BLOCKING);
		quorum_finalize(handle);
	}
}
