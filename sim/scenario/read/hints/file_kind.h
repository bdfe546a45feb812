/* What a file is by its looks, whatever its name: the commands take several kinds. */
#ifndef SIM_SCENARIO_FILE_KIND_H
#define SIM_SCENARIO_FILE_KIND_H

#include <stdbool.h>
#include <stddef.h>

/* A corosync.conf, right or wrong: it opens one of corosync's sections, `totem {`, and
 * has none of a scenario's keys at the margin. */
bool looks_like_corosync_conf(const char *text, size_t size);

/* A log of corosync, in its own format, syslog's or journalctl's. */
bool looks_like_corosync_log(const char *text, size_t size);

/* Both may have passwords, which an error about a scenario would quote. */
bool looks_like_cib(const char *text, size_t size);
bool looks_like_pacemaker_log(const char *text, size_t size);

/* How recordings of runs begin; the form's number follows. */
#define RECORDING_BEGINS "votesim recording "
#define RECORDING_FORM "1"

/* What it is, and what to do with it, when votesim has saved it in a form of its own; NULL: it has not. */
const char *what_votesim_saved(const char *text, size_t size);

#endif
