/* Steps, observations and clients in words. */
#include "sim/report/words/observations.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/report/words/facts.h"
#include "sim/scenario/read/keys/machine_keys.h"
#include "sim/scenario/node_lists.h"
#include "sim/judge/named_verdicts.h"
#include "sim/scenario/program_clients.h"
#include "sim/scenario/program_faults.h"
#include "sim/world/outside.h"
#include "sim/scenario/read/keys/extra_info_key.h"
#include "sim/world/real/totem_event.h"
#include "sim/report/words/program_events.h"
#include "sim/report/words/sender_words.h"
#include "sim/stage/program_account.h"

const char *wording_client(const struct scenario *scenario, uint32_t client, char text[WORDING_CLIENT_MAX])
{
	const struct scenario_client *named = &scenario->clients[client];
	char shown[PRINTABLE_MAX], id[NODE_ROOM];
	uint32_t same = 0;

	printable(named->name, strlen(named->name), shown);

	for (uint32_t i = 0; i < scenario->client_count; i++)
		same += strcmp(scenario->clients[i].name, named->name) == 0;
	if (same > 1)
		snprintf(text, WORDING_CLIENT_MAX, "%s@%s", shown, node_called(scenario, named->node, id));
	else
		snprintf(text, WORDING_CLIENT_MAX, "%s", shown);
	return text;
}

/* ---- steps ---- */

static void put_nodes(const struct scenario *scenario, const struct index_list *nodes, FILE *to)
{
	uint32_t *ids = allocate(nodes->count, sizeof *ids);

	for (uint32_t i = 0; i < nodes->count; i++)
		ids[i] = scenario->nodes[nodes->index[i]].nodeid;
	if (nodes->count) {
		fputc(' ', to);
		print_nodeids(scenario, ids, nodes->count, to);
	}
	free(ids);
}

static void put_groups(const struct scenario *scenario, const struct step *step, const char *between, FILE *to)
{
	for (uint32_t i = 0; i < step->group_count; i++) {
		fputs(i ? between : "", to);
		put_nodes(scenario, &step->groups[i], to);
		fputs(group_has_server(step, i) ? " qnetd" : "", to);
	}
}

static void put_end(const struct scenario *scenario, uint32_t node, FILE *to)
{
	char id[NODE_ROOM];

	fprintf(to, " %s", node == SERVER_INDEX ? "qnetd" : node_called(scenario, node, id));
}

static void put_link(const struct scenario *scenario, const struct step *step, FILE *to)
{
	if (step->both_ways) {
		fputs(" between", to);
		put_groups(scenario, step, " and", to);
	} else if (step->group_count) {
		put_groups(scenario, step, " to", to);
	} else {
		put_end(scenario, step->link_from, to);
		fputs(" to", to);
		put_end(scenario, step->link_to, to);
	}
	if (step->link_has_number)
		fprintf(to, " number %u", step->link_number);
	if (step->link_has_mtu)
		fprintf(to, " mtu %u", step->link_mtu);
	if (step->link_has_up)
		fprintf(to, " %s", step->link_up ? "up" : "down");
	if (step->link_has_loss)
		fprintf(to, " loss %u ppm", step->link_loss_ppm);
	if (step->link_has_latency)
		fprintf(to, " latency %llu ns", (unsigned long long)step->link_latency_ns);
}

/* A command as it would be typed. */
static void put_program(const struct scenario *scenario, const struct step *step, FILE *to)
{
	char id[NODE_ROOM];
	const struct scenario_program *program = &scenario->programs[step->program];

	if (program->name) {
		fputc(' ', to);
		put_printable(to, range_name(scenario->programs, step_programs(step)));
	} else {
		fprintf(to, " on %s:", node_called(scenario, program->node, id));
		for (const char *const *word = program->arguments; *word; word++) {
			fputc(' ', to);
			put_printable(to, *word);
		}
	}
	if (step->verb == VERB_SIGNAL)
		fprintf(to, " %s", signal_name(step->signal));
}

static void put_fault(const struct step *step, FILE *to)
{
	char delay[FACT_SECONDS_MAX];

	fprintf(to, " %s", fault_call_name(step) ? fault_call_name(step) : "next call");
	if (step->fault_programs.count && step->fault_has_library)
		fprintf(to, " of lib%s", client_library_name(step->fault_library));
	if (step->fault_delay_ns)
		fprintf(to, ": delay %s s", fact_seconds(step->fault_delay_ns, delay));
	else
		fprintf(to, ": %s", vq_error_name(step->fault_error));
}

static void put_call(const struct scenario *scenario, const struct step *step, FILE *to)
{
	char name[WORDING_CLIENT_MAX], id[NODE_ROOM];

	if (step->fault_programs.count) {
		fputs(" program ", to);
		put_printable(to, range_name(scenario->programs, step->fault_programs));
	} else {
		fprintf(to, " client %s", wording_client(scenario, step->client, name));
	}
	if (step->verb == VERB_SETVOTES || (step->verb == VERB_GETINFO && step->request.nodeid))
		fprintf(to, " of %s", nodeid_called(scenario, step->request.nodeid, id));
	if (step->verb == VERB_SETVOTES || step->verb == VERB_SETEXPECTED)
		fprintf(to, " votes %u", step->request.votes);
	if (step->verb == VERB_QDEVICE_POLL)
		fprintf(to, " cast_vote %u", step->request.cast_vote);
	if (step->verb == VERB_FAULT)
		put_fault(step, to);
}

void wording_step(const struct scenario *scenario, uint32_t index, FILE *to)
{
	const struct step *step = &scenario->steps[index];
	char text[FACT_SECONDS_MAX];

	if (step->name) {
		put_printable(to, step->name);
		fputs(": ", to);
	}
	fputs(step_label(step), to);
	if (step->located) {
		fputs(step->located->primary ? " the node with the primary of " : " the node that has ", to);
		put_printable(to, step->located->resource);
		return;
	}
	switch (step->verb) {
	case VERB_NONE:
		break;
	case VERB_PARTITION:
		if (strcmp(step_label(step), "isolate") != 0) {
			put_groups(scenario, step, " |", to);
			break;
		}
		put_nodes(scenario, &step->groups[0], to);
		fputs(group_has_server(step, 0) ? " qnetd" : "", to);
		break;
	case VERB_HEAL:
		fputs(" all", to);
		break;
	case VERB_LINK:
		put_link(scenario, step, to);
		break;
	case VERB_WAIT:
		fprintf(to, " %s s", fact_seconds(step->wait_ns, text));
		break;
	case VERB_FAULT:
	case VERB_KILL:
		put_call(scenario, step, to);
		break;
	case VERB_RUN:
	case VERB_SIGNAL:
		put_program(scenario, step, to);
		break;
	default:
		if (verb_is_call(step->verb))
			put_call(scenario, step, to);
		else
			put_nodes(scenario, &step->nodes, to);
		fputs(step->server ? " qnetd" : "", to);
		if (step->fails.count) {
			fputs(", failing:", to);
			put_nodes(scenario, &step->fails, to);
		}
		fputs(step->together ? " together" : step->wipe ? " wipe" : step->disables ? " disable" : "", to);
		print_machine_fault(step, to);
		if (step->via)
			fprintf(to, " via %s", stop_method_names[step->via]);
		if (step->has_killer) {
			fputs(" by", to);
			put_nodes(scenario, &(struct index_list){1, &(uint32_t){step->killer}}, to);
		}
		if (step->has_down)
			fprintf(to, " down %s s", fact_seconds(step->down_ns, text));
	}
	if (step->for_ns || step->fault_for_ns)
		fprintf(to, " for %s s", fact_seconds(step->for_ns + step->fault_for_ns, text));
	if (step->fault_nth)
		fprintf(to, ", from call %u", step->fault_nth);
	if (step->fault_repeats)
		fprintf(to, ", %u times", step->fault_repeats + 1);
}

void wording_step_number(const struct scenario *scenario, uint32_t step, FILE *to)
{
	char number[STEP_NUMBER_MAX];

	fprintf(to, "step %s", step_number(scenario, step, number));
}

void wording_place(const struct scenario *scenario, uint32_t step, FILE *to)
{
	const struct step *at = &scenario->steps[step];

	wording_step_number(scenario, step, to);
	fputs(" (", to);
	put_printable(to, at->name ? at->name : step_label(at));
	for (const struct round *round = at->round; round; round = round->of->outer) {
		fprintf(to, ", round %u of %u", round->number, round->of->times);
		if (round->of->name) {
			fputs(" of ", to);
			put_printable(to, round->of->name);
		}
	}
	fputc(')', to);
}

char *wording_round(const struct scenario *scenario, uint32_t step)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	if (step < scenario->step_count && scenario->steps[step].round)
		wording_place(scenario, step, to);
	return text_close(&stream);
}

/* ---- notifications ---- */

const char *wording_node_state(uint32_t state)
{
	static const char *const names[] = {
		[VQ_STATE_MEMBER] = "member", [VQ_STATE_DEAD] = "dead", [VQ_STATE_LEAVING] = "leaving"};

	return state < sizeof names / sizeof *names ? names[state] : NULL;
}

void wording_members(const struct scenario *scenario, const struct vq_entry *entries, uint32_t count, FILE *to)
{
	uint32_t *ids = allocate(count, sizeof *ids);

	for (uint32_t i = 0; i < count; i++)
		ids[i] = entries[i].nodeid;
	print_nodeids(scenario, ids, count, to);
	free(ids);
}

static void put_listed(const struct scenario *scenario, const char *label, const struct vq_entry *entries,
		       uint32_t count, FILE *to)
{
	struct text_stream text;

	wording_members(scenario, entries, count, text_open(&text));
	fputs(label, to);
	for (const char *at = text_close(&text); *at; at++)
		fprintf(to, *at == ' ' ? ",%c" : "%c", *at);
	free(text.text);
}

static int by_entry_id(const void *one, const void *other)
{
	const uint32_t a = ((const struct vq_entry *)one)->nodeid, b = ((const struct vq_entry *)other)->nodeid;

	return (a > b) - (a < b);
}

/* "; members 2, 3; dead 1" */
static void put_states(const struct scenario *scenario, const struct vq_notification *notification, FILE *to)
{
	static const char *const labels[] = {
		[VQ_STATE_MEMBER] = "; members ", "; dead ", "; leaving ", "; no state "};
	struct vq_entry *some = allocate(notification->count + 1, sizeof *some);

	for (uint32_t state = VQ_STATE_MEMBER; state < sizeof labels / sizeof *labels; state++) {
		uint32_t count = 0;

		for (uint32_t i = 0; i < notification->count; i++) {
			const struct vq_entry *entry = &notification->entries[i];
			const bool has_state = entry->state >= VQ_STATE_MEMBER && entry->state <= VQ_STATE_LEAVING;

			if (state == (notification_is_of_libquorum(notification) ? VQ_STATE_MEMBER
				      : has_state                                ? entry->state
										 : VQ_STATE_LEAVING + 1))
				some[count++] = *entry;
		}
		qsort(some, count, sizeof *some, by_entry_id);
		if (count == 1 && !some->nodeid && state > VQ_STATE_LEAVING)
			fputs("; the quorum device as node 0, without a state", to);
		else if (count)
			put_listed(scenario, labels[state], some, count, to);
	}
	free(some);
}

/* Those whose state has one of the bits `with`, if that is not 0, and none of `without`; nothing when there are none. */
static void put_some(const struct scenario *scenario, const struct vq_notification *notification, const char *what,
		     uint32_t with, uint32_t without, FILE *to)
{
	struct vq_entry *some = allocate(notification->count + 1, sizeof *some);
	uint32_t count = 0;

	for (uint32_t i = 0; i < notification->count; i++)
		if (entry_is_listed(&notification->entries[i], with, without))
			some[count++] = notification->entries[i];
	if (count)
		put_listed(scenario, what, some, count, to);
	free(some);
}

void wording_notification(const struct scenario *scenario, const struct vq_notification *notification, FILE *to)
{
	if (notification->kind == VQ_EXTRA_INFO) {
		const struct vq_extra_info info = vq_notification_extra_info(notification);
		char id[NODE_ROOM], brief[EXTRA_INFO_BRIEF];

		fprintf(to, "extra information of node %s: %s", nodeid_called(scenario, info.nodeid, id),
			extra_info_brief(info, brief));
		return;
	}
	if (notification->kind == VQ_EXPECTED_VOTES) {
		fprintf(to, "expected votes %u", notification->expected_votes);
		return;
	}
	if (notification->kind == VQ_QUORUM) {
		fprintf(to, "a quorum callback: %squorate", notification->quorate ? "" : "not ");
		put_states(scenario, notification, to);
		return;
	}
	fprintf(to, "a nodelist callback: ring %u.%llu", notification->ring.nodeid,
		(unsigned long long)notification->ring.seq);
	put_some(scenario, notification, "; members ", 0, ENTRY_GONE, to);
	put_some(scenario, notification, "; joined ", ENTRY_JOINED, 0, to);
	put_some(scenario, notification, "; left ", ENTRY_LEFT, 0, to);
}

/* ---- observations ---- */

static void put_message(const struct scenario *scenario, const struct observation *observation, FILE *to)
{
	char id[NODE_ROOM];
	struct vq_message message;

	if (!observation->size ||
	    !vq_message_read_as(scenario->version, &message, observation->data, observation->size)) {
		fputs("the sync's barrier", to);
		return;
	}
	fputs(vq_message_name(message.kind), to);
	if (message.kind == VQ_MESSAGE_NODEINFO && message.about == VQ_DEVICE_NODEID)
		fprintf(to, " about the device: votes %u", message.votes);
	else if (message.kind == VQ_MESSAGE_NODEINFO)
		fprintf(to, " about %s: votes %u, expected %u%s%s%s", nodeid_called(scenario, message.about, id),
			message.votes, message.expected_votes, message.flags & 1 ? ", quorate" : "",
			message.flags & 2 ? ", leaving" : "", message.flags & 4 ? ", waits for all" : "");
	else if (message.kind == VQ_MESSAGE_EXPECTED_VOTES)
		fprintf(to, " %u", message.votes);
	else if (message.kind == VQ_MESSAGE_NODE_VOTES)
		fprintf(to, " of %s: %u", nodeid_called(scenario, message.about, id), message.votes);
	else if (message.kind == VQ_MESSAGE_EXTRA_INFO)
		fprintf(to, " of %u bytes", message.votes);
	else if (message.name) {
		fputc(' ', to);
		put_printable(to, message.name);
	}
}

static void put_node_event(const struct scenario *scenario, const struct observation *observation, FILE *to)
{
	static const char *const phrases[OBSERVE_KIND_COUNT] = {
		[OBSERVE_NODE_UP] = "has started",
		[OBSERVE_NODE_PAUSED] = "is paused",
		[OBSERVE_NODE_RESUMED] = "resumes",
		[OBSERVE_RELOADED] = "has reloaded its configuration",
		[OBSERVE_CANCEL_WFA] = "cancels wait_for_all",
		[OBSERVE_POWER_LOST] = "has lost power",
	};
	static const char *const ends[] = {
		[DOWN_STOP] = "has stopped", [DOWN_CRASH] = "has crashed", [DOWN_ABORT] = "has aborted"};
	char id[NODE_ROOM];

	fprintf(to, "node %s ", node_called(scenario, observation->node, id));
	if (observation->kind == OBSERVE_RELOADED && scenario->daemons) {
		fputs("is asked to reload its configuration", to);
		return;
	}
	if (phrases[observation->kind]) {
		fputs(phrases[observation->kind], to);
		return;
	}
	switch (observation->kind) {
	case OBSERVE_NODE_REFUSED:
	case OBSERVE_NOTICE:
	case OBSERVE_LOG:
		fputs(observation->kind == OBSERVE_NODE_REFUSED ? "refuses to start: " : "logs: ", to);
		put_printable(to, observation->text ? observation->text : "");
		break;
	case OBSERVE_NODE_DOWN:
		fprintf(to, "%s%s%s", ends[observation->number], observation->text ? ": " : "",
			observation->text ? observation->text : "");
		break;
	case OBSERVE_FENCED:
		fprintf(to, "is fenced (%s)", power_name((enum power)observation->number));
		break;
	case OBSERVE_RING:
		fprintf(to, "installs ring %u.%llu: ", observation->ring.nodeid,
			(unsigned long long)observation->ring.seq);
		print_nodeids(scenario, observation->nodes, observation->count, to);
		break;
	case OBSERVE_ACTIVATED:
		fprintf(to, "has finished the sync of ring %u.%llu", observation->ring.nodeid,
			(unsigned long long)observation->ring.seq);
		break;
	case OBSERVE_HELD:
		fputs(observation->number ? "holds the sync for its device" : "releases the sync", to);
		break;
	case OBSERVE_PRIMARY:
		fputs(observation->number ? "reports that it is quorate" : "reports that it is not quorate", to);
		break;
	case OBSERVE_STORED:
		fprintf(to, "stores expected votes %llu", (unsigned long long)observation->number);
		break;
	case OBSERVE_SENT:
		fputs("sends ", to);
		put_message(scenario, observation, to);
		break;
	case OBSERVE_DELIVERED:
		fprintf(to, "gets from %s ", nodeid_called(scenario, (uint32_t)observation->number, id));
		put_message(scenario, observation, to);
		break;
	default:
		fprintf(to, "'s %s timer fires",
			observation->number == VQ_TIMER_DEVICE ? "device" : "last_man_standing");
	}
}

/* False: the event is only for the checker. */
static bool put_totem_event(const struct scenario *scenario, const struct observation *observation, FILE *to)
{
	char id[NODE_ROOM];

	if (observation->number > SRP_OPERATIONAL)
		return false;
	fprintf(to, "node %s ", node_called(scenario, observation->node, id));
	if (observation->number == SRP_GATHER) {
		fputs(observation->text ? "gathers: " : "gathers", to);
		if (observation->text)
			remark_print(scenario, observation->text, to);
	} else {
		fprintf(to, "%s ring %u.%llu",
			observation->number == SRP_RECOVERY ? "recovers for" : "is operational on",
			observation->ring.nodeid, (unsigned long long)observation->ring.seq);
	}
	return true;
}

void wording_reply_values(const struct observation *observation, FILE *to)
{
	if (observation->number != VQ_OK || !observation->reply)
		return;
	if (observation->verb == VERB_GETQUORATE) {
		fputs(observation->reply->info.flags & VQ_INFO_QUORATE ? ": quorate" : ": not quorate", to);
		return;
	}
	fprintf(to, ": total votes %u, expected %u, quorum %u%s", observation->reply->info.total_votes,
		observation->reply->info.highest_expected, observation->reply->info.quorum,
		observation->reply->info.flags & VQ_INFO_QUORATE ? ", quorate" : "");
}

static void put_reply(const struct observation *observation, FILE *to)
{
	const char *error = vq_error_name((int)observation->number);

	fprintf(to, "gets %s from %s", error ? error : "an error", verb_name(observation->verb));
	wording_reply_values(observation, to);
}

static void put_client_event(const struct scenario *scenario, const struct observation *observation, FILE *to)
{
	char name[WORDING_CLIENT_MAX];

	fprintf(to, "%s %s ", client_noun(&scenario->clients[observation->client]),
		wording_client(scenario, observation->client, name));
	switch (observation->kind) {
	case OBSERVE_CALL:
		fprintf(to, "calls %s%s", verb_name(observation->verb),
			observation->inside ? " from inside its callback" : "");
		break;
	case OBSERVE_FAULT:
		fprintf(to, "gets injected error %s in %s", vq_error_name((int)observation->number),
			verb_name(observation->verb));
		break;
	case OBSERVE_REPLY:
		put_reply(observation, to);
		break;
	case OBSERVE_QUEUED:
		fputs("has a queued notification: ", to);
		wording_notification(scenario, observation->notification, to);
		break;
	case OBSERVE_CALLBACK:
		fputs("receives ", to);
		wording_notification(scenario, observation->notification, to);
		break;
	case OBSERVE_CONSUMED:
		fputs("has no function for ", to);
		wording_notification(scenario, observation->notification, to);
		break;
	default:
		fputs("dies", to);
	}
}

bool wording_observation(const struct scenario *scenario, const struct observation *observation, FILE *to)
{
	char id[NODE_ROOM];

	if (account_owner(observation) != NO_ACCOUNT) {
		print_program_event(scenario, observation, to);
		return true;
	}
	if (observation->program_plus_one ||
	    observation->kind == OBSERVE_REQUEST) /* its account has the same in another event */
		return false;
	switch (observation->kind) {
	case OBSERVE_STEP_BEGIN:
		wording_step_number(scenario, observation->step, to);
		fputs(" begins: ", to);
		wording_step(scenario, observation->step, to);
		return true;
	case OBSERVE_STEP_END:
		wording_step_number(scenario, observation->step, to);
		fputs(observation->number ? " ends, the cluster has settled" : " ends", to);
		return true;
	case OBSERVE_RUN_END:
		fputs("the run ends", to);
		return true;
	case OBSERVE_REACH:
		fputs("the network has changed", to);
		return true;
	case OBSERVE_CALL:
	case OBSERVE_REPLY:
		if (observation->automatic && !observation->inside && observation->number <= VQ_OK)
			return false;
		put_client_event(scenario, observation, to);
		return true;
	case OBSERVE_FAULT:
	case OBSERVE_QUEUED:
	case OBSERVE_CALLBACK:
	case OBSERVE_CONSUMED:
	case OBSERVE_CLIENT_DIED:
		put_client_event(scenario, observation, to);
		return true;
	case OBSERVE_REMARK:
		remark_print(scenario, observation->text, to);
		return true;
	case OBSERVE_RESOURCE:
		put_printable(to, observation->text);
		fprintf(to, " %s on node %s", resource_deed_name((enum resource_deed)observation->number),
			node_called(scenario, observation->node, id));
		return true;
	case OBSERVE_SENDER:
		return print_sender_event(scenario, observation, to);
	case OBSERVE_TOTEM:
		return put_totem_event(scenario, observation, to);
	case OBSERVE_SETTING:
	case OBSERVE_PACKET_FAULT:
	case OBSERVE_SPIN:
		return false;
	case OBSERVE_ADMIN_CALL:
		if (!is_refused_reload(observation))
			return false;
		fprintf(to, "node %s has refused the file", node_called(scenario, observation->node, id));
		return true;
	case OBSERVE_DEVICE:
		if (observation->node != UINT32_MAX)
			fprintf(to, "the device of node %s ", node_called(scenario, observation->node, id));
		fputs(observation->text, to);
		return true;
	default:
		put_node_event(scenario, observation, to);
		return true;
	}
}

char *wording_line(const struct scenario *scenario, const struct observation *observation)
{
	struct text_stream stream;
	const bool is_worth_a_line = wording_observation(scenario, observation, text_open(&stream));
	char *text = text_close(&stream);

	if (is_worth_a_line)
		return text;
	free(text);
	return NULL;
}
