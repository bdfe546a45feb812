/* The word that somebody meant, and several words as one text. */
#ifndef SIM_BASE_NEAREST_WORD_H
#define SIM_BASE_NEAREST_WORD_H

#include <stdint.h>

/* The word nearest to `text` (letters changed, left out, added or swapped; case
 * does not count), the first of equally near ones; when none is near, the only one
 * that is a part of it or that it is a part of, cut at underscores; else NULL. */
const char *nearest_word(const char *text, const char *const *words, uint32_t count);
/* Stricter, for vocabularies of short English words, where two edits make another word. A tie gives NULL. */
const char *nearest_typo(const char *text, const char *const *words, uint32_t count);
/* "a, b or c" with ", " between words and " or " before the last; the caller frees it. */
char *joined_words(const char *const *words, uint32_t count, const char *between, const char *last);

#endif
