/* Prints the parser's key tables as JSON, for harness/tools/generate/language.py and the tests. */
#include "sim/scenario/vocabulary.h"

int main(void)
{
	scenario_dump_vocabulary(stdout);
	return 0;
}
