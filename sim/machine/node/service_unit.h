/* What systemd prepares for a packaged daemon before it starts it. */
#ifndef SIM_MACHINE_NODE_SERVICE_UNIT_H
#define SIM_MACHINE_NODE_SERVICE_UNIT_H

#include <sys/types.h>

/* On an isolated node: creates each RuntimeDirectory of the unit that has the executable's name, if there is one. */
void service_unit_create_directories(const char *executable, uid_t uid, gid_t gid);

#endif
