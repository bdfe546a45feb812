/* Opens a connection of libquorum, and turns its callbacks into messages. */
#ifndef SIM_PROGRAMS_MONITOR_QUORUM_CALLBACKS_H
#define SIM_PROGRAMS_MONITOR_QUORUM_CALLBACKS_H

#include "sim/programs/load/corosync_libraries.h"
#include "sim/world/real/client_protocol.h"

typedef void callback_reporter(library_handle from, const struct real_message *message);

/* wanted: bits by enum vq_notification_kind; with none, the library gets NULL. Returns the library's error code. */
int quorum_callbacks_connect(const struct libquorum_functions *functions, library_handle *connection, uint32_t model,
			     uint32_t wanted, callback_reporter *report);

#endif
