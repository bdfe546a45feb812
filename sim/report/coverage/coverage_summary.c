/* Features that no scenario has are not asked for: a user has one configuration, not all that there are. */
#include "sim/report/coverage/coverage_summary.h"

#include "sim/report/coverage/cells_words.h"
#include "sim/base/shell_word.h"

static uint64_t times(const struct coverage_total *total, enum coverage_kind kind, uint32_t first, uint32_t second)
{
	const uint32_t place[COVERAGE_AXES_MAX] = {first, second, 0, 0};

	return total->cells[coverage_cell(kind, place)].count;
}

static bool can_fail(uint32_t setting, uint32_t failure)
{
	const uint32_t place[COVERAGE_AXES_MAX] = {setting, failure, 0, 0};

	return !coverage_never(coverage_cell(COVERAGE_FAILURES, place));
}

/* One line of words that were tried, or that were not. False: there are none. */
static bool tell_failures(FILE *to, const struct coverage_total *total, uint32_t setting, bool tried,
			  const char *head)
{
	bool any = false;

	for (uint32_t i = 0; i < axis_failures.count; i++) {
		if ((times(total, COVERAGE_FAILURES, setting, i) != 0) != tried || !can_fail(setting, i))
			continue;
		fprintf(to, "%s%s", any ? ", " : head, axis_failures.words[i].says);
		any = true;
	}
	if (any)
		fputc('\n', to);
	return any;
}

/* What a program that follows quorum must bear, in the order of its importance. */
static const struct {
	enum coverage_event event;
	const char *says;
} client_events[] = {
	{MET_QUORUM_LOST, "quorum lost"},          {MET_QUORUM_GAINED, "quorum gained"},
	{MET_OWN_CRASH, "their corosync crashed"}, {MET_OWN_STOP, "their corosync stopped"},
	{MET_CRASHED, "another node crashed"},     {MET_RELOAD, "the configuration reloaded"},
};
#define CLIENT_EVENTS (sizeof client_events / sizeof *client_events)

struct met {
	bool any, events[COVERAGE_EVENT_COUNT];
	uint32_t flags, feature; /* of a client that there is */
};

static struct met what_clients_met(const struct coverage_total *total)
{
	const struct coverage_table *table = coverage_table(COVERAGE_TRACKING);
	struct met met = {0};
	uint32_t place[COVERAGE_AXES_MAX];

	for (uint32_t cell = table->first; cell < table->first + table->count; cell++) {
		if (!total->cells[cell].count)
			continue;
		coverage_place(cell, place);
		if (!met.any) {
			met.flags = place[0];
			met.feature = place[2];
		}
		met.any = met.events[place[1]] = true;
	}
	return met;
}

static uint32_t tell_events(FILE *to, const struct met *met, bool seen, const char *head)
{
	uint32_t told = 0;

	for (uint32_t i = 0; i < CLIENT_EVENTS; i++)
		if (met->events[client_events[i].event] == seen)
			fprintf(to, "%s%s", told++ ? ", " : head, client_events[i].says);
	if (told)
		fputc('\n', to);
	return told;
}

static void tell_clients(FILE *to, const struct met *met)
{
	if (!met->any)
		fputs("  no client was subscribed: 'trackstart' in a step subscribes one\n", to);
	else if (tell_events(to, met, true, "  your clients saw: "))
		tell_events(to, met, false, "    not yet: ");
	else
		tell_events(to, met, false, "  your clients did not see yet: ");
}

/* The first hole, as a command. */
static void tell_next(FILE *to, const struct coverage_total *total, const struct met *met, const bool *mine)
{
	for (uint32_t setting = 0; setting < axis_settings.count; setting++)
		for (uint32_t i = 0; mine[setting] && i < axis_failures.count; i++)
			if (!times(total, COVERAGE_FAILURES, setting, i) && can_fail(setting, i)) {
				fputs("  try next: ", to);
				put_votesim(to, "new ");
				fprintf(to, "--feature %s --fault %s -o %s.yaml\n", axis_settings.words[setting].name,
					axis_failures.words[i].name, axis_failures.words[i].name);
				return;
			}
	for (uint32_t i = 0; met->any && i < CLIENT_EVENTS; i++)
		if (!met->events[client_events[i].event]) {
			fputs("  try next: ", to);
			put_votesim(to, "new ");
			fprintf(to, "--feature %s --event %s --flags %s -o new.yaml\n",
				axis_features.words[met->feature].name,
				axis_events.words[client_events[i].event].name, axis_flags.words[met->flags].name);
			return;
		}
}

void coverage_tell_tried(FILE *to, const struct coverage_total *total)
{
	bool mine[COVERAGE_SETTING_COUNT] = {false}, any = false;
	struct met met = what_clients_met(total);
	char head[128];

	fputs("what your scenarios tried\n", to);
	for (uint32_t setting = 0; setting < axis_settings.count; setting++) {
		snprintf(head, sizeof head, "  with %s: ", axis_settings.words[setting].says);
		mine[setting] = tell_failures(to, total, setting, true, head);
		if (mine[setting])
			tell_failures(to, total, setting, false, "    not yet: ");
		any |= mine[setting];
	}
	if (!any)
		fputs("  no failure: 'votesim new' writes a scenario with one\n", to);
	tell_clients(to, &met);
	tell_next(to, total, &met, mine);
}
