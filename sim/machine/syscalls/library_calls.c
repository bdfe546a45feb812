#include "sim/machine/syscalls/library_calls.h"

#include "sim/machine/syscalls/call_frames.h"
#include "sim/machine/syscalls/loaded_objects.h"
#include "sim/machine/syscalls/own_reports.h"
#include "sim/machine/syscalls/turn.h"

struct site_search {
	const struct link_map *library;
	bool is_in_library;
	uint64_t address; /* of the first frame outside it; 0: not found */
};

static bool find_call_site(void *ctx, const struct call_frame *frame)
{
	struct site_search *search = ctx;
	const bool is_in_library = object_of_code(frame->address) == search->library;

	if (search->is_in_library && !is_in_library)
		search->address = frame->address;
	search->is_in_library = is_in_library;
	return !search->address;
}

/* An interpreter's foreign call, or one of corosync's tools, has no source in the user's tree. */
static bool is_of_system(const char *path)
{
	return text_has_prefix(path, "/lib") || text_has_prefix(path, "/usr/lib") ||
	       text_has_prefix(path, "/usr/bin/") || text_has_prefix(path, "/usr/sbin/");
}

static void report_site(struct library_call call, const struct link_map *library)
{
	static uint64_t last_sites[2][LIBRARY_CALL_IDS];
	uint64_t *last = &last_sites[call.is_of_libquorum][call.id % LIBRARY_CALL_IDS];
	struct site_search search = {.library = library};
	const struct link_map *object;
	char executable[REPORTED_PATH_BYTES] = "";

	call_frames_walk(find_call_site, &search);
	object = search.address && search.address != *last ? object_of_code(search.address) : NULL;
	if (!object)
		return;
	*last = search.address;
	if (!*object->l_name && K(readlink, "/proc/thread-self/exe", executable, sizeof executable - 1) <= 0)
		return;
	if (!is_of_system(*executable ? executable : object->l_name))
		report_call_site(library_call_encode(call), *executable ? executable : object->l_name,
				 (uint32_t)(search.address - object->l_addr));
}

void library_call_report(const void *caller, uint32_t id, int error)
{
	const struct link_map *library = shared ? object_of_code((uintptr_t)caller) : NULL;
	struct library_call call = {library && object_has_name(library, "libquorum.so"), id, 0};

	if (!library || (!call.is_of_libquorum && !object_has_name(library, "libvotequorum.so")))
		return;
	report_site(call, library);
	call.error = (uint32_t)error;
	if (error && library_call_error_is_new(call))
		report_action(ACTION_FAILS_CALL, library_call_encode(call));
}
