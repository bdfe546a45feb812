/* Escaping for XML and HTML. */
#ifndef SIM_BASE_XML_TEXT_H
#define SIM_BASE_XML_TEXT_H

#include <stdio.h>

/* Writes one byte of element text or of an attribute value in double quotes. */
static inline void xml_write_char(FILE *to, char c)
{
	const char *entity = c == '&' ? "&amp;" : c == '<' ? "&lt;" : c == '>' ? "&gt;" : c == '"' ? "&quot;" : NULL;

	if (entity)
		fputs(entity, to);
	else if ((unsigned char)c < ' ')
		fprintf(to, "&#%d;", c);
	else
		fputc(c, to);
}

#endif
