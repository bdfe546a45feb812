/* What the Python package needs beyond votesim.h. */
#include <stdlib.h>

#include "sim/base/json_text.h"
#include "sim/base/text.h"
#include "sim/library/companions.h"
#include "sim/library/session_end.h"
#include "sim/library/session_file.h"
#include "sim/library/simulation.h"
#include "sim/scenario/session/session_head.h"

static void write_tree(struct json *json, const char *key, const struct tree *tree)
{
	const bool is_map = tree->kind == TREE_MAP;

	if (tree->kind == TREE_SCALAR) {
		json_text(json, key, tree->text);
		return;
	}
	json_open(json, key, is_map ? '{' : '[');
	for (size_t i = 0; i < tree->count; i++)
		write_tree(json, is_map ? tree->items[2 * i]->text : NULL, tree->items[is_map ? 2 * i + 1 : i]);
	json_close(json, is_map ? '}' : ']');
}

char *votesim_private_merged_keys(const char *keys)
{
	char error[OPEN_ERROR_MAX];
	struct session_head head;
	const struct tree *tree = session_head_read(&head, keys, error);
	struct text_stream text;

	if (tree)
		write_tree(&(struct json){.to = text_open(&text)}, NULL, tree);
	session_head_free(&head);
	return tree ? text_close(&text) : NULL;
}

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
