/* `init` writes a file that is committed, so nothing in it may come from a variable of the environment. */
#ifndef SIM_PROBE_INHERITED_VALUES_H
#define SIM_PROBE_INHERITED_VALUES_H

/* Overwrites each value of a variable in the text with control characters, which no part of a role's line may have. */
void inherited_values_mask(char *text);
/* The name of a variable that looks like a secret, and whose value is in the text; NULL: none. The caller frees it. */
char *inherited_secret_in(const char *text);

#endif
