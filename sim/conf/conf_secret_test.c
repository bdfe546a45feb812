/* Which values of a corosync.conf are taken for its key. */
#include "sim/conf/conf_secret.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/base/text.h"

#define ROW "0123456789012345678901234567890123456789"
#define MADE_UP_ROW "(redacted)xxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"

static uint64_t check_replaced(const char *original, const char *expected)
{
	char *text = text_format("%s", original);
	const uint64_t digest = conf_replace_keys(text, strlen(text));

	assert_string_equal(text, expected);
	(void)conf_replace_keys(text, strlen(text));
	assert_string_equal(text, expected);
	free(text);
	return digest;
}

static void a_key_is_replaced_however_it_is_written(void **)
{
	static const char *const texts[][2] = {
		{"totem {\r\n\tkey: hunter2 hunter2 \r\n}", "totem {\r\n\tkey: (redacted)xxxxx \r\n}"},
		{"# old key : hunter2", "# old key : (redact"},
		{"totem { KEY=hunter2 }", "totem { KEY=(redacte}"},
		{"totem.key (str) = hunter2", "totem.key (str) = (redact"},
		{"totem {\nkey hunter2\n}", "totem {\nkey (redact\n}"},
		{"> totem {\n> key: hunter2", "> totem {\n> key: (redact"},
		{"quorum {\nkey: hunter2\n}", "quorum {\nkey: (redact\n}"},
		{"app {\ntotem {\nkey: hunter2", "app {\ntotem {\nkey: (redact"},
		{"key: " ROW "\nhunter2==\nversion: 2", "key: " MADE_UP_ROW "\n(redacted\nversion: 2"},
	};

	for (size_t i = 0; i < countof(texts); i++)
		(void)check_replaced(texts[i][0], texts[i][1]);
}

static void other_values_stay(void **)
{
	static const char text[] = "app {\nkey: 7\n}\ntotem {\nkeyfile: /etc/key\n}\n# the key is in that file\n"
				   "quorum {\nexec_check: /bin/test key=1\n}\n";

	assert_int_equal(check_replaced(text, text), 0);
}

static void only_the_digest_tells_two_keys_apart(void **)
{
	const uint64_t digest = check_replaced("key: one", "key: (re");

	assert_int_not_equal(check_replaced("key: two", "key: (re"), digest);
	assert_int_equal(check_replaced("key: one\n# key: two", "key: (re\n# key: (re"), digest);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_key_is_replaced_however_it_is_written),
		cmocka_unit_test(other_values_stay),
		cmocka_unit_test(only_the_digest_tells_two_keys_apart),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
