#include "role.h"

#include <stdlib.h>
#include <string.h>

enum role role_after(enum role role, int quorate)
{
	if (!quorate)
		return INACTIVE;
	return role == INACTIVE ? WAITING : role;
}

const char *role_name(enum role role)
{
	static const char *const names[] = {"inactive", "waiting", "active"};

	if (role > ACTIVE) /* LCOV_EXCL_BR_LINE */
		abort();   /* LCOV_EXCL_LINE */
	return names[role];
}

int role_parse(const char *name)
{
	for (int role = INACTIVE; role <= ACTIVE; role++)
		if (strcmp(name, role_name(role)) == 0)
			return role;
	return -1;
}
