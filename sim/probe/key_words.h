/* probe's messages name its options. A user whose file has the properties needs the keys instead. */
#ifndef SIM_PROBE_KEY_WORDS_H
#define SIM_PROBE_KEY_WORDS_H

#include "sim/report/formats/check_account.h"

/* The text with each option replaced by the key that it stands for. The caller frees it. */
char *with_key_words(const char *text);
/* The same for all texts of the entries. `memory` keeps those that the account does not own. */
struct arena;
void account_use_key_words(struct check_account *account, struct arena *memory);

#endif
