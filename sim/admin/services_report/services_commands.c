/* The votesim commands that the report suggests, quoted for the shell. */
#include <stdlib.h>

#include "sim/base/text.h"
#include "sim/admin/services_report/services_report.h"
#include "sim/cib/pacemaker_install.h"
#include "sim/base/shell_word.h"

/* `arguments`: pairs of a literal prefix and a word to quote, terminated by a NULL prefix. */
static const char *format_command(struct outage_analysis *analysis, const char *name,
				  const char *const arguments[][2])
{
	const char *copy;
	struct text_stream stream;
	FILE *to = text_open(&stream);

	put_votesim(to, name);
	for (; (*arguments)[0]; arguments++) {
		fputs((*arguments)[0], to);
		put_shell_word(to, (*arguments)[1]);
	}
	copy = analysis_format(analysis, "%s", text_close(&stream));
	free(stream.text);
	return copy;
}

/* Includes the changes that are already applied. */
const char *services_try_command(struct outage_analysis *analysis, const struct outage_advice *advice)
{
	const struct outcome *outcome = analysis->outcome;
	const char *directory = pacemaker_root();
	const char *arguments[OUTAGE_CHANGES_MAX + ADVICE_CHANGES_MAX + 4][2] = {{" ", outcome->conf_path},
										 {" --cib ", outcome->cib_path}};
	uint32_t count = 2;

	if (advice->setting == NULL)
		return NULL;
	for (uint32_t i = 0; i < outcome->change_count; i++)
		arguments[count++][1] = outcome->changes[i];
	for (uint32_t i = 0; advice->changes[i] != NULL; i++)
		arguments[count++][1] = advice->changes[i];
	for (uint32_t i = 2; i < count; i++)
		arguments[i][0] = " --try ";
	if (directory != NULL) {
		arguments[count][0] = " --pacemaker ";
		arguments[count][1] = directory;
	}
	return format_command(analysis, "explore", (const char *const(*)[2])arguments);
}

const char *services_test_command(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const char *directory = pacemaker_root();
	const char *const arguments[][2] = {
		{" ", finding->file}, {directory ? " --pacemaker " : NULL, directory}, {NULL}};

	return finding->file ? format_command(analysis, "run --programs", arguments) : NULL;
}
