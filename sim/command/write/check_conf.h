/*
 * votesim check of a corosync.conf: does corosync start with it?
 */
#ifndef SIM_COMMAND_WRITE_CHECK_CONF_H
#define SIM_COMMAND_WRITE_CHECK_CONF_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/report/formats/diagnostics.h"

struct conf_question {
	uint32_t versions; /* enum corosync bits; 0: those that are released */
	bool json;
	FILE *messages;                  /* for the report about a file that corosync accepts */
	struct diagnostics *diagnostics; /* receives refusals and remarks */
};

/* Tell what corosync says to the text of that file. EXIT_HELD: all that are asked start with it; else EXIT_USAGE. */
int check_conf(const struct conf_question *question, const char *path, const char *text, size_t size);

#endif
