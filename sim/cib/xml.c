/* Builds the element tree with libxml2, which is loaded on demand because it takes longer to start than votesim. */
#include "sim/cib/element.h"

#define INSTALL "reading a CIB requires libxml2: apt-get install "

#ifndef WITH_LIBXML2

struct cib_element *xml_read(struct reading *reading, const char *, size_t)
{
	mistake(reading, (struct position){0, 0}, INSTALL "libxml2-dev, then rebuild votesim");
}

#else

#include <dlfcn.h>
#include <libxml/parser.h>
#include <libxml/xmlreader.h>
#include <limits.h>
#include <stdcountof.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/source_line.h"

/* The functions that are looked up with dlsym(). */
#define FUNCTIONS(_)                        \
	_(xmlInitParser)                    \
	_(xmlReaderForMemory)               \
	_(xmlTextReaderSetErrorHandler)     \
	_(xmlTextReaderLocatorLineNumber)   \
	_(xmlTextReaderRead)                \
	_(xmlTextReaderNodeType)            \
	_(xmlTextReaderDepth)               \
	_(xmlTextReaderConstName)           \
	_(xmlTextReaderConstValue)          \
	_(xmlTextReaderMoveToNextAttribute) \
	_(xmlFreeTextReader)                \
	_(xmlResetLastError)                \
	_(xmlCleanupParser)

struct xml_library {
	void *handle;
#define MEMBER(name) __typeof__(name) *name;
	FUNCTIONS(MEMBER)
};

struct xml_document {
	struct reading *reading;
	const char *text, *end;
	struct xml_library library;
	xmlTextReaderPtr reader;
	const char *at; /* lines are counted up to here */
	uint32_t line;
	struct cib_element *root;
	uint32_t error_line; /* 0: no error */
	char error[256];
};

static bool load_libxml(struct xml_library *library)
{
	static const char *const names[] = {"libxml2.so.2", "libxml2.so.16"};

	for (size_t i = 0; i < countof(names) && library->handle == NULL; i++)
		library->handle = dlopen(names[i], RTLD_NOW | RTLD_LOCAL);
	if (library->handle == NULL)
		return false;
#define FIND(name)                                                         \
	library->name = (__typeof__(name) *)dlsym(library->handle, #name); \
	if (library->name == NULL)                                         \
		return false;
	FUNCTIONS(FIND)
	return true;
}

static void on_parse_error(void *context, const char *message, xmlParserSeverities, xmlTextReaderLocatorPtr where)
{
	struct xml_document *document = context;

	if (document->error_line != 0)
		return;
	document->error_line = (uint32_t)document->library.xmlTextReaderLocatorLineNumber(where);
	(void)snprintf(document->error, sizeof(document->error), "%.*s", (int)strcspn(message, "\n"), message);
}

static const char *skip_past(const struct xml_document *document, const char *at, const char *needle)
{
	const char *end = memmem(at, (size_t)(document->end - at), needle, strlen(needle));

	return end == NULL ? document->end : end + strlen(needle);
}

/* The line on which the next element starts. libxml2 only reports where its tag ends. */
static uint32_t next_line(struct xml_document *document)
{
	const char *at = document->at, *tag = at;

	for (;;) {
		tag = skip_past(document, tag, "<");
		if (tag == document->end)
			break;
		if (strncmp(tag, "!--", 3) == 0)
			tag = skip_past(document, tag, "-->");
		else if (strncmp(tag, "![CDATA[", 8) == 0)
			tag = skip_past(document, tag, "]]>");
		else if (*tag != '/' && *tag != '?')
			break;
	}
	for (; at < tag; at++)
		document->line += *at == '\n';
	document->at = tag;
	return document->line;
}

static const char *copy_xml(struct xml_document *document, const xmlChar *text)
{
	return take_text(document->reading, (const char *)text, strlen((const char *)text));
}

static void read_elements(void *context)
{
	struct xml_document *document = context;
	const struct xml_library *xml = &document->library;
	xmlTextReaderPtr reader = document->reader;
	struct cib_element *element = NULL;
	int depth = 0; /* of the next child of `element` */

	while (xml->xmlTextReaderRead(reader) == 1 && document->error_line == 0) {
		if (xml->xmlTextReaderNodeType(reader) != XML_READER_TYPE_ELEMENT)
			continue;
		for (; depth > xml->xmlTextReaderDepth(reader); depth--)
			element = element->parent;
		element = cib_add(document->reading, element, copy_xml(document, xml->xmlTextReaderConstName(reader)),
				  next_line(document));
		depth++;
		if (document->root == NULL)
			document->root = element;
		while (xml->xmlTextReaderMoveToNextAttribute(reader) == 1) {
			const char *name = copy_xml(document, xml->xmlTextReaderConstName(reader));

			cib_set(document->reading, element, name,
				copy_xml(document, xml->xmlTextReaderConstValue(reader)));
		}
	}
}

/* Invalid UTF-8 is taken to be Latin-1, as older editors write it. */
static const char *encoding_of(const char *text, size_t size)
{
	uint32_t character;

	for (size_t at = 0, bytes; at < size; at += bytes) {
		bytes = utf8_decode(text + at, size - at, &character);
		if (bytes == 0)
			return "ISO-8859-1";
	}
	return "UTF-8";
}

/* Points out characters from web pages and word processors that look like XML syntax. */
static const char *lookalike_hint(const struct xml_document *document)
{
	static const char *const lookalikes[] = {"\xe2\x80\x9c", "\xe2\x80\x9d", "\xe2\x80\x99", "\xc2\xa0"};
	struct source_line line = line_number(
		(struct source_text){document->text, (size_t)(document->end - document->text)}, document->error_line);

	for (size_t i = 0; i < countof(lookalikes) && line.number != 0; i++)
		if (memmem(line.text, line.size, lookalikes[i], strlen(lookalikes[i])) != NULL)
			return i < 3 ? "; the line contains a typographic quotation mark, perhaps copied from a web "
				       "page"
				     : "; the line contains a no-break space, perhaps copied from a web page";
	return "";
}

struct cib_element *xml_read(struct reading *reading, const char *text, size_t size)
{
	struct xml_document document = {.reading = reading, .text = text, .end = text + size, .at = text, .line = 1};
	struct xml_library *xml = &document.library;
	bool ok;

	ALWAYS(size <= INT_MAX);
	if (!load_libxml(xml)) {
		if (xml->handle != NULL)
			(void)dlclose(xml->handle);
		mistake(reading, (struct position){0, 0}, INSTALL "libxml2");
	}
	xml->xmlInitParser();
	document.reader = xml->xmlReaderForMemory(text, (int)size, NULL, encoding_of(text, size), XML_PARSE_NONET);
	if (document.reader == NULL)
		memory_out();
	xml->xmlTextReaderSetErrorHandler(document.reader, on_parse_error, &document);
	ok = attempt(reading, read_elements, &document);
	xml->xmlFreeTextReader(document.reader);
	xml->xmlResetLastError();
	xml->xmlCleanupParser();
	(void)dlclose(xml->handle);
	if (!ok)
		mistake_follows(reading);
	if (document.error_line != 0 || document.root == NULL)
		mistake(reading, (struct position){document.error_line, 0}, "malformed XML: %s%s",
			document.error_line == 0 ? "no root element" : document.error, lookalike_hint(&document));
	return document.root;
}

#endif
