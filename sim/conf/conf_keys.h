/*
 * Every key of a corosync.conf: what corosync.conf(5), votequorum(5) and corosync-qdevice(8) name, and what else corosync
 * looks at as it reads. One table serves all who read, write, keep or show a key; to add a key is to add a row.
 */
#ifndef SIM_CONF_CONF_KEYS_H
#define SIM_CONF_CONF_KEYS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/votequorum.h"

enum conf_kind {
	CONF_TEXT,
	CONF_NUMBER, /* least..most, else corosync refuses the file */
	CONF_HUGE,   /* 64 bits; anything else ends corosync in the midst, up to 3.1.9 */
	CONF_WORD,   /* one of some */
};

struct conf_key {
	const char *name; /* "ring*_addr": a number stands for the star; "exec_*": anything does */
	enum conf_kind kind;
	int64_t least, most;
	const char *const *words; /* CONF_WORD; the last is NULL */
	const char *refusal;      /* CONF_WORD: corosync's words when it is none of them */
	uint32_t since;           /* enum corosync: the first version that looks at it */
	bool old;                 /* means nothing any more */
	bool fixed;               /* read when a daemon starts: programs may not change it */
	bool at_once;             /* totem goes by a change at once: runtime.config.totem has it */
	bool is_time;             /* in milliseconds */

	/* of keys that simulated daemons go by */
	const char *path; /* "quorum.device.votes" */
	enum vq_key bit;  /* 0: totem's */
	size_t at;        /* in struct vq_config, or in struct totem: a uint32_t, of CONF_TEXT a text */
	uint32_t usual;   /* what holds where the file does not say */
	bool zero_counts; /* else 0 stands for the usual value */
	const char *says; /* of a switch that always does the same: what that is */
};

struct conf_keys {
	const struct conf_key *first, *end;
};

/* Those that simulated daemons go by (conf_values.h): votequorum's, and totem's. */
extern const struct conf_keys conf_quorum, conf_totem;

#define CONF_KEY_MIN_BYTES 127u /* of totem.key */

struct conf_section {
	const char *path;      /* "quorum.device" */
	struct conf_keys read; /* those that simulated daemons go by; of a section inside of it, too */
	uint32_t key_count;    /* the others */
	const struct conf_key *keys;
	const char *only; /* corosync's words to any other key; NULL: it passes over them */
	bool inner;       /* what stands in sections inside of it counts as its own */
};

/* NULL: corosync knows none of that path. */
const struct conf_section *conf_section(const char *path);
/* NULL: it has no such key. `name` as it stands in the file. */
const struct conf_key *conf_key(const struct conf_section *section, const char *name);
/* The same by its whole path, "totem.token"; numbers between its dots are left out before. */
const struct conf_key *conf_key_at(const char *path);

/* The nearest right name of a key in the section, or of a section beside this one; NULL: none is near. */
const char *conf_nearest_key(const struct conf_section *section, const char *name);
const char *conf_nearest_section(const char *path);
/* The only section that has a key of just this name; NULL: none, or several. */
const char *conf_home(const char *name);
/* The path of the only section of that name that stands inside another: "nodelist.node"; NULL: none, or several. */
const char *conf_outer(const char *name);

#endif
