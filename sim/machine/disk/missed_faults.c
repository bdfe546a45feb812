#include "sim/machine/disk/missed_faults.h"

#include <limits.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/node/host_mounts.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/machine/syscalls/common/file_names.h"

#define REQUEST_PATH_SIZE (PATH_MAX + DISK_NAME_SIZE + 1)

static bool is_shared(const char *path)
{
	return shared_directories_contain(path) && !strstr(path, "/__pycache__");
}

/* False: the request is about no file, or does not use it. */
static bool find_path(const struct disk_request *request, pid_t pid, char path[REQUEST_PATH_SIZE])
{
	const bool has_name =
		request->kind == DISK_CREATE || request->kind == DISK_REMOVE || request->kind == DISK_RENAME;
	char link[64];
	ssize_t length;

	if (request->fd < 0 || request->flags & DISK_ONLY_LOOKS || request->kind == DISK_NEEDS_SPACE)
		return false;
	(void)snprintf(link, sizeof link, "/proc/%d/fd/%d", (int)pid, request->fd);
	length = readlink(link, path, PATH_MAX);
	if (length <= 0)
		return false;
	(void)snprintf(path + length, DISK_NAME_SIZE + 1, "%s%.*s", has_name ? "/" : "",
		       has_name ? (int)DISK_NAME_SIZE - 1 : 0, request->name);
	return true;
}

static void note_use(struct fault_reach *reach, const char *path, bool is_on_disk, bool is_missed)
{
	reach->has_hit |= is_on_disk && may_name_data(path);
	if (!is_on_disk && is_missed && !reach->elsewhere)
		reach->elsewhere = text_copy(strrchr(path, '/') ? strrchr(path, '/') + 1 : path);
}

void missed_faults_note(struct missed_faults *missed, const struct disk_condition *condition,
			const struct disk_request *request, pid_t pid, bool is_on_disk)
{
	/* A descriptor that is known to be elsewhere gets no request after DISK_LOCATE. */
	const bool writes = request->kind == DISK_WRITE || request->kind == DISK_MAP ||
			    (request->kind == DISK_LOCATE && !is_on_disk);
	const bool concerns_loss = writes && !missed->power_loss.has_hit;
	const bool concerns_condition = !disk_is_healthy(condition) && !missed->condition.has_hit;
	const bool fails_changes = condition->is_full || condition->error;
	char path[REQUEST_PATH_SIZE];

	if (!(concerns_loss || concerns_condition) || !find_path(request, pid, path))
		return;
	if (concerns_loss)
		note_use(&missed->power_loss, path, is_on_disk, is_shared(path));
	if (concerns_condition)
		note_use(&missed->condition, path, is_on_disk,
			 request->kind == DISK_FLUSH ||
				 (fails_changes && (is_shared(path) || path_is_within(path, "/tmp"))));
}

char *fault_reach_end(struct fault_reach *reach)
{
	char *name = reach->has_hit ? NULL : reach->elsewhere;

	if (!name)
		free(reach->elsewhere);
	*reach = (struct fault_reach){0};
	return name;
}
