/* Guesses which tool (pcs, pvecm or crmsh) generated a corosync.conf. */
#include <stdcountof.h>
#include <string.h>

#include "sim/conf/conf_file.h"

/* pvecm gives every node a name and a number of votes. */
static bool all_have_name_and_votes(const struct conf_file *file)
{
	for (uint32_t i = 0; i < file->place_count; i++)
		if (conf_node(file, &file->places[i], "name") == NULL ||
		    conf_node(file, &file->places[i], "quorum_votes") == NULL)
			return false;
	return file->place_count > 0;
}

/* Users edit the generated file, so one of the five signs may be missing, or a transport added. */
static bool is_by_pvecm(const struct conf_file *file)
{
	static const char *const never_written[] = {"totem.crypto_cipher", "totem.crypto_hash"};
	const struct conf_map *map = &file->map;
	uint32_t signs = 0;

	for (size_t i = 0; i < countof(never_written); i++)
		if (conf_map_get(map, never_written[i]) != NULL)
			return false;
	signs += strcmp(conf_map_text(map, "totem.secauth", ""), "on") == 0;
	signs += conf_map_get(map, "totem.config_version") != NULL;
	signs += conf_map_get(map, "totem.ip_version") != NULL;
	signs += file->interface_count > 0;
	signs += all_have_name_and_votes(file);
	return signs >= (conf_map_get(map, "totem.transport") != NULL ? 5 : 4);
}

/* Each sign alone is also common in files that were written by hand. */
static bool is_by_crmsh(const struct conf_map *map)
{
	uint32_t signs = 0;

	signs += strcmp(conf_map_text(map, "totem.cluster_name", ""), "hacluster") == 0;
	signs += conf_map_get(map, "totem.clear_node_high_bit") != NULL;
	signs += conf_map_get(map, "totem.max_messages") != NULL;
	return signs >= 2;
}

enum conf_maker conf_made_by(const struct conf_file *file)
{
	if (conf_map_get(&file->map, "totem.cluster_uuid") != NULL)
		return CONF_MAKER_PCS;
	if (is_by_crmsh(&file->map))
		return CONF_MAKER_CRMSH;
	return is_by_pvecm(file) ? CONF_MAKER_PVECM : CONF_MAKER_UNKNOWN;
}
