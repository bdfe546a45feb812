#include "sim/machine/syscalls/memory_calls.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/shm.h>
#include <sys/stat.h>
#include <sys/statfs.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/user_memory.h"

#define SIZE_MAX_BYTES (1ull << 47)     /* the kernel refuses more by itself */
#define HEAP_STEP_MAX_BYTES (64u << 20) /* an arena of glibc; a larger range is made accessible to be used sparsely */
#define BLOCK_BYTES 512u

static bool has_memfd;

static struct shared_node_memory *account(void)
{
	return &shared->memory.nodes[node];
}

/* Returns whether votesim grants it. */
static bool ask(enum memory_request_kind kind, uint64_t size)
{
	struct shared_memory *memory = &shared->memory;
	struct shm_info segments = {0};

	if (!shared->is_unisolated)
		K(shmctl, 0, SHM_INFO, &segments);
	memory->kind = kind;
	memory->size = size;
	memory->segment_bytes = (segments.shm_rss + segments.shm_swp) * PAGE_BYTES;
	memory->slot = caller_slot_index();
	await_scheduler(&memory->is_pending);
	return memory->is_granted;
}

static void charge(uint64_t size)
{
	atomic_fetch_sub(&account()->spare, (int64_t)size);
}

static bool is_plentiful(uint64_t size)
{
	return !memory_is_tight() && atomic_load(&account()->spare) - (int64_t)size > MEMORY_MARGIN_BYTES;
}

/* ---- page faults ---- */

void memory_count_faults(void)
{
	struct thread_data *data = thread_data();
	struct rusage usage = {0};
	uint64_t touched;

	if (data->spawned)
		return;
	K(getrusage, RUSAGE_THREAD, &usage);
	touched = ((uint64_t)(usage.ru_minflt + usage.ru_majflt) - data->page_faults) * PAGE_BYTES;
	if (!touched)
		return;
	data->page_faults += touched / PAGE_BYTES;
	account()->touched += touched;
	account()->may_have_changed = 1;
	charge(touched);
	if (atomic_load(&account()->spare) < 0)
		(void)ask(MEMORY_TOUCH, 0);
}

/* ---- allocation ---- */

static bool may_allocate(uint64_t size)
{
	return size > SIZE_MAX_BYTES || is_plentiful(size) || ask(MEMORY_ALLOCATE, size);
}

/* As on Linux, address space that is only reserved is free; so are stacks, and sanitizers' shadow memory. */
static bool may_map(uint64_t size, long protection, long flags)
{
	if (!(flags & MAP_ANONYMOUS) && flags & MAP_SHARED && has_memfd && size <= SIZE_MAX_BYTES &&
	    !memory_is_tight()) {
		charge(size); /* samples miss what is unmapped again */
		return is_plentiful(0) || ask(MEMORY_TOUCH, 0);
	}
	if (!(flags & MAP_ANONYMOUS) || !(protection & PROT_WRITE) ||
	    (flags & (MAP_NORESERVE | MAP_STACK | MAP_GROWSDOWN) && !(flags & MAP_POPULATE)))
		return true;
	return may_allocate(size);
}

/* Allocators reserve their heap, and make it accessible step by step. */
static bool may_unprotect(uint64_t start, uint64_t size, long protection)
{
	unsigned char is_resident = 1;

	if (!(protection & PROT_WRITE) || size > HEAP_STEP_MAX_BYTES || !size || is_plentiful(size))
		return true;
	K(mincore, (start + size - 1) & -(uint64_t)PAGE_BYTES, PAGE_BYTES, &is_resident);
	return is_resident & 1 || may_allocate(size);
}

/* *current becomes the break, by which brk(2) reports a failure. */
static bool may_move_break(uint64_t wanted, long *current)
{
	static uint64_t first_break;

	if (!first_break)
		first_break = (uint64_t)K(brk, 0);
	if (wanted <= first_break || wanted > SIZE_MAX_BYTES || is_plentiful(wanted - first_break))
		return true;
	*current = K(brk, 0);
	return wanted <= (uint64_t)*current || may_allocate(wanted - (uint64_t)*current);
}

static bool may_create_segment(long key, uint64_t size, long flags)
{
	if (size > SIZE_MAX_BYTES || (key != IPC_PRIVATE && (!(flags & IPC_CREAT) || K(shmget, key, 0, 0) >= 0)))
		return true;
	if (!may_allocate(size))
		return false;
	if (!memory_is_tight())
		charge(size); /* samples miss what is detached again */
	return true;
}

/* ---- files ---- */

/* An overwrite takes nothing, nor does a file of the host. */
static bool takes_memory(struct file_write *write, bool *is_memfd)
{
	struct statfs system = {0};
	struct stat file = {0};

	K(fstatfs, write->fd, &system);
	*is_memfd = system.f_type == TMPFS_MAGIC && !system.f_blocks;
	if (!*is_memfd && (!system.f_blocks || system.f_blocks != shared->memory.store_blocks))
		return false;
	if ((resolve_write(write) & O_ACCMODE) == O_RDONLY || write->offset < 0 || K(fstat, write->fd, &file) != 0)
		return false;
	return (uint64_t)write->offset + write->size > (uint64_t)file.st_size ||
	       (uint64_t)file.st_blocks * BLOCK_BYTES < (uint64_t)file.st_size;
}

uint64_t memory_file_space(void)
{
	(void)ask(MEMORY_SPACE, 0);
	return shared->memory.size;
}

bool memory_admits_write(struct file_write *write)
{
	bool is_memfd;

	if (!write->size || write->size > SIZE_MAX_BYTES)
		return true;
	if (is_plentiful(write->size + PAGE_BYTES)) {
		charge(write->size + PAGE_BYTES);
		return true;
	}
	if (!takes_memory(write, &is_memfd))
		return true;
	if (!ask(MEMORY_WRITE, write->size))
		return false;
	charge(write->size);
	if (is_memfd) {
		account()->touched += write->size + PAGE_BYTES;
		account()->may_have_changed = 1;
	}
	return true;
}

void memory_note_no_space(void)
{
	(void)ask(MEMORY_NO_INODES, 0);
}

/* ---- routing ---- */

static bool may_preallocate(const long args[6])
{
	struct file_write write = {.fd = (int)args[0], .offset = args[2], .size = (uint64_t)args[3]};

	return args[1] & FALLOC_FL_PUNCH_HOLE || fallocate_stays_sparse(args) || memory_admits_write(&write);
}

bool memory_admits_call(long number, const long args[6], long *result)
{
	struct file_write write;

	*result = -ENOSPC;
	if (describe_write(number, args, &write))
		return memory_admits_write(&write);
	if (memory_is_tight()) /* it may free some */
		account()->may_have_changed = 1;
	if (number == SYS_fallocate)
		return may_preallocate(args);
	*result = -ENOMEM;
	switch (number) {
	case SYS_mmap:
		return may_map((uint64_t)args[1], args[2], args[3]);
	case SYS_mprotect:
		return may_unprotect((uint64_t)args[0], (uint64_t)args[1], args[2]);
	case SYS_mremap:
		return (uint64_t)args[2] <= (uint64_t)args[1] ||
		       is_plentiful((uint64_t)(args[2] - args[1]) % SIZE_MAX_BYTES) ||
		       page_backing((uint64_t)args[0]) != BACKING_PRIVATE ||
		       may_allocate((uint64_t)(args[2] - args[1]));
	case SYS_brk:
		return may_move_break((uint64_t)args[0], result);
	case SYS_shmget:
		return may_create_segment((int)args[0], (uint64_t)args[1], args[2]);
	case SYS_memfd_create:
		has_memfd = true;
		return true;
	default:
		return true;
	}
}
