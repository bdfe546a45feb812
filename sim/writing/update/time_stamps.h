/* The time stamp at the start of a program's line. It differs between seeds, so a scenario must not expect it. */
#ifndef SIM_WRITING_UPDATE_TIME_STAMPS_H
#define SIM_WRITING_UPDATE_TIME_STAMPS_H

/* The rest of the line; the whole line if it does not begin with a time stamp. */
const char *after_time_stamp(const char *line);

#endif
