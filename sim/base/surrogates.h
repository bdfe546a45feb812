/*
 * JSON writes characters above U+FFFF as surrogate pairs: "\ud83c\udf89". The YAML library rejects those, but accepts
 * "\U0001f389". So each pair is rewritten in that form before parsing, followed by two marker characters. The markers
 * keep the column numbers unchanged, and record what is needed to restore the original spelling.
 */
#ifndef SIM_BASE_SURROGATES_H
#define SIM_BASE_SURROGATES_H

#include <stddef.h>

#define SURROGATES_SIZE 12u   /* bytes of an escaped pair */
#define SURROGATES_HIDDEN 18u /* bytes of its replacement */

/* If a pair starts at text[at], writes its replacement to `to` and returns true. */
bool surrogates_hide(const char *text, size_t size, size_t at, char to[SURROGATES_HIDDEN]);
/*
 * If the two markers start at text[at], returns their size in bytes, else 0. If `to` (of `used` bytes) ends in the
 * unparsed "\U" escape, replaces that escape with the original pair.
 */
size_t surrogates_restore(const char *text, size_t size, size_t at, char *to, size_t *used);

#endif
