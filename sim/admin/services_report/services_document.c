/* The report on a CIB's resources as a document, and the comparison for --try. */
#include <string.h>

#include "sim/admin/services_report/services_report.h"
#include "sim/report/words/caution.h"

#define GROUP_NAME_MAX 24u /* columns */

static const char *escaped(struct outage_analysis *analysis, const char *text)
{
	return analysis_format(analysis, "%s", text);
}

static void add_summary(struct outage_analysis *analysis, struct doc_node *doc, const char *heading)
{
	struct doc_node *section = doc_section(doc, "points", "%s", heading);
	uint32_t count;
	const struct summary_line *lines = services_summary(analysis, &count);

	for (uint32_t i = 0; i < count; i++)
		doc_paragraph(section, lines[i].bad ? DOC_BAD : DOC_PLAIN, "%s", lines[i].text);
}

/* ---- the configuration ---- */

/* The CIB's temporary states, or else its other notable settings. */
static void add_settings(struct outage_analysis *analysis, struct doc_node *doc, const char *heading, bool temporary)
{
	const struct cib *cib = &analysis->outcome->cib;
	struct doc_node *section = doc_section(doc, "points", "%s", heading);
	const char *warning = temporary ? NULL : describe_conf_warning(analysis);

	for (uint32_t i = 0; i < cib->note_count; i++) {
		const struct cib_note *note = &cib->notes[i];

		if (note->kind != CIB_SETTING || (note->temporary != NULL) != temporary)
			continue;
		doc_item(section, DOC_WARNING, "!", "%s%s: %s",
			 escaped(analysis, note->spelling ? note->spelling : note->code),
			 note->line ? analysis_format(analysis, " (line %u)", note->line) : "",
			 escaped(analysis, note->text));
	}
	if (warning != NULL)
		doc_item(section, DOC_WARNING, "!", "%s: %s", escaped(analysis, analysis->outcome->conf_path),
			 warning);
}

static void add_crm_verify(struct outage_analysis *analysis, struct doc_node *doc)
{
	struct doc_node *section = doc_section(doc, NULL, "Output of crm_verify");

	for (const char *text = describe_crm_verify(analysis); *text != '\0';) {
		size_t size = strcspn(text, "\n");

		doc_item(section, DOC_PLAIN, "", "%s", analysis_format(analysis, "%.*s", (int)size, text));
		text += size + (text[size] == '\n');
	}
}

/* "disk (promoted), fs, ip: initially on alfa" */
static const char *describe_group(struct outage_analysis *analysis, const struct outage_group *group)
{
	const char *text = "";

	for (uint32_t i = 0; i < group->count; i++) {
		const struct cib_service *service = &analysis->outcome->services.services[group->services[i]];

		text = analysis_format(analysis, "%s%s%s%s", text, i ? ", " : "", service->id,
				       service->kind == CIB_PROMOTABLE && !group->everywhere ? " (promoted)" : "");
	}
	return analysis_format(analysis, "%s: %s%s", text,
			       group->initial_nodes == 0 ? "down"
			       : group->everywhere       ? "on "
							 : "initially on ",
			       describe_nodes(analysis, group->initial_nodes, group->everywhere ? "and" : "or"));
}

/* Notes that are printed with the groups, not with the limitations. */
static bool is_about_groups(const struct cib_note *note)
{
	return note->doubts_constraints || strcmp(note->code, CIB_NOTE_LOOSE_CLONE) == 0 ||
	       strcmp(note->code, CIB_NOTE_GROUP_ORDER) == 0;
}

static void add_groups(struct outage_analysis *analysis, struct doc_node *doc)
{
	const struct cib *cib = &analysis->outcome->cib;
	uint32_t width = analysis->idle.count ? doc_width(analysis->idle.name) : 0;
	struct doc_node *table;

	for (uint32_t i = 0; i < analysis->group_count; i++)
		if (doc_width(analysis->groups[i].name) > width)
			width = doc_width(analysis->groups[i].name);
	table = doc_table(doc_section(doc, "guide", "Resources that move together"),
			  (width < GROUP_NAME_MAX ? width : GROUP_NAME_MAX) + 2, 0, 0);
	for (uint32_t i = 0; i < analysis->group_count; i++)
		doc_row(table, DOC_PLAIN, analysis->groups[i].name, describe_group(analysis, &analysis->groups[i]),
			NULL);
	if (analysis->idle.count)
		doc_row(table, DOC_PLAIN, analysis->idle.name, describe_services(analysis, &analysis->idle), NULL);
	for (uint32_t i = 0; i < cib->note_count; i++) {
		const struct cib_note *note = &cib->notes[i];

		if (is_about_groups(note))
			doc_paragraph(doc->last, DOC_PLAIN, "%s", escaped(analysis, note->text));
	}
}

/* ---- findings ---- */

static void add_timeline(struct outage_analysis *analysis, struct doc_node *item, uint32_t number)
{
	uint32_t count;
	const struct timeline_entry *entries = services_timeline(analysis, &analysis->findings[number], &count);

	doc_markup(item, "<div data-finding=\"%u\"></div>", number); /* drawn by reports/services.html */
	for (uint32_t i = 0; i < count; i++)
		doc_item(item, DOC_PLAIN,
			 analysis_format(analysis, "%6llu s  ",
					 (unsigned long long)whole_seconds(entries[i].ns - entries[0].ns)),
			 "%s", entries[i].text);
}

static void add_advice(struct outage_analysis *analysis, struct doc_node *item, const struct outage_finding *finding)
{
	const struct outage_advice advice = advice_selected(analysis, finding);

	doc_paragraph(item, DOC_PLAIN, "Cause: %s", advice.text);
	if (advice.query != NULL)
		doc_command(item, 1, advice.query);
	if (advice.setting == NULL)
		return;
	doc_paragraph(item, DOC_BOLD, "Recommended change: %s", advice.setting);
	doc_paragraph(item, DOC_PLAIN, "Before: %s.", describe_problem(analysis, finding));
	doc_paragraph(item, DOC_PLAIN, "After (simulated): %s.", describe_trial(analysis, finding));
	doc_paragraph(item, DOC_PLAIN, "To preview the whole report with it:");
	doc_command(item, 1, services_try_command(analysis, &advice));
}

/* One sentence for all findings whose trials ended alike. */
static void add_lack_of_advice(struct outage_analysis *analysis, struct doc_node *section, bool have_failed)
{
	const char *numbers = "", *sentence = NULL;

	for (uint32_t i = 0; i < analysis->finding_count; i++) {
		const char *lack = describe_lack_of_advice(analysis, &analysis->findings[i]);

		if (lack == NULL || (analysis->findings[i].trial == ADVICE_FAILS) != have_failed)
			continue;
		numbers = analysis_format(analysis, "%s%s%u", numbers, sentence != NULL ? ", " : "", i + 1);
		sentence = lack;
	}
	if (sentence != NULL)
		doc_paragraph(section, DOC_PLAIN, "Finding%s %s: %s", strchr(numbers, ',') ? "s" : "", numbers,
			      sentence);
}

static void add_findings_section(const struct outage_analysis *analysis, struct doc_node *doc, const char *heading)
{
	struct doc_node *section = doc_section(doc, "findings", "%s", heading);

	if (analysis_recommends(analysis))
		doc_paragraph(section, DOC_WARNING, CHANGE_CAUTION);
}

/* A fence loop that follows a race has no finding of its own, but does not depend on the race. */
static const char *describe_frequency(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const bool hides_loop = finding->problem == PROBLEM_FENCE_RACE && finding->retaliates &&
				!finding->by_watchdog && !finding->by_itself;

	if (finding->seen == finding->of)
		return "";
	return analysis_format(analysis,
			       hides_loop
				       ? " (they go down at once in %u of %u runs; the loop does not depend on that)"
				       : " (in %u of %u runs)",
			       finding->seen, finding->of);
}

static void add_finding(struct outage_analysis *analysis, struct doc_node *section, uint32_t number)
{
	const struct outage_finding *finding = &analysis->findings[number];
	const char *chance = describe_chance(analysis, finding);
	struct doc_node *item =
		doc_numbered(section, DOC_BAD, number + 1, "When %s: %s%s", describe_cause(analysis, finding),
			     describe_problem(analysis, finding), describe_frequency(analysis, finding));

	add_timeline(analysis, item, number);
	if (*chance != '\0')
		doc_paragraph(item, DOC_PLAIN, "%s", chance + 1);
	add_advice(analysis, item, finding);
	if (finding->more)
		doc_paragraph(item, DOC_PLAIN, "%u other fault sequence%s a similar effect.", finding->more,
			      finding->more == 1 ? " has" : "s have");
	if (finding->file != NULL) {
		doc_paragraph(item, DOC_PLAIN, "To run it as a test:");
		doc_command(item, 1, services_test_command(analysis, finding));
	}
}

static const char *describe_fenced(struct outage_analysis *analysis, uint32_t nodes, const char *how)
{
	return analysis_format(analysis, "%s %s %s",
			       nodes == (1u << analysis->outcome->node_count) - 1
				       ? "ALL NODES"
				       : describe_nodes(analysis, nodes, "and"),
			       nodes & (nodes - 1) ? "are" : "is", how);
}

static const char *describe_split_result(struct outage_analysis *analysis, const struct split_fencing *split)
{
	const char *text = "";

	if (split->fenced & ~split->reset)
		text = describe_fenced(analysis, split->fenced & ~split->reset, "fenced");
	if (split->reset)
		text = append_name(analysis, text, describe_fenced(analysis, split->reset, "reset by the watchdog"));
	if (split->left_up)
		text = append_name(analysis, text,
				   describe_fenced(analysis, split->left_up,
						   cib_find_note(&analysis->outcome->cib, "fabric-fencing")
							   ? "fenced from the storage, but not powered off"
							   : "counted as fenced, but not powered off"));
	return *text ? analysis_format(analysis, "%s%s", text, split->in_turn ? " in turn" : "")
		     : "no node is fenced";
}

static void add_splits(struct outage_analysis *analysis, struct doc_node *doc)
{
	struct doc_node *section = doc_section(doc, "splits", "Fencing after a network split");
	const char *random_delay = describe_random_delay(analysis), *fixed_delay = describe_fixed_delay(analysis);

	for (uint32_t i = 0; i < analysis->split_count; i++) {
		const struct split_fencing *split = &analysis->splits[i];
		bool all = split->fenced == (1u << analysis->outcome->node_count) - 1;

		doc_item(section, all ? DOC_BAD : DOC_PLAIN, "", "%s%s: %s%s",
			 describe_split(analysis, split->partition),
			 split->kind == OUTAGE_BRIEF_SPLIT ? " (brief split)" : "",
			 describe_split_result(analysis, split),
			 split->seen == split->of
				 ? ""
				 : analysis_format(analysis, ", in %u of %u runs", split->seen, split->of));
	}
	if (random_delay != NULL)
		doc_paragraph(section, DOC_PLAIN, "%s", random_delay);
	if (fixed_delay != NULL)
		doc_paragraph(section, DOC_PLAIN, "%s", fixed_delay);
}

/* ---- limitations and scope ---- */

static void add_limitations(struct outage_analysis *analysis, struct doc_node *doc)
{
	const struct cib *cib = &analysis->outcome->cib;
	struct doc_node *section = doc_section(doc, NULL, "Limitations");

	for (uint32_t i = 0; i < LIMITATION_COUNT; i++)
		doc_paragraph(section, DOC_PLAIN, "%s", describe_limitation(analysis, i));
	if (!cib->has_status)
		doc_paragraph(section, DOC_PLAIN,
			      "The file has no status section, so a fail count that keeps a resource off a node is "
			      "not seen. cibadmin --query includes it.");
	for (uint32_t i = 0; i < cib->note_count; i++) {
		if (cib->notes[i].kind == CIB_SETTING || is_about_groups(&cib->notes[i]))
			continue;
		doc_item(section, DOC_PLAIN, "-", "%s", escaped(analysis, cib->notes[i].text));
		if (cib->notes[i].line)
			doc_markup(section->last, "<p class=\"legend\">Line %u of the CIB</p>", cib->notes[i].line);
	}
}

static void add_scope(const struct outage_analysis *analysis, struct doc_node *doc)
{
	struct doc_node *section = doc_section(doc, NULL, "Scope of the analysis");
	bool is_saved = false;

	doc_paragraph(section, DOC_PLAIN,
		      "%u fault sequence%s of one or two failures, %u run%s, %llu minutes of virtual time.",
		      analysis->sequence_count, analysis->sequence_count == 1 ? "" : "s", analysis->run_count,
		      analysis->run_count == 1 ? "" : "s",
		      (unsigned long long)(analysis->outcome->virtual_ns / 60000000000u));
	if (analysis->outcome->omitted)
		doc_paragraph(section, DOC_PLAIN, "%u more were skipped to save time; --depth 2 includes them.",
			      analysis->outcome->omitted);
	if (analysis->unfinished)
		doc_paragraph(section, DOC_WARNING, "%u run%s did not finish and %s not counted.",
			      analysis->unfinished, analysis->unfinished == 1 ? "" : "s",
			      analysis->unfinished == 1 ? "is" : "are");
	for (uint32_t i = 0; i < analysis->finding_count; i++)
		is_saved = is_saved || analysis->findings[i].file != NULL;
	if (!is_saved)
		doc_paragraph(section, DOC_PLAIN,
			      "--save DIR saves the findings and the survived failures as tests.");
}

/* ---- whole reports ---- */

static struct doc_node *create_report(struct outage_analysis *analysis)
{
	struct doc_node *doc = doc_create("Failure analysis of the resources in %s with %s",
					  escaped(analysis, analysis->outcome->cib_path),
					  escaped(analysis, analysis->outcome->conf_path));

	add_settings(analysis, doc, "Temporary states", true);
	return doc;
}

/* Everything after the summary. */
static struct doc_node *add_details(struct outage_analysis *analysis, struct doc_node *doc)
{
	add_settings(analysis, doc, "Settings that affect all results", false);
	if (analysis->run_count > analysis->unfinished) {
		add_groups(analysis, doc);
		services_add_impact(analysis, doc, "Impact of each failure");
		add_findings_section(analysis, doc, "Findings");
		for (uint32_t i = 0; i < analysis->finding_count; i++)
			add_finding(analysis, doc->last, i);
		add_lack_of_advice(analysis, doc->last, true);
		add_lack_of_advice(analysis, doc->last, false);
		add_splits(analysis, doc);
		doc_markup(doc_section(doc, "runs", "All runs"),
			   "<div data-runs><noscript>The timelines need JavaScript.</noscript></div>");
	}
	add_crm_verify(analysis, doc);
	add_limitations(analysis, doc);
	add_scope(analysis, doc);
	return doc;
}

struct doc_node *services_document(struct outage_analysis *analysis)
{
	struct doc_node *doc = create_report(analysis);

	add_summary(analysis, doc, "Summary");
	return add_details(analysis, doc);
}

struct doc_node *services_document_resumed(struct outage_analysis *current, struct outage_analysis *without)
{
	struct doc_node *doc = create_report(current);

	add_summary(current, doc, "Summary with the temporary states");
	add_summary(without, doc, "Summary without them");
	services_add_impact(current, doc, "Impact of each failure with the temporary states");
	doc_paragraph(doc, DOC_BOLD, "The rest of this report is without the temporary states.");
	return add_details(without, doc);
}

static bool is_first_to_recommend(struct outage_analysis *analysis, uint32_t number, const char *setting)
{
	for (uint32_t i = 0; i < number; i++) {
		const char *other = advice_selected(analysis, &analysis->findings[i]).setting;

		if (other != NULL && strcmp(other, setting) == 0)
			return false;
	}
	return true;
}

struct doc_node *services_brief(struct outage_analysis *current, struct outage_analysis *without)
{
	struct outage_analysis *analysis = without != NULL ? without : current;
	struct doc_node *doc = create_report(current);

	add_summary(current, doc, without != NULL ? "Summary with the temporary states" : "Summary");
	if (without != NULL)
		add_summary(without, doc, "Summary without them");
	add_findings_section(analysis, doc, "Recommended changes");
	for (uint32_t i = 0, count = 0; i < analysis->finding_count; i++) {
		const struct outage_finding *finding = &analysis->findings[i];
		const char *setting = advice_selected(analysis, finding).setting;

		if (setting != NULL && is_first_to_recommend(analysis, i, setting))
			doc_paragraph(doc_numbered(doc->last, DOC_BOLD, ++count, "%s", setting), DOC_PLAIN,
				      "This helps when %s. After (simulated): %s.", describe_cause(analysis, finding),
				      describe_trial(analysis, finding));
	}
	doc_paragraph(doc, DOC_PLAIN, "-v adds the impact of each failure, the findings, and what was not tested.");
	return doc;
}

/* ---- the comparison ---- */

static const char *impact_on(struct outage_analysis *analysis, const struct outage_failure *failure,
			     const char *group_name)
{
	static const struct impact_cell unaffected = {.runs = 1};
	uint32_t row = 0, group = 0;

	while (group < analysis->group_count && strcmp(analysis->groups[group].name, group_name) != 0)
		group++;
	while (row < analysis->failure_count && impact_row_compare(&analysis->failures[row], failure) != 0)
		row++;
	if (row < analysis->failure_count && group < analysis->group_count)
		return impact_text(analysis, row, group);
	/* A recovery has a row only if it affects some group. */
	return failure->recovery == OUTAGE_NO_EVENT ? "-" : describe_impact(analysis, &unaffected);
}

/* Merges the rows of both analyses; both are sorted. */
static uint32_t merge_rows(const struct outage_analysis *now, const struct outage_analysis *changed,
			   const struct outage_failure **rows)
{
	uint32_t count = 0, i = 0, j = 0;

	while (i < now->failure_count || j < changed->failure_count) {
		int order = i == now->failure_count ? 1
			    : j == changed->failure_count
				    ? -1
				    : impact_row_compare(&now->failures[i], &changed->failures[j]);

		rows[count++] = order <= 0 ? &now->failures[i] : &changed->failures[j];
		i += order <= 0;
		j += order >= 0;
	}
	return count;
}

static void compare_group(struct outage_analysis *now, struct outage_analysis *changed, struct doc_node *doc,
			  const char *group)
{
	const struct outage_failure **rows =
		arena_take(&now->memory, now->failure_count + changed->failure_count, sizeof(*rows));
	uint32_t count = merge_rows(now, changed, rows), same = 0;
	struct doc_node *table;

	while (same < count && strcmp(impact_on(now, rows[same], group), impact_on(changed, rows[same], group)) == 0)
		same++;
	if (same == count) {
		doc_paragraph(doc, DOC_BOLD, "%s: no change", group);
		return;
	}
	table = doc_table(doc_section(doc, "impact", "%s", group), 0, 0, 0);
	doc_row(table, DOC_HEADER, "", "current", "with the changes", NULL);
	for (uint32_t i = 0; i < count; i++)
		doc_row(table, DOC_PLAIN, describe_failure(now, rows[i]), impact_on(now, rows[i], group),
			impact_on(changed, rows[i], group), NULL);
}

struct doc_node *services_comparison(struct outage_analysis *now, struct outage_analysis *changed,
				     const char *changes)
{
	struct doc_node *doc =
		doc_create("Effect of the changes on the resources in %s", escaped(now, now->outcome->cib_path));

	add_summary(now, doc, "Current configuration");
	add_summary(changed, doc, analysis_format(now, "With %s", changes));
	for (uint32_t i = 0; i < now->group_count; i++)
		compare_group(now, changed, doc, now->groups[i].name);
	add_findings_section(changed, doc, "Remaining findings");
	for (uint32_t i = 0; i < changed->finding_count; i++) {
		const struct outage_finding *finding = &changed->findings[i];

		add_advice(changed,
			   doc_numbered(doc->last, DOC_PLAIN, i + 1, "When %s: %s", describe_cause(changed, finding),
					describe_problem(changed, finding)),
			   finding);
	}
	add_lack_of_advice(changed, doc->last, true);
	add_lack_of_advice(changed, doc->last, false);
	return doc;
}
