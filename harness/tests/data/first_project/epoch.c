/* Counts the times that its node has gained quorum, in a file that survives a power loss. changes.yaml edits this
 * file. */
#include <corosync/quorum.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <syslog.h>
#include <unistd.h>

static unsigned epoch;
static uint32_t is_quorate;

static void load(void)
{
	FILE *file = fopen("state/epoch", "r");
	char line[32];

	if (!file)
		return;
	if (fgets(line, sizeof line, file))
		epoch = (unsigned)strtoul(line, NULL, 10);
	(void)fclose(file);
}

static void store(void)
{
	const char *temporary = "state/epoch.new";
	int file = open(temporary, O_WRONLY | O_CREAT | O_TRUNC, 0644), directory = open("state", O_RDONLY);

	if (file < 0 || dprintf(file, "%u\n", epoch) < 0 || fsync(file) || rename(temporary, "state/epoch") ||
	    fsync(directory))
		exit(1);
	close(file);
	close(directory);
}

static void changed(quorum_handle_t handle, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *members)
{
	if (quorate && !is_quorate) {
		epoch++;
		store();
		syslog(LOG_INFO, "online in epoch %u", epoch);
	} else if (!quorate && is_quorate) {
		syslog(LOG_INFO, "offline");
	}
	is_quorate = quorate;
}

int main(void)
{
	quorum_callbacks_t callbacks = {changed};
	quorum_handle_t handle;
	uint32_t type;

	load();
	if (quorum_initialize(&handle, &callbacks, &type) == CS_OK &&
	    quorum_trackstart(handle, CS_TRACK_CHANGES) == CS_OK)
		quorum_dispatch(handle, CS_DISPATCH_BLOCKING);
	syslog(LOG_ERR, "cannot talk to corosync");
	return 1;
}
