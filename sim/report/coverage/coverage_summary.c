/* Only features that some scenario uses are listed: users test their own configuration, not every possible one. */
#include "sim/report/coverage/coverage_summary.h"

#include <stdcountof.h>

#include "sim/report/coverage/cells_words.h"
#include "sim/base/shell_word.h"

static uint64_t hit_count(const struct coverage_total *total, enum coverage_kind kind, uint32_t first,
			  uint32_t second)
{
	const uint32_t place[COVERAGE_AXES_MAX] = {first, second, 0, 0};

	return total->cells[coverage_cell(kind, place)].count;
}

static bool can_fail(uint32_t setting, uint32_t failure)
{
	const uint32_t place[COVERAGE_AXES_MAX] = {setting, failure, 0, 0};

	return !coverage_never(coverage_cell(COVERAGE_FAILURES, place));
}

/* Prints one line with the covered, or the uncovered, failures. Returns false if there are none. */
static bool print_failures(FILE *to, const struct coverage_total *total, uint32_t setting, bool covered,
			   const char *head)
{
	bool any = false;

	for (uint32_t i = 0; i < axis_failures.count; i++) {
		if ((hit_count(total, COVERAGE_FAILURES, setting, i) != 0) != covered || !can_fail(setting, i))
			continue;
		fprintf(to, "%s%s", any ? ", " : head, axis_failures.words[i].says);
		any = true;
	}
	if (any)
		fputc('\n', to);
	return any;
}

/* The events that a quorum client must handle, most important first. */
static const struct {
	enum coverage_event event;
	const char *label;
} client_events[] = {
	{MET_QUORUM_LOST, "quorum lost"},          {MET_QUORUM_GAINED, "quorum gained"},
	{MET_OWN_CRASH, "their corosync crashed"}, {MET_OWN_STOP, "their corosync stopped"},
	{MET_CRASHED, "another node crashed"},     {MET_RELOAD, "the configuration reloaded"},
};
#define CLIENT_EVENTS countof(client_events)

struct client_coverage {
	bool any, uses_libquorum, events[COVERAGE_EVENT_COUNT];
	uint32_t flags, feature; /* of the first covered tracker */
};

static struct client_coverage collect_client_coverage(const struct coverage_total *total)
{
	const struct coverage_table *table = coverage_table(COVERAGE_TRACKING);
	struct client_coverage clients = {0};
	uint32_t place[COVERAGE_AXES_MAX];

	for (uint32_t cell = table->first; cell < table->first + table->count; cell++) {
		if (!total->cells[cell].count)
			continue;
		coverage_place(cell, place);
		if (!clients.any) {
			clients.flags = place[0];
			clients.feature = place[2];
		}
		clients.any = clients.events[place[1]] = true;
	}
	table = coverage_table(COVERAGE_LIBQUORUM);
	for (uint32_t cell = table->first; cell < table->first + table->count; cell++)
		clients.uses_libquorum |= total->cells[cell].count != 0;
	return clients;
}

static uint32_t print_events(FILE *to, const struct client_coverage *clients, bool seen, const char *head)
{
	uint32_t printed = 0;

	for (uint32_t i = 0; i < CLIENT_EVENTS; i++)
		if (clients->events[client_events[i].event] == seen)
			fprintf(to, "%s%s", printed++ ? ", " : head, client_events[i].label);
	if (printed)
		fputc('\n', to);
	return printed;
}

static void print_clients(FILE *to, const struct client_coverage *clients)
{
	if (!clients->any && clients->uses_libquorum)
		fputs("  only clients of libquorum ran: the table 'libquorum' counts what they saw\n", to);
	else if (!clients->any)
		fputs("  no client was subscribed: 'trackstart' in a step subscribes one\n", to);
	else if (print_events(to, clients, true, "  your clients saw: "))
		print_events(to, clients, false, "    not yet: ");
	else
		print_events(to, clients, false, "  your clients have not seen: ");
}

/* Prints the command that fills the first coverage gap. */
static void print_suggestion(FILE *to, const struct coverage_total *total, const struct client_coverage *clients,
			     const bool *in_use)
{
	for (uint32_t setting = 0; setting < axis_settings.count; setting++)
		for (uint32_t i = 0; in_use[setting] && i < axis_failures.count; i++)
			if (!hit_count(total, COVERAGE_FAILURES, setting, i) && can_fail(setting, i)) {
				fputs("  try next: ", to);
				put_votesim(to, "new ");
				fprintf(to, "--feature %s --fault %s -o %s.yaml\n", axis_settings.words[setting].name,
					axis_failures.words[i].name, axis_failures.words[i].name);
				return;
			}
	for (uint32_t i = 0; clients->any && i < CLIENT_EVENTS; i++)
		if (!clients->events[client_events[i].event]) {
			fputs("  try next: ", to);
			put_votesim(to, "new ");
			fprintf(to, "--feature %s --event %s --flags %s -o new.yaml\n",
				axis_features.words[clients->feature].name,
				axis_events.words[client_events[i].event].name,
				axis_flags.words[clients->flags].name);
			return;
		}
}

void coverage_print_summary(FILE *to, const struct coverage_total *total)
{
	bool in_use[COVERAGE_SETTING_COUNT] = {false}, any = false;
	struct client_coverage clients = collect_client_coverage(total);
	char head[128];

	fputs("what your scenarios cover\n", to);
	for (uint32_t setting = 0; setting < axis_settings.count; setting++) {
		snprintf(head, sizeof head, "  with %s: ", axis_settings.words[setting].says);
		in_use[setting] = print_failures(to, total, setting, true, head);
		if (in_use[setting])
			print_failures(to, total, setting, false, "    not yet: ");
		any |= in_use[setting];
	}
	if (!any)
		fputs("  no failure: 'votesim new' writes a scenario with one\n", to);
	print_clients(to, &clients);
	if (!total->programs.count) /* that scenario would run no program */
		print_suggestion(to, total, &clients, in_use);
}
