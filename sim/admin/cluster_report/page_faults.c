#include "sim/admin/cluster_report/printer.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/admin/cluster_report/page_words.h"

#define LABEL_COLUMNS 34u
#define NAMED_MAX 3u /* nodes of a part that are all named */

bool faults_split_needs_names(const struct page *page)
{
	return (!page->classes.equal_votes || words_qnetd_is_on_node(page)) && page->scenario->node_count > 2;
}

static const char *name_range(const struct page *page, uint32_t first, uint32_t count)
{
	uint32_t *nodes = allocate(count, sizeof *nodes);
	const char *names;

	for (uint32_t i = 0; i < count; i++)
		nodes[i] = first + i;
	names = words_nodes(page, nodes, count);
	free(nodes);
	return names;
}

const char *faults_label(const struct page *page, enum fault fault)
{
	uint32_t node_count = page->scenario->node_count, first = faults_first_part(node_count);

	if ((fault == FAULT_SPLIT || fault == FAULT_BOOT_APART) && faults_split_needs_names(page))
		return page_format(page, "%s%s %s split off", fault == FAULT_SPLIT ? "" : "boot while ",
				   name_range(page, 0, first), first == 1 ? "is" : "are");
	switch (fault) {
	case FAULT_POWER_LOSS:
		return "a node loses power";
	case FAULT_SPLIT:
		return page_format(page, "the network splits %u | %u", first, node_count - first);
	case FAULT_CUT_OFF:
		return "a node loses all network links";
	case FAULT_STOP:
		return "a node is stopped cleanly";
	case FAULT_BOOT_APART:
		return page_format(page, "nodes boot while split %u | %u", first, node_count - first);
	case FAULT_SERVER_ENDS:
		return "qnetd exits";
	default:
		return "qnetd stops responding";
	}
}

static const char *says_part(const struct page *page, uint32_t first, uint32_t count)
{
	return count <= NAMED_MAX ? name_range(page, first, count)
				  : page_format(page, "partition of %u with %s", count, name_range(page, first, 1));
}

static const char *says_who(const struct page *page, enum fault fault, enum who who)
{
	uint32_t n = page->scenario->node_count, first = faults_first_part(n);

	switch (who) {
	case WHO_FIRST_PART:
		return says_part(page, 0, first);
	case WHO_SECOND_PART:
		return says_part(page, first, n - first);
	case WHO_OTHERS:
		return "the others";
	case WHO_SOME:
		return "one node of a partition";
	case WHO_BOTH_PARTS:
		return "BOTH PARTITIONS";
	case WHO_BOOTS_FIRST:
		return "the partition that boots first";
	case WHO_DEPENDS:
		return page_format(page, fault_hits_node(fault) ? "the others" : "varies");
	default:
		return "none";
	}
}

#define AT_ONCE_NS (50 * SCENARIO_MS)

static const char *says_after(const struct page *page, const struct span *span)
{
	if (span->most_ns < AT_ONCE_NS)
		return "immediately";
	return page_format(page, "after %s", page_keep(page, words_seconds(span->least_ns, span->most_ns)));
}

/* Of a server that is lost while nothing else fails. */
static const char *says_server(const struct page *page, const struct fault_told *told)
{
	if (told->who == WHO_NOBODY)
		return "none";
	if (!told->until_off.count)
		return "all; the device's vote still counts";
	return page_format(page, "all; the vote is lost %s", says_after(page, &told->until_off));
}

/* ", but perhaps not when it is node alpha" */
static const char *says_exception(const struct page *page, enum fault fault, const struct fault_told *told)
{
	if (told->who != WHO_DEPENDS || !fault_hits_node(fault))
		return "";
	return page_format(page, ", but possibly not if it is %s", words_nodes(page, &told->fatal, 1));
}

const char *faults_says(const struct page *page, enum fault fault, bool alone)
{
	const struct fault_told *told = &(alone ? page->faults.alone : page->faults.served)[fault];
	const char *who;

	if (!told->asked)
		return "-";
	if (fault == FAULT_SERVER_ENDS || fault == FAULT_SERVER_SILENT)
		return says_server(page, told);
	who = says_who(page, fault, told->who);
	if (!told->until_on.count)
		return who;
	return page_format(page, "%s %s%s%s", who, says_after(page, &told->until_on),
			   says_exception(page, fault, told),
			   told->can_split ? "; THAT NODE CAN STAY QUORATE TOO" : "");
}

static void print_fault(const struct printer *printer, enum fault fault, bool alone)
{
	const char *name = faults_label(printer->page, fault);
	const char *label = page_format(printer->page, "%s%s", alone ? "  " : "", name);
	const char *says = faults_says(printer->page, fault, alone);

	doc_row(doc_table(printer->doc->last, LABEL_COLUMNS, 0, 0), DOC_PLAIN, label, says, NULL);
}

static bool all_stop_alone(const struct faults *faults)
{
	for (enum fault fault = 0; fault < FAULT_SERVER_ENDS; fault++)
		if (faults->alone[fault].who != WHO_NOBODY)
			return false;
	return true;
}

void page_put_faults(const struct printer *printer)
{
	const struct faults *faults = &printer->page->faults;

	if (!faults->served[FAULT_POWER_LOSS].asked)
		return;
	doc_section(printer->doc, NULL, "Nodes that are quorate after each failure, with the quorum device");
	for (enum fault fault = 0; fault < FAULT_COUNT; fault++)
		print_fault(printer, fault, false);
	if (all_stop_alone(faults)) {
		doc_paragraph(printer->doc->last, DOC_PLAIN,
			      "While qnetd is down, each of the other failures makes all nodes inquorate.");
		return;
	}
	doc_paragraph(printer->doc->last, DOC_PLAIN, "While qnetd is down:");
	for (enum fault fault = 0; fault < FAULT_SERVER_ENDS; fault++)
		print_fault(printer, fault, true);
}

void page_put_surprises(const struct printer *printer)
{
	const struct surprises *surprises = &printer->page->surprises;

	if (!surprises->count)
		return;
	doc_section(printer->doc, NULL, "Pitfalls of the quorum device");
	for (uint32_t i = 0; i < surprises->count; i++)
		doc_item(printer->doc->last, DOC_PLAIN, "-", "%s", surprises->all[i].says);
}
