#include "sim/command/write/new_behaviours.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/base/printable.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/command/cluster_file.h"
#include "sim/command/commands.h"
#include "sim/command/write/new_file_text.h"
#include "sim/command/output.h"
#include "sim/command/overwrite.h"
#include "sim/report/coverage/flag_behaviours.h"

struct behaviour_file {
	char *path, *text; /* owned; NULL: the behaviour is not wanted */
	bool is_current;   /* the file exists, with this text */
};

struct behaviour_job {
	const char *words[OPTION_COUNT];
	const struct sketch *sketch;
	const char *directory;
	struct behaviour_file files[FLAG_BEHAVIOUR_COUNT];
};

static bool ends_with_slash(const char *path)
{
	return *path && path[strlen(path) - 1] == '/';
}

bool new_wants_directory(const char *behaviours, const char *output)
{
	return behaviours &&
	       (strcmp(behaviours, "all") == 0 || strchr(behaviours, ',') ||
		(output && strcmp(output, "-") != 0 && (ends_with_slash(output) || is_directory(output))));
}

static int generate(struct behaviour_job *job, const char *behaviour)
{
	struct sketch sketch = *job->sketch;
	struct behaviour_file *file;
	char message[2048], name[128];
	uint32_t index;
	int status;

	job->words[OPTION_BEHAVIOUR] = behaviour;
	status = new_cell(job->words, &sketch);
	if (status)
		return status;
	index = sketch.hole - coverage_table(COVERAGE_BEHAVIOURS)->first;
	file = &job->files[index];
	if (file->text)
		return 0;
	if (sketch_complete(&sketch, name, message, sizeof message) == 0)
		file->text = sketch_write(&sketch, message, sizeof message);
	if (!file->text)
		return usage_error("%s", message);
	file->text = new_file_text(file->text, "");
	file->path = text_format("%s%s%s.yaml", job->directory, ends_with_slash(job->directory) ? "" : "/",
				 flag_behaviours[index].name);
	return 0;
}

static int generate_all(struct behaviour_job *job, const char *list)
{
	char *copy = text_format("%s", list), *rest = copy;
	int status = 0;

	while (rest && status == 0) {
		const char *behaviour = strsep(&rest, ",");

		if (strcmp(behaviour, "all") != 0)
			status = generate(job, behaviour);
		else
			for (uint32_t i = 0; i < FLAG_BEHAVIOUR_COUNT && status == 0; i++)
				status = generate(job, flag_behaviours[i].name);
	}
	free(copy);
	return status;
}

static bool has_text(const char *path, const char *text)
{
	char there[16384];
	struct stat status;

	return stat(path, &status) == 0 && S_ISREG(status.st_mode) &&
	       strcmp(without_schema_line(read_file_once(path, there, sizeof there)), without_schema_line(text)) == 0;
}

static int check_existing(struct behaviour_file *file, bool force)
{
	file->is_current = has_text(file->path, file->text);
	if (force || file->is_current || access(file->path, F_OK) != 0)
		return 0;
	return input_error("votesim: %s already exists with other content, so nothing was written: use --force to "
			   "overwrite it, or another directory",
			   file->path);
}

/* The guard lets only the value of -o replace a scenario, so each file takes that place in turn. */
static int write_file(const struct behaviour_file *file, const char *directory)
{
	FILE *to;
	int status;

	overwrite_note_option(OPTION_OUTPUT, file->path);
	to = output_open(file->path);
	if (to)
		fputs(file->text, to);
	status = to ? output_close(to, file->path) : cannot_write(file->path);
	overwrite_note_option(OPTION_OUTPUT, directory);
	return status;
}

static void print_result(const char *directory, uint32_t written, uint32_t current)
{
	fprintf(stderr, "wrote %u scenario%s to ", written, written == 1 ? "" : "s");
	put_printable(stderr, directory);
	if (current)
		fprintf(stderr, " (%u %s already there)", current, current == 1 ? "was" : "were");
	fputs("; next: ", stderr);
	put_votesim(stderr, written + current == FLAG_BEHAVIOUR_COUNT ? "run -q --coverage out " : "run ");
	put_shell_word(stderr, directory);
	fputc('\n', stderr);
}

static int write_files(struct behaviour_job *job, bool force)
{
	uint32_t written = 0, current = 0;

	for (uint32_t i = 0; i < FLAG_BEHAVIOUR_COUNT; i++)
		if (job->files[i].text && check_existing(&job->files[i], force) != 0)
			return EXIT_USAGE;
	for (uint32_t i = 0; i < FLAG_BEHAVIOUR_COUNT; i++) {
		current += job->files[i].is_current;
		if (!job->files[i].text || job->files[i].is_current)
			continue;
		if (write_file(&job->files[i], job->directory) != 0)
			return EXIT_USAGE;
		written++;
	}
	if (output_name_last() != 0)
		return EXIT_USAGE;
	print_result(job->directory, written, current);
	return EXIT_HELD;
}

int new_behaviours(const char *const words[OPTION_COUNT], const struct sketch *sketch, const char *directory,
		   bool force)
{
	struct behaviour_job job = {.sketch = sketch, .directory = directory};
	int status;

	if (!directory || !*directory || strcmp(directory, "-") == 0)
		return usage_error("several behaviours need a file each: name a directory with -o DIR");
	if (!is_directory(directory) && (access(directory, F_OK) == 0 || is_scenario_path(directory)))
		return usage_error("several behaviours need a file each: -o expects a directory, not the file '%s'",
				   directory);
	if (sketch->name)
		return usage_error("each scenario in the directory is named after its behaviour: leave out --name");
	memcpy((void *)job.words, (const void *)words, sizeof job.words);
	status = generate_all(&job, words[OPTION_BEHAVIOUR]);
	if (status == 0)
		status = write_files(&job, force);
	for (uint32_t i = 0; i < FLAG_BEHAVIOUR_COUNT; i++) {
		free(job.files[i].path);
		free(job.files[i].text);
	}
	return status;
}
