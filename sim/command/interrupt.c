/*
 * One handler for all: signals that are ignored, as under nohup, stay so.
 */
#include "sim/command/interrupt.h"

#include <signal.h>
#include <stddef.h>
#include <time.h>

#include "sim/base/process_signals.h"

/* Signals of one wish to end: a terminal and what runs votesim may both send one. timeout(1) sends two, on a busy machine
 * not at once. */
#define ONE_INTERRUPT_NS 200000000ll
#define ONE_SENDER_NS 1000000000ll
/* After an interrupt that was put off: a command that is blocked, as on a pipe that nobody reads, still ends. */
#define LAST_WORDS_S 30u

static const int interrupts[] = {SIGINT, SIGTERM, SIGHUP, 0}; /* may be put off */
static const int endings[] = {SIGQUIT, SIGPIPE, SIGALRM, SIGUSR1, SIGUSR2, SIGXCPU, SIGVTALRM, SIGPROF, 0};
static atomic_int stopped; /* the signal */
static volatile sig_atomic_t waits;
static struct timespec stopped_at;
static pid_t stopped_by; /* 0: the terminal */
static void (*volatile cleaner)(int signal_number);

static bool may_wait(int number)
{
	return waits && (number == SIGINT || number == SIGTERM || number == SIGHUP);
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
			signals_alarm(LAST_WORDS_S);
		return true;
	}
	return (now.tv_sec - stopped_at.tv_sec) * 1000000000ll + now.tv_nsec - stopped_at.tv_nsec <
	       (sender && sender == stopped_by ? ONE_SENDER_NS : ONE_INTERRUPT_NS);
}

static bool take_interrupt(int number, siginfo_t *info, void *context)
{
	const bool is_deadline = number == SIGALRM && atomic_load(&stopped);

	(void)context;
	if ((signals_was_ignored(number) && !is_deadline) || (may_wait(number) && is_first(number, info)))
		return true;
	if (cleaner)
		cleaner(number);
	signals_end_by(is_deadline ? atomic_load(&stopped) : number);
	return true;
}

const atomic_int *interrupt_stops(void)
{
	waits = 1;
	signals_claim(SIGNALS_INTERRUPT, take_interrupt, (const int[]){SIGALRM, 0});
	signals_claim(SIGNALS_INTERRUPT, take_interrupt, interrupts);
	return &stopped;
}

void interrupt_is_looked_at(bool looked)
{
	waits = looked;
}

void interrupt_cleans(void (*clean)(int signal_number))
{
	cleaner = clean;
	signals_claim(SIGNALS_INTERRUPT, take_interrupt, interrupts);
	signals_claim(SIGNALS_INTERRUPT, take_interrupt, endings);
}

void interrupt_end(void)
{
	int number = atomic_load(&stopped);

	if (!number)
		return;
	if (cleaner)
		cleaner(number);
	signals_end_by(number);
}
