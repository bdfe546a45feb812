/* Saves the scenario of a session, without replacing a file of the user's (sim/stage/file_guard.h). */
#ifndef SIM_LIBRARY_SESSION_FILE_H
#define SIM_LIBRARY_SESSION_FILE_H

/* Both return NULL, or why nothing was saved, valid until the next call. errno is then set; EEXIST after a refusal. */
const char *session_file_save(const char *text, const char *path);
/* The name is a hash of the text. Creates the directory if necessary. */
const char *session_file_save_in(const char *text, const char *directory);

#endif
