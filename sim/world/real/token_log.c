#include "sim/world/real/token_log.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/conf/conf.h"
#include "sim/world/real/daemon_log.h"

#define SECTION "\nlogging {\n    logger_subsys {\n        subsys: TOTEM\n        debug: on\n    }\n}\n"

static bool user_asks_for_debug(const struct conf *conf)
{
	const char *everywhere = conf_map_text(&conf->map, "logging.debug", "off");

	return strcmp(conf_map_text(&conf->map, "logging.logger_subsys.TOTEM.debug", everywhere), "off") != 0;
}

static bool adds_section(const struct scenario *scenario)
{
	return scenario->daemon_features & DAEMON_NEEDS_TOKEN_LOG && scenario->workload.is_on &&
	       !(scenario->conf && user_asks_for_debug(scenario->conf));
}

char *token_log_extend_conf(const struct scenario *scenario, char *text, size_t *size)
{
	char *extended;

	if (!adds_section(scenario))
		return text;
	extended = text_format("%.*s" SECTION, (int)*size, text);
	*size = strlen(extended);
	free(text);
	return extended;
}

bool token_log_hides(const struct scenario *scenario, const char *line)
{
	enum daemon_log_kind kind;

	if (!strstr(line, "debug   [TOTEM ] "))
		return false;
	kind = daemon_log_parse(line).kind;
	return kind != DAEMON_LOG_RECOVERY && kind != DAEMON_LOG_TOKEN_STARTED && adds_section(scenario);
}
