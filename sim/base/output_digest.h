/*
 * votesim recognizes a file that it wrote by an extended attribute with the digest of the content. Where that is lost,
 * as in a copy, the file counts as the user's.
 */
#ifndef SIM_BASE_OUTPUT_DIGEST_H
#define SIM_BASE_OUTPUT_DIGEST_H

#include <stddef.h>

#define OUTPUT_DIGEST_SIZE 17u

enum output_mark { OUTPUT_UNMARKED, OUTPUT_UNCHANGED, OUTPUT_EDITED };

void output_digest(const char *text, size_t size, char digest[OUTPUT_DIGEST_SIZE]);
/*
 * Reads a regular file, without making it an input, and compares it with the digest in that attribute, if any. Returns its
 * content, NUL-terminated, for the caller to free; NULL: it cannot be read, or is too large for an output.
 */
char *output_digest_read(const char *path, const char *attribute, size_t *size, enum output_mark *mark);

#endif
