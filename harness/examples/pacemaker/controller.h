/* The code under test: it joins the cluster through Pacemaker's libcrmcluster, as pacemaker-controld does. */
#ifndef CONTROLLER_H
#define CONTROLLER_H

#include <stdbool.h>

bool controller_start(void);
void controller_stop(void);
bool controller_may_manage(void);
/* "member" or "lost"; NULL if the node is unknown. */
const char *controller_peer_state(const char *name);

#endif
