#include "sim/report/code/source_manifest.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"

static const char *const marker_keys[] = {[MARKER_BRANCHES] = "marked_branches", [MARKER_LINE] = "marked_lines"};

void code_tally_write_json(struct json *json, const char *key, struct code_tally tally)
{
	json_open(json, key, '{');
	json_number(json, "lines", tally.lines);
	json_number(json, "branches", tally.branches);
	json_number(json, "functions", tally.functions);
	json_close(json, '}');
}

static struct code_tally read_tally(struct json_document *json, const yaml_node_t *object)
{
	return (struct code_tally){.lines = json_member_count(json, object, "lines"),
				   .branches = json_member_count(json, object, "branches"),
				   .functions = json_member_count(json, object, "functions")};
}

static void write_demangled_names(struct json *json, const struct covered_file *file)
{
	json_open(json, "demangled", '[');
	for (uint32_t i = 0; i < file->function_count; i++) {
		if (!file->functions[i].demangled)
			continue;
		json_open(json, NULL, '{');
		json_text(json, "symbol", file->functions[i].name);
		json_text(json, "name", file->functions[i].demangled);
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* The key is absent before 1.5.0. */
static void read_demangled_names(struct json_document *json, const yaml_node_t *entry, struct covered_file *file)
{
	const yaml_node_t *names = json_member(json, entry, "demangled"), *pair;

	for (uint32_t i = 0; names && (pair = json_item(json, names, i)); i++)
		covered_file_add_function(file, json_member_text(json, pair, "symbol"),
					  json_member_text(json, pair, "name"), 0, 0);
}

static void write_edges(struct json *json, const struct covered_file *file)
{
	json_open(json, "edges", '[');
	for (uint32_t i = 0; i < file->line_end; i++) {
		if (!file->lines[i].edges)
			continue;
		json_open(json, NULL, '{');
		json_number(json, "line", i);
		json_text(json, "kinds", file->lines[i].edges);
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* The key is absent before 2.0.0. */
static void read_edges(struct json_document *json, const yaml_node_t *entry, struct covered_file *file)
{
	const yaml_node_t *lines = json_member(json, entry, "edges"), *pair;

	for (uint32_t i = 0; lines && (pair = json_item(json, lines, i)); i++) {
		struct covered_line *line = covered_file_line(file, json_member_count(json, pair, "line"));

		if (line && !line->edges)
			line->edges = text_copy(json_member_text(json, pair, "kinds"));
	}
}

/* The key is absent up to 2.0.0. */
static void read_unmeasured(struct json_document *json, const yaml_node_t *entry, struct covered_file *file)
{
	const yaml_node_t *numbers = json_member(json, entry, "unmeasured"), *number;

	for (uint32_t i = 0; numbers && (number = json_item(json, numbers, i)); i++) {
		struct covered_line *line = covered_file_line(file, json_count(json, number));

		if (line)
			line->is_unmeasured = true;
	}
}

static void write_manifest_entry(struct json *json, const struct covered_file *file)
{
	char *path = printable_copy(file->path); /* as in lcov.info */
	struct code_tally tally = {0};

	covered_file_tally(file, &tally);
	json_open(json, NULL, '{');
	json_text(json, "path", path);
	json_number(json, "digest", file->digest);
	json_number(json, "relative_length", file->relative_length);
	json_number(json, "lines", tally.lines);
	code_tally_write_json(json, "marked", file->marked);
	code_tally_write_json(json, "omitted", file->omitted);
	write_demangled_names(json, file);
	write_edges(json, file);
	json_open(json, "unmeasured", '[');
	for (uint32_t i = 0; i < file->line_end; i++)
		if (file->lines[i].is_unmeasured)
			json_number(json, NULL, i);
	json_close(json, ']');
	for (int marker = MARKER_BRANCHES; marker <= MARKER_LINE; marker++) {
		json_open(json, marker_keys[marker], '[');
		for (uint32_t i = 0; i < file->line_end; i++)
			if (file->lines[i].marker == marker)
				json_number(json, NULL, i);
		json_close(json, ']');
	}
	json_close(json, '}');
	free(path);
}

void source_manifest_write(FILE *to, const struct source_coverage *coverage)
{
	struct json json = {.to = to};

	json_open(&json, NULL, '{');
	json_open(&json, "files", '[');
	for (uint32_t i = 0; i < source_coverage_all_files(coverage); i++)
		write_manifest_entry(&json, &coverage->files[i]);
	json_close(&json, ']');
	json_close(&json, '}');
	fputc('\n', to);
}

static void read_manifest_entry(struct json_document *json, const yaml_node_t *entry, struct covered_file *file)
{
	file->digest = json_member_count(json, entry, "digest");
	file->relative_length = (uint32_t)json_member_count(json, entry, "relative_length");
	file->marked = read_tally(json, json_member(json, entry, "marked"));
	file->omitted = read_tally(json, json_member(json, entry, "omitted"));
	read_demangled_names(json, entry, file);
	read_edges(json, entry, file);
	read_unmeasured(json, entry, file);
	for (int marker = MARKER_BRANCHES; marker <= MARKER_LINE; marker++) {
		const yaml_node_t *numbers = json_member(json, entry, marker_keys[marker]), *number;

		for (uint32_t i = 0; (number = json_item(json, numbers, i)); i++) {
			struct covered_line *line = covered_file_line(file, json_count(json, number));

			if (line)
				line->marker = (uint8_t)marker;
		}
	}
}

void source_manifest_read(struct json_document *json, tracefile_lookup *lookup, const void *ctx)
{
	const yaml_node_t *entry;

	for (uint32_t i = 0; (entry = json_item(json, json_member(json, json->root, "files"), i)); i++) {
		struct covered_file *file = lookup(ctx, json_member_text(json, entry, "path"));

		if (file)
			read_manifest_entry(json, entry, file);
	}
}
