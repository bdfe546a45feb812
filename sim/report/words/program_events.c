#include "sim/report/words/program_events.h"

#include <stdlib.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/report/words/observations.h"
#include "sim/scenario/node_lists.h"
#include "sim/scenario/program_faults.h"
#include "sim/scenario/track_flags.h"
#include "sim/world/log_flags.h"
#include "sim/world/request_event.h"

#define QUOTE_BYTES 200u

static const char *library_of(const struct scenario *scenario, const struct observation *event)
{
	return client_library_name(scenario->clients[event->client].library);
}

static void print_call(const struct scenario *scenario, const struct observation *call, FILE *to)
{
	(void)fprintf(to, "calls %s_%s(", library_of(scenario, call), verb_name(call->verb));
	if (call->verb == VERB_TRACKSTART)
		track_flags_print(call->request->flags, to);
	else if (call->verb == VERB_QDEVICE_POLL)
		(void)fprintf(to, "cast_vote %u", call->request->cast_vote);
	else if (call->verb == VERB_SETVOTES)
		(void)fprintf(to, "nodeid %u, votes %u", call->request->nodeid, call->request->votes);
	else
		(void)fprintf(to, "%u", call->request->votes);
	(void)fputc(')', to);
}

static void print_result(const struct scenario *scenario, const struct observation *reply, FILE *to)
{
	const char *error = vq_error_name((int)reply->number);
	char id[NODE_ROOM];

	if (reply->verb == VERB_FINALIZE) { /* corosync cannot tell that call from an exit */
		(void)fprintf(to, "disconnects from %s", library_of(scenario, reply));
		return;
	}
	if (error)
		(void)fprintf(to, "gets CS_%s%s", reply->number == VQ_OK ? "" : "ERR_", error);
	else
		(void)fprintf(to, "gets error %d", (int)reply->number);
	(void)fprintf(to, " from %s_%s()", library_of(scenario, reply), verb_name(reply->verb));
	wording_reply_values(reply, to);
	if (reply->verb == VERB_GETINFO && reply->number == VQ_OK &&
	    wording_node_state(reply->reply->info.node_state))
		(void)fprintf(to, "; node %s: %s", nodeid_called(scenario, reply->reply->info.node_id, id),
			      wording_node_state(reply->reply->info.node_state));
}

static void print_confchg(const struct scenario *scenario, const struct request_event *event, FILE *to)
{
	const uint32_t known = event->count < CONFCHG_MEMBERS_MAX ? event->count : CONFCHG_MEMBERS_MAX;
	char id[NODE_ROOM];

	(void)fputs(event->count ? "is sent a cpg confchg: members" : "is sent a cpg confchg: no members", to);
	for (uint32_t i = 0; i < known; i++) {
		uint32_t earlier = 0, processes = 0;

		for (uint32_t k = 0; k < known; k++) {
			earlier += k < i && event->members[k] == event->members[i];
			processes += event->members[k] == event->members[i];
		}
		if (!earlier)
			(void)fprintf(to, "%s %s", i ? "," : "", node_called(scenario, event->members[i], id));
		if (!earlier && processes > 1)
			(void)fprintf(to, " (%u processes)", processes);
	}
	if (event->count > CONFCHG_MEMBERS_MAX)
		(void)fprintf(to, " and %u more process%s", event->count - known,
			      event->count - known == 1 ? "" : "es");
}

static void print_request(const struct scenario *scenario, const struct request_event *request, FILE *to)
{
	char delay[DURATION_TEXT];

	switch (request->phase) {
	case REQUEST_SENT:
		(void)fprintf(to, "calls %s()", request->function);
		break;
	case REQUEST_DELAYED:
		duration_text(scenario->steps[request->step].fault_delay_ns, delay);
		(void)fprintf(to, "meets an injected delay of %s in %s()", delay, request->function);
		break;
	case REQUEST_RELEASED:
		(void)fprintf(to, "is no longer delayed in lib%s", client_library_name(request->library));
		break;
	case REQUEST_FAILED:
		(void)fprintf(to, "meets an injected %s in %s()",
			      vq_error_name(scenario->steps[request->step].fault_error), request->function);
		break;
	case REQUEST_REFUSED:
		(void)fprintf(to, "gets TRY_AGAIN from %s(), because corosync is in a sync", request->function);
		break;
	case REQUEST_UNTHROTTLED:
		(void)fputs("can multicast again", to);
		break;
	case REQUEST_THROTTLED:
		duration_text(scenario->steps[request->step].fault_for_ns, delay);
		(void)fprintf(to, "meets an injected TRY_AGAIN in any %s() of the next %s", request->function, delay);
		break;
	default:
		ALWAYS(request->phase == REQUEST_CONFCHG);
		print_confchg(scenario, request, to);
	}
}

/* Returns the next part; NULL: there is none. */
static const char *print_part(const char *text, FILE *to)
{
	const char *end = strstr(text, LOG_PART_SEPARATOR);
	char *part = text_format("%.*s", (int)(end ? (size_t)(end - text) : strlen(text)), text);

	put_printable(to, part);
	free(part);
	return end ? end + strlen(LOG_PART_SEPARATOR) : NULL;
}

/* With the first frame below any signal handler that has a source line: "#1 FUNCTION at FILE:LINE". */
static void print_stack_summary(const char *text, FILE *to)
{
	const char *frames = print_part(text, to), *crashed = strstr(text, LOG_HANDLER_PART);
	const char *line = frames ? strstr(crashed ? crashed : frames, " at ") : NULL;
	const char *frame = line ? memrchr(frames, '#', (size_t)(line - frames)) : NULL;

	if (!frame)
		return;
	(void)fputs(" in", to);
	(void)print_part(frame + strcspn(frame, " "), to);
}

static void print_handler(const char *text, FILE *to)
{
	const char *name = crash_signal_name((uint32_t)strtoul(text, NULL, 10));

	(void)fprintf(to, "gets %s, and its handler runs", name ? name : "a signal");
}

static void print_predicate(const struct scenario *scenario, const struct observation *event, FILE *to)
{
	switch (event->kind) {
	case OBSERVE_PROGRAM_STARTED:
		(void)fputs("begins", to);
		break;
	case OBSERVE_STEP_BEGIN:
		(void)fprintf(to, "is sent SIG%s", signal_name((int)event->number));
		(void)fputs(event->count ? ", because the run ends" : "", to);
		break;
	case OBSERVE_NODE_UP:
	case OBSERVE_NODE_DOWN:
		(void)fputs(event->kind == OBSERVE_NODE_UP ? "corosync starts"
							   : "corosync exits, which closes its connections",
			    to);
		break;
	case OBSERVE_FENCED:
		(void)fprintf(to, "node loses power: %s", event->text);
		break;
	case OBSERVE_PRIMARY:
		(void)fputs(event->number ? "node gains quorum" : "node loses quorum", to);
		break;
	case OBSERVE_PROGRAM_ENDED:
		(void)fprintf(to, "ends with exit status %llu", (unsigned long long)event->number);
		break;
	case OBSERVE_PROGRAM_LINE:
		(void)fputs("prints: ", to);
		put_printable(to, event->text);
		break;
	case OBSERVE_CALL:
		print_call(scenario, event, to);
		break;
	case OBSERVE_REQUEST:
		print_request(scenario, event->data, to);
		break;
	case OBSERVE_REPLY:
		print_result(scenario, event, to);
		break;
	case OBSERVE_CALLBACK:
		(void)fputs("is sent ", to);
		wording_notification(scenario, event->notification, to);
		break;
	case OBSERVE_READ:
		(void)fprintf(to, "reads %u callback%s of lib%s", event->count, event->count == 1 ? "" : "s",
			      library_of(scenario, event));
		break;
	default:
		ALWAYS(event->kind == OBSERVE_LOG);
		if (event->number & LOG_STACK)
			print_stack_summary(event->text, to);
		else if (LOG_BEGINS_HANDLER(event->number))
			print_handler(event->text, to);
		else if (event->number & LOG_FAILED_MULTICAST)
			(void)fputs("gets CS_ERR_TRY_AGAIN from cpg_mcast_joined()", to);
		else
			(void)fputs("tries to connect, but corosync is not running", to);
	}
}

char *program_event_text(const struct scenario *scenario, const struct observation *event)
{
	struct text_stream text;

	print_predicate(scenario, event, text_open(&text));
	return text_close(&text);
}

char *account_event_text(const struct scenario *scenario, const struct account_event *event)
{
	const struct observation observation = account_observation(event);
	const char *name = scenario->programs[event->program].name;
	char *text = program_event_text(scenario, &observation);
	const size_t size = utf8_cut(text, strlen(text), QUOTE_BYTES);
	struct text_stream stream;

	(void)fputs(name ? name : "the command", text_open(&stream));
	if (event->process)
		(void)fprintf(stream.file, "[%s]", event->process);
	(void)fprintf(stream.file, "%s %.*s%s", account_event_is_of_node(event) ? "'s" : "", (int)size, text,
		      text[size] ? "..." : "");
	free(text);
	return text_close(&stream);
}

void print_event_time(uint64_t time_ns, FILE *to)
{
	const unsigned long long ms = time_ns / SCENARIO_MS;

	(void)fprintf(to, "%llu.%03llu s", ms / 1000, ms % 1000);
}

void print_program_event(const struct scenario *scenario, const struct observation *event, FILE *to)
{
	const struct scenario_program *program = &scenario->programs[account_owner(event)];
	char id[NODE_ROOM];

	put_printable(to, program->name ? program->name : "the command");
	if (!program->instance_of) /* the name of an instance has its node */
		(void)fprintf(to, " on node %s",
			      node_called(scenario, program->node == SERVER_INDEX ? SERVER_INDEX : event->node, id));
	if (event->kind == OBSERVE_PROGRAM_LINE) {
		(void)fputs(": ", to);
		put_printable(to, event->text);
	} else {
		(void)fputc(' ', to);
		print_predicate(scenario, event, to);
	}
}

bool program_event_has_stack(const struct observation *event)
{
	return event->kind == OBSERVE_LOG && event->number & LOG_STACK;
}

char *program_event_stack(const struct observation *event)
{
	struct text_stream text;
	const char *part;
	FILE *to;

	if (!program_event_has_stack(event))
		return NULL;
	part = strstr(event->text, LOG_PART_SEPARATOR);
	if (!part)
		return text_copy("not available: no frame of the program was found");
	to = text_open(&text);
	part += strlen(LOG_PART_SEPARATOR);
	while ((part = print_part(part, to)))
		(void)fputc('\n', to);
	return text_close(&text);
}
