/* Commands of votesim's own that the page gives, ready to be copied. */
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/search/outage/outage_text.h"
#include "sim/cib/pacemaker_install.h"
#include "sim/base/shell_word.h"

/* words: each behind what stands before it; ends with NULL. */
static const char *filled_command(struct tell *tell, const char *name, const char *const words[][2])
{
	char *text = NULL;
	const char *kept;
	size_t size = 0;
	FILE *to = open_memstream(&text, &size);

	ALWAYS_GETS(to != NULL);
	put_votesim(to, name);
	for (; (*words)[0]; words++) {
		fputs((*words)[0], to);
		put_shell_word(to, (*words)[1]);
	}
	ALWAYS_GETS(fclose(to) == 0);
	kept = tell_text(tell, "%s", text);
	free(text);
	return kept;
}

/* With what is in place already. */
const char *tell_try_command(struct tell *tell, const struct tell_advice *advice)
{
	const struct outcome *outcome = tell->outcome;
	const char *folder = pacemaker_root();
	const char *words[OUTAGE_MENDS_MAX + TELL_ADVICES_MAX + 4][2] = {{" ", outcome->conf_path},
									 {" --cib ", outcome->cib_path}};
	uint32_t count = 2;

	if (advice->mend == NULL)
		return NULL;
	for (uint32_t i = 0; i < outcome->mend_count; i++)
		words[count++][1] = outcome->mends[i];
	words[count++][1] = advice->mend;
	for (uint32_t i = 0; advice->also[i] != NULL; i++)
		words[count++][1] = advice->also[i];
	for (uint32_t i = 2; i < count; i++)
		words[i][0] = " --try ";
	if (folder != NULL) {
		words[count][0] = " --pacemaker ";
		words[count][1] = folder;
	}
	return filled_command(tell, "explore", (const char *const(*)[2])words);
}

const char *tell_test_command(struct tell *tell, const struct tell_finding *finding)
{
	const char *folder = pacemaker_root();
	const char *const words[][2] = {{" ", finding->file}, {folder ? " --pacemaker " : NULL, folder}, {NULL}};

	return finding->file ? filled_command(tell, "run --programs", words) : NULL;
}
