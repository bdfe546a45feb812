/* Ways to lose quorum. Those that have something in common are told as one. */
#include "sim/admin/cluster_report/printer.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/admin/cluster_report/page_words.h"

#define LOST_SPLITS_MAX 6u

static void print_loss(const struct printer *printer, const struct way *way, uint32_t number)
{
	const char *events = words_way(printer->page, way), *back = words_back(printer->page, way);
	struct doc_node *item = doc_numbered(printer->doc->last, DOC_PLAIN, number, "%s", events);

	if (way->alike_same < way->alike || way->step_count > 1)
		printer_steps(printer, item, way);
	doc_item(item, way->back == BACK_NEVER ? DOC_BAD : DOC_PLAIN, "", "%s", back);
}

enum loss { LOSS_STUCK, LOSS_SPLIT, LOSS_OTHER, LOSS_NO_MAJORITY, LOSS_NONE }; /* as they are told */

static bool is_told_as_one(enum loss loss)
{
	return loss == LOSS_SPLIT || loss == LOSS_NO_MAJORITY;
}

/* A cluster of plain majority loses quorum when no part has it: that is told once. */
static enum loss loss_of(const struct page *page, const struct way *way)
{
	static const uint32_t features =
		VQ_INFO_TWONODE | VQ_INFO_LAST_MAN_STANDING | VQ_INFO_AUTO_TIE_BREAKER | VQ_INFO_ALLOW_DOWNSCALE;
	bool simple = way->alike_same == way->alike;

	if (way->rule != WAY_RULE_LOSS)
		return LOSS_NONE;
	if (way->back == BACK_NEVER)
		return LOSS_STUCK;
	if (simple && way->step_count == 1 && way->steps[0].verb == VERB_PARTITION && way->back == BACK_HEAL)
		return LOSS_SPLIT;
	if (simple && way->step_count > 1 && !(page->settings.flags & features) &&
	    way->votes_left < page->settings.quorum)
		return LOSS_NO_MAJORITY;
	return LOSS_OTHER;
}

static uint32_t count_losses(const struct printer *printer, enum loss loss)
{
	const struct ways *ways = &printer->answer->ways;
	uint32_t count = 0;

	for (uint32_t i = 0; i < ways->count; i++)
		count += loss_of(printer->page, &ways->ways[i]) == loss;
	return count;
}

/* Different sets of nodes can have the same votes. */
static bool depends_on_nodes(const struct printer *printer, const struct way *way)
{
	const struct classes *classes = &printer->page->classes;

	return !classes->equal_votes && survive_some_split_like(&printer->answer->survive, classes, &way->steps[0]);
}

/* All splits that lose quorum, as one way. */
static void print_lost_splits(const struct printer *printer, uint32_t number)
{
	static const char begin[] = "the network splits ";
	uint32_t count = count_losses(printer, LOSS_SPLIT), told = 0;
	struct text_stream stream;
	FILE *file = text_open(&stream);

	for (uint32_t i = 0; i < printer->answer->ways.count && told < LOST_SPLITS_MAX; i++) {
		const struct way *way = &printer->answer->ways.ways[i];

		if (loss_of(printer->page, way) != LOSS_SPLIT)
			continue;
		ALWAYS(strncmp(way->title, begin, strlen(begin)) == 0);
		fprintf(file, "%s%s%s", told++ ? ", or " : "", way->title + strlen(begin),
			depends_on_nodes(printer, way) ? " (depending on the nodes)" : "");
	}
	if (told < count)
		fprintf(file, ", or %u more splits (see the table above)", count - told);
	doc_item(doc_numbered(printer->doc->last, DOC_PLAIN, number, "%s%s", begin,
			      page_close(printer->page, &stream)),
		 DOC_PLAIN, "", "Quorum returns when the network heals.");
}

/* Ways that have nothing in common but that a majority is missing. */
static void print_no_majority(const struct printer *printer, uint32_t number)
{
	doc_numbered(printer->doc->last, DOC_PLAIN, number,
		     "combinations of crashes, stops and splits (%u variants): whenever no partition has %u votes",
		     count_losses(printer, LOSS_NO_MAJORITY), printer->page->settings.quorum);
}

/* Of one kind, after `told` ways of others; how many are told now. */
static uint32_t print_losses_of(const struct printer *printer, enum loss loss, uint32_t told)
{
	const struct ways *ways = &printer->answer->ways;
	uint32_t most = printer->look->ways_max;

	for (uint32_t i = 0; i < ways->count && (!most || told < most); i++) {
		if (loss_of(printer->page, &ways->ways[i]) != loss)
			continue;
		told++;
		if (loss == LOSS_SPLIT)
			print_lost_splits(printer, told);
		else if (loss == LOSS_NO_MAJORITY)
			print_no_majority(printer, told);
		else
			print_loss(printer, &ways->ways[i], told);
		if (is_told_as_one(loss))
			break;
	}
	return told;
}

void page_put_losses(const struct printer *printer, const char *which)
{
	uint32_t stuck = count_losses(printer, LOSS_STUCK), told = 0, all = 0;

	doc_section(printer->doc, NULL, "Failure sequences that lose quorum%s", which);
	if (stuck)
		doc_paragraph(
			printer->doc->last, DOC_BAD,
			"%u of these %s permanent: quorum does not return even with all nodes up and connected.",
			stuck, stuck == 1 ? "is" : "are");
	for (enum loss loss = 0; loss < LOSS_NONE; loss++) {
		uint32_t count = count_losses(printer, loss);

		all += is_told_as_one(loss) && count ? 1 : count;
		told = print_losses_of(printer, loss, told);
	}
	printer_untold(printer->doc->last, all - told);
	if (!all)
		doc_paragraph(printer->doc->last, DOC_GOOD, "None found.");
}
