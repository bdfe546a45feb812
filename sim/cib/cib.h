/*
 * People's own CIBs, for virtual nodes: read, told about, and rewritten so that Pacemaker runs with stand-ins for all
 * that the CIB starts.
 *
 * Everything lies in the memory of the reading. Call these functions in attempt(): what is wrong is a mistake.
 */
#ifndef SIM_CIB_CIB_H
#define SIM_CIB_CIB_H

#include "sim/cib/element.h"

/* ---- what people are told ---- */

enum cib_note_kind {
	CIB_SETTING,  /* changes every answer */
	CIB_CHANGED,  /* takes part in another form */
	CIB_LEFT_OUT, /* is not simulated */
};

struct cib_note {
	enum cib_note_kind kind;
	const char *code;        /* what it is about; stable, for programs: "stonith-enabled" */
	const char *called;      /* that option as the user's file has it: "fencing-enabled"; NULL: as the code */
	const char *id;          /* of the resource, node, constraint, …; "": the whole cluster */
	uint32_t line;           /* in the user's file; 0: nothing stands there */
	const char *words;       /* sentences */
	const char *pcs, *crmsh; /* the command that mends it, in either shell; NULL: there is none */
	struct cib_element
		*moment;   /* of a state of the moment, as standby: what ends it when it is gone; else NULL */
	const char *later; /* what sets such a state while the cluster runs; NULL: it is the same from the start */
};

/* What crm_verify says to the file as it is. */
struct cib_verdict {
	bool asked;        /* false: there is no crm_verify here */
	bool errors;       /* Pacemaker starts with it all the same */
	const char *words; /* its own, a line each; "": it has nothing to say */
};

/* ---- the file ---- */

struct cib_ticket { /* as it was when the file was saved */
	const char *id;
	bool granted, standby;
};

struct cib_primary { /* the node where it was promoted when the file was saved */
	const char *resource, *node;
};

struct cib_deed { /* how long an action of a resource took at most, as far as the cluster remembers */
	const char *resource, *action;
	uint32_t ms;
};

struct cib {
	struct cib_element *root;
	struct cib_verdict verdict;
	bool has_status; /* false: it was saved without, so that it does not say what is granted */
	uint32_t note_count, ticket_count, primary_count, deed_count;
	struct cib_note *notes;
	struct cib_ticket *tickets;
	struct cib_primary *primaries;
	struct cib_deed *deeds;
	bool has_new_names; /* the file says fencing-enabled and the like */
};

#define CIB_RESOURCES_MAX 1000u /* Pacemaker starts each one by a program of its own, in every run */

/* Read a file ("-": standard input), hide its passwords, take its status, and ask crm_verify. */
void cib_read(struct reading *reading, const char *path, struct cib *cib);
/* Call fencing-enabled and its like stonith-enabled, as Pacemakers before 3.0.2 do. False: nothing was called so. */
bool cib_use_old_fencing_names(struct reading *reading, struct cib_element *root);
/* An option, or a command that sets one, by the name that the user's file has for it. */
const char *cib_with_users_names(struct reading *reading, const struct cib *cib, const char *words);

/* ---- for virtual nodes ---- */

struct cib_node {
	uint32_t id; /* corosync's */
	const char *
		name; /* of corosync.conf, an address where it has none; cib_rewrite() puts there what the node is called */
};

/* Make it the CIB that these nodes start with. The notes tell what was changed, and the settings that change every answer. */
void cib_rewrite(struct reading *reading, struct cib *cib, struct cib_node *nodes, uint32_t count);

/*
 * States of the moment: standby, maintenance, bans, resources that are stopped or not managed, tickets. They are notes of
 * the rewritten CIB. cib_end_moments() takes them out of it, with their notes. cib_put_off_moments() takes out only what
 * keeps Pacemaker from starting what ran already, and leaves the commands that set it then.
 */
bool cib_has_moments(const struct cib *cib);
void cib_end_moments(struct cib *cib);
void cib_put_off_moments(struct cib *cib);

/* Does the device of this type take the storage away, and not the power? */
bool cib_is_fabric(const char *type);
/* The id of a fencing device that ends the node; NULL: none does. */
const char *cib_device_of(const struct cib *cib, const char *node);
/* The next one behind that device, which may be NULL: the first. */
const char *cib_next_device_of(const struct cib *cib, const char *device, const char *node);

/* ---- what there is to watch ---- */

enum cib_service_kind {
	CIB_SINGLE,     /* runs on one node: more is twice */
	CIB_CLONE,      /* runs on many: never twice */
	CIB_PROMOTABLE, /* runs on many: twice when promoted on more than promoted_max */
};

struct cib_service {
	const char *id;    /* of the primitive: what agents are told, without ":N" */
	const char *agent; /* "ocf:heartbeat:IPaddr2"; "ocf:systemd:nginx" for a unit */
	const char *top;   /* id of the outermost group or clone that has it; its own when none has */
	enum cib_service_kind kind;
	uint32_t copies_max;   /* nodes that may run it */
	uint32_t promoted_max; /* nodes where it may be promoted; 0 unless promotable */
	uint32_t together;     /* what moves together has the same number: from 0, in the order of the file */
	uint32_t line;
	uint32_t monitor_ms; /* how often it is looked after; 0: never */
};

struct cib_services {
	uint32_t count, together_count;
	struct cib_service *services;
};

/* Services of a CIB that was rewritten for so many nodes, in the order of the file; fencing devices are none. */
void cib_services(struct reading *reading, const struct cib *cib, uint32_t nodes, struct cib_services *services);
/* Is it twice, running on `running` nodes and promoted on `promoted` of them? */
bool cib_is_twice(const struct cib_service *service, uint32_t running, uint32_t promoted);

/* ---- what nodes need to run it ---- */

struct cib_agents {
	uint32_t count;
	const char *
		*paths; /* where Pacemaker looks for agents, from the node's root: each is a link to the stand-in */
	bool sbd;       /* /usr/sbin/sbd runs on each node, before Pacemaker */
	bool sbd_disks; /* and has disks: others turn a node off by these */
	bool fabric;    /* a device takes the storage away, and not the power */
	uint32_t watchdog_ms; /* SBD_WATCHDOG_TIMEOUT; 0: no watchdog */
};

/* The agents that a rewritten CIB starts, sorted, none twice. */
void cib_agents(struct reading *reading, const struct cib *cib, struct cib_agents *agents);
/* Make that folder: a link to `program`, which nodes find there, under each path, and a copy as /usr/sbin/sbd. 0, or -1 with
 * errno. */
int cib_agents_make(const struct cib_agents *agents, const char *folder, const char *program);

#endif
