/* Accesses the values of simulated keys by the offsets in their table. */
#include "sim/conf/conf_values.h"

#include <string.h>

uint32_t conf_number(const struct conf_key *key, const void *values)
{
	uint32_t number;

	memcpy(&number, (const char *)values + key->at, sizeof(number));
	return number;
}

void conf_set_number(const struct conf_key *key, void *values, uint32_t number)
{
	memcpy((char *)values + key->at, &number, sizeof(number));
}

const char *conf_text(const struct conf_key *key, const void *values)
{
	const char *text;

	memcpy(&text, (const char *)values + key->at, sizeof(text));
	return text;
}

void conf_set_text(const struct conf_key *key, void *values, const char *text)
{
	memcpy((char *)values + key->at, &text, sizeof(text));
}

/* ---- votequorum's keys ---- */

bool conf_is_set(const struct vq_config *config, const struct conf_key *key)
{
	return config->given & (uint32_t)key->bit;
}

uint32_t conf_effective(const struct vq_config *config, enum vq_key bit)
{
	const struct conf_key *key = conf_quorum.first;

	while (key->bit != bit)
		key++;
	return conf_is_set(config, key) ? conf_number(key, config) : key->usual;
}

void conf_copy(struct vq_config *to, const struct vq_config *from, uint32_t keys)
{
	to->given = (to->given & ~keys) | (from->given & keys);
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++)
		if (!(keys & (uint32_t)key->bit))
			continue;
		else if (key->kind == CONF_TEXT)
			conf_set_text(key, to, conf_text(key, from));
		else
			conf_set_number(key, to, conf_number(key, from));
}

void conf_unset(struct vq_config *config, uint32_t keys)
{
	const struct vq_config none = {0};

	conf_copy(config, &none, keys);
}

static bool same_text(const char *a, const char *b)
{
	return strcmp(a != NULL ? a : "", b != NULL ? b : "") == 0;
}

uint32_t conf_equal_keys(const struct vq_config *a, const struct vq_config *b)
{
	uint32_t equal = a->given & b->given;

	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++)
		if (key->kind == CONF_TEXT ? !same_text(conf_text(key, a), conf_text(key, b))
					   : conf_number(key, a) != conf_number(key, b))
			equal &= ~(uint32_t)key->bit;
	return equal;
}

uint32_t conf_fixed_keys(void)
{
	uint32_t keys = 0;

	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++)
		keys |= key->fixed ? (uint32_t)key->bit : 0;
	return keys;
}

uint32_t conf_device_keys(void)
{
	uint32_t keys = 0;

	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++)
		keys |= strncmp(key->path, "quorum.device.", strlen("quorum.device.")) == 0 ? (uint32_t)key->bit : 0;
	return keys;
}
