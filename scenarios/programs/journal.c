/*
 * A replicated journal. The daemon appends each message of its group to a file, and `journal WORD` sends one.
 * Its defect: a node that has been away never fetches what it has missed.
 */
#include <corosync/cpg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static char *word;
static FILE *journal;

static void on_message(cpg_handle_t handle, const struct cpg_name *group, uint32_t node, uint32_t pid, void *text,
		       size_t size)
{
	(void)handle, (void)group, (void)node, (void)pid, (void)size;
	if (!word) {
		fprintf(journal, "%s\n", (char *)text);
		fflush(journal);
	} else if (strcmp(text, word) == 0) { /* it has come back, so all members have it */
		exit(0);
	}
}

int main(int argc, char **argv)
{
	cpg_handle_t handle;

	word = argc > 1 ? argv[1] : NULL;
	journal = fopen("/var/lib/journal.txt", "a");
	if (!journal || cpg_initialize(&handle, &(cpg_callbacks_t){.cpg_deliver_fn = on_message}) != CS_OK ||
	    cpg_join(handle, &(struct cpg_name){7, "journal"}) != CS_OK)
		return 1;
	if (!word || cpg_mcast_joined(handle, CPG_TYPE_AGREED, &(struct iovec){word, strlen(word) + 1}, 1) == CS_OK)
		cpg_dispatch(handle, CS_DISPATCH_BLOCKING);
	return 1;
}
