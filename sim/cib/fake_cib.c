/* cib_read() takes a path, so the text goes through a memfd. */
#include "sim/cib/fake_cib.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cmocka.h>

static void read_and_check(void *context)
{
	struct fake_cib *fake = context;

	cib_read(&fake->reading, fake->path, &fake->cib);
	if (fake->rewrites)
		cib_rewrite(&fake->reading, &fake->cib, fake->nodes, 2);
	if (fake->check != NULL)
		fake->check(fake);
}

void fake_cib_try(struct fake_cib *fake, const char *text, size_t size)
{
	int file = memfd_create("cib.xml", MFD_CLOEXEC);
	char path[64];

	assert_true(file >= 0);
	assert_int_equal(write(file, text, size), size);
	(void)snprintf(path, sizeof(path), "/proc/self/fd/%d", file);
	fake->path = path;
	fake->message[0] = '\0';
	fake->reading = (struct reading){
		.path = "cib.xml", .variant = "", .message = fake->message, .message_size = sizeof(fake->message)};
	if (fake->nodes[0].id == 0) {
		fake->nodes[0] = (struct cib_node){1, "alfa"};
		fake->nodes[1] = (struct cib_node){2, "bravo"};
	}
	(void)attempt(&fake->reading, read_and_check, fake);
	arena_free(fake->reading.arena.blocks);
	(void)close(file);
}

void fake_cib_read(const char *text, void (*check)(struct fake_cib *fake))
{
	struct fake_cib fake = {.check = check};

	fake_cib_try(&fake, text, strlen(text));
	assert_string_equal(fake.message, "");
}

void fake_cib_rewrite(const char *text, void (*check)(struct fake_cib *fake))
{
	struct fake_cib fake = {.check = check, .rewrites = true};

	fake_cib_try(&fake, text, strlen(text));
	assert_string_equal(fake.message, "");
}

char *fake_cib_written(const struct cib *cib)
{
	char *text = NULL, *end;
	size_t size = 0;
	FILE *to = open_memstream(&text, &size);

	assert_non_null(to);
	cib_write(to, cib->root);
	assert_int_equal(fclose(to), 0);
	end = text;
	for (const char *at = text; *at != '\0'; at++)
		if (*at != '\n')
			*end++ = *at;
	*end = '\0';
	return text;
}

const struct cib_note *fake_cib_note(const struct cib *cib, const char *code)
{
	for (uint32_t i = 0; i < cib->note_count; i++)
		if (strcmp(cib->notes[i].code, code) == 0)
			return &cib->notes[i];
	fail_msg("no note with code %s", code);
	return NULL;
}
