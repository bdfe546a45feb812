/* Classifies the bytes of a C or C++ source, for syntax highlighting. */
#ifndef SIM_REPORT_CODE_C_SYNTAX_H
#define SIM_REPORT_CODE_C_SYNTAX_H

#include <stdint.h>

enum c_token { C_PLAIN, C_COMMENT, C_STRING, C_KEYWORD, C_NUMBER, C_DIRECTIVE };

/* An enum c_token for each byte; the caller frees them. A file with the extension of another language is all plain. */
uint8_t *c_syntax_classify(const char *path, const char *source);

#endif
