/* Identifies a file that is not a CIB by how its lines start. */
#include "sim/cib/cib.h"

#include <stdcountof.h>
#include <string.h>

#define SAVE "on a cluster node, run cibadmin --query > cib.xml"
#define SAVE_WITH_PCS "pcs cluster cib cib.xml"
#define SAVE_WITH_CRMSH "crm configure save xml cib.xml"

struct format_signature {
	const char *prefix; /* of a line, after any indentation */
	const char *what, *command;
};

static const struct format_signature compressed[] = {
	{"BZh", "compressed", "bunzip2 FILE"},
	{"\x1f\x8b", "compressed", "gunzip FILE"},
	{"\xfd"
	 "7zXZ",
	 "compressed", "unxz FILE"},
};

/* Most specific first: one tool's keywords also occur in another's output. */
static const struct format_signature signatures[] = {
	{"&lt;cib", "a CIB copied from a web page", "save it with literal '<' and '>', or " SAVE},
	{"<crm_mon", "the output of crm_mon", SAVE},
	{"<pacemaker-result", "the output of a Pacemaker command", SAVE},
	{"<configuration", "a CIB fragment", SAVE},
	{"<resources", "a CIB fragment", SAVE},
	{"<constraints", "a CIB fragment", SAVE},
	{"<crm_config", "a CIB fragment", SAVE},
	{"totem {", "a corosync.conf", SAVE},
	{"totem{", "a corosync.conf", SAVE},
	{"Corosync Nodes:", "the output of 'pcs config'", SAVE_WITH_PCS},
	{"Pacemaker Nodes:", "the output of 'pcs config'", SAVE_WITH_PCS},
	{"Stonith Devices:", "the output of 'pcs config'", SAVE_WITH_PCS},
	{"Location Constraints:", "the output of 'pcs config'", SAVE_WITH_PCS},
	{"pcs ", "pcs commands", SAVE_WITH_PCS},
	{"Cluster Summary:", "the output of crm_mon", SAVE},
	{"Full List of Resources:", "the output of crm_mon", SAVE},
	{"Full list of resources:", "the output of crm_mon", SAVE},
	{"Last updated:", "the output of crm_mon", SAVE},
	{"primitive ", "crmsh syntax", SAVE_WITH_CRMSH},
	{"property ", "crmsh syntax", SAVE_WITH_CRMSH},
	{"node ", "crmsh syntax", SAVE_WITH_CRMSH},
};

static bool starts_with(const char *text, const char *end, const char *prefix)
{
	return (size_t)(end - text) >= strlen(prefix) && memcmp(text, prefix, strlen(prefix)) == 0;
}

/* The number of the first line that starts with the prefix, or 0. */
static uint32_t find_line(const char *text, const char *end, const char *prefix)
{
	for (uint32_t line = 1; text != NULL && text < end; line++) {
		while (text < end && (*text == ' ' || *text == '\t'))
			text++;
		if (starts_with(text, end, prefix))
			return line;
		text = memchr(text, '\n', (size_t)(end - text));
		text = text == NULL ? NULL : text + 1;
	}
	return 0;
}

void cib_reject_wrong_format(struct reading *reading, const char *text, size_t size)
{
	const char *end = text + size;

	for (size_t i = 0; i < countof(compressed); i++)
		if (starts_with(text, end, compressed[i].prefix))
			mistake(reading, (struct position){0, 0}, "this file is %s: unpack it first with %s",
				compressed[i].what, compressed[i].command);
	for (size_t i = 0; i < countof(signatures); i++) {
		uint32_t line = find_line(text, end, signatures[i].prefix);

		if (line != 0)
			mistake(reading, (struct position){line, 0},
				"expected a CIB as XML, got %s; to get the XML: %s", signatures[i].what,
				signatures[i].command);
	}
	mistake(reading, (struct position){0, 0}, "expected a CIB as XML, got %s; to get the XML: %s",
		text + strspn(text, " \t\r\n") >= end ? "an empty file" : "a file without <cib>", SAVE);
}
