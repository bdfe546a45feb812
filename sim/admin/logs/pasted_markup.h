/* What forums, web pages and terminals add to a line of a log. */
#ifndef SIM_ADMIN_LOGS_PASTED_MARKUP_H
#define SIM_ADMIN_LOGS_PASTED_MARKUP_H

/* Removes colour sequences, and makes tabs and no-break spaces plain. */
void pasted_markup_clean(char *line);

/* Removes closing tags, arrows and trailing blanks. Returns the text behind quotation marks and opening tags. */
char *pasted_markup_trim(char *line);

/* Undoes emphasis, escapes, character entities and typographic quotation marks. */
void pasted_markup_decode(char *text);

#endif
