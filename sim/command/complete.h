/* Candidates for the next word of a command line, for the shell scripts in sim/command/completion. */
#ifndef SIM_COMMAND_COMPLETE_H
#define SIM_COMMAND_COMPLETE_H

/*
 * Prints one candidate per line: the commands if there are no words yet; after an option, its values (nothing for
 * files and numbers); otherwise the command's options. `words` are the arguments before the one being typed.
 */
void complete(char **words, int count);

#endif
