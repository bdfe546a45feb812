#include "sim/conf/build_settings.h"

#include <string.h>

#include "sim/conf/conf_keys.h"

static bool is_build_named;

void conf_expect_build_settings(void)
{
	is_build_named = true;
}

bool conf_expects_build_settings(void)
{
	return is_build_named;
}

bool conf_is_new_quorum_key(const char *path)
{
	static const char section[] = "quorum.";

	return strncmp(path, section, strlen(section)) == 0 && !strchr(path + strlen(section), '.') &&
	       !conf_key_at(path);
}

bool conf_has_build_settings(const struct conf_map *map)
{
	for (uint32_t i = 0; is_build_named && i < map->room; i++)
		if (map->slots[i].path && conf_is_new_quorum_key(map->slots[i].path))
			return true;
	return false;
}
