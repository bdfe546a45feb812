/* Totem timeouts: as configured in corosync.conf, and as the daemon derives them. */
#ifndef SIM_CONF_TOTEM_H
#define SIM_CONF_TOTEM_H

#include <stdint.h>

enum totem_transport : uint32_t { TRANSPORT_UNNAMED, TRANSPORT_KNET, TRANSPORT_UDPU };

enum totem_option { /* totem_options.h */
		    TOTEM_CONFIG_VERSION,
		    TOTEM_NETMTU,
		    TOTEM_WINDOW_SIZE,
		    TOTEM_MAX_MESSAGES,
		    TOTEM_MISS_COUNT,
		    TOTEM_FAIL_RECV,
		    TOTEM_SEQNO_UNCHANGED,
		    TOTEM_SEND_JOIN,
		    TOTEM_DOWNCHECK,
		    TOTEM_TOKEN_WARNING,
		    TOTEM_HEARTBEAT_FAILURES,
		    TOTEM_MAX_NETWORK_DELAY,
		    TOTEM_BLOCK_UNLISTED,
		    TOTEM_CANCEL_HOLD,
		    TOTEM_CRYPTO_MODEL,
		    TOTEM_CRYPTO_CIPHER,
		    TOTEM_CRYPTO_HASH,
		    TOTEM_LINK_MODE,
		    TOTEM_COMPRESSION_MODEL,
		    TOTEM_COMPRESSION_THRESHOLD,
		    TOTEM_COMPRESSION_LEVEL,
		    TOTEM_KNET_MTU,
		    TOTEM_PMTUD_INTERVAL,
		    TOTEM_PING_INTERVAL,
		    TOTEM_PING_TIMEOUT,
		    TOTEM_PING_PRECISION,
		    TOTEM_PONG_COUNT,
		    TOTEM_OPTION_COUNT,
};

struct totem {                         /* as configured */
	uint32_t token_ms;             /* without the coefficient */
	uint32_t token_coefficient_ms; /* per node beyond two when there is a nodelist */
	uint32_t consensus_ms;         /* 0: 1.2 x the effective token timeout */
	uint32_t join_ms;
	uint32_t merge_ms;
	uint32_t retransmits;         /* token_retransmits_before_loss_const; 0: 4 */
	uint32_t token_retransmit_ms; /* 0: derived from the effective token timeout, as is hold_ms */
	uint32_t hold_ms;
	uint32_t no_heartbeats; /* 1: transport udp or udpu, which lack knet's link heartbeats */
	/* The rest is set by a scenario's `totem`, never by a corosync.conf. */
	enum totem_transport transport;
	uint32_t given_options; /* a bit for each enum totem_option */
	uint32_t options[TOTEM_OPTION_COUNT];
};

#define TOTEM_TOKEN_MS 3000u
#define TOTEM_TOKEN_COEFFICIENT_MS 650u
#define TOTEM_JOIN_MS 50u
#define TOTEM_MERGE_MS 200u
#define TOTEM_DEFAULTS                                                      \
	((struct totem){.token_ms = TOTEM_TOKEN_MS,                         \
			.token_coefficient_ms = TOTEM_TOKEN_COEFFICIENT_MS, \
			.join_ms = TOTEM_JOIN_MS,                           \
			.merge_ms = TOTEM_MERGE_MS})

/* The effective values, recomputed from the node count each time the file is read (corosync.conf(5)). */
struct totem_times {
	uint64_t token_ms; /* with the coefficient */
	uint64_t consensus_ms;
	uint64_t retransmit_ms;
	uint64_t hold_ms; /* how long an idle ring holds the token in each rotation */
	uint64_t join_ms;
	uint64_t merge_ms;
};
struct totem_times totem_times(const struct totem *totem, uint32_t node_count);

#endif
