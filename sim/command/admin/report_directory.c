#include "sim/command/admin/report_directory.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/text_file.h"
#include "sim/command/commands.h"
#include "sim/admin/diagnose/log_directory.h"

#define CONF_BYTES_MAX (1u << 20)

struct report_search {
	struct reading reading;
	enum report_file wanted;
	const char *directory;
	char *buffer;
};

static bool have_same_content(const char *one, const char *other)
{
	const char *why;
	size_t sizes[2];
	char *texts[] = {file_read(one, CONF_BYTES_MAX, true, &sizes[0], &why),
			 file_read(other, CONF_BYTES_MAX, true, &sizes[1], &why)};
	bool same = texts[0] && texts[1] && sizes[0] == sizes[1] && memcmp(texts[0], texts[1], sizes[0]) == 0;

	free(texts[0]);
	free(texts[1]);
	return same;
}

static void print_note(const char *before, const char *path, const char *after)
{
	print_escaped_line(stderr, "votesim: %s%s%s", before, path, after);
}

static void find_file(void *ctx)
{
	struct report_search *search = ctx;
	struct log_directory *found = take(&search->reading, 1, sizeof *found);
	const char *path;

	log_directory_find_configuration(&search->reading, search->directory, found);
	path = search->wanted == REPORT_CONF ? found->conf : found->cib;
	if (path == NULL)
		mistake(&search->reading, (struct position){0}, "%s",
			search->wanted == REPORT_CONF
				? "contains no corosync.conf: copy /etc/corosync/corosync.conf from a cluster node"
				: "contains no cib.xml: on a cluster node, run cibadmin --query > cib.xml");
	(void)snprintf(search->buffer, PATH_MAX, "%s", path);
	print_note("using ", path, "");
	for (uint32_t i = 0; search->wanted == REPORT_CONF && i < found->other_conf_count; i++)
		if (!have_same_content(path, found->other_confs[i]))
			print_note("warning: ", found->other_confs[i],
				   " differs from it and is not simulated; --compare shows the effect");
}

int report_directory_resolve(enum report_file wanted, const char **path, char buffer[PATH_MAX])
{
	char message[2048];
	struct report_search search = {
		{.path = *path, .variant = "", .message = message, .message_size = sizeof message},
		wanted,
		*path,
		buffer};
	struct stat info;
	bool ok;

	if (*path == NULL || strcmp(*path, "-") == 0 || stat(*path, &info) != 0 || !S_ISDIR(info.st_mode))
		return 0;
	ok = attempt(&search.reading, find_file, &search);
	arena_free(search.reading.arena.blocks);
	if (ok) {
		*path = buffer;
		return 0;
	}
	return input_error("%s", message);
}
