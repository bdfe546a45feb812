/* Lists the files and builds that a campaign's results depend on, as votesim itself parses and finds them. */
#ifndef SIM_COMMAND_SEARCH_CAMPAIGN_INPUTS_H
#define SIM_COMMAND_SEARCH_CAMPAIGN_INPUTS_H

/* `votesim campaign --describe-inputs [OPTION OF SWARM]... [-- FILE]`: internal, for sim/search/campaign. */
#define CAMPAIGN_DESCRIBE "--describe-inputs"

/*
 * Takes the arguments after CAMPAIGN_DESCRIBE, each option as one word, and prints one JSON object. Returns the exit
 * status.
 */
int campaign_describe_inputs(int count, char *const *words);

#endif
