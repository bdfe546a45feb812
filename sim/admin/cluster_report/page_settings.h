/*
 * A configuration in words: what each setting does, and what the manual warns of.
 */
#ifndef SIM_ADMIN_CLUSTER_REPORT_PAGE_SETTINGS_H
#define SIM_ADMIN_CLUSTER_REPORT_PAGE_SETTINGS_H

#include "sim/search/explore/classes.h"
#include "sim/admin/cluster_report/software.h"
#include "sim/admin/survey/survive.h"

#define SETTINGS_MAX 16u
#define WARNINGS_MAX 56u /* those of the file's lines, and ours */

struct setting {         /* one that is in force */
	const char *key; /* as corosync.conf has it */
	char value[128];
	char says[256]; /* what it does */
};

struct warning {
	const char *id; /* stable, for programs */
	char says[768];
};

struct page_settings {
	uint32_t setting_count, warning_count;
	struct setting settings[SETTINGS_MAX];
	struct warning warnings[WARNINGS_MAX];
	uint32_t expected_votes, total_votes, quorum; /* all nodes up */
	bool starts_quorate;
	uint32_t flags;        /* VQ_INFO_* of the first node */
	uint32_t notices;      /* bit 1u << n: VQ_NOTICE_* that the nodes have logged */
	uint32_t device_votes; /* 0: no device is configured */
	uint32_t hazards;      /* bit 1u << n: enum hazard_number, a split brain that these settings can bring */
};

/* The numbers and flags. probe: at its start, all nodes up. */
void settings_make(struct page_settings *settings, const struct scenario *scenario, const struct probe *probe);
/* The words and hazards. They claim an effect only if `survive` shows it, or is empty. */
void settings_describe(struct page_settings *settings, const struct scenario *scenario, const struct classes *classes,
		       const struct page_device *device, const struct survive *survive, enum software software);

/* Is wait_for_all in force, and expected_votes less than the votes of all? */
bool settings_wait_undone(const struct page_settings *settings, const struct scenario *scenario);
/* Is it a corosync.conf that lists no nodes? */
bool settings_lack_nodelist(const struct scenario *scenario);
/* NULL: there is none with this id. */
const struct warning *settings_warning(const struct page_settings *settings, const char *id);

/* One more. "@two_node" and the like stand for settings (causes.h). */
void settings_warn(struct page_settings *settings, const struct scenario *scenario, const char *id,
		   const char *format, ...) __attribute__((format(printf, 4, 5)));

#endif
