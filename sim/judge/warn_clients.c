/* Warnings about a scenario's clients: errors that no step expects, and callback expectations that prove nothing. */
#include <string.h>

#include "sim/judge/blamed_step.h"
#include "sim/judge/callback_text.h"
#include "sim/judge/check_steps.h"
#include "sim/judge/expect_period.h"
#include "sim/judge/latest_callbacks.h"
#include "sim/judge/warn_expectations.h"
#include "sim/judge/why_clients.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/program_clients.h"

#define CALLBACKS_NAMED 4u

struct unchecked_callback {
	uint32_t step;
	uint16_t kind, quorate;
};

struct listener {
	struct unchecked_callback first[CALLBACKS_NAMED];
	uint32_t unchecked;      /* callbacks that no expectation has covered */
	uint32_t owner_plus_one; /* of a program's tracking connection: 1 + the client that stands for the program */
	uint8_t is_checked_exactly; /* its latest expectation was an exact `callbacks` */
	uint8_t has_tracked;        /* it has called trackstart on its current connection */
	uint8_t could_listen;       /* it was tracking during the period that its next expectation covers */
	uint8_t received_kinds;     /* a bit for each kind of callback that its current connection has received */
};

size_t listeners_size(const struct scenario *scenario)
{
	return scenario->client_count * sizeof(struct listener);
}

static struct listener *listener_of(const struct judge *judge, uint32_t client)
{
	return (struct listener *)(void *)((char *)judge->check + judge->check->listeners_at) + client;
}

void listeners_visit_steps(const struct judge *judge, struct step_visitor visitor)
{
	for (uint32_t client = 0; client < judge->check->client_count; client++)
		for (uint32_t i = 0; i < CALLBACKS_NAMED; i++)
			visit_step(visitor, &listener_of(judge, client)->first[i].step);
}

static bool is_call_of(const struct step *step, uint32_t client)
{
	return step && verb_is_call(step->verb) && step->client == client;
}

static bool starts_tracking(const struct step *step, uint32_t client)
{
	return is_call_of(step, client) && step->verb == VERB_TRACKSTART;
}

static void begin_client_warning(const struct judge *judge, struct verdict *verdict, uint32_t client)
{
	verdict->client = client;
	verdict->programs[0] = client_program_plus_one(judge->scenario, client);
	verdict->node = judge->scenario->clients[client].node;
}

/* ---- refused calls ---- */

/* The error was injected by a `fault` step, or is a non-blocking dispatch's TRY_AGAIN for an empty queue. */
static bool is_error_intended(const struct judge *judge, const struct step *step)
{
	const struct seen_client *client = judge_client(judge, judge->seen->client);

	if (judge->seen->verb != VERB_DISPATCH)
		return client->fault != 0;
	return client->dispatch_fault ||
	       (step->dispatch_type == VQ_DISPATCH_ONE_NONBLOCKING && judge->seen->number == VQ_ERR_TRY_AGAIN);
}

static void describe_refusal(const struct judge *judge, const struct step *step, char came[512])
{
	const int error = (int)judge->seen->number;
	char why[WHY_MAX] = "";

	say(came, "%s of %s %s was refused with %s, and the step expects no reply", verb_name(step->verb),
	    client_noun(&judge->scenario->clients[step->client]), judge->scenario->clients[step->client].name,
	    say_error(error));
	why_reply(judge, step, error, why);
	if (*why)
		say(came, ": %s", why);
}

static void note_success(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	uint32_t owner;

	if (seen->verb == VERB_INITIALIZE)
		listener_of(judge, seen->client)->owner_plus_one = 0;
	if (seen->verb != VERB_TRACKSTART)
		return;
	owner = expected_client(judge->scenario, seen->client, seen->program_plus_one);
	listener_of(judge, owner)->has_tracked = listener_of(judge, owner)->could_listen = 1;
	if (owner != seen->client)
		listener_of(judge, seen->client)->owner_plus_one = owner + 1;
}

void warn_of_reply(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const uint32_t number =
		seen->verb == VERB_DISPATCH ? seen->step : judge_client(judge, seen->client)->asked.step;
	const struct step *step = judge_step(judge, number);
	char fix[512] = "";
	struct verdict verdict;

	if (judge->check->listeners_at && seen->number == VQ_OK)
		note_success(judge);
	if (seen->number == VQ_OK || seen->automatic || seen->inside || !is_call_of(step, seen->client) ||
	    (seen->verb != step->verb && seen->verb != VERB_INITIALIZE) ||
	    check_compares_reply(&step->expect.reply) || is_error_intended(judge, step) ||
	    !judge_warning(judge, &verdict, WARNING_REFUSED_CALL, step->at))
		return;
	begin_client_warning(judge, &verdict, seen->client);
	verdict.step = number;
	describe_refusal(judge, step, verdict.came);
	say(fix, "correct the call and add 'expect: {reply: OK}', or add 'expect: {reply: %s}' if this is intended",
	    say_error((int)seen->number));
	warning_report(judge, &verdict, fix);
}

/* ---- callbacks ---- */

static bool is_open(const struct judge *judge, uint32_t number)
{
	const struct seen_client *client = judge_client(judge, number);
	const struct seen_node *node = judge_node(judge, judge->scenario->clients[number].node);

	return (client->handle == HANDLE_OPEN || client->lingers) && node->up && client->boot == node->boot;
}

static bool is_connected(const struct judge *judge, uint32_t client)
{
	for (uint32_t i = 0; judge->scenario->clients[client].is_program && i < judge->check->client_count; i++)
		if (listener_of(judge, i)->owner_plus_one == client + 1 && is_open(judge, i))
			return true;
	return is_open(judge, client);
}

void listeners_begin(const struct judge *judge)
{
	const struct step *step = judge_step(judge, judge->check->step);
	const bool is_bare = is_bare_expect(judge->scenario, judge->check->step);

	for (uint32_t i = 0; i < judge->check->client_count && judge->warns && step; i++) {
		struct listener *listener = listener_of(judge, i);

		listener->has_tracked = (listener->has_tracked && is_connected(judge, i)) || starts_tracking(step, i);
		if (!is_bare && listener->received_kinds && !is_connected(judge, i))
			listener->received_kinds = 0;
		if (!is_bare || expects_callbacks_of(&step[-1].expect, i))
			listener->could_listen = listener->has_tracked;
		/*
		 * Until its first exact expectation, only callbacks of the step before a `wait` count: the wait
		 * appears to cover them.
		 */
		if (!listener->is_checked_exactly && !is_bare && step->verb != VERB_WAIT)
			listener->unchecked = 0;
	}
}

bool client_could_listen(const struct judge *judge, uint32_t client)
{
	return judge->check->listeners_at && listener_of(judge, client)->could_listen;
}

void listener_receives(const struct judge *judge)
{
	const uint32_t kind = judge->seen->notification->kind;

	if (kind <= VQ_EXTRA_INFO)
		listener_of(judge, judge->seen->client)->received_kinds |= (uint8_t)(1u << kind);
}

bool latest_is_outdated(const struct judge *judge, uint32_t client, uint32_t kind)
{
	const uint32_t acting = (uint32_t)(why_acting_step(judge) - judge->scenario->steps);

	if (judge->scenario->clients[client].real || !latest_callback(judge, client, kind).kind)
		return false;
	return !(listener_of(judge, client)->received_kinds & 1u << kind) ||
	       (!is_connected(judge, client) && judge_client(judge, client)->last[DID_RECEIVE] <= acting);
}

/* The snapshot that trackstart itself delivers needs no expectation. */
void listeners_unchecked(const struct judge *judge)
{
	struct listener *listener = listener_of(judge, judge->seen->client);
	const struct vq_notification *callback = judge->seen->notification;

	if (starts_tracking(judge_step(judge, judge->check->step), judge->seen->client))
		return;
	if (listener->unchecked < CALLBACKS_NAMED)
		listener->first[listener->unchecked] = (struct unchecked_callback){
			judge->check->step, (uint16_t)callback->kind, (uint16_t)callback->quorate};
	listener->unchecked++;
}

static void describe_unchecked(const struct judge *judge, const struct listener *listener, char came[512])
{
	const uint32_t named = listener->unchecked < CALLBACKS_NAMED ? listener->unchecked : CALLBACKS_NAMED;
	char number[STEP_NUMBER_MAX];

	for (uint32_t i = 0; i < named; i++) {
		const struct unchecked_callback *callback = &listener->first[i];

		say(came, i ? ", " : ": ");
		say_pattern(came,
			    &(struct callback_pattern){.kind = callback->kind,
						       .given = callback->kind == VQ_QUORUM ? PATTERN_QUORATE : 0,
						       .quorate = callback->quorate});
		if (i + 1 == named || callback[1].step != callback->step)
			say(came, " in step %s (%s)", step_number(judge->scenario, callback->step, number),
			    step_label(&judge->scenario->steps[callback->step]));
	}
	if (listener->unchecked > named)
		say(came, ", and %u more", listener->unchecked - named);
}

static void warn_of_unchecked(const struct judge *judge, const struct callbacks_expected *expected)
{
	const struct listener *listener = listener_of(judge, expected->client);
	struct verdict verdict;

	if (!judge_warning(judge, &verdict, WARNING_UNCHECKED_CALLBACKS, expected->at))
		return;
	begin_client_warning(judge, &verdict, expected->client);
	say(verdict.came, "%s got %u callback%s before this expectation that no step checks",
	    judge->scenario->clients[expected->client].name, listener->unchecked,
	    listener->unchecked == 1 ? "" : "s");
	describe_unchecked(judge, listener, verdict.came);
	warning_report(judge, &verdict,
		       expected->key == EXPECT_CALLBACKS_EXCLUDE
			       ? "move callbacks_exclude to the step that delivers them"
			       : "expect them in the step that delivers them, with 'callbacks' or, more loosely, "
				 "'callbacks_include'");
}

/* `app@3: []` is the only way to leave a disconnected client out of `app`. */
static void warn_of_no_connection(const struct judge *judge, const struct callbacks_expected *expected)
{
	const struct step *step = judge_step(judge, judge->check->step);
	char why[WHY_MAX] = "";
	struct verdict verdict;

	if ((expected->is_exception && !expected->count) ||
	    (is_call_of(step, expected->client) && step->expect.reply.at.line) ||
	    !judge_warning(judge, &verdict, WARNING_NO_CONNECTION, expected->at))
		return;
	begin_client_warning(judge, &verdict, expected->client);
	if (judge->scenario->clients[expected->client].is_program)
		why_append(why, "%s has no tracking connection", judge->scenario->clients[expected->client].name);
	else
		why_no_connection(judge, expected->client, why);
	say(verdict.came, "%s cannot fail: %s", silence_name(expected), why);
	warning_report(judge, &verdict,
		       "call trackstart for this client before this step, or remove the expectation");
}

static void warn_of_outdated(const struct judge *judge, const struct callbacks_expected *expected, uint32_t kind)
{
	struct verdict verdict;

	if (!latest_is_outdated(judge, expected->client, kind) ||
	    !judge_warning(judge, &verdict, WARNING_NO_CONNECTION, expected->at))
		return;
	begin_client_warning(judge, &verdict, expected->client);
	say(verdict.came,
	    "callbacks_last says nothing about this step: the latest %s callback of %s is from a connection that has "
	    "ended",
	    callback_name(kind), judge->scenario->clients[expected->client].name);
	warning_report(judge, &verdict,
		       "call trackstart with CHANGES for this client first, or remove the expectation");
}

/* Does the step, or a bare `expect` after it, check events of this client or program? */
static bool checks_events_of(const struct scenario *scenario, uint32_t step, uint32_t about, uint32_t owner)
{
	const struct expectation *expect = &scenario->steps[step].expect;

	do {
		for (enum expect_key key = 0; key < EXPECT_KEY_COUNT; key++)
			for (uint32_t i = 0; expect_key_is(key, SPAN_EVENTS | about) && i < expect_count(expect, key);
			     i++)
				if (about == ABOUT_CLUSTER ? key == EXPECT_FENCED
							   : expect_item_at(expect, key, i)->owner == owner)
					return true;
		expect = is_bare_expect(scenario, ++step) ? &scenario->steps[step].expect : NULL;
	} while (expect);
	return false;
}

void warn_of_short_exclusion(const struct judge *judge, enum expect_key key, struct position at, uint32_t owner)
{
	const uint32_t about = key == EXPECT_FENCED               ? ABOUT_CLUSTER
			       : expect_key_is(key, ABOUT_CLIENT) ? ABOUT_CLIENT
								  : ABOUT_PROGRAM;
	struct verdict verdict;

	if (!step_is_cut_short(judge) || checks_events_of(judge->scenario, judge->check->step + 1, about, owner) ||
	    !judge_warning(judge, &verdict, WARNING_CANNOT_FAIL, at))
		return;
	say(verdict.came, "%s misses the effect of this step: the next step starts before the cluster has settled",
	    expect_key_name(key));
	warning_report(judge, &verdict, "repeat the exclusion in the next step, or expect there what may arrive");
}

/* A `wait` appears to cover the step before it. */
static bool misses_excluded(const struct judge *judge, const struct callbacks_expected *expected)
{
	const struct listener *listener = listener_of(judge, expected->client);
	const struct step *wait = why_acting_step(judge);

	if (expected->key != EXPECT_CALLBACKS_EXCLUDE || wait->verb != VERB_WAIT)
		return false;
	for (uint32_t i = 0; i < listener->unchecked && i < CALLBACKS_NAMED; i++) {
		const struct unchecked_callback *callback = &listener->first[i];

		for (uint32_t k = 0; judge->scenario->steps + callback->step < wait && k < expected->count; k++)
			if (expected->patterns[k].kind == callback->kind &&
			    (!(expected->patterns[k].given & PATTERN_QUORATE) ||
			     expected->patterns[k].quorate == callback->quorate))
				return true;
	}
	return false;
}

void listeners_end(const struct judge *judge, const struct callbacks_expected *expected, uint32_t came)
{
	struct listener *listener = listener_of(judge, expected->client);

	if ((expected->key == EXPECT_CALLBACKS && listener->unchecked) || misses_excluded(judge, expected))
		warn_of_unchecked(judge, expected);
	else if (silence_name(expected) && !came && !listener->could_listen)
		warn_of_no_connection(judge, expected);
	else if (expected->key == EXPECT_CALLBACKS_EXCLUDE)
		warn_of_short_exclusion(judge, expected->key, expected->at, expected->client);
	for (uint32_t i = 0; expected->key == EXPECT_CALLBACKS_LAST && i < expected->count; i++)
		warn_of_outdated(judge, expected, expected->patterns[i].kind);
	listener->unchecked = 0;
	listener->is_checked_exactly = expected->key == EXPECT_CALLBACKS;
}
