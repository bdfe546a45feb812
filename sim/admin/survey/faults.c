/*
 * Devices, their server and totem go by clocks: each fault is tried at moments that are spread over one round of them.
 */
#include "sim/admin/survey/faults.h"

#include <string.h>

#include "sim/conf/conf_values.h"
#include "sim/search/explore/probe.h"

#define RUNS 80u
#define RUNS_OF_MANY 16u /* nodes, whose runs take longer */
#define MANY 8u

struct fault_asking {
	struct page_trial trial;
	uint64_t round_ns; /* of the slowest clock */
	uint64_t idle_ns;  /* before the first moment that is tried */
	uint32_t runs;
	bool alone; /* the server has ended */
};

/* ---- what came ---- */

static void add_to_span(struct span *span, uint64_t time_ns)
{
	if (!span->count || time_ns < span->least_ns)
		span->least_ns = time_ns;
	if (time_ns > span->most_ns)
		span->most_ns = time_ns;
	span->count++;
}

static void tell_fault(struct fault_told *told, enum who who, uint64_t until_on_ns)
{
	told->who = !told->asked || told->who == who ? who : WHO_DEPENDS;
	told->asked = true;
	if (who != WHO_NOBODY)
		add_to_span(&told->until_on, until_on_ns);
}

static void note_failover(const struct page_trial *trial, struct fault_told *told)
{
	const struct node_range all = {0, trial->node_count};

	if (trial_going(trial, all))
		add_to_span(&told->until_any, trial_until_on_ns(trial, all));
	else
		told->can_stall = true;
}

static enum who who_of(uint32_t going, uint32_t count, enum who all)
{
	return going == 0 ? WHO_NOBODY : going == count ? all : WHO_SOME;
}

static enum who who_of_parts(const struct page_trial *trial)
{
	uint32_t half = faults_first_part(trial->node_count), rest = trial->node_count - half;
	uint32_t first = trial_going(trial, (struct node_range){0, half});
	uint32_t second = trial_going(trial, (struct node_range){half, rest});

	if (first && second)
		return WHO_BOTH_PARTS;
	return first ? who_of(first, half, WHO_FIRST_PART) : who_of(second, rest, WHO_SECOND_PART);
}

/* ---- faults ---- */

/* To the moment of that run, with the server as it is asked about. */
static void go_to(struct fault_asking *asking, uint32_t run)
{
	uint64_t wait_ns = (asking->alone ? 0 : asking->idle_ns) + asking->round_ns * run / asking->runs;
	bool is_silent = (asking->trial.node_count < asking->runs ? run / asking->trial.node_count : run) % 2;

	trial_restart(&asking->trial);
	/* A server whose host is off can delay a sync for longer than one that has exited. Each node meets both. */
	if (asking->alone)
		trial_server(&asking->trial, is_silent ? SERVER_FALLS_SILENT : SERVER_DIES);
	if (wait_ns)
		trial_wait(&asking->trial, wait_ns);
}

/* Each run hits another node, until all had their turn. */
static uint32_t node_of_run(const struct fault_asking *asking, uint32_t run)
{
	uint32_t n = asking->trial.node_count;

	return n <= asking->runs ? run % n : run * n / asking->runs;
}

/* Until when does the node that is cut off say that it is quorate? */
static void note_cut_off(const struct page_trial *trial, struct fault_told *told, uint32_t hit, uint64_t others_on_ns)
{
	const struct trial_node *node = &trial->nodes[hit];
	uint64_t off_ns = node->says_since_ns - trial->event_ns;

	if (node->says_quorate || node->says_since_ns < trial->event_ns)
		return;
	add_to_span(&told->until_off, off_ns);
	if (others_on_ns && off_ns > others_on_ns)
		add_to_span(&told->both, off_ns - others_on_ns);
}

static void hit_node(struct fault_asking *asking, struct fault_told *told, enum fault fault)
{
	struct page_trial *trial = &asking->trial;
	struct node_range all = {0, trial->node_count};

	for (uint32_t run = 0; run < asking->runs; run++) {
		uint32_t hit = node_of_run(asking, run), others;
		uint64_t on_ns;

		/* Each node is hit once just after the token has passed, which is detected last. */
		go_to(asking, run < all.count && all.count <= asking->runs ? 0 : run);
		if (fault == FAULT_CUT_OFF)
			trial_cut_off(trial, hit);
		else
			trial_nodes(trial, fault == FAULT_STOP ? VERB_STOP : VERB_CRASH, (struct node_range){hit, 1});
		others = trial_going(trial, all) - trial->nodes[hit].goes_on;
		on_ns = others ? trial_until_on_ns(trial, all) : 0;
		tell_fault(told, who_of(others, all.count - 1, WHO_OTHERS), on_ns);
		note_failover(trial, told);
		told->can_split |= others && trial->nodes[hit].goes_on;
		if (others < all.count - 1)
			told->fatal = hit;
		if (fault == FAULT_CUT_OFF)
			note_cut_off(trial, told, hit, on_ns);
	}
}

static void split_for_fault(struct fault_asking *asking, struct fault_told *told)
{
	struct page_trial *trial = &asking->trial;

	for (uint32_t run = 0; run < asking->runs; run++) {
		go_to(asking, run);
		trial_split(trial, faults_first_part(trial->node_count));
		tell_fault(told, who_of_parts(trial),
			   trial_until_on_ns(trial, (struct node_range){0, trial->node_count}));
		note_failover(trial, told);
	}
}

static void boot_apart(struct fault_asking *asking, struct fault_told *told)
{
	struct page_trial *trial = &asking->trial;
	uint32_t half = faults_first_part(trial->node_count);
	struct node_range parts[] = {{0, half}, {half, trial->node_count - half}};
	enum who who[2];

	for (uint32_t first = 0; first < 2; first++) {
		go_to(asking, 0);
		trial_nodes(trial, VERB_CRASH, (struct node_range){0, trial->node_count});
		trial_split(trial, half);
		trial_nodes(trial, VERB_START, parts[first]);
		trial_nodes(trial, VERB_START, parts[1 - first]);
		who[first] = who_of_parts(trial);
	}
	told->asked = true;
	told->who = who[0] == who[1]                                        ? who[0]
		    : who[0] == WHO_FIRST_PART && who[1] == WHO_SECOND_PART ? WHO_BOOTS_FIRST
									    : WHO_DEPENDS;
}

static void lose_server(struct fault_asking *asking, struct fault_told *told, enum trial_end end)
{
	struct page_trial *trial = &asking->trial;
	struct node_range all = {0, trial->node_count};

	for (uint32_t run = 0; run < asking->runs; run++) {
		uint64_t off_ns = 0;
		uint32_t casting = 0;

		go_to(asking, run);
		trial_server(trial, end);
		tell_fault(told, who_of(trial_going(trial, all), all.count, WHO_OTHERS),
			   trial_until_on_ns(trial, all));
		for (uint32_t node = 0; node < all.count; node++) {
			casting += trial->nodes[node].casts;
			if (trial->nodes[node].casts_since_ns > trial->event_ns + off_ns)
				off_ns = trial->nodes[node].casts_since_ns - trial->event_ns;
		}
		if (!casting)
			add_to_span(&told->until_off, off_ns);
	}
}

static void ask_about_fault(struct fault_asking *asking, struct fault_told *told, enum fault fault)
{
	switch (fault) {
	case FAULT_POWER_LOSS:
	case FAULT_CUT_OFF:
	case FAULT_STOP:
		hit_node(asking, told, fault);
		break;
	case FAULT_SPLIT:
		split_for_fault(asking, told);
		break;
	case FAULT_BOOT_APART:
		boot_apart(asking, told);
		break;
	default:
		lose_server(asking, told, fault == FAULT_SERVER_ENDS ? SERVER_DIES : SERVER_FALLS_SILENT);
	}
}

/* ---- all of them ---- */

/* The heartbeat, 0.8 of it, and the time between two votes, half of it, are shorter. */
static uint64_t device_timeout_ns(const struct vq_config *config)
{
	return conf_effective(config, VQ_KEY_DEVICE_TIMEOUT) * SCENARIO_MS;
}

static void begin_faults(struct fault_asking *asking, const struct scenario *scenario,
			 const struct conf_device *device)
{
	*asking = (struct fault_asking){
		.round_ns = device ? device_timeout_ns(scenario->nodes[0].config)
				   : scenario_token_ms(scenario) * SCENARIO_MS,
		.runs = scenario->node_count > MANY ? RUNS_OF_MANY : RUNS,
	};
	/* With knet, the last ring of the boot falls into the first heartbeat, which qnetd then sees as a shorter one. */
	if (device && scenario_has_knet(scenario))
		asking->idle_ns = asking->round_ns;
	trial_open(&asking->trial, scenario, device);
	if (device)
		asking->trial.server_node = device_server_node(scenario);
	else /* A loss takes longest if the token has only just circulated, so the first run must meet that moment. */
		asking->idle_ns = probe_until_token_ns(asking->trial.probe);
	/* Devices that lose their server together with a node need differently long in each of the first rounds. */
	if (asking->trial.server_node != SERVER_ON_NO_NODE)
		asking->round_ns = asking->round_ns * 41 / 10;
}

void faults_ask(struct faults *faults, const struct scenario *scenario, const struct conf_device *device)
{
	struct fault_asking asking;

	memset(faults, 0, sizeof *faults);
	if (scenario->node_count < 2)
		return;
	begin_faults(&asking, scenario, device);
	faults->runs = asking.runs;
	for (enum fault fault = 0; fault < (device ? FAULT_COUNT : FAULT_SERVER_ENDS); fault++)
		ask_about_fault(&asking, &faults->served[fault], fault);
	asking.alone = true;
	asking.trial.server_node = SERVER_ON_NO_NODE;
	for (enum fault fault = 0; fault < FAULT_SERVER_ENDS && device; fault++)
		ask_about_fault(&asking, &faults->alone[fault], fault);
	trial_close(&asking.trial);
}

struct fault_told faults_ask_one(const struct scenario *scenario, const struct conf_device *device, enum fault fault)
{
	struct fault_told told = {.asked = false};
	struct fault_asking asking;

	begin_faults(&asking, scenario, device);
	ask_about_fault(&asking, &told, fault);
	trial_close(&asking.trial);
	return told;
}
