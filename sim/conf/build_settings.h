/* A build of corosync that the user has named may have settings that votesim does not know. */
#ifndef SIM_CONF_BUILD_SETTINGS_H
#define SIM_CONF_BUILD_SETTINGS_H

#include "sim/conf/conf_map.h"

/* For the whole process, before a file is read. */
void conf_expect_build_settings(void);
bool conf_expects_build_settings(void);
/* Is this the path of an unknown setting of the quorum section? */
bool conf_is_new_quorum_key(const char *path);
/* Was a build named, and has the file such a setting? */
bool conf_has_build_settings(const struct conf_map *map);

#endif
