/* A moment, and a run, for people. */
#include "sim/replay/show.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text_wrap.h"
#include "sim/replay/moment.h"
#include "sim/base/printable.h"
#include "sim/scenario/node_lists.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/observations.h"
#include "sim/report/words/verdicts.h"
#include "sim/scenario/program_clients.h"
#include "sim/world/look_inside.h"
#include "sim/report/words/failure_details.h"

static uint32_t id_of(const struct replay *replay, uint32_t node)
{
	return replay->scenario->nodes[node].nodeid;
}

void show_step(const struct scenario *scenario, uint32_t step, FILE *to)
{
	wording_step_number(scenario, step, to);
	fputs(" (", to);
	wording_step(scenario, step, to);
	fputc(')', to);
}

void show_where(const struct replay *replay, FILE *to)
{
	uint32_t step = replay_step_at(replay, replay->event);
	char time[FACT_SECONDS_MAX];

	fprintf(to, "event %llu of %llu, %s s, ", (unsigned long long)replay->event,
		(unsigned long long)replay->events, fact_seconds(world_now_ns(replay->stage.world), time));
	if (step == UINT32_MAX)
		fputs("before the first step", to);
	else
		show_step(replay->scenario, step, to);
	fprintf(to, ", %s\n", look_settled(replay->stage.world) ? "settled" : "not settled");
}

/* ---- the run ---- */

bool show_is_bad(const struct verdict *verdict)
{
	return verdict->kind == VERDICT_BREACH || verdict->kind == VERDICT_FINDING ||
	       verdict->kind == VERDICT_HAZARD || verdict->kind == VERDICT_EXPECTATION;
}

const char *show_verdict_kind(const struct verdict *verdict)
{
	static const char *const words[] = {
		[VERDICT_BREACH] = "rule violated",
		[VERDICT_HAZARD] = "hazard",
		[VERDICT_EXPECTATION] = "expectation failed",
		[VERDICT_INERT] = "a step that changed nothing",
		[VERDICT_VACUOUS] = "no step expects anything",
		[VERDICT_FINDING] = "finding",
		[VERDICT_REMARK] = "remark",
		[VERDICT_UNHEARD] = "remark",
		[VERDICT_WARNING] = "warning",
	};

	return words[verdict->kind];
}

static void put_verdict_kind(const struct verdict *verdict, FILE *to)
{
	fputs(show_verdict_kind(verdict), to);
	if (verdict->hazard)
		fprintf(to, " H%u", verdict->hazard);
	if (verdict->rule < check_rule_count)
		fprintf(to, " (%s)", check_rules[verdict->rule].id);
}

void show_steps(const struct replay *replay, FILE *to)
{
	for (uint32_t i = 0; i < replay->scenario->step_count; i++) {
		const struct replay_step *step = &replay->steps[i];
		char number[STEP_NUMBER_MAX], time[FACT_SECONDS_MAX];

		fprintf(to, "%4s  ", step_number(replay->scenario, i, number));
		if (step->begun)
			fprintf(to, "events %llu to %llu, from %s s  ", (unsigned long long)step->before + 1,
				(unsigned long long)step->end, fact_seconds(step->begin_ns, time));
		else
			fputs("not started  ", to);
		wording_step(replay->scenario, i, to);
		fputc('\n', to);
		for (uint32_t k = 0; k < replay->result.verdict_count; k++) {
			const struct verdict *verdict = &replay->result.verdicts[k];

			if (verdict->step != i)
				continue;
			fputs("        ", to);
			put_verdict_kind(verdict, to);
			fprintf(to, " at event %llu\n", (unsigned long long)replay->verdict_events[k]);
		}
	}
}

static void put_lines(FILE *to, const char *label, const char *text)
{
	char *shown = printable_lines_copy(text);

	fprintf(to, "  %-10s", label);
	print_hanging_indent(to, shown, 12);
	free(shown);
}

static void put_details(struct failure_details details, FILE *to)
{
	for (uint32_t i = 0; i < details.count; i++)
		put_lines(to, details.all[i].label, details.all[i].text);
	failure_details_free(&details);
}

static void put_verdict(const struct replay *replay, uint32_t index, FILE *to)
{
	const struct verdict *verdict = &replay->result.verdicts[index];
	struct verdict_words words = verdict_words(replay->scenario, verdict);
	char name[WORDING_CLIENT_MAX], id[NODE_ROOM], time[FACT_SECONDS_MAX];

	put_verdict_kind(verdict, to);
	fprintf(to, " at event %llu, %s s", (unsigned long long)replay->verdict_events[index],
		fact_seconds(verdict->time_ns, time));
	if (verdict->step < replay->scenario->step_count) {
		fputs(", ", to);
		show_step(replay->scenario, verdict->step, to);
	}
	if (verdict->node < replay->scenario->node_count)
		fprintf(to, ", node %s", node_called(replay->scenario, verdict->node, id));
	if (verdict->client < replay->scenario->client_count)
		fprintf(to, ", %s %s", client_noun(&replay->scenario->clients[verdict->client]),
			wording_client(replay->scenario, verdict->client, name));
	fputc('\n', to);
	if (verdict->rule < check_rule_count)
		put_lines(to, "rule", check_rules[verdict->rule].says);
	if (words.expected[0])
		put_lines(to, "expected", words.expected);
	if (words.came[0])
		put_lines(to, "got", words.came);
	if (words.why[0])
		put_lines(to, "why", words.why);
	verdict_words_free(&words);
	if (verdict->programs[0])
		put_details(failure_details(&replay->result, verdict, NULL), to);
	fprintf(to, "  %-10s", "where");
	put_printable(to, scenario_path_at(replay->scenario, verdict->at));
	fprintf(to, ":%u:%u\n", verdict->at.line, position_column(verdict->at));
}

void show_why(const struct replay *replay, FILE *to)
{
	if (replay->result.stuck)
		fprintf(to, "the run ended early: %s\n", replay->result.stuck);
	for (uint32_t i = 0; i < replay->result.verdict_count; i++)
		put_verdict(replay, i, to);
	if (!replay->result.stuck && replay->result.verdict_count == 0)
		fputs("passed: no expectation failed, no rule was violated\n", to);
}

/* ---- a node ---- */

static void put_reached(const struct replay *replay, uint32_t node, FILE *to)
{
	uint32_t *ids = allocate(replay->scenario->node_count, sizeof *ids), count = 0;

	for (uint32_t i = 0; i < replay->scenario->node_count; i++)
		if (look_reaches(replay->stage.world, node, i))
			ids[count++] = id_of(replay, i);
	if (count)
		print_nodeids(replay->scenario, ids, count, to);
	else
		fputs("no node", to);
	free(ids);
}

static void put_core_members(const struct replay *replay, const struct vq *vq, const struct vq_look *look, FILE *to)
{
	uint32_t *ids = allocate(look->member_count, sizeof *ids);

	for (uint32_t i = 0; i < look->member_count; i++)
		ids[i] = vq_look_member(vq, i);
	print_nodeids(replay->scenario, ids, look->member_count, to);
	free(ids);
}

static void show_features(const struct vq *vq, const struct vq_look *look, FILE *to)
{
	static const char *const ties[] = {"", "lowest", "highest", "list"};

	if (look->two_node_on)
		fputs("  two_node            on\n", to);
	if (look->wait_for_all_on || look->wait_for_all_status)
		fprintf(to, "  wait_for_all        %s, %s\n", look->wait_for_all_on ? "on" : "off",
			look->wait_for_all_status ? "still waiting" : "not waiting");
	if (look->last_man_standing_on)
		fprintf(to, "  last_man_standing   on, window %u ms\n", look->last_man_window_ms);
	if (look->tie_breaker != VQ_TIE_NONE) {
		fprintf(to, "  auto_tie_breaker    %s", ties[look->tie_breaker]);
		for (uint32_t i = 0; i < look->listed_count; i++)
			fprintf(to, " %u", vq_look_listed(vq, i));
		fprintf(to, "; last quorate partition %u to %u\n", look->lowest, look->highest);
	}
	if (look->allow_downscale_on)
		fprintf(to, "  allow_downscale     on, down to %u\n", look->downscale_barrier);
	if (look->tracking_on)
		fprintf(to, "  expected_votes_tracking  on, barrier %u\n", look->tracked_barrier);
	if (look->device_name[0] || look->device_votes) {
		fputs("  device              ", to);
		put_printable(to, look->device_name[0] ? look->device_name : "not registered");
		fprintf(to, ", votes %u%s%s\n", look->device_votes, look->device_master_wins ? ", master wins" : "",
			look->device_allowed ? "" : ", not allowed");
	}
}

static void put_flags(uint32_t flags, FILE *to)
{
	bool any = false;

	for (uint32_t i = 0; i < 8; i++)
		if (flags >> i & 1u) {
			fprintf(to, "%s%s", any ? " " : "", moment_flag_names[i]);
			any = true;
		}
	fputs(any ? "" : "none", to);
}

static void show_records(const struct replay *replay, const struct vq *vq, const struct vq_look *look, FILE *to)
{
	char id[NODE_ROOM];

	fputs("  known nodes         state    votes  expected  flags\n", to);
	for (uint32_t i = 0; i < look->record_count; i++) {
		struct vq_look_record record = vq_look_record(vq, i);
		const char *state = wording_node_state(record.state);

		fprintf(to, "    %-17s %-9s%-7u%-10u", nodeid_called(replay->scenario, record.nodeid, id),
			state ? state : "?", record.votes, record.expected_votes);
		put_flags(record.flags, to);
		fputc('\n', to);
	}
}

static void show_core(const struct replay *replay, const struct vq *vq, FILE *to)
{
	static const char *const syncs[] = {
		[VQ_SYNC_NONE] = "none",
		[VQ_SYNC_BEGUN] = "begun: the ring is installed",
		[VQ_SYNC_HELD] = "held: the node waits for the quorum device",
		[VQ_SYNC_PROCESSED] = "processed: the node waits for the other nodes",
	};
	struct vq_look look;

	vq_look(vq, &look);
	fprintf(to, "  quorate             %s: %u of %u votes, quorum %u\n", look.quorate ? "yes" : "no",
		look.total_votes, look.highest_expected, look.quorum);
	fputs("  members             ", to);
	put_core_members(replay, vq, &look, to);
	if (look.ring.seq)
		fprintf(to, " (ring %u.%llu)", look.ring.nodeid, (unsigned long long)look.ring.seq);
	fprintf(to, "\n  sync                %s\n", syncs[look.sync]);
	show_features(vq, &look, to);
	show_records(replay, vq, &look, to);
}

static void show_timers(const struct look_node *node, FILE *to)
{
	char time[FACT_SECONDS_MAX];

	for (uint32_t i = 0; i < VQ_TIMER_COUNT; i++)
		if (node->timer_ns[i] != LOOK_NEVER_NS)
			fprintf(to, "  timer               %s, due at %s s\n", moment_timer_names[i],
				fact_seconds(node->timer_ns[i], time));
}

struct shown_lines {
	FILE *to;
	const struct replay *replay;
};

static void put_waiting(void *ctx, const struct vq_notification *notification)
{
	struct shown_lines *lines = ctx;

	fputs("      not dispatched: ", lines->to);
	wording_notification(lines->replay->scenario, notification, lines->to);
	fputc('\n', lines->to);
}

static void put_told(const struct replay *replay, uint32_t client, FILE *to)
{
	const struct told_client *told = told_client(replay->told, client);
	const struct vq_entry *members = told_members(replay->told, client);

	fputs(told->has_nodelist || told->has_quorum || told->has_expected ? "last notified:" : "no callbacks yet",
	      to);
	if (told->has_nodelist) {
		fputs(" members ", to);
		wording_members(replay->scenario, members, told->member_count, to);
	}
	if (told->has_quorum)
		fprintf(to, "%s %s", told->has_nodelist ? "," : "", told->quorate ? "quorate" : "not quorate");
	if (told->has_expected)
		fprintf(to, "%s expected votes %u", told->has_nodelist || told->has_quorum ? "," : "",
			told->expected_votes);
}

static void show_client(const struct replay *replay, uint32_t client, FILE *to)
{
	static const char *const phases[] = {"not connected", "open", "knows that its daemon is gone", "finalized"};
	struct look_client look = look_client(replay->stage.world, client);
	struct shown_lines lines = {to, replay};
	char name[WORDING_CLIENT_MAX], id[NODE_ROOM];

	fprintf(to, "  %s %s of node %s: %s; ", client_noun(&replay->scenario->clients[client]),
		told_name(replay->told, replay->scenario, client, name),
		node_called(replay->scenario, replay->scenario->clients[client].node, id), phases[look.phase]);
	put_told(replay, client, to);
	if (look.waiting_step != LOOK_NONE)
		fprintf(to, "; %s has no reply yet", verb_name(replay->scenario->steps[look.waiting_step].verb));
	if (look.phase == LOOK_OPEN && !look.connected)
		fputs("; its daemon is gone, but the client has not noticed", to);
	fputc('\n', to);
	look_queue(replay->stage.world, client, put_waiting, &lines);
}

static void show_ring(const struct replay *replay, const struct look_node *node, FILE *to)
{
	struct look_ring ring;
	uint32_t *ids;

	if (node->ring == LOOK_NONE || !look_ring(replay->stage.world, node->ring, &ring))
		return;
	ids = allocate(ring.member_count + 1, sizeof *ids);
	for (uint32_t i = 0; i < ring.member_count; i++)
		ids[i] = id_of(replay, ring.members[i]);
	fprintf(to, "  ring                %u.%llu: ", ring.id.nodeid, (unsigned long long)ring.id.seq);
	print_nodeids(replay->scenario, ids, ring.member_count, to);
	fprintf(to, "%s\n", ring.whole ? "" : " (a member is missing: no message is delivered)");
	free(ids);
}

/* What a real daemon said of itself when the cluster last came to rest. */
static bool is_quorate(const struct replay *replay, uint32_t index, struct vq_info *info)
{
	struct world_view view = world_view(replay->stage.world);

	*info = (struct vq_info){0};
	return view.getinfo(view.world, index, 0, info) == VQ_OK && info->flags & VQ_INFO_QUORATE;
}

static void show_info(const struct replay *replay, uint32_t index, FILE *to)
{
	struct vq_info info;

	fputs(is_quorate(replay, index, &info) ? "quorate" : "not quorate", to);
	fprintf(to, " (%u of %u votes, quorum %u) when the cluster last settled", info.total_votes,
		info.highest_expected, info.quorum);
}

void show_node(const struct replay *replay, uint32_t index, FILE *to)
{
	struct look_node node = look_node(replay->stage.world, index);
	const struct vq *vq = look_core(replay->stage.world, index);
	char id[NODE_ROOM];

	fprintf(to, "node %s is %s, booted %u time%s", node_called(replay->scenario, index, id),
		moment_node_state(&node), node.boots, node.boots == 1 ? "" : "s");
	if (node.config_step != LOOK_NONE) {
		fputs(", with the configuration of ", to);
		wording_step_number(replay->scenario, node.config_step, to);
	}
	fputs("\n  reaches             ", to);
	put_reached(replay, index, to);
	fputc('\n', to);
	show_ring(replay, &node, to);
	if (vq) {
		show_core(replay, vq, to);
	} else if (node.up) {
		fputs("  corosync            ", to);
		show_info(replay, index, to);
		fputc('\n', to);
	}
	show_timers(&node, to);
	if (node.disk_expected_votes)
		fprintf(to, "  on disk             expected votes %u\n", node.disk_expected_votes);
	for (uint32_t i = 0; i < replay->scenario->client_count; i++)
		if (replay->scenario->clients[i].node == index && told_is_shown(replay->told, replay->scenario, i))
			show_client(replay, i, to);
}

/* ---- who ---- */

/* Does what a node believes of its members differ from whom it reaches? */
static bool is_wrong(const struct replay *replay, uint32_t node, const struct vq *vq, const struct vq_look *look)
{
	uint32_t reached = 0;

	for (uint32_t i = 0; i < replay->scenario->node_count; i++) {
		bool believed = false;

		if (!look_reaches(replay->stage.world, node, i))
			continue;
		reached++;
		for (uint32_t k = 0; k < look->member_count && !believed; k++)
			believed = vq_look_member(vq, k) == id_of(replay, i);
		if (!believed)
			return true;
	}
	return reached != look->member_count;
}

static void who_node(const struct replay *replay, uint32_t index, FILE *to)
{
	struct look_node node = look_node(replay->stage.world, index);
	const struct vq *vq = look_core(replay->stage.world, index);
	struct vq_look look;
	char id[NODE_ROOM];

	fprintf(to, "  node %s: ", node_called(replay->scenario, index, id));
	if (!node.up) {
		fputs("down\n", to);
		return;
	}
	fputs(node.paused ? "paused; reaches " : "reaches ", to);
	put_reached(replay, index, to);
	if (!vq) {
		fputs("; ", to);
		show_info(replay, index, to);
		fputc('\n', to);
		return;
	}
	vq_look(vq, &look);
	fputs("; members ", to);
	put_core_members(replay, vq, &look, to);
	fprintf(to, ", %s (%u of %u votes, quorum %u)", look.quorate ? "quorate" : "not quorate", look.total_votes,
		look.highest_expected, look.quorum);
	if (look.sync != VQ_SYNC_NONE)
		fprintf(to, ", in a sync");
	fputs(is_wrong(replay, index, vq, &look) ? "  <- its members differ from the nodes that it reaches\n" : "\n",
	      to);
}

/* Nodes that reach each other, each once, and who of them says that it is quorate. */
static void who_component(const struct replay *replay, uint32_t first, bool *done, FILE *to)
{
	uint32_t *ids = allocate(replay->scenario->node_count, sizeof *ids);
	uint32_t quorate = 0, count = 0;

	for (uint32_t i = first; i < replay->scenario->node_count; i++) {
		const struct vq *vq = look_core(replay->stage.world, i);
		struct vq_info info;

		if (done[i] || !look_reaches(replay->stage.world, first, i))
			continue;
		done[i] = true;
		ids[count++] = id_of(replay, i);
		quorate += vq ? vq_quorate(vq) : is_quorate(replay, i, &info);
	}
	fputs("  partition: ", to);
	print_nodeids(replay->scenario, ids, count, to);
	free(ids);
	if (quorate == count)
		fputs("; quorate\n", to);
	else if (quorate == 0)
		fputs("; not quorate\n", to);
	else
		fprintf(to, "; %u of %u consider themselves quorate\n", quorate, count);
}

void show_who(const struct replay *replay, FILE *to)
{
	bool *done = allocate(replay->scenario->node_count, sizeof *done);
	char id[NODE_ROOM];

	fputs("Which nodes reach each other\n", to);
	for (uint32_t i = 0; i < replay->scenario->node_count; i++)
		if (!done[i] && look_reaches(replay->stage.world, i, i))
			who_component(replay, i, done, to);
	fputs("Each node's view\n", to);
	for (uint32_t i = 0; i < replay->scenario->node_count; i++)
		who_node(replay, i, to);
	if (scenario_is_served(replay->scenario))
		fputs("Which nodes have the quorum server's vote\n", to);
	for (uint32_t i = 0; i < replay->scenario->node_count; i++)
		if (*told_vote(replay->told, i))
			fprintf(to, "  node %s: its device %s\n", node_called(replay->scenario, i, id),
				told_vote(replay->told, i));
	if (replay->scenario->client_count)
		fputs("What each client has received\n", to);
	for (uint32_t i = 0; i < replay->scenario->client_count; i++)
		if (told_is_shown(replay->told, replay->scenario, i))
			show_client(replay, i, to);
	free(done);
}

/* ---- what is due ---- */

static void put_due(void *ctx, const struct look_event *event)
{
	static const char *const words[] = {
		"the ring orders its next message",
		"a message is delivered",
		"rings form",
		"the node runs its part of the sync",
		"the clean stop ends",
		"the daemon fails",
		"a timer fires",
		"dispatches",
		"the scenario continues",
		"a quorum device, its server, the network or a program acts",
	};
	const struct shown_lines *lines = ctx;
	struct look_ring ring;
	char name[WORDING_CLIENT_MAX], id[NODE_ROOM], time[FACT_SECONDS_MAX];

	fprintf(lines->to, "  at %s s  ", fact_seconds(event->time_ns, time));
	if (event->node != LOOK_NONE)
		fprintf(lines->to, "node %s: ", node_called(lines->replay->scenario, event->node, id));
	if (event->client != LOOK_NONE)
		fprintf(lines->to, "%s %s ", client_noun(&lines->replay->scenario->clients[event->client]),
			wording_client(lines->replay->scenario, event->client, name));
	fputs(words[event->kind], lines->to);
	if (event->timer != LOOK_NONE)
		fprintf(lines->to, " (%s)", moment_timer_names[event->timer]);
	if (event->number != LOOK_NONE)
		fprintf(lines->to, ", number %u", event->number);
	if (event->ring != LOOK_NONE && look_ring(lines->replay->stage.world, event->ring, &ring))
		fprintf(lines->to, " (ring %u.%llu)", ring.id.nodeid, (unsigned long long)ring.id.seq);
	fputc('\n', lines->to);
}

void show_due(const struct replay *replay, FILE *to)
{
	struct shown_lines lines = {to, replay};

	fputs("Pending events\n", to);
	look_events(replay->stage.world, put_due, &lines);
}

/* ---- what happened ---- */

static void put_line(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct shown_lines *lines = ctx;
	char *text = wording_line(lines->replay->scenario, observation), time[FACT_SECONDS_MAX];

	(void)view;
	if (text)
		fprintf(lines->to, "%6llu  %s s  %s\n", (unsigned long long)lines->replay->event + 1,
			fact_seconds(observation->time_ns, time), text);
	free(text);
}

void show_log(struct replay *replay, uint64_t first, uint64_t last, FILE *to)
{
	struct shown_lines lines = {to, replay};

	replay_go(replay, first);
	while (replay->event < last && replay_next(replay, (struct observer){.ctx = &lines, .observe = put_line}))
		;
}
