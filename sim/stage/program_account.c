#include "sim/stage/program_account.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/scenario/program_clients.h"
#include "sim/scenario/request_keys.h"
#include "sim/world/library_call.h"
#include "sim/world/log_flags.h"
#include "sim/world/request_event.h"
#include "sim/world/sender_event.h"

/* The other calls are represented by their results. */
static bool has_arguments(const struct observation *call)
{
	return call->request && (call->verb == VERB_TRACKSTART || call->verb == VERB_SETEXPECTED ||
				 call->verb == VERB_SETVOTES || call->verb == VERB_QDEVICE_POLL);
}

/* The calls to libvotequorum and libquorum have observations of their own. */
static bool is_request_shown(const struct request_event *request)
{
	return request_is_injected(request) || request->phase == REQUEST_REFUSED ||
	       request->phase == REQUEST_CONFCHG ||
	       (request->phase == REQUEST_SENT && request->library > LIBRARY_QUORUM);
}

uint32_t account_owner(const struct observation *observation)
{
	const uint32_t caller = observation->program_plus_one ? observation->program_plus_one - 1 : NO_ACCOUNT;

	switch (observation->kind) {
	case OBSERVE_PROGRAM_STARTED:
	case OBSERVE_PROGRAM_LINE:
	case OBSERVE_PROGRAM_ENDED:
		return (uint32_t)observation->context;
	case OBSERVE_LOG:
		return observation->number & (LOG_STACK | LOG_REFUSED | LOG_FAILED_MULTICAST) ||
				       LOG_BEGINS_HANDLER(observation->number)
			       ? (uint32_t)observation->context
			       : NO_ACCOUNT;
	case OBSERVE_CALL:
		return has_arguments(observation) ? caller : NO_ACCOUNT;
	case OBSERVE_REQUEST:
		return is_request_shown(observation->data) ? (uint32_t)observation->context : NO_ACCOUNT;
	case OBSERVE_REPLY:
	case OBSERVE_CALLBACK:
	case OBSERVE_READ:
		return caller;
	default:
		return NO_ACCOUNT;
	}
}

static void *copy_of(const void *bytes, size_t size)
{
	return bytes ? memcpy(allocate(1, size), bytes, size) : NULL;
}

static struct vq_notification *copy_notification(const struct vq_notification *notification)
{
	const size_t size = notification->count * sizeof *notification->entries;
	struct vq_notification *copy = allocate(1, sizeof *copy + size);

	*copy = *notification;
	copy->entries = size ? memcpy(copy + 1, notification->entries, size) : NULL;
	return copy;
}

static void *copy_payload(const struct observation *observation)
{
	switch (observation->kind) {
	case OBSERVE_CALL:
		return copy_of(observation->request, sizeof *observation->request);
	case OBSERVE_REPLY:
		return copy_of(observation->reply, sizeof *observation->reply);
	case OBSERVE_REQUEST:
		return copy_of(observation->data, sizeof(struct request_event));
	case OBSERVE_CALLBACK:
		return copy_notification(observation->notification);
	default:
		return observation->text ? text_copy(observation->text) : NULL;
	}
}

static bool is_quorate_node(const struct judge *judge, uint32_t node)
{
	return node < judge->scenario->node_count && judge_node(judge, node)->up && judge_node(judge, node)->quorate;
}

static bool is_node_event(const struct judge *judge, const struct observation *seen)
{
	return seen->kind == OBSERVE_NODE_UP || seen->kind == OBSERVE_NODE_DOWN ||
	       (seen->kind == OBSERVE_FENCED && *seen->text) ||
	       (seen->kind == OBSERVE_PRIMARY && is_quorate_node(judge, seen->node) != (seen->number != 0));
}

static char *name_process(const struct judge *judge, uint32_t program, const struct observation *seen)
{
	const uint32_t process = seen->process;
	const struct process_tree *tree = &instance_record(judge, program)->tree;
	const char *name = tree->processes[process].name;

	/* A connection closes after its process has ended, whose number another may have by then. */
	if (seen->kind == OBSERVE_REPLY && seen->verb == VERB_FINALIZE && !(tree->clients & process_mask(process)))
		return NULL;
	if (!*name || program_is_named(&judge->scenario->programs[program], name) ||
	    strcmp(name, tree->processes[process_tree_oldest(tree, tree->living | process_mask(process))].name) == 0)
		return NULL;
	return text_copy(name);
}

static void add_account_event(struct program_accounts *accounts, const struct judge *judge, uint32_t program,
			      const struct observation *observation)
{
	accounts->events = doubled(accounts->events, accounts->count, sizeof *accounts->events);
	accounts->events[accounts->count] = (struct account_event){
		.time_ns = observation->time_ns,
		.number = observation->kind == OBSERVE_PROGRAM_STARTED ? is_quorate_node(judge, observation->node)
								       : observation->number,
		.program = program,
		.step = observation->step,
		.client = observation->client,
		.count = observation->count,
		.kind = observation->kind,
		.verb = observation->verb,
		.process = name_process(judge, program, observation),
		.payload = copy_payload(observation),
	};
	accounts->count++;
}

bool account_signal(const struct judge *judge, const struct observation *seen, uint32_t program,
		    struct observation *signal)
{
	const struct step *step = judge_step(judge, seen->step);
	const bool is_final = seen->kind == OBSERVE_STEP_END;

	if (!is_final && !(step && step->verb == VERB_SIGNAL && range_has_program(step_programs(step), program)))
		return false;
	*signal = (struct observation){.kind = OBSERVE_STEP_BEGIN,
				       .time_ns = seen->time_ns,
				       .step = seen->step,
				       .node = instance_record(judge, program)->node,
				       .client = NOBODY,
				       .number = (uint64_t)(is_final ? SIGTERM : step->signal),
				       .count = is_final};
	return instance_lives(instance_record(judge, program));
}

static void add_signals(struct program_accounts *accounts, const struct judge *judge, const struct observation *seen)
{
	struct observation signal;

	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		if (account_signal(judge, seen, i, &signal))
			add_account_event(accounts, judge, i, &signal);
}

/* ---- requests ---- */

struct word_list {
	struct account_word *all;
	uint32_t count;
};

static void append_word(struct word_list *list, struct account_word word)
{
	list->all = doubled(list->all, list->count, sizeof word);
	list->all[list->count++] = word;
}

static void list_words(struct word_list *list, const char *state, uint64_t instances)
{
	uint32_t *entries = allocate(SENDER_COMMANDS_MAX, sizeof *entries); /* by command; 0: it has none yet */

	append_word(list, (struct account_word){instances, .command = ACCOUNT_ANY_WORD});
	for (const char *digits = state; (digits = strstr(digits, WORD_PREFIX));) {
		uint32_t command = 0;

		digits += strlen(WORD_PREFIX);
		if (strspn(digits, "0123456789") < WORD_DIGITS)
			continue;
		for (uint32_t i = 0; i < WORD_DIGITS; i++)
			command = 10 * command + (uint32_t)(digits[i] - '0');
		if (!entries[command]) {
			entries[command] = list->count;
			append_word(list, (struct account_word){instances, .command = command});
		}
		list->all[entries[command]].copies++;
	}
	free(entries);
}

/* States can be large, and a report needs only their words. */
static struct account_word *words_of_reading(const struct observation *reading)
{
	char *text = allocate(1, reading->size + 1);
	struct word_list list = {0};

	if (reading->size)
		memcpy(text, reading->text, reading->size);
	for (char *at = text; at < text + reading->size; at += strlen(at) + 1) {
		const uint64_t instances = strtoull(at, &at, 16);

		if (instances)
			list_words(&list, at, instances);
	}
	append_word(&list, (struct account_word){0});
	free(text);
	return list.all;
}

static void add_request_event(struct program_accounts *accounts, const struct judge *judge,
			      const struct observation *seen)
{
	const struct sender_event sent = sender_event_decode(seen->number);
	const struct step *step = seen->kind == OBSERVE_STEP_BEGIN ? judge_step(judge, seen->step) : NULL;
	const bool is_reading = seen->kind == OBSERVE_SENDER &&
				(sent.action == SENDER_HAS_FIRST_STATES || sent.action == SENDER_HAS_LAST_STATES);

	if (!is_reading && !(is_sent_command(seen) && sent_is_request(sent.kind)) &&
	    !(step && seen->step && step_is_fault_or_repair(judge->scenario, step)))
		return;
	accounts->events = doubled(accounts->events, accounts->count, sizeof *accounts->events);
	accounts->events[accounts->count++] = (struct account_event){
		.time_ns = seen->time_ns,
		.number = seen->number,
		.program = NO_ACCOUNT,
		.step = seen->step,
		.client = seen->node,
		.count = (uint32_t)seen->context,
		.kind = seen->kind,
		.payload = is_reading ? words_of_reading(seen) : NULL,
	};
}

/* ---- starts and exits ---- */

/* The latest start or exit among the first `count` events; NULL: there is none. */
static struct account_event *find_start_or_exit(const struct program_accounts *accounts, size_t count,
						uint32_t program, uint64_t time_ns)
{
	while (count-- > 0) {
		struct account_event *event = &accounts->events[count];

		if (event->program == program && event->time_ns <= time_ns &&
		    (event->kind == OBSERVE_PROGRAM_STARTED || event->kind == OBSERVE_PROGRAM_ENDED))
			return event;
	}
	return NULL;
}

static void follow_lingering(struct program_accounts *accounts, const struct observation *seen)
{
	const uint64_t flags = seen->kind == OBSERVE_LOG ? seen->number : 0;
	const bool begins = seen->kind == OBSERVE_PROGRAM_ENDED && accounts->next_exit_lingers;
	struct account_event *first_exit = NULL;

	if (begins || (flags & LOG_LAST_EXIT && !accounts->are_stopping))
		first_exit = find_start_or_exit(accounts, accounts->count, (uint32_t)seen->context, seen->time_ns);
	if (first_exit) {
		first_exit->lingers_until_ns = begins ? UINT64_MAX : seen->time_ns;
		first_exit->lingers_until_step = seen->step;
	}
	accounts->next_exit_lingers = (flags & LOG_LINGERS) != 0;
}

bool account_is_running(const struct program_accounts *accounts, const struct account_event *end, uint32_t program,
			uint64_t time_ns, uint32_t step)
{
	const struct account_event *event =
		find_start_or_exit(accounts, (size_t)(end - accounts->events), program, time_ns);

	return event && (event->kind == OBSERVE_PROGRAM_STARTED || event->lingers_until_ns > time_ns ||
			 (event->lingers_until_ns == time_ns && event->lingers_until_step > step));
}

static void add_call_site(struct program_accounts *accounts, const struct observation *seen)
{
	char *rest;
	const struct library_call call = library_call_decode((uint32_t)strtoul(seen->text, &rest, 10));
	const uint64_t offset = strtoull(rest, &rest, 10);

	if (verb_of_library_call(&call) == VERB_NONE || !*rest)
		return;
	accounts->sites = doubled(accounts->sites, accounts->site_count, sizeof *accounts->sites);
	accounts->sites[accounts->site_count++] =
		(struct program_call_site){seen->time_ns,
					   offset,
					   text_copy(rest + 1),
					   (uint32_t)seen->context,
					   call.is_of_libquorum ? LIBRARY_QUORUM : LIBRARY_VOTEQUORUM,
					   verb_of_library_call(&call)};
}

void accounts_add(struct program_accounts *accounts, const struct judge *judge, const struct observation *observation,
		  uint32_t verdict_count)
{
	const struct scenario *scenario = judge->scenario;
	const uint32_t program = account_owner(observation);

	if (!scenario->program_count)
		return;
	if (!accounts->are_stopping) {
		accounts->events_of_steps = accounts->count;
		accounts->verdicts_of_steps = verdict_count;
		accounts->are_stopping = programs_are_ending(judge);
		if (accounts->are_stopping)
			add_signals(accounts, judge, &accounts->step_end);
	}
	if (observation->kind == OBSERVE_STEP_END)
		accounts->step_end = (struct observation){
			.kind = OBSERVE_STEP_END, .time_ns = observation->time_ns, .step = observation->step};
	if (observation->kind == OBSERVE_STEP_BEGIN)
		add_signals(accounts, judge, observation);
	if (scenario->requests)
		add_request_event(accounts, judge, observation);
	if (program != NO_ACCOUNT)
		add_account_event(accounts, judge, program, observation);
	if (program_event_of(observation, (uint32_t)observation->context)->kind == PROGRAM_CALLS_FROM)
		add_call_site(accounts, observation);
	follow_lingering(accounts, observation);
	for (uint32_t i = 0; i < scenario->program_count && is_node_event(judge, observation); i++)
		if (instance_lives(instance_record(judge, i)) && instance_record(judge, i)->node == observation->node)
			add_account_event(accounts, judge, i, observation);
}

void accounts_free(struct program_accounts *accounts)
{
	for (uint32_t i = 0; i < accounts->count; i++) {
		free(accounts->events[i].payload);
		free(accounts->events[i].process);
	}
	while (accounts->site_count)
		free(accounts->sites[--accounts->site_count].module);
	free(accounts->sites);
	accounts->sites = NULL;
	free(accounts->events);
	accounts->events = NULL;
	accounts->count = accounts->events_of_steps = 0;
}

struct observation account_observation(const struct account_event *event)
{
	struct observation observation = {.kind = event->kind,
					  .client = event->client,
					  .number = event->number,
					  .verb = event->verb,
					  .count = event->count};

	if (event->kind == OBSERVE_CALL)
		observation.request = event->payload;
	else if (event->kind == OBSERVE_REPLY)
		observation.reply = event->payload;
	else if (event->kind == OBSERVE_CALLBACK)
		observation.notification = event->payload;
	else if (event->kind == OBSERVE_REQUEST)
		observation.data = event->payload;
	else
		observation.text = event->payload;
	return observation;
}
