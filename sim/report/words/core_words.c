#include "sim/report/words/core_words.h"

#include "sim/base/shell_word.h"
#include "sim/stage/core_choice.h"

const char *core_description(void)
{
	static _Thread_local char text[128];

	(void)snprintf(text, sizeof text,
		       core_default() ? "the real votequorum of corosync %s" : "the built-in model of corosync %s",
		       core_version(core_default()));
	return text;
}

void core_write_json(struct json *json)
{
	json_open(json, "core", '{');
	json_text(json, "kind", core_kind(core_default()));
	json_text(json, "version", core_version(core_default()));
	json_close(json, '}');
}

void core_print_option(FILE *to)
{
	if (!core_default())
		return;
	fputs(core_default_argument() ? " --real-core=" : " --real-core", to);
	if (core_default_argument())
		put_shell_word(to, core_default_argument());
}
