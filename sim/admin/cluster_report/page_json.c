/*
 * The page as one JSON object: names are stable, nodes are told by their ids.
 */
#include "sim/admin/cluster_report/printer.h"
#include "sim/admin/cluster_report/page.h"

#include "sim/base/text.h"
#include "sim/judge/rules.h"
#include "sim/admin/survey/causes.h"
#include "sim/admin/survey/needs.h"
#include "sim/admin/cluster_report/page_words.h"
#include "sim/search/explore/breach_story.h"
#include "sim/conf/conf.h"
#include "sim/base/json_text.h"
#include "sim/report/words/caution.h"

static void put_nodes(struct json *json, const struct page *page)
{
	json_open(json, "nodes", '[');
	for (uint32_t node = 0; node < page->scenario->node_count; node++) {
		json_open(json, NULL, '{');
		json_number(json, "nodeid", page->scenario->nodes[node].nodeid);
		json_text(json, "name", page->scenario->nodes[node].name);
		json_number(json, "votes", classes_votes(&page->classes, node));
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_settings(struct json *json, const struct page_settings *settings)
{
	json_number(json, "expected_votes", settings->expected_votes);
	json_number(json, "total_votes", settings->total_votes);
	json_number(json, "quorum", settings->quorum);
	json_bool(json, "quorate_with_all_nodes", settings->starts_quorate);
	json_open(json, "settings", '{');
	for (uint32_t i = 0; i < settings->setting_count; i++)
		json_text(json, settings->settings[i].key, settings->settings[i].value);
	json_close(json, '}');
	json_open(json, "warnings", '[');
	for (uint32_t i = 0; i < settings->warning_count; i++) {
		json_open(json, NULL, '{');
		json_text(json, "id", settings->warnings[i].id);
		json_text(json, "text", settings->warnings[i].says);
		if (strcmp(settings->warnings[i].id, "watchdog") == 0)
			json_text(json, "procedure", NULL);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_hazard(struct json *json, const struct page *page, uint32_t hazard)
{
	json_number(json, "hazard", hazard);
	if (!hazard)
		return;
	json_text(json, "cause", page_keep(page, hazard_brief(page->scenario, hazard)));
	json_text(json, "advice", page_split_brain_cure(page));
}

/* What the settings can bring, whether or not a way shows it. */
static void put_hazards(struct json *json, const struct page *page)
{
	json_open(json, "hazards", '[');
	for (uint32_t hazard = 1; hazard <= HAZARD_MAX; hazard++) {
		if (!(page->settings.hazards >> hazard & 1))
			continue;
		json_open(json, NULL, '{');
		put_hazard(json, page, hazard);
		json_text(json, "text", page_keep(page, hazard_says(page->scenario, hazard)));
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_objections(struct json *json, const struct conf *conf)
{
	json_text(json, "starts_with", "2");
	json_open(json, "corosync3_refuses", '[');
	for (uint32_t i = 0; i < conf->objection_count; i++) {
		json_open(json, NULL, '{');
		json_number(json, "line", conf->objections[i].line);
		json_text(json, "message", conf->objections[i].words);
		json_text(json, "advice", conf->objections[i].instead);
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* Does it start? */
static void put_start(struct json *json, const struct page *page)
{
	const struct conf *conf = page->scenario->conf;

	if (conf && conf->is_corosync2)
		put_objections(json, conf);
	else if (conf)
		json_text(json, "starts_with", corosync_names(conf_starting_versions(conf)));
	if (conf)
		json_bool(json, "has_quorum", conf->has_quorum);
	if (!page->settings.device_votes && !page->device.refusal)
		return;
	json_open(json, "device", '{');
	json_bool(json, "starts", !page->device.refusal);
	json_text(json, "refused", page->device.refusal);
	json_number(json, "line", page->device.refusal_line);
	json_text(json, "advice", page->device.refusal ? start_note(page->device.refusal) : NULL);
	json_text(json, "algorithm", page->device.conf.algorithm);
	json_text(json, "tie_breaker", page->device.conf.tie_breaker);
	json_bool(json, "helps", page->served && page->help == BENEFIT_SOME);
	json_close(json, '}');
}

/* Milliseconds. */
static void put_totem(struct json *json, const struct scenario *scenario)
{
	json_open(json, "totem", '{');
	json_number(json, "token", scenario_token_ms(scenario));
	json_number(json, "consensus", scenario_consensus_ms(scenario));
	json_close(json, '}');
}

static void put_guide_row(struct json *json, const struct guide_row *row)
{
	json_open(json, NULL, '{');
	json_text(json, "id", row->id);
	json_text(json, "about", row->about);
	json_open(json, "procedures", '[');
	json_close(json, ']');
	json_text(json, "text", row->text);
	json_open(json, "commands", '[');
	for (uint32_t i = 0; i < GUIDE_LIST_MAX && row->queries[i]; i++)
		json_text(json, NULL, row->queries[i]);
	json_close(json, ']');
	json_close(json, '}');
}

static void put_guide(struct json *json, const struct page *page)
{
	json_text(json, "software", software_name(page->software));
	json_open(json, "guide", '[');
	for (uint32_t i = 0; i < page->guide.count; i++)
		put_guide_row(json, &page->guide.rows[i]);
	for (uint32_t i = 0; i < page->recommendations.count; i++)
		put_guide_row(json, &(struct guide_row){
					    .id = "recommendation",
					    .about = "recommended change",
					    .text = page_recommendation_text(page, &page->recommendations.list[i])});
	if (page->recommendations.count)
		put_guide_row(json, &(struct guide_row){
					    .id = "caution", .about = "changing a cluster", .text = CHANGE_CAUTION});
	json_close(json, ']');
}

/* "not": [1, 2], "not_names": ["alpha", "beta"] */
static void put_nodes_of(struct json *json, const char *key, const char *names_key, const struct scenario *scenario,
			 const uint32_t *nodes, uint32_t count)
{
	json_open(json, key, '[');
	for (uint32_t i = 0; i < count; i++)
		json_number(json, NULL, scenario->nodes[nodes[i]].nodeid);
	json_close(json, ']');
	json_open(json, names_key, '[');
	for (uint32_t i = 0; i < count; i++)
		json_text(json, NULL, scenario->nodes[nodes[i]].name);
	json_close(json, ']');
}

static void put_survives(struct json *json, const char *key, const struct page *page, const struct survive *survive)
{
	static const char *const names[SURVIVE_KIND_COUNT] = {
		[SURVIVE_CRASH_AT_ONCE] = "crash_at_once",     [SURVIVE_CRASH_IN_TURN] = "crash_in_turn",
		[SURVIVE_CRASH_WITH_TIME] = "crash_with_time", [SURVIVE_STOP_IN_TURN] = "stop_in_turn",
		[SURVIVE_STOP_WITH_TIME] = "stop_with_time",   [SURVIVE_RETURN] = "return_after_power_loss",
	};

	json_open(json, key, '{');
	for (uint32_t i = 0; i < SURVIVE_KIND_COUNT; i++) {
		const struct survive_row *row = &survive->rows[i];

		if (!row->asked)
			continue;
		json_open(json, names[i], '{');
		json_number(json, "whichever", row->always);
		json_number(json, "at_best", row->best);
		json_bool(json, "sampled", row->sampled);
		put_nodes_of(json, "not", "not_names", page->scenario, row->lost, row->lost_count);
		json_close(json, '}');
	}
	json_bool(json, "rolling_restart", survive->rolling_lost == UINT32_MAX);
	json_close(json, '}');
}

static void put_splits(struct json *json, const char *key, const struct survive *survive)
{
	json_open(json, key, '[');
	for (uint32_t i = 0; i < survive->split_count; i++) {
		const struct survive_split *split = &survive->splits[i];

		json_open(json, NULL, '{');
		json_open(json, "parts", '[');
		for (uint32_t part = 0; part < split->part_count; part++)
			json_number(json, NULL, split->parts[part]);
		json_close(json, ']');
		json_number(json, "tried", split->tried);
		json_open(json, "goes_on", '[');
		for (uint32_t part = 0; part < split->part_count; part++)
			json_number(json, NULL, split->wins[part]);
		json_close(json, ']');
		json_number(json, "nobody", split->none);
		json_number(json, "several", split->split);
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* ---- faults ---- */

/* In milliseconds, of all runs; nothing where there was none. */
static void put_span(struct json *json, const char *key, const struct span *span)
{
	if (!span->count)
		return;
	json_open(json, key, '[');
	json_number(json, NULL, span->least_ns / SCENARIO_MS);
	json_number(json, NULL, span->most_ns / SCENARIO_MS);
	json_close(json, ']');
}

static void put_fault(struct json *json, const char *key, const struct page *page, enum fault fault,
		      const struct fault_told *told)
{
	static const char *const names[] = {
		[WHO_NOBODY] = "nobody",           [WHO_OTHERS] = "others",   [WHO_FIRST_PART] = "first_part",
		[WHO_SECOND_PART] = "second_part", [WHO_SOME] = "some",       [WHO_BOTH_PARTS] = "both_parts",
		[WHO_BOOTS_FIRST] = "boots_first", [WHO_DEPENDS] = "depends",
	};

	json_open(json, key, '{');
	json_text(json, "goes_on", names[told->who]);
	if (told->who == WHO_DEPENDS && fault_hits_node(fault))
		json_number(json, "not_without", page->scenario->nodes[told->fatal].nodeid);
	put_span(json, "after_ms", &told->until_on);
	put_span(json, fault == FAULT_CUT_OFF ? "says_quorate_ms" : "vote_counts_ms", &told->until_off);
	put_span(json, "both_quorate_ms", &told->both);
	json_close(json, '}');
}

static void put_faults(struct json *json, const char *key, const struct page *page, const struct fault_told *faults)
{
	static const char *const names[FAULT_COUNT] = {
		[FAULT_POWER_LOSS] = "power_loss",
		[FAULT_SPLIT] = "split",
		[FAULT_CUT_OFF] = "cut_off",
		[FAULT_STOP] = "stop",
		[FAULT_BOOT_APART] = "boot_apart",
		[FAULT_SERVER_ENDS] = "server_ends",
		[FAULT_SERVER_SILENT] = "server_silent",
	};

	json_open(json, key, '{');
	for (enum fault fault = 0; fault < FAULT_COUNT; fault++)
		if (faults[fault].asked)
			put_fault(json, names[fault], page, fault, &faults[fault]);
	json_close(json, '}');
}

static void put_surprises(struct json *json, const struct surprises *surprises)
{
	json_open(json, "surprises", '[');
	for (uint32_t i = 0; i < surprises->count; i++) {
		json_open(json, NULL, '{');
		json_text(json, "id", surprises->all[i].id);
		json_text(json, "text", surprises->all[i].says);
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* ---- ways ---- */

static void put_steps(struct json *json, const struct page *page, const struct way *way)
{
	json_open(json, "steps", '[');
	for (uint32_t i = 0; i < way->step_count; i++) {
		struct text_stream stream;

		tell_event(page->scenario, way->steps, i, NAMES_BESIDE, text_open(&stream));
		json_text(json, NULL, page_close(page, &stream));
	}
	json_close(json, ']');
}

static const char *back_name(enum way_back back)
{
	static const char *const names[] = {
		[BACK_TIME] = "time",           [BACK_HEAL] = "heal",
		[BACK_START_ONE] = "start_any", [BACK_START_SOME] = "start_the_right_one",
		[BACK_START_ALL] = "start_all", [BACK_BOTH] = "heal_and_start_all",
		[BACK_NEVER] = "never",
	};

	return names[back];
}

/* Settings without which the same failures do not lead there. */
static void put_needs(struct json *json, uint32_t needs)
{
	json_open(json, "needs", '[');
	for (uint32_t i = 0; need_name(i); i++)
		if (needs >> i & 1)
			json_text(json, NULL, need_name(i));
	json_close(json, ']');
}

static void put_way(struct json *json, const struct page *page, const struct way *way, const char *file)
{
	bool loss = way->rule == WAY_RULE_LOSS;
	const char *came = loss ? NULL : words_came(page, way);

	json_open(json, NULL, '{');
	json_text(json, "kind", loss ? "loss" : way->rule == RULE_I1 ? "split_brain" : "breach");
	json_text(json, "title", way->named);
	put_steps(json, page, way);
	json_number(json, "like_choices_tried", way->alike);
	json_number(json, "like_choices_same", way->alike_same);
	if (loss) {
		json_text(json, "back", back_name(way->back));
	} else {
		json_text(json, "rule", check_rules[way->rule].id);
		json_bool(json, "defect", way->defect);
		put_needs(json, way->needs);
		put_hazard(json, page, way->hazard);
		json_text(json, "came", came);
		json_text(json, "scenario", file);
	}
	json_close(json, '}');
}

static void put_orders(struct json *json, const struct page *page)
{
	const struct orders *orders = &page->orders;
	const struct explore_interleavings *done = &orders->all.interleavings;

	if (!orders->asked)
		return;
	json_open(json, "interleavings", '{');
	json_number(json, "depth", orders->all.depth_done);
	json_number(json, "ways", done->ways);
	json_number(json, "runs", done->runs);
	json_bool(json, "complete", done->cut == 0);
	json_number(json, "losses", orders->losses);
	json_open(json, "found", '[');
	for (uint32_t i = 0; i < orders->count; i++) {
		const struct explore_finding *finding = &orders->all.findings[orders->found[i]];

		json_open(json, NULL, '{');
		json_text(json, "rule", check_rules[finding->verdict.rule].id);
		put_hazard(json, page, finding->verdict.hazard);
		json_number(json, "steps", finding->step_count);
		json_text(json, "then", finding->verdict.came);
		json_text(json, "file", orders->files ? orders->files[i] : NULL);
		json_close(json, '}');
	}
	json_close(json, ']');
	json_close(json, '}');
}

static void put_ways(struct json *json, const char *key, const struct page *page, const struct page_answer *answer)
{
	json_open(json, key, '[');
	for (uint32_t i = 0; i < answer->ways.count; i++)
		put_way(json, page, &answer->ways.ways[i], answer->files ? answer->files[i] : NULL);
	json_close(json, ']');
}

static void put_covered(struct json *json, const char *key, const struct page *page, const struct ways *ways)
{
	const struct exploration *exploration = &ways->exploration;

	json_open(json, key, '{');
	json_number(json, "depth", exploration->depth_done);
	json_bool(json, "exhausted", exploration->exhausted);
	json_bool(json, "interrupted", page_stopped(page));
	json_number(json, "states", exploration->states);
	json_number(json, "states_dropped", exploration->dropped);
	json_number(json, "events", exploration->transitions);
	json_bool(json, "all_partitions", ways->all_events);
	json_close(json, '}');
}

/* Keys without "_with_device" are of the cluster while its quorum device, if it has one, casts no vote. */
void page_json(const struct page *page, FILE *file)
{
	const struct page_answer *plain = page->served ? &page->unserved : &page->answer;
	struct json json = {.to = file};

	json_open(&json, NULL, '{');
	json_text(&json, "path", page->path);
	json_text(&json, "refused", page->refusal);
	if (!page->refusal) {
		json_number(&json, "format", 2); /* reports/page.schema.json */
		put_start(&json, page);
		put_guide(&json, page);
		put_totem(&json, page->scenario);
		outages_write_json(&json, page);
		put_nodes(&json, page);
		put_settings(&json, &page->settings);
		put_hazards(&json, page);
		put_survives(&json, "survives", page, &plain->survive);
		put_splits(&json, "splits", &plain->survive);
		put_faults(&json, "faults", page, page->served ? page->faults.alone : page->faults.served);
		put_ways(&json, "ways", page, plain);
		put_covered(&json, "covered", page, &plain->ways);
		if (page->served) {
			put_survives(&json, "survives_with_device", page, &page->answer.survive);
			put_splits(&json, "splits_with_device", &page->answer.survive);
			put_faults(&json, "faults_with_device", page, page->faults.served);
			put_surprises(&json, &page->surprises);
			put_ways(&json, "ways_with_device", page, &page->answer);
			put_covered(&json, "covered_with_device", page, &page->answer.ways);
		}
		put_orders(&json, page);
	}
	json_close(&json, '}');
	fputs("\n", file);
}
