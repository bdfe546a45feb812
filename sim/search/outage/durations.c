#include "sim/search/outage/durations.h"

#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/base/text_file.h"

#define BYTES_MAX (512u << 20)
#define USUAL_S 1.0 /* what stand-ins take that are told nothing */

static const char *const actions[] = {"start", "stop", "promote", "demote"};
#define ACTIONS_OF(service) ((service)->kind == CIB_PROMOTABLE ? 4u : 2u)

/* By its id or its type of agent, "heartbeat:pgsqlms". */
static bool names(const char *word, const struct cib_service *service)
{
	const char *agent = strchr(service->agent, ':');

	return strcmp(word, "*") == 0 || strcmp(word, service->id) == 0 || (agent && strcmp(word, agent + 1) == 0);
}

static bool names_any(const char *word, const struct cib_services *services)
{
	for (uint32_t i = 0; i < services->count; i++)
		if (names(word, &services->services[i]))
			return true;
	return false;
}

static void add_told_duration(struct reading *reading, struct outcome *outcome, const char *text)
{
	outcome->durations = cib_grow(reading, outcome->durations, outcome->duration_count, sizeof text);
	outcome->durations[outcome->duration_count++] = text;
}

/* Fencing devices are no services, and a log may tell of some that are gone. */
static void add_deed(struct reading *reading, struct outcome *outcome, const struct cib_op_duration *deed)
{
	if (names_any(deed->resource, &outcome->services))
		add_told_duration(reading, outcome,
				  take_format(reading, "%s %s %u.%03u", deed->resource, deed->action, deed->ms / 1000,
					      deed->ms % 1000));
}

/* ---- pacemaker.log ---- */

/* "68ms", "1.234s", "2m3s" */
static uint32_t read_readable_ms(const char *text)
{
	static const struct {
		const char *unit;
		double ms;
	} units[] = {{"ms", 1}, {"s", 1000}, {"m", 60000}, {"h", 3600000}};
	double ms = 0;

	for (;;) {
		char *unit;
		double number = strtod(text, &unit);
		size_t i = 0;

		while (i < 4 && strncmp(unit, units[i].unit, strlen(units[i].unit)) != 0)
			i++;
		if (unit == text || i == 4 || !(number >= 0) || number > 1e9)
			return (uint32_t)(ms < 1e9 ? ms : 1e9);
		ms += number * units[i].ms;
		text = unit + strlen(units[i].unit);
	}
}

struct timed_deed { /* words of a line */
	char resource[256], action[64], time[64];
};

/* "finished - rsc:db action:start call_id:5 pid:7 exit-code:0 exec-time:68ms queue-time:0ms", until Pacemaker 2.0 */
static bool read_old_line(const char *line, struct timed_deed *deed)
{
	const char *at = strstr(line, "finished - rsc:");

	return at && sscanf(at, "finished - rsc:%255s action:%63s call_id:%*s pid:%*s exit-code:0 exec-time:%63s",
			    deed->resource, deed->action, deed->time) == 3;
}

/* "info: db start (call 5, PID 7) exited with status 0 (execution time 68ms)" */
static bool read_line(const char *line, struct timed_deed *deed)
{
	const char *call = strstr(line, " (call "), *status = call ? strstr(call, ") exited with status 0 (") : NULL;
	const char *time = status ? strstr(status, "(execution time ") : NULL, *begin = call;

	for (uint32_t words = 0; time && begin > line && words < 2; words += begin == line || begin[-1] == ' ')
		begin--;
	return time && sscanf(begin, "%255s %63s", deed->resource, deed->action) == 2 &&
	       sscanf(time, "(execution time %63[^)]", deed->time) == 1;
}

/* False: it is no log. */
static bool learn_from_log(struct reading *reading, struct outcome *outcome, char *text)
{
	struct cib_op_duration *deeds = NULL;
	uint32_t count = 0;

	for (char *rest = text, *line; (line = strsep(&rest, "\n")) != NULL;) {
		struct timed_deed deed;

		if (read_line(line, &deed) || read_old_line(line, &deed))
			cib_record_duration(
				reading, &deeds, &count,
				(struct cib_op_duration){deed.resource, deed.action, read_readable_ms(deed.time)});
		if (rest)
			rest[-1] = '\n';
	}
	for (uint32_t i = 0; i < count; i++)
		add_deed(reading, outcome, &deeds[i]);
	return count > 0;
}

/* ---- lines of the user's ---- */

/* "#" begins a comment. */
static void take_lines(struct reading *reading, struct outcome *outcome, const char *line)
{
	for (uint32_t number = 1; *line; number++) {
		size_t length = strcspn(line, "\n");
		const char *text = take_text(reading, line, strcspn(line, "#\r\n"));
		uint32_t begin = (uint32_t)strspn(text, " \t");

		line += length + (line[length] == '\n');
		if (text[begin] == '\0')
			continue;
		if (!program_is_duration(text))
			mistake(reading, (struct position){number, 1},
				"expected " PROGRAM_DURATION
				", or a pacemaker.log in which services were started, got %s",
				quoted(reading, text, strlen(text)));
		if (!names_any(take_text(reading, text + begin, strcspn(text + begin, " \t")), &outcome->services))
			mistake(reading, (struct position){number, 1 + begin},
				"expected a service of %s or its type of agent, as in heartbeat:IPaddr2, got %s",
				outcome->cib_path, quoted(reading, text + begin, strcspn(text + begin, " \t")));
		add_told_duration(reading, outcome, text);
	}
}

struct durations_file {
	struct reading *reading;
	struct outcome *outcome;
	char *text;
};

static void take_file(void *ctx)
{
	const struct durations_file *file = ctx;

	if (!learn_from_log(file->reading, file->outcome, file->text))
		take_lines(file->reading, file->outcome, file->text);
}

/* ---- what follows ---- */

/* As the stand-in finds it (programs/agent/orders.c). */
static double seconds_of(const struct outcome *outcome, const struct cib_service *service, const char *action)
{
	for (uint32_t i = 0; i < outcome->duration_count; i++) {
		char resource[256], its_action[64];
		double seconds;

		if (sscanf(outcome->durations[i], "%255s %63s %lf", resource, its_action, &seconds) == 3 &&
		    names(resource, service) && (strcmp(its_action, "*") == 0 || strcmp(its_action, action) == 0))
			return seconds;
	}
	return USUAL_S;
}

/* pcs gives an action the options that are named, and takes all others away. */
static const char *other_options(struct reading *reading, const struct cib_element *resource, const char *action)
{
	const char *options = "";

	for (const struct cib_element *at = resource->first; at; at = cib_walk(at, resource)) {
		if (!cib_is(at, "op") || strcmp(cib_get(at, "name"), action) != 0)
			continue;
		for (const struct cib_attribute *given = at->attributes; given; given = given->next)
			if (strcmp(given->name, "id") != 0 && strcmp(given->name, "name") != 0 &&
			    strcmp(given->name, "timeout") != 0)
				options = take_format(reading, "%s %s=%s", options, given->name,
						      cib_shell_word(reading, given->value));
		break;
	}
	return options;
}

/* Pacemaker would end what takes longer than it may, here as there. */
static void tell_timeouts(struct reading *reading, struct outcome *outcome, const struct cib_service *service)
{
	const struct cib_element *resource = cib_by_id(outcome->cib.root, service->id);

	for (uint32_t i = 0; resource && i < ACTIONS_OF(service); i++) {
		double seconds = seconds_of(outcome, service, actions[i]);
		uint32_t timeout_ms = cib_timeout_ms(&outcome->cib, resource, actions[i]);

		if (seconds * 1000 < timeout_ms)
			continue;
		cib_note(reading, &outcome->cib,
			 (struct cib_note){
				 .kind = CIB_SETTING,
				 .code = "timeout",
				 .id = service->id,
				 .line = service->line,
				 .text = take_format(reading,
						     "%s takes %.0f s to %s, and Pacemaker gives up after %u s.",
						     service->id, seconds, actions[i], timeout_ms / 1000),
				 .pcs = take_format(reading, "pcs resource update %s op %s timeout=%.0fs%s",
						    cib_shell_word(reading, service->id), actions[i], 2 * seconds,
						    other_options(reading, resource, actions[i])),
				 .crmsh = take_format(reading, "crm configure edit %s",
						      cib_shell_word(reading, service->id))});
	}
}

/* ---- both, and what the cluster remembers ---- */

void durations_read(struct reading *reading, struct outcome *outcome, const char *path)
{
	struct durations_file file = {reading, outcome, NULL};
	const char *why, *before = reading->path;
	size_t size;
	bool is_whole;

	if (path) {
		reading->path = path;
		file.text = file_read(path, BYTES_MAX, true, &size, &why);
		if (!file.text)
			mistake(reading, (struct position){0, 0}, "%s", why);
		is_whole = attempt(reading, take_file, &file);
		free(file.text);
		if (!is_whole)
			mistake_follows(reading);
		reading->path = before;
	}
	outcome->told_count = outcome->duration_count;
	for (uint32_t i = 0; i < outcome->cib.duration_count; i++)
		add_deed(reading, outcome, &outcome->cib.durations[i]);
	for (uint32_t i = 0; i < outcome->services.count && outcome->duration_count; i++)
		tell_timeouts(reading, outcome, &outcome->services.services[i]);
}

/* ---- what follows for the stories ---- */

uint32_t durations_more_s(const struct outcome *outcome)
{
	const struct cib_services *services = &outcome->services;
	double most = 0;

	for (uint32_t group = 0; group < services->colocation_count; group++) {
		double sum = 0;

		for (uint32_t i = 0; i < services->count; i++) {
			const struct cib_service *service = &services->services[i];

			for (uint32_t k = 0; service->colocation == group && k < ACTIONS_OF(service); k++)
				sum += seconds_of(outcome, service, actions[k]) - USUAL_S;
		}
		most = sum > most ? sum : most;
	}
	return most < 86400 ? (uint32_t)(most + 0.999) : 86400;
}
