/*
 * What stand-ins for agents ask of the simulator, and what they are told in their environment.
 *
 * A request is a line of words with one blank between them, and has one answer, a line, too. A connection may carry
 * several. NODE is the host's name. Who asks waits for as long as the answer takes: it comes when it is true.
 *
 *   log SECONDS COPIES NODE RESOURCE ACTION begins|ends STATUS      ok
 *       Start, stop, promote, demote and migration, each when it begins and when it ends, and a monitor that finds
 *       a resource dead; "check" when it finds one that is there and does not answer. COPIES: on how many nodes at
 *       once it may run, or be promoted. The same line without its first word goes to the file, where there is no
 *       socket.
 *   data NODE RESOURCE                                      unused|primary|newest|older
 *       What this promotable resource keeps there. older: a node in reach has a newer copy. Else, unused: no node has
 *       promoted it yet; primary: this one did so last; newest: another one did.
 *   reach NODE HOST                                         yes|no
 *       Does a ping to that host come back?
 *   nodes NODE                                              NODE NODE…
 *       All nodes of the cluster, up or down, as a switch or a hypervisor lists them.
 *   fence NODE AGENT POWER ACTION VICTIM                    ok|on|off|failed WORDS
 *       ACTION: on, off, reboot, status, monitor (VICTIM is "-" then). POWER: node, the device has no power when its
 *       node has none; own, it always has; disk, a message on a disk that all nodes read (sbd); fabric, it takes
 *       the storage away, and not the power; a node without storage can take it from nobody. A cut comes two seconds after the request, whatever becomes of who asked, and
 *       is answered then.
 *   quorum NODE yes|no SECONDS                              yes|no
 *       Answered when the node is quorate (yes) or is not (no), or after so many seconds, 0: never: with what it is then.
 *   storage NODE RESOURCE                                   yes|no
 *       The resource keeps its data on shared storage: does the node still reach that?
 *   reset NODE                                              ok
 *       The watchdog fires: the node goes down and starts again. Nobody may be left to hear the answer.
 */
#ifndef SIM_PROGRAMS_AGENT_AGENT_PROTOCOL_H
#define SIM_PROGRAMS_AGENT_AGENT_PROTOCOL_H

/* Names in the environment. */
#define AGENT_SOCKET "VOTESIM_AGENT_SOCKET"   /* path of the simulator's unix socket; default: beside the program */
#define AGENT_SOCKET_NAME "votesim"           /* there */
#define AGENT_LOG "VOTESIM_AGENT_LOG"         /* a file for the log, where there is no socket */
#define AGENT_REAL "VOTESIM_AGENT_REAL"       /* folder of real resource agents, by PROVIDER/TYPE, to run and watch */
#define AGENT_PLAYS "VOTESIM_AGENT=stand-in"  /* there are none: each is played */
#define AGENT_STORAGE "VOTESIM_AGENT_STORAGE" /* nodes can be cut off their storage */
#define AGENT_ORDERS \
	"VOTESIM_AGENT_ORDERS" /* a file of durations and failures: action_orders.c; default: beside the program */
#define AGENT_RUN "VOTESIM_AGENT_RUN"    /* folder for what runs; default AGENT_RUN_DEFAULT */
#define AGENT_RUN_DEFAULT "/run/votesim" /* gone when the node loses power */

#define AGENT_LINE_MAX 4096u /* bytes of a request or an answer */

#endif
