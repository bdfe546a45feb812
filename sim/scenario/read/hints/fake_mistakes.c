#include "sim/scenario/read/hints/fake_mistakes.h"

#include <stdio.h>
#include <string.h>

#include "sim/scenario/scenario.h"

uint32_t mistakes_wrong(const struct mistake_row *rows, size_t count)
{
	uint32_t wrong = 0;

	for (size_t i = 0; i < count; i++) {
		struct scenario_set set;
		char message[1024] = "";
		int result = scenario_parse(rows[i].text, rows[i].size, "f", &set, message, sizeof(message));

		if (result == -1 && set.memory == NULL && strncmp(message, "f:", 2) == 0 &&
		    strcmp(message + 2, rows[i].message) == 0)
			continue;
		wrong++;
		fprintf(stderr, "%s\nexpected f:%s\ngot      %s\n", rows[i].text, rows[i].message,
			result == 0 ? "no error" : message);
		if (result == 0)
			scenario_free(&set);
	}
	return wrong;
}
