/*
 * How the programs of a run use files. The library of either engine calls this module before each call that names a
 * file. Where nodes have overlays, it only sends coverage data to the host. Where they do not, it records each change
 * for ../../node/host_undo.c, and refuses those that cannot be undone. `votesim exec` has no journal.
 */
#ifndef SIM_MACHINE_SYSCALLS_COMMON_FILE_JOURNAL_H
#define SIM_MACHINE_SYSCALLS_COMMON_FILE_JOURNAL_H

#include <stddef.h>
#include <stdint.h>

/* In the run directory. */
#define JOURNAL_FILE "files"
#define JOURNAL_BACKUPS "backups" /* a file or link for each change that has a backup, named by its index */
#define JOURNAL_HOST_VIEW "votesim-host-files" /* the working directories, without the node's layer */

#define JOURNAL_PATH_SIZE 2048u
#define JOURNAL_NAME_SIZE 256u
#define JOURNAL_ROOTS 64u
#define JOURNAL_NODES 512u
#define JOURNAL_NAMES 16384u
#define JOURNAL_CHANGES 4096u
#define JOURNAL_BACKUP_MIB 64u

enum file_use {
	USE_TEST = 1,  /* stat(), access() */
	USE_READ = 2,  /* of what it contained before */
	USE_CLAIM = 4, /* it is locked, or the call fails if it exists */
	USE_APPEND = 8,
	USE_WRITE = 16,
	USE_UNLINK = 32,      /* or another file takes its name */
	USE_MOVE = 64,        /* with USE_UNLINK */
	USE_ATTRIBUTES = 128, /* its mode, owner or times are set */
	USE_AS_LOG = 256,     /* a program's `log` names it */
};
#define USE_BITS UINT64_C(511)
#define USES_OF_OLD_NAME (USE_UNLINK | USE_MOVE) /* in rename() */
#define USES_OF_NEW_NAME (USE_UNLINK | USE_WRITE)
#define USES_THAT_CHANGE (USE_CLAIM | USE_APPEND | USE_WRITE | USE_UNLINK | USE_ATTRIBUTES)

enum root_kind : uint32_t {
	ROOT_UNWATCHED, /* a node's own files, those of the kernel, and the directories of --share */
	ROOT_LAYERED,   /* a working directory of which each node has an overlay */
	ROOT_UNDONE,    /* programs change the host's files, and votesim undoes that */
};

struct journal_change { /* what was at a path below a ROOT_UNDONE before the run */
	uint32_t node;  /* that has changed it last */
	uint32_t has_backup, is_undone;
	uint32_t mode, uid, gid; /* mode 0: nothing */
	uint32_t modified_ns;
	int64_t modified_s;
	uint64_t inode, size;
	char path[JOURNAL_PATH_SIZE]; /* or "@NAME", an abstract socket */
};

enum file_obstacle { FILES_ARE_PRIVATE, FILE_OF_TWO_NODES, FILE_WITHOUT_BACKUP, FILES_TOO_MANY, FILES_ARE_LOCKED };

struct file_journal {
	uint32_t root_count, has_undone_root;
	uint32_t is_locked_out;            /* see ../../host_lock.h */
	uint32_t lacks_disks;              /* a power loss should discard unsynced data, but cannot on this host */
	_Atomic uint32_t has_readable_log; /* a file was opened as by "a+" */
	_Atomic uint32_t change_count;
	_Atomic uint32_t obstacle; /* enum file_obstacle; the first one */
	struct journal_root {
		enum root_kind kind; /* the longest matching path decides */
		uint32_t is_disk;    /* on a real node, a power loss would discard unsynced data there */
		char path[JOURNAL_PATH_SIZE];
	} roots[JOURNAL_ROOTS];
	char obstacle_path[JOURNAL_PATH_SIZE];
	int32_t init_pids[JOURNAL_NODES];
	/* By node: the power losses that should have discarded data; a file that one has spared, and that was then read. */
	uint32_t losses[JOURNAL_NODES];
	char spared_files[JOURNAL_NODES][JOURNAL_NAME_SIZE];
	/* A hash table from a path's last component to its uses. Resolving each path would triple the cost of a call. */
	_Atomic uint64_t names[JOURNAL_NAMES];
	struct journal_change changes[JOURNAL_CHANGES];
};

extern struct file_journal *file_journal; /* NULL: the run has none, so call none of the functions */

/* In a program. */
void journal_attach(struct file_journal *journal, const char *run_directory, uint32_t node);
uint32_t journal_uses_of_open(long flags);
/*
 * Returns the path for the call: `path`, or another one in `buffer`. The call must fail if the run has met an obstacle,
 * so that is then "".
 */
const char *journal_note(long dirfd, const char *path, uint32_t uses, char buffer[JOURNAL_PATH_SIZE]);
void journal_note_bind(const void *address, size_t size);
/* False: the call must not be made. */
bool journal_note_descriptor(long fd, uint32_t uses);
void journal_note_read(long fd);
/* After libc has created a file under a name of its own choice. */
void journal_note_created(const char *path);

/* In votesim, before the program starts. Nodes without overlays may then share the file. */
void journal_note_log(const char *path);

#endif
