/*
 * The worker is a second process for three reasons. The backend needs one without other children. It may have to start
 * again without namespaces. And PR_SET_PDEATHSIG would tie it to the Python thread that has created the cluster.
 */
#include "sim/command/session/command_session.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/process_signals.h"
#include "sim/command/backend/code_coverage.h"
#include "sim/command/backend/program_options.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/command/backend/real_corosync.h"
#include "sim/command/commands.h"
#include "sim/command/session/session_worker.h"

#define SESSION_PROTOCOL "2"
#define PARENT_CHECK_MS 500 /* a process that Python has forked can keep the socket open */
#define REAP_TIMEOUT_S 5u

/* ---- the supervisor ---- */

static _Noreturn void become_worker(const struct worker_plan *plan, pid_t supervisor, int lifeline)
{
	char denial[OPEN_ERROR_MAX] = "";

	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (getppid() == supervisor)
		session_worker_serve(plan, denial);
	(void)!write(lifeline, denial, strlen(denial));
	_exit(0);
}

/* Returns the worker's wait status. `denial` is as in session_worker_serve(). */
static int supervise(const struct worker_plan *plan, char denial[OPEN_ERROR_MAX])
{
	const pid_t parent = getppid(), supervisor = getpid();
	struct pollfd watched[2] = {{.fd = plan->socket, .events = POLLRDHUP}, {.events = POLLIN}};
	int lifeline[2], status = 0;
	pid_t worker;

	ALWAYS_GETS(pipe2(lifeline, O_CLOEXEC | O_NONBLOCK) == 0);
	worker = fork();
	ALWAYS_GETS(worker >= 0);
	if (!worker)
		become_worker(plan, supervisor, lifeline[1]);
	close(lifeline[1]);
	watched[1].fd = lifeline[0];
	while (poll(watched, 2, PARENT_CHECK_MS) <= 0 && getppid() == parent)
		;
	kill(worker, SIGKILL);
	while (waitpid(worker, &status, 0) < 0 && errno == EINTR)
		;
	memset(denial, 0, OPEN_ERROR_MAX);
	(void)!read(lifeline[0], denial, OPEN_ERROR_MAX - 1);
	close(lifeline[0]);
	return status;
}

static int serve(struct worker_plan *plan)
{
	char denial[OPEN_ERROR_MAX], *request = NULL;
	size_t capacity = 0;
	int status;

	if (getdelim(&request, &capacity, '\0', stdin) <= 0) {
		free(request);
		return input_error("votesim: --session is only for the Python package");
	}
	plan->first_request = request;
	plan->socket = fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
	ALWAYS_GETS(plan->socket >= 0 && freopen("/dev/null", "r", stdin) != NULL);
	prctl(PR_SET_CHILD_SUBREAPER, 1);
	status = supervise(plan, denial);
	if (*denial) {
		struct worker_plan unisolated = *plan;

		unisolated.namespace_error = denial;
		status = supervise(&unisolated, denial);
	}
	free(request);
	signals_alarm(REAP_TIMEOUT_S);
	while (wait(NULL) > 0 || errno == EINTR) /* the nodes die with the worker */
		;
	return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

/* ---- the command ---- */

/* Standard input has the `counters` of a reply. */
static int report_counters(const char *directory)
{
	struct code_counters counters = CODE_COUNTERS_EMPTY;
	struct module_counters head;
	int status = 0;

	while (!status && fread(&head, sizeof head, 1, stdin) == 1) {
		const size_t rest = module_counters_size(&head) - sizeof head;
		struct module_counters *module = allocate(1, sizeof head + rest);

		head.path[sizeof head.path - 1] = '\0';
		memcpy(module, &head, sizeof head);
		if (fread(module->values, 1, rest, stdin) == rest)
			code_counters_add(&counters, module);
		else
			status = input_error("votesim: --session: the counters are incomplete");
		free(module);
	}
	status = status ? status : code_coverage_report(directory, &counters, NULL);
	code_counters_free(&counters);
	return status;
}

int command_session(int argc, char **argv)
{
	struct worker_plan plan = {.owner = getppid()};
	int status = 0;

	if (argc < 2 || strcmp(argv[1], SESSION_PROTOCOL) != 0)
		return input_error(
			"votesim: --session is only for the Python package of the same version: install both "
			"again, or correct $VOTESIM");
	for (int i = 2; i < argc && !status; i++) {
		char *value = argv[i];
		const char *name = strsep(&value, "=");

		if (strcmp(name, "--counters") == 0 && value)
			return report_counters(value);
		if (strcmp(name, "--real") == 0) {
			plan.daemons = real_corosync_find(value);
			status = plan.daemons ? 0 : EXIT_USAGE;
		} else if (strcmp(name, "--real-core") == 0) {
			status = real_core_option_parse(value);
		} else if (strcmp(name, "--strict") == 0) {
			plan.strict = true;
		} else if (strcmp(name, "--share") == 0 && value) {
			status = parse_share_option(value);
		} else if (strcmp(name, "--keep") == 0 && value) {
			plan.keep_directory = value;
		} else if (strcmp(name, "--coverage") == 0) {
			plan.measures_coverage = true;
		} else {
			status = input_error("votesim: --session: unknown argument %s", name);
		}
	}
	return status ? status : serve(&plan);
}
