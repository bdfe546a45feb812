#include "sim/command/search_messages.h"

#include "sim/base/printable.h"
#include "sim/command/commands.h"
#include "sim/tell/words/verdicts.h"

int search_error(const struct scenario *scenario, const char *reason)
{
	fputs("votesim: ", stderr);
	put_printable(stderr, scenario->path);
	fputs(": ", stderr);
	put_printable(stderr, reason);
	fputc('\n', stderr);
	return EXIT_USAGE;
}

void print_run_options(FILE *to, const struct scenario *scenario, const struct program_options *programs)
{
	const struct live_settings *live = &programs->live;

	put_program_options(to, scenario);
	if (programs->allowed && !scenario->program_count && !scenario->pacemaker)
		fputs(" --programs", to); /* for the commands of a corosync.conf */
	if (live->has_time && live->time == GROUND_PACED)
		fprintf(to, " --speed %u.%03u", live->speed / 1000, live->speed % 1000);
	else if (live->has_time)
		fputs(live->time == GROUND_STILL ? " --time still" : " --time running", to);
}
