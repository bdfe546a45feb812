#include "controller.h"

#include <crm/crm.h>
#include <crm/cluster.h>

/* Exported by libcrmcluster, but declared only in Pacemaker's internal headers. */
void pcmk__corosync_quorum_connect(gboolean (*dispatch)(unsigned long long, gboolean), void (*destroy)(gpointer));

static crm_cluster_t cluster;
static bool may_manage;

static gboolean on_membership(unsigned long long ring, gboolean quorate)
{
	(void)ring;
	may_manage = quorate;
	return TRUE;
}

static void on_disconnect(gpointer data)
{
	(void)data;
	may_manage = false;
}

bool controller_start(void)
{
	crm_system_name = "controller";
	cluster.destroy = on_disconnect;
	cluster.cpg.cpg_confchg_fn = pcmk_cpg_membership;
	crm_set_autoreap(FALSE); /* remember the nodes that are lost */
	if (!crm_cluster_connect(&cluster))
		return false;
	pcmk__corosync_quorum_connect(on_membership, on_disconnect);
	return true;
}

void controller_stop(void)
{
	crm_cluster_disconnect(&cluster);
}

bool controller_may_manage(void)
{
	return may_manage;
}

const char *controller_peer_state(const char *name)
{
	GHashTableIter peers;
	gpointer peer;

	g_hash_table_iter_init(&peers, crm_peer_cache);
	while (g_hash_table_iter_next(&peers, NULL, &peer))
		if (g_strcmp0(((crm_node_t *)peer)->uname, name) == 0)
			return ((crm_node_t *)peer)->state;
	return NULL;
}
