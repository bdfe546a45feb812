/*
 * The commands of votesim, one function each: arguments after the command's name,
 * exit status returned (0 held, 1 failed, 2 bad usage or input, 3 internal).
 */
#ifndef SIM_COMMAND_COMMANDS_H
#define SIM_COMMAND_COMMANDS_H

#include <stdio.h>
#include <stdbool.h>
#include <stdint.h>

#include "sim/base/printable.h"

struct run_options;
struct run_result;

enum { EXIT_HELD = 0, EXIT_FAILED = 1, EXIT_USAGE = 2 };

int command_init(int argc, char **argv);
int command_test(int argc, char **argv);
int command_run(int argc, char **argv);
int command_check(int argc, char **argv);
int command_lint(int argc, char **argv);
int command_rules(int argc, char **argv);
int command_fmt(int argc, char **argv);
int command_new(int argc, char **argv);
int command_diagnose(int argc, char **argv);
int command_record(int argc, char **argv);
int command_explore(int argc, char **argv);
int command_swarm(int argc, char **argv);
int command_campaign(int argc, char **argv);
int command_shrink(int argc, char **argv);
int command_explain(int argc, char **argv);
int command_replay(int argc, char **argv);
int command_exec(int argc, char **argv);
int command_coverage(int argc, char **argv);
int command_probe(int argc, char **argv);
int command_doctor(int argc, char **argv);
int command_bench(int argc, char **argv);

extern const char *current_command; /* NULL until main() has found it */
/* "votesim: WHAT" and how to get help, on standard error; EXIT_USAGE. */
int usage_error(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* A line on standard error, as put_printable_first() escapes it; EXIT_USAGE. */
int input_error(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* "cannot write PATH", with errno's words or why output_open() has refused it; EXIT_USAGE. */
int cannot_write(const char *path);
/* Write a scenario that was made to a file ("-", NULL: to standard output), over one that is there only with force.
 * EXIT_HELD or EXIT_USAGE. */
int put_made(const char *path, bool force, const char *text);
/* For a command with one run: the status that `run` would give. */
int status_of_run(const struct run_result *result);
/* The value of --seed. 0, or what usage_error() gives. */
int take_seed(const char *text, struct run_options *options);

#endif
