/* For harness/generate/language.py and tests: the reader's tables of words as JSON. */
#include "sim/scenario/vocabulary.h"

int main(void)
{
	scenario_dump_vocabulary(stdout);
	return 0;
}
