/*
 * One handler for all: signals that are ignored, as under nohup, stay so.
 */
#include "sim/command/interrupt.h"

#include <signal.h>
#include <stddef.h>
#include <time.h>
#include <unistd.h>

/* Signals of one wish to end: a terminal and what runs votesim may both send one. timeout(1) sends two, on a busy machine
 * not at once. */
#define ONE_INTERRUPT_NS 200000000ll
#define ONE_SENDER_NS 1000000000ll
/* After an interrupt that was put off: a command that is blocked, as on a pipe that nobody reads, still ends. */
#define LAST_WORDS_S 30u

static const int interrupts[] = {SIGINT, SIGTERM, SIGHUP}; /* may be put off */
static const int endings[] = {SIGQUIT, SIGPIPE, SIGALRM, SIGUSR1, SIGUSR2, SIGXCPU, SIGVTALRM, SIGPROF};
static atomic_int stopped; /* the signal */
static volatile sig_atomic_t waits;
static struct timespec stopped_at;
static pid_t stopped_by; /* 0: the terminal */
static void (*volatile cleaner)(void);

static bool may_wait(int number)
{
	return waits && (number == SIGINT || number == SIGTERM || number == SIGHUP);
}

static void end_by(int number)
{
	sigset_t it;

	(void)signal(number, SIG_DFL);
	(void)raise(number);
	sigemptyset(&it);
	sigaddset(&it, number);
	sigprocmask(SIG_UNBLOCK, &it, NULL);
}

static bool is_first(int number, const siginfo_t *info)
{
	pid_t sender = info->si_code == SI_USER ? info->si_pid : 0;
	struct timespec now;

	(void)clock_gettime(CLOCK_MONOTONIC, &now);
	if (!atomic_exchange(&stopped, number)) {
		stopped_at = now;
		stopped_by = sender;
		if (number == SIGTERM)
			alarm(LAST_WORDS_S);
		return true;
	}
	return (now.tv_sec - stopped_at.tv_sec) * 1000000000ll + now.tv_nsec - stopped_at.tv_nsec <
	       (sender && sender == stopped_by ? ONE_SENDER_NS : ONE_INTERRUPT_NS);
}

static void take_interrupt(int number, siginfo_t *info, void *context)
{
	(void)context;
	if (may_wait(number) && is_first(number, info))
		return;
	if (cleaner)
		cleaner();
	end_by(number == SIGALRM && atomic_load(&stopped) ? atomic_load(&stopped) : number);
}

static void catch_signals(const int *numbers, size_t count)
{
	struct sigaction now, action = {.sa_sigaction = take_interrupt, .sa_flags = SA_RESTART | SA_SIGINFO};

	sigfillset(&action.sa_mask);
	for (size_t i = 0; i < count; i++)
		if (sigaction(numbers[i], NULL, &now) == 0 && now.sa_handler != SIG_IGN)
			(void)sigaction(numbers[i], &action, NULL);
}

const atomic_int *interrupt_stops(void)
{
	waits = 1;
	catch_signals(&(const int){SIGALRM}, 1);
	catch_signals(interrupts, sizeof interrupts / sizeof *interrupts);
	return &stopped;
}

void interrupt_is_looked_at(bool looked)
{
	waits = looked;
}

void interrupt_cleans(void (*clean)(void))
{
	cleaner = clean;
	catch_signals(interrupts, sizeof interrupts / sizeof *interrupts);
	catch_signals(endings, sizeof endings / sizeof *endings);
}

void interrupt_hold(void)
{
	sigset_t all;

	sigfillset(&all);
	sigprocmask(SIG_SETMASK, &all, NULL);
}

void interrupt_end(void)
{
	int number = atomic_load(&stopped);

	if (!number)
		return;
	if (cleaner)
		cleaner();
	end_by(number);
}
