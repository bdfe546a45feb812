/* The page for a browser: a template with the JSON in it. */
#include "sim/base/ensure.h"
#include "sim/report/services/services_report.h"
#include "sim/report/formats/html.h"

__asm__(".pushsection .rodata\n"
	".global services_template\n"
	".global services_template_end\n"
	"services_template:\n"
	".incbin \"reports/services.html\"\n"
	"services_template_end:\n"
	".byte 0\n"
	".popsection\n");
extern const char services_template[], services_template_end[];

void tell_html(struct tell *now, struct tell *mended, const char *mends, FILE *file)
{
	size_t size = 0;
	char *data = NULL;
	FILE *to = open_memstream(&data, &size);

	if (to == NULL)
		memory_out();
	tell_json(now, mended, mends, to);
	if (fclose(to) != 0)
		memory_out();
	page_fill(file, services_template, services_template_end, data, size);
	free(data);
}
