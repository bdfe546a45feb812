#include "sim/world/time_windows.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/daemon_ops.h"
#include "sim/world/doubts.h"
#include "sim/world/qnetd/qdevice.h"
#include "sim/world/totem/knet_links.h"

/* The commit token, recovery and the sync of all services took 14.5 rotations (corosync 3.1.7, at 20 ms and 40 ms). */
#define HALF_ROTATIONS_PER_RING 29U
#define SIMULATED_SYNC_PACKETS 2U

static struct time_windows *windows_of(const struct world *world)
{
	return &state_of(world)->windows;
}

/* ---- choices ---- */

bool windows_are_chosen(const struct world *world)
{
	return world->chooses_windows && !world->lossy;
}

/* Released scenarios pin the time of knet's links with `ping`. */
static enum choice_kind kind_of_choice(uint32_t kind)
{
	return kind == WINDOW_LINKS ? CHOOSE_PING : CHOOSE_WINDOW;
}

/* qnetd's windows are so wide that a whole change of members fits into them. Trials therefore take their quarters too. */
static void notify_watcher(const struct world *world, struct window_choice choice, enum doubt doubt,
			   uint32_t further_answer)
{
	const struct race_question question = {doubt,
					       kind_of_choice(choice.kind),
					       choice.kind >= WINDOW_DEVICE_LOST ? WINDOW_ANSWERS : WINDOW_ENDS,
					       choice.answer,
					       choice.stream,
					       further_answer};

	if (world->race_watcher.asked)
		world->race_watcher.asked(world->race_watcher.ctx, &question);
}

static uint16_t pick_answer(struct world *world, uint32_t count, enum choice_kind what)
{
	const uint32_t answer =
		world_pick(world, choice_is_listed(world->choice) ? 2 * WINDOW_PARTS + 1 : count, what);
	const bool is_part = answer > WINDOW_PARTS && answer < 2 * WINDOW_PARTS;

	return (uint16_t)(is_part || answer < count ? answer : count - 1);
}

struct window_choice window_choose(struct world *world, enum window_kind kind)
{
	const enum choice_kind what = kind_of_choice(kind);
	struct window_choice choice = {.stream = state_of(world)->streams[what],
				       .number = ++windows_of(world)->opened,
				       .kind = (uint8_t)kind};

	if (kind == WINDOW_LINKS || windows_are_chosen(world))
		choice.answer = pick_answer(world, kind == WINDOW_LINKS ? WINDOW_ENDS : WINDOW_ANSWERS, what);
	windows_of(world)->releases_late |= choice.answer == WINDOW_LATEST && kind != WINDOW_LINKS;
	/* A trial must meet the question that it answers, even if its answer moves the event out of the way. */
	if (choice.answer != WINDOW_USUAL)
		notify_watcher(world, choice, DOUBT_STEP_IN_WINDOW, 0);
	return choice;
}

uint64_t window_time_ns(struct window_choice choice, struct window_times times)
{
	const uint64_t quarter_ns = (times.latest_ns - times.earliest_ns) / 4;

	ALWAYS(times.earliest_ns <= times.usual_ns && times.usual_ns <= times.latest_ns);
	if (choice.answer > WINDOW_PARTS)
		return times.earliest_ns +
		       (times.latest_ns - times.earliest_ns) / WINDOW_PARTS * (choice.answer - WINDOW_PARTS);
	if (choice.answer >= WINDOW_ENDS)
		return times.earliest_ns + quarter_ns * (choice.answer - WINDOW_ENDS + 1U);
	if (choice.answer == WINDOW_USUAL)
		return times.usual_ns;
	return choice.answer == WINDOW_EARLIEST ? times.earliest_ns : times.latest_ns;
}

uint64_t window_sync_ns(const struct world *world, uint32_t member_count)
{
	uint64_t latency_ns = world->scenario->network.latency_ns;

	for (uint32_t node = 0; world->links_at && node < world->node_count; node++) {
		const uint32_t next = (node + 1) % world->node_count;

		latency_ns = later_of(latency_ns, link_now(world, node, next).latency_ns);
	}
	return (latency_ns + world->scenario->network.jitter_ns) *
	       (member_count * HALF_ROTATIONS_PER_RING / 2 - SIMULATED_SYNC_PACKETS);
}

/* ---- open windows ---- */

static struct time_window *find_window(const struct world *world, uint32_t number)
{
	for (uint32_t i = 0; i < windows_of(world)->count; i++)
		if (windows_of(world)->open[i].choice.number == number)
			return &windows_of(world)->open[i];
	return NULL;
}

static void remove_window(struct time_windows *windows, struct time_window *window)
{
	const struct time_window *last = &windows->open[--windows->count];

	memmove(window, window + 1, (size_t)(last - window) * sizeof *window);
}

static void report(const struct world *world, struct time_window *window, enum doubt doubt)
{
	if (!window->is_reported)
		notify_watcher(world, window->choice, doubt, 0);
	window->is_reported = true;
}

void window_open(struct world *world, struct window_choice choice, uint64_t earliest_ns, uint64_t chosen_ns,
		 uint64_t latest_ns)
{
	const struct script *script = &state_of(world)->script;
	struct time_windows *windows = windows_of(world);
	struct time_window *window;

	if (!world->race_watcher.step_ended)
		return;
	window = find_window(world, choice.number);
	if (window) {
		window->earliest_ns = sooner(window->earliest_ns, earliest_ns);
		window->chosen_ns = later_of(window->chosen_ns, chosen_ns);
		window->latest_ns = later_of(window->latest_ns, latest_ns);
		return;
	}
	if (windows->count == WINDOWS_MAX) {
		if (state_of(world)->races.passing & DOUBTS_OF_WINDOW)
			report(world, windows->open, DOUBT_CHANGE_IN_WINDOW);
		remove_window(windows, windows->open);
	}
	windows->open[windows->count++] = (struct time_window){.choice = choice,
							       .earliest_ns = earliest_ns,
							       .chosen_ns = chosen_ns,
							       .latest_ns = latest_ns,
							       .origin_ns = script->began_ns,
							       .exposed_ns = NEVER_NS,
							       .step = script->step,
							       .is_reported = choice.answer != WINDOW_USUAL};
	/* The change that opens it has itself come in a window, so the two events may swap. */
	if (state_of(world)->races.passing >> DOUBT_CHANGE_IN_WINDOW & 1 && windows->count > 1 &&
	    earliest_ns < windows->open[windows->count - 2].latest_ns)
		report(world, &windows->open[windows->count - 1], DOUBT_CHANGE_IN_WINDOW);
}

uint64_t window_draw_ns(struct world *world, enum window_kind kind, struct window_times times)
{
	const struct window_choice choice = window_choose(world, kind);
	const uint64_t chosen_ns = window_time_ns(choice, times);

	window_open(world, choice, times.earliest_ns, chosen_ns, times.latest_ns);
	return chosen_ns;
}

void window_expose(struct world *world, uint32_t number, uint64_t from_ns)
{
	struct time_window *window = find_window(world, number);

	if (window)
		window->exposed_ns = sooner(window->exposed_ns, from_ns);
}

void window_cancel(struct world *world, uint32_t number)
{
	struct time_window *window = find_window(world, number);

	if (window)
		remove_window(windows_of(world), window);
}

void window_report(struct world *world, uint32_t number, enum doubt doubt)
{
	struct time_window *window = find_window(world, number);

	doubt_passes(world, doubt);
	if (window)
		report(world, window, doubt);
}

void windows_settle(struct world *world, bool keeps_deadline)
{
	struct time_windows *windows = windows_of(world);

	windows->count = keeps_deadline ? windows->count : 0;
	windows->settled = windows->opened;
	windows->releases_late = false;
	join_races_close(world);
	if (world->daemon_ops->simulates_totem && state_of(world)->form_ns == NEVER_NS)
		rings_settle(world);
}

/* ---- what falls into them ---- */

struct overlap {                          /* of the windows that have begun */
	const struct time_window *widest; /* it ends last; NULL: none has begun */
	uint64_t sooner_ns;               /* by so much their consequences can come sooner than in this run */
	uint64_t later_ns;
};

static bool has_begun(const struct world *world, const struct time_window *window, enum doubt doubt)
{
	const uint64_t now_ns = state_of(world)->now_ns;

	if (doubt == DOUBT_DEADLINE_IN_WINDOW) /* a condition that is true before the event does not wait for it */
		return window->chosen_ns <= now_ns;
	return window->choice.number > windows_of(world)->settled &&
	       (window->earliest_ns <= now_ns || (doubt == DOUBT_CHANGE_IN_WINDOW && window->exposed_ns <= now_ns));
}

static struct overlap find_overlap(const struct world *world, enum doubt doubt)
{
	const struct time_windows *windows = windows_of(world);
	struct overlap overlap = {0};
	uint64_t chosen_ns = 0;

	for (const struct time_window *window = windows->open; window < windows->open + windows->count; window++) {
		if (!has_begun(world, window, doubt))
			continue;
		if (!overlap.widest || window->latest_ns > overlap.widest->latest_ns)
			overlap.widest = window;
		chosen_ns = later_of(chosen_ns, window->chosen_ns);
		overlap.sooner_ns = later_of(overlap.sooner_ns, window->chosen_ns - window->earliest_ns);
	}
	overlap.later_ns = overlap.widest ? overlap.widest->latest_ns - chosen_ns : 0;
	if (devices(world) && !windows->releases_late)
		overlap.later_ns += daemon_times(world, 0).hold_ms * SCENARIO_MS;
	return overlap;
}

static void report_overlap(struct world *world, struct overlap overlap, enum doubt doubt, uint64_t safe_ns)
{
	struct time_windows *windows = windows_of(world);
	const struct time_window *widest = overlap.widest;
	const bool is_deadline = doubt == DOUBT_DEADLINE_IN_WINDOW;

	if (is_deadline || !windows->note.is_deadline)
		windows->note = (struct window_note){.from_ns = widest->earliest_ns - widest->origin_ns,
						     .until_ns = widest->latest_ns - widest->origin_ns,
						     .safe_ns = safe_ns,
						     .step = widest->step,
						     .kind = widest->choice.kind,
						     .is_deadline = is_deadline};
	doubt_passes(world, doubt);
	for (struct time_window *window = windows->open; window < windows->open + windows->count; window++)
		if (has_begun(world, window, doubt))
			report(world, window,
			       doubt == DOUBT_CHANGE_IN_WINDOW && window->choice.kind == WINDOW_LINKS
				       ? DOUBT_LINKS_COME_UP
				       : doubt);
}

/*
 * The time since the script last met the window may lie wholly inside it. Neither end of the window then puts the event into
 * that time, so a further trial aims at its middle.
 */
static void aim_at_interval(const struct world *world, struct time_window *window, enum doubt doubt)
{
	const uint64_t now_ns = state_of(world)->now_ns,
		       from_ns = later_of(window->met_ns, state_of(world)->script.began_ns);
	const bool is_of_links = window->choice.kind == WINDOW_LINKS || window->choice.kind == WINDOW_RETURN;
	/* The window of a link ends with the ring that follows it. */
	const uint64_t first_ns =
		window->earliest_ns + (is_of_links ? daemon_times(world, 0).join_ms * SCENARIO_MS : 0);
	uint64_t part;

	window->met_ns = now_ns;
	if (window->choice.answer != WINDOW_USUAL || from_ns <= first_ns || from_ns >= now_ns ||
	    now_ns >= window->latest_ns || (from_ns < window->chosen_ns && window->chosen_ns < now_ns))
		return;
	part = (from_ns + (now_ns - from_ns) / 2 - first_ns) / ((window->latest_ns - first_ns) / WINDOW_PARTS + 1);
	ALWAYS(part < WINDOW_PARTS);
	notify_watcher(world, window->choice, doubt, WINDOW_PARTS + (uint32_t)later_of(part, 1));
}

void windows_meet_decision(struct world *world)
{
	struct time_windows *windows = windows_of(world);

	for (struct time_window *window = windows->open; window < windows->open + windows->count; window++) {
		if (window->choice.kind != WINDOW_DEVICE_LOST || !has_begun(world, window, DOUBT_STEP_IN_WINDOW))
			continue;
		if (window->is_reported)
			aim_at_interval(world, window, DOUBT_CHANGE_IN_WINDOW);
		window->met_ns = state_of(world)->now_ns;
	}
}

/* A device that does not poll holds the sync until its timer expires. */
static bool is_sync_held(const struct world *world, uint32_t slot)
{
	for (uint32_t i = 0; i < ring_of(world, slot)->member_count; i++) {
		const uint32_t member = ring_members(world, slot)[i];

		if (node_active(world, member) && node_of(world, member)->ring == slot &&
		    node_of(world, member)->held)
			return true;
	}
	return false;
}

/* Programs and clients do not count. */
static bool is_cluster_changing(const struct world *world)
{
	for (uint32_t node = 0; node < world->node_count; node++) {
		const struct node_state *state = node_of(world, node);

		if (node_active(world, node) &&
		    (state->leaving == LEAVES || (state->barriers < ring_of(world, state->ring)->member_count &&
						  !is_sync_held(world, state->ring))))
			return true;
	}
	return state_of(world)->form_ns != NEVER_NS || (world->knet && knet_links_block_any(world)) ||
	       (devices(world) && !quorum_devices.rests(world));
}

/* last_man_standing and a held sync count from the ring, so their timers move with the window. */
static uint64_t next_timeout_ns(const struct world *world)
{
	uint64_t due_ns = NEVER_NS;

	for (uint32_t node = 0; node < world->node_count; node++) {
		if (!node_active(world, node))
			continue;
		due_ns = sooner(due_ns, node_of(world, node)->timers[VQ_TIMER_LAST_MAN_STANDING].due_ns);
		if (node_of(world, node)->held)
			due_ns = sooner(due_ns, node_of(world, node)->timers[VQ_TIMER_DEVICE].due_ns);
	}
	return due_ns;
}

/* From the event to its last callback. A sync that a device has held goes on only with the token. */
static uint64_t sync_ns(const struct world *world)
{
	return SCENARIO_MS + 2 * SIMULATED_SYNC_PACKETS * world->scenario->network.latency_ns +
	       (devices(world) ? 2 * daemon_times(world, 0).hold_ms * SCENARIO_MS : 0);
}

bool windows_meet_step(struct world *world, bool changes_cluster)
{
	struct time_windows *windows = windows_of(world);
	const uint64_t now_ns = state_of(world)->now_ns;
	const enum doubt doubt = changes_cluster ? DOUBT_CHANGE_IN_WINDOW : DOUBT_STEP_IN_WINDOW;
	struct overlap overlap;
	uint64_t over_ns, timeout_ns;
	bool is_changing;

	if (!windows->count)
		return false;
	overlap = find_overlap(world, doubt);
	is_changing = is_cluster_changing(world);
	timeout_ns = next_timeout_ns(world);
	over_ns = overlap.widest && windows->effect_ns >= overlap.widest->earliest_ns
			  ? windows->effect_ns + overlap.later_ns
			  : 0;
	if (overlap.widest && timeout_ns <= now_ns + overlap.sooner_ns)
		over_ns = timeout_ns + overlap.later_ns + 1;
	if (overlap.widest && (is_changing || now_ns < over_ns)) {
		over_ns = later_of(later_of(over_ns, now_ns), overlap.widest->latest_ns) + sync_ns(world);
		report_overlap(world, overlap, doubt, over_ns - overlap.widest->origin_ns);
		for (struct time_window *window = windows->open; window < windows->open + windows->count; window++)
			if (has_begun(world, window, doubt))
				aim_at_interval(world, window, doubt);
		return true;
	}
	if (!is_changing && timeout_ns == NEVER_NS)
		windows->settled = windows->opened;
	while (windows->count && windows->open->choice.number <= windows->settled && !windows->awaits_deadline)
		remove_window(windows, windows->open);
	return false;
}

/* It may belong to a later step that looks back at this one. */
static uint64_t within_ns(const struct world *world)
{
	const struct scenario *scenario = world->scenario;
	uint32_t step = state_of(world)->script.step;

	while (!scenario->steps[step].expect.within_at.line && step + 1 < scenario->step_count)
		step++;
	return scenario->steps[step].expect.within_ns;
}

void windows_meet_deadline(struct world *world, bool is_unmet)
{
	struct time_windows *windows = windows_of(world);
	struct overlap overlap;
	uint64_t took_ns;

	if (is_unmet == (windows->awaits_deadline != 0) || !world->race_watcher.step_ended)
		return;
	windows->awaits_deadline = is_unmet;
	if (is_unmet) {
		windows->deadline_from_ns = state_of(world)->script.began_ns;
		return;
	}
	overlap = find_overlap(world, DOUBT_DEADLINE_IN_WINDOW);
	took_ns = state_of(world)->now_ns - windows->deadline_from_ns;
	if (overlap.widest && within_ns(world) < took_ns + overlap.later_ns &&
	    within_ns(world) + overlap.sooner_ns >= took_ns)
		report_overlap(world, overlap, DOUBT_DEADLINE_IN_WINDOW, took_ns + overlap.later_ns);
}
