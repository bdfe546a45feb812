/* Generated from language.yaml by `python3 -m harness.generate.language`. Included only by vocabulary.c. */
#ifndef SIM_SCENARIO_LANGUAGE_H
#define SIM_SCENARIO_LANGUAGE_H

#include "sim/scenario/vocabulary.h"

/* clang-format off */
#define COUNT(array) (uint32_t)(sizeof(array) / sizeof(*(array)))
#define VOCABULARY(variable, title, ...) \
	static const struct word variable##_list[] = {__VA_ARGS__}; \
	const struct vocabulary variable = {title, variable##_list, COUNT(variable##_list)}
#define FIRST_VERB 5u /* index of the first verb among the keys of a step */

VOCABULARY(words_scenario, "the scenario",
	{"scenario", WORD_TEXT, REQUIRED},
	{"description", WORD_TEXT, OPTIONAL},
	{"tags", WORD_OTHER, OPTIONAL},
	{"findings", WORD_OTHER, OPTIONAL},
	{"matrix", WORD_OTHER, OPTIONAL},
	{"seed", WORD_OTHER, OPTIONAL},
	{"choices", WORD_OTHER, OPTIONAL},
	{"cluster", WORD_OTHER, REQUIRED},
	{"totem", WORD_OTHER, OPTIONAL},
	{"network", WORD_OTHER, OPTIONAL},
	{"programs", WORD_OTHER, OPTIONAL},
	{"pacemaker", WORD_OTHER, OPTIONAL},
	{"always", WORD_OTHER, OPTIONAL},
	{"steps", WORD_OTHER, REQUIRED});
VOCABULARY(words_cluster, "cluster",
	{"nodes", WORD_OTHER, OPTIONAL},
	{"capacity", WORD_OTHER, OPTIONAL},
	{"nodelist", WORD_BOOL, OPTIONAL},
	{"quorum", WORD_OTHER, OPTIONAL},
	{"corosync_conf", WORD_TEXT, OPTIONAL},
	{"stored_expected_votes", WORD_OTHER, OPTIONAL},
	{"qnetd", WORD_BOOL, OPTIONAL},
	{"quirks", WORD_OTHER, OPTIONAL},
	{"profile", WORD_TEXT, OPTIONAL});
VOCABULARY(words_node, "a node",
	{"nodeid", WORD_OTHER, OPTIONAL},
	{"name", WORD_OTHER, OPTIONAL},
	{"quorum_votes", WORD_NUMBER, OPTIONAL},
	{"quorum", WORD_OTHER, OPTIONAL});
VOCABULARY(words_quorum, "quorum",
	{"provider", WORD_TEXT, OPTIONAL},
	{"expected_votes", WORD_NUMBER, OPTIONAL},
	{"two_node", WORD_SWITCH, OPTIONAL},
	{"wait_for_all", WORD_SWITCH, OPTIONAL},
	{"auto_tie_breaker", WORD_SWITCH, OPTIONAL},
	{"auto_tie_breaker_node", WORD_OTHER, OPTIONAL},
	{"last_man_standing", WORD_SWITCH, OPTIONAL},
	{"last_man_standing_window", WORD_MILLIS, OPTIONAL},
	{"allow_downscale", WORD_SWITCH, OPTIONAL},
	{"expected_votes_tracking", WORD_SWITCH, OPTIONAL},
	{"votes", WORD_NUMBER, OPTIONAL},
	{"device", WORD_OTHER, OPTIONAL});
VOCABULARY(words_device, "device",
	{"model", WORD_TEXT, OPTIONAL},
	{"votes", WORD_NUMBER, OPTIONAL},
	{"timeout", WORD_MILLIS, OPTIONAL},
	{"sync_timeout", WORD_MILLIS, OPTIONAL},
	{"net", WORD_OTHER, OPTIONAL},
	{"heuristics", WORD_OTHER, OPTIONAL});
VOCABULARY(words_net, "net",
	{"host", WORD_TEXT, OPTIONAL},
	{"port", WORD_TEXT, OPTIONAL},
	{"algorithm", WORD_TEXT, OPTIONAL},
	{"tie_breaker", WORD_TEXT, OPTIONAL},
	{"connect_timeout", WORD_MILLIS, OPTIONAL},
	{"keep_active_partition_tie_breaker", WORD_TEXT, OPTIONAL},
	{"tls", WORD_TEXT, OPTIONAL},
	{"force_ip_version", WORD_TEXT, OPTIONAL});
VOCABULARY(words_heuristics, "heuristics",
	{"mode", WORD_TEXT, OPTIONAL},
	{"timeout", WORD_MILLIS, OPTIONAL},
	{"sync_timeout", WORD_MILLIS, OPTIONAL},
	{"interval", WORD_MILLIS, OPTIONAL});
VOCABULARY(words_totem, "totem",
	{"token", WORD_MILLIS, OPTIONAL},
	{"token_coefficient", WORD_MILLIS, OPTIONAL},
	{"consensus", WORD_MILLIS, OPTIONAL},
	{"join", WORD_MILLIS, OPTIONAL},
	{"merge", WORD_MILLIS, OPTIONAL},
	{"token_retransmits_before_loss_const", WORD_NUMBER, OPTIONAL},
	{"token_retransmit", WORD_MILLIS, OPTIONAL},
	{"hold", WORD_MILLIS, OPTIONAL});
VOCABULARY(words_network, "network",
	{"latency", WORD_DURATION, OPTIONAL},
	{"jitter", WORD_DURATION, OPTIONAL},
	{"loss", WORD_RATIO, OPTIONAL});
VOCABULARY(words_choices, "choices",
	{"order", WORD_OTHER, OPTIONAL},
	{"move", WORD_OTHER, OPTIONAL},
	{"contact", WORD_OTHER, OPTIONAL},
	{"join", WORD_OTHER, OPTIONAL},
	{"recover", WORD_OTHER, OPTIONAL},
	{"wake", WORD_OTHER, OPTIONAL},
	{"exit", WORD_OTHER, OPTIONAL},
	{"stop", WORD_OTHER, OPTIONAL},
	{"turn", WORD_OTHER, OPTIONAL},
	{"mover", WORD_OTHER, OPTIONAL},
	{"token", WORD_OTHER, OPTIONAL},
	{"release", WORD_OTHER, OPTIONAL},
	{"program", WORD_OTHER, OPTIONAL},
	{"packet", WORD_OTHER, OPTIONAL},
	{"jitter", WORD_OTHER, OPTIONAL},
	{"loss", WORD_OTHER, OPTIONAL});
VOCABULARY(words_step, "a step",
	{"name", WORD_TEXT, OPTIONAL},
	{"at", WORD_DURATION, OPTIONAL},
	{"after", WORD_DURATION, OPTIONAL},
	{"settle", WORD_BOOL, OPTIONAL},
	{"repeat", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_NONE] = {"expect", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_START] = {"start", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_STOP] = {"stop", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_CRASH] = {"crash", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_RESTART] = {"restart", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_KILL] = {"kill", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_PAUSE] = {"pause", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_RESUME] = {"resume", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_PARTITION] = {"partition", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_HEAL] = {"heal", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_LINK] = {"link", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_RELOAD] = {"reload", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_CANCEL_WAIT_FOR_ALL] = {"cancel_wait_for_all", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_WAIT] = {"wait", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_QDEVICE_START] = {"qdevice_start", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_QDEVICE_STOP] = {"qdevice_stop", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_QDEVICE_KILL] = {"qdevice_kill", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_QDEVICE_PAUSE] = {"qdevice_pause", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_QDEVICE_RESUME] = {"qdevice_resume", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_HEURISTICS] = {"heuristics", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_RUN] = {"run", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_SIGNAL] = {"signal", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_FAIL] = {"fail", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_FAULT] = {"fault", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_INJECT] = {"inject", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_INITIALIZE] = {"initialize", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_FINALIZE] = {"finalize", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_DISPATCH] = {"dispatch", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_FD_GET] = {"fd_get", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_CONTEXT_GET] = {"context_get", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_CONTEXT_SET] = {"context_set", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_GETINFO] = {"getinfo", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_GETQUORATE] = {"getquorate", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_SETEXPECTED] = {"setexpected", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_SETVOTES] = {"setvotes", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_TRACKSTART] = {"trackstart", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_TRACKSTOP] = {"trackstop", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_QDEVICE_REGISTER] = {"qdevice_register", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_QDEVICE_UNREGISTER] = {"qdevice_unregister", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_QDEVICE_UPDATE] = {"qdevice_update", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_QDEVICE_POLL] = {"qdevice_poll", WORD_OTHER, OPTIONAL},
	[FIRST_VERB + VERB_QDEVICE_MASTER_WINS] = {"qdevice_master_wins", WORD_OTHER, OPTIONAL});
VOCABULARY(words_repeat, "repeat",
	{"times", WORD_OTHER, REQUIRED},
	{"steps", WORD_OTHER, REQUIRED});
VOCABULARY(words_start, "start",
	{"nodes", WORD_NODES, REQUIRED},
	{"together", WORD_BOOL, OPTIONAL});
VOCABULARY(words_stop, "stop",
	{"nodes", WORD_NODES, REQUIRED},
	{"wipe", WORD_BOOL, OPTIONAL});
VOCABULARY(words_crash, "crash",
	{"node", WORD_NODES, OPTIONAL},
	{"nodes", WORD_NODES, OPTIONAL},
	{"wipe", WORD_BOOL, OPTIONAL},
	{"packet", WORD_OTHER, OPTIONAL});
VOCABULARY(words_restart, "restart",
	{"node", WORD_NODES, OPTIONAL},
	{"nodes", WORD_NODES, OPTIONAL},
	{"down", WORD_DURATION, OPTIONAL});
VOCABULARY(words_link, "link",
	{"from", WORD_NODES, OPTIONAL},
	{"to", WORD_NODES, OPTIONAL},
	{"between", WORD_OTHER, OPTIONAL},
	{"loss", WORD_RATIO, OPTIONAL},
	{"latency", WORD_DURATION, OPTIONAL},
	{"up", WORD_BOOL, OPTIONAL});
VOCABULARY(words_reload, "reload",
	{"quorum", WORD_OTHER, OPTIONAL},
	{"nodes", WORD_OTHER, OPTIONAL},
	{"on", WORD_NODES, OPTIONAL},
	{"totem", WORD_OTHER, OPTIONAL},
	{"refused", WORD_OTHER, OPTIONAL});
VOCABULARY(words_fault, "fault",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL},
	{"call", WORD_OTHER, OPTIONAL},
	{"error", WORD_OTHER, REQUIRED});
VOCABULARY(words_outcome, "a heuristics result",
	{"says", WORD_OTHER, REQUIRED},
	{"takes", WORD_DURATION, OPTIONAL});
VOCABULARY(words_program, "a program",
	{"node", WORD_NODE, REQUIRED},
	{"run", WORD_OTHER, REQUIRED},
	{"env", WORD_OTHER, OPTIONAL},
	{"folder", WORD_TEXT, OPTIONAL},
	{"user", WORD_TEXT, OPTIONAL});
VOCABULARY(words_run, "run",
	{"node", WORD_OTHER, REQUIRED},
	{"command", WORD_OTHER, REQUIRED},
	{"user", WORD_TEXT, OPTIONAL},
	{"timeout", WORD_DURATION, OPTIONAL});
VOCABULARY(words_fail, "fail",
	{"resource", WORD_TEXT, REQUIRED},
	{"action", WORD_OTHER, OPTIONAL},
	{"times", WORD_OTHER, OPTIONAL});
VOCABULARY(words_pacemaker, "pacemaker",
	{"cib", WORD_TEXT, REQUIRED},
	{"fencing", WORD_TEXT, OPTIONAL},
	{"agents", WORD_TEXT, OPTIONAL},
	{"durations", WORD_OTHER, OPTIONAL});
VOCABULARY(words_away, "away",
	{"max", WORD_DURATION, REQUIRED});
VOCABULARY(words_kill, "kill",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL});
VOCABULARY(words_inject, "inject",
	{"node", WORD_NODE, REQUIRED},
	{"kind", WORD_OTHER, REQUIRED},
	{"about", WORD_NODEID, OPTIONAL},
	{"votes", WORD_NUMBER, OPTIONAL},
	{"expected_votes", WORD_NUMBER, OPTIONAL},
	{"flags", WORD_NUMBER, OPTIONAL},
	{"name", WORD_TEXT, OPTIONAL},
	{"new_name", WORD_TEXT, OPTIONAL},
	{"more", WORD_TEXT, OPTIONAL},
	{"cut", WORD_NUMBER, OPTIONAL});
VOCABULARY(words_expect, "expect",
	{"quorate", WORD_OTHER, OPTIONAL},
	{"members", WORD_OTHER, OPTIONAL},
	{"info", WORD_OTHER, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"callbacks_include", WORD_OTHER, OPTIONAL},
	{"reply", WORD_OTHER, OPTIONAL},
	{"refused", WORD_OTHER, OPTIONAL},
	{"log", WORD_OTHER, OPTIONAL},
	{"output", WORD_OTHER, OPTIONAL},
	{"exit", WORD_OTHER, OPTIONAL},
	{"resources", WORD_OTHER, OPTIONAL},
	{"never_twice", WORD_OTHER, OPTIONAL},
	{"never_stale", WORD_OTHER, OPTIONAL},
	{"away", WORD_OTHER, OPTIONAL},
	{"split_brain", WORD_BOOL, OPTIONAL},
	{"always", WORD_OTHER, OPTIONAL},
	{"within", WORD_DURATION, OPTIONAL});
VOCABULARY(words_always, "always",
	{"quorate", WORD_OTHER, OPTIONAL},
	{"members", WORD_OTHER, OPTIONAL},
	{"info", WORD_OTHER, OPTIONAL},
	{"split_brain", WORD_BOOL, OPTIONAL},
	{"resources", WORD_OTHER, OPTIONAL});
VOCABULARY(words_info, "info",
	{"node_id", WORD_NODEID, OPTIONAL},
	{"node_state", WORD_OTHER, OPTIONAL},
	{"node_votes", WORD_NUMBER, OPTIONAL},
	{"node_expected_votes", WORD_NUMBER, OPTIONAL},
	{"highest_expected", WORD_NUMBER, OPTIONAL},
	{"total_votes", WORD_NUMBER, OPTIONAL},
	{"quorum", WORD_NUMBER, OPTIONAL},
	{"flags", WORD_OTHER, OPTIONAL},
	{"qdevice_votes", WORD_NUMBER, OPTIONAL},
	{"qdevice_name", WORD_TEXT, OPTIONAL},
	{"of", WORD_NODEID, OPTIONAL});
VOCABULARY(words_reply, "reply",
	{"node_id", WORD_NODEID, OPTIONAL},
	{"node_state", WORD_OTHER, OPTIONAL},
	{"node_votes", WORD_NUMBER, OPTIONAL},
	{"node_expected_votes", WORD_NUMBER, OPTIONAL},
	{"highest_expected", WORD_NUMBER, OPTIONAL},
	{"total_votes", WORD_NUMBER, OPTIONAL},
	{"quorum", WORD_NUMBER, OPTIONAL},
	{"flags", WORD_OTHER, OPTIONAL},
	{"qdevice_votes", WORD_NUMBER, OPTIONAL},
	{"qdevice_name", WORD_TEXT, OPTIONAL},
	{"error", WORD_OTHER, OPTIONAL},
	{"context", WORD_NUMBER64, OPTIONAL},
	{"dispatched", WORD_NUMBER, OPTIONAL},
	{"quorate", WORD_SWITCH, OPTIONAL});
VOCABULARY(words_ring, "ring",
	{"nodeid", WORD_NODEID, OPTIONAL},
	{"seq", WORD_NUMBER64, OPTIONAL});
VOCABULARY(words_nodelist_callback, "nodelist",
	{"context", WORD_NUMBER64, OPTIONAL},
	{"ring", WORD_OTHER, OPTIONAL},
	{"members", WORD_OTHER, OPTIONAL},
	{"joined", WORD_OTHER, OPTIONAL},
	{"left", WORD_OTHER, OPTIONAL});
VOCABULARY(words_quorum_callback, "quorum",
	{"context", WORD_NUMBER64, OPTIONAL},
	{"quorate", WORD_SWITCH, OPTIONAL},
	{"nodes", WORD_OTHER, OPTIONAL},
	{"ring", WORD_OTHER, OPTIONAL},
	{"members", WORD_OTHER, OPTIONAL});
VOCABULARY(words_expected_votes_callback, "expected_votes",
	{"context", WORD_NUMBER64, OPTIONAL},
	{"expected_votes", WORD_NUMBER, OPTIONAL});
VOCABULARY(words_initialize, "initialize",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL});
VOCABULARY(words_finalize, "finalize",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL});
VOCABULARY(words_dispatch, "dispatch",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL},
	{"type", WORD_OTHER, OPTIONAL});
VOCABULARY(words_fd_get, "fd_get",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL});
VOCABULARY(words_context_get, "context_get",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL});
VOCABULARY(words_context_set, "context_set",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL},
	{"context", WORD_NUMBER64, REQUIRED});
VOCABULARY(words_getinfo, "getinfo",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL},
	{"of", WORD_NODEID, OPTIONAL});
VOCABULARY(words_setexpected, "setexpected",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL},
	{"votes", WORD_NUMBER, REQUIRED});
VOCABULARY(words_setvotes, "setvotes",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL},
	{"of", WORD_NODEID, REQUIRED},
	{"votes", WORD_NUMBER, REQUIRED});
VOCABULARY(words_trackstart, "trackstart",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL},
	{"context", WORD_NUMBER64, OPTIONAL},
	{"flags", WORD_OTHER, OPTIONAL});
VOCABULARY(words_trackstop, "trackstop",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL});
VOCABULARY(words_qdevice_register, "qdevice_register",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL},
	{"name", WORD_TEXT, REQUIRED});
VOCABULARY(words_qdevice_unregister, "qdevice_unregister",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL},
	{"name", WORD_TEXT, REQUIRED});
VOCABULARY(words_qdevice_update, "qdevice_update",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL},
	{"name", WORD_TEXT, REQUIRED},
	{"new_name", WORD_TEXT, REQUIRED});
VOCABULARY(words_qdevice_poll, "qdevice_poll",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL},
	{"name", WORD_TEXT, REQUIRED},
	{"cast_vote", WORD_SWITCH, OPTIONAL},
	{"ring", WORD_OTHER, OPTIONAL});
VOCABULARY(words_qdevice_master_wins, "qdevice_master_wins",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL},
	{"name", WORD_TEXT, REQUIRED},
	{"allow", WORD_SWITCH, OPTIONAL});
VOCABULARY(words_getquorate, "getquorate",
	{"node", WORD_NODE, REQUIRED},
	{"client", WORD_TEXT, OPTIONAL},
	{"dispatch", WORD_TEXT, OPTIONAL},
	{"callbacks", WORD_OTHER, OPTIONAL},
	{"slow", WORD_DURATION, OPTIONAL},
	{"in_callback", WORD_TEXT, OPTIONAL},
	{"library", WORD_TEXT, OPTIONAL},
	{"model", WORD_NUMBER, OPTIONAL});

static const struct vocabulary *const words_of_calls[] = {
	&words_initialize,
	&words_finalize,
	&words_dispatch,
	&words_fd_get,
	&words_context_get,
	&words_context_set,
	&words_getinfo,
	&words_setexpected,
	&words_setvotes,
	&words_trackstart,
	&words_trackstop,
	&words_qdevice_register,
	&words_qdevice_unregister,
	&words_qdevice_update,
	&words_qdevice_poll,
	&words_qdevice_master_wins,
	&words_getquorate,
};

#define MAPPINGS \
	{"scenario", &words_scenario}, \
	{"cluster", &words_cluster}, \
	{"node", &words_node}, \
	{"quorum", &words_quorum}, \
	{"device", &words_device}, \
	{"net", &words_net}, \
	{"heuristics", &words_heuristics}, \
	{"totem", &words_totem}, \
	{"network", &words_network}, \
	{"choices", &words_choices}, \
	{"step", &words_step}, \
	{"repeat", &words_repeat}, \
	{"start", &words_start}, \
	{"stop", &words_stop}, \
	{"crash", &words_crash}, \
	{"restart", &words_restart}, \
	{"link", &words_link}, \
	{"reload", &words_reload}, \
	{"fault", &words_fault}, \
	{"outcome", &words_outcome}, \
	{"program", &words_program}, \
	{"run", &words_run}, \
	{"fail", &words_fail}, \
	{"pacemaker", &words_pacemaker}, \
	{"away", &words_away}, \
	{"kill", &words_kill}, \
	{"inject", &words_inject}, \
	{"expect", &words_expect}, \
	{"always", &words_always}, \
	{"info", &words_info}, \
	{"reply", &words_reply}, \
	{"ring", &words_ring}, \
	{"nodelist_callback", &words_nodelist_callback}, \
	{"quorum_callback", &words_quorum_callback}, \
	{"expected_votes_callback", &words_expected_votes_callback}

#endif
