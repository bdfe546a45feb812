#include "sim/report/code/tracefile.h"

#include <errno.h>
#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"

struct traced_branch {
	uint64_t line, block, id, hits;
	enum edge_kind kind;
};

struct tracefile_record { /* from SF to end_of_record */
	bool is_open;
	struct covered_file *file; /* NULL: it is not wanted */
	struct traced_branch *branches;
	uint32_t branch_count;
	uint64_t function_line; /* of the last FNL */
};

/* If the next field is a number, skips it and its comma. */
static bool pop_number(char **fields, uint64_t *number)
{
	char *end = *fields + strspn(*fields, "0123456789");

	if (end == *fields || (*end && *end != ','))
		return false;
	errno = 0;
	*number = strtoull(*fields, NULL, 10);
	*fields = end + (*end == ',');
	return errno == 0;
}

static bool pop_line_number(char **fields, uint64_t *number)
{
	return pop_number(fields, number) && *number <= LINE_NUMBER_MAX;
}

static uint64_t nonzero_hash(const char *text)
{
	return XXH3_64bits(text, strlen(text)) | 1;
}

static bool parse_line_hits(struct tracefile_record *record, char *fields)
{
	uint64_t line, hits;

	if (!pop_line_number(&fields, &line) || !pop_number(&fields, &hits))
		return false;
	covered_file_add_line(record->file, line, (int64_t)hits);
	/* lcov's checksums are in base64. gcovr's are longer, and cannot be compared with them. */
	if (*fields && strlen(fields) < 32 && record->file && line)
		record->file->lines[line].checksum = (uint16_t)nonzero_hash(fields);
	return true;
}

/* lcov 2 may put the kind of a branch before its block, and name the branch by an expression. */
static bool parse_branch_hits(struct tracefile_record *record, char *fields)
{
	struct traced_branch branch = {0};
	char *hits;

	if (!pop_line_number(&fields, &branch.line))
		return false;
	/* An unreachable edge for an exception keeps its kind, so that the other edge of its call is left out too. */
	branch.kind = *fields == 'e'                  ? EDGE_OF_EXCEPTION
		      : fields[*fields == 'f'] == 'U' ? EDGE_UNREACHABLE
						      : EDGE_OF_SOURCE;
	fields += strspn(fields, "efU");
	if (!pop_number(&fields, &branch.block) || !(hits = strrchr(fields, ',')))
		return false;
	hits++;
	if (strcmp(hits, "-") != 0 && !pop_number(&hits, &branch.hits))
		return false;
	if (!pop_number(&fields, &branch.id))
		branch.id = (uint64_t)UINT32_MAX + record->branch_count;
	record->branches = doubled(record->branches, record->branch_count, sizeof branch);
	record->branches[record->branch_count++] = branch;
	return true;
}

/* clang calls a static function "file.c:name". */
static bool add_traced_function(struct tracefile_record *record, const char *name, uint64_t line, uint64_t hits)
{
	const char *colon = strchr(name, ':');

	if (colon && colon[1] != ':' && memchr(name, '.', (size_t)(colon - name)))
		name = colon + 1;
	covered_file_add_function(record->file, name, NULL, line, (int64_t)hits);
	return *name != '\0';
}

static bool parse_function(struct tracefile_record *record, char *fields)
{
	uint64_t line, last_line;

	if (!pop_line_number(&fields, &line))
		return false;
	(void)pop_number(&fields, &last_line);
	return add_traced_function(record, fields, line, 0);
}

static bool parse_function_hits(struct tracefile_record *record, char *fields)
{
	uint64_t hits;

	return pop_number(&fields, &hits) && add_traced_function(record, fields, 0, hits);
}

static bool parse_function_place(struct tracefile_record *record, char *fields)
{
	uint64_t index;

	return pop_number(&fields, &index) && pop_line_number(&fields, &record->function_line);
}

static bool parse_function_alias(struct tracefile_record *record, char *fields)
{
	uint64_t index, hits;

	return pop_number(&fields, &index) && pop_number(&fields, &hits) &&
	       add_traced_function(record, fields, record->function_line, hits);
}

static bool parse_source_version(struct tracefile_record *record, char *fields)
{
	if (record->file && *fields)
		record->file->version = nonzero_hash(fields);
	return true;
}

/* Other tags are totals, or measures that votesim does not report. */
static const struct {
	const char *tag;
	bool (*parse)(struct tracefile_record *record, char *fields);
	const char *error;
} tracefile_tags[] = {
	{"DA", parse_line_hits, "expected DA:LINE,COUNT"},
	{"BRDA", parse_branch_hits, "expected BRDA:LINE,BLOCK,BRANCH,COUNT"},
	{"FN", parse_function, "expected FN:LINE,NAME"},
	{"FNDA", parse_function_hits, "expected FNDA:COUNT,NAME"},
	{"FNL", parse_function_place, "expected FNL:INDEX,LINE"},
	{"FNA", parse_function_alias, "expected FNA:INDEX,COUNT,NAME"},
	{"VER", parse_source_version, NULL},
};

static int by_branch_place(const void *left, const void *right)
{
	const struct traced_branch *one = left, *other = right;

	if (one->line != other->line)
		return one->line < other->line ? -1 : 1;
	if (one->block != other->block)
		return one->block < other->block ? -1 : 1;
	return (one->id > other->id) - (one->id < other->id);
}

/* Each tool numbers blocks in its own way, so a branch is identified by its rank in its line. */
static void close_record(struct tracefile_record *record)
{
	const struct traced_branch *branches = record->branches;
	uint64_t *hits = allocate(record->branch_count, sizeof *hits);
	char *edges = allocate(record->branch_count + 1, 1);

	if (branches)
		qsort(record->branches, record->branch_count, sizeof *branches, by_branch_place);
	for (uint32_t i = 0, count = 0; i < record->branch_count; i++) {
		const bool is_new = !count || by_branch_place(&branches[i - 1], &branches[i]) != 0;

		if (is_new)
			hits[count++] = 0;
		if (is_new || branches[i].kind != EDGE_OF_SOURCE)
			edges[count - 1] = (char)branches[i].kind;
		edges[count] = '\0';
		coverage_add_hits(&hits[count - 1], (int64_t)branches[i].hits);
		if (i + 1 == record->branch_count || branches[i + 1].line != branches[i].line) {
			covered_file_add_edges(record->file, branches[i].line, hits, edges);
			count = 0;
		}
	}
	free(edges);
	free(hits);
	free(record->branches);
	*record = (struct tracefile_record){0};
}

static const char *parse_entry(struct tracefile_record *record, char *line, tracefile_lookup *lookup, const void *ctx)
{
	char *fields = line + strspn(line, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");

	if (record->is_open && strcmp(line, "end_of_record") == 0) {
		close_record(record);
		return NULL;
	}
	if (fields == line || *fields != ':')
		return "expected a line of an lcov tracefile, such as SF:PATH or DA:LINE,COUNT";
	*fields++ = '\0';
	if (strcmp(line, "SF") == 0) {
		if (record->is_open || !*fields)
			return record->is_open ? "expected end_of_record before the next file" : "expected SF:PATH";
		record->is_open = true;
		record->file = lookup(ctx, fields);
	}
	if (!record->is_open && strcmp(line, "TN") != 0)
		return "expected SF:PATH";
	for (size_t i = 0; i < countof(tracefile_tags); i++)
		if (strcmp(line, tracefile_tags[i].tag) == 0)
			return tracefile_tags[i].parse(record, fields) ? NULL : tracefile_tags[i].error;
	return NULL;
}

const char *tracefile_parse(char *text, tracefile_lookup *lookup, const void *ctx, uint32_t *number)
{
	struct tracefile_record record = {0};
	const char *error = NULL;

	for (*number = 0; !error && text && *text; ++*number) {
		char *line = strsep(&text, "\n");

		line[strcspn(line, "\r")] = '\0';
		if (*line && *line != '#')
			error = parse_entry(&record, line, lookup, ctx);
	}
	free(record.branches);
	return error || !record.is_open ? error : "the file is cut short: expected end_of_record";
}
