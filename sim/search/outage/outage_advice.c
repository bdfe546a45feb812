/* What to do about a finding: it follows from what the run shows and from the settings. */
#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/search/outage/outage_text.h"

static bool has_note(const struct tell *tell, const char *code)
{
	for (uint32_t i = 0; i < tell->outcome->cib.note_count; i++)
		if (strcmp(tell->outcome->cib.notes[i].code, code) == 0)
			return true;
	return false;
}

static struct tell_advice in_words(const char *words)
{
	return (struct tell_advice){.words = words};
}

/* mend: see struct tell_advice. */
static struct tell_advice beforehand(const char *words, const char *command, const char *mend)
{
	return (struct tell_advice){.words = words, .command = command, .mend = mend};
}

/* After the failure, and that ends it. */
static struct tell_advice by_hand(const char *words, const char *command)
{
	return (struct tell_advice){.words = words, .command = command, .ends_it = true};
}

/* What could help, the likeliest first; the last one can always be given. */
struct advices {
	uint32_t count;
	struct tell_advice list[TELL_ADVICES_MAX];
};

static void give_advice(struct advices *advices, struct tell_advice advice)
{
	if (advices->count < TELL_ADVICES_MAX)
		advices->list[advices->count++] = advice;
}

static struct tell_advice stop_without_quorum(const char *words)
{
	return beforehand(words, "pcs property set no-quorum-policy=stop", "property no-quorum-policy=stop");
}

static struct tell_advice with_fencing(void)
{
	return beforehand(
		"Set up fencing: each side then makes sure that the other is off before it starts anything. "
		"Which devices there are:",
		"pcs stonith list", "fencing");
}

static void about_twice(struct tell *tell, struct advices *advices)
{
	if (!tell->outcome->fences)
		give_advice(advices, with_fencing());
	if (has_note(tell, "no-quorum-policy"))
		give_advice(advices, stop_without_quorum("Let only the part with quorum go on."));
	if (has_note(tell, "fabric-fencing"))
		give_advice(
			advices,
			in_words("Fencing by storage protects data, and leaves addresses and all else running. Add "
				 "a device that turns nodes off, or let the watchdog reset a node without its "
				 "storage: fence_mpath and fence_scsi have a script for that."));
	give_advice(advices,
		    in_words(tell->outcome->fences ? "Fencing is on and came too late, or not at all: see who was "
						     "turned off, and when."
						   : "No setting that votesim knows ends that."));
}

/* It would take a lead away again, now and then. */
static bool has_random_delay(const struct outcome *outcome, const char *device)
{
	const struct cib_element *element = device ? cib_by_id(outcome->cib.root, device) : NULL;

	return element && cib_pair(&outcome->cib, element, "instance_attributes", "pcmk_delay_max");
}

/* The one that is to live is the user's to choose: the first that runs something stands for it. */
static uint32_t winner_of(const struct tell *tell)
{
	uint32_t home = 0;

	for (uint32_t i = 0; i < tell->group_count; i++)
		home |= tell->groups[i].everywhere ? 0 : tell->groups[i].home;
	return home ? (uint32_t)__builtin_ctz(home) : 0;
}

static bool ends_node(const struct cib *cib, const char *device, const char *node)
{
	const char *at = cib_fence_device(cib, node);

	while (at != NULL && strcmp(at, device) != 0)
		at = cib_next_fence_device(cib, at, node);
	return at != NULL;
}

/* Of each device that ends the winner: Pacemaker may take any. */
static const char *let_devices_wait(struct tell *tell, uint32_t winner)
{
	const struct outcome *outcome = tell->outcome;
	const char *name = outcome->nodes[winner], *text = "";

	for (const char *device = cib_fence_device(&outcome->cib, name); device != NULL;
	     device = cib_next_fence_device(&outcome->cib, device, name))
		text = tell_text(tell,
				 ends_node(&outcome->cib, device, outcome->nodes[!winner])
					 ? "%s%spcs stonith update %s %s'pcmk_delay_base=%s:10s'"
					 : "%s%spcs stonith update %s %spcmk_delay_base=10s",
				 text, *text ? " && " : "", device,
				 has_random_delay(outcome, device) ? "pcmk_delay_max= " : "", name);
	return *text ? text : "pcs stonith update DEVICE pcmk_delay_base=10s";
}

static struct tell_advice wait_for(struct tell *tell, uint32_t node)
{
	return beforehand(
		tell_text(tell,
			  "Choose the node that is to win, for example %s, and let the device that turns it off wait "
			  "10 s. By then %s has turned the other node off.",
			  tell->nodes[node], tell->nodes[node]),
		let_devices_wait(tell, node), tell_text(tell, "delay %s=10", tell->outcome->nodes[node]));
}

static void about_duel(struct tell *tell, struct advices *advices)
{
	if (has_note(tell, "no-quorum-policy"))
		give_advice(
			advices,
			stop_without_quorum("A node that was turned off comes back, needs no quorum, and turns the "
					    "other one off, again and again. Let a node without quorum stop first:"));
	give_advice(advices, wait_for(tell, winner_of(tell)));
	give_advice(advices, in_words("No setting that votesim knows ends that: see who was turned off, and when."));
}

static void about_again(const struct tell *tell, struct advices *advices)
{
	if (has_note(tell, "no-quorum-policy"))
		give_advice(
			advices,
			stop_without_quorum("Who comes back needs no quorum, and turns the other one off. Let a node "
					    "without quorum stop first:"));
	give_advice(advices, beforehand("Something fails anew each time that a node is back. Keep it from joining "
					"until the cause is mended, and ask what fails:",
					"crm_mon --one-shot --inactive --failcounts", NULL));
}

/* Copies that wait for others on all nodes. */
static void about_restart(struct tell *tell, const struct tell_finding *finding, struct advices *advices)
{
	const struct cib *cib = &tell->outcome->cib;
	const char *command = "", *name = "";

	for (uint32_t group = 0; group < tell->group_count; group++)
		for (uint32_t i = 0; finding->groups[group] && i < tell->groups[group].count; i++) {
			const struct cib_service *service =
				&tell->outcome->services.services[tell->groups[group].services[i]];
			const struct cib_element *clone = cib_by_id(cib->root, service->top);

			if (service->kind != CIB_CLONE || clone == NULL || strcmp(service->top, name) == 0 ||
			    cib_is_true(cib_value(cib, clone, "meta_attributes", "interleave")))
				continue;
			name = service->top;
			command = tell_text(tell, "%s%spcs resource meta %s interleave=true", command,
					    *command ? " && " : "", name);
		}
	if (*command != '\0')
		give_advice(advices,
			    beforehand("Let each copy wait for those on its own node alone:", command, "interleave"));
	give_advice(advices, beforehand("Ask Pacemaker what it would restart, and for what:",
					"crm_simulate --live-check", NULL));
}

/* Nodes that the story took from the others, up to and with this event. */
static uint32_t hit_nodes(const struct tell *tell, const struct tell_finding *finding)
{
	const struct outcome_story *story = &tell->outcome->stories[finding->story];
	uint32_t nodes = 0;

	for (uint32_t i = 0; i <= finding->event; i++)
		if (story->events[i].kind == OUTAGE_CRASH || story->events[i].kind == OUTAGE_CUT_OFF)
			nodes |= 1u << story->events[i].node;
	return nodes;
}

static bool was_fenced(const struct tell *tell, const struct tell_finding *finding, uint32_t nodes)
{
	const struct outcome_play *play = &tell->outcome->stories[finding->story].plays[finding->play];

	for (uint32_t i = 0; i < play->down_count; i++)
		if (play->downs[i].fenced && nodes >> play->downs[i].node & 1)
			return true;
	return false;
}

/* Others that are off for sure: Pacemaker believes people. */
static const char *confirm(struct tell *tell, uint32_t nodes)
{
	const char *text = "";

	for (uint32_t node = 0; node < tell->outcome->node_count; node++)
		if (nodes >> node & 1)
			text = tell_text(tell, "%s%sstonith_admin --confirm %s", text, *text ? " && " : "",
					 tell->outcome->nodes[node]);
	return text;
}

static struct tell_advice about_one_back(struct tell *tell, uint32_t node)
{
	static const char cancel[] = "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1";
	uint32_t others = ((1u << tell->outcome->node_count) - 1) & ~(1u << node);

	if (tell->outcome->node_count > 2)
		return in_words(tell_text(
			tell,
			"One of %u nodes has no quorum, so it starts nothing. Start more of them: more than "
			"half are enough.",
			tell->outcome->node_count));
	return by_hand(
		tell_text(tell,
			  "A node that starts alone cannot know whether the other one runs, and waits for it. Start "
			  "that one, too. Only if you are sure that it is off, tell %s so:",
			  tell->nodes[node]),
		tell->outcome->fences ? tell_text(tell, "%s && %s", cancel, confirm(tell, others)) : cancel);
}

/* The monitor of a service that Pacemaker does not start again when it fails; NULL: it does. */
static const struct cib_element *giving_up(const struct tell *tell, const char *service)
{
	static const char *const reactions[] = {"ignore", "block", "stop"};
	const struct cib_element *top = cib_by_id(tell->outcome->cib.root, service);

	for (const struct cib_element *at = top; at != NULL; at = cib_walk(at, top))
		for (size_t i = 0; cib_is(at, "op") && i < sizeof(reactions) / sizeof(*reactions); i++)
			if (strcmp(cib_get(at, "name"), "monitor") == 0 &&
			    strcmp(cib_get(at, "on-fail"), reactions[i]) == 0)
				return at;
	return NULL;
}

static struct tell_advice about_failure(struct tell *tell, const struct outage_event *event)
{
	const struct cib_service *service = &tell->outcome->services.services[event->service];
	const struct cib_element *monitor = giving_up(tell, service->id);
	bool hangs = event->times == 0;

	if (service->monitor_ms == 0 && service->kind == CIB_PROMOTABLE)
		return beforehand(tell_text(tell,
					    "Nobody notices that: the primary of %s has no monitor. "
					    "Without a role a monitor looks "
					    "after replicas alone. Give it one:",
					    service->id),
				  tell_text(tell, "pcs resource op add %s monitor interval=9s role=%s", service->id,
					    cib_promoted_role(&tell->outcome->cib)),
				  tell_text(tell, "monitor %s=9", service->id));
	if (service->monitor_ms == 0)
		return beforehand(
			tell_text(tell, "Nobody notices that: %s has no monitor. Give it one:", service->id),
			tell_text(tell, "pcs resource op add %s monitor interval=10s", service->id),
			tell_text(tell, "monitor %s=10", service->id));
	if (monitor != NULL)
		return by_hand(tell_text(tell,
					 "Pacemaker does not start it again: its monitor has on-fail=%s (line %u). "
					 "Once the cause is mended:",
					 cib_get(monitor, "on-fail"), monitor->line),
			       "crm_resource --cleanup");
	if (!hangs)
		return by_hand("It has failed too often on the nodes that may run it. Once the cause is mended:",
			       "crm_resource --cleanup");
	if (!tell->outcome->fences)
		return beforehand("What cannot be stopped here is started nowhere else. With fencing "
				  "Pacemaker turns the node off instead. Without: stop it by hand, then:",
				  "crm_resource --cleanup", "fencing");
	return beforehand("What cannot be stopped here is started nowhere else, and no device has turned the "
			  "node off. Stop it by hand, then:",
			  "crm_resource --cleanup", NULL);
}

/* Standby, maintenance and the like, which are meant to keep things as they are. */
static bool is_held_back(const struct tell *tell)
{
	for (uint32_t i = 0; i < tell->outcome->cib.note_count; i++) {
		const struct cib_note *note = &tell->outcome->cib.notes[i];

		if (note->temporary != NULL && strncmp(note->code, "cli-", 4) != 0)
			return true;
	}
	return false;
}

static bool has_second_level(const struct cib *cib)
{
	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if (cib_is(at, "fencing-level") && atoi(cib_get(at, "index")) > 1)
			return true;
	return false;
}

/* As far as constraints say that without a rule. */
static bool may_run(const struct cib *cib, const struct cib_service *service, const char *node)
{
	const struct cib_element *symmetric = cib_property(cib, "symmetric-cluster");
	bool may = symmetric == NULL || strcmp(cib_get(symmetric, "value"), "false") != 0;

	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		const char *score = cib_get(at, "score");

		if (!cib_is(at, "rsc_location") || strcmp(cib_get(at, "node"), node) != 0 ||
		    (strcmp(cib_get(at, "rsc"), service->id) != 0 && strcmp(cib_get(at, "rsc"), service->top) != 0))
			continue;
		if (strcmp(score, "-INFINITY") == 0)
			return false;
		may |= *score != '-';
	}
	return may;
}

/* The first service that stays down for want of another node that may run it; NULL: there is none. */
static const struct cib_service *bound_to(const struct tell *tell, const struct tell_finding *finding, uint32_t lost)
{
	const struct outcome *outcome = tell->outcome;
	const struct outcome_play *play = &outcome->stories[finding->story].plays[finding->play];

	for (uint32_t i = 0; i < play->away_count && lost != 0; i++) {
		const struct cib_service *service = &outcome->services.services[play->aways[i].service];
		uint32_t node = 0;

		while (node < outcome->node_count &&
		       (lost >> node & 1 || !may_run(&outcome->cib, service, outcome->nodes[node])))
			node++;
		if (node == outcome->node_count)
			return service;
	}
	return NULL;
}

static struct tell_advice about_nowhere(struct tell *tell, const struct tell_finding *finding)
{
	const struct outage_event *events = tell->outcome->stories[finding->story].events;
	const struct outage_event *event = &events[finding->event];
	const struct cib_service *bound;
	uint32_t hit = hit_nodes(tell, finding);

	if (event->kind == OUTAGE_ONE_BACK)
		return about_one_back(tell, event->node);
	if (finding->lacks_quorum)
		return in_words(
			"Too few nodes are left for quorum, so they start nothing. Start more of them: more than "
			"half are enough.");
	if (is_held_back(tell) && !finding->waits)
		return in_words("Somebody has told Pacemaker to leave things as they are: see the states of "
				"the moment. Until these end, it is up to you.");
	if (event->kind == OUTAGE_SERVICE_FAILS)
		return about_failure(tell, event);
	if (tell->outcome->fences && hit != 0 && !was_fenced(tell, finding, hit))
		return by_hand(
			has_second_level(&tell->outcome->cib)
				? "Pacemaker waits until a fencing device has said that the node is off, and here "
				  "those "
				  "of every fencing level are silent. By hand, if you are sure that the node is off:"
				: "Pacemaker waits until a fencing device has said that the node is off. One that "
				  "loses "
				  "its power with the node never does: add a second device with power of its own, as "
				  "a "
				  "fencing level. By hand, if you are sure that the node is off:",
			confirm(tell, hit));
	bound = bound_to(tell, finding, hit);
	if (bound != NULL)
		return in_words(
			tell_text(tell,
				  "No other node may run %s: its location constraints say so. Let them allow a "
				  "second node.",
				  bound->id));
	return beforehand("Ask Pacemaker on a node that is left why it does not start it:", "crm_resource --why",
			  NULL);
}

/* An order that Pacemaker turns round may keep it from moving anything. */
static void about_orders(struct tell *tell, const struct tell_finding *finding, struct advices *advices)
{
	const struct cib *cib = &tell->outcome->cib;

	for (uint32_t i = 0; !finding->waits && i < cib->note_count; i++)
		if (strcmp(cib->notes[i].code, "two-way-order") == 0)
			give_advice(
				advices,
				beforehand(
					tell_text(tell,
						  "Pacemaker decides to move it, and waits for itself: the order %s "
						  "also holds the other way round.",
						  cib->notes[i].id),
					cib->notes[i].pcs, tell_text(tell, "one-way %s", cib->notes[i].id)));
}

static bool has_utilization(const struct tell *tell, const struct tell_finding *finding)
{
	for (uint32_t group = 0; group < tell->group_count; group++)
		for (uint32_t i = 0; finding->groups[group] && i < tell->groups[group].count; i++) {
			const struct cib_element *service =
				cib_by_id(tell->outcome->cib.root,
					  tell->outcome->services.services[tell->groups[group].services[i]].id);

			if (service != NULL && cib_child(service, "utilization") != NULL)
				return true;
		}
	return false;
}

/* Whether nodes are too small is told by a trial: without the strategy Pacemaker does not look. */
static void about_room(const struct tell *tell, const struct tell_finding *finding, struct advices *advices)
{
	const struct cib_element *strategy = cib_property(&tell->outcome->cib, "placement-strategy");

	if (!finding->waits && strategy != NULL && strcmp(cib_get(strategy, "value"), "default") != 0 &&
	    has_utilization(tell, finding))
		give_advice(
			advices,
			beforehand("The nodes that are left have no room for that: together all need more than their "
				   "capacity. Give them more, or have fewer services; priority says which ones go "
				   "first. Or let Pacemaker start all, whatever they need:",
				   "pcs property set placement-strategy=default",
				   "property placement-strategy=default"));
}

static void about_stale(const struct tell *tell, const struct tell_finding *finding, struct advices *advices)
{
	/* One that was turned off came back, needed no quorum, and ended the node with the newer data. */
	if (has_note(tell, "no-quorum-policy") && !finding->waits)
		give_advice(advices,
			    stop_without_quorum("Let a node that is alone wait for the others, which may have "
						"newer data."));
	if (finding->waits)
		give_advice(advices,
			    in_words("This is no matter of Pacemaker's: the primary must confirm no write that "
				     "the other node lacks. DRBD: protocol C, and fencing "
				     "resource-and-stonith. PostgreSQL: synchronous_standby_names."));
	else
		give_advice(advices,
			    in_words("Let a node that starts alone wait for the others: wait_for_all: 1 in the "
				     "section quorum of corosync.conf. By hand: start the node first that was "
				     "the last primary."));
}

uint32_t tell_advices(struct tell *tell, const struct tell_finding *finding, struct tell_advice *list)
{
	struct advices advices = {0};

	switch (finding->trouble) {
	case TELL_TWICE:
		about_twice(tell, &advices);
		break;
	case TELL_DUEL:
		about_duel(tell, &advices);
		break;
	case TELL_AGAIN:
		about_again(tell, &advices);
		break;
	case TELL_NOWHERE:
		about_room(tell, finding, &advices);
		about_orders(tell, finding, &advices);
		give_advice(&advices, about_nowhere(tell, finding));
		break;
	case TELL_RESTART:
		about_restart(tell, finding, &advices);
		break;
	default:
		about_stale(tell, finding, &advices);
		break;
	}
	memcpy(list, advices.list, advices.count * sizeof(*list));
	return advices.count;
}

/* Sentences that end where a command would stand. */
static const char *put_sentences(struct tell *tell, const char *before, const char *words)
{
	size_t size = strlen(words);

	return tell_text(tell, "%s %.*s.", before, (int)(size - 1), words);
}

struct tell_advice tell_all_advices(struct tell *tell, const struct tell_advice *list, uint32_t count)
{
	struct tell_advice all = {.words = "It takes more than one change.", .command = ""};
	uint32_t also = 0;

	for (uint32_t i = 0; i < count; i++) {
		if (list[i].mend == NULL)
			continue;
		if (all.mend == NULL)
			all.mend = list[i].mend;
		else
			all.also[also++] = list[i].mend;
		all.words = put_sentences(tell, all.words, list[i].words);
		all.command = tell_text(tell, "%s%s%s", all.command, *all.command ? " && " : "", list[i].command);
	}
	if (also == 0)
		all.mend = NULL;
	return all;
}

struct tell_advice tell_advice(struct tell *tell, const struct tell_finding *finding)
{
	struct tell_advice list[TELL_ADVICES_MAX];
	uint32_t count = tell_advices(tell, finding, list);

	if (finding->advice == TELL_ALL_ADVICES)
		return tell_all_advices(tell, list, count);
	if (finding->advice < count)
		return list[finding->advice];
	return beforehand("No setting that votesim knows mends that: ask Pacemaker on a node that is left.",
			  "crm_resource --why", NULL);
}

const char *tell_tried(struct tell *tell, const struct tell_finding *finding)
{
	bool in_place = tell_advice(tell, finding).mend != NULL;

	if (finding->helps != TELL_HELPS)
		return NULL;
	if (finding->still_down == NULL)
		return in_place ? "with that in place the same failure does no harm"
				: "after that everything runs again";
	return tell_text(tell,
			 in_place ? "with that in place the same failure does less harm: %s"
				  : "after that all runs again but %s",
			 finding->still_down);
}

const char *tell_chance(struct tell *tell)
{
	const struct outcome *outcome = tell->outcome;

	for (uint32_t node = 0; outcome->node_count == 2 && node < 2; node++)
		for (const char *device = cib_fence_device(&outcome->cib, outcome->nodes[node]); device != NULL;
		     device = cib_next_fence_device(&outcome->cib, device, outcome->nodes[node]))
			if (has_random_delay(outcome, device))
				return tell_text(
					tell,
					"Either node may be the one that is left, by chance: %s waits for a random "
					"time (pcmk_delay_max). To choose the node, give its device a "
					"pcmk_delay_base instead.",
					device);
	return NULL;
}
