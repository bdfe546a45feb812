/* Every setting of a corosync.conf. What is a number, and from where to where, was asked of `corosync -t`. */
#include <stddef.h>
#include <string.h>

#include "sim/conf/conf_keys.h"
#include "sim/conf/conf.h"
#include "sim/base/nearest_word.h"

#define COUNT(array) (sizeof(array) / sizeof(*(array)))

#define TEXT(...)                                      \
	{                                              \
		.kind = CONF_TEXT, .name = __VA_ARGS__ \
	}
#define NUMBER(largest, ...)                                                \
	{                                                                   \
		.kind = CONF_NUMBER, .most = (largest), .name = __VA_ARGS__ \
	}
#define HUGE(...)                                      \
	{                                              \
		.kind = CONF_HUGE, .name = __VA_ARGS__ \
	}
#define WORD(list, complaint, ...)                                                              \
	{                                                                                       \
		.kind = CONF_WORD, .words = (list), .refusal = (complaint), .name = __VA_ARGS__ \
	}
#define FIXED .fixed = true
#define OLD .old = true

/* ---- words ---- */

static const char *const models[] = {"nss", "openssl", NULL};
static const char *const ciphers[] = {"none", "aes256", "aes192", "aes128", NULL};
static const char *const hashes[] = {"none", "md5", "sha1", "sha256", "sha384", "sha512", NULL};
static const char *const ip_versions[] = {"ipv4", "ipv6", "ipv4-6", "ipv6-4", NULL};
static const char *const compressions[] = {"zlib", "lz4", "lz4hc", "lzo2", "lzma", "bzip2", "zstd", NULL};
static const char *const ipc_types[] = {"native", "shm", "socket", NULL};
static const char *const yes_no[] = {"yes", "no", NULL};
static const char *const yes_no_auto[] = {"yes", "no", "auto", NULL};

/* ---- keys that simulated daemons go by ---- */

#define SWITCH UINT8_MAX
#define FROM_0 .zero_counts = true
#define MILLIS .is_time = true, .usual

#define QUORUM(key, value, field) \
	key, .path = "quorum." key, .bit = VQ_KEY_##value, .at = offsetof(struct vq_config, field)
#define DEVICE(key, value, field) \
	key, .path = "quorum.device." key, .bit = VQ_KEY_##value, .at = offsetof(struct vq_config, field)
static const struct conf_key quorum_read[] = {
	NUMBER(UINT32_MAX, QUORUM("expected_votes", EXPECTED_VOTES, expected_votes)),
	NUMBER(SWITCH, QUORUM("two_node", TWO_NODE, two_node)),
	NUMBER(SWITCH, QUORUM("wait_for_all", WAIT_FOR_ALL, wait_for_all), FIXED),
	NUMBER(SWITCH, QUORUM("auto_tie_breaker", AUTO_TIE_BREAKER, auto_tie_breaker), FIXED),
	TEXT(QUORUM("auto_tie_breaker_node", AUTO_TIE_BREAKER_NODE, auto_tie_breaker_node), FIXED),
	NUMBER(SWITCH, QUORUM("last_man_standing", LAST_MAN_STANDING, last_man_standing), FIXED),
	NUMBER(UINT32_MAX, QUORUM("last_man_standing_window", LAST_MAN_STANDING_WINDOW, last_man_standing_window_ms),
	       MILLIS = VQ_LAST_MAN_STANDING_WINDOW_MS, FIXED),
	NUMBER(SWITCH, QUORUM("allow_downscale", ALLOW_DOWNSCALE, allow_downscale), FIXED,
	       .says = "a clean stop lowers expected votes and quorum"),
	NUMBER(SWITCH, QUORUM("expected_votes_tracking", EXPECTED_VOTES_TRACKING, expected_votes_tracking), FIXED,
	       .says = "the highest expected votes ever seen are saved on disk, and still apply after a restart"),
	NUMBER(UINT32_MAX, QUORUM("votes", VOTES, votes), .usual = 1),
	TEXT(DEVICE("model", DEVICE_MODEL, device_model)),
	NUMBER(UINT32_MAX, DEVICE("votes", DEVICE_VOTES, device_votes)),
	NUMBER(UINT32_MAX, DEVICE("timeout", DEVICE_TIMEOUT, device_timeout_ms), MILLIS = VQ_DEVICE_TIMEOUT_MS),
	NUMBER(UINT32_MAX, DEVICE("sync_timeout", DEVICE_SYNC_TIMEOUT, device_sync_timeout_ms),
	       MILLIS = VQ_DEVICE_SYNC_TIMEOUT_MS),
};
const struct conf_keys conf_quorum = {quorum_read, quorum_read + COUNT(quorum_read)};

#define TOTEM(key, field) key, .path = "totem." key, .at_once = true, .at = offsetof(struct totem, field)
static const struct conf_key totem_read[] = {
	NUMBER(UINT32_MAX, TOTEM("token", token_ms), MILLIS = TOTEM_TOKEN_MS),
	NUMBER(UINT32_MAX, TOTEM("token_coefficient", token_coefficient_ms), MILLIS = TOTEM_TOKEN_COEFFICIENT_MS,
	       FROM_0),
	NUMBER(UINT32_MAX, TOTEM("consensus", consensus_ms), MILLIS = 0),
	NUMBER(UINT32_MAX, TOTEM("join", join_ms), MILLIS = TOTEM_JOIN_MS),
	NUMBER(UINT32_MAX, TOTEM("merge", merge_ms), MILLIS = TOTEM_MERGE_MS),
	NUMBER(UINT32_MAX, TOTEM("token_retransmits_before_loss_const", retransmits)),
	NUMBER(UINT32_MAX, TOTEM("token_retransmit", token_retransmit_ms), MILLIS = 0),
	NUMBER(UINT32_MAX, TOTEM("hold", hold_ms), MILLIS = 0),
};
const struct conf_keys conf_totem = {totem_read, totem_read + COUNT(totem_read)};

/* ---- the other keys, by section ---- */

#define AT_ONCE .at_once = true
#define TIME .is_time = true
#define USUAL(value) AT_ONCE, .usual = (value)

static const struct conf_key totem[] = {
	NUMBER(UINT32_MAX, "netmtu", FIXED),
	NUMBER(UINT32_MAX, "downcheck", USUAL(1000), TIME),
	NUMBER(UINT32_MAX, "fail_recv_const", USUAL(2500)),
	NUMBER(UINT32_MAX, "heartbeat_failures_allowed", USUAL(0), FROM_0),
	NUMBER(UINT32_MAX, "knet_compression_threshold", USUAL(0), FROM_0),
	NUMBER(UINT32_MAX, "knet_mtu", USUAL(0), FROM_0),
	NUMBER(UINT32_MAX, "knet_pmtud_interval", USUAL(30)),
	NUMBER(UINT32_MAX, "max_messages", USUAL(17)),
	NUMBER(UINT32_MAX, "max_network_delay", USUAL(50), TIME),
	NUMBER(UINT32_MAX, "miss_count_const", USUAL(5)),
	NUMBER(UINT32_MAX, "send_join", USUAL(0), FROM_0),
	NUMBER(UINT32_MAX, "seqno_unchanged_const", USUAL(30)),
	NUMBER(UINT32_MAX, "token_warning", USUAL(75), FROM_0),
	NUMBER(UINT32_MAX, "window_size", USUAL(50)),
	NUMBER(UINT32_MAX, "version", FIXED),
	TEXT("transport", FIXED),
	TEXT("cluster_name", FIXED),
	TEXT("cluster_uuid"), /* of pcs: corosync passes over it */
	HUGE("config_version"),
	WORD(ip_versions, "Invalid ip_version type", "ip_version", FIXED),
	TEXT("clear_node_high_bit", FIXED),
	WORD(models, "Invalid crypto model. Should be nss or openssl", "crypto_model", FIXED),
	WORD(ciphers, "Invalid cipher type. Should be none, aes256, aes192 or aes128", "crypto_cipher", FIXED),
	WORD(hashes, "Invalid hash type. Should be none, md5, sha1, sha256, sha384 or sha512", "crypto_hash", FIXED),
	TEXT("secauth", FIXED),
	TEXT("keyfile", FIXED),
	TEXT("key", FIXED),
	TEXT("link_mode"),
	WORD(compressions, "Invalid compression model. Should be zlib, lz4, lz4hc, lzo2, lzma, bzip2 or zstd",
	     "knet_compression_model", AT_ONCE),
	NUMBER(INT32_MAX, "knet_compression_level", .least = INT32_MIN, AT_ONCE),
	TEXT("block_unlisted_ips", AT_ONCE),
	TEXT("cancel_token_hold_on_retransmit", AT_ONCE),
	TEXT("ip_dscp", .since = COROSYNC_3_1_10),
	NUMBER(UINT32_MAX, "threads", OLD, FIXED),
	NUMBER(UINT32_MAX, "nodeid", OLD, FIXED),
	TEXT("vsftype", OLD),
	TEXT("crypto_type", OLD),
	TEXT("rrp_mode", OLD, FIXED),
	NUMBER(UINT32_MAX, "rrp_problem_count_timeout", OLD),
	NUMBER(UINT32_MAX, "rrp_problem_count_threshold", OLD),
	NUMBER(UINT32_MAX, "rrp_problem_count_mcast_threshold", OLD),
	NUMBER(UINT32_MAX, "rrp_token_expired_timeout", OLD),
	NUMBER(UINT32_MAX, "rrp_autorecovery_check_timeout", OLD),
};

static const struct conf_key interface[] = {
	NUMBER(UINT8_MAX, "linknumber"),
	NUMBER(UINT8_MAX, "knet_link_priority"),
	NUMBER(UINT32_MAX, "knet_ping_interval", TIME),
	NUMBER(UINT32_MAX, "knet_ping_timeout", TIME),
	NUMBER(UINT32_MAX, "knet_ping_precision"),
	NUMBER(UINT32_MAX, "knet_pong_count"),
	TEXT("knet_transport"),
	TEXT("bindnetaddr"),
	TEXT("broadcast"),
	TEXT("mcastaddr"),
	NUMBER(UINT16_MAX, "mcastport"),
	NUMBER(UINT8_MAX, "ttl"),
	TEXT("ringnumber", OLD),
};

static const struct conf_key member[] = {TEXT("memberaddr")};

static const struct conf_key node[] = {
	NUMBER(UINT32_MAX, "nodeid"),
	TEXT("name"),
	TEXT("ring*_addr"),
	NUMBER(UINT32_MAX, "quorum_votes"),
};

static const struct conf_key quorum[] = {
	TEXT("provider"),
	NUMBER(UINT32_MAX, "leaving_timeout", TIME),
};

static const struct conf_key device[] = {
	NUMBER(SWITCH, "master_wins"),
};

static const struct conf_key device_net[] = {
	TEXT("host"),
	TEXT("port"),
	TEXT("algorithm"),
	TEXT("tie_breaker"),
	TEXT("connect_timeout"),
	TEXT("tls"),
	TEXT("force_ip_version"),
	TEXT("keep_active_partition_tie_breaker"),
};

static const struct conf_key heuristics[] = {
	TEXT("mode"), TEXT("timeout"), TEXT("sync_timeout"), TEXT("interval"), TEXT("exec_*"),
};

static const struct conf_key logging[] = {
	TEXT("timestamp"),        TEXT("fileline"),        TEXT("function_name"),   TEXT("blackbox"),
	TEXT("to_stderr"),        TEXT("to_logfile"),      TEXT("to_syslog"),       TEXT("logfile"),
	TEXT("logfile_priority"), TEXT("syslog_facility"), TEXT("syslog_priority"), TEXT("debug"),
};

static const struct conf_key logger_subsys[] = {
	TEXT("subsys"),          TEXT("name"),    TEXT("to_stderr"),        TEXT("to_logfile"),
	TEXT("to_syslog"),       TEXT("logfile"), TEXT("logfile_priority"), TEXT("syslog_facility"),
	TEXT("syslog_priority"), TEXT("debug"),
};

static const struct conf_key system_keys[] = {
	WORD(ipc_types, "Invalid system.qb_ipc_type", "qb_ipc_type"),
	WORD(yes_no, "Invalid system.sched_rr value", "sched_rr"),
	TEXT("priority"),
	WORD(yes_no_auto, "Invalid system.move_to_root_cgroup", "move_to_root_cgroup"),
	WORD(yes_no, "Invalid system.allow_knet_handle_fallback", "allow_knet_handle_fallback"),
	TEXT("state_dir"),
};

static const struct conf_key resources[] = {TEXT("watchdog_device"), NUMBER(UINT32_MAX, "watchdog_timeout")};

static const struct conf_key resource[] = {
	TEXT("recovery"),
	TEXT("max"),
	HUGE("poll_period"),
};

static const struct conf_key nozzle[] = {TEXT("name"), TEXT("ipaddr"), TEXT("ipprefix"), TEXT("macaddr")};

static const struct conf_key uidgid[] = {TEXT("uid"), TEXT("gid")};

#define SECTION(list, ...)                                                    \
	{                                                                     \
		.key_count = COUNT(list), .keys = (list), .path = __VA_ARGS__ \
	}
#define READ(table) .read = {table, (table) + COUNT(table)}
#define INNER .inner = true
static const struct conf_section sections[] = {
	SECTION(totem, "totem", READ(totem_read)),
	SECTION(interface, "totem.interface"),
	SECTION(member, "totem.interface.member", INNER, .only = "Only memberaddr is allowed in member section"),
	{.path = "nodelist"},
	SECTION(node, "nodelist.node", INNER),
	SECTION(quorum, "quorum", READ(quorum_read)),
	SECTION(device, "quorum.device", READ(quorum_read)),
	SECTION(device_net, "quorum.device.net"),
	SECTION(heuristics, "quorum.device.heuristics"),
	SECTION(logging, "logging"),
	SECTION(logger_subsys, "logging.logger_subsys", INNER),
	SECTION(logger_subsys, "logging.logging_daemon", INNER),
	SECTION(system_keys, "system"),
	SECTION(resources, "resources", INNER),
	SECTION(resource, "resources.system", INNER),
	SECTION(resource, "resources.system.memory_used", INNER),
	SECTION(resource, "resources.system.load_15min", INNER),
	SECTION(resource, "resources.process", INNER),
	SECTION(nozzle, "nozzle"),
	SECTION(uidgid, "uidgid", INNER, .only = "uidgid: Only uid and gid are allowed items"),
	{.path = "service"}, /* of corosync 1 */
	{.path = "aisexec"},
};

const struct conf_section *conf_section(const char *path)
{
	for (size_t i = 0; i < COUNT(sections); i++)
		if (strcmp(sections[i].path, path) == 0)
			return &sections[i];
	return NULL;
}

/* Of keys that simulated daemons go by: those of quorum and of quorum.device stand in one table. */
static bool is_in(const struct conf_section *section, const struct conf_key *key)
{
	return strlen(section->path) + 1 + strlen(key->name) == strlen(key->path);
}

/* "ring*_addr" is ring0_addr, "exec_*" is exec_ping. */
static bool fits_pattern(const char *pattern, const char *name)
{
	const char *star = strchr(pattern, '*');
	size_t before = star == NULL ? 0 : (size_t)(star - pattern), digits;

	if (star == NULL)
		return strcmp(pattern, name) == 0;
	if (strncmp(pattern, name, before) != 0)
		return false;
	digits = strspn(name + before, "0123456789");
	return star[1] == '\0' ? name[before] != '\0' : digits > 0 && strcmp(name + before + digits, star + 1) == 0;
}

const struct conf_key *conf_key(const struct conf_section *section, const char *name)
{
	if (section == NULL)
		return NULL;
	for (uint32_t i = 0; i < section->key_count; i++)
		if (fits_pattern(section->keys[i].name, name))
			return &section->keys[i];
	for (const struct conf_key *key = section->read.first; key < section->read.end; key++)
		if (is_in(section, key) && strcmp(key->name, name) == 0)
			return key;
	return NULL;
}

const struct conf_key *conf_key_at(const char *path)
{
	const char *dot = strrchr(path, '.');
	char section[64];

	if (dot == NULL || (size_t)(dot - path) >= sizeof(section))
		return NULL;
	memcpy(section, path, (size_t)(dot - path));
	section[dot - path] = '\0';
	return conf_key(conf_section(section), dot + 1);
}

/* ---- slips ---- */

const char *conf_nearest_key(const struct conf_section *section, const char *name)
{
	const char *words[COUNT(totem) + COUNT(totem_read)];
	uint32_t count = 0;

	for (const struct conf_key *key = section->read.first; key < section->read.end; key++)
		if (is_in(section, key))
			words[count++] = key->name;
	for (uint32_t i = 0; i < section->key_count; i++)
		if (!section->keys[i].old)
			words[count++] = strcmp(section->keys[i].name, "ring*_addr") == 0 ? "ring0_addr"
											  : section->keys[i].name;
	return nearest_word(name, words, count);
}

static bool is_beside(const char *path, const char *other, size_t outer)
{
	return strncmp(path, other, outer) == 0 && strchr(other + outer, '.') == NULL && other[outer] != '\0';
}

const char *conf_nearest_section(const char *path)
{
	const char *dot = strrchr(path, '.'), *words[COUNT(sections)];
	size_t outer = dot == NULL ? 0 : (size_t)(dot + 1 - path);
	uint32_t count = 0;

	for (size_t i = 0; i < COUNT(sections); i++)
		if (is_beside(path, sections[i].path, outer))
			words[count++] = sections[i].path + outer;
	return nearest_word(path + outer, words, count);
}

const char *conf_home(const char *name)
{
	const char *home = NULL;

	for (size_t i = 0; i < COUNT(sections); i++) {
		const struct conf_key *key = conf_key(&sections[i], name);

		if (key == NULL || key->old || strchr(key->name, '*') != NULL)
			continue;
		if (home != NULL)
			return NULL;
		home = sections[i].path;
	}
	return home;
}

const char *conf_outer(const char *name)
{
	const char *found = NULL;

	for (size_t i = 0; i < COUNT(sections); i++) {
		const char *dot = strrchr(sections[i].path, '.');

		if (dot == NULL || strcmp(dot + 1, name) != 0)
			continue;
		if (found != NULL)
			return NULL;
		found = sections[i].path;
	}
	return found;
}
