#include "sim/admin/cluster_report/printer.h"

#include "sim/base/text.h"
#include "sim/report/words/core_words.h"
#include "sim/search/explore/breach_story.h"
#include "sim/base/shell_word.h"
#include "sim/admin/cluster_report/page_words.h"

void printer_event(const struct printer *printer, struct doc_node *item, const struct step *steps, uint32_t number)
{
	struct text_stream stream;

	tell_event(printer->page->scenario, steps, number, NAMES_INSTEAD, text_open(&stream));
	doc_numbered(item, DOC_PLAIN, number + 1, "%s", page_close(printer->page, &stream));
}

void printer_steps(const struct printer *printer, struct doc_node *item, const struct way *way)
{
	struct doc_node *example =
		words_way_is_example(printer->page, way) ? NULL : doc_item(item, DOC_PLAIN, "", "Example:");

	for (uint32_t i = 0; example && i < way->step_count; i++)
		printer_event(printer, example, way->steps, i);
}

void printer_untold(struct doc_node *parent, uint32_t count)
{
	if (count)
		doc_paragraph(parent, DOC_PLAIN, "... and %u more (--examples 0 shows all)", count);
}

void printer_command(const struct page *page, struct doc_node *item, const char *path)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	put_votesim(to, "run");
	core_print_option(to);
	fputc(' ', to);
	put_shell_word(to, path);
	doc_command(item, 0, page_close(page, &stream));
}
