/*
 * An expectation on callbacks can name a program. It then gets a client with `is_program`, of the same name and node,
 * which stands for all its connections and makes no call.
 */
#ifndef SIM_SCENARIO_PROGRAM_CLIENTS_H
#define SIM_SCENARIO_PROGRAM_CLIENTS_H

#include "sim/scenario/scenario.h"

/* Its key under `programs`, which all its instances share. */
const char *program_declared_name(const struct scenario_program *program);
bool program_is_named(const struct scenario_program *program, const char *name);
/* 1 + the program that the client stands for; 0: none. */
uint32_t client_program_plus_one(const struct scenario *scenario, uint32_t client);
/* The client by which expectations name this connection: that of its program if there is one, or else itself. */
uint32_t expected_client(const struct scenario *scenario, uint32_t connection, uint32_t program_plus_one);

/* What precedes its name: "client app", but "the client". */
const char *client_noun(const struct scenario_client *client);

/* What only one library reports in a callback. Which a program uses is known only when it runs. */
struct library_field {
	const char *name; /* NULL ends the table */
	enum client_library library;
	uint32_t kinds, given; /* a bit for each kind of callback; enum pattern_field */
};
extern const struct library_field library_fields[];

#endif
