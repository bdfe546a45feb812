/* The rows of option_table.h, as data. */
#include "sim/command/options.h"

#include <string.h>

#include "sim/search/explore/explore.h"
#include "sim/writing/new/sketch.h"
#include "sim/search/swarm/draw.h"

enum { /* RUN is 1 << COMMAND_RUN, and so on */
#define COMMAND(id, ...) id = 1 << COMMAND_##id,
#include "sim/command/option_table.h"
       UNLISTED = 1 << COMMAND_COUNT
};
_Static_assert(COMMAND_COUNT < 31, "an int has a bit for each command, and one for UNLISTED");

const struct command_row command_table[COMMAND_COUNT] = {
#define COMMAND(id, name, operands, summary, help) [COMMAND_##id] = {#name, operands, summary, help},
#include "sim/command/option_table.h"
};

/* clang-format off */
#define NOTHING                         {NULL, false, NULL, 0, 0, false}
#define TEXT(name)                      {name, false, NULL, 0, 0, false}
#define ONE_OF(words)                   {words, false, NULL, 0, 0, true}
#define NUMBER(name, low, high)         {name, false, "", low, high, false}
#define THREADS                         {THREADS_VALUE, false, " of threads", 1, 256, false}
#define MAYBE_TEXT(name)                {name, true, NULL, 0, 0, false}
#define MAYBE_NUMBER(name, low, high)   {name, true, "", low, high, false}
/* clang-format on */

const struct option_row option_table[OPTION_COUNT] = {
#define OPTION(id, name, letter, value, commands, help) [OPTION_##id] = {name, letter, value, commands, help},
#define TITLE(id, commands, help) [TITLE_##id] = {NULL, 0, NOTHING, commands, help},
#include "sim/command/option_table.h"
};

bool option_is_of(enum option_id option, enum command command)
{
	return (option_table[option].commands & 1u << command) != 0;
}

bool option_is_listed(enum option_id option)
{
	return !(option_table[option].commands & UNLISTED);
}

bool command_has(enum command command, enum option_id option)
{
	for (uint32_t i = 0; i < COMMAND_COUNT; i++)
		if (strcmp(command_table[i].name, command_table[command].name) == 0 && option_is_of(option, i))
			return true;
	return false;
}
