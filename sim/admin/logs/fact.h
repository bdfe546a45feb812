/*
 * What a daemon has said about its cluster: the few lines of its log that matter here, one struct each. The reader of
 * logs and the tracker of a live session both end in these.
 */
#ifndef SIM_ADMIN_LOGS_FACT_H
#define SIM_ADMIN_LOGS_FACT_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/base/mistake.h"

enum fact_kind {
	FACT_NONE,
	FACT_BOOT,
	FACT_OWN_ID,       /* nodeid: of the node itself */
	FACT_ADDRESS,      /* words: an address of the node itself */
	FACT_PEER,         /* nodeid, or words: the address; a node of the nodelist */
	FACT_SYNC_MEMBERS, /* list, or for `diagnose` also left or joined; number: of members */
	/* nodeid, seq: 0 if its line is missing; other: 2 for corosync 2; list: members; left, joined: since the last */
	FACT_RING,
	FACT_FAILED,        /* list: left without a word */
	FACT_MEMBERS,       /* list, as votequorum has told it; number: of members */
	FACT_SYNCED,        /* services are synchronized */
	FACT_QUORATE,       /* number: 1 or 0 */
	FACT_SILENCE,       /* number: ms without a token */
	FACT_TOKEN,         /* number, other: token and consensus in force, ms */
	FACT_LOST,          /* the token is lost, and no times are told */
	FACT_RELOAD,        /* nodeid: who asked for it */
	FACT_NOT_SCHEDULED, /* number: for so many ms until now; other: the threshold, or 0 */
	FACT_WAITING,       /* number, other: votes, expected votes of a node that waits for all */
	FACT_VOTES,         /* nodeid, number, other: its votes, expected votes */
	FACT_STOPPING,
	FACT_STOPPED,
	FACT_ENDED, /* with an error, words */
	/* `record` reads only FACT_FENCED of these */
	FACT_LINK_DOWN,       /* nodeid: the peer, or 0 with corosync 2; number: the link */
	FACT_LINK_UP,         /* the same */
	FACT_UNREACHABLE,     /* nodeid: the peer, to which no link works */
	FACT_BEST_LINK,       /* nodeid: the peer; number: the link in use */
	FACT_PATH_MTU,        /* nodeid: the peer; other, number: the MTU before and after */
	FACT_MTU_TROUBLE,     /* nodeid: the peer */
	FACT_BAD_PACKET,      /* that cannot be decrypted or parsed */
	FACT_REJECTED_PACKET, /* from an address that is not in the nodelist */
	FACT_RETRANSMIT,
	FACT_PROCESS_PAUSE, /* number: ms */
	FACT_OLD_CONFIG,    /* number, other: the cluster's config_version, and the node's; both 0 in a cut line */
	FACT_BAD_CONFIG,
	FACT_NO_RING, /* not even with itself alone */
	FACT_KILLED,
	FACT_PEER_STOPPED, /* nodeid */
	FACT_PEER_LOST,    /* name, and perhaps nodeid: as Pacemaker saw it */
	FACT_HAS_DEVICE,   /* a sync waits for it */
	FACT_DEVICE_LOST,
	FACT_MACHINE_BOOT,
	FACT_SHUTDOWN, /* of the machine */
	FACT_NIC_DOWN,
	FACT_NIC_UP,
	FACT_STALL, /* of the kernel */
	FACT_BACKUP,
	FACT_FENCE_PLANNED, /* name: the target */
	FACT_FENCED,        /* name: the target; NULL: the node itself */
	FACT_FENCE_FAILED,  /* name: the target */
	FACT_SBD_UNHEALTHY,
	FACT_SBD_HEALTHY, /* one of its checks, again */
	FACT_SBD_RESET,
	FACT_HA_LOCK_LOST, /* Proxmox VE's HA manager no longer feeds the watchdog */
	FACT_WATCHDOG_EXPIRED,
	FACT_PROXMOX, /* number: 1 or 0, as its file system has gained or lost quorum */
	FACT_CPG_STUCK,
	FACT_TRUNCATED_RING, /* its line does not show who joined or left */
	FACT_STATEMENT,      /* only its detail matters */
	FACT_SIGN,           /* likewise */
	FACT_CHANGE,         /* detail: an enum change */
	FACT_STATUS,         /* a line of a tool's output, which has no time */
	FACT_KIND_COUNT
};

struct ids {
	uint32_t count;
	uint32_t *list; /* ascending */
};

struct log_time {          /* only with log_record.is_lenient */
	const char *text;  /* as the line has it; "": it has none, and counts as written just after the line before */
	const char *after; /* of a boot mark: the time of the line before it; else NULL */
	int64_t ran_ms;    /* with that: from the fact before it to that line */
	int32_t zone_ms;
	bool has_year, has_zone, is_uptime;
};

struct fact {
	enum fact_kind kind;
	int64_t ms;
	const char *path;
	uint32_t line;
	uint32_t order;       /* for `diagnose`: among the facts of one time and file */
	uint32_t detail;      /* an enum statement, status_field or sign; 0: none */
	bool is_from_proxmox; /* one of its programs logged it */
	bool is_from_pacemaker;
	const char *words; /* what the line says, fit to be shown */
	const char *name;
	const char *place; /* the node on which the resource `name` has failed */
	struct log_time time;
	uint32_t nodeid;
	uint64_t seq;
	uint32_t number, other;
	struct ids list, joined, left;
	struct ids failed; /* ring: those of left that went without a word */
};

#define PROXMOX_COEFFICIENT_MS 125u /* the token_coefficient of clusters created since March 2026 */
#define STATUS_HOST " "             /* of the source that holds a tool's output; no line can name it */

/* One daemon's machine: its facts in the order in which they were said. */
struct log_source {
	const char *path, *host; /* host: "" where lines bear none */
	uint32_t nodeid;         /* 0: not known yet */
	uint32_t given_nodeid;   /* by ID=FILE */
	uint32_t count;
	struct fact *facts;
	int64_t shift_ms; /* its clock was set back by so much, as at the end of summer time, or by a boot */
};

/* How far from routine a line is. From WEIGHT_SUSPECT on, it reports trouble. */
enum line_weight {
	WEIGHT_EXPECTED, /* at every start or stop, so it is only counted */
	WEIGHT_ROUTINE,
	WEIGHT_INFO,
	WEIGHT_NOTICE,
	WEIGHT_NOTABLE,
	WEIGHT_SUSPECT,
	WEIGHT_WARNING,
	WEIGHT_ERROR
};

/* A line of cluster software that no pattern explains, with its repeats. */
struct log_warning {
	struct fact fact; /* of no kind; words: the program and its message */
	const char *line; /* whole, and fit to be shown */
	const char *host; /* NULL: the line names none */
	enum line_weight weight;
	bool has_level;
	bool is_recognized; /* so an incident may explain it */
	bool is_symptom;    /* a finder looks for it, and may find it harmless */
	bool is_aftermath;  /* it follows any departure, and so says little beside an incident */
	uint64_t shape;     /* equal for messages that differ only in numbers */
	uint32_t count;
	int64_t span_ms;          /* until the last repeat */
	struct log_warning *next; /* the one that was read before */
};

struct log_record {
	struct reading reading; /* memory, and where a mistake leaves to */
	uint32_t count;
	struct log_source *sources;
	bool has_year, has_zone; /* of all times so far */
	bool any;                /* time was read */
	/* For `diagnose`: symptoms are read too; times may be missing, out of order, or in several formats. */
	bool is_lenient;
	uint32_t lines_per_file; /* with that: so many of the latest lines that matter are kept */
	struct pasted_conf
		*pasted_conf;         /* with that: receives a corosync.conf among the lines; NULL: none is wanted */
	struct log_warning *warnings; /* with that: the last one */
	uint32_t warning_count;
	uint64_t line_count, recognized_lines; /* with that: those that are not empty; those that match a pattern */
	uint64_t dropped_lines, truncated_lines;
	struct unknown_lines {
		const char *path; /* NULL: no file has many lines in an unknown format */
		uint32_t count, total, first;
	} unknown; /* of the file that has most of them */
	struct dmesg_line {
		const char *path; /* NULL: there is none */
		uint32_t number;
		char text[200];
	} dmesg; /* the last one that can show a cause */
};

#define QUOTE_MAX 1000u
/* A copy in the record's memory that is fit to be shown, of at most `max` bytes, which is at most QUOTE_MAX. */
const char *record_quote(struct log_record *record, const char *text, size_t size, size_t max);
#define record_printable(record, text, size) record_quote(record, text, size, 240)
/* Either may be NULL. */
bool is_same_name(const char *one, const char *other);
static inline uint64_t hash_more(uint64_t hash, uint64_t value)
{
	hash = (hash ^ value) * UINT64_C(0x9e3779b97f4a7c15);
	return hash ^ hash >> 32;
}
uint64_t hash_ids(uint64_t hash, const struct ids *ids);
bool ids_have(const struct ids *ids, uint32_t id);
bool ids_equal(const struct ids *one, const struct ids *other);
/* Sorted in, once. */
void ids_add(struct log_record *record, struct ids *ids, uint32_t id);
struct ids ids_without(struct log_record *record, const struct ids *from, const struct ids *less);
/* The last one of that file and host; a new one where there is none, or `anew`. */
struct log_source *record_source(struct log_record *record, const char *path, const char *host, bool anew);
struct fact *source_add(struct log_record *record, struct log_source *source, const struct fact *fact);

#endif
