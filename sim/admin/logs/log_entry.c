#include "sim/admin/logs/log_entry.h"

#include <ctype.h>
#include <stdcountof.h>
#include <string.h>
#include <strings.h>

#include "sim/admin/logs/pasted_conf.h"
#include "sim/admin/logs/symptoms.h"

#define SUBSYSTEM_MAX 7u
#define NEW_RING "A new membership"
#define HEADER_WORDS_MAX 7u
#define STAMP_MAX 256u /* bytes, with the name of a file before it */
#define HOST_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_."

/* "[TOTEM ] text": the first word in brackets that is one of corosync's. */
static bool find_subsystem(const char *line, struct log_entry *entry)
{
	for (const char *open = strchr(line, '['); open; open = strchr(open + 1, '[')) {
		size_t size = open[1] >= 'A' && open[1] <= 'Z' ? strcspn(open + 1, "] ") : 0;
		const char *close = open + 1 + size;

		close += strspn(close, " ");
		if (*close != ']' || !size || size > SUBSYSTEM_MAX)
			continue;
		memcpy(entry->source, open + 1, size);
		entry->source[size] = '\0';
		if (!symptom_source_is_subsystem(entry->source))
			continue;
		entry->tag = open;
		entry->text = close + 1 + strspn(close + 1, " ");
		return true;
	}
	return false;
}

static const char *next_word(const char *at)
{
	at += strcspn(at, " \t");
	return at + strspn(at, " \t");
}

static bool is_pid(const char *word)
{
	return word[0] == '[' && word[1] >= '0' && word[1] <= '9';
}

/* RFC 5424 has "PID MSGID [DATA]" behind the program, with "-" for each that is missing. NULL: this is not that. */
static const char *skip_rfc5424_fields(const char *word)
{
	const char *data;

	if (word[*word == '-' ? 1 : strspn(word, "0123456789")] != ' ')
		return NULL;
	data = next_word(next_word(word));
	if (*data == '[')
		data = strstr(data, "] ");
	else if (strncmp(data, "- ", 2) != 0)
		data = NULL;
	return data ? next_word(data) : NULL;
}

static void set_program(struct log_entry *entry, const char *program, const char *text)
{
	size_t size = strcspn(program, "[: \t");

	size = size < sizeof entry->source ? size : sizeof entry->source - 1;
	memcpy(entry->source, program, size);
	entry->source[size] = '\0';
	entry->program = program;
	entry->text = text;
}

/*
 * Formats differ in what stands between the time and the program: a zone, a pid, the host, a priority. The program is
 * the first word that ends with a colon or has a pid.
 */
static bool find_program(const char *word, unsigned words_max, struct log_entry *entry)
{
	for (unsigned i = 0; *word && i < words_max; i++) {
		const char *end = word + strcspn(word, " \t"), *next = end + strspn(end, " \t");
		const char *text = NULL;

		if (end > word && *word != '[' && (end[-1] == ':' || end[-1] == ']' || (i && is_pid(next))))
			text = next;
		else if (i == 1)
			text = skip_rfc5424_fields(next);
		if (text) {
			set_program(entry, word, text);
			return true;
		}
		word = next;
	}
	return false;
}

/* Prose may name a program too, so it must come first, or behind the host, or behind a time in an unknown format. */
static bool find_program_without_time(const char *line, struct log_entry *entry)
{
	const char *colon = strchr(line, ':');
	bool has_clock =
		colon && colon > line && isdigit((unsigned char)colon[-1]) && isdigit((unsigned char)colon[1]);

	return find_program(line, has_clock ? HEADER_WORDS_MAX : 2, entry) && symptom_source_is_known(entry->source);
}

static bool is_boot_mark(const char *line)
{
	return strncmp(line, "-- Boot ", 8) == 0 || strncmp(line, "-- Reboot --", 12) == 0;
}

/* "[...]", "... more of these ...", "<snip>" */
static bool marks_omission(const char *line)
{
	line += strspn(line, "[(< ");
	return strncmp(line, "..", 2) == 0 || strncmp(line, "\u2026", 3) == 0 || strncasecmp(line, "snip", 4) == 0;
}

/* What people paste between the lines of a log. */
static void parse_without_time(struct log_record *record, const char *line, struct log_entry *entry,
			       struct fact *fact)
{
	if (find_program_without_time(line, entry)) {
		symptom_parse(record, entry->source, entry->text, fact);
		return;
	}
	*entry = (struct log_entry){.text = line + strspn(line, "* ")};
	if (is_boot_mark(line))
		fact->kind = FACT_MACHINE_BOOT;
	else
		symptom_parse(record, SYMPTOM_TOOL, entry->text, fact);
	entry->is_unknown = !fact->kind && strncmp(line, "-- ", 3) != 0 && !marks_omission(line);
}

bool log_entry_is_unit_status(const char *line)
{
	static const char *const starts[] = {
		"Loaded: ", "Drop-In: ", "Active: ", "Invocation: ", "Docs: ", "man:",   "Process: ", "Main PID: ",
		"Tasks: ",  "Memory: ",  "CPU: ",    "CGroup: ",     "\u251c", "\u2514", "|-",        "`-"};
	const char *unit = strstr(line, ".service - ");

	line += strspn(line, " \t");
	for (size_t i = 0; i < countof(starts); i++)
		if (strncmp(line, starts[i], strlen(starts[i])) == 0)
			return true;
	return unit && !(*line >= 'A' && *line <= 'Z'); /* behind a bullet, and not as in "Starting x.service - X" */
}

bool log_entry_is_prose(const char *line)
{
	size_t word = strspn(line, "(abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'");

	if (strncmp(line, "Subject: ", 9) == 0 || (word && !line[strspn(line, HOST_CHARACTERS)]) ||
	    (*line && !strchr(line, '[') && strchr(":?", line[strlen(line) - 1])) ||
	    line[strspn(line, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_")] == '=')
		return true;
	for (const char *colon = line; (colon = strchr(colon, ':')); colon++)
		if (colon[1] >= '0' && colon[1] <= '9')
			return false;
	return word && (line[word] == ' ' || line[word] == ',' || !line[word]) && !strpbrk(line, "[=");
}

/* Behind "[  468.466123] ", or "[Sun Nov 22 19:41:08 2026] " of dmesg -T. NULL: the line does not begin so. */
static const char *dmesg_text(const char *line)
{
	const char *close = *line == '[' ? strstr(line, "] ") : NULL;
	struct stamp stamp;

	return close && (stamp_read(line, (size_t)(close + 1 - line), &stamp) ||
			 stamp_read(line + 1, (size_t)(close - line), &stamp))
		       ? close + 2
		       : NULL;
}

const char *log_entry_dmesg_symptom(struct log_record *record, const char *line)
{
	const char *text = dmesg_text(line);
	struct fact fact = {0};

	if (text)
		symptom_parse(record, "kernel", text, &fact);
	return fact.kind && fact.kind != FACT_MACHINE_BOOT ? text : NULL;
}

/* Without a digit, only a word in lower case that says nothing about the lines below it can be a host. */
static bool may_be_host(const char *word)
{
	static const char labels[] =
		" after again and before code conf config corosync dmesg edit error errors failed first here joined "
		"journal journalctl kernel later left log logs message messages next node now or output pacemaker "
		"quote result sbd second status syslog then update wrote ";
	size_t size = strcspn(word, ".: ");

	if (strcspn(word, "0123456789") < size)
		return true;
	for (const char *label = labels; (label = strchr(label, ' ')) && *++label;)
		if (strncmp(label, word, size) == 0 && label[size] == ' ')
			return false;
	return islower((unsigned char)*word);
}

const char *log_entry_heading(const char *line, size_t *size)
{
	const char *user = line + (*line == '['), *at = user + strspn(user, HOST_CHARACTERS);
	const char *host = *at == '@' ? at + 1 : line + strspn(line, "-=#*> "), *end;

	host += strncasecmp(host, "on ", 3) == 0 ? 3 : 0;
	*size = strspn(host, HOST_CHARACTERS);
	end = host + *size;
	if (!isalpha((unsigned char)*host) || memmem(host, *size, ".log", 4))
		return NULL;
	if (*at == '@')
		return (*end == ':' || *end == ' ') && strpbrk(end, "#$") ? host : NULL;
	if (host == line && *end == ':' && (end[1] == '~' || end[1] == '/') &&
	    strncmp(end + strcspn(end, " "), " #", 2) == 0)
		return host; /* SUSE's prompt */
	if (!may_be_host(host))
		return NULL;
	return (*end == ':' || host > line) && !end[strspn(end, ":-=#*< ")] ? host : NULL;
}

bool log_entry_stands_alone(const char *line, const char *before)
{
	struct log_entry entry;
	size_t size;

	return is_boot_mark(line) || strcmp(line, "Cluster information") == 0 ||
	       strcmp(line, "Quorum information") == 0 || marks_omission(line) || dmesg_text(line) ||
	       log_entry_heading(line, &size) || pasted_conf_begins(line) ||
	       (find_subsystem(line, &entry) && find_subsystem(before, &entry));
}

/* "HOST PROGRAM[PID]: ", "HOST kernel: ", or "[PID] HOST PROGRAM" of a daemon's own log. */
static bool names_sender(const char *word)
{
	const char *program = next_word(word);
	const size_t size = strcspn(program, " ");

	if (is_pid(word))
		return isalpha((unsigned char)*program) && *next_word(program);
	return isalpha((unsigned char)*word) && word[strspn(word, HOST_CHARACTERS)] == ' ' &&
	       (isalpha((unsigned char)*program) || *program == '/') &&
	       (program[size - 1] == ':' || is_pid(next_word(program)));
}

/* The word in which the time of day is, or one of the two before it. */
static const char *find_header(const char *line, const char *clock)
{
	const char *word = clock;
	struct stamp stamp;

	for (unsigned i = 0; i < 3; i++) {
		while (word > line && word[-1] == ' ')
			word--;
		while (word > line && word[-1] != ' ')
			word--;
		if (word > line && stamp_read(word, strnlen(word, STAMP_MAX), &stamp) && !stamp.start &&
		    word + stamp.size > clock && word[stamp.size] == ' ')
			return names_sender(next_word(word + stamp.size)) ? word : NULL;
	}
	return NULL;
}

const char *log_entry_next_message(const char *line)
{
	struct stamp stamp;
	const char *from = line + (stamp_read(line, strnlen(line, STAMP_MAX), &stamp) ? stamp.size : 0), *header;

	for (const char *colon = from; (colon = strchr(colon, ':')); colon++)
		if (isdigit((unsigned char)colon[1]) && isdigit((unsigned char)colon[2]) && colon[3] == ':' &&
		    (header = find_header(from, colon)))
			return header;
	return NULL;
}

/* A pager ends a long line with ">", and systemctl status leaves out its middle. A list or number may then be partial. */
static bool is_truncated(const char *text, const struct fact *fact)
{
	size_t size = strlen(text);
	bool has_mark = size > 1 && text[size - 1] == '>';

	if (fact->kind == FACT_RING || fact->kind == FACT_ENDED || fact->list.count || fact->left.count ||
	    fact->joined.count)
		return has_mark || strstr(text, "...") || strstr(text, "\u2026");
	if (!fact->kind)
		return has_mark || strstr(text, NEW_RING);
	return has_mark && isdigit((unsigned char)text[size - 2]);
}

bool log_entry_parse(struct log_record *record, const char *line, struct log_entry *entry, struct fact *fact)
{
	struct stamp stamp;

	*fact = (struct fact){0};
	*entry = (struct log_entry){0};
	if (find_subsystem(line, entry)) {
		symptom_parse(record, entry->source, entry->text, fact);
		if (!record->is_lenient &&
		    fact->kind == FACT_OLD_CONFIG) /* the step quotes the line, with the reason */
			*fact = (struct fact){.kind = FACT_STOPPING};
		entry->is_truncated = record->is_lenient && is_truncated(entry->text, fact);
		if (entry->is_truncated)
			*fact = (struct fact){.kind = strstr(entry->text, NEW_RING) ? FACT_TRUNCATED_RING
										    : FACT_NONE};
	} else if (stamp_read(line, strlen(line), &stamp)) {
		if (!find_program(next_word(line + stamp.size), HEADER_WORDS_MAX, entry))
			entry->is_unknown = !strchr(line + stamp.size, '['); /* else another subsystem of corosync */
		else if (symptom_source_is_known(entry->source))
			symptom_parse(record, entry->source, entry->text, fact);
		if (!record->is_lenient && fact->kind != FACT_FENCED)
			fact->kind = FACT_NONE;
	} else if (record->is_lenient) {
		parse_without_time(record, line, entry, fact);
	}

	return fact->kind != FACT_NONE;
}

bool log_entry_stamp(const char *line, const struct log_entry *entry, struct stamp *stamp)
{
	const char *message = entry->tag ? entry->tag : entry->text;

	return stamp_read(line, message ? (size_t)(message - line) : strlen(line), stamp);
}

/* In corosync's own format "[PID] HOST corosync", in syslog's "HOST corosync[PID]:". NULL: the line does not name it. */
static const char *corosync_name(const char *from, const char *to)
{
	const char *name = NULL;

	for (const char *at = from; at + 9 <= to; at++)
		if (memcmp(at, " corosync", 9) == 0)
			name = at + 1;
	return name;
}

/* "daemon.notice", "notice" or "daemon", as busybox and some templates of rsyslog and syslog-ng write it. */
static bool is_priority(const char *word, size_t size)
{
	static const char *const names[] = {"debug", "info", "notice", "warn",  "warning", "err",
					    "error", "crit", "alert",  "emerg", "daemon",  "kern"};
	const char *dot = memchr(word, '.', size), *last = dot ? dot + 1 : word;
	size_t last_size = size - (size_t)(last - word);

	/* A host may be in the domain "info". */
	if (dot && strncmp(word, "daemon.", 7) != 0 && strncmp(word, "kern.", 5) != 0 &&
	    strncmp(word, "user.", 5) != 0 && strncmp(word, "local", 5) != 0)
		return false;
	for (size_t i = 0; i < countof(names); i++)
		if (strlen(names[i]) == last_size && memcmp(names[i], last, last_size) == 0)
			return true;
	return false;
}

/* syslog-ng may write "SOURCE@HOST" or "HOST/RELAY". */
static const char *plain_host(struct log_record *record, const char *word, size_t size)
{
	const char *sign = memchr(word, '@', size), *begin = sign ? sign + 1 : word;

	return record_printable(record, begin, strcspn(begin, "/ \t"));
}

const char *log_entry_host(struct log_record *record, const char *line, const struct stamp *stamp,
			   const struct log_entry *entry)
{
	const char *from = line + stamp->size;
	const char *program = entry->tag ? corosync_name(from, entry->tag) : entry->program, *host = NULL;
	const char *word = stamp->size ? next_word(from) : from;

	if (stamp->has_zone_word && !stamp->has_zone)
		word = next_word(word);
	for (; program && word < program; word = next_word(word)) {
		size_t size = strcspn(word, " \t");

		if (!stamp->size && memchr(word, ':', size)) /* a time in an unknown format */
			host = NULL;
		else if (*word != '[' && strncmp(word, "UTC ", 4) != 0 &&
			 !(*word == '<' && size > 2 ? is_priority(word + 1, size - 2) : is_priority(word, size)))
			host = word;
	}
	return host ? plain_host(record, host, strcspn(host, " \t")) : "";
}
