/* When a disk's changes become durable: by a program's flush, or by the timers of `writeback`. */
#ifndef SIM_MACHINE_DISK_WRITEBACK_H
#define SIM_MACHINE_DISK_WRITEBACK_H

#include "sim/machine/disk/node_disk.h"

/* `flags` are those of a struct disk_request. */
void disk_flush_file(struct node_disk *disk, struct disk_file *file, uint64_t offset, uint64_t size, uint32_t flags);
void disk_flush_all(struct node_disk *disk, uint32_t flags);
/* Takes over an entry that is held. */
void disk_append(struct node_disk *disk, struct metadata_change entry);

/* These do nothing on a disk without writeback. */
void writeback_note_write(struct node_disk *disk, struct disk_file *file);
/* The file was truncated to size 0, so its next close counts as a replacement. */
void writeback_note_emptied(struct node_disk *disk, struct disk_file *file);
/* For an event of the disk's inotify_fd. */
void writeback_note_close(struct node_disk *disk, int watch);
/* Before the journal gets the rename by which the file replaces another. */
void writeback_before_replace(struct node_disk *disk, struct disk_file *file);
/* Makes durable what was due by this time. */
void writeback_run(struct node_disk *disk, uint64_t time_ns);

#endif
