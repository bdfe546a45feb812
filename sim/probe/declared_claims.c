#include "sim/probe/declared_claims.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/probe/client_scenarios.h"
#include "sim/scenario/program_clients.h"
#include "sim/scenario/tags.h"

/* ---- programs ---- */

static struct program_range instances_of(const struct scenario *scenario, uint32_t program)
{
	struct program_range range = {0, 0};

	for (uint32_t i = scenario->program_count; i-- > 0;)
		if (scenario->programs[i].name &&
		    program_is_named(&scenario->programs[i], program_declared_name(&scenario->programs[program])))
			range = (struct program_range){i, range.count + 1};
	return range;
}

static bool is_named_by_property(const struct scenario *scenario, uint32_t program)
{
#define NAMES_PROGRAM(name, count, scope, field, has_program) \
	for (uint32_t i = 0; i < (uint32_t)(count); i++)      \
		if (has_program)                              \
			return true;
	SCENARIO_CHECKS(SKIP_ROW, NAMES_PROGRAM)
#undef NAMES_PROGRAM
	return false;
}

static bool has_role(const struct scenario *scenario, uint32_t program)
{
	for (uint32_t i = 0; i < scenario->quorum_need_count; i++)
		if (role_has_program(&scenario->quorum_needs[i].role, program))
			return true;
	return false;
}

static bool is_any(const struct scenario *scenario, uint32_t program)
{
	return scenario->programs[program].name != NULL;
}

/* A role says most: `never` often names the helpers too. */
struct program_range declared_default_program(const struct scenario *scenario)
{
	static bool (*const tests[])(const struct scenario *, uint32_t) = {has_role, is_named_by_property, is_any};
	struct program_range found = {0, 0};

	for (size_t k = 0; k < countof(tests) && !found.count; k++)
		for (uint32_t i = 0; i < scenario->program_count; i++) {
			if (range_has_program(found, i) || !tests[k](scenario, i))
				continue;
			if (found.count)
				return (struct program_range){0, 0};
			found = instances_of(scenario, i);
		}
	return found;
}

static bool is_probed(const struct declared_claims *claims, struct program_range range)
{
	return range.first == claims->probed.first && range.count == claims->probed.count;
}

/* probe chooses the nodes of the probed program, so a claim about one of its instances has no meaning there. */
static bool runs_in_probe(const struct declared_claims *claims, struct program_range range)
{
	const struct scenario_program *programs = claims->scenario->programs;

	if (is_probed(claims, range))
		return true;
	return programs[range.first].boots &&
	       !(claims->probed.count &&
		 programs_have_same_command(&programs[range.first], &programs[claims->probed.first]));
}

static bool role_runs_in_probe(const struct declared_claims *claims, const struct exclusive_role *role)
{
	for (uint32_t i = 0; i < role->range_count; i++)
		if (!runs_in_probe(claims, role->ranges[i]))
			return false;
	return true;
}

/* ---- reading ---- */

static struct declared_claim *add_claim(struct declared_claims *claims, const char *key, struct position at,
					bool shapes)
{
	claims->list = doubled(claims->list, claims->count, sizeof *claims->list);
	claims->list[claims->count] =
		(struct declared_claim){key, at, .use = shapes ? CLAIM_SHAPES_SCENARIOS : CLAIM_IS_IGNORED};
	return &claims->list[claims->count++];
}

/* `*number` counts those of its kind. */
static void add_property(struct declared_claims *claims, struct declared_claim claim, bool runs, uint32_t *number)
{
	struct declared_claim *added = add_claim(claims, claim.key, claim.at, false);

	if (!runs)
		return;
	*added = claim;
	added->use = CLAIM_IS_ADDED;
	added->number = (*number)++;
}

/* NULL: it has none. */
static const char *const *terminated(struct declared_claims *claims, struct text_list list)
{
	const char **texts = arena_take(&claims->memory, list.count + 1, sizeof *texts);

	for (uint32_t i = 0; i < list.count; i++)
		texts[i] = list.texts[i];
	return list.count ? texts : NULL;
}

static void read_roles(struct declared_claims *claims, struct probed_client *client)
{
	const struct scenario *scenario = claims->scenario;
	const struct quorum_need *end = scenario->quorum_needs + scenario->quorum_need_count;
	uint32_t number;

	for (const struct quorum_need *need = scenario->quorum_needs; need != end && !client->active; need++) {
		if (need->role.range_count != 1 || !is_probed(claims, *need->role.ranges))
			continue;
		claims->need = need;
		client->active = terminated(claims, need->role.from);
		client->inactive = client->inactive ? client->inactive : terminated(claims, need->role.until);
		client->holders = client->holders ? client->holders : need->holders;
		(void)add_claim(claims, "needs_quorum", need->role.at, true);
	}
	number = client->active != NULL;
	for (const struct quorum_need *need = scenario->quorum_needs; need != end; need++) {
		const bool runs = role_runs_in_probe(claims, &need->role);

		if (need == claims->need)
			continue;
		add_property(claims,
			     (struct declared_claim){"needs_quorum", need->role.at, .kind = CLAIM_NEEDS_QUORUM,
						     .property = need},
			     runs, &number);
		claims->needs_cluster |= runs && (need->holders || need->resumes);
	}
}

static void read_requests(struct declared_claims *claims, struct probed_client *client)
{
	const struct requests *requests = claims->scenario->requests;

	if (!requests ||
	    !add_claim(claims, "requests", requests->at, !client->request && is_probed(claims, requests->programs))
		     ->use)
		return;
	claims->requests = requests;
	client->request = requests->command;
	client->setup = client->setup ? client->setup : requests->setup;
}

static void read_agreements(struct declared_claims *claims, struct probed_client *client)
{
	const struct scenario *scenario = claims->scenario;
	const struct agreement *end = scenario->agreements + scenario->agreement_count;
	uint32_t number;

	for (const struct agreement *each = scenario->agreements; each != end; each++) {
		if (!is_probed(claims, each->programs) || (each->command ? client->state : client->agree))
			continue;
		(void)add_claim(claims, "agree", each->at, true);
		if (each->command) {
			claims->state = each;
			client->state = each->command;
			client->is_durable |= each->keeps == KEEPS_ACKNOWLEDGED;
		} else {
			claims->agreement = each;
			client->agree = each->text;
			client->agree_until = client->agree_until ? client->agree_until : each->until;
		}
	}
	number = client->agree != NULL;
	for (const struct agreement *each = scenario->agreements; each != end; each++)
		if (each != claims->state && each != claims->agreement)
			add_property(
				claims,
				(struct declared_claim){"agree", each->at, .kind = CLAIM_AGREE, .property = each},
				!each->command && runs_in_probe(claims, each->programs), &number);
}

static void read_other_properties(struct declared_claims *claims)
{
	const struct scenario *scenario = claims->scenario;
	const struct progress *progress = scenario->progress;
	uint32_t roles = 0, patterns = 0;
	bool runs = true;

	for (uint32_t i = 0; i < scenario->role_count; i++)
		add_property(claims,
			     (struct declared_claim){"exclusive", scenario->roles[i].at, .kind = CLAIM_EXCLUSIVE,
						     .property = &scenario->roles[i]},
			     role_runs_in_probe(claims, &scenario->roles[i]), &roles);
	for (uint32_t i = 0; i < scenario->never_count; i++)
		add_property(claims,
			     (struct declared_claim){"never", scenario->never[i].at, .kind = CLAIM_KIND_COUNT,
						     .property = &scenario->never[i]},
			     runs_in_probe(claims, scenario->never[i].programs), &patterns);
	for (uint32_t i = 0; progress && i < progress->count; i++)
		runs = runs && runs_in_probe(claims, progress->lines[i].programs);
	if (progress)
		add_property(claims,
			     (struct declared_claim){"progress", progress->at, .kind = CLAIM_PROGRESS,
						     .property = progress},
			     runs, &(uint32_t){0});
}

static void read_ignored_keys(struct declared_claims *claims)
{
	const struct scenario *scenario = claims->scenario;

	if (scenario_sometimes(scenario))
		(void)add_claim(claims, "sometimes", scenario_sometimes(scenario)->conditions->at, false);
	if (scenario->finding_count)
		(void)add_claim(claims, "findings", scenario->findings->at, false);
	if (scenario_always(scenario))
		(void)add_claim(claims, "always", scenario_always(scenario)->at, false);
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].expect.at.line)
			(void)add_claim(claims, "expect", scenario->steps[i].expect.at, false);
}

static void read_client_rules(struct declared_claims *claims, struct probed_client *client)
{
	for (uint32_t i = 0; i < claims->scenario->program_count; i++) {
		const struct scenario_program *program = &claims->scenario->programs[i];
		const bool is_own = range_has_program(claims->probed, i);

		if (program->checks_exits)
			(void)add_claim(claims, "check_exits", program->at, is_own && client->program.checks_exits);
		if (program->grace_ns && is_own)
			claims->rules_ns = program->grace_ns;
		if (program->grace_ns)
			(void)add_claim(claims, "client_rules", program->at, is_own);
	}
}

static uint64_t longer(uint64_t one, uint64_t other)
{
	return one > other ? one : other;
}

/* The waits of the scenarios must outlast each deadline. */
static uint64_t longest_deadline_ns(const struct declared_claims *claims)
{
	uint64_t longest = longer(claims->need ? quorum_need_deadline_ns(claims->need) : 0, claims->rules_ns);

	longest = longer(longest, claims->agreement ? claims->agreement->within_ns : 0);
	longest = longer(longest, claims->state ? claims->state->within_ns : 0);
	longest = longer(longest, claims->requests ? claims->requests->within_ns : 0);
	longest = longest ? longest : CLIENT_GRACE_NS;
	for (uint32_t i = 0; i < claims->count; i++) {
		const struct declared_claim *claim = &claims->list[i];

		if (claim->use == CLAIM_IS_ADDED && claim->kind == CLAIM_NEEDS_QUORUM)
			longest = longer(longest, quorum_need_deadline_ns(claim->property));
		if (claim->use == CLAIM_IS_ADDED && claim->kind == CLAIM_AGREE)
			longest = longer(longest, ((const struct agreement *)claim->property)->within_ns);
		if (claim->use == CLAIM_IS_ADDED && claim->kind == CLAIM_PROGRESS)
			longest = longer(longest, ((const struct progress *)claim->property)->every_ns);
	}
	return longest;
}

static bool compares_instances(const struct declared_claim *claim)
{
	return claim->use == CLAIM_IS_ADDED && claim->kind != CLAIM_NEEDS_QUORUM && claim->kind != CLAIM_KIND_COUNT;
}

void declared_claims_read(struct declared_claims *claims, struct probed_client *client)
{
	read_roles(claims, client);
	read_requests(claims, client);
	read_agreements(claims, client);
	read_other_properties(claims);
	read_ignored_keys(claims);
	read_client_rules(claims, client);
	for (uint32_t i = 0; i < claims->count; i++)
		claims->needs_cluster |= compares_instances(&claims->list[i]);
	claims->needs_cluster &= claims->probed.count > 1;
	client->has_cluster_claims = claims->needs_cluster;
	if (!client->program.grace_ns)
		client->program.grace_ns = longer(longest_deadline_ns(claims), PROBE_GRACE_MIN_NS);
}

/* ---- applying ---- */

struct claim_writer {
	const struct declared_claims *claims;
	struct program_range instances;
	bool is_on_all_nodes;
	struct scenario *head;
	struct arena *memory;
};

static struct program_range moved_range(const struct claim_writer *writer, struct program_range range)
{
	const char *name = writer->claims->scenario->programs[range.first].name;

	if (is_probed(writer->claims, range))
		return writer->instances;
	for (range.first = writer->instances.count; strcmp(writer->head->programs[range.first].name, name) != 0;)
		ALWAYS(++range.first < writer->head->program_count);
	return range;
}

static struct exclusive_role moved_role(const struct claim_writer *writer, struct exclusive_role role)
{
	struct program_range *ranges = arena_take(writer->memory, role.range_count, sizeof *ranges);

	for (uint32_t i = 0; i < role.range_count; i++)
		ranges[i] = moved_range(writer, role.ranges[i]);
	role.ranges = ranges;
	return role;
}

static const struct progress *moved_progress(const struct claim_writer *writer, const struct progress *declared)
{
	struct progress *progress = arena_take(writer->memory, 1, sizeof *progress);
	struct line_pattern *lines = arena_take(writer->memory, declared->count, sizeof *lines);

	for (uint32_t i = 0; i < declared->count; i++) {
		lines[i] = declared->lines[i];
		lines[i].programs = moved_range(writer, lines[i].programs);
	}
	*progress = (struct progress){declared->at, declared->count, lines, declared->every_ns};
	return progress;
}

static uint64_t shorter(uint64_t one, uint64_t other)
{
	return one < other ? one : other;
}

/* What the file says outweighs what the survey has taken for the program's design. */
static void restore_role(const struct claim_writer *writer, struct quorum_need *need)
{
	const struct quorum_need *declared = writer->claims->need;

	need->within_ns = shorter(need->within_ns, declared->within_ns);
	need->release_within_ns = shorter(need->release_within_ns, declared->release_within_ns);
	need->overlap_ns = declared->overlap_ns;
	need->resumes |= declared->resumes && writer->is_on_all_nodes;
}

static void restore_agreement(const struct declared_claims *claims, struct agreement *agreement)
{
	const struct agreement *declared = agreement->command ? claims->state : claims->agreement;

	if (!declared)
		return;
	agreement->within_ns = shorter(agreement->within_ns, declared->within_ns);
	agreement->bound = declared->has_requests ? declared->bound : agreement->bound;
	agreement->has_requests |= declared->has_requests;
	agreement->copies = declared->copies ? declared->copies : agreement->copies;
}

static const struct requests *restored_requests(const struct claim_writer *writer)
{
	const struct requests *declared = writer->claims->requests;
	struct requests *requests = arena_take(writer->memory, 1, sizeof *requests);

	*requests = *writer->head->requests;
	requests->within_ns = shorter(requests->within_ns, declared->within_ns);
	requests->is_served_by_all |= declared->is_served_by_all;
	if (requests->at_once > 1 && declared->at_once > 1) /* only one scenario has a burst */
		requests->at_once = declared->at_once;
	return requests;
}

/* A copy with room for all claims. */
static void *widened(const struct claim_writer *writer, const void *items, uint32_t count, size_t size)
{
	void *copy = arena_take(writer->memory, count + writer->claims->count, size);

	return count ? memcpy(copy, items, count * size) : copy;
}

static void add_tag(const struct claim_writer *writer, const char **tags, const char *key)
{
	const size_t size = sizeof INHERITED_TAG + strlen(key);
	char *tag = arena_take(writer->memory, size, 1);

	if (scenario_inherits(writer->head, key))
		return;
	(void)snprintf(tag, size, INHERITED_TAG "%s", key);
	tags[writer->head->inherited.count++] = tag;
}

/* An added property need not come due in each scenario: the account demands that of all together. */
static void add_claims(const struct claim_writer *writer, struct quorum_need *needs, struct agreement *agreements)
{
	const struct declared_claims *claims = writer->claims;
	struct scenario *head = writer->head;
	struct exclusive_role *roles = widened(writer, NULL, 0, sizeof *roles);
	struct line_pattern *never = widened(writer, NULL, 0, sizeof *never);
	const char **tags = (const char **)widened(writer, NULL, 0, sizeof *tags);

	head->roles = roles;
	head->never = never;
	head->inherited.texts = tags;
	for (const struct declared_claim *each = claims->list; each < claims->list + claims->count; each++) {
		if (each->use != CLAIM_IS_ADDED ||
		    (compares_instances(each) && claims->needs_cluster && !writer->is_on_all_nodes))
			continue;
		add_tag(writer, tags, each->key);
		if (each->kind == CLAIM_NEEDS_QUORUM) {
			struct quorum_need need = *(const struct quorum_need *)each->property;

			need.role = moved_role(writer, need.role);
			need.resumes &= writer->is_on_all_nodes;
			need.holders = writer->is_on_all_nodes ? need.holders : HOLDERS_ANY;
			needs[head->quorum_need_count++] = need;
		} else if (each->kind == CLAIM_AGREE) {
			struct agreement agreement = *(const struct agreement *)each->property;

			agreement.programs = moved_range(writer, agreement.programs);
			agreements[head->agreement_count++] = agreement;
		} else if (each->kind == CLAIM_EXCLUSIVE) {
			roles[head->role_count++] =
				moved_role(writer, *(const struct exclusive_role *)each->property);
		} else if (each->kind == CLAIM_PROGRESS) {
			head->progress = moved_progress(writer, each->property);
		} else {
			never[head->never_count] = *(const struct line_pattern *)each->property;
			never[head->never_count].programs = moved_range(writer, never[head->never_count].programs);
			head->never_count++;
		}
	}
}

void declared_claims_apply(const struct declared_claims *claims, struct program_range instances, bool is_on_all_nodes,
			   struct scenario *head, struct arena *memory)
{
	const struct claim_writer writer = {claims, instances, is_on_all_nodes, head, memory};
	struct scenario_program *programs = widened(&writer, head->programs, head->program_count, sizeof *programs);
	struct quorum_need *needs = widened(&writer, head->quorum_needs, head->quorum_need_count, sizeof *needs);
	struct agreement *agreements = widened(&writer, head->agreements, head->agreement_count, sizeof *agreements);
	struct agreement state = {0};

	head->programs = programs;
	head->quorum_needs = needs;
	head->agreements = agreements;
	for (uint32_t i = 0; i < instances.count && claims->rules_ns; i++)
		programs[i].grace_ns = shorter(programs[i].grace_ns, claims->rules_ns);
	if (claims->need)
		restore_role(&writer, needs);
	if (claims->requests && head->requests)
		head->requests = restored_requests(&writer);
	for (uint32_t i = 0; i < head->agreement_count; i++)
		restore_agreement(claims, &agreements[i]);
	if (head->agreement_count && agreements[head->agreement_count - 1].command)
		state = agreements[--head->agreement_count]; /* It stays last, so the others keep their numbers. */
	if (claims->count)
		add_claims(&writer, needs, agreements);
	if (state.command)
		agreements[head->agreement_count++] = state;
}

void declared_claims_free(struct declared_claims *claims)
{
	free(claims->list);
	arena_free(claims->memory.blocks);
}
