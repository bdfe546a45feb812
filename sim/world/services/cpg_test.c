/*
 * Members of closed process groups, led line by line: each story is what real daemons (corosync 3.1.7) told the same
 * clients, and what they must be told here. A line that begins with > is done:
 *
 *   > 2 b          b connects at node 2, anew when it had; its process id is its letter
 *   > b join g     and so on; several with ; between them come at once
 *   > next         the next step of the scenario
 *
 * What each is told then follows: answers as numbers, changes of a group as its members, who came (+) or went (-) and
 * why, the ring as its members, messages as group, sender and text.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "sim/world/services/fake_programs.h"
#include "sim/world/services/wire.h"

#define TEXT_MAX 16384

struct story {
	struct programs programs;
	uint32_t step;
	char names[16]; /* of clients, and their connections */
	uint32_t connections[16];
	uint32_t count;
	char text[TEXT_MAX]; /* all that was done and told */
	size_t used;
};

static void write(struct story *story, const char *format, ...)
{
	va_list list;

	va_start(list, format);
	story->used += (size_t)vsnprintf(story->text + story->used, TEXT_MAX - story->used, format, list);
	va_end(list);
	assert_true(story->used < TEXT_MAX);
}

/* story->count: there is none of that name. */
static uint32_t find(const struct story *story, char name)
{
	uint32_t client = 0;

	while (client < story->count && story->names[client] != name)
		client++;
	return client;
}

/* ---- what programs do ---- */

static void put_group(unsigned char *request, const char *name)
{
	wire_set_u32(request, 16, (uint32_t)strlen(name));
	memcpy(request + 24, name, strlen(name));
}

static void ask(struct story *story, uint32_t client, uint32_t id, unsigned char *request, size_t size)
{
	wire_set_u32(request, 0, id);
	wire_set_u32(request, 8, (uint32_t)size);
	programs_ask(&story->programs, story->connections[client], request, size);
}

/* Part by part: with the number of the part (1 first, 2 between, 3 last) before its text. */
static void say(struct story *story, uint32_t client, const char *text)
{
	unsigned char request[256] = {0};
	uint32_t size = (uint32_t)strlen(text), part = *text >= '1' && *text <= '3' ? (uint32_t)(*text - '0') : 0;

	if (part) {
		wire_set_u32(request, 32, 30);
		wire_set_u32(request, 40, size - 1);
		wire_set_u32(request, 48, part);
		memcpy(request + 56, text + 1, size - 1);
		ask(story, client, 12, request, 56 + size - 1);
		return;
	}
	wire_set_u32(request, 32, size);
	memcpy(request + 40, text, size);
	ask(story, client, 2, request, 40 + size);
}

static void iterate(struct story *story, uint32_t client, uint32_t type, const char *group)
{
	unsigned char request[160] = {0};
	const struct told *told;
	uint64_t number;

	put_group(request, group);
	wire_set_u32(request, 152, type);
	ask(story, client, 5, request, 160);
	told = programs_read(&story->programs, story->connections[client], OUT_REPLY);
	number = wire_u64(told->bytes, 24);
	write(story, "%c: %u:", story->names[client], wire_u32(told->bytes, 16));
	do {
		memset(request, 0, sizeof request);
		wire_set_u64(request, 16, number);
		ask(story, client, 6, request, 24);
		told = programs_read(&story->programs, story->connections[client], OUT_REPLY);
		assert_int_equal(told->size, 168);
		if (wire_u32(told->bytes, 16) == VQ_OK)
			write(story, " %s %u/%c", (const char *)told->bytes + 32, wire_u32(told->bytes, 160),
			      wire_u32(told->bytes, 164) ? (int)wire_u32(told->bytes, 164) : '-');
	} while (wire_u32(told->bytes, 16) == VQ_OK);
	write(story, " %u\n", wire_u32(told->bytes, 16));
	ask(story, client, 7, request, 24);
	ask(story, client, 7, request, 24);
}

static void act(struct story *story, char name, const char *verb, const char *what)
{
	unsigned char request[168] = {0};
	uint32_t client = find(story, name);

	assert_true(client < story->count);
	put_group(request, what);
	wire_set_u32(request, 152, (uint32_t)name);
	if (strcmp(verb, "join") == 0)
		ask(story, client, 0, request, 168);
	else if (strcmp(verb, "watch") == 0) {
		wire_set_u32(request, 160, 1);
		ask(story, client, 0, request, 168);
	} else if (strcmp(verb, "leave") == 0)
		ask(story, client, 1, request, 160);
	else if (strcmp(verb, "members") == 0)
		ask(story, client, 3, request, 152);
	else if (strcmp(verb, "say") == 0)
		say(story, client, what);
	else if (strcmp(verb, "all") == 0)
		iterate(story, client, 3, what);
	else if (strcmp(verb, "names") == 0)
		iterate(story, client, 1, what);
	else if (strcmp(verb, "group") == 0)
		iterate(story, client, 2, what);
	else if (strcmp(verb, "finalize") == 0)
		ask(story, client, 8, request, 16);
	else if (strcmp(verb, "end") == 0)
		programs_disconnect(&story->programs, story->connections[client]);
	else
		fail_msg("%s", verb);
}

/* ---- what they are told ---- */

static void write_processes(struct story *story, const struct told *told, size_t at, uint32_t count, const char *sign)
{
	for (uint32_t i = 0; i < count; i++, at += 24) {
		write(story, " %s%u/%c", sign, wire_u32(told->bytes, at), (int)wire_u32(told->bytes, at + 8));
		if (*sign)
			write(story, ":%u", wire_u32(told->bytes, at + 16));
		else
			assert_int_equal(wire_u32(told->bytes, at + 16), 0);
	}
}

static void write_event(struct story *story, const struct told *told)
{
	const unsigned char *bytes = told->bytes;
	uint32_t id = wire_u32(bytes, 0), members = told->size >= 164 ? wire_u32(bytes, 160) : 0, joined, left;

	assert_int_equal(wire_u32(bytes, 8), told->size);
	if (id == 4) {
		joined = wire_u32(bytes, 168);
		left = wire_u32(bytes, 176);
		assert_int_equal(told->size, 184 + 24 * (members + joined + left));
		write(story, "%s", (const char *)bytes + 32);
		write_processes(story, told, 184, members, "");
		write_processes(story, told, 184 + 24 * members, left, "-");
		write_processes(story, told, 184 + 24 * (members + left), joined, "+");
	} else if (id == 5) {
		assert_int_equal(told->size, 184 + members);
		write(story, "%s %u/%c says %.*s", (const char *)bytes + 32, wire_u32(bytes, 168),
		      (int)wire_u32(bytes, 176), (int)members, (const char *)bytes + 184);
	} else if (id == 17) {
		assert_int_equal(told->size, 200 + wire_u32(bytes, 168));
		write(story, "%s %u/%c says %u of %u: %.*s", (const char *)bytes + 32, wire_u32(bytes, 176),
		      (int)wire_u32(bytes, 184), wire_u32(bytes, 192), members, (int)wire_u32(bytes, 168),
		      (const char *)bytes + 200);
	} else {
		assert_int_equal(id, 13);
		assert_int_equal(told->size, 48 + 4 * wire_u32(bytes, 40));
		write(story, "ring");
		for (uint32_t i = 0; i < wire_u32(bytes, 40); i++)
			write(story, " %u", wire_u32(bytes, 44 + 4 * i));
	}
}

static void write_told(struct story *story)
{
	const struct told *told;

	for (uint32_t i = 0; i < story->count; i++) {
		while ((told = programs_read(&story->programs, story->connections[i], OUT_REPLY)) != NULL) {
			write(story, "%c: %u", story->names[i], wire_u32(told->bytes, 16));
			if (told->size == 9248)
				write_processes(story, told, 32, wire_u32(told->bytes, 24), "");
			write(story, "\n");
		}
		while ((told = programs_read(&story->programs, story->connections[i], OUT_EVENT)) != NULL) {
			write(story, "%c: ", story->names[i]);
			write_event(story, told);
			write(story, "\n");
		}
	}
}

/* ---- the story ---- */

static void settle(struct story *story)
{
	struct world_view view = world_view(story->programs.play.world);

	while (!view.settled(view.world))
		assert_true(stage_advance(&story->programs.play.stage));
}

/* Behind each step of the scenario stands one that waits. */
static void next(struct story *story)
{
	story->step += 2;
	play_until_step(&story->programs.play, story->step - 1);
}

/* One of a name that was there takes its place. */
static void connect(struct story *story, char name, uint32_t node)
{
	uint32_t client = find(story, name);

	story->names[client] = name;
	story->connections[client] = programs_connect(&story->programs, node, SERVICE_CPG);
	story->count += client == story->count;
}

static void do_line(struct story *story, char *line)
{
	for (char *rest, *words = strtok_r(line, ";", &rest); words; words = strtok_r(NULL, ";", &rest)) {
		char verb[16] = "", what[64] = "", name;

		if (strcmp(words, "next") == 0) {
			next(story);
		} else if (*words >= '1' && *words <= '9') {
			connect(story, words[2], (uint32_t)(*words - '1'));
		} else {
			assert_true(sscanf(words, " %c %15s %63s", &name, verb, what) >= 2);
			act(story, name, verb, what);
		}
	}
	settle(story);
	write_told(story);
}

static void told(uint32_t nodes, const char *steps, const char *lines)
{
	struct story story = {0};
	char line[128];

	programs_open(&story.programs, nodes, steps);
	next(&story);
	for (const char *at = strstr(lines, "> "); at; at = strstr(at + 1, "> ")) {
		(void)snprintf(line, sizeof line, "%.*s", (int)strcspn(at + 2, "\n"), at + 2);
		write(&story, "> %s\n", line);
		do_line(&story, line);
	}
	assert_string_equal(story.text, lines);
	programs_close(&story.programs);
}

#define WAIT STEP("wait: 1s")

static void who_joins_and_leaves_is_told_and_answered(void **state)
{
	(void)state;
	told(3, STEP("start: all") WAIT STEP("crash: 3") WAIT STEP("start: 3") WAIT STEP("stop: 2") WAIT,
	     "> 1 a\n"
	     "> 2 b\n"
	     "> 1 c\n"
	     "> 3 d\n"
	     "> a leave g\na: 12\n"
	     "> a say early\n"
	     "> a join g\na: 1\na: g 1/a +1/a:1\n"
	     "> a join g\na: 14\n"
	     "> a join h\na: 14\n"
	     "> b join g\na: g 1/a 2/b +2/b:1\nb: 1\nb: g 1/a 2/b +2/b:1\n"
	     "> c watch g;c say quick\na: g 1/a 1/c 2/b +1/c:1\na: g 1/c says quick\nb: g 1/a 1/c 2/b +1/c:1\n"
	     "b: g 1/c says quick\nc: 1\nc: g 1/a 1/c 2/b +1/c:1\nc: ring 1 2 3\nc: g 1/c says quick\n"
	     "> d join g\na: g 1/a 1/c 2/b 3/d +3/d:1\nb: g 1/a 1/c 2/b 3/d +3/d:1\nc: g 1/a 1/c 2/b 3/d +3/d:1\n"
	     "d: 1\nd: g 1/a 1/c 2/b 3/d +3/d:1\n"
	     "> a say hello\na: g 1/a says hello\nb: g 1/a says hello\nc: g 1/a says hello\nd: g 1/a says hello\n"
	     "> a members g\na: 1 1/a 1/c 2/b 3/d\n"
	     "> a all\na: 1: g 1/a g 3/d g 2/b g 1/c 27\na: 1\na: 9\n"
	     "> a group g\na: 1: g 1/a g 3/d g 2/b g 1/c 27\na: 1\na: 9\n"
	     "> a names\na: 1: g 0/- 27\na: 1\na: 9\n"
	     "> b leave g;b leave g;b say afterleave\na: g 1/a 1/c 3/d -2/b:2\nb: 1\nb: 12\n"
	     "b: g 1/a 1/c 3/d -2/b:2\nc: g 1/a 1/c 3/d -2/b:2\nd: g 1/a 1/c 3/d -2/b:2\n"
	     "> a say tob\na: g 1/a says tob\nb: g 1/a says tob\nc: g 1/a says tob\nd: g 1/a says tob\n"
	     "> b join g\nb: 14\n"
	     "> d finalize\na: g 1/a 1/c -3/d:5\nb: g 1/a 1/c -3/d:5\nc: g 1/a 1/c -3/d:5\nd: 1\n"
	     "> c end\na: g 1/a -1/c:5\nb: g 1/a -1/c:5\n"
	     "> next\na: ring 1 2\nb: ring 1 2\n"
	     "> next\na: ring 1 2 3\nb: ring 1 2 3\n"
	     "> next\na: ring 1 3\n");
}

static void new_rings_change_groups(void **state)
{
	(void)state;
	told(3,
	     STEP("start: all") WAIT STEP("crash: 2") WAIT STEP("start: 2") WAIT STEP("partition: [[1, 3], [2]]")
		     WAIT STEP("heal: all") WAIT STEP("pause: 2") WAIT STEP("resume: 2") WAIT STEP("stop: 2") WAIT,
	     "> 1 a\n"
	     "> 2 b\n"
	     "> 2 c\n"
	     "> 2 d\n"
	     "> 3 e\n"
	     "> 1 f\n"
	     "> a join z\na: 1\na: z 1/a +1/a:1\n"
	     "> b join g\nb: 1\nb: g 2/b +2/b:1\n"
	     "> c join b\nc: 1\nc: b 2/c +2/c:1\n"
	     "> d join z\na: z 1/a 2/d +2/d:1\nd: 1\nd: z 1/a 2/d +2/d:1\n"
	     "> e join z\na: z 1/a 2/d 3/e +3/e:1\nd: z 1/a 2/d 3/e +3/e:1\ne: 1\ne: z 1/a 2/d 3/e +3/e:1\n"
	     "> f watch b\nc: b 1/f 2/c +1/f:1\nf: 1\nf: b 1/f 2/c +1/f:1\nf: ring 1 2 3\n"
	     "> a all\na: 1: g 2/b b 1/f b 2/c z 1/a z 3/e z 2/d 27\na: 1\na: 9\n"
	     "> next\na: z 1/a 3/e -2/d:3\na: ring 1 3\ne: z 1/a 3/e -2/d:3\ne: ring 1 3\nf: b 1/f -2/c:3\n"
	     "f: ring 1 3\n"
	     "> a all\na: 1: b 1/f z 1/a z 3/e 27\na: 1\na: 9\n"
	     "> next\na: ring 1 2 3\ne: ring 1 2 3\nf: ring 1 2 3\n"
	     "> 2 b\n"
	     "> 2 c\n"
	     "> 2 d\n"
	     "> b join z\na: z 1/a 2/b 3/e +2/b:1\nb: 1\nb: z 1/a 2/b 3/e +2/b:1\ne: z 1/a 2/b 3/e +2/b:1\n"
	     "> d join g\nd: 1\nd: g 2/d +2/d:1\n"
	     "> c join b\nc: 1\nc: b 1/f 2/c +2/c:1\nf: b 1/f 2/c +2/c:1\n"
	     "> e leave z\na: z 1/a 2/b -3/e:2\nb: z 1/a 2/b -3/e:2\ne: 1\ne: z 1/a 2/b -3/e:2\n"
	     "> next\na: z 1/a -2/b:3\na: ring 1 3\nb: z 2/b -1/a:3\nb: ring 2\nc: b 2/c -1/f:3\nc: ring 2\n"
	     "d: ring 2\ne: z 1/a -2/b:3\ne: ring 1 3\nf: b 1/f -2/c:3\nf: ring 1 3\n"
	     "> next\na: z 1/a 2/b +2/b:4\na: ring 1 2 3\nb: z 1/a 2/b +1/a:4\nb: ring 1 2 3\n"
	     "c: b 1/f 2/c +1/f:4\nc: ring 1 2 3\nd: ring 1 2 3\ne: z 1/a 2/b +2/b:4\ne: ring 1 2 3\n"
	     "f: b 1/f 2/c +2/c:4\nf: ring 1 2 3\n"
	     "> a all\na: 1: g 2/d b 1/f b 2/c z 1/a z 2/b 27\na: 1\na: 9\n"
	     "> next\na: z 1/a -2/b:3\na: ring 1 3\ne: z 1/a -2/b:3\ne: ring 1 3\nf: b 1/f -2/c:3\nf: ring 1 3\n"
	     "> next\na: z 1/a 2/b +2/b:4\na: ring 1 2 3\nb: z 2/b -1/a:3\nb: z 1/a 2/b +1/a:4\nb: ring 1 2 3\n"
	     "c: b 2/c -1/f:3\nc: b 1/f 2/c +1/f:4\nc: ring 1 2 3\nd: ring 1 2 3\ne: z 1/a 2/b +2/b:4\n"
	     "e: ring 1 2 3\nf: b 1/f 2/c +2/c:4\nf: ring 1 2 3\n"
	     "> next\na: z 1/a -2/b:5\na: ring 1 3\ne: z 1/a -2/b:5\ne: ring 1 3\nf: b 1/f -2/c:5\nf: ring 1 3\n");
}

static void several_of_a_node_have_an_order(void **state)
{
	(void)state;
	told(3,
	     STEP("start: all") WAIT STEP("partition: [[1], [2, 3]]") WAIT STEP("heal: all") WAIT STEP("stop: 2")
		     WAIT,
	     "> 1 a\n"
	     "> 2 b\n"
	     "> 2 c\n"
	     "> 3 d\n"
	     "> 3 e\n"
	     "> a join g\na: 1\na: g 1/a +1/a:1\n"
	     "> b join g\na: g 1/a 2/b +2/b:1\nb: 1\nb: g 1/a 2/b +2/b:1\n"
	     "> c join g\na: g 1/a 2/b 2/c +2/c:1\nb: g 1/a 2/b 2/c +2/c:1\nc: 1\nc: g 1/a 2/b 2/c +2/c:1\n"
	     "> d join g\na: g 1/a 2/b 2/c 3/d +3/d:1\nb: g 1/a 2/b 2/c 3/d +3/d:1\nc: g 1/a 2/b 2/c 3/d +3/d:1\n"
	     "d: 1\nd: g 1/a 2/b 2/c 3/d +3/d:1\n"
	     "> e join g\na: g 1/a 2/b 2/c 3/d 3/e +3/e:1\nb: g 1/a 2/b 2/c 3/d 3/e +3/e:1\n"
	     "c: g 1/a 2/b 2/c 3/d 3/e +3/e:1\nd: g 1/a 2/b 2/c 3/d 3/e +3/e:1\ne: 1\n"
	     "e: g 1/a 2/b 2/c 3/d 3/e +3/e:1\n"
	     "> next\na: g 1/a -2/b:3 -2/c:3 -3/d:3 -3/e:3\na: ring 1\nb: g 2/b 2/c 3/d 3/e -1/a:3\nb: ring 2 3\n"
	     "c: g 2/b 2/c 3/d 3/e -1/a:3\nc: ring 2 3\nd: g 2/b 2/c 3/d 3/e -1/a:3\nd: ring 2 3\n"
	     "e: g 2/b 2/c 3/d 3/e -1/a:3\ne: ring 2 3\n"
	     "> next\na: g 1/a 2/b 2/c 3/d 3/e +2/c:4 +2/b:4 +3/e:4 +3/d:4\na: ring 1 2 3\n"
	     "b: g 1/a 2/b 2/c 3/d 3/e +1/a:4\nb: ring 1 2 3\nc: g 1/a 2/b 2/c 3/d 3/e +1/a:4\nc: ring 1 2 3\n"
	     "d: g 1/a 2/b 2/c 3/d 3/e +1/a:4\nd: ring 1 2 3\ne: g 1/a 2/b 2/c 3/d 3/e +1/a:4\ne: ring 1 2 3\n"
	     "> next\na: g 1/a 2/b 3/d 3/e -2/c:5\na: g 1/a 3/d 3/e -2/b:5\na: ring 1 3\n"
	     "d: g 1/a 2/b 3/d 3/e -2/c:5\nd: g 1/a 3/d 3/e -2/b:5\nd: ring 1 3\ne: g 1/a 2/b 3/d 3/e -2/c:5\n"
	     "e: g 1/a 3/d 3/e -2/b:5\ne: ring 1 3\n");
}

static void who_leaves_another_group_stays_on_the_lists(void **state)
{
	(void)state;
	told(3, STEP("start: all") WAIT,
	     "> 1 a\n"
	     "> 2 b\n"
	     "> 2 c\n"
	     "> 1 d\n"
	     "> a members none\na: 1\n"
	     "> a group none\na: 1: 27\na: 1\na: 9\n"
	     "> a all\na: 1: 27\na: 1\na: 9\n"
	     "> a names\na: 1: 27\na: 1\na: 9\n"
	     "> a join g\na: 1\na: g 1/a +1/a:1\n"
	     "> b join g\na: g 1/a 2/b +2/b:1\nb: 1\nb: g 1/a 2/b +2/b:1\n"
	     "> c join h\nc: 1\nc: h 2/c +2/c:1\n"
	     "> d watch aa\nd: 1\nd: aa 1/d +1/d:1\nd: ring 1 2 3\n"
	     "> a names\na: 1: h 0/- aa 0/- g 0/- 27\na: 1\na: 9\n"
	     "> a all\na: 1: h 2/c aa 1/d g 1/a g 2/b 27\na: 1\na: 9\n"
	     "> a leave x\na: 1\n"
	     "> a say still\n"
	     "> b leave g\na: g 1/a -2/b:2\nb: 1\nb: g 1/a -2/b:2\n"
	     "> b leave h\nb: 12\n"
	     "> b members g\nb: 1 1/a\n"
	     "> c leave h\nc: 1\nc: h -2/c:2\n"
	     "> d finalize\nd: 1\n");
}

/* Seen on real daemons with one part each; what comes of a change between them with unmodified programs only. */
static void parts_are_void_when_the_group_changes(void **state)
{
	(void)state;
	told(2, STEP("start: all") WAIT,
	     "> 1 a\n"
	     "> 2 b\n"
	     "> 2 c\n"
	     "> a say 1out\na: 12\n"
	     "> a join g\na: 1\na: g 1/a +1/a:1\n"
	     "> b join g\na: g 1/a 2/b +2/b:1\nb: 1\nb: g 1/a 2/b +2/b:1\n"
	     "> a say 1one\na: 1\na: g 1/a says 1 of 30: one\nb: g 1/a says 1 of 30: one\n"
	     "> a say 2two\na: 1\na: g 1/a says 2 of 30: two\nb: g 1/a says 2 of 30: two\n"
	     "> a say 3six\na: 1\na: g 1/a says 3 of 30: six\nb: g 1/a says 3 of 30: six\n"
	     "> a say 1one\na: 1\na: g 1/a says 1 of 30: one\nb: g 1/a says 1 of 30: one\n"
	     "> c join h\nc: 1\nc: h 2/c +2/c:1\n"
	     "> a say 2two\na: 1\na: g 1/a says 2 of 30: two\nb: g 1/a says 2 of 30: two\n"
	     "> b leave g\na: g 1/a -2/b:2\nb: 1\nb: g 1/a -2/b:2\n"
	     "> a say 3six\na: 16\n"
	     "> a say 1one\na: 1\na: g 1/a says 1 of 30: one\nb: g 1/a says 1 of 30: one\n");
}

static void a_connection_joins_once(void **state)
{
	(void)state;
	told(1, STEP("start: all") WAIT,
	     "> 1 a\n"
	     "> a join g;a leave g\na: 1\na: 10\na: g 1/a +1/a:1\n"
	     "> a leave g\na: 1\na: g -1/a:2\n"
	     "> a join g\na: 14\n"
	     "> a join h\na: 10\n"
	     "> 1 a\n"
	     "> a join g\na: 14\n"
	     "> a join h\na: 1\na: h 1/a +1/a:1\n"
	     "> a end;1 a;a join h\na: 6\n"
	     "> a join h\na: 1\na: h 1/a +1/a:1\n");
}

static void refuses(struct programs *programs, uint32_t connection, unsigned char *request, size_t size, int error)
{
	const struct told *told;

	programs_ask(programs, connection, request, size);
	told = programs_read(programs, connection, OUT_REPLY);
	assert_non_null(told);
	assert_int_equal(wire_u32(told->bytes, 16), error);
}

static void bytes_without_sense_are_refused(void **state)
{
	struct programs programs;
	unsigned char request[168] = {0};
	uint32_t connection;

	(void)state;
	programs_open(&programs, 1, STEP("start: all") WAIT);
	play_until_step(&programs.play, 1);
	connection = programs_connect(&programs, 0, SERVICE_CPG);
	wire_set_u32(request, 16, 129); /* a name that is too long */
	for (uint32_t id = 0; id < 2; id++) {
		wire_set_u32(request, 0, id);
		refuses(&programs, connection, request, sizeof request, VQ_ERR_INVALID_PARAM);
	}
	wire_set_u32(request, 0, 13);
	refuses(&programs, connection, request, sizeof request, VQ_ERR_INVALID_PARAM);
	wire_set_u32(request, 16, 1);
	wire_set_u32(request, 0, 0);
	refuses(&programs, connection, request, sizeof request, VQ_OK);
	wire_set_u32(request, 0, 12); /* says of more bytes than there are */
	wire_set_u32(request, 40, UINT32_MAX);
	wire_set_u32(request, 48, 1);
	refuses(&programs, connection, request, sizeof request, VQ_ERR_INVALID_PARAM);
	wire_set_u32(request, 0, 6); /* no such iteration */
	refuses(&programs, connection, request, 24, VQ_ERR_BAD_HANDLE);
	wire_set_u32(request, 0, 9); /* memory that nobody has looked at */
	refuses(&programs, connection, request, 152, VQ_ERR_NOT_SUPPORTED);
	wire_set_u32(request, 0, 11);
	refuses(&programs, connection, request, 24, VQ_ERR_INVALID_PARAM);
	programs_close(&programs);
}

/* The library leaves the group as it was in memory, unless the list is of one. */
static void lists_of_all_groups_need_no_name(void **state)
{
	struct programs programs;
	unsigned char request[160] = {0};
	uint32_t connection;

	(void)state;
	programs_open(&programs, 1, STEP("start: all") WAIT);
	play_until_step(&programs.play, 1);
	connection = programs_connect(&programs, 0, SERVICE_CPG);
	wire_set_u32(request, 0, 5);
	wire_set_u32(request, 16, UINT32_MAX);
	for (uint32_t type = 1; type <= 3; type++) {
		wire_set_u32(request, 152, type);
		refuses(&programs, connection, request, sizeof request, type == 2 ? VQ_ERR_INVALID_PARAM : VQ_OK);
	}
	programs_close(&programs);
}

static void who_says_too_much_has_to_wait(void **state)
{
	static unsigned char request[(1u << 20) - 1024];
	const size_t text = sizeof request - 40;
	struct programs programs;
	uint32_t connection, came = 0;

	(void)state;
	programs_open(&programs, 2, STEP("start: all") WAIT WAIT);
	play_until_step(&programs.play, 1);
	connection = programs_connect(&programs, 0, SERVICE_CPG);
	wire_set_u32(request, 16, 1);
	programs_ask(&programs, connection, request, 168);
	wire_set_u32(request, 0, 2);
	wire_set_u32(request, 32, (uint32_t)text);
	for (uint32_t i = 0; i < 8; i++) {
		assert_int_equal(programs.cpg_held, i > 4);
		programs_ask(&programs, connection, request, sizeof request);
	}
	stage_run(&programs.play.stage);
	assert_false(programs.cpg_held);
	for (const struct told *told; (told = programs_read(&programs, connection, OUT_EVENT)) != NULL;)
		came += told->size == 184 + text;
	assert_int_equal(came, 8);
	programs_close(&programs);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(who_joins_and_leaves_is_told_and_answered),
		cmocka_unit_test(new_rings_change_groups),
		cmocka_unit_test(several_of_a_node_have_an_order),
		cmocka_unit_test(who_leaves_another_group_stays_on_the_lists),
		cmocka_unit_test(parts_are_void_when_the_group_changes),
		cmocka_unit_test(a_connection_joins_once),
		cmocka_unit_test(bytes_without_sense_are_refused),
		cmocka_unit_test(lists_of_all_groups_need_no_name),
		cmocka_unit_test(who_says_too_much_has_to_wait),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
