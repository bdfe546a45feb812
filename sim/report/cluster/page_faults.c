#include "sim/report/cluster/page_faults.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/report/cluster/page_words.h"
#include "sim/report/cluster/printer.h"

#define LABEL_COLUMNS 34u
#define NAMED_MAX 3u /* nodes of a part that are all named */

bool faults_split_needs_names(const struct page *page)
{
	return (!page->classes.equal_votes || words_qnetd_is_on_node(page)) && page->scenario->node_count > 2;
}

static char *named_split(const struct page *page, const char *lead)
{
	uint32_t count = faults_first_part(page->scenario->node_count), *nodes = allocate(count, sizeof *nodes);
	char *names, *text;

	for (uint32_t node = 0; node < count; node++)
		nodes[node] = node;
	names = words_nodes(page->scenario, nodes, count);
	text = text_format("%s%s %s split off", lead, names, count == 1 ? "is" : "are");
	free(names);
	free(nodes);
	return text;
}

char *faults_label(const struct page *page, enum fault fault)
{
	uint32_t node_count = page->scenario->node_count, first = faults_first_part(node_count);

	if ((fault == FAULT_SPLIT || fault == FAULT_BOOT_APART) && faults_split_needs_names(page))
		return named_split(page, fault == FAULT_SPLIT ? "" : "boot while ");
	switch (fault) {
	case FAULT_POWER_LOSS:
		return text_format("a node loses power");
	case FAULT_SPLIT:
		return text_format("the network splits %u | %u", first, node_count - first);
	case FAULT_CUT_OFF:
		return text_format("a node loses all network links");
	case FAULT_STOP:
		return text_format("a node is stopped cleanly");
	case FAULT_BOOT_APART:
		return text_format("nodes boot while split %u | %u", first, node_count - first);
	case FAULT_SERVER_ENDS:
		return text_format("qnetd exits");
	default:
		return text_format("qnetd stops responding");
	}
}

static char *says_part(const struct page *page, uint32_t first, uint32_t count)
{
	uint32_t nodes[NAMED_MAX] = {0};
	char *one, *text;

	for (uint32_t i = 0; i < count && i < NAMED_MAX; i++)
		nodes[i] = first + i;
	if (count <= NAMED_MAX)
		return words_nodes(page->scenario, nodes, count);
	one = words_one_node(page->scenario, first);
	text = text_format("partition of %u with node %s", count, one);
	free(one);
	return text;
}

static char *says_who(const struct page *page, enum fault fault, enum who who)
{
	uint32_t n = page->scenario->node_count, first = faults_first_part(n);

	switch (who) {
	case WHO_FIRST_PART:
		return says_part(page, 0, first);
	case WHO_SECOND_PART:
		return says_part(page, first, n - first);
	case WHO_OTHERS:
		return text_format("the others");
	case WHO_SOME:
		return text_format("one node of a partition");
	case WHO_BOTH_PARTS:
		return text_format("BOTH PARTITIONS");
	case WHO_BOOTS_FIRST:
		return text_format("the partition that boots first");
	case WHO_DEPENDS:
		return text_format(fault_hits_node(fault) ? "the others" : "varies");
	default:
		return text_format("none");
	}
}

#define AT_ONCE_NS (50 * SCENARIO_MS)

static char *says_after(const struct span *span)
{
	char *time, *text;

	if (span->most_ns < AT_ONCE_NS)
		return text_format("immediately");
	time = words_seconds(span->least_ns, span->most_ns);
	text = text_format("after %s", time);
	free(time);
	return text;
}

/* Of a server that is lost while nothing else fails. */
static char *says_server(const struct fault_told *told)
{
	char *after, *text;

	if (told->who == WHO_NOBODY)
		return text_format("none");
	if (!told->until_off.count)
		return text_format("all; the device's vote still counts");
	after = says_after(&told->until_off);
	text = text_format("all; the vote is lost %s", after);
	free(after);
	return text;
}

/* ", but perhaps not when it is node alpha" */
static char *says_exception(const struct page *page, enum fault fault, const struct fault_told *told)
{
	char *node, *text;

	if (told->who != WHO_DEPENDS || !fault_hits_node(fault))
		return text_format("%s", "");
	node = words_one_node(page->scenario, told->fatal);
	text = text_format(", but possibly not if it is node %s", node);
	free(node);
	return text;
}

char *faults_says(const struct page *page, enum fault fault, bool alone)
{
	const struct fault_told *told = &(alone ? page->faults.alone : page->faults.served)[fault];
	char *who, *after, *exception, *text;

	if (!told->asked)
		return text_format("-");
	if (fault == FAULT_SERVER_ENDS || fault == FAULT_SERVER_SILENT)
		return says_server(told);
	who = says_who(page, fault, told->who);
	if (!told->until_on.count)
		return who;
	after = says_after(&told->until_on);
	exception = says_exception(page, fault, told);
	text = text_format("%s %s%s%s", who, after, exception,
			   told->can_split ? "; THAT NODE CAN STAY QUORATE TOO" : "");
	free(who);
	free(after);
	free(exception);
	return text;
}

static void print_fault(const struct printer *printer, enum fault fault, bool alone)
{
	char *name = faults_label(printer->page, fault);
	char *label = text_format("%s%s", alone ? "  " : "", name);
	char *says = faults_says(printer->page, fault, alone);

	doc_row(doc_table(printer->doc->last, LABEL_COLUMNS, 0, 0), DOC_PLAIN, label, says, NULL);
	free(name);
	free(label);
	free(says);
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
