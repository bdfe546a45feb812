/*
 * A guest is one loaded copy of the corosync executable. Its memory is touched only inside guest_run(), where a crash
 * is survived; what it does there is recorded, and reaches the world after the call has returned.
 */
#ifndef SIM_WORLD_REAL_CORE_GUEST_H
#define SIM_WORLD_REAL_CORE_GUEST_H

#include <pthread.h>

#include "sim/base/elf_file.h"
#include "sim/world/real_core/guest_cpu.h"
#include "sim/world/real_core/guest_keys.h"
#include "sim/world/real_core/real_core.h"

#define GUEST_HEAP_BYTES (4u << 20)
#define GUEST_HEAP_CLASSES 32u
#define GUEST_DAEMON_SLOTS 64u
#define GUEST_LOG_LINES_MAX 64u /* warnings in one call */
#define GUEST_TEXT_MAX 400u
#define GUEST_CMAP REAL_CORE_SERVICES /* a third service, which only guest_checks.c calls */

/* ---- corosync's tables, the same from 3.1.7 to the development branch ---- */

struct __attribute__((packed)) guest_ring_id {
	uint32_t nodeid;
	uint64_t seq;
};

#define GUEST_FLOW_CONTROLLED 1u

struct guest_request_handler {
	void (*handle)(void *connection, const void *request);
	uint32_t flow_control; /* GUEST_FLOW_CONTROLLED: refused during a sync, and while the queue is full */
};

struct guest_message_handler {
	void (*handle)(const void *message, uint32_t sender);
	uint64_t unused;
};

struct guest_service {
	const char *title;
	uint64_t id_and_priority;
	size_t connection_bytes;
	uint32_t unused_flag;
	uint32_t allows_inquorate; /* 0: calls are refused without quorum */
	const char *(*init)(void *const *daemon_table);
	int (*leave)(void);
	void *dump;
	int (*connect)(void *connection);
	int (*disconnect)(void *connection);
	const struct guest_request_handler *requests;
	int request_count;
	const struct guest_message_handler *messages;
	int message_count;
	void *unused[2];
	void (*sync_begin)(const uint32_t *came_along, size_t came_along_count, const uint32_t *members,
			   size_t member_count, const struct guest_ring_id *ring);
	int (*sync_work)(void);
	void (*sync_end)(void);
	void (*sync_abort)(void);
};

/* ---- the executable ---- */

struct real_core_build {
	char *path;
	char version[64];
	uint64_t digest;
	struct elf_file elf;
	int text_file; /* a copy, so that a rebuild does not change running guests */
	uint64_t image_bytes, data_begin, data_end;
	uint64_t services[GUEST_CMAP + 1]; /* addresses of their tables; 0: it has none */
	const Elf64_Sym *symbols;          /* the dynamic ones */
	uint32_t symbol_count;
	void **imports; /* by symbol */
	/* Inaccessible. What is not provided points here, by symbol and then by slot, so the crash names it. */
	char *denied;
	void *daemon_table[GUEST_DAEMON_SLOTS];
	struct real_core_counters counters;
	bool has_extra_info, allows_page_faults;
	char nodelist_problem[GUEST_TEXT_MAX], fixed_key_problem[GUEST_TEXT_MAX]; /* "": none */
	char cmap_obstacle[GUEST_TEXT_MAX], unsupported[GUEST_TEXT_MAX];
	pthread_mutex_t lock; /* of `idle`, `unsupported`, and the counters' sums */
	struct real_core *idle;
};

/* ---- a guest ---- */

struct guest_heap {
	size_t used, allocated; /* the latter without free blocks */
	void *free_blocks[GUEST_HEAP_CLASSES];
};

struct guest_timer {
	void (*function)(void *data);
	void *data;
	uint64_t handle; /* 0: it does not run */
};

struct guest_connection { /* in the guest's heap */
	uint64_t magic;
	uint32_t number, references;
	enum real_core_service service;
	bool is_open, awaits_answer;
	_Alignas(16) unsigned char data[];
};

struct guest_map;

/* With the guest's data and heap, all that a snapshot holds. */
struct guest_state {
	struct guest_heap heap;
	struct guest_map *cmap;
	struct guest_connection **connections; /* by number; the last two are the host's own */
	struct guest_timer timers[VQ_TIMER_COUNT];
	void (*device_timer)(void *data);
	uint64_t last_handle;
	struct { /* the last log call that it passed, of any priority */
		const char *function, *file;
		uint32_t line;
	} place;
	uint32_t nodeid;
	enum nodelist_form nodelist_form;
	uint32_t stored_votes; /* its file ev_tracking */
	bool has_stored_votes, is_file_open, is_file_read;
	bool has_started, has_had_client, is_quorate, is_in_sync;
	bool was_quorate_at_start;  /* and the host does not know it yet */
	bool has_had_turn;          /* votequorum, in the current sync */
	bool is_sync_working;       /* and its part is not done */
	bool is_sync_waived;        /* the daemon is stopping, and waits for no device */
	bool has_cancel;            /* real_core_reload() has held back the message that cancels wait_for_all */
	uint32_t replies;           /* messages sent in reply to messages, since any other input */
	char fault[GUEST_TEXT_MAX]; /* "": it runs */
};

enum guest_output_kind {
	OUTPUT_MESSAGE,
	OUTPUT_EVENT,
	OUTPUT_RESPONSE,
	OUTPUT_TIMER_START,
	OUTPUT_TIMER_STOP,
	OUTPUT_SYNC_DONE,
	OUTPUT_STORED,
	OUTPUT_LOG,
	OUTPUT_KINDS
};

struct guest_output { /* followed by its bytes, padded to 16 */
	uint32_t kind;
	uint32_t target; /* a connection or a timer */
	uint32_t value;
	uint32_t size;
};

static inline size_t guest_output_bytes(size_t size)
{
	return sizeof(struct guest_output) + (size + 15) / 16 * 16;
}

struct guest_activity { /* of one call */
	bool is_queue_full, is_poll;
	uint64_t now_ns;
	bool is_quiet; /* its outputs are the host's own business, and are dropped */
	uint32_t log_calls;
	struct vq_reply last_reply;
	uint32_t counts[OUTPUT_KINDS], message_bytes;
	/* While it boots: */
	int option;       /* that getopt() returns next */
	const char *file; /* what is left of its corosync.conf */
	int (*main)(int, char **, char **);
	bool is_finished;       /* it was stopped because it has done what was wanted */
	bool is_version_wanted; /* it is left in stop_reason */
};

struct guest_pages { /* of its data */
	uint32_t count;
	char **booted;                      /* by page: its content after the boot; NULL: zeros */
	bool *is_writable;                  /* by page; any other has that content */
	uint32_t *writable, writable_count; /* ascending */
	uint32_t restores;
};

struct real_core {
	struct real_core_build *build;
	struct real_core *next_idle;
	char *image, *heap;
	struct guest_pages pages;
	void *booted; /* a snapshot */
	struct guest_state state;
	struct vq_limits limits;
	struct guest_activity call;
	char stop_reason[GUEST_TEXT_MAX], refusal[GUEST_TEXT_MAX];
	struct vq_extra_info extra_info; /* of the last reply that had any */
	unsigned char extra_bytes[VQ_EXTRA_INFO_MAX];
	unsigned char *outputs; /* a stack: the world may query the guest while it handles an output */
	size_t outputs_used, outputs_capacity;
};

extern _Thread_local struct real_core *running_guest;

static inline const struct guest_service *guest_service(const struct real_core *guest, enum real_core_service service)
{
	return (const void *)(guest->image + guest->build->services[service]);
}

/* ---- guest_run.c ---- */
/* False: it has ended. state.fault then says how and where; `input` completes "on ...". */
bool guest_run(struct real_core *guest, void (*function)(void *), void *argument, const char *input);
/* Inside guest_run(): ends the guest with this fault, or the call without one. */
__attribute__((format(printf, 1, 2))) _Noreturn void guest_fail(const char *format, ...);
_Noreturn void guest_finish(void);
/*
 * Inside guest_run(): makes an uninitialised variable show, and not depend on the previous call. It fills only the stack
 * just below its caller, so a function with a large frame calls it again before it calls the guest.
 */
void guest_poison_stack(void);

/* ---- guest_image.c ---- */
/* Checks that the build's file can be loaded. Returns NULL, or why not. */
const char *guest_image_inspect(struct real_core_build *build);
const char *guest_symbol_name(const struct real_core_build *build, uint32_t symbol);
/* False: errno says why. */
bool guest_image_map(struct real_core *guest);
void guest_image_unmap(struct real_core *guest);
/* Inside guest_run(): the entry point, which hands main() to an import; and the constructors. */
void guest_image_enter(void *guest);
void guest_image_construct(const struct real_core *guest);

/* ---- real_core_build.c ---- */
/* Booted, and not yet started. */
struct real_core *guest_create(struct real_core_build *build, const struct vq_limits *limits);
void guest_destroy(struct real_core *guest);

/* ---- real_core.c ---- */
/* real_core_start() without outputs. False: it has refused the configuration, or ended. */
bool guest_start_quietly(struct real_core *guest, const struct vq_config *config, enum nodelist_form form);

/* ---- guest_checks.c ---- */
void guest_check_build(struct real_core_build *build);

/* ---- guest_pages.c ---- */
/* After the boot. */
void guest_pages_open(struct real_core *guest);
void guest_pages_close(struct real_core *guest);
extern const char guest_zero_page[GUEST_PAGE_MAX];

static inline char *guest_page(const struct real_core *guest, uint32_t page)
{
	return guest->image + guest->build->data_begin + (size_t)page * GUEST_PAGE;
}

static inline const char *guest_page_booted(const struct real_core *guest, uint32_t page)
{
	return guest->pages.booted[page] ? guest->pages.booted[page] : guest_zero_page;
}

bool guest_page_has_changed(const struct real_core *guest, uint32_t page);
void guest_page_unprotect(struct real_core *guest, uint32_t page);
/* Write-protects the pages that have not changed since the boot. */
void guest_pages_protect(struct real_core *guest);
/* For the guard. True: the running guest has written to a protected page, and may continue. */
bool guest_pages_handle_fault(uintptr_t address);
/* Inside guest_run(): leaves pages alone that are zero already. */
void *guest_memset(void *to, int byte, size_t size);

/* ---- guest_snapshot.c ---- */
void guest_collect_counters(struct real_core *guest, bool counts);

/* ---- guest_imports.c ---- */
/* The function or variable that stands for this name; NULL: it is denied. */
void *guest_import(const char *name);

/* ---- guest_daemon.c, inside guest_run() ---- */
/* Fills the slots that are provided. */
void guest_daemon_table(void *table[GUEST_DAEMON_SLOTS]);
uint64_t guest_now_ns(void);
/* Returns the output's bytes, for the caller to fill. */
void *guest_output(enum guest_output_kind kind, uint32_t target, uint32_t value, size_t size);
void guest_connect(uint32_t number, enum real_core_service service);
void guest_disconnect(uint32_t number);
/* False: the daemon answers a client's request with CS_ERR_TRY_AGAIN, and does not call its handler. */
bool guest_admits(enum real_core_service service, const void *request);
/* False: the reply comes later. */
bool guest_request(uint32_t number, const void *request);

/* ---- guest_heap.c, inside guest_run() ---- */
void *guest_malloc(size_t size);
void *guest_calloc(size_t count, size_t size);
void *guest_realloc(void *old, size_t size);
void guest_free(void *memory);
char *guest_strdup(const char *text);

#endif
