/*
 * The page in a few sentences, for who has a minute: does it go on, and can it split?
 */
#include "sim/admin/cluster_report/printer.h"

#include <string.h>

#include "sim/judge/rules.h"
#include "sim/base/ensure.h"
#include "sim/admin/survey/causes.h"
#include "sim/admin/survey/needs.h"
#include "sim/admin/cluster_report/page_words.h"
#include "sim/conf/conf.h"
#include "sim/conf/conf_upgrade.h"

/* After "the cluster". */
static const char *says_survived(const struct page *page, const struct tolerance *tolerance,
				 const struct survive *survive)
{
	const uint32_t n = page->scenario->node_count, count = tolerance->spare;
	const char *fatal;

	switch (tolerance->class) {
	case TOLERANCE_SINGLE_NODE:
		return "has only one node, and no quorum while that node is down";
	case TOLERANCE_ALL_BUT_ONE:
		return page_format(page, "stays quorate as long as one of its %u nodes is up", n);
	case TOLERANCE_SOME:
		return page_format(page, "stays quorate if any %u of its %u nodes fail%s", count, n,
				   count == 1 ? "s" : "");
	case TOLERANCE_UNCERTAIN:
		return "can lose quorum if one node fails";
	case TOLERANCE_NONE:
		return page_format(page, "loses quorum if %s node fails", n == 2 ? "either" : "any one");
	case TOLERANCE_UNEVEN:
		break;
	}
	fatal = words_one_of(page, survive, true);
	return n > 2 && survive->fatal_count == 1 &&
			       classes_votes(&page->classes, survive->rows[SURVIVE_CRASH_AT_ONCE].lost[0]) >=
				       page->settings.quorum
		       ? page_format(page, "loses quorum if %s fails, but not if all other nodes fail", fatal)
		       : page_format(page, "loses quorum if %s fails, but not if only %s fails", fatal,
				     words_one_of(page, survive, false));
}

static void put_survived(struct doc_node *section, const struct page *page)
{
	const char *text = says_survived(page, &page->conclusions.tolerance, &page->answer.survive);
	bool fragile = page->scenario->node_count > 1 && !page->conclusions.tolerance.spare;

	doc_paragraph(section, fragile ? DOC_WARNING : DOC_PLAIN, "The cluster %s.", text);
	text = words_without_vote(page);
	if (text && words_voteless_are_spare(page))
		doc_paragraph(section, DOC_PLAIN, "Nodes without a vote may be off in addition: %s.", text);
	if (!page->served)
		return;
	if (faults_power_loss_races(&page->faults)) {
		text = words_nodes(page, &page->faults.served[FAULT_POWER_LOSS].fatal, 1);
		doc_paragraph(section, DOC_WARNING, "However, if %s loses power, the others can lose quorum too.",
			      text);
	}
	text = page->conclusions.needs_device
		       ? "HAS NO QUORUM, even with all nodes up"
		       : says_survived(page, &page->conclusions.unserved, &page->unserved.survive);
	doc_paragraph(section, DOC_PLAIN, "While the quorum server (qnetd) is down or unreachable, the cluster %s.",
		      text);
}

/* After "quorum". */
static const char *says_boot(const struct page *page, const struct tolerance *tolerance)
{
	const uint32_t n = page->scenario->node_count;

	if (tolerance->boot_best > n)
		return "DOES NOT RETURN, even with all nodes up";
	if (tolerance->boot_best == n)
		return n == 2 ? "needs both nodes" : "needs all nodes";
	if (tolerance->boot_best < tolerance->boot_any)
		return page_format(page, "needs %u or more nodes, depending on which", tolerance->boot_best);
	return tolerance->boot_any == 1 ? "needs only one node"
					: page_format(page, "needs any %u nodes", tolerance->boot_any);
}

/* Says nothing if a plain majority boots into quorum. */
static void put_boot(const struct page *page, struct doc_node *section)
{
	static const char *const after_boot[] = {"last_man_standing", "allow_downscale", NULL};
	const struct conclusions *found = &page->conclusions;
	const struct page_settings *settings = &page->settings;
	const char *keys = page->classes.equal_votes ? "" : ", quorum_votes";

	for (const struct setting *one = settings->settings; one < settings->settings + settings->setting_count;
	     one++)
		if (!text_is_in(one->key, after_boot))
			keys = page_format(page, "%s, %s", keys,
					   strcmp(one->key, "device") ? one->key : "quorum device");
	if ((settings->flags & (VQ_INFO_TWONODE | VQ_INFO_WAIT_FOR_ALL)) == VQ_INFO_TWONODE)
		keys = page_format(page, "%s, wait_for_all: 0", keys);
	if (!*keys || page->scenario->node_count < 2)
		return;
	doc_paragraph(section, DOC_PLAIN, "After a power outage, quorum %s (%s).%s%s",
		      says_boot(page, &found->tolerance), keys + strlen(", "),
		      page->served && settings->flags & VQ_INFO_WAIT_FOR_ALL &&
				      found->tolerance.boot_best < page->scenario->node_count
			      ? " With the device's vote, wait_for_all does not wait for the others."
			      : "",
		      page->served ? page_format(page, " While qnetd is down, quorum %s.",
						 says_boot(page, &found->unserved))
				   : "");
}

static void put_lost_split(struct doc_node *section, const struct page *page)
{
	const struct survive_split *split = survive_lost_split(&page->answer.survive);

	if (split)
		doc_paragraph(section, DOC_WARNING, "If the network splits %s%s, no partition is quorate.",
			      words_parts(page, split), words_one_vote_each(page) ? "" : " votes");
}

static void put_won_tie(struct doc_node *section, const struct page *page)
{
	const struct survive_split *tie = survive_won_tie(&page->answer.survive);
	const uint32_t node = tie ? words_deciding_node(page, tie, 0) : UINT32_MAX;

	if (node == UINT32_MAX || !(page->settings.flags & VQ_INFO_AUTO_TIE_BREAKER))
		return;
	doc_paragraph(section, DOC_PLAIN,
		      "If all nodes are up and the network splits %u | %u%s, only the half with %s stays "
		      "quorate (auto_tie_breaker).",
		      tie->parts[0], tie->parts[1], words_one_vote_each(page) ? "" : " votes",
		      words_nodes(page, &node, 1));
}

/* ---- split brains ---- */

void page_put_hazards(const struct page *page, struct doc_node *section, const char *lead, bool has_ids)
{
	uint32_t hazards = page->conclusions.open_hazards;

	for (uint32_t hazard = 1; hazard <= HAZARD_MAX; hazard++) {
		if (!(hazards >> hazard & 1))
			continue;
		doc_paragraph(section, DOC_WARNING,
			      "%sA split brain is NOT RULED OUT with %s: this is a known hazard%s, but none of "
			      "the sequences tested triggers it in this cluster.",
			      lead, page_keep(page, hazard_brief(page->scenario, hazard)),
			      has_ids ? page_format(page, " (H%u)", hazard) : "");
	}
}

void page_put_no_split_brain(const struct page *page, struct doc_node *section, const char *lead,
			     const char *definition)
{
	const struct exploration *exploration = &page->answer.ways.exploration;
	const char *how_far = words_how_far(page, &page->answer.ways);

	if (exploration->stopped || exploration->dropped || !how_far)
		doc_paragraph(section, DOC_BAD, "%sIt is NOT KNOWN whether a split brain is possible: %s.", lead,
			      exploration->stopped   ? "the search was interrupted"
			      : exploration->dropped ? "the search reached the state or memory limit"
						     : "the cluster is too large to test every failure");
	else if (!page->conclusions.open_hazards) /* their own sentence says that none was found */
		doc_paragraph(section, DOC_GOOD, "%sNo split brain%s was found %s.", lead, definition, how_far);
}

static const char *cause_of(const struct page *page, uint32_t rule)
{
	return page_blames_build(page, rule) ? "a change in this build" : "a defect in corosync";
}

/* "two_node: 1 (line 17), and a defect of corosync" */
static const char *says_causes(const struct page *page)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);
	const char *between = "";
	const char *brief;

	for (uint32_t hazard = 0; hazard <= HAZARD_MAX; hazard++) {
		if (!(page->conclusions.split_hazards >> hazard & 1))
			continue;
		brief = page_keep(page, hazard_brief(page->scenario, hazard));
		fprintf(to, "%s%s", between, brief);
		between = " and ";
	}
	if (page->conclusions.split_by_defect) {
		brief = page_keep(page, needs_says(&page->answer.ways, page->scenario, RULE_I1));
		fprintf(to, "%s%s%s%s", between, cause_of(page, RULE_I1), *brief ? " with " : "", brief);
	}
	return page_close(page, &stream);
}

/* What the settings can bring is told whether or not it came of the events that were tried. */
static void put_split_brain(struct doc_node *section, const struct page *page, bool is_brief)
{
	const char *causes = says_causes(page), *see = is_brief ? "" : " See \"Split brain\" below.";

	if (page->conclusions.split_steps > 1)
		doc_paragraph(
			section, DOC_BAD,
			"SPLIT BRAIN IS POSSIBLE, but not after any single failure that was tested: %u events in "
			"a row can leave two partitions quorate at the same time. The cause is %s.%s",
			page->conclusions.split_steps, causes, see);
	else if (*causes)
		doc_paragraph(section, DOC_BAD,
			      "SPLIT BRAIN IS POSSIBLE: two partitions can be quorate at the same time. The cause is "
			      "%s.%s",
			      causes, see);
	page_put_hazards(page, section, "", !is_brief);
	if (!*causes)
		page_put_no_split_brain(page, section, "", SPLIT_BRAIN_DEFINITION);
}

/* ---- what else makes the exit status 1 ---- */

static void put_other_defects(struct doc_node *section, const struct page *page)
{
	for (uint32_t rule = 0; rule < check_rule_count; rule++)
		for (struct page_violation one = {0}; page_next_violation(page, &one);) {
			if (rule == RULE_I1 || one.verdict->rule != rule || one.verdict->kind != VERDICT_BREACH ||
			    one.is_split_brain_too)
				continue;
			doc_paragraph(section, DOC_BAD, "%s%s, because of %s: in one run, %s.",
				      words_broken(rule),
				      one.is_unserved ? " while the quorum device casts no vote" : "",
				      cause_of(page, rule), words_verdict(page, one.verdict));
			break;
		}
}

static void put_stuck(struct doc_node *section, const struct page *page)
{
	const struct ways *ways = &page->answer.ways;

	for (uint32_t i = 0; i < ways->count; i++)
		if (ways->ways[i].rule == WAY_RULE_LOSS && ways->ways[i].back == BACK_NEVER) {
			doc_paragraph(section, DOC_BAD,
				      "The cluster can remain inquorate after all nodes are back, until an "
				      "administrator intervenes.");
			return;
		}
}

/* ---- does it start? ---- */

static void put_corosync2(const struct conf *conf, struct doc_node *section)
{
	doc_paragraph(
		section, DOC_WARNING,
		"This is a file of corosync 2. For keys that it lacks, the report uses that version's defaults, "
		"without knet and with the quorum rules of corosync 3. corosync 3 would refuse the file:");
	for (const struct conf_refusal *one = conf->objections; one < conf->objections + conf->objection_count; one++)
		if (one->line)
			doc_item(section, DOC_ADVICE, "-", "line %u: %s (%s)", one->line, one->words, one->instead);
		else
			doc_item(section, DOC_ADVICE, "-", "%s (%s)", one->words, one->instead);
}

/* The times differ only where the file leaves the token or the transport to the defaults. */
static void put_times_of_corosync2(const struct page *page, struct doc_node *section)
{
	struct totem totem = page->scenario->totem;
	struct totem_times times;
	uint64_t limit_ns;

	if (scenario_has_knet(page->scenario))
		doc_paragraph(section, DOC_PLAIN,
			      "It looks like a file of corosync 2, but this report describes corosync 3. corosync 2 "
			      "has no knet, so the times differ. By default it uses multicast, which switches with "
			      "IGMP snooping and no querier can stop after a few minutes.");
	if (conf_map_get(&page->scenario->conf->map, "totem.token") != NULL)
		return;
	totem.token_ms = COROSYNC2_TOKEN_MS;
	times = totem_times(&totem, page->scenario->node_count);
	limit_ns = (times.token_ms + times.consensus_ms) * SCENARIO_MS;
	doc_paragraph(section, DOC_WARNING,
		      "If the cluster runs corosync 2 or 3.0 (see corosync -v), THE TIMES BELOW ARE TOO LONG: its "
		      "default token is 1000, so a silent node is dropped after %s. To see those times, add token: "
		      "1000 to a copy of the file.",
		      page_keep(page, words_seconds(limit_ns, limit_ns)));
}

static void put_corosync(const struct page *page, struct doc_node *section)
{
	const struct conf *conf = page->scenario->conf;
	const uint32_t versions = conf_starting_versions(conf);
	const bool has_error = conf->refusal_count || page->device.refusal; /* which matters more than an upgrade */
	char *upgrade = versions >> COROSYNC_3_2_0 || has_error ? NULL : conf_upgrade_warning(conf);

	doc_paragraph(section, DOC_PLAIN, "corosync %s start%s with %s%s.", corosync_names(versions),
		      versions & (versions - 1) ? "" : "s", conf->paste_refusal ? "the cleaned copy" : "this file",
		      page->served ? ", and so does corosync-qdevice" : "");
	if (upgrade)
		doc_paragraph(section, DOC_PLAIN, "%s", page_keep(page, upgrade));
	if (conf_may_be_corosync2(conf) && page->limits.is_known)
		put_times_of_corosync2(page, section);
	for (uint32_t i = 0; i < conf->refusal_count; i++)
		doc_paragraph(section, DOC_BAD, "corosync %s MAY NOT START with this file. Line %u: %s (%s).",
			      corosync_names(conf->refusals[i].versions), conf->refusals[i].line,
			      conf->refusals[i].words, conf->refusals[i].instead);
}

static void put_device(const struct page *page, const struct page_device *device, struct doc_node *section)
{
	const char *log = page_format(page, device->refusal_line ? "%s (line %u)" : "%s", device->refusal,
				      device->refusal_line);
	const char *note = start_note(device->refusal);

	doc_paragraph(section, DOC_BAD,
		      "corosync-qdevice DOES NOT START with this file, so this report describes the cluster without "
		      "the device's vote. corosync-qdevice logs:");
	doc_command(section, 2, log);
	if (note)
		doc_paragraph(section, DOC_PLAIN, "Note: %s.", note);
}

/* ---- what decides ---- */

/* Without votequorum nobody counts votes, and all else that the page says is to come. */
static void put_no_quorum(const struct page *page, struct doc_node *section)
{
	const struct conf *conf = page->scenario->conf;
	const char *hint = page_format(page, "; line %u may be meant to say that", conf->provider_line);

	doc_paragraph(section, DOC_BAD,
		      "THIS CLUSTER HAS NO QUORUM: quorum.provider is missing. corosync starts but does not count "
		      "votes; corosync-quorumtool fails%s.",
		      page->software == SOFTWARE_PROXMOX ? "" : ", and Pacemaker starts no resources");
	doc_paragraph(section, DOC_PLAIN,
		      "The rest of this report assumes 'provider: corosync_votequorum' in the quorum section%s.",
		      conf->provider_line ? hint : "");
}

/* The cluster is another one than its file seems to say. */
static void put_slips(const struct page *page, struct doc_node *section)
{
	const struct conf *conf = page->scenario->conf;

	for (uint32_t i = 0; conf && i < conf->remark_count; i++)
		if (conf->remark[i].weighs)
			doc_paragraph(section, DOC_BAD, "%s", conf->remarks[i]);
}

/* expected_votes says how many votes all of them are. */
static void put_wait_undone(const struct page *page, struct doc_node *section)
{
	const struct tolerance *tolerance = &page->conclusions.tolerance;
	const char *text;

	if (!settings_wait_undone(&page->settings, page->scenario) ||
	    tolerance->boot_best >= page->scenario->node_count)
		return;
	text = page_keep(page,
			 cause_expand(page->scenario, "@wait_for_all IS INEFFECTIVE because of @expected_votes."));
	if (tolerance->boot_best > 1)
		doc_paragraph(
			section, DOC_BAD,
			"%s As few as %u nodes that start together can be quorate immediately, without the others.",
			text, tolerance->boot_best);
	else
		doc_paragraph(section, DOC_BAD,
			      "%s %s that starts alone is quorate immediately, regardless of the other nodes.", text,
			      tolerance->boot_any == 1 ? "A node" : "A node with enough votes");
}

/* ---- what is of little use, or takes long ---- */

static void put_help(const struct page *page, struct doc_node *section)
{
	if (page->help == BENEFIT_SOME)
		return;
	doc_paragraph(section, DOC_WARNING,
		      "The quorum device HAS NO BENEFIT: the cluster survives no fewer failures without it%s.",
		      page->help == BENEFIT_NEGATIVE ? ", and more while qnetd is down" : "");
}

static void put_watchdog(const struct page *page, struct doc_node *section)
{
	const struct warning *warning = settings_warning(&page->settings, "watchdog");

	if (warning)
		doc_paragraph(section, DOC_WARNING, "%s", warning->says);
}

static void put_fence_loop(const struct page *page, struct doc_node *section)
{
	if (page->software == SOFTWARE_PROXMOX || !settings_warning(&page->settings, "two-node-wait"))
		return;
	doc_paragraph(section, DOC_BAD,
		      "With Pacemaker, A FENCE LOOP IS POSSIBLE: because of %s, a fenced node that boots during a "
		      "split is quorate, and fences in turn.",
		      page_keep(page, cause_setting(page->scenario, "wait_for_all")));
}

static void put_assumed_nodes(const struct page *page, struct doc_node *section)
{
	const uint32_t n = page->scenario->node_count;

	if (settings_lack_nodelist(page->scenario))
		doc_paragraph(section, DOC_WARNING,
			      "The file has no nodelist, so this report ASSUMES %u node%s, from expected_votes.%s", n,
			      n == 1 ? "" : "s",
			      n == 1 ? " If there are more, nodes that start apart are each quorate: a split brain."
				     : "");
}

static void put_never_quorate(const struct page *page, struct doc_node *section)
{
	const char *lack = words_lack_of_votes(page);

	doc_paragraph(section, DOC_BAD, "The cluster is NEVER QUORATE: with all nodes up, it has %s.%s", lack,
		      page->software == SOFTWARE_PROXMOX
			      ? " Without quorum, /etc/pve is read-only, and so is the corosync.conf in it."
			      : "");
}

void page_put_paste(const struct page *page, struct doc_node *section, const char *lead)
{
	if (page->scenario->conf && page->scenario->conf->paste_refusal)
		doc_paragraph(section, DOC_BAD,
			      "%scorosync REFUSES THIS FILE as it stands. It looks pasted, so this report describes "
			      "a cleaned copy: without shell prompts, the text around the file, markup and no-break "
			      "spaces, and with valid, distinct addresses for masked ones.",
			      lead);
}

static void put_lead(const struct page *page, struct doc_node *section)
{
	if (page->guide.lead)
		doc_paragraph(section, DOC_BOLD, "%s", page->guide.lead);
}

/* Ends early with an error that makes the rest hypothetical. */
static void put_results(const struct page *page, const struct page_look *look, struct doc_node *section)
{
	if (page->scenario->conf && !page->scenario->conf->has_quorum) {
		put_no_quorum(page, section);
		return;
	}
	outages_add_never_joining(page, section, "");
	if (page_has_islands(page))
		return;
	put_wait_undone(page, section);
	if (!look->is_live)
		put_lead(page, section);
	if (page->scenario->conf && page->scenario->conf->is_corosync2)
		put_corosync2(page->scenario->conf, section);
	else if (page->scenario->conf)
		put_corosync(page, section);
	if (page->device.refusal)
		put_device(page, &page->device, section);
	if (!page->settings.starts_quorate) {
		put_never_quorate(page, section);
		return;
	}
	put_assumed_nodes(page, section);
	put_survived(section, page);
	put_boot(page, section);
	put_lost_split(section, page);
	put_won_tie(section, page);
	outages_add_summary(page, section);
	if (look->stage == PAGE_SURVEYED)
		return;
	if (look->is_live)
		put_lead(page, section);
	put_split_brain(section, page, look->is_brief);
	put_fence_loop(page, section);
	put_other_defects(section, page);
	put_stuck(section, page);
	put_help(page, section);
}

void page_put_short(const struct page *page, const struct page_look *look, struct doc_node *section)
{
	if (page_stopped(page) && !look->is_live)
		doc_paragraph(section, DOC_BAD, "INTERRUPTED: this report may be incomplete.");
	page_put_paste(page, section, "");
	put_results(page, look, section);
	if (look->stage == PAGE_SURVEYED)
		return;
	put_slips(page, section);
	put_watchdog(page, section);
}
