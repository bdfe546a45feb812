#include "sim/world/conf_files.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/conf_edit.h"
#include "sim/conf/conf_values.h"
#include "sim/scenario/config_version.h"
#include "sim/world/participant.h"

struct edited_file {
	uint32_t origin;
	struct parsed_conf *parsed; /* NULL: CONF_UNSIMULATED */
};

static const struct edited_file *edited_file(const struct world *world, uint32_t file)
{
	ALWAYS(file - FIRST_EDITED_FILE < world->edited_file_count);
	return &world->edited_files[file - FIRST_EDITED_FILE];
}

uint32_t conf_file_origin(const struct world *world, uint32_t file)
{
	return file < FIRST_EDITED_FILE ? file : edited_file(world, file)->origin;
}

const struct conf *conf_file_edited(const struct world *world, uint32_t file)
{
	const struct parsed_conf *parsed = file < FIRST_EDITED_FILE ? NULL : edited_file(world, file)->parsed;

	return parsed ? &parsed->conf : NULL;
}

struct corosync_conf conf_file_with_edits(const struct world *world, uint32_t node, uint32_t file)
{
	struct corosync_conf result = scenario_conf(world->scenario, node, conf_file_origin(world, file));
	const struct conf *edited = conf_file_edited(world, file);

	if (!edited)
		return result;
	result.refusal = conf_has_syntax_error(edited) ? edited->refusals[0].logged : NULL;
	if (!result.refusal) {
		result.config = &edited->config;
		result.totem = &edited->totem;
	}
	return result;
}

uint64_t conf_file_version(const struct world *world, uint32_t node, uint32_t file)
{
	const struct conf *edited = conf_file_edited(world, file);

	return edited ? edited->config_version
		      : config_version_of(world->scenario, node, conf_file_origin(world, file));
}

bool conf_file_require_simulated(struct world *world, uint32_t node, uint32_t file)
{
	if (file < FIRST_EDITED_FILE || conf_file_edited(world, file))
		return true;
	world_put(world, &(struct outgoing){.kind = OUT_BAD_CONF, .node = node, .connection = NONE});
	return false;
}

/* Of totem, an edit can change only the timeouts. */
static void keep_totem_options(struct totem *edited, struct totem original)
{
	for (const struct conf_key *key = conf_totem.first; key < conf_totem.end; key++)
		conf_set_number(key, &original, conf_number(key, edited));
	*edited = original;
}

/* Nodes with the same text get the same number, by which the world sees that they agree. text NULL: CONF_UNSIMULATED */
static uint32_t intern_file(struct world *world, uint32_t node, uint32_t origin, const char *text)
{
	struct parsed_conf *parsed;

	for (uint32_t i = 0; i < world->edited_file_count; i++) {
		parsed = world->edited_files[i].parsed;
		if (world->edited_files[i].origin == origin &&
		    (parsed ? text && strcmp(parsed->conf.text, text) == 0 : !text))
			return FIRST_EDITED_FILE + i;
	}
	parsed = text ? conf_parse(text, VQ_PROCESSORS_MAX, world->scenario->version) : NULL;
	if (parsed)
		keep_totem_options(&parsed->conf.totem, *scenario_conf(world->scenario, node, origin).totem);
	world->edited_files = doubled(world->edited_files, world->edited_file_count, sizeof *world->edited_files);
	world->edited_files[world->edited_file_count] = (struct edited_file){origin, parsed};
	return FIRST_EDITED_FILE + world->edited_file_count++;
}

void conf_files_input(struct world *world, const struct incoming *input)
{
	uint32_t *file = &node_of(world, input->node)->file_config;
	char *text = input->conf_state == CONF_EDITED ? input_text(input) : NULL;

	*file = conf_file_origin(world, *file);
	if (input->conf_state != CONF_AS_WRITTEN)
		*file = intern_file(world, input->node, *file, text);
	free(text);
}

void conf_files_free(struct world *world)
{
	for (uint32_t i = 0; i < world->edited_file_count; i++)
		conf_parsed_free(world->edited_files[i].parsed);
	free(world->edited_files);
}
