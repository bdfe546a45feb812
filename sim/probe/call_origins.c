/*
 * A fault hits whoever calls first, so a banner that connects at start-up would take the daemon's error. But a run repeats
 * exactly up to its first fault. The survey can therefore count the calls, and `nth` then selects any of them.
 *
 * Calls are told apart by what corosync sees, which works for stripped programs and interpreters, and survives a rebuild:
 *
 * 1. Each connection is a caller. Its pattern is its executable, its functions, and whether it stays open.
 * 2. Connections with one pattern are a loop from the third on. So is the second, if the three come at equal intervals.
 * 3. On one connection, a call differs from an earlier one if it follows something else: a query in a callback follows an
 *    event, and that of a reconnection follows initialize. A call that follows itself after a pause is a poll.
 */
#include "sim/probe/call_origins.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/xxhash.h"
#include "sim/scenario/program_faults.h"
#include "sim/world/program_event.h"

#define CALLERS_MAX 256u
#define FUNCTIONS_MAX 96u
#define AFTER_EVENT 1u /* as a predecessor; those of functions are their hashes */

struct origin_caller {
	uint32_t key; /* the client of a connection to quorum or votequorum, and otherwise its number */
	enum client_library library;
	uint32_t executable, functions; /* hashes */
	uint32_t previous;
	uint64_t first_ns, previous_ns;
	bool is_used, is_open;
	bool is_tool;       /* one of corosync's */
	bool has_successor; /* a third connection has had its pattern */
	bool is_left_out;
};

struct origin_finder {
	struct call_origins *origins;
	uint32_t program;
	struct origin_caller callers[CALLERS_MAX];
	struct function_count {
		uint32_t hash, served, sent;
	} functions[FUNCTIONS_MAX];
	char executables[INSTANCE_PROCESSES][PROCESS_NAME_BYTES];
};

static uint32_t hash_of(const char *name)
{
	return (uint32_t)XXH3_64bits(name, strlen(name)) | 2u;
}

static struct function_count *count_of(struct origin_finder *finder, const char *function)
{
	struct function_count *count = finder->functions;
	const uint32_t hash = hash_of(function);

	while (count->hash && count->hash != hash)
		count++;
	ALWAYS(count < finder->functions + FUNCTIONS_MAX - 1); /* the libraries have fewer */
	count->hash = hash;
	return count;
}

/* ---- callers ---- */

/* NULL: it has made no call in this moment. */
static struct origin_caller *find_caller(struct origin_finder *finder, enum client_library library, uint32_t key)
{
	for (struct origin_caller *each = finder->callers; each < finder->callers + CALLERS_MAX; each++)
		if (each->is_open && each->library == library && each->key == key)
			return each;
	return NULL;
}

/* NULL: there are too many. */
static struct origin_caller *add_caller(struct origin_finder *finder, struct origin_caller caller, uint32_t process)
{
	static const char *const tools[] = {"corosync-quorumtool", "corosync-cpgtool", "corosync-cmapctl",
					    "corosync-cfgtool", NULL};
	const char *executable = finder->executables[process % INSTANCE_PROCESSES];

	caller.executable = hash_of(executable);
	caller.is_left_out = caller.is_tool = text_is_in(executable, tools);
	caller.is_used = caller.is_open = true;
	for (struct origin_caller *each = finder->callers; each < finder->callers + CALLERS_MAX; each++)
		if (!each->is_used)
			return memcpy(each, &caller, sizeof caller);
	finder->origins->omitted[caller.library].has_too_many = true;
	return NULL;
}

static void remove_caller(struct origin_finder *finder, struct origin_caller *caller)
{
	struct call_origins *origins = finder->origins;
	const uint32_t count = origins->count;

	origins->count = 0;
	for (const struct surveyed_origin *each = origins->list; each < origins->list + count; each++)
		if (&finder->callers[each->caller] != caller)
			origins->list[origins->count++] = *each;
	*caller = (struct origin_caller){0};
}

static bool has_same_pattern(const struct origin_caller *one, const struct origin_caller *other)
{
	return one->is_used && one->is_open == other->is_open && one->library == other->library &&
	       one->executable == other->executable && one->functions == other->functions;
}

/* Once its pattern is complete. */
static void drop_if_repeated(struct origin_finder *finder, struct origin_caller *caller)
{
	struct origin_caller *same[2] = {0};
	uint64_t first_pause_ns, second_pause_ns;

	for (struct origin_caller *each = finder->callers; each < finder->callers + CALLERS_MAX && !same[1]; each++)
		if (each != caller && has_same_pattern(each, caller) && each->first_ns <= caller->first_ns)
			same[same[0] != NULL] = each;
	if (!same[1])
		return;
	if (same[0]->first_ns > same[1]->first_ns)
		memcpy(same, (struct origin_caller *[]){same[1], same[0]}, sizeof same);
	first_pause_ns = same[1]->first_ns - same[0]->first_ns;
	second_pause_ns = caller->first_ns - same[1]->first_ns;
	same[1]->is_left_out |= !same[1]->has_successor && first_pause_ns >= second_pause_ns / 10 * 9 &&
				first_pause_ns <= second_pause_ns / 10 * 11;
	same[1]->has_successor = true;
	finder->origins->omitted[caller->library].repeated += caller->is_open && !caller->is_tool;
	remove_caller(finder, caller);
}

static void close_caller(struct origin_finder *finder, struct origin_caller *caller)
{
	if (!caller)
		return;
	caller->is_open = false;
	drop_if_repeated(finder, caller);
}

/* ---- calls ---- */

static void add_origin(struct origin_finder *finder, struct origin_caller *caller, struct surveyed_origin origin)
{
	struct call_origins *origins = finder->origins;
	const uint32_t hash = hash_of(origin.event.function);
	const bool is_dispatch = origin.event.call == VERB_DISPATCH;
	bool is_known = false;

	origin.caller = (uint32_t)(caller - finder->callers);
	origin.predecessor = is_dispatch ? 0 : caller->previous;
	origin.is_first_of_connection = true;
	for (const struct surveyed_origin *each = origins->list; each < origins->list + origins->count; each++)
		if (each->caller == origin.caller && strcmp(each->event.function, origin.event.function) == 0) {
			origin.is_first_of_connection = false;
			is_known |= each->predecessor == origin.predecessor;
		}
	is_known |= origin.predecessor == hash && origin.after_ns > caller->previous_ns;
	/* Reading the configuration is one task, however many keys it has. */
	is_known |= !origin.is_first_of_connection && origin.event.library == LIBRARY_CMAP &&
		    origin.predecessor != AFTER_EVENT;
	if (origin.is_first_of_connection)
		caller->functions += hash;
	if (!is_dispatch) {
		caller->previous = hash;
		caller->previous_ns = origin.after_ns;
	}
	if (!is_known && origins->count < ORIGINS_MAX)
		origins->list[origins->count++] = origin;
	else if (!is_known)
		origins->omitted[origin.event.library].has_too_many = true;
}

/* A call as the faults count it: an initialize only if corosync would accept it, and a dispatch at each event. */
static void note_served(struct origin_finder *finder, uint32_t key, uint32_t process, struct surveyed_origin origin)
{
	struct function_count *count = count_of(finder, origin.event.function);
	struct origin_caller *caller = find_caller(finder, origin.event.library, key);

	origin.nth = ++count->served;
	origin.nth_sent = origin.event.call == VERB_INITIALIZE ? count->sent : origin.nth;
	if (!caller)
		caller = add_caller(finder,
				    (struct origin_caller){key, origin.event.library, .first_ns = origin.after_ns},
				    process);
	if (caller)
		add_origin(finder, caller, origin);
}

static struct surveyed_origin origin_of_verb(enum client_library library, enum verb verb, uint64_t after_ns)
{
	struct surveyed_origin origin = {{.library = library, .call = verb}, .after_ns = after_ns};

	(void)snprintf(origin.event.function, sizeof origin.event.function, "%s%s_%s",
		       library == LIBRARY_CFG ? "corosync_" : "", client_library_name(library), verb_name(verb));
	return origin;
}

static void note_event_read(struct origin_caller *caller)
{
	if (caller)
		caller->previous = AFTER_EVENT;
}

static void follow_client(struct origin_finder *finder, enum client_library library, const struct observation *seen,
			  uint64_t after_ns)
{
	const bool is_served = seen->verb == VERB_INITIALIZE
				       ? seen->kind == OBSERVE_REPLY && seen->number == VQ_OK
				       : seen->kind == OBSERVE_CALL && seen->verb != VERB_DISPATCH &&
						 program_fault_is_possible(seen->verb, VQ_ERR_LIBRARY);

	if (seen->kind == OBSERVE_QUEUED)
		note_served(finder, seen->client, seen->process, origin_of_verb(library, VERB_DISPATCH, after_ns));
	else if (seen->kind == OBSERVE_READ)
		note_event_read(find_caller(finder, library, seen->client));
	else if (seen->kind == OBSERVE_REPLY && seen->verb == VERB_FINALIZE)
		close_caller(finder, find_caller(finder, library, seen->client));
	else if (is_served)
		note_served(finder, seen->client, seen->process, origin_of_verb(library, seen->verb, after_ns));
}

static void follow_request(struct origin_finder *finder, const struct request_event *request, uint32_t process,
			   uint64_t after_ns)
{
	if (request->phase == REQUEST_SENT && request->call == VERB_INITIALIZE)
		count_of(finder, request->function)->sent++;
	else if (request->library < CLIENT_LIBRARY_COUNT)
		return;
	else if (request->phase == REQUEST_SENT)
		note_served(finder, request->connection, process,
			    (struct surveyed_origin){*request, .after_ns = after_ns});
	else if (request->phase == REQUEST_CONNECTED)
		note_served(finder, request->connection, process,
			    origin_of_verb(request->library, VERB_INITIALIZE, after_ns));
	else if (request->phase == REQUEST_READ)
		note_event_read(find_caller(finder, request->library, request->connection));
	else if (request->phase == REQUEST_CLOSED)
		close_caller(finder, find_caller(finder, request->library, request->connection));
}

void origin_finder_observe(struct origin_finder *finder, const struct scenario *scenario,
			   const struct observation *seen, uint64_t after_ns)
{
	const struct program_event *event = program_event_of(seen, finder->program);

	if (event->kind == PROGRAM_EXECUTES || event->kind == PROGRAM_FORKS)
		memmove(finder->executables[event->process],
			event->kind == PROGRAM_FORKS ? finder->executables[event->parent % INSTANCE_PROCESSES]
						     : event->name,
			PROCESS_NAME_BYTES);
	if (after_ns == UINT64_MAX)
		return;
	if (seen->kind == OBSERVE_REQUEST && seen->context == finder->program)
		follow_request(finder, seen->data, seen->process, after_ns);
	else if (seen->program_plus_one == finder->program + 1)
		follow_client(finder, scenario->clients[seen->client].library, seen, after_ns);
}

/* ---- the result ---- */

struct origin_finder *origin_finder_open(struct call_origins *origins, uint32_t program)
{
	struct origin_finder *finder = allocate(1, sizeof *finder);

	memset(origins, 0, sizeof *origins);
	finder->origins = origins;
	finder->program = program;
	return finder;
}

/* The first call of each function stays, because the scenarios without `nth` are about it. */
void origin_finder_close(struct origin_finder *finder)
{
	struct call_origins *origins = finder->origins;
	uint32_t count;

	for (uint32_t i = CALLERS_MAX; i-- > 0;)
		if (finder->callers[i].is_open)
			drop_if_repeated(finder, &finder->callers[i]);
	for (const struct origin_caller *each = finder->callers; each < finder->callers + CALLERS_MAX; each++)
		origins->omitted[each->library].repeated += each->is_open && each->is_left_out && !each->is_tool;
	count = origins->count;
	origins->count = 0;
	for (struct surveyed_origin *each = origins->list; each < origins->list + count; each++) {
		if (finder->callers[each->caller].is_left_out && each->nth > 1)
			continue;
		each->number = 1 + call_origins_count(origins, each->event.function, false);
		each->is_lasting = finder->callers[each->caller].is_open;
		origins->list[origins->count++] = *each;
	}
	free(finder);
}

uint32_t call_origins_count(const struct call_origins *origins, const char *function, bool only_first_of_connection)
{
	uint32_t count = 0;

	for (const struct surveyed_origin *each = origins->list; each < origins->list + origins->count; each++)
		count += strcmp(each->event.function, function) == 0 &&
			 (each->is_first_of_connection || !only_first_of_connection);
	return count;
}
