#include "sim/admin/logs/pasted_conf.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/admin/logs/stamp.h"

#define REQUIRED_SECTIONS 3u /* totem and quorum */

/* Its bit; 0: the line begins none. */
static uint32_t section_of(const char *line)
{
	static const char *const names[] = {"totem", "quorum", "nodelist", "logging", "system"};
	const size_t size = strcspn(line, " {");
	const char *brace = line + size + strspn(line + size, " ");

	if (*brace != '{' || brace[1 + strspn(brace + 1, " \r")])
		return 0;
	for (size_t i = 0; i < countof(names); i++)
		if (strlen(names[i]) == size && memcmp(names[i], line, size) == 0)
			return 1u << i;
	return 0;
}

bool pasted_conf_begins(const char *line)
{
	return section_of(line) != 0;
}

static void append_line(struct pasted_conf *conf, const char *line)
{
	const size_t size = strlen(line);

	if (size >= sizeof conf->text - conf->size - 1) {
		conf->is_cut = true;
		conf->depth = 0;
		return;
	}
	memcpy(conf->text + conf->size, line, size);
	conf->size += size;
	conf->text[conf->size++] = '\n';
}

bool pasted_conf_add(struct pasted_conf *conf, const char *path, const char *line, uint32_t number)
{
	const uint32_t section = section_of(line);
	struct stamp stamp;

	if (conf->depth && (section || !(strchr(line, ':') || strpbrk(line, "{}") || *line == '#' || !*line) ||
			    strchr(line, '[') || stamp_read(line, strlen(line), &stamp))) {
		conf->is_cut = true;
		conf->depth = 0;
	}
	if (!conf->depth && !section)
		return false;
	if (!conf->path) {
		conf->path = path;
		conf->line = number;
	}
	conf->is_repeated |= conf->sections & section;
	conf->sections |= section;
	if (*line != '#')
		conf->depth += (uint32_t)(strchr(line, '{') != NULL) - (strchr(line, '}') != NULL);
	append_line(conf, line);
	return true;
}

bool pasted_conf_is_whole(const struct pasted_conf *conf)
{
	return !conf->is_repeated && !conf->is_cut && !conf->depth &&
	       (conf->sections & REQUIRED_SECTIONS) == REQUIRED_SECTIONS;
}
