/* Recognizes the built-in core's notices in a guest's log. */
#ifndef SIM_WORLD_REAL_CORE_GUEST_NOTICES_H
#define SIM_WORLD_REAL_CORE_GUEST_NOTICES_H

#include "core/votequorum.h"

/* A notice can span several lines. Returns how many lines the longest matching one has; 0: none matches. */
uint32_t guest_notice_find(const char *const *lines, uint32_t count, enum vq_notice *notice);
/* Is it a warning of every corosync for which the built-in core has no notice? */
bool guest_notice_is_routine(const char *line);

#endif
