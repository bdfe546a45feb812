/*
 * The scenario that shows a finding, as a file of its own.
 */
#include <stdio.h>
#include <stdlib.h>

#include "sim/command/commands.h"
#include "sim/command/finding_files.h"
#include "sim/command/search_messages.h"
#include "sim/base/shell_word.h"
#include "sim/report/words/verdicts.h"

int put_finding(const char *folder, const char *name, const char *how, void (*put)(const void *finding, FILE *to),
		const void *finding)
{
	char *text = print_to_string(put, finding), *path = finding_file_path(folder, name, text);
	int status = finding_file_write(path, text);

	if (status == 0) {
		printf("   ");
		put_votesim(stdout, how);
		put_shell_word(stdout, path);
		putchar('\n');
	}
	free(path);
	free(text);
	return status;
}
