/* Opens an executable, and keeps its guests. Each boots once, and is reset to that state for each start of a node. */
#include <errno.h>
#include <limits.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"
#include "sim/conf/corosync_release.h"
#include "sim/world/real_core/guest.h"
#include "sim/world/real_core/guest_cpu.h"
#include "sim/world/real_core/guest_guard.h"
#include "sim/world/real_core/guest_keys.h"
#include "sim/world/real_core/guest_wire.h"

#define BOOT_FILE "quorum {\nprovider: corosync_votequorum\n}\n"

/* ---- guests ---- */

static void run_main(void *own)
{
	struct real_core *guest = own;
	const char *file = guest->call.file;
	char name[] = "corosync", *arguments[] = {name, NULL};

	guest->call.is_quiet = true;
	guest->call.file = NULL; /* a coverage runtime opens files of its own */
	guest_image_construct(guest);
	guest->call.file = file;
	guest_fail("it exits with status %d", guest->call.main(1, arguments, arguments + 1));
}

void guest_destroy(struct real_core *guest)
{
	guest_image_unmap(guest);
	guest_pages_close(guest);
	free(guest->booted);
	free(guest->outputs);
	free(guest);
}

static void reserve_outputs(struct real_core *guest, const struct vq_limits *limits)
{
	const size_t entries = limits->reserved == VQ_VERSION_NEXT ? GUEST_ENTRIES_MAX : limits->nodes + 1;
	const size_t event = sizeof(struct vq_notification) + entries * sizeof(struct vq_entry);
	const size_t others = 2 * REAL_CORE_MESSAGE_BYTES_MAX + REAL_CORE_OUTPUTS_MAX * OUTPUT_KINDS * 256;
	const size_t bytes = 2 * (real_core_notifications_max(limits) * guest_output_bytes(event) + others);

	if (bytes > guest->outputs_capacity) {
		guest->outputs = reallocate(guest->outputs, 1, bytes);
		guest->outputs_capacity = bytes;
	}
	guest->outputs_used = 0;
	guest->limits = *limits;
}

/* Runs main() until corosync has parsed the file, or without one has printed its version. NULL: errno says why. */
static struct real_core *boot_guest(struct real_core_build *build, const char *file)
{
	struct real_core *guest = allocate(1, sizeof *guest);

	guest->build = build;
	if (!guest_image_map(guest)) {
		const int error = errno;

		guest_destroy(guest);
		errno = error;
		return NULL;
	}
	reserve_outputs(guest, &(struct vq_limits){.nodes = 1});
	guest->call = (struct guest_activity){.option = file ? -1 : 'v', .file = file, .is_version_wanted = !file};
	if (guest_run(guest, guest_image_enter, guest, "its start"))
		(void)guest_run(guest, run_main, guest, "its start");
	guest->call = (struct guest_activity){0};
	return guest;
}

struct real_core *guest_create(struct real_core_build *build, const struct vq_limits *limits)
{
	struct real_core *guest = boot_guest(build, BOOT_FILE);

	ALWAYS_GETS(guest != NULL);
	guest_collect_counters(guest, false); /* the number of boots depends on the number of threads */
	guest_pages_open(guest);
	guest->booted = allocate(1, real_core_save(guest, NULL));
	(void)real_core_save(guest, guest->booted);
	reserve_outputs(guest, limits);
	return guest;
}

void real_core_parse_keys(struct real_core_build *build, const char *text, struct real_core_keys *keys)
{
	struct real_core *guest = boot_guest(build, text);

	ALWAYS_GETS(guest != NULL);
	keys->count = 0;
	keys->size = 0;
	if (!*guest->state.fault)
		(void)guest_run(guest, guest_keys_export, keys, "its start");
	guest_destroy(guest);
}

struct real_core *real_core_acquire(struct real_core_build *build, const struct vq_limits *limits)
{
	struct real_core *guest;

	pthread_mutex_lock(&build->lock);
	guest = build->idle;
	if (guest)
		build->idle = guest->next_idle;
	pthread_mutex_unlock(&build->lock);
	if (!guest)
		return guest_create(build, limits);
	reserve_outputs(guest, limits);
	return guest;
}

void real_core_release(struct real_core *guest)
{
	struct real_core_build *build = guest->build;

	guest_collect_counters(guest, true);
	pthread_mutex_lock(&build->lock);
	guest->next_idle = build->idle;
	build->idle = guest;
	pthread_mutex_unlock(&build->lock);
}

static void destroy_idle_guests(struct real_core_build *build)
{
	for (struct real_core *guest = build->idle; guest; guest = build->idle) {
		build->idle = guest->next_idle;
		guest_destroy(guest);
	}
}

/* ---- the executable ---- */

static size_t denied_bytes(const struct real_core_build *build)
{
	return (size_t)build->symbol_count + GUEST_DAEMON_SLOTS + GUEST_PAGE;
}

static void resolve_imports(struct real_core_build *build)
{
	char *denied = mmap(NULL, denied_bytes(build), PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

	ALWAYS_GETS(denied != MAP_FAILED);
	build->denied = denied;
	build->imports = allocate(build->symbol_count, sizeof *build->imports);
	for (uint32_t i = 0; i < build->symbol_count; i++) {
		build->imports[i] = guest_import(guest_symbol_name(build, i));
		if (!build->imports[i] && ELF64_ST_BIND(build->symbols[i].st_info) != STB_WEAK)
			build->imports[i] = denied + i;
	}
	for (uint32_t slot = 0; slot < GUEST_DAEMON_SLOTS; slot++)
		build->daemon_table[slot] = denied + build->symbol_count + slot;
	guest_daemon_table(build->daemon_table);
}

static bool copy_text(struct real_core_build *build)
{
	size_t done = 0;

	build->text_file = memfd_create("corosync", MFD_CLOEXEC);
	while (build->text_file >= 0 && done < build->elf.size) {
		const ssize_t written = write(build->text_file, build->elf.bytes + done, build->elf.size - done);

		if (written <= 0)
			return false;
		done += (size_t)written;
	}
	return build->text_file >= 0;
}

static bool try_boot(struct real_core_build *build, bool wants_version, char error[REAL_CORE_ERROR_MAX])
{
	struct real_core *guest = boot_guest(build, wants_version ? NULL : BOOT_FILE);

	*error = '\0';
	if (!guest) {
		(void)snprintf(error, REAL_CORE_ERROR_MAX, "it cannot be loaded: %s", strerror(errno));
		return false;
	}
	if (wants_version)
		corosync_release_read(guest->stop_reason, build->version);
	if (corosync_release_is_unsupported(build->version))
		(void)snprintf(error, REAL_CORE_ERROR_MAX, COROSYNC_RELEASE_UNSUPPORTED, build->version);
	else if (*guest->state.fault || (!wants_version && !guest->state.cmap))
		(void)snprintf(error, REAL_CORE_ERROR_MAX, "it does not start: %s; try --real",
			       *guest->state.fault ? guest->state.fault : "it has no cmap");
	else if (!*build->version)
		(void)snprintf(error, REAL_CORE_ERROR_MAX, "it prints no version: specify the corosync daemon");
	guest_destroy(guest);
	return !*error;
}

static bool load(struct real_core_build *build, char error[REAL_CORE_ERROR_MAX])
{
	const char *problem;

	if (!guest_cpu_machine())
		problem = "the real core runs only on x86-64 and arm64: use the built-in core";
	else if (!elf_open(&build->elf, build->path))
		problem = access(build->path, R_OK) != 0
				  ? strerror(errno)
				  : "it is no 64-bit ELF executable: specify the corosync daemon";
	else
		problem = guest_image_inspect(build);
	if (!problem && !copy_text(build))
		problem = strerror(errno);
	if (problem) {
		(void)snprintf(error, REAL_CORE_ERROR_MAX, "%s", problem);
		return false;
	}
	build->digest = XXH3_64bits(build->elf.bytes, build->elf.size);
	resolve_imports(build);
	guard_install(guest_pages_handle_fault);
	if (!try_boot(build, true, error) || !try_boot(build, false, error))
		return false;
	guest_check_build(build);
	return true;
}

struct real_core_build *real_core_open(const char *path, char error[REAL_CORE_ERROR_MAX])
{
	struct real_core_build *build = allocate(1, sizeof *build);

	*build =
		(struct real_core_build){.path = text_copy(path), .text_file = -1, .lock = PTHREAD_MUTEX_INITIALIZER};
	if (load(build, error))
		return build;
	real_core_close(build);
	return NULL;
}

void real_core_close(struct real_core_build *build)
{
	if (!build)
		return;
	destroy_idle_guests(build);
	if (build->denied)
		munmap(build->denied, denied_bytes(build));
	if (build->text_file >= 0)
		close(build->text_file);
	elf_close(&build->elf);
	free(build->imports);
	free(build->path);
	free(build);
}

const char *real_core_path(const struct real_core_build *build)
{
	return build->path;
}

const char *real_core_version(const struct real_core_build *build)
{
	return build->version;
}

uint64_t real_core_digest(const struct real_core_build *build)
{
	return build->digest;
}

bool real_core_has_extra_info(const struct real_core_build *build)
{
	return build->has_extra_info;
}

const char *real_core_unsupported(struct real_core_build *build)
{
	return *build->unsupported ? build->unsupported : NULL;
}

/* valgrind does not resume a faulting instruction exactly. */
void real_core_allow_page_faults(struct real_core_build *build)
{
	const char *preloaded = getenv("LD_PRELOAD");

	build->allows_page_faults = !preloaded || !strstr(preloaded, "vgpreload");
}

bool real_core_count(struct real_core_build *build, struct real_core_counters counters)
{
	for (uint32_t i = 0; i < counters.range_count; i++) {
		const struct real_core_counter_range *range = &counters.ranges[i];

		if (range->address % 8 || range->address < build->data_begin || range->address > build->data_end ||
		    range->count > (build->data_end - range->address) / 8)
			return false;
	}
	destroy_idle_guests(build); /* their snapshots hold the counts of the boot */
	build->counters = counters;
	return true;
}
