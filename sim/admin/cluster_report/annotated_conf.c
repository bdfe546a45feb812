/* The corosync.conf, with the effect of each setting next to its line. Long stretches without notes are folded. */
#include <ctype.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/admin/cluster_report/cluster_html.h"
#include "sim/conf/conf.h"
#include "sim/admin/survey/causes.h"

#define FOLDED_MIN 14u /* shorter stretches are not folded */
#define FOLDED_EDGE 3u /* lines that stay visible at each end */

enum note_severity { NOTE_INFO, NOTE_WARNING, NOTE_ERROR };

struct line_note {
	uint32_t line;
	enum note_severity severity;
	char *text; /* owned */
};

struct line_notes {
	uint32_t line_count; /* of the file */
	uint32_t count;
	struct line_note *list;
};

/* Takes ownership of `text`. */
static void note_line(struct line_notes *notes, uint32_t line, enum note_severity severity, char *text)
{
	if (line == 0) {
		free(text);
		return;
	}
	notes->list = doubled(notes->list, notes->count, sizeof *notes->list);
	notes->list[notes->count++] = (struct line_note){line, severity, text};
}

/* ---- notes ---- */

static uint32_t line_of(const struct conf *conf, const char *path)
{
	const struct conf_value *value = conf_map_get(&conf->map, path);

	return value ? value->line : 0;
}

static void note_totem(struct line_notes *notes, const struct page *page)
{
	static const char *const times[] = {"totem.token", "totem.token_coefficient", "totem.consensus"};
	const struct conf *conf = page->scenario->conf;

	for (size_t i = 0; i < countof(times); i++) {
		bool consensus = i == 2;
		uint64_t ms = consensus ? scenario_consensus_ms(page->scenario) : scenario_token_ms(page->scenario);

		note_line(notes, line_of(conf, times[i]), NOTE_INFO,
			  text_format("Effective %s timeout: %llu ms", consensus ? "consensus" : "token",
				      (unsigned long long)ms));
	}
}

static void note_settings(struct line_notes *notes, const struct page *page)
{
	const struct page_settings *settings = &page->settings;

	for (uint32_t i = 0; i < settings->setting_count; i++) {
		const struct setting *setting = &settings->settings[i];
		char *path = text_format(strcmp(setting->key, "device") == 0 ? "quorum.%s.model" : "quorum.%s",
					 setting->key);

		note_line(notes, line_of(page->scenario->conf, path), NOTE_INFO,
			  text_format("%c%s", toupper((unsigned char)setting->says[0]), setting->says + 1));
		free(path);
	}
	note_line(notes, line_of(page->scenario->conf, "quorum.provider"), NOTE_INFO,
		  text_format("Enables votequorum: quorum is %u of %u votes", settings->quorum,
			      settings->expected_votes));
}

static void note_nodes(struct line_notes *notes, const struct page *page)
{
	const struct conf *conf = page->scenario->conf;

	note_line(notes, conf->node_count ? conf->node_lines[0] : 0, NOTE_INFO,
		  text_format("The first of %u node%s", conf->node_count, conf->node_count == 1 ? "" : "s"));
	for (uint32_t i = 0; i < conf->node_count; i++)
		if (conf->nodes[i].votes != 1)
			note_line(notes, conf->votes_lines[i], NOTE_INFO,
				  text_format("This node has %u votes", conf->nodes[i].votes));
}

/* Marks the settings that allow a split brain. */
static void note_hazards(struct line_notes *notes, const struct page *page)
{
	static const struct {
		uint32_t hazard;
		const char *path;
	} causes[] = {
		{HAZARD_TWO_NODE, "quorum.two_node"},
		{HAZARD_TWO_NODE_OF_MORE, "quorum.two_node"},
		{HAZARD_LAST_MAN, "quorum.last_man_standing"},
		{HAZARD_DOWNSCALE, "quorum.allow_downscale"},
		{HAZARD_EXPECTED_VOTES, "quorum.expected_votes"},
		{HAZARD_UNEVEN_TIE, "quorum.auto_tie_breaker"},
	};
	const uint32_t simulated = page->conclusions.split_hazards, not_ruled_out = page->conclusions.open_hazards;

	for (size_t i = 0; i < countof(causes); i++) {
		const uint32_t line = line_of(page->scenario->conf, causes[i].path);

		if (simulated >> causes[i].hazard & 1)
			note_line(notes, line, NOTE_ERROR,
				  text_format("This setting allows two partitions to be quorate at the same time"));
		else if (not_ruled_out >> causes[i].hazard & 1)
			note_line(notes, line, NOTE_WARNING,
				  text_format("With this setting, a split brain is not ruled out"));
	}
}

static void collect_notes(struct line_notes *notes, const struct page *page)
{
	const struct conf *conf = page->scenario->conf;

	for (uint32_t i = 0; i < conf->refusal_count; i++)
		note_line(notes, conf->refusals[i].line, NOTE_ERROR,
			  text_format("corosync %s does not start: %s", corosync_names(conf->refusals[i].versions),
				      conf->refusals[i].words));
	if (conf->device.refusal)
		note_line(notes, conf->device.refusal_line, NOTE_ERROR,
			  text_format("corosync-qdevice does not start: %s", conf->device.refusal));
	if (!conf->has_quorum)
		note_line(notes, conf->provider_line, NOTE_ERROR,
			  text_format("Without 'provider', the cluster has no quorum service"));
	for (uint32_t i = 0; i < conf->remark_count; i++)
		note_line(notes, conf->remark[i].line, NOTE_WARNING, text_format("%s", conf->remark[i].text));
	note_hazards(notes, page);
	note_settings(notes, page);
	note_totem(notes, page);
	note_nodes(notes, page);
	if (page->software == SOFTWARE_PROXMOX)
		note_line(notes, line_of(conf, "totem.config_version"), NOTE_INFO,
			  text_format("Increment this whenever you change the file"));
}

/* ---- lines ---- */

static void write_line(FILE *to, const struct line_notes *notes, const char *line, uint32_t number)
{
	static const char *const classes[] = {[NOTE_INFO] = "info", [NOTE_WARNING] = "warn", [NOTE_ERROR] = "bad"};
	bool annotated = false;

	for (uint32_t i = 0; i < notes->count; i++)
		annotated = annotated || notes->list[i].line == number;
	fprintf(to, "<li id=\"L%u\"%s><span class=\"number\">%u</span><code>", number,
		annotated ? " class=\"annotated\"" : "", number);
	doc_html_text(line, 0, to);
	fputs("</code>", to);
	for (uint32_t i = 0; i < notes->count; i++) {
		if (notes->list[i].line != number)
			continue;
		fprintf(to, "<span class=\"note %s\">", classes[notes->list[i].severity]);
		doc_html_text(notes->list[i].text, notes->line_count, to);
		fputs("</span>", to);
	}
	fputs("</li>\n", to);
}

/* The number of consecutive lines without a note, starting at `number`. */
static uint32_t count_unannotated(const struct line_notes *notes, uint32_t number, uint32_t line_count)
{
	uint32_t next = line_count + 1;

	for (uint32_t i = 0; i < notes->count; i++)
		if (notes->list[i].line >= number && notes->list[i].line < next)
			next = notes->list[i].line;
	return next - number;
}

static void write_lines(FILE *to, const struct line_notes *notes, char *text)
{
	uint32_t fold_end = 0, unannotated_shown = 0;

	for (uint32_t number = 1; number <= notes->line_count; number++) {
		char *end = text + strcspn(text, "\n");
		bool last = !*end;
		uint32_t rest = count_unannotated(notes, number, notes->line_count);

		unannotated_shown = rest ? unannotated_shown + 1 : 0;
		if (!fold_end && unannotated_shown > FOLDED_EDGE && rest >= FOLDED_MIN) {
			fold_end = number + rest - FOLDED_EDGE;
			fprintf(to, "<li class=\"fold\"><details><summary>lines %u to %u</summary><ol>\n", number,
				fold_end - 1);
		}
		*end = '\0';
		if (end > text && end[-1] == '\r')
			end[-1] = '\0';
		write_line(to, notes, text, number);
		if (number + 1 == fold_end) {
			fputs("</ol></details></li>\n", to);
			fold_end = 0;
			unannotated_shown = 0;
		}
		text = last ? end : end + 1;
	}
}

uint32_t cluster_conf_lines(const struct page *page)
{
	const char *at = page->scenario->conf && !page->refusal ? page->scenario->conf->text : NULL;
	uint32_t count = 0;

	for (; at && *at; at = strchr(at, '\n') ? strchr(at, '\n') + 1 : NULL)
		count++;
	return count;
}

void cluster_write_conf(const void *ctx, FILE *to)
{
	const struct page *page = ctx;
	struct line_notes notes = {.line_count = cluster_conf_lines(page)};
	char *text = text_copy(page->scenario->conf->text);

	collect_notes(&notes, page);
	fputs("<ol class=\"file\">\n", to);
	write_lines(to, &notes, text);
	fputs("</ol>\n", to);
	for (uint32_t i = 0; i < notes.count; i++)
		free(notes.list[i].text);
	free(notes.list);
	free(text);
}
