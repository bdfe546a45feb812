/* Collects a corosync.conf that stands between the lines of a log, as in a forum post. */
#ifndef SIM_ADMIN_LOGS_PASTED_CONF_H
#define SIM_ADMIN_LOGS_PASTED_CONF_H

#include <stddef.h>
#include <stdint.h>

#define PASTED_CONF_MAX 32768u

struct pasted_conf {
	const char *path;  /* of the first file that has a section; NULL: none has */
	uint32_t line;     /* of that section */
	uint32_t sections; /* a bit for each that has begun */
	uint32_t depth;
	bool is_repeated; /* so there are several files */
	bool is_cut;
	size_t size;
	char text[PASTED_CONF_MAX];
};

bool pasted_conf_begins(const char *line);
/* False: the line is no part of a corosync.conf. */
bool pasted_conf_add(struct pasted_conf *conf, const char *path, const char *line, uint32_t number);
/* It is one file, with all that describes a cluster. */
bool pasted_conf_is_whole(const struct pasted_conf *conf);

#endif
