/* What is otherwise in one moment than in another. */
#include "sim/replay/show.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

static int by_path(const void *left, const void *right)
{
	return strcmp((*(const struct told_fact *const *)left)->path,
		      (*(const struct told_fact *const *)right)->path);
}

static const struct told_fact **sorted(const struct fact_list *list)
{
	const struct told_fact **order = allocate(list->count + 1, sizeof *order);

	for (uint32_t i = 0; i < list->count; i++)
		order[i] = &list->facts[i];
	qsort(order, list->count, sizeof *order, by_path);
	return order;
}

static const struct told_fact *find_same_path(const struct told_fact **order, uint32_t count,
					      const struct told_fact *fact)
{
	const struct told_fact **found = bsearch(&fact, order, count, sizeof *order, by_path);

	return found ? *found : NULL;
}

void show_each_change(const struct fact_list *before, const struct fact_list *after, show_change *each, void *ctx)
{
	const struct told_fact **old = sorted(before), **new = sorted(after);

	for (uint32_t i = 0; i < before->count; i++)
		if (!find_same_path(new, after->count, &before->facts[i]))
			each(ctx, &before->facts[i], NULL);
	for (uint32_t i = 0; i < after->count; i++) {
		const struct told_fact *now = &after->facts[i], *was = find_same_path(old, before->count, now);

		if (!was || strcmp(was->value, now->value) != 0)
			each(ctx, was, now);
	}
	free(old);
	free(new);
}

/* ---- as lines, with the names of nodes ---- */

struct change_lines {
	const struct scenario *scenario;
	FILE *to;
	uint32_t count;
};

static bool is_one_of(const char *word, size_t size, const char *const *words)
{
	for (; *words; words++)
		if (strlen(*words) == size && strncmp(*words, word, size) == 0)
			return true;
	return false;
}

/* Numbers that are ids: all, or those behind the words that an id follows. */
static void put_named(const struct change_lines *lines, const char *text, bool all)
{
	static const char *const before_ids[] = {"node", "knows", "of", NULL};
	bool is_id = all;
	char id[NODE_ROOM];

	while (*text) {
		size_t size = strcspn(text, " ."), between = strspn(text + size, " .");

		if (is_id && size && strspn(text, "0123456789") == size)
			fputs(nodeid_called(lines->scenario, (uint32_t)strtoul(text, NULL, 10), id), lines->to);
		else
			fwrite(text, 1, size, lines->to);
		fwrite(text + size, 1, between, lines->to);
		is_id = all || is_one_of(text, size, before_ids);
		text += size + between;
	}
}

static bool has_ids(const char *path)
{
	static const char *const keys[] = {"members", "ring_members",     "reaches", "from",
					   "about",   "not_delivered_to", NULL};
	const char *key = strrchr(path, ' ');

	key = key ? key + 1 : path;
	return is_one_of(key, strlen(key), keys);
}

static void put_change(void *ctx, const struct told_fact *before, const struct told_fact *after)
{
	const struct told_fact *fact = after ? after : before;
	struct change_lines *lines = ctx;

	lines->count++;
	fputs(!after ? "- " : !before ? "+ " : "  ", lines->to);
	put_named(lines, fact->path, false);
	fputs(": ", lines->to);
	if (before && after) {
		put_named(lines, before->value, has_ids(fact->path));
		fputs(" -> ", lines->to);
	}
	put_named(lines, fact->value, has_ids(fact->path));
	fputc('\n', lines->to);
}

void show_changes(const struct scenario *scenario, const struct fact_list *before, const struct fact_list *after,
		  FILE *to)
{
	struct change_lines lines = {scenario, to, 0};

	show_each_change(before, after, put_change, &lines);
	if (lines.count == 0)
		fputs("nothing changed\n", to);
}
