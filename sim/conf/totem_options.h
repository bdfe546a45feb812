/* The settings of the totem section that only real daemons use. The simulator's are in conf_keys.c. */
#ifndef SIM_CONF_TOTEM_OPTIONS_H
#define SIM_CONF_TOTEM_OPTIONS_H

#include "sim/conf/totem.h"

struct totem_option_key {
	const char *name;
	const char *const *words; /* NULL-terminated, and the value is an index; NULL: the value is a number */
	bool is_time;             /* in milliseconds */
	bool is_per_link;         /* it belongs in the interface section of each link */
	bool needs_knet;
};

enum knet_feature { /* further bits of scenario.daemon_features: the models that libknet has */
		    DAEMON_HAS_OPENSSL = 0x100,
		    DAEMON_HAS_ZLIB = 0x200,
		    DAEMON_HAS_LZ4 = 0x400,
};

extern const struct totem_option_key totem_option_keys[TOTEM_OPTION_COUNT];
extern const char *const totem_transport_names[]; /* by enum totem_transport; NULL-terminated */

static inline bool totem_has_option(const struct totem *totem, enum totem_option option)
{
	return totem->given_options >> option & 1;
}

void totem_set_option(struct totem *totem, enum totem_option option, uint32_t value);
/* `word` must be one of the option's words. */
void totem_set_word(struct totem *totem, enum totem_option option, const char *word);
void totem_unset_option(struct totem *totem, enum totem_option option);
/* NULL if the option is a number. */
const char *totem_option_word(const struct totem *totem, enum totem_option option);
void totem_set_transport(struct totem *totem, enum totem_transport transport);
bool totem_has_cipher(const struct totem *totem);
/* Is an option set that only knet has? */
bool totem_needs_knet(const struct totem *totem);

#endif
