#include "sim/base/text_wrap.h"

#include <string.h>

void print_wrapped(FILE *to, const char *words, size_t column, size_t indent, size_t width)
{
	while (*words) {
		size_t size = strcspn(words, " ");

		if (column > indent && column + 1 + size > width) {
			fprintf(to, "\n%*s", (int)indent, "");
			column = indent;
		}
		column += (size_t)fprintf(to, "%s%.*s", column > indent ? " " : "", (int)size, words);
		words += size;
		words += strspn(words, " ");
	}
	fputc('\n', to);
}

void print_hanging_indent(FILE *to, const char *text, size_t indent)
{
	for (; *text; text++) {
		fputc(*text, to);
		if (*text == '\n' && text[1])
			fprintf(to, "%*s", (int)indent, "");
	}
	fputc('\n', to);
}
