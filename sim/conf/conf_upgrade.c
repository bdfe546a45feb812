#include "sim/conf/conf_upgrade.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/conf/conf_edit.h"
#include "sim/conf/conf_peers.h"

char *conf_upgrade_warning(const struct conf *conf)
{
	struct parsed_conf *upgraded = conf_parse_as(
		conf->text, &(struct conf){.capacity = conf->capacity, .versions = 1u << COROSYNC_3_2_0});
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
	else if (strcmp(conf_crypto(&conf->map, COROSYNC_ALL_3_1).cipher,
			conf_crypto(&conf->map, upgraded->conf.versions).cipher) != 0)
		text = text_copy("The default build of corosync 3.2.0 turns encryption on: an upgraded node needs an "
				 "authkey, and cannot join the older nodes.");
	conf_parsed_free(upgraded);
	return text;
}
