#include "sim/report/cluster/printer.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/search/explore/breach_story.h"
#include "sim/base/shell_word.h"

char *printer_event(const struct printer *printer, const struct step *step)
{
	char *text;
	size_t size;
	FILE *file = open_memstream(&text, &size);

	ALWAYS_GETS(file != NULL);
	tell_event(printer->page->scenario, step, NAMES_INSTEAD, file);
	fclose(file);
	return text;
}

void printer_steps(const struct printer *printer, struct doc_node *item, const struct way *way)
{
	struct doc_node *example = doc_item(item, DOC_PLAIN, "", "Example:");

	for (uint32_t i = 0; i < way->step_count; i++) {
		char *text = printer_event(printer, &way->steps[i]);

		doc_numbered(example, DOC_PLAIN, i + 1, "%s", text);
		free(text);
	}
}

void printer_untold(struct doc_node *parent, uint32_t count)
{
	if (count)
		doc_paragraph(parent, DOC_PLAIN, "... and %u more (--ways 0 shows all)", count);
}

void printer_command(struct doc_node *item, const char *path)
{
	char *command;
	size_t size;
	FILE *to = open_memstream(&command, &size);

	ALWAYS_GETS(to != NULL);
	put_votesim(to, "run ");
	put_shell_word(to, path);
	fclose(to);
	doc_command(item, 0, command);
	free(command);
}
