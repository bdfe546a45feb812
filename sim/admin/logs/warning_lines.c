#include "sim/admin/logs/warning_lines.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "sim/admin/logs/statement.h"
#include "sim/admin/logs/symptoms.h"

#define LEVEL_WORDS_MAX 4u /* of a message: a pid, a function or a subsystem may precede its level */
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define NAME_CHARACTERS LETTERS "0123456789-_."
#define AGENT_WORDS_MAX 8u /* before the name of an agent: the time, the host, a priority */
#define LIST(...) ((const char *const[]){__VA_ARGS__, NULL})

enum level { LEVEL_NOT_SHOWN, LEVEL_DEBUG, LEVEL_INFO, LEVEL_NOTICE, LEVEL_WARNING, LEVEL_ERROR };

static const char *const *const level_names[] = {
	[LEVEL_DEBUG] = LIST("trace", "debug"),
	[LEVEL_INFO] = LIST("info"),
	[LEVEL_NOTICE] = LIST("notice"),
	[LEVEL_WARNING] = LIST("warn", "warning"),
	[LEVEL_ERROR] = LIST("err", "error", "crit", "critical", "alert", "emerg", "fatal")};

/* The journal and most syslog formats show no level for corosync and many other daemons. */
static const char *const *const trouble_words =
	LIST("error", "fail", "unable", "cannot", "n't ", "invalid", "incorrect", "wrong", "bad ", "denied", "refus",
	     "reject", "timed out", "mismatch", "corrupt", "unexpected", "unknown", "unsupported", "missing",
	     "exceed", " too ", "out of ", "abort", "assert", "fatal", "crash", "discard", "duplicate", "conflict",
	     "split-brain", "warning");

/* Pacemaker logs these as notices. */
static const char *const *const agent_output = LIST("error output [", ":stderr [");

/* What a healthy cluster logs at every start or stop, below the level of a warning. */
static const char *const *const expected = LIST(
	"built-in features:", "Service engine loaded:", "Service engine unloaded:", "server name: ",
	"withdrawing server sockets", "Configuring link ", "Configured link number", "totemknet initialized",
	"kronosnet crypto initialized", "Initializing transmit/receive security", "crypto_nss.so has been loaded",
	"crypto_openssl.so has been loaded", "Global data MTU changed", "MTU manually set to",
	"Watchdog not enabled by", "missing a recovery key", "no resources configured", "]: Starting Corosync",
	"]: Started Corosync", "]: Starting corosync.service", "]: Started corosync.service", "]: Starting Pacemaker",
	"]: Started Pacemaker", "]: Started pacemaker.service", "Additional logging available in",
	"successfully started and accepting", "Connecting to corosync cluster", "update cluster info",
	"starting data syncronisation", "received all states", "all data is up to date");

/* Harmless warnings of every start, and lines that only continue another. */
static const char *const *const routine =
	LIST("[WD ", "RLIMIT_MEMLOCK", "has no active", "downlist left_list", "pmtud: This can be caused",
	     "No on-disk digest", "Input I_DC_TIMEOUT", "Input I_ELECTION_DC", "warning: No quorum", "Blind faith",
	     "Calculated transition", "Please use '-h'", "stderr: [  ]", "Either configure some",
	     "NOTE: Clusters with shared data");

static const char *const *const aftermath = LIST("Quorum lost", "was not expected", " is unclean", " is unrunnable");

/* How the names of cluster programs begin that symptoms.c has no patterns for. */
static const char *const *const other_programs =
	LIST("fence", "crm", "pcsd", "drbd", "dlm", "o2cb", "o2hb", "ocfs2", "gfs", "sanlock", "cman", "rgmanager",
	     "qdiskd", "cmirrord", "ldirectord", "ctdb", "Filesystem", "IPaddr", "LVM", "VirtualDomain", "SAP");

/* How systemd's messages name the units of a cluster, or describe them. */
static const char *const *const unit_words =
	LIST("corosync", "pacemaker", "sbd", "dlm", "lvmlock", "clvm", "drbd", "booth", "pcsd", "o2cb", "ocfs2",
	     "gfs2", "fence", "fencing", "pve-cluster", "pve-ha-", "watchdog-mux", "HA Resource Manager",
	     "cluster filesystem", "Cluster Controlled");

static bool starts_with_any(const char *text, const char *const *starts)
{
	while (*starts && strncmp(text, *starts, strlen(*starts)) != 0)
		starts++;
	return *starts != NULL;
}

static bool has_word_of(const char *text, const char *const *words)
{
	for (const char *at = text; *at; at++)
		for (size_t i = 0; (at == text || !isalpha((unsigned char)at[-1])) && words[i]; i++)
			if ((*at | ' ') == (*words[i] | ' ') && strncasecmp(at, words[i], strlen(words[i])) == 0)
				return true;
	return false;
}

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
	for (enum level level = LEVEL_DEBUG; level <= LEVEL_ERROR; level++)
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
		uint64_t with_word = hash;
		bool has_digit = false;

		for (size = 0; isalnum((unsigned char)message[size]); size++) {
			with_word = with_word * 1000003 + (unsigned char)message[size];
			has_digit |= message[size] <= '9';
		}
		hash = !has_digit && (size > 2 || (size && strspn(message, "abcdef") < size)) ? with_word : hash;
	}
	return hash;
}

/*
 * These facts count only beside an incident; so does a ring whose line does not say what changed. The signs left out
 * here are normal during a boot, which `diagnose` checks.
 */
static bool may_stay_unexplained(const struct fact *fact)
{
	return fact->kind == FACT_NONE || fact->kind == FACT_CHANGE || fact->kind == FACT_TRUNCATED_RING ||
	       (fact->kind == FACT_SIGN && fact->detail != SIGN_NO_QUORUM && fact->detail != SIGN_HAS_QUORUM &&
		fact->detail != SIGN_NO_COROSYNC && fact->detail != SIGN_CPG_FAILS);
}

/* A resource agent logs as AGENT(RESOURCE), in its own log before the time. Returns the size of that, or 0. */
static size_t agent_size(const char *word)
{
	const size_t name = isalpha((unsigned char)*word) ? strspn(word, NAME_CHARACTERS) : 0;
	size_t size;

	if (!name || word[name] != '(' || strncmp(word + name, "(pam_", 5) == 0 ||
	    strncmp(word + name, "(ocf:", 5) == 0)
		return 0;
	size = name + 1 + strspn(word + name + 1, NAME_CHARACTERS ":@");
	return word[size] == ')' && (word[size + 1] == '[' || word[size + 1] == ':') ? size + 1 : 0;
}

static const char *find_agent(const char *line, const struct log_entry *entry)
{
	const char *word = line;

	if (entry->tag || !strchr(line, '('))
		return NULL;
	for (uint32_t i = 0; i < AGENT_WORDS_MAX && *word && (!entry->program || word <= entry->program); i++) {
		if (agent_size(word))
			return word;
		word += strcspn(word, " \t");
		word += strspn(word, " \t");
	}
	return NULL;
}

const char *warning_program(const char *line, const struct log_entry *entry, size_t *size)
{
	const char *agent = find_agent(line, entry), *program = agent ? agent : entry->program;

	*size = agent ? agent_size(agent) : program ? strcspn(program, "[: \t") : 0;
	return program;
}

static bool is_from_cluster(const char *line, const struct log_entry *entry)
{
	const char *slash = strrchr(entry->source, '/'), *name = slash ? slash + 1 : entry->source;

	if (!*entry->source && log_entry_is_unit_status(line))
		return true;
	if (strcmp(entry->source, "kernel") == 0)
		return strstr(entry->text, "drbd") || strstr(entry->text, "dlm: ") || strstr(entry->text, "fs2: ") ||
		       strstr(entry->text, "o2net: ");
	if (strcmp(entry->source, "systemd") == 0 || strcmp(entry->source, "init.scope") == 0)
		return has_word_of(entry->text, unit_words);
	/* corosync's own log has no colon after its name, so a subsystem without patterns hides the program. */
	if (!isalpha((unsigned char)*name) && (strstr(line, " corosync ") || strstr(line, " corosync[")))
		return !entry->is_unknown && entry->text != line;
	return entry->tag || symptom_source_is_cluster(name) || starts_with_any(name, other_programs) ||
	       strstr(name, "fence_");
}

bool warning_names_unit(const char *line)
{
	return has_word_of(line, unit_words);
}

bool warning_parse(const char *line, const struct log_entry *entry, const struct fact *fact,
		   struct log_warning *warning)
{
	static const enum line_weight weights[] = {[LEVEL_NOT_SHOWN] = WEIGHT_NOTICE, [LEVEL_DEBUG] = WEIGHT_ROUTINE,
						   [LEVEL_INFO] = WEIGHT_INFO,        [LEVEL_NOTICE] = WEIGHT_NOTICE,
						   [LEVEL_WARNING] = WEIGHT_WARNING,  [LEVEL_ERROR] = WEIGHT_ERROR};
	const char *agent = find_agent(line, entry);
	const char *message = entry->tag ? entry->tag : entry->text ? entry->text : line;
	enum level level;
	const bool is_from_agent_or_cluster = agent || is_from_cluster(line, entry);

	if (!is_from_agent_or_cluster && (!fact->kind || fact->kind == FACT_STATUS))
		return false;
	if (agent && agent != entry->program) {
		message = agent + strcspn(agent, " \t");
		message += strspn(message, " \t");
		message = entry->program ? entry->program : message; /* the level, behind the time */
	}
	level = find_level(line, &message);
	if (level < LEVEL_WARNING &&
	    (fact->kind == FACT_CHANGE || !may_stay_unexplained(fact) || !is_from_agent_or_cluster))
		return false;
	*warning = (struct log_warning){.fact.words = message,
					.weight = weights[level],
					.shape = shape_of(message),
					.has_level = level != LEVEL_NOT_SHOWN,
					.is_recognized = fact->kind != FACT_NONE,
					.is_symptom = !may_stay_unexplained(fact)};
	for (size_t i = 0; agent && i < agent_size(agent); i++)
		warning->shape = hash_more(warning->shape, (unsigned char)agent[i]);
	return true;
}

void warning_weigh(const char *line, struct log_warning *warning)
{
	const char *message = warning->fact.words;

	warning->is_aftermath = warning->weight >= WEIGHT_NOTICE && contains_any(message, aftermath);
	if (warning->weight < WEIGHT_WARNING && contains_any(line, expected))
		warning->weight = WEIGHT_EXPECTED;
	else if (log_entry_is_unit_status(line))
		warning->weight = WEIGHT_NOTABLE;
	else if (warning->weight == WEIGHT_ROUTINE || contains_any(line, routine))
		warning->weight = WEIGHT_ROUTINE;
	else if (warning->weight >= WEIGHT_WARNING)
		return;
	else if (contains_any(message, warning->has_level ? agent_output : trouble_words))
		warning->weight = WEIGHT_SUSPECT;
	else if (warning->is_recognized || (warning->has_level && contains_any(message, trouble_words)))
		warning->weight = WEIGHT_NOTABLE;
}
