/*
 * Checkers see an observation in the order of their rows: first what is owed from before, then the stream of a connection,
 * last what the observation changes. So the rows above cluster_observe() see the nodes as they were until now.
 */
#include "sim/judge/checkers.h"

#include <stdcountof.h>

#include "sim/judge/cluster_state.h"
#include "sim/judge/flag_rules.h"
#include "sim/judge/injected_faults.h"
#include "sim/judge/judge.h"
#include "sim/judge/latest_callbacks.h"
#include "sim/judge/model/twin_comparison.h"
#include "sim/judge/pacemaker/fenced_nodes.h"
#include "sim/judge/pacemaker/resource_claims.h"
#include "sim/judge/programs/agreement.h"
#include "sim/judge/programs/client_rules.h"
#include "sim/judge/programs/early_exit.h"
#include "sim/judge/programs/exit_rules.h"
#include "sim/judge/programs/holders.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/line_order.h"
#include "sim/judge/programs/needs_quorum.h"
#include "sim/judge/programs/output_exclusions.h"
#include "sim/judge/programs/progress.h"
#include "sim/judge/programs/quorate_partitions.h"
#include "sim/judge/programs/quorum_readings.h"
#include "sim/judge/programs/role_overlaps.h"
#include "sim/judge/programs/run_properties.h"
#include "sim/judge/real/real_checks.h"
#include "sim/judge/requests/request_checker.h"
#include "sim/judge/sanitizer_rules.h"

/* This does not compile for an event that has no bit of its own. */
#define ON(kind) (sizeof(char[OBSERVE_##kind < OBSERVE_SENT ? 1 : -1]) * (UINT64_C(1) << OBSERVE_##kind))
#define ON_CORE_ANSWER (UINT64_C(1) << EVENT_BIT_CORE_ANSWER)
#define ON_RANGE(first, last) (2 * ON(last) - ON(first))
#define ON_INSTANCE_LOG (UINT64_C(1) << EVENT_INSTANCE_LOG)
#define ON_DAEMONS (~ON_INSTANCE_LOG)                        /* everything else */
#define ON_VISIBLE ((UINT64_C(1) << EVENT_BIT_INTERNAL) - 1) /* from outside a daemon */
#define ON_PROGRAMS (ON_RANGE(PROGRAM_STARTED, LOG) | ON_INSTANCE_LOG)
#define ON_INSTANCE (ON_RANGE(PROGRAM_STARTED, PROGRAM_ENDED) | ON_INSTANCE_LOG)
#define STATE(name) .state = offsetof(struct check, name##_at)

const struct checker checkers[] = {
	{ON_VISIBLE, client_rules_observe, STATE(client_rules), .size = client_rules_size,
	 .count_claims = client_rules_count, .was_tested = client_rules_were_tested, .claim = CLAIM_CLIENT_RULES},
	{ON_VISIBLE, quorate_partitions_observe, STATE(partitions), .size = quorate_partitions_size},
	{ON_VISIBLE, role_overlaps_observe, STATE(overlaps), .size = role_overlaps_size},
	{ON_VISIBLE, holders_observe, STATE(holders), .size = holders_size, .count_claims = needs_quorum_count,
	 .was_tested = holders_were_tested, .claim = CLAIM_HOLDERS},
	{ON_VISIBLE, agreement_observe, STATE(agreement), .size = agreement_size, .count_claims = agreement_count,
	 .was_tested = agreement_was_tested, .claim = CLAIM_AGREE},
	{ON_VISIBLE, request_checker_find_partition, STATE(requests), .size = request_checker_size,
	 .count_claims = request_claim_count, .was_tested = request_claim_was_tested, .claim = CLAIM_REQUESTS},
	{ON_VISIBLE, needs_quorum_observe, STATE(needs_quorum), .size = needs_quorum_size,
	 .count_claims = needs_quorum_count, .was_tested = needs_quorum_was_tested, .claim = CLAIM_NEEDS_QUORUM},
	{ON(CALL) | ON(REPLY) | ON(QUEUED) | ON(READ) | ON_INSTANCE, quorum_readings_observe, STATE(readings),
	 .size = quorum_readings_size},
	{ON_VISIBLE, end_causes_observe, STATE(instances), .size = lifecycle_size},
	{ON_VISIBLE, early_exit_observe, STATE(early_exit), .size = early_exit_size},
	{ON_PROGRAMS | ON(STEP_BEGIN), properties_advance_clock, STATE(properties), WITH_PROPERTIES, properties_size,
	 properties_init, exclusive_count, exclusive_was_tested, CLAIM_EXCLUSIVE},
	{ON(PROGRAM_STARTED), programs_before_start, STATE(programs), .size = programs_size},

	{ON_VISIBLE, lifecycle_observe, STATE(instances)},
	{ON_INSTANCE, client_rules_follow_instance, STATE(client_rules)},
	{ON_INSTANCE, needs_quorum_follow_instance, STATE(needs_quorum)},
	{ON_INSTANCE, early_exit_follow_instance, STATE(early_exit)},
	{ON_VISIBLE, exit_rules_observe, STATE(exit_rules), .size = exit_rules_size, .count_claims = exit_rules_count,
	 .was_tested = exit_rules_were_tested, .claim = CLAIM_CHECK_EXITS},
	{ON(REQUEST) | ON_INSTANCE_LOG, injected_faults_use, STATE(instances)},
	{ON_DAEMONS, flag_rules_observe, .traits = WITH_REAL_CORE},
	{ON_DAEMONS, twins_observe, STATE(twins), .size = twins_size, .init = twins_init},
	{ON_CORE_ANSWER, .observe = replies_answer},
	{ON(REMARK), .observe = judge_remark},
	{ON(DEVICE), .observe = inert_server},
	{ON(DEVICE), .observe = qnetd_rules_observe},
	{ON(FENCED), .observe = cluster_fenced},
	{ON(LOG), .observe = sanitizer_rules_observe},
	{ON_INSTANCE, properties_observe, STATE(properties)},
	{ON_PROGRAMS | ON(REQUEST), programs_observe, STATE(programs)},
	{ON_PROGRAMS, output_exclusions_observe, STATE(output_exclusions), .size = output_exclusions_size},
	{ON_INSTANCE, line_order_observe, STATE(line_order), .size = line_order_size},
	{ON(FENCED) | ON(STEP_BEGIN) | ON(RUN_END), fenced_observe, STATE(fenced), .size = fenced_size},
	{ON_PROGRAMS, resources_observe, STATE(resources), .size = resources_size,
	 .count_claims = resource_claims_count, .was_tested = resource_claims_were_tested, .claim = CLAIM_RESOURCES},
	{ON_DAEMONS, stale_observe, STATE(stale), .size = stale_size, .init = stale_init},
	{ON_DAEMONS, libquorum_observe, STATE(libquorum), .size = libquorum_size},
	{ON_DAEMONS, real_daemons_observe, STATE(groups), WITH_REAL_DAEMONS, .size = real_daemons_size},
	{ON_DAEMONS, workload_checks_observe, STATE(workload), .size = workload_checks_size},
	{ON_DAEMONS, real_checks_before, STATE(real), WITH_REAL_DAEMONS, .size = real_checks_size},

	{ON_RANGE(RUN_END, CLIENT_DIED), .observe = cluster_observe},
	{ON(POWER_LOST), .observe = inert_power_lost},
	{ON_PROGRAMS | ON(STEP_BEGIN) | ON(RING) | ON(PRIMARY), request_checker_follow_power, STATE(requests)},
	{ON_RANGE(NODE_UP, PRIMARY) | ON_INSTANCE | ON(SENDER), request_checker_observe, STATE(requests)},
	{ON(CALLBACK), latest_record, STATE(latest), WITH_CALLBACKS_LAST, .size = latest_size},
	{ON(CALLBACK), expect_callback, .traits = WITH_CALLBACKS},

	{ON(STEP_BEGIN), .observe = cluster_step_begin},
	{ON(STEP_BEGIN), programs_begin, STATE(programs)},
	{ON(STEP_BEGIN), resources_begin, STATE(resources)},
	{ON(STEP_BEGIN), stale_begin, STATE(stale)},
	{ON(STEP_BEGIN), timed_begin, STATE(timed), WITH_SAMPLING, .size = timed_size},
	{ON(STEP_BEGIN), listeners_begin, STATE(listeners), WITH_CALLBACKS, .size = listeners_size},
	{ON(STEP_BEGIN), .observe = cluster_apply_step},

	{ON(STEP_END), .observe = cluster_check_step},
	{ON(STEP_END), output_exclusions_step_end, STATE(output_exclusions)},
	{ON(STEP_END), always_end, STATE(timed)},
	{ON(STEP_END), .observe = cluster_step_end},

	{ON(RUN_END), always_run_end, STATE(timed)},
	{ON(RUN_END), properties_run_end, STATE(properties)},
	{ON_VISIBLE, progress_observe, STATE(progress), .size = progress_size, .init = progress_init,
	 .count_claims = progress_count, .was_tested = progress_was_tested, .claim = CLAIM_PROGRESS},
	{ON(RUN_END), checkers_report_untested, STATE(programs)},
	{ON(RUN_END), programs_run_end, STATE(programs)},
	{ON(RUN_END), .observe = sanitizer_rules_run_end},
	{ON(RUN_END), .observe = inert_run_end},
	{ON(RUN_END), .observe = checked_run_end},

	{ON_DAEMONS, real_checks_after, STATE(real)},
};
const uint32_t checker_count = countof(checkers);

_Static_assert(countof(checkers) <= 64, "a set of rows is a uint64_t");
