/* The two questions that every command asks of a verdict: does it fail the run, and has another run the same one? */
#ifndef SIM_JUDGE_VERDICT_POLICY_H
#define SIM_JUDGE_VERDICT_POLICY_H

#include "sim/judge/check.h"

/* Which warnings and hazards fail a run. Violations and failed expectations always do. */
enum strictness {
	STRICTNESS_DEFAULT, /* undeclared hazards, and all warnings except those that are no error of the user */
	STRICTNESS_STRICT,  /* those too */
	STRICTNESS_SEARCH,  /* a search has added steps, so only the warnings about what a program has done */
	STRICTNESS_NONE,    /* none yet: the caller reads the warnings and hazards, and decides later */
};

struct verdict_policy {
	const struct scenario *scenario; /* for its `findings`, and the hazards that it declares; NULL in a search */
	const struct known_ids *known;   /* may be NULL */
	enum strictness strictness;
};

/*
 * Does the checker's verdict fail a run? Stores the answer in its kind, where verdict_fails() reads it: an accepted
 * violation becomes a VERDICT_FINDING, and a warning or hazard that fails a VERDICT_EXPECTATION.
 */
bool verdict_decide(const struct verdict_policy *policy, struct verdict *verdict);
/* The only function that turns a verdict into an accepted finding. For a counted verdict, use run_result_accept(). */
void verdict_accept(struct verdict *verdict, enum acceptance reason);
/* The answer of verdict_decide() in a search, where only --known can accept a violation. The verdict stays as it is. */
bool verdict_fails_search(const struct known_ids *known, const struct verdict *verdict);
/* The one that stands for a run: what `known` accepts hides no other, nor does a known defect. NULL: there is none. */
const struct verdict *worst_violation(const struct known_ids *known, const struct verdict *verdicts, uint32_t count);
/* Is it the violation of a rule, whether or not that fails the run? */
bool verdict_is_violation(const struct verdict *verdict);
/* Is it a failure of a step's `expect`, or of the top-level `always`? */
bool verdict_is_of_expectation(const struct verdict *verdict);

/*
 * What tells two failures apart; a caller names the traits that matter to it. The step and the time never count, and a
 * difference from the reference model is never the same as another violation.
 */
enum failure_trait {
	/* For two runs of one scenario: the rule, or the expectation or warning and its node. What verdict_decide() has
	 * made of them does not count. */
	BY_PLACE = 1,
	BY_RULE = 2,    /* the rule; whether it is a defect, a hazard or an expectation; which hazard */
	BY_SYMPTOM = 4, /* how an expectation fails: a program that prints nothing, or one that never started */
	BY_DEFECT = 8,  /* the known defect that explains it; without one, each assertion is a defect of its own */
	BY_BUILDS =
		16,    /* which builds have it; between two builds, one known defect may be gone and another remain */
	BY_CHECK = 32, /* the failure mode, as the rule's own code numbers them */
	BY_VALUES = 64, /* the expected and observed values of an expectation */

	SAME_VIOLATION = BY_RULE | BY_BUILDS,               /* one finding of an exhaustive search */
	SAME_CAUSE = SAME_VIOLATION | BY_DEFECT | BY_CHECK, /* one finding of a random search; shrinking keeps it */
};

/* Equal for the verdicts that agree in these bits of enum failure_trait. */
uint64_t verdict_identity(const struct verdict *verdict, uint32_t traits);
bool verdicts_match(const struct verdict *one, const struct verdict *other, uint32_t traits);

#endif
