#include "sim/programs/load/corosync_libraries.h"

#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/machine/syscalls/common/lazy_zero.h"

struct libcpg_functions libcpg;
struct libvotequorum_functions libvotequorum;
struct libquorum_functions libquorum;
struct libcmap_functions libcmap;
struct libcfg_functions libcfg;

static void *required(void *found)
{
	if (found)
		return found;
	(void)fprintf(stderr, "%s\n", dlerror());
	exit(1);
}

#define OPTIONAL(table, prefix, name) ((table).name = dlsym(file, prefix #name))
#define REQUIRED(table, prefix, name) ((table).name = required(dlsym(file, prefix #name)))
#define CONNECTION(table, prefix) \
	(REQUIRED(table, prefix, finalize), REQUIRED(table, prefix, fd_get), REQUIRED(table, prefix, dispatch))

static void load_cpg(void *file)
{
	CONNECTION(libcpg, "cpg_");
	REQUIRED(libcpg, "cpg_", initialize);
	REQUIRED(libcpg, "cpg_", model_initialize);
	REQUIRED(libcpg, "cpg_", join);
	REQUIRED(libcpg, "cpg_", leave);
	REQUIRED(libcpg, "cpg_", mcast_joined);
	REQUIRED(libcpg, "cpg_", membership_get);
	REQUIRED(libcpg, "cpg_", local_get);
	REQUIRED(libcpg, "cpg_", max_atomic_msgsize_get);
	REQUIRED(libcpg, "cpg_", zcb_alloc);
	REQUIRED(libcpg, "cpg_", zcb_free);
	REQUIRED(libcpg, "cpg_", zcb_mcast_joined);
	REQUIRED(libcpg, "cpg_", iteration_initialize);
	REQUIRED(libcpg, "cpg_", iteration_next);
	REQUIRED(libcpg, "cpg_", iteration_finalize);
}

static void load_votequorum(void *file)
{
	CONNECTION(libvotequorum, "votequorum_");
	REQUIRED(libvotequorum, "votequorum_", initialize);
	REQUIRED(libvotequorum, "votequorum_", getinfo);
	REQUIRED(libvotequorum, "votequorum_", trackstart);
	REQUIRED(libvotequorum, "votequorum_", trackstop);
}

static void load_quorum(void *file)
{
	CONNECTION(libquorum, "quorum_");
	REQUIRED(libquorum, "quorum_", initialize);
	OPTIONAL(libquorum, "quorum_", model_initialize);
	REQUIRED(libquorum, "quorum_", getquorate);
	REQUIRED(libquorum, "quorum_", trackstart);
	REQUIRED(libquorum, "quorum_", trackstop);
}

static void load_cmap(void *file)
{
	CONNECTION(libcmap, "cmap_");
	REQUIRED(libcmap, "cmap_", initialize_map);
	REQUIRED(libcmap, "cmap_", set);
	REQUIRED(libcmap, "cmap_", get);
	REQUIRED(libcmap, "cmap_", inc);
	REQUIRED(libcmap, "cmap_", dec);
	REQUIRED(libcmap, "cmap_", delete);
	REQUIRED(libcmap, "cmap_", iter_init);
	REQUIRED(libcmap, "cmap_", iter_next);
	REQUIRED(libcmap, "cmap_", iter_finalize);
	REQUIRED(libcmap, "cmap_", track_add);
	REQUIRED(libcmap, "cmap_", track_delete);
}

static void load_cfg(void *file)
{
	CONNECTION(libcfg, "corosync_cfg_");
	REQUIRED(libcfg, "corosync_cfg_", initialize);
	REQUIRED(libcfg, "corosync_cfg_", local_get);
	REQUIRED(libcfg, "corosync_cfg_", get_node_addrs);
	REQUIRED(libcfg, "corosync_cfg_", try_shutdown);
	REQUIRED(libcfg, "corosync_cfg_", replyto_shutdown);
	REQUIRED(libcfg, "corosync_cfg_", kill_node);
	OPTIONAL(libcfg, "corosync_cfg_", reopen_log_files);
	OPTIONAL(libcfg, "corosync_cfg_", ring_status_get);
	OPTIONAL(libcfg, "corosync_cfg_", node_status_get);
	OPTIONAL(libcfg, "corosync_cfg_", trackstart);
	OPTIONAL(libcfg, "corosync_cfg_", trackstop);
}

void load_corosync_libraries(void)
{
	load_cpg(required(dlopen("libcpg.so.4", RTLD_NOW)));
	load_votequorum(required(dlopen("libvotequorum.so.8", RTLD_NOW)));
	load_quorum(required(dlopen("libquorum.so.5", RTLD_NOW)));
	load_cmap(required(dlopen("libcmap.so.4", RTLD_NOW)));
	load_cfg(required(dlopen("libcfg.so.7", RTLD_NOW)));
	lazy_zero_install();
}
