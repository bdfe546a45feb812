/*
 * What one version of corosync makes of one file, between the parts that find that out: conf_lines.c reads, conf_check.c
 * checks the whole as corosync does before it starts, conf.c puts together what several versions say.
 */
#ifndef SIM_CONF_CONF_FILE_H
#define SIM_CONF_CONF_FILE_H

#include "sim/conf/conf.h"
#include "sim/conf/conf_map.h"

#define CONF_LINKS 8u

/* Which part of corosync complains, as its log has it. */
enum conf_voice {
	CONF_PARSER,  /* parser error: FILE:LINE: ... */
	CONF_MAIN,    /* error   [MAIN  ] ... */
	CONF_CHECK,   /* error   [MAIN  ] parse error in config: ... */
	CONF_LOGGING, /* parse error in config: ... */
	CONF_QUORUM,  /* crit    [QUORUM] ... */
	CONF_NOBODY,  /* corosync crashes, or its words are not known: ours */
};

struct conf_place { /* nodelist.node.NUMBER */
	uint32_t number;
	uint32_t line;     /* where it begins */
	bool address_only; /* ring0_addr is all that it has */
};

struct conf_file {
	struct reading *reading;
	struct conf *conf;
	enum corosync version;
	bool remarks; /* tell what is likely not meant */
	bool misread; /* a bracket is not where it should be: what follows is not what it seems */

	struct conf_map map;
	uint32_t interface_count; /* sections totem.interface, which may leave nothing in the map */
	uint32_t place_count, place_room;
	struct conf_place *places; /* ascending */
	const char *first_address; /* ring0_addr of the first node in the file that has one; NULL: none has */
	uint32_t first_line;       /* of that node */
	const char *slip; /* what to write so that nodes have addresses; NULL: they lack for another reason */
	struct conf_refusal refusal; /* the first; words NULL: none */
	uint32_t objections;         /* of conf_corosync2.c: a bit for each kind that it has recorded */
	bool is_checked_with_knet;   /* once more, as if that advice had been followed */
};

/* The first one stays. `instead`: NULL when the words say what to do. */
void conf_refuse(struct conf_file *file, enum conf_voice voice, uint32_t line, const char *instead,
		 const char *format, ...) __attribute__((format(printf, 5, 6)));
/* What is likely not meant; nothing when the file is read once more for another version. */
bool conf_notes(const struct conf_file *file); /* false: what is noted is not kept */
void conf_remark(struct conf_file *file, uint32_t line, bool weighs, const char *assumption, const char *format, ...)
	__attribute__((format(printf, 5, 6)));
#define conf_note(file, line, ...) conf_remark(file, line, false, NULL, __VA_ARGS__)
/* The same of what makes the cluster another one than the file seems to say. */
#define conf_warn(file, line, ...) conf_remark(file, line, true, NULL, __VA_ARGS__)
/* The warning ends with "votesim assumes ASSUMPTION." */
#define conf_warn_assuming(file, line, assumption, ...) conf_remark(file, line, true, assumption, __VA_ARGS__)
/* From that line on. */
void conf_drop_notes(struct conf_file *file, uint32_t line);

/* Lines into the map. What corosync refuses to read is passed over, so that the rest is there all the same. */
void conf_read_lines(struct conf_file *file, const char *text, size_t size);
/* What corosync says of the whole. */
void conf_check(struct conf_file *file);
/* Which program wrote it? */
enum conf_maker conf_made_by(const struct conf_file *file);
/* conf->device, once the nodes are there. */
void conf_read_device(struct conf_file *file);

/* Warns of loopback and shared addresses. Requires conf->link_count. */
void conf_check_addresses(struct conf_file *file);
/* As people hide addresses before they share a file: 10.0.0.x, 2001:db8::xxxx, <ip>. */
bool conf_is_masked(const char *text);
void conf_set_obstacle(struct conf_file *file, uint32_t node, const char *obstacle);
bool conf_looks_like_corosync1(const struct conf *conf);
/* True: corosync 2 does not refuse what file->refusal says, which is now among the objections. */
bool conf_excuse_for_corosync2(struct conf_file *file);
/* Has one of these objections advised knet? */
bool conf_is_advised_knet(const struct conf_file *file);

/* ---- nodes ---- */

/* A key of the node at that place. */
const struct conf_value *conf_node(const struct conf_file *file, const struct conf_place *place, const char *key);
/* Its own address on a link; NULL: none is given. */
const char *conf_address(const struct conf_file *file, const struct conf_place *place, uint32_t link);
/* Has it an address on any link? */
bool conf_is_linked(const struct conf_file *file, const struct conf_place *place);
/* How many nodes corosync counts for the token's timeout: those with an address, and twice those that have nothing else. */
uint32_t conf_counted(const struct conf_file *file);
/* The id that corosync makes of an IPv4 address; 0: it is none. */
uint32_t conf_made_id(const struct conf_file *file, const char *address);

#endif
