/* What the results of a campaign depend on, as votesim itself parses and finds it. */
#ifndef SIM_COMMAND_CAMPAIGN_INPUTS_H
#define SIM_COMMAND_CAMPAIGN_INPUTS_H

/* `votesim campaign --describe-inputs [OPTION OF SWARM]... [-- FILE]`: internal, for sim/search/campaign. */
#define CAMPAIGN_DESCRIBE "--describe-inputs"

/* Takes the words after CAMPAIGN_DESCRIBE, each option as one word, and prints one JSON object. The exit status. */
int campaign_describe_inputs(int count, char *const *words);

#endif
