/*
 * The account of each real program of a run: its calls with their results, the callbacks that it was sent and has read,
 * and its output. Every view of a run selects these events here, and words them with report/words/program_events.h.
 */
#ifndef SIM_STAGE_PROGRAM_ACCOUNT_H
#define SIM_STAGE_PROGRAM_ACCOUNT_H

#include "sim/judge/check.h"

#define NO_ACCOUNT UINT32_MAX

/* The program to whose account the observation belongs, or NO_ACCOUNT. */
uint32_t account_owner(const struct observation *observation);

static inline bool is_end_of_steps(const struct scenario *scenario, const struct observation *observation)
{
	return observation->kind == OBSERVE_STEP_END && observation->step + 1 == scenario->step_count &&
	       !scenario->is_open;
}

/*
 * What is needed of an observation to word it after the run. An account also has the starts and exits of the program's
 * corosync, its changes of quorum, and the resets of its node. The `number` of a program's start is 1 if its node had quorum. A step's signal
 * is an OBSERVE_STEP_BEGIN with its `number`, and so is the SIGTERM after the last step, whose `count` is 1.
 *
 * A run with requests also has events of the program NO_ACCOUNT. An OBSERVE_STEP_BEGIN is a fault or a repair. An
 * OBSERVE_SENDER is a reading, whose payload has its account_words, or else the start or end of a request, with the
 * command's number as its `count` and the node as its `client`.
 */
struct account_event {
	uint64_t time_ns, number;
	uint64_t lingers_until_ns; /* of the first process's exit: when the last exits; 0: there is no other */
	uint32_t lingers_until_step;
	uint32_t program, step, client, count;
	enum observation_kind kind;
	enum verb verb;
	void *payload; /* its text, request, reply or notification; owned; may be NULL */
	char *process; /* its name, if the program has executables of several names; owned; else NULL */
};

static inline bool account_event_is_of_node(const struct account_event *event)
{
	return event->kind == OBSERVE_NODE_UP || event->kind == OBSERVE_NODE_DOWN || event->kind == OBSERVE_PRIMARY ||
	       event->kind == OBSERVE_FENCED;
}

static inline bool account_event_is_fault(const struct account_event *event)
{
	return event->kind == OBSERVE_STEP_BEGIN && event->program == NO_ACCOUNT;
}

#define ACCOUNT_ANY_WORD UINT32_MAX

/* A word in one state of a reading. Each state also has an entry for ACCOUNT_ANY_WORD. */
struct account_word {
	uint64_t instances; /* that have printed the state; 0 ends the list */
	uint32_t command, copies;
};

/* The signal that the observation sends to the program, as an event of its account. False: it sends none. */
bool account_signal(const struct judge *judge, const struct observation *seen, uint32_t program,
		    struct observation *signal);

struct program_call_site { /* of a call of libquorum or libvotequorum, from this time on */
	uint64_t time_ns, offset;
	char *module; /* owned */
	uint32_t program;
	enum client_library library;
	enum verb call;
};

struct program_accounts {
	struct program_call_site *sites; /* in order; owned */
	uint32_t site_count;
	struct account_event *events; /* of all programs, in order; owned */
	uint32_t count;
	bool next_exit_lingers;
	/* After the last step the programs are stopped, at the same virtual time. That explains no earlier verdict. */
	bool are_stopping;
	struct observation step_end;                 /* the latest */
	uint32_t events_of_steps, verdicts_of_steps; /* how many came before */
};

/* Takes every observation of a run, before the checker does. verdict_count: the run's so far. */
void accounts_add(struct program_accounts *accounts, const struct judge *judge, const struct observation *observation,
		  uint32_t verdict_count);
/* By the events before `end`: does a process of the program run at that time of that step? */
bool account_is_running(const struct program_accounts *accounts, const struct account_event *end, uint32_t program,
			uint64_t time_ns, uint32_t step);
void accounts_free(struct program_accounts *accounts);
/* It points into the event. */
struct observation account_observation(const struct account_event *event);

#endif
