#include "sim/probe/scenario_template.h"

#include <ctype.h>
#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/yaml_text.h"
#include "sim/conf/totem_options.h"
#include "sim/judge/programs/call_gaps.h"
#include "sim/judge/programs/descriptor_trend.h"
#include "sim/judge/programs/listeners.h"
#include "sim/judge/requests/request_history.h"
#include "sim/probe/declared_claims.h"
#include "sim/probe/early_requests.h"
#include "sim/scenario/line_text.h"
#include "sim/scenario/write_scenario.h"

#define SECOND_NS (1000 * SCENARIO_MS)
#define TAGS_MAX 24u
#define BURST_REQUESTS 4u

struct template_values {
	const struct probed_client *client;
	const struct client_survey *survey;
	const struct scenario *cluster;
	uint32_t own,
		peer; /* indexes: the first node and the last, in either order; or the holder and its successor */
	uint32_t other, spare;           /* two further ones, if it runs on all */
	const struct cluster_cast *cast; /* NULL: it runs on one node */
	bool awaits_role, has_commands;
};

static bool is_initial(const struct scenario_node *node)
{
	return !node->later.line;
}

uint32_t probed_node_count(const struct scenario *cluster)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < cluster->node_count; i++)
		count += is_initial(&cluster->nodes[i]);
	return count;
}

bool probed_cluster_has_programs(const struct scenario *cluster)
{
	for (uint32_t i = 0; i < cluster->program_count; i++)
		if (cluster->programs[i].boots)
			return true;
	return false;
}

/* ---- steps ---- */

enum { WITH_OWN = 1, WITH_PEER = 2, WITH_SERVER = 4, WITHOUT_OTHER = 8 };

static void write_bystanders(FILE *to, const struct template_values *values, uint32_t with)
{
	const struct scenario *cluster = values->cluster;
	const char *before = "[";

	for (uint32_t i = 0; i < cluster->node_count; i++) {
		if ((i == values->own && !(with & WITH_OWN)) || (i == values->peer && !(with & WITH_PEER)) ||
		    (i == values->other && with & WITHOUT_OTHER) || !is_initial(&cluster->nodes[i]))
			continue;
		fprintf(to, "%s%u", before, cluster->nodes[i].nodeid);
		before = ", ";
	}
	fputs(with & WITH_SERVER && scenario_is_served(cluster) ? ", qnetd]" : "]", to);
}

static void write_nodes_apart(FILE *to, const struct scenario *cluster)
{
	const char *before = "[";

	for (uint32_t i = 0; i < cluster->node_count; i++)
		if (is_initial(&cluster->nodes[i])) {
			fprintf(to, "%s[%u]", before, cluster->nodes[i].nodeid);
			before = ", ";
		}
	fputc(']', to);
}

static uint64_t startup_s(const struct template_values *values)
{
	return values->survey->busy_ns[SURVEY_STARTUP] / SECOND_NS + 5 +
	       (values->client->awaits_request ? early_requests_pause_s(values->client) : 0);
}

/* A step for each node, and all at once. */
static void write_suspension(FILE *to, const struct template_values *values)
{
	const struct scenario *cluster = values->cluster;
	uint32_t count = 0;

	for (uint32_t i = 0; i < cluster->node_count; i++)
		if (i != values->own && is_initial(&cluster->nodes[i])) {
			fprintf(to, "%ssignal: {%s@%u: STOP}%s", count ? "\n  - " : "", values->client->program.name,
				cluster->nodes[i].nodeid, count ? "\n    after: 0s" : "");
			count++;
		}
}

/* Like $revive, while one node has no power. */
static void write_revival(FILE *to, const struct template_values *values, uint32_t excluded)
{
	const struct scenario *cluster = values->cluster;

	if (!values->survey->exits_without_quorum)
		return;
	fprintf(to, "\n  - wait: %llus", (unsigned long long)startup_s(values));
	for (uint32_t i = 0; i < cluster->node_count; i++)
		if (i != excluded && is_initial(&cluster->nodes[i]))
			fprintf(to, "\n  - run: %s@%u", values->client->program.name, cluster->nodes[i].nodeid);
}

static bool is_device(const struct client_survey *survey)
{
	return survey->calls[SURVEY_STARTUP][LIBRARY_VOTEQUORUM] >> VERB_QDEVICE_REGISTER & 1;
}

/* Late in a hand-over that takes this long, when each instance has noticed its cause. */
static uint64_t during_ms(uint64_t duration_ns)
{
	return duration_ns < 10 * SCENARIO_MS ? 1000 : duration_ns * 3 / 4 / SCENARIO_MS;
}

static uint64_t soon_s(const struct cluster_cast *cast)
{
	return (cast->startup_ns > cast->takeover_ns ? cast->startup_ns : cast->takeover_ns) / SECOND_NS + 12;
}

/* The step that causes a request, and the change, must both fit into it. Each waits for a device that is delayed. */
static uint64_t delay_s(const struct template_values *values)
{
	const struct vq_config *config = scenario_conf(values->cluster, values->own, 0).config;
	const uint64_t sync_ms = config->given & VQ_KEY_DEVICE_SYNC_TIMEOUT ? config->device_sync_timeout_ms
									    : VQ_DEVICE_SYNC_TIMEOUT_MS;

	return 2 +
	       (3 * values->survey->longest_change_ns + (is_device(values->survey) ? 2 * sync_ms * SCENARIO_MS : 0)) /
		       SECOND_NS;
}

/* One more than the rule `leak` needs. */
uint32_t leak_rounds(const struct client_survey *survey)
{
	return LEAK_GROWTHS + survey->processes.cached_descriptors + 1;
}

/* False: the variable is no number. */
static bool write_number(FILE *to, const struct template_values *values, const char *name)
{
	const struct client_survey *survey = values->survey;
	const uint64_t period = (values->client->program.grace_ns + SECOND_NS - 1) / SECOND_NS;
	const uint64_t delay = delay_s(values);
	const struct cluster_cast *cast = values->cast ? values->cast : survey->cluster.casts;
	const struct {
		const char *name;
		uint64_t value;
		const char *unit;
	} variables[] = {
		{"own", values->cluster->nodes[values->own].nodeid, ""},
		{"peer", values->cluster->nodes[values->peer].nodeid, ""},
		{"raised", survey->info.total_votes + 1, ""},
		{"lowered", survey->info.node_votes, ""},
		{"grace", period + 2, "s"}, /* long enough for each rule that has it as its deadline */
		{"long", (period * 3 + 3) / 4,
		 "s"}, /* a back-off that keeps doubling must end within the grace period */
		{"startup", startup_s(values), "s"},
		{"resume", survey->role_ns / SECOND_NS + 5, "s"},
		{"rounds", leak_rounds(survey), ""},
		{"delay", delay, "s"},
		{"delayed", delay + period + 2, "s"},
		{"outage", 10 * period, "s"},
		{"shorter", 7 * period, "s"},
		{"holder", values->cluster->nodes[values->own].nodeid, ""},
		{"successor", values->cluster->nodes[values->peer].nodeid, ""},
		{"other", values->cluster->nodes[values->other].nodeid, ""},
		{"spare", values->cluster->nodes[values->spare].nodeid, ""},
		{"soon", soon_s(cast), "s"},
		{"calm", soon_s(cast) + period, "s"},
		{"stagger", (period + 2) / 3, "s"},
		{"remainder",
		 survey->cluster.snapshot_s ? survey->cluster.snapshot_s : WRITTEN_BACK_NS / SECOND_NS + 1 - period,
		 "s"},
		{"takeover", during_ms(cast->takeover_ns), "ms"},
		{"release", cast->release_ns / 2 / SCENARIO_MS, "ms"},
		{"handback", during_ms(cast->handback_ns), "ms"},
	};

	for (size_t i = 0; i < countof(variables); i++)
		if (strcmp(name, variables[i].name) == 0)
			return fprintf(to, "%llu%s", (unsigned long long)variables[i].value, variables[i].unit) > 0;
	return false;
}

/* `output` demands all of its texts, so several become one pattern. In a text, a run of blanks matches any other. */
static void write_any_text(FILE *to, const char *const *texts)
{
	struct text_stream pattern;

	if (!texts[1]) {
		write_line_text(&(struct yaml){.to = to}, NULL, *texts);
		return;
	}
	text_open(&pattern);
	for (const char *const *text = texts; *text; text++) {
		fputs(text == texts ? "" : "|", pattern.file);
		fputs(line_text_regex(*text) ? line_text_regex(*text) : "", pattern.file);
		for (const char *at = line_text_regex(*text) ? "" : *text; *at; at++)
			if (!isblank((unsigned char)*at))
				fprintf(pattern.file, "%s%c", strchr("\\^$.|?*+()[{", *at) ? "\\" : "", *at);
			else if (!isblank((unsigned char)at[1]))
				fputs("[[:blank:]]+", pattern.file);
	}
	fputs("{regex: ", to);
	yaml_text(&(struct yaml){.to = to}, NULL, text_close(&pattern));
	fputc('}', to);
	free(pattern.text);
}

static void write_variable(FILE *to, const struct template_values *values, const char *name)
{
	if (strcmp(name, "others") == 0)
		write_bystanders(to, values, WITH_PEER);
	else if (strcmp(name, "voters") == 0) /* a device would keep it quorate */
		write_bystanders(to, values, WITH_PEER | WITH_SERVER);
	else if (strcmp(name, "rest") == 0) /* of the voters, after the peer */
		write_bystanders(to, values, WITH_SERVER | (probed_node_count(values->cluster) > 2 ? 0 : WITH_PEER));
	else if (strcmp(name, "bystanders") == 0)
		write_bystanders(to, values, 0);
	else if (strcmp(name, "majority") == 0)
		write_bystanders(to, values, WITH_OWN);
	else if (strcmp(name, "middle") == 0) /* all but the holder and $other */
		write_bystanders(to, values, WITH_PEER | WITHOUT_OTHER);
	else if (strcmp(name, "suspension") == 0) /* of all but the holder */
		write_suspension(to, values);
	else if (strcmp(name, "butholder") == 0 || strcmp(name, "butother") == 0)
		write_revival(to, values, strcmp(name, "butholder") == 0 ? values->own : values->other);
	else if (strcmp(name, "apart") == 0)
		write_nodes_apart(to, values->cluster);
	else if (strcmp(name, "at") == 0)
		fprintf(to, "%s@", values->client->program.name);
	else if (strcmp(name, "app") == 0)
		yaml_text(&(struct yaml){.to = to}, NULL, values->client->program.name);
	else if (strcmp(name, "active") == 0)
		write_any_text(to, values->client->active);
	else
		ALWAYS_GETS(write_number(to, values, name));
}

static void write_steps(FILE *to, const struct template_values *values, const char *steps)
{
	char name[16];

	for (const char *at = steps; *at; at++) {
		if (*at != '$') {
			fputs(*at == ';' ? "\n  -" : *at == '|' ? "\n   " : (char[]){*at, '\0'}, to);
			continue;
		}
		ALWAYS_GETS(sscanf(at, "$%15[a-z]", name) == 1);
		at += strlen(name);
		if (strcmp(name, "revive") == 0) /* as its supervisor would */
			write_steps(to, values,
				    values->survey->exits_without_quorum ? "; wait: $startup; run: $app" : "");
		else if (strcmp(name, "setup") == 0) /* until the first requests */
			write_steps(to, values,
				    values->has_commands && values->client->request ? "; wait: $grace" : "");
		else if (strcmp(name, "aged") == 0) /* a check shows words that are a grace period old */
			write_steps(to, values,
				    values->survey->cluster.snapshot_s ||
						    values->client->program.grace_ns < WRITTEN_BACK_NS
					    ? "; wait: $remainder"
					    : "");
		else if (strcmp(name, "role") != 0)
			write_variable(to, values, name);
		else if (values->awaits_role)
			write_steps(to, values, "| expect: {within: $delayed, output: {$app: [$active]}}");
	}
}

/* ---- the keys before the steps ---- */

static struct scenario cluster_alone(const struct scenario *from)
{
	struct scenario cluster = *from;

	cluster.finding_count = cluster.step_count = 0;
#define REMOVE_PROPERTY(name, count, scope, field, ...) cluster.field = 0;
	SCENARIO_CHECKS(SKIP_ROW, REMOVE_PROPERTY)
	cluster.has_seed = cluster.has_choices = false;
	cluster.inherited = (struct text_list){0};
	cluster.simulated_only = NULL;
	cluster.pacemaker = NULL;
	cluster.workload = (struct scenario_workload){0};
	return cluster;
}

/* Paths differ, because the two start in different directories. */
bool programs_have_same_command(const struct scenario_program *one, const struct scenario_program *other)
{
	uint32_t i = 0;

	while (one->arguments[i] && other->arguments[i] &&
	       strcmp(basename(one->arguments[i]), basename(other->arguments[i])) == 0)
		i++;
	return !one->arguments[i] && !other->arguments[i];
}

/* The caller frees the list. Instances on all nodes replace the peers that the user has declared. */
static struct scenario_program *list_programs(const struct template_values *values, uint32_t flags,
					      const struct early_requests *early, uint32_t *count)
{
	const struct scenario *cluster = values->cluster;
	struct scenario_program *programs =
		allocate(cluster->program_count + 2 * cluster->node_count, sizeof *programs);
	uint32_t instances;

	*count = 0;
	for (uint32_t node = 0; node < cluster->node_count; node++) {
		if (values->cast ? !is_initial(&cluster->nodes[node]) : node != values->own)
			continue;
		programs[*count] = values->client->program;
		programs[*count].instance_of = values->cast ? values->client->program.name : NULL;
		programs[*count].checks_exits &= !(flags & (IS_PLAIN | SENDS_SIGNAL));
		programs[*count].boots = values->cast != NULL;
		programs[(*count)++].node = node;
	}
	instances = *count;
	for (uint32_t i = 0; i < instances && values->client->awaits_request; i++) {
		programs[*count] = early->program;
		programs[(*count)++].node = programs[i].node;
	}
	for (uint32_t i = 0; i < cluster->program_count; i++) {
		programs[*count] = cluster->programs[i];
		programs[*count].grace_ns = 0;
		programs[*count].checks_exits = false;
		*count += cluster->programs[i].boots &&
			  !(values->cast && programs_have_same_command(programs, &cluster->programs[i]));
	}
	return programs;
}

/* A single run need not bring each check due, because the program may exit. probe demands that of all runs together. */
static uint32_t list_tags(const struct template_values *values, uint32_t flags, bool has_other_programs,
			  const char *cache_tag, const char *tags[TAGS_MAX])
{
	const struct vq_config *config =
		values->cast ? scenario_conf(values->cluster, values->own, 0).config : &(struct vq_config){0};
	const struct {
		bool applies;
		const char *tag;
	} all[] = {
		{true, "probe"},
		{true, warning_id(WARNING_LONG_CUT)}, /* its advice is for the author of a scenario */
		{flags & MAY_REFUSE_CALL, warning_id(WARNING_REFUSED_CALL)},
		{flags & MAY_LEAVE_FAULT, warning_id(WARNING_UNUSED_FAULT)},
		{flags & HAS_UNLIKELY_ERROR || (flags & FAILS_MULTICASTS && values->survey->queries_group),
		 UNLIKELY_ERROR_TAG},
		{!(flags & IS_PLAIN) || values->survey->lacks_role, warning_id(WARNING_CANNOT_FAIL)},
		{flags & TESTS_DISKS && !(flags & SHOWS_SHARED_DATA), warning_id(WARNING_SHARED_DATA)},
		{flags & HAS_EQUAL_PIDS, EQUAL_PIDS_TAG},
		{values->survey->has_brief_tracker, BRIEF_TRACKER_TAG},
		{values->survey->processes.cached_descriptors, cache_tag},
		{values->cluster != values->client->cluster && probed_node_count(values->cluster) == 2,
		 MAY_EXIT_ALONE_TAG},
		{values->client->is_repeated, warning_id(WARNING_EARLY_EXIT)},
		{has_other_programs && !(flags & IS_PLAIN), warning_id(WARNING_PROGRAM_FAILED)},
		{has_other_programs && !(flags & IS_PLAIN), warning_id(WARNING_PROGRAM_NOT_STARTED)},
		/* The program is not to blame for a split brain that the configuration allows. */
		{config->last_man_standing, "H1"},
		{config->allow_downscale, "H2"},
		{config->two_node, probed_node_count(values->cluster) == 2 ? "H3" : "H14"},
		{flags & REMOVES_RUNNING_NODE && scenario_transport(values->cluster) == TRANSPORT_UDPU, "H9"},
		{config->given & VQ_KEY_EXPECTED_VOTES, "H13"},
		{config->auto_tie_breaker, "H15"},
	};
	uint32_t count = 0;

	_Static_assert(countof(all) <= TAGS_MAX, "all may apply");
	for (size_t i = 0; i < countof(all); i++)
		if (all[i].applies)
			tags[count++] = all[i].tag;
	return count;
}

struct command_keys {
	struct requests requests;
	struct agreement agreements[2];
};

static void add_commands(const struct template_values *values, uint32_t flags, struct program_range instances,
			 struct command_keys *keys, struct scenario *head)
{
	const struct probed_client *client = values->client;

	keys->requests = (struct requests){.programs = instances,
					   .command = client->request,
					   .setup = client->setup,
					   .is_served_by_all = !values->cast->is_served_by_one,
					   .at_once = flags & SENDS_BURST ? BURST_REQUESTS : 1,
					   .within_ns = client->program.grace_ns};
	head->requests = client->request ? &keys->requests : NULL;
	keys->agreements[0] = *head->agreements;
	head->agreements = keys->agreements;
	if (client->state)
		keys->agreements[head->agreement_count++] = (struct agreement){
			.programs = instances,
			.command = client->state,
			.has_requests = client->request && !values->cast->lacks_words,
			.bound = values->cast->bound,
			.keeps = flags & TESTS_DISKS ? values->survey->cluster.keeps : KEEPS_NOTHING,
			.copies = values->cast->lacks_words ? 0 : values->cast->copies,
			.within_ns = client->program.grace_ns};
	if (flags & TESTS_DISKS && !(flags & KEEPS_UNSYNCED)) /* the kernel's flushes would hide some missing ones */
		head->writeback_ns = client->is_durable ? WRITEBACK_NEVER : WRITEBACK_LINUX_NS;
}

static struct text_list list_of_texts(const char *const *texts)
{
	struct text_list list = {0, texts};

	while (texts && texts[list.count])
		list.count++;
	return list;
}

/* A lone instance must resume only on the node on which the survey has seen it lead. */
static const char *write_head(FILE *to, const struct template_values *values, const struct situation *situation,
			      const char *name)
{
	const struct probed_client *client = values->client;
	const struct program_range instances = {PROBED_PROGRAM,
						values->cast ? probed_node_count(values->cluster) : 1};
	const struct agreement agreement = {
		.programs = instances, client->agree, client->program.grace_ns, .until = client->agree_until};
	const struct quorum_need need = {{.range_count = 1,
					  .ranges = &instances,
					  .from = list_of_texts(client->active),
					  .until = list_of_texts(client->inactive)},
					 .within_ns = client->program.grace_ns,
					 .release_within_ns = client->program.grace_ns,
					 .overlap_ns = OVERLAP_DEFAULT_NS,
					 .resumes =
						 !(situation->flags & (AS_FOLLOWER | ON_ALL_NODES | MAY_STAY_IDLE)) &&
						 !values->survey->lacks_role,
					 .holders = values->cast ? client->holders : HOLDERS_ANY};
	struct scenario head = cluster_alone(values->cluster);
	struct scenario_program *programs;
	struct early_requests early;
	char cache_tag[sizeof CACHE_TAG + 10];
	const char *tags[TAGS_MAX], *problem;
	struct command_keys commands;
	struct arena memory = {0};

	early_requests_init(&early, client, values->cast != NULL);
	programs = list_programs(values, situation->flags, &early, &head.program_count);
	(void)snprintf(cache_tag, sizeof cache_tag, CACHE_TAG "%u", values->survey->processes.cached_descriptors);
	head.name = name;
	head.description = situation->description;
	head.tags = tags;
	head.tag_count = list_tags(values, situation->flags, head.program_count > instances.count, cache_tag, tags);
	head.programs = programs;
	head.quorum_need_count = client->active != NULL;
	head.quorum_needs = &need;
	head.agreement_count = values->cast && client->agree && !values->survey->cluster.never_agrees;
	head.agreements = &agreement;
	if (values->has_commands)
		add_commands(values, situation->flags, instances, &commands, &head);
	if (client->declared)
		declared_claims_apply(client->declared, instances, values->cast != NULL, &head, &memory);
	if (situation->flags & SENDS_SIGNAL) /* it may stop working */
		head.progress = NULL;
	problem = scenario_write(&head, &(struct write_notes){.conf_path = client->conf_path}, to);
	arena_free(memory.blocks);
	free(programs);
	return problem;
}

/* ---- the whole ---- */

static void choose_nodes(struct template_values *values, bool is_on_last)
{
	const struct scenario_node *nodes = values->cluster->nodes;
	uint32_t first = 0, last = values->cluster->node_count - 1;

	while (!is_initial(&nodes[first]))
		first++;
	while (!is_initial(&nodes[last]))
		last--;
	values->own = is_on_last ? last : first;
	values->peer = is_on_last ? first : last;
}

static void cast_nodes(struct template_values *values, const struct cluster_cast *cast)
{
	uint32_t instance = 0;

	values->cast = cast;
	for (uint32_t i = 0; i < values->cluster->node_count; i++) {
		if (!is_initial(&values->cluster->nodes[i]))
			continue;
		if (instance == cast->holder) {
			values->own = i;
		} else if (instance == cast->successor) {
			values->peer = i;
		} else {
			values->spare = values->other;
			values->other = i;
		}
		instance++;
	}
	if (instance == 2)
		values->other = values->peer;
}

/* A reader would take `cannot-fail` for a verdict. Frees the text. */
static char *explain_tags(char *text)
{
	const char *tags = strstr(text, "\ntags:");
	char *explained;

	if (!tags || strstr(text, "\ntags: [probe]"))
		return text;
	explained = text_format("%.*s\n# A tag with the name of a warning accepts that warning.%s",
				(int)(tags - text), text, tags);
	free(text);
	return explained;
}

/* A file without `cluster` leaves the nodes to probe, but its other keys still apply. */
static void keep_settings(struct scenario *cluster, const struct scenario *given)
{
	if (cluster->totem.transport != TRANSPORT_UDPU) /* Large node ids need that transport. */
		cluster->totem = given->totem;
	cluster->network = given->network;
	cluster->has_clean_environment = given->has_clean_environment;
	cluster->preemption = given->preemption;
	cluster->strict = given->strict;
	cluster->package_count = given->package_count;
	cluster->packages = given->packages;
}

static char *scenario_text(struct client_writer *writer, const struct situation *situation, const char *name)
{
	struct template_values values = {writer->client, writer->survey, .cluster = writer->client->cluster};
	struct scenario_set other = {0};
	struct text_stream text;

	if (situation->cluster) {
		probed_cluster_parse(situation->cluster, &other);
		keep_settings(other.scenarios, writer->client->cluster);
		if (situation->flags & HAS_CONFIG_VERSION)
			totem_set_option(&other.scenarios->totem, TOTEM_CONFIG_VERSION, 1);
		values.cluster = other.scenarios;
	}
	if (situation->flags & ON_ALL_NODES)
		cast_nodes(&values,
			   &writer->survey->cluster
				    .casts[situation->flags & HAS_FIVE_NODES ? CLUSTER_OF_FIVE : CLUSTER_AS_GIVEN]);
	else
		choose_nodes(&values, (situation->flags & AS_FOLLOWER) != writer->client->leads_on_last);
	values.has_commands = values.cast && !(situation->flags & WITHOUT_COMMANDS);
	values.awaits_role =
		writer->survey->takes_role_at_start && !situation->cluster && !(situation->flags & AS_FOLLOWER);
	writer->scenarios.problem = write_head(text_open(&text), &values, situation, name);
	fputs("  - ", text.file);
	write_steps(text.file, &values, situation->steps);
	fputc('\n', text.file);
	scenario_free(&other);
	return explain_tags(text_close(&text));
}

void probed_cluster_parse(const char *cluster, struct scenario_set *set)
{
	char error[256], *text = text_format("{scenario: cluster, cluster: %s, steps: [start: all]}", cluster);

	ALWAYS_GETS(scenario_parse(text, strlen(text), "", set, error, sizeof error) == 0);
	free(text);
}

bool situation_applies(const struct client_writer *writer, const struct situation *situation)
{
	const struct probed_client *client = writer->client;
	const uint32_t excluded = (client->leads_on_last ? IF_FIRST_LEADS : IF_LAST_LEADS) |
				  (client->holders ? 0u : NEEDS_HOLDERS) | (client->request ? 0u : NEEDS_REQUESTS) |
				  (is_device(writer->survey) ? ADDS_DEVICE : 0u) |
				  (probed_cluster_has_programs(client->cluster) ? AS_FOLLOWER : 0u);

	return !(situation->flags & excluded);
}

void situation_add(struct client_writer *writer, const struct situation *situation)
{
	struct client_scenarios *scenarios = &writer->scenarios;
	char *name, *text;

	if (situation->flags & NEEDS_DEFAULT_CLUSTER && !writer->client->has_default_cluster) {
		scenarios->need_default_cluster++;
		return;
	}
	name = text_format(PROBE_PREFIX "%s", situation->name);
	for (char *at = name; *at; at++)
		*at = *at == '_' ? '-' : (char)tolower((unsigned char)*at);
	text = scenario_text(writer, situation, name);
	scenarios->list = doubled(scenarios->list, scenarios->count, sizeof *scenarios->list);
	scenarios->list[scenarios->count++] =
		(struct client_scenario){.name = name, .text = text, .flags = situation->flags | IS_ANY};
}
