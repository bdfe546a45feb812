/* What the Python package needs beyond votesim.h. */
#include <stdlib.h>

#include "sim/library/companions.h"
#include "sim/library/session_end.h"
#include "sim/library/session_file.h"
#include "sim/library/simulation.h"

bool votesim_private_can_save(struct votesim *sim)
{
	library_lock();
	return library_unlock_with(open_scenario_text(session_source(sim->session)) != NULL);
}

const char *votesim_private_read_trace(struct votesim *sim, uint64_t offset, size_t *size)
{
	const char *text;

	library_lock();
	session_release_trace(sim->session, offset);
	text = session_trace_text(session_trace(sim->session), offset, size);
	library_unlock();
	return text;
}

void votesim_private_accept_error(struct votesim *sim, uint64_t step, int error)
{
	library_lock();
	session_accept_error(sim->session, step, error);
	library_unlock();
}

void votesim_private_raise_rejections(struct votesim *sim)
{
	library_lock();
	sim->caller_raises = true;
	library_unlock();
}

const char *votesim_private_strict_failures(struct votesim *sim)
{
	char *text;

	library_lock();
	free(sim->returned);
	sim->returned = text = format_final_failures(sim->session, true);
	library_unlock();
	return text;
}

const char *votesim_private_save_in(const char *scenario, const char *directory)
{
	const char *problem;

	library_lock();
	problem = session_file_save_in(scenario, directory);
	library_unlock();
	return problem;
}

void votesim_private_resume(struct votesim *sim)
{
	const struct run_result *result;

	library_lock();
	session_resume(sim->session);
	result = session_result(sim->session);
	sim->is_finished = false;
	sim->failures_reported = result->failures;
	sim->has_failed = result->failures || result->stuck || sim->misuse;
	library_unlock();
}
