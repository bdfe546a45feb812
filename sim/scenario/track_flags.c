#include "sim/scenario/track_flags.h"

#include "sim/scenario/vocabulary.h"

void track_flags_print(uint32_t flags, FILE *to)
{
	const char *separator = "";

	for (uint32_t i = 0; i < names_track_flags.count; i++) {
		const struct name *flag = &names_track_flags.list[i];

		if (!(flags & flag->value))
			continue;
		(void)fprintf(to, "%s%s%s", separator, names_track_flags.prefix, flag->name);
		flags &= ~flag->value;
		separator = " | ";
	}
	if (flags || !*separator)
		(void)fprintf(to, "%s%#x", separator, flags);
}
