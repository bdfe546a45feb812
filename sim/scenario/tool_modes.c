/* Prints the effects of the modes as JSON, one line per row, for harness/tools/generate/tables.py. */
#include "sim/base/json_text.h"
#include "sim/scenario/tags.h"

int main(void)
{
	static const char *const conditions[] = {
		[IN_ANY_SCENARIO] = "", [IF_PROGRAMS] = "programs", [IF_CLIENT_RULES] = "`client_rules`"};

	for (uint32_t i = 0; i < TAG_EFFECT_COUNT; i++) {
		struct json json = {.to = stdout};

		json_open(&json, NULL, '{');
		json_text(&json, "tag", effect_table[i].tag);
		json_text(&json, "condition", conditions[effect_table[i].condition]);
		json_text(&json, "description", effect_table[i].description);
		json_close(&json, '}');
		putchar('\n');
	}
	return 0;
}
