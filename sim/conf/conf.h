/*
 * A corosync.conf as corosync reads it: whether corosync starts with it, and what it says.
 *
 * Versions of corosync differ in what they take. Sets of versions are bits, 1u << enum corosync.
 */
#ifndef SIM_CONF_CONF_H
#define SIM_CONF_CONF_H

#include "core/votequorum.h"
#include "sim/conf/conf_map.h"
#include "sim/base/mistake.h"
#include "sim/conf/totem.h"

#define NODES_MAX 4096u /* whatever the capacity */

enum corosync { COROSYNC_3_1_7, COROSYNC_3_1_9, COROSYNC_3_1_10, COROSYNC_3_2_0, COROSYNC_COUNT };

#define COROSYNC_SIMULATED (1u << COROSYNC_3_1_7)
#define COROSYNC_ALL_3_1 (1u << COROSYNC_3_1_7 | 1u << COROSYNC_3_1_9 | 1u << COROSYNC_3_1_10)
#define COROSYNC_NAMES "3.1.7, 3.1.9, 3.1.10 or 3.2.0"

/* The set of the one version that is called so, as in --corosync 3.1.9; 0: none is. */
uint32_t corosync_by_name(const char *name);
/* "3.1.7", "3.1.7 to 3.1.10", "3.1.10 and 3.2.0" */
const char *corosync_names(uint32_t versions);

struct conf_refusal {
	uint32_t versions;    /* that refuse it so; of those asked */
	uint32_t line;        /* that is to blame; 0: the whole file */
	const char *words;    /* corosync's own, but for what it says nothing of or what was not heard */
	const char *logged;   /* the line of its log: "error   [MAIN  ] parse error in config: WORDS" */
	const char *instead;  /* what to write instead; NULL: its words say that */
	bool at_start;        /* `corosync -t` takes the file, and the daemon ends a moment later */
	bool depends_on_knet; /* with an older libknet, these versions start too */
};

struct conf_remark {   /* what is accepted and likely not meant */
	uint32_t line; /* 0: the whole file */
	const char *text;
	const char *alone;   /* the text without other lines of which the same is true */
	const char *finding; /* that, without what the simulator assumes instead */
	bool weighs;         /* the cluster is another one than the file seems to say: said first */
};

enum conf_maker { /* the program that wrote the file, as its form tells */
		  CONF_MAKER_UNKNOWN,
		  CONF_MAKER_PVECM, /* of Proxmox VE */
		  CONF_MAKER_PCS,
		  CONF_MAKER_CRMSH, /* of SUSE */
};

struct conf_setting {    /* as it is written */
	const char *key; /* "net.algorithm" */
	const char *text;
};

enum heuristics_mode { HEURISTICS_OFF, HEURISTICS_SYNC, HEURISTICS_ON };

enum qnetd_algorithm {
	QNETD_FFSPLIT,  /* one part: more than half of the nodes, of two halves one */
	QNETD_LMS,      /* last man standing: the part with the most devices, however few nodes that is */
	QNETD_2NODELMS, /* the same for clusters of two nodes */
	QNETD_TEST,     /* everybody */
};

#define QNETD_ID_UNSEEN 2147483647u /* the tie breaker `lowest` of lms looks at ids below this one only */

/* quorum.device.net, and what corosync-qdevice says to all that it reads. */
struct conf_device {
	const char *algorithm;   /* in force: "ffsplit" when none is given */
	const char *tie_breaker; /* in force: "lowest" when none is given */
	const char *refusal;     /* why corosync-qdevice ends at its start, in its own words; NULL: it runs */
	uint32_t refusal_line;   /* 0: what is missing has no line */
	bool bad_heuristics;     /* that refuses these: it ends at a reload, too */
	bool keep_active;        /* keep_active_partition_tie_breaker in force */
	bool heuristics;         /* in force: a mode, and a command at least */
	enum heuristics_mode mode;
	uint32_t setting_count; /* all that is given of net and heuristics, by key */
	const struct conf_setting *settings;
	uint32_t connect_timeout_ms; /* 0: not given, as the next */
	uint32_t heuristics_interval_ms;
	uint32_t heuristics_timeout_ms, heuristics_sync_timeout_ms;
};

#define CONF_REMARKS_MAX 32u
#define CONF_OBJECTIONS_MAX 8u

struct conf {
	/* given by the caller */
	uint32_t capacity;   /* nodes it may have */
	uint32_t versions;   /* who is asked; 0: COROSYNC_ALL_3_1 */
	struct totem totem;  /* what holds for keys that are not given */
	bool test_algorithm; /* corosync-qdevice is started with -S net_test_algorithm_enabled=on */
	const char *given;   /* the text of the file, which is then not opened; NULL: it is */
	bool allows_paste;   /* a file that is refused only for how it was pasted is read as a cleaned copy */
	bool is_simulated;   /* 3.2.0 stands for any build of it, also one with udpu or without encryption */

	/* Whoever refuses it, the earliest version first. Refused files have nodes, too, as far as they could be
	 * read: each with an id of its own. */
	uint32_t refusal_count;
	struct conf_refusal refusals[COROSYNC_COUNT];
	uint32_t remark_count;
	struct conf_remark remark[CONF_REMARKS_MAX];
	const char *remarks[CONF_REMARKS_MAX]; /* the same with their lines, for a page */

	/* what it says to the earliest version asked */
	struct vq_config config;
	uint32_t node_count;
	struct vq_config_node *nodes; /* config.nodes */
	const char **names;           /* by node: name, else ring0_addr; NULL: neither */
	uint32_t *node_lines;         /* by node: where its section begins */
	uint32_t *votes_lines;        /* by node: where its quorum_votes stands; 0: nowhere */
	uint32_t key_lines[32];       /* by bit number of enum vq_key: where it was given last; 0: nowhere */
	bool has_quorum;              /* quorum.provider is given: without it corosync counts no votes */
	uint32_t provider_line;       /* has_quorum: of it; else where something like it stands; 0: nowhere */
	bool ids_made_up; /* nodes are 1, 2, ... here: corosync makes ids of addresses that are not known */
	struct conf_device device;
	struct conf_map map; /* all that it gives */
	enum conf_maker maker;
	uint32_t link_count;      /* on which every node has an address */
	uint64_t config_version;  /* of totem; 0: none is given */
	const char *cluster_name; /* NULL: none is given */
	const char *text;         /* the whole file, with a made-up totem.key; what follows a NUL is left out */
	uint64_t key_digest;      /* of the file's own totem.key; 0: it has none */
	const char *path;         /* as it was opened; NULL: it was read from memory */
	const char **obstacles;   /* by node: why it never joins, "it has ...", or NULL; NULL: all can join */
	bool has_nul;             /* so `text` is not all */
	bool links_share_subnet, has_useless_link;
	bool has_rings;          /* the redundant rings of corosync 2, which need no ring1_addr */
	bool has_server_on_node; /* qnetd's host is a node */
	uint32_t server_node;    /* its index */

	const char *paste_refusal; /* if this is a cleaned copy: the error about the file itself */

	/* A file of corosync 2 that corosync 3 refuses is read once more, as corosync 2 would. */
	const struct conf *as_corosync2; /* the result; NULL: it is no such file */
	bool suits_corosync2;            /* only what corosync 3 added refuses it */
	bool is_corosync2;               /* this is such a result */
	uint32_t objection_count;        /* and this is all that corosync 3 would refuse */
	struct conf_refusal objections[CONF_OBJECTIONS_MAX];
};

/* What is given of net or heuristics; NULL: nothing is. */
const char *conf_device_setting(const struct conf_device *device, const char *key);
bool conf_same_settings(const struct conf_device *a, const struct conf_device *b);

/* Each key of the quorum section that a configuration gives, as a corosync.conf has it: "quorum.two_node" and "1". */
void conf_each_quorum(const struct vq_config *config, void (*put)(void *ctx, const char *path, const char *value),
		      void *ctx);

/* Has it keys of corosync 2, and none that only corosync 3 knows? */
bool conf_looks_like_corosync2(const struct conf *conf);
/* The same, or it chooses a transport of corosync 2 and could be a file of either version. */
bool conf_may_be_corosync2(const struct conf *conf);
#define COROSYNC2_TOKEN_MS 1000u

/* The line of one enum vq_key; 0: it is not given. */
uint32_t conf_line(const struct conf *conf, enum vq_key key);

/* Read a file and ask whether corosync takes it. A mistake only where there is nothing to ask: a file that cannot be
 * read, or with more nodes than the capacity. `at` is where a scenario names the file, line 0: nowhere. */
void conf_ask(struct reading *reading, const char *path, struct position at, struct conf *conf);
/* The same, but a refusal is a mistake, too: "FILE:LINE: corosync refuses this file: WORDS (INSTEAD)". Unless
 * `versions` names some, a file of corosync 2 is read as such. */
void conf_read(struct reading *reading, const char *path, struct position at, struct conf *conf);
/* conf_ask() of text in memory. */
void conf_ask_text(struct reading *reading, const char *original, size_t size, struct conf *conf);
/* Before the file is read: only the simulated corosync of this version is asked. */
void conf_choose_simulated(struct conf *conf, enum vq_version version);
/* Those of the versions asked that start with the file. */
uint32_t conf_starting_versions(const struct conf *conf);
/* Some version starts with it, and so do the others unless their libknet is too new. */
bool conf_is_usable(const struct conf *conf);
/* Replaces a refused `conf` with its reading as corosync 2, or with its cleaned copy. False: it stays refused.
 * asked: `conf` as the caller gave it. */
bool conf_accept(struct reading *reading, struct conf *conf, const struct conf *asked);

/* Only the keys of a text, as one version reads them, whether or not it takes the file. */
struct conf_map conf_keys_of(struct reading *reading, const char *text, enum corosync version);
/* The number of nodes to which corosync applies token_coefficient. It can differ from the size of the nodelist. */
uint32_t conf_nodes_for_token(struct reading *reading, const char *text);

/* ---- a daemon that does not start with the file ---------------------------------- */

/* A fact that helps to read this message of corosync or corosync-qdevice, as a clause; NULL: there is none. */
const char *start_note(const char *words);
/* Which of votequorum's refusals the words have; VQ_ACCEPTED: none. */
enum vq_refusal start_refusal(const char *words);
/* The line that is to blame when votequorum says these words of the file; 0: none is. */
uint32_t start_line(const struct conf *conf, const char *words);

/* ---- totem's times -------------------------------------------------------------- */

#define CONF_WORDS_MAX 256u
#define CONF_SECONDS_LIKELY 120 /* a timeout of so few milliseconds is meant in seconds */

/* Does corosync start with these times and so many nodes in its nodelist (0: there is none)? Else `logged` is the line
 * of its log, as in struct conf_refusal. */
bool totem_taken(const struct totem *totem, uint32_t nodes, char logged[CONF_WORDS_MAX]);

#endif
