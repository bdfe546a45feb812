/* Answers to administrators' common questions, for this cluster and the software that runs on it. */
#ifndef SIM_REPORT_CLUSTER_GUIDE_H
#define SIM_REPORT_CLUSTER_GUIDE_H

#include <stdint.h>

#define GUIDE_ROWS_MAX 12u
#define GUIDE_COMMANDS_MAX 4u

struct page;

struct guide_row {
	const char *id;    /* a stable identifier, for JSON */
	const char *about; /* "a node fails" */
	char *text;        /* owned */
	uint32_t command_count;
	char *commands[GUIDE_COMMANDS_MAX]; /* shell commands; owned */
};

struct guide {
	uint32_t count; /* 0 if the software is unknown */
	struct guide_row rows[GUIDE_ROWS_MAX];
	char *lead; /* a two-sentence summary, or NULL; owned */
};

/* All other members of `page` must be filled in. */
void guide_make(struct guide *guide, const struct page *page);
void guide_free(struct guide *guide);

/* ---- for the guides of each software ---- */

/* Takes ownership of `text`. */
struct guide_row *guide_add(struct guide *guide, const char *id, const char *about, char *text);
/* Takes ownership of `command`. */
void guide_command(struct guide_row *row, char *command);
/* "First remove ... . ", for what rules out a quorum device with ffsplit; "" if nothing does. */
char *guide_before_device(const struct page *page);
/* For a command that lowers expected votes: " with the ...", or NULL if its argument is the number of nodes. */
char *guide_remaining_votes(const struct page *page, const char *status_command);
/* " corosync keeps expecting ... .", for when that command does not help; "" if there is no device. */
char *guide_expected_device(const struct page *page);
#define GUIDE_CANCEL_WAIT "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1"
/* The row with the command that ends wait_for_all, if that helps. workload: "guests" or "resources". */
void guide_add_unblock(struct guide *guide, const struct page *page, const char *workload, const char *command);
void guide_proxmox(struct guide *guide, const struct page *page);
void guide_pacemaker(struct guide *guide, const struct page *page);

#endif
