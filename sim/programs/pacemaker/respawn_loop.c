#include "sim/programs/pacemaker/respawn_loop.h"

#include <stdio.h>
#include <string.h>

/* Behind a bar stand numbers for programs. */
static int size_of_words(const char *words)
{
	const char *details = strstr(words, " | ");
	size_t size = details ? (size_t)(details - words) : strlen(words);

	return (int)(size && words[size - 1] == '.' ? size - 1 : size);
}

/* NULL: there is no room for one more. */
static struct daemon_end *find_daemon(struct daemon_ends *ends, const char *name, size_t size)
{
	for (uint32_t i = 0; i < DAEMONS_MAX; i++) {
		struct daemon_end *daemon = &ends->daemons[i];

		if (*daemon->name == '\0' && size < sizeof daemon->name)
			memcpy(daemon->name, name, size);
		if (strlen(daemon->name) == size && memcmp(daemon->name, name, size) == 0)
			return daemon;
	}
	return NULL;
}

/* A failed assertion says where in its source, and seldom why: what came before it does. */
static void hear_error(struct daemon_ends *ends, const char *words)
{
	const char *error = strstr(words, "error: ");
	struct daemon_end *daemon = error ? find_daemon(ends, words, strcspn(words, " ")) : NULL;

	if (daemon && (*daemon->error == '\0' || !strstr(error, "Triggered fatal assertion")))
		snprintf(daemon->error, sizeof daemon->error, "%.*s", size_of_words(error + strlen("error: ")),
			 error + strlen("error: "));
}

/* "pacemakerd error: pacemaker-fenced[59] terminated with signal 6 (Aborted)" */
void daemon_ends_hear(struct daemon_ends *ends, const char *words)
{
	const char *name = strncmp(words, "pacemakerd ", 11) == 0 ? strstr(words, ": pacemaker-") : NULL;
	const char *how = name ? strstr(name, "] terminated with signal ") : NULL;
	struct daemon_end *daemon;

	if (name && !how)
		how = strstr(name, "] exited with status ");
	if (!how) {
		hear_error(ends, words);
		return;
	}
	daemon = find_daemon(ends, name + 2, strcspn(name + 2, "["));
	if (!daemon)
		return;
	how = strstr(how, " with ") + 1;
	snprintf(daemon->how, sizeof daemon->how, "%.*s", size_of_words(how), how);
	daemon->count++;
}

bool daemon_ends_again(const struct daemon_ends *ends, const char *node, char *why, size_t why_size)
{
	for (uint32_t i = 0; i < DAEMONS_MAX; i++) {
		const struct daemon_end *daemon = &ends->daemons[i];

		if (daemon->count < DAEMON_ENDS_MAX)
			continue;
		snprintf(why, why_size, "%s on %s ends again and again, %s%s%s", daemon->name, node, daemon->how,
			 *daemon->error ? "; before that it says: " : "", daemon->error);
		return true;
	}
	return false;
}
