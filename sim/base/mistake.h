/*
 * Telling what is wrong in a file: one message, for the mistake that stands
 * first in it.
 *
 * mistake() never returns: it leaves the part of the file that is being read.
 * Reading then goes on with the parts that do not depend on it. Of all mistakes
 * met the first one in the file is kept, and the others where somebody asks.
 */
#ifndef SIM_BASE_MISTAKE_H
#define SIM_BASE_MISTAKE_H

#include <setjmp.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/base/arena.h"
#include "sim/base/position.h"

struct escape {
	jmp_buf jump;
	struct escape *outer;
};

struct reading {
	struct arena arena;
	const char *path;       /* of the file that positions are in */
	const char *const *bases; /* the paths of the files that it extends, by position_file() - 1 */
	uint32_t parsed_file;   /* not 0: that base is being parsed, and its positions do not tell their file yet */
	struct position within; /* line not 0: that file is read for what stands there in another */
	const char *variant;    /* of the matrix; "" outside */
	const char *advice;     /* of the part being read: said behind every mistake in it; NULL: nothing */
	struct escape *escape;  /* innermost */
	bool failed;
	struct position first;       /* of the message kept */
	struct scenario_errors *all; /* NULL: nobody asks for more than the first */
	char *message;
	size_t message_size;
};

/* Of the file that the position is in. */
const char *reading_path_at(const struct reading *reading, struct position at);

/* `part`, and false when a mistake in it was told. */
bool attempt(struct reading *reading, void (*part)(void *context), void *context);

#if defined(__GNUC__)
__attribute__((format(printf, 3, 4)))
#endif
_Noreturn void
mistake(struct reading *reading, struct position at, const char *format, ...);
/* The same without a word: what is wrong follows from a mistake already told. */
_Noreturn void mistake_follows(struct reading *reading);
/* Like mistake(), but it returns if all errors are wanted: the caller then continues as if this one were corrected. */
__attribute__((format(printf, 3, 4))) void mistake_repaired(struct reading *reading, struct position at,
							    const char *format, ...);

/* Memory of the reading; a mistake when there is no more. */
void *take(struct reading *reading, size_t count, size_t size);
/* `list`, or a larger copy, with room for one more than `count` items. Only this function may allocate the list. */
void *take_doubled(struct reading *reading, void *list, size_t count, size_t size);
char *take_text(struct reading *reading, const char *text, size_t size);
/* Moves a string from the heap: `text` is freed. */
char *take_owned(struct reading *reading, char *text);
#if defined(__GNUC__)
__attribute__((format(printf, 2, 3)))
#endif
char *
take_format(struct reading *reading, const char *format, ...);

/* Bytes of a file in quotes, made printable and not too long. */
const char *quoted(struct reading *reading, const char *text, size_t size);

#endif
