/* A process that uses libcpg: it joins a group, sends and queries on each cue, and ends its connection in one of many ways. */
#include <string.h>
#include <unistd.h>

#include "sim/programs/load/group_messages.h"

#define CPG_MODEL_V1 1
#define DELIVER_INITIAL_TOTEM_CONF 1
#define ITERATE_NAMES 1
#define ITERATE_ONE_GROUP 2
#define ITERATE_ALL 3
#define GROUP_PREFIX "votesim.workload" /* no program of a user joins these groups by accident */
#define VISITOR_SLOT 1u
#define CLIENTS_PER_BOOT 10000u

enum group_ending {
	LEAVES_AND_WAITS, /* for its own confchg, as cpg_leave(3) asks */
	LEAVES_AND_FINALIZES,
	LEAVES_AND_EXITS,
	FINALIZES,
	EXITS,
	GROUP_ENDINGS
};

static struct client_connection connection;
static struct group_sender sender;
static struct libcpg_name group;
static struct workload_list view;
static bool has_joined, has_left;
static bool has_change;       /* that it has not replied to */
static uint32_t replies_left; /* until the next cue */
static uint32_t changes;      /* so far */

/* Each name is a prefix of the next. The last fills the field, but for a final zero byte. */
static struct libcpg_name group_name(uint32_t number)
{
	const uint32_t prefix = sizeof GROUP_PREFIX - 1;
	struct libcpg_name name = {.length = number < 2 ? prefix + number : sizeof name.value - 1,
				   .value = GROUP_PREFIX};

	memset(name.value + prefix, '1', name.length - prefix);
	return name;
}

static bool is_own_group(const struct libcpg_name *name)
{
	return name->length == group.length && memcmp(name->value, group.value, group.length) == 0;
}

static bool list_has(const struct workload_list *list, uint32_t nodeid, uint32_t pid)
{
	for (uint32_t i = 0; i < list->count; i++)
		if (list->entries[i].nodeid == nodeid && list->entries[i].pid == pid)
			return true;
	return false;
}

/* ---- callbacks ---- */

static void check_callback_group(const struct libcpg_name *name)
{
	if (!is_own_group(name))
		report_wrong("passes only events of the group that the handle has joined", "another group's name");
}

static void on_deliver(library_handle, const struct libcpg_name *name, uint32_t nodeid, uint32_t pid, void *message,
		       size_t size)
{
	check_callback_group(name);
	report_delivery(nodeid, pid, message, size);
}

static void copy_list(struct workload_list *list, const struct workload_address *entries, size_t count)
{
	list->count = count < WORKLOAD_LIST_MAX ? (uint32_t)count : WORKLOAD_LIST_MAX;
	if (count)
		memcpy(list->entries, entries, list->count * sizeof *entries);
}

static void on_confchg(library_handle, const struct libcpg_name *name, const struct workload_address *members,
		       size_t member_count, const struct workload_address *left, size_t left_count,
		       const struct workload_address *joined, size_t joined_count)
{
	struct workload_report *report;

	check_callback_group(name);
	report = new_report(WORKLOAD_CONFCHG);
	copy_list(&report->members, members, member_count);
	copy_list(&report->left, left, left_count);
	copy_list(&report->joined, joined, joined_count);
	for (uint32_t i = 0; i < report->members.count; i++)
		report->members.entries[i].reason = 0; /* not set, says cpg_model_initialize(3) */
	send_report(report);
	view = report->members;
	has_joined |= list_has(&view, self.start.nodeid, self.pid);
	has_left |= list_has(&report->left, self.start.nodeid, self.pid);
	has_change = true;
	changes++;
}

static void on_ring(library_handle, struct library_ring ring, uint32_t count, const uint32_t *nodes)
{
	struct workload_report *report = new_report(WORKLOAD_RING);

	report->ring_nodeid = ring.nodeid;
	report->ring_seq = (uint32_t)ring.seq;
	list_nodes(&report->members, nodes, count);
	send_report(report);
}

/* ---- queries ---- */

#define QUEUED_CALLBACK_NS (20000 * MICROSECOND_NS)

static void dispatch_all_pending(void)
{
	dispatch_now(&connection);
	sleep_for(10 * MICROSECOND_NS); /* the daemon may hold more than the connection does */
	dispatch_now(&connection);
}

/* The answer is only comparable if the group has not changed since before the question. */
static void compare_with_view(const struct workload_list *answer, uint32_t changes_before)
{
	bool is_equal = answer->count == view.count;

	dispatch_all_pending();
	if (changes != changes_before || (connection.slow_ns && !self.is_finishing))
		return;
	for (uint32_t i = 0; i < view.count; i++)
		is_equal = is_equal && list_has(answer, view.entries[i].nodeid, view.entries[i].pid);
	if (!is_equal) /* the callback may be queued in the daemon, behind large messages */
		pause_for(QUEUED_CALLBACK_NS);
	if (!is_equal && changes == changes_before)
		report_wrong("lists the members of the last confchg callback", "other processes: %u instead of %u",
			     answer->count, view.count);
}

static void query_membership(void)
{
	static struct workload_list answer;
	const uint32_t changes_before = changes;
	int count = WORKLOAD_LIST_MAX;

	MUST("cpg_membership_get", libcpg.membership_get(connection.handle, &group, answer.entries, &count));
	answer.count = (uint32_t)count;
	compare_with_view(&answer, changes_before);
}

static void iterate_groups(int type)
{
	static struct workload_list answer;
	const uint32_t changes_before = changes;
	struct libcpg_entry entry;
	library_handle iterator;
	int error;

	MUST("cpg_iteration_initialize",
	     libcpg.iteration_initialize(connection.handle, type, type == ITERATE_ONE_GROUP ? &group : NULL,
					 &iterator));
	answer.count = 0;
	while ((error = RETRY("cpg_iteration_next", libcpg.iteration_next(iterator, &entry))) == VQ_OK) {
		if (is_own_group(&entry.group) && answer.count < WORKLOAD_LIST_MAX)
			answer.entries[answer.count++] = (struct workload_address){entry.nodeid, entry.pid, 0};
		else if (type == ITERATE_ONE_GROUP)
			report_wrong("returns only the group that was asked for", "another group");
	}
	expect_result(error, CS_ERR_NO_SECTIONS);
	if (type != ITERATE_NAMES)
		compare_with_view(&answer, changes_before);
	else if (answer.count != 1)
		report_wrong("returns each group's name once", "the caller's own group %u times", answer.count);
	if (chance(80)) /* cpg_finalize frees the others */
		MUST("cpg_iteration_finalize", libcpg.iteration_finalize(iterator));
}

static void query_nodeid(void)
{
	unsigned int nodeid = 0;

	MUST("cpg_local_get", libcpg.local_get(connection.handle, &nodeid));
	if (nodeid != self.start.nodeid)
		report_wrong("returns the id of the local node", "%u", nodeid);
}

static void make_query(void)
{
	uint32_t which = draw(5);

	if (which == 0)
		query_membership();
	else if (which <= ITERATE_ALL)
		iterate_groups((int)which);
	else
		query_nodeid();
}

/* ---- joining and ending ---- */

static void connect_to_cpg(void)
{
	struct libcpg_model model = {CPG_MODEL_V1, {on_deliver, on_confchg}, on_ring, DELIVER_INITIAL_TOTEM_CONF};
	const bool gets_rings = self.slot != VISITOR_SLOT || chance(75);

	if (gets_rings)
		MUST("cpg_model_initialize", libcpg.model_initialize(&connection.handle, CPG_MODEL_V1, &model, NULL));
	else
		MUST("cpg_initialize", libcpg.initialize(&connection.handle, &model.callbacks));
	watch_connection(&connection, "cpg_dispatch", libcpg.dispatch, libcpg.fd_get);
	connection.slow_ns = chance(self.mix.slow_reader) ? draw_delay_ns(200 * MILLISECOND_NS) : 0;
	sender = (struct group_sender){connection.handle,
				       self.start.boot * CLIENTS_PER_BOOT + ++self.board->connections, 0};
}

/* The daemon refuses the same process while its previous connection to the group is still being closed. */
static int try_join(bool is_rejoin)
{
	int error = libcpg.join(connection.handle, &group);

	return error == VQ_ERR_EXIST && is_rejoin ? VQ_ERR_TRY_AGAIN : error;
}

static void join_group(uint32_t number, bool is_rejoin)
{
	struct workload_report *report;

	group = group_name(number);
	has_joined = has_left = false;
	view.count = 0;
	connect_to_cpg();
	report = new_report(WORKLOAD_JOINING);
	report->client = sender.client;
	report->group = number;
	send_report(report);
	if (self.slot == VISITOR_SLOT && self.start.settings.messages && chance(10))
		send_as_outsider(&sender);
	MUST("cpg_join", try_join(is_rejoin));
}

static void report_flag(enum workload_report_kind kind, bool flag)
{
	struct workload_report *report = new_report(kind);

	report->flags = flag;
	send_report(report);
}

static uint32_t draw_burst(void)
{
	return self.mix.longest_burst ? draw_between(1, self.mix.longest_burst) : 0;
}

/* cpg_leave spins in the library until the join has come back, so only a confirmed member leaves. Returns whether the daemon has confirmed cpg_finalize. */
static bool end_connection(void)
{
	const enum group_ending ending = has_joined ? draw(GROUP_ENDINGS) : draw_between(FINALIZES, EXITS);
	bool has_finalized;

	report_flag(WORKLOAD_ENDING, ending < FINALIZES);
	sleep_for(MICROSECOND_NS); /* the checker must read this before any other node reports the effect */
	if (chance(50))
		send_burst(&sender, draw_burst());
	if (ending == EXITS && self.mix.huge_cue && chance(25))
		die_while_sending(&sender);
	if (ending < FINALIZES)
		MUST("cpg_leave", libcpg.leave(connection.handle, &group));
	if (ending == LEAVES_AND_WAITS)
		wait_until(&has_left);
	if (ending == LEAVES_AND_EXITS || ending == EXITS) {
		report_flag(WORKLOAD_GONE, false);
		_exit(0);
	}
	begin_library_call("cpg_finalize");
	connection.is_open = false;
	has_finalized = libcpg.finalize(connection.handle) == VQ_OK;
	report_flag(WORKLOAD_GONE, has_finalized);
	return has_finalized;
}

/* ---- cues ---- */

static bool is_huge_cue(const struct workload_command *cue)
{
	static uint32_t lead_ins;

	return cue->cue == CUE_BEFORE_STEP && self.slot == 0 && ++lead_ins == self.mix.huge_cue &&
	       chance(250 / self.start.node_count);
}

/* False: it ends its connection now. */
static bool act_on_cue(const struct workload_command *cue)
{
	const uint32_t churn = self.slot == VISITOR_SLOT ? 50 : self.start.settings.clients;

	replies_left = 1;
	if (is_huge_cue(cue))
		send_huge_message(&sender);
	pause_for(delay_after_ns(cue->cue));
	if (chance(churn))
		return false;
	if (chance(cue->cue == CUE_BEFORE_STEP ? 80 : 45))
		send_burst(&sender, draw_burst());
	if (has_joined && chance(10))
		make_query();
	return true;
}

/* Applications exchange their state after each change, right behind the sync. */
static void reply_to_change(void)
{
	has_change = false;
	if (!replies_left || self.is_finishing || !chance(self.mix.reply_to_change))
		return;
	replies_left--;
	send_burst(&sender, self.mix.longest_burst ? 1 + draw(2) : 0);
}

static void audit_group(void)
{
	begin_library_call("cpg_join"); /* which is not complete without its confchg */
	wait_until(&has_joined);
	query_membership();
	self.board->slots[self.slot].is_audited = true;
}

static void stay_in_group(void)
{
	struct workload_command cue;

	for (;;) {
		if (!wait_for_cue(&cue, &has_change))
			reply_to_change();
		else if (cue.cue == CUE_AUDIT)
			audit_group();
		else if (cue.cue != CUE_FINISH && !act_on_cue(&cue))
			return;
	}
}

_Noreturn void run_group_client(const struct workload_command *first_cue)
{
	uint32_t number = self.slot == 0 ? 0 : draw(self.mix.groups);

	pause_for(delay_after_ns(first_cue->cue));
	for (bool is_rejoin = false;; is_rejoin = true) {
		join_group(number, is_rejoin);
		if (chance(30)) /* before its join has come back */
			send_burst(&sender, draw_burst());
		if (self.slot == VISITOR_SLOT && chance(25))
			pause_for(chance(50) ? 0 : draw_delay_ns(6 * MILLISECOND_NS));
		else
			stay_in_group();
		/* A new connection would mistake the confchg of an unconfirmed join for its own. */
		if (!end_connection() || !has_joined || !chance(self.slot == VISITOR_SLOT ? 30 : 70))
			_exit(0);
		if (self.slot != 0 && chance(30))
			number = draw(self.mix.groups);
	}
}
