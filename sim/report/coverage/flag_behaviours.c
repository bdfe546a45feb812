/*
 * votequorum_trackstart(3) names the flags but does not define them. Where it is silent, the source is a recording of
 * real daemons in harness/conform/truth.
 */
#include "sim/report/coverage/flag_behaviours.h"

#include <stdcountof.h>

#include "core/votequorum.h"

#define CURRENT VQ_TRACK_CURRENT
#define CHANGES VQ_TRACK_CHANGES
#define CHANGES_ONLY VQ_TRACK_CHANGES_ONLY

#define MAN_MEMBERSHIP "votequorum_trackstart(3): every time the voting configuration changes"
#define MAN_QUORUM "votequorum_trackstart(3): every time ... the quorum status change"
#define MAN_EXPECTED "votequorum_trackstart(3): every time ... the expected votes changes"
#define MAN_CONTEXT "votequorum_trackstart(3): the context option allows one to set a tracking context"
#define MAN_OR "votequorum_trackstart(3): values can be bitwise-or'd"
#define MAN_NODELIST \
	"votequorum_initialize(3): the 'nodelist' callback is sent at the start of a cluster state transition"
#define MAN_STOP "votequorum_trackstop(3): disable callbacks notification"
#define ALL_VALUES "observed: flags-all-values"
#define EXPECTED_CHANGE "observed: flags-expected-votes-change"
#define TWICE "observed: flags-twice-other-context"
#define STOP_START "observed: flags-stop-start-again"

const struct flag_behaviour flag_behaviours[] = {
	{"current-snapshot", CURRENT, OUTCOME_SNAPSHOT,
	 "CURRENT delivers one snapshot at trackstart: a nodelist callback, then a quorum callback.", ALL_VALUES},
	{"current-context", CURRENT, OUTCOME_SNAPSHOT_CONTEXT,
	 "CURRENT delivers its snapshot with the non-zero context that trackstart was given.", MAN_CONTEXT},
	{"current-no-membership", CURRENT, OUTCOME_NO_MEMBERSHIP,
	 "CURRENT alone delivers nothing at a later membership change.", ALL_VALUES},
	{"current-no-quorum", CURRENT, OUTCOME_NO_QUORUM,
	 "CURRENT alone delivers nothing at a later change of quorum.",
	 "inferred from flags-all-values: CURRENT alone starts no tracking"},
	{"current-no-expected-votes", CURRENT, OUTCOME_NO_EXPECTED_VOTES,
	 "CURRENT alone delivers nothing at a later change of expected votes.", EXPECTED_CHANGE},
	{"current-second-trackstart", CURRENT, OUTCOME_SECOND_SNAPSHOT,
	 "CURRENT alone can be repeated: each trackstart returns CS_OK and delivers a snapshot.", ALL_VALUES},
	{"current-trackstop", CURRENT, OUTCOME_STOP_REFUSED,
	 "CURRENT alone does not start tracking, so trackstop returns CS_ERR_NOT_EXIST.", ALL_VALUES},
	{"changes-snapshot", CHANGES, OUTCOME_SNAPSHOT,
	 "CHANGES delivers one snapshot at trackstart: a nodelist callback, then a quorum callback.", ALL_VALUES},
	{"changes-join", CHANGES, OUTCOME_JOIN,
	 "CHANGES delivers a nodelist callback, then a quorum callback, when a node joins.", MAN_MEMBERSHIP},
	{"changes-leave", CHANGES, OUTCOME_LEAVE,
	 "CHANGES delivers a nodelist callback, then a quorum callback, when a node leaves or fails.",
	 MAN_MEMBERSHIP},
	{"changes-quorum-lost", CHANGES, OUTCOME_QUORUM_LOST, "CHANGES delivers a loss of quorum.", MAN_QUORUM},
	{"changes-quorum-gained", CHANGES, OUTCOME_QUORUM_GAINED, "CHANGES delivers a gain of quorum.", MAN_QUORUM},
	{"changes-quorum-alone", CHANGES, OUTCOME_QUORUM_ALONE,
	 "CHANGES delivers no nodelist callback when quorum changes and the membership does not.", MAN_NODELIST},
	{"changes-expected-votes", CHANGES, OUTCOME_EXPECTED_VOTES, "CHANGES delivers a change of expected votes.",
	 MAN_EXPECTED},
	{"changes-context", CHANGES, OUTCOME_CHANGE_CONTEXT,
	 "CHANGES delivers a change with the non-zero context that trackstart was given.", MAN_CONTEXT},
	{"changes-second-trackstart", CHANGES, OUTCOME_START_REFUSED,
	 "While CHANGES is tracking, a second trackstart returns CS_ERR_EXIST.", TWICE},
	{"changes-trackstop", CHANGES, OUTCOME_STOPPED, "CHANGES delivers nothing at a change after trackstop.",
	 MAN_STOP},
	{"changes-after-trackstop", CHANGES, OUTCOME_RESUMED,
	 "CHANGES delivers changes again when trackstart follows trackstop.", STOP_START},
	{"changes-only-no-snapshot", CHANGES_ONLY, OUTCOME_NO_SNAPSHOT,
	 "CHANGES_ONLY delivers no snapshot at trackstart.", ALL_VALUES},
	{"changes-only-join", CHANGES_ONLY, OUTCOME_JOIN,
	 "CHANGES_ONLY delivers a nodelist callback, then a quorum callback, when a node joins.", MAN_MEMBERSHIP},
	{"changes-only-leave", CHANGES_ONLY, OUTCOME_LEAVE,
	 "CHANGES_ONLY delivers a nodelist callback, then a quorum callback, when a node leaves or fails.",
	 MAN_MEMBERSHIP},
	{"changes-only-quorum-lost", CHANGES_ONLY, OUTCOME_QUORUM_LOST, "CHANGES_ONLY delivers a loss of quorum.",
	 MAN_QUORUM},
	{"changes-only-quorum-gained", CHANGES_ONLY, OUTCOME_QUORUM_GAINED, "CHANGES_ONLY delivers a gain of quorum.",
	 MAN_QUORUM},
	{"changes-only-quorum-alone", CHANGES_ONLY, OUTCOME_QUORUM_ALONE,
	 "CHANGES_ONLY delivers no nodelist callback when quorum changes and the membership does not.", MAN_NODELIST},
	{"changes-only-expected-votes", CHANGES_ONLY, OUTCOME_EXPECTED_VOTES,
	 "CHANGES_ONLY delivers a change of expected votes.", MAN_EXPECTED},
	{"changes-only-context", CHANGES_ONLY, OUTCOME_CHANGE_CONTEXT,
	 "CHANGES_ONLY delivers a change with the non-zero context that trackstart was given.", MAN_CONTEXT},
	{"changes-only-second-trackstart", CHANGES_ONLY, OUTCOME_START_REFUSED,
	 "While CHANGES_ONLY is tracking, a second trackstart returns CS_ERR_EXIST.", TWICE},
	{"changes-only-trackstop", CHANGES_ONLY, OUTCOME_STOPPED,
	 "CHANGES_ONLY delivers nothing at a change after trackstop.", MAN_STOP},
	{"changes-only-after-trackstop", CHANGES_ONLY, OUTCOME_RESUMED,
	 "CHANGES_ONLY delivers changes again when trackstart follows trackstop.", STOP_START},
	{"current+changes-snapshot", CURRENT | CHANGES, OUTCOME_SNAPSHOT,
	 "CURRENT|CHANGES delivers one snapshot at trackstart, not two.", ALL_VALUES},
	{"current+changes-membership", CURRENT | CHANGES, OUTCOME_MEMBERSHIP,
	 "CURRENT|CHANGES delivers a membership change once.", MAN_OR},
	{"current+changes-quorum-lost", CURRENT | CHANGES, OUTCOME_QUORUM_LOST,
	 "CURRENT|CHANGES delivers a loss of quorum.", MAN_QUORUM},
	{"current+changes-expected-votes", CURRENT | CHANGES, OUTCOME_EXPECTED_VOTES,
	 "CURRENT|CHANGES delivers a change of expected votes.", MAN_EXPECTED},
	{"current+changes-only-snapshot", CURRENT | CHANGES_ONLY, OUTCOME_SNAPSHOT,
	 "CURRENT|CHANGES_ONLY delivers one snapshot at trackstart: a nodelist callback, then a quorum callback.",
	 ALL_VALUES},
	{"current+changes-only-membership", CURRENT | CHANGES_ONLY, OUTCOME_MEMBERSHIP,
	 "CURRENT|CHANGES_ONLY delivers a membership change once.", MAN_OR},
	{"current+changes-only-quorum-lost", CURRENT | CHANGES_ONLY, OUTCOME_QUORUM_LOST,
	 "CURRENT|CHANGES_ONLY delivers a loss of quorum.", MAN_QUORUM},
	{"current+changes-only-expected-votes", CURRENT | CHANGES_ONLY, OUTCOME_EXPECTED_VOTES,
	 "CURRENT|CHANGES_ONLY delivers a change of expected votes.", MAN_EXPECTED},
	{"changes+changes-only-snapshot", CHANGES | CHANGES_ONLY, OUTCOME_SNAPSHOT,
	 "CHANGES|CHANGES_ONLY delivers a snapshot at trackstart: CHANGES_ONLY does not suppress it.", ALL_VALUES},
	{"changes+changes-only-membership", CHANGES | CHANGES_ONLY, OUTCOME_MEMBERSHIP,
	 "CHANGES|CHANGES_ONLY delivers a membership change once.", MAN_OR},
	{"all-snapshot", CURRENT | CHANGES | CHANGES_ONLY, OUTCOME_SNAPSHOT,
	 "All three flags deliver one snapshot at trackstart, not two.", ALL_VALUES},
	{"all-membership", CURRENT | CHANGES | CHANGES_ONLY, OUTCOME_MEMBERSHIP,
	 "All three flags deliver a membership change once.", MAN_OR},
	{"none-no-snapshot", 0, OUTCOME_NO_SNAPSHOT,
	 "Without a flag, trackstart returns CS_OK and delivers no snapshot.", ALL_VALUES},
	{"none-no-membership", 0, OUTCOME_NO_MEMBERSHIP,
	 "Without a flag, nothing is delivered at a membership change.", ALL_VALUES},
};
_Static_assert(countof(flag_behaviours) == FLAG_BEHAVIOUR_COUNT, "the count is up to date");

#define NEXT "corosync 3.2.0"

const struct flag_behaviour next_behaviours[] = {
	{"current-extra-info-snapshot", CURRENT, OUTCOME_EXTRA_SNAPSHOT,
	 "CURRENT ends its snapshot with the extra information of each node that has any.", NEXT},
	{"current-no-extra-info", CURRENT, OUTCOME_NO_EXTRA,
	 "CURRENT delivers nothing when extra information is set or cleared.", NEXT},
	{"changes-extra-info-snapshot", CHANGES, OUTCOME_EXTRA_SNAPSHOT,
	 "CHANGES ends its snapshot with the extra information of each node that has any.", NEXT},
	{"changes-extra-info-set", CHANGES, OUTCOME_EXTRA_SET,
	 "CHANGES delivers extra information that a device publishes.", NEXT},
	{"changes-extra-info-cleared", CHANGES, OUTCOME_EXTRA_CLEARED,
	 "CHANGES delivers size 0 when extra information is cleared.", NEXT},
	{"changes-only-no-extra-info-snapshot", CHANGES_ONLY, OUTCOME_NO_EXTRA_SNAPSHOT,
	 "CHANGES_ONLY does not deliver existing extra information at trackstart.", NEXT},
	{"changes-only-extra-info-set", CHANGES_ONLY, OUTCOME_EXTRA_SET,
	 "CHANGES_ONLY delivers extra information that a device publishes.", NEXT},
	{"changes-only-extra-info-cleared", CHANGES_ONLY, OUTCOME_EXTRA_CLEARED,
	 "CHANGES_ONLY delivers size 0 when extra information is cleared.", NEXT},
};
_Static_assert(countof(next_behaviours) == NEXT_BEHAVIOUR_COUNT, "the count is up to date");

const char *flag_value_name(uint32_t flags)
{
	static const char *const names[] = {
		[0] = "no flag",
		[CURRENT] = "CURRENT",
		[CHANGES] = "CHANGES",
		[CHANGES_ONLY] = "CHANGES_ONLY",
		[CURRENT | CHANGES] = "CURRENT|CHANGES",
		[CURRENT | CHANGES_ONLY] = "CURRENT|CHANGES_ONLY",
		[CHANGES | CHANGES_ONLY] = "CHANGES|CHANGES_ONLY",
		[CURRENT | CHANGES | CHANGES_ONLY] = "all three flags",
	};

	return names[flags];
}

struct flag_group flag_group_at(uint32_t first)
{
	struct flag_group group = {.first = first};

	for (uint32_t i = first; i < FLAG_BEHAVIOUR_COUNT && flag_behaviours[i].flags == flag_behaviours[first].flags;
	     i++) {
		group.name = flag_value_name(flag_behaviours[i].flags);
		group.count++;
	}
	return group;
}
