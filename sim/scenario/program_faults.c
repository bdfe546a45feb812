#include "sim/scenario/program_faults.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/scenario/fault_queue.h"

const int documented_errors[DOCUMENTED_ERROR_COUNT] = {
	VQ_ERR_TRY_AGAIN, VQ_ERR_INVALID_PARAM, VQ_ERR_ACCESS,        VQ_ERR_LIBRARY,
	VQ_ERR_INTERRUPT, VQ_ERR_NOT_SUPPORTED, VQ_ERR_MESSAGE_ERROR, VQ_ERR_NO_MEMORY,
};

const char *const request_functions[PROGRAM_LIBRARY_COUNT][REQUEST_IDS] = {
	[LIBRARY_QUORUM] = {[3] = "initialize", "initialize"}, /* it asks for the provider's type */
	[LIBRARY_CMAP] = {"set", "delete", "get", "inc", "iter_init", "iter_next", "iter_finalize", "track_add",
			  "track_delete", "initialize_map"},
	[LIBRARY_CFG] = {"ring_status_get", "ring_reenable", "kill_node", "try_shutdown", "replyto_shutdown",
			 "get_node_addrs", "local_get", "reload_config", "reopen_log_files", "node_status_get",
			 "trackstart", "trackstop"},
	[LIBRARY_CPG] = {"join", "leave", NULL, "membership_get", "local_get", "iteration_initialize",
			 "iteration_next", "iteration_finalize", "finalize", "zcb_alloc", "zcb_free"},
};

const char *request_function_find(enum client_library library, const char *name)
{
	for (uint32_t id = 0; id < REQUEST_IDS && library >= CLIENT_LIBRARY_COUNT; id++)
		if (request_functions[library][id] && strcmp(request_functions[library][id], name) == 0)
			return request_functions[library][id];
	return NULL;
}

static bool sends_message(enum verb call)
{
	return call == VERB_SETEXPECTED || call == VERB_SETVOTES ||
	       (call >= VERB_QDEVICE_REGISTER && call <= VERB_SET_EXTRA_INFO);
}

const char *program_fault_obstacle(enum verb call, int error)
{
	if (call == VERB_FINALIZE || call == VERB_FD_GET || call == VERB_CONTEXT_GET || call == VERB_CONTEXT_SET)
		return "the library answers this call without corosync: use initialize, dispatch, or a request such "
		       "as trackstart";
	if (call == VERB_DISPATCH && error != VQ_ERR_LIBRARY)
		return "corosync can make it fail only by closing the connection: use LIBRARY";
	if (error == VQ_ERR_NO_RESOURCES && !sends_message(call))
		return "a full totem queue affects only setexpected, setvotes and the calls of a quorum device: "
		       "name one of these";
	return NULL;
}

static const struct {
	enum verb first, last;
	int error;
	const char *cause;
} causes[] = {
	{VERB_INITIALIZE, VERB_INITIALIZE, VQ_ERR_TRY_AGAIN, "corosync is still starting"},
	{VERB_INITIALIZE, VERB_INITIALIZE, VQ_ERR_ACCESS, "corosync does not admit the program's user"},
	{VERB_INITIALIZE, VERB_INITIALIZE, VQ_ERR_NO_SPACE, "/dev/shm is full"},
	{VERB_INITIALIZE, VERB_INITIALIZE, VQ_ERR_NOT_EXIST,
	 "corosync is not running, and libqb has its sockets in the file system"},
	{VERB_INITIALIZE, VERB_INITIALIZE, VQ_ERR_LIBRARY, "corosync is not running"},
	{VERB_DISPATCH, VERB_GETQUORATE, VQ_ERR_LIBRARY, "corosync has exited, or has dropped the connection"},
	{VERB_SETEXPECTED, VERB_SETVOTES, VQ_ERR_INVALID_PARAM, "the value does not fit the cluster's current votes"},
	{VERB_SETEXPECTED, VERB_SETVOTES, VQ_ERR_NO_RESOURCES, "totem's queue is full"},
	{VERB_QDEVICE_UNREGISTER, VERB_QDEVICE_MASTER_WINS, VQ_ERR_INVALID_PARAM,
	 "another node has renamed the device"},
	{VERB_QDEVICE_UNREGISTER, VERB_QDEVICE_MASTER_WINS, VQ_ERR_NOT_EXIST,
	 "another client has unregistered the device"},
	{VERB_QDEVICE_REGISTER, VERB_QDEVICE_REGISTER, VQ_ERR_TRY_AGAIN, "another registration is in progress"},
	{VERB_QDEVICE_REGISTER, VERB_QDEVICE_REGISTER, VQ_ERR_ACCESS, "the configuration allows no quorum device"},
	{VERB_QDEVICE_POLL, VERB_QDEVICE_MASTER_WINS, VQ_ERR_ACCESS, "the configuration allows no quorum device"},
	{VERB_QDEVICE_POLL, VERB_QDEVICE_POLL, VQ_ERR_MESSAGE_ERROR, "the ring has changed since the last nodelist"},
};

const char *program_fault_cause(enum verb call, int error)
{
	for (size_t i = 0; i < countof(causes) && program_fault_is_possible(call, error); i++)
		if (call >= causes[i].first && call <= causes[i].last && error == causes[i].error)
			return causes[i].cause;
	return NULL;
}

/* A program must not use up a fault that is meant for a client of the scenario's steps. */
bool fault_reaches_node_programs(const struct scenario *scenario, const struct step *fault)
{
	if (!fault->fault_is_shared || !program_fault_is_possible(fault->fault_call, fault->fault_error))
		return false;
	for (uint32_t i = 0; i < scenario->step_count && !fault_is_only_for_programs(fault); i++)
		if (verb_is_call(scenario->steps[i].verb) &&
		    fault_sharer(scenario, scenario->steps[i].client) == fault->client)
			return false;
	return true;
}

bool program_has_role(const struct scenario *scenario, uint32_t program)
{
	for (uint32_t i = 0; i < scenario->quorum_need_count; i++)
		if (role_has_program(&scenario->quorum_needs[i].role, program))
			return true;
	for (uint32_t i = 0; i < scenario->role_count; i++)
		if (role_has_program(&scenario->roles[i], program))
			return true;
	return false;
}

bool program_is_tapped(const struct scenario *scenario, uint32_t program)
{
	if (scenario->programs[program].node == SERVER_INDEX)
		return false;
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (range_has_program(scenario->steps[i].fault_programs, program))
			return true;
	return scenario->programs[program].grace_ns != 0 || program_has_role(scenario, program);
}
