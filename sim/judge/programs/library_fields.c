#include "sim/judge/programs/library_fields.h"

#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/scenario/program_clients.h"

/* NULL: this library can report all of it. */
static const char *foreign_part(const struct callback_pattern *pattern, enum client_library library)
{
	if (library == LIBRARY_QUORUM && pattern->kind >= VQ_EXPECTED_VOTES)
		return callback_name(pattern->kind);
	for (const struct library_field *only = library_fields; only->name; only++)
		if (only->library != library && only->kinds >> pattern->kind & 1 && pattern->given & only->given)
			return only->name;
	return NULL;
}

static void check_patterns(const struct judge *judge, const struct callbacks_expected *expected, uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);
	const bool uses_quorum = record->libraries == 1u << LIBRARY_QUORUM;
	const enum client_library used = uses_quorum ? LIBRARY_QUORUM : LIBRARY_VOTEQUORUM;
	const char *name = judge->scenario->programs[program].name, *part = NULL;
	struct verdict verdict;

	for (uint32_t i = 0; i < expected->count && !part; i++)
		part = foreign_part(&expected->patterns[i], used);
	if (!part || record->libraries != 1u << used)
		return;
	judge_expectation(judge, &verdict, EXPECTED_LIBRARY, expected->at, record->node, NOBODY);
	say(verdict.expected, "callbacks that the library of %s can report", name);
	say(verdict.came, "%s: only lib%s reports this, but %s uses lib%s", part,
	    client_library_name(uses_quorum ? LIBRARY_VOTEQUORUM : LIBRARY_QUORUM), name, client_library_name(used));
	judge_tell(judge, &verdict);
}

void library_fields_check(const struct judge *judge, const struct expectation *expect)
{
	for (uint32_t i = 0; i < expect->callbacks_count; i++) {
		const uint32_t program_plus_one =
			client_program_plus_one(judge->scenario, expect->callbacks[i].client);

		if (program_plus_one)
			check_patterns(judge, &expect->callbacks[i], program_plus_one - 1);
	}
}
