/* Prints option_table.h as JSON, one line per row, for harness/tools/generate/manual.py. */
#include "sim/command/options.h"
#include "sim/base/json_text.h"

static void print_command(const struct command_row *row)
{
	struct json json = {.to = stdout};

	json_open(&json, NULL, '{');
	json_text(&json, "command", row->name);
	json_bool(&json, "listed", row->summary || !row->says);
	json_text(&json, "operands", row->takes);
	json_text(&json, "help", row->says);
	json_close(&json, '}');
	putchar('\n');
}

static void print_option(enum option_id option)
{
	const struct option_row *row = &option_table[option];
	struct json json = {.to = stdout};

	json_open(&json, NULL, '{');
	json_text(&json, "option", row->name);
	json_bool(&json, "listed", option_is_listed(option));
	json_text(&json, "letter", row->letter ? (char[]){row->letter, 0} : NULL);
	json_text(&json, "value", row->value.name);
	json_bool(&json, "optional", row->value.may_lack);
	json_bool(&json, "number", row->value.number_of != NULL);
	json_number(&json, "low", row->value.low);
	json_number(&json, "high", row->value.high);
	json_number(&json, "commands", row->commands);
	json_text(&json, "help", row->says);
	json_close(&json, '}');
	putchar('\n');
}

int main(void)
{
	for (uint32_t i = 0; i < COMMAND_COUNT; i++)
		print_command(&command_table[i]);
	for (uint32_t i = 0; i < OPTION_COUNT; i++)
		if (option_table[i].name)
			print_option(i);
	return 0;
}
