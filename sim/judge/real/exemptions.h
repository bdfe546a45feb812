/* Applies the two tables of exemptions from the rules: waivers (waivers.c) and known defects (defect_causes.c). */
#ifndef SIM_JUDGE_EXEMPTIONS_H
#define SIM_JUDGE_EXEMPTIONS_H

#include "sim/judge/judge.h"

/*
 * Returns whether a waiver applies to the subject, and counts it.
 *
 * Before a check, `violation` is NULL. After one, a waived violation becomes a warning, or gets kind 0 if there is
 * nothing more to report. Any other violation gets the known defect that explains it, if one does.
 */
bool exemptions_apply(const struct judge *judge, const struct check_subject *subject, struct verdict *violation);

static inline bool subject_is_waived(const struct judge *judge, struct check_subject subject)
{
	return judge->check->real_at && exemptions_apply(judge, &subject, NULL);
}

/* For a check of the whole cluster. */
static inline bool check_is_waived(const struct judge *judge, enum real_check check)
{
	return subject_is_waived(judge, (struct check_subject){.check = check});
}

#endif
