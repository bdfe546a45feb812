/* Says where a scenario of probe is, if it takes long or is interrupted. The lines are no part of the run's result. */
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/programs/backend_private.h"
#include "sim/programs/sender/sent_commands.h"
#include "sim/scenario/tags.h"

#define SECOND_NS 1000000000ull
#define FIRST_REPORT_NS (30 * SECOND_NS) /* of real time; each further report waits twice as long */

/* One write keeps the lines of parallel runs apart. The newline ends the row of dots of the runs so far. */
static void print_position(const struct backend *backend, const char *what)
{
	const unsigned long long now_ms = engine_now_ns(backend->engine) / SCENARIO_MS;
	struct text_stream stream;
	FILE *to = text_open(&stream);
	char *text;

	fputs(isatty(STDERR_FILENO) ? "\nvotesim: " : "votesim: ", to);
	put_printable(to, backend->scenario->name);
	fprintf(to, " %s at %llu.%03llu s of virtual time\n", what, now_ms / 1000, now_ms % 1000);
	if (backend->sent_commands)
		sent_commands_print_open(backend->sent_commands, to);
	text = text_close(&stream);
	(void)!write(STDERR_FILENO, text, strlen(text));
	free(text);
}

void backend_report_progress(struct backend *backend)
{
	uint64_t real_ns;
	char what[64];

	if (!backend->progress.started_ns)
		backend->progress = (struct run_progress){
			engine_real_ns(),
			scenario_has_effect(backend->scenario, TAG_EFFECT_REPORTS_PROGRESS) ? FIRST_REPORT_NS : 0};
	if (!backend->progress.due_ns)
		return;
	real_ns = engine_real_ns() - backend->progress.started_ns;
	if (real_ns < backend->progress.due_ns)
		return;
	backend->progress.due_ns = 2 * real_ns;
	(void)snprintf(what, sizeof what, "has run for %llu s, and is", real_ns / SECOND_NS);
	print_position(backend, what);
}

void backend_report_interruption(const struct backend *backend)
{
	if (scenario_has_effect(backend->scenario, TAG_EFFECT_REPORTS_PROGRESS))
		print_position(backend, "was interrupted");
}
