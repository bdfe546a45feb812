/* Declarations shared by the files of the stub agent. */
#ifndef SIM_PROGRAMS_AGENT_STUB_AGENT_H
#define SIM_PROGRAMS_AGENT_STUB_AGENT_H

#include <limits.h>
#include <stdint.h>

/* OCF exit codes. */
enum {
	OCF_SUCCESS,
	OCF_ERR_GENERIC,
	OCF_ERR_ARGS,
	OCF_ERR_UNIMPLEMENTED,
	OCF_ERR_INSTALLED = 5,
	OCF_NOT_RUNNING = 7,
	OCF_RUNNING_PROMOTED,
	OCF_DEGRADED = 190,
	OCF_DEGRADED_PROMOTED
};

/* ---- entry points; each returns the exit status ---- */

int resource_agent_main(const char *action);
/* Runs the real agent `name` (PROVIDER/TYPE) from `directory`, and logs its starts and stops. */
int wrapper_main(const char *directory, const char *name, char **arguments);
/* `type`: "fence_ipmilan", "sbd" */
int fence_agent_main(const char *type, int count, char **arguments);
/* The sbd daemon. If `command` is not NULL, sbd forks into the background and this process executes the command. */
int sbd_main(char **command);

/* ---- simulator_client.c ---- */

const char *node_name(void);
/* The path of a file in the program's own directory. */
const char *path_next_to_program(char path[PATH_MAX], const char *name);
/* Sends a request and waits for the response. Returns false if there is no simulator or no response. */
bool simulator_request(char *response, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* `phase` is "begins" or "ends"; `status` is the exit status for "ends". */
void log_action(const char *resource, const char *action, const char *phase, int status);

/* ---- action_overrides.c ---- */

struct action_override {
	uint32_t ms;
	int status; /* -1: not overridden */
};

/* The duration and exit status that the overrides file gives the action, else `default_ms` and -1. */
struct action_override override_for(const char *resource, const char *agent, const char *action, uint32_t default_ms);
/* "votesim-agent order RESOURCE ...": appends a line to the overrides file. */
int order_command(int count, char **arguments);
/*
 * "votesim-agent fail RESOURCE monitor|check|stop|start TIMES [wait|primary]" injects a failure. If the resource runs
 * on this node, it dies (monitor), hangs (check) or fails to stop (stop). "start" makes it fail to start on every
 * node. "wait" blocks until a monitor detects the failure; "primary" affects only a promoted instance.
 */
int fail_command(int count, char **arguments);
/* The name of the state file that exists until a monitor has detected the injected failure. */
const char *undetected_marker(const char *resource);
/* "votesim-agent forget": cancels all overrides. */
int forget_command(void);
/* Accepts "1" or "0.25". */
uint32_t parse_seconds_to_ms(const char *seconds);
void sleep_ms(uint32_t ms);

/* The resource id from the environment, without the instance number unless the clone is globally unique. */
void resource_id(char *id, uint32_t size);

/* ---- agent_files.c ---- */

/* Yields "" if the file does not exist. */
void state_read(const char *name, char *text, uint32_t size);
bool state_write(const char *name, const char *text);
/* Whether any state file is named "NAME:...", that is, any clone instance is running. */
bool state_has_instances(const char *name);
#define STATE_PROMOTED "promoted" /* content of a promoted resource's state file */
void state_remove(const char *name);

/* ---- attributes.c ---- */

/* Sets a node attribute, or deletes it if `value` is NULL. `delay` is the dampening in seconds, or NULL. */
void attribute_set(const char *name, const char *value, const char *delay);
/* Whether this node's attribute is known to have no value. */
bool attribute_is_unset(const char *name);
/* "votesim-agent disconnect": from now on, this node's pings get no answer, and its monitored links are down. */
int disconnect_command(void);
bool is_connected(void);
/* Sets the node attributes that the real agent would set, for rules that depend on them. */
void attributes_update(const char *agent, const char *resource, bool running);

#endif
