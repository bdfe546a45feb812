/* The power losses of a run: what each has discarded, and how the instances have started again. */
#ifndef SIM_JUDGE_REQUESTS_POWER_LOSSES_H
#define SIM_JUDGE_REQUESTS_POWER_LOSSES_H

#include "sim/judge/check.h"
#include "sim/scenario/request_keys.h"
#include "sim/world/sender_event.h"

#define POWER_LOSSES_KEPT 256u

struct power_loss {                /* of one node */
	uint64_t lost_ns, back_ns; /* the second is the next start of its instance; 0: there was none */
	uint32_t instance;
	char discarded[92]; /* "": nothing */
};

struct restart_watch {
	uint32_t has_lost_power; /* and no check has found it running since */
	uint32_t starts;         /* since the latest loss */
	/* Since its start. The second is "" if it is the first. */
	char last_error[SENDER_LINE_BYTES], last_line[SENDER_LINE_BYTES];
};

struct power_losses {
	uint64_t retried; /* started a second time, with quorum, and nothing has disturbed them while they lived */
	uint64_t count;   /* so far; a new loss replaces the oldest */
	struct power_loss losses[POWER_LOSSES_KEPT];
	struct restart_watch instances[REQUEST_INSTANCES_MAX];
};

void power_observe(const struct judge *judge, struct power_losses *power);
/* A check has found these instances running. */
void power_note_running(struct power_losses *power, uint64_t instances);

/* The rule no-restart. A first start may fail: the node may lack quorum, or the daemon may repair its files and exit. */
static inline uint64_t power_failed_restarts(const struct power_losses *power, uint64_t living)
{
	return power->retried & ~living;
}

/* Likewise for these instances of a calm partition, if a supervisor keeps starting a daemon that exits before it connects. */
uint64_t power_futile_supervisors(const struct judge *judge, const struct power_losses *power, uint64_t instances);

/* The first power loss after that time, or else the last before it. */
void power_describe_loss(char text[512], const struct judge *judge, const struct power_losses *power,
			 uint64_t after_ns);
/* The last one that has discarded something of this instance, or else its last. */
void power_describe_damage(char text[512], const struct judge *judge, const struct power_losses *power,
			   uint32_t instance);

#endif
