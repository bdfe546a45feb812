#include "sim/admin/logs/log_tail.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

#define FLOOD_PER_MINUTE 40u
#define SIGNS_PER_MINUTE 4u
#define MINUTE_MS 60000
#define FOLD_PLACES 65521u
#define MEAN_LINE_MAX_BYTES 256u

void log_tail_open(struct log_tail *tail, uint32_t capacity)
{
	*tail = (struct log_tail){.lines = allocate(capacity, sizeof *tail->lines), .capacity = capacity};
}

static void drop_first(struct log_tail *tail)
{
	tail->bytes -= strlen(tail->lines[tail->first].text);
	free(tail->lines[tail->first].text);
	tail->lines[tail->first].text = NULL;
	tail->first = (tail->first + 1) % tail->capacity;
	tail->count--;
}

void log_tail_add(struct log_tail *tail, const char *text, uint32_t number)
{
	size_t size = strlen(text);
	char *copy = memcpy(allocate(1, size + 1), text, size);

	ALWAYS(tail->capacity > 0);
	for (; tail->count &&
	       (tail->count == tail->capacity || tail->bytes > (size_t)tail->capacity * MEAN_LINE_MAX_BYTES);
	     tail->dropped++)
		drop_first(tail);
	tail->lines[(tail->first + tail->count++) % tail->capacity] =
		(struct kept_line){.text = copy, .number = number};
	tail->bytes += size;
}

bool log_tail_fold(struct log_tail *tail, uint64_t key, int64_t ms, int64_t gap_ms)
{
	struct kept_line *line = tail->places ? &tail->lines[tail->places[key % FOLD_PLACES]] : NULL;

	if (!line || !line->text || line->key != key || llabs(ms - line->last_ms) > gap_ms)
		return false;
	line->repeats++;
	line->last_ms = ms;
	return true;
}

void log_tail_add_foldable(struct log_tail *tail, const char *text, uint32_t number, uint64_t key, int64_t ms)
{
	uint32_t place;

	log_tail_add(tail, text, number);
	place = (tail->first + tail->count - 1) % tail->capacity;
	tail->places = tail->places ? tail->places : allocate(FOLD_PLACES, sizeof *tail->places);
	tail->places[key % FOLD_PLACES] = place;
	tail->lines[place] = (struct kept_line){tail->lines[place].text, number, 0, key, ms, ms};
}

static bool may_flood(enum fact_kind kind)
{
	return kind == FACT_RETRANSMIT || kind == FACT_BAD_PACKET || kind == FACT_REJECTED_PACKET ||
	       kind == FACT_PEER || kind == FACT_WAITING || kind == FACT_VOTES || kind == FACT_PROCESS_PAUSE ||
	       kind == FACT_NIC_DOWN || kind == FACT_NIC_UP || kind == FACT_STALL || kind == FACT_SBD_UNHEALTHY ||
	       kind == FACT_CPG_STUCK || kind == FACT_BEST_LINK || kind == FACT_STATEMENT || kind == FACT_SIGN;
}

bool log_tail_is_flood(struct log_tail *tail, const struct fact *fact, int64_t ms)
{
	struct message_rate *rate;

	if (!may_flood(fact->kind))
		return false;
	rate = fact->detail ? &tail->by_detail[fact->detail] : &tail->by_kind[fact->kind];
	if (rate->minute != ms / MINUTE_MS)
		*rate = (struct message_rate){.minute = ms / MINUTE_MS};
	return ++rate->count > (fact->kind == FACT_SIGN ? SIGNS_PER_MINUTE : FLOOD_PER_MINUTE);
}

const struct kept_line *log_tail_line(const struct log_tail *tail, uint32_t index)
{
	return &tail->lines[(tail->first + index) % tail->capacity];
}

void log_tail_close(struct log_tail *tail)
{
	while (tail->count)
		drop_first(tail);
	free(tail->lines);
	free(tail->places);
}
