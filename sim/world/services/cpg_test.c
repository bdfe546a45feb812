/*
 * Each transcript is what real daemons (corosync 3.1.7) sent to the same clients; the simulator must match it.
 * A line that starts with > is a command:
 *
 *   > 2 b          client b connects, or reconnects, on node 2; its pid is its letter
 *   > b join g     a request; several, separated by ;, are sent at once
 *   > next         run the next step of the scenario
 *
 * The other lines are what each client receives: a response as its cs_error_t; a confchg as the members, then those
 * that left (-) or joined (+) with the reason; a ring as its members; a message as group, sender and text.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "sim/world/services/fake_programs.h"
#include "sim/world/services/wire.h"

#define TEXT_MAX 16384

struct cpg_transcript {
	struct programs programs;
	uint32_t step;
	char names[16]; /* of clients, and their connections */
	uint32_t connections[16];
	uint32_t count;
	char text[TEXT_MAX]; /* the transcript so far */
	size_t used;
};

static void append(struct cpg_transcript *transcript, const char *format, ...)
{
	va_list list;

	va_start(list, format);
	transcript->used +=
		(size_t)vsnprintf(transcript->text + transcript->used, TEXT_MAX - transcript->used, format, list);
	va_end(list);
	assert_true(transcript->used < TEXT_MAX);
}

/* Returns transcript->count if there is no such client. */
static uint32_t find(const struct cpg_transcript *transcript, char name)
{
	uint32_t client = 0;

	while (client < transcript->count && transcript->names[client] != name)
		client++;
	return client;
}

/* ---- requests ---- */

static void write_group(unsigned char *request, const char *name)
{
	wire_set_u32(request, 16, (uint32_t)strlen(name));
	memcpy(request + 24, name, strlen(name));
}

static void send_request(struct cpg_transcript *transcript, uint32_t client, uint32_t id, unsigned char *request,
			 size_t size)
{
	wire_set_u32(request, 0, id);
	wire_set_u32(request, 8, (uint32_t)size);
	programs_request(&transcript->programs, transcript->connections[client], request, size);
}

/* A leading digit makes the text a fragment: 1 first, 2 middle, 3 last. */
static void multicast(struct cpg_transcript *transcript, uint32_t client, const char *text)
{
	unsigned char request[256] = {0};
	uint32_t size = (uint32_t)strlen(text), fragment = *text >= '1' && *text <= '3' ? (uint32_t)(*text - '0') : 0;

	if (fragment) {
		wire_set_u32(request, 32, 30);
		wire_set_u32(request, 40, size - 1);
		wire_set_u32(request, 48, fragment);
		memcpy(request + 56, text + 1, size - 1);
		send_request(transcript, client, 12, request, 56 + size - 1);
		return;
	}
	wire_set_u32(request, 32, size);
	memcpy(request + 40, text, size);
	send_request(transcript, client, 2, request, 40 + size);
}

static void iterate(struct cpg_transcript *transcript, uint32_t client, uint32_t type, const char *group)
{
	unsigned char request[160] = {0};
	const struct client_output *output;
	uint64_t number;

	write_group(request, group);
	wire_set_u32(request, 152, type);
	send_request(transcript, client, 5, request, 160);
	output = programs_read(&transcript->programs, transcript->connections[client], OUT_REPLY);
	number = wire_u64(output->bytes, 24);
	append(transcript, "%c: %u:", transcript->names[client], wire_u32(output->bytes, 16));
	do {
		memset(request, 0, sizeof request);
		wire_set_u64(request, 16, number);
		send_request(transcript, client, 6, request, 24);
		output = programs_read(&transcript->programs, transcript->connections[client], OUT_REPLY);
		assert_int_equal(output->size, 168);
		if (wire_u32(output->bytes, 16) == VQ_OK)
			append(transcript, " %s %u/%c", (const char *)output->bytes + 32,
			       wire_u32(output->bytes, 160),
			       wire_u32(output->bytes, 164) ? (int)wire_u32(output->bytes, 164) : '-');
	} while (wire_u32(output->bytes, 16) == VQ_OK);
	append(transcript, " %u\n", wire_u32(output->bytes, 16));
	send_request(transcript, client, 7, request, 24);
	send_request(transcript, client, 7, request, 24);
}

static void act(struct cpg_transcript *transcript, char name, const char *verb, const char *argument)
{
	unsigned char request[168] = {0};
	uint32_t client = find(transcript, name);

	assert_true(client < transcript->count);
	write_group(request, argument);
	wire_set_u32(request, 152, (uint32_t)name);
	if (strcmp(verb, "join") == 0)
		send_request(transcript, client, 0, request, 168);
	else if (strcmp(verb, "watch") == 0) {
		wire_set_u32(request, 160, 1);
		send_request(transcript, client, 0, request, 168);
	} else if (strcmp(verb, "leave") == 0)
		send_request(transcript, client, 1, request, 160);
	else if (strcmp(verb, "members") == 0)
		send_request(transcript, client, 3, request, 152);
	else if (strcmp(verb, "say") == 0)
		multicast(transcript, client, argument);
	else if (strcmp(verb, "all") == 0)
		iterate(transcript, client, 3, argument);
	else if (strcmp(verb, "names") == 0)
		iterate(transcript, client, 1, argument);
	else if (strcmp(verb, "group") == 0)
		iterate(transcript, client, 2, argument);
	else if (strcmp(verb, "finalize") == 0)
		send_request(transcript, client, 8, request, 16);
	else if (strcmp(verb, "end") == 0)
		programs_disconnect(&transcript->programs, transcript->connections[client]);
	else
		fail_msg("%s", verb);
}

/* ---- responses and events ---- */

static void write_processes(struct cpg_transcript *transcript, const struct client_output *output, size_t at,
			    uint32_t count, const char *sign)
{
	for (uint32_t i = 0; i < count; i++, at += 24) {
		append(transcript, " %s%u/%c", sign, wire_u32(output->bytes, at),
		       (int)wire_u32(output->bytes, at + 8));
		if (*sign)
			append(transcript, ":%u", wire_u32(output->bytes, at + 16));
		else
			assert_int_equal(wire_u32(output->bytes, at + 16), 0);
	}
}

static void write_event(struct cpg_transcript *transcript, const struct client_output *output)
{
	const unsigned char *bytes = output->bytes;
	uint32_t id = wire_u32(bytes, 0), members = output->size >= 164 ? wire_u32(bytes, 160) : 0, joined, left;

	assert_int_equal(wire_u32(bytes, 8), output->size);
	if (id == 4) {
		joined = wire_u32(bytes, 168);
		left = wire_u32(bytes, 176);
		assert_int_equal(output->size, 184 + 24 * (members + joined + left));
		append(transcript, "%s", (const char *)bytes + 32);
		write_processes(transcript, output, 184, members, "");
		write_processes(transcript, output, 184 + 24 * members, left, "-");
		write_processes(transcript, output, 184 + 24 * (members + left), joined, "+");
	} else if (id == 5) {
		assert_int_equal(output->size, 184 + members);
		append(transcript, "%s %u/%c says %.*s", (const char *)bytes + 32, wire_u32(bytes, 168),
		       (int)wire_u32(bytes, 176), (int)members, (const char *)bytes + 184);
	} else if (id == 17) {
		assert_int_equal(output->size, 200 + wire_u32(bytes, 168));
		append(transcript, "%s %u/%c says %u of %u: %.*s", (const char *)bytes + 32, wire_u32(bytes, 176),
		       (int)wire_u32(bytes, 184), wire_u32(bytes, 192), members, (int)wire_u32(bytes, 168),
		       (const char *)bytes + 200);
	} else {
		assert_int_equal(id, 13);
		assert_int_equal(output->size, 48 + 4 * wire_u32(bytes, 40));
		append(transcript, "ring");
		for (uint32_t i = 0; i < wire_u32(bytes, 40); i++)
			append(transcript, " %u", wire_u32(bytes, 44 + 4 * i));
	}
}

static void write_outputs(struct cpg_transcript *transcript)
{
	const struct client_output *output;

	for (uint32_t i = 0; i < transcript->count; i++) {
		while ((output = programs_read(&transcript->programs, transcript->connections[i], OUT_REPLY)) !=
		       NULL) {
			append(transcript, "%c: %u", transcript->names[i], wire_u32(output->bytes, 16));
			if (output->size == 9248)
				write_processes(transcript, output, 32, wire_u32(output->bytes, 24), "");
			append(transcript, "\n");
		}
		while ((output = programs_read(&transcript->programs, transcript->connections[i], OUT_EVENT)) !=
		       NULL) {
			append(transcript, "%c: ", transcript->names[i]);
			write_event(transcript, output);
			append(transcript, "\n");
		}
	}
}

/* ---- running a transcript ---- */

static void settle(struct cpg_transcript *transcript)
{
	struct world_view view = world_view(transcript->programs.play.world);

	while (!view.settled(view.world))
		assert_true(stage_advance(&transcript->programs.play.stage));
}

/* Each step of the scenario is followed by a wait. */
static void next(struct cpg_transcript *transcript)
{
	transcript->step += 2;
	play_until_step(&transcript->programs.play, transcript->step - 1);
}

/* Replaces an earlier client with the same name. */
static void connect(struct cpg_transcript *transcript, char name, uint32_t node)
{
	uint32_t client = find(transcript, name);

	transcript->names[client] = name;
	transcript->connections[client] = programs_connect(&transcript->programs, node, SERVICE_CPG);
	transcript->count += client == transcript->count;
}

static void do_line(struct cpg_transcript *transcript, char *line)
{
	for (char *rest, *words = strtok_r(line, ";", &rest); words; words = strtok_r(NULL, ";", &rest)) {
		char verb[16] = "", argument[64] = "", name;

		if (strcmp(words, "next") == 0) {
			next(transcript);
		} else if (*words >= '1' && *words <= '9') {
			connect(transcript, words[2], (uint32_t)(*words - '1'));
		} else {
			assert_true(sscanf(words, " %c %15s %63s", &name, verb, argument) >= 2);
			act(transcript, name, verb, argument);
		}
	}
	settle(transcript);
	write_outputs(transcript);
}

static void check_transcript(uint32_t nodes, const char *steps, const char *lines)
{
	struct cpg_transcript transcript = {0};
	char line[128];

	programs_open(&transcript.programs, nodes, steps);
	next(&transcript);
	for (const char *at = strstr(lines, "> "); at; at = strstr(at + 1, "> ")) {
		(void)snprintf(line, sizeof line, "%.*s", (int)strcspn(at + 2, "\n"), at + 2);
		append(&transcript, "> %s\n", line);
		do_line(&transcript, line);
	}
	assert_string_equal(transcript.text, lines);
	programs_close(&transcript.programs);
}

#define WAIT STEP("wait: 1s")

static void joins_leaves_and_messages(void **)
{
	check_transcript(
		3, STEP("start: all") WAIT STEP("crash: 3") WAIT STEP("start: 3") WAIT STEP("stop: 2") WAIT,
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

static void new_rings_change_groups(void **)
{
	check_transcript(
		3,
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

static void order_of_several_members_on_one_node(void **)
{
	check_transcript(
		3,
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

static void leaving_the_wrong_group_keeps_the_membership(void **)
{
	check_transcript(3, STEP("start: all") WAIT,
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

/* Seen on real daemons one fragment at a time; a change between fragments was seen only with unmodified programs. */
static void membership_change_aborts_a_fragmented_message(void **)
{
	check_transcript(2, STEP("start: all") WAIT,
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

static void a_connection_joins_once(void **)
{
	check_transcript(1, STEP("start: all") WAIT,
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

static void assert_status(struct programs *programs, uint32_t connection, unsigned char *request, size_t size,
			  int error)
{
	const struct client_output *output;

	programs_request(programs, connection, request, size);
	output = programs_read(programs, connection, OUT_REPLY);
	assert_non_null(output);
	assert_int_equal(wire_u32(output->bytes, 16), error);
}

static void malformed_requests_are_rejected(void **)
{
	struct programs programs;
	unsigned char request[168] = {0};
	uint32_t connection;

	programs_open(&programs, 1, STEP("start: all") WAIT);
	play_until_step(&programs.play, 1);
	connection = programs_connect(&programs, 0, SERVICE_CPG);
	wire_set_u32(request, 16, 129); /* a name that is too long */
	for (uint32_t id = 0; id < 2; id++) {
		wire_set_u32(request, 0, id);
		assert_status(&programs, connection, request, sizeof request, VQ_ERR_INVALID_PARAM);
	}
	wire_set_u32(request, 0, 13);
	assert_status(&programs, connection, request, sizeof request, VQ_ERR_INVALID_PARAM);
	wire_set_u32(request, 16, 1);
	wire_set_u32(request, 0, 0);
	assert_status(&programs, connection, request, sizeof request, VQ_OK);
	wire_set_u32(request, 0, 12); /* claims more bytes than it has */
	wire_set_u32(request, 40, UINT32_MAX);
	wire_set_u32(request, 48, 1);
	assert_status(&programs, connection, request, sizeof request, VQ_ERR_INVALID_PARAM);
	wire_set_u32(request, 0, 6); /* no such iteration */
	assert_status(&programs, connection, request, 24, VQ_ERR_BAD_HANDLE);
	wire_set_u32(request, 0, 9); /* did not pass through cpg_memory_fill() */
	assert_status(&programs, connection, request, 152, VQ_ERR_NOT_SUPPORTED);
	wire_set_u32(request, 0, 11);
	assert_status(&programs, connection, request, 24, VQ_ERR_INVALID_PARAM);
	programs_close(&programs);
}

/* libcpg leaves the group uninitialized unless it iterates over one group. */
static void iterating_all_groups_needs_no_name(void **)
{
	struct programs programs;
	unsigned char request[160] = {0};
	uint32_t connection;

	programs_open(&programs, 1, STEP("start: all") WAIT);
	play_until_step(&programs.play, 1);
	connection = programs_connect(&programs, 0, SERVICE_CPG);
	wire_set_u32(request, 0, 5);
	wire_set_u32(request, 16, UINT32_MAX);
	for (uint32_t type = 1; type <= 3; type++) {
		wire_set_u32(request, 152, type);
		assert_status(&programs, connection, request, sizeof request,
			      type == 2 ? VQ_ERR_INVALID_PARAM : VQ_OK);
	}
	programs_close(&programs);
}

static void flow_control_holds_a_fast_sender(void **)
{
	static unsigned char request[(1u << 20) - 1024];
	const size_t text = sizeof request - 40;
	struct programs programs;
	uint32_t connection, delivered = 0;

	programs_open(&programs, 2, STEP("start: all") WAIT WAIT);
	play_until_step(&programs.play, 1);
	connection = programs_connect(&programs, 0, SERVICE_CPG);
	wire_set_u32(request, 16, 1);
	programs_request(&programs, connection, request, 168);
	wire_set_u32(request, 0, 2);
	wire_set_u32(request, 32, (uint32_t)text);
	for (uint32_t i = 0; i < 8; i++) {
		assert_int_equal(programs.cpg_held, i > 4);
		programs_request(&programs, connection, request, sizeof request);
	}
	stage_run(&programs.play.stage);
	assert_false(programs.cpg_held);
	for (const struct client_output *output; (output = programs_read(&programs, connection, OUT_EVENT)) != NULL;)
		delivered += output->size == 184 + text;
	assert_int_equal(delivered, 8);
	programs_close(&programs);
}

#define PAUSE_STEPS STEP("start: all") STEP("pause: 2") STEP("{resume: 2, after: 2s}")

/* A new connection waits for the ring to deliver a join, and the ring waits for a paused node. */
static void connections_wait_for_a_halted_ring_with_few_events(void **)
{
	static const char *const steps[] = {
		PAUSE_STEPS,
		PAUSE_STEPS "network: {latency: 0s}\n",
	};

	for (size_t i = 0; i < countof(steps); i++) {
		unsigned char join[168] = {0};
		struct programs programs;
		uint32_t last = 0, events = 0;
		uint64_t began_ns;

		programs_open(&programs, 2, steps[i]);
		play_until_step(&programs.play, 1);
		began_ns = world_now_ns(programs.play.world);
		wire_set_u32(join, 16, 1);
		programs_request(&programs, programs_connect(&programs, 0, SERVICE_CPG), join, sizeof join);
		for (uint32_t waiting = 0; waiting < 9; waiting++)
			last = programs_begin_connect(&programs, 0, SERVICE_CPG);
		while (!programs_read(&programs, last, OUT_ACCEPT)) {
			assert_true(stage_advance(&programs.play.stage));
			assert_true(++events < 10000);
		}
		assert_true(world_now_ns(programs.play.world) - began_ns > 1000 * SCENARIO_MS);
		programs_close(&programs);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(joins_leaves_and_messages),
		cmocka_unit_test(new_rings_change_groups),
		cmocka_unit_test(order_of_several_members_on_one_node),
		cmocka_unit_test(leaving_the_wrong_group_keeps_the_membership),
		cmocka_unit_test(membership_change_aborts_a_fragmented_message),
		cmocka_unit_test(a_connection_joins_once),
		cmocka_unit_test(malformed_requests_are_rejected),
		cmocka_unit_test(iterating_all_groups_needs_no_name),
		cmocka_unit_test(flow_control_holds_a_fast_sender),
		cmocka_unit_test(connections_wait_for_a_halted_ring_with_few_events),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
