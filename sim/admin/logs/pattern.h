/*
 * Patterns of log messages. They ignore case. A blank is any number of blanks, * skips to the text that follows it, ^
 * is the start and $ the end. These fields fill in a fact:
 *
 * %i, %n, %o  nodeid, number and other; %h and %x are the first two in hexadecimal
 * %s, %p, %w  name, place and words
 * %l, %j, %g  lists of nodes: list, joined and left
 * %r          the id of a ring, and the nodes that joined and left it
 * %a, %f      the action of a resource, which sets detail; the result of one that has failed
 */
#ifndef SIM_ADMIN_LOGS_PATTERN_H
#define SIM_ADMIN_LOGS_PATTERN_H

#include "sim/admin/logs/fact.h"

/* A bit for each pair of adjacent characters. Most messages lack some of a pattern's, which is quick to see. */
struct signature {
	uint64_t bits[4];
};

/* record: holds the texts and lists of the fact; NULL: they are left out. */
bool pattern_matches(const char *pattern, const char *text, struct log_record *record, struct fact *fact);
struct signature signature_of_text(const char *text);
struct signature signature_of_pattern(const char *pattern);

static inline bool signature_has(const struct signature *text, const struct signature *pattern)
{
	return !((pattern->bits[0] & ~text->bits[0]) || (pattern->bits[1] & ~text->bits[1]) ||
		 (pattern->bits[2] & ~text->bits[2]) || (pattern->bits[3] & ~text->bits[3]));
}

#endif
