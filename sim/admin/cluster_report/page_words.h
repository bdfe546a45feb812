/*
 * Small pieces of text that the page and the comparison share. They live as long as the page.
 */
#ifndef SIM_ADMIN_CLUSTER_REPORT_PAGE_WORDS_H
#define SIM_ADMIN_CLUSTER_REPORT_PAGE_WORDS_H

#include <stdio.h>

#include "sim/admin/cluster_report/page.h"
#include "sim/admin/survey/survey_words.h"

/* "alpha beta", "1-16" */
const char *words_names(const struct page *page, const uint32_t *nodes, uint32_t count);
/* "nodes alpha beta" */
const char *words_nodes(const struct page *page, const uint32_t *nodes, uint32_t count);
/* "nodes delta echo"; NULL: every node has a vote, or none has. */
const char *words_without_vote(const struct page *page);
/* "node alpha", "one of nodes beta gamma": those whose crash alone costs quorum, or the others. */
const char *words_one_of(const struct page *page, const struct survive *survive, bool is_fatal);
/* "any 2 of 5", "none", "all but one" */
const char *words_survived(const struct page *page, uint32_t count, uint32_t node_count);
/* "49.5 s" */
const char *words_tenths(const struct page *page, unsigned long long tenths);
/* "3 | 2" */
const char *words_parts(const struct page *page, const struct survive_split *split);
/* Who goes on: "the 3", "nobody", ... */
const char *words_who(const struct page *page, const struct survive_split *split);
/* The same for several splits that are of one kind. */
const char *words_who_of_range(const struct survive_split *split);
bool words_same_kind(const struct survive_split *a, const struct survive_split *b);
/* The events of a way, and its variants: "2 nodes crash at once (likewise clean stops)". */
const char *words_way(const struct page *page, const struct way *way);
/* Does words_way() name every node? It does where a general description would have to tell their roles apart. */
bool words_way_is_example(const struct page *page, const struct way *way);
/* A node that is in every quorate partition, and whose partition wins whenever it has that size; else UINT32_MAX. */
uint32_t words_deciding_node(const struct page *page, const struct survive_split *split, uint32_t rank);
/* Then a number of votes is a number of nodes. */
bool words_one_vote_each(const struct page *page);
bool words_qnetd_is_on_node(const struct page *page);
/* Nothing but votes decides, so the loss of a node without one changes nothing. */
bool words_voteless_are_spare(const struct page *page);
/* What a breach is: who is quorate, or the judge's words, with names for ids. */
const char *words_came(const struct page *page, const struct way *way);
const char *words_verdict(const struct page *page, const struct verdict *verdict);
/* What a broken rule means to who runs the cluster. */
const char *words_broken(uint32_t rule);
/* "in any sequence of up to 3 failures and recoveries"; NULL: not even all single ones were tried. */
const char *words_how_far(const struct page *page, const struct ways *ways);
/* How quorum comes back. */
const char *words_back(const struct page *page, const struct way *way);
/* "all of up to 3 events" */
const char *words_depth(const struct page *page, const struct exploration *exploration);
/* Why a cluster is never quorate: "3 votes, but quorum is 4". */
const char *words_lack_of_votes(const struct page *page);

#endif
