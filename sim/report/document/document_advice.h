#ifndef SIM_REPORT_DOCUMENT_DOCUMENT_ADVICE_H
#define SIM_REPORT_DOCUMENT_DOCUMENT_ADVICE_H

#include "sim/advice/advice_text.h"
#include "sim/report/document/document.h"

/* Appends the precondition, the steps and the caveat. indent: of the commands. */
void doc_advice(struct doc_node *parent, uint32_t indent, const struct advice *advice, enum advice_tools tools);
/* The first and the last of these, around commands that were joined from several rows. ADVICE_NONE has neither. */
void doc_precondition(struct doc_node *parent, const struct advice *advice);
void doc_caveat(struct doc_node *parent, const struct advice *advice);

#endif
