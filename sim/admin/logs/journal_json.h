/* Turns an entry of journalctl -o json into the line that -o short-iso-precise prints for it. */
#ifndef SIM_ADMIN_LOGS_JOURNAL_JSON_H
#define SIM_ADMIN_LOGS_JOURNAL_JSON_H

#define JOURNAL_TIME_KEY "\"__REALTIME_TIMESTAMP\""

struct journal_entry {
	char line[2048]; /* its time is in UTC */
	char host[72], boot_id[40];
	bool is_new_boot; /* the entry before was of the same host, and of another boot */
};

/* `entry` holds the entry before, or is all zero. False: the text is no entry, and nothing has changed. */
bool journal_entry_parse(const char *text, struct journal_entry *entry);

#endif
