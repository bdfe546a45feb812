/* Converts the output of `crm configure show` to XML with crmsh, which works on a file and needs no cluster. */
#include <ftw.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/subprocess.h"
#include "sim/base/text.h"
#include "sim/base/text_file.h"
#include "sim/cib/cib.h"

#define XML_MAX (64u << 20)
#define BLANKS " \t\r"
#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.:@/"
#define EMPTY_CIB                                                                                              \
	"<cib validate-with=\"pacemaker-3.7\" epoch=\"1\" num_updates=\"0\" admin_epoch=\"0\"><configuration>" \
	"<crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>\n"

/* ---- what is passed to crmsh ---- */

static const char *next_word(struct reading *reading, const char **at)
{
	size_t size;

	*at += strspn(*at, BLANKS);
	size = strcspn(*at, BLANKS "\n");
	*at += size;
	return take_text(reading, *at - size, size);
}

static bool is_plain_name(const char *word)
{
	return *word != '\0' && word[strspn(word, NAME_CHARACTERS)] == '\0' && strstr(word, "..") == NULL;
}

/* crmsh passes an agent's name to a shell to get its metadata, so only plain names are accepted, and no raw XML. */
static bool is_statement(struct reading *reading, const char *at, bool *has_resource)
{
	static const char *const keywords[] = {"acl_group",  "acl_target",
					       "alert",      "bundle",
					       "clone",      "collocation",
					       "colocation", "fencing_topology",
					       "group",      "location",
					       "master",     "ms",
					       "node",       "op_defaults",
					       "order",      "property",
					       "role",       "rsc_defaults",
					       "rsc_ticket", "tag",
					       "user",       NULL};
	const char *keyword = next_word(reading, &at), *id;

	if (strcmp(keyword, "primitive") != 0 && strcmp(keyword, "rsc_template") != 0)
		return text_is_in(keyword, keywords);
	*has_resource = true;
	id = next_word(reading, &at);
	return is_plain_name(id) && is_plain_name(next_word(reading, &at));
}

/* A blank line, a comment, or a shell prompt such as "root@alfa:~# crm" or "[root@alfa ~]# ". */
static bool is_ignored(const char *line)
{
	const char *first = line + strspn(line, " \n"), *prompt = strpbrk(first, "#$"), *blank = strchr(first, ' ');

	return *first == '\0' || (prompt != NULL && (blank == NULL || prompt < blank + sizeof "~]#"));
}

/* One statement a line, so that crmsh sees the statements that were checked. NULL if it is no crmsh configuration. */
static const char *join_statements(struct reading *reading, const char *text)
{
	char *joined = take(reading, strlen(text) + 2, 1), *to = joined, *statement = joined;
	bool has_resource = false;

	while (*text != '\0') {
		size_t size = strcspn(text, "\n"), kept = size;
		bool continues;

		while (kept > 0 && strchr(BLANKS, text[kept - 1]) != NULL)
			kept--;
		continues = kept > 0 && text[kept - 1] == '\\';
		for (size_t i = 0; i < kept - continues; i++)
			*to++ = (unsigned char)text[i] < ' ' ? ' ' : text[i];
		text += size + (text[size] == '\n');
		*to++ = continues ? ' ' : '\n';
		*to = '\0';
		if (continues && *text != '\0')
			continue;
		if (is_statement(reading, statement, &has_resource))
			statement = to;
		else if (is_ignored(statement))
			*(to = statement) = '\0';
		else
			return NULL;
	}
	return has_resource ? joined : NULL;
}

/* ---- running it ---- */

static bool write_text(const char *path, const char *text)
{
	FILE *file = fopen(path, "we");
	bool ok = file != NULL && fputs(text, file) >= 0;

	return file != NULL && fclose(file) == 0 && ok;
}

/* Its messages are discarded: they may quote passwords. Returns NULL, or why it failed. */
static const char *run_crm(const char *home, const char *temporary, const char *cib_file, const char *input)
{
	const char *const environment[] = {
		"PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C.UTF-8", home, temporary, cib_file, NULL};
	const char *const arguments[] = {"crm", "--force", "configure", "load", "replace", input, NULL};
	const struct subprocess crm = {.arguments = arguments,
				       .environment = environment,
				       .streams = {SUBPROCESS_DEV_NULL, SUBPROCESS_DEV_NULL, SUBPROCESS_DEV_NULL},
				       .may_be_in_sbin = true};
	pid_t child;

	if (subprocess_start(&crm, &child) != 0)
		return "crm is not installed to convert it (apt-get install crmsh)";
	return subprocess_wait(child) == 0 ? NULL : "crm on this host cannot convert it";
}

static int remove_entry(const char *path, const struct stat *, int, struct FTW *)
{
	return remove(path);
}

/* The caller frees the XML. NULL and *why on failure. */
static char *convert(const char *directory, const char *statements, size_t *size, const char **why)
{
	char *home = text_format("HOME=%s", directory), *cib_file = text_format("CIB_file=%s/cib.xml", directory);
	char *input = text_format("%s/cib.txt", directory), *output = strchr(cib_file, '=') + 1, *xml = NULL;
	char *temporary = text_format("TMPDIR=%s", directory);

	*why = "its temporary copy cannot be written";
	if (write_text(input, statements) && write_text(output, EMPTY_CIB))
		*why = run_crm(home, temporary, cib_file, input);
	if (*why == NULL && (xml = file_read(output, XML_MAX, true, size, why)) != NULL)
		*why = NULL;
	free(home);
	free(temporary);
	free(cib_file);
	free(input);
	return xml;
}

struct cib_element *cib_from_crmsh(struct reading *reading, const char *text)
{
	const char *statements = join_statements(reading, text), *why = "there is no temporary directory for crm";
	char in_tmp[] = "/tmp/votesim-crm-XXXXXX", in_memory[] = "/dev/shm/votesim-crm-XXXXXX";
	char *directory, *xml = NULL, *copy;
	struct cib_element *root;
	size_t size = 0;

	if (statements == NULL)
		return NULL;
	directory = mkdtemp(in_tmp);
	if (directory == NULL) /* in a run's namespaces, only /dev/shm is writable */
		directory = mkdtemp(in_memory);
	if (directory != NULL) {
		xml = convert(directory, statements, &size, &why);
		(void)nftw(directory, remove_entry, 8, FTW_DEPTH | FTW_PHYS);
	}
	if (xml != NULL && strstr(xml, "<primitive") == NULL)
		why = "crm on this host cannot convert it";
	copy = xml != NULL ? take_text(reading, xml, size) : NULL;
	free(xml);
	if (why != NULL)
		mistake(reading, (struct position){0, 0},
			"this is crmsh syntax, and %s; to get the XML, run on a cluster node: crm configure save xml "
			"cib.xml",
			why);
	root = xml_read(reading, copy, size);
	for (struct cib_element *at = root; at != NULL; at = cib_walk(at, root))
		at->line = 0; /* of a file that the user has never seen */
	return root;
}
