#include "sim/programs/live_run.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/process_signals.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/cib/pacemaker_install.h"
#include "sim/machine/host_limits.h"
#include "sim/machine/node/keep_files.h"
#include "sim/machine/node/output_files.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/machine/node_namespaces.h"
#include "sim/machine/orphans.h"
#include "sim/programs/instrumented/symbolizer.h"
#include "sim/programs/live_setup.h"
#include "sim/scenario/node_name.h"

#define POLL_MS 50
/* After an interrupt, how long the child may take to respond, and to copy the nodes' files. */
#define INTERRUPT_TIMEOUT_MS 3000
#define KEEP_TIMEOUT_MS 20000

enum live_message_type {
	LIVE_READY,
	LIVE_START_FAILED,
	LIVE_NAMESPACES_DENIED,
	LIVE_INPUT,
	LIVE_KEEP_FAILED,
	LIVE_COUNTERS, /* with a struct module_counters */
	LIVE_EDGES,    /* with an array of struct code_edge */
	LIVE_END
};

struct live_message { /* from the child to the parent; followed by incoming.size bytes of data */
	enum live_message_type type;
	uint32_t steps_begun;
	uint64_t query;
	struct incoming incoming; /* for other types than LIVE_INPUT, only the size of a text */
};

/* "name [variant]", made safe as a directory name. The caller frees it. */
static char *live_run_name(const struct scenario *scenario)
{
	char *name, *file;

	name = text_format("%s%s%s%s", scenario->name, *scenario->variant ? " [" : "", scenario->variant,
			   *scenario->variant ? "]" : "");
	file = keep_file_name(name);
	free(name);
	return file;
}

/* ---- the child, which runs the programs ---- */

struct live_child {
	struct backend *backend;
	uint32_t steps_begun;
	bool is_unbuffered; /* so that the parent follows in real time */
	FILE *to;
};

static void write_message(FILE *to, const struct live_message *message, bool flush)
{
	fwrite(message, sizeof *message, 1, to);
	if (message->incoming.size)
		fwrite(message->incoming.data, 1, message->incoming.size, to);
	if (flush)
		fflush(to);
	if (ferror(to))
		_exit(0); /* the parent is gone */
}

static void write_status(FILE *to, enum live_message_type type, const char *text)
{
	write_message(to, &(struct live_message){.type = type, .incoming = {.data = text, .size = strlen(text)}},
		      true);
}

static bool next_input(void *ctx, uint64_t query, uint64_t until_ns, struct incoming *incoming)
{
	struct live_child *child = ctx;

	if (!backend_next(child->backend, until_ns, incoming))
		return false;
	write_message(child->to, &(struct live_message){LIVE_INPUT, child->steps_begun, query, *incoming},
		      child->is_unbuffered || incoming->kind == IN_LOST || incoming->kind == IN_SENDER);
	return true;
}

static void send_output(void *ctx, const struct outgoing *outgoing)
{
	const struct live_child *child = ctx;

	backend_send(child->backend, outgoing);
}

static void count_steps(void *ctx, const struct world_view *, const struct observation *observation)
{
	struct live_child *child = ctx;

	if (observation->kind != OBSERVE_STEP_BEGIN)
		return;
	if (backend_counters(child->backend))
		counter_reader_sample(backend_counters(child->backend), child->steps_begun);
	child->steps_begun++;
}

static bool interrupt_programs(int number, siginfo_t *, void *)
{
	if (number == SIGTERM)
		engine_interrupt();
	return true;
}

/* The terminal signals the whole process group, but only the parent decides to interrupt the run, with SIGTERM. */
static void catch_interrupts(void)
{
	signals_claim(SIGNALS_PROGRAMS, interrupt_programs, (const int[]){SIGTERM, SIGINT, SIGHUP, 0});
	signals_release(SIGNALS_INTERRUPT); /* the parent's files are the parent's to clean up */
	signals_accept_all();               /* the worker thread that forked holds them */
}

/* NULL: this run's files are not kept. */
static struct live_keep *keep_of(const struct run_options *options)
{
	return options->is_repetition ? NULL : ((const struct live_settings *)options->program_settings)->keep;
}

static char *keep_directory_of(const struct scenario *scenario, const struct live_keep *keep)
{
	char *name, *path;

	if (!keep->has_run_directories)
		return text_copy(keep->directory);
	name = live_run_name(scenario);
	path = text_format("%s/%s", keep->directory, name);
	(void)mkdir(path, 0755); /* a failure is reported when the directory is opened */
	free(name);
	return path;
}

static void write_block(FILE *to, enum live_message_type type, const void *data, size_t size)
{
	write_message(to, &(struct live_message){.type = type, .incoming = {.data = data, .size = size}}, false);
}

static void write_counters(const struct live_child *child, struct counter_reader *reader)
{
	const struct code_edges *edges = counter_reader_edges(reader);
	const struct module_counters *module;

	counter_reader_sample(reader, child->steps_begun);
	for (uint32_t i = 0; (module = counter_reader_module(reader, i)); i++)
		write_block(child->to, LIVE_COUNTERS, module, module_counters_size(module));
	write_block(child->to, LIVE_EDGES, edges->list, edges->count * sizeof *edges->list);
}

static _Noreturn void run_child(const struct scenario *scenario, const struct run_options *options,
				const char *namespace_error, FILE *to)
{
	const struct live_settings *settings = options->program_settings;
	struct choice_marks backend_marks;
	struct backend_plan backend_plan = live_backend_plan(scenario, options, namespace_error, &backend_marks);
	struct live_child child = {.is_unbuffered = backend_plan.time != TIME_MODE_STILL, .to = to};
	struct observer observers[2] = {{.ctx = &child, .observe = count_steps}};
	struct choice_marks marks;
	struct stage_plan plan = {
		.scenario = scenario,
		.choice = run_choice(scenario, options, &marks),
		.seed = backend_plan.seed,
		.outside = {.ctx = &child, .next = next_input, .send = send_output},
		.observers = observers,
		.observer_count = 2,
	};
	struct stage stage = {0};
	char why[1024] = "";

	if (keep_of(options))
		backend_plan.keep_directory = keep_directory_of(scenario, settings->keep);
	child.backend = backend_open(scenario, &backend_plan, why, sizeof why);
	if (!child.backend) {
		write_status(to, nodes_setup_was_denied() ? LIVE_NAMESPACES_DENIED : LIVE_START_FAILED, why);
		_exit(0);
	}
	write_status(to, LIVE_READY, backend_warning(child.backend) ? backend_warning(child.backend) : "");
	observers[1] = backend_observer(child.backend);
	stage_open(&stage, &plan);
	stage_run(&stage);
	if (backend_plan.keep_directory && !backend_keep_files(child.backend, why, sizeof why))
		write_status(to, LIVE_KEEP_FAILED, why);
	if (!backend_undo_files(child.backend, why, sizeof why))
		output_files_note_error(why);
	if (backend_plan.counts_code)
		write_counters(&child, backend_counters(child.backend));
	write_status(to, LIVE_END, "");
	backend_close(child.backend);
	_exit(0);
}

/* ---- the parent, which checks the run ---- */

struct live {
	const struct scenario *counted_run; /* NULL: it only repeats a run, whose code has been counted */
	struct inputs *inputs;
	FILE *from;
	int pipe;        /* the descriptor behind `from` */
	pid_t child_pid; /* 0: reaped */
	const atomic_int *stop;
	bool is_interrupted; /* the child has been sent SIGTERM */
	int timeout_ms;      /* what is left of its time to respond */
	bool ended, has_user_programs, keeps_all_inputs;
	bool namespaces_denied; /* a second child can try without them */
	struct live_keep *keep;
	struct code_counters *counters;
	struct code_edges edges;
	struct texts sanitizer_places;
};

/* Like read(2). After an interrupt, a child that does not respond in time counts as end of file. */
static ssize_t read_pipe(void *ctx, char *buffer, size_t size)
{
	struct live *live = ctx;
	struct pollfd input = {.fd = live->pipe, .events = POLLIN};

	for (;;) {
		if (live->stop && atomic_load(live->stop) && !live->is_interrupted && live->child_pid) {
			live->is_interrupted = true;
			kill(live->child_pid, SIGTERM);
		}
		if (poll(&input, 1, live->stop ? POLL_MS : -1) > 0)
			return read(live->pipe, buffer, size);
		if (live->is_interrupted && (live->timeout_ms -= POLL_MS) <= 0)
			return 0;
	}
}

/* Returns its wait status. */
static int kill_child(struct live *live)
{
	int status = 0;

	if (!live->child_pid)
		return 0;
	kill(live->child_pid, SIGKILL);
	while (waitpid(live->child_pid, &status, 0) < 0 && errno == EINTR)
		;
	live->child_pid = 0;
	return status;
}

/* For a child that exited without a message. If it has reported an internal error, the parent exits with it. */
static void describe_child_exit(struct live *live, char *why, size_t why_size)
{
	const int status = kill_child(live);

	if (WIFEXITED(status) && WEXITSTATUS(status) == EXIT_INTERNAL)
		exit(EXIT_INTERNAL);
	if (WIFSIGNALED(status))
		snprintf(why, why_size, "the process that ran the programs exited unexpectedly, by signal %d",
			 WTERMSIG(status));
	else
		snprintf(why, why_size, "the process that ran the programs exited unexpectedly%s",
			 WEXITSTATUS(status) ? ", for lack of memory or file descriptors" : "");
}

static bool read_message(struct live *live, struct live_message *message, char **data)
{
	*data = NULL;
	if (fread(message, sizeof *message, 1, live->from) != 1)
		return false;
	if (!message->incoming.size)
		return true;
	*data = allocate(message->incoming.size + 1, 1);
	return fread(*data, message->incoming.size, 1, live->from) == 1;
}

static void note_keep_failure(struct live *live, const char *why)
{
	if (!atomic_exchange(&live->keep->has_failed, true))
		snprintf(live->keep->why, sizeof live->keep->why, "%s", why);
}

static void add_child_exit(struct live *live, uint64_t query, uint64_t now_ns)
{
	char why[256];

	describe_child_exit(live, why, sizeof why);
	inputs_add(live->inputs, query,
		   live->inputs->count ? live->inputs->entries[live->inputs->count - 1].steps_begun : 0,
		   &(struct incoming){.time_ns = now_ns,
				      .kind = IN_LOST,
				      .lost_reason = live->is_interrupted ? LOST_INTERRUPTED : LOST_ERROR,
				      .data = why,
				      .size = strlen(why)});
}

/* The messages that follow the last input. */
static void handle_final_message(struct live *live, const struct live_message *message, const void *data)
{
	if (message->type == LIVE_KEEP_FAILED)
		note_keep_failure(live, data);
	if (message->type == LIVE_COUNTERS && live->counted_run)
		code_counters_add_of_run(live->counters, live->counted_run, data);
	if (message->type == LIVE_EDGES && data) {
		live->edges.list = memcpy(allocate(message->incoming.size, 1), data, message->incoming.size);
		live->edges.count = (uint32_t)(message->incoming.size / sizeof *live->edges.list);
	}
	live->ended = message->type == LIVE_END;
}

/* The run is over, but the child may still be copying or restoring files, or reading their counters. */
static void wait_for_end(struct live *live)
{
	struct live_message message;
	char *data;

	live->timeout_ms = KEEP_TIMEOUT_MS;
	while (!live->ended && live->child_pid && read_message(live, &message, &data)) {
		if (message.type == LIVE_INPUT) /* a verdict has ended the run early */
			kill(live->child_pid, SIGTERM);
		handle_final_message(live, &message, data);
		free(data);
	}
	if (!live->ended && live->keep)
		note_keep_failure(live, "the process that ran the programs exited before it had copied their files");
}

/* These grow with the number of messages, and only a replay reads them again. */
static bool is_traffic(const struct incoming *input)
{
	return input->kind == IN_REQUEST || input->kind == IN_READ || input->kind == IN_TAPPED;
}

/* The world has consumed all earlier inputs. */
static void add_input(struct live *live, struct live_message *message, const char *data)
{
	char *rewritten;

	if (!live->keeps_all_inputs && live->inputs->count &&
	    is_traffic(&live->inputs->entries[live->inputs->count - 1].incoming))
		inputs_drop_last(live->inputs);
	message->incoming.data = data;
	rewritten = live_rewrite_input(&message->incoming, &live->sanitizer_places);
	inputs_add(live->inputs, message->query, message->steps_begun, &message->incoming);
	free(rewritten);
}

static void receive_message(struct live *live, uint64_t query, uint64_t now_ns)
{
	struct live_message message;
	char *data;

	if (!read_message(live, &message, &data))
		add_child_exit(live, query, now_ns);
	else if (message.type == LIVE_INPUT)
		add_input(live, &message, data);
	else
		handle_final_message(live, &message, data);
	free(data);
}

static bool replay_next(void *ctx, uint64_t query, uint64_t, struct incoming *incoming)
{
	struct live *live = ctx;
	const struct inputs *inputs = live->inputs;
	const struct incoming *found;
	uint64_t now_ns = inputs->count ? inputs->entries[inputs->count - 1].incoming.time_ns : 0;

	while (!live->ended && live->child_pid &&
	       (!inputs->count || inputs->entries[inputs->count - 1].query < query))
		receive_message(live, query, now_ns);
	found = inputs_find(inputs, query);
	if (found)
		*incoming = *found;
	return found != NULL;
}

static bool wait_until_ready(struct live *live, char *why, size_t why_size)
{
	struct live_message message = {0};
	char *data = NULL;
	bool ready = read_message(live, &message, &data) && message.type == LIVE_READY;

	live->namespaces_denied = message.type == LIVE_NAMESPACES_DENIED;
	live->ended = !ready;
	if (data || ready)
		(void)snprintf(why, why_size, "%s", data ? data : "");
	else
		describe_child_exit(live, why, why_size);
	free(data);
	return ready;
}

static struct code_edges close_live(void *ctx)
{
	struct live *live = ctx;
	struct code_edges edges;

	if (live->keep || live->counters || live->has_user_programs)
		wait_for_end(live);
	edges = live->edges;
	texts_free(&live->sanitizer_places);
	fclose(live->from);
	close(live->pipe);
	(void)kill_child(live);
	free(live);
	return edges;
}

/*
 * NULL: `why` has the error. If namespaces were denied, it is also stored in *namespace_error for a second attempt.
 */
static struct live *start_child(const struct scenario *scenario, const struct run_options *options,
				struct inputs *inputs, char **namespace_error, char *why, size_t why_size)
{
	struct live *live = allocate(1, sizeof *live);
	pid_t parent = getpid();
	int ends[2];

	live->has_user_programs = scenario_has_user_programs(scenario);
	output_files_open();
	orphans_reap();
	ALWAYS_GETS(pipe2(ends, O_CLOEXEC) == 0);
	live->child_pid = fork();
	if (live->child_pid < 0) {
		(void)fail_with_errno(why, why_size, "cannot start a process (see ulimit -u)");
		close(ends[0]);
		close(ends[1]);
		free(live);
		return NULL;
	}
	if (live->child_pid == 0) {
		catch_interrupts();
		close(ends[0]);
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		if (getppid() != parent)
			_exit(0);
		run_child(scenario, options, *namespace_error, fdopen(ends[1], "w"));
	}
	close(ends[1]);
	live->pipe = ends[0];
	live->stop = options->stop;
	live->timeout_ms = INTERRUPT_TIMEOUT_MS;
	live->from = fopencookie(live, "r", (cookie_io_functions_t){.read = read_pipe});
	ALWAYS_GETS(live->from != NULL);
	live->counted_run = options->is_repetition ? NULL : scenario;
	live->inputs = inputs;
	live->keeps_all_inputs = options->keeps_all_inputs;
	live->keep = keep_of(options);
	live->counters = ((const struct live_settings *)options->program_settings)->counters;
	if (wait_until_ready(live, why, why_size))
		return live;
	if (live->namespaces_denied && !*namespace_error)
		*namespace_error = text_copy(why);
	(void)close_live(live);
	return NULL;
}

static void *open_live(const struct scenario *scenario, const struct run_options *options, struct inputs *inputs,
		       struct outside *outside, char *why, size_t why_size)
{
	char *namespace_error = NULL;
	struct live *live;

	live_prepare_process();
	orphans_adopt();
	live = start_child(scenario, options, inputs, &namespace_error, why, why_size);
	if (!live && namespace_error)
		live = start_child(scenario, options, inputs, &namespace_error, why, why_size);
	free(namespace_error);
	if (live)
		*outside = (struct outside){.ctx = live, .next = replay_next};
	return live;
}

static bool is_deterministic(const struct scenario *scenario, const struct run_options *options)
{
	return live_time_mode(scenario, options->program_settings) == TIME_MODE_STILL;
}

static void print_options(FILE *to, const struct scenario *scenario, const void *settings)
{
	const struct live_settings *live = settings;

	if (live->programs_allowed && !scenario->program_count && !scenario->pacemaker)
		fputs(" --programs", to); /* for the commands of a corosync.conf */
	if (pacemaker_root()) {
		fputs(" --pacemaker ", to);
		put_shell_word(to, pacemaker_root());
	}
	for (uint32_t i = 0; shared_directories_given(i); i++) {
		fputs(" --share ", to);
		put_shell_word(to, shared_directories_given(i));
	}
	if (live->has_time && live->time == TIME_MODE_PACED)
		fprintf(to, " --speed %u.%03u", live->speed / 1000, live->speed % 1000);
	else if (live->has_time)
		fputs(live->time == TIME_MODE_STILL ? " --time still" : " --time running", to);
}

static bool share_files(void)
{
	return shared_directories_given(0) != NULL;
}

const struct run_programs live_programs = {.open = open_live,
					   .close = close_live,
					   .repeats = is_deterministic,
					   .are_isolated = host_allows_namespaces,
					   .share_files = share_files,
					   .why_runs_differ = host_makes_runs_differ,
					   .source_at = symbolizer_source_at,
					   .print_options = print_options};

void live_programs_deliver_log(const char *log)
{
	output_files_want_log(log);
}

bool live_programs_finish(void)
{
	orphans_await();
	return output_files_deliver();
}

const char *live_programs_left_out(void)
{
	return NULL;
}

char *live_keep_path(const struct live_keep *keep, const struct scenario *scenario, uint32_t node)
{
	char name[NODE_NAME_SIZE], *run = live_run_name(scenario);
	char *directory = keep_file_name(name_of_node(scenario, node, name));
	char *path = keep->has_run_directories ? text_format("%s/%s/%s", keep->directory, run, directory)
					       : text_format("%s/%s", keep->directory, directory);

	free(run);
	free(directory);
	return path;
}

bool live_will_intercept(const struct scenario *scenario, const struct live_settings *settings)
{
	return engine_will_intercept(live_time_mode(scenario, settings));
}
