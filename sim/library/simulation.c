/* The functions of votesim.h. */
#include "sim/library/simulation.h"

#include <errno.h>
#include <stdarg.h>

#include "sim/base/ensure.h"
#include "sim/base/json_text.h"
#include "sim/base/text.h"
#include "sim/library/connection.h"
#include "sim/report/words/verdicts.h"

#define REPRODUCE \
	"save the session as " OPEN_SCENARIO_PATH " (votesim_save), then: votesim run -v " OPEN_SCENARIO_PATH

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t changed = PTHREAD_COND_INITIALIZER;
static struct votesim *selected;
static uint32_t selected_nodeid;
static _Thread_local char thread_error[2 * OPEN_ERROR_MAX];

void library_lock(void)
{
	pthread_mutex_lock(&lock);
}

void library_unlock(void)
{
	pthread_mutex_unlock(&lock);
}

void library_wait(void)
{
	pthread_cond_wait(&changed, &lock);
}

/* ---- errors and failures ---- */

static void set_thread_error(const char *text, unsigned int flags)
{
	(void)snprintf(thread_error, sizeof thread_error, "%s", text);
	if (!(flags & VOTESIM_QUIET))
		fprintf(stderr, "votesim: %s\n", text);
}

void simulation_error(struct votesim *sim, const char *format, ...)
{
	va_list arguments;

	free(sim->error);
	va_start(arguments, format);
	ALWAYS_GETS(vasprintf(&sim->error, format, arguments) >= 0);
	va_end(arguments);
	if (!(sim->flags & VOTESIM_QUIET))
		fprintf(stderr, "votesim: %s\n", sim->error);
}

/* The failures after the first `skipped`, or else the verdicts that are no failures. The caller frees the text. */
static char *format_verdicts(const struct run_result *result, bool failures, uint32_t skipped)
{
	struct verdicts printer = {.quiet = failures, .again = REPRODUCE};
	struct text_stream stream;

	printer.out = printer.err = text_open(&stream);
	for (uint32_t i = 0, seen = 0; i < result->verdict_count; i++)
		if (verdict_fails(&result->verdicts[i]) == failures && seen++ >= skipped)
			verdicts_print_one(&printer, result, &result->verdicts[i]);
	if (failures && result->stuck)
		verdicts_print_stuck(&printer, result);
	text_close(&stream);
	if (stream.size)
		stream.text[stream.size - 1] = '\0';
	return stream.text;
}

/* After the session has advanced. Returns VOTESIM_FAILED if it has new failures. */
static int publish(struct votesim *sim, bool was_stuck)
{
	const struct run_result *result = session_result(sim->session);
	const bool is_new = result->failures > sim->failures_reported + was_stuck || (result->stuck && !was_stuck);

	connections_update(sim);
	pthread_cond_broadcast(&changed);
	if (is_new) {
		char *text = format_verdicts(result, true, sim->failures_reported);

		simulation_error(sim, "%s", *text ? text : "FAILED; too many failures to list");
		free(text);
		sim->has_failed = true;
	}
	sim->failures_reported = result->failures;
	return is_new ? VOTESIM_FAILED : VOTESIM_OK;
}

int simulation_run(struct votesim *sim, const char *steps, enum session_until until)
{
	char error[OPEN_ERROR_MAX];

	if (session_run(sim->session, steps ? steps : "", until, error))
		return publish(sim, false);
	simulation_error(sim, "%s", error);
	return VOTESIM_INVALID;
}

bool simulation_wait(struct votesim *sim, uint64_t deadline_ns, bool (*done)(void *ctx), void *ctx)
{
	const bool was_stuck = session_result(sim->session)->stuck,
		   is_done = session_wait(sim->session, deadline_ns, done, ctx);

	(void)publish(sim, was_stuck);
	return is_done;
}

/* ---- opening and closing ---- */

static void destroy(struct votesim *sim)
{
	connections_detach(sim);
	pthread_cond_broadcast(&changed);
	if (selected == sim)
		selected = NULL;
	if (sim->session)
		session_close(sim->session);
	free(sim->call.entries);
	free(sim->error);
	free(sim->returned);
	free(sim);
}

struct votesim *votesim_open_flags(const char *scenario, unsigned int flags)
{
	struct votesim *sim = allocate(1, sizeof *sim);
	char error[OPEN_ERROR_MAX], *steps = NULL;

	library_lock();
	thread_error[0] = '\0';
	sim->flags = flags;
	sim->owner = pthread_self();
	sim->session = session_open(scenario ? scenario : "",
				    (struct observer){.ctx = sim, .observe = connections_observe}, &steps, error);
	if (!sim->session)
		set_thread_error(error, flags);
	else if (steps && simulation_run(sim, steps, UNTIL_SETTLED) == VOTESIM_INVALID)
		set_thread_error(sim->error, VOTESIM_QUIET);
	if (thread_error[0]) {
		destroy(sim);
		sim = NULL;
	} else {
		selected = sim;
		selected_nodeid = session_scenario(sim->session)->nodes[0].nodeid;
	}
	library_unlock();
	free(steps);
	return sim;
}

struct votesim *votesim_open(const char *scenario)
{
	return votesim_open_flags(scenario, 0);
}

/* Locks, unless the caller passes on the NULL of a failed votesim_open(). */
static bool enter(const struct votesim *sim)
{
	if (sim)
		library_lock();
	return sim != NULL;
}

static int leave(int status)
{
	library_unlock();
	return status;
}

static const char *leave_with(struct votesim *sim, char *text)
{
	free(sim->returned);
	sim->returned = text;
	library_unlock();
	return text;
}

static int finish(struct votesim *sim)
{
	const bool was_stuck = session_result(sim->session)->stuck;

	if (session_world(sim->session) || !session_scenario(sim->session)->step_count) {
		session_finish(sim->session);
		(void)publish(sim, was_stuck);
	}
	if (!sim->has_failed)
		return VOTESIM_OK;
	if (session_result(sim->session)->failures) {
		free(sim->error);
		sim->error = format_verdicts(session_result(sim->session), true, 0);
	}
	return VOTESIM_FAILED;
}

int votesim_finish(struct votesim *sim)
{
	return enter(sim) ? leave(finish(sim)) : VOTESIM_INVALID;
}

int votesim_close(struct votesim *sim)
{
	int status;

	if (!enter(sim))
		return VOTESIM_INVALID;
	status = finish(sim);
	set_thread_error(status ? sim->error : "", VOTESIM_QUIET);
	destroy(sim);
	return leave(status);
}

/* ---- steps ---- */

int votesim_step(struct votesim *sim, const char *step)
{
	return enter(sim) ? leave(simulation_run(sim, step, UNTIL_SETTLED)) : VOTESIM_INVALID;
}

int votesim_stepf(struct votesim *sim, const char *format, ...)
{
	va_list arguments;
	char *step;
	int status;

	va_start(arguments, format);
	ALWAYS_GETS(vasprintf(&step, format, arguments) >= 0);
	va_end(arguments);
	status = votesim_step(sim, step);
	free(step);
	return status;
}

int votesim_begin(struct votesim *sim, const char *step)
{
	return enter(sim) ? leave(simulation_run(sim, step, UNTIL_BEGUN)) : VOTESIM_INVALID;
}

/* ---- nodes ---- */

static int node_index(struct votesim *sim, uint32_t nodeid)
{
	const int node = scenario_node_index(session_scenario(sim->session), nodeid);

	if (node < 0)
		simulation_error(sim, "the cluster has no node with id %u", nodeid);
	return node;
}

int votesim_on_node(struct votesim *sim, uint32_t nodeid)
{
	if (!enter(sim))
		return VOTESIM_INVALID;
	if (node_index(sim, nodeid) < 0)
		return leave(VOTESIM_INVALID);
	selected = sim;
	selected_nodeid = nodeid;
	return leave(VOTESIM_OK);
}

struct votesim *simulation_selected(uint32_t *nodeid)
{
	if (!selected)
		set_thread_error("there is no cluster to connect to: call votesim_open() or votesim_on_node() first",
				 0);
	*nodeid = selected_nodeid;
	return selected;
}

/* Is no step of the session, unlike a client's getinfo. False if the node is down, or does not know node `of`. */
static bool peek_info(const struct votesim *sim, uint32_t node, uint32_t of, struct vq_info *info)
{
	const struct world *world = session_world(sim->session);

	return world && world_view(world).getinfo(world, node, of, info) == VQ_OK;
}

int votesim_quorate(struct votesim *sim, uint32_t nodeid)
{
	struct vq_info info;
	int node;

	if (!enter(sim))
		return -1;
	node = node_index(sim, nodeid);
	return leave(node < 0 ? -1 : peek_info(sim, (uint32_t)node, 0, &info) && info.flags & VQ_INFO_QUORATE);
}

static void write_node(struct json *json, const struct votesim *sim, uint32_t node)
{
	const struct scenario *scenario = session_scenario(sim->session);
	struct vq_info info, other;
	const bool is_up = peek_info(sim, node, 0, &info);

	json_open(json, NULL, '{');
	json_number(json, "nodeid", scenario->nodes[node].nodeid);
	json_text(json, "name", scenario->nodes[node].called);
	json_bool(json, "up", is_up);
	json_bool(json, "quorate", is_up && info.flags & VQ_INFO_QUORATE);
	json_open(json, "members", '[');
	for (uint32_t i = 0; is_up && i < scenario->node_count; i++)
		if (peek_info(sim, node, scenario->nodes[i].nodeid, &other) && other.node_state == VQ_STATE_MEMBER)
			json_number(json, NULL, scenario->nodes[i].nodeid);
	json_close(json, ']');
	if (is_up) {
		json_open(json, "info", '{');
		for (enum info_field field = 0; field < INFO_QDEVICE_NAME; field++)
			json_number(json, info_field_name(field), info_field_number(&info, field));
		json_text(json, info_field_name(INFO_QDEVICE_NAME), info.qdevice_name);
		json_close(json, '}');
	}
	json_close(json, '}');
}

const char *votesim_nodes(struct votesim *sim)
{
	struct json json = {0};
	struct text_stream stream;

	if (!enter(sim))
		return "[]";
	json.to = text_open(&stream);
	json_open(&json, NULL, '[');
	for (uint32_t node = 0; node < session_scenario(sim->session)->node_count; node++)
		write_node(&json, sim, node);
	json_close(&json, ']');
	return leave_with(sim, text_close(&stream));
}

uint64_t votesim_now_ns(struct votesim *sim)
{
	uint64_t now_ns;

	if (!enter(sim))
		return 0;
	now_ns = session_now_ns(sim->session);
	library_unlock();
	return now_ns;
}

/* ---- text ---- */

const char *votesim_error(struct votesim *sim)
{
	return enter(sim) ? leave_with(sim, text_copy(sim->error ? sim->error : "")) : thread_error;
}

const char *votesim_notes(struct votesim *sim)
{
	return enter(sim) ? leave_with(sim, format_verdicts(session_result(sim->session), false, 0)) : "";
}

const char *votesim_scenario(struct votesim *sim)
{
	return enter(sim) ? leave_with(sim, text_copy(open_scenario_text(session_source(sim->session)))) : "";
}

int votesim_save(struct votesim *sim, const char *path)
{
	FILE *file;
	bool is_written;

	if (!enter(sim))
		return VOTESIM_INVALID;
	file = fopen(path, "we");
	is_written = file && fputs(open_scenario_text(session_source(sim->session)), file) >= 0;
	if (file && fclose(file) == 0 && is_written)
		return leave(VOTESIM_OK);
	simulation_error(sim, "%s: %s", path, strerror(errno));
	return leave(VOTESIM_INVALID);
}

const char *votesim_trace(struct votesim *sim, size_t *size)
{
	const char *trace;

	*size = 0;
	if (!enter(sim))
		return "";
	trace = session_trace(sim->session, size);
	library_unlock();
	return trace;
}
