/* Parses the totem section, at the top level and in a reload. */
#include "sim/conf/conf_values.h"
#include "sim/conf/totem_options.h"
#include "sim/scenario/read/reader.h"

static uint32_t read_option_word(struct reader *reader, const struct field *given, const char *key,
				 const char *const *words)
{
	uint32_t count = 0;

	while (words[count])
		count++;
	return read_word(reader, given->tree, key, words, count);
}

void read_totem(struct reader *reader, const struct tree *tree, struct totem *totem)
{
	const struct field *given;
	struct fields fields;

	fields_read(reader, &words_totem, tree, &fields);
	for (const struct conf_key *key = conf_totem.first; key < conf_totem.end; key++)
		if (field(&fields, key->name) != NULL)
			conf_set_number(key, totem, (uint32_t)field(&fields, key->name)->number);
	if (totem->token_ms == 0)
		mistake(&reader->reading, field(&fields, "token")->tree->at, "token: cannot be 0");
	given = field(&fields, "transport");
	if (given)
		totem_set_transport(totem, TRANSPORT_KNET + read_option_word(reader, given, "transport",
									     totem_transport_names + TRANSPORT_KNET));
	for (uint32_t i = 0; i < TOTEM_OPTION_COUNT; i++) {
		const struct totem_option_key *key = &totem_option_keys[i];

		given = field(&fields, key->name);
		if (!given)
			continue;
		if (key->needs_knet && totem->transport == TRANSPORT_UDPU)
			mistake(&reader->reading, given->tree->at, "%s: only knet has it: write 'transport: knet'",
				key->name);
		totem_set_option(totem, i,
				 key->words ? read_option_word(reader, given, key->name, key->words)
					    : (uint32_t)given->number);
	}
}

enum totem_transport scenario_transport(const struct scenario *scenario)
{
	if (scenario->totem.no_heartbeats)
		return TRANSPORT_UDPU;
	if (scenario->conf || scenario->totem.transport || scenario->link_count > 1 ||
	    (scenario->totem.given_options && totem_needs_knet(&scenario->totem)))
		return TRANSPORT_KNET;
	/* udpu has no encryption */
	return scenario->daemon_features & (DAEMON_WITHOUT_UDPU | DAEMON_ENFORCES_ENCRYPTION) ? TRANSPORT_KNET
											      : TRANSPORT_UDPU;
}

/* The checker takes a path for open as long as one of the cluster's links is. */
static void check_removed_links(struct reader *reader)
{
	const struct scenario *scenario = reader->scenario;
	bool has_removed = false, has_cut = false;

	for (uint32_t i = 0; scenario->steps && i < scenario->step_count; i++) {
		const struct step *step = &scenario->steps[i];

		if (step->verb == VERB_RELOAD)
			has_removed = step->file_links && step->file_links < scenario->link_count;
		has_cut = step->link_has_number || (has_cut && step->verb != VERB_HEAL);
		if (has_removed && has_cut)
			mistake(&reader->reading, step->at,
				"a single link cannot fail while a reload has removed links: heal it before that "
				"reload, or reload with all links first");
	}
}

void check_transport(struct reader *reader, const struct tree *totem)
{
	const struct scenario *scenario = reader->scenario;

	if (totem && scenario->link_count > 1 && scenario->totem.transport == TRANSPORT_UDPU)
		mistake(&reader->reading, totem->at, "transport: udpu has only one link: write 'transport: knet'");
	check_removed_links(reader);
	for (uint32_t i = 0; scenario->steps && i < scenario->step_count; i++) {
		const struct totem *later = scenario->steps[i].totem;

		if (later && later->transport && later->transport != scenario->totem.transport)
			mistake(&reader->reading, scenario->steps[i].at,
				"transport: a reload cannot change it: write 'totem: {transport: %s}' at the top "
				"level",
				totem_transport_names[later->transport]);
	}
}
