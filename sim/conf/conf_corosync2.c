/* Files of corosync 2: how to recognise them, and which of corosync 3's objections do not apply to them. */
#include <stdcountof.h>
#include <string.h>

#include "sim/conf/conf_file.h"

static bool has_line_with(const char *text, const char *key)
{
	for (const char *line = text; line; line = strchr(line, '\n')) {
		line += strspn(line, " \t\r\n");
		if (strncmp(line, key, strlen(key)) == 0)
			return true;
	}
	return false;
}

static bool has_key_of_corosync3(const struct conf *conf)
{
	const struct conf_map *map = &conf->map;

	return strcmp(conf_map_text(map, "totem.transport", ""), "knet") == 0 ||
	       conf_map_has_key_with(map, ".knet_") || conf_map_has_key_with(map, "totem.link_mode") ||
	       conf_map_has_key_with(map, "totem.cluster_uuid") || has_line_with(conf->text, "linknumber");
}

/* Its leftovers are common in later files, so they count only without votequorum and a nodelist. */
bool conf_looks_like_corosync1(const struct conf *conf)
{
	const struct conf_map *map = &conf->map;

	return conf_map_get(map, "quorum.provider") == NULL && conf->node_count == 0 &&
	       (conf_map_get(map, "compatibility") || conf_map_get(map, "service.name") ||
		conf_map_get(map, "amf.mode"));
}

bool conf_looks_like_corosync2(const struct conf *conf)
{
	return !has_key_of_corosync3(conf) && !conf_looks_like_corosync1(conf) &&
	       (conf_map_has_key_with(&conf->map, "totem.rrp_") || has_line_with(conf->text, "ringnumber"));
}

/* pcs for corosync 2 writes udpu, and no key that corosync 3 lacks. */
bool conf_may_be_corosync2(const struct conf *conf)
{
	return conf_looks_like_corosync2(conf) ||
	       (!has_key_of_corosync3(conf) && conf_map_get(&conf->map, "totem.transport") != NULL);
}

static const struct {
	const char *start;   /* of corosync 3's message */
	const char *instead; /* NULL: the usual advice */
} objections[] = {
	{"for a multi-link configuration", NULL},
	{"is too many configured interfaces", "write 'transport: knet': knet's links replace rings"},
	{"crypto_cipher & crypto_hash are only valid", "write 'transport: knet'"},
	{"Invalid cipher type", "write 'crypto_cipher: aes256'"},
	{"No valid name found for local host", NULL},
	{"Knet requires", NULL},
};

#define OBJECTION_COUNT countof(objections)

bool conf_is_advised_knet(const struct conf_file *file)
{
	for (size_t kind = 0; kind < OBJECTION_COUNT; kind++)
		if (file->objections >> kind & 1 && objections[kind].instead &&
		    strstr(objections[kind].instead, "transport: knet"))
			return true;
	return false;
}

static bool has_advice(const struct conf *conf, const struct conf_refusal *refusal)
{
	for (const struct conf_refusal *one = conf->objections; one < conf->objections + conf->objection_count; one++)
		if (strcmp(one->words, refusal->words) == 0 ||
		    (refusal->instead && strcmp(one->instead, refusal->instead) == 0))
			return true;
	return false;
}

bool conf_excuse_for_corosync2(struct conf_file *file)
{
	struct conf *conf = file->conf;
	size_t kind = 0;
	bool is_new;

	while (kind < OBJECTION_COUNT && !strstr(file->refusal.words, objections[kind].start))
		kind++;
	if (kind == OBJECTION_COUNT && !file->is_checked_with_knet)
		return false;
	if (kind < OBJECTION_COUNT && objections[kind].instead)
		file->refusal.instead = objections[kind].instead;
	is_new = kind < OBJECTION_COUNT ? !(file->objections >> kind & 1) : !has_advice(conf, &file->refusal);
	if (!file->refusal.instead)
		file->refusal.instead = "change it for knet";
	if (is_new && conf->objection_count < CONF_OBJECTIONS_MAX)
		conf->objections[conf->objection_count++] = file->refusal;
	file->objections |= 1u << kind;
	return true;
}
