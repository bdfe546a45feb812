/* The words of the scenario language: keys in tables (language.yaml), and names with their values. */
#include <string.h>
#include <strings.h>

#include "sim/base/ensure.h"
#include "sim/base/json_text.h"
#include "sim/scenario/language.h"
#include "sim/scenario/vocabulary.h"

const struct vocabulary *words_call(enum verb verb)
{
	return verb_is_call(verb) ? words_of_calls[verb - VERB_INITIALIZE] : NULL;
}

const char *verb_name(enum verb verb)
{
	_Static_assert(COUNT(words_step_list) == FIRST_VERB + VERB_COUNT, "a word for each verb");
	ALWAYS((uint32_t)verb < VERB_COUNT);
	return words_step_list[FIRST_VERB + (uint32_t)verb].name;
}

const char *client_library_name(enum client_library library)
{
	static const char *const names[PROGRAM_LIBRARY_COUNT] = {"votequorum", "quorum", "cmap", "cfg", "cpg"};

	return names[library];
}

bool library_has(enum client_library library, enum verb call)
{
	if (call >= VERB_INITIALIZE && call <= VERB_CONTEXT_SET)
		return true;
	if (library > LIBRARY_QUORUM)
		return false;
	if (call == VERB_TRACKSTART || call == VERB_TRACKSTOP)
		return true;
	return (call == VERB_GETQUORATE) == (library == LIBRARY_QUORUM);
}

const char *step_verb_name(const struct step *step)
{
	if (step->closes)
		return "repeat";
	if (step->verb == VERB_PAUSE && step->freezes)
		return verb_name(VERB_FREEZE);
	return verb_name(step->verb == VERB_CRASH && step->process ? VERB_KILL : step->verb);
}

/* A search may have changed the verb since it was read. */
const char *step_label(const struct step *step)
{
	const char *name = step_verb_name(step);

	return step->spelling && (same_key(canonical_key(&words_step, step->spelling), name) ||
				  (step->verb == VERB_RUN && verb_by_name(step->spelling) == VERB_FAIL))
		       ? step->spelling
		       : name;
}

enum verb verb_by_name(const char *name)
{
	uint32_t verb = 0;

	while (verb < VERB_COUNT && !same_key(verb_name((enum verb)verb), name))
		verb++;
	return (enum verb)verb;
}

const char *info_field_name(enum info_field field)
{
	_Static_assert(COUNT(words_info_list) == INFO_FIELD_COUNT + 1, "a word for each field");
	ALWAYS((uint32_t)field < INFO_FIELD_COUNT);
	return words_info_list[field].name;
}

uint32_t info_field_number(const struct vq_info *info, enum info_field field)
{
	const uint32_t numbers[INFO_FIELD_COUNT] = {info->node_id,          info->node_state,
						    info->node_votes,       info->node_expected_votes,
						    info->highest_expected, info->total_votes,
						    info->quorum,           info->flags,
						    info->qdevice_votes,    0};

	ALWAYS((uint32_t)field < INFO_FIELD_COUNT);
	return numbers[field];
}

/* clang-format off */
#define NAMES(variable, what, prefix, ...)                                                                             \
	static const struct name variable##_list[] = {__VA_ARGS__};                                                    \
	const struct names variable = {what, prefix, variable##_list, COUNT(variable##_list)}

NAMES(names_track_flags, "flag", "CS_TRACK_",
      {"CURRENT", VQ_TRACK_CURRENT},
      {"CHANGES", VQ_TRACK_CHANGES},
      {"CHANGES_ONLY", VQ_TRACK_CHANGES_ONLY});
NAMES(names_info_flags, "flag", "VOTEQUORUM_INFO_",
      {"TWONODE", VQ_INFO_TWONODE},
      {"QUORATE", VQ_INFO_QUORATE},
      {"WAIT_FOR_ALL", VQ_INFO_WAIT_FOR_ALL},
      {"LAST_MAN_STANDING", VQ_INFO_LAST_MAN_STANDING},
      {"AUTO_TIE_BREAKER", VQ_INFO_AUTO_TIE_BREAKER},
      {"ALLOW_DOWNSCALE", VQ_INFO_ALLOW_DOWNSCALE},
      {"QDEVICE_REGISTERED", VQ_INFO_QDEVICE_REGISTERED},
      {"QDEVICE_ALIVE", VQ_INFO_QDEVICE_ALIVE},
      {"QDEVICE_CAST_VOTE", VQ_INFO_QDEVICE_CAST_VOTE},
      {"QDEVICE_MASTER_WINS", VQ_INFO_QDEVICE_MASTER_WINS},
      {"QDEVICE_HAS_EXTRA_INFO", VQ_INFO_QDEVICE_HAS_EXTRA_INFO});

const char *info_flag_name(uint32_t flag)
{
	return name_of_value(&names_info_flags, flag);
}

NAMES(names_node_states, "state", "VOTEQUORUM_NODESTATE_",
      {"member", VQ_STATE_MEMBER},
      {"dead", VQ_STATE_DEAD},
      {"leaving", VQ_STATE_LEAVING});
NAMES(names_dispatch_types, "type", "CS_DISPATCH_",
      {"ONE", VQ_DISPATCH_ONE},
      {"ALL", VQ_DISPATCH_ALL},
      {"BLOCKING", VQ_DISPATCH_BLOCKING},
      {"ONE_NONBLOCKING", VQ_DISPATCH_ONE_NONBLOCKING});
NAMES(names_refused_reloads, "reason", "", /* in the order of enum refused_reload */
      {"parse", RELOAD_REFUSED_PARSE},
      {"totem", RELOAD_REFUSED_TOTEM});

const char *refused_reload_name(enum refused_reload refused)
{
	return refused == RELOAD_TAKEN ? NULL : names_refused_reloads.list[refused - 1].name;
}

NAMES(names_callbacks, "callback", "",
      {"nodelist", VQ_NODELIST},
      {"quorum", VQ_QUORUM},
      {"expected_votes", VQ_EXPECTED_VOTES},
      {"extra_info", VQ_EXTRA_INFO});

/* clang-format on */

/* getinfo's flags, as corosync-quorumtool prints them. */
static const struct name quorumtool_flags[] = {
	{"2Node", VQ_INFO_TWONODE},
	{"WaitForAll", VQ_INFO_WAIT_FOR_ALL},
	{"LastManStanding", VQ_INFO_LAST_MAN_STANDING},
	{"AutoTieBreaker", VQ_INFO_AUTO_TIE_BREAKER},
	{"AllowDownscale", VQ_INFO_ALLOW_DOWNSCALE},
	{"Qdevice", VQ_INFO_QDEVICE_REGISTERED},
};

const char *name_of_value(const struct names *names, uint32_t value)
{
	for (uint32_t i = 0; i < names->count; i++)
		if (names->list[i].value == value)
			return names->list[i].name;
	return NULL;
}

bool name_value(const struct names *names, const char *text, uint32_t *value)
{
	size_t prefix = strlen(names->prefix);

	if (strncasecmp(text, names->prefix, prefix) == 0)
		text += prefix;
	for (uint32_t i = 0; i < names->count; i++) {
		if (strcasecmp(text, names->list[i].name) == 0) {
			*value = names->list[i].value;
			return true;
		}
	}
	for (uint32_t i = 0; names == &names_info_flags && i < COUNT(quorumtool_flags); i++) {
		if (strcasecmp(text, quorumtool_flags[i].name) == 0) {
			*value = quorumtool_flags[i].value;
			return true;
		}
	}
	return false;
}

/* ---- as JSON ------------------------------------------------------------------ */

static void dump_words(FILE *to, const char *key, const struct vocabulary *words, bool last)
{
	static const char *const types[] = {"text",   "bool",  "switch", "number", "number64", "duration",
					    "millis", "ratio", "nodeid", "node",   "nodes",    "other"};

	fprintf(to, "  \"%s\": {", key);
	for (uint32_t i = 0; i < words->count; i++)
		fprintf(to, "%s\n    \"%s\": {\"type\": \"%s\", \"required\": %s}", i == 0 ? "" : ",",
			words->words[i].name, types[words->words[i].type],
			words->words[i].need == REQUIRED ? "true" : "false");
	fprintf(to, "\n  }%s\n", last ? "" : ",");
}

static void dump_aliases(FILE *to, const char *key, const struct vocabulary *words, bool last)
{
	const char *names[WORDS_MAX];
	const uint32_t count = list_aliases(words, names);

	fprintf(to, "  \"%s\": [", key);
	for (uint32_t i = 0; i < count; i++)
		fprintf(to, "%s\"%s\"", i == 0 ? "" : ", ", names[i]);
	fprintf(to, "]%s\n", last ? "" : ",");
}

static void dump_names(FILE *to, const char *key, const struct names *names, bool last)
{
	fprintf(to, "  \"%s\": {", key);
	for (uint32_t i = 0; i < names->count; i++)
		fprintf(to, "%s\"%s\": %u", i == 0 ? "" : ", ", names->list[i].name, names->list[i].value);
	fprintf(to, "}%s\n", last ? "" : ",");
}

static void dump_core_names(FILE *to)
{
	const char *between = "";

	fprintf(to, "  \"errors\": {");
	for (int error = VQ_OK; error <= VQ_ERR_LAST; error++) {
		if (vq_error_name(error) == NULL)
			continue;
		fprintf(to, "%s\"%s\": %d", between, vq_error_name(error), error);
		between = ", ";
	}
	fprintf(to, "},\n  \"quirks\": {");
	for (int quirk = 0; quirk < VQ_QUIRK_COUNT; quirk++)
		fprintf(to, "%s\"%s\": %d", quirk == 0 ? "" : ", ", vq_quirk_name((enum vq_quirk)quirk), quirk);
	fprintf(to, "}\n");
}

void scenario_dump_vocabulary(FILE *to)
{
	static const struct {
		const char *key;
		const struct vocabulary *words;
	} mappings[] = {MAPPINGS};

	fprintf(to, "{\"mappings\": {\n");
	for (uint32_t i = 0; i < COUNT(mappings); i++)
		dump_words(to, mappings[i].key, mappings[i].words, false);
	for (uint32_t verb = VERB_INITIALIZE; verb <= VERB_GETQUORATE; verb++)
		dump_words(to, verb_name((enum verb)verb), words_call((enum verb)verb), verb == VERB_GETQUORATE);
	fprintf(to, "},\n \"aliases\": {\n");
	for (uint32_t i = 0; i < COUNT(mappings); i++)
		dump_aliases(to, mappings[i].key, mappings[i].words, false);
	for (uint32_t verb = VERB_INITIALIZE; verb <= VERB_GETQUORATE; verb++)
		dump_aliases(to, verb_name((enum verb)verb), words_call((enum verb)verb), verb == VERB_GETQUORATE);
	fprintf(to, "},\n \"names\": {\n");
	dump_names(to, "track_flags", &names_track_flags, false);
	dump_names(to, "info_flags", &names_info_flags, false);
	dump_names(to, "node_states", &names_node_states, false);
	dump_names(to, "dispatch_types", &names_dispatch_types, false);
	dump_names(to, "refused_reloads", &names_refused_reloads, false);
	dump_names(to, "callbacks", &names_callbacks, false);
	dump_core_names(to);
	fprintf(to, "}}\n");
}

bool vocabulary_has(const struct vocabulary *words, const char *text)
{
	for (uint32_t i = 0; i < words->count; i++)
		if (same_key(words->words[i].name, text))
			return true;
	return false;
}

const char *canonical_key(const struct vocabulary *words, const char *text)
{
	for (uint32_t i = 0; i < COUNT(aliases); i++)
		if (aliases[i].words == words && same_key(aliases[i].name, text))
			return aliases[i].key;
	return text;
}

uint32_t list_aliases(const struct vocabulary *words, const char **names)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < COUNT(aliases) && count < WORDS_MAX; i++)
		if (aliases[i].words == words)
			names[count++] = aliases[i].name;
	return count;
}

const char *const stop_method_names[STOP_METHOD_COUNT] = {"signal", "shutdown", "force", "systemd"};

const char *callback_name(uint32_t kind)
{
	const char *name = name_of_value(&names_callbacks, kind);

	return name ? name : "unknown";
}
