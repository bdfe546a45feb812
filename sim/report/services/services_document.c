/* The page as text. */
#include <string.h>

#include "sim/report/services/services_report.h"
#include "sim/search/outage/outage_text.h"

static void services_heading(const struct paper *paper, const char *text)
{
	fputs("\n", paper->file);
	paper_put(paper, INK_BOLD, 0, "%s", text);
}

static void put_short(struct tell *tell, const struct paper *paper)
{
	uint32_t count;
	const struct tell_line *lines = tell_short(tell, &count);

	for (uint32_t i = 0; i < count; i++)
		paper_put(paper, lines[i].bad ? INK_RED : INK_PLAIN, 2, "  %s", lines[i].words);
}

/* ---- what the file says ---- */

static void put_command(const struct paper *paper, const char *command)
{
	fprintf(paper->file, "      %s\n", command); /* on one line, however long, to be copied */
}

static void put_setting(struct tell *tell, const struct paper *paper, const struct cib_note *note)
{
	const char *line = note->line ? tell_text(tell, " (line %u)", note->line) : "";

	paper_put(paper, INK_YELLOW, 4, "  ! %s%s: %s",
		  tell_text(tell, "%s", note->spelling ? note->spelling : note->code), line,
		  tell_text(tell, "%s", note->text));
	if (note->pcs == NULL)
		return;
	put_command(paper, tell_text(tell, "%s", note->pcs));
	if (strcmp(note->pcs, note->crmsh) != 0)
		put_command(paper, tell_text(tell, "%s", note->crmsh));
}

static void put_notes(struct tell *tell, const struct paper *paper, const char *title, bool moments)
{
	const struct cib *cib = &tell->outcome->cib;
	bool is_any = false;

	for (uint32_t i = 0; i < cib->note_count; i++) {
		const struct cib_note *note = &cib->notes[i];

		if (note->kind != CIB_SETTING || (note->temporary != NULL) != moments)
			continue;
		if (!is_any)
			services_heading(paper, title);
		is_any = true;
		put_setting(tell, paper, note);
	}
}

static void put_settings(struct tell *tell, const struct paper *paper)
{
	static const char title[] = "Your files say, and it changes every answer";
	const char *remark = tell_remark(tell);

	put_notes(tell, paper, title, false);
	if (remark != NULL)
		paper_put(paper, INK_YELLOW, 4, "  ! %s: %s", tell_text(tell, "%s", tell->outcome->conf_path),
			  remark);
}

static void put_verdict(struct tell *tell, const struct paper *paper)
{
	const char *words = tell_verdict(tell);

	if (*words != '\0')
		services_heading(paper, "What crm_verify says to your file");
	while (*words != '\0') {
		size_t size = strcspn(words, "\n");

		paper_put(paper, INK_PLAIN, 4, "  %s", tell_text(tell, "%.*s", (int)size, words));
		words += size + (words[size] == '\n');
	}
}

/* ---- services ---- */

/* "disk (primary), fs and ip" */
static const char *put_group_members(struct tell *tell, const struct tell_group *group)
{
	const char *text = "";

	for (uint32_t i = 0; i < group->count; i++) {
		const struct cib_service *service = &tell->outcome->services.services[group->services[i]];

		text = tell_text(tell, "%s%s%s%s", text, i ? ", " : "", service->id,
				 service->kind == CIB_PROMOTABLE && !group->everywhere ? " (primary)" : "");
	}
	return text;
}

static void put_services(struct tell *tell, const struct paper *paper)
{
	uint32_t width = 0;

	services_heading(paper, "Services, and what moves together");
	for (uint32_t i = 0; i < tell->group_count; i++)
		if (paper_width(tell->groups[i].name) > width)
			width = paper_width(tell->groups[i].name);
	if (tell->idle.count && paper_width(tell->idle.name) > width)
		width = paper_width(tell->idle.name);
	width = width > 24 ? 24 : width;
	for (uint32_t i = 0; i < tell->group_count; i++) {
		const struct tell_group *group = &tell->groups[i];
		const char *label = tell_text(tell, "  %s", group->name);

		paper_row(paper, label, width + 4,
			  tell_text(tell, "%s: %s%s", put_group_members(tell, group),
				    group->home == 0    ? "down"
				    : group->everywhere ? "on "
							: "at first on ",
				    tell_node_names(tell, group->home, group->everywhere ? "and" : "or")));
	}
	if (tell->idle.count)
		paper_row(paper, tell_text(tell, "  %s", tell->idle.name), width + 4,
			  tell_services(tell, &tell->idle));
}

/* Is it the same whichever node comes back after a power loss? */
static bool any_comes_back(struct tell *tell)
{
	uint32_t first = 0, count = 0;

	for (uint32_t row = 0; row < tell->failure_count; row++) {
		if (tell->failures[row].kind != OUTAGE_ONE_BACK)
			continue;
		first = count++ ? first : row;
		for (uint32_t group = 0; group < tell->group_count; group++)
			if (strcmp(tell_cell_words(tell, tell_cell(tell, first, group)),
				   tell_cell_words(tell, tell_cell(tell, row, group))) != 0)
				return false;
	}
	return count > 1;
}

/* Rows that are told; of power losses one, where that says all. */
static uint32_t list_rows(struct tell *tell, uint32_t *rows, const char **labels)
{
	bool any = any_comes_back(tell), told = false;
	uint32_t count = 0;

	for (uint32_t row = 0; row < tell->failure_count; row++) {
		bool merges = any && tell->failures[row].kind == OUTAGE_ONE_BACK;

		if (merges && told)
			continue;
		told = told || merges;
		rows[count] = row;
		labels[count++] =
			merges ? "all lose power, one comes back" : tell_failure_words(tell, &tell->failures[row]);
	}
	return count;
}

static bool has_gaps(const struct tell_column *columns, uint32_t count, uint32_t rows)
{
	for (uint32_t i = 0; i < count; i++)
		for (uint32_t row = 0; row < rows; row++)
			if (strcmp(columns[i].cells[row], "-") == 0)
				return true;
	return false;
}

static void put_failures_under(struct tell *tell, const struct paper *paper, const char *title)
{
	const char **labels = tell_room(tell, tell->failure_count, sizeof(*labels));
	uint32_t *rows = tell_room(tell, tell->failure_count, sizeof(*rows));
	uint32_t count = list_rows(tell, rows, labels);
	struct tell_column *columns = tell_room(tell, tell->group_count, sizeof(*columns));

	if (count == 0 || tell->group_count == 0)
		return;
	services_heading(paper, title);
	for (uint32_t group = 0; group < tell->group_count; group++) {
		const char **cells = tell_room(tell, count, sizeof(*cells));

		for (uint32_t i = 0; i < count; i++)
			cells[i] = tell_cell_words(tell, tell_cell(tell, rows[i], group));
		columns[group] = (struct tell_column){tell->groups[group].name, cells};
	}
	tell_put_table(paper, labels, count, columns, tell->group_count);
	if (has_gaps(columns, tell->group_count, count))
		paper_put(paper, INK_PLAIN, 2, "  -: it cannot happen to these, or was not tried.");
}

static void put_failures(struct tell *tell, const struct paper *paper)
{
	put_failures_under(tell, paper, "What each failure does");
}

/* ---- findings ---- */

static void put_timeline(struct tell *tell, const struct paper *paper, const struct tell_finding *finding)
{
	uint32_t count;
	const struct tell_moment *moments = tell_timeline(tell, finding, &count);

	for (uint32_t i = 0; i < count; i++)
		paper_put(paper, INK_PLAIN, 16, "     %6llu s   %s",
			  (unsigned long long)((moments[i].ns - moments[0].ns + 500000000) / 1000000000),
			  moments[i].words);
}

static void put_finding(struct tell *tell, const struct paper *paper, uint32_t number)
{
	const struct tell_finding *finding = &tell->findings[number];
	const struct tell_advice advice = tell_advice(tell, finding);
	const char *tried = tell_tried(tell, finding);
	const char *often = finding->seen == finding->of
				    ? ""
				    : tell_text(tell, " (in %u of %u runs)", finding->seen, finding->of);

	paper_put(paper, INK_RED, 5, "  %u. When %s: %s%s", number + 1, tell_when(tell, finding),
		  tell_finding_words(tell, finding), often);
	put_timeline(tell, paper, finding);
	paper_put(paper, INK_PLAIN, 5, "     What to do: %s", advice.words);
	if (advice.command != NULL)
		put_command(paper, advice.command);
	if (tried != NULL)
		paper_put(paper, INK_PLAIN, 5, "     Tried: %s.", tried);
	if (advice.mend != NULL) {
		paper_put(paper, INK_PLAIN, 5, "     The same page with that in place:");
		put_command(paper, tell_try_command(tell, &advice));
	}
	if (finding->more)
		paper_put(paper, INK_PLAIN, 5, "     %u other failure%s the same.", finding->more,
			  finding->more == 1 ? " does" : "s do");
	if (finding->file == NULL)
		return;
	paper_put(paper, INK_PLAIN, 5, "     As a test:");
	put_command(paper, tell_test_command(tell, finding));
}

static void put_findings(struct tell *tell, const struct paper *paper)
{
	if (tell->finding_count == 0)
		return;
	services_heading(paper, "What goes wrong");
	for (uint32_t i = 0; i < tell->finding_count; i++)
		put_finding(tell, paper, i);
}

static void put_shots(struct tell *tell, const struct paper *paper)
{
	const char *chance = tell_chance(tell);

	if (tell->shot_count == 0)
		return;
	services_heading(paper, "Who turns whom off");
	for (uint32_t i = 0; i < tell->shot_count; i++) {
		const struct tell_shot *shot = &tell->shots[i];
		bool all = shot->fenced == (1u << tell->outcome->node_count) - 1;

		paper_put(paper, all ? INK_RED : INK_PLAIN, 4, "  %s%s: %s%s", tell_parts(tell, shot->part),
			  shot->kind == OUTAGE_SHORT_CUT ? ", for some seconds" : "",
			  shot->fenced == 0 ? "nobody is turned off"
			  : all             ? "ALL NODES are turned off"
				: tell_text(tell, "%s %s turned off", tell_node_names(tell, shot->fenced, "and"),
					    shot->fenced & (shot->fenced - 1) ? "are" : "is"),
			  shot->seen == shot->of ? "" : tell_text(tell, ", in %u of %u runs", shot->seen, shot->of));
	}
	if (chance != NULL)
		paper_put(paper, INK_PLAIN, 2, "  %s", chance);
}

/* ---- how far to trust it ---- */

static void put_not_simulated(struct tell *tell, const struct paper *paper)
{
	const struct cib *cib = &tell->outcome->cib;

	services_heading(paper, "Not simulated");
	for (uint32_t i = 0; i < TELL_TRUST_COUNT; i++)
		paper_put(paper, INK_PLAIN, 2, "  %s", tell_trust(tell, i));
	for (uint32_t i = 0; i < cib->note_count; i++)
		if (cib->notes[i].kind != CIB_SETTING)
			paper_put(paper, INK_PLAIN, 4, "  - %s", tell_text(tell, "%s", cib->notes[i].text));
}

static bool is_saved(const struct tell *tell)
{
	for (uint32_t i = 0; i < tell->finding_count; i++)
		if (tell->findings[i].file != NULL)
			return true;
	return false;
}

static void put_tried(struct tell *tell, const struct paper *paper)
{
	services_heading(paper, "What was tried");
	paper_put(paper, INK_PLAIN, 2,
		  "  %u stor%s of one failure or two, %u run%s, %llu minutes of the cluster's time.", tell->stories,
		  tell->stories == 1 ? "y" : "ies", tell->plays, tell->plays == 1 ? "" : "s",
		  (unsigned long long)(tell->outcome->virtual_ns / 60000000000u));
	if (tell->outcome->left_out)
		paper_put(paper, INK_PLAIN, 2, "  %u more would have taken too long: --depth 2 plays them, too.",
			  tell->outcome->left_out);
	if (tell->troubled)
		paper_put(paper, INK_YELLOW, 2, "  %u run%s did not come to an end, and %s not counted.",
			  tell->troubled, tell->troubled == 1 ? "" : "s", tell->troubled == 1 ? "is" : "are");
	if (!is_saved(tell))
		paper_put(paper, INK_PLAIN, 2,
			  "  --save DIR keeps all that as tests: what goes wrong, and what is survived.");
}

static void put_title(struct tell *tell, const struct paper *paper)
{
	paper_put(paper, INK_BOLD, 0, "What failures do to the services of %s on the cluster of %s",
		  tell_text(tell, "%s", tell->outcome->cib_path), tell_text(tell, "%s", tell->outcome->conf_path));
}

/* All that is behind "In short". */
static void put_rest(struct tell *tell, const struct paper *paper)
{
	put_settings(tell, paper);
	if (tell->plays > tell->troubled) {
		put_services(tell, paper);
		put_failures(tell, paper);
		put_findings(tell, paper);
		put_shots(tell, paper);
	}
	put_verdict(tell, paper);
	put_not_simulated(tell, paper);
	put_tried(tell, paper);
}

void tell_print(struct tell *tell, const struct paper *paper)
{
	put_title(tell, paper);
	put_notes(tell, paper, "States of the moment", true);
	services_heading(paper, "In short");
	put_short(tell, paper);
	put_rest(tell, paper);
}

void tell_print_both(struct tell *today, struct tell *without, const struct paper *paper)
{
	put_title(today, paper);
	put_notes(today, paper, "States of the moment: somebody has set them, and may want them", true);
	services_heading(paper, "In short, as it is today");
	put_short(today, paper);
	services_heading(paper, "In short, without these states");
	put_short(without, paper);
	put_failures_under(today, paper, "What each failure does today");
	fputs("\n", paper->file);
	paper_put(paper, INK_BOLD, 0, "All that follows is without these states.");
	put_rest(without, paper);
}
