/* The text of a datagram to syslog or the journal. */
#ifndef SIM_PROGRAMS_LOG_MESSAGE_H
#define SIM_PROGRAMS_LOG_MESSAGE_H

#include <stddef.h>

/* Without its header, or its other fields. datagram[size] must be 0. The caller frees the result. */
char *log_message_text(const char *datagram, size_t size);

#endif
