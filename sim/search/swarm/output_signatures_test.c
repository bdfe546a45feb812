#include "sim/search/swarm/output_signatures.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static uint32_t kinds_among(const char *one, const char *other)
{
	struct input_entry entries[] = {{.incoming = {.kind = IN_LOG, .data = one, .size = strlen(one)}},
					{.incoming = {.kind = IN_LOG, .data = other, .size = strlen(other)}}};
	struct discoveries seen = {0};

	output_signatures_add(&(struct inputs){.count = 2, .entries = entries}, (struct event_steps){0}, &seen);
	free(seen.list);
	return seen.count;
}

static void numbers_and_paths_make_no_new_kind(void **)
{
	assert_int_equal(kinds_among("Retransmit List: 1e", "Retransmit List: 22 2f"), 1);
	assert_int_equal(kinds_among("not ready (/dev/shm/qb-1-WnqGC2/qb)", "not ready (/dev/shm/qb-1-MAQgk5/qb)"),
			 1);
	assert_int_equal(kinds_among("/run/x is missing", "/run/x is locked"), 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(numbers_and_paths_make_no_new_kind)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
