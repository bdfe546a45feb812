/* The cmap keys in which a real daemon publishes its settings in force (cmap_keys(7)), as far as they are checked. */
#ifndef SIM_WORLD_REAL_DAEMON_SETTINGS_H
#define SIM_WORLD_REAL_DAEMON_SETTINGS_H

#define TOTEM_SETTINGS_PREFIX "runtime.config.totem."
#define QUORUM_SETTINGS_PREFIX "runtime.votequorum."
/* The expected votes of the file, of cmap or of setexpected. Monitors report only its changes. */
#define GIVEN_VOTES_KEY QUORUM_SETTINGS_PREFIX "ev_barrier"

/* SETTING(identifier, key without its prefix, default of corosync.conf(5); 0 if it is derived) */
#define TOTEM_SETTINGS(SETTING)                                        \
	SETTING(TOKEN, "token", 3000)                                  \
	SETTING(RETRANSMITS, "token_retransmits_before_loss_const", 4) \
	SETTING(RETRANSMIT, "token_retransmit", 0)                     \
	SETTING(HOLD, "hold", 0)                                       \
	SETTING(CONSENSUS, "consensus", 0)                             \
	SETTING(TOKEN_WARNING, "token_warning", 75)                    \
	SETTING(JOIN, "join", 50)                                      \
	SETTING(SEND_JOIN, "send_join", 0)                             \
	SETTING(MERGE, "merge", 200)                                   \
	SETTING(DOWNCHECK, "downcheck", 1000)                          \
	SETTING(FAIL_RECV, "fail_recv_const", 2500)                    \
	SETTING(SEQNO_UNCHANGED, "seqno_unchanged_const", 30)          \
	SETTING(HEARTBEAT_FAILURES, "heartbeat_failures_allowed", 0)   \
	SETTING(MAX_NETWORK_DELAY, "max_network_delay", 50)            \
	SETTING(WINDOW_SIZE, "window_size", 50)                        \
	SETTING(MAX_MESSAGES, "max_messages", 17)                      \
	SETTING(MISS_COUNT, "miss_count_const", 5)                     \
	SETTING(PMTUD_INTERVAL, "knet_pmtud_interval", 30)             \
	SETTING(PING_INTERVAL, "interface.0.knet_ping_interval", 0)    \
	SETTING(PING_TIMEOUT, "interface.0.knet_ping_timeout", 0)

#define QUORUM_SETTINGS(SETTING)         \
	SETTING(TWO_NODE, "two_node", 0) \
	SETTING(NODEID, "this_node_id", 0)

#define SETTING_IDENTIFIER(identifier, key, usual) SETTING_##identifier,
enum daemon_setting { TOTEM_SETTINGS(SETTING_IDENTIFIER) QUORUM_SETTINGS(SETTING_IDENTIFIER) SETTING_COUNT };

#define TOTEM_SETTING_KEY(identifier, key, usual) TOTEM_SETTINGS_PREFIX key,
#define QUORUM_SETTING_KEY(identifier, key, usual) QUORUM_SETTINGS_PREFIX key,

static inline const char *daemon_setting_key(enum daemon_setting setting)
{
	static const char *const keys[] = {TOTEM_SETTINGS(TOTEM_SETTING_KEY) QUORUM_SETTINGS(QUORUM_SETTING_KEY)};

	return keys[setting];
}

/* SETTING_COUNT: the key is not checked. */
static inline enum daemon_setting daemon_setting_find(const char *key)
{
	enum daemon_setting setting = SETTING_TOKEN;

	while (setting < SETTING_COUNT && __builtin_strcmp(daemon_setting_key(setting), key) != 0)
		setting++;
	return setting;
}

#endif
