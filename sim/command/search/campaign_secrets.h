/* Makes the copies of a campaign's files that may leave this host. */
#ifndef SIM_COMMAND_SEARCH_CAMPAIGN_SECRETS_H
#define SIM_COMMAND_SEARCH_CAMPAIGN_SECRETS_H

/*
 * `votesim campaign --remove-secrets KIND=PATH...`: internal, for sim/search/campaign. KIND is conf, cib, or file if the
 * content decides.
 */
#define CAMPAIGN_REMOVE_SECRETS "--remove-secrets"

/*
 * Takes the arguments after CAMPAIGN_REMOVE_SECRETS, and prints a line for each: "-" for a file of another kind, else
 * "conf", "cib" or "cib-with-passwords", a space, and the copy in hexadecimal. Returns the exit status.
 */
int campaign_remove_secrets(int count, char *const *words);

#endif
