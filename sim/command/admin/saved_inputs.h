/* The corosync.conf and the cib.xml that the scenarios of `explore --cib --save` refer to. */
#ifndef SIM_COMMAND_ADMIN_SAVED_INPUTS_H
#define SIM_COMMAND_ADMIN_SAVED_INPUTS_H

/*
 * Writes both files, or neither. It refreshes an unedited cib.xml, also in a fresh checkout, but does not replace the
 * files of another cluster. Returns 0, or EXIT_USAGE after a message.
 */
int saved_inputs_write(const char *directory, const char *conf_text, const char *cib_text);

#endif
