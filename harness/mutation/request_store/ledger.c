/*
 * A list of words, in a log on each node's disk. Every node accepts `put` and `del`, and acknowledges one when all
 * members have flushed it. After each change all send an OFFER and PROMISE a new stamp. The newest sends a SNAPSHOT.
 * It exits if its disk fails. All variants but OK_MEMORY and OK_LAZY claim that an acknowledged write is durable. */
enum {
	SOUND,
	/* harmless */
	OK_MEMORY,        /* has no file */
	OK_LAZY,          /* leaves the flush of its log to the kernel, and says so */
	OK_WAITS_FOR_ALL, /* after a restart of all instances, serves only when all are back */
	/* defects */
	NO_FSYNC,          /* the code of OK_LAZY */
	LATE_FSYNC,        /* confirms a record, and flushes it a second later */
	TORN_IS_FATAL,     /* does not start if the last record is incomplete */
	TORN_IS_KEPT,      /* appends behind an incomplete record, where the next start does not read */
	REWRITES_IN_PLACE, /* compacts its log without a second file */
	STAMP_NOT_LOADED,  /* all logs look equally old after a start, so the lowest node's wins */
	LONGEST_WINS,      /* the log with the most changes wins, whatever its stamp */
	IGNORES_FULL_DISK, /* confirms a record that it could not write */
	RESEND_TWICE,      /* applies a request again that a change has interrupted */
	DELETE_RETURNS,    /* after a merge, puts the words back that only it has */
	REFUSED_BUT_KEPT,  /* refuses a request for lack of quorum, and applies it after the merge */
};
#include "service.h"
#include <fcntl.h>

#ifndef DIRECTORY
#define DIRECTORY "/var/lib"
#endif
#define LOG DIRECTORY "/ledger.log"
enum { START, OFFER, PROMISE, SNAPSHOT, CHANGE, CONFIRM };
enum { QUORATE = 1, HAS_SERVED = 2 };
static char words[MAX_TEXT];
static uint64_t round_id, stamp, version, promised; /* stamp: of the last snapshot; version: changes so far */
static uint32_t nodes, offers, promises, donor;
static int log_fd = -1, appended, exchanging = 1, writable, has_served, waiting_count;
static struct offer {
	uint64_t stamp, version, promised, flags_of_all, flags_of_any;
} best;
static struct {
	int client;
	uint32_t missing;
	char change[MAX_WORD + 1];
} waiting[MAX_CLIENTS];

/* ---- the disk ---- */

static char *find(const char *list, const char *word)
{
	size_t n = strcspn(word, "\n");

	for (; *list; list = strchr(list, '\n') + 1)
		if (!strncmp(list, word, n) && list[n] == '\n')
			return (char *)list;
	return NULL;
}

static void apply(const char *record)
{
	char *line = find(words, record + 1);

	if (*record == '+' && (!line || IS(RESEND_TWICE)))
		sprintf(strchr(words, 0), "%s\n", record + 1);
	if (*record == '-' && line)
		memmove(line, strchr(line, '\n') + 1, strlen(strchr(line, '\n')));
	version += *record == '+' || *record == '-';
	sscanf(record, "P%lu", &promised);
	sscanf(record, "S%lu,%lu", &stamp, &version);
}

static int must(int ok)
{
	if (!ok && !IS(IGNORES_FULL_DISK))
		perror(LOG), exit(1);
	return ok;
}

static unsigned checksum(const char *text, size_t size)
{
	unsigned sum = 1;

	while (size--)
		sum = sum * 31 + *text++;
	return sum;
}

/* A record is a line with a text and its checksum. It takes two writes. */
static int write_record(int fd, const char *text)
{
	return must(dprintf(fd, "%s", text) > 0 && dprintf(fd, " %08x\n", checksum(text, strlen(text))) > 0);
}

static void flush_directory(void)
{
	int fd = open(DIRECTORY, O_RDONLY);

	must(!fsync(fd));
	close(fd);
}

static void compact(void)
{
	char text[MAX_WORD + 1];
	int fd, ok = 1;

	if (IS(OK_MEMORY))
		return;
	if (!must((fd = open(IS(REWRITES_IN_PLACE) ? LOG : LOG ".new", O_WRONLY | O_CREAT | O_TRUNC | O_APPEND,
			     0600)) >= 0))
		return;
	for (const char *line = words; *line; line = strchr(line, '\n') + 1)
		sprintf(text, "+%.*s", (int)strcspn(line, "\n"), line), ok &= write_record(fd, text);
	sprintf(text, "P%lu", promised), ok &= write_record(fd, text);
	sprintf(text, "S%lu,%lu", stamp, version), ok &= write_record(fd, text);
	if (!ok || !must(!fsync(fd)) || !must(IS(REWRITES_IN_PLACE) || !rename(LOG ".new", LOG)))
		return (void)close(fd);
	flush_directory();
	close(log_fd);
	log_fd = fd, appended = 0;
}

static void on_timer(void)
{
	must(!fdatasync(log_fd));
}

static void append(const char *record)
{
	apply(record);
	if (IS(OK_MEMORY))
		return;
	if (++appended == 16)
		return compact();
	write_record(log_fd, record);
	if (IS(LATE_FSYNC))
		timer = timer ? timer : now_ms() + 1000;
	else if (!IS(NO_FSYNC) && !IS(OK_LAZY))
		on_timer();
}

static void load(void)
{
	static char text[MAX_TEXT];
	char *line = text, *end;
	ssize_t size;

	must((log_fd = open(LOG, O_RDWR | O_CREAT | O_APPEND, 0600)) >= 0);
	size = read(log_fd, text, sizeof text - 1);
	for (; (end = strchr(line, '\n')) && end - line > 9 &&
	       strtoul(end - 8, NULL, 16) == checksum(line, end - 9 - line);
	     line = end + 1)
		end[-9] = 0, apply(line);
	if (line - text < size && IS(TORN_IS_FATAL))
		fprintf(stderr, LOG " is damaged at byte %zd\n", line - text), exit(1);
	if (line - text < size && !IS(TORN_IS_KEPT))
		must(!ftruncate(log_fd, line - text));
	if (!size)
		flush_directory();
	if (IS(STAMP_NOT_LOADED))
		stamp = version = 0;
}

/* ---- the cluster ---- */

static void finish(int i, int ok, const char *text)
{
	if (waiting[i].client >= 0)
		answer(waiting[i].client, ok, text);
	waiting[i] = waiting[--waiting_count];
}

static void send_change(int i)
{
	waiting[i].missing = member_count;
	multicast((struct message){CHANGE, round_id}, waiting[i].change);
}

static void add_waiting(int client, char kind, const char *word)
{
	waiting[waiting_count].client = client;
	sprintf(waiting[waiting_count++].change, "%c%.*s", kind, (int)strcspn(word, "\n"), word);
}

static void begin_exchange(uint64_t id)
{
	exchanging = 1, round_id = id, writable = offers = promises = donor = 0;
	best = (struct offer){.flags_of_all = -1};
}

static void on_change(size_t left, size_t joined)
{
	begin_exchange(0);
	if (me == members[0])
		multicast((struct message){START, nonce()}, "");
}

static void on_quorum(void)
{
	multicast((struct message){START, nonce()}, "");
}

static void on_offer(uint32_t from, const struct message *m)
{
	uint64_t flags = atoi(m->text);
	char record[32];

	if (!donor || (m->a != best.stamp && !IS(LONGEST_WINS) ? m->a > best.stamp
		       : m->b != best.version                  ? m->b > best.version
							       : from < donor))
		donor = from, best.stamp = m->a, best.version = m->b;
	best.promised = m->c > best.promised ? m->c : best.promised;
	best.flags_of_all &= flags, best.flags_of_any |= flags;
	if (++offers < member_count)
		return;
	if (best.flags_of_all & QUORATE && 2 * member_count > nodes &&
	    (!IS(OK_WAITS_FOR_ALL) || member_count == nodes || !best.stamp || best.flags_of_any & HAS_SERVED)) {
		sprintf(record, "P%lu", best.promised + 1), append(record);
		return multicast((struct message){PROMISE, round_id}, "");
	}
	exchanging = 0;
	for (int i = waiting_count; i--;)
		if (waiting[i].client >= 0)
			finish(i, 0, "outcome unknown\n");
}

static void on_snapshot(const struct message *m)
{
	char record[64];

	// NOLINTNEXTLINE(clang-analyzer-deadcode.DeadStores): only one variant runs this loop
	for (const char *line = words; IS(DELETE_RETURNS) && *line; line = strchr(line, '\n') + 1)
		if (!find(m->text, line) && waiting_count < MAX_CLIENTS)
			add_waiting(-1, '+', line);
	sprintf(record, "S%lu,%lu", promised, m->a);
	if (strcmp(words, m->text) != 0)
		strcpy(words, m->text), apply(record), compact();
	else
		append(record);
	exchanging = 0, writable = has_served = 1;
	for (int i = 0; i < waiting_count; i++)
		send_change(i);
}

static void on_message(uint32_t from, const struct message *m)
{
	char flags[8];

	if (m->type == START) {
		begin_exchange(m->round);
		refresh_quorum();
		sprintf(flags, "%d", (quorate ? QUORATE : 0) | (has_served ? HAS_SERVED : 0));
		multicast((struct message){OFFER, round_id, stamp, version, promised}, flags);
	} else if (m->round != round_id) {
		return;
	} else if (m->type == OFFER) {
		on_offer(from, m);
	} else if (m->type == PROMISE && ++promises == member_count && me == donor) {
		multicast((struct message){SNAPSHOT, round_id, version}, words);
	} else if (m->type == SNAPSHOT) {
		on_snapshot(m);
	} else if (m->type == CHANGE) {
		append(m->text);
		multicast((struct message){CONFIRM, round_id, from}, m->text);
	} else if (m->type == CONFIRM && m->a == me) {
		for (int i = waiting_count; i--;)
			if (!strcmp(waiting[i].change, m->text) && !--waiting[i].missing)
				finish(i, 1, "");
	}
}

static void on_request(int client, const char *verb, const char *word)
{
	if (!strcmp(verb, "list"))
		return answer(client, 1, words);
	if ((strcmp(verb, "put") != 0 && strcmp(verb, "del") != 0) || !*word || waiting_count == MAX_CLIENTS)
		return answer(client, 0, "bad request\n");
	if (!exchanging && !writable) {
		answer(client, 0, "refused: no quorum\n");
		if (!IS(REFUSED_BUT_KEPT))
			return;
		client = -1;
	}
	add_waiting(client, *verb == 'p' ? '+' : '-', word);
	if (writable)
		send_change(waiting_count - 1);
}

static int keeps_trying(const struct message *message, int failures)
{
	return 1;
}

int main(void)
{
	FILE *file = fopen("/etc/corosync/corosync.conf", "r");

	for (char line[256]; file && fgets(line, sizeof line, file);)
		nodes += strstr(line, "nodeid:") != NULL;
	if (!IS(OK_MEMORY))
		load();
	return serve();
}
