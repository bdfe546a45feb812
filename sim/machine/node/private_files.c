#include "sim/machine/node/private_files.h"

#include <errno.h>
#include <limits.h>
#include <stdcountof.h>
#include <sys/stat.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/engine.h"
#include "sim/machine/host_limits.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/machine/node_namespaces.h"

static bool set_root(const char *path, enum root_kind kind, bool is_disk)
{
	uint32_t i = 0;

	while (i < file_journal->root_count && strcmp(file_journal->roots[i].path, path) != 0)
		i++;
	errno = E2BIG;
	if (i >= JOURNAL_ROOTS || strlen(path) >= JOURNAL_PATH_SIZE)
		return false;
	file_journal->root_count += i == file_journal->root_count;
	file_journal->has_undone_root |= kind == ROOT_UNDONE;
	file_journal->roots[i].kind = kind;
	file_journal->roots[i].is_disk = is_disk;
	memcpy(file_journal->roots[i].path, path, strlen(path) + 1);
	return true;
}

bool private_files_set_root(const char *path, enum root_kind kind)
{
	return !file_journal || set_root(path, kind, true);
}

static bool set_system_roots(void)
{
	const enum root_kind kind = nodes_isolation_warning() ? ROOT_UNDONE : ROOT_UNWATCHED;
	char own[PATH_MAX];

	return set_root("/", kind, true) && set_root("/tmp", kind, false) && set_root("/run", kind, false) &&
	       set_root("/dev/shm", kind, false) && set_root("/proc", ROOT_UNWATCHED, false) &&
	       set_root("/sys", ROOT_UNWATCHED, false) && set_root("/dev", ROOT_UNWATCHED, false) &&
	       realpath(nodes_run_directory(), own) && set_root(own, ROOT_UNWATCHED, false);
}

bool private_files_open(void)
{
	char backups[PATH_MAX];

	if (!shared_directories_are_private())
		return true;
	(void)snprintf(backups, sizeof backups, "%s/" JOURNAL_BACKUPS, nodes_run_directory());
	file_journal = engine_map_file(JOURNAL_FILE, sizeof *file_journal, 0666);
	if (!file_journal || mkdir(backups, 0700) != 0 || chmod(backups, 0777) != 0 || !set_system_roots())
		return false;
	for (uint32_t i = 0; shared_directories_given(i); i++)
		if (!set_root(shared_directories_given(i), ROOT_UNWATCHED, false))
			return false;
	for (uint32_t i = 0; nodes_isolation_warning() && shared_directories_private(i); i++)
		if (!set_root(shared_directories_private(i), ROOT_UNDONE, true))
			return false;
	return true;
}

bool private_files_find_obstacle(char *why, size_t why_size)
{
	static const char *const problems[] = {
		[FILE_OF_TWO_NODES] = "is used on two nodes, which only a file of 'log' or --share may be",
		[FILE_WITHOUT_BACKUP] = "could not be restored after the run",
		[FILES_TOO_MANY] = "is one of too many files to restore after the run",
		[FILES_ARE_LOCKED] = "cannot be changed while this test has another cluster open",
	};
	const uint32_t obstacle = file_journal ? file_journal->obstacle : FILES_ARE_PRIVATE;

	if (obstacle == FILES_ARE_PRIVATE)
		return false;
	ALWAYS(obstacle < countof(problems));
	if (nodes_isolation_warning())
		(void)snprintf(why, why_size,
			       "%.200s %s, and without namespaces all nodes and runs share the host's files; to "
			       "allow namespaces, use %s",
			       file_journal->obstacle_path, problems[obstacle], host_namespaces_advice());
	else
		(void)snprintf(
			why, why_size,
			"%.200s %s, and all nodes and runs share that directory, because it allows no overlay: work "
			"in a directory of your own, on a local file system without mounts below it",
			file_journal->obstacle_path, problems[obstacle]);
	return true;
}

void private_files_lack_disks(void)
{
	if (file_journal)
		file_journal->lacks_disks = true;
}

void private_files_note_loss(uint32_t node)
{
	if (file_journal)
		file_journal->losses[node % JOURNAL_NODES]++;
}

/* Programs can write to the journal, so the name may lack its end. */
char *private_files_pop_spared(uint32_t node)
{
	char *spared = file_journal ? file_journal->spared_files[node % JOURNAL_NODES] : NULL, *name;

	if (!spared || !*spared)
		return NULL;
	name = text_format("%.*s", (int)JOURNAL_NAME_SIZE, spared);
	*spared = '\0';
	return name;
}
