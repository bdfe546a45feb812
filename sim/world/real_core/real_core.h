/* corosync's own quorum and votequorum services, loaded from its executable, behind the interface of core/. */
#ifndef SIM_WORLD_REAL_CORE_REAL_CORE_H
#define SIM_WORLD_REAL_CORE_REAL_CORE_H

#include "core/votequorum.h"

/* In one call, a core may produce so many outputs of each kind (notifications: for each connection), and so many bytes
 * of messages. More is a fault. */
#define REAL_CORE_OUTPUTS_MAX 16u
#define REAL_CORE_MESSAGE_BYTES_MAX 8192u
#define REAL_CORE_ERROR_MAX 512u

/* A snapshot has a notification for each node that has extra information. */
static inline uint32_t real_core_notifications_max(const struct vq_limits *limits)
{
	return REAL_CORE_OUTPUTS_MAX * (limits->connections + 1) +
	       (limits->reserved == VQ_VERSION_NEXT ? limits->nodes : 0);
}

/* ---- real_core_build.c: an executable ---- */

struct real_core_build;

/* NULL, with the reason in `error`. */
struct real_core_build *real_core_open(const char *path, char error[REAL_CORE_ERROR_MAX]);
/* All its cores must have been released. */
void real_core_close(struct real_core_build *build);
const char *real_core_path(const struct real_core_build *build);
const char *real_core_version(const struct real_core_build *build);
/* Of the executable. */
uint64_t real_core_digest(const struct real_core_build *build);
/* Has its votequorum the calls for a device's extra information? */
bool real_core_has_extra_info(const struct real_core_build *build);
/* "votesim does not provide ...", if one of its cores has asked for such a thing; else NULL. No result counts then. */
const char *real_core_unsupported(struct real_core_build *build);
/* Makes snapshots cheap, by page faults that only a process whose signal handlers stay in place can afford. */
void real_core_allow_page_faults(struct real_core_build *build);

struct real_core_keys { /* entries of a cmap */
	uint32_t count;
	size_t size;
	_Alignas(8) unsigned char bytes[4096];
};
/* The keys under quorum. that the build's own parser makes of this text, each with its type. */
void real_core_parse_keys(struct real_core_build *build, const char *text, struct real_core_keys *keys);

struct real_core_counter_range { /* of 64-bit counters */
	uint64_t address;
	uint32_t count;
};
struct real_core_counters {
	const struct real_core_counter_range *ranges;
	uint32_t range_count;
	uint64_t *sums; /* one for each counter; complete when all cores have been released */
};
/* Makes an instrumented build count, or with no range stop counting. False: a range is outside its data. */
bool real_core_count(struct real_core_build *build, struct real_core_counters counters);

struct real_core;

/* Thread-safe. Released cores are used again. */
struct real_core *real_core_acquire(struct real_core_build *build, const struct vq_limits *limits);
void real_core_release(struct real_core *core);

/* ---- real_core.c: one node's services ---- */

enum real_core_service : uint8_t { REAL_CORE_QUORUM, REAL_CORE_VOTEQUORUM, REAL_CORE_SERVICES };

/* A fault of any kind arrives at host->abort(). After that, calls do nothing until the next start. */
struct real_core_call {
	struct real_core *core;
	const struct vq_host *host;                /* NULL: all outputs are dropped */
	void (*warn)(void *ctx, const char *line); /* a logged warning that is no vq_notice */
	void *ctx;
	bool is_queue_full;
	uint64_t now_ns;
};

/* Returns NULL, or votequorum's reason for refusing the configuration, which is valid until the next call.
 * `more_keys` are those that `config` has no field for; may be NULL. */
const char *real_core_start(const struct real_core_call *call, uint32_t nodeid, const struct vq_config *config,
			    const struct real_core_keys *more_keys, uint32_t stored_votes);
void real_core_leave(const struct real_core_call *call);
/* With `cancels`, it rereads its keys because wait_for_all is cancelled; real_core_cancel_wait_for_all() follows. */
void real_core_reload(const struct real_core_call *call, const struct vq_config *config, bool cancels);
void real_core_failed_reload(const struct real_core_call *call, bool was_parsed);
void real_core_cancel_wait_for_all(const struct real_core_call *call);
void real_core_timer_fired(const struct real_core_call *call, enum vq_timer timer);
void real_core_deliver(const struct real_core_call *call, uint32_t sender, const void *message, size_t size);

struct real_core_ring {
	struct vq_ring_id id;
	const uint32_t *members, *came_along; /* the latter from the same previous ring */
	uint32_t member_count, came_along_count;
};
void real_core_sync_begin(const struct real_core_call *call, const struct real_core_ring *ring);
/* The turns of the quorum service and of votequorum, and the end of the sync. */
void real_core_sync_quorum(const struct real_core_call *call);
void real_core_sync_process(const struct real_core_call *call);
void real_core_sync_activate(const struct real_core_call *call);
/* Does a device hold the sync? That shows only from votequorum's turn on; until then the answer is `before_turn`. */
bool real_core_holds_sync(const struct real_core *core, bool before_turn);

/* `model` is that of a libquorum client. */
void real_core_connect(const struct real_core_call *call, uint32_t connection, enum real_core_service service,
		       uint32_t model);
void real_core_disconnect(const struct real_core_call *call, uint32_t connection);
/* As vq_request(). After a fault the reply is VQ_ERR_LIBRARY. */
int real_core_request(const struct real_core_call *call, uint32_t connection, enum real_core_service service,
		      const struct vq_request *request, struct vq_reply *reply);
/* A getinfo that is no input: its other outputs are dropped, and it may come while outputs are handed over.
 * VQ_ERR_LIBRARY: the core has not started, or the query has ended it with a fault. */
int real_core_query(struct real_core *core, uint32_t nodeid, struct vq_info *info);
/* How and where it ended; NULL: it runs. */
const char *real_core_fault(const struct real_core *core);
/* Lets it continue after a fault in a query. */
void real_core_forget_fault(struct real_core *core);

/* ---- guest_checks.c: what no output of a run shows ---- */

/* These are tried once, when the build is opened. Each returns what is wrong, or NULL. */
const char *real_core_check_nodelists(const struct real_core_build *build);
const char *real_core_check_fixed_keys(const struct real_core_build *build);
/* Why its cmap service could not be asked, so that the second has checked nothing; NULL: it was. */
const char *real_core_cmap_obstacle(const struct real_core_build *build);
/* By how many bytes each further reload of this configuration would grow the heap. The core stays as it is. */
size_t real_core_reload_growth(struct real_core *core, const struct vq_config *config);

/* ---- guest_snapshot.c ---- */

/* Both return the snapshot's size. A NULL snapshot only measures. */
size_t real_core_save(struct real_core *core, void *snapshot);
size_t real_core_restore(struct real_core *core, const void *snapshot);

#endif
