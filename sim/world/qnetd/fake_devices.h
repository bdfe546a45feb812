/*
 * Minimal quorum devices that report to the simulated server and acknowledge its votes. A test and a tool use them to
 * run cases in the format of harness/conform/truth/qnetd/server.txt.
 */
#ifndef SIM_WORLD_QNETD_FAKE_DEVICES_H
#define SIM_WORLD_QNETD_FAKE_DEVICES_H

#include "sim/world/qnetd/qnetd_answers.h"

#define FAKE_DEVICES 8u
#define FAKE_TEXT_MAX (64u * FAKE_DEVICES)

struct fake_devices { /* of one case: the server and a device of each node */
	struct qnetd *server;
	uint32_t node_count, rings;
	uint64_t ring[FAKE_DEVICES];
	uint32_t list[FAKE_DEVICES]; /* the nodes of its file, a bit for each */
	enum qnetd_heuristics result[FAKE_DEVICES];
	bool mute[FAKE_DEVICES];
	uint32_t vote[FAKE_DEVICES]; /* the last that it has not acknowledged */
	enum qnetd_answer casts[FAKE_DEVICES];
	char replies[FAKE_DEVICES][64];
	uint32_t timer[FAKE_DEVICES], due_ms[FAKE_DEVICES], now_ms;
};

/* Starts a new case: "case NAME ALGORITHM TIE_BREAKER KEEP NODES [FIRST_ID]". False: the line is malformed. */
bool fake_devices_begin(struct fake_devices *devices, const char *line);
void fake_devices_end(struct fake_devices *devices);
/* "ring 1 | 2"; false: there is no such step. */
bool fake_devices_step(struct fake_devices *devices, const char *step);
/* "1+ 2-": the vote that each device casts; "1w 2N": what each received in this step. */
void fake_devices_casts(const struct fake_devices *devices, char casts[FAKE_TEXT_MAX]);
void fake_devices_replies(const struct fake_devices *devices, char replies[FAKE_TEXT_MAX]);

#endif
