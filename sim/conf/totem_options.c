#include "sim/conf/totem_options.h"

#include <string.h>

#include "sim/base/ensure.h"

_Static_assert(TOTEM_OPTION_COUNT <= 32, "given_options has a bit for each option");

static const char *const models[] = {"nss", "openssl", NULL};
static const char *const ciphers[] = {"none", "aes128", "aes192", "aes256", NULL};
static const char *const hashes[] = {"none", "md5", "sha1", "sha256", "sha384", "sha512", NULL};
static const char *const link_modes[] = {"passive", "active", "rr", NULL};
static const char *const compressions[] = {"none", "zlib", "lz4", "lz4hc", "lzo2", "lzma", "bzip2", "zstd", NULL};
static const char *const no_yes[] = {"no", "yes", NULL};

const char *const totem_transport_names[] = {
	[TRANSPORT_UNNAMED] = "", [TRANSPORT_KNET] = "knet", [TRANSPORT_UDPU] = "udpu", NULL};

const struct totem_option_key totem_option_keys[TOTEM_OPTION_COUNT] = {
	[TOTEM_CONFIG_VERSION] = {.name = "config_version"},
	[TOTEM_NETMTU] = {.name = "netmtu"},
	[TOTEM_WINDOW_SIZE] = {.name = "window_size"},
	[TOTEM_MAX_MESSAGES] = {.name = "max_messages"},
	[TOTEM_MISS_COUNT] = {.name = "miss_count_const"},
	[TOTEM_FAIL_RECV] = {.name = "fail_recv_const"},
	[TOTEM_SEQNO_UNCHANGED] = {.name = "seqno_unchanged_const"},
	[TOTEM_SEND_JOIN] = {.name = "send_join", .is_time = true},
	[TOTEM_DOWNCHECK] = {.name = "downcheck", .is_time = true},
	[TOTEM_TOKEN_WARNING] = {.name = "token_warning"},
	[TOTEM_HEARTBEAT_FAILURES] = {.name = "heartbeat_failures_allowed"},
	[TOTEM_MAX_NETWORK_DELAY] = {.name = "max_network_delay", .is_time = true},
	[TOTEM_BLOCK_UNLISTED] = {.name = "block_unlisted_ips", .words = no_yes},
	[TOTEM_CANCEL_HOLD] = {.name = "cancel_token_hold_on_retransmit", .words = no_yes},
	[TOTEM_CRYPTO_MODEL] = {.name = "crypto_model", .words = models, .needs_knet = true},
	[TOTEM_CRYPTO_CIPHER] = {.name = "crypto_cipher", .words = ciphers, .needs_knet = true},
	[TOTEM_CRYPTO_HASH] = {.name = "crypto_hash", .words = hashes, .needs_knet = true},
	[TOTEM_LINK_MODE] = {.name = "link_mode", .words = link_modes, .needs_knet = true},
	[TOTEM_COMPRESSION_MODEL] = {.name = "knet_compression_model", .words = compressions, .needs_knet = true},
	[TOTEM_COMPRESSION_THRESHOLD] = {.name = "knet_compression_threshold", .needs_knet = true},
	[TOTEM_COMPRESSION_LEVEL] = {.name = "knet_compression_level", .needs_knet = true},
	[TOTEM_KNET_MTU] = {.name = "knet_mtu", .needs_knet = true},
	[TOTEM_PMTUD_INTERVAL] = {.name = "knet_pmtud_interval", .needs_knet = true},
	[TOTEM_PING_INTERVAL] = {.name = "knet_ping_interval",
				 .is_time = true,
				 .is_per_link = true,
				 .needs_knet = true},
	[TOTEM_PING_TIMEOUT] = {.name = "knet_ping_timeout",
				.is_time = true,
				.is_per_link = true,
				.needs_knet = true},
	[TOTEM_PING_PRECISION] = {.name = "knet_ping_precision", .is_per_link = true, .needs_knet = true},
	[TOTEM_PONG_COUNT] = {.name = "knet_pong_count", .is_per_link = true, .needs_knet = true},
};

void totem_set_option(struct totem *totem, enum totem_option option, uint32_t value)
{
	totem->given_options |= 1u << option;
	totem->options[option] = value;
}

void totem_set_word(struct totem *totem, enum totem_option option, const char *word)
{
	const char *const *words = totem_option_keys[option].words;
	uint32_t index = 0;

	while (words[index] && strcmp(words[index], word) != 0)
		index++;
	ALWAYS(words[index] != NULL);
	totem_set_option(totem, option, index);
}

void totem_unset_option(struct totem *totem, enum totem_option option)
{
	totem->given_options &= ~(1u << option);
	totem->options[option] = 0;
}

const char *totem_option_word(const struct totem *totem, enum totem_option option)
{
	const char *const *words = totem_option_keys[option].words;

	return words ? words[totem->options[option]] : NULL;
}

bool totem_has_cipher(const struct totem *totem)
{
	return totem_has_option(totem, TOTEM_CRYPTO_CIPHER) &&
	       strcmp(totem_option_word(totem, TOTEM_CRYPTO_CIPHER), "none") != 0;
}

void totem_set_transport(struct totem *totem, enum totem_transport transport)
{
	totem->transport = transport;
	totem->no_heartbeats = transport == TRANSPORT_UDPU;
}

bool totem_needs_knet(const struct totem *totem)
{
	for (uint32_t i = 0; i < TOTEM_OPTION_COUNT; i++)
		if (totem_has_option(totem, i) && totem_option_keys[i].needs_knet)
			return true;
	return false;
}
