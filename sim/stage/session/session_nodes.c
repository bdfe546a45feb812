#include "sim/stage/session/session_nodes.h"

bool session_peek_info(const struct world *world, uint32_t node, uint32_t of, struct vq_info *info)
{
	return world && world_view(world).getinfo(world, node, of, info) == VQ_OK;
}

static void write_node(struct json *json, const struct scenario *scenario, const struct world *world, uint32_t node)
{
	struct vq_info info, other;
	const bool is_up = session_peek_info(world, node, 0, &info);

	json_open(json, NULL, '{');
	json_number(json, "nodeid", scenario->nodes[node].nodeid);
	json_text(json, "name", scenario->nodes[node].called);
	json_bool(json, "up", is_up);
	json_bool(json, "quorate", is_up && info.flags & VQ_INFO_QUORATE);
	json_open(json, "members", '[');
	for (uint32_t i = 0; is_up && i < scenario->node_count; i++)
		if (session_peek_info(world, node, scenario->nodes[i].nodeid, &other) &&
		    other.node_state == VQ_STATE_MEMBER)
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

void session_write_nodes(struct json *json, const char *key, const struct scenario *scenario,
			 const struct world *world)
{
	json_open(json, key, '[');
	for (uint32_t node = 0; node < scenario->node_count; node++)
		write_node(json, scenario, world, node);
	json_close(json, ']');
}
