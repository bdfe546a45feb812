/* How long the start, stop, promote and demote operations of services take: outcome->durations. */
#include "sim/admin/outage/outcome.h"

#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/redact.h"
#include "sim/base/printable.h"
#include "sim/base/text_file.h"

#define BYTES_MAX (512u << 20)
#define DEFAULT_S 1.0 /* the default duration of a stub agent's operation */

static const char *const actions[] = {"start", "stop", "promote", "demote"};
#define ACTIONS_OF(service) ((service)->kind == CIB_PROMOTABLE ? 4u : 2u)

/* Matches "*", the resource id, or the agent, as in "heartbeat:pgsqlms". */
static bool matches(const char *word, const struct cib_service *service)
{
	const char *agent = strchr(service->agent, ':');

	return strcmp(word, "*") == 0 || strcmp(word, service->id) == 0 || (agent && strcmp(word, agent + 1) == 0);
}

static bool matches_any(const char *word, const struct cib_services *services)
{
	for (uint32_t i = 0; i < services->count; i++)
		if (matches(word, &services->services[i]))
			return true;
	return false;
}

static void add_duration(struct reading *reading, struct outcome *outcome, const char *text)
{
	outcome->durations = take_doubled(reading, outcome->durations, outcome->duration_count, sizeof text);
	outcome->durations[outcome->duration_count++] = text;
}

/* Skips fencing devices, and resources that appear in a log but no longer exist. */
static void add_operation(struct reading *reading, struct outcome *outcome, const struct cib_op_duration *operation)
{
	if (matches_any(operation->resource, &outcome->services))
		add_duration(reading, outcome,
			     take_format(reading, "%s %s %u.%03u", operation->resource, operation->action,
					 operation->ms / 1000, operation->ms % 1000));
}

/* ---- pacemaker.log ---- */

/* "68ms", "1.234s", "2m3s" */
static uint32_t parse_duration_ms(const char *text)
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

struct logged_operation { /* fields of a log line */
	char resource[256], action[64], time[64];
};

/* "finished - rsc:db action:start call_id:5 pid:7 exit-code:0 exec-time:68ms queue-time:0ms", until Pacemaker 2.0 */
static bool parse_old_log_line(const char *line, struct logged_operation *operation)
{
	const char *at = strstr(line, "finished - rsc:");

	return at && sscanf(at, "finished - rsc:%255s action:%63s call_id:%*s pid:%*s exit-code:0 exec-time:%63s",
			    operation->resource, operation->action, operation->time) == 3;
}

/* "info: db start (call 5, PID 7) exited with status 0 (execution time 68ms)" */
static bool parse_log_line(const char *line, struct logged_operation *operation)
{
	const char *call = strstr(line, " (call "), *status = call ? strstr(call, ") exited with status 0 (") : NULL;
	const char *time = status ? strstr(status, "(execution time ") : NULL, *begin = call;

	for (uint32_t fields = 0; time && begin > line && fields < 2; fields += begin == line || begin[-1] == ' ')
		begin--;
	return time && sscanf(begin, "%255s %63s", operation->resource, operation->action) == 2 &&
	       sscanf(time, "(execution time %63[^)]", operation->time) == 1;
}

/* Returns false if the text is not a Pacemaker log. */
static bool parse_log(struct reading *reading, struct outcome *outcome, char *text)
{
	struct cib_op_duration *operations = NULL;
	uint32_t count = 0;

	for (char *rest = text, *line; (line = strsep(&rest, "\n")) != NULL;) {
		struct logged_operation operation;

		if (parse_log_line(line, &operation) || parse_old_log_line(line, &operation))
			cib_record_duration(reading, &operations, &count,
					    (struct cib_op_duration){operation.resource, operation.action,
								     parse_duration_ms(operation.time)});
		if (rest)
			rest[-1] = '\n';
	}
	for (uint32_t i = 0; i < count; i++)
		add_operation(reading, outcome, &operations[i]);
	return count > 0;
}

/* ---- a list of durations ---- */

/* "#" starts a comment. */
static void parse_lines(struct reading *reading, struct outcome *outcome, const char *line)
{
	for (uint32_t number = 1; *line; number++) {
		size_t length = strcspn(line, "\n");
		const char *text = take_text(reading, line, strcspn(line, "#\r\n"));
		uint32_t begin = (uint32_t)strspn(text, " \t");

		line += length + (line[length] == '\n');
		if (text[begin] == '\0')
			continue;
		if (!program_is_duration(text)) {
			char *redacted = cib_redact_log_line(text);

			text = redacted ? take_owned(reading, redacted) : text;
			mistake(reading, (struct position){number, 1},
				"expected " PROGRAM_DURATION
				", or a pacemaker.log that records resource starts, got %s",
				quoted(reading, text, strlen(text)));
		}
		if (!matches_any(take_text(reading, text + begin, strcspn(text + begin, " \t")), &outcome->services))
			mistake(reading, (struct position){number, 1 + begin},
				"expected a resource of %s, or an agent such as heartbeat:IPaddr2, got %s",
				outcome->cib_path, quoted(reading, text + begin, strcspn(text + begin, " \t")));
		add_duration(reading, outcome, text);
	}
}

struct durations_file {
	struct reading *reading;
	struct outcome *outcome;
	char *text;
};

static void parse_file(void *ctx)
{
	const struct durations_file *file = ctx;
	char *text = file->text + utf8_mark(file->text, strlen(file->text));

	if (!parse_log(file->reading, file->outcome, text))
		parse_lines(file->reading, file->outcome, text);
}

/* ---- timeouts ---- */

/* The first match wins, as in the stub agent. */
static double seconds_of(const struct outcome *outcome, const struct cib_service *service, const char *action)
{
	for (uint32_t i = 0; i < outcome->duration_count; i++) {
		char resource[256], its_action[64];
		double seconds;

		if (sscanf(outcome->durations[i], "%255s %63s %lf", resource, its_action, &seconds) == 3 &&
		    matches(resource, service) && (strcmp(its_action, "*") == 0 || strcmp(its_action, action) == 0))
			return seconds;
	}
	return DEFAULT_S;
}

static bool fences_after_failed_stop(const struct cib *cib, const struct cib_element *resource)
{
	const char *on_fail = cib_stop_on_fail(cib, resource);

	return !cib_fencing_is_disabled(cib) && (*on_fail == '\0' || strcmp(on_fail, "fence") == 0);
}

/* Warns of operations that take longer than their timeout. */
static void warn_of_timeouts(struct reading *reading, struct outcome *outcome, const struct cib_service *service)
{
	const struct cib_element *resource = cib_by_id(outcome->cib.root, service->id);

	for (uint32_t i = 0; resource && i < ACTIONS_OF(service); i++) {
		double seconds = seconds_of(outcome, service, actions[i]);
		uint32_t timeout_ms = cib_timeout_ms(&outcome->cib, resource, actions[i]);

		if (seconds * 1000 < timeout_ms)
			continue;
		cib_note(reading, &outcome->cib, CIB_SETTING, "timeout", service->id, service->line,
			 "%s takes %.0f s to %s, but the operation times out after %u s.%s", service->id, seconds,
			 actions[i], timeout_ms / 1000,
			 strcmp(actions[i], "stop") == 0 && fences_after_failed_stop(&outcome->cib, resource)
				 ? " Stopping it while it runs then gets the node fenced, also for a standby or a "
				   "move."
				 : "");
	}
}

void durations_read(struct reading *reading, struct outcome *outcome, const char *path)
{
	struct durations_file file = {reading, outcome, NULL};
	const char *why, *before = reading->path;
	size_t size;
	bool ok;

	if (path) {
		reading->path = path;
		file.text = file_read(path, BYTES_MAX, true, &size, &why);
		if (!file.text)
			mistake(reading, (struct position){0, 0}, "%s", why);
		ok = attempt(reading, parse_file, &file);
		free(file.text);
		if (!ok)
			mistake_follows(reading);
		reading->path = before;
	}
	outcome->user_duration_count = outcome->duration_count;
	for (uint32_t i = 0; i < outcome->cib.duration_count; i++)
		add_operation(reading, outcome, &outcome->cib.durations[i]);
	for (uint32_t i = 0; i < outcome->services.count && outcome->duration_count; i++)
		warn_of_timeouts(reading, outcome, &outcome->services.services[i]);
}

uint32_t durations_extra_s(const struct outcome *outcome)
{
	const struct cib_services *services = &outcome->services;
	double most = 0;

	for (uint32_t group = 0; group < services->colocation_count; group++) {
		double sum = 0;

		for (uint32_t i = 0; i < services->count; i++) {
			const struct cib_service *service = &services->services[i];

			for (uint32_t k = 0; service->colocation == group && k < ACTIONS_OF(service); k++)
				sum += seconds_of(outcome, service, actions[k]) - DEFAULT_S;
		}
		most = sum > most ? sum : most;
	}
	return most < 86400 ? (uint32_t)(most + 0.999) : 86400;
}
