/*
 * votesim explore CONF: the page for administrators, and the comparison of two.
 */
#ifndef SIM_COMMAND_ADMIN_COMMAND_PAGE_H
#define SIM_COMMAND_ADMIN_COMMAND_PAGE_H

#include "sim/judge/known_ids.h"
#include "sim/admin/cluster_report/page.h"

#define PAGE_WAYS_DEFAULT 6u

struct page_command {
	const char *path, *other_path; /* other_path: NULL unless two are compared */
	const char *folder;            /* scenarios are written here; NULL: none are */
	const char *report_folder;     /* a page for browsers is written here; NULL: none is */
	enum software software;        /* SOFTWARE_COUNT: the file tells */
	const struct known_ids *known; /* these do not set the exit status; may be NULL */
	bool json;
	bool verbose;      /* the whole report, also in a terminal */
	uint32_t ways_max; /* told of each kind; 0: all */
	/* depth 0: as far as a budget goes; transitions_max and states_max 0: chosen by the number of nodes */
	struct explore_options options;
};

/* Prints to standard output; the exit status. other: NULL unless two are compared. */
int command_page(const struct page_command *command, const struct scenario *scenario, const struct scenario *other);

#endif
