/* A document as HTML that needs no script and no other file. */
#include "sim/admin/document/document.h"

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/xml_text.h"

static const unsigned char document_frame[] = {
#embed "reports/document.html"
};

static const char *const classes[DOC_HEADER + 1] = {
	[DOC_BOLD] = "bold", [DOC_ADVICE] = "advice", [DOC_BAD] = "bad", [DOC_WARNING] = "warn", [DOC_GOOD] = "good"};

/* If `text` starts with "line N" and that line exists, writes the link. Returns the bytes consumed. */
static size_t write_link(const char *text, uint32_t line_count, FILE *to)
{
	static const char word[] = "line ";
	size_t size = strlen(word), digits = strncmp(text, word, size) == 0 ? strspn(text + size, "0123456789") : 0;
	unsigned long line = digits && digits < 8 ? strtoul(text + size, NULL, 10) : 0;

	if (line == 0 || line > line_count)
		return 0;
	fprintf(to, "<a href=\"#L%lu\">line %lu</a>", line, line);
	return size + digits;
}

void doc_html_text(const char *text, uint32_t line_count, FILE *to)
{
	char *copy = text_copy(text);

	for (char *rest = copy; rest;) {
		char *shown = printable_lines_copy(strsep(&rest, DOC_NBSP));

		for (const char *at = shown; *at;) {
			size_t size = *at == 'l' ? write_link(at, line_count, to) : 0;

			if (size)
				at += size;
			else
				xml_write_char(to, *at++);
		}
		fputs(rest ? "&#160;" : "", to);
		free(shown);
	}
	free(copy);
}

static void write_node(const struct doc_node *node, uint32_t line_count, FILE *to);

/* Consecutive items form one list. */
static void write_children(const struct doc_node *parent, uint32_t line_count, FILE *to)
{
	bool in_list = false;

	for (const struct doc_node *node = parent->first; node; node = node->next) {
		if (in_list != (node->kind == DOC_ITEM))
			fputs(in_list ? "</ul>\n" : "<ul>\n", to);
		in_list = node->kind == DOC_ITEM;
		write_node(node, line_count, to);
	}
	fputs(in_list ? "</ul>\n" : "", to);
}

static void open_tag(const char *tag, const char *class, FILE *to)
{
	fprintf(to, class ? "<%s class=\"%s\">" : "<%s>", tag, class);
}

static void write_element(const char *tag, const char *class, const char *text, uint32_t line_count, FILE *to)
{
	open_tag(tag, class, to);
	doc_html_text(text, line_count, to);
	fprintf(to, "</%s>", tag);
}

static void write_row(const struct doc_node *row, uint32_t line_count, FILE *to)
{
	bool header = row->style == DOC_HEADER;

	open_tag("tr", header ? "head" : *row->first->text == ' ' ? "sub" : NULL, to);
	for (const struct doc_node *cell = row->first; cell; cell = cell->next) {
		bool heading = (header || cell == row->first) && *cell->text;

		if (heading)
			fprintf(to, "<th scope=\"%s\">", header ? "col" : "row");
		else /* the last cell takes the rest of the row, as in text */
			fprintf(to, "<td class=\"%s\"%s>", classes[cell->style] ? classes[cell->style] : "",
				cell->next ? "" : " colspan=\"3\"");
		doc_html_text(cell->text, line_count, to);
		write_children(cell, line_count, to);
		fputs(heading ? "</th>" : "</td>", to);
	}
	fputs("</tr>\n", to);
}

static void write_node(const struct doc_node *node, uint32_t line_count, FILE *to)
{
	switch (node->kind) {
	case DOC_SECTION:
		if (!node->first)
			return;
		open_tag("section", node->class, to);
		if (*node->text)
			write_element("h2", NULL, node->text, 0, to);
		write_children(node, line_count, to);
		fputs("</section>\n", to);
		break;
	case DOC_ITEM:
		open_tag("li", classes[node->style], to);
		if (*node->marker)
			write_element("span", "marker", node->marker, 0, to);
		fputs("<div>", to);
		write_element("p", NULL, node->text, line_count, to);
		write_children(node, line_count, to);
		fputs("</div></li>\n", to);
		break;
	case DOC_TABLE:
		fputs("<div class=\"scroll\" tabindex=\"0\"><table>\n", to);
		for (const struct doc_node *row = node->first; row; row = row->next)
			write_row(row, line_count, to);
		fputs("</table></div>\n", to);
		break;
	case DOC_FIGURE:
		if (node->draw)
			node->draw(node->ctx, to);
		else
			fputs(node->text, to);
		break;
	case DOC_COMMAND:
		write_element("pre", NULL, node->text, 0, to);
		break;
	default:
		write_element("p", classes[node->style], node->text, line_count, to);
	}
}

void doc_write_html(const struct doc_node *root, uint32_t line_count, FILE *to)
{
	write_children(root, line_count, to);
}

void doc_html_begin(const char *title, bool scripts, FILE *to)
{
	fwrite(document_frame, 1, sizeof document_frame, to);
	fprintf(to,
		"<meta http-equiv=\"Content-Security-Policy\" "
		"content=\"default-src 'none'; style-src 'unsafe-inline'; img-src data:%s\">\n",
		scripts ? "; script-src 'unsafe-inline'" : "");
	write_element("title", NULL, title, 0, to);
	fputs("\n</head>\n<body>\n", to);
}

void doc_html_end(FILE *to)
{
	fputs("</body>\n</html>\n", to);
}
