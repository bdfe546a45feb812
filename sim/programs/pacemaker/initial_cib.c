#include "sim/programs/pacemaker/initial_cib.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib.h"
#include "sim/cib/what_if.h"
#include "sim/cib/xml.h"
#include "sim/base/ensure.h"
#include "sim/programs/pacemaker/pacemaker_files.h"
#include "sim/machine/node/node_name.h"
#include "sim/base/text_file.h"

#define BYTES_MAX (64u << 20)

struct disk_cib_making {
	struct reading reading;
	const struct scenario *scenario;
	const char *path;
	struct disk_cib *disk;
};

static struct cib_element *part_of_cib(struct disk_cib_making *making, struct cib_element *parent, const char *name)
{
	struct cib_element *child = cib_child(parent, name);

	return child ? child : cib_add(&making->reading, parent, name, 0);
}

/* With ids that are not corosync's Pacemaker drops the nodes' attributes without a word. */
static void set_node_ids(struct disk_cib_making *making, struct cib_element *nodes)
{
	const struct scenario *scenario = making->scenario;
	char room[NODE_NAME_SIZE];

	if (!nodes->first) /* Pacemaker 3.0 uses no fencing device for nodes that it finds out about later */
		for (uint32_t i = 0; i < scenario->node_count; i++) {
			const char *name = name_of_node(scenario, i, room);

			cib_set(&making->reading, cib_add(&making->reading, nodes, "node", 0), "uname",
				take_text(&making->reading, name, strlen(name)));
		}
	for (struct cib_element *node = nodes->first; node; node = node->next)
		for (uint32_t i = 0; i < scenario->node_count; i++)
			if (strcmp(name_of_node(scenario, i, room), cib_get(node, "uname")) == 0)
				cib_set(&making->reading, node, "id",
					take_format(&making->reading, "%u", scenario->nodes[i].nodeid));
}

/* With its parameters, which cib_read() leaves out. What is no CIB was told by that. */
static struct cib_element *read_whole(struct disk_cib_making *making)
{
	struct reading *reading = &making->reading;
	const char *why;
	size_t size;
	char *text = file_read(making->path, BYTES_MAX, false, &size, &why), *copy, *begin;

	if (!text)
		mistake(reading, (struct position){0, 0}, "%s", why);
	copy = take_text(reading, text, size);
	free(text);
	begin = strstr(copy, "<cib ");
	if (!begin)
		mistake(reading, (struct position){0, 0}, "expected a CIB that begins with <cib, got none");
	return xml_read(reading, begin, size - (size_t)(begin - copy));
}

/* For agents that do their work: the file as it is. */
static struct cib_element *take_as_it_is(struct disk_cib_making *making)
{
	struct cib asked;
	struct cib_element *root;

	cib_read(&making->reading, making->path, &asked); /* tells what is wrong with it */
	root = read_whole(making);
	(void)cib_use_old_fencing_names(&making->reading, root);
	set_node_ids(making, part_of_cib(making, cib_child(root, "configuration"), "nodes"));
	return root;
}

/* Whatever it names, nodes can run it with stand-ins. */
static struct cib_element *rewrite(struct disk_cib_making *making)
{
	const struct scenario *scenario = making->scenario;
	const char *text = scenario->pacemaker->cib_text;
	struct cib_node *nodes = take(&making->reading, scenario->node_count, sizeof *nodes);
	char room[NODE_NAME_SIZE];
	struct cib cib;

	if (text)
		return xml_read(&making->reading, text, strlen(text));
	for (uint32_t i = 0; i < scenario->node_count; i++) {
		const char *name = name_of_node(scenario, i, room);

		nodes[i] =
			(struct cib_node){scenario->nodes[i].nodeid, take_text(&making->reading, name, strlen(name))};
	}
	cib_read(&making->reading, making->path, &cib);
	cib_rewrite(&making->reading, &cib, nodes, scenario->node_count);
	return cib.root;
}

static void make_disk_cib(void *ctx)
{
	struct disk_cib_making *making = ctx;
	const struct scenario_pacemaker *pacemaker = making->scenario->pacemaker;
	struct cib_element *root = pacemaker->stub_agents ? rewrite(making) : take_as_it_is(making), *status;
	char room[NODE_NAME_SIZE];
	FILE *to;

	cib_unset(
		root,
		"crm_feature_set"); /* of a newer Pacemaker than this machine's: its controller would end, again and again */
	status = part_of_cib(making, root, "status");
	while (status->first)
		cib_remove(status->first);
	if (pacemaker->fences)
		cib_add_fencing(&making->reading, root,
				making->scenario->node_count == 2 ? name_of_node(making->scenario, 0, room) : NULL);
	making->disk->stands_in = pacemaker->stub_agents;
	if (pacemaker->stub_agents)
		cib_agents(&making->reading, &(struct cib){.root = root}, &making->disk->agents);
	to = open_memstream(&making->disk->text, &making->disk->size);
	if (!to)
		memory_out();
	cib_write(to, root);
	if (fclose(to) != 0)
		memory_out();
}

bool disk_cib_make(struct disk_cib *disk, const struct scenario *scenario, const char *path, char *why,
		   size_t why_size)
{
	struct disk_cib_making making = {
		.reading = {.path = path, .variant = "", .message = why, .message_size = why_size},
		.scenario = scenario,
		.path = path,
		.disk = disk,
	};
	bool is_whole = attempt(&making.reading, make_disk_cib, &making);

	disk->memory = making.reading.arena;
	if (!is_whole)
		disk_cib_free(disk);
	return is_whole;
}

void disk_cib_free(struct disk_cib *disk)
{
	free(disk->text);
	arena_free(disk->memory.blocks);
	*disk = (struct disk_cib){0};
}
