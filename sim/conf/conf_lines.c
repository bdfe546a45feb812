/*
 * The lines of a corosync.conf, as corosync reads them: each opens a section, closes one, or gives a key its value under
 * the path of the sections around it. What was known and what unknown was asked of `corosync -t`.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/conf/build_settings.h"
#include "sim/conf/conf_brackets.h"
#include "sim/conf/conf_causes.h"
#include "sim/base/text.h"
#include "sim/conf/conf_file.h"
#include "sim/conf/conf_keys.h"
#include "sim/conf/conf_paste.h"
#include "sim/base/amount.h"
#include "sim/base/printable.h"

#define LINE_MAX_BYTES 510u
#define PATH_MAX_BYTES 254u
#define PATH_MIN_BYTES 3u

struct staged { /* a key whose path is known only when its section ends */
	const char *name, *value;
	uint32_t line;
};

struct open_section {
	uint32_t path_size;                 /* of the path outside of it */
	uint32_t line;                      /* where it begins */
	const struct conf_section *section; /* that the keys outside are read by; NULL: all is text */
};

struct conf_lines {
	struct conf_file *file;
	char path[PATH_MAX_BYTES + 1]; /* "quorum.device." */
	uint32_t depth;
	struct open_section outer[PATH_MAX_BYTES];
	const struct conf_section *section;
	uint32_t line;
	uint32_t node;      /* the place of the node that is open, or comes next */
	uint32_t node_line; /* where it began */
	uint32_t links;     /* a bit for each linknumber so far */
	uint32_t staged_count, staged_room;
	struct staged *staged;
	struct conf_brackets brackets;
};

static bool is_blank(const struct conf_lines *lines, char c)
{
	return c == ' ' || c == '\t' || c == '\r' || (c == '\xa0' && lines->file->version > COROSYNC_3_1_7);
}

static bool is_in(const struct conf_lines *lines, const char *path)
{
	return lines->section != NULL && strcmp(lines->section->path, path) == 0;
}

/* What is logged of one part of corosync. */
static bool is_logger(const struct conf_lines *lines)
{
	return is_in(lines, "logging.logger_subsys") || is_in(lines, "logging.logging_daemon");
}

/* Is the section that is open itself one of the tables', not one inside of it? */
static bool is_itself(const struct conf_lines *lines)
{
	size_t size = lines->section == NULL ? 0 : strlen(lines->section->path);

	return size > 0 && strncmp(lines->path, lines->section->path, size) == 0 &&
	       strcmp(lines->path + size, ".") == 0;
}

/* ---- nodes ---- */

static struct conf_place *make_place(struct conf_file *file, uint32_t number, uint32_t line)
{
	struct conf_place *places = file->places;
	uint32_t at = file->place_count;

	while (at > 0 && places[at - 1].number > number)
		at--;
	if (at > 0 && places[at - 1].number == number)
		return &places[at - 1];
	if (file->place_count == file->place_room) {
		file->place_room = file->place_room == 0 ? 16 : 2 * file->place_room;
		places = take(file->reading, file->place_room, sizeof(*places));
		if (file->place_count > 0)
			memcpy(places, file->places, file->place_count * sizeof(*places));
		file->places = places;
	}
	memmove(places + at + 1, places + at, (file->place_count - at) * sizeof(*places));
	places[at] = (struct conf_place){number, line, true};
	file->place_count++;
	return &places[at];
}

/* A node's place comes with its first key. */
static void note_node_key(struct conf_file *file, uint32_t number, const char *key, const struct conf_value *value,
			  uint32_t line)
{
	struct conf_place *place = make_place(file, number, line);

	if (strncmp(key, "ring0_addr", strlen("ring0_addr")) != 0)
		place->address_only = false;
	if (strcmp(key, "ring0_addr") == 0 && (file->first_address == NULL || file->first_line == line)) {
		file->first_address = value->text;
		file->first_line = line;
	}
}

/* ---- values ---- */

static bool has_room(struct conf_lines *lines, size_t size, const char *what)
{
	if (strlen(lines->path) + size <= PATH_MAX_BYTES)
		return true;
	conf_refuse(lines->file, CONF_PARSER, lines->line, NULL, "%s makes total cmap path too long", what);
	return false;
}

static bool is_key(const char *path)
{
	size_t size = strspn(path, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/:");

	return path[size] == '\0' && size >= PATH_MIN_BYTES;
}

/* "nodelist.node.3." of the path; NULL: it is something else. */
static const char *in_node(const char *path, uint32_t *number)
{
	static const char nodes[] = "nodelist.node.";
	char *end;

	if (strncmp(path, nodes, strlen(nodes)) != 0 || strspn(path + strlen(nodes), "0123456789") == 0)
		return NULL;
	*number = (uint32_t)strtoull(path + strlen(nodes), &end, 10);
	return *end == '.' ? end + 1 : NULL;
}

/* ---- what waits for the end of its section ---- */

static void stage(struct conf_lines *lines, const char *name, const char *value)
{
	struct reading *reading = lines->file->reading;

	if (lines->staged_count == lines->staged_room) {
		struct staged *more;

		lines->staged_room = lines->staged_room == 0 ? 16 : 2 * lines->staged_room;
		more = take(reading, lines->staged_room, sizeof(*more));
		if (lines->staged_count > 0)
			memcpy(more, lines->staged, lines->staged_count * sizeof(*more));
		lines->staged = more;
	}
	lines->staged[lines->staged_count++] = (struct staged){take_text(reading, name, strlen(name)),
							       take_text(reading, value, strlen(value)), lines->line};
}

static const char *staged(const struct conf_lines *lines, const char *name)
{
	for (uint32_t i = lines->staged_count; i > 0; i--)
		if (strcmp(lines->staged[i - 1].name, name) == 0)
			return lines->staged[i - 1].value;
	return NULL;
}

static void note_overwritten(struct conf_lines *lines, const struct conf_value *value, uint32_t line_before)
{
	const bool is_address = strstr(value->path, ".ring0_addr") != NULL;

	conf_remark(lines->file, value->line, is_address, NULL,
		    "%s is also set on line %u. This value takes effect.%s", value->path, line_before,
		    is_address ? " Use ring1_addr for a second address, and a node section for each node." : "");
}

static void store(struct conf_lines *lines, struct conf_value value)
{
	const struct conf_value *before = conf_map_get(&lines->file->map, value.path);
	const char *key;
	uint32_t node;

	if (!is_key(value.path)) {
		conf_refuse(lines->file, CONF_PARSER, lines->line,
			    "a key may contain only letters, digits and ._-/: and needs at least three characters "
			    "including its sections",
			    "Can't store key \"%s\" into icmap, returned error is CS_ERR_NAME_TOO_LONG", value.path);
		return;
	}
	if (is_in(lines, "totem.interface") || is_in(lines, "totem.interface.member")) {
		stage(lines, is_in(lines, "totem.interface") ? value.path + strlen("totem.interface.") : "member",
		      value.text);
		return;
	}
	if (before != NULL && lines->section != NULL && strcmp(before->text, value.text) != 0)
		note_overwritten(lines, &value, before->line);
	key = in_node(value.path, &node);
	if (key != NULL)
		note_node_key(lines->file, node, key, &value,
			      lines->node_line != 0 && is_itself(lines) ? lines->node_line : value.line);
	conf_map_set(lines->file->reading, &lines->file->map, value);
}

/* As strtoll() reads it, with nothing behind. */
static bool read_integer(const char *text, int64_t *number)
{
	const char *digits = text + strspn(text, " \t\r\v\f");
	char *end;

	digits += *digits == '-' || *digits == '+';
	if (*digits < '0' || *digits > '9')
		return false;
	errno = 0;
	*number = strtoll(text, &end, 10);
	return *end == '\0' && errno == 0;
}

/* "5 s" where milliseconds are wanted. */
static const char *milliseconds_meant(struct reading *reading, const char *text)
{
	char meant[DURATION_TEXT];
	const char *unit;
	uint64_t ns;

	if (!duration_meant(text, meant) || amount_duration(meant, &ns, &unit) != AMOUNT_OK || ns % 1000000 != 0)
		return NULL;
	return take_format(reading, "write %llu: the unit is milliseconds", (unsigned long long)(ns / 1000000));
}

/* What people write for a number. */
static const char *number_meant(struct reading *reading, const struct conf_key *key, const char *text)
{
	static const char *const words[][2] = {{"yes", "write 1"}, {"on", "write 1"},  {"true", "write 1"},
					       {"no", "write 0"},  {"off", "write 0"}, {"false", "write 0"}};

	for (size_t i = 0; i < sizeof(words) / sizeof(*words); i++)
		if (strcasecmp(text, words[i][0]) == 0)
			return words[i][1];
	if (strcmp(key->name, "nodeid") == 0)
		return "write a unique number from 1 upward; a node's name goes in 'name:'";
	return key->is_time ? milliseconds_meant(reading, text) : NULL;
}

static void set_number(struct conf_lines *lines, const struct conf_key *key, struct conf_value value)
{
	if (read_integer(value.text, &value.number) && value.number >= key->least && value.number <= key->most) {
		value.is_number = true;
		store(lines, value);
		return;
	}
	conf_refuse(lines->file, CONF_PARSER, value.line, number_meant(lines->file->reading, key, value.text),
		    "Value of key \"%s\" is expected to be integer in range (%lld..%lld), but \"%s\" was given",
		    value.path, (long long)key->least, (long long)key->most, value.text);
}

/* 64 bits: what is no such number ended older versions by an assertion. */
static void check_huge(struct conf_lines *lines, struct conf_value value)
{
	const char *digits = value.text + strspn(value.text, " \t\r\v\f");
	char *end;

	digits += *digits == '-' || *digits == '+';
	errno = 0;
	(void)strtoull(value.text, &end, 10);
	if (*digits >= '0' && *digits <= '9' && *end == '\0' && errno == 0)
		store(lines, value);
	else
		conf_refuse(lines->file, CONF_NOBODY, value.line, "write a whole number",
			    lines->file->version < COROSYNC_3_1_10 ? "corosync crashes: %s is not a number for %s"
								   : "%s is not a number for %s",
			    quoted(lines->file->reading, value.text, strlen(value.text)), value.path);
}

static void check_word(struct conf_lines *lines, const struct conf_key *key, struct conf_value value)
{
	for (uint32_t i = 0; key->words[i] != NULL; i++)
		if (strcmp(key->words[i], value.text) == 0) {
			store(lines, value);
			return;
		}
	conf_refuse(lines->file, CONF_PARSER, value.line, NULL, "%s", key->refusal);
}

/* Users and groups by name are taken to be there. Their keys are text, and end with the name. */
static void check_user(struct conf_lines *lines, const char *name, struct conf_value value)
{
	bool user = strcmp(name, "uid") == 0;
	int64_t number;
	char first = value.text[0];

	if (read_integer(value.text, &number) && number >= 0 && number <= UINT32_MAX) {
		value.path = take_format(lines->file->reading, "uidgid.config.%s.%lld", name, (long long)number);
		value.is_number = true;
		value.number = 1;
		conf_map_set(lines->file->reading, &lines->file->map, value);
		return;
	}
	if (first == '_' || (first >= 'a' && first <= 'z') || (first >= 'A' && first <= 'Z')) {
		value.path = take_format(lines->file->reading, "uidgid.config.%s.%s", name, value.text);
		conf_map_set(lines->file->reading, &lines->file->map, value);
		return;
	}
	conf_refuse(lines->file, CONF_PARSER, value.line, NULL,
		    "The '%s' %s is not found in /etc/%s, please read the documentation.", value.text,
		    user ? "user" : "group", user ? "passwd" : "group");
}

/* ---- slips ---- */

/* Without these there is no node with an address. */
static void note_slip(struct conf_lines *lines, const char *near)
{
	struct conf_file *file = lines->file;

	if (near == NULL || file->slip != NULL ||
	    (strcmp(near, "nodelist") != 0 && strcmp(near, "node") != 0 && strcmp(near, "ring0_addr") != 0))
		return;
	file->slip = take_format(file->reading, "write '%s' on line %u", near, lines->line);
}

/* Without such a key, all times of a report differ from those that the user has in mind. */
static bool is_main_timeout(const char *name)
{
	static const char *const names[] = {"token", "token_coefficient", "consensus", NULL};

	return name != NULL && text_is_in(name, names);
}

static const char *unknown_phrase(void)
{
	return conf_expects_build_settings() ? "votesim does not know the" : "corosync ignores the unknown";
}

static void note_unknown(struct conf_lines *lines, const char *name)
{
	const struct conf_section *section = lines->section;
	bool weighs;
	const char *near, *home, *shown;

	if (!conf_notes(lines->file))
		return;
	near = conf_nearest_key(section, name);
	home = conf_home(name);
	weighs = strncmp(section->path, "quorum", strlen("quorum")) == 0 ||
		 strncmp(section->path, "nodelist", strlen("nodelist")) == 0 ||
		 is_main_timeout(home != NULL ? name : near);
	note_slip(lines, near);
	shown = quoted(lines->file->reading, name, strlen(name));
	if (home != NULL)
		conf_remark(lines->file, lines->line, weighs, NULL, "%s setting %s in %s. It belongs in %s.",
			    unknown_phrase(), shown, section->path, home);
	else if (near != NULL)
		conf_remark(lines->file, lines->line, weighs, NULL, "%s setting %s in %s. Did you mean '%s'?",
			    unknown_phrase(), shown, section->path, near);
	else if (section->key_count > 0)
		conf_note(lines->file, lines->line, "%s setting %s in %s.", unknown_phrase(), shown, section->path);
}

/* ---- keys ---- */

static void note_behind_value(struct conf_lines *lines, const char *text)
{
	const char *says;

	if (!conf_notes(lines->file))
		return;
	says = conf_value_hint(lines->file->reading, text);
	if (says != NULL)
		conf_note(lines->file, lines->line, "%s", says);
}

/* A node's keys stand under its place; those of a section inside of it did so up to 3.1.9. */
static const char *whole_path(struct conf_lines *lines, const char *name)
{
	struct reading *reading = lines->file->reading;

	if (is_in(lines, "nodelist.node"))
		return take_format(reading, "nodelist.node.%u.%s", lines->node, name);
	return take_format(reading, "%s%s", lines->path, name);
}

static void set_known(struct conf_lines *lines, const struct conf_key *key, const char *name, struct conf_value value)
{
	if (is_in(lines, "uidgid"))
		check_user(lines, name, value);
	else if (key->kind == CONF_NUMBER &&
		 !(key->old && strncmp(name, "rrp_", 4) == 0 && lines->file->version >= COROSYNC_3_1_10))
		set_number(lines, key, value);
	else if (key->kind == CONF_HUGE)
		check_huge(lines, value);
	else if (key->kind == CONF_WORD)
		check_word(lines, key, value);
	else
		store(lines, value);
}

/* A key with a dot reaches into a section, and is text whatever it looks like. */
static void set_key(struct conf_lines *lines, const char *name, const char *text, bool is_prompt)
{
	struct reading *reading = lines->file->reading;
	const struct conf_key *key = conf_key(lines->section, name);
	struct conf_value value = {.line = lines->line};

	if (lines->section != NULL && key == NULL && lines->section->only != NULL) {
		conf_refuse(lines->file, CONF_PARSER, lines->line, NULL, "%s", lines->section->only);
		return;
	}
	if (lines->section != NULL && key == NULL && strchr(name, '.') == NULL)
		note_unknown(lines, name);
	if (is_prompt)
		conf_note(lines->file, lines->line, "%s", CONF_PROMPT_HINT);
	else
		note_behind_value(lines, text);
	value.path = whole_path(lines, name);
	value.text = take_text(reading, text, strlen(text));
	if (is_logger(lines))
		stage(lines, name, text);
	else if (key != NULL)
		set_known(lines, key, name, value);
	else
		store(lines, value);
}

static void read_key(struct conf_lines *lines, const char *line, const char *colon)
{
	const char *value = colon + 1;
	char name[LINE_MAX_BYTES + 1];
	size_t size;

	while (is_blank(lines, *value))
		value++;
	/* What stands before the value, without the blanks and colons between, but for the first byte. */
	size = (size_t)(value - line) - 1;
	while (size > 1 && (is_blank(lines, line[size - 1]) || line[size - 1] == ':'))
		size--;
	if (!has_room(lines, size + (lines->depth == 0), "New key"))
		return;
	memcpy(name, line, size);
	name[size] = '\0';
	set_key(lines, name, value, lines->depth == 0 && conf_is_prompt(line, strlen(line)));
}

/* ---- sections ---- */

/* Of a section that corosync passes over; what is in an unknown one is not told again. */
static void note_section(struct conf_lines *lines, const struct conf_section *outer)
{
	const char *path, *near, *home, *shown;

	if (!conf_notes(lines->file) || (outer == NULL ? lines->depth > 1 : outer->inner))
		return;
	path = take_format(lines->file->reading, "%.*s", (int)strlen(lines->path) - 1, lines->path);
	if (*path == '\0' || conf_section(path) != NULL || utf8_mark(path, strlen(path)) > 0)
		return;
	near = conf_nearest_section(path);
	home = conf_outer(strrchr(path, '.') != NULL ? strrchr(path, '.') + 1 : path);
	shown = quoted(lines->file->reading, path, strlen(path));
	note_slip(lines, near);
	if (home != NULL)
		conf_warn(lines->file, lines->line, "%s section %s. It belongs in %.*s.", unknown_phrase(), shown,
			  (int)(strrchr(home, '.') - home), home);
	else if (near != NULL)
		conf_note(lines->file, lines->line, "%s section %s. Did you mean '%s'?", unknown_phrase(), shown,
			  near);
	else
		conf_note(lines->file, lines->line, "%s section %s.", unknown_phrase(), shown);
}

/* A section that no table has counts as a part of the one around it, or is nothing to corosync. */
static void begin_inner(struct conf_lines *lines, const struct conf_section *outer)
{
	bool apart = lines->file->version >= COROSYNC_3_1_10;

	lines->section = NULL;
	if (outer == NULL || !outer->inner)
		return;
	if (apart && outer->only != NULL)
		conf_refuse(lines->file, CONF_NOBODY, lines->line, "remove the section",
			    "%s cannot contain a section", outer->path);
	if (strcmp(outer->path, "nodelist.node") == 0)
		conf_note(lines->file, lines->line,
			  "Section nested in a node: up to corosync 3.1.9 its keys count as the node's, and its '}' "
			  "starts the next node. Since 3.1.10 it is ignored.");
	if (!apart || strcmp(outer->path, "nodelist.node") != 0)
		lines->section = outer;
}

static void begin_nodelist(struct conf_lines *lines)
{
	if (lines->node > 0)
		conf_warn(lines->file, lines->line,
			  "This is a second nodelist: its nodes overwrite those of the first, in order. List all "
			  "nodes in one. If these are two files, save them apart and use explore --compare.");
	lines->node = 0;
}

static void begin_section(struct conf_lines *lines)
{
	const struct conf_section *outer = lines->section;
	char path[PATH_MAX_BYTES + 1];

	(void)snprintf(path, sizeof(path), "%.*s", (int)strlen(lines->path) - 1, lines->path);
	lines->section = conf_section(path);
	if (lines->section == NULL)
		begin_inner(lines, outer);
	else if (strcmp(path, "nodelist") == 0)
		begin_nodelist(lines);
	else if (strcmp(path, "nodelist.node") == 0)
		lines->node_line = lines->line;
	else if (strcmp(path, "totem.interface") == 0 || is_logger(lines))
		lines->staged_count = 0;
}

static void open_section(struct conf_lines *lines, const char *name, size_t size)
{
	size_t used = strlen(lines->path);

	while (size > 1 && (is_blank(lines, name[size - 1]) || name[size - 1] == ':'))
		size--;
	if (!has_room(lines, size + 1, "Start of section") || lines->depth == PATH_MAX_BYTES)
		return;
	lines->outer[lines->depth++] = (struct open_section){(uint32_t)used, lines->line, lines->section};
	memcpy(lines->path + used, name, size);
	lines->path[used + size] = '\0';
	conf_brackets_open(&lines->brackets, lines->file->reading, lines->path, lines->line,
			   lines->depth > 1 ? lines->outer[lines->depth - 2].line : 0);
	memcpy(lines->path + used + size, ".", 2);
	note_section(lines, lines->section);
	begin_section(lines);
}

static void note_link(struct conf_lines *lines, uint32_t link)
{
	if (lines->links >> link & 1)
		conf_note(lines->file, lines->outer[lines->depth - 1].line,
			  "This is a second interface section for link %u. Give each section its own linknumber.",
			  link);
	lines->links |= 1u << link;
}

/* An interface's keys stand under its link, which may be given last. */
static void end_interface(struct conf_lines *lines)
{
	const char *number = staged(lines, "linknumber");
	uint32_t link = number == NULL ? 0 : (uint32_t)strtoull(number, NULL, 10);

	if (number != NULL && link < CONF_LINKS && is_itself(lines))
		note_link(lines, link);
	lines->file->interface_count += is_itself(lines);
	for (uint32_t i = 0; i < lines->staged_count; i++) {
		const struct staged *one = &lines->staged[i];
		const struct conf_key *key = conf_key(lines->section, one->name);
		struct conf_value value = {.text = one->value, .line = one->line};

		if (strcmp(one->name, "linknumber") == 0)
			continue;
		value.path = take_format(lines->file->reading, "totem.interface.%u.%s", link, one->name);
		value.is_number = key != NULL && key->kind == CONF_NUMBER && read_integer(one->value, &value.number);
		conf_map_set(lines->file->reading, &lines->file->map, value);
	}
}

/* What is logged of one part of corosync stands under its name. A section inside was its end, too, and then its end came
 * once more: up to 3.1.9 that crashes. */
static void end_logger(struct conf_lines *lines)
{
	const char *wants = is_in(lines, "logging.logging_daemon") ? "name" : "subsys", *name = staged(lines, wants);

	if (!is_itself(lines) && lines->file->version >= COROSYNC_3_1_10)
		return;
	if (name == NULL)
		conf_refuse(lines->file, CONF_PARSER, lines->line, NULL, "No %s key in %s directive", wants,
			    lines->section->path + strlen("logging."));
	else if (!is_itself(lines))
		conf_refuse(lines->file, CONF_NOBODY, lines->line, "remove the section",
			    "corosync crashes: %s contains a section", lines->section->path);
	for (uint32_t i = 0; name != NULL && i < lines->staged_count; i++)
		store(lines,
		      (struct conf_value){.path = take_format(lines->file->reading, "%s.%s.%s", lines->section->path,
							      name, lines->staged[i].name),
					  .text = lines->staged[i].value,
					  .line = lines->staged[i].line});
}

static void end_section(struct conf_lines *lines)
{
	if (is_in(lines, "nodelist.node")) {
		lines->node++; /* also at the end of a section inside of the node */
		lines->node_line = is_itself(lines) ? 0 : lines->line;
	} else if (is_in(lines, "totem.interface")) {
		end_interface(lines);
	} else if (is_logger(lines)) {
		end_logger(lines);
	}
}

/* ---- brackets ---- */

/* One is not where it should be. from: what was noted from that line on is not what it seems; 0: all is. */
static void refuse_bracket(struct conf_lines *lines, uint32_t from, const char *instead, const char *words)
{
	if (from != 0)
		conf_drop_notes(lines->file, from);
	conf_refuse(lines->file, CONF_PARSER, lines->line, instead, "%s", words);
	lines->file->misread = true;
}

static void close_section(struct conf_lines *lines)
{
	const struct open_section *outer;

	if (lines->depth == 0) {
		refuse_bracket(lines, lines->brackets.bare_line,
			       conf_brackets_extra_hint(&lines->brackets, lines->file->reading),
			       "Unexpected closing brace");
		return;
	}
	end_section(lines);
	outer = &lines->outer[--lines->depth];
	lines->section = outer->section;
	lines->path[outer->path_size] = '\0';
}

/* ---- lines ---- */

/* A section's name alone, whose bracket may stand on the next line; or "KEY = VALUE". */
static const char *meant_line(const struct conf_lines *lines, const char *line)
{
	const size_t key = strcspn(line, "= \t");

	if (conf_section(take_format(lines->file->reading, "%s%s", lines->path, line)) != NULL)
		return take_format(lines->file->reading, "write '%s {' on one line", line);
	if (key > 0 && line[key + strspn(line + key, " \t")] == '=')
		return take_format(lines->file->reading, "write '%.*s: %s'", (int)key, line,
				   line + key + strspn(line + key, "= \t"));
	return "write 'SECTION {', 'KEY: VALUE' or '}'";
}

static void read_line(struct conf_lines *lines, char *line)
{
	size_t size = strlen(line);
	bool begins_with_colon = *line == ':';
	char *brace, *colon;

	while (size > 0 && is_blank(lines, line[size - 1]))
		size--;
	line[size] = '\0';
	while (is_blank(lines, *line))
		line++;
	if (*line == '\0' || *line == '#')
		return;
	brace = strchr(line, '{');
	colon = strchr(line, ':');
	if (brace == line)
		conf_refuse(lines->file, CONF_PARSER, lines->line, NULL,
			    "Missing section name before opening bracket '{'");
	if (brace != NULL && brace[1 + strspn(brace + 1, " \t\r")] != '\0')
		refuse_bracket(lines, 0, "put each setting, and each '}', on its own line",
			       "Extra characters after opening bracket '{'");
	if (begins_with_colon && brace == NULL && lines->file->version >= COROSYNC_3_1_10)
		conf_refuse(lines->file, CONF_NOBODY, lines->line, "write 'KEY: VALUE'",
			    "missing key before the colon");
	if (brace != NULL)
		open_section(lines, line, (size_t)(brace - line));
	else if (colon != NULL)
		read_key(lines, line, colon);
	else if (strcmp(line, "}") == 0)
		close_section(lines);
	else if (strchr(line, '}') != NULL)
		refuse_bracket(lines, 0, "put '}' on its own line",
			       "Extra characters before or after closing bracket '}'");
	else
		conf_refuse(lines->file, CONF_PARSER, lines->line, meant_line(lines, line),
			    "Line is not opening or closing section or key value");
}

void conf_read_lines(struct conf_file *file, const char *text, size_t size)
{
	struct conf_lines lines = {.file = file};

	while (size > 0) {
		const char *end = memchr(text, '\n', size);
		size_t length = end == NULL ? size : (size_t)(end - text), shown = strnlen(text, length);
		char line[LINE_MAX_BYTES + 1];

		lines.line++;
		/* A NUL ends what corosync sees of the line, and with it the end of the line. */
		if (shown > LINE_MAX_BYTES || (shown > 0 && shown < length && end != NULL)) {
			conf_refuse(file, CONF_PARSER, lines.line, NULL, "Line too long");
		} else {
			memcpy(line, text, shown);
			line[shown] = '\0';
			read_line(&lines, line);
		}
		text += length + (end != NULL);
		size -= length + (end != NULL);
	}
	if (lines.depth > 0)
		refuse_bracket(&lines, lines.brackets.inside_line,
			       conf_brackets_unclosed_hint(&lines.brackets, file->reading), "Missing closing brace");
}
