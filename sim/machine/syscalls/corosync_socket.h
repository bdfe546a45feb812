/*
 * A client's socket to the simulated corosync carries one wake-up byte for each request and event. A real daemon
 * serves it while the client runs, but votesim otherwise acts only when all threads are blocked. These functions let it
 * act within a turn, so that the client never notices the capacity of the socket.
 */
#ifndef SIM_MACHINE_SYSCALLS_COROSYNC_SOCKET_H
#define SIM_MACHINE_SYSCALLS_COROSYNC_SOCKET_H

/* Each is for a transfer of one byte, and ignores other sockets. */
void corosync_socket_after_send(long fd);
void corosync_socket_after_receive(long fd);
/* After EAGAIN. True: try again. */
bool corosync_socket_drain(long fd);

#endif
