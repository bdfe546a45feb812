/* Parses the totem section, at the top level and in a reload. */
#include "sim/conf/conf.h"
#include "sim/conf/conf_values.h"
#include "sim/conf/knet_settings.h"
#include "sim/conf/totem_options.h"
#include "sim/scenario/read/reader.h"

#define KNET_NODEID_MAX 65535u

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

bool scenario_needs_knet(const struct scenario *scenario)
{
	return scenario->link_count > 1 || totem_needs_knet(&scenario->totem);
}

struct totem scenario_standalone_totem(const struct scenario *scenario)
{
	struct totem totem = scenario->totem;
	struct knet_settings knet;

	totem_set_transport(&totem, scenario_transport(scenario));
	if (!scenario->conf || !scenario_has_knet(scenario))
		return totem;
	knet = knet_settings_with(knet_settings_of_file(&scenario->conf->map, 0), &totem);
	if (knet.pong_count != knet_settings_of_file(NULL, 0).pong_count)
		totem_set_option(&totem, TOTEM_PONG_COUNT, knet.pong_count);
	if (knet.interval_ms)
		totem_set_option(&totem, TOTEM_PING_INTERVAL, knet.interval_ms);
	if (knet.timeout_ms)
		totem_set_option(&totem, TOTEM_PING_TIMEOUT, knet.timeout_ms);
	return totem;
}

/* Without a named transport, a scenario that knet cannot run gets udpu. A corosync.conf has its own checks. */
static void choose_transport(struct reader *reader, const struct tree *totem)
{
	struct scenario *scenario = reader->scenario;
	const uint32_t highest_id = scenario->node_count ? scenario->nodes[scenario->node_count - 1].nodeid : 0;
	bool needs_udpu = highest_id > KNET_NODEID_MAX;

	if (scenario->conf || !scenario_has_knet(scenario))
		return;
	if (scenario->totem.transport || scenario_needs_knet(scenario)) {
		if (needs_udpu)
			mistake(&reader->reading, totem ? totem->at : scenario->at,
				"knet allows no node id above %u, and the cluster has %u: use lower ids, or "
				"'transport: udpu'%s",
				KNET_NODEID_MAX, highest_id,
				scenario_needs_knet(scenario) ? " with one link and no setting of knet" : "");
		return;
	}
	for (uint32_t i = 0; scenario->steps && i < scenario->step_count; i++)
		needs_udpu |= link_is_to_self(&scenario->steps[i]);
	if (needs_udpu)
		totem_set_transport(&scenario->totem, TRANSPORT_UDPU);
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
	choose_transport(reader, totem);
	check_removed_links(reader);
	for (uint32_t i = 0; scenario->steps && i < scenario->step_count; i++) {
		const struct totem *later = scenario->steps[i].totem;

		if (later && later->transport && later->transport != scenario_transport(scenario))
			mistake(&reader->reading, scenario->steps[i].at,
				"transport: a reload cannot change it: write 'totem: {transport: %s}' at the top "
				"level",
				totem_transport_names[later->transport]);
	}
}
