#include "sim/record/warning_lines.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "sim/record/statement.h"
#include "sim/record/symptoms.h"

#define LEVEL_WORDS_MAX 4u /* of a message: a pid, a function or a subsystem may precede its level */
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define LIST(...) ((const char *const[]){__VA_ARGS__, NULL})

enum level { LEVEL_NOT_SHOWN, LEVEL_LOW, LEVEL_WARNING, LEVEL_ERROR };

static const char *const *const level_names[] = {
	[LEVEL_LOW] = LIST("trace", "debug", "info", "notice"),
	[LEVEL_WARNING] = LIST("warn", "warning"),
	[LEVEL_ERROR] = LIST("err", "error", "crit", "critical", "alert", "emerg", "fatal")};

/* The journal and most syslog formats show no level for corosync and many other daemons. */
static const char *const *const trouble_words =
	LIST("error", "fail", "unable", "cannot", "n't ", " not ", " no ", "invalid", "incorrect", "wrong", "bad ",
	     "denied", "refus", "reject", "timed out", "mismatch", "corrupt", "unexpected", "unknown", "unsupported",
	     "missing", "exceed", " too ", "out of ", "abort", "assert", "fatal", "crash", "discard", "duplicate",
	     "conflict", "split-brain", "warning");

/* Pacemaker logs these as notices. */
static const char *const *const agent_output = LIST("error output [", ":stderr [");

/* What a healthy cluster logs at every start, and lines that only continue another. */
static const char *const *const routine =
	LIST("[WD ", "RLIMIT_MEMLOCK", "has no active", "downlist left_list", "pmtud: This can be caused",
	     "No on-disk digest", "Input I_DC_TIMEOUT", "Input I_ELECTION_DC", "warning: No quorum", "Blind faith",
	     "Calculated transition", "Please use '-h'", "stderr: [  ]", "Either configure some",
	     "NOTE: Clusters with shared data");

static const char *const *const aftermath = LIST("Quorum lost", "was not expected", " is unclean", " is unrunnable");

static bool contains_any(const char *text, const char *const *parts)
{
	while (*parts && !strcasestr(text, *parts))
		parts++;
	return *parts != NULL;
}

/* "error", "error:", "<error>" or "daemon.error" */
static enum level level_of_word(const char *word, size_t size)
{
	const char *name = word + (*word == '<' ? 1 : strncmp(word, "daemon.", 7) == 0 ? 7 : 0);
	const size_t length = strspn(name, LETTERS);

	if (name + length + strspn(name + length, ":>") != word + size)
		return LEVEL_NOT_SHOWN;
	for (enum level level = LEVEL_LOW; level <= LEVEL_ERROR; level++)
		for (const char *const *known = level_names[level]; *known; known++)
			if (strlen(*known) == length && strncasecmp(*known, name, length) == 0)
				return level;
	return LEVEL_NOT_SHOWN;
}

/* In the header, or with a colon at the start of the message, to which `message` is then moved. */
static enum level find_level(const char *line, const char **message)
{
	const char *const start = *message;
	enum level found = LEVEL_NOT_SHOWN;

	for (uint32_t words = 0; *line && words < LEVEL_WORDS_MAX; line += strspn(line, " \t")) {
		const size_t size = strcspn(line, " \t");
		const enum level level =
			line < start || (size && line[size - 1] == ':') ? level_of_word(line, size) : LEVEL_NOT_SHOWN;

		if (level && line >= start) {
			*message = **message == '[' && isalpha((unsigned char)(*message)[1]) ? *message : line;
			return level;
		}
		found = level ? level : found;
		words += line >= start;
		line += size;
	}
	return found;
}

/* Equal for messages that differ only in numbers, and in the details that pacemaker.log adds behind "|". */
static uint64_t shape_of(const char *message)
{
	uint64_t hash = 0;

	for (size_t size; *message && *message != '|'; message += size ? size : 1) {
		size = strspn(message, LETTERS "0123456789");
		if (strspn(message, LETTERS) == size && (size > 2 || strspn(message, "abcdef") < size))
			for (size_t i = 0; i < size; i++)
				hash = hash * 1000003 + (unsigned char)message[i];
	}
	return hash;
}

/* These facts count only beside an incident. Those left out here are normal during a boot, which `diagnose` checks. */
static bool may_stay_unexplained(const struct fact *fact)
{
	return fact->kind == FACT_NONE || fact->kind == FACT_CHANGE ||
	       (fact->kind == FACT_SIGN && fact->detail != SIGN_NO_QUORUM && fact->detail != SIGN_NO_COROSYNC &&
		fact->detail != SIGN_CPG_FAILS);
}

static bool is_from_cluster(const struct log_entry *entry)
{
	if (strcmp(entry->source, "kernel") == 0)
		return strstr(entry->text, "drbd") || strstr(entry->text, "dlm: ") || strstr(entry->text, "fs2: ") ||
		       strstr(entry->text, "o2net: ");
	/* A resource agent is AGENT(RESOURCE); systemd's helpers have no name before the parenthesis. */
	return entry->tag || symptom_source_is_cluster(entry->source) || strstr(entry->source, "fence_") ||
	       (isalpha((unsigned char)*entry->source) && strchr(entry->source, '(') &&
		(strstr(entry->text, "ERROR: ") || strstr(entry->text, "WARNING: ")));
}

bool warning_parse(const char *line, const struct log_entry *entry, const struct fact *fact,
		   struct log_warning *warning)
{
	const char *message = entry->tag ? entry->tag : entry->text;
	enum level level;

	if (!message || !may_stay_unexplained(fact) || !is_from_cluster(entry))
		return false;
	level = find_level(line, &message);
	if (level == LEVEL_NOT_SHOWN && !contains_any(message, trouble_words))
		return false;
	if ((level == LEVEL_LOW && !(strchr(message, '[') && contains_any(message, agent_output))) ||
	    contains_any(message, routine))
		return false;
	*warning = (struct log_warning){.fact.words = message,
					.is_error = level == LEVEL_ERROR,
					.is_aftermath = contains_any(message, aftermath),
					.shape = shape_of(message)};
	return true;
}
