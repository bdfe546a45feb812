/*
 * The protocol between the stub agent and the simulator, and the stub agent's environment.
 *
 * A request is one line of words separated by single spaces, and gets one line in response. A connection may carry
 * several requests. NODE is the caller's host name. The caller blocks until the response arrives.
 *
 *   log SECONDS INSTANCES NODE RESOURCE ACTION begins|ends STATUS   -> ok
 *       Sent before and after a start, stop, promote, demote or migration. ACTION is "monitor" if the resource was
 *       found stopped, and "check" if it was found running but failed. INSTANCES is the number of nodes on which it
 *       may run, or be promoted. Without a socket, the line goes to AGENT_LOG, minus its first word.
 *   data NODE RESOURCE                                              -> older|unused|primary|newest
 *       The state of a promotable resource's data on this node. older: a reachable node has newer data. Otherwise,
 *       unused: never promoted; primary: last promoted here; newest: last promoted elsewhere.
 *   nodes NODE                                                      -> NODE NODE...
 *       All cluster nodes, up or down, as a power switch or hypervisor lists them.
 *   fence NODE AGENT POWER ACTION VICTIM                            -> ok|on|off|failed MESSAGE
 *       ACTION is on, off, reboot, status or monitor (whose VICTIM is "-"). POWER is the kind of device:
 *         node    shares the victim's power supply
 *         own     has a separate power supply
 *         disk    writes a message to a shared disk (sbd)
 *         fabric  cuts off storage, not power; a node that is cut off cannot fence others
 *       Fencing takes effect, and is confirmed, two seconds after the request, even if the caller has died.
 *       A disk takes one second more, until the victim reads the message.
 *   health NODE yes|no SECONDS                                      -> yes|no
 *       Blocks until the node is healthy (yes) or unhealthy (no) in sbd's sense, at most SECONDS (0: no limit).
 *       The response is its state at that time.
 *   storage NODE RESOURCE                                           -> yes|no
 *       Whether the node can reach the shared storage that the resource needs.
 *   reset NODE                                                      -> ok
 *       The watchdog fires and reboots the node. The caller may not live to see the response.
 */
#ifndef SIM_PROGRAMS_AGENT_AGENT_PROTOCOL_H
#define SIM_PROGRAMS_AGENT_AGENT_PROTOCOL_H

/* Environment variables. */
#define AGENT_SOCKET "VOTESIM_AGENT_SOCKET"      /* the simulator's Unix socket; default: next to the program */
#define AGENT_SOCKET_NAME "votesim"              /* its default name */
#define AGENT_LOG "VOTESIM_AGENT_LOG"            /* log file, used if there is no socket */
#define AGENT_REAL "VOTESIM_AGENT_REAL"          /* directory of real resource agents (PROVIDER/TYPE) to wrap */
#define AGENT_REAL_NAME "agents"                 /* its default, next to the program, if that exists */
#define AGENT_ALL_STUBS "VOTESIM_AGENT=stand-in" /* set instead of AGENT_REAL: all agents are stubs */
#define AGENT_STORAGE "VOTESIM_AGENT_STORAGE"    /* set if the cluster has fabric fencing */
#define AGENT_SBD_DISTRUSTS "VOTESIM_AGENT_SBD"  /* set if sbd distrusts the quorum device from the start */
#define AGENT_OVERRIDES "VOTESIM_AGENT_ORDERS"   /* see action_overrides.c; default: next to the program */
#define AGENT_RUN "VOTESIM_AGENT_RUN"            /* state directory; default: AGENT_RUN_DEFAULT */
#define AGENT_RUN_DEFAULT "/run/votesim"         /* lost when the node loses power */

#define AGENT_LINE_MAX 4096u /* bytes in a request or response */

#endif
