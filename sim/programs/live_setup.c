#include "sim/programs/live_setup.h"

#include <malloc.h>
#include <pthread.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/machine/node_namespaces.h"
#include "sim/programs/corosync/ipc.h"
#include "sim/programs/instrumented/debug_request.h"
#include "sim/programs/instrumented/stack_report.h"

#define OWN_MAPPING_BYTES (128 << 10)

/* Large blocks get mappings of their own. On the heap, each fork() would copy the freed ones, and calloc() clear them. */
static void prepare_for_children(void)
{
	(void)mallopt(M_MMAP_THRESHOLD, OWN_MAPPING_BYTES);
	ipc_preload();
	node_files_scan_host();
}

void live_prepare_process(void)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;

	pthread_once(&once, prepare_for_children);
}

enum time_mode live_time_mode(const struct scenario *scenario, const struct live_settings *settings)
{
	if (settings->has_time)
		return settings->time;
	return scenario->pacemaker && !engine_will_intercept(TIME_MODE_STILL) ? TIME_MODE_RUNNING : TIME_MODE_STILL;
}

static char *directory_of(const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash ? strndup(path, (size_t)(slash - path) + (slash == path)) : text_copy(".");
}

struct backend_plan live_backend_plan(const struct scenario *scenario, const struct run_options *options,
				      const char *namespace_error, struct choice_marks *marks)
{
	const struct live_settings *settings = options->program_settings;
	const struct choice choice = run_choice(scenario, options, marks);

	marks->is_for_programs = true;
	return (struct backend_plan){
		.time = live_time_mode(scenario, settings),
		.speed = settings->speed,
		.seed = options->has_seed ? options->seed : scenario->seed,
		.choice = choice,
		.directory = directory_of(scenario->path),
		.namespace_error = namespace_error,
		.programs_allowed = settings->programs_allowed,
		.foreground_program = settings->foreground_program,
		.packet_faults_max = options->first_spared_packet ? options->first_spared_packet - 1 : UINT32_MAX,
		.debug = options->is_repetition ? NULL : debug_request_get(),
		.counts_code = settings->counters != NULL,
		.samples_programs = settings->samples_programs,
	};
}

char *live_rewrite_input(struct incoming *input, struct texts *sanitizer_places)
{
	char *text, *rewritten;

	if (input->kind == IN_LOG && input->is_notable & LOG_SANITIZER)
		return sanitizer_report_rewrite(input, sanitizer_places);
	if (input->kind != IN_LOG || !(input->is_notable & LOG_STACK))
		return NULL;
	text = memcpy(allocate(input->size + 1, 1), input->data, input->size);
	input->data = rewritten = stack_report_symbolize(text);
	input->size = strlen(rewritten);
	free(text);
	return rewritten;
}
