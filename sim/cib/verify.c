/* Runs crm_verify on the CIB with all nodes marked online, and collects its errors and warnings. */
#include "sim/cib/cib.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/pacemaker_install.h"
#include "sim/base/ensure.h"
#include "sim/base/subprocess.h"

#define OUTPUT_MAX 65536u
#define CPU_MAX_S 10 /* processor time, so that the host's load does not matter */
#define SCHEMA_ERROR "CIB did not pass schema validation"

struct verify_run {
	struct reading *reading;
	const struct cib *cib;
	int input_fd, output_fd; /* memfds */
	int status;              /* from waitpid() */
	bool started, rejected, too_slow;
	char *output;
};

/* Otherwise crm_verify would schedule a cluster whose nodes are all down. */
static void set_nodes_up(struct reading *reading, struct cib *cib)
{
	struct cib_element *status = cib_ensure_child(reading, cib->root, "status");

	cib_set(reading, cib->root, "have-quorum", "1");
	cib_unset(cib->root, "crm_feature_set"); /* may be newer than the host's; the rewritten CIB omits it too */
	for (const struct cib_element *node = cib_first_in(cib, "nodes"); node != NULL; node = node->next) {
		struct cib_element *state = cib_add(reading, status, "node_state", 0);

		cib_set(reading, state, "id", cib_get(node, "id"));
		cib_set(reading, state, "uname", cib_get(node, "uname"));
		cib_set(reading, state, "in_ccm", "true");
		cib_set(reading, state, "crmd", "online");
		cib_set(reading, state, "join", "member");
		cib_set(reading, state, "expected", "member");
	}
}

/* The tool reads the CIB from its standard input. */
static bool spawn_tool(struct verify_run *run, const char *const tool[], pid_t *child)
{
	const char *environment[3 + PACEMAKER_ENV_MAX + 1] = {"LC_ALL=C", "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
							      "CIB_file=/proc/self/fd/0"};
	const char *argv[PACEMAKER_ARGV_MAX];
	const struct subprocess process = {.arguments = argv,
					   .environment = environment,
					   .streams = {run->input_fd, run->output_fd, run->output_fd},
					   .may_be_in_sbin = true};

	pacemaker_tool_argv(tool, argv);
	pacemaker_tool_env(environment + 3);
	return subprocess_start(&process, child) == 0;
}

/*
 * Since Pacemaker 2.1.8, crm_verify reports a schema error for any problem. cibadmin opens the file as the cluster
 * does, and checks only the schema.
 */
static bool cibadmin_accepts(struct verify_run *run)
{
	static const char *const arguments[] = {"cibadmin", "--query", NULL};
	pid_t child;

	return lseek(run->input_fd, 0, SEEK_SET) == 0 && spawn_tool(run, arguments, &child) &&
	       subprocess_wait(child) == 0;
}

/* Some constraints take the scheduler exponential time. At the limit, the kernel kills the process. */
static void await_crm_verify(struct verify_run *run, pid_t child)
{
	struct rusage usage;

	(void)prlimit(child, RLIMIT_CPU, &(struct rlimit){CPU_MAX_S, CPU_MAX_S}, NULL);
	while (wait4(child, &run->status, 0, &usage) < 0)
		ALWAYS(errno == EINTR);
	run->too_slow = WIFSIGNALED(run->status) && WTERMSIG(run->status) == SIGKILL &&
			usage.ru_utime.tv_sec + usage.ru_stime.tv_sec >= CPU_MAX_S / 2; /* the two clocks differ */
}

static void run_crm_verify(void *context)
{
	static const char *const arguments[] = {"crm_verify", "-V", "-V", "--xml-pipe", NULL};
	struct verify_run *run = context;
	int input_fd = dup(run->input_fd);
	FILE *to = input_fd < 0 ? NULL : fdopen(input_fd, "w");
	ssize_t size;
	pid_t child;

	if (to == NULL)
		memory_out();
	cib_write(to, run->cib->root);
	if (fclose(to) != 0 || lseek(run->input_fd, 0, SEEK_SET) != 0)
		memory_out();
	run->started = spawn_tool(run, arguments, &child);
	if (!run->started)
		return;
	await_crm_verify(run, child);
	run->output = take(run->reading, OUTPUT_MAX + 1, 1);
	size = pread(run->output_fd, run->output, OUTPUT_MAX, 0);
	run->output[size < 0 ? 0 : size] = '\0';
	run->rejected = strstr(run->output, SCHEMA_ERROR) != NULL && !cibadmin_accepts(run);
}

/* Drops function name prefixes, summary lines and duplicate lines. */
static const char *filter_output(struct reading *reading, char *output)
{
	char *kept = take(reading, strlen(output) + 2, 1), *to = kept, *rest = output;

	for (char *line = strsep(&rest, "\n"); line != NULL; line = strsep(&rest, "\n")) {
		size_t size;

		if (*line == '(' && strstr(line, ") \t") != NULL)
			line = strstr(line, ") \t") + 3;
		size = strlen(line);
		if (size == 0 || strncmp(line, "crm_verify: ", 12) == 0 || strncmp(line, "-V may", 6) == 0 ||
		    strncmp(line, "Configuration invalid", 21) == 0 || strstr(line, SCHEMA_ERROR) != NULL)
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

/* Takes the line number from "Entity: line 35: element x: MESSAGE". */
static _Noreturn void reject_cib(struct reading *reading, const char *output)
{
	const char *location = strstr(output, "Entity: line ");
	char *end = NULL;
	unsigned long line = location == NULL ? 0 : strtoul(location + strlen("Entity: line "), &end, 10);
	const char *first = line == 0 ? output : end + strspn(end, ": ");

	mistake(reading, (struct position){(uint32_t)line, 0},
		"Pacemaker rejects this CIB; crm_verify reports: %.*s (for details: crm_verify -V -x FILE)",
		(int)strcspn(first, "\n"), first);
}

/* ---- schemas of other versions ---- */

/* 3009 for "pacemaker-3.9" with any suffix; 0 if the name is not a schema's. */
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
	DIR *directory = opendir(pacemaker_schemas());
	uint32_t newest = 0;

	for (struct dirent *entry; directory != NULL && (entry = readdir(directory)) != NULL;)
		if (schema_number(entry->d_name) > newest)
			newest = schema_number(entry->d_name);
	if (directory != NULL)
		(void)closedir(directory);
	return newest;
}

/* crm_verify does not explain this case. */
static void reject_newer_schema(struct reading *reading, const struct cib *cib)
{
	const char *name = cib_get(cib->root, "validate-with");
	uint32_t required = schema_number(name), newest = newest_schema();

	if (newest == 0 || required <= newest)
		return;
	mistake(reading, (struct position){cib->root->line, 0},
		"this CIB needs a newer Pacemaker than the one %s: its schema is %s, which %s, and the newest "
		"available is pacemaker-%u.%u%s",
		pacemaker_root() ? "given by --pacemaker" : "installed on this host", name,
		required / 1000 >= 4 ? "requires Pacemaker 3.0 or later"
				     : "requires a later release of Pacemaker 2.1",
		newest / 1000, newest % 1000,
		pacemaker_root() ? "" : "; use --pacemaker DIR to select another installation");
}

void cib_verify(struct reading *reading, struct cib *cib)
{
	struct verify_run run = {.reading = reading, .cib = cib};
	bool ok;

	set_nodes_up(reading, cib);
	run.input_fd = memfd_create("cib.xml", MFD_CLOEXEC);
	run.output_fd = memfd_create("crm_verify", MFD_CLOEXEC);
	if (run.input_fd < 0 || run.output_fd < 0)
		memory_out();
	ok = attempt(reading, run_crm_verify, &run);
	(void)close(run.input_fd);
	(void)close(run.output_fd);
	if (!ok)
		mistake_follows(reading);
	if (run.too_slow)
		mistake(reading, (struct position){0, 0},
			"crm_verify did not finish within %d s of processor time, so Pacemaker's scheduler is too "
			"slow to simulate this CIB: remove some constraints, such as colocations that others imply",
			CPU_MAX_S);
	cib_remove_children(cib_ensure_child(reading, cib->root, "status"));
	cib->verdict = (struct cib_verdict){.ran = run.started, .output = ""};
	if (!run.started)
		return;
	cib->verdict.errors =
		strstr(run.output, "Errors found") != NULL || strstr(run.output, "invalid (with errors)") != NULL;
	if (run.rejected) {
		reject_newer_schema(reading, cib);
		reject_cib(reading, filter_output(reading, run.output));
	}
	cib->verdict.output = filter_output(reading, run.output);
	if (WIFSIGNALED(run.status))
		cib->verdict.output = take_format(
			reading, "%scrm_verify was killed by signal %d: Pacemaker's scheduler may crash too\n",
			cib->verdict.output, WTERMSIG(run.status));
}
