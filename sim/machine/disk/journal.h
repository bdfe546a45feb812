/* The changes of a disk's metadata that are not durable yet, in order. A power loss undoes the last so many. */
#ifndef SIM_MACHINE_DISK_JOURNAL_H
#define SIM_MACHINE_DISK_JOURNAL_H

#include "sim/machine/disk/disk_file.h"

enum journal_kind {
	JOURNAL_CREATE,
	JOURNAL_REMOVE,
	JOURNAL_RENAME,
	JOURNAL_EXCHANGE,
	JOURNAL_RESIZE,
	JOURNAL_GROWTH, /* by appended data that is on the disk already */
	JOURNAL_ATTRIBUTES
};

struct journal_name {
	struct disk_file *directory;
	char *name;
};

struct metadata_change {
	enum journal_kind kind;
	uint64_t time_ns;
	struct journal_name at, to; /* of a change of names; `to` only of a rename or exchange */
	struct disk_file *file;     /* that is removed, replaced by a rename, resized, or gets other attributes */
	struct disk_tail tail;
	mode_t mode; /* the old attributes */
	uid_t owner;
	gid_t group;
};

struct journal {
	struct metadata_change *entries;
	size_t count;
	uint64_t start; /* the position of the first */
};

static inline uint64_t journal_end(const struct journal *journal)
{
	return journal->start + journal->count;
}

/* Counts the entry in its files' journal_entries, until change_free(). */
void change_hold(const struct metadata_change *entry);
void change_free(struct metadata_change *entry);
/* Takes over an entry that is held. */
void journal_append(struct journal *journal, const struct metadata_change *entry);
/* Makes the entries before this position durable. */
void journal_commit(struct journal *journal, uint64_t position);
/* Takes back the last entry, in the files too. False: errno. */
bool journal_undo(struct journal *journal);

#endif
