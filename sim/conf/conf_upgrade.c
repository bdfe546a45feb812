#include "sim/conf/conf_upgrade.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/conf/conf_edit.h"

bool conf_omits_encryption(const struct conf_map *map)
{
	return !conf_map_get(map, "totem.secauth") && !conf_map_get(map, "totem.crypto_cipher") &&
	       !conf_map_get(map, "totem.crypto_hash");
}

char *conf_upgrade_warning(const struct conf *conf)
{
	struct parsed_conf *upgraded = conf_parse_as(conf->text, conf->capacity, COROSYNC_3_2_0);
	const struct conf_refusal *refusal;
	char *text = NULL;

	if (!upgraded)
		return NULL;
	refusal = upgraded->conf.refusals;
	if (upgraded->conf.refusal_count)
		text = text_format(refusal->line
					   ? "A node that is upgraded to corosync 3.2.0 does not start: %s (line %u)."
					   : "A node that is upgraded to corosync 3.2.0 does not start: %s.",
				   refusal->words, refusal->line);
	else if (conf_omits_encryption(&conf->map))
		text = text_copy("The default build of corosync 3.2.0 turns encryption on: an upgraded node needs an "
				 "authkey, and cannot join the older nodes.");
	conf_parsed_free(upgraded);
	return text;
}
