/*
 * The report as one self-contained HTML file, with a view for each search. Everything in the text report is there without
 * scripts. The script in reports/services.html adds the timelines, from the embedded JSON, and the buttons.
 */
#include <stdlib.h>

#include "sim/base/text.h"
#include "sim/cib/what_if.h"
#include "sim/report/formats/html.h"
#include "sim/admin/services_report/services_report.h"

static const unsigned char services_script[] = {
#embed "reports/services.html"
};

static void write_view(struct outage_analysis *analysis, const char *name, FILE *to)
{
	struct doc_node *doc = services_document(analysis);

	fputs("<div class=\"view\">", to);
	if (name != NULL) {
		fputs("<h2 class=\"name\">", to);
		doc_html_text(name, 0, to);
		fputs("</h2>\n", to);
	}
	doc_write_html(doc, 0, to);
	fputs("</div>\n", to);
	doc_free(doc);
}

void services_html(struct outage_analysis *now, struct outage_analysis *changed, const char *changes, FILE *file)
{
	bool resumed = changed != NULL && strcmp(changes, CIB_RESUME) == 0;
	struct text_stream stream;

	services_json(now, changed, changes, text_open(&stream));
	text_close(&stream);
	doc_html_begin("Resource failure analysis", true, file);
	fputs("<header>\n<h1>Resource failure analysis</h1>\n<p class=\"soft\">", file);
	doc_html_text(analysis_format(now, "%s with %s", now->outcome->cib_path, now->outcome->conf_path), 0, file);
	fputs("</p>\n</header>\n<main>\n", file);
	write_view(now, changed != NULL ? "Current configuration" : NULL, file);
	if (changed != NULL)
		write_view(changed, resumed ? "Without temporary states" : analysis_format(now, "With %s", changes),
			   file);
	fputs("</main>\n", file);
	page_fill(file, (const char *)services_script, (const char *)services_script + sizeof services_script,
		  stream.text, stream.size);
	doc_html_end(file);
	free(stream.text);
}
