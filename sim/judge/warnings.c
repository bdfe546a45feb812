#include "sim/judge/warnings.h"

const char *warning_id(enum warning_kind warning)
{
	static const char *const ids[WARNING_COUNT] = {
		[WARNING_NONE] = "",
		[WARNING_REFUSED_CALL] = "refused-call",
		[WARNING_NO_CONNECTION] = "no-connection",
		[WARNING_UNCHECKED_CALLBACKS] = "unchecked-callbacks",
		[WARNING_LONG_CUT] = "long-cut",
		[WARNING_PROGRAM_FAILED] = "program-failed",
		[WARNING_PROGRAM_KILLED] = "program-killed",
	};

	return ids[warning];
}
