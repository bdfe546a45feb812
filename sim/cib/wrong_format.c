/* What a file without a CIB is, by the words that its lines begin with. */
#include "sim/cib/wrong_format.h"

#include <string.h>

#define SAVE "on a node of the cluster: cibadmin --query > cib.xml"

struct sign {
	const char *begin; /* of a line, behind its blanks */
	const char *what, *instead;
};

static const struct sign compressed[] = {
	{"BZh", "is compressed", "bunzip2 FILE, and take what comes of it"},
	{"\x1f\x8b", "is compressed", "gunzip FILE, and take what comes of it"},
	{"\xfd"
	 "7zXZ",
	 "is compressed", "unxz FILE, and take what comes of it"},
};

/* The surest first: words of one program stand in the output of another. */
static const struct sign signs[] = {
	{"&lt;cib", "a CIB copied from a web page", "save it with its '<' and '>', or " SAVE},
	{"<crm_mon", "what crm_mon tells", SAVE},
	{"<pacemaker-result", "the answer of one of Pacemaker's commands", SAVE},
	{"<configuration", "a part of a CIB", SAVE},
	{"<resources", "a part of a CIB", SAVE},
	{"<constraints", "a part of a CIB", SAVE},
	{"<crm_config", "a part of a CIB", SAVE},
	{"totem {", "a corosync.conf", SAVE},
	{"totem{", "a corosync.conf", SAVE},
	{"Corosync Nodes:", "what 'pcs config' tells", "pcs cluster cib cib.xml"},
	{"Pacemaker Nodes:", "what 'pcs config' tells", "pcs cluster cib cib.xml"},
	{"Stonith Devices:", "what 'pcs config' tells", "pcs cluster cib cib.xml"},
	{"Location Constraints:", "what 'pcs config' tells", "pcs cluster cib cib.xml"},
	{"pcs ", "commands of pcs", "pcs cluster cib cib.xml"},
	{"Cluster Summary:", "what crm_mon tells", SAVE},
	{"Full List of Resources:", "what crm_mon tells", SAVE},
	{"Full list of resources:", "what crm_mon tells", SAVE},
	{"Last updated:", "what crm_mon tells", SAVE},
	{"primitive ", "crmsh's own language", "crm configure save xml cib.xml"},
	{"property ", "crmsh's own language", "crm configure save xml cib.xml"},
	{"node ", "crmsh's own language", "crm configure save xml cib.xml"},
};

static bool begins_with_word(const char *text, const char *end, const char *word)
{
	return (size_t)(end - text) >= strlen(word) && memcmp(text, word, strlen(word)) == 0;
}

/* The line that begins with the word; 0: none does. */
static uint32_t find_word_line(const char *text, const char *end, const char *word)
{
	for (uint32_t line = 1; text != NULL && text < end; line++) {
		while (text < end && (*text == ' ' || *text == '\t'))
			text++;
		if (begins_with_word(text, end, word))
			return line;
		text = memchr(text, '\n', (size_t)(end - text));
		text = text == NULL ? NULL : text + 1;
	}
	return 0;
}

void cib_reject_wrong_format(struct reading *reading, const char *text, size_t size)
{
	const char *end = text + size;

	for (size_t i = 0; i < sizeof(compressed) / sizeof(*compressed); i++)
		if (begins_with_word(text, end, compressed[i].begin))
			mistake(reading, (struct position){0, 0}, "this %s: %s", compressed[i].what,
				compressed[i].instead);
	for (size_t i = 0; i < sizeof(signs) / sizeof(*signs); i++) {
		uint32_t line = find_word_line(text, end, signs[i].begin);

		if (line != 0)
			mistake(reading, (struct position){line, 0},
				"expected a CIB as XML, got %s; what gives the XML: %s", signs[i].what,
				signs[i].instead);
	}
	mistake(reading, (struct position){0, 0}, "expected a CIB as XML, got %s; what gives the XML: %s",
		text + strspn(text, " \t\r\n") >= end ? "an empty file" : "a file without <cib>", SAVE);
}
