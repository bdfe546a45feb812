/* Texts in UTF-16, as editors and shells of Windows save them. */
#ifndef SIM_BASE_UTF16_H
#define SIM_BASE_UTF16_H

#include <stdbool.h>
#include <stddef.h>

/* Does it begin with the mark of UTF-16? */
bool utf16_is_marked(const char *text, size_t size);
/* Is every other byte 0 at its beginning, as in Latin text without a mark? */
bool utf16_is_likely(const char *text, size_t size);
/*
 * A marked text as UTF-8, NUL-terminated beyond *to_size, to be freed; its mark becomes that of UTF-8. NULL: it is none, or
 * there is no memory.
 */
char *utf16_to_utf8(const char *text, size_t size, size_t *to_size);
/* The reverse, for valid UTF-8. The caller frees it. */
char *utf16_from_utf8(const char *text, bool little, size_t *to_size);

#endif
