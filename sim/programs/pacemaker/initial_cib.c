#include "sim/programs/pacemaker/initial_cib.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/cib/cib.h"
#include "sim/cib/what_if.h"
#include "sim/cib/element.h"
#include "sim/base/ensure.h"
#include "sim/scenario/node_name.h"

struct cib_builder {
	struct reading reading;
	const struct scenario *scenario;
	const char *path;
	struct initial_cib *initial;
};

/* Pacemaker silently drops the attributes of a node whose id is not corosync's. */
static void set_node_ids(struct cib_builder *builder, struct cib_element *nodes)
{
	const struct scenario *scenario = builder->scenario;
	char buffer[NODE_NAME_SIZE];

	if (!nodes->first) /* Pacemaker 3.0 cannot fence nodes that it only learns of later */
		for (uint32_t i = 0; i < scenario->node_count; i++) {
			const char *name = name_of_node(scenario, i, buffer);

			cib_set(&builder->reading, cib_add(&builder->reading, nodes, "node", 0), "uname",
				take_text(&builder->reading, name, strlen(name)));
		}
	for (struct cib_element *node = nodes->first; node; node = node->next)
		for (uint32_t i = 0; i < scenario->node_count; i++)
			if (strcmp(name_of_node(scenario, i, buffer), cib_get(node, "uname")) == 0)
				cib_set(&builder->reading, node, "id",
					take_format(&builder->reading, "%u", scenario->nodes[i].nodeid));
}

/* Real agents need the file unchanged, with its parameters. */
static struct cib_element *read_for_real_agents(struct cib_builder *builder)
{
	struct cib checked;
	struct cib_element *root;

	cib_read(&builder->reading, builder->path, &checked); /* only to report errors */
	root = cib_parse_with_passwords(&builder->reading, builder->path);
	(void)cib_use_old_fencing_names(&builder->reading, root);
	set_node_ids(builder, cib_ensure_child(&builder->reading, cib_child(root, "configuration"), "nodes"));
	return root;
}

static struct cib_element *read_for_stubs(struct cib_builder *builder)
{
	const struct scenario *scenario = builder->scenario;
	const char *text = scenario->pacemaker->cib_text;
	struct cib_node *nodes = take(&builder->reading, scenario->node_count, sizeof *nodes);
	char buffer[NODE_NAME_SIZE];
	struct cib cib;
	uint32_t count = 0;

	if (text)
		return xml_read(&builder->reading, text, strlen(text));
	for (uint32_t i = 0; i < scenario->node_count; i++) {
		const char *name = name_of_node(scenario, i, buffer);

		if (scenario->nodes[i].nodeid != SERVER_NODEID)
			nodes[count++] = (struct cib_node){scenario->nodes[i].nodeid,
							   take_text(&builder->reading, name, strlen(name))};
	}
	cib_read(&builder->reading, builder->path, &cib);
	cib_rewrite(&builder->reading, &cib, nodes, count);
	return cib.root;
}

static void build(void *ctx)
{
	struct cib_builder *builder = ctx;
	const struct scenario_pacemaker *pacemaker = builder->scenario->pacemaker;
	struct cib_element *root = pacemaker->stub_agents ? read_for_stubs(builder) : read_for_real_agents(builder);
	char buffer[NODE_NAME_SIZE];
	struct text_stream stream;

	/* A feature set newer than the host's Pacemaker would put its controller in a respawn loop. */
	cib_unset(root, "crm_feature_set");
	cib_remove_children(cib_ensure_child(&builder->reading, root, "status"));
	if (pacemaker->fences)
		cib_add_fencing(&builder->reading, root,
				builder->scenario->node_count == 2 ? name_of_node(builder->scenario, 0, buffer)
								   : NULL);
	builder->initial->uses_stubs = pacemaker->stub_agents;
	if (pacemaker->stub_agents)
		cib_agents(&builder->reading, &(struct cib){.root = root}, &builder->initial->agents);
	cib_write(text_open(&stream), root);
	builder->initial->text = text_close(&stream);
	builder->initial->size = stream.size;
}

bool initial_cib_build(struct initial_cib *initial, const struct scenario *scenario, const char *path, char *error,
		       size_t error_size)
{
	struct cib_builder builder = {
		.reading = {.path = path, .variant = "", .message = error, .message_size = error_size},
		.scenario = scenario,
		.path = path,
		.initial = initial,
	};
	bool ok = attempt(&builder.reading, build, &builder);

	initial->memory = builder.reading.arena;
	if (!ok)
		initial_cib_free(initial);
	return ok;
}

void initial_cib_free(struct initial_cib *initial)
{
	free(initial->text);
	arena_free(initial->memory.blocks);
	*initial = (struct initial_cib){0};
}
