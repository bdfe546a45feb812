/* For tests of messages: one row a mistake, the text and then its message without the file's name. */
#ifndef SIM_SCENARIO_FAKE_MISTAKES_H
#define SIM_SCENARIO_FAKE_MISTAKES_H

#include <stddef.h>
#include <stdint.h>

struct mistake_row {
	const char *text;
	size_t size;
	const char *message;
};

#define MISTAKE(text) text, sizeof(text) - 1

/* How many rows get another message, or none, and leave something behind; each is told. */
uint32_t mistakes_wrong(const struct mistake_row *rows, size_t count);

#endif
