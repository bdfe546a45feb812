/*
 * A list of words in one file, which the primary copies to its backups. The primary is the member with the highest id, and
 * only it accepts `put`. It acknowledges a word when every member has replaced its file. `list` prints "WORD=WORD".
 *
 * After each change all members send their file, store a new term, and adopt the newest file under that term. A member
 * that cannot write reports it, and the exchange is tried again five seconds later.
 */
enum {
	SOUND,
	OK_EXITS, /* exits when its node loses quorum */
	/* defects */
	NO_DIRECTORY_FLUSH, /* a power loss undoes its last rename */
	NO_FILE_FLUSH,      /* renames a file whose data is not on the disk */
	STALE_TEMPORARY,    /* does not start if a power loss has left its temporary file */
	EARLY_ANSWER,       /* acknowledges once the primary has stored the word */
	LONELY_TERM,        /* begins a new term when it has started alone */
	ONE_FOR_ALL,        /* acknowledges all waiting requests when it has stored the first */
};
#include "service.h"
#include <fcntl.h>

#define FILE_NAME "/var/lib/mirror"
#define TEMPORARY FILE_NAME ".new"
enum { ELECT, BALLOT, TERM_STORED, COPY, COPY_STORED, CANNOT_WRITE };

static struct file {
	uint64_t highest_term, term, writes;
	char words[MAX_TEXT];
} own, newest;
static uint64_t election;
static uint32_t nodes, ballots, quorate_ballots, stored;
static enum { IDLE, ELECTING, COPYING, SERVING } phase = ELECTING;
static int has_met_peer, queued, in_copy; /* the last: how many of the queued requests are being copied */
static struct {
	int client;
	char word[MAX_WORD];
} queue[MAX_CLIENTS];

static int store(const struct file *file)
{
	int fd = open(TEMPORARY, O_WRONLY | O_CREAT | O_TRUNC, 0600), directory = open("/var/lib", O_RDONLY);
	int ok = dprintf(fd, "%lu %lu %lu\n%s", file->highest_term, file->term, file->writes, file->words) > 0 &&
		 (IS(NO_FILE_FLUSH) || !fsync(fd)) && !rename(TEMPORARY, FILE_NAME) &&
		 (IS(NO_DIRECTORY_FLUSH) || !fsync(directory));

	close(fd);
	close(directory);
	if (ok && file != &own)
		own = *file;
	if (!ok)
		unlink(TEMPORARY);
	return ok;
}

static void load(void)
{
	FILE *file = fopen(FILE_NAME, "r");

	if (IS(STALE_TEMPORARY) && !access(TEMPORARY, F_OK)) {
		fputs(TEMPORARY " exists: is another instance running?\n", stderr);
		exit(1);
	}
	if (file && fscanf(file, "%lu %lu %lu\n", &own.highest_term, &own.term, &own.writes) == 3)
		own.words[fread(own.words, 1, sizeof own.words - 1, file)] = '\0';
	if (file)
		fclose(file);
}

static int is_primary(void)
{
	return member_count && me == members[member_count - 1];
}

static void answer_queued(int count, int ok)
{
	for (int i = 0; i < count; i++)
		answer(queue[i].client, ok, ok ? "" : "not stored everywhere\n");
	memmove(queue, queue + count, (queued -= count) * sizeof *queue);
	in_copy = 0;
}

static void send_copy(void)
{
	phase = COPYING, stored = 0;
	multicast((struct message){COPY, election, newest.highest_term, newest.writes}, newest.words);
}

static void copy_next_word(void)
{
	if (phase != SERVING || !queued)
		return;
	newest = own;
	add_word(newest.words, queue->word);
	newest.writes++;
	in_copy = 1;
	send_copy();
}

static void call_election(void)
{
	multicast((struct message){ELECT, nonce()}, "");
}

static void on_change(size_t left, size_t joined)
{
	phase = ELECTING, election = 0;
	has_met_peer |= member_count > 1;
	if (IS(LONELY_TERM) && !has_met_peer)
		timer = now_ms() + 30000;
	if (is_primary())
		call_election();
}

static void on_quorum(void)
{
	if (IS(OK_EXITS) && !quorate)
		exit(1);
	call_election();
}

static void on_timer(void)
{
	if (IS(LONELY_TERM) && !has_met_peer) {
		own.term = own.highest_term += 10;
		store(&own);
	}
	call_election();
}

/* Its text is a digit for its quorum, and then its words. */
static void on_ballot(const struct message *m)
{
	if (!ballots++ || m->b > newest.term || (m->b == newest.term && m->c > newest.writes)) {
		newest.term = m->b, newest.writes = m->c;
		strcpy(newest.words, m->text + 1);
	}
	newest.highest_term = m->a >= newest.highest_term ? m->a + 1 : newest.highest_term;
	quorate_ballots += *m->text == '1';
	if (ballots < member_count)
		return;
	if (quorate_ballots < member_count || 2 * member_count < nodes) {
		phase = IDLE;
		return answer_queued(queued, 0);
	}
	own.highest_term = newest.highest_term;
	multicast((struct message){store(&own) ? TERM_STORED : CANNOT_WRITE, election}, "");
}

static void on_copy(const struct message *m)
{
	newest.highest_term = newest.term = m->a, newest.writes = m->b;
	strcpy(newest.words, m->text);
	if (!store(&newest))
		return multicast((struct message){CANNOT_WRITE, election}, "");
	if (IS(EARLY_ANSWER))
		answer_queued(in_copy, 1);
	multicast((struct message){COPY_STORED, election}, "");
}

static void on_message(uint32_t from, const struct message *m)
{
	static char ballot[MAX_TEXT + 1];

	if (m->type == ELECT) {
		phase = ELECTING, election = m->round;
		ballots = quorate_ballots = stored = in_copy = newest.highest_term = 0;
		refresh_quorum();
		sprintf(ballot, "%d%s", quorate != 0, own.words);
		multicast((struct message){BALLOT, election, own.highest_term, own.term, own.writes}, ballot);
	} else if (m->round != election) {
		return;
	} else if (m->type == BALLOT) {
		on_ballot(m);
	} else if (m->type == COPY) {
		on_copy(m);
	} else if (m->type == CANNOT_WRITE) {
		phase = IDLE, election = 0, timer = now_ms() + 5000;
		answer_queued(queued, 0);
	} else if (!is_primary()) {
		answer_queued(queued, 0);
	} else if (++stored == member_count && m->type == TERM_STORED) {
		send_copy();
	} else if (stored == member_count) {
		phase = SERVING;
		answer_queued(IS(ONE_FOR_ALL) && in_copy ? queued : in_copy, 1);
		copy_next_word();
	}
}

static void list_words(int client)
{
	dprintf(client, "+");
	for (const char *line = own.words; *line; line = strchr(line, '\n') + 1)
		dprintf(client, "%.*s=%.*s\n", (int)strcspn(line, "\n"), line, (int)strcspn(line, "\n"), line);
	close(client);
}

static void on_request(int client, const char *verb, const char *word)
{
	if (!strcmp(verb, "list"))
		return list_words(client);
	if (strcmp(verb, "put") != 0 || !*word || queued == MAX_CLIENTS)
		return answer(client, 0, "bad request\n");
	if (!is_primary() || phase == IDLE)
		return answer(client, 0, "refused: not a working primary\n");
	queue[queued].client = client;
	strcpy(queue[queued++].word, word);
	copy_next_word();
}

static int keeps_trying(const struct message *message, int failures)
{
	return 1;
}

int main(void)
{
	FILE *conf = fopen("/etc/corosync/corosync.conf", "r");

	for (char line[256]; conf && fgets(line, sizeof line, conf);)
		nodes += strstr(line, "nodeid:") != NULL;
	load();
	return serve();
}
