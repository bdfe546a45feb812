/*
 * The page's parts, in the order in which they need each other.
 */
#include "sim/admin/cluster_report/page.h"

#include <stdlib.h>
#include <string.h>

#include "sim/judge/rules.h"
#include "sim/judge/verdict_policy.h"
#include "sim/base/ensure.h"
#include "sim/search/explore/probe.h"
#include "sim/admin/survey/needs.h"
#include "sim/admin/cluster_report/page_words.h"
#include "sim/admin/cluster_report/failover.h"
#include "sim/base/printable.h"

static struct probe *create_probe(const struct page *page, const struct probe_service *service)
{
	const uint32_t ways_steps = ways_steps_max(page->scenario->node_count);
	const uint32_t survive_steps = survive_steps_max(page->scenario->node_count);

	return probe_create_with_device(page->scenario, page->served ? service : NULL,
					ways_steps > survive_steps ? ways_steps : survive_steps);
}

static uint32_t server_node_of(const struct page *page, const struct probe_service *service)
{
	return page->served && !service->lost ? device_server_node(page->scenario) : SERVER_ON_NO_NODE;
}

static void ask_survive(struct page *page, struct page_answer *answer)
{
	const struct probe_service service = {&page->device.conf, answer == &page->unserved};
	struct probe *probe = create_probe(page, &service);

	survive_ask(&answer->survive, page->scenario, &page->classes, probe, server_node_of(page, &service));
	probe_destroy(probe);
}

static void ask_ways(struct page *page, struct page_answer *answer, const struct explore_options *options)
{
	const struct probe_service service = {&page->device.conf, answer == &page->unserved};
	const bool has_server_on_node = server_node_of(page, &service) != SERVER_ON_NO_NODE;
	struct probe *probe = create_probe(page, &service);
	struct survive apart = {0};

	/* The search gives qnetd a machine of its own, so the failures that it begins with must too. */
	if (has_server_on_node)
		survive_ask(&apart, page->scenario, &page->classes, probe, SERVER_ON_NO_NODE);
	ways_find(&answer->ways, page->scenario, &page->classes, has_server_on_node ? &apart : &answer->survive,
		  probe, page->served ? &service : NULL, options);
	survive_free(&apart);
	probe_destroy(probe);
	needs_find(&answer->ways, page->scenario, page->served ? &service : NULL);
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

static void survey_failures(struct page *page, bool is_trial)
{
	const struct scenario *scenario = page->scenario;

	faults_ask(&page->faults, scenario, page->served ? &page->device.conf : NULL);
	if (!is_trial)
		outage_limits_find(&page->limits, scenario);
	ask_survive(page, &page->answer);
	if (!page->served)
		return;
	if (!is_trial)
		surprises_find(&page->surprises, scenario, &page->device.conf, &page->faults);
	ask_survive(page, &page->unserved);
	page->help = device_benefit(scenario, &page->answer.survive, &page->unserved.survive);
}

void page_survey(struct page *page, const struct scenario *scenario, const char *path, enum software software,
		 bool is_trial)
{
	memset(page, 0, sizeof *page);
	page->texts = allocate(1, sizeof *page->texts);
	page->path = path;
	page->shown_path = printable_copy(path);
	page->scenario = scenario;
	page->software = software;
	if (scenario->has_islands) {
		page->scenario = page->corrected = allocate(1, sizeof *page->corrected);
		*page->corrected = *scenario;
		page->corrected->has_islands = false;
	}
	read_settings(page);
	if (page->refusal)
		return;
	page->is_quorate_uncorrected = page->corrected && starts_quorate(page, scenario);
	if (page->settings.starts_quorate)
		survey_failures(page, is_trial);
	settings_describe(&page->settings, page->scenario, &page->classes, &page->device, &page->answer.survive,
			  software);
	page->conclusions = conclude(page);
	if (page->settings.starts_quorate)
		failover_warn(page);
}

void page_search(struct page *page, const struct explore_options *options)
{
	struct explore_options usual = *options;

	if (page->refusal || !page->settings.starts_quorate)
		return;
	usual.interleavings = 0;
	ask_ways(page, &page->answer, &usual);
	if (page->served)
		ask_ways(page, &page->unserved, &usual);
	if (options->interleavings)
		orders_find(&page->orders, page->scenario, options);
	page->conclusions = conclude(page);
	if (page->software == SOFTWARE_PROXMOX)
		guide_proxmox(&page->guide, page);
	else if (page->software == SOFTWARE_PACEMAKER)
		guide_pacemaker(&page->guide, page);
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

bool page_is_split_brain_too(const struct page_answer *answer, const struct way *way)
{
	for (uint32_t i = 0; i < answer->ways.count; i++)
		if (way->rule != RULE_I1 && answer->ways.ways[i].rule == RULE_I1 &&
		    strcmp(answer->ways.ways[i].title, way->title) == 0)
			return true;
	return false;
}

bool page_next_violation(const struct page *page, struct page_violation *one)
{
	const uint32_t served = page->answer.ways.count, ordered = served + page->orders.count;

	for (uint32_t i = one->next; i < ordered + page->unserved.ways.count; i++) {
		const struct page_answer *answer = i < served ? &page->answer : &page->unserved;
		const struct way *way = i < served    ? &answer->ways.ways[i]
					: i < ordered ? NULL
						      : &answer->ways.ways[i - ordered];
		const struct explore_finding *found =
			way ? NULL : &page->orders.all.findings[page->orders.found[i - served]];

		if (way && way->rule == WAY_RULE_LOSS)
			continue;
		*one = (struct page_violation){way ? &way->verdict : &found->verdict,
					       way ? way->step_count : found->step_count, i >= ordered,
					       way && page_is_split_brain_too(answer, way), i + 1};
		return true;
	}
	return false;
}

uint32_t page_count_defects(const struct page *page, const struct known_ids *known)
{
	uint32_t count = 0;

	for (struct page_violation one = {0}; page_next_violation(page, &one);)
		count += one.verdict->kind == VERDICT_BREACH && verdict_fails_search(known, one.verdict);
	return count;
}

bool page_blames_build(const struct page *page, uint32_t rule)
{
	for (struct page_violation one = {0}; page_next_violation(page, &one);)
		if (one.verdict->rule == rule && verdict_blames_build(one.verdict))
			return true;
	return false;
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
