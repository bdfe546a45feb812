/* A corosync.conf that a program has edited on a virtual node: what a reload makes of it, and whether that is simulated. */
#ifndef SIM_CONF_CONF_EDIT_H
#define SIM_CONF_CONF_EDIT_H

#include "sim/conf/conf.h"

struct parsed_conf {
	struct conf conf; /* with its `text` */
	struct arena arena;
};

/* As the simulated corosync parses it. NULL: it has too many nodes. */
struct parsed_conf *conf_parse(const char *text, uint32_t capacity, enum vq_version version);
/* `question` has the capacity and the versions to ask. */
struct parsed_conf *conf_parse_as(const char *text, const struct conf *question);
void conf_parsed_free(struct parsed_conf *parsed);

bool conf_has_syntax_error(const struct conf *conf);

/*
 * What only a real daemon can apply, as a clause such as "it changes totem.netmtu"; NULL: there is nothing. The caller
 * frees it. has_device: a simulated corosync-qdevice reads the file too.
 */
char *conf_unsimulated_edit(const struct conf *original, const struct conf *edited, bool has_device);

#endif
