#include "sim/judge/requests/power_losses.h"

#include <string.h>

#include "sim/judge/judge.h"
#include "sim/judge/programs/fault_steps.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/requests/instance_words.h"

#define TOGETHER_NS (100 * SCENARIO_MS) /* one step takes that long for its nodes, if the clock runs */
#define GROUPS_SHOWN 3u
#define STANDARD_ERROR 2u

static uint64_t oldest_loss(const struct power_losses *power)
{
	return power->count > POWER_LOSSES_KEPT ? power->count - POWER_LOSSES_KEPT : 0;
}

static const struct power_loss *loss_at(const struct power_losses *power, uint64_t number)
{
	return &power->losses[number % POWER_LOSSES_KEPT];
}

/* ---- observations ---- */

/* NULL: there is none. */
static struct power_loss *latest_loss_of(struct power_losses *power, uint32_t instance)
{
	for (uint64_t i = power->count; i-- > oldest_loss(power);)
		if (loss_at(power, i)->instance == instance)
			return &power->losses[i % POWER_LOSSES_KEPT];
	return NULL;
}

static void note_start(const struct judge *judge, struct power_losses *power, uint32_t instance)
{
	const uint32_t program = (uint32_t)judge->seen->context;
	const struct seen_node *node = judge_node(judge, judge->scenario->programs[program].node);
	struct restart_watch *watch = &power->instances[instance];
	struct power_loss *loss = latest_loss_of(power, instance);

	*watch = (struct restart_watch){watch->has_lost_power, .starts = watch->starts + 1};
	if (loss && !loss->back_ns)
		loss->back_ns = judge->seen->time_ns;
	power->retried &= ~instance_bit(instance);
	if (watch->has_lost_power && watch->starts > 1 && node->up && node->quorate && !node->paused &&
	    !node->in_sync && !instance_faults(judge, program))
		power->retried |= instance_bit(instance);
}

static void note_line(struct restart_watch *watch, const struct observation *seen)
{
	if (!watch->has_lost_power || !*seen->text)
		return;
	*watch->last_line = '\0';
	copy_cut(seen->number == STANDARD_ERROR ? watch->last_error : watch->last_line, SENDER_LINE_BYTES,
		 seen->text);
}

static void note_instance(const struct judge *judge, struct power_losses *power, uint32_t instance)
{
	if (observed_life_changes(judge) & LIFE_STARTS)
		note_start(judge, power, instance);
	else if (judge->seen->kind == OBSERVE_PROGRAM_LINE)
		note_line(&power->instances[instance], judge->seen);
	else if (programs_are_ending(judge))
		power->retried = 0;
}

static void note_discarded(struct power_loss *loss, const char *what)
{
	if (loss && strcmp(what, "nothing") != 0)
		copy_cut(loss->discarded, sizeof loss->discarded, what);
}

/* Whatever happens to a living instance may be why it exits. */
static void excuse_if_living(const struct judge *judge, struct power_losses *power, uint32_t instance)
{
	if (instance_lives(instance_record(judge, sender_instances(judge->scenario).first + instance)))
		power->retried &= ~instance_bit(instance);
}

static void note_node(const struct judge *judge, struct power_losses *power, uint32_t instance)
{
	const struct observation *seen = judge->seen;

	if (seen->kind == OBSERVE_POWER_LOST) {
		power->losses[power->count++ % POWER_LOSSES_KEPT] =
			(struct power_loss){seen->time_ns, .instance = instance};
		power->instances[instance] = (struct restart_watch){.has_lost_power = 1};
		power->retried &= ~instance_bit(instance);
	} else if (seen->kind == OBSERVE_RING || (seen->kind == OBSERVE_PRIMARY && !seen->number)) {
		excuse_if_living(judge, power, instance);
	} else if (seen->kind == OBSERVE_LOG && strncmp(seen->text, DISCARDED_TEXT, strlen(DISCARDED_TEXT)) == 0) {
		note_discarded(latest_loss_of(power, instance), seen->text + strlen(DISCARDED_TEXT));
	}
}

void power_observe(const struct judge *judge, struct power_losses *power)
{
	const struct observation *seen = judge->seen;
	const struct program_range instances = sender_instances(judge->scenario);
	const uint32_t instance = sender_instance_on(judge->scenario, seen->node);
	const struct step *step = seen->kind == OBSERVE_STEP_BEGIN ? judge_step(judge, seen->step) : NULL;

	if (step) {
		for (uint32_t i = 0; i < instances.count && step_is_fault(step); i++)
			excuse_if_living(judge, power, i);
	} else if (is_about_instance(seen)) {
		if (range_has_program(instances, (uint32_t)seen->context))
			note_instance(judge, power, (uint32_t)seen->context - instances.first);
	} else if (instance < REQUEST_INSTANCES_MAX) {
		note_node(judge, power, instance);
	}
}

void power_note_running(struct power_losses *power, uint64_t instances)
{
	power->retried &= ~instances;
	for (; instances; instances &= instances - 1)
		power->instances[__builtin_ctzll(instances)].has_lost_power = 0;
}

uint64_t power_futile_supervisors(const struct judge *judge, const struct power_losses *power, uint64_t instances)
{
	const struct program_range programs = sender_instances(judge->scenario);
	uint64_t futile = 0;

	for (uint32_t i = 0; i < programs.count; i++) {
		const struct instance_record *record = instance_record(judge, programs.first + i);

		if (instances >> i & 1 && power->instances[i].has_lost_power && record->causes.has_connected_before &&
		    !record->causes.has_connected && record->process_ended_ns > record->started_ns &&
		    record->process_ended_ns + sender_grace_ns(judge->scenario) / 2 > judge->seen->time_ns)
			futile |= instance_bit(i);
	}
	return futile;
}

/* ---- texts ---- */

struct outage { /* the losses of one moment */
	const struct power_losses *power;
	uint64_t first, end;
	uint64_t instances;
};

static struct outage outage_around(const struct power_losses *power, uint64_t number)
{
	const uint64_t lost_ns = loss_at(power, number)->lost_ns;
	struct outage outage = {power, number, number, 0};

	while (outage.first > oldest_loss(power) && loss_at(power, outage.first - 1)->lost_ns + TOGETHER_NS > lost_ns)
		outage.first--;
	while (outage.end < power->count && loss_at(power, outage.end)->lost_ns < lost_ns + TOGETHER_NS)
		outage.end++;
	for (uint64_t i = outage.first; i < outage.end; i++)
		outage.instances |= instance_bit(loss_at(power, i)->instance);
	return outage;
}

static void append_nodes(char text[512], const struct judge *judge, uint64_t instances)
{
	const uint32_t count = (uint32_t)__builtin_popcountll(instances);

	if (count > 1 && count == sender_instances(judge->scenario).count)
		say(text, "all nodes");
	else
		append_instances(text, judge, instances);
}

static void append_discarded(char text[512], const struct judge *judge, const struct outage *outage)
{
	uint64_t listed = 0;
	uint32_t groups = 0;

	for (uint64_t i = outage->first; i < outage->end && groups < GROUPS_SHOWN; i++) {
		const struct power_loss *loss = loss_at(outage->power, i);
		uint64_t alike = 0;

		if (!*loss->discarded || listed & instance_bit(loss->instance))
			continue;
		for (uint64_t k = i; k < outage->end; k++)
			if (strcmp(loss_at(outage->power, k)->discarded, loss->discarded) == 0)
				alike |= instance_bit(loss_at(outage->power, k)->instance);
		say(text, "\n");
		append_nodes(text, judge, alike);
		say(text, " discarded %s", loss->discarded);
		listed |= alike;
		groups++;
	}
	if (!listed)
		say(text, "\nno disk discarded anything");
}

/* The earliest return among these instances; NULL: none has returned. */
static const struct power_loss *first_return(const struct outage *outage, uint64_t instances)
{
	const struct power_loss *first = NULL;

	for (uint64_t i = outage->first; i < outage->end; i++) {
		const struct power_loss *loss = loss_at(outage->power, i);

		if (instances & instance_bit(loss->instance) && loss->back_ns &&
		    (!first || loss->back_ns < first->back_ns))
			first = loss;
	}
	return first;
}

static void append_returns(char text[512], const struct judge *judge, const struct outage *outage)
{
	const struct power_loss *first;
	uint64_t waiting = outage->instances;

	for (uint32_t groups = 0; groups < GROUPS_SHOWN && (first = first_return(outage, waiting)); groups++) {
		const struct power_loss *next;
		uint64_t together = 0;

		while ((next = first_return(outage, waiting)) && next->back_ns < first->back_ns + 10 * TOGETHER_NS) {
			together |= instance_bit(next->instance);
			waiting &= ~together;
		}
		say_text(text, groups ? ", then " : "\n");
		append_nodes(text, judge, together);
		append_time(text, groups ? " at " : " returned at ", first->back_ns);
	}
}

static void append_outage(char text[512], const struct judge *judge, const struct outage *outage)
{
	uint32_t later = 0;

	append_nodes(text, judge, outage->instances);
	append_time(text, " lost power at ", loss_at(outage->power, outage->first)->lost_ns);
	for (uint64_t i = outage->end; i < outage->power->count; i = outage_around(outage->power, i).end)
		later++;
	if (later)
		say(text, "; %u more power loss%s followed", later, later == 1 ? "" : "es");
	append_discarded(text, judge, outage);
	append_returns(text, judge, outage);
}

void power_describe_loss(char text[512], const struct judge *judge, const struct power_losses *power,
			 uint64_t after_ns)
{
	uint64_t number = oldest_loss(power);
	struct outage outage;

	if (!power->count)
		return;
	while (number + 1 < power->count && loss_at(power, number)->lost_ns < after_ns)
		number++;
	outage = outage_around(power, number);
	append_outage(text, judge, &outage);
}

void power_describe_damage(char text[512], const struct judge *judge, const struct power_losses *power,
			   uint32_t instance)
{
	const struct power_loss *found = NULL;

	for (uint64_t i = oldest_loss(power); i < power->count; i++) {
		const struct power_loss *loss = loss_at(power, i);

		if (loss->instance == instance && (!found || *loss->discarded || !*found->discarded))
			found = loss;
	}
	if (found)
		power_describe_loss(text, judge, power, found->lost_ns);
}
