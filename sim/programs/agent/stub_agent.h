/* The parts of the stand-in. */
#ifndef SIM_PROGRAMS_AGENT_STUB_AGENT_H
#define SIM_PROGRAMS_AGENT_STUB_AGENT_H

#include <limits.h>
#include <stdbool.h>
#include <stdint.h>

/* OCF's exit statuses. */
enum {
	OCF_SUCCESS,
	OCF_ERR_GENERIC,
	OCF_ERR_ARGS,
	OCF_ERR_UNIMPLEMENTED,
	OCF_ERR_INSTALLED = 5,
	OCF_NOT_RUNNING = 7,
	OCF_RUNNING_PROMOTED
};

/* ---- who plays whom: the action's exit status ---- */

int play_resource(const char *action);
/* The real one of that name, PROVIDER/TYPE, in `folder`: it does the work, and its starts and stops are noted. */
int watch_resource(const char *folder, const char *name, char **arguments);
/* `type`: "fence_ipmilan", "sbd" */
int play_fencing(const char *type, int count, char **arguments);
/* The daemon; `then`: it goes on behind this program, which takes its place. NULL: it stays. */
int play_sbd(char **then);

/* ---- the simulator ---- */

const char *node_name(void);
/* A file in the program's folder: what is there when nobody says another. */
const char *beside_program(char path[PATH_MAX], const char *name);
/* Ask and wait; false: there is nobody to ask, or no answer. */
bool ask(char *answer, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Does the host answer a ping? Without a simulator all do. */
bool reaches(const char *host);
/* `status`: of what ends. */
void note(const char *resource, const char *action, const char *what, int status);

/* ---- orders ---- */

struct action_order {
	uint32_t ms;
	int status; /* -1: as it comes */
};

/* What the file says of the action, else `usual_ms` and no status. */
struct action_order order_for(const char *resource, const char *agent, const char *action, uint32_t usual_ms);
/* One more line, from now on: "votesim-agent order RESOURCE …". The exit status. */
int take_order(int count, char **words);
/*
 * "votesim-agent fail RESOURCE monitor|check|stop TIMES": where the resource runs, it dies, or is there and serves
 * nobody, or does not stop. "start": no node starts it. With "wait" behind that the
 * program ends when a monitor has found the failure.
 */
int take_failure(int count, char **words);
/* A file that is there until a monitor has found what failed. */
const char *unnoticed(const char *resource);
/* "votesim-agent forget": none of the orders counts any more. */
int forget_orders(void);
/* "1", "0.25" */
uint32_t read_ms(const char *seconds);
void pause_ms(uint32_t ms);

/* Of the environment: id, without the number of its copy unless copies differ. */
void resource_id(char *id, uint32_t size);

/* ---- files of the node ---- */

/* "" when there is none. */
void file_get(const char *name, char *text, uint32_t size);
/* False: it could not be written. */
bool file_put(const char *name, const char *text);
/* Is there one that is called "NAME:" and more? */
bool file_begins(const char *name);
#define STATE_PROMOTED "promoted" /* what the file of a resource says then */
void file_drop(const char *name);

/* ---- attributes of the node ---- */

/* value NULL: take it away. `delay`: seconds as text; NULL: none. */
void attribute_set(const char *name, const char *value, const char *delay);
/* What agents of this kind write, as their rules read it. */
void attributes_of_agent(const char *agent, const char *resource, bool running);

#endif
