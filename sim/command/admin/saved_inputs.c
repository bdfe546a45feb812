#include "sim/command/admin/saved_inputs.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/input_files.h"
#include "sim/base/output_digest.h"
#include "sim/base/text.h"
#include "sim/command/commands.h"
#include "sim/command/findings/finding_files.h"
#include "sim/command/result_origin.h"

/* Users commit the file, and a checkout loses extended attributes. So its last line has the digest of the others. */
#define CIB_FOOTER "<!-- Saved without passwords by votesim explore; digest "

static char *with_footer(const char *cib_text, size_t size)
{
	char digest[OUTPUT_DIGEST_SIZE];

	output_digest(cib_text, size, digest);
	return text_format("%.*s" CIB_FOOTER "%s -->\n", (int)size, cib_text, digest);
}

/* NULL: it is no regular file, or cannot be read. */
static char *read_existing(const char *path)
{
	enum output_mark mark;
	struct stat file;
	size_t size;

	return lstat(path, &file) == 0 && S_ISREG(file.st_mode) ? output_digest_read(path, NULL, &size, &mark) : NULL;
}

static bool is_unedited_cib(const char *path)
{
	char *content = input_files_find(path) ? NULL : read_existing(path);
	const char *footer = content ? strstr(content, CIB_FOOTER) : NULL;
	char *expected = footer ? with_footer(content, (size_t)(footer - content)) : NULL;
	const bool is_unedited = expected && strcmp(content, expected) == 0;

	free(expected);
	free(content);
	return is_unedited;
}

static bool is_of_another_cluster(const char *path, const char *conf_text)
{
	char *content = read_existing(path);
	const bool is_other = content && strcmp(content, conf_text) != 0 && !result_origin_is_this(path);

	free(content);
	return is_other;
}

static int refuse(const char *path, const char *why)
{
	print_escaped_line(stderr,
			   "votesim: --save: %s %s, so nothing was saved; remove it or choose another directory",
			   path, why);
	return EXIT_USAGE;
}

int saved_inputs_write(const char *directory, const char *conf_text, const char *cib_text)
{
	static const char modified[] = "was modified or not written by votesim";
	char *cib = text_format("%s/cib.xml", directory), *conf = text_format("%s/corosync.conf", directory);
	char *saved_cib = with_footer(cib_text, strlen(cib_text));
	int status;

	if (finding_file_conflicts(cib, saved_cib) && !is_unedited_cib(cib))
		status = refuse(cib, modified);
	else if (finding_file_conflicts(conf, conf_text))
		status = refuse(conf, modified);
	else if (is_of_another_cluster(conf, conf_text))
		status = refuse(conf, "was saved from another corosync.conf");
	else if ((status = finding_file_write(cib, saved_cib)) == 0)
		status = finding_file_write(conf, conf_text);
	free(saved_cib);
	free(cib);
	free(conf);
	return status;
}
