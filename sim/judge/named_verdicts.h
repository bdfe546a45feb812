/* The text of verdicts and remarks, with node ids replaced by node names. */
#ifndef SIM_JUDGE_NAMED_VERDICTS_H
#define SIM_JUDGE_NAMED_VERDICTS_H

#include <stdio.h>

#include "sim/judge/check.h"

/* Prints the text of an OBSERVE_REMARK. */
void remark_print(const struct scenario *scenario, const char *text, FILE *to);
struct verdict_words { /* a verdict's text with node names; owned */
	char *expected, *came, *why;
};
struct verdict_words verdict_words(const struct scenario *scenario, const struct verdict *verdict);
/*
 * For output that keeps the ids: "node 1 is db1, 3 is db3", for the named nodes in the verdict. The caller frees it.
 */
char *verdict_node_legend(const struct scenario *scenario, const struct verdict *verdict);
void verdict_words_free(struct verdict_words *words);

#endif
