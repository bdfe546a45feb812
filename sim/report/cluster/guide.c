#include "sim/report/cluster/guide.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/report/cluster/page.h"

struct guide_row *guide_add(struct guide *guide, const char *id, const char *about, char *text)
{
	ALWAYS(guide->count < GUIDE_ROWS_MAX);
	guide->rows[guide->count] = (struct guide_row){.id = id, .about = about, .text = text};
	return &guide->rows[guide->count++];
}

void guide_command(struct guide_row *row, char *command)
{
	ALWAYS(row->command_count < GUIDE_COMMANDS_MAX);
	row->commands[row->command_count++] = command;
}

void guide_make(struct guide *guide, const struct page *page)
{
	memset(guide, 0, sizeof *guide);
	if (page->software == SOFTWARE_PROXMOX)
		guide_proxmox(guide, page);
	else if (page->software == SOFTWARE_PACEMAKER)
		guide_pacemaker(guide, page);
}

void guide_free(struct guide *guide)
{
	for (uint32_t i = 0; i < guide->count; i++) {
		free(guide->rows[i].text);
		for (uint32_t j = 0; j < guide->rows[i].command_count; j++)
			free(guide->rows[i].commands[j]);
	}
	free(guide->lead);
	memset(guide, 0, sizeof *guide);
}
