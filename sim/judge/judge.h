/*
 * The judge's state and how its files share it.
 *
 * One flat block without pointers: the head below, then the parts whose sizes
 * follow from the scenario, found by offsets. Streams of notifications have no
 * bound, so what is kept of them is a digest, a count and the last few.
 */
#ifndef SIM_JUDGE_JUDGE_H
#define SIM_JUDGE_JUDGE_H

#include "sim/judge/check.h"
#include "sim/judge/config_meaning.h"
#include "sim/judge/rules.h"
#include "sim/judge/unmet_item.h"
#include "sim/judge/step_history.h"
#include "sim/scenario/fault_queue.h"
#include "sim/scenario/read/keys/extra_info_key.h"

#define NOBODY UINT32_MAX
#define NEVER_NS UINT64_MAX

struct seen_file { /* what the configuration that a node runs with says of votes */
	uint64_t digest;
	uint32_t votes, expected_votes, device_votes;
	uint32_t has_device;
};

struct vote_given {             /* the vote that the server of quorum devices has given a node */
	struct vq_ring_id ring; /* for which; no node id: it has none */
	uint32_t news;          /* that the server had heard by then: struct check has the counts */
	uint32_t heuristics;    /* that the server has heard of, any number for each result */
	uint32_t connected;     /* the server hears its device */
};

/* Variants of the rule extra-info: how information was set that cannot be read. */
enum { INFO_SET_AT_REST = 1, INFO_SET_AMID_MESSAGES };

struct seen_node {
	struct seen_file file;
	struct vq_ring_id ring;
	uint64_t ring_digest; /* of the members */
	struct vote_given given;
	uint32_t info_digest, info_variant; /* of the extra information that was set here; variant 0: none is known */
	uint32_t boot;
	uint32_t rings;                   /* installed since boot */
	uint32_t last[NODE_ACTION_COUNT]; /* for step_history.c */
	uint8_t up, paused, in_sync;
	uint8_t held;        /* its device holds the sync */
	uint8_t wiped;       /* its disk will be, when it ends */
	uint8_t out;         /* judge_is_out(), while the cluster at rest is judged; 0 otherwise */
	uint8_t refusal;     /* enum vq_refusal: why it did not start; VQ_REFUSAL_COUNT: its file is refused before */
	uint8_t quorate;     /* as it last reported */
	uint8_t was_quorate; /* at some time since its start */
	uint8_t is_started;  /* and not stopped, by the steps so far; kept only for `always` */
	uint8_t is_unlisted; /* the nodelist that it has read last lacks it */
	uint8_t found;       /* of the lines that the step expects of a real daemon's log */
	uint8_t logged;      /* lines since the step began */
	uint8_t log[LOG_LINES_MAX]; /* the first of them: enum vq_notice */
};

#define RECENT 16u

enum handle_phase { HANDLE_NONE, HANDLE_OPEN, HANDLE_FINALIZED };

struct asked { /* a call that awaits its answer */
	uint64_t context;
	uint64_t info; /* digest of what the daemon has answered to getinfo */
	uint32_t verb;
	uint32_t step;
	int32_t must; /* enum vq_error that must come, by the daemon's answer; 0: it has given none */
	uint32_t reserved;
};

struct flag_state { /* of a client, for flag_rules.c */
	uint64_t context;
	uint8_t received[VQ_EXPECTED_VOTES + 1]; /* by kind, since the current input */
	uint8_t is_tracking;
	uint8_t reserved[3];
};

struct core_input {       /* the last one that any core has had, for flag_rules.c */
	uint64_t context; /* of a trackstart */
	uint32_t kind;    /* enum observation_kind */
	uint32_t node;
	uint32_t caller;                    /* of a trackstart, or NOBODY */
	uint8_t due[VQ_EXPECTED_VOTES + 1]; /* notifications that each tracker must get, by kind */
	uint8_t snapshot_due;               /* notifications that the caller must still get */
	uint8_t has_aborted;
	uint8_t reserved[6];
};

struct seen_client {
	struct flag_state flags;
	uint64_t own_context; /* context_set */
	uint64_t queued_chain, taken_chain;
	struct asked asked;
	uint32_t recent[RECENT];            /* digests of what was queued last */
	uint32_t last[CLIENT_ACTION_COUNT]; /* for step_history.c */
	uint32_t queued, taken;
	uint32_t boot; /* of the daemon it is connected to */
	uint32_t dispatch_type, dispatch_taken;
	uint32_t waiting_type; /* of a dispatch that waits while another is made; 0: none does */
	int32_t fault;         /* the pending call met this; 0: none */
	int32_t dispatch_fault;
	struct fault_queue faults; /* injected, and not used up */
	uint8_t handle;            /* enum handle_phase */
	uint8_t dispatching;       /* inside votequorum_dispatch() */
	uint8_t lost;              /* a notification's place in the stream is not known any more */
	uint8_t lingers;           /* finalized: a dispatch that waits has the connection still */
	uint8_t given_up;          /* a call met LIBRARY: the next connection ends this one */
	uint8_t reserved[7];
};

struct seen_callback { /* for the words of a failed expectation */
	uint64_t context;
	struct vq_ring_id ring;
	uint32_t kind, quorate, expected_votes, count;
	/* entries follow: check.seen_entries of them at most */
};

/* Both with at most so many entries. */
void callback_store(struct seen_callback *seen, const struct vq_notification *came, uint32_t entries);
struct vq_notification callback_load(const struct seen_callback *seen, uint32_t entries);

#define STREAM_RECORDS 24u

enum node_list_match { LISTS_OTHER_NODES, LISTS_OTHER_STATES, LISTS_SAME_STATES };

/* Of one callbacks expectation of the step under way. For callbacks_exclude, `wrong` is the first callback that matched a
 * pattern, `matched` that pattern, and the first record that callback. */
struct callback_stream {
	uint64_t wrong_ns; /* only for callbacks_exclude */
	uint32_t came;
	uint32_t matched;
	uint32_t wrong; /* 1 + index of the first that did not match */
	uint32_t rings; /* of the client's node when the step began */
	/* The pattern_field bits in which that one differs, or DIFFERENT_KIND. For callbacks_include: the same of the latest
	 * callback that has the kind of the next pattern. */
	uint32_t differs;
	uint8_t wrong_kind, kind_before; /* of that one, and of the callback before it */
	uint8_t node_list;               /* enum node_list_match, of that one */
	uint8_t is_superseded;           /* another of its kind has come since */
	uint32_t skipped;                /* callbacks before the first record, all of which have matched */
	/* By record, if it lacks entries: a bit for each pattern from `skipped` on that lists other nodes. */
	uint32_t other_nodes[STREAM_RECORDS];

	/* STREAM_RECORDS records follow */
};

struct answer_seen { /* to the step's own call */
	struct vq_info info;
	int32_t error;
	uint32_t count;
	uint64_t context;
	uint32_t came;
	uint32_t has_info;
	char wrong_extra[EXTRA_INFO_BRIEF]; /* the extra information, if it is not the expected one */
};

/* Network faults in a row that no ring has noticed. */
struct quiet_faults {
	uint64_t paths;       /* who reached whom before the first of them */
	uint64_t began_ns;    /* the first of them */
	uint64_t cut_ns;      /* since when that is not so; NEVER_NS: it is so again */
	uint64_t longest_ns;  /* that it was not so */
	uint32_t first, last; /* 1 + step; 0: there are none */
	uint32_t cuts;        /* how often it was not so for a while */
	uint32_t stays;       /* it was not so when the cluster had settled */
};

#define WARNINGS_KEPT 8u

/* What administrators have done to votes; with real daemons, since the figures last were those of the files. */
struct vote_history {
	uint8_t has_changed; /* votes or expected votes */
	uint8_t has_ring_since_change;
	uint8_t reload_gave_votes, reload_took_votes; /* to or from some node */
};

struct check {
	/* what each observation asks for */
	uint64_t active_rows; /* a bit for each row of checkers.c that takes part */
	/* What the checker can observe; see set_visibility() in check.c. */
	uint16_t sees_messages;          /* all input of each votequorum, so the reference model runs in lockstep */
	uint16_t sees_live_state : 1;    /* getinfo is current between any two events */
	uint16_t sees_exact_log : 1;     /* a node's log has only votequorum's notices, so they can be counted */
	uint16_t sees_ring_attempts : 1; /* no new ring means that no node is trying to form one */
	uint16_t sees_only_refusals : 1; /* a daemon that does not start has refused its configuration */
	uint16_t has_real_core : 1;      /* it may differ from the reference model on purpose */
	uint16_t reserved : 11;
	uint32_t twins_at;  /* what twin_comparison.c keeps */
	uint32_t groups_at; /* what real_daemon_rules.c keeps; 0: daemons are simulated */
	uint32_t real_at;   /* what real_checks.c keeps; 0: daemons are simulated */
	uint32_t nodes_at, rings_at, clients_at;
	uint32_t activity; /* grows with whatever may change what a node would answer */
	uint32_t node_count;
	uint64_t callbacks;
	uint64_t expectations;          /* things that were compared with what the scenario expects */
	uint64_t began_ns;              /* the step under way */
	uint64_t paths;                 /* who reached whom when it began, where it is a network fault */
	struct quiet_faults untold;     /* since the cluster last settled */
	struct quiet_faults unnoticed;  /* all before */
	uint64_t fault_began_ns;        /* the last step that is no `wait` */
	uint64_t warned[WARNINGS_KEPT]; /* digests of the latest warnings' kinds and places */
	uint64_t warning_count;
	uint64_t misaligned_places; /* that UBSan has reported in corosync */
	struct client_evidence evidence;
	uint64_t rested_ns;
	uint64_t remarked; /* the words of the last remark, as a number */
	uint32_t client_count;
	uint32_t words;       /* of a node set */
	uint32_t programs_at; /* what program_expectations.c keeps; 0: no real program takes part */
	uint32_t output_exclusions_at, line_order_at, fenced_at;
	uint32_t resources_at;  /* what resources.c keeps; 0: no Pacemaker runs */
	uint32_t stale_at;      /* what stale.c keeps */
	uint32_t libquorum_at;  /* what libquorum.c keeps; 0: no client links it */
	uint32_t workload_at;   /* what workload/ keeps; 0: no workload runs */
	uint32_t timed_at;      /* what over_time.c keeps; 0: the scenario has no `always` and no `within` */
	uint32_t properties_at; /* what run_properties.c keeps; 0: the scenario has no property */
	uint32_t listeners_at;  /* what warn_clients.c keeps; 0: no callbacks are expected */
	uint32_t latest_at;     /* what latest_callbacks.c keeps; 0: no `callbacks_last` */
	/* Likewise for lifecycle.c, client_rules.c, early_exit.c, needs_quorum.c and progress.c. */
	uint32_t instances_at, client_rules_at, early_exit_at, needs_quorum_at, progress_at;
	uint32_t partitions_at, holders_at, overlaps_at, readings_at, agreement_at, exit_rules_at;
	uint32_t requests_at; /* what requests/ keeps; 0: the scenario has no sender */
	uint32_t told_at, streams_at, timed_bytes, size;
	uint32_t first_stream; /* of the step under way */
	uint32_t told_words;
	uint32_t stream_count, stream_size, seen_size, seen_entries;
	uint32_t step, in_step;
	uint32_t effects;      /* since the step began: enum effect */
	uint32_t refused_bits; /* refused expectations of this step that came true */
	uint32_t refused_came; /* 1 + node */
	uint32_t rested;       /* activity when the cluster was last found at rest, at rested_ns */
	uint32_t lowered;      /* an administrator lowered expected votes, somewhere in this run */
	uint32_t cancelled;    /* wait_for_all was cancelled */
	uint32_t left_cleanly;
	uint32_t has_set_votes;         /* a setvotes has succeeded */
	uint32_t administered;          /* votes or expected votes were changed in this run */
	uint32_t split_wanted;          /* the scenario expects this split brain */
	uint32_t refusals;              /* daemons that would not start */
	uint32_t server_algorithm;      /* enum qnetd_algorithm: what its devices have asked for */
	uint32_t server_news;           /* what the server of quorum devices has heard that bears on its votes */
	uint32_t server_ended;          /* for step_history.c */
	uint32_t warned_notices;        /* for warn_settings.c */
	uint32_t aborted_while_quorate; /* the cause of the built-in core's last abort */
	struct vote_history vote_history;
	struct answer_seen answer;
	struct core_input input;
	char refused_text[160];
	uint32_t exercised[RULE_COUNT];
};

static inline struct seen_node *judge_node(const struct judge *judge, uint32_t node)
{
	return (struct seen_node *)(void *)((char *)judge->check + judge->check->nodes_at) + node;
}

static inline struct seen_client *judge_client(const struct judge *judge, uint32_t client)
{
	return (struct seen_client *)(void *)((char *)judge->check + judge->check->clients_at) + client;
}

static inline uint32_t judge_id(const struct judge *judge, uint32_t node)
{
	return judge->scenario->nodes[node].nodeid;
}

/* The members of its ring, as a node set. */
static inline uint64_t *judge_ring(const struct judge *judge, uint32_t node)
{
	return (uint64_t *)(void *)((char *)judge->check + judge->check->rings_at) +
	       (size_t)node * judge->check->words;
}

static inline bool set_has(const uint64_t *set, uint32_t node)
{
	return (set[node / 64] >> (node % 64)) & 1;
}

static inline void set_add(uint64_t *set, uint32_t node)
{
	set[node / 64] |= UINT64_C(1) << (node % 64);
}

#define DIGEST_FACTOR UINT64_C(0x9e3779b97f4a7c15)

static inline uint64_t digest_add(uint64_t digest, uint64_t value)
{
	digest = (digest ^ value) * DIGEST_FACTOR;
	return digest ^ (digest >> 32);
}

/* Of a value in a long list, to be summed up: each place has a factor of its own, so that no product waits for another. */
static inline uint64_t digest_at(uint32_t place, uint64_t value)
{
	return value * (DIGEST_FACTOR * (2 * (uint64_t)place + 1));
}

static inline bool ring_equal(struct vq_ring_id a, struct vq_ring_id b)
{
	return a.seq == b.seq && a.nodeid == b.nodeid;
}

static inline void judge_exercise(const struct judge *judge, enum rule_number rule)
{
	judge->check->exercised[rule]++;
}

static inline bool quirk_on(const struct judge *judge, enum vq_quirk quirk)
{
	return !((judge->scenario->quirks_off >> quirk) & 1);
}

/* The step that is under way, NULL when the scenario has none such. */
static inline const struct step *judge_step(const struct judge *judge, uint32_t step)
{
	return step < judge->scenario->step_count ? &judge->scenario->steps[step] : NULL;
}

/* A step of `expect` alone. It also checks what the steps before it, back to the last with a verb, left unchecked. */
static inline bool is_bare_expect(const struct scenario *scenario, uint32_t step)
{
	return step > 0 && step < scenario->step_count &&
	       (scenario->steps[step].verb == VERB_NONE || scenario->steps[step].extends_period);
}

/* Does it take the client's callbacks, so that a bare `expect` after it sees only later ones? */
static inline bool takes_callbacks(const struct callbacks_expected *expected)
{
	return expected->key == EXPECT_CALLBACKS || expected->key == EXPECT_CALLBACKS_INCLUDE;
}

static inline bool expects_callbacks_of(const struct expectation *expect, uint32_t client)
{
	for (uint32_t i = 0; i < expect->callbacks_count; i++)
		if (expect->callbacks[i].client == client && takes_callbacks(&expect->callbacks[i]))
			return true;
	return false;
}

bool judge_ask_out(const struct judge *judge, uint32_t node);
/* Is it paused, or has its ring been lost to a path that is cut in one direction? What it sends waits. */
static inline bool judge_is_out(const struct judge *judge, uint32_t node)
{
	return judge->at_rest ? judge_node(judge, node)->out : judge_ask_out(judge, node);
}
static inline bool judge_same_ring(const struct judge *judge, uint32_t a, uint32_t b)
{
	return ring_equal(judge_node(judge, a)->ring, judge_node(judge, b)->ring);
}
struct seen_file judge_file(const struct vq_config *config, uint32_t nodeid);
/* The index of a node id, NOBODY when the scenario has none such. */
uint32_t judge_index(const struct judge *judge, uint32_t nodeid);

/* ---- verdict.c: words, and who was told already ---- */
/* False when this was told before. Then say() what and judge_tell(). */
bool judge_breach(const struct judge *judge, struct verdict *verdict, enum rule_number rule, uint32_t node,
		  uint32_t client);
/* The same for a check that decides by itself what to report. */
void judge_begin_breach(const struct judge *judge, struct verdict *verdict, enum rule_number rule, uint32_t node);
void judge_expectation(const struct judge *judge, struct verdict *verdict, enum expectation_kind kind,
		       struct position at, uint32_t node, uint32_t client);
/* These identify a failed expectation. A mode is how it failed, whatever the size of the cluster; it changes `variant`
 * and `values`. A value changes only `values`. Of a text, such as a program's output, the digits are values. */
void verdict_add_mode(struct verdict *verdict, uint64_t mode);
void verdict_add_value(struct verdict *verdict, uint64_t value);
void verdict_add_text(struct verdict *verdict, const char *text);
/* Applies waivers and known defects, and reports the verdict. False: it was waived. */
bool judge_tell(const struct judge *judge, struct verdict *verdict);
/* The id of a node in the words of a verdict: judge_tell() takes the mark before it out, and notes its place. */
#define NODE_MARK '\016'
#define NODE_ID "\016%u"
/* A breach in two fixed sentences. */
void judge_say(const struct judge *judge, enum rule_number rule, uint32_t node, uint32_t client, const char *expected,
	       const char *came);
/* The same for a rule that has several failure modes. */
void judge_say_variant(const struct judge *judge, enum rule_number rule, uint32_t variant, uint32_t node,
		       uint32_t client, const char *expected, const char *came);
/* The same for the observed notification, which its client should not have got. */
void judge_say_notification(const struct judge *judge, enum rule_number rule, uint32_t node, const char *expected);
/* The variant of a call that returned one error code instead of another. */
static inline uint32_t variant_of_errors(int expected, int got)
{
	return 1u << 16 | (uint32_t)(uint8_t)expected << 8 | (uint8_t)got;
}
void judge_note(const struct judge *judge, enum verdict_kind kind, uint32_t step, const char *expected,
		const char *came);
/* The same of a step that is over. */
void judge_note_of(const struct judge *judge, enum verdict_kind kind, uint32_t step, uint64_t time_ns,
		   const char *expected, const char *came);
/* What the world remarks; of the same words again and again only the first. */
void judge_remark(const struct judge *judge);
__attribute__((format(printf, 2, 3))) void say(char text[512], const char *format, ...);
/* The same of words as they are. */
void say_text(char text[512], const char *words);
void say_notification(char text[512], const struct judge *judge, uint32_t client,
		      const struct vq_notification *notification);
void say_set(char text[512], const struct judge *judge, const uint64_t *set);
/* "8.5 s" */
void say_seconds(char text[512], uint64_t ms);
const char *say_error(int error);
const char *say_state(uint32_t state);

/* ---- warnings.c ---- */
/* False: warnings are off, the scenario has the id among its tags, or it was reported for this place before. Otherwise
 * fill in `came`, and call warning_report(). */
bool judge_warning(const struct judge *judge, struct verdict *verdict, enum warning_kind kind, struct position at);
void warning_report(const struct judge *judge, struct verdict *verdict, const char *instead);
void warn_of_long_cut(const struct judge *judge); /* a step begins */

/* ---- warn_clients.c ---- */
size_t listeners_size(const struct scenario *scenario);
void listeners_begin(const struct judge *judge);
/* A callback that no expectation covers. */
void listeners_unchecked(const struct judge *judge);
void listeners_end(const struct judge *judge, const struct callbacks_expected *expected, uint32_t came);
void warn_of_reply(const struct judge *judge);

/* ---- conditions.c: the keys that describe the cluster at one moment, numbered in one sequence ---- */
enum truth { IS_FALSE, IS_TRUE, IS_UNKNOWN /* the node is in a sync: its answer would come after that */ };
uint32_t condition_count(const struct expectation *expect);
struct unmet_item condition_item(const struct expectation *expect, uint32_t number);
enum truth condition_truth(const struct judge *judge, const struct expectation *expect, uint32_t number);
/* Reports one that is false. */
void condition_report(const struct judge *judge, const struct expectation *expect, uint32_t number);
/* "quorum: 2, total_votes: 3" */
void say_info_pattern(char text[512], const struct info_pattern *pattern);
/* The fields that were given and differ, on both sides; they also identify the verdict. False: there are none. */
bool info_differences(struct verdict *verdict, const struct info_pattern *pattern, const struct vq_info *came,
		      char expected[512], char got[512]);

/* ---- over_time.c: always, within ---- */
size_t timed_size(const struct scenario *scenario);
void timed_begin(const struct judge *judge);
/* True: `within` is not met now. */
bool timed_sample(const struct judge *judge);
void always_end(const struct judge *judge);
void always_run_end(const struct judge *judge);
/* In place of expect_report(), for a step with `within`. */
void within_end(const struct judge *judge, const struct step *step);

/* ---- expectations.c, and the files of expect_events.h ---- */
struct expect_sizes {
	uint32_t streams, entries;
	bool is_timed;     /* there is an `always`, a `within` or a `sometimes` */
	bool keeps_latest; /* for callbacks_last, which --update may also add */
};
struct expect_sizes expect_measure(const struct scenario *scenario);
void expect_begin(const struct judge *judge);
void expect_callback(const struct judge *judge);
bool reply_answers_step(const struct observation *seen, const struct step *step);
bool log_is_of_a_notice(const char *line);
void expect_reply(const struct judge *judge);
void expect_refused(const struct judge *judge);
void expect_logged(const struct judge *judge);
/* A line of a real daemon's log. */
void expect_log_line(const struct judge *judge);
void expect_end(const struct judge *judge);
/* Have the callbacks, reply, refusals, log lines, output and exits of this step come so far? It may be a bare `expect`
 * that has not begun yet. */
bool expect_events_hold(const struct judge *judge, uint32_t step, struct unmet_item *unmet);
/* Reports each key that `within` applies to and that does not hold. */
void expect_report(const struct judge *judge, const struct step *step);

/* ---- program_expectations.c: what is expected of real programs ---- */
size_t programs_size(const struct scenario *scenario);
void programs_begin(const struct judge *judge);
void programs_before_start(const struct judge *judge);
void programs_observe(const struct judge *judge);
void programs_step_end(const struct judge *judge, const struct step *step);
bool programs_hold(const struct judge *judge, uint32_t step, struct unmet_item *unmet);
void programs_end(const struct judge *judge, const struct expectation *expect);
void programs_run_end(const struct judge *judge);
/* program-killed or program-failed */
enum warning_kind warning_of_status(uint32_t status);
/* Does a step expect the status of its latest failure? */
bool program_failure_is_expected(const struct judge *judge, uint32_t program);
/* Appends "; its last lines: ...", if it has printed any. */
void program_say_last_lines(char text[512], const struct judge *judge, uint32_t program);
/* The run has failed because a program could not be executed, which also explains why it does nothing. */
bool programs_failed_to_execute(const struct judge *judge);

/* ---- what must not be so between two nodes at any moment ---- */

struct lapse { /* it is told once, by the first step that expects otherwise while it lasts or that it began in */
	uint64_t from_ns;
	uint32_t nodes[2];
	uint32_t lasts;
	uint32_t is_untold;
};

static inline void lapse_see(struct lapse *lapse, bool is_so, uint64_t now_ns, const uint32_t nodes[2])
{
	if (is_so && !lapse->lasts && !lapse->is_untold) {
		lapse->from_ns = now_ns;
		lapse->nodes[0] = nodes[0];
		lapse->nodes[1] = nodes[1];
		lapse->is_untold = 1;
	}
	lapse->lasts = is_so;
}

/* A step begins: what has ended before it is none of its concern. */
static inline void lapse_begin(struct lapse *lapse)
{
	lapse->is_untold &= lapse->lasts;
}

/* Is there one to tell? Then it is told now. */
static inline bool lapse_take(struct lapse *lapse)
{
	bool is_untold = lapse->is_untold;

	lapse->is_untold = 0;
	return is_untold;
}

/* ---- resources.c: what is expected of Pacemaker's resources ---- */
size_t resources_size(const struct scenario *scenario);
void resources_begin(const struct judge *judge);
void resources_observe(const struct judge *judge);
/* The name of a resource that the run has had, by a number from 0; NULL: there are fewer. */
const char *resource_seen(const struct judge *judge, uint32_t number);
bool resource_runs_on(const struct judge *judge, const char *name, uint32_t node);
bool resource_is_placed(const struct judge *judge, const struct resource_pattern *pattern);
void resource_report(const struct judge *judge, const struct resource_pattern *pattern);
void resources_end(const struct judge *judge, const struct expectation *expect);

/* ---- stale.c: what is expected of the data of promotable ones ---- */
size_t stale_size(const struct scenario *scenario);
void stale_init(const struct judge *judge);
void stale_begin(const struct judge *judge);
void stale_observe(const struct judge *judge);
void stale_end(const struct judge *judge, const struct expectation *expect);

/* ---- grammar.c: the stream of one connection ---- */
void grammar_step(const struct judge *judge, const struct step *step); /* it begins */
void grammar_call(const struct judge *judge);
void grammar_reply(const struct judge *judge);
void grammar_queued(const struct judge *judge);
void grammar_taken(const struct judge *judge);
void grammar_settled(const struct judge *judge);
/* The real library drops a notification whose callback is NULL without a trace. */
bool may_consume_unseen(const struct judge *judge, uint32_t client);
/* The connection is gone: with the daemon, the handle or the process. */
void grammar_forget(struct seen_client *client);

/* ---- replies.c: what a library call answers ---- */
void replies_call(const struct judge *judge);
/* What the daemon answers. */
void replies_answer(const struct judge *judge);
void replies_reply(const struct judge *judge);

/* ---- invariants.c: the whole cluster at rest ---- */
void invariants_settled(const struct judge *judge);
void invariants_aborted(const struct judge *judge);
/* It runs on a ring that goes on, and whose sync is over. */
bool judge_stands(const struct judge *judge, uint32_t number);

/* ---- libquorum.c: what the quorum service tells and answers ---- */
size_t libquorum_size(const struct scenario *scenario);
void libquorum_observe(const struct judge *judge);
static inline bool is_of_libquorum(const struct judge *judge, uint32_t client)
{
	return client_links_libquorum(judge->scenario, client);
}

/* ---- real_daemon_rules.c: what only real daemons can break ---- */
size_t real_daemons_size(const struct scenario *scenario);
void real_daemons_observe(const struct judge *judge);
void real_daemons_settled(const struct judge *judge);

/* ---- workload/workload_checks.c: what the built-in workload observes ---- */
size_t workload_checks_size(const struct scenario *scenario);
void workload_checks_observe(const struct judge *judge);

/* ---- qnetd_checks.c: whom the server of quorum devices votes for ---- */
void qnetd_rules_observe(const struct judge *judge);

/* ---- unnoticed.c: network faults that change no ring ---- */
void unnoticed_begin(const struct judge *judge);
/* The step under way has changed no ring. False: nor has it changed any path. */
bool unnoticed_add(const struct judge *judge);
/* No ring will change for those that were added. */
void unnoticed_settled(const struct judge *judge);
void unnoticed_run_end(const struct judge *judge);

/* ---- checked.c: how much of a run was checked ---- */
void checked_run_end(const struct judge *judge);

/* ---- inert.c: faults that changed nothing ---- */
enum effect {
	EFFECT_RING = 1,
	EFFECT_UP = 2,
	EFFECT_DOWN = 4,
	EFFECT_PAUSED = 8,
	EFFECT_RESUMED = 16,
	EFFECT_DIED = 32,
};
void inert_power_lost(const struct judge *judge);
void inert_effect(const struct judge *judge, enum effect effect);
/* What becomes of the server of quorum devices. */
void inert_server(const struct judge *judge);
void inert_begin(const struct judge *judge);
void inert_end(const struct judge *judge);
void inert_run_end(const struct judge *judge);

#endif
