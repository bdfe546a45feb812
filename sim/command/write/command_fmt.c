/*
 * votesim fmt.
 *
 * All files are read and laid out before the first is written: when one is wrong,
 * or the command is interrupted, none is touched.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/command/commands.h"
#include "sim/command/options.h"
#include "sim/command/output.h"
#include "sim/base/ensure.h"
#include "sim/writing/fmt/difference.h"
#include "sim/writing/fmt/fmt.h"
#include "sim/base/text_file.h"
#include "sim/base/printable.h"
#include "sim/scenario/read/yaml_tree.h"
#include "sim/stage/collect.h"

struct fmt_command {
	bool check, diff;
};

struct fmt_file {
	const char *path;
	char *text, *formatted;
	size_t size, formatted_size;
};

static int take_fmt_option(void *ctx, const struct option_given *given)
{
	struct fmt_command *command = ctx;

	switch (given->option) {
	case OPTION_FMT_CHECK:
		command->check = true;
		return 0;
	case OPTION_DIFF:
		command->diff = true;
		return 0;
	default:
		option_without_code(given);
	}
}

static int parse_fmt(struct fmt_command *command, int argc, char **argv)
{
	int status = take_options(COMMAND_FMT, argc, argv, take_fmt_option, command);

	if (status == 0 && optind == argc)
		return usage_error("fmt requires scenario files or directories, or '-'");
	return status;
}

static int read_file(struct fmt_file *file)
{
	const char *why = "";
	char message[2048];
	enum fmt_result result;

	file->text = file_read(file->path, TREE_BYTES_MAX, false, &file->size, &why);
	if (!file->text)
		return input_error("%s: %s", file->path, why);
	result = fmt_text(file->text, file->size, file->path, &file->formatted, &file->formatted_size, message,
			  sizeof message);
	if (result == FMT_DONE)
		return 0;
	put_printable_first(stderr, message);
	fputc('\n', stderr);
	return result == FMT_UNSURE ? EXIT_INTERNAL : EXIT_USAGE;
}

static bool layout_differs(const struct fmt_file *file)
{
	return file->size != file->formatted_size || memcmp(file->text, file->formatted, file->size) != 0;
}

static bool is_input(const struct fmt_file *file)
{
	return strcmp(file->path, "-") == 0;
}

static int put_laid_out(const struct fmt_file *file)
{
	if (is_input(file)) {
		fwrite(file->formatted, 1, file->formatted_size, stdout);
		return EXIT_HELD;
	}
	if (!layout_differs(file))
		return EXIT_HELD;
	if (output_replace(file->path, file->formatted, file->formatted_size, NULL) != 0)
		return EXIT_USAGE;
	print_escaped_line(stdout, "formatted %s", file->path);
	return EXIT_HELD;
}

static int tell_laid_out(const struct fmt_command *command, const struct fmt_file *file)
{
	if (!layout_differs(file))
		return EXIT_HELD;
	if (command->diff && difference_print(stdout, file->path, "formatted", file->text, file->size,
					      file->formatted, file->formatted_size) != 0) {
		fprintf(stderr, "votesim: cannot run diff: %s\n", strerror(errno));
		return EXIT_USAGE;
	}
	if (command->check && !command->diff) {
		put_printable_first(stdout, file->path);
		putchar('\n');
	}
	return command->check ? EXIT_FAILED : EXIT_HELD;
}

static int format_all(const struct fmt_command *command, struct fmt_file *files, uint32_t count)
{
	int status = EXIT_HELD;

	for (uint32_t i = 0; i < count; i++) {
		int one = read_file(&files[i]);

		status = one > status ? one : status;
	}
	if (status != EXIT_HELD)
		return status;
	for (uint32_t i = 0; i < count; i++) {
		int one =
			command->check || command->diff ? tell_laid_out(command, &files[i]) : put_laid_out(&files[i]);

		status = one > status ? one : status;
	}
	return status;
}

int command_fmt(int argc, char **argv)
{
	struct fmt_command command = {0};
	struct collection collection;
	struct fmt_file *files;
	int status = parse_fmt(&command, argc, argv);

	if (status)
		return status;
	collect_files(&collection, argv + optind, argc - optind);
	files = allocate(collection.file_count, sizeof *files);
	for (uint32_t i = 0; i < collection.file_count; i++)
		files[i].path = collection.files[i];
	status = collection.mistakes ? EXIT_USAGE : format_all(&command, files, collection.file_count);
	for (uint32_t i = 0; i < collection.file_count; i++) {
		free(files[i].text);
		free(files[i].formatted);
	}
	free(files);
	collection_free(&collection);
	return status;
}
