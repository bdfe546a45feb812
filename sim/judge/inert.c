/*
 * Faults that changed nothing, such as the crash of a node that is down. They are no failure, but are told.
 */
#include <string.h>

#include "sim/judge/blamed_step.h"
#include "sim/judge/injected_faults.h"

void inert_effect(const struct judge *judge, enum effect effect)
{
	struct check *check = judge->check;

	check->effects |= effect;
	if (effect == EFFECT_RING)
		check->untold.first = 0;
}

/* Its corosync may have stopped before. */
void inert_power_lost(const struct judge *judge)
{
	inert_effect(judge, EFFECT_DOWN);
}

void inert_server(const struct judge *judge)
{
	static const uint32_t effects[DEVICE_DEED_COUNT] = {[SERVER_STARTS] = EFFECT_UP,
							    [SERVER_ENDS] = EFFECT_DOWN | EFFECT_DIED,
							    [SERVER_PAUSES] = EFFECT_PAUSED,
							    [SERVER_RESUMES] = EFFECT_RESUMED,
							    /* what heals may have been the way to it alone */
							    [DEVICE_FINDS_SERVER] = EFFECT_RING};

	judge->check->effects |= effects[judge->seen->number];
}

/* The effects of which a step must have one; 0: it is no fault. */
static uint32_t fault_wanted(const struct step *step)
{
	switch (step->verb) {
	case VERB_START:
	case VERB_RESTART:
		return EFFECT_UP;
	case VERB_STOP:
	case VERB_CRASH:
		return EFFECT_DOWN;
	case VERB_PAUSE:
		return EFFECT_PAUSED;
	case VERB_RESUME:
		return EFFECT_RESUMED;
	case VERB_KILL:
		return EFFECT_DIED;
	case VERB_LINK: /* packets that are late or lost need not change a ring */
		return step->link_has_up && !step->link_has_number && !step->server ? EFFECT_RING : 0;
	case VERB_PARTITION:
	case VERB_HEAL:
		return step->server ? 0 : EFFECT_RING; /* paths to the server of quorum devices are on no ring */
	default:
		return 0;
	}
}

/* The server of quorum devices is a machine with real programs alone. */
static bool is_for_programs(const struct judge *judge, const struct step *step)
{
	return step->server && !judge->scenario->device;
}

static bool has_programs(const struct scenario *scenario, uint32_t node)
{
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (scenario->programs[i].node == node && scenario->programs[i].name)
			return true;
	return scenario->pacemaker != NULL;
}

static void warn_of_reboot(const struct judge *judge, const struct step *step)
{
	bool spares_programs = step->located != NULL;
	struct verdict verdict;

	for (uint32_t i = 0; i < step->nodes.count; i++)
		spares_programs |= has_programs(judge->scenario, step->nodes.index[i]);
	if (!spares_programs || !judge_warning(judge, &verdict, WARNING_MACHINE_STAYS_UP, step->at))
		return;
	say(verdict.came, "'reboot' restarts only corosync: the machine stays up, with its programs, /run and /tmp");
	warning_report(judge, &verdict,
		       "to reboot the machine, use the steps 'stop', 'crash' and 'start'; to restart corosync, write "
		       "'restart'");
}

void inert_begin(const struct judge *judge)
{
	const struct step *step = judge_step(judge, judge->seen->step);

	judge->check->effects = 0;
	if (step && step->verb == VERB_RESTART && strcmp(step_label(step), "reboot") == 0)
		warn_of_reboot(judge, step);
	if (step && !is_for_programs(judge, step) && fault_wanted(step) == EFFECT_RING)
		unnoticed_begin(judge);
}

/* ---- words ---- */

static void say_nodes(const struct judge *judge, const struct step *step, char came[512])
{
	char why[WHY_MAX] = "";
	uint32_t node = step->nodes.index[0];

	if (step->verb != VERB_START)
		why_silent_before(judge, node, why);
	if (*why)
		say_text(came, why);
	else if (step->verb == VERB_START && judge->check->real_at && !judge_node(judge, node)->up)
		say(came, "node " NODE_ID " does not accept connections", judge->scenario->nodes[node].nodeid);
	else if (step->verb == VERB_START)
		say(came, "node " NODE_ID " is already running", judge->scenario->nodes[node].nodeid);
	else
		say(came, "node " NODE_ID " is not paused", judge->scenario->nodes[node].nodeid);
}

/* That these nodes have refused to start is told at the step that was to start them. */
static bool were_refused(const struct judge *judge, const struct step *step)
{
	if (step->verb == VERB_START || !step->nodes.count)
		return false;
	for (uint32_t i = 0; i < step->nodes.count; i++) {
		const struct seen_node *node = judge_node(judge, step->nodes.index[i]);

		if (node->up || node->boot || !node->refusal)
			return false;
	}
	return true;
}

static void tell_idle(const struct judge *judge, const struct step *step)
{
	char came[512] = "";

	if (were_refused(judge, step))
		return;
	if (step->verb == VERB_KILL)
		say(came, "client %s is not running", judge->scenario->clients[step->client].name);
	else if (step->verb == VERB_HEAL)
		say(came, "the network is not partitioned");
	else if (step->verb == VERB_PARTITION)
		say(came, "the network is already partitioned this way");
	else if (step->verb == VERB_LINK)
		say(came, step->link_up ? "this link is already up" : "this link is already down");
	else if (step->nodes.count)
		say_nodes(judge, step, came);
	else if (step->server)
		say(came, step->verb == VERB_START ? "the server is already running" : "the server is not running");
	else
		say(came, "it changed nothing");
	judge_note(judge, VERDICT_INERT, judge->check->step, "", came);
}

/* ---- the end of a step, and of the run ---- */

/* A node that is down starts where the network has put it: that is an effect too. */
static bool some_node_is_down(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->scenario->node_count; i++)
		if (!judge_node(judge, i)->up)
			return true;
	return false;
}

/* Delays and losses of single paths end with a heal, too, as do the faults of disks. */
static bool heals_a_link(const struct judge *judge, const struct step *step)
{
	if (step->verb != VERB_HEAL)
		return false;
	for (uint32_t i = judge->check->step; i-- > 0 && judge->scenario->steps[i].verb != VERB_HEAL;)
		if (judge->scenario->steps[i].verb == VERB_LINK || judge->scenario->steps[i].verb == VERB_DISK)
			return true;
	return false;
}

/* A node dies in the midst of what the step has begun. */
static bool goes_on_in_next_step(const struct judge *judge)
{
	uint32_t next = judge->check->step + 1;

	return next < judge->scenario->step_count && judge->scenario->steps[next].packet;
}

void inert_end(const struct judge *judge)
{
	struct check *check = judge->check;
	const struct step *step = judge_step(judge, check->step);
	bool settled = judge->seen->number == 1;
	uint32_t want = step && !is_for_programs(judge, step) ? fault_wanted(step) : 0;

	if (want == EFFECT_RING && goes_on_in_next_step(judge))
		return;
	if (want != EFFECT_RING && judge_step(judge, check->step + 1) && step[1].during) /* its effect may follow */
		return;
	if (want == EFFECT_RING) {
		if (!some_node_is_down(judge) && !(check->effects & EFFECT_RING) && !unnoticed_add(judge) &&
		    !heals_a_link(judge, step))
			tell_idle(judge, step);
	} else if (want && settled && !(check->effects & want)) {
		tell_idle(judge, step);
	}
	if (settled)
		unnoticed_settled(judge);
}

void inert_run_end(const struct judge *judge)
{
	unnoticed_run_end(judge);
	injected_faults_run_end(judge);
}
