/* Pipes and FIFOs, and the calls that move data through them. */
#include "frame.h"

#include <linux/openat2.h>
#include <sys/ioctl.h>
#include <sys/sendfile.h>
#include <sys/uio.h>
#include <termios.h>

#define PART(size) (&(struct iovec){buffer, size})

static char buffer[200000];
static int ends[2], other[2];

static long queued(int fd)
{
	int count = 0;

	ioctl(fd, FIONREAD, &count);
	return count;
}

static void drain(int fd)
{
	while (read(fd, buffer, sizeof buffer) > 0)
		;
}

CASE(wrong_calls_fail_at_once)
{
	pipe(ends);
	SHOW(read(ends[1], buffer, 1));
	SHOW(write(ends[0], buffer, 1));
	SHOW(write(ends[0], buffer, 0));
	SHOW(read(ends[0], buffer, 0));
	SHOW(write(ends[1], buffer, 0));
	SHOW(write(ends[1], bad, 1));
	SHOW(RAW(writev, ends[1], bad, 1));
	SHOW(RAW(writev, ends[1], PART(1), -1));
	SHOW(RAW(readv, ends[0], bad, 1));
	SHOW(RAW(readv, ends[0], PART(1), 2000));
	SHOW(pread(ends[0], buffer, 1, 0));
	SHOW(preadv2(ends[0], PART(1), 1, 0, 0));
	SHOW(pwritev2(ends[1], PART(1), 1, 0, 0));
	SHOW(read(open("/dev/urandom", O_RDONLY), bad, 1));
	SHOW(read(open("/dev/urandom", O_WRONLY), buffer, 1));
}

CASE(a_closed_number_can_be_reused)
{
	SHOW(read(3, buffer, 1));
	SHOW(write(4, buffer, 1));
	pipe(ends);
	SHOW_BLOCKED(write(ends[1], buffer, sizeof buffer), drain(ends[0]));
}

static void fill_and_drain(void)
{
	long written = 0;

	SHOW(fcntl(ends[1], F_SETPIPE_SZ, 8192));
	while (written < 8192)
		written += write(ends[1], buffer, 64);
	INTERRUPTED(write(ends[1], buffer, 1));
	SHOW(read(ends[0], buffer, 4096));
	INTERRUPTED(write(ends[1], buffer, 20000));
	SHOW(read(ends[0], buffer, sizeof buffer));
	SHOW(write(ends[1], buffer, 8092));
	INTERRUPTED(writev(ends[1], (struct iovec[]){{buffer, 60}, {buffer, 60}}, 2));
	SHOW(queued(ends[0]));
	SHOW_BLOCKED(writev(ends[1], (struct iovec[]){{buffer, 9000}, {NULL, 0}, {buffer, 30001}}, 3),
		     drain(ends[0]));
	SHOW_BLOCKED(pwritev2(ends[1], PART(50000), 1, -1, 0), drain(ends[0]));
	fcntl(ends[0], F_SETFL, O_NONBLOCK);
	drain(ends[0]);
	SHOW(read(ends[0], buffer, 1));
	fcntl(ends[0], F_SETFL, 0);
	SHOW_BLOCKED(preadv2(ends[0], PART(9), 1, -1, 0), write(ends[1], "abc", 3));
	fcntl(ends[1], F_SETFL, O_NONBLOCK);
	SHOW(write(ends[1], buffer, sizeof buffer));
	SHOW(write(ends[1], buffer, 1));
	fcntl(ends[1], F_SETFL, 0);
	SHOW_BLOCKED(write(ends[1], buffer, 1), fcntl(ends[1], F_SETPIPE_SZ, 65536));
}

CASE(capacity_of_a_pipe)
{
	catch_signal(SIGUSR1, 0);
	pipe(ends);
	fill_and_drain();
}

CASE(capacity_of_a_fifo)
{
	catch_signal(SIGUSR1, 0);
	mkfifo("fifo", 0600);
	ends[0] = open("fifo", O_RDWR);
	ends[1] = open("fifo", O_WRONLY);
	fill_and_drain();
}

CASE(packets)
{
	pipe2(ends, O_DIRECT);
	SHOW(writev(ends[1], (struct iovec[]){{buffer, 2}, {buffer, 3}}, 2));
	SHOW(write(ends[1], buffer, 7));
	SHOW(read(ends[0], buffer, 100));
}

CASE(closed_ends)
{
	pipe(ends);
	pipe(other);
	close(other[0]);
	SHOW(reap(CHILD(write(other[1], "x", 1))));
	catch_signal(SIGPIPE, 0);
	SHOW(write(other[1], "x", 1));
	SHOW(caught);
	WHEN_BLOCKED();
	close(ends[0]);
	SHOW(write(ends[1], buffer, sizeof buffer));
	SHOW(caught);
	pipe(ends);
	WHEN_BLOCKED();
	close(ends[1]);
	SHOW(read(ends[0], buffer, 1));
}

CASE(sigio)
{
	pipe(ends);
	catch_signal(SIGIO, 0);
	fcntl(ends[0], F_SETOWN, getpid());
	fcntl(ends[0], F_SETFL, O_ASYNC);
	SHOW_BLOCKED(usleep(LONG_MS * 1000), write(ends[1], "x", 1));
}

CASE(opening_a_fifo)
{
	struct open_how how = {.flags = O_RDONLY};
	pid_t child;
	int fd;

	catch_signal(SIGUSR1, 0);
	mkfifo("fifo", 0600);
	SHOW(open("fifo", O_WRONLY | O_NONBLOCK));
	SHOW(open("fifo", O_WRONLY | O_CREAT | O_EXCL, 0600));
	INTERRUPTED(open("fifo", O_RDONLY));
	INTERRUPTED(open("fifo", O_WRONLY));
	SHOW_BLOCKED(fd = open("fifo", O_WRONLY | O_CLOEXEC), open("fifo", O_RDONLY | O_NONBLOCK));
	SHOW(fcntl(fd, F_GETFD) + (fcntl(fd, F_GETFL) & O_NONBLOCK));
	close(fd);
	SHOW_BLOCKED(fd = open("fifo", O_WRONLY), close(open("fifo", O_RDONLY | O_NONBLOCK)));
	close(fd);
	SHOW_BLOCKED(fd = open("fifo", O_RDONLY), close(open("fifo", O_WRONLY | O_NONBLOCK)));
	SHOW(read(fd, buffer, 1));
	close(fd);
	SHOW_BLOCKED(fd = (int)RAW(openat2, AT_FDCWD, "fifo", &how, sizeof how), open("fifo", O_RDWR));
	close(fd);
	SHOW(RAW(openat2, AT_FDCWD, "fifo", bad, sizeof how));
	SHOW(RAW(openat2, AT_FDCWD, "fifo", &how, 8));
	how.resolve = RESOLVE_BENEATH;
	SHOW(RAW(openat2, AT_FDCWD, "../fifo", &how, sizeof how));

	fd = open("fifo", O_RDONLY | O_NONBLOCK);
	fcntl(fd, F_SETFL, 0);
	SHOW(read(fd, buffer, 1));
	close(fd);
	child = CHILD(open("fifo", O_WRONLY); pause());
	await_state(child, 'S');
	SHOW(read(open("fifo", O_RDONLY | O_NONBLOCK), buffer, 1));
}

CASE(splicing)
{
	int file = open("file", O_CREAT | O_RDWR, 0600);

	pipe(ends);
	pipe(other);
	write(file, buffer, sizeof buffer);
	SHOW(splice(ends[1], NULL, other[1], NULL, 1, 0));
	SHOW(splice(ends[0], NULL, ends[1], NULL, 1, 0));
	SHOW(splice(ends[0], &(loff_t){0}, file, NULL, 1, 0));
	SHOW(splice(file, NULL, file, NULL, 1, 0));
	SHOW(splice(ends[0], NULL, other[1], NULL, 1, SPLICE_F_NONBLOCK));
	SHOW(splice(ends[0], NULL, other[1], NULL, 0, 0));
	SHOW(tee(ends[0], file, 1, 0));
	SHOW(tee(ends[0], other[1], 1, SPLICE_F_NONBLOCK));
	SHOW(vmsplice(file, PART(1), 1, 0));
	SHOW(sendfile(ends[0], file, NULL, 1));
	SHOW(sendfile(file, ends[0], NULL, 1));
	SHOW_BLOCKED(tee(ends[0], other[1], 9, 0), write(ends[1], "abc", 3));
	SHOW(vmsplice(ends[0], PART(9), 1, 0));
	SHOW_BLOCKED(vmsplice(ends[0], PART(9), 1, 0), write(ends[1], "abcd", 4));
	SHOW_BLOCKED(splice(ends[0], NULL, file, NULL, 30000, 0), write(ends[1], buffer, 2000));
	SHOW(splice(file, &(loff_t){0}, ends[1], NULL, 32768, 0));
	SHOW(sendfile(ends[1], file, &(off_t){0}, sizeof buffer));
	SHOW_BLOCKED(vmsplice(ends[1], PART(1), 1, 0), read(ends[0], buffer, 65536));
	SHOW(splice(ends[0], NULL, other[1], NULL, 100, 0));
	SHOW(queued(other[0]));
}

CASE(a_full_terminal_makes_its_writer_wait)
{
	static char bytes[100000];
	int master = posix_openpt(O_RDWR | O_NOCTTY);
	struct termios mode;

	unlockpt(master);
	ends[0] = master;
	ends[1] = open(ptsname(master), O_RDWR | O_NOCTTY);
	tcgetattr(ends[1], &mode);
	cfmakeraw(&mode);
	tcsetattr(ends[1], TCSANOW, &mode);
	for (int i = 0; i < 2; i++) {
		pid_t reader = WHEN_BLOCKED(for (size_t done = 0; done < sizeof bytes;) done +=
					    (size_t)read(ends[i], bytes, sizeof bytes));

		SHOW(write(ends[!i], bytes, sizeof bytes));
		SHOW(reap(reader));
	}
}

CASE(only_files_can_be_flushed)
{
	pipe(ends);
	SHOW(fsync(CLOSED_FD));
	SHOW(fsync(ends[1]));
	SHOW(fdatasync(open("/dev/null", O_WRONLY)));
	SHOW(fsync(open("file", O_WRONLY | O_CREAT, 0600)));
	SHOW(fsync(open(".", O_RDONLY)));
}
