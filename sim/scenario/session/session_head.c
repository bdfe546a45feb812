#include "sim/scenario/session/session_head.h"

#include "sim/scenario/read/bases.h"
#include "sim/scenario/read/short_forms.h"
#include "sim/scenario/session/open_scenario.h"

struct head_job {
	struct reader reader;
	struct matrix *values;
	const struct tree *tree;
};

static bool has_item(const struct tree *list, const char *text)
{
	for (uint32_t i = 0; i < list->count; i++)
		if (same_key(list->items[i]->text, text))
			return true;
	return false;
}

static const struct tree *with_inherited_tags(struct reader *reader, const struct tree *document)
{
	const struct text_list inherited = inherited_tags(reader, document);
	const struct tree *own = tree_get(document, "tags");
	const uint32_t own_count = !own ? 0 : own->kind == TREE_LIST ? own->count : 1;
	struct tree *tags = new_collection(reader, TREE_LIST, document->at, own_count + inherited.count);

	for (uint32_t i = 0; i < own_count; i++)
		tags->items[tags->count++] = own->kind == TREE_LIST ? own->items[i] : own;
	for (uint32_t i = 0; i < inherited.count; i++)
		if (!has_item(tags, inherited.texts[i]))
			tags->items[tags->count++] = new_scalar(reader, document->at, inherited.texts[i]);
	return inherited.count ? with_pair(reader, document, "tags", tags) : document;
}

static void flatten_head(void *context)
{
	struct head_job *job = context;
	struct reader *reader = &job->reader;
	struct bases bases;

	bases_read(reader, top_level_keys(reader, job->tree), &bases);
	matrix_read(&reader->reading, bases_merged(reader, &bases), job->values);
	job->tree = with_inherited_tags(reader, bases_flattened(reader, &bases, job->values, 0));
	job->values->keeps_unknown = true;
}

const struct tree *session_head_read(struct session_head *head, const char *text, char error[OPEN_ERROR_MAX])
{
	struct head_job job = {.reader.reading = step_text_reading(OPEN_SCENARIO_PATH, error),
			       .values = &head->values};
	struct reading *reading = &job.reader.reading;

	*head = (struct session_head){0};
	job.tree = step_text_parse(reading, text);
	if (job.tree && (tree_get(job.tree, "extends") || tree_get(job.tree, "vars")))
		(void)attempt(reading, flatten_head, &job);
	head->memory = reading->arena.blocks;
	return reading->failed ? NULL : job.tree;
}

struct steps_job {
	struct reading *reading;
	const struct matrix *values;
	const struct tree *steps;
};

static void replace_in_steps(void *context)
{
	struct steps_job *job = context;

	job->steps = matrix_apply(job->reading, job->values, 0, job->steps);
}

const struct tree *session_head_apply(const struct session_head *head, struct reading *reading,
				      const struct tree *steps)
{
	struct steps_job job = {reading, &head->values, steps};

	return !steps || !head->values.vars || attempt(reading, replace_in_steps, &job) ? job.steps : NULL;
}

void session_head_free(struct session_head *head)
{
	arena_free(head->memory);
}
