/* Runs the table of checkers.c: the layout of the block, the routing of observations, and the evidence of a run. */
#include <pthread.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/checkers.h"
#include "sim/judge/judge.h"
#include "sim/judge/model/twin_comparison.h"
#include "sim/judge/real/real_checks.h"
#include "sim/world/log_flags.h"

/* The table's columns as sets of rows, so that neither an observation nor a run has to scan it. */
static struct {
	uint64_t by_event[EVENT_COUNT];
	uint64_t by_owner[64]; /* a row, and the later ones that share its state */
	uint64_t unconditional, conditional, with_init, model;
} rows;

#define EACH_ROW(row, set) \
	for (uint64_t rest = (set), row; rest && ((row) = (uint64_t)__builtin_ctzll(rest), true); rest &= rest - 1)

static void index_rows(void)
{
	for (uint32_t i = 0; i < checker_count; i++) {
		const uint64_t bit = UINT64_C(1) << i;
		uint32_t owner = checkers[i].state ? 0 : i;

		while (checkers[owner].state != checkers[i].state)
			owner++;
		ALWAYS((checkers[i].size != NULL) == (checkers[i].state && owner == i));
		ALWAYS(!checkers[i].count_claims == !checkers[i].was_tested);
		rows.by_owner[owner] |= bit;
		rows.unconditional |= checkers[i].state || checkers[i].traits ? 0 : bit;
		rows.conditional |= checkers[i].size || checkers[i].traits ? bit : 0;
		rows.with_init |= checkers[i].init ? bit : 0;
		rows.model |= checkers[i].observe == twins_observe ? bit : 0;
		for (uint32_t event = 0; event < EVENT_COUNT; event++)
			rows.by_event[event] |= checkers[i].events >> event_bit(event) & 1 ? bit : 0;
	}
}

/* ---- the block ---- */

static uint32_t align8(size_t size)
{
	return (uint32_t)((size + 7) & ~(size_t)7);
}

/* Adds a part to the end of the block, and returns its offset. 0: it is empty. */
static uint32_t add_part(struct check *check, size_t size)
{
	const uint32_t at = align8(check->size);

	check->size = at + (uint32_t)size;
	return size ? at : 0;
}

/* Simulated daemons are transparent. Of real ones the checker sees only client traffic, logs and polled state. */
static void set_visibility(struct check *check, const struct scenario *scenario)
{
	if (scenario->daemons)
		return;
	check->sees_messages = check->sees_live_state = check->sees_exact_log = 1;
	check->sees_ring_attempts = check->sees_only_refusals = 1;
}

static uint32_t traits_of(const struct scenario *scenario, const struct expect_sizes *sizes)
{
	return (scenario->daemons ? WITH_REAL_DAEMONS : 0u) |
	       (scenario_has_properties(scenario) ? WITH_PROPERTIES : 0u) | (sizes->is_timed ? WITH_SAMPLING : 0u) |
	       (sizes->streams ? WITH_CALLBACKS : 0u) | (sizes->keeps_latest ? WITH_CALLBACKS_LAST : 0u);
}

static void add_checkers(struct check *check, const struct scenario *scenario, uint32_t traits)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;

	(void)pthread_once(&once, index_rows);
	check->active_rows = rows.unconditional;
	EACH_ROW(row, rows.conditional)
	{
		const struct checker *checker = &checkers[row];
		size_t size = 0;

		if (checker->traits & ~traits || (checker->size && !(size = checker->size(scenario))))
			continue;
		if (size)
			*(uint32_t *)(void *)((char *)check + checker->state) = add_part(check, size);
		if (checker->traits & WITH_SAMPLING)
			check->timed_bytes = (uint32_t)size;
		check->active_rows |= rows.by_owner[row];
	}
}

static struct check layout(const struct scenario *scenario)
{
	struct expect_sizes sizes = expect_measure(scenario);
	struct check check;

	memset(&check, 0, sizeof check);
	set_visibility(&check, scenario);
	check.node_count = scenario->node_count;
	check.client_count = scenario->client_count;
	check.words = (scenario->node_count + 63) / 64;
	check.told_words = (RULE_COUNT * (scenario->node_count + scenario->client_count + 1) + 63) / 64;
	check.stream_count = sizes.streams;
	check.seen_entries = sizes.entries;
	check.seen_size = align8(sizeof(struct seen_callback) + sizes.entries * sizeof(struct vq_entry));
	check.stream_size = (uint32_t)(sizeof(struct callback_stream) + STREAM_RECORDS * check.seen_size);
	check.size = sizeof check;
	check.nodes_at = add_part(&check, check.node_count * sizeof(struct seen_node));
	check.rings_at = add_part(&check, check.node_count * check.words * 8);
	check.clients_at = add_part(&check, check.client_count * sizeof(struct seen_client));
	check.told_at = add_part(&check, check.told_words * 8);
	check.streams_at = add_part(&check, check.stream_count * check.stream_size);
	add_checkers(&check, scenario, traits_of(scenario, &sizes));
	check.size = align8(check.size);
	return check;
}

bool check_fits(const struct check *check, const struct scenario *scenario, uint32_t first)
{
	struct scenario added = *scenario;
	struct check needed;

	while (is_bare_expect(scenario, first))
		first--;
	added.steps += first;
	added.step_count -= first;
	needed = layout(&added);
	return needed.client_count == check->client_count && needed.stream_count <= check->stream_count &&
	       (!needed.latest_at || check->latest_at) &&
	       needed.timed_bytes <= check->timed_bytes;
}

size_t check_size(const struct scenario *scenario)
{
	return layout(scenario).size;
}

void check_init(struct check *check, const struct scenario *scenario)
{
	struct check head = layout(scenario);
	struct judge judge = {.check = check, .scenario = scenario};

	memset(check, 0, head.size);
	*check = head;
	EACH_ROW(row, check->active_rows & rows.with_init)
	{
		checkers[row].init(&judge);
	}
}

void check_use_real_core(struct check *check)
{
	check->has_real_core = 1;
	EACH_ROW(row, rows.conditional)
	{
		check->active_rows |= checkers[row].traits == WITH_REAL_CORE ? rows.by_owner[row] : 0;
	}
	check->input.caller = NOBODY;
}

uint64_t check_exercised(const struct check *check, uint32_t rule)
{
	return rule < RULE_COUNT ? check->exercised[rule] : 0;
}

uint64_t check_callbacks(const struct check *check)
{
	return check->callbacks;
}

uint64_t check_expectations(const struct check *check)
{
	return check->expectations;
}

/* ---- evidence ---- */

struct client_evidence check_client_evidence(const struct check *check)
{
	return check->evidence;
}

static void report_if_untested(const struct judge *judge, const struct checker *checker, uint32_t number)
{
	struct untested_claim claim = {0};
	const uint16_t bit = (uint16_t)(claim_is_made(judge->scenario, checker->claim, number) << checker->claim);
	struct verdict verdict;

	if (checker->was_tested(judge, number, &claim)) {
		judge->check->evidence.tested_claims |= bit;
		judge->check->evidence.tested_entries[checker->claim] |= (uint64_t)(bit != 0) << number % 64;
		return;
	}
	if (claim_is_inherited(judge->scenario, checker->claim, number))
		return;
	judge->check->evidence.untested_claims |= bit;
	ALWAYS(*claim.reason && claim.fix);
	if (!judge_warning(judge, &verdict, WARNING_CANNOT_FAIL, claim.at))
		return;
	verdict.step = NOBODY;
	say_text(verdict.came, claim.reason);
	warning_report(judge, &verdict, claim.fix);
}

void checkers_report_untested(const struct judge *judge)
{
	if (!judge->view->has_programs(judge->view->world)) /* lint starts none */
		return;
	EACH_ROW(row, judge->check->active_rows)
	{
		for (uint32_t i = 0; checkers[row].count_claims && i < checkers[row].count_claims(judge->scenario);
		     i++)
			report_if_untested(judge, &checkers[row], i);
	}
}

/* ---- routing ---- */

static __attribute__((noinline)) void route(const struct judge *judge, uint64_t wanting)
{
	EACH_ROW(row, wanting)
	{
		checkers[row].observe(judge);
	}
}

static __attribute__((noinline)) void route_log(struct judge *judge)
{
	const uint32_t event = judge->seen->number & LOG_OF_INSTANCE ? EVENT_INSTANCE_LOG : OBSERVE_LOG;
	struct daemon_log_line logged;

	if (event == OBSERVE_LOG) {
		logged = daemon_log_parse(judge->seen->text);
		judge->logged = &logged;
	}
	route(judge, rows.by_event[event] & judge->check->active_rows);
	judge->logged = NULL;
}

static void judge_observation(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct judge *judge = ctx;
	const uint64_t wanting = rows.by_event[observation->kind] & judge->check->active_rows;

	judge->view = view;
	judge->seen = observation;
	if (wanting == rows.model) /* most observations: a core's messages */
		twins_observe(judge);
	else if (observation->kind == OBSERVE_LOG)
		route_log(judge);
	else if (observation->program_plus_one && judge->scenario->daemons)
		route(judge, wanting & rows.by_event[EVENT_INSTANCE_LOG]); /* only the checkers of programs */
	else
		route(judge, wanting);
}

static bool sample_cluster(void *ctx, const struct world_view *view, const struct observation *now)
{
	struct judge judge = *(const struct judge *)ctx;

	judge.view = view;
	judge.seen = now;
	return timed_sample(&judge);
}

struct observer check_observe(struct judge *judge)
{
	return (struct observer){.ctx = judge,
				 .observe = judge_observation,
				 .sees = SEES_CORE,
				 .sample = judge->check->timed_at ? sample_cluster : NULL};
}
