/*
 * The page's parts, in the order in which they need each other.
 */
#include "sim/report/cluster/page.h"

#include <stdlib.h>
#include <string.h>

#include "sim/judge/rules.h"
#include "sim/base/ensure.h"
#include "sim/search/explore/probe.h"
#include "sim/search/survey/needs.h"
#include "sim/report/cluster/page_words.h"
#include "sim/report/cluster/failover.h"
#include "sim/base/printable.h"

/* One answer in the making. What the cluster survives comes first for all: a search that is interrupted is the last. */
struct answer_asking {
	struct page_answer *answer;
	const struct page *page;
	struct probe_service service;
	struct probe *probe;
};

static const struct probe_service *service_of(const struct answer_asking *asking)
{
	return asking->page->served ? &asking->service : NULL;
}

static uint32_t server_node_of(const struct answer_asking *asking)
{
	return service_of(asking) && !asking->service.lost ? device_server_node(asking->page->scenario)
							   : SERVER_ON_NO_NODE;
}

static void ask_survive(struct answer_asking *asking)
{
	const struct scenario *scenario = asking->page->scenario;
	uint32_t ways_steps = ways_steps_max(scenario->node_count);
	uint32_t survive_steps = survive_steps_max(scenario->node_count);

	asking->probe = probe_create_with_device(scenario, service_of(asking),
						 ways_steps > survive_steps ? ways_steps : survive_steps);
	survive_ask(&asking->answer->survive, scenario, &asking->page->classes, asking->probe,
		    server_node_of(asking));
}

static void ask_ways(struct answer_asking *asking, const struct explore_options *options)
{
	const struct page *page = asking->page;
	struct page_answer *answer = asking->answer;
	bool has_server_on_node = server_node_of(asking) != SERVER_ON_NO_NODE;
	struct survive apart = {0};

	/* The search gives qnetd a machine of its own, so the failures that it begins with must too. */
	if (has_server_on_node)
		survive_ask(&apart, page->scenario, &page->classes, asking->probe, SERVER_ON_NO_NODE);
	ways_find(&answer->ways, page->scenario, &page->classes, has_server_on_node ? &apart : &answer->survive,
		  asking->probe, service_of(asking), options);
	survive_free(&apart);
	needs_find(&answer->ways, page->scenario, service_of(asking));
}

static void answer_free(struct page_answer *answer)
{
	for (uint32_t i = 0; answer->files && i < answer->ways.count; i++)
		free(answer->files[i]);
	free(answer->files);
	survive_free(&answer->survive);
	ways_free(&answer->ways);
}

/* With the vote of a quorum device that works. Nodes that cannot join do not count. */
static bool starts_quorate(const struct page *page, const struct scenario *scenario)
{
	const struct probe_service service = {&page->device.conf, false};
	struct probe *probe = probe_create_with_device(scenario, page->served ? &service : NULL, 1);
	const struct explore_node *nodes = probe_nodes(probe);
	bool quorate = false;

	for (uint32_t node = 0; node < scenario->node_count; node++)
		quorate |= nodes[node].quorate && !(scenario->has_islands && scenario->nodes[node].island);
	probe_destroy(probe);
	return quorate;
}

static void read_settings(struct page *page)
{
	struct probe *probe = probe_create(page->scenario, 1);
	const char *refusal = probe_refusal(probe, &page->refused);

	if (refusal) {
		page->refusal = text_format("%s", refusal);
	} else {
		device_read(&page->device, page->scenario);
		classes_make(&page->classes, page->scenario, probe);
		settings_make(&page->settings, page->scenario, probe);
		page->served = page->settings.device_votes && !page->device.refusal;
		if (page->served)
			page->settings.starts_quorate = starts_quorate(page, page->scenario);
	}
	probe_destroy(probe);
}

/* As messages and rings mostly come. */
static void make_usual(struct page *page, const struct scenario *scenario, const char *path,
		       const struct explore_options *options, bool is_trial)
{
	struct answer_asking served = {&page->answer, page, {&page->device.conf, false}, NULL};
	struct answer_asking unserved = {&page->unserved, page, {&page->device.conf, true}, NULL};

	memset(page, 0, sizeof *page);
	page->texts = allocate(1, sizeof *page->texts);
	page->path = path;
	page->shown_path = printable_copy(path);
	page->scenario = scenario;
	read_settings(page);
	if (page->refusal || !page->settings.starts_quorate)
		return;
	faults_ask(&page->faults, scenario, page->served ? &page->device.conf : NULL);
	if (!is_trial)
		outage_limits_find(&page->limits, scenario);
	if (page->served && !is_trial)
		surprises_find(&page->surprises, scenario, &page->device.conf, &page->faults);
	ask_survive(&served);
	if (page->served) {
		ask_survive(&unserved);
		page->help = device_benefit(scenario, &page->answer.survive, &page->unserved.survive);
	}
	if (options)
		ask_ways(&served, options);
	probe_destroy(served.probe);
	if (!page->served)
		return;
	if (options)
		ask_ways(&unserved, options);
	probe_destroy(unserved.probe);
}

static void interpret(struct page *page, const struct explore_options *options)
{
	settings_describe(&page->settings, page->scenario, &page->classes, &page->device, &page->answer.survive,
			  page->software);
	if (page->settings.starts_quorate && options && options->interleavings)
		orders_find(&page->orders, page->scenario, options);
	page->conclusions = conclude(page);
	if (page->settings.starts_quorate)
		failover_warn(page);
}

void page_make_for(struct page *page, const struct scenario *scenario, const char *path, enum software software,
		   const struct explore_options *options)
{
	struct explore_options usual = *options;
	struct scenario *corrected = scenario->has_islands ? allocate(1, sizeof *corrected) : NULL;

	if (corrected) {
		*corrected = *scenario;
		corrected->has_islands = false;
	}
	usual.interleavings = 0;
	make_usual(page, corrected ? corrected : scenario, path, &usual, false);
	page->corrected = corrected;
	page->software = software;
	if (page->refusal)
		return;
	page->is_quorate_uncorrected = corrected && starts_quorate(page, scenario);
	interpret(page, options);
	if (page->settings.starts_quorate && software == SOFTWARE_PROXMOX)
		guide_proxmox(&page->guide, page);
	else if (page->settings.starts_quorate && software == SOFTWARE_PACEMAKER)
		guide_pacemaker(&page->guide, page);
}

void page_make_trial(struct page *page, const struct scenario *scenario, enum software software,
		     const struct explore_options *options)
{
	struct explore_options usual = options ? *options : (struct explore_options){0};

	usual.interleavings = 0;
	make_usual(page, scenario, scenario->path, options ? &usual : NULL, true);
	page->software = software;
	if (!page->refusal)
		interpret(page, options);
}

static void adopt_ways(struct page *page, const struct page *other, bool unserved)
{
	const struct probe_service service = {&page->device.conf, unserved};

	ways_adopt(unserved && page->served ? &page->unserved.ways : &page->answer.ways,
		   unserved && other->served ? &other->unserved.ways : &other->answer.ways, page->scenario,
		   &page->classes, page->served ? &service : NULL);
}

void page_exchange_ways(struct page *a, struct page *b)
{
	if (a->refusal || b->refusal || !a->settings.starts_quorate || !b->settings.starts_quorate ||
	    a->scenario->node_count != b->scenario->node_count)
		return;
	/* A cluster without a device is compared with both answers of the other, and passes ways between them. */
	for (uint32_t round = 0; round < (a->served || b->served ? 3 : 1); round++) {
		adopt_ways(a, b, round == 1);
		adopt_ways(b, a, round == 1);
	}
	a->conclusions = conclude(a);
	b->conclusions = conclude(b);
}

void page_free(struct page *page)
{
	free(page->refusal);
	free(page->shown_path);
	classes_free(&page->classes);
	answer_free(&page->answer);
	answer_free(&page->unserved);
	surprises_free(&page->surprises);
	for (uint32_t i = 0; i < page->texts->count; i++)
		free(page->texts->list[i]);
	free(page->texts->list);
	free(page->texts);
	orders_free(&page->orders);
	free(page->corrected);
	memset(page, 0, sizeof *page);
}

const char *page_keep(const struct page *page, char *text)
{
	page->texts->list = doubled(page->texts->list, page->texts->count, sizeof *page->texts->list);
	return page->texts->list[page->texts->count++] = text;
}

bool page_has_islands(const struct page *page)
{
	return page->corrected != NULL;
}

static uint32_t count_ways(const struct page_answer *answer, bool defects)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < answer->ways.count; i++)
		count += answer->ways.ways[i].rule != WAY_RULE_LOSS && answer->ways.ways[i].defect == defects;
	return count;
}

uint32_t page_count(const struct page *page, bool defects)
{
	uint32_t count = count_ways(&page->answer, defects) + count_ways(&page->unserved, defects);

	for (uint32_t i = 0; i < page->orders.count; i++)
		count += (page->orders.all.findings[page->orders.found[i]].verdict.hazard == 0) == defects;
	return count;
}

bool page_is_split_brain_too(const struct page_answer *answer, const struct way *way)
{
	for (uint32_t i = 0; i < answer->ways.count; i++)
		if (way->rule != RULE_I1 && answer->ways.ways[i].rule == RULE_I1 &&
		    strcmp(answer->ways.ways[i].title, way->title) == 0)
			return true;
	return false;
}

static const struct verdict *defect_of(const struct page_answer *answer, uint32_t rule)
{
	for (uint32_t i = 0; i < answer->ways.count; i++) {
		const struct way *way = &answer->ways.ways[i];

		if (way->rule == rule && way->defect && !page_is_split_brain_too(answer, way))
			return &way->verdict;
	}
	return NULL;
}

static const struct verdict *defect_of_orders(const struct orders *orders, uint32_t rule)
{
	for (uint32_t i = 0; i < orders->count; i++) {
		const struct verdict *verdict = &orders->all.findings[orders->found[i]].verdict;

		if (verdict->rule == rule && verdict->kind == VERDICT_BREACH)
			return verdict;
	}
	return NULL;
}

bool page_blames_build(const struct page *page, uint32_t rule)
{
	const struct ways *const lists[] = {&page->answer.ways, &page->unserved.ways};

	for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
		for (uint32_t k = 0; k < lists[i]->count; k++)
			if (lists[i]->ways[k].rule == rule && verdict_blames_build(&lists[i]->ways[k].verdict))
				return true;
	return false;
}

const struct verdict *page_defect(const struct page *page, uint32_t rule, bool *unserved)
{
	const struct verdict *defect = defect_of(&page->answer, rule);

	if (!defect)
		defect = defect_of_orders(&page->orders, rule);
	*unserved = !defect;
	return defect ? defect : defect_of(&page->unserved, rule);
}

bool page_starved(const struct page *page)
{
	return page->answer.ways.exploration.starved || page->unserved.ways.exploration.starved ||
	       page->orders.all.starved || page->recommendations.starved;
}

bool page_stopped(const struct page *page)
{
	return page->answer.ways.exploration.stopped || page->unserved.ways.exploration.stopped ||
	       page->orders.all.stopped || page->recommendations.stopped;
}

struct explore_finding page_finding(const struct way *way)
{
	return (struct explore_finding){
		.verdict = way->verdict,
		.step_count = way->script ? way->script_count : way->step_count,
		.steps = way->script ? way->script : way->steps,
	};
}
