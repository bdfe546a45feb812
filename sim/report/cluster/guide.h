/*
 * What the owners of a cluster ask, answered for this very cluster and for the software that runs on it.
 */
#ifndef SIM_REPORT_CLUSTER_GUIDE_H
#define SIM_REPORT_CLUSTER_GUIDE_H

#include <stdbool.h>
#include <stdint.h>

#define GUIDE_ROWS_MAX 12u
#define GUIDE_COMMANDS_MAX 4u

struct page;

struct guide_row {
	const char *id;    /* stable, for programs */
	const char *about; /* "a node fails" */
	char *says;        /* owned */
	uint32_t command_count;
	char *commands[GUIDE_COMMANDS_MAX]; /* to be typed as they stand; owned */
};

struct guide {
	uint32_t count; /* 0: the page says nothing of what runs on the cluster */
	struct guide_row rows[GUIDE_ROWS_MAX];
	char *lead; /* all of it in two sentences, for who reads no further; NULL: there is none; owned */
};

/* page: all but its guide is there. */
void guide_make(struct guide *guide, const struct page *page);
void guide_free(struct guide *guide);

/* ---- between the files of guides ---- */

/* Takes the text. */
struct guide_row *guide_add(struct guide *guide, const char *id, const char *about, char *says);
/* Takes the command. */
void guide_command(struct guide_row *row, char *command);
void guide_proxmox(struct guide *guide, const struct page *page);
void guide_pacemaker(struct guide *guide, const struct page *page);

#endif
