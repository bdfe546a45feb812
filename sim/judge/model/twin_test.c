/*
 * Twins among themselves, without a core: a table at which they hear each other in the order of a ring
 * must come to what real daemons were recorded to say (harness/conform/truth).
 */
#include "sim/judge/model/twin.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define NODES 8u
#define CLIENT(node) (node) /* each node has one */
#define MEMBER VQ_STATE_MEMBER

struct seat {
	struct table *table;
	uint32_t node;
	struct twin *twin;
	uint32_t group; /* who is on its ring: bits */
	uint32_t notices;
	int answer;    /* the last one */
	uint32_t told; /* notifications */
	uint32_t primary;
	bool processed, aborted;
};

struct table {
	struct scenario scenario;
	struct scenario_node nodes[NODES];
	struct scenario_client clients[NODES];
	struct vq_config_node listed[NODES];
	struct vq_config config;
	struct seat seats[NODES];
	struct {
		uint32_t sender;
		struct twin_act act;
	} sent[512];
	uint32_t sent_count, heard;
	uint64_t seq;
};

/* ---- the table ---- */

static const char *const names[] = {"", "qd", "qe", "other", "new"};

/* Acts have names as digests only. */
static struct vq_message message_of(const struct twin_act *act)
{
	struct vq_message message = {.kind = act->number,
				     .about = act->about,
				     .votes = act->value,
				     .expected_votes = act->expected_votes,
				     .flags = act->flags};

	for (size_t i = 1; act->context && i < sizeof names / sizeof *names; i++)
		for (size_t k = 0; k < sizeof names / sizeof *names; k++) {
			message.name = names[i];
			message.new_name = k ? names[k] : NULL;
			if (twin_message(&message, TWIN_SENDS).context == act->context)
				return message;
		}
	assert_int_equal(act->context, 0);
	return message;
}

static void does(void *ctx, const struct twin_act *act)
{
	struct seat *seat = ctx;
	struct table *table = seat->table;

	switch ((enum twin_act_kind)act->kind) {
	case TWIN_SENDS:
		table->sent[table->sent_count].sender = seat->node;
		table->sent[table->sent_count++].act = *act;
		break;
	case TWIN_TELLS:
		seat->told++;
		break;
	case TWIN_PRIMARY:
		seat->primary = act->value;
		break;
	case TWIN_LOGS:
		seat->notices++;
		break;
	case TWIN_ANSWERS:
		seat->answer = (int)act->value;
		break;
	case TWIN_PROCESSED:
		seat->processed = true;
		break;
	case TWIN_ABORTS:
		seat->aborted = true;
		break;
	case TWIN_CANNOT_SEND:
	case TWIN_STORES:
	case TWIN_STARTS_TIMER:
		break;
	}
}

static void take(struct table *table, uint32_t node, const struct twin_acts *acts)
{
	for (uint32_t i = 0; i < acts->count; i++)
		does(&table->seats[node], &acts->all[i]);
}

static void lay(struct table *table, uint32_t nodes)
{
	struct twin *twins;

	memset(table, 0, sizeof *table);
	table->scenario = (struct scenario){
		.nodes = table->nodes, .node_count = nodes, .clients = table->clients, .client_count = nodes};
	table->config.nodes = table->listed;
	table->config.node_count = nodes;
	for (uint32_t i = 0; i < nodes; i++) {
		table->nodes[i].nodeid = table->listed[i].nodeid = i + 1;
		table->listed[i].votes = 1;
		table->clients[i].node = i;
	}
	twins = calloc(1, twin_bytes(&table->scenario));
	twin_init(twins, &table->scenario);
	for (uint32_t i = 0; i < nodes; i++)
		table->seats[i] = (struct seat){.table = table, .node = i, .twin = twins + i};
}

static void clear(struct table *table)
{
	free(table->seats[0].twin);
}

static void hear(struct table *table)
{
	for (; table->heard < table->sent_count; table->heard++) {
		uint32_t sender = table->sent[table->heard].sender;
		struct vq_message message = message_of(&table->sent[table->heard].act);

		for (uint32_t i = 0; i < NODES; i++) {
			struct twin_acts acts = {0};

			if (table->seats[sender].group >> i & 1)
				twin_deliver(table->seats[i].twin, &acts, sender + 1, &message);
			take(table, i, &acts);
		}
	}
	table->heard = table->sent_count = 0;
}

/* A ring forms, and its sync ends, unless a device holds it. */
static void ring(struct table *table, uint32_t group)
{
	uint32_t members[NODES], count = 0;
	struct vq_ring_id id = {.seq = table->seq += 4};
	bool processed = true;

	for (uint32_t i = 0; i < NODES; i++)
		if (group >> i & 1)
			members[count++] = i + 1;
	id.nodeid = members[0];
	for (uint32_t i = 0; i < count; i++) {
		struct seat *seat = &table->seats[members[i] - 1];
		struct twin_acts acts = {0};

		seat->group = group;
		seat->processed = false;
		twin_ring(seat->twin, &acts, id, members, count);
		take(table, seat->node, &acts);
	}
	for (uint32_t i = 0; i < count; i++) {
		struct twin_acts acts = {0};

		twin_turn(table->seats[members[i] - 1].twin, &acts);
		take(table, members[i] - 1, &acts);
		processed &= table->seats[members[i] - 1].processed;
	}
	hear(table);
	for (uint32_t i = 0; processed && i < count; i++) {
		struct twin_acts acts = {0};

		twin_activate(table->seats[members[i] - 1].twin, &acts);
		take(table, members[i] - 1, &acts);
	}
}

static enum vq_refusal start(struct table *table, uint32_t node)
{
	struct twin_acts acts = {0};
	enum vq_refusal refusal = twin_start(table->seats[node].twin, &acts, &table->config, 0);

	take(table, node, &acts);
	return refusal;
}

/* One after the other, each with a ring of its own first. */
static void start_all(struct table *table, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		assert_int_equal(start(table, i), VQ_ACCEPTED);
		ring(table, 1u << i);
		if (i)
			ring(table, (2u << i) - 1);
	}
}

static void fire(struct table *table, uint32_t node, enum vq_timer timer)
{
	struct twin_acts acts = {0};

	if (table->seats[node].twin->timers >> timer & 1)
		twin_timer(table->seats[node].twin, &acts, timer);
	take(table, node, &acts);
	hear(table);
}

static int ask(struct table *table, uint32_t node, const struct vq_request *request)
{
	struct twin_acts acts = {0};

	twin_request(table->seats[node].twin, &acts, CLIENT(node), request, false);
	take(table, node, &acts);
	hear(table);
	return table->seats[node].answer;
}

/* getinfo, as a recording has it. */
static void expect(const struct table *table, uint32_t node, uint32_t of, uint32_t votes, uint32_t expected,
		   uint32_t highest, uint32_t total, uint32_t quorum, uint32_t flags)
{
	struct vq_info info;

	assert_int_equal(twin_info(table->seats[node - 1].twin, of, &info), VQ_OK);
	assert_int_equal(info.node_votes, votes);
	assert_int_equal(info.node_expected_votes, expected);
	assert_int_equal(info.highest_expected, highest);
	assert_int_equal(info.total_votes, total);
	assert_int_equal(info.quorum, quorum);
	assert_int_equal(info.flags, flags);
}

/* ---- records ---- */

static void expect_order(const struct table *table, uint32_t node, const char *ids)
{
	const struct twin *twin = table->seats[node].twin;

	assert_int_equal(twin->known, strlen(ids));
	for (uint32_t i = 0; i < twin->known; i++)
		assert_int_equal(twin_ids(twin)[twin_list(twin)[i]], ids[i] - '0');
}

static void a_record_without_a_larger_one_goes_before_the_last(void **state)
{
	struct table table;

	(void)state;
	lay(&table, 3);
	start_all(&table, 3);
	expect_order(&table, 0, "231");
	expect_order(&table, 1, "132");
	expect_order(&table, 2, "123");
	clear(&table);
}

/* ---- configuration ---- */

static void a_configuration_is_refused_for_the_first_check_that_fails(void **state)
{
	static const struct {
		struct vq_config config;
		enum vq_refusal refusal;
	} cases[] = {
		{{.two_node = 1, .device_model = "net"}, VQ_REFUSED_TWO_NODE_AND_DEVICE},
		{{.auto_tie_breaker = 1, .last_man_standing = 1}, VQ_REFUSED_TIE_BREAKER_AND_LAST_MAN_ODD},
		{{.auto_tie_breaker = 1, .last_man_standing = 1, .given = VQ_KEY_WAIT_FOR_ALL, .wait_for_all = 1},
		 VQ_ACCEPTED},
		{{.last_man_standing = 1, .allow_downscale = 1, .device_model = "net"},
		 VQ_REFUSED_DEVICE_AND_LAST_MAN},
		{{.allow_downscale = 1, .device_model = "net"}, VQ_REFUSED_DEVICE_AND_DOWNSCALE},
		{{.auto_tie_breaker = 1, .device_model = "net"}, VQ_ACCEPTED}, /* an odd cluster: off before that */
		{{.given = VQ_KEY_EXPECTED_VOTES, .expected_votes = 3, .device_model = "net"},
		 VQ_REFUSED_DEVICE_VOTES_MISSING},
		{{.given = VQ_KEY_EXPECTED_VOTES | VQ_KEY_DEVICE_VOTES,
		  .expected_votes = 3,
		  .device_model = "net",
		  .device_votes = 2},
		 VQ_REFUSED_DEVICE_VOTES_TOO_HIGH},
	};
	struct table table;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		lay(&table, 3);
		table.config = cases[i].config;
		table.config.nodes = table.listed;
		table.config.node_count = 3;
		assert_int_equal(start(&table, 0), cases[i].refusal);
		clear(&table);
	}
}

static void a_tie_breakers_list_ends_with_what_is_no_number(void **state)
{
	static const struct {
		const char *text;
		enum twin_tie tie;
		uint32_t ranks; /* of nodes 1 to 4, as digits */
	} cases[] = {
		{"lowest", TWIN_TIE_LOWEST, 0},
		{"highest", TWIN_TIE_HIGHEST, 0},
		{"0", TWIN_TIE_NONE, 0},
		{"LOWEST", TWIN_TIE_NONE, 0},
		{"lowest x", TWIN_TIE_NONE, 0},
		{"4 x 1", TWIN_TIE_LIST, 1},
		{"3,1", TWIN_TIE_LIST, 10},
		{"9 4", TWIN_TIE_LIST, 2},
		{"4294967296 2", TWIN_TIE_LIST, 200},
	};
	struct table table;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const uint16_t *ranks;

		lay(&table, 4);
		table.config.auto_tie_breaker = 1;
		table.config.auto_tie_breaker_node = cases[i].text;
		start(&table, 0);
		ranks = twin_tie_ranks(table.seats[0].twin);
		assert_int_equal(table.seats[0].twin->tie, cases[i].tie);
		assert_int_equal(ranks[0] * 1000 + ranks[1] * 100 + ranks[2] * 10 + ranks[3], cases[i].ranks);
		assert_int_equal(table.seats[0].notices, cases[i].tie == TWIN_TIE_NONE);
		clear(&table);
	}
}

/* ---- quorum ---- */

static void quorum_has_eight_bits(void **state)
{
	struct table table;

	(void)state; /* votes-200-each */
	lay(&table, 3);
	table.listed[0].votes = table.listed[1].votes = table.listed[2].votes = 200;
	start_all(&table, 3);
	expect(&table, 1, 0, 200, 600, 600, 600, 45, VQ_INFO_QUORATE);
	ring(&table, 1);
	expect(&table, 1, 0, 200, 600, 600, 200, 45, VQ_INFO_QUORATE);
	clear(&table);
}

static void two_nodes_wait_for_each_other_and_then_one_is_enough(void **state)
{
	const uint32_t waits = VQ_INFO_TWONODE | VQ_INFO_WAIT_FOR_ALL;
	struct table table;

	(void)state; /* two-node */
	lay(&table, 2);
	table.config.two_node = 1;
	start_all(&table, 1);
	expect(&table, 1, 0, 1, 2, 2, 1, 1, waits);
	start_all(&table, 2);
	expect(&table, 1, 0, 1, 2, 2, 2, 1, waits | VQ_INFO_QUORATE);
	ring(&table, 1);
	ring(&table, 2);
	expect(&table, 1, 0, 1, 2, 2, 1, 1, waits | VQ_INFO_QUORATE);
	expect(&table, 2, 0, 1, 2, 2, 1, 1, waits | VQ_INFO_QUORATE);
	clear(&table);
}

static void half_is_quorate_with_the_lowest(void **state)
{
	const uint32_t breaks = VQ_INFO_AUTO_TIE_BREAKER;
	struct table table;

	(void)state; /* atb-lowest-4 */
	lay(&table, 4);
	table.config.auto_tie_breaker = 1;
	start_all(&table, 4);
	ring(&table, 3);
	ring(&table, 12);
	expect(&table, 2, 0, 1, 4, 4, 2, 3, breaks | VQ_INFO_QUORATE);
	expect(&table, 4, 0, 1, 4, 4, 2, 3, breaks);
	ring(&table, 15);
	ring(&table, 5);
	ring(&table, 10);
	expect(&table, 3, 0, 1, 4, 4, 2, 3, breaks | VQ_INFO_QUORATE);
	expect(&table, 2, 0, 1, 4, 4, 2, 3, breaks);
	clear(&table);
}

static void window_is_over(struct table *table, uint32_t group)
{
	for (uint32_t i = 0; i < NODES; i++)
		if (group >> i & 1)
			fire(table, i, VQ_TIMER_LAST_MAN_STANDING);
}

static void the_last_man_standing_window_lowers_expected_votes(void **state)
{
	const uint32_t stands = VQ_INFO_LAST_MAN_STANDING | VQ_INFO_QUORATE;
	struct table table;

	(void)state; /* lms-8-chain */
	lay(&table, 8);
	table.config.last_man_standing = 1;
	start_all(&table, 8);
	ring(&table, 0x1f);
	expect(&table, 1, 0, 1, 8, 8, 5, 5, stands);
	window_is_over(&table, 0x1f);
	expect(&table, 1, 0, 1, 5, 5, 5, 3, stands);
	ring(&table, 7);
	expect(&table, 1, 0, 1, 5, 5, 3, 3, stands);
	window_is_over(&table, 7);
	expect(&table, 1, 0, 1, 3, 3, 3, 2, stands);
	ring(&table, 3);
	window_is_over(&table, 3);
	expect(&table, 1, 0, 1, 2, 2, 2, 2, stands);
	ring(&table, 1);
	window_is_over(&table, 1);
	expect(&table, 1, 0, 1, 2, 2, 1, 2, VQ_INFO_LAST_MAN_STANDING);
	clear(&table);
}

static void a_node_that_leaves_takes_its_vote_along(void **state)
{
	const uint32_t shrinks = VQ_INFO_ALLOW_DOWNSCALE | VQ_INFO_QUORATE;
	static const uint32_t totals[] = {4, 3, 2};
	struct table table;

	(void)state; /* downscale-5 */
	lay(&table, 5);
	table.config.allow_downscale = 1;
	start_all(&table, 5);
	for (uint32_t i = 0; i < 3; i++) {
		struct twin_acts acts = {0};

		twin_leave(table.seats[4 - i].twin, &acts);
		take(&table, 4 - i, &acts);
		hear(&table);
		ring(&table, (1u << (4 - i)) - 1);
		expect(&table, 1, 0, 1, totals[i], totals[i], totals[i], 3,
		       i < 2 ? shrinks : VQ_INFO_ALLOW_DOWNSCALE);
	}
	clear(&table);
}

/* ---- calls ---- */

static void setexpected_refuses_what_would_cost_quorum(void **state)
{
	static const struct {
		uint32_t votes;
		int error;
		uint32_t expected, quorum;
	} cases[] = {
		{0, 7, 4, 3}, {1, 7, 4, 3}, {3, 7, 4, 3}, {4, 1, 4, 3},   {5, 1, 5, 3},
		{6, 1, 6, 4}, {7, 1, 7, 4}, {8, 7, 7, 4}, {100, 7, 7, 4}, {UINT32_MAX, 1, UINT32_MAX, 3},
	};
	struct table table;

	(void)state; /* setexpected-limits */
	lay(&table, 4);
	start_all(&table, 4);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct vq_request request = {.op = VQ_OP_SETEXPECTED, .votes = cases[i].votes};

		assert_int_equal(ask(&table, 1, &request), cases[i].error);
		expect(&table, 1, 0, 1, cases[i].expected, cases[i].expected, 4, cases[i].quorum, VQ_INFO_QUORATE);
	}
	clear(&table);
}

static void setvotes_raises_expected_votes(void **state)
{
	static const struct {
		uint32_t of, votes;
		int error;
		uint32_t total, expected, quorum; /* as node 1 has them */
	} cases[] = {
		{2, 0, 1, 3, 4, 3},      {2, 1, 1, 4, 4, 3},        {2, 2, 1, 5, 5, 3},
		{2, 5, 1, 8, 8, 5},      {2, 100, 1, 103, 103, 52}, {2, UINT32_MAX, 7, 103, 103, 52},
		{3, 7, 1, 109, 109, 55}, {9, 1, 17, 109, 109, 55},  {0, 3, 1, 109, 112, 57},
	};
	struct table table;

	(void)state; /* setvotes-limits */
	lay(&table, 4);
	start_all(&table, 4);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct vq_request request = {.op = VQ_OP_SETVOTES, .nodeid = cases[i].of, .votes = cases[i].votes};

		assert_int_equal(ask(&table, 0, &request), cases[i].error);
		expect(&table, 1, 0, 1, cases[i].expected, cases[i].expected, cases[i].total, cases[i].quorum,
		       VQ_INFO_QUORATE);
	}
	expect(&table, 1, 2, 100, 4, 112, 109, 57, VQ_INFO_QUORATE);
	clear(&table);
}

static void a_second_trackstart_is_refused_with_a_snapshot(void **state)
{
	const struct vq_request first = {.op = VQ_OP_TRACKSTART, .flags = VQ_TRACK_CHANGES_ONLY};
	const struct vq_request second = {.op = VQ_OP_TRACKSTART, .flags = VQ_TRACK_CURRENT, .context = 2};
	struct table table;

	(void)state; /* flags-all-values */
	lay(&table, 1);
	start_all(&table, 1);
	assert_int_equal(ask(&table, 0, &first), VQ_OK);
	assert_int_equal(table.seats[0].told, 0);
	assert_int_equal(ask(&table, 0, &second), VQ_ERR_EXIST);
	assert_int_equal(table.seats[0].told, 2);
	clear(&table);
}

/* ---- the device ---- */

static struct vq_request device_call(const struct table *table, uint32_t node, enum vq_op op, const char *name)
{
	struct vq_request request = {
		.op = op, .ring = table->seats[node].twin->ring, .cast_vote = 1, .allow = 1, .new_name = "qe"};

	strcpy(request.name, name);
	return request;
}

static void lay_device(struct table *table)
{
	lay(table, 2);
	table->config.device_model = "net";
	table->config.device_votes = 1;
	table->config.given = VQ_KEY_DEVICE_VOTES;
	start_all(table, 2);
}

static void device_calls_are_checked_in_order(void **state)
{
	static const struct {
		uint32_t node;
		enum vq_op op;
		const char *name;
		int error;
	} cases[] = {
		{0, VQ_OP_QDEVICE_POLL, "qd", 12},        {0, VQ_OP_QDEVICE_UNREGISTER, "qd", 12},
		{0, VQ_OP_QDEVICE_UPDATE, "qd", 12},      {0, VQ_OP_QDEVICE_MASTER_WINS, "qd", 12},
		{0, VQ_OP_QDEVICE_REGISTER, "qd", 1},     {0, VQ_OP_QDEVICE_REGISTER, "qd", 1},
		{0, VQ_OP_QDEVICE_REGISTER, "other", 14}, {1, VQ_OP_QDEVICE_REGISTER, "other", 14},
		{1, VQ_OP_QDEVICE_REGISTER, "qd", 1},     {0, VQ_OP_QDEVICE_POLL, "other", 7},
		{0, VQ_OP_QDEVICE_POLL, "qd", 1},         {0, VQ_OP_QDEVICE_MASTER_WINS, "other", 7},
		{0, VQ_OP_QDEVICE_MASTER_WINS, "qd", 1},  {0, VQ_OP_QDEVICE_UPDATE, "other", 7},
		{0, VQ_OP_QDEVICE_UPDATE, "qd", 1},       {0, VQ_OP_QDEVICE_UNREGISTER, "qd", 7},
		{0, VQ_OP_QDEVICE_UNREGISTER, "qe", 1},
	};
	struct vq_request stale;
	struct table table;

	(void)state; /* qdevice-api-errors */
	lay_device(&table);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct vq_request request = device_call(&table, cases[i].node, cases[i].op, cases[i].name);

		assert_int_equal(ask(&table, cases[i].node, &request), cases[i].error);
	}
	stale = device_call(&table, 1, VQ_OP_QDEVICE_POLL, "other");
	stale.ring.seq--;
	assert_int_equal(ask(&table, 1, &stale), VQ_ERR_MESSAGE_ERROR);
	expect(&table, 1, 0, 1, 3, 3, 2, 2, VQ_INFO_QUORATE);
	expect(&table, 2, 0, 1, 3, 3, 2, 2, VQ_INFO_QUORATE | VQ_INFO_QDEVICE_REGISTERED);
	clear(&table);
}

static void a_device_votes_and_holds_the_sync(void **state)
{
	const uint32_t casts = VQ_INFO_QDEVICE_REGISTERED | VQ_INFO_QDEVICE_ALIVE | VQ_INFO_QDEVICE_CAST_VOTE;
	struct vq_request request;
	struct table table;

	(void)state; /* qdevice-2-nodes */
	lay_device(&table);
	expect(&table, 1, 0, 1, 3, 3, 2, 2, VQ_INFO_QUORATE);
	request = device_call(&table, 0, VQ_OP_QDEVICE_REGISTER, "qd");
	assert_int_equal(ask(&table, 0, &request), VQ_OK);
	request = device_call(&table, 0, VQ_OP_QDEVICE_POLL, "qd");
	assert_int_equal(ask(&table, 0, &request), VQ_OK);
	expect(&table, 1, 0, 1, 3, 3, 3, 2, VQ_INFO_QUORATE | casts);
	ring(&table, 1);
	assert_false(table.seats[0].processed);
	request = device_call(&table, 0, VQ_OP_QDEVICE_POLL, "qd");
	assert_int_equal(ask(&table, 0, &request), VQ_OK);
	assert_true(table.seats[0].processed);
	expect(&table, 1, 0, 1, 3, 3, 2, 2, VQ_INFO_QUORATE | casts);
	clear(&table);
}

static void a_silent_device_loses_its_vote(void **state)
{
	struct vq_request request;
	struct table table;

	(void)state; /* qdevice-2-nodes */
	lay_device(&table);
	request = device_call(&table, 0, VQ_OP_QDEVICE_REGISTER, "qd");
	ask(&table, 0, &request);
	request = device_call(&table, 0, VQ_OP_QDEVICE_POLL, "qd");
	ask(&table, 0, &request);
	ring(&table, 1);
	fire(&table, 0, VQ_TIMER_DEVICE);
	assert_true(table.seats[0].processed);
	expect(&table, 1, 0, 1, 3, 3, 1, 2, VQ_INFO_QDEVICE_REGISTERED);
	clear(&table);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_record_without_a_larger_one_goes_before_the_last),
		cmocka_unit_test(a_configuration_is_refused_for_the_first_check_that_fails),
		cmocka_unit_test(a_tie_breakers_list_ends_with_what_is_no_number),
		cmocka_unit_test(quorum_has_eight_bits),
		cmocka_unit_test(two_nodes_wait_for_each_other_and_then_one_is_enough),
		cmocka_unit_test(half_is_quorate_with_the_lowest),
		cmocka_unit_test(the_last_man_standing_window_lowers_expected_votes),
		cmocka_unit_test(a_node_that_leaves_takes_its_vote_along),
		cmocka_unit_test(setexpected_refuses_what_would_cost_quorum),
		cmocka_unit_test(setvotes_raises_expected_votes),
		cmocka_unit_test(a_second_trackstart_is_refused_with_a_snapshot),
		cmocka_unit_test(device_calls_are_checked_in_order),
		cmocka_unit_test(a_device_votes_and_holds_the_sync),
		cmocka_unit_test(a_silent_device_loses_its_vote),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
