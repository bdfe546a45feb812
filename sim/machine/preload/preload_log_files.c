#include "sim/machine/preload/preload_log_files.h"

#include <errno.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/machine/preload/preload_reports.h"
#include "sim/machine/preload/preload_thread.h"

#define SPOOL_CALL(name, ...) REAL(syscall)(SYS_##name, __VA_ARGS__)
#include "sim/machine/preload/log_spool_writer.h"

#define STREAM_METHODS 21

typedef ssize_t stream_write_fn(FILE *file, const void *bytes, ssize_t size);

static struct log_spool_writer spool_writer;
static stream_write_fn *libc_stream_write;

ssize_t copy_if_logged(int fd, const struct iovec *parts, ssize_t result)
{
	const int error = errno;

	if (result > 0)
		log_spool_copy(&spool_writer, fd, parts, (size_t)result, report_spooled);
	errno = error;
	return result;
}

static ssize_t write_and_copy(FILE *file, const void *bytes, ssize_t size)
{
	const ssize_t written = libc_stream_write(file, bytes, size);

	return copy_if_logged(file->_fileno, &(struct iovec){(void *)bytes, (size_t)written}, written);
}

/* glibc's streams write by an internal call. Only their table of methods leads to the bytes. */
static void replace_stream_write(const char *table)
{
	stream_write_fn **methods = dlsym(RTLD_NEXT, table);
	const uintptr_t page_size = (uintptr_t)getpagesize();

	for (int i = 0; methods && libc_stream_write && i < STREAM_METHODS; i++)
		if (methods[i] == libc_stream_write &&
		    mprotect((void *)((uintptr_t)&methods[i] & -page_size), page_size, PROT_READ | PROT_WRITE) == 0)
			methods[i] = write_and_copy;
}

void watch_log_files(void)
{
	(void)snprintf(spool_writer.path, sizeof spool_writer.path, "%.400s/" LOG_SPOOL_NAME "%u", run_directory,
		       my_program);
	log_spool_load(&spool_writer);
	if (!spool_writer.header.count)
		return;
	libc_stream_write = (stream_write_fn *)dlsym(RTLD_NEXT, "_IO_file_write");
	replace_stream_write("_IO_file_jumps");
	replace_stream_write("_IO_wfile_jumps");
}
