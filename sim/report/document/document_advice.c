/* A row of the advice table as part of a document. */
#include "sim/report/document/document_advice.h"

#include <stdlib.h>
#include <string.h>

/* Frees `text`, which may be NULL. */
static void add_sentences(struct doc_node *parent, const char *before, char *text, const char *after)
{
	if (text)
		doc_paragraph(parent, DOC_PLAIN, "%s%s%s", before, text, after);
	free(text);
}

void doc_precondition(struct doc_node *parent, const struct advice *advice)
{
	add_sentences(parent, "", advice_precondition(advice), "");
}

void doc_caveat(struct doc_node *parent, const struct advice *advice)
{
	if (advice->id != ADVICE_NONE)
		add_sentences(parent, "(", advice_caveat(advice), ")");
}

void doc_advice(struct doc_node *parent, uint32_t indent, const struct advice *advice, enum advice_tools tools)
{
	doc_precondition(parent, advice);
	for (uint32_t step = 0; step < advice_step_count(advice->id); step++) {
		char *command, *crmsh;

		if (advice_skips_step(advice->id, step, tools))
			continue;
		command = advice_step_command(advice, step, tools);
		crmsh = advice_step_command(advice, step, ADVICE_CRMSH);
		add_sentences(parent, "", advice_step_text(advice, step), command ? ":" : ".");
		if (command)
			doc_command(parent, indent, command);
		if (command && tools == ADVICE_PCS_OR_CRMSH && *crmsh && strcmp(command, crmsh) != 0)
			doc_command(parent, indent, crmsh);
		free(command);
		free(crmsh);
	}
	doc_caveat(parent, advice);
}
