#include "sim/report/cluster/printer.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/search/explore/breach_story.h"
#include "sim/base/shell_word.h"

void printer_heading(const struct printer *printer, const char *text)
{
	if (printer->paper.form != PAPER_RECORDS)
		fputs("\n", printer->paper.file);
	paper_put(&printer->paper, INK_BOLD, 0, "%s", text);
}

void printer_steps(const struct printer *printer, const struct way *way)
{
	for (uint32_t i = 0; i < way->step_count; i++) {
		char *text;
		size_t size;
		FILE *file = open_memstream(&text, &size);

		ALWAYS_GETS(file != NULL);
		tell_event(printer->page->scenario, &way->steps[i], NAMES_INSTEAD, file);
		fclose(file);
		paper_put(&printer->paper, INK_PLAIN, 20, "       %s%u. %s",
			  i ? "             " : "for example: ", i + 1, text);
		free(text);
	}
}

void printer_untold(const struct printer *printer, uint32_t count)
{
	if (count)
		paper_put(&printer->paper, INK_PLAIN, 5, "     ... and %u more (--ways 0 shows all)", count);
}

void printer_command(const struct printer *printer, const char *path)
{
	char *command;
	size_t size;
	FILE *to = open_memstream(&command, &size);

	ALWAYS_GETS(to != NULL);
	put_votesim(to, "run ");
	put_shell_word(to, path);
	fclose(to);
	paper_command(&printer->paper, 5, command);
	free(command);
}
