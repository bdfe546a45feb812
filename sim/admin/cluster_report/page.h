/*
 * The page for administrators: what failures do to a cluster, asked of nothing but its
 * configuration. What it says does not depend on the time or the machine.
 */
#ifndef SIM_ADMIN_CLUSTER_REPORT_PAGE_H
#define SIM_ADMIN_CLUSTER_REPORT_PAGE_H

#include <stdio.h>

#include "sim/base/text.h"
#include "sim/judge/known_ids.h"
#include "sim/admin/survey/page_device.h"
#include "sim/admin/survey/device_benefit.h"
#include "sim/admin/survey/faults.h"
#include "sim/admin/survey/outage_limits.h"
#include "sim/admin/document/document.h"
#include "sim/admin/cluster_report/conclusions.h"
#include "sim/admin/cluster_report/guide.h"
#include "sim/admin/survey/event_orders.h"
#include "sim/admin/cluster_report/page_settings.h"
#include "sim/admin/cluster_report/recommendations.h"
#include "sim/admin/cluster_report/software.h"
#include "sim/admin/survey/surprises.h"
#include "sim/admin/survey/survive.h"
#include "sim/admin/survey/ways.h"

struct page_answer { /* what failures do */
	struct survive survive;
	struct ways ways;
	char **files; /* by way: the scenario written for it, or NULL; owned; NULL: none were written */
};

struct page_texts {
	uint32_t count;
	char **list;
};

struct page {
	const char *path;         /* of the configuration */
	char *shown_path;         /* the same as it may be shown; owned */
	struct page_texts *texts; /* all that were formatted for it; owned */
	const struct scenario *scenario;
	struct scenario
		*corrected; /* then `scenario`: a copy in which all nodes can join; owned; NULL: they can anyway */
	bool is_quorate_uncorrected; /* the nodes that can join are quorate without the others */
	char *refusal;    /* corosync would not start, in its words; then all below is empty; NULL: it does */
	uint32_t refused; /* the node */
	struct page_device device;
	struct page_settings settings;
	struct classes classes;
	struct page_answer answer;
	bool served;                 /* a quorum device works, and counts in the answer */
	enum device_benefit help;    /* of that device */
	struct page_answer unserved; /* the answer while its server does not; empty unless served */
	struct faults faults;        /* how long each stops the cluster */
	struct outage_limits limits;
	struct surprises surprises; /* of a quorum device; empty unless served */
	enum software software;     /* that runs on the cluster */
	struct conclusions conclusions;
	struct guide guide;                     /* what that means to its owners */
	struct orders orders;                   /* empty unless options->interleavings asked for it */
	struct recommendations recommendations; /* empty until recommendations_find() */
};

/*
 * The quick part: settings, single failures and splits. The scenario and the path must outlive the page.
 * is_trial: only what recommendations are measured by.
 */
void page_survey(struct page *page, const struct scenario *scenario, const char *path, enum software software,
		 bool is_trial);
/* The slow part: sequences of failures, and the guide, which depends on them. */
void page_search(struct page *page, const struct explore_options *options);
/* Before a comparison: two searches differ in depth, so each page tries the ways that only the other has found. */
void page_exchange_ways(struct page *a, struct page *b);
void page_free(struct page *page);
/* Every text of the report lives until page_free(). page_keep() takes ownership of `text`. */
const char *page_keep(const struct page *page, char *text);
#define page_close(page, stream) page_keep(page, text_close(stream))
#define page_format(page, ...) page_keep(page, text_format(__VA_ARGS__))
/* Does some node never join? The results are those of the cluster in which it does. */
bool page_has_islands(const struct page *page);

struct page_violation { /* of a rule, in any of the searches */
	const struct verdict *verdict;
	uint32_t step_count;
	bool is_unserved, is_split_brain_too;
	uint32_t next;
};
/* Begin with a zeroed one. False: there is no more. */
bool page_next_violation(const struct page *page, struct page_violation *one);
/* Those that `known` accepts do not count; it may be NULL. */
uint32_t page_count_defects(const struct page *page, const struct known_ids *known);
/* A way to a split brain by the same events is what matters of a breach of another rule. */
bool page_is_split_brain_too(const struct page_answer *answer, const struct way *way);
/* Does a real core violate this rule in a sequence in which the built-in core does not? */
bool page_blames_build(const struct page *page, uint32_t rule);
/* The change and its effect as one paragraph. */
const char *page_recommendation_text(const struct page *page, const struct recommendation *one);
/* The recommended change after which no split brain was found, or "". */
const char *page_split_brain_cure(const struct page *page);

/* By options->stop: it does not tell all. */
bool page_stopped(const struct page *page);
/* Was it so because memory ran out? */
bool page_starved(const struct page *page);
/* A way as exploration would have found it; what it points to is the page's. */
struct explore_finding page_finding(const struct way *way);

/* The document of each stage begins with that of the stage before, if page_look.is_live. */
enum page_stage { PAGE_COMPLETE, PAGE_SURVEYED, PAGE_SEARCHED };

struct page_look {
	uint32_t ways_max; /* told of each kind; 0: all */
	bool is_live;      /* printed while the analysis runs */
	bool is_brief;     /* only the summary, the recommendations and the warnings */
	enum page_stage stage;
};
/* The caller frees the document with doc_free(); it refers to the page. */
struct doc_node *page_document(const struct page *page, const struct page_look *look);
/* What is different between two. */
struct doc_node *page_compare(const struct page *a, const struct page *b, const struct page_look *look);
/* One line of JSON for programs. */
void page_json(const struct page *page, FILE *file);

#endif
