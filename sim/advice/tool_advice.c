/* Prints each row of the advice table as a line of JSON. Arguments are pairs of placeholder and value. */
#include "sim/advice/advice_text.h"
#include "sim/base/json_text.h"

int main(int argc, char **argv)
{
	struct advice advice = {ADVICE_NONE, {NULL}};

	for (int i = 1; i < argc && i <= 2 * (int)ADVICE_ARGUMENTS_MAX; i++)
		advice.arguments[i - 1] = argv[i];
	while (++advice.id < ADVICE_COUNT) {
		advice_write_json(&(struct json){.to = stdout}, NULL, &advice);
		putchar('\n');
	}
	return 0;
}
