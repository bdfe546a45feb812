/* The lines of the corosync.conf, and beside each what it brings. Long stretches without a word are folded. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/search/survey/causes.h"
#include "sim/report/cluster/page_words.h"
#include "sim/report/cluster/cluster_html.h"
#include "sim/conf/conf.h"

#define FOLDED_MIN 14u /* lines; fewer are shown */
#define FOLDED_EDGE 3u /* shown of them at each end */

enum weight { NOTE_SAYS, NOTE_WARNS, NOTE_HARMS };

struct line_note {
	uint32_t line;
	enum weight weight;
	char *says; /* owned */
};

struct line_notes {
	uint32_t count, room;
	struct line_note *list;
};

/* Takes the text. */
static void note_line(struct line_notes *notes, uint32_t line, enum weight weight, char *says)
{
	if (line == 0) {
		free(says);
		return;
	}
	if (notes->count == notes->room) {
		notes->room = notes->room ? 2 * notes->room : 16;
		notes->list = reallocate(notes->list, notes->room, sizeof *notes->list);
	}
	notes->list[notes->count++] = (struct line_note){line, weight, says};
}

/* ---- what lines bring ---- */

static uint32_t line_of(const struct conf *conf, const char *path)
{
	const struct conf_value *value = conf_map_get(&conf->map, path);

	return value ? value->line : 0;
}

static void note_totem(struct line_notes *notes, const struct page *page)
{
	static const char *const times[] = {"totem.token", "totem.token_coefficient", "totem.consensus"};
	const struct conf *conf = page->scenario->conf;

	for (size_t i = 0; i < sizeof times / sizeof *times; i++) {
		bool consensus = i == 2;
		uint64_t ms = consensus ? scenario_consensus_ms(page->scenario) : scenario_token_ms(page->scenario);

		note_line(notes, line_of(conf, times[i]), NOTE_SAYS,
			  words_format("%s timeout in force: %llu ms", consensus ? "The consensus" : "The token's",
				       (unsigned long long)ms));
	}
}

static void note_settings(struct line_notes *notes, const struct page *page)
{
	const struct page_settings *settings = &page->settings;

	for (uint32_t i = 0; i < settings->setting_count; i++) {
		const struct setting *setting = &settings->settings[i];
		char *path = words_format(strcmp(setting->key, "device") == 0 ? "quorum.%s.model" : "quorum.%s",
					  setting->key);

		note_line(notes, line_of(page->scenario->conf, path), NOTE_SAYS,
			  words_format("%c%s", toupper((unsigned char)setting->says[0]), setting->says + 1));
		free(path);
	}
	note_line(notes, line_of(page->scenario->conf, "quorum.provider"), NOTE_SAYS,
		  words_format("Votes are counted: quorum is %u of %u", settings->quorum, settings->expected_votes));
}

static void note_nodes(struct line_notes *notes, const struct page *page)
{
	const struct conf *conf = page->scenario->conf;

	note_line(notes, conf->node_count ? conf->node_lines[0] : 0, NOTE_SAYS,
		  words_format("The first of %u node%s", conf->node_count, conf->node_count == 1 ? "" : "s"));
	for (uint32_t i = 0; i < conf->node_count; i++)
		if (conf->nodes[i].votes != 1)
			note_line(notes, conf->votes_lines[i], NOTE_SAYS,
				  words_format("This node has %u votes", conf->nodes[i].votes));
}

/* A split brain, at the settings that bring it. */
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

	for (size_t i = 0; i < sizeof causes / sizeof *causes; i++) {
		bool met = page->settings.hazards >> causes[i].hazard & 1;

		for (uint32_t j = 0; j < page->answer.ways.count; j++)
			met = met || (page->answer.ways.ways[j].rule == RULE_I1 &&
				      page->answer.ways.ways[j].hazard == causes[i].hazard);
		if (met)
			note_line(notes, line_of(page->scenario->conf, causes[i].path), NOTE_HARMS,
				  words_format("Two parts can have quorum at the same time because of this"));
	}
}

static void collect_notes(struct line_notes *notes, const struct page *page)
{
	const struct conf *conf = page->scenario->conf;

	for (uint32_t i = 0; i < conf->refusal_count; i++)
		note_line(notes, conf->refusals[i].line, NOTE_HARMS,
			  words_format("corosync %s does not start: %s", corosync_names(conf->refusals[i].versions),
				       conf->refusals[i].words));
	if (conf->device.refusal)
		note_line(notes, conf->device.refusal_line, NOTE_HARMS,
			  words_format("corosync-qdevice does not start: %s", conf->device.refusal));
	if (!conf->has_quorum)
		note_line(notes, conf->provider_line, NOTE_HARMS,
			  words_format("Without 'provider' there is no quorum"));
	for (uint32_t i = 0; i < conf->remark_count; i++)
		note_line(notes, conf->remark[i].line, NOTE_WARNS, words_format("%s", conf->remark[i].text));
	note_hazards(notes, page);
	note_settings(notes, page);
	note_totem(notes, page);
	note_nodes(notes, page);
	if (page->software == SOFTWARE_PROXMOX)
		note_line(notes, line_of(conf, "totem.config_version"), NOTE_SAYS,
			  words_format("Raise this by one whenever you change the file"));
}

/* ---- lines ---- */

/* The key of a cluster, also in a comment. */
static bool is_secret(const char *line)
{
	line += strspn(line, " \t#");
	return strncmp(line, "key", 3) == 0 && line[3 + strspn(line + 3, " \t")] == ':';
}

static void put_line(const struct web *web, const struct line_notes *notes, const char *line, uint32_t number)
{
	static const char *const classes[] = {[NOTE_SAYS] = "says", [NOTE_WARNS] = "warn", [NOTE_HARMS] = "bad"};
	bool told = false;

	for (uint32_t i = 0; i < notes->count; i++)
		told = told || notes->list[i].line == number;
	fprintf(web->to, "<li id=\"L%u\"%s><span class=\"number\">%u</span><code>", number,
		told ? " class=\"told\"" : "", number);
	if (is_secret(line)) {
		char *key = words_format("%.*s", (int)(strchr(line, ':') + 1 - line), line);

		web_plain(web, key);
		fputs(" (left out)", web->to);
		free(key);
	} else {
		web_plain(web, line);
	}
	fputs("</code>", web->to);
	for (uint32_t i = 0; i < notes->count; i++) {
		if (notes->list[i].line != number)
			continue;
		fprintf(web->to, "<span class=\"note %s\">", classes[notes->list[i].weight]);
		web_text(web, notes->list[i].says);
		fputs("</span>", web->to);
	}
	fputs("</li>\n", web->to);
}

/* So many lines from this one on have no note. */
static uint32_t untold(const struct line_notes *notes, uint32_t number, uint32_t line_count)
{
	uint32_t next = line_count + 1;

	for (uint32_t i = 0; i < notes->count; i++)
		if (notes->list[i].line >= number && notes->list[i].line < next)
			next = notes->list[i].line;
	return next - number;
}

static void put_lines(const struct web *web, const struct line_notes *notes, char *text)
{
	uint32_t fold_end = 0, untold_shown = 0;

	for (uint32_t number = 1; number <= web->line_count; number++) {
		char *end = text + strcspn(text, "\n");
		bool last = !*end;
		uint32_t rest = untold(notes, number, web->line_count);

		untold_shown = rest ? untold_shown + 1 : 0;
		if (!fold_end && untold_shown > FOLDED_EDGE && rest >= FOLDED_MIN) {
			fold_end = number + rest - FOLDED_EDGE;
			fprintf(web->to, "<li class=\"fold\"><details><summary>lines %u to %u</summary><ol>\n",
				number, fold_end - 1);
		}
		*end = '\0';
		if (end > text && end[-1] == '\r')
			end[-1] = '\0';
		put_line(web, notes, text, number);
		if (number + 1 == fold_end) {
			fputs("</ol></details></li>\n", web->to);
			fold_end = 0;
			untold_shown = 0;
		}
		text = last ? end : end + 1;
	}
}

void web_put_file(const struct web *web)
{
	const struct conf *conf = web->page->scenario->conf;
	struct line_notes notes = {0};
	char *text;

	if (!conf || !web->line_count)
		return;
	text = words_format("%s", conf->text);
	collect_notes(&notes, web->page);
	fputs("<section aria-labelledby=\"file\">\n<h2 id=\"file\">The file, and what its lines bring</h2>\n<ol "
	      "class=\"file\">\n",
	      web->to);
	put_lines(web, &notes, text);
	fputs("</ol>\n</section>\n", web->to);
	for (uint32_t i = 0; i < notes.count; i++)
		free(notes.list[i].says);
	free(notes.list);
	free(text);
}
