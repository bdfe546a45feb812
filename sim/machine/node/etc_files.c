#include "sim/machine/node/etc_files.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <unistd.h>

#include "sim/base/new_file.h"
#include "sim/base/text.h"
#include "sim/conf/conf.h"
#include "sim/machine/node/device_conf.h"
#include "sim/machine/node/keep_files.h"
#include "sim/scenario/node_name.h"
#include "sim/machine/node/overlay_tree.h"
#include "sim/machine/syscalls/shared_state.h"
#include "sim/scenario/network_address.h"
#include "sim/scenario/write_conf.h"

#define CONF "/etc/corosync/corosync.conf"
#define KEY "/etc/corosync/authkey"
#define PRELOAD_LIST "/etc/ld.so.preload"
#define KEY_BYTES 256u
#define SERVER_ADDRESS "10.0.255.254" /* used by no node */

/* Overwrites in place, because programs on the node may have the file open. */
static bool write_file(const char *store, const char *path, const char *text, size_t size)
{
	char full_path[TREE_PATH_MAX];
	bool is_ok;

	snprintf(full_path, sizeof full_path, "%s%s", store, path);
	if (!tree_mirror_parents(store, path))
		return false;
	is_ok = write_file_once(full_path, text, size, O_CREAT | O_TRUNC, 0644);
	if (is_ok) /* else the caller reports errno */
		keep_mark_generated(full_path);
	return is_ok;
}

/* ---- /etc/hosts ---- */

static void print_node_entries(FILE *to, const struct scenario *scenario, uint32_t node)
{
	const char *name = scenario->nodes[node].name;
	char default_name[NODE_NAME_SIZE];

	snprintf(default_name, sizeof default_name, "node%u", scenario->nodes[node].nodeid);
	for (uint32_t link = 0; link < network_links(scenario); link++) {
		const char *configured = network_address_configured(scenario, node, link);
		struct network_address address = network_address_of(scenario, node, link), parsed;

		if (link && !configured)
			continue;
		fprintf(to, "%s", address.text);
		if (configured && !network_address_parse(&parsed, configured))
			fprintf(to, " %s", configured);
		if (!link && name && !network_address_parse(&parsed, name) &&
		    (!configured || strcmp(configured, name) != 0))
			fprintf(to, " %s", name);
		fprintf(to, link ? " %s-link%u\n" : " %s\n", default_name, link);
	}
}

/* NULL: no quorum device is configured. */
static const struct conf_device *configured_device(const struct scenario *scenario)
{
	const struct conf_device *device = scenario_device(scenario);

	return scenario->device || scenario->real_device || (device && device->setting_count) ? device : NULL;
}

static const char *host_of(const struct conf_device *device)
{
	const char *host = device ? conf_device_setting(device, "net.host") : NULL;

	return host ? host : CONF_SERVER;
}

const char *etc_qnetd_address(const struct scenario *scenario)
{
	const char *host = host_of(configured_device(scenario));
	struct network_address parsed;

	return network_address_parse(&parsed, host) ? host : SERVER_ADDRESS;
}

/* The entry for qnetd, with the address from corosync.conf if that gives one. */
static void print_qnetd_entry(FILE *to, const struct scenario *scenario)
{
	const struct conf_device *device = configured_device(scenario);
	const char *host = host_of(device);
	struct network_address parsed;

	if (!device)
		return;
	if (network_address_parse(&parsed, host))
		fprintf(to, "%s " CONF_SERVER "\n", host);
	else
		fprintf(to, SERVER_ADDRESS " %s%s\n", host, strcmp(host, CONF_SERVER) == 0 ? "" : " " CONF_SERVER);
}

static bool write_hosts(const struct scenario *scenario, const char *store)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);
	bool is_ok;

	fputs("127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n", to);
	for (uint32_t node = 0; node < scenario->node_count; node++)
		if (scenario->nodes[node].nodeid != SERVER_NODEID)
			print_node_entries(to, scenario, node);
	print_qnetd_entry(to, scenario);
	text_close(&stream);
	is_ok = write_file(store, "/etc/hosts", stream.text, stream.size);
	free(stream.text);
	return is_ok;
}

/* ---- corosync.conf and its key ---- */

static bool write_conf(const struct scenario *scenario, uint32_t node, uint32_t reload, const char *store)
{
	bool is_ok;
	size_t size;
	char *text = conf_write(scenario, node, reload, &size);

	if (scenario->daemons && scenario_is_served(scenario))
		text = device_conf(scenario, text, &size);
	is_ok = write_file(store, CONF, text, size);
	free(text);
	return is_ok;
}

/* corosync needs a key if encryption is configured. label: of a node with another key; NULL: the cluster's. */
static void make_key(const char *label, char key[KEY_BYTES])
{
	for (size_t i = 0; i < KEY_BYTES; i++)
		key[i] = (char)(i * 167 + 13);
	for (size_t i = 0; label && label[i] && i < KEY_BYTES; i++)
		key[i] = (char)(key[i] ^ label[i]);
}

static bool write_key(const struct scenario *scenario, uint32_t node, const char *store)
{
	const struct node_overrides *own = scenario->nodes[node].overrides;
	char key[KEY_BYTES];

	make_key(own ? own->authkey : NULL, key);
	return !scenario->daemons || write_file(store, KEY, key, sizeof key);
}

static bool read_key(char key[KEY_BYTES])
{
	FILE *file = fopen(KEY, "re");
	bool is_ok = file && fread(key, 1, KEY_BYTES, file) == KEY_BYTES;

	if (file)
		(void)fclose(file);
	return is_ok;
}

/* An existing file may be the user's real key in a shared directory, so it is mounted over and never written. */
static void install_key(const char *path)
{
	char key[KEY_BYTES];

	if (access(path, F_OK) == 0) {
		(void)mount(KEY, path, NULL, MS_BIND, NULL);
		return;
	}
	if (read_key(key) && tree_make_parents(path) && write_new_file(path, key, sizeof key, 0400))
		keep_mark_generated(path);
}

static bool is_log_path(const char *key)
{
	const char *last = strrchr(key, '.');

	return strncmp(key, "logging.", strlen("logging.")) == 0 && strcmp(last, ".logfile") == 0;
}

/* Errors are ignored: the daemon reports them when it starts. */
void etc_files_create_daemon_paths(const struct scenario *scenario)
{
	const struct conf_map *map = scenario->daemons && scenario->conf ? &scenario->conf->map : NULL;

	for (uint32_t i = 0; map && i < map->room; i++) {
		const struct conf_value *value = &map->slots[i];

		if (!value->path || !value->text || value->text[0] != '/')
			continue;
		if (strcmp(value->path, "totem.keyfile") == 0 && strcmp(value->text, KEY) != 0)
			install_key(value->text);
		else if (strcmp(value->path, "system.state_dir") == 0)
			(void)tree_make_directories(value->text, 0755);
		else if (is_log_path(value->path))
			(void)tree_make_parents(value->text);
	}
}

/* The dynamic linker ignores LD_PRELOAD in set-uid programs and with another effective user, but not this file. */
static bool write_preload_list(const char *store)
{
	static const char library[] = RUN_DIRECTORY "/" SHARED_LIBRARY;
	char of_host[1024] = "", text[sizeof library + sizeof of_host];

	if (access(library, F_OK) != 0) /* the preload engine */
		return true;
	read_file_once(PRELOAD_LIST, of_host, sizeof of_host);
	return write_file(store, PRELOAD_LIST, text, (size_t)snprintf(text, sizeof text, "%s\n%s", library, of_host));
}

bool etc_files_write(const struct scenario *scenario, uint32_t node, uint32_t reload, const char *store)
{
	char name[NODE_NAME_SIZE], line[512], id[64];
	int length = snprintf(line, sizeof line, "%s\n", name_of_node(scenario, node, name));

	snprintf(id, sizeof id, "766f746573696d00%016x\n", scenario->nodes[node].nodeid);
	return write_file(store, "/etc/hostname", line, (size_t)length) &&
	       write_file(store, "/etc/machine-id", id, strlen(id)) && write_hosts(scenario, store) &&
	       write_preload_list(store) && write_key(scenario, node, store) &&
	       write_conf(scenario, node, reload, store);
}

void etc_files_reload(const struct scenario *scenario, uint32_t node, uint32_t reload, const char *store)
{
	(void)write_conf(scenario, node, reload, store); /* the node may have replaced it with a directory */
}
