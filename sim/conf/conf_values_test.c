/*
 * Every simulated key must survive each conversion: parsing a scenario, writing it back, generating a node's
 * corosync.conf, and parsing that file.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/conf/conf.h"
#include "sim/conf/conf_values.h"
#include "sim/scenario/write_conf.h"
#include "sim/scenario/write_scenario.h"

static bool is_totem_key(const struct conf_key *key)
{
	return key >= conf_totem.first && key < conf_totem.end;
}

static const char *value_of(const struct conf_key *key)
{
	if (key->kind == CONF_TEXT)
		return key->bit == VQ_KEY_DEVICE_MODEL ? "net" : "2";
	return key->most == UINT8_MAX ? "1" : "7";
}

static void check(const struct conf_key *key, const struct vq_config *config, const struct totem *totem)
{
	const void *values = is_totem_key(key) ? (const void *)totem : config;

	assert_true(is_totem_key(key) || conf_is_set(config, key));
	if (key->kind == CONF_TEXT)
		assert_string_equal(conf_text(key, values), value_of(key));
	else
		assert_int_equal(conf_number(key, values), strtoul(value_of(key), NULL, 10));
}

static void parse(const char *text, struct scenario_set *set)
{
	char message[1024] = "";

	if (scenario_parse(text, strlen(text), "key.yaml", set, message, sizeof message) != 0)
		fail_msg("%s%s", text, message);
}

static void check_yaml_round_trip(const struct conf_key *key, const struct scenario *scenario)
{
	struct scenario_set again;
	size_t size;
	char *text;
	FILE *file = open_memstream(&text, &size);

	assert_null(scenario_write(scenario, NULL, file));
	assert_int_equal(fclose(file), 0);
	parse(text, &again);
	check(key, again.scenarios[0].nodes[0].config, &again.scenarios[0].totem);
	scenario_free(&again);
	free(text);
}

struct conf_parse {
	struct reading reading;
	struct conf conf;
	const char *text;
};

static void parse_conf(void *context)
{
	struct conf_parse *parser = context;

	conf_ask_text(&parser->reading, parser->text, strlen(parser->text), &parser->conf);
}

static void check_conf_round_trip(const struct conf_key *key, const struct scenario *scenario)
{
	struct conf_parse parser = {.conf = {.capacity = 2, .totem = TOTEM_DEFAULTS}};
	size_t size;
	char *text = conf_write(scenario, 0, 0, &size);

	parser.text = text;
	assert_true(attempt(&parser.reading, parse_conf, &parser));
	check(key, &parser.conf.config, &parser.conf.totem);
	arena_free(parser.reading.arena.blocks);
	free(text);
}

static void check_key(const struct conf_key *key)
{
	struct scenario_set set;
	char given[100], device[120], text[400];

	(void)snprintf(given, sizeof given, "%s: %s", key->name, value_of(key));
	(void)snprintf(device, sizeof device, "device: {%s}", given);
	(void)snprintf(text, sizeof text,
		       "scenario: key\ncluster: {nodes: 2, quorum: {%s}}\ntotem: {%s}\nsteps: [start: all]\n",
		       is_totem_key(key)                         ? ""
		       : (uint32_t)key->bit & conf_device_keys() ? device
								 : given,
		       is_totem_key(key) ? given : "");
	parse(text, &set);
	check(key, set.scenarios[0].nodes[0].config, &set.scenarios[0].totem);
	check_yaml_round_trip(key, &set.scenarios[0]);
	check_conf_round_trip(key, &set.scenarios[0]);
	scenario_free(&set);
}

static void every_key_survives_round_trips(void **)
{
	uint32_t bits = 0;

	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++) {
		assert_false(bits & (uint32_t)key->bit);
		bits |= (uint32_t)key->bit;
		check_key(key);
	}
	assert_true(bits <= UINT16_MAX); /* struct node_state and EDIT_CONFIG_EVEN_VOTES assume 16 bits */
	for (const struct conf_key *key = conf_totem.first; key < conf_totem.end; key++)
		check_key(key);
}

static void unset_copy_and_compare_keys(void **)
{
	const struct vq_config given = {
		.given = VQ_KEY_TWO_NODE | VQ_KEY_DEVICE_MODEL | VQ_KEY_VOTES,
		.two_node = 1,
		.device_model = "net",
		.votes = 3,
		.node_count = 2,
	};
	struct vq_config config = given;

	conf_unset(&config, VQ_KEY_TWO_NODE | VQ_KEY_DEVICE_MODEL | VQ_KEY_WAIT_FOR_ALL);
	assert_int_equal(config.given, VQ_KEY_VOTES);
	assert_int_equal(config.two_node, 0);
	assert_null(config.device_model);
	assert_int_equal(config.votes, 3);
	assert_int_equal(config.node_count, 2);
	assert_int_equal(conf_equal_keys(&config, &given), VQ_KEY_VOTES);
	conf_copy(&config, &given, VQ_KEY_DEVICE_MODEL);
	assert_int_equal(config.given, VQ_KEY_VOTES | VQ_KEY_DEVICE_MODEL);
	assert_int_equal(conf_effective(&config, VQ_KEY_DEVICE_TIMEOUT), VQ_DEVICE_TIMEOUT_MS);
	assert_int_equal(conf_effective(&config, VQ_KEY_VOTES), 3);
	config.votes = 4;
	assert_int_equal(conf_equal_keys(&config, &given), VQ_KEY_DEVICE_MODEL);
}

static void keys_are_found_by_path(void **)
{
	assert_ptr_equal(conf_key_at("totem.token"), conf_totem.first);
	assert_string_equal(conf_key_at("quorum.device.votes")->path, "quorum.device.votes");
	assert_string_equal(conf_key_at("quorum.votes")->path, "quorum.votes");
	assert_null(conf_key_at("quorum.model"));
	assert_null(conf_key_at("votes"));
	assert_true(conf_key_at("quorum.wait_for_all")->fixed);
	assert_false(conf_key_at("quorum.expected_votes")->fixed);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_key_survives_round_trips),
		cmocka_unit_test(unset_copy_and_compare_keys),
		cmocka_unit_test(keys_are_found_by_path),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
