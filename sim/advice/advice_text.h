/* The rows of the advice table, and their text with the placeholders filled in. */
#ifndef SIM_ADVICE_ADVICE_TEXT_H
#define SIM_ADVICE_ADVICE_TEXT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/advice/advice_table.h"

struct json;

#define ADVICE_STEPS_MAX 5u
#define ADVICE_ARGUMENTS_MAX 6u

/*
 * Texts and commands may contain placeholders. {NODE}, in upper case, is one word: it is quoted in a command, and
 * without an argument it is printed as NODE, for the user to replace. {options}, in lower case, is inserted as it
 * is, and is empty without an argument, unless it has a default: {prefix=stonith}.
 */
struct advice_step {
	const char *text;    /* without final punctuation; NULL: the sentence before the advice introduces it */
	const char *command; /* NULL: none */
	const char *crmsh;   /* the same for users of crmsh; NULL: no difference; "": they skip the step */
};

struct advice_row {
	const char *name;         /* a stable identifier, for JSON and tests */
	const char *precondition; /* whole sentences; NULL: the steps are harmless in any state */
	struct advice_step steps[ADVICE_STEPS_MAX];
	const char *versions;      /* NULL: no limit is known */
	bool is_tested;            /* a test follows it with the real tools; false: it rests on reading */
	enum advice_id on_proxmox; /* the row for Proxmox VE; ADVICE_NONE: this one */
};

extern const struct advice_row advice_table[ADVICE_COUNT];

/* A row with values for its placeholders, which are not copied. */
struct advice {
	enum advice_id id;
	const char *arguments[2 * ADVICE_ARGUMENTS_MAX + 1]; /* pairs of name and value; a NULL value is none */
};

/* ADVICE(ADVICE_EXPECTED_VOTES, "VOTES", "1") */
#define ADVICE(...) ADVICE_WITH(__VA_ARGS__, NULL)
#define ADVICE_WITH(row, ...) ((struct advice){row, {__VA_ARGS__}})

enum advice_tools { ADVICE_PCS = 1, ADVICE_CRMSH = 2, ADVICE_PCS_OR_CRMSH = 3 };

struct advice advice_on_proxmox(struct advice advice);
uint32_t advice_step_count(enum advice_id id);
bool advice_skips_step(enum advice_id id, uint32_t step, enum advice_tools tools);

/* The caller frees each of these. Those that can have no result return NULL then. */
char *advice_precondition(const struct advice *advice);
char *advice_step_text(const struct advice *advice, uint32_t step);
/* With ADVICE_PCS_OR_CRMSH, that of pcs. */
char *advice_step_command(const struct advice *advice, uint32_t step, enum advice_tools tools);
/* "Applies to ... . Not tested." */
char *advice_caveat(const struct advice *advice);
/* All its commands as one shell line. */
char *advice_commands(const struct advice *advice, enum advice_tools tools);
/* The precondition, the steps with their commands in backquotes, and the caveat. */
char *advice_paragraph(const struct advice *advice, enum advice_tools tools);

/* The whole row as an object; null for ADVICE_NONE. */
void advice_write_json(struct json *json, const char *key, const struct advice *advice);

#endif
