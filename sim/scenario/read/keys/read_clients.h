/* The clients of a scenario: made at first use, known by node and name. */
#ifndef SIM_SCENARIO_READ_CLIENTS_H
#define SIM_SCENARIO_READ_CLIENTS_H

#include "sim/scenario/read/reader.h"

#define CLIENT_DEFAULT_NAME "client"

/* The client that a library call's mapping names, made when it is new. */
uint32_t client_use(struct reader *reader, const struct fields *fields, enum verb call);
/* The value of the key `library`. */
enum client_library read_library(struct reader *reader, const struct field *library);
/* The one that must have been used before. */
uint32_t client_known(struct reader *reader, const struct fields *fields);
/* The clients that a key of `callbacks` stands for: `name@node`, `name@group` or `name`. */
struct index_list clients_named(struct reader *reader, const struct tree *key);
/* corosync-qdevice of a node: no step calls in its name. */
void client_add_device(struct reader *reader, uint32_t node, struct position at);
/* A place for a client that a later step creates on this node. */
void client_add_spare(struct reader *reader, uint32_t node);
/* What stands for the `number`th connection of real programs to this library at a node. */
void client_add_real(struct reader *reader, uint32_t node, enum client_library library, uint32_t number);

#endif
