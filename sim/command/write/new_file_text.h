/* The text of a file that `votesim new` writes. */
#ifndef SIM_COMMAND_WRITE_NEW_FILE_TEXT_H
#define SIM_COMMAND_WRITE_NEW_FILE_TEXT_H

/* Formats a generated scenario, and puts the line before it that names the schema for editors. Frees `scenario`; the
 * caller frees the result. `path` leads to its corosync_conf. */
char *new_file_text(char *scenario, const char *path);
/* The text after that line, which depends on the installation. */
const char *without_schema_line(const char *text);

#endif
