/* Which errors a `fault` step can inject into the calls of real programs, and which of them corosync really sends. */
#ifndef SIM_SCENARIO_PROGRAM_FAULTS_H
#define SIM_SCENARIO_PROGRAM_FAULTS_H

#include "sim/scenario/scenario.h"

#define CLIENT_LIBRARY_COUNT (LIBRARY_QUORUM + 1u)

/* The errors (enum vq_error) that the manual pages of libvotequorum and libquorum list for each call. */
#define DOCUMENTED_ERROR_COUNT 8u
extern const int documented_errors[DOCUMENTED_ERROR_COUNT];

/*
 * The functions that are no verbs, without their library's prefix, by the id of their request on the wire. Multicasts are
 * left out, because a client does not wait for them.
 */
#define REQUEST_IDS 13u
extern const char *const request_functions[PROGRAM_LIBRARY_COUNT][REQUEST_IDS];
/* The entry with this name; NULL: there is none, or the library is libquorum or libvotequorum. */
const char *request_function_find(enum client_library library, const char *name);

/* The value of its key `call`; NULL: any. */
static inline const char *fault_call_name(const struct step *fault)
{
	return fault->fault_call == VERB_NONE ? fault->fault_function : verb_name(fault->fault_call);
}

/* Why the unmodified libraries cannot be made to return this error; NULL if they can. VERB_NONE: any call. */
const char *program_fault_obstacle(enum verb call, int error);

static inline bool program_fault_is_possible(enum verb call, int error)
{
	return !program_fault_obstacle(call, error);
}

/* When corosync 3.1 returns this error from this call; NULL if it never does. */
const char *program_fault_cause(enum verb call, int error);

/* Whether this result of a call is an error, and not an answer such as "there is no such node". */
static inline bool is_call_failure(int result)
{
	return result != VQ_OK && result != VQ_ERR_EXIST && result != VQ_ERR_NOT_EXIST;
}

/* Whether no client of the scenario's own steps can get this fault. */
static inline bool fault_is_only_for_programs(const struct step *fault)
{
	return fault->fault_programs.count || fault->fault_nth || fault->fault_for_ns;
}

static inline bool fault_fails_multicasts(const struct step *fault)
{
	return fault->fault_programs.count && fault->fault_library == LIBRARY_CPG && !fault_call_name(fault) &&
	       fault->fault_error == VQ_ERR_TRY_AGAIN && fault->fault_for_ns;
}

/* Whether a fault that names only a node applies to the programs there. */
bool fault_reaches_node_programs(const struct scenario *scenario, const struct step *fault);

/* Whether `needs_quorum` or `exclusive` names it. */
bool program_has_role(const struct scenario *scenario, uint32_t program);
/* Whether its calls to real daemons are observed. Only `client_rules`, roles and faults need that. */
bool program_is_tapped(const struct scenario *scenario, uint32_t program);

#endif
