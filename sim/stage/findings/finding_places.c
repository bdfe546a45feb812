/* The PLACE of an id: the function that has crashed or loops; else the call that has failed or waited; else the situation. */
#include <fnmatch.h>
#include <stdcountof.h>
#include <string.h>

#include "sim/judge/known_ids.h"
#include "sim/judge/sanitizer_rules.h"
#include "sim/stage/findings/finding_ids.h"
#include "sim/world/log_flags.h"
#include "sim/world/request_event.h"

enum place_situation { NO_FAULT, QUORUM_LOSS, START_WITHOUT_QUORUM, FAILED_CONNECT, LOST_CONNECTION };

/* The simplest first. Users store these names, so they never change. */
static const struct {
	const char *name;
	const char *scenarios; /* a pattern for their names; NULL: the program's events show it */
} place_situations[] = {
	[NO_FAULT] = {"no-fault", "*"},
	[QUORUM_LOSS] = {"quorum-loss", NULL},
	[START_WITHOUT_QUORUM] = {"start-without-quorum", NULL},
	[FAILED_CONNECT] = {"failed-connect", NULL},
	[LOST_CONNECTION] = {"lost-connection", NULL},
	{"corosync-pause", "*-@(corosync-paused|frozen)*"},
	{"vote-change", "*-@(expected-votes|quorum-alone|forced-quorum|reload|by-votes)*"},
	{"long-outage", "*-long-outages"},
	{"pending-role", "*-@(in-delay|takeover|return|claim)-*"},
	{"as-follower", "*-@(last-node|lowest-node|cluster-)*"},
	{"with-peers", "probe-cluster-*"},
	{"peer-failure", "probe-cluster-!(start|burst)"},
	{"slow-peer", "*-@(slow-peer|multicasts-fail|cluster-held|sends-fail)*"},
	{"clock-jump", "*-clock-@(back|forward)"},
	{"large-ids", "*-@(large-ids|64-nodes)*"},
	{"many-nodes", "*-64-nodes"},
	{"quorum-device", "*-quorum-device"},
	{"concurrent-requests", "probe-cluster-burst"},
	{"power-cut", "probe-cluster-power-*"},
	{"equal-pids", "*-equal-pids"},
	{"queued-events", "probe-suspended-*"},
	{"caught-signal", "probe-sig*"},
	{"idle-hour", "probe-idle-hour"},
	{"two-nodes", "probe-?(reload-)two-node"},
	{"wait-for-all", "probe-wait-for-all"},
	{"unequal-votes", "probe-unequal-votes"},
	{"two-links", "probe-two-links"},
	{"downscale", "*-downscale"},
};
#define SITUATION_COUNT ((uint32_t)countof(place_situations))

_Static_assert(SITUATION_COUNT <= NO_SITUATION, "they are the bits of a mask");

uint32_t situation_number(const char *name)
{
	for (uint32_t i = 0; i < SITUATION_COUNT; i++)
		if (strcmp(place_situations[i].name, name) == 0)
			return i;
	return NO_SITUATION;
}

static bool matches_pattern(const char *pattern, const char *text)
{
	return pattern && fnmatch(pattern, text, FNM_EXTMATCH) == 0;
}

/* Each run of other characters becomes a dot, as in "Daemon.run" for "Daemon::run". */
static void append_to_id(struct verdict *verdict, const char *text)
{
	size_t length = strlen(verdict->id);

	for (; *text && length + 1 < sizeof verdict->id; text++)
		if (strchr(PLACE_CHARACTERS, *text))
			verdict->id[length++] = *text;
		else if (verdict->id[length - 1] != '.')
			verdict->id[length++] = '.';
	verdict->id[length] = '\0';
}

/* ---- triggers ---- */

struct place_trigger {
	uint32_t situations;
	const char *function; /* the first that a fault has hit */
	uint32_t if_closed; /* the situations that it is in if it gives up a connection on which a call has failed */
	bool is_connecting; /* in a call that is delayed */
	bool has_quorum;
};

static bool sets_up_connection(const struct request_event *request)
{
	return matches_pattern("@(*_initialize|*_trackstart|cpg_join)", request->function);
}

static void note_fault(struct place_trigger *trigger, const struct scenario *scenario,
		       const struct request_event *request)
{
	if (!trigger->function && (request->phase == REQUEST_FAILED || request->phase == REQUEST_DELAYED ||
				   request->phase == REQUEST_THROTTLED))
		trigger->function = request->function;
	if (request->phase == REQUEST_DELAYED)
		trigger->is_connecting = sets_up_connection(request);
	if (request->phase != REQUEST_FAILED)
		return;
	if (request->call != VERB_INITIALIZE)
		trigger->if_closed |= 1u << LOST_CONNECTION;
	if (sets_up_connection(request))
		trigger->if_closed |= 1u << FAILED_CONNECT;
	if (request->call == VERB_INITIALIZE)
		trigger->situations |= 1u << FAILED_CONNECT;
	else if (scenario->steps[request->step].fault_error == VQ_ERR_LIBRARY)
		trigger->situations |= 1u << LOST_CONNECTION;
}

static void note_trigger(struct place_trigger *trigger, const struct scenario *scenario,
			 const struct account_event *event)
{
	if (event->kind == OBSERVE_REQUEST)
		note_fault(trigger, scenario, event->payload);
	else if (event->kind == OBSERVE_PRIMARY && !event->number)
		trigger->situations |= 1u << QUORUM_LOSS;
	else if (event->kind == OBSERVE_NODE_UP || (event->kind == OBSERVE_PROGRAM_STARTED && !event->number))
		trigger->situations |= 1u << START_WITHOUT_QUORUM;
	else if (event->kind == OBSERVE_LOG && event->number & LOG_REFUSED)
		trigger->situations |= 1u << FAILED_CONNECT;
	else if (event->kind == OBSERVE_NODE_DOWN)
		trigger->situations |= 1u << LOST_CONNECTION | (uint32_t)trigger->is_connecting << FAILED_CONNECT;
	else if (event->kind == OBSERVE_REPLY && (event->verb == VERB_FINALIZE || event->verb == VERB_INITIALIZE))
		trigger->situations |= trigger->if_closed;
}

/* Would a program that fails so after a plain loss of quorum have failed in these situations too? */
static bool implies_quorum_loss(const struct verdict *verdict, uint32_t situations)
{
	if (verdict->rule == RULE_CLIENT_UNREAD) /* it gets the same callback */
		return situations & 1u << START_WITHOUT_QUORUM;
	if (verdict->rule == RULE_NO_RESUME || verdict->rule == RULE_NO_HOLDER) /* it has had to give its role up */
		return situations & 1u << LOST_CONNECTION ||
		       (verdict->rule == RULE_NO_RESUME && situations & 1u << START_WITHOUT_QUORUM);
	return verdict->expectation == EXPECTED_NEEDS_QUORUM;
}

/* What an instance has been through since its latest start, and the faults of all. */
static struct place_trigger trigger_of(const struct run_result *result, const struct verdict *verdict,
				       uint32_t program)
{
	struct place_trigger trigger = {0};

	for (uint32_t i = 0; i < result->accounts.count; i++) {
		const struct account_event *event = &result->accounts.events[i];

		if (event->time_ns > verdict->time_ns || event->step > verdict->step ||
		    (event->program != program && event->kind != OBSERVE_REQUEST))
			continue;
		if (event->kind == OBSERVE_PROGRAM_STARTED)
			trigger.situations = 0;
		if (event->kind == OBSERVE_PROGRAM_STARTED || event->kind == OBSERVE_PRIMARY ||
		    event->kind == OBSERVE_NODE_DOWN)
			trigger.has_quorum = event->kind != OBSERVE_NODE_DOWN && event->number;
		note_trigger(&trigger, result->scenario, event);
	}
	return trigger;
}

/* Any instance with quorum may be the one that should hold the role. What the others have met is no cause. */
static uint32_t situations_of_candidates(const struct run_result *result, const struct verdict *verdict)
{
	uint32_t situations = 0;

	for (uint32_t i = 0; i < result->scenario->program_count; i++) {
		const struct place_trigger trigger = trigger_of(result, verdict, i);

		situations |= trigger.has_quorum ? trigger.situations : 0;
	}
	return situations;
}

static void add_trigger(const struct run_result *result, struct verdict *verdict)
{
	const struct place_trigger trigger =
		trigger_of(result, verdict, verdict->programs[0] ? verdict->programs[0] - 1 : 0);
	uint32_t situations =
		verdict->rule == RULE_NO_HOLDER ? situations_of_candidates(result, verdict) : trigger.situations;

	for (uint32_t i = 0; i < SITUATION_COUNT; i++)
		situations |= (uint32_t)matches_pattern(place_situations[i].scenarios, result->scenario->name) << i;
	situations |= (uint32_t)implies_quorum_loss(verdict, situations) << QUORUM_LOSS;
	append_to_id(verdict,
		     trigger.function ? trigger.function : place_situations[31 - __builtin_clz(situations)].name);
	verdict->situations = situations | (uint32_t)verdict->has_late_role << situation_number("pending-role");
}

/* ---- stacks ---- */

/* Frames that say nothing about the defect: the system's libraries, and functions that end a program on purpose. */
#define SYSTEM_MODULES                                                                                              \
	"@(lib@(c|m|pthread|stdc++|gcc_s|?san|ubsan|qb|quorum|votequorum|cpg|cmap|cfg|ffi|glib-2.0).so*|libc-*|ld-" \
	"linux*|clock.so)"
#define ABORTING_FUNCTIONS "@(?(*_)@(abort|assert|panic|fatal|die)?(_fail|_failed|_as)|__*|@(std|core)::*|runtime.*)"
/* Their functions are the same for any script. */
#define INTERPRETERS "@(?(lib)@(python|perl|ruby)*|_ctypes*|bash|dash)"

struct named_frame {
	char function[FINDING_ID_BYTES]; /* "": it has no symbol */
	char module[48];                 /* "": it has a source line */
};

/* "#1 FUNCTION at FILE:LINE", "#1 FUNCTION (MODULE)" or "#1 MODULE+0xOFFSET" */
static struct named_frame parse_named_frame(const char *text)
{
	const char *end = strstr(text, LOG_PART_SEPARATOR);
	struct named_frame frame = {0};
	char part[512], *name, *at;

	(void)snprintf(part, sizeof part, "%.*s", (int)(end ? (size_t)(end - text) : strlen(text)), text);
	name = part + strspn(part, "#0123456789");
	name += *name == ' ';
	if ((at = strstr(name, " at "))) {
		*at = '\0';
	} else if ((at = strstr(name, "+0x"))) {
		(void)snprintf(frame.module, sizeof frame.module, "%.*s", (int)(at - name), name);
		return frame;
	} else if ((at = strrchr(name, '(')) && at > name) {
		(void)snprintf(frame.module, sizeof frame.module, "%.*s", (int)strcspn(at + 1, ")"), at + 1);
		at[-1] = '\0';
	}
	/* Parameters, and the suffixes of a compiler's clones, change with the build. */
	for (at = name + (*name != '\0'); *at; at++)
		if ((*at == '(' && at[-1] != '.') ||
		    matches_pattern(".@(cold|part|isra|constprop|lto_priv)?(.*)", at))
			break;
	(void)snprintf(frame.function, sizeof frame.function, "%.*s", (int)(at - name), name);
	return frame;
}

static struct named_frame find_own_frame(const char *stack)
{
	const char *crashed = strstr(stack, LOG_HANDLER_PART);

	for (const char *at = crashed ? crashed : stack; (at = strstr(at, LOG_PART_SEPARATOR "#"));) {
		struct named_frame frame = parse_named_frame(at += strlen(LOG_PART_SEPARATOR));

		if (matches_pattern(SYSTEM_MODULES, frame.module) ||
		    matches_pattern(ABORTING_FUNCTIONS, frame.function))
			continue;
		return matches_pattern(INTERPRETERS, frame.module) ? (struct named_frame){0} : frame;
	}
	return (struct named_frame){0};
}

/* "": it has none. */
static const char *stack_of(const struct run_result *result, const struct verdict *verdict)
{
	for (uint32_t i = 0; i < result->accounts.count; i++) {
		const struct account_event *event = &result->accounts.events[i];

		if (event->kind == OBSERVE_LOG && event->number & LOG_STACK &&
		    event->program + 1 == verdict->programs[0] && event->time_ns == verdict->time_ns)
			return event->payload;
	}
	return "";
}

bool verdict_is_callback_deadlock(const struct run_result *result, const struct verdict *verdict)
{
	const char *stack = verdict->rule == RULE_CLIENT_STUCK ? stack_of(result, verdict) : "";
	const char *second = strstr(stack, LOG_THREAD_PART);

	return matches_pattern("*#0 *pthread_@(mutex_|rwlock_rd|rwlock_wr)lock *@(quorum|cpg)_dispatch *",
			       second ? second : stack);
}

static struct named_frame frame_of(const struct run_result *result, const struct verdict *verdict)
{
	const char *place = verdict->came + strcspn(verdict->came, "\n");

	if (verdict_is_sanitizer_report(verdict)) { /* "KIND in FUNCTION at FILE:LINE" */
		const char *function = strstr(verdict->came, " in "), *file = strstr(verdict->came, " at ");

		return function && file && function < file && file < place
			       ? parse_named_frame(function + strlen(" in"))
			       : (struct named_frame){0};
	}
	if (verdict->rule == RULE_CLIENT_CRASH || verdict->rule == RULE_CLIENT_SPIN)
		return find_own_frame(stack_of(result, verdict));
	return (struct named_frame){0};
}

void finding_crashed_function(const struct run_result *result, const struct verdict *verdict, char *name, size_t size)
{
	const struct named_frame frame = frame_of(result, verdict);

	(void)snprintf(name, size, "%s", frame.function);
}

/* An offset in a stripped file would not survive a rebuild, so the file and the trigger stand for it. */
void finding_place_add(const struct run_result *result, struct verdict *verdict)
{
	struct named_frame frame = frame_of(result, verdict);
	char *version = strstr(frame.module, ".so");

	if (loss_id_of(verdict)) { /* it is in no situation, so no other id covers it */
		(void)snprintf(verdict->id, sizeof verdict->id, "%s", loss_id_of(verdict));
		return;
	}
	if (verdict_is_crash_of_command(verdict)) {
		append_to_id(verdict, "client-command");
		return;
	}
	if (*frame.function && !strchr(frame.function, '-')) { /* as the name of each situation has */
		append_to_id(verdict, frame.function);
		return;
	}
	if (version)
		*version = '\0';
	append_to_id(verdict, frame.module);
	if (*frame.module)
		memcpy(verdict->id + strlen(verdict->id), "/", 2);
	add_trigger(result, verdict);
}
