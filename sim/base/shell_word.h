/* Commands that people copy into a shell. */
#ifndef SIM_BASE_SHELL_WORD_H
#define SIM_BASE_SHELL_WORD_H

#include <stdio.h>

/* One word of a command: quoted when it has to be. */
void put_shell_word(FILE *file, const char *word);
/* The same as a string, which the caller frees. */
char *shell_word_copy(const char *word);

/* votesim as it was called, so that what is told to be typed works: "votesim", "./votesim". */
extern const char *program_called;
/* That and a command of votesim's: "./votesim run". */
void put_votesim(FILE *file, const char *command);
/* The same with these arguments, which end with NULL. The caller frees it. */
char *own_command_copy(const char *command, char *const *arguments);

#endif
