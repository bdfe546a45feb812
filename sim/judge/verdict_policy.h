/* The two questions that every command asks of a verdict: does it fail the run, and has another run the same one? */
#ifndef SIM_JUDGE_VERDICT_POLICY_H
#define SIM_JUDGE_VERDICT_POLICY_H

#include "sim/judge/check.h"

struct verdict_policy {
	const struct scenario *scenario; /* for its `findings`, and the hazards that it declares; NULL in a search */
	const struct known_ids *known;   /* may be NULL */
	bool strict;
};

/*
 * Does the checker's verdict fail a run? Stores the answer in its kind, where verdict_fails() reads it: an accepted
 * violation becomes a VERDICT_FINDING, and what fails only in strict mode a VERDICT_EXPECTATION.
 */
bool verdict_decide(const struct verdict_policy *policy, struct verdict *verdict);

/*
 * For two runs of one scenario: is it the same rule, or the same expectation or warning about the same node? The step
 * and the time do not count, nor does what verdict_decide() has made of them.
 */
bool verdicts_match(const struct verdict *one, const struct verdict *other);
/* Is it the violation of a rule, whether or not that fails the run? */
bool verdict_is_violation(const struct verdict *verdict);
/* Equal for verdicts that match. */
uint64_t verdict_identity(const struct verdict *verdict);

#endif
