#include "sim/writing/update/time_stamps.h"

#include <stdcountof.h>

#include "sim/base/linear_regex.h"

/* What loggers put before the time: brackets, a level, a process id, a key, and the date in any order. */
#define NAME_OF_DATE "Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec"
#define LEVEL "TRACE|DEBUG|INFO|NOTICE|WARN|WARNING|ERROR|trace|debug|info|notice|warn|warning|error|level"
#define KEY "time|timestamp|ts|t"
#define BEFORE_TIME "^([][ 0-9(){<>\"=,./@|-]|:[ \"]|:?[A-Z][ 0-9,]|" NAME_OF_DATE "|" LEVEL "|" KEY ")*"
#define FRACTION "([.,][0-9]+)?"
#define AFTER_TIME "( [AP]M)?(Z| ?[+-][0-9][0-9]:?[0-9][0-9])?( (UTC|GMT))?( 2[0-9][0-9][0-9])?"
#define SEPARATOR "([])>\"]*:?([ \t,|]+(- )?|$)|[])>]+)"

const char *after_time_stamp(const char *line)
{
	static const char *const forms[] = {
		BEFORE_TIME "T?[0-2][0-9]:[0-5][0-9]:[0-6][0-9]" FRACTION AFTER_TIME SEPARATOR,
		"^(\\[|\\{?\"?(" KEY ")\"?[=:] ?)?1[89][0-9]{8}([0-9]{3})*" FRACTION SEPARATOR, /* since the epoch */
		"^(\\[ *[0-9]+\\.[0-9]+ ?s?] *|[0-9]+\\.[0-9]{3}[0-9]*s?:? +)",                 /* since the boot */
	};
	struct text_span stamp;

	for (size_t i = 0; i < countof(forms); i++)
		if (regex_find(forms[i], line, &stamp))
			return line + stamp.end;
	return line;
}
