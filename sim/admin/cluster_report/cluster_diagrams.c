/*
 * SVG diagrams: the nodes on their network, and which partition stays quorate after each failure. All coordinates are
 * integers, so that the output is identical on every host.
 */
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/admin/cluster_report/page_words.h"
#include "sim/admin/cluster_report/cluster_html.h"
#include "sim/conf/conf.h"
#include "sim/base/printable.h"

struct diagram_canvas {
	const struct page *page;
	FILE *to;
};

/* ---- the cluster ---- */

#define WIDTH 360u
#define BOX_WIDTH 82u
#define BOX_HEIGHT 40u
#define ROW_MAX 4u   /* boxes in a row */
#define BOXES_MAX 8u /* larger clusters are drawn as small squares */
#define NAME_MAX 12u /* characters */
#define SQUARE 32u   /* including the margin */
#define SQUARES 10u  /* in a row */
#define PIPS_MAX 40u /* up to this many votes are drawn individually */

/* The name up to its first dot, truncated if too long. */
static const char *short_name(const struct page *page, uint32_t node)
{
	const char *full = page_keep(page, words_one_node(page->scenario, node));
	size_t size = strspn(full, "0123456789.") == strlen(full) ? strlen(full) : strcspn(full, ".");
	size_t fits = utf8_cut(full, size, NAME_MAX);

	return page_format(page, "%.*s%s", (int)fits, full, fits < size ? "…" : "");
}

struct diagram_point {
	uint32_t x, y;
};

/* The center of box `i` in a row of `count`. */
static uint32_t column_x(uint32_t i, uint32_t count)
{
	return WIDTH * (2 * i + 1) / (2 * count);
}

static void draw_box(const struct diagram_canvas *canvas, struct diagram_point at, const char *class,
		     const char *name, const char *below)
{
	fprintf(canvas->to, "<rect class=\"%s\" x=\"%u\" y=\"%u\" width=\"%u\" height=\"%u\" rx=\"7\"/>", class,
		at.x - BOX_WIDTH / 2, at.y, BOX_WIDTH, BOX_HEIGHT);
	fprintf(canvas->to, "<text x=\"%u\" y=\"%u\" text-anchor=\"middle\">", at.x, at.y + (*below ? 17 : 24));
	doc_html_text(name, 0, canvas->to);
	fputs("</text>", canvas->to);
	if (!*below)
		return;
	fprintf(canvas->to, "<text class=\"small\" x=\"%u\" y=\"%u\" text-anchor=\"middle\">", at.x, at.y + 31);
	doc_html_text(below, 0, canvas->to);
	fputs("</text>", canvas->to);
}

static void draw_wire(const struct diagram_canvas *canvas, uint32_t x, uint32_t from, uint32_t to)
{
	fprintf(canvas->to, "<path class=\"wire\" d=\"M%u %uV%u\"/>", x, from, to);
}

static const char *votes_below(const struct page *page, uint32_t node)
{
	uint32_t votes = classes_votes(&page->classes, node);

	return page->classes.equal_votes && !page->served
		       ? ""
		       : page_format(page, "%u vote%s", votes, votes == 1 ? "" : "s");
}

/* One row above the network and one below; the quorum device comes last. Returns the height. */
static uint32_t draw_boxes(const struct diagram_canvas *canvas, uint32_t links)
{
	const struct page *page = canvas->page;
	uint32_t n = page->scenario->node_count, all = n + page->served, above = all <= ROW_MAX ? n : (all + 1) / 2;
	uint32_t below = all - above, bus = BOX_HEIGHT + 30, second = bus + (links - 1) * 10 + 26;

	for (uint32_t i = 0; i < all; i++) {
		bool is_above = i < above, is_device = i == n;
		uint32_t x = is_above ? column_x(i, above) : column_x(i - above, below);
		const char *name = !is_device                           ? short_name(page, i)
				   : page->software == SOFTWARE_PROXMOX ? "QDevice"
									: "device";
		const char *votes = is_device ? page_format(canvas->page, "%u vote%s", page->settings.device_votes,
							    page->settings.device_votes == 1 ? "" : "s")
					      : votes_below(page, i);

		draw_wire(canvas, x, is_above ? BOX_HEIGHT + 2 : bus, is_above ? bus + (links - 1) * 10 : second);
		draw_box(canvas, (struct diagram_point){x, is_above ? 2 : second}, is_device ? "device" : "node",
			 name, votes);
	}
	for (uint32_t link = 0; link < links; link++)
		fprintf(canvas->to, "<path class=\"bar\" d=\"M16 %uH%u\"/>", bus + link * 10, WIDTH - 16);
	return below ? second + BOX_HEIGHT + 2 : bus + (links - 1) * 10 + 8;
}

static uint32_t draw_squares(const struct diagram_canvas *canvas)
{
	uint32_t n = canvas->page->scenario->node_count, rows = (n + SQUARES - 1) / SQUARES;

	for (uint32_t node = 0; node < n; node++) {
		uint32_t x = 20 + node % SQUARES * SQUARE, y = 2 + node / SQUARES * SQUARE;
		const char *name = page_keep(canvas->page, words_one_node(canvas->page->scenario, node));

		fprintf(canvas->to, "<g><title>");
		doc_html_text(name, 0, canvas->to);
		fprintf(canvas->to,
			"</title><rect class=\"node\" x=\"%u\" y=\"%u\" width=\"26\" height=\"26\" rx=\"5\"/><text "
			"class=\"small\" "
			"x=\"%u\" y=\"%u\" text-anchor=\"middle\">%u</text></g>",
			x, y, x + 13, y + 17, node + 1);
	}
	return rows * SQUARE + 2;
}

/* One mark per vote; those needed for quorum are filled. */
static uint32_t draw_votes(const struct diagram_canvas *canvas, uint32_t y)
{
	const struct page_settings *settings = &canvas->page->settings;
	uint32_t votes = settings->expected_votes, step = votes > 20 ? 8 : 15, width = votes > 20 ? 6 : 11;
	uint32_t left = votes <= PIPS_MAX ? (WIDTH - votes * step) / 2 : 0;

	for (uint32_t i = 0; i < votes && votes <= PIPS_MAX; i++)
		fprintf(canvas->to, "<rect class=\"%s\" x=\"%u\" y=\"%u\" width=\"%u\" height=\"11\" rx=\"2.5\"/>",
			i < settings->quorum ? "need" : "pip", left + i * step, y, width);
	y += votes <= PIPS_MAX ? 28 : 8;
	fprintf(canvas->to, "<text x=\"%u\" y=\"%u\" text-anchor=\"middle\">quorum: %u of %u votes</text>", WIDTH / 2,
		y, settings->quorum, votes);
	return y + 8;
}

void cluster_draw_topology(const void *ctx, FILE *to)
{
	const struct page *page = ctx;
	const struct conf *conf = page->scenario->conf;
	uint32_t n = page->scenario->node_count, links = conf && conf->link_count > 1 ? conf->link_count : 1;
	struct text_stream drawn;
	struct diagram_canvas drawing = {page, text_open(&drawn)}; /* buffered, because the height comes first */
	uint32_t height;

	height = n <= BOXES_MAX ? draw_boxes(&drawing, links) : draw_squares(&drawing);
	height = draw_votes(&drawing, height + 18);
	fprintf(to,
		"<figure>\n<svg viewBox=\"0 0 %u %u\" width=\"%u\" height=\"%u\" role=\"img\" aria-label=\"%u nodes "
		"on %u "
		"network link%s%s; quorum is %u of %u votes\">",
		WIDTH, height, WIDTH, height, n, links, links == 1 ? "" : "s",
		page->served ? ", with a quorum device" : "", page->settings.quorum, page->settings.expected_votes);
	fputs(page_keep(page, text_close(&drawn)), to);
	fputs("</svg>\n</figure>\n", to);
}

/* ---- which partition stays quorate ---- */

#define CASE_WIDTH 200u
#define CASE_HEIGHT 74u
#define DOT 13u       /* including the margin */
#define DOT_LARGE 20u /* in small clusters */
#define SMALL 8u      /* nodes */
#define ROWS_MAX 4u
#define DOTS_MAX 16u /* larger clusters show a number instead of dots */

enum drawn_state { INQUORATE, QUORATE, SPLIT_BRAIN };

struct drawn_partition {
	uint32_t count, down; /* nodes, and how many of them are down */
	enum drawn_state state;
};

static void draw_dots(const struct diagram_canvas *canvas, const struct drawn_partition *partition, uint32_t dot,
		      uint32_t x, uint32_t width)
{
	static const char *const classes[] = {
		[INQUORATE] = "off-dot", [QUORATE] = "on-dot", [SPLIT_BRAIN] = "both-dot"};
	uint32_t fits = width < dot + 6 ? 1 : (width - 6) / dot, rows = (partition->count + fits - 1) / fits, columns;

	rows = rows > ROWS_MAX ? ROWS_MAX : rows;
	columns = (partition->count + rows - 1) / rows;
	for (uint32_t i = 0; i < partition->count; i++)
		fprintf(canvas->to, "<circle class=\"%s\" cx=\"%u\" cy=\"%u\" r=\"%u\"/>",
			i + partition->down >= partition->count ? "gone" : classes[partition->state],
			x + width / 2 - columns * dot / 2 + dot / 2 + i % columns * dot,
			CASE_HEIGHT / 2 - rows * dot / 2 + dot / 2 + i / columns * dot, dot / 3);
}

static void draw_partitions(const struct diagram_canvas *canvas, const struct drawn_partition *partitions,
			    uint32_t count)
{
	static const char *const classes[] = {[INQUORATE] = "off", [QUORATE] = "on", [SPLIT_BRAIN] = "both"};
	uint32_t gap = 12, all = 0, x = 1, available = CASE_WIDTH - 2 - (count - 1) * gap;

	for (uint32_t i = 0; i < count; i++)
		all += partitions[i].count;
	fprintf(canvas->to, "<svg viewBox=\"0 0 %u %u\" width=\"%u\" height=\"%u\" aria-hidden=\"true\">", CASE_WIDTH,
		CASE_HEIGHT, CASE_WIDTH, CASE_HEIGHT);
	for (uint32_t i = 0; i < count; i++) {
		/* A third of the width is shared equally, so that small partitions stay visible. */
		uint32_t width = available / 3 / count + available * 2 / 3 * partitions[i].count / all;

		fprintf(canvas->to, "<rect class=\"%s\" x=\"%u\" y=\"1\" width=\"%u\" height=\"%u\" rx=\"9\"/>",
			classes[partitions[i].state], x, width, CASE_HEIGHT - 2);
		if (all <= DOTS_MAX)
			draw_dots(canvas, &partitions[i], all <= SMALL ? DOT_LARGE : DOT, x, width);
		else
			fprintf(canvas->to, "<text x=\"%u\" y=\"%u\" text-anchor=\"middle\">%u</text>", x + width / 2,
				CASE_HEIGHT / 2 + 4, partitions[i].count - partitions[i].down);
		x += width;
		if (i + 1 < count)
			fprintf(canvas->to, "<path class=\"cut\" d=\"M%u 6l4 16l-6 14l6 14l-4 16\"/>", x + gap / 2);
		x += gap;
	}
	fputs("</svg>", canvas->to);
}

static void draw_case(const struct diagram_canvas *canvas, const struct drawn_partition *partitions, uint32_t count,
		      const char *title, const char *caption)
{
	fputs("<figure>", canvas->to);
	draw_partitions(canvas, partitions, count);
	fputs("<figcaption><strong>", canvas->to);
	doc_html_text(title, 0, canvas->to);
	fputs("</strong>", canvas->to);
	doc_html_text(caption, 0, canvas->to);
	fputs("</figcaption></figure>\n", canvas->to);
}

/* ---- nodes that are down ---- */

static void draw_down(const struct diagram_canvas *canvas, uint32_t off, bool always_quorate, bool sometimes)
{
	uint32_t n = canvas->page->scenario->node_count;
	const struct drawn_partition partition = {n, off, always_quorate || sometimes ? QUORATE : INQUORATE};

	draw_case(canvas, &partition, 1, page_format(canvas->page, "%u of %u nodes down", off, n),
		  always_quorate ? "the others"
		  : sometimes    ? "the others, depending on which are down"
				 : "none");
}

static void draw_nodes_down(const struct diagram_canvas *canvas)
{
	const uint32_t always = canvas->page->conclusions.tolerance.spare,
		       best = canvas->page->conclusions.tolerance.best;
	uint32_t n = canvas->page->scenario->node_count;

	if (always > 1)
		draw_down(canvas, 1, true, false);
	if (always)
		draw_down(canvas, always, true, false);
	if (best > always)
		draw_down(canvas, best, false, true);
	if (best + 1 < n || (best + 1 == n && n == 2 && !best))
		draw_down(canvas, best + 1, false, false);
}

/* ---- splits ---- */

#define CASES_MAX 12u /* more splits are combined into ranges */

/* Among partitions of equal size, the first is drawn as the quorate one. */
static enum drawn_state state_of(const struct survive_split *split, uint32_t rank)
{
	if (split->split)
		return SPLIT_BRAIN;
	return split->wins[rank] ? QUORATE : INQUORATE;
}

/* "3 | 2" with non-breaking spaces. */
static const char *unbroken_parts(const struct page *page, const struct survive_split *split)
{
	char *text = text_copy(words_parts(page, split));

	for (char *space = text; (space = strchr(space, ' ')) != NULL;)
		*space = *DOC_NBSP;
	return page_keep(page, text);
}

/* Shortens "the 1 with node alpha" to "node alpha". */
static const char *caption_of(const struct page *page, const struct survive_split *split)
{
	static const char one[] = "partition of 1 with ";
	const char *caption = words_who(page, split);

	return strncmp(caption, one, strlen(one)) == 0 ? caption + strlen(one) : caption;
}

static void draw_split(const struct diagram_canvas *canvas, const struct survive_split *split,
		       const struct survive_split *last, const struct survive_split *alone)
{
	struct drawn_partition partitions[3];
	const char *from = unbroken_parts(canvas->page, split), *to = unbroken_parts(canvas->page, last);
	const char *title = split == last ? page_format(canvas->page, "split %s", from)
					  : page_format(canvas->page, "splits from %s to %s", from, to);
	const char *caption = split == last ? caption_of(canvas->page, split) : words_who_of_range(split);

	for (uint32_t i = 0; i < split->part_count; i++)
		partitions[i] = (struct drawn_partition){split->parts[i], 0, state_of(split, i)};
	if (alone && strcmp(caption_of(canvas->page, split), caption_of(canvas->page, alone)) != 0)
		caption = page_format(canvas->page, "%s; with qnetd down: %s", caption,
				      caption_of(canvas->page, alone));
	draw_case(canvas, partitions, split->part_count, title, caption);
}

void cluster_draw_cases(const void *ctx, FILE *to)
{
	const struct page *page = ctx;
	const struct diagram_canvas *canvas = &(struct diagram_canvas){page, to};
	const struct survive *survive = &page->answer.survive;
	bool ranges = survive->split_count > CASES_MAX;

	fputs("<div class=\"cases\">\n", to);
	draw_nodes_down(canvas);
	for (uint32_t i = 0; i < survive->split_count; i++) {
		const struct survive_split *first = &survive->splits[i];

		while (ranges && i + 1 < survive->split_count && words_same_kind(first, &survive->splits[i + 1]))
			i++;
		draw_split(canvas, first, &survive->splits[i],
			   page->served && i < page->unserved.survive.split_count && !ranges
				   ? &page->unserved.survive.splits[i]
				   : NULL);
	}
	fputs("</div>\n", to);
}
