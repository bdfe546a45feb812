/* What the reader's parts share: the run being read, and reading a mapping by its vocabulary. */
#ifndef SIM_SCENARIO_READER_H
#define SIM_SCENARIO_READER_H

#include "sim/base/mistake.h"
#include "sim/conf/conf.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/read/yaml_tree.h"
#include "sim/scenario/vocabulary.h"

#define STEPS_MAX 100000u
#define CLIENTS_MAX 10000u
#define NAME_MAX_BYTES 64u /* of a client */

struct client_use { /* where a client was first used, and the options it was given there */
	uint32_t line;
	bool has_dispatch, has_callbacks, has_slow, has_in_callback, has_library, has_model;
};

struct node_name {
	const char *name;
	uint32_t nodeid;
};

struct reader {
	struct reading reading;
	uint32_t scenario_room;    /* runs that the set has room for */
	uint64_t steps;            /* of all runs so far */
	struct scenario *scenario; /* under way: one run */
	struct scenario_node *nodes;
	struct node_name *names; /* those that nodes were given */
	uint32_t name_count, name_room;
	const struct tree *groups;      /* of nodes, by name; NULL: none */
	const struct vq_config **files; /* by node: corosync.conf as of the step being read; NULL: none yet */
	const struct conf_device *
		*devices;               /* of these files, by node: what corosync-qdevice reads; NULL: no such file */
	const struct totem *totem;      /* of these files, when a reload has changed it; NULL: the scenario's */
	bool *running;                  /* by node, as far as the script tells */
	bool allows_empty_values;       /* in `expect` */
	struct extended_files *extended; /* as in struct read_request */
	const struct stale_name *stale; /* what these values name in vain */
	const char *renamed_client;     /* its new name; "": there is none; NULL: not known yet */
	bool spans_steps;               /* the top-level `always` or `sometimes` is being read */
	bool in_state;                  /* any `always`, or `sometimes` */
	struct scenario_client *clients;
	struct client_use *client_uses;
	uint32_t client_room;
	bool clients_incomplete;       /* a step that may make a client could not be read */
	bool programs_incomplete;      /* likewise, a program */
	uint32_t clients_so_far;       /* created up to the step whose expectation is being read */
	const struct tree *flat_trees; /* all steps, those of repeats once a round; else what stands there */
	uint32_t flat_count;
	const struct flat_step *flat;   /* the same (read_repeat.h) */
	uint64_t began_ns;              /* the previous step cannot have begun before */
	uint64_t earliest_ns;           /* the step being read cannot begin before */
	bool takes_server;              /* qnetd may stand where a node does */
	bool names_program_node;        /* where a program is to run */
	bool server_named;              /* it did, in a list of nodes */
	const struct located **located; /* one for each resource that steps locate nodes by */
};

/* ---- fields of a mapping --------------------------------------------------- */

struct field {
	const struct tree *tree; /* NULL: not given */
	uint64_t number;         /* numbers, durations (ns or ms), ratios (ppm), booleans, node (index) */
	const char *text;
	struct index_list nodes;
};

struct fields {
	const struct vocabulary *words;
	const struct tree *map;
	struct field field[WORDS_MAX];
};

/* Reads a mapping: every key known and of its type, no required one missing. */
void fields_read(struct reader *reader, const struct vocabulary *words, const struct tree *map,
		 struct fields *fields);
/* NULL when it was not given, or when the vocabulary has no such word. */
const struct field *field(const struct fields *fields, const char *name);
uint64_t field_number(const struct fields *fields, const char *name, uint64_t otherwise);
/* NULL when it was not given. */
const char *field_text(const struct fields *fields, const char *name);

/* Calls read(reader, tree), and returns false after an error in it. */
bool attempt_part(struct reader *reader, void (*read)(struct reader *reader, const struct tree *tree),
		  const struct tree *tree);

/* ---- single values: `key` is for the message ------------------------------- */

_Noreturn void expected(struct reader *reader, const struct tree *tree, const char *key, const char *what);
bool tree_is_null(const struct tree *tree);
void expect_list(struct reader *reader, const struct tree *tree, const char *key, const char *of);
void expect_map(struct reader *reader, const struct tree *tree, const char *key, const char *of);
const char *read_text(struct reader *reader, const struct tree *tree, const char *key);
/* The same, fit to stand in a line of output. */
const char *read_one_line(struct reader *reader, const struct tree *tree, const char *key);
bool read_bool(struct reader *reader, const struct tree *tree, const char *key);
bool read_switch(struct reader *reader, const struct tree *tree, const char *key);
uint64_t read_number(struct reader *reader, const struct tree *tree, const char *key, uint64_t least, uint64_t most);
uint64_t read_duration(struct reader *reader, const struct tree *tree, const char *key);
/* The index of the node whose id or name it is; SERVER_INDEX for qnetd, where that may stand. */
uint32_t read_node(struct reader *reader, const struct tree *tree, const char *key);
/* The same of a key in a mapping by node, where none stands twice: `seen` has NODES_MAX entries. */
uint32_t read_key_node(struct reader *reader, const struct tree *key, const char *what, bool *seen);
/* all, a node, or a list of nodes, none twice; in the order given. qnetd is not in it, but `server_named` says so. */
struct index_list read_nodes(struct reader *reader, const struct tree *tree, const char *key);
/* The index of this scalar among `words`. `what` they are is for the message. */
uint32_t read_word(struct reader *reader, const struct tree *tree, const char *what, const char *const *words,
		   uint32_t count);
/* A name, a list of names, or a 32-bit number. */
uint32_t read_flags(struct reader *reader, const struct tree *tree, const char *key, const struct names *names);
/* A name or a 32-bit number. */
uint32_t read_name(struct reader *reader, const struct tree *tree, const char *key, const struct names *names);
/* An error's name or number. */
int read_error(struct reader *reader, const struct tree *tree, const char *key);
/* {nodeid, seq} or [nodeid, seq]; PATTERN_RING_* bits of what was given. */
uint32_t read_ring(struct reader *reader, const struct tree *tree, struct vq_ring_id *ring);

/* ---- the parts --------------------------------------------------------------- */

/* nodes, quirks, the files as they are at the start; all reload steps are
 * looked through for nodes that come later. */
void read_cluster(struct reader *reader, const struct tree *cluster, const struct tree *steps);
/* The same from a corosync.conf alone. */
void read_conf_cluster(struct reader *reader, const char *path, const char *text, uint32_t versions,
		       bool allows_paste);
/* Set in `totem` what the mapping gives; the rest stays. */
void read_totem(struct reader *reader, const struct tree *tree, struct totem *totem);
/* After the steps were read. `totem`: the top-level section, or NULL. */
void check_transport(struct reader *reader, const struct tree *totem);
void read_choices(struct reader *reader, const struct tree *tree);
void read_reload(struct reader *reader, const struct tree *value, struct step *step);
void read_steps(struct reader *reader, const struct tree *steps);
/* Parses reader->flat into `steps`, which the scenario already counts. */
void read_flat_steps(struct reader *reader, struct step *steps);
/* Everything of a document without a matrix, except that its steps are only flattened. */
void read_head(struct reader *reader, const struct tree *document, struct scenario *scenario);
/* The verb of a step and what goes with it. */
void read_verb(struct reader *reader, const struct tree *value, struct step *step);
void read_expect(struct reader *reader, const struct tree *tree, const struct flat_step *flat, struct step *step);
/* A mapping with the keys of `always`. */
const struct expectation *read_state(struct reader *reader, const struct tree *tree, const char *key);
/* After the steps. */
void read_top_always(struct reader *reader, const struct tree *tree);

#endif
