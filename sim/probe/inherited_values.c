#include "sim/probe/inherited_values.h"

#include <fnmatch.h>
#include <stdcountof.h>
#include <strings.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"

#define MASK '\001'
#define VALUE_MIN 3U
#define SECRET_NAMES "@(*@(PASSW|PASSPHRASE|SECRET|CREDENTIAL)*|?(*_)@(PASS|PWD|KEY|TOKEN))"

/* With CI=true, a program must still be able to log "quorate: true". */
static bool may_be_secret(const char *value, size_t size)
{
	static const char *const switches[] = {"true", "false", "yes", "off"};

	for (size_t i = 0; i < countof(switches); i++)
		if (strlen(switches[i]) == size && strncasecmp(value, switches[i], size) == 0)
			return false;
	return size >= VALUE_MIN;
}

/* The password of scheme://user:password@host. NULL: the value has none. */
static const char *password_of_url(const char *value, size_t *size)
{
	const char *user = strstr(value, "://"), *colon = user ? strchr(user + 1, ':') : NULL;
	const char *end = colon ? strrchr(colon, '@') : NULL;

	*size = end ? (size_t)(end - colon - 1) : 0;
	return end ? colon + 1 : NULL;
}

/* It searches the original, because values may overlap. */
static void mask_all(char *text, const char *original, const char *value, size_t size)
{
	const char *end = original + strlen(original);

	for (const char *at = original;
	     may_be_secret(value, size) && (at = memmem(at, (size_t)(end - at), value, size)); at++)
		memset(text + (at - original), MASK, size);
}

void inherited_values_mask(char *text)
{
	char *original = text_copy(text);

	for (char **variable = environ; *variable; variable++) {
		const char *value = strchrnul(*variable, '='), *password;
		size_t size;

		value += *value != '\0';
		mask_all(text, original, value, strlen(value));
		if ((password = password_of_url(value, &size)))
			mask_all(text, original, password, size);
	}
	free(original);
}

char *inherited_secret_in(const char *text)
{
	for (char **variable = environ; *variable; variable++) {
		const char *value = strchrnul(*variable, '=');
		char *name = text_format("%.*s", (int)(value - *variable), *variable);
		size_t size;

		value += *value != '\0';
		/* The name PWD looks like that of a password, and the path of a secret is none. */
		if (*value != '/' &&
		    (fnmatch(SECRET_NAMES, name, FNM_EXTMATCH | FNM_CASEFOLD) == 0 ||
		     password_of_url(value, &size)) &&
		    may_be_secret(value, strlen(value)) && strstr(text, value))
			return name;
		free(name);
	}
	return NULL;
}
