/* The scenarios run again on corosync's own votequorum, so a pass does not rest on the built-in core alone. */
#include "sim/base/ensure.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/command/commands.h"
#include "sim/command/project/project_job.h"
#include "sim/stage/core_choice.h"

#define REAL_CORE_VARIANT "real core"

/* It would only report the same cause again. The seeds of a scenario stay together, because of `sometimes`. */
static void find_failed(const struct project_job *job, struct texts *failed)
{
	const struct job_part *part = &job->parts[PART_SCENARIOS];

	for (uint32_t i = part->first_result; i < part->end_result; i++) {
		const struct run_result *result = &job->outputs.results.runs[i];

		if (result->failures || result->not_executed)
			(void)texts_number(failed, (const char *)&result->scenario->steps, sizeof(void *));
	}
}

/* Reports need a name of its own for each run. */
static void copy_runs(struct project_job *job)
{
	const struct collection *all = &job->parts[PART_SCENARIOS].collection;
	struct collection *collection = &job->parts[PART_REAL_CORE].collection;
	struct texts failed = {0};
	uint32_t left_out = 0;

	find_failed(job, &failed);
	job->real_core_copies = allocate(all->run_count + 1, sizeof *job->real_core_copies);
	job->originals = (const struct scenario **)allocate(all->run_count + 1, sizeof(void *));
	collection->runs = (const struct scenario **)allocate(all->run_count + 1, sizeof(void *));
	for (uint32_t i = 0; i < all->run_count; i++) {
		const struct scenario *run = all->runs[i];
		struct scenario *copy = &job->real_core_copies[collection->run_count];

		if (texts_contain(&failed, (const char *)&run->steps, sizeof(void *)))
			continue;
		if (core_obstacle(core_default(), run, &(struct position){0})) {
			left_out++;
			continue;
		}
		*copy = *run;
		copy->variant =
			project_job_text(job, "%s%s" REAL_CORE_VARIANT, run->variant, *run->variant ? ", " : "");
		job->originals[collection->run_count] = run;
		collection->runs[collection->run_count++] = copy;
	}
	if (left_out)
		job->real_core_note =
			text_format("%u run%s the built-in core", left_out, left_out == 1 ? " needs" : "s need");
	texts_free(&failed);
}

int real_core_part_prepare(struct project_job *job)
{
	struct job_part *part = &job->parts[PART_REAL_CORE];
	struct run_command *command = &part->command;
	char error[CORE_ERROR_MAX];

	part->is_wanted = !core_default() && !job->parts[PART_SCENARIOS].command.programs.corosync;
	if (!part->is_wanted) /* an input of the CI action has chosen the backend */
		return 0;
	if (!job->requires_real_core && !real_core_option_load(NULL, error)) {
		job->real_core_note = text_format("not run: %s", error);
		return 0;
	}
	if (real_core_option_parse(NULL) != 0)
		return EXIT_USAGE;
	copy_runs(job);
	*command = job->parts[PART_SCENARIOS].command;
	command->is_uncounted = true;
	command->programs.live.counters = NULL;
	command->programs.record = command->programs.keep.directory = NULL;
	command->programs.live.keep = NULL;
	memset(command->options.watchers, 0, sizeof command->options.watchers);
	enable_programs(&command->programs, &command->options);
	return 0;
}

/* The first runs have shown its warnings and notes. */
void real_core_part_end(struct project_job *job)
{
	const struct job_part *part = &job->parts[PART_REAL_CORE];

	for (uint32_t i = part->first_result; i < part->end_result; i++) {
		struct run_result *result = &job->outputs.results.runs[i];

		for (uint32_t k = 0; k < result->verdict_count && !result->failures; k++)
			result->verdicts[k].is_duplicate = true;
	}
	if (part->is_wanted)
		core_choose_default(NULL, NULL);
}

const struct scenario *real_core_part_original(const struct project_job *job, const struct scenario *scenario)
{
	const uintptr_t index = ((uintptr_t)scenario - (uintptr_t)job->real_core_copies) / sizeof *scenario;

	return index < job->parts[PART_REAL_CORE].collection.run_count ? job->originals[index] : NULL;
}
