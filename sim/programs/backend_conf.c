/*
 * Reports each node's /etc/corosync to the simulated corosync, which runs in the world and can open no file. Names of
 * users are resolved here, so that a recording replays on any host.
 */
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/conf/conf_edit.h"
#include "sim/machine/node/edited_conf.h"
#include "sim/machine/node/node_files.h"
#include "sim/machine/node/users.h"
#include "sim/programs/backend_private.h"
#include "sim/scenario/read/keys/uidgid_key.h"
#include "sim/scenario/write_conf.h"

#define UIDGID_PREFIX "uidgid.config."

struct node_conf {        /* as the world knows it */
	uint32_t version; /* node_files_conf_version() */
	char *text;       /* NULL: unreadable, or not touched */
	char *drop_ins;   /* uidgid.d; NULL: not read yet */
	char *ids;        /* of the last IN_UIDGID */
	char *obstacle;   /* why it is CONF_UNSIMULATED */
	enum conf_state state;
	bool is_touched;
};

static bool texts_equal(const char *one, const char *other)
{
	return one && other ? strcmp(one, other) == 0 : one == other;
}

static void replace_owned(char **text, char *by)
{
	free(*text);
	*text = by;
}

/* ---- users and groups ---- */

/* Returns a name that is unknown, unless `original` has it too: the user's file may come from another host. */
static const char *print_ids(FILE *to, const struct conf *conf, const struct conf *original)
{
	const char *unknown = NULL;
	uint32_t id;

	for (uint32_t i = 0; i < conf->map.room; i++) {
		const char *path = conf->map.slots[i].path, *kind, *name;

		if (!path || strncmp(path, UIDGID_PREFIX, strlen(UIDGID_PREFIX)) != 0)
			continue;
		kind = path + strlen(UIDGID_PREFIX);
		name = kind + strnlen(kind, strlen("uid."));
		if (node_id_lookup(name, *kind == 'g', &id))
			(void)fprintf(to, "%.4s%u ", kind, id);
		else if (!conf_map_get(&original->map, path))
			unknown = name;
	}
	return unknown;
}

static bool has_other_section(const struct conf *conf)
{
	for (uint32_t i = 0; i < conf->map.room; i++)
		if (conf->map.slots[i].path &&
		    strncmp(conf->map.slots[i].path, UIDGID_PREFIX, strlen(UIDGID_PREFIX)) != 0)
			return true;
	return false;
}

/* True: they have changed. */
static bool reread_drop_ins(struct backend *backend, uint32_t node)
{
	struct node_conf *known = &backend->confs[node];
	char *text;
	bool has_changed;

	if (!backend->machines[node].init_pid)
		return false;
	text = edited_conf_read_uidgid(backend->machines[node].init_pid);
	has_changed = strcmp(text, known->drop_ins ? known->drop_ins : "") != 0;
	replace_owned(&known->drop_ins, text);
	return has_changed;
}

/* Returns an obstacle, or NULL. */
static char *report_ids(struct backend *backend, uint32_t node, const struct conf *conf, const struct conf *original,
			bool is_initial)
{
	struct node_conf *known = &backend->confs[node];
	struct parsed_conf *drop_ins =
		conf_parse(known->drop_ins ? known->drop_ins : "", VQ_PROCESSORS_MAX, backend->cluster->version);
	struct text_stream ids;
	const char *unknown = print_ids(text_open(&ids), conf, original);
	char *obstacle = NULL;

	if (!drop_ins || conf_has_syntax_error(&drop_ins->conf))
		obstacle = text_copy("a file in uidgid.d has a syntax error");
	else if (has_other_section(&drop_ins->conf))
		obstacle = text_copy("a file in uidgid.d has another section than uidgid");
	else if (unknown || (unknown = print_ids(ids.file, &drop_ins->conf, original)))
		obstacle = text_format("its uidgid names '%s', which this host does not know", unknown);
	if (strcmp(text_close(&ids), known->ids ? known->ids : "") != 0)
		backend_emit(backend, &(struct incoming){.kind = IN_UIDGID,
							 .node = node,
							 .is_initial = is_initial,
							 .data = ids.text,
							 .size = ids.size});
	replace_owned(&known->ids, ids.text);
	conf_parsed_free(drop_ins);
	return obstacle;
}

bool backend_check_uidgid(const struct scenario *scenario, char *why, size_t why_size)
{
	uint32_t id;

	for (enum id_kind kind = 0; scenario->uidgid && kind < ID_KIND_COUNT; kind++) {
		const struct uidgid_list *list = &scenario->uidgid->lists[kind];

		for (uint32_t i = 0; i < list->count; i++)
			if (!node_id_lookup(list->names[i], kind == ID_GROUP, &id))
				return fail_with(
					why, why_size,
					"uidgid, line %u: this host has no %s '%s': create it, or write its number",
					list->at.line, kind == ID_GROUP ? "group" : "user", list->names[i]);
	}
	return true;
}

/* ---- corosync.conf ---- */

static struct parsed_conf *parse_original(const struct backend *backend, uint32_t node)
{
	size_t size;
	char *text = conf_write(backend->cluster, node, node_files_conf_version(node), &size);
	struct parsed_conf *parsed = conf_parse(text, NODES_MAX, backend->cluster->version);

	ALWAYS(parsed != NULL);
	free(text);
	return parsed;
}

static void emit_conf(struct backend *backend, uint32_t node, const struct conf *edited)
{
	const enum conf_state state = backend->confs[node].state;
	const char *text = edited && state == CONF_EDITED ? edited->text : "";

	backend_emit(backend,
		     &(struct incoming){
			     .kind = IN_CONF, .node = node, .conf_state = state, .data = text, .size = strlen(text)});
}

static void report_conf(struct backend *backend, uint32_t node)
{
	struct node_conf *known = &backend->confs[node];
	const enum conf_state before = known->state;
	struct parsed_conf *original = parse_original(backend, node);
	const bool is_edited = known->is_touched && !texts_equal(known->text, original->conf.text);
	struct parsed_conf *edited = is_edited && known->text
					     ? conf_parse(known->text, VQ_PROCESSORS_MAX, backend->cluster->version)
					     : NULL;
	char *obstacle = report_ids(backend, node, &(edited ? edited : original)->conf, &original->conf, false);

	if (!obstacle && edited)
		obstacle =
			conf_unsimulated_edit(&original->conf, &edited->conf, scenario_is_served(backend->cluster));
	else if (!obstacle && is_edited)
		obstacle = text_copy("it is missing, too large, or not a regular file");
	replace_owned(&known->obstacle, obstacle);
	known->state = obstacle ? CONF_UNSIMULATED : is_edited ? CONF_EDITED : CONF_AS_WRITTEN;
	if (known->state != CONF_AS_WRITTEN || before != CONF_AS_WRITTEN)
		emit_conf(backend, node, edited ? &edited->conf : NULL);
	conf_parsed_free(edited);
	conf_parsed_free(original);
}

/* Contents are compared, because two writes within a tick of the kernel leave the same time stamp. */
static bool reread_conf(struct backend *backend, uint32_t node)
{
	struct node_conf *known = &backend->confs[node];
	const bool is_touched = edited_conf_is_touched(node);
	char *text = is_touched ? edited_conf_read(node) : NULL;
	const bool has_changed = (is_touched && reread_drop_ins(backend, node)) || is_touched != known->is_touched ||
				 !texts_equal(text, known->text) ||
				 (is_touched && known->version != node_files_conf_version(node));

	replace_owned(&known->text, text);
	known->is_touched = is_touched;
	known->version = node_files_conf_version(node);
	return has_changed;
}

bool backend_report_confs(struct backend *backend)
{
	for (uint32_t node = 0; backend->confs && backend->may_have_edits && node < backend->cluster->node_count;
	     node++)
		if (reread_conf(backend, node))
			report_conf(backend, node);
	backend->may_have_edits = false;
	return backend->first_input != NULL;
}

void backend_report_first_uidgid(struct backend *backend, uint32_t node)
{
	const struct scenario *scenario = backend->cluster;
	const bool has_ids =
		scenario->uidgid || (scenario->conf && conf_map_has_key_with(&scenario->conf->map, UIDGID_PREFIX));
	struct parsed_conf *original;

	if (backend->confs[node].is_touched ||
	    (!reread_drop_ins(backend, node) && (backend->confs[node].ids || !has_ids)))
		return;
	original = parse_original(backend, node);
	free(report_ids(backend, node, &original->conf, &original->conf, true));
	conf_parsed_free(original);
}

void backend_refuse_conf(struct backend *backend, uint32_t node)
{
	char why[BACKEND_ERROR_SIZE];

	ALWAYS(backend->confs[node].obstacle != NULL);
	(void)snprintf(why, sizeof why,
		       "the simulated corosync cannot apply the corosync.conf that a program has edited on node %u: "
		       "%.300s; run the scenario with --real",
		       backend->cluster->nodes[node].nodeid, backend->confs[node].obstacle);
	backend_fail(backend, LOST_ERROR, why);
}

void backend_open_confs(struct backend *backend)
{
	backend->confs = allocate(backend->cluster->node_count, sizeof *backend->confs);
}

void backend_close_confs(struct backend *backend)
{
	for (uint32_t node = 0; node < backend->cluster->node_count; node++) {
		free(backend->confs[node].text);
		free(backend->confs[node].drop_ins);
		free(backend->confs[node].ids);
		free(backend->confs[node].obstacle);
	}
	free(backend->confs);
}
