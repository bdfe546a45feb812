/*
 * The judge: sees what observers see (sim/world/observe.h), knows the scenario and the
 * documentation, and nothing of core/'s inside.
 *
 * Its state is one flat block without pointers, like the world's, so that a
 * snapshot of a run is a copy of both.
 */
#ifndef SIM_JUDGE_CHECK_H
#define SIM_JUDGE_CHECK_H

#include "sim/judge/real/waivers.h"
#include "sim/judge/warnings.h"
#include "sim/scenario/line_text.h"
#include "sim/world/observe.h"

enum rule_kind { RULE_ALWAYS, RULE_SOMETIMES, RULE_EVENTUALLY };

struct rule {
	const char *id; /* "I5", "callback-grammar", ...: stable, used in docs and reports */
	enum rule_kind kind;
	const char *says;   /* one sentence: what must hold */
	const char *source; /* manual page or "observed: RECORDING" */
};
/* All rules; a verdict names one by index. */
extern const struct rule check_rules[];
extern const uint32_t check_rule_count;
/* The index of the rule with this id; check_rule_count: there is none. */
uint32_t check_rule_find(const char *id);
/* The first version of corosync in which the rule can be exercised. */
enum vq_version check_rule_version(uint32_t rule);

/* Versions of corosync compare as numbers. A build from git after a release has that release's number plus 1. */
#define RELEASE_NUMBER(major, minor, patch) ((major)*1000000u + (minor)*10000u + (patch)*10u)

struct verdict;

/* A defect of corosync that reports/manual/defects.md describes. Its id differs from all rule ids. */
struct corosync_defect {
	const char *id, *description;
	const enum rule_number *rules; /* that it violates: a RULE_LIST() */
	bool (*explains)(const struct judge *judge, struct verdict *violation);
	const char *condition; /* what explains() tests */
	const char *expiry;    /* NULL: it tests only the present state */
	uint32_t last_version; /* that has the defect; 0: no fix is known */
	bool is_simulated;     /* the simulated daemons have it too */
};
/* A verdict names one by index; the first entry is empty. */
extern const struct corosync_defect corosync_defects[];
extern const uint32_t corosync_defect_count;
/* The index of the defect with this id; 0: there is none. */
uint32_t corosync_defect_find(const char *id);
/* No release of corosync has this defect. The jobs and findings files of votesim 2.0 name it, so the id is ignored. */
#define WITHDRAWN_DEFECT_ID "null-callbacks"

enum verdict_kind {
	VERDICT_BREACH = 1,  /* a rule was broken: a defect */
	VERDICT_HAZARD,      /* I1 or I7 was broken where the manual says it may be: hazard names which */
	VERDICT_EXPECTATION, /* what the scenario expected did not come */
	VERDICT_INERT,       /* a fault that changed nothing; no failure */
	VERDICT_VACUOUS,     /* nothing was expected, and no client was told anything; no failure */
	VERDICT_FINDING, /* not the judge's: a breach of a rule that the scenario names, see sim/stage/findings/findings.h */
	VERDICT_REMARK,  /* what a reader has to know, in `came`: real clusters do something else; no failure */
	VERDICT_UNHEARD, /* beside VERDICT_VACUOUS: where to add a tracker; no failure */
	VERDICT_WARNING, /* `came` has what happened, `why` what to write instead; see verdict_decide() */
};

enum expectation_kind {
	EXPECTED_OTHER,
	EXPECTED_QUORATE,
	EXPECTED_INQUORATE,
	EXPECTED_MEMBERS,
	EXPECTED_INFO,
	EXPECTED_SPLIT_BRAIN,
	EXPECTED_CALLBACKS,
	EXPECTED_REPLY,
	EXPECTED_REFUSAL,
	EXPECTED_LOG,
	EXPECTED_IN_TIME,
	EXPECTED_OUTPUT,
	EXPECTED_EXIT,
	EXPECTED_PROGRAM_START,
	EXPECTED_PLACEMENT,
	EXPECTED_NEVER_TWICE,
	EXPECTED_DOWNTIME,
	EXPECTED_NEVER_STALE,
	EXPECTED_EXCLUSIVE,
	EXPECTED_NEVER,
	EXPECTED_SOMETIMES,
	EXPECTED_NEEDS_QUORUM,
	EXPECTED_PROGRESS,
	EXPECTED_NO_OUTPUT,
	EXPECTED_FENCED,
	EXPECTED_DELAYED,
	EXPECTED_LIBRARY,
};

/* How a verdict about a real core compares with other runs of the same inputs (sim/stage/control_runs.h). */
enum verdict_comparison {
	VERDICT_OF_REAL_CORE = 1,  /* without it, the others are not set */
	VERDICT_IN_BUILT_IN = 2,   /* the built-in core has it too */
	VERDICT_OF_TWO_BUILDS = 4, /* it was compared with the other build of --against */
	VERDICT_IS_NEW = 8,        /* which does not have it */
};

/* Why a verdict does not fail its run. A later reason replaces an earlier one. */
enum acceptance {
	NOT_ACCEPTED,
	ACCEPTED_BY_SCENARIO, /* `findings` names its rule */
	ACCEPTED_AS_KNOWN,
	ACCEPTED_WITH_CAUSE, /* it follows from an accepted verdict */
	ACCEPTED_BY_BASELINE,
};

#define FINDING_ID_BYTES 128u

struct verdict {
	uint32_t kind;
	uint32_t rule;   /* index into check_rules; UINT32_MAX for expectations */
	uint32_t hazard; /* 1..12 for Hn, else 0 */
	uint32_t step;
	uint32_t node;    /* UINT32_MAX: none */
	uint32_t client;  /* UINT32_MAX: none */
	uint32_t warning; /* enum warning_kind */
	uint32_t defect;  /* index into corosync_defects of the one that explains it; 0: none does */
	/* With the rule and the defect, these two identify a finding. */
	uint32_t check;       /* enum real_check */
	uint32_t variant;     /* which failure mode, as the rule's own code numbers them */
	uint32_t pair[2];     /* two nodes that contradict each other; UINT32_MAX: none */
	uint32_t awaited[2];  /* of `output` and `exit`: the program; the missing text, or whether it was running */
	uint32_t programs[2]; /* 1 + each program that it is about; 0: none. Reports quote their last events. */
	/* Of the rules for requests; 0: none. Reports mark that command, and list the faults from that step on. */
	uint32_t command_plus_one, faults_from_plus_one;
	uint32_t told_bit;    /* 1 + the bit that suppresses repeats of it; 0: none does */
	uint32_t expectation; /* enum expectation_kind */
	uint32_t comparison;  /* bits of enum verdict_comparison */
	uint32_t reported_kind; /* its kind before verdict_decide(); 0: that has not seen it */
	uint32_t acceptance;    /* enum acceptance */
	bool depends_on_seed; /* the run without the seed's choices does not have it */
	/* About races: see sim/stage/races/other_outcomes.h. */
	bool is_of_other_outcome;
	bool is_unsimulated;       /* It is a warning about outcomes that only real daemons have. */
	uint32_t outcome_plus_one; /* an index into the outcomes of its result; 0: it has none there */
	uint32_t origin_plus_one;  /* an index into the verdicts of that outcome's run; 0: there is no such run */
	/* Only in the scenarios of probe: see sim/stage/findings/finding_ids.h. */
	char id[FINDING_ID_BYTES]; /* RULE:PLACE; "": it has none */
	uint32_t situations;       /* all that have preceded it */
	bool has_late_role;        /* it has learned of quorum, and has taken its role only after the loss */
	uint32_t cause_plus_one;   /* the verdict of its run from which it follows; also outside probe */
	/* Set by probe, which reports each finding once, by its best example. */
	uint32_t is_duplicate; /* another verdict is that example, or the cause of this one */
	uint32_t other_runs;   /* of an example: how many more runs have the finding */
	/* A digest of a failed expectation's variant, and of the expected and observed values. It omits what any
	 * earlier step changes: ring ids, times, and contexts that were not asked for. */
	uint64_t values;
	uint64_t time_ns;
	uint64_t violated_ns; /* if it was noticed only later, as a missed deadline is; else 0 */
	struct position at;   /* in the scenario's file: the expectation, else the step */
	char expected[512];   /* in words; several lines allowed */
	char came[512];
	char power[512]; /* of lost-write and no-restart: the power loss that it follows; "": there was none */
	char why[512]; /* a reason that is known; "": none is */
	/* Where a node's id begins in these words, a bit for each byte: people may read its name there (sim/report/words). */
	uint8_t expected_ids[512 / 8], came_ids[512 / 8], why_ids[512 / 8];
};

/* A failed expectation of no rule, step, node or client. The caller writes its text. */
struct verdict verdict_of_scenario(struct position at, uint64_t time_ns);

/* Marks the node ids in words of the world, which stand in the trace, too: ids behind the word "node". */
void remark_ids(const char *words, uint8_t ids[512 / 8]);
/* Reads the node id that begins at text[*at], and moves *at behind it. False: none begins there. */
bool verdict_text_read_id(const char *text, const uint8_t *ids, size_t *at, uint32_t *nodeid);
/* Appends to a text of `size` bytes, and keeps the marks of node ids. added_ids: may be NULL. False: it was cut. */
bool verdict_text_append(char *text, uint8_t *ids, size_t size, const char *added, const uint8_t *added_ids);

/* The moment that reports show: its events end there, and gdb opens there. */
static inline uint64_t verdict_moment_ns(const struct verdict *verdict)
{
	return verdict->violated_ns ? verdict->violated_ns : verdict->time_ns;
}

/* Has a core differed from the reference model? */
static inline bool verdict_is_difference(const struct verdict *verdict)
{
	return verdict->check == CHECK_REFERENCE_MODEL;
}

/* Has a real core differed from it? That may be on purpose, and the checker continues with the other rules. */
static inline bool verdict_is_changed_behaviour(const struct verdict *verdict)
{
	return verdict_is_difference(verdict) && verdict->comparison & VERDICT_OF_REAL_CORE;
}

/* Does a real core have it, although the built-in core does not? */
static inline bool verdict_blames_build(const struct verdict *verdict)
{
	return (verdict->comparison & (VERDICT_OF_REAL_CORE | VERDICT_IN_BUILT_IN)) == VERDICT_OF_REAL_CORE;
}

/* Is this verdict why a run failed? */
static inline bool verdict_fails(const struct verdict *verdict)
{
	return verdict->kind == VERDICT_BREACH || verdict->kind == VERDICT_EXPECTATION;
}

/* Has the checker reported it as a warning or a hazard, whatever verdict_decide() has made of it? */
static inline bool verdict_was_warning(const struct verdict *verdict)
{
	return verdict->reported_kind == VERDICT_WARNING || verdict->reported_kind == VERDICT_HAZARD;
}

/* Does the scenario declare this VERDICT_HAZARD: by `split_brain: true`, by expecting the `quorate` in question, or by
 * the hazard's number ("H2") among its tags? */
bool hazard_is_expected(const struct scenario *scenario, const struct verdict *verdict);

struct check;
struct daemon_log_line;

/* Is the block laid out for the steps from `first` on, which were added after check_init()? */
bool check_fits(const struct check *check, const struct scenario *scenario, uint32_t first);
size_t check_size(const struct scenario *scenario);
void check_init(struct check *check, const struct scenario *scenario);
/* After that, for corosync's own votequorum: the flag rules and the invariants go on when it differs from the model. */
void check_use_real_core(struct check *check);

/* Each verdict is handed to it at once; when the same rule breaks again for the same node and client it is counted, not
 * told again. */
typedef void check_report(void *ctx, const struct verdict *verdict);

/* Who judges a run, and where verdicts go. */
struct judge {
	struct check *check;
	const struct scenario *scenario;
	check_report *report;
	void *ctx; /* of report */
	/* the observation under judgement: the judge's own */
	const struct world_view *view;
	const struct observation *seen;
	const struct daemon_log_line *logged; /* only while `seen` is an OBSERVE_LOG */
	bool at_rest;                         /* the whole cluster is judged: who is out has been asked */
	bool is_sampling;                     /* between two events, for `always` and `within` */
	bool warns;                           /* report VERDICT_WARNING; searches leave it off */
};
/* The observer through whom it sees the run; the judge stays where it is. */
struct observer check_observe(struct judge *judge);

/* Lets the checker report this violation again, although it has done so once. */
void judge_allow_repeat(const struct judge *judge, const struct verdict *verdict);

/* How often a rule was put to the test in this run (coverage; "sometimes" rules). */
uint64_t check_exercised(const struct check *check, uint32_t rule);
/* How often a row of check_waivers was applied in this run. */
uint32_t check_waived(const struct check *check, uint32_t waiver);
/* Callbacks delivered so far, except to corosync-qdevice, and things compared with what the scenario expects. */
uint64_t check_callbacks(const struct check *check);
uint64_t check_expectations(const struct check *check);
struct service_evidence {   /* of the requests in checks, or of the state commands; a bit for each instance */
	uint64_t serving;   /* a command has succeeded */
	uint64_t refusing;  /* all its tries in one check have failed */
	uint64_t is_shared; /* several instances have served in one check */
};
struct request_evidence {       /* of `requests`, and of `agree` with `command` */
	uint64_t acknowledging; /* a bit for each instance that has acknowledged a request */
	uint64_t state_digest;  /* of the states of all readings, in their order */
	struct service_evidence of_requests, of_states;
	uint32_t sent, acknowledged;
	uint32_t checks_begun, checks_made;
	uint32_t readings_with_lines, readings_compared, readings_with_owed_words;
	uint32_t readings_with_copies, readings_after_power_loss; /* that have tested `copies`, and `keeps` */
	uint32_t fewest_copies, most_copies;                      /* of a word in a state that has it */
	/* Of the words that a check had shown before a power loss, at the first reading after the latest one. */
	uint32_t shown_words, surviving_words;
	uint32_t bound;      /* the fewest items of a state that has lacked a word; 0: none has */
	uint8_t has_shrunk;  /* such a state has had fewer items than an earlier one */
	uint8_t has_burst;   /* two of the requests of `at_once` have been acknowledged */
	uint8_t has_words;   /* a state has had a word */
	uint8_t has_gap;     /* a state has lacked a word, although it or another state had an older or the same one */
	uint8_t has_outgrown_loss; /* the last state lacks only what an early one did, and is far larger than that was */
	uint8_t has_effect;  /* a state has changed after a request */
	uint8_t lacks_effect; /* a state has stayed the same after one */
	uint8_t has_gap_after_power_loss; /* like has_gap, among shown_words */
};
struct client_evidence {             /* what a run has shown of its client programs */
	struct request_evidence requests;
	uint64_t tested_entries[9];  /* by enum claim_kind: a bit for each number of a claim, modulo 64 */
	uint64_t slowest_release_ns; /* from a loss until the role of `needs_quorum` was given up */
	uint64_t longest_failover_ns, longest_overlap_ns; /* with `holders: one` */
	uint32_t losses;               /* of quorum or corosync, that met a holder and lasted for `within` */
	uint32_t quorum_losses;        /* those of them in which corosync kept running */
	uint32_t exits;                /* of programs with `client_rules`, before the last step had ended */
	uint32_t kept_roles;           /* losses after which it still had the role */
	uint32_t printed_until;        /* a bit for each of the role's first `until` texts that a line has had */
	uint16_t tested_claims, untested_claims; /* a bit for each enum claim_kind */
	uint8_t has_lacked_quorum;     /* a running corosync under the role's program has lost it for `within` */
	/* With `resumes`, on a quorate node of an incomplete cluster: it has held the role; has not for `within`. */
	uint8_t has_served_incomplete, has_idled_incomplete;
	uint8_t has_given_up, has_exited_zero; /* also without `check_exits` */
	uint8_t reserved[3];
};
struct client_evidence check_client_evidence(const struct check *check);
/* The conditions of `sometimes` that have been true so far, as a bit mask. */
uint64_t check_sometimes(const struct check *check);

/* How many things does a step's `expect` compare? */
uint32_t check_compares(const struct expectation *expect);
bool check_compares_reply(const struct reply_pattern *reply);

#endif
