#include "sim/admin/cluster_report/software.h"

#include <string.h>

#include "sim/conf/conf.h"

static const char *const names[SOFTWARE_COUNT] = {
	[SOFTWARE_NONE] = "none",
	[SOFTWARE_PACEMAKER] = "pacemaker",
	[SOFTWARE_PROXMOX] = "proxmox",
};

enum software software_by_name(const char *name)
{
	enum software software = SOFTWARE_NONE;

	while (software < SOFTWARE_COUNT && strcmp(names[software], name) != 0)
		software++;
	return software;
}

const char *software_name(enum software software)
{
	return names[software];
}

enum software software_of(const struct scenario *scenario, const char *path)
{
	enum conf_maker maker = scenario->conf ? scenario->conf->maker : CONF_MAKER_UNKNOWN;

	if (maker == CONF_MAKER_PVECM || strncmp(path, "/etc/pve/", strlen("/etc/pve/")) == 0)
		return SOFTWARE_PROXMOX;
	return maker == CONF_MAKER_PCS || maker == CONF_MAKER_CRMSH ? SOFTWARE_PACEMAKER : SOFTWARE_NONE;
}
