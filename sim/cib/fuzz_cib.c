/*
 * Fuzzes the rewriting of CIBs: any tree must either be rewritten and listed, or give one error message.
 *
 * The input bytes build the tree from a CIB's vocabulary, because random text would rarely be XML. Invalid trees
 * matter too: without crm_verify, nothing rejects them.
 */
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib.h"
#include "sim/cib/redact.h"
#include "sim/cib/element.h"
#include "sim/base/ensure.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const char *const elements[] = {"nodes",
				       "node",
				       "resources",
				       "primitive",
				       "group",
				       "clone",
				       "master",
				       "bundle",
				       "docker",
				       "network",
				       "template",
				       "constraints",
				       "rsc_location",
				       "rsc_colocation",
				       "rsc_order",
				       "rsc_ticket",
				       "resource_set",
				       "resource_ref",
				       "rule",
				       "date_expression",
				       "meta_attributes",
				       "instance_attributes",
				       "utilization",
				       "crm_config",
				       "cluster_property_set",
				       "nvpair",
				       "alerts",
				       "alert",
				       "tag",
				       "obj_ref",
				       "rsc_defaults",
				       "op"};
static const char *const attributes[] = {"id",       "id-ref",   "name",     "value",     "uname",
					 "class",    "provider", "type",     "template",  "rsc",
					 "with-rsc", "first",    "then",     "node",      "ticket",
					 "score",    "image",    "replicas", "operation", "with-rsc-role"};
static const char *const values[] = {"a",
				     "b",
				     "c",
				     "alfa",
				     "bravo",
				     "1",
				     "2",
				     "ocf",
				     "pacemaker",
				     "remote",
				     "stonith",
				     "systemd",
				     "fence_sbd",
				     "external/x",
				     "remote-node",
				     "standby",
				     "on",
				     "off",
				     "stonith-enabled",
				     "is-managed",
				     "target-role",
				     "Stopped",
				     "last-lrm-refresh",
				     "placement-strategy",
				     "container-attribute-target",
				     "stonith-watchdog-timeout",
				     "pcmk_host_list",
				     "cli-ban-a",
				     "Master",
				     "-INFINITY",
				     "9999999999999",
				     ""};

#define PICK(list, byte) (list)[(byte) % countof(list)]

struct input {
	struct reading reading;
	const uint8_t *data;
	size_t size;
};

/* Each pair of bytes adds a child, sets an attribute, or returns to the parent. */
static struct cib_element *build(struct input *input)
{
	struct reading *reading = &input->reading;
	struct cib_element *root = cib_add(reading, NULL, "cib", 1),
			   *top = cib_add(reading, root, "configuration", 1), *at = top;

	for (size_t i = 0; i + 1 < input->size; i += 2) {
		uint8_t action = input->data[i], choice = input->data[i + 1];

		if (action < 64)
			at = cib_add(reading, at, PICK(elements, choice), (uint32_t)i);
		else if (action < 80)
			at = at == top ? top : at->parent;
		else
			cib_set(reading, at, PICK(attributes, action), PICK(values, choice));
	}
	return root;
}

static void process(void *context)
{
	struct input *input = context;
	struct cib_node nodes[] = {{1, "alfa"}, {2, "10.0.0.2"}};
	struct cib cib = {.root = build(input)};
	struct cib_services services;
	struct cib_agents agents;

	(void)cib_redact(&input->reading, cib.root);
	cib_rewrite(&input->reading, &cib, nodes, 2);
	for (const struct cib_element *at = cib.root; at != NULL; at = cib_walk(at, cib.root))
		ALWAYS(!cib_is(at, "bundle") && !cib_is(at, "alert"));
	for (uint32_t i = 0; i < cib.note_count; i++)
		ALWAYS(cib.notes[i].text != NULL && cib.notes[i].id != NULL);
	cib_services(&input->reading, &cib, 2, &services);
	for (uint32_t i = 0; i < services.count; i++)
		ALWAYS(services.services[i].colocation < services.colocation_count &&
		       services.services[i].instances_max <= 2);
	cib_agents(&input->reading, &cib, &agents);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char message[256] = "";
	struct input input = {
		.reading = {.path = "fuzz.xml", .variant = "", .message = message, .message_size = sizeof(message)},
		.data = data,
		.size = size};

	if (attempt(&input.reading, process, &input))
		ALWAYS(message[0] == '\0');
	else
		ALWAYS(strncmp(message, "fuzz.xml:", 9) == 0);
	arena_free(input.reading.arena.blocks);
	return 0;
}
