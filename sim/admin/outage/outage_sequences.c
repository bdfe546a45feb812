#include "sim/admin/outage/outage_sequences.h"

#include <stdarg.h>
#include <stdcountof.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/cib/cib_values.h"
#include "sim/admin/outage/outcome.h"
#include "sim/base/yaml_text.h"

#define SEQUENCES_MAX 512u
#define UNTIL_REBOOT 999u /* a failure count that outlasts the run */
#define MONITOR_MAX_S 3600u
#define RESTART_S 10u     /* of a resource whose operations take the default time */
#define FENCE_LOOP_S 240u /* a split that is long enough for several rounds of fencing and rebooting */
#define GROUPS_MAX 6u     /* groups in which a service is made to fail; more add time but little information */
#define CLONES_MAX 3u     /* clones of which an instance is made to fail */
#define STOPS_MAX 12u     /* additional services whose stop is made to fail */

struct sequence_generator {
	struct outcome *outcome;
	const struct outage_plan *plan;
	struct sequence_script *scripts;
	uint64_t cost_ms; /* of the runs planned so far */
};

static const char *copy_text(struct outcome *outcome, const char *text)
{
	return arena_text(&outcome->memory, text);
}

/* ---- writing the scenario ---- */

struct sequence_writer {
	const struct sequence_generator *generator;
	FILE *to;
	uint32_t step; /* index of the next step */
};

__attribute__((format(printf, 2, 3))) static void write_step(struct sequence_writer *writer, const char *format, ...)
{
	va_list values;

	fputs("  - ", writer->to);
	va_start(values, format);
	vfprintf(writer->to, format, values);
	va_end(values);
	fputs("\n    settle: false\n", writer->to);
	writer->step++;
}

static uint32_t id_of(const struct sequence_writer *writer, uint32_t node)
{
	return writer->generator->outcome->node_ids[node];
}

/* Separates the nodes in the mask from the others. */
static void write_partition(struct sequence_writer *writer, uint32_t partition)
{
	char text[OUTAGE_NODES_MAX * 14 + 16] = "[[";
	uint32_t count = writer->generator->outcome->node_count;

	for (uint32_t side = 0; side < 2; side++) {
		for (uint32_t node = 0, written = 0; node < count; node++)
			if ((partition >> node & 1) != side)
				sprintf(text + strlen(text), "%s%u", written++ ? ", " : "", id_of(writer, node));
		strcat(text, side ? "]]" : "], [");
	}
	write_step(writer, "partition: %s", text);
}

/* A service's node is not known in advance, so the command runs on all nodes; it has no effect on the others. */
static void write_failure(struct sequence_writer *writer, const struct outage_event *event, const char *action,
			  uint32_t times)
{
	const struct cib_service *config = &writer->generator->outcome->services.services[event->service];

	for (uint32_t node = 0; node < writer->generator->outcome->node_count; node++)
		if (event->node == OUTAGE_NONE || event->node == node)
			write_step(writer, "run: {node: %u, command: [votesim-agent, fail, \"%s\", %s, \"%u\"%s]}",
				   id_of(writer, node), config->id, action, times,
				   config->kind == CIB_PROMOTABLE ? ", primary" : "");
}

/* With --fencing-network same, a partition also makes the fencing devices unreachable. */
static void write_lost_devices(struct sequence_writer *writer, uint32_t partition)
{
	if (writer->generator->plan->reach != REACH_SAME)
		return;
	for (uint32_t node = 0; node < writer->generator->outcome->node_count; node++)
		if (partition >> node & 1)
			write_step(
				writer,
				"run: {node: %u, command: [votesim-agent, order, fencing, \"*\", %s, \"20\", \"1\"]}",
				id_of(writer, node), writer->generator->outcome->nodes[node]);
}

/* qnetd notices a lost node after the device's timeout, and after 150 s at most. */
static uint32_t device_delay_s(const struct scenario *cluster)
{
	const struct vq_config *config = cluster->device ? cluster->nodes[0].config : NULL;
	uint32_t timeout_s = config && config->given & VQ_KEY_DEVICE_TIMEOUT ? config->device_timeout_ms / 1000 : 0;

	return timeout_s < 150 ? timeout_s : 150;
}

/* How long a monitor's first run can lag behind the start of its resource. */
static uint32_t first_monitor_s(const struct cib *cib)
{
	uint32_t most_ms = 0;

	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		const char *name = cib_get(at, "name");
		uint32_t ms = cib_time_ms(cib_get(at, strcmp(name, "start-delay") == 0 ? "value" : "start-delay"));

		if (cib_has(at, "interval-origin") || strcmp(name, "interval-origin") == 0)
			return MONITOR_MAX_S;
		most_ms = ms > most_ms ? ms : most_ms;
	}
	return most_ms / 1000;
}

/* The next monitor operation detects the first failure; the one that follows each restart detects the others. */
static uint32_t detection_delay_s(const struct outcome *outcome, const struct outage_event *event)
{
	uint32_t interval_s = outcome->services.services[event->service].monitor_ms / 1000;
	uint32_t again_s = RESTART_S + outcome->extra_wait_s + first_monitor_s(&outcome->cib);

	interval_s = interval_s < MONITOR_MAX_S ? interval_s : MONITOR_MAX_S;
	again_s = again_s < interval_s ? again_s : interval_s;
	return interval_s + (event->times ? event->times - 1 : 0) * again_s + (uint32_t)SEQUENCE_MONITOR_SLACK_S;
}

/* Can a fenced node that reboots during a split fence the others in turn? */
static bool can_loop(const struct outcome *outcome)
{
	return outcome->fences &&
	       (outcome->lone_node == LONE_QUORATE || cib_find_note(&outcome->cib, "no-quorum-policy") != NULL);
}

/* Long enough for the cluster to finish reacting to the event. */
static uint32_t wait_after_s(const struct sequence_generator *generator, const struct outage_event *event)
{
	enum outage_kind kind = event->kind;
	uint32_t wait_s = kind == OUTAGE_ONE_BACK ? 150 : 90;
	static const uint32_t waits_s[OUTAGE_KIND_COUNT] = {[OUTAGE_BRIEF_SPLIT] = OUTAGE_BRIEF_SPLIT_S,
							    [OUTAGE_POWER_LOSS] = 30,
							    [OUTAGE_STOP_FAILS] = 1,
							    [OUTAGE_FENCING_SILENT] = 1};

	if (kind < OUTAGE_KIND_COUNT && waits_s[kind])
		return waits_s[kind];
	if ((kind == OUTAGE_ISOLATE || kind == OUTAGE_EVEN_SPLIT) && can_loop(generator->outcome))
		wait_s = FENCE_LOOP_S;
	return wait_s + generator->outcome->extra_wait_s + device_delay_s(generator->plan->cluster) +
	       (event->service != OUTAGE_NONE ? detection_delay_s(generator->outcome, event) : 0);
}

static void write_event(struct sequence_writer *writer, const struct outage_event *event)
{
	switch (event->kind) {
	case OUTAGE_CRASH:
		write_step(writer, "crash: %u", id_of(writer, event->node));
		break;
	case OUTAGE_SHUTDOWN:
		write_step(writer, "stop: %u", id_of(writer, event->node));
		break;
	case OUTAGE_STANDBY:
		write_step(writer,
			   "run: {node: %u, command: [crm_attribute, --lifetime, forever, --name, standby, --update, "
			   "\"on\"]}",
			   id_of(writer, event->node));
		break;
	case OUTAGE_RETURN:
	case OUTAGE_ONE_BACK:
		write_step(writer, "start: %u", id_of(writer, event->node));
		break;
	case OUTAGE_ISOLATE:
	case OUTAGE_EVEN_SPLIT:
	case OUTAGE_BRIEF_SPLIT:
		write_lost_devices(writer, event->partition);
		write_partition(writer, event->partition);
		break;
	case OUTAGE_HEAL:
		if (writer->generator->plan->reach == REACH_SAME)
			write_step(writer, "run: {node: %u, command: [votesim-agent, forget]}", id_of(writer, 0));
		write_step(writer, "heal: all");
		break;
	case OUTAGE_POWER_LOSS:
		write_step(writer, "crash: all");
		break;
	case OUTAGE_SERVICE_FAILS:
		write_failure(writer, event, event->times ? "monitor" : "check",
			      event->times ? event->times : UNTIL_REBOOT);
		break;
	case OUTAGE_DISCONNECT:
		write_step(writer, "run: {node: %u, command: [votesim-agent, disconnect]}",
			   id_of(writer, event->node));
		break;
	case OUTAGE_STOP_FAILS:
		write_failure(writer, event, "stop", UNTIL_REBOOT);
		break;
	case OUTAGE_FENCING_SILENT:
		write_step(writer,
			   "run: {node: %u, command: [votesim-agent, order, fencing, \"*\", \"*\", \"20\", \"1\"]}",
			   id_of(writer, 0));
		break;
	case OUTAGE_KIND_COUNT:
		break;
	}
	write_step(writer, "wait: %us", wait_after_s(writer->generator, event));
}

/* Temporary states such as maintenance are set once everything is running. */
static void write_temporary_states(struct sequence_writer *writer)
{
	const struct cib *cib = &writer->generator->outcome->cib;
	bool is_any = false;

	for (uint32_t i = 0; i < cib->note_count; i++) {
		if (cib->notes[i].set_command == NULL)
			continue;
		fprintf(writer->to, "  - run: {node: %u, command: ", id_of(writer, 0));
		yaml_put_text(cib->notes[i].set_command, writer->to);
		fputs("}\n    settle: false\n", writer->to);
		writer->step++;
		is_any = true;
	}
	if (is_any)
		write_step(writer, "wait: 5s");
}

static void write_pacemaker(const struct outcome *outcome, FILE *to)
{
	fputs("pacemaker: {cib: cib.xml, agents: stand-ins", to);
	for (uint32_t i = 0; i < outcome->duration_count; i++) {
		fputs(i ? ", " : ", durations: [", to);
		yaml_put_text(outcome->durations[i], to);
	}
	fputs(outcome->duration_count ? "]}\n" : "}\n", to);
}

static const char *write_scenario(struct sequence_generator *generator, const struct outcome_sequence *sequence,
				  struct sequence_script *script)
{
	struct text_stream stream;
	struct sequence_writer writer = {.generator = generator, .to = text_open(&stream)};
	const char *copy;

	fprintf(writer.to, "scenario: %s\ntags: [programs]\ncluster: {corosync_conf: corosync.conf}\n",
		sequence->name);
	write_pacemaker(generator->outcome, writer.to);
	fputs("steps:\n  - start: {nodes: all, together: true}\n  - wait: 5s\n", writer.to);
	writer.step = 2;
	write_temporary_states(&writer);
	for (uint32_t i = 0; i < sequence->event_count; i++) {
		script->steps[i] = writer.step;
		write_event(&writer, &sequence->events[i]);
	}
	script->last = writer.step;
	write_step(&writer, "wait: 1s");
	copy = copy_text(generator->outcome, text_close(&stream));
	free(stream.text);
	return copy;
}

/* ---- events ---- */

static struct outage_event on_node(enum outage_kind kind, uint32_t node)
{
	return (struct outage_event){kind, node, OUTAGE_NONE, 0,
				     kind == OUTAGE_ISOLATE || kind == OUTAGE_BRIEF_SPLIT ? UINT32_C(1) << node : 0};
}

static struct outage_event on_all(enum outage_kind kind, uint32_t partition)
{
	return (struct outage_event){kind, OUTAGE_NONE, OUTAGE_NONE, 0, partition};
}

static struct outage_event on_service(enum outage_kind kind, uint32_t service, uint32_t times)
{
	return (struct outage_event){kind, OUTAGE_NONE, service, times, 0};
}

/* Only a quorate partition fences, unless no-quorum-policy says otherwise. */
static bool can_both_act(const struct outcome *outcome, enum outage_kind kind)
{
	return outcome->node_count == 2 || kind == OUTAGE_EVEN_SPLIT ||
	       cib_find_note(&outcome->cib, "no-quorum-policy") != NULL;
}

/* When both partitions act, the seed decides which fences first, or which is quicker during a brief split. */
static bool is_race(const struct outcome *outcome, enum outage_kind kind)
{
	return can_both_act(outcome, kind) &&
	       (kind == OUTAGE_BRIEF_SPLIT ||
		(outcome->fences && (kind == OUTAGE_ISOLATE || kind == OUTAGE_EVEN_SPLIT)));
}

/* ---- the time budget ---- */

#define BUDGET_MS 150000u /* CPU budget in quick mode */
#define SEQUENCES_MIN 8u  /* always run: the common failures of two nodes */
/* The same limits for a CIB with its temporary states; most of the budget goes to the runs without them. */
#define BRIEF_BUDGET_MS 40000u
#define BRIEF_SEQUENCES_MIN 3u

/* Measured on a processor of 2020. */
uint32_t sequences_run_ms(const struct outcome *outcome)
{
	return outcome->node_count * (1600 + 180 * outcome->services.count);
}

#define USUAL_WAITS_S 180u /* of the runs that sequences_run_ms() describes */
#define START_COST_S 90u   /* starting the cluster costs as much as this long a wait */

/* Long monitor intervals and fencing delays make runs longer. A sequence with a race counts once per seed. */
static uint64_t sequence_cost_ms(const struct sequence_generator *generator, const struct outage_event *events,
				 uint32_t count, bool has_race)
{
	uint64_t waits_s = 0;

	for (uint32_t i = 0; i < count; i++)
		waits_s += wait_after_s(generator, &events[i]);
	waits_s = waits_s > USUAL_WAITS_S ? waits_s : USUAL_WAITS_S;
	return (START_COST_S + waits_s) * sequences_run_ms(generator->outcome) / (START_COST_S + USUAL_WAITS_S) *
	       (has_race ? generator->plan->seeds : 1);
}

static bool within_budget(const struct sequence_generator *generator, uint64_t cost_ms)
{
	const struct outcome *outcome = generator->outcome;

	return !generator->plan->is_quick ||
	       outcome->sequence_count < (outcome->is_brief ? BRIEF_SEQUENCES_MIN : SEQUENCES_MIN) ||
	       generator->cost_ms + cost_ms < (outcome->is_brief ? BRIEF_BUDGET_MS : BUDGET_MS);
}

/* Returns the sequence's index, or OUTAGE_NONE if it is over budget. `first`: see struct sequence_script. */
__attribute__((format(printf, 5, 6))) static uint32_t add(struct sequence_generator *generator,
							  const struct outage_event *events, uint32_t count,
							  uint32_t first, const char *format, ...)
{
	struct outcome *outcome = generator->outcome;
	struct outcome_sequence *sequence = &outcome->sequences[outcome->sequence_count];
	struct sequence_script *script = &generator->scripts[outcome->sequence_count];
	char name[1024];
	va_list values;
	bool has_race = false;
	uint64_t cost_ms;

	for (uint32_t i = 0; i < count; i++)
		has_race |= is_race(outcome, events[i].kind);
	cost_ms = sequence_cost_ms(generator, events, count, has_race);
	if (outcome->sequence_count == SEQUENCES_MAX || !within_budget(generator, cost_ms)) {
		outcome->omitted++;
		return OUTAGE_NONE;
	}
	generator->cost_ms += cost_ms;
	va_start(values, format);
	vsnprintf(name, sizeof name, format, values);
	va_end(values);
	memcpy(script->events, events, count * sizeof *events);
	script->first = first;
	script->has_race = has_race;
	*sequence = (struct outcome_sequence){
		.name = copy_text(outcome, name),
		.event_count = count,
		.events = script->events,
		.runs = arena_take(&outcome->memory, generator->plan->seeds, sizeof *sequence->runs),
		.redundant_with = OUTAGE_NONE};
	sequence->scenario = write_scenario(generator, sequence, script);
	return outcome->sequence_count++;
}

#define ADD(generator, first, events, ...) add(generator, events, countof(events), first, __VA_ARGS__)

static void add_network(struct sequence_generator *generator, uint32_t *cuts)
{
	const struct outcome *outcome = generator->outcome;
	uint32_t half = (UINT32_C(1) << outcome->node_count / 2) - 1;

	if (outcome->node_count == 2 || outcome->node_count > 3)
		cuts[0] = ADD(generator, OUTAGE_NONE,
			      ((struct outage_event[]){on_all(OUTAGE_EVEN_SPLIT, half), on_all(OUTAGE_HEAL, 0)}),
			      "split");
	for (uint32_t node = 0; outcome->node_count > 2 && node < outcome->node_count; node++)
		cuts[node] = ADD(generator, OUTAGE_NONE,
				 ((struct outage_event[]){on_node(OUTAGE_ISOLATE, node), on_all(OUTAGE_HEAL, 0)}),
				 "cut-off-%s", outcome->nodes[node]);
}

static void add_crashes(struct sequence_generator *generator, uint32_t *crashes)
{
	const struct outcome *outcome = generator->outcome;

	for (uint32_t node = 0; node < outcome->node_count; node++)
		crashes[node] =
			ADD(generator, OUTAGE_NONE,
			    ((struct outage_event[]){on_node(OUTAGE_CRASH, node), on_node(OUTAGE_RETURN, node)}),
			    "crash-%s", outcome->nodes[node]);
}

static void add_planned(struct sequence_generator *generator, enum outage_kind kind, const char *name)
{
	for (uint32_t node = 0; node < generator->outcome->node_count; node++)
		ADD(generator, OUTAGE_NONE, ((struct outage_event[]){on_node(kind, node)}), "%s-%s", name,
		    generator->outcome->nodes[node]);
}

static void add_power_losses(struct sequence_generator *generator, uint32_t first, uint32_t end)
{
	for (uint32_t node = first; node < end; node++)
		ADD(generator, OUTAGE_NONE,
		    ((struct outage_event[]){on_all(OUTAGE_POWER_LOSS, 0), on_node(OUTAGE_ONE_BACK, node)}),
		    "power-loss-%s-back", generator->outcome->nodes[node]);
}

static void add_rare_node_failures(struct sequence_generator *generator)
{
	const struct outcome *outcome = generator->outcome;

	/* With two nodes, isolating either one is the same split. */
	for (uint32_t node = 0; node < (outcome->node_count == 2 ? 1 : outcome->node_count); node++)
		ADD(generator, OUTAGE_NONE,
		    ((struct outage_event[]){on_node(OUTAGE_BRIEF_SPLIT, node), on_all(OUTAGE_HEAL, 0)}),
		    "short-cut-%s", outcome->nodes[node]);
	for (uint32_t node = 0; outcome->fences && node < outcome->node_count; node++)
		ADD(generator, OUTAGE_NONE,
		    ((struct outage_event[]){on_all(OUTAGE_FENCING_SILENT, 0), on_node(OUTAGE_CRASH, node)}),
		    "no-fencing-crash-%s", outcome->nodes[node]);
}

/*
 * The service of a group that is made to fail: the last one that is not a clone, because those before it must move
 * with it. Services with a monitor are preferred, since other failures go undetected.
 */
static uint32_t service_of(const struct cib_services *services, uint32_t together)
{
	uint32_t found = OUTAGE_NONE;

	for (uint32_t i = 0; i < services->count; i++)
		if (services->services[i].colocation == together && services->services[i].kind != CIB_CLONE &&
		    (found == OUTAGE_NONE || services->services[i].monitor_ms ||
		     !services->services[found].monitor_ms))
			found = i;
	return found;
}

/* The service hangs instead of dying, because a dead one would need no stop. */
static void add_stop_failure(struct sequence_generator *generator, uint32_t service)
{
	ADD(generator, OUTAGE_NONE,
	    ((struct outage_event[]){on_service(OUTAGE_STOP_FAILS, service, 0),
				     on_service(OUTAGE_SERVICE_FAILS, service, 0)}),
	    "%s-fails-and-does-not-stop", generator->outcome->services.services[service].id);
}

/* Each service has its own stop operation, whose failure the CIB may tell Pacemaker to ignore. */
static void add_other_stops(struct sequence_generator *generator)
{
	const struct cib_services *services = &generator->outcome->services;

	for (uint32_t i = 0, added = 0; i < services->count && added < STOPS_MAX; i++) {
		const struct cib_service *service = &services->services[i];

		if (service->kind == CIB_CLONE || service->monitor_ms == 0 ||
		    service_of(services, service->colocation) == i)
			continue;
		added++;
		add_stop_failure(generator, i);
	}
}

/* `first` and `end` count only the groups that have a service to fail. */
static void add_services(struct sequence_generator *generator, uint32_t first, uint32_t end)
{
	const struct cib_services *services = &generator->outcome->services;

	for (uint32_t group = 0, seen = 0; group < services->colocation_count && seen < end; group++) {
		uint32_t service = service_of(services, group);
		const char *id = service == OUTAGE_NONE ? "" : services->services[service].id;

		if (service == OUTAGE_NONE || seen++ < first)
			continue;
		ADD(generator, OUTAGE_NONE, ((struct outage_event[]){on_service(OUTAGE_SERVICE_FAILS, service, 1)}),
		    "%s-fails", id);
		if (generator->outcome->is_brief)
			continue;
		ADD(generator, OUTAGE_NONE, ((struct outage_event[]){on_service(OUTAGE_SERVICE_FAILS, service, 3)}),
		    "%s-fails-3-times", id);
		add_stop_failure(generator, service);
	}
}

static bool can_fail_instance(const struct cib_service *service, bool of_connectivity)
{
	return of_connectivity
		       ? service->can_disconnect
		       : service->kind == CIB_CLONE && service->monitor_ms != 0 && !service->tests_connectivity;
}

/* The last monitored member stands for its clone. One test of connectivity stands for all. */
static bool is_made_to_fail(const struct outcome *outcome, uint32_t index, bool of_connectivity)
{
	const struct cib_service *service = &outcome->services.services[index];

	for (uint32_t i = index + 1; i < outcome->services.count; i++) {
		const struct cib_service *later = &outcome->services.services[i];

		if (can_fail_instance(later, of_connectivity) &&
		    (of_connectivity || later->colocation == service->colocation))
			return false;
	}
	return can_fail_instance(service, of_connectivity);
}

static void add_instance_failures(struct sequence_generator *generator, uint32_t service, bool of_connectivity)
{
	const struct outcome *outcome = generator->outcome;

	for (uint32_t node = 0; node < outcome->node_count; node++) {
		const struct outage_event event = {of_connectivity ? OUTAGE_DISCONNECT : OUTAGE_SERVICE_FAILS, node,
						   service, of_connectivity ? 0 : 3, 0};

		add(generator, &event, 1, OUTAGE_NONE, "%s-%s-on-%s", outcome->services.services[service].id,
		    of_connectivity ? "disconnected" : "fails-3-times", outcome->nodes[node]);
	}
}

/* These sequences show whether the other services leave the node, so there must be some. */
static void add_clones(struct sequence_generator *generator, bool of_connectivity)
{
	const struct outcome *outcome = generator->outcome;
	uint32_t clones = 0, added = 0;

	for (uint32_t i = 0; i < outcome->services.count; i++)
		clones += outcome->services.services[i].kind == CIB_CLONE;
	for (uint32_t i = 0; i < outcome->services.count && clones < outcome->services.count && added < CLONES_MAX;
	     i++)
		if (is_made_to_fail(outcome, i, of_connectivity)) {
			add_instance_failures(generator, i, of_connectivity);
			added++;
		}
}

/* A second failure while the first persists. */
static void add_pairs(struct sequence_generator *generator, const uint32_t *cuts, const uint32_t *crashes)
{
	const struct outcome *outcome = generator->outcome;

	for (uint32_t one = 0; one < outcome->node_count; one++)
		for (uint32_t other = 0; other < outcome->node_count; other++) {
			if (one == other)
				continue;
			ADD(generator, crashes[one],
			    ((struct outage_event[]){on_node(OUTAGE_CRASH, one), on_node(OUTAGE_CRASH, other),
						     on_node(OUTAGE_RETURN, one)}),
			    "crash-%s-then-%s", outcome->nodes[one], outcome->nodes[other]);
			if (outcome->node_count > 2)
				ADD(generator, cuts[one],
				    ((struct outage_event[]){on_node(OUTAGE_ISOLATE, one),
							     on_node(OUTAGE_CRASH, other), on_all(OUTAGE_HEAL, 0)}),
				    "cut-off-%s-then-crash-%s", outcome->nodes[one], outcome->nodes[other]);
		}
}

const struct sequence_script *sequences_generate(struct outcome *outcome, const struct outage_plan *plan)
{
	uint32_t cuts[OUTAGE_NODES_MAX], crashes[OUTAGE_NODES_MAX];
	uint32_t early_losses = outcome->node_count == 2 ? 2 : 1; /* one of more nodes rarely has quorum */
	struct sequence_generator generator = {
		outcome, plan, arena_take(&outcome->memory, SEQUENCES_MAX, sizeof *generator.scripts), 0};

	outcome->sequences = arena_take(&outcome->memory, SEQUENCES_MAX, sizeof *outcome->sequences);
	add_network(&generator, cuts);
	add_crashes(&generator, crashes);
	if (outcome->is_brief) {
		add_services(&generator, 0, GROUPS_MAX);
		return generator.scripts;
	}
	/* The budget may end anywhere, so each kind of failure comes before the repetitions of another. */
	add_power_losses(&generator, 0, early_losses);
	add_services(&generator, 0, 1);
	add_clones(&generator, true);
	add_rare_node_failures(&generator);
	add_services(&generator, 1, GROUPS_MAX);
	add_clones(&generator, false);
	add_power_losses(&generator, early_losses, outcome->node_count);
	add_other_stops(&generator);
	add_planned(&generator, OUTAGE_SHUTDOWN, "shutdown");
	add_planned(&generator, OUTAGE_STANDBY, "standby");
	if (plan->events > 1)
		add_pairs(&generator, cuts, crashes);
	return generator.scripts;
}
