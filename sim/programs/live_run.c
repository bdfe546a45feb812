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
#include "sim/machine/node/keep_files.h"
#include "sim/machine/node_namespaces.h"
#include "sim/machine/turns.h"

#define POLL_MS 50
/* After an interrupt, the time that the process with the programs has to answer, and to copy the nodes' files. */
#define ANSWER_MS 3000
#define KEEP_MS 20000

enum live_said { SAID_READY, SAID_WHY_NOT, SAID_NO_NODES, SAID_INPUT, SAID_UNKEPT, SAID_END };

struct letter { /* from the process with the programs; size bytes follow */
	uint64_t question, time_ns, size;
	uint32_t said; /* enum live_said */
	uint32_t kind, node, program, connection, service, number;
	uint32_t begun; /* steps of the scenario by then */
};

/* ---- the process with the programs ---- */

struct host {
	struct backend *ground;
	uint32_t begun;
	bool is_prompt; /* the run follows in real time, too */
	FILE *to;
};

static void say_letter(FILE *to, struct letter letter, const void *data, bool is_prompt)
{
	fwrite(&letter, sizeof letter, 1, to);
	fwrite(data, 1, letter.size, to);
	if (is_prompt)
		fflush(to);
	if (ferror(to))
		_exit(0); /* nobody listens any more */
}

static bool next_letter(void *ctx, uint64_t question, uint64_t until_ns, struct incoming *incoming)
{
	struct host *host = ctx;

	if (!backend_next(host->ground, question, until_ns, incoming))
		return false;
	say_letter(host->to,
		   (struct letter){.question = question,
				   .time_ns = incoming->time_ns,
				   .size = incoming->size,
				   .said = SAID_INPUT,
				   .kind = incoming->kind,
				   .node = incoming->node,
				   .program = incoming->program,
				   .connection = incoming->connection,
				   .service = incoming->service,
				   .number = incoming->number,
				   .begun = host->begun},
		   incoming->data, host->is_prompt || incoming->kind == IN_LOST);
	return true;
}

static void put_outgoing(void *ctx, const struct outgoing *outgoing)
{
	const struct host *host = ctx;

	backend_send(host->ground, outgoing);
}

static void count_steps(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct host *host = ctx;

	(void)view;
	host->begun += observation->kind == OBSERVE_STEP_BEGIN;
}

static void interrupt_programs(int number)
{
	if (number == SIGTERM)
		turns_interrupt();
}

/* The terminal signals the whole process group; only the parent decides what becomes of the run. */
static void catch_interrupts(void)
{
	static const int numbers[] = {SIGTERM, SIGINT, SIGHUP};
	const struct sigaction action = {.sa_handler = interrupt_programs, .sa_flags = SA_RESTART};
	sigset_t none;

	for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++)
		sigaction(numbers[i], &action, NULL);
	sigemptyset(&none); /* a thread of many runs takes no signals */
	sigprocmask(SIG_SETMASK, &none, NULL);
}

/* Up to the last /; "." without one. */
static char *folder_of(const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash ? strndup(path, (size_t)(slash - path) + (slash == path)) : strdup(".");
}

/* Where what the nodes of this run wrote is kept. */
static char *kept_folder(const struct scenario *scenario, const struct live_keep *keep)
{
	char *name, *path;

	if (!keep->has_run_directories)
		return text_copy(keep->directory);
	name = live_run_name(scenario);
	if (asprintf(&path, "%s/%s", keep->directory, name) < 0)
		memory_out();
	(void)mkdir(path, 0755); /* who opens it tells */
	free(name);
	return path;
}

static _Noreturn void play_live(const struct scenario *scenario, const struct run_options *options,
				const char *no_nodes, FILE *to)
{
	const struct live_settings *settings = options->program_settings;
	struct backend_plan ground = {
		.time = live_time_mode(scenario, settings),
		.speed = settings->speed,
		.seed = options->has_seed ? options->seed : scenario->seed,
		.directory = folder_of(scenario->path),
		.namespace_error = no_nodes,
		.programs_allowed = settings->programs_allowed,
		.foreground_program = settings->foreground_program,
		.keep_directory = settings->keep ? kept_folder(scenario, settings->keep) : NULL,
	};
	struct host host = {.is_prompt = ground.time != TIME_MODE_STILL, .to = to};
	struct choice_marks turn_marks;
	struct observer observers[2] = {{.ctx = &host, .observe = count_steps}};
	struct choice_marks marks;
	struct stage_plan plan = {
		.scenario = scenario,
		.choice = run_choice(scenario, options, &marks),
		.seed = ground.seed,
		.outside = {.ctx = &host, .next = next_letter, .send = put_outgoing},
		.observers = observers,
		.observer_count = 2,
	};
	struct stage stage = {0};
	char why[1024] = "";

	ground.choice = run_choice(scenario, options, &turn_marks);
	host.ground = backend_open(scenario, &ground, why, sizeof why);
	if (!host.ground) {
		say_letter(to,
			   (struct letter){.said = nodes_setup_was_denied() ? SAID_NO_NODES : SAID_WHY_NOT,
					   .size = strlen(why)},
			   why, true);
		_exit(0);
	}
	if (backend_warning(host.ground))
		(void)snprintf(why, sizeof why, "%s", backend_warning(host.ground));
	say_letter(to, (struct letter){.said = SAID_READY, .size = strlen(why)}, why, true);
	observers[1] = backend_observer(host.ground);
	stage_open(&stage, &plan);
	stage_run(&stage);
	if (ground.keep_directory && !backend_keep_files(host.ground, why, sizeof why))
		say_letter(to, (struct letter){.said = SAID_UNKEPT, .size = strlen(why)}, why, true);
	say_letter(to, (struct letter){.said = SAID_END, .question = world_events(stage.world)}, "", true);
	backend_close(host.ground);
	_exit(0);
}

/* ---- the run ---- */

struct live {
	struct inputs *inputs;
	FILE *from;
	int pipe;      /* that `from` reads */
	pid_t process; /* 0: it has been waited for */
	const atomic_int *stop;
	bool is_interrupted; /* the process has been asked to end */
	int patience_ms;     /* that is left since then */
	bool ended;
	bool has_no_nodes; /* another process may do without */
	struct live_keep *keep;
};

/* As read(2); after an interrupt, a process that does not answer in time counts as ended. */
static ssize_t read_pipe(void *ctx, char *buffer, size_t size)
{
	struct live *live = ctx;
	struct pollfd input = {.fd = live->pipe, .events = POLLIN};

	for (;;) {
		if (live->stop && atomic_load(live->stop) && !live->is_interrupted && live->process) {
			live->is_interrupted = true;
			kill(live->process, SIGTERM);
		}
		if (poll(&input, 1, live->stop ? POLL_MS : -1) > 0)
			return read(live->pipe, buffer, size);
		if (live->is_interrupted && (live->patience_ms -= POLL_MS) <= 0)
			return 0;
	}
}

/* Its status, as of waitpid(). */
static int reap_process(struct live *live)
{
	int status = 0;

	if (!live->process)
		return 0;
	kill(live->process, SIGKILL);
	while (waitpid(live->process, &status, 0) < 0 && errno == EINTR)
		;
	live->process = 0;
	return status;
}

/* Of a process that ended without a word. An internal error, which it has printed, ends this one too. */
static void describe_loss(struct live *live, char *why, size_t why_size)
{
	const int status = reap_process(live);

	if (WIFEXITED(status) && WEXITSTATUS(status) == EXIT_INTERNAL)
		exit(EXIT_INTERNAL);
	if (WIFSIGNALED(status))
		snprintf(why, why_size, "the process that ran the programs has ended unexpectedly, by signal %d",
			 WTERMSIG(status));
	else
		snprintf(why, why_size, "the process that ran the programs has ended unexpectedly%s",
			 WEXITSTATUS(status) ? ", for lack of memory or file descriptors" : "");
}

static bool read_letter(struct live *live, struct letter *letter, char **data)
{
	*data = NULL;
	if (fread(letter, sizeof *letter, 1, live->from) != 1)
		return false;
	if (!letter->size)
		return true;
	*data = allocate(letter->size + 1, 1);
	return fread(*data, letter->size, 1, live->from) == 1;
}

static void take_unkept(struct live *live, const char *why)
{
	if (!atomic_exchange(&live->keep->has_failed, true))
		snprintf(live->keep->why, sizeof live->keep->why, "%s", why);
}

static void take_loss(struct live *live, uint64_t question, uint64_t now_ns)
{
	char why[256];

	describe_loss(live, why, sizeof why);
	inputs_add(live->inputs, question,
		   live->inputs->count ? live->inputs->entries[live->inputs->count - 1].steps_begun : 0,
		   &(struct incoming){.time_ns = now_ns,
				      .kind = IN_LOST,
				      .lost_reason = live->is_interrupted ? LOST_INTERRUPTED : LOST_ERROR,
				      .data = why,
				      .size = strlen(why)});
}

/* The run knows all that it needs to; what the nodes wrote is copied meanwhile. */
static void wait_for_kept(struct live *live)
{
	struct letter letter;
	char *data;

	live->patience_ms = KEEP_MS;
	while (!live->ended && read_letter(live, &letter, &data)) {
		if (letter.said == SAID_UNKEPT)
			take_unkept(live, data);
		live->ended = letter.said == SAID_END;
		free(data);
	}
	if (!live->ended)
		take_unkept(live, "the process that ran the programs ended before it had copied their files");
}

static void read_more(struct live *live, uint64_t question, uint64_t now_ns)
{
	struct letter letter;
	char *data;

	if (!read_letter(live, &letter, &data)) {
		take_loss(live, question, now_ns);
	} else if (letter.said == SAID_END) {
		live->ended = true;
	} else if (letter.said == SAID_UNKEPT) {
		take_unkept(live, data);
	} else {
		inputs_add(live->inputs, letter.question, letter.begun,
			   &(struct incoming){.time_ns = letter.time_ns,
					      .kind = (enum incoming_kind)letter.kind,
					      .node = letter.node,
					      .program = letter.program,
					      .connection = letter.connection,
					      .service = (enum corosync_service)letter.service,
					      .number = letter.number,
					      .data = data,
					      .size = letter.size});
	}
	free(data);
}

static bool replay_next(void *ctx, uint64_t question, uint64_t until_ns, struct incoming *incoming)
{
	struct live *live = ctx;
	const struct inputs *inputs = live->inputs;
	const struct incoming *found;
	uint64_t now_ns = inputs->count ? inputs->entries[inputs->count - 1].incoming.time_ns : 0;

	(void)until_ns;
	while (!live->ended && live->process &&
	       (!inputs->count || inputs->entries[inputs->count - 1].query < question))
		read_more(live, question, now_ns);
	found = inputs_find(inputs, question);
	if (found)
		*incoming = *found;
	return found != NULL;
}

static bool begin_live(struct live *live, char *why, size_t why_size)
{
	struct letter letter = {0};
	char *data = NULL;
	bool ready = read_letter(live, &letter, &data) && letter.said == SAID_READY;

	live->has_no_nodes = letter.said == SAID_NO_NODES;
	live->ended = !ready;
	if (data || ready)
		(void)snprintf(why, why_size, "%s", data ? data : "");
	else
		describe_loss(live, why, why_size);
	free(data);
	return ready;
}

static void close_live(void *ctx)
{
	struct live *live = ctx;

	if (live->keep)
		wait_for_kept(live);
	fclose(live->from);
	close(live->pipe);
	(void)reap_process(live);
	free(live);
}

/* NULL: why; `no_nodes` is for the next process that tries, as for struct backend_plan. */
static struct live *start_live(const struct scenario *scenario, const struct run_options *options,
			       struct inputs *inputs, char **no_nodes, char *why, size_t why_size)
{
	struct live *live = allocate(1, sizeof *live);
	pid_t parent = getpid();
	int ends[2];

	ALWAYS_GETS(pipe2(ends, O_CLOEXEC) == 0);
	live->process = fork();
	ALWAYS_GETS(live->process >= 0);
	if (live->process == 0) {
		catch_interrupts();
		close(ends[0]);
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		if (getppid() != parent)
			_exit(0);
		play_live(scenario, options, *no_nodes, fdopen(ends[1], "w"));
	}
	close(ends[1]);
	live->pipe = ends[0];
	live->stop = options->stop;
	live->patience_ms = ANSWER_MS;
	live->from = fopencookie(live, "r", (cookie_io_functions_t){.read = read_pipe});
	ALWAYS_GETS(live->from != NULL);
	live->inputs = inputs;
	live->keep = ((const struct live_settings *)options->program_settings)->keep;
	if (begin_live(live, why, why_size))
		return live;
	if (live->has_no_nodes && !*no_nodes)
		*no_nodes = text_copy(why);
	close_live(live);
	return NULL;
}

static void *open_live(const struct scenario *scenario, const struct run_options *options, struct inputs *inputs,
		       struct outside *outside, char *why, size_t why_size)
{
	char *no_nodes = NULL;
	struct live *live = start_live(scenario, options, inputs, &no_nodes, why, why_size);

	if (!live && no_nodes)
		live = start_live(scenario, options, inputs, &no_nodes, why, why_size);
	free(no_nodes);
	if (live)
		*outside = (struct outside){.ctx = live, .next = replay_next};
	return live;
}

static bool repeats(const struct scenario *scenario, const struct run_options *options)
{
	return live_time_mode(scenario, options->program_settings) == TIME_MODE_STILL;
}

char *live_run_name(const struct scenario *scenario)
{
	char *name, *file;

	if (asprintf(&name, "%s%s%s%s", scenario->name, *scenario->variant ? " [" : "", scenario->variant,
		     *scenario->variant ? "]" : "") < 0)
		memory_out();
	file = keep_file_name(name);
	free(name);
	return file;
}

const struct run_programs live_programs = {.open = open_live, .close = close_live, .repeats = repeats};

enum time_mode live_time_mode(const struct scenario *scenario, const struct live_settings *settings)
{
	const char *why;

	if (settings->has_time)
		return settings->time;
	return scenario->pacemaker && !turns_way(&why) ? TIME_MODE_RUNNING : TIME_MODE_STILL;
}
