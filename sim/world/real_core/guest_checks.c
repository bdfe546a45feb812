/* Checks of what no output of a run shows. They ask a spare guest, or one that is restored afterwards. */
#include <stdio.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/conf_keys.h"
#include "sim/world/real_core/guest.h"
#include "sim/world/services/wire.h"

#define CMAP_SET_BYTES 296u
#define CMAP_U8 2u

static const struct vq_config_node three_nodes[] = {{1, 1}, {2, 2}, {3, 1}};
static const struct vq_config cluster = {.node_count = 3, .nodes = three_nodes};

/* ---- other spellings of the nodelist ---- */

/* 0: it does not start. */
static uint32_t expected_votes_with(struct real_core *guest, enum nodelist_form form)
{
	struct vq_info info;

	return guest_start_quietly(guest, &cluster, form) && real_core_query(guest, 0, &info) == VQ_OK
		       ? info.node_expected_votes
		       : 0;
}

static void check_nodelists(struct real_core *guest, uint32_t usual, char problem[GUEST_TEXT_MAX])
{
	static const char *const descriptions[NODELIST_FORMS] = {
		[NODELIST_WITHOUT_IDS] = "no nodeid",
		[NODELIST_WITHOUT_LINK_0] = "a ring1_addr, but no ring0_addr",
		[NODELIST_TWO_LINKS] = "a name and two addresses",
	};

	for (enum nodelist_form form = NODELIST_USUAL + 1; form < NODELIST_FORMS && !*problem; form++) {
		const uint32_t votes = expected_votes_with(guest, form);

		if (!votes)
			(void)snprintf(problem, GUEST_TEXT_MAX, "votequorum does not start if the nodes have %s",
				       descriptions[form]);
		else if (votes != usual)
			(void)snprintf(problem, GUEST_TEXT_MAX,
				       "votequorum expects %u votes instead of %u if the nodes have %s", votes, usual,
				       descriptions[form]);
	}
}

/* ---- options that are read only at the start ---- */

static void set_through_cmap(void *key)
{
	unsigned char bytes[CMAP_SET_BYTES + 8] = {0};

	running_guest->call.is_quiet = true;
	if (!running_guest->state.connections[0]) {
		(void)guest_service(running_guest, GUEST_CMAP)->init(running_guest->build->daemon_table);
		guest_connect(0, GUEST_CMAP);
	}
	wire_set_u32(bytes, 8, CMAP_SET_BYTES + 1);
	wire_set_key(bytes, 16, *(const char **)key);
	wire_set_u64(bytes, 280, 1);
	bytes[288] = CMAP_U8;
	if (!guest_request(0, bytes))
		guest_fail("it does not reply");
}

/* Returns NULL, or why the cmap service cannot be asked. */
static const char *check_fixed_keys(struct real_core *guest, char problem[GUEST_TEXT_MAX])
{
	if (!guest->build->services[GUEST_CMAP])
		return "it has none";
	if (!guest_start_quietly(guest, &cluster, NODELIST_USUAL))
		return "it does not start";
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end && !*problem; key++) {
		const char *path = key->path;

		if (!key->fixed)
			continue;
		if (!guest_run(guest, set_through_cmap, &path, "a cmap_set"))
			return guest->state.fault;
		if (guest->call.last_reply.error != VQ_ERR_ACCESS)
			(void)snprintf(problem, GUEST_TEXT_MAX, "a client may change %s in cmap", path);
	}
	return NULL;
}

void guest_check_build(struct real_core_build *build)
{
	struct real_core *guest =
		guest_create(build, &(struct vq_limits){.nodes = cluster.node_count, .connections = 1});
	const uint32_t usual = expected_votes_with(guest, NODELIST_USUAL);

	build->has_extra_info = guest_service(guest, REAL_CORE_VOTEQUORUM)->request_count >= VQ_OP_GET_EXTRA_INFO;
	if (usual) { /* otherwise the runs show what is wrong */
		const char *obstacle;

		check_nodelists(guest, usual, build->nodelist_problem);
		obstacle = check_fixed_keys(guest, build->fixed_key_problem);
		(void)snprintf(build->cmap_obstacle, sizeof build->cmap_obstacle, "%s", obstacle ? obstacle : "");
	}
	*build->unsupported = '\0'; /* only what a run needs counts */
	guest_destroy(guest);
}

const char *real_core_check_nodelists(const struct real_core_build *build)
{
	return *build->nodelist_problem ? build->nodelist_problem : NULL;
}

const char *real_core_check_fixed_keys(const struct real_core_build *build)
{
	return *build->fixed_key_problem ? build->fixed_key_problem : NULL;
}

const char *real_core_cmap_obstacle(const struct real_core_build *build)
{
	return *build->cmap_obstacle ? build->cmap_obstacle : NULL;
}

/* ---- reloads ---- */

size_t real_core_reload_growth(struct real_core *guest, const struct vq_config *config)
{
	const struct real_core_call call = {.core = guest, .now_ns = guest->call.now_ns};
	void *snapshot = allocate(1, real_core_save(guest, NULL));
	size_t before, after;

	(void)real_core_save(guest, snapshot);
	real_core_reload(&call, config, false);
	before = guest->state.heap.allocated;
	real_core_reload(&call, config, false);
	after = real_core_fault(guest) ? before : guest->state.heap.allocated;
	guest_collect_counters(guest, false);
	(void)real_core_restore(guest, snapshot);
	free(snapshot);
	return after > before ? after - before : 0;
}
