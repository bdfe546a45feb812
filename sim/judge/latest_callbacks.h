/* Each client's latest callback of each kind, whole, for `callbacks_last`. */
#ifndef SIM_JUDGE_LATEST_CALLBACKS_H
#define SIM_JUDGE_LATEST_CALLBACKS_H

#include "sim/judge/judge.h"

size_t latest_size(const struct scenario *scenario);
/* Stores the callback that is being observed. */
void latest_record(const struct judge *judge);
/* Its kind is 0 if the client has received none. */
struct vq_notification latest_callback(const struct judge *judge, uint32_t client, uint32_t kind);

#endif
