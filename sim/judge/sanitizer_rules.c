#include "sim/judge/sanitizer_rules.h"

#include <stdio.h>
#include <string.h>

#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/world/log_flags.h"

static void describe_report(struct verdict *verdict, const char *part)
{
	for (uint32_t i = 0; part; i++) {
		const char *end = strstr(part, LOG_PART_SEPARATOR);
		const int size = (int)(end ? (size_t)(end - part) : strlen(part));
		const size_t used = strlen(verdict->why);

		if (i >= 2 && *part != '#')
			(void)snprintf(verdict->why + used, sizeof verdict->why - used, "%s%.*s",
				       used ? "; " : "the memory was ", size, part);
		else if (size)
			say(verdict->came, "%s%.*s", i ? "\n" : "", size, part);
		part = end ? end + strlen(LOG_PART_SEPARATOR) : NULL;
	}
}

static bool names_process_of(const char *report, const struct instance_record *record)
{
	for (uint32_t i = 0; i < INSTANCE_PROCESSES; i++) {
		const char *name = record->tree.processes[i].name;
		char phrase[PROCESS_NAME_BYTES + sizeof "in the program "];

		(void)snprintf(phrase, sizeof phrase, "in the program %s", name);
		if (*name && strstr(report, phrase))
			return true;
	}
	return false;
}

/* A report has only a node and an executable's name. 0: these fit no instance, or several. */
static uint32_t reporting_program_plus_one(const struct judge *judge)
{
	uint32_t counts[2] = {0}, found[2] = {0}; /* by whether the report names one of its processes */

	for (uint32_t i = 0; i < judge->scenario->program_count && !(judge->seen->number & LOG_OF_COROSYNC); i++) {
		const struct instance_record *record = instance_record(judge, i);

		if (record->node == judge->seen->node &&
		    (instance_lives(record) ||
		     (record->phase == INSTANCE_ENDED && record->ended_ns == judge->seen->time_ns))) {
			const bool is_named = names_process_of(judge->seen->text, record);

			counts[is_named]++;
			found[is_named] = i + 1;
		}
	}
	return counts[1] == 1 ? found[1] : counts[0] + counts[1] == 1 ? found[0] : 0;
}

static void check_report_line(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	static const char *const names[] = {"AddressSanitizer", "UBSan", "ThreadSanitizer"};
	const enum rule_number rule = seen->number & LOG_UBSAN  ? RULE_UBSAN
				      : seen->number & LOG_TSAN ? RULE_TSAN
								: RULE_ASAN;
	struct verdict verdict;

	judge_exercise(judge, rule);
	/* AddressSanitizer ends the daemon. That exit is the same defect, so it counts as reported. */
	if (rule == RULE_ASAN && seen->number & LOG_OF_COROSYNC)
		(void)judge_breach(judge, &verdict, RULE_NO_ABORT, seen->node, NOBODY);
	if (seen->number & LOG_REPEATED)
		return;
	/* judge_breach() would allow one for each node, but each place is a defect of its own. */
	judge_begin_breach(judge, &verdict, rule, seen->node);
	verdict.programs[0] = reporting_program_plus_one(judge);
	say(verdict.expected, "no report from %s", names[rule - RULE_ASAN]);
	describe_report(&verdict, seen->text);
	judge_tell(judge, &verdict);
}

void sanitizer_rules_observe(const struct judge *judge)
{
	if (judge->seen->number & LOG_SANITIZER)
		check_report_line(judge);
	else if (judge->seen->number & LOG_MISALIGNED)
		judge->check->misaligned_places++;
}

void sanitizer_rules_run_end(const struct judge *judge)
{
	const uint64_t count = judge->check->misaligned_places;
	struct verdict verdict;

	if (!count || !judge_warning(judge, &verdict, WARNING_MISALIGNED, judge->scenario->at))
		return;
	say(verdict.came, "UBSan reports misaligned accesses at %llu place%s in corosync, which x86-64 tolerates",
	    (unsigned long long)count, count == 1 ? "" : "s");
	warning_report(judge, &verdict,
		       "build with -fno-sanitize=alignment to hide them, or pass --strict to fail on them; "
		       "--trace FILE --trace-all lists the places");
}
