/* Nodes where no namespaces can be had: their programs run beside this machine's own. */
#ifndef SIM_MACHINE_UNISOLATED_NODES_H
#define SIM_MACHINE_UNISOLATED_NODES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

/* A folder, and a process that ends all that is left of the run when the caller has ended, however that came. */
bool plain_enter(char *why, size_t why_size);
void plain_leave(void);
const char *plain_folder(void);
pid_t plain_keeper(void);
/* Before the names of corosync's sockets on that node; every program there has it among its variables. */
/* Of all nodes. */
const char *plain_prefixes(void);
const char *plain_prefix(uint32_t node, char *room, size_t size);
/* Every process whose sockets have a prefix that begins so; returns when none is left. */
void plain_kill(const char *prefix);

#endif
