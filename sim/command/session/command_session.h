/* `votesim --session`: see README.md. */
#ifndef SIM_COMMAND_SESSION_COMMAND_SESSION_H
#define SIM_COMMAND_SESSION_COMMAND_SESSION_H

/* argv[0] is --session, and argv[1] the version of the protocol. */
int command_session(int argc, char **argv);

#endif
