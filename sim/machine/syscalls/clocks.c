#include "sim/machine/syscalls/clocks.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <linux/sched.h>
#include <sys/timex.h>

#include "sim/machine/syscalls/cpu_time.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/refusals.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/timers.h"
#include "sim/machine/syscalls/user_memory.h"

/* A thread that reads the clock this often in one turn is busy-waiting; each further read advances virtual time. */
#define FREE_CLOCK_READS 5000u
#define CLOCK_READS_PER_TURN 100000u
#define CLOCK_READ_NS 1000u
#define PAUSE_NS 50000u /* when it must yield: two such threads would otherwise alternate on every read */
#define COARSE_RESOLUTION_NS (4 * MILLISECOND_NS)
#define LATEST_SETTING_S 8277292036 /* TIME_SETTOD_SEC_MAX */

/* ---- time namespaces ---- */

static uint64_t namespace_offsets_ns[2]; /* of the monotonic clocks and of the boot time; modulo 2^64 */

/* Skips to the next number, which may be negative, and past it. */
static uint64_t parse_next_number(const char **at)
{
	bool is_negative = false;
	uint64_t value = 0;

	for (; **at && (**at < '0' || **at > '9'); ++*at)
		is_negative = **at == '-';
	for (; **at >= '0' && **at <= '9'; ++*at)
		value = 10 * value + (uint64_t)(**at - '0');
	return is_negative ? -value : value;
}

void load_clock_offsets(void)
{
	char text[128] = {0};
	const char *at = text;
	long fd = shared->uses_time_namespaces
			  ? K(openat, AT_FDCWD, "/proc/self/timens_offsets", O_RDONLY | O_CLOEXEC)
			  : -1;

	if (fd < 0)
		return;
	K(read, fd, text, sizeof text - 1);
	K(close, fd);
	for (int i = 0; i < 2; i++) {
		namespace_offsets_ns[i] = parse_next_number(&at) * SECOND_NS;
		namespace_offsets_ns[i] += parse_next_number(&at);
	}
}

SYSCALL_HANDLER(sys_setns)
{
	long result = pass_to_kernel(context, number, args);

	if (result == 0 && (!(int)args[1] || args[1] & CLONE_NEWTIME))
		load_clock_offsets();
	return result;
}

/* ---- conversions ---- */

bool is_wall_clock(clockid_t clock)
{
	return clock == CLOCK_REALTIME || clock == CLOCK_MONOTONIC || clock == CLOCK_TAI ||
	       (clock >= CLOCK_MONOTONIC_RAW && clock <= CLOCK_BOOTTIME_ALARM);
}

uint64_t clock_base_ns(long clock)
{
	const struct shared_boot *boot = &shared->boots[node];

	if (is_time_of_day(clock))
		return (uint64_t)boot->realtime_ns;
	return (uint64_t)boot->monotonic_ns +
	       namespace_offsets_ns[clock == CLOCK_BOOTTIME || clock == CLOCK_BOOTTIME_ALARM];
}

uint64_t deadline_ns(long clock, const struct __kernel_timespec *time)
{
	uint64_t ns = timespec_to_ns(time), shown_ns = clock_base_ns(clock) + now_ns();

	if (ns == SHARED_NEVER)
		return SHARED_NEVER;
	if (is_time_of_day(clock))
		return TIME_OF_DAY_DEADLINE | ns;
	return ns > shown_ns ? after_ns(ns - shown_ns) : now_ns();
}

long check_timespec(const struct __kernel_timespec *time)
{
	if (!can_read(time, sizeof *time))
		return -EFAULT;
	return time->tv_sec < 0 || (uint64_t)time->tv_nsec >= SECOND_NS ? -EINVAL : 0;
}

long relative_deadline(const struct __kernel_timespec *timeout, uint64_t *until_ns)
{
	long error = timeout ? check_timespec(timeout) : 0;

	*until_ns = timeout && !error ? after_ns(timespec_to_ns(timeout)) : SHARED_NEVER;
	return error;
}

long absolute_deadline(long clock, const struct __kernel_timespec *timeout, uint64_t *until_ns)
{
	long error = timeout ? check_timespec(timeout) : 0;

	*until_ns = timeout && !error ? deadline_ns(clock, timeout) : SHARED_NEVER;
	return error;
}

uint64_t real_now_ns(void)
{
	struct __kernel_timespec time = {0};

	K(clock_gettime, CLOCK_REALTIME, &time);
	return timespec_to_ns(&time);
}

/* ---- reading ---- */

static void count_clock_read(void)
{
	uint32_t reads = ++thread_data()->clock_reads;
	uint64_t mask, step_ns;
	bool is_first;

	if (reads <= FREE_CLOCK_READS)
		return;
	is_first = virtual_now_ns() + CLOCK_READ_NS < shared->next_ns && after_ns(CLOCK_READ_NS) < next_timer_ns();
	if (is_first && reads < CLOCK_READS_PER_TURN && cpu_time_to_next_timer_ns() > CLOCK_READ_NS) {
		atomic_fetch_add(&shared->now_ns, CLOCK_READ_NS);
		charge_cpu_time(CLOCK_READ_NS, 0);
		return;
	}
	step_ns = is_first ? CLOCK_READ_NS : PAUSE_NS;
	mask = block_signals();
	yield_turn(after_ns(step_ns), WAIT_TIME, "for time to pass");
	charge_cpu_time(step_ns, 0);
	if (is_first) /* the wait goes on */
		thread_data()->clock_reads = FREE_CLOCK_READS;
	restore_signals(mask);
}

long handle_clock_gettime(clockid_t clock, struct __kernel_timespec *time)
{
	uint64_t ns = 0, mask;
	long error;

	if (is_wall_clock(clock)) {
		count_clock_read();
		*time = timespec_from_ns(clock_base_ns(clock) + now_ns());
		return 0;
	}
	error = check_cpu_clock(clock);
	if (error)
		return error;
	mask = block_signals();
	count_cpu_time_read();
	ns = cpu_clock_ns(clock);
	restore_signals(mask);
	return copy_to_program(time, (struct __kernel_timespec[]){timespec_from_ns(ns)}, sizeof *time);
}

long handle_clock_getres(clockid_t clock, struct __kernel_timespec *resolution)
{
	bool is_coarse = clock == CLOCK_REALTIME_COARSE || clock == CLOCK_MONOTONIC_COARSE;
	struct __kernel_timespec value = {0, is_coarse ? COARSE_RESOLUTION_NS : 1};
	long error = is_wall_clock(clock) ? 0 : check_cpu_clock(clock);

	return error || !resolution ? error : copy_to_program(resolution, &value, sizeof value);
}

long handle_gettimeofday(struct timeval *time, void *zone)
{
	count_clock_read();
	if (time)
		*time = timeval_from_ns(clock_base_ns(CLOCK_REALTIME) + now_ns());
	if (zone)
		memset(zone, 0, sizeof(struct timezone));
	return 0;
}

long handle_time(time_t *time)
{
	struct timeval now;

	handle_gettimeofday(&now, NULL);
	if (time)
		*time = now.tv_sec;
	return now.tv_sec;
}

SYSCALL_HANDLER(sys_clock_gettime)
{
	struct __kernel_timespec time;
	long error = handle_clock_gettime((clockid_t)args[0], &time);

	return error ? error : copy_to_program((void *)args[1], &time, sizeof time);
}

SYSCALL_HANDLER(sys_clock_getres)
{
	return handle_clock_getres((clockid_t)args[0], (void *)args[1]);
}

SYSCALL_HANDLER(sys_gettimeofday)
{
	if ((args[0] && !can_write((void *)args[0], sizeof(struct timeval))) ||
	    (args[1] && !can_write((void *)args[1], sizeof(struct timezone))))
		return -EFAULT;
	return handle_gettimeofday((void *)args[0], (void *)args[1]);
}

SYSCALL_HANDLER(sys_time)
{
	return args[0] && !can_write((void *)args[0], sizeof(time_t)) ? -EFAULT : handle_time((void *)args[0]);
}

/* ---- setting ---- */

/* As in the kernel, the time of day cannot be less than the uptime. */
static long set_time_of_day(const struct __kernel_timespec *time)
{
	if (time->tv_sec < 0 || time->tv_sec >= LATEST_SETTING_S)
		return -EINVAL;
	if (!has_capability(CAP_SYS_TIME))
		return -EPERM;
	if (timespec_to_ns(time) < uptime_ns())
		return -EINVAL;
	jump_time_of_day(shared, node, (int64_t)(timespec_to_ns(time) - clock_base_ns(CLOCK_REALTIME) - now_ns()));
	if (has_expired_timer())
		fire_timers();
	return 0;
}

/* ADJ_SETOFFSET, with which NTP daemons step the clock. */
static long step_time_of_day(const struct timex *request)
{
	const uint64_t unit_ns = request->modes & ADJ_NANO ? 1 : 1000, fraction = (uint64_t)request->time.tv_usec;
	struct __kernel_timespec time;

	if (fraction >= SECOND_NS / unit_ns || request->time.tv_sec >= LATEST_SETTING_S)
		return -EINVAL;
	time = timespec_from_ns(clock_base_ns(CLOCK_REALTIME) + now_ns() + fraction * unit_ns);
	time.tv_sec += request->time.tv_sec;
	return set_time_of_day(&time);
}

SYSCALL_HANDLER(sys_clock_settime)
{
	long error = (clockid_t)args[0] == CLOCK_REALTIME ? check_timespec((void *)args[1]) : -EINVAL;

	return error ? error : set_time_of_day((void *)args[1]);
}

SYSCALL_HANDLER(sys_settimeofday)
{
	const struct timeval *time = (void *)args[0];

	if (time && !can_read(time, sizeof *time))
		return -EFAULT;
	if (time && (time->tv_sec < 0 || (uint64_t)time->tv_usec >= SECOND_NS / 1000))
		return -EINVAL;
	if (args[1] && !can_read((void *)args[1], sizeof(struct timezone)))
		return -EFAULT;
	if (!time)
		return has_capability(CAP_SYS_TIME) ? 0 : -EPERM;
	return set_time_of_day(&(struct __kernel_timespec){time->tv_sec, time->tv_usec * 1000});
}

/* A node's clock claims to be synchronized. */
SYSCALL_HANDLER(sys_adjtimex)
{
	const unsigned adjtime_bit = ADJ_OFFSET_SINGLESHOT & ~ADJ_OFFSET;
	clockid_t clock = number == SYS_adjtimex ? CLOCK_REALTIME : (clockid_t)args[0];
	struct timex *state = (void *)args[number != SYS_adjtimex];
	long error;

	if (!can_write(state, sizeof *state))
		return -EFAULT;
	if (clock != CLOCK_REALTIME)
		return is_wall_clock(clock) || check_cpu_clock(clock) == 0 ? -EOPNOTSUPP : -EINVAL;
	if (state->modes & adjtime_bit && !(state->modes & ADJ_OFFSET))
		return -EINVAL;
	if (state->modes & ~(unsigned)(ADJ_SETOFFSET | ADJ_NANO | ADJ_MICRO) && state->modes != ADJ_OFFSET_SS_READ)
		return refuse_because(-EPERM, "adjtimex()", "a program can step its node's clock, but not slew it");
	error = state->modes & ADJ_SETOFFSET ? step_time_of_day(state) : 0;
	if (error)
		return error;
	*state = (struct timex){.modes = state->modes,
				.status = STA_PLL,
				.constant = 2,
				.precision = 1,
				.tolerance = 500L << 16, /* ppm */
				.tick = TICK_NS / 1000};
	handle_gettimeofday(&state->time, NULL);
	return TIME_OK;
}
