/*
 * Reads a user's Pacemaker CIB, notes what the user should know about it, and rewrites it so that Pacemaker can run
 * it on virtual nodes with stub agents.
 *
 * All memory belongs to the struct reading. Call these functions inside attempt(): an input error does not return.
 */
#ifndef SIM_CIB_CIB_H
#define SIM_CIB_CIB_H

#include "sim/cib/element.h"

/* ---- notes for the user ---- */

enum cib_note_kind {
	CIB_SETTING, /* a setting that affects every result */
	CIB_CHANGED, /* simulated in a different form */
	CIB_NOT_SIMULATED,
};

#define CIB_NOTE_CONFINED "no-other-node" /* its id is the resource */
#define CIB_NOTE_FAILED_DEVICE "failed-device"
#define CIB_NOTE_ACTIVE_TWICE "active-twice"
#define CIB_NOTE_LOOSE_DRBD "loose-drbd"
#define CIB_NOTE_OFFLINE "offline-node"
#define CIB_NOTE_LOOSE_CLONE "loose-clone"
#define CIB_NOTE_GROUP_ORDER "group-order"
#define CIB_INFINITY 1000000
#define CIB_FENCING_TIMEOUT_MS 60000u /* the default of stonith-timeout */

struct cib_note {
	enum cib_note_kind kind;
	const char *code;     /* stable identifier for programs: "stonith-enabled" */
	const char *spelling; /* the property as the user's file spells it; NULL: same as code */
	const char *id;       /* of the resource, node, constraint, …; "": the whole cluster */
	uint32_t line;        /* in the user's file; 0: none */
	const char *text;
	struct cib_element *temporary; /* the element that sets a temporary state; else NULL */
	const char *set_command;       /* sets that state on a running cluster; NULL: it applies from the start */
	const char *cause;             /* of "not-fenced": the sentences of the text that say why */
	bool doubts_constraints;       /* a constraint seems to be missing or reversed */
	/* For what keeps resources off one node: */
	const char *obstacle; /* the reason as a clause; NULL: this is another kind of note */
	const char *node;
	const char *resource; /* NULL: all */
	bool of_promotion;    /* the resource may run there, but unpromoted */
};

/* The result of crm_verify on the user's CIB, before it is rewritten. */
struct cib_verdict {
	bool ran;           /* false: crm_verify is not installed */
	bool errors;        /* errors that do not prevent Pacemaker from starting */
	const char *output; /* one message per line; may be empty */
};

/* ---- the file ---- */

struct cib_ticket { /* its state when the file was saved */
	const char *id;
	bool granted, standby;
};

struct cib_primary { /* where a resource was promoted when the file was saved */
	const char *resource, *node;
};

struct cib_op_duration { /* the longest recorded duration of a resource's operation */
	const char *resource, *action;
	uint32_t ms;
};

struct cib {
	struct cib_element *root;
	struct cib_element *saved; /* the status section as it was read; not part of the tree */
	struct cib_verdict verdict;
	bool has_status; /* false: the status section is empty, so ticket states are unknown */
	uint32_t note_count, ticket_count, primary_count, duration_count;
	struct cib_note *notes;
	struct cib_ticket *tickets;
	struct cib_primary *primaries;
	struct cib_op_duration *durations;
	bool has_new_names; /* the file uses fencing-* instead of stonith-* */
};

#define CIB_RESOURCES_MAX 1000u /* every run starts one agent process per resource */

/* Reads a file ("-": standard input), removes its passwords, extracts its status section and runs crm_verify. */
void cib_read(struct reading *reading, const char *path, struct cib *cib);
/* Only parses the file. The result is for real agents, or for cib_redact(). */
struct cib_element *cib_parse_with_passwords(struct reading *reading, const char *path);
/* Renames fencing-* properties to stonith-*, their names before Pacemaker 3.0.2. Returns whether there were any. */
bool cib_use_old_fencing_names(struct reading *reading, struct cib_element *root);
/* Respells a stonith-* property name in `text` as fencing-* if the user's file does. */
const char *cib_user_spelling(struct reading *reading, const struct cib *cib, const char *text);

/* ---- for virtual nodes ---- */

struct cib_node {
	uint32_t id;      /* corosync's node id */
	const char *name; /* from corosync.conf (may be an address); cib_rewrite() sets the uname */
};

/* Removes, with a note, nodes that corosync.conf no longer has. cib_rewrite() does this too. */
void cib_drop_former_nodes(struct reading *reading, struct cib *cib, struct cib_node *nodes, uint32_t count);
/* The first note with this code, or NULL. */
const struct cib_note *cib_find_note(const struct cib *cib, const char *code);

/* Turns the CIB into the one that these nodes start with. Adds a note for each change and each important setting. */
void cib_rewrite(struct reading *reading, struct cib *cib, struct cib_node *nodes, uint32_t count);

/*
 * Temporary states are standby, maintenance, bans, stopped or unmanaged resources, revoked tickets, and what the
 * status section records, such as fail counts. cib_rewrite() adds a note for each. cib_clear_temporary_state()
 * removes the states and their notes. cib_defer_temporary_state() removes only those that would prevent the initial
 * start of resources; the caller restores them afterwards with each note's set_command.
 */
bool cib_has_temporary_state(const struct cib *cib);
void cib_clear_temporary_state(struct cib *cib);
void cib_defer_temporary_state(struct cib *cib);

bool cib_is_fence_device(const struct cib *cib, const struct cib_element *element);
/* Whether this fence agent cuts access to storage instead of power. */
bool cib_is_fabric(const char *type);
/* Whether sbd ran when the file was saved, and fencing is enabled without any device. */
bool cib_has_bare_sbd(const struct cib *cib);
/* The id of the first fencing device that can fence the node, or NULL. */
const char *cib_fence_device(const struct cib *cib, const char *node);
/* The next such device after `device`; the first if `device` is NULL. */
const char *cib_next_fence_device(const struct cib *cib, const char *device, const char *node);

/* ---- services to monitor ---- */

enum cib_service_kind {
	CIB_SINGLE,     /* must be active on at most one node */
	CIB_CLONE,      /* may be active on any number of nodes */
	CIB_PROMOTABLE, /* a clone that must be promoted on at most promoted_max nodes */
};

struct cib_new_monitor { /* what to add to a resource that has no monitor */
	uint32_t interval_s;
	bool is_second; /* it has one, but that is disabled */
};

struct cib_new_monitor cib_suggest_monitor(const struct cib *cib, const struct cib_element *primitive);

struct cib_service {
	const char *id;    /* of the primitive, without the instance suffix ":N" */
	const char *agent; /* "ocf:heartbeat:IPaddr2"; "ocf:systemd:nginx" for a unit */
	const char *top;   /* id of the outermost enclosing group or clone, else its own */
	enum cib_service_kind kind;
	uint32_t instances_max; /* number of nodes that may run it */
	uint32_t promoted_max;  /* 0 unless promotable */
	uint32_t colocation;    /* services that move together share this number; from 0, in file order */
	uint32_t line;
	uint32_t monitor_ms;                     /* monitor interval; 0: no monitor */
	struct cib_new_monitor new_monitor;      /* if it has none */
	bool tests_connectivity, can_disconnect; /* see location_rules.h */
	/* From cib_explain_services(); the texts are sentences, or NULL. */
	uint32_t barred_nodes;   /* mask of the nodes on which it cannot run or, if promotable, be promoted */
	const char *confinement; /* why at most one node is left for it */
	const char *dependency;  /* a constraint that bars no particular node, but can keep it down */
};

struct cib_services {
	uint32_t count, colocation_count;
	struct cib_service *services;
};

/* Lists the primitives of a rewritten CIB in file order, except fencing devices. `nodes` is the cluster size. */
void cib_services(struct reading *reading, const struct cib *cib, uint32_t nodes, struct cib_services *services);
/* Works out what keeps each service off each node. Temporary states count unless they have been cleared. */
void cib_explain_services(struct reading *reading, const struct cib *cib, const struct cib_node *nodes,
			  uint32_t count, struct cib_services *services);
/* Whether it is a violation to be active on `running` nodes and promoted on `promoted` of them. */
bool cib_is_multiple_active(const struct cib_service *service, uint32_t running, uint32_t promoted);

/* ---- agents that the nodes need ---- */

struct cib_agents {
	uint32_t count;
	const char **paths;   /* relative to the node's root; each becomes a link to the stub agent */
	bool sbd;             /* /usr/sbin/sbd runs on each node, before Pacemaker */
	bool sbd_disks;       /* sbd has shared disks, through which nodes fence each other */
	bool fabric;          /* some device does fabric fencing */
	uint32_t watchdog_ms; /* SBD_WATCHDOG_TIMEOUT; 0: no watchdog */
};

/* Lists the agents that a rewritten CIB uses, sorted and without duplicates. */
void cib_agents(struct reading *reading, const struct cib *cib, struct cib_agents *agents);
/*
 * Creates each path below `directory` as a symlink to `program`, and usr/sbin/sbd as a copy of it. Returns 0, or -1
 * with errno set.
 */
int cib_agents_install(const struct cib_agents *agents, const char *directory, const char *program);

/* Fills cib->verdict; an input error if Pacemaker would reject the CIB. Redact first: crm_verify may echo values. */
void cib_verify(struct reading *reading, struct cib *cib);

/* The CIB for the output of `crm configure show`; NULL if the text is something else. An input error if crm fails. */
struct cib_element *cib_from_crmsh(struct reading *reading, const char *text);
/* For a file that is not a CIB: reports what it appears to be, and the command that saves the CIB. */
_Noreturn void cib_reject_wrong_format(struct reading *reading, const char *text, size_t size);

#endif
