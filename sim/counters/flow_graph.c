/* After a header, the notes are records of a tag, a length and 32-bit words. Those of a function follow its own. */
#include "sim/counters/flow_graph.h"

#include "sim/base/ensure.h"
#include "sim/base/text_file.h"
#include "sim/base/xxhash.h"

#define NOTES_BYTES_MAX (1u << 30)
#define BLOCKS_MAX (1u << 20)

enum { TAG_FUNCTION = 0x01000000, TAG_BLOCKS = 0x01410000, TAG_ARCS = 0x01430000, TAG_LINES = 0x01450000 };
enum { ARC_ON_TREE = 1, ARC_FAKE = 2 };

struct notes_reader {
	const char *at, *end;
	uint32_t length_unit; /* in bytes: lengths were in words before gcc 12 */
	bool is_damaged;
};

/* Returns a reader of what it has skipped. */
static struct notes_reader skip_bytes(struct notes_reader *reader, uint64_t size)
{
	const char *start = reader->at;

	reader->is_damaged |= size > (uint64_t)(reader->end - start);
	reader->at = reader->is_damaged ? reader->end : start + size;
	return (struct notes_reader){start, reader->at, reader->length_unit, reader->is_damaged};
}

static uint32_t read_word(struct notes_reader *reader)
{
	const struct notes_reader bytes = skip_bytes(reader, sizeof(uint32_t));
	uint32_t word = 0;

	if (!bytes.is_damaged)
		memcpy(&word, bytes.at, sizeof word);
	return word;
}

/* A string, or the content of a record. */
static struct notes_reader read_sized(struct notes_reader *reader)
{
	const uint64_t length = read_word(reader);

	return skip_bytes(reader, length * reader->length_unit);
}

static void read_arcs(struct flow_graph *graph, struct notes_reader *record)
{
	const uint32_t from = read_word(record);

	while (record->at < record->end) {
		const uint32_t to = read_word(record), flags = read_word(record);

		record->is_damaged |= from >= graph->block_count || to >= graph->block_count;
		graph->arcs = doubled(graph->arcs, graph->arc_count, sizeof *graph->arcs);
		graph->arcs[graph->arc_count++] = (struct flow_arc){from, to, flags & ARC_ON_TREE, flags & ARC_FAKE};
		graph->counter_count += !(flags & ARC_ON_TREE);
	}
}

uint32_t flow_file_id(const char *path, size_t length)
{
	const char *slash = memrchr(path, '/', length), *name = slash ? slash + 1 : path;

	return (uint32_t)XXH3_64bits(name, (size_t)(path + length - name));
}

/* The number 0 precedes the name of a file. */
static void read_lines(struct flow_graph *graph, struct notes_reader *record)
{
	const uint32_t block = read_word(record), first = graph->line_count;
	uint32_t file = 0;

	record->is_damaged |= block >= graph->block_count;
	while (record->at < record->end) {
		const uint32_t number = read_word(record);

		if (!number) {
			const struct notes_reader path = read_sized(record);

			file = flow_file_id(path.at, strnlen(path.at, (size_t)(path.end - path.at)));
			continue;
		}
		graph->lines = doubled(graph->lines, graph->line_count, sizeof *graph->lines);
		graph->lines[graph->line_count++] = (struct flow_line){block, file, number, false};
	}
	if (graph->line_count > first)
		graph->lines[graph->line_count - 1].is_last = true;
}

static bool read_function(struct flow_graph *graph, struct notes_reader *reader, uint32_t function)
{
	bool is_inside = false;

	while (reader->at < reader->end) {
		const uint32_t tag = read_word(reader);
		struct notes_reader record = read_sized(reader);

		if (tag == TAG_FUNCTION && is_inside)
			break;
		if (tag == TAG_FUNCTION)
			is_inside = read_word(&record) == function;
		else if (is_inside && tag == TAG_BLOCKS && !graph->block_count)
			graph->block_count = read_word(&record);
		else if (is_inside && tag == TAG_ARCS)
			read_arcs(graph, &record);
		else if (is_inside && tag == TAG_LINES)
			read_lines(graph, &record);
		if (record.is_damaged)
			return false;
	}
	return graph->block_count > EXIT_BLOCK && graph->block_count <= BLOCKS_MAX;
}

/* Returns the file, which the caller frees. The reader begins at the first record, and has none if that is NULL. */
static char *open_notes(struct notes_reader *reader, struct notes_reader *directory, const char *path,
			uint32_t gcc_major)
{
	size_t size;
	char *bytes = file_read_bytes(path, NOTES_BYTES_MAX, true, &size, &(const char *){NULL});

	*reader = (struct notes_reader){0};
	if (!bytes)
		return NULL;
	*reader = (struct notes_reader){bytes, bytes + size, gcc_major >= 12 ? 1 : 4, false};
	(void)skip_bytes(reader, gcc_major >= 12 ? 16 : 12); /* magic, version, stamp and perhaps a checksum */
	*directory = read_sized(reader);
	(void)read_word(reader); /* whether it can mark unexecuted blocks */
	return bytes;
}

bool flow_graph_read(struct flow_graph *graph, const char *path, uint32_t gcc_major, uint32_t function)
{
	struct notes_reader reader, directory;
	char *bytes = open_notes(&reader, &directory, path, gcc_major);
	bool is_read;

	*graph = (struct flow_graph){0};
	is_read = read_function(graph, &reader, function);
	free(bytes);
	return is_read;
}

static const char *text_of(struct notes_reader text)
{
	return memchr(text.at, '\0', (size_t)(text.end - text.at)) ? text.at : "";
}

/* g++ moves the body of a coroutine to a function NAME.actor. gcov skips that if it is marked as artificial. */
void notes_list_coroutines(const char *path, uint32_t gcc_major, coroutine_visitor *visit, const void *ctx)
{
	struct notes_reader reader, directory;
	char *bytes = open_notes(&reader, &directory, path, gcc_major);

	while (reader.at != reader.end) {
		const uint32_t tag = read_word(&reader);
		struct notes_reader record = read_sized(&reader);

		(void)skip_bytes(&record, 12); /* the id and two checksums */
		if (tag == TAG_FUNCTION && strstr(text_of(read_sized(&record)), ".actor") && read_word(&record)) {
			const char *source = text_of(read_sized(&record));

			visit(ctx, text_of(directory), source, read_word(&record));
		}
	}
	free(bytes);
}

void flow_graph_free(struct flow_graph *graph)
{
	free(graph->arcs);
	free(graph->lines);
	*graph = (struct flow_graph){0};
}
