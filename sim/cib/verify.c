/* crm_verify is given the CIB as it stands, with all nodes up, and is heard: is it refused, and what is there to say? */
#include "sim/cib/verify.h"

#include <dirent.h>
#include <errno.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/cib/pacemaker_install.h"
#include "sim/cib/cib_values.h"
#include "sim/base/ensure.h"

#define WORDS_MAX 65536u
#define REFUSED "CIB did not pass schema validation"

struct hearing {
	struct reading *reading;
	const struct cib *cib;
	int question, answer; /* files without a name */
	int status;           /* as waitpid() gives it */
	bool there, refused;
	char *words;
};

/* Without it the question would be what a cluster does whose nodes are all down. */
static void set_nodes_up(struct reading *reading, struct cib *cib)
{
	struct cib_element *configuration = cib_child(cib->root, "configuration");
	struct cib_element *nodes = configuration == NULL ? NULL : cib_child(configuration, "nodes");
	struct cib_element *status = cib_child(cib->root, "status");

	cib_set(reading, cib->root, "have-quorum", "1");
	cib_unset(cib->root, "crm_feature_set"); /* of a newer Pacemaker: nodes get a CIB without it, too */
	if (nodes == NULL || status == NULL)
		return;
	for (const struct cib_element *node = nodes->first; node != NULL; node = node->next) {
		struct cib_element *state = cib_add(reading, status, "node_state", 0);

		cib_set(reading, state, "id", cib_get(node, "id"));
		cib_set(reading, state, "uname", cib_get(node, "uname"));
		cib_set(reading, state, "in_ccm", "true");
		cib_set(reading, state, "crmd", "online");
		cib_set(reading, state, "join", "member");
		cib_set(reading, state, "expected", "member");
	}
}

static void forget_nodes(struct cib *cib)
{
	struct cib_element *status = cib_child(cib->root, "status");

	while (status != NULL && status->first != NULL)
		cib_remove(status->first);
}

/* The question is its standard input. */
static bool start_verifier(struct hearing *hearing, const char *const tool[], pid_t *child)
{
	const char *environment[3 + PACEMAKER_ENV_MAX + 1] = {"LC_ALL=C", "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
							      "CIB_file=/proc/self/fd/0"};
	const char *words[PACEMAKER_ARGV_MAX];
	char *const *arguments = (char *const *)(uintptr_t)words, *const * variables;
	char path[64];
	posix_spawn_file_actions_t files;
	int wrong;

	if (posix_spawn_file_actions_init(&files) != 0 ||
	    posix_spawn_file_actions_adddup2(&files, hearing->question, STDIN_FILENO) != 0 ||
	    posix_spawn_file_actions_adddup2(&files, hearing->answer, STDOUT_FILENO) != 0 ||
	    posix_spawn_file_actions_adddup2(&files, hearing->answer, STDERR_FILENO) != 0)
		memory_out();
	pacemaker_tool_argv(tool, words);
	pacemaker_tool_env(environment + 3);
	variables = (char *const *)(uintptr_t)environment;
	wrong = posix_spawnp(child, arguments[0], &files, NULL, arguments, variables);
	if (wrong != 0) { /* an ordinary user may not look there */
		(void)snprintf(path, sizeof path, "/usr/sbin/%s", arguments[0]);
		wrong = posix_spawn(child, path, &files, NULL, arguments, variables);
	}
	(void)posix_spawn_file_actions_destroy(&files);
	return wrong == 0;
}

/*
 * Since Pacemaker 2.1.8 crm_verify says that the schema does not fit whenever anything is wrong.
 * cibadmin opens the file as the cluster does, which looks at the schema alone.
 */
static bool is_opened(struct hearing *hearing)
{
	static const char *const arguments[] = {"cibadmin", "--query", NULL};
	int status;
	pid_t child;

	if (lseek(hearing->question, 0, SEEK_SET) != 0 || !start_verifier(hearing, arguments, &child))
		return false;
	while (waitpid(child, &status, 0) < 0)
		ALWAYS(errno == EINTR);
	return WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

static void ask_verifier(void *context)
{
	static const char *const arguments[] = {"crm_verify", "-V", "-V", "--xml-pipe", NULL};
	struct hearing *hearing = context;
	int question = dup(hearing->question);
	FILE *to = question < 0 ? NULL : fdopen(question, "w");
	ssize_t size;
	pid_t child;

	if (to == NULL)
		memory_out();
	cib_write(to, hearing->cib->root);
	if (fclose(to) != 0 || lseek(hearing->question, 0, SEEK_SET) != 0)
		memory_out();
	hearing->there = start_verifier(hearing, arguments, &child);
	if (!hearing->there)
		return;
	while (waitpid(child, &hearing->status, 0) < 0)
		ALWAYS(errno == EINTR);
	hearing->words = take(hearing->reading, WORDS_MAX + 1, 1);
	size = pread(hearing->answer, hearing->words, WORDS_MAX, 0);
	hearing->words[size < 0 ? 0 : size] = '\0';
	hearing->refused = strstr(hearing->words, REFUSED) != NULL && !is_opened(hearing);
}

/* Functions of Pacemaker and closing words that say nothing, lines that were there before. */
static const char *worth(struct reading *reading, char *words)
{
	char *kept = take(reading, strlen(words) + 2, 1), *to = kept, *rest = words;

	for (char *line = strsep(&rest, "\n"); line != NULL; line = strsep(&rest, "\n")) {
		size_t size;

		if (*line == '(' && strstr(line, ") \t") != NULL)
			line = strstr(line, ") \t") + 3;
		size = strlen(line);
		if (size == 0 || strncmp(line, "crm_verify: ", 12) == 0 || strncmp(line, "-V may", 6) == 0 ||
		    strncmp(line, "Configuration invalid", 21) == 0 || strstr(line, REFUSED) != NULL)
			continue;
		line[size] = '\n'; /* to find whole lines only */
		if (memmem(kept, (size_t)(to - kept), line, size + 1) != NULL)
			continue;
		memcpy(to, line, size + 1);
		to += size + 1;
	}
	*to = '\0';
	return kept;
}

/* "Entity: line 35: element x: WORDS" */
static _Noreturn void refuse_cib(struct reading *reading, const char *words)
{
	const char *place = strstr(words, "Entity: line ");
	char *end = NULL;
	unsigned long line = place == NULL ? 0 : strtoul(place + strlen("Entity: line "), &end, 10);
	const char *first = line == 0 ? words : end + strspn(end, ": ");

	mistake(reading, (struct position){(uint32_t)line, 0},
		"Pacemaker does not start with this CIB; crm_verify says: %.*s (all of it: crm_verify -V -x FILE)",
		(int)strcspn(first, "\n"), first);
}

/* ---- schemas of other versions ---- */

/* "pacemaker-3.9", with or without what follows: 3009; 0: it is none */
static uint32_t schema_number(const char *name)
{
	char *end;
	unsigned long major;

	if (strncmp(name, "pacemaker-", 10) != 0)
		return 0;
	major = strtoul(name + 10, &end, 10);
	return *end == '.' && major < 1000 ? (uint32_t)(major * 1000 + strtoul(end + 1, NULL, 10) % 1000) : 0;
}

static uint32_t newest_schema(void)
{
	DIR *folder = opendir(pacemaker_schemas());
	uint32_t newest = 0;

	for (struct dirent *entry; folder != NULL && (entry = readdir(folder)) != NULL;)
		if (schema_number(entry->d_name) > newest)
			newest = schema_number(entry->d_name);
	if (folder != NULL)
		(void)closedir(folder);
	return newest;
}

/* crm_verify says no more than that something is wrong. */
static void refuse_newer(struct reading *reading, const struct cib *cib)
{
	const char *name = cib_get(cib->root, "validate-with");
	uint32_t asked = schema_number(name), newest = newest_schema();

	if (newest == 0 || asked <= newest)
		return;
	mistake(reading, (struct position){cib->root->line, 0},
		"this CIB is of a newer Pacemaker than the one %s: its schema is %s, which %s, "
		"and the newest one there is pacemaker-%u.%u%s",
		pacemaker_root() ? "of --pacemaker" : "that is installed here", name,
		asked / 1000 >= 4 ? "Pacemaker 3.0 and later know" : "later versions of Pacemaker 2.1 know",
		newest / 1000, newest % 1000,
		pacemaker_root() ? "" : "; --pacemaker DIR takes another one than this machine's");
}

void cib_verify(struct reading *reading, struct cib *cib)
{
	struct hearing hearing = {.reading = reading, .cib = cib};
	bool whole;

	set_nodes_up(reading, cib);
	hearing.question = memfd_create("cib.xml", MFD_CLOEXEC);
	hearing.answer = memfd_create("crm_verify", MFD_CLOEXEC);
	if (hearing.question < 0 || hearing.answer < 0)
		memory_out();
	whole = attempt(reading, ask_verifier, &hearing);
	(void)close(hearing.question);
	(void)close(hearing.answer);
	if (!whole)
		mistake_follows(reading);
	forget_nodes(cib);
	cib->verdict = (struct cib_verdict){.ran = hearing.there, .output = ""};
	if (!hearing.there)
		return;
	cib->verdict.errors = strstr(hearing.words, "Errors found") != NULL ||
			      strstr(hearing.words, "invalid (with errors)") != NULL;
	if (hearing.refused) {
		refuse_newer(reading, cib);
		refuse_cib(reading, worth(reading, hearing.words));
	}
	cib->verdict.output = worth(reading, hearing.words);
	if (WIFSIGNALED(hearing.status))
		cib->verdict.output = take_format(
			reading, "%scrm_verify was ended by signal %d: Pacemaker's scheduler may be, too\n",
			cib->verdict.output, WTERMSIG(hearing.status));
}
