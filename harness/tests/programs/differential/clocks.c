/* Clocks, sleeps and CPU time. No case passes a valid time to a call that sets a clock. */
#include "frame.h"

#include <sys/prctl.h>
#include <sys/times.h>
#include <sys/timex.h>

CASE(every_clock)
{
	struct timespec time;

	for (clockid_t clock = 0; clock <= 12; clock++) {
		int64_t before = clock_ns(clock);

		if (clock == CLOCK_REALTIME_ALARM || clock == CLOCK_BOOTTIME_ALARM) /* optional on a host */
			continue;
		printf("clock %d\n", clock);
		SHOW(clock_gettime(clock, &time));
		SHOW(RAW(clock_gettime, clock, &time));
		SHOW(clock_ns(clock) >= before);
		SHOW(RAW(clock_gettime, clock, bad));
		SHOW(RAW(clock_gettime, clock, NULL));
		SHOW(clock_getres(clock, &time) == 0 && !time.tv_sec && time.tv_nsec > 0 && time.tv_nsec <= 10 * MS);
		SHOW(RAW(clock_getres, clock, NULL));
		SHOW(RAW(clock_getres, clock, read_only));
		SHOW(RAW(clock_nanosleep, clock, TIMER_ABSTIME, TIME(0, 0)));
		SHOW(RAW(clock_nanosleep, clock, 0, TIME(0, -1)));
		SHOW(RAW(clock_nanosleep, clock, 0, bad));
	}
	SHOW(clock_gettime(-1, &time));
	SHOW(clock_getres(-1, &time));
}

CASE(time_of_day)
{
	struct timeval now;
	struct timezone zone;
	time_t seconds;

	SHOW(RAW(gettimeofday, &now, &zone));
	SHOW(RAW(gettimeofday, NULL, NULL));
	SHOW(RAW(gettimeofday, bad, NULL));
	SHOW(RAW(gettimeofday, NULL, bad));
	SHOW(RAW(time, bad));
	SHOW(RAW(time, &seconds) == seconds);
	SHOW(labs(seconds - now.tv_sec) < 10 && labs(time(NULL) - clock_ns(CLOCK_REALTIME) / (1000 * MS)) < 10);
	SHOW(RAW(times, bad));
	TRY(RAW(times, NULL));
}

CASE(setting_is_validated)
{
	SHOW(RAW(clock_settime, CLOCK_REALTIME, bad));
	SHOW(RAW(clock_settime, CLOCK_REALTIME, TIME(-1, 0)));
	SHOW(RAW(clock_settime, CLOCK_REALTIME, TIME(-1, 1000 * MS)));
	SHOW(RAW(clock_settime, CLOCK_MONOTONIC, TIME(-1, 0)));
	SHOW(RAW(clock_settime, 99, TIME(-1, 0)));
	SHOW(RAW(settimeofday, bad, NULL));
	SHOW(RAW(settimeofday, (&(struct timeval){-1, -1}), NULL));
}

CASE(adjtimex_reads)
{
	struct timex state = {0};

	TRY(adjtimex(&state));
	SHOW(labs(state.time.tv_sec - time(NULL)) < 10 && state.tick >= 9000 && state.tick <= 11000);
	SHOW(state.tolerance);
	TRY(clock_adjtime(CLOCK_REALTIME, &(struct timex){.modes = ADJ_OFFSET_SS_READ}));
	SHOW(clock_adjtime(CLOCK_MONOTONIC, &(struct timex){0}));
	SHOW(clock_adjtime(99, &(struct timex){0}));
	SHOW(RAW(adjtimex, bad));
	SHOW(RAW(clock_adjtime, CLOCK_REALTIME, bad));
}

CASE(sleeps_do_not_end_early)
{
	static const clockid_t clocks[] = {CLOCK_REALTIME, CLOCK_MONOTONIC, CLOCK_BOOTTIME, CLOCK_TAI};
	int early = 0;

	for (long i = 0; i < 100; i++) {
		clockid_t clock = clocks[i % 4];
		int64_t start = clock_ns(clock);

		clock_nanosleep(clock, 0, TIME(0, i * 1001), NULL);
		early += clock_ns(clock) - start < i * 1001;
		start = clock_ns(clock);
		clock_nanosleep(clock, TIMER_ABSTIME, in_ms(clock, 1), NULL);
		early += clock_ns(clock) - start < MS;
	}
	SHOW(early);
	SHOW(prctl(PR_GET_TIMERSLACK) >= 0);
	SHOW(nanosleep(TIME(-1, 0), NULL));
	SHOW(nanosleep(TIME(0, 1000 * MS), NULL));
	SHOW(nanosleep(TIME(0, 1), bad));
}

CASE(interrupted_sleeps)
{
	struct timespec left = {0};

	catch_signal(SIGUSR1, SA_RESTART);
	INTERRUPTED(nanosleep(TIME(100, 0), &left));
	SHOW(left.tv_sec >= 80 && left.tv_sec <= 100);
	INTERRUPTED(nanosleep(TIME(100, 0), bad));
	INTERRUPTED(nanosleep(TIME(LONG_MAX, 0), &left));
	SHOW(left.tv_sec > 1000000000);
	INTERRUPTED(nanosleep(TIME(1L << 55, 0), NULL));
	INTERRUPTED(RAW(clock_nanosleep, CLOCK_REALTIME, TIMER_ABSTIME, in_ms(CLOCK_REALTIME, LONG_MS), bad));
	INTERRUPTED(RAW(clock_nanosleep, CLOCK_PROCESS_CPUTIME_ID, 0, TIME(100, 0), &left));
	SHOW(left.tv_sec >= 99);
}

static void *burn(void *milliseconds)
{
	while (clock_ns(CLOCK_THREAD_CPUTIME_ID) < (long)milliseconds * MS)
		;
	return NULL;
}

CASE(cpu_time_grows_only_with_work)
{
	struct rusage usage;
	struct tms ticks;
	pthread_t thread;
	clockid_t clock;
	pid_t child;

	usleep(100000);
	SHOW(clock_ns(CLOCK_PROCESS_CPUTIME_ID) < 50 * MS);
	pthread_create(&thread, NULL, burn, (void *)40);
	pthread_join(thread, NULL);
	SHOW(clock_ns(CLOCK_PROCESS_CPUTIME_ID) >= 40 * MS && clock_ns(CLOCK_THREAD_CPUTIME_ID) < 40 * MS);
	do
		times(&ticks);
	while (ticks.tms_utime + ticks.tms_stime < 6);
	SHOW(ticks.tms_cutime + ticks.tms_cstime);

	child = CHILD(burn((void *)40); raise(SIGSTOP));
	waitpid(child, NULL, WUNTRACED);
	SHOW(clock_getcpuclockid(child, &clock));
	SHOW(clock_ns(clock) >= 40 * MS);
	kill(child, SIGKILL);
	wait4(child, NULL, 0, &usage);
	SHOW(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec >= 39000);
	SHOW(clock_gettime(clock, TIME(0, 0)));
	times(&ticks);
	SHOW(ticks.tms_cutime + ticks.tms_cstime >= 2);
	SHOW(getrusage(RUSAGE_CHILDREN, &usage) == 0 && usage.ru_utime.tv_usec + usage.ru_stime.tv_usec >= 39000);
	SHOW(getrusage(RUSAGE_THREAD, &usage));
	SHOW(RAW(getrusage, 7, &usage));
	SHOW(RAW(getrusage, RUSAGE_SELF, bad));
}
