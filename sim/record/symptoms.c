/* The wording is that of the programs' own messages, in the versions that distributions ship. */
#include "sim/record/symptoms.h"

#include <stdlib.h>
#include <string.h>

#define NAME_MAX_BYTES 64u

enum symptom_source {
	FROM_KNET = 1,
	FROM_TOTEM = 2,
	FROM_COROSYNC = 4, /* its other subsystems */
	FROM_KERNEL = 8,
	FROM_SYSTEMD = 16,
	FROM_PACEMAKER = 32,
	FROM_SBD = 64,
	FROM_PROXMOX = 128,
	FROM_QDEVICE = 256,
};

static const struct {
	const char *prefix;
	enum symptom_source source;
} sources[] = {
	{"KNET", FROM_KNET},
	{"TOTEM", FROM_TOTEM},
	{"MAIN", FROM_COROSYNC},
	{"SERV", FROM_COROSYNC},
	{"CMAP", FROM_COROSYNC},
	{"CFG", FROM_COROSYNC},
	{"VOTEQ", FROM_COROSYNC},
	{"kernel", FROM_KERNEL},
	{"systemd", FROM_SYSTEMD},
	{"pacemaker", FROM_PACEMAKER},
	{"crmd", FROM_PACEMAKER},
	{"pengine", FROM_PACEMAKER},
	{"stonith", FROM_PACEMAKER},
	{"sbd", FROM_SBD},
	{"watchdog-mux", FROM_PROXMOX},
	{"pve", FROM_PROXMOX},
	{"pmxcfs", FROM_PROXMOX},
	{"vzdump", FROM_PROXMOX},
	{"qemu-ga", FROM_PROXMOX},
	{"corosync-qdevice", FROM_QDEVICE},
};

/*
 * The first pattern that occurs in a message counts. In a pattern, %i is a node id, %n and %o are fact.number and
 * fact.other, %s is a node's name, and * skips to the text that follows it.
 */
static const struct symptom_pattern {
	enum symptom_source source;
	enum fact_kind kind;
	const char *pattern;
} patterns[] = {
	{FROM_KNET, FACT_LINK_DOWN, "host: %i link: %n is down"},
	{FROM_KNET, FACT_LINK_UP, "host: %i link: %n is up"},
	{FROM_KNET, FACT_LINK_UP, "Resetting MTU for link %n because host %i joined"},
	{FROM_KNET, FACT_MTU_TROUBLE, "possible MTU misconfiguration*for host %i link %o"},
	{FROM_KNET, FACT_MTU_TROUBLE, "Invalid MTU detected for host: %i link: %o"},
	{FROM_KNET, FACT_PATH_MTU, "PMTUD link change for host: %i*from %o to %n"},
	{FROM_KNET | FROM_TOTEM, FACT_BAD_PACKET, "Digest does not match"},
	{FROM_KNET, FACT_BAD_PACKET, "Unable to decrypt"},
	{FROM_KNET, FACT_BAD_PACKET, "Incoming packet is too short"},
	{FROM_KNET | FROM_TOTEM, FACT_REJECTED_PACKET, "Packet rejected from"},
	{FROM_TOTEM, FACT_BAD_PACKET, "has invalid digest"},
	{FROM_TOTEM, FACT_BAD_PACKET, "has bad magic number"},
	{FROM_TOTEM, FACT_BAD_PACKET, "Invalid packet data"},
	{FROM_TOTEM, FACT_RETRANSMIT, "Retransmit List:"},
	{FROM_TOTEM, FACT_RETRANSMIT, "FAILED TO RECEIVE"},
	{FROM_TOTEM, FACT_PROCESS_PAUSE, "Process pause detected for %n"},
	{FROM_TOTEM, FACT_LINK_DOWN, "ringid %n interface*FAULTY"},
	{FROM_TOTEM, FACT_LINK_UP, "Automatically recovered ring %n"},
	{FROM_TOTEM, FACT_NIC_DOWN, "The network interface is down"},
	{FROM_COROSYNC, FACT_OLD_CONFIG, "Received config version (%n) is different than my config version (%o)"},
	{FROM_COROSYNC, FACT_NO_RING, "Totem is unable to form a cluster"},
	{FROM_COROSYNC, FACT_BAD_CONFIG, "parse error in config"},
	{FROM_COROSYNC, FACT_BAD_CONFIG, "configuration error"},
	{FROM_COROSYNC, FACT_BAD_CONFIG, "parser error"},
	{FROM_COROSYNC, FACT_BAD_CONFIG, "Could not open*authkey"},
	{FROM_COROSYNC, FACT_BAD_CONFIG, "Can't read file"},
	{FROM_COROSYNC, FACT_KILLED, "Killed by node"},
	{FROM_COROSYNC, FACT_DEVICE_LOST, "lost contact with quorum device"},
	{FROM_QDEVICE, FACT_DEVICE_LOST, "didn't send echo reply"},
	{FROM_QDEVICE, FACT_DEVICE_LOST, "Can't connect to qnetd"},
	{FROM_QDEVICE, FACT_DEVICE_LOST, "Connect timeout"},
	{FROM_KERNEL, FACT_MACHINE_BOOT, "Linux version "},
	{FROM_KERNEL, FACT_NIC_DOWN, "Link is Down"},
	{FROM_KERNEL, FACT_NIC_DOWN, "Link is down"},
	{FROM_KERNEL, FACT_NIC_DOWN, ": Link down"},
	{FROM_KERNEL, FACT_NIC_DOWN, ": link down"},
	{FROM_KERNEL, FACT_NIC_DOWN, "Unit Hang"},
	{FROM_KERNEL, FACT_NIC_DOWN, "NETDEV WATCHDOG"},
	{FROM_KERNEL, FACT_NIC_DOWN, "Reset adapter"},
	{FROM_KERNEL, FACT_NIC_DOWN, "link status definitely down"},
	{FROM_KERNEL, FACT_NIC_DOWN, "without any active interface"},
	{FROM_KERNEL, FACT_STALL, "soft lockup"},
	{FROM_KERNEL, FACT_STALL, "detected stall"},
	{FROM_KERNEL, FACT_STALL, "blocked for more than"},
	{FROM_KERNEL, FACT_KILLED, "Killed process*(corosync)"},
	{FROM_KERNEL, FACT_KILLED, "corosync[*segfault"},
	{FROM_SYSTEMD, FACT_KILLED, "corosync.service: Main process exited, code=killed"},
	{FROM_SYSTEMD, FACT_KILLED, "corosync.service: Main process exited, code=dumped"},
	{FROM_SYSTEMD, FACT_SHUTDOWN, "System is rebooting"},
	{FROM_SYSTEMD, FACT_SHUTDOWN, "System is powering down"},
	{FROM_PACEMAKER, FACT_FENCE_PLANNED, "ode %s will be fenced"},
	{FROM_PACEMAKER, FACT_FENCE_FAILED, "Peer %s was not terminated"},
	{FROM_PACEMAKER, FACT_FENCED, "Peer %s was terminated"},
	{FROM_PACEMAKER, FACT_FENCED, "targeting %s by*: OK"},
	{FROM_PACEMAKER, FACT_FENCED, "targeting %s on*: OK"},
	{FROM_PACEMAKER, FACT_FENCED, "Operation reboot of %s by*: OK"},
	{FROM_PACEMAKER, FACT_FENCED, "Operation off of %s by*: OK"},
	{FROM_PACEMAKER, FACT_FENCED, "We were allegedly just fenced"},
	{FROM_SBD, FACT_FENCED, "Received command reset"},
	{FROM_SBD, FACT_FENCED, "Received command off"},
	{FROM_SBD, FACT_SBD_UNHEALTHY, "health check: UNHEALTHY"},
	{FROM_SBD, FACT_SBD_UNHEALTHY, "is outdated"},
	{FROM_SBD, FACT_SBD_UNHEALTHY, "No liveness for"},
	{FROM_SBD, FACT_SBD_UNHEALTHY, "Majority of devices lost"},
	{FROM_SBD, FACT_SBD_RESET, "Rebooting system"},
	{FROM_PROXMOX, FACT_WATCHDOG_EXPIRED, "watchdog expired"},
	{FROM_PROXMOX, FACT_HA_LOCK_LOST, "lost lock 'ha_agent"},
	{FROM_PROXMOX, FACT_HA_LOCK_LOST, "watchdog is about to expire"},
	{FROM_PROXMOX, FACT_FENCE_PLANNED, "node '%s': state changed from 'unknown' => 'fence'"},
	{FROM_PROXMOX, FACT_FENCED, "fencing: acknowledged - got agent lock for node '%s'"},
	{FROM_PROXMOX, FACT_BACKUP, "Starting Backup of VM"},
	{FROM_PROXMOX, FACT_BACKUP, "starting new backup job"},
	{FROM_PROXMOX, FACT_BACKUP, "guest-fsfreeze called"},
	{FROM_PROXMOX, FACT_PROXMOX, "node lost quorum"},
};

static enum symptom_source source_of(const char *name)
{
	for (size_t i = 0; i < sizeof sources / sizeof *sources; i++)
		if (*name == *sources[i].prefix && strncmp(name, sources[i].prefix, strlen(sources[i].prefix)) == 0)
			return sources[i].source;
	return 0;
}

bool symptom_source_is_known(const char *source)
{
	return source_of(source) != 0;
}

struct symptom_match {
	struct fact fact;
	const char *name;
	size_t name_size;
};

/* Each of these returns the text behind the match, or NULL. */

static const char *match_field(char field, const char *text, struct symptom_match *match)
{
	unsigned long long value;
	char *end;

	if (field == 's') {
		match->name = text;
		match->name_size = strcspn(text, " '");
		return match->name_size && match->name_size <= NAME_MAX_BYTES ? text + match->name_size : NULL;
	}
	if (*text < '0' || *text > '9' || (value = strtoull(text, &end, 10)) > UINT32_MAX)
		return NULL;
	*(field == 'i'   ? &match->fact.nodeid
	  : field == 'n' ? &match->fact.number
			 : &match->fact.other) = (uint32_t)value;
	return end;
}

/* `pattern` up to its next * or its end, at exactly this place. */
static const char *match_here(const char *pattern, const char *text, struct symptom_match *match)
{
	for (; text && *pattern && *pattern != '*'; pattern++)
		text = *pattern == '%' ? match_field(*++pattern, text, match) : *pattern == *text ? text + 1 : NULL;
	return text;
}

static const char *match_anywhere(const char *pattern, const char *text, struct symptom_match *match)
{
	size_t literal = strcspn(pattern, "%*");
	const char *end = text + strlen(text), *after = NULL;

	for (; !after && (text = memmem(text, (size_t)(end - text), pattern, literal)); text++)
		after = match_here(pattern, text, match);
	return after;
}

static bool matches(const char *pattern, const char *text, struct symptom_match *match)
{
	while ((text = match_anywhere(pattern, text, match)) && (pattern = strchr(pattern, '*')))
		pattern++;
	return text != NULL;
}

void symptom_parse(struct log_record *record, const char *source, const char *text, struct fact *fact)
{
	enum symptom_source from = source_of(source);

	for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++) {
		struct symptom_match match;

		if (!(patterns[i].source & from))
			continue;
		match = (struct symptom_match){.fact = {.kind = patterns[i].kind}};
		if (!matches(patterns[i].pattern, text, &match))
			continue;
		*fact = match.fact;
		fact->name = match.name ? record_printable(record, match.name, match.name_size) : NULL;
		return;
	}
}
