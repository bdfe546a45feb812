/*
 * Every word of the scenario language, in tables: the reader reads mappings by them, messages name them. The keys come
 * from language.yaml, as does what people read of them.
 */
#ifndef SIM_SCENARIO_VOCABULARY_H
#define SIM_SCENARIO_VOCABULARY_H

#include <stdio.h>
#include <string.h>

#include "sim/scenario/scenario.h"

enum word_type {
	WORD_TEXT,
	WORD_BOOL,   /* true, false */
	WORD_SWITCH, /* 0, 1, true, false: as corosync.conf has it */
	WORD_NUMBER, /* 32 bits */
	WORD_NUMBER64,
	WORD_DURATION, /* 1500ms */
	WORD_MILLIS,   /* a duration, or a bare number of milliseconds as in corosync.conf */
	WORD_RATIO,    /* 5%, 0.05 */
	WORD_NODEID,   /* a number that is the id of a node or of none, or a node's name */
	WORD_NODE,     /* a node of the scenario: its id or its name */
	WORD_NODES,    /* all, a node, a list of nodes */
	WORD_OTHER,    /* read by code of its own */
};

enum need { OPTIONAL, REQUIRED };

struct word {
	const char *name;
	enum word_type type;
	enum need need;
};

struct vocabulary {
	const char *name; /* in messages */
	const struct word *words;
	uint32_t count;
};

struct alias { /* another spelling of a key */
	const struct vocabulary *words;
	const char *name, *key;
};

#define WORDS_MAX 56u /* in one vocabulary */

extern const struct vocabulary words_scenario, words_cluster, words_node, words_quorum, words_device, words_net,
	words_heuristics, words_totem, words_network, words_choices, words_repeat, words_start, words_stop,
	words_crash, words_restart, words_link, words_reload, words_program, words_regex, words_run, words_fail,
	words_pacemaker, words_exclusive, words_never, words_sometimes, words_away, words_fault, words_kill,
	words_inject, words_expect, words_always, words_info, words_reply, words_nodelist_callback,
	words_quorum_callback, words_expected_votes_callback, words_extra_info_callback, words_ring, words_outcome,
	words_workload, words_disk, words_clock, words_overrides, words_uidgid;
extern const struct vocabulary words_outage, words_isolate, words_partition, words_qdevice_stop, words_ipc,
	words_needs_quorum, words_requests, words_agree, words_progress, words_test;

/* The keys of a step: verbs and what modifies them. */
extern const struct vocabulary words_step;
/* The keys of a library call's mapping; NULL for other verbs. */
const struct vocabulary *words_call(enum verb verb);

/* Keys are looked up by scanning short tables, and most entries differ in their first letter. */
static inline bool same_key(const char *one, const char *other)
{
	return one[0] == other[0] && strcmp(one, other) == 0;
}

/* VERB_COUNT when no verb has that name; "expect" is VERB_NONE. */
enum verb verb_by_name(const char *name);

/* A list of names with their values. */
struct name {
	const char *name;
	uint32_t value;
};
struct names {
	const char *what;   /* in messages: "flag" */
	const char *prefix; /* the C name's: may be written too */
	const struct name *list;
	uint32_t count;
};
extern const struct names names_track_flags, names_info_flags, names_node_states, names_dispatch_types,
	names_callbacks, names_refused_reloads;
/* NULL when it has none. */
const char *name_of_value(const struct names *names, uint32_t value);
/* Ignores case. False when no name is so spelled. */
bool name_value(const struct names *names, const char *text, uint32_t *value);

/* Everything above as one JSON object. */
void scenario_dump_vocabulary(FILE *to);

/* The key that an alias stands for; `text` itself if it is not an alias. */
const char *canonical_key(const struct vocabulary *words, const char *text);
/* Stores up to WORDS_MAX aliases of this vocabulary, and returns their number. */
uint32_t list_aliases(const struct vocabulary *words, const char **names);
bool vocabulary_has(const struct vocabulary *words, const char *text);

#endif
