/*
 * Generic access to the values of the simulated keys (conf_keys.h). `values` is a struct vq_config for a key of
 * conf_quorum, and a struct totem for a key of conf_totem.
 */
#ifndef SIM_CONF_CONF_VALUES_H
#define SIM_CONF_CONF_VALUES_H

#include "sim/conf/conf_keys.h"

uint32_t conf_number(const struct conf_key *key, const void *values);
void conf_set_number(const struct conf_key *key, void *values, uint32_t number);
/* For CONF_TEXT keys. Returns NULL if the key is not set. */
const char *conf_text(const struct conf_key *key, const void *values);
void conf_set_text(const struct conf_key *key, void *values, const char *text);

/* ---- votequorum's keys ---- */

bool conf_is_set(const struct vq_config *config, const struct conf_key *key);
/* The configured value, or the default if the key is not set. */
uint32_t conf_effective(const struct vq_config *config, enum vq_key bit);

/* Sets of keys are masks of enum vq_key. */
void conf_copy(struct vq_config *to, const struct vq_config *from, uint32_t keys);
void conf_unset(struct vq_config *config, uint32_t keys);
/* The keys that both set to the same value. */
uint32_t conf_equal_keys(const struct vq_config *a, const struct vq_config *b);
/* The keys that a reload does not change, and the keys of quorum.device. */
uint32_t conf_fixed_keys(void);
uint32_t conf_device_keys(void);

#endif
