/*
 * Drawings of the cluster: its nodes on their network, and who goes on after each failure. All measures are whole numbers, so
 * that the bytes are the same on any machine.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/report/cluster/page_words.h"
#include "sim/report/cluster/paper.h"
#include "sim/report/cluster/cluster_html.h"
#include "sim/conf/conf.h"
#include "sim/base/printable.h"

/* ---- the cluster ---- */

#define WIDTH 360u
#define BOX_WIDTH 82u
#define BOX_HEIGHT 40u
#define ROW_MAX 4u   /* boxes in a row */
#define BOXES_MAX 8u /* more nodes are small squares */
#define NAME_MAX 12u /* characters */
#define SQUARE 32u   /* with the room around it */
#define SQUARES 10u  /* in a row */
#define PIPS_MAX 40u /* votes that are drawn one by one */

/* The first label of a name, cut where it is too long. */
static char *short_name(const struct page *page, uint32_t node)
{
	char *whole = words_one_node(page->scenario, node);
	size_t size = strspn(whole, "0123456789.") == strlen(whole) ? strlen(whole) : strcspn(whole, ".");
	size_t fits = utf8_cut(whole, size, NAME_MAX);
	char *name = words_format("%.*s%s", (int)fits, whole, fits < size ? "…" : "");

	free(whole);
	return name;
}

struct drawn_place {
	uint32_t x, y;
};

/* Box number `i` of a row that has `count`. */
static uint32_t column_x(uint32_t i, uint32_t count)
{
	return WIDTH * (2 * i + 1) / (2 * count);
}

static void draw_box(const struct web *web, struct drawn_place at, const char *class, const char *name,
		     const char *below)
{
	fprintf(web->to, "<rect class=\"%s\" x=\"%u\" y=\"%u\" width=\"%u\" height=\"%u\" rx=\"7\"/>", class,
		at.x - BOX_WIDTH / 2, at.y, BOX_WIDTH, BOX_HEIGHT);
	fprintf(web->to, "<text x=\"%u\" y=\"%u\" text-anchor=\"middle\">", at.x, at.y + (*below ? 17 : 24));
	web_plain(web, name);
	fputs("</text>", web->to);
	if (!*below)
		return;
	fprintf(web->to, "<text class=\"small\" x=\"%u\" y=\"%u\" text-anchor=\"middle\">", at.x, at.y + 31);
	web_plain(web, below);
	fputs("</text>", web->to);
}

static void draw_wire(const struct web *web, uint32_t x, uint32_t from, uint32_t to)
{
	fprintf(web->to, "<path class=\"wire\" d=\"M%u %uV%u\"/>", x, from, to);
}

static char *votes_below(const struct page *page, uint32_t node)
{
	uint32_t votes = classes_votes(&page->classes, node);

	return page->classes.equal_votes && !page->served ? words_format("%s", "")
							  : words_format("%u vote%s", votes, votes == 1 ? "" : "s");
}

/* Above the network and below it; the device stands last. Returns the height. */
static uint32_t draw_boxes(const struct web *web, uint32_t links)
{
	const struct page *page = web->page;
	uint32_t n = page->scenario->node_count, all = n + page->served, above = all <= ROW_MAX ? n : (all + 1) / 2;
	uint32_t below = all - above, bus = BOX_HEIGHT + 30, second = bus + (links - 1) * 10 + 26;

	for (uint32_t i = 0; i < all; i++) {
		bool is_above = i < above, is_device = i == n;
		uint32_t x = is_above ? column_x(i, above) : column_x(i - above, below);
		char *name = is_device ? words_format(page->software == SOFTWARE_PROXMOX ? "QDevice" : "device")
				       : short_name(page, i);
		char *votes = is_device ? words_format("%u vote%s", page->settings.device_votes,
						       page->settings.device_votes == 1 ? "" : "s")
					: votes_below(page, i);

		draw_wire(web, x, is_above ? BOX_HEIGHT + 2 : bus, is_above ? bus + (links - 1) * 10 : second);
		draw_box(web, (struct drawn_place){x, is_above ? 2 : second}, is_device ? "device" : "node", name,
			 votes);
		free(name);
		free(votes);
	}
	for (uint32_t link = 0; link < links; link++)
		fprintf(web->to, "<path class=\"bar\" d=\"M16 %uH%u\"/>", bus + link * 10, WIDTH - 16);
	return below ? second + BOX_HEIGHT + 2 : bus + (links - 1) * 10 + 8;
}

static uint32_t draw_squares(const struct web *web)
{
	uint32_t n = web->page->scenario->node_count, rows = (n + SQUARES - 1) / SQUARES;

	for (uint32_t node = 0; node < n; node++) {
		uint32_t x = 20 + node % SQUARES * SQUARE, y = 2 + node / SQUARES * SQUARE;
		char *name = words_one_node(web->page->scenario, node);

		fprintf(web->to, "<g><title>");
		web_plain(web, name);
		fprintf(web->to,
			"</title><rect class=\"node\" x=\"%u\" y=\"%u\" width=\"26\" height=\"26\" rx=\"5\"/><text "
			"class=\"small\" "
			"x=\"%u\" y=\"%u\" text-anchor=\"middle\">%u</text></g>",
			x, y, x + 13, y + 17, node + 1);
		free(name);
	}
	return rows * SQUARE + 2;
}

/* One for each vote; those that quorum takes are filled. */
static uint32_t draw_votes(const struct web *web, uint32_t y)
{
	const struct page_settings *settings = &web->page->settings;
	uint32_t votes = settings->expected_votes, step = votes > 20 ? 8 : 15, width = votes > 20 ? 6 : 11;
	uint32_t left = votes <= PIPS_MAX ? (WIDTH - votes * step) / 2 : 0;

	for (uint32_t i = 0; i < votes && votes <= PIPS_MAX; i++)
		fprintf(web->to, "<rect class=\"%s\" x=\"%u\" y=\"%u\" width=\"%u\" height=\"11\" rx=\"2.5\"/>",
			i < settings->quorum ? "need" : "pip", left + i * step, y, width);
	y += votes <= PIPS_MAX ? 28 : 8;
	fprintf(web->to, "<text x=\"%u\" y=\"%u\" text-anchor=\"middle\">quorum: %u of %u votes</text>", WIDTH / 2, y,
		settings->quorum, votes);
	return y + 8;
}

void web_draw_cluster(const struct web *web)
{
	const struct page *page = web->page;
	const struct conf *conf = page->scenario->conf;
	uint32_t n = page->scenario->node_count, links = conf && conf->link_count > 1 ? conf->link_count : 1;
	FILE *whole = web->to;
	struct web drawing = *web;
	char *drawn;
	size_t size;
	uint32_t height;

	drawing.to = open_memstream(&drawn, &size);
	ALWAYS_GETS(drawing.to != NULL);
	height = n <= BOXES_MAX ? draw_boxes(&drawing, links) : draw_squares(&drawing);
	height = draw_votes(&drawing, height + 18);
	fclose(drawing.to);
	fprintf(whole,
		"<figure>\n<svg viewBox=\"0 0 %u %u\" width=\"%u\" height=\"%u\" role=\"img\" aria-label=\"%u nodes "
		"on %u "
		"network link%s%s; quorum is %u of %u votes\">",
		WIDTH, height, WIDTH, height, n, links, links == 1 ? "" : "s",
		page->served ? ", with a quorum device" : "", page->settings.quorum, page->settings.expected_votes);
	fwrite(drawn, 1, size, whole);
	fputs("</svg>\n</figure>\n", whole);
	free(drawn);
}

/* ---- who goes on ---- */

#define CASE_WIDTH 200u
#define CASE_HEIGHT 74u
#define DOT 13u       /* with the room around it */
#define DOT_LARGE 20u /* in small clusters */
#define SMALL 8u      /* nodes */
#define ROWS_MAX 4u
#define DOTS_MAX 16u /* of a part; more are told as a number */

enum fate { STOPS, GOES_ON, BOTH_GO_ON };

struct part {
	uint32_t count, gone; /* dots; the last of them are off */
	enum fate fate;
};

static void draw_dots(const struct web *web, const struct part *part, uint32_t dot, uint32_t x, uint32_t width)
{
	static const char *const classes[] = {[STOPS] = "off-dot", [GOES_ON] = "on-dot", [BOTH_GO_ON] = "both-dot"};
	uint32_t fits = width < dot + 6 ? 1 : (width - 6) / dot, rows = (part->count + fits - 1) / fits, columns;

	rows = rows > ROWS_MAX ? ROWS_MAX : rows;
	columns = (part->count + rows - 1) / rows;
	for (uint32_t i = 0; i < part->count; i++)
		fprintf(web->to, "<circle class=\"%s\" cx=\"%u\" cy=\"%u\" r=\"%u\"/>",
			i + part->gone >= part->count ? "gone" : classes[part->fate],
			x + width / 2 - columns * dot / 2 + dot / 2 + i % columns * dot,
			CASE_HEIGHT / 2 - rows * dot / 2 + dot / 2 + i / columns * dot, dot / 3);
}

static void draw_parts(const struct web *web, const struct part *parts, uint32_t count)
{
	static const char *const classes[] = {[STOPS] = "off", [GOES_ON] = "on", [BOTH_GO_ON] = "both"};
	uint32_t gap = 12, all = 0, x = 1, room = CASE_WIDTH - 2 - (count - 1) * gap;

	for (uint32_t i = 0; i < count; i++)
		all += parts[i].count;
	fprintf(web->to, "<svg viewBox=\"0 0 %u %u\" width=\"%u\" height=\"%u\" aria-hidden=\"true\">", CASE_WIDTH,
		CASE_HEIGHT, CASE_WIDTH, CASE_HEIGHT);
	for (uint32_t i = 0; i < count; i++) {
		/* A third of the room is shared alike, so that small parts have some. */
		uint32_t width = room / 3 / count + room * 2 / 3 * parts[i].count / all;

		fprintf(web->to, "<rect class=\"%s\" x=\"%u\" y=\"1\" width=\"%u\" height=\"%u\" rx=\"9\"/>",
			classes[parts[i].fate], x, width, CASE_HEIGHT - 2);
		if (all <= DOTS_MAX)
			draw_dots(web, &parts[i], all <= SMALL ? DOT_LARGE : DOT, x, width);
		else
			fprintf(web->to, "<text x=\"%u\" y=\"%u\" text-anchor=\"middle\">%u</text>", x + width / 2,
				CASE_HEIGHT / 2 + 4, parts[i].count - parts[i].gone);
		x += width;
		if (i + 1 < count)
			fprintf(web->to, "<path class=\"cut\" d=\"M%u 6l4 16l-6 14l6 14l-4 16\"/>", x + gap / 2);
		x += gap;
	}
	fputs("</svg>", web->to);
}

/* Takes the texts. */
static void put_case(const struct web *web, const struct part *parts, uint32_t count, char *title, char *says)
{
	fputs("<figure>", web->to);
	draw_parts(web, parts, count);
	fputs("<figcaption><strong>", web->to);
	web_plain(web, title);
	fputs("</strong>", web->to);
	web_plain(web, says);
	fputs("</figcaption></figure>\n", web->to);
	free(title);
	free(says);
}

/* ---- nodes that are off ---- */

static void put_off(const struct web *web, uint32_t off, bool last_good, bool sometimes)
{
	uint32_t n = web->page->scenario->node_count;
	const struct part part = {n, off, last_good || sometimes ? GOES_ON : STOPS};

	put_case(web, &part, 1, words_format("%u of %u nodes off", off, n),
		 words_format(last_good   ? "the others"
			      : sometimes ? "the others, if they are the right ones"
					  : "nobody"));
}

static void put_nodes_off(const struct web *web)
{
	const struct survive *survive = &web->page->answer.survive;
	uint32_t always = survive_count(survive), best = survive->rows[SURVIVE_CRASH_AT_ONCE].best;
	uint32_t n = web->page->scenario->node_count;

	if (always > 1)
		put_off(web, 1, true, false);
	if (always)
		put_off(web, always, true, false);
	if (best > always)
		put_off(web, best, false, true);
	if (best + 1 < n || (best + 1 == n && n == 2 && !best))
		put_off(web, best + 1, false, false);
}

/* ---- splits ---- */

#define CASES_MAX 12u /* more are told as ranges */

/* The part that goes on: the first of its size, where several are equal. */
static enum fate fate_of(const struct survive_split *split, uint32_t rank)
{
	if (split->split)
		return BOTH_GO_ON;
	return split->wins[rank] ? GOES_ON : STOPS;
}

/* "3 | 2", which no line tears apart; the same memory. */
static char *unbroken(char *text)
{
	for (char *c = text; *c; c++)
		if (*c == ' ')
			*c = *PAPER_JOIN;
	return text;
}

/* "the 1 with node alpha" is that node. */
static char *who_drawn(const struct page *page, const struct survive_split *split)
{
	static const char one[] = "the 1 with ";
	char *says = words_who(page, split);

	if (strncmp(says, one, strlen(one)) == 0)
		memmove(says, says + strlen(one), strlen(says + strlen(one)) + 1);
	return says;
}

static bool same(const struct page *page, const struct survive_split *a, const struct survive_split *b)
{
	char *one = who_drawn(page, a), *other = who_drawn(page, b);
	bool equal = strcmp(one, other) == 0;

	free(one);
	free(other);
	return equal;
}

static void put_split(const struct web *web, const struct survive_split *split, const struct survive_split *last,
		      const struct survive_split *alone)
{
	struct part parts[3];
	char *from = unbroken(words_parts(split)), *to = unbroken(words_parts(last));
	char *title = split == last ? words_format("split %s", from) : words_format("splits from %s to %s", from, to);
	char *says = split == last ? who_drawn(web->page, split) : words_who_of_range(split);

	for (uint32_t i = 0; i < split->part_count; i++)
		parts[i] = (struct part){split->parts[i], 0, fate_of(split, i)};
	if (alone && !same(web->page, split, alone)) {
		char *served = says, *other = who_drawn(web->page, alone);

		says = words_format("%s; without the device %s", served, other);
		free(served);
		free(other);
	}
	put_case(web, parts, split->part_count, title, says);
	free(from);
	free(to);
}

void web_draw_cases(const struct web *web)
{
	const struct page *page = web->page;
	const struct survive *survive = &page->answer.survive;
	bool ranges = survive->split_count > CASES_MAX;

	if (page->scenario->node_count < 2)
		return;
	fputs("<section aria-labelledby=\"cases\">\n<h2 id=\"cases\">Who goes on</h2>\n<div class=\"cases\">\n",
	      web->to);
	put_nodes_off(web);
	for (uint32_t i = 0; i < survive->split_count; i++) {
		const struct survive_split *first = &survive->splits[i];

		while (ranges && i + 1 < survive->split_count && words_same_kind(first, &survive->splits[i + 1]))
			i++;
		put_split(web, first, &survive->splits[i],
			  page->served && i < page->unserved.survive.split_count && !ranges
				  ? &page->unserved.survive.splits[i]
				  : NULL);
	}
	fputs("</div>\n</section>\n", web->to);
}
