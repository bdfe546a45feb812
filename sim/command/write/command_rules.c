/* votesim rules: explains the ids that appear in results. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/json_text.h"
#include "sim/base/nearest_word.h"
#include "sim/base/text_wrap.h"
#include "sim/command/commands.h"
#include "sim/command/options.h"
#include "sim/command/write/rule_catalogue.h"

#define COLUMNS 80u
#define LIST_INDENT 24u
#define DETAIL_INDENT 12u

static void print_field(const char *label, const char *text, unsigned indent)
{
	if (text && *text)
		print_wrapped(stdout, text, (size_t)printf("  %-*s ", (int)indent - 3, label), indent, COLUMNS);
}

static void print_list(const struct rule_catalogue *catalogue)
{
	for (uint32_t i = 0; i < catalogue->count; i++) {
		const struct catalogue_entry *entry = &catalogue->entries[i];

		if (i == 0 || strcmp(entry->group, entry[-1].group) != 0)
			printf("%s%s:\n", i ? "\n" : "", entry->group);
		print_field(entry->id, entry->description, LIST_INDENT);
		print_field("             source:", entry->source, LIST_INDENT);
	}
	puts("\n'votesim rules ID' shows the details of one entry.");
}

static void print_details(const struct catalogue_entry *entry)
{
	printf("%s %s\n", entry->kind, entry->id);
	print_field("meaning", entry->description, DETAIL_INDENT);
	print_field("source", entry->source, DETAIL_INDENT);
	print_field("group", entry->group, DETAIL_INDENT);
	print_field("checked", entry->checked, DETAIL_INDENT);
	print_field("rules", entry->rules, DETAIL_INDENT);
	print_field("when", entry->condition, DETAIL_INDENT);
	print_field("reason", entry->reason, DETAIL_INDENT);
	print_field("expires", entry->expiry, DETAIL_INDENT);
	print_field("up to", entry->last_version, DETAIL_INDENT);
	print_field("effect", entry->effect, DETAIL_INDENT);
}

static void print_json(const struct catalogue_entry *entry)
{
	struct json json = {.to = stdout};

	json_open(&json, NULL, '{');
	json_text(&json, "id", entry->id);
	json_text(&json, "kind", entry->kind);
	json_text(&json, "group", entry->group);
	json_text(&json, "description", entry->description);
	json_text(&json, "source", entry->source);
	json_text(&json, "checked", entry->checked);
	json_text(&json, "effect", entry->effect);
	if (*entry->rules) {
		json_text(&json, "rules", entry->rules);
		json_text(&json, "condition", entry->condition);
		json_text(&json, "reason", entry->reason);
		json_text(&json, "expiry", entry->expiry);
		json_text(&json, "last_version", *entry->last_version ? entry->last_version : NULL);
	}
	json_close(&json, '}');
	putchar('\n');
}

static const struct catalogue_entry *find_entry(const struct rule_catalogue *catalogue, const char *id)
{
	for (uint32_t i = 0; i < catalogue->count; i++)
		if (strcasecmp(catalogue->entries[i].id, id) == 0)
			return &catalogue->entries[i];
	return NULL;
}

static int unknown_id(const struct rule_catalogue *catalogue, const char *id)
{
	const char *ids[CATALOGUE_MAX] = {0}, *nearest;

	if (is_unreported_hazard(id))
		return usage_error("no run reports hazard %s: the manual's page defects.md describes it", id);
	for (uint32_t i = 0; i < catalogue->count; i++)
		ids[i] = catalogue->entries[i].id;
	nearest = nearest_word(id, ids, catalogue->count);
	for (uint32_t i = 0; i < catalogue->count && !nearest && *id; i++)
		if (strcasestr(ids[i], id))
			nearest = ids[i];
	if (nearest)
		return usage_error("no rule, hazard or warning has the id '%s': did you mean '%s'?", id, nearest);
	return usage_error("no rule, hazard or warning has the id '%s': 'votesim rules' lists them all", id);
}

static int take_rules_option(void *ctx, const struct option_given *given)
{
	if (given->option != OPTION_RULES_JSON)
		option_without_code(given);
	*(bool *)ctx = true;
	return 0;
}

int command_rules(int argc, char **argv)
{
	struct rule_catalogue catalogue;
	bool json = false;
	int status = take_options(COMMAND_RULES, argc, argv, take_rules_option, &json);

	if (status)
		return status;
	rule_catalogue_init(&catalogue);
	for (int i = optind; i < argc; i++)
		if (!find_entry(&catalogue, argv[i]))
			return unknown_id(&catalogue, argv[i]);
	for (int i = optind; i < argc; i++) {
		if (i > optind && !json)
			putchar('\n');
		(json ? print_json : print_details)(find_entry(&catalogue, argv[i]));
	}
	for (uint32_t i = 0; optind == argc && json && i < catalogue.count; i++)
		print_json(&catalogue.entries[i]);
	if (optind == argc && !json)
		print_list(&catalogue);
	return EXIT_HELD;
}
