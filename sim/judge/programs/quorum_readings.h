/* What each instance has last read about its node's quorum: a callback, an answer, or an error that ends a connection. */
#ifndef SIM_JUDGE_PROGRAMS_QUORUM_READINGS_H
#define SIM_JUDGE_PROGRAMS_QUORUM_READINGS_H

#include "sim/judge/check.h"

enum reading_source : uint8_t { READING_NONE, READING_CALLBACK, READING_ANSWER, READING_ERROR };
enum reading_value : uint8_t { READING_IS_OPEN, READING_HAS_QUORUM, READING_LACKS_QUORUM };

struct quorum_reading {
	uint64_t time_ns;
	uint64_t since_ns;   /* each reading since then has had this value */
	uint64_t hopeful_ns; /* the latest reading that did not rule quorum out */
	uint64_t sent_ns;    /* the latest quorum callback, whether it has been read or not; 0: there was none */
	enum reading_source source, first_source; /* at `time_ns`, and at `since_ns` */
	enum reading_value value, sent_value;
	uint8_t reserved[4];
};

size_t quorum_readings_size(const struct scenario *scenario);
void quorum_readings_observe(const struct judge *judge);
/* Only if the scenario has a role. */
const struct quorum_reading *quorum_reading_of(const struct judge *judge, uint32_t program);
/* "read a callback without quorum at 5.2 s", for the first of its readings with the present value. */
void say_first_reading(char text[512], const struct quorum_reading *reading);
/* "was sent a callback without quorum at 5.2 s", or its latest reading if that is no callback. */
void say_latest_notice(char text[512], const struct quorum_reading *reading);

#endif
