/*
 * Lines that different programs print at the same virtual time arrive in no particular order. So `exclusive` is checked
 * for an instant as a whole, when the clock has moved on. It is violated if
 *
 * 1. two instances that are not suspended hold the role after that instant, or
 * 2. one has printed `from` in that instant, and another has held the role before, during and after it.
 *
 * A handover within one instant is neither, and nor is a holder that resumes and steps down at once.
 *
 * With `keyed`, all of this applies to each key by itself. Otherwise every line has the empty key.
 */
#include "sim/judge/programs/run_properties.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/xxhash.h"
#include "sim/judge/current_state.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/roles.h"

#define KEYED_HOLDERS_MAX 4096u

enum role_phase : uint32_t { ROLE_UNUSED, ROLE_TAKEN, ROLE_VIOLATED, ROLE_REPORTED };

/* A role has one for each program, with the empty key. Those for other keys follow, and are reused. */
struct role_holder {
	uint64_t key;                      /* a hash; 0: empty */
	struct role_hold hold;             /* with its last line that has `from` */
	uint64_t suspended_ns, resumed_ns; /* its last suspension while it held the role; both 0: none */
	uint32_t program;
	uint8_t was_active, reserved[3]; /* it held the role and was not suspended, after the previous instant */
	uint32_t has_claimed;            /* it has printed `from` in the current instant */
	uint16_t is_suspended;
	uint16_t has_matched; /* it has printed `from` or `until` */
};

struct role_watch {
	struct verdict verdict; /* of the first violation; `came` has the quotes */
	enum role_phase phase;
	uint32_t pair[2];      /* the holders in that violation */
	uint32_t holder_count; /* that have been used */
	uint64_t evictions;
};

/* It is followed by the role_holders, and a byte for each pattern of `never` that has been reported. */
struct properties {
	uint64_t sometimes;
	uint64_t instant_ns; /* of the last observation */
	uint32_t instant_step;
	uint32_t reserved;
	struct role_watch roles[];
};

/* Of the roles before this one. */
static size_t count_holders(const struct scenario *scenario, uint32_t role)
{
	size_t count = (size_t)role * scenario->program_count;

	for (uint32_t i = 0; i < role; i++)
		count += scenario->roles[i].is_keyed ? KEYED_HOLDERS_MAX : 0;
	return count;
}

size_t properties_size(const struct scenario *scenario)
{
	return sizeof(struct properties) + scenario->role_count * sizeof(struct role_watch) +
	       count_holders(scenario, scenario->role_count) * sizeof(struct role_holder) + scenario->never_count;
}

static struct properties *properties_of(const struct judge *judge)
{
	return (struct properties *)(void *)((char *)judge->check + judge->check->properties_at);
}

static struct role_holder *holders_of(const struct judge *judge, uint32_t role)
{
	return (struct role_holder *)(void *)&properties_of(judge)->roles[judge->scenario->role_count] +
	       count_holders(judge->scenario, role);
}

static uint8_t *reported_patterns(const struct judge *judge)
{
	return (uint8_t *)holders_of(judge, judge->scenario->role_count);
}

uint64_t check_sometimes(const struct check *check)
{
	const struct properties *properties = (const void *)((const char *)check + check->properties_at);

	return check->properties_at ? properties->sometimes : 0;
}

bool properties_watch_program(const struct scenario *scenario, uint32_t program)
{
	return scenario->programs[program].boots ? scenario_has_properties(scenario)
						 : properties_name_program(scenario, program);
}

bool properties_name_program(const struct scenario *scenario, uint32_t program)
{
#define FIND_PROGRAM(name, count, scope, field, names_program) \
	for (uint32_t i = 0; i < (uint32_t)(count); i++)       \
		if (names_program)                             \
			return true;
	SCENARIO_CHECKS(SKIP_ROW, FIND_PROGRAM)
#undef FIND_PROGRAM
	return false;
}

/* ---- quotes ---- */

void copy_quote(char *quote, size_t size, const char *line, const char *text)
{
	struct text_span match;
	const size_t whole = strlen(line), at = line_find(line, text, &match) ? match.start : 0;
	const size_t first = whole >= size && at > size / 2 ? utf8_cut(line, whole, at - ROLE_QUOTE_BYTES / 4) : 0;
	const size_t room = size - (first ? 3 : 0), length = whole - first;
	const size_t kept = length < room ? length : utf8_cut(line + first, length, room - 4);

	memset(quote, 0, size);
	(void)snprintf(quote, size, "%s%.*s%s", first ? "..." : "", (int)kept, line + first,
		       kept < length ? "..." : "");
}

/* "12.345 s" */
static void append_time(char text[512], uint64_t ns)
{
	say_seconds(text, ns / SCENARIO_MS);
}

void append_quote(char text[512], const struct judge *judge, uint32_t number, uint64_t time_ns, const char *line)
{
	const struct scenario_program *program = &judge->scenario->programs[number];

	if (program->node == SERVER_INDEX)
		say(text, "%.40s on qnetd at ", program->name);
	else
		say(text, "%.40s on node " NODE_ID " at ", program->name, judge_id(judge, program->node));
	append_time(text, time_ns);
	say(text, ": \"%s\"", line);
}

void append_texts(char text[512], struct text_list list)
{
	for (uint32_t i = 0; i < list.count; i++)
		say(text, "%s" LINE_TEXT, i ? " or " : "", LINE_TEXT_ARGUMENTS(list.texts[i]));
}

/* ---- exclusive ---- */

static bool is_active(const struct role_holder *holder)
{
	return holder->hold.is_held && !holder->is_suspended;
}

static bool are_rivals(const struct role_holder *one, const struct role_holder *other)
{
	return one->key == other->key && one->program != other->program;
}

static void append_holder(char text[512], const struct judge *judge, const struct role_holder *holder)
{
	say(text, "\n");
	append_quote(text, judge, holder->program, holder->hold.claimed_ns, holder->hold.line);
	if (!holder->resumed_ns)
		return;
	say(text, ", suspended from ");
	append_time(text, holder->suspended_ns);
	say(text, " to ");
	append_time(text, holder->resumed_ns);
}

static void append_role(char text[512], const struct judge *judge, const struct exclusive_role *role)
{
	for (uint32_t i = 0; i < role->range_count; i++)
		say(text, "%s%s", i ? ", " : "", range_name(judge->scenario->programs, role->ranges[i]));
	say(text, " at a time is %s ", role->until.count ? "between" : "running after");
	append_texts(text, role->from);
	say(text, "%s", role->until.count ? " and " : "");
	append_texts(text, role->until);
	say(text, "%s", role->is_keyed ? ", followed by the same word" : "");
}

static void begin_violation(const struct judge *judge, uint32_t role, uint32_t one, uint32_t other)
{
	struct properties *properties = properties_of(judge);
	struct role_watch *watch = &properties->roles[role];
	const struct role_holder *holders = holders_of(judge, role);
	const bool is_in_order = holders[one].hold.claimed_ns == holders[other].hold.claimed_ns
					 ? one < other
					 : holders[one].hold.claimed_ns < holders[other].hold.claimed_ns;

	ALWAYS(watch->phase == ROLE_TAKEN && one != other);
	watch->phase = ROLE_VIOLATED;
	watch->pair[0] = is_in_order ? one : other;
	watch->pair[1] = is_in_order ? other : one;
	judge_expectation(judge, &watch->verdict, EXPECTED_EXCLUSIVE, judge->scenario->roles[role].at, NOBODY,
			  NOBODY);
	watch->verdict.time_ns = properties->instant_ns;
	watch->verdict.step = properties->instant_step;
	for (uint32_t i = 0; i < 2; i++)
		watch->verdict.programs[i] = holders[watch->pair[i]].program + 1;
	say(watch->verdict.expected, "exclusive: at most one instance of ");
	append_role(watch->verdict.expected, judge, &judge->scenario->roles[role]);
	append_holder(watch->verdict.came, judge, &holders[watch->pair[0]]);
	say(watch->verdict.came, ";");
	append_holder(watch->verdict.came, judge, &holders[watch->pair[1]]);
}

static void report_violation(const struct judge *judge, struct role_watch *watch, uint64_t end_ns)
{
	struct verdict verdict = watch->verdict;

	*verdict.came = '\0';
	say(verdict.came, "two at once at ");
	append_time(verdict.came, verdict.time_ns);
	if (end_ns - verdict.time_ns >= SCENARIO_MS) {
		say(verdict.came, ", for ");
		append_time(verdict.came, end_ns - verdict.time_ns);
	}
	say(verdict.came, ":%s", watch->verdict.came);
	role_explain_longer_word(judge, &judge->scenario->roles[watch - properties_of(judge)->roles], &verdict);
	judge_tell(judge, &verdict);
	watch->phase = ROLE_REPORTED;
}

static void find_violation(const struct judge *judge, uint32_t role)
{
	const struct role_holder *holders = holders_of(judge, role),
				 *end = holders + properties_of(judge)->roles[role].holder_count;

	for (const struct role_holder *claimant = holders; claimant < end; claimant++) {
		if (!claimant->has_claimed && (claimant->was_active || !is_active(claimant)))
			continue;
		for (const struct role_holder *rival = holders; rival < end; rival++)
			if (are_rivals(claimant, rival) && is_active(rival) &&
			    (is_active(claimant) || rival->was_active)) {
				begin_violation(judge, role, (uint32_t)(rival - holders),
						(uint32_t)(claimant - holders));
				return;
			}
	}
}

static void end_instant(const struct judge *judge, uint32_t role)
{
	const uint64_t instant_ns = properties_of(judge)->instant_ns;
	struct role_watch *watch = &properties_of(judge)->roles[role];
	struct role_holder *holders = holders_of(judge, role);

	for (uint32_t i = 0; i < watch->holder_count; i++) {
		const bool is_suspended = instance_is_suspended(judge, holders[i].program);

		if (is_suspended && !holders[i].is_suspended)
			holders[i].suspended_ns = instant_ns;
		if (is_suspended != holders[i].is_suspended)
			holders[i].resumed_ns =
				is_suspended || !(holders[i].hold.is_held || holders[i].has_claimed) ? 0 : instant_ns;
		holders[i].is_suspended = is_suspended;
	}
	if (watch->phase == ROLE_TAKEN)
		find_violation(judge, role);
	if (watch->phase == ROLE_VIOLATED &&
	    !(is_active(&holders[watch->pair[0]]) && is_active(&holders[watch->pair[1]]) &&
	      holders[watch->pair[0]].key == holders[watch->pair[1]].key))
		report_violation(judge, watch, instant_ns);
	for (uint32_t i = 0; i < watch->holder_count; i++) {
		holders[i].was_active = is_active(&holders[i]);
		holders[i].has_claimed = 0;
	}
}

static bool has_rival(const struct judge *judge, const struct role_holder *holder, const struct role_holder *rival,
		      const struct role_holder *end)
{
	for (; rival < end && !instance_is_suspended(judge, holder->program); rival++)
		if (rival->hold.is_held && are_rivals(holder, rival) && !instance_is_suspended(judge, rival->program))
			return true;
	return false;
}

enum role_state exclusive_role_state(const struct judge *judge, uint32_t program)
{
	enum role_state state = ROLE_STATE_NONE;

	for (uint32_t role = 0; role < judge->scenario->role_count; role++) {
		const struct role_watch *watch = &properties_of(judge)->roles[role];
		const struct role_holder *holders = holders_of(judge, role), *end = holders + watch->holder_count;

		for (const struct role_holder *holder = holders; holder < end; holder++) {
			if (holder->program != program || !holder->hold.is_held)
				continue;
			if (has_rival(judge, holder, holders, end))
				return ROLE_STATE_OVERLAP;
			state = ROLE_STATE_HELD;
		}
	}
	return state;
}

/* Of the observed program; the empty key stands for all. */
static void give_up_role(const struct judge *judge, uint32_t role, uint64_t key)
{
	struct role_holder *holders = holders_of(judge, role);

	for (uint32_t i = 0; i < properties_of(judge)->roles[role].holder_count; i++)
		if (holders[i].program == judge->seen->context && (!key || holders[i].key == key))
			holders[i].hold.is_held = holders[i].was_active = 0;
}

/* The first word, without the punctuation of prose, logfmt or JSON around it. */
static uint64_t key_of(const char *rest)
{
	const char *word = rest + strspn(rest, " \t\r:=#\"'([{");
	size_t length = strcspn(word, " \t\r,;\"')]}");

	while (length && strchr(".:!?", word[length - 1]))
		length--;
	return length ? XXH3_64bits(word, length) : 0;
}

static void warn_of_too_many_keys(const struct judge *judge, const struct exclusive_role *role)
{
	struct verdict verdict;

	if (!judge_warning(judge, &verdict, WARNING_CANNOT_FAIL, role->at))
		return;
	say(verdict.came, "more than %u roles are held at once, so exclusive forgets earlier ones",
	    KEYED_HOLDERS_MAX);
	warning_report(judge, &verdict, "check that the word after 'from' names the role, and that 'until' ends it");
}

/* The observed program's holder for a key that is not empty. */
static struct role_holder *keyed_holder(const struct judge *judge, uint32_t role, uint64_t key)
{
	const uint32_t program = (uint32_t)judge->seen->context, first = judge->scenario->program_count;
	struct role_watch *watch = &properties_of(judge)->roles[role];
	struct role_holder *holders = holders_of(judge, role), *spare = NULL;

	for (struct role_holder *holder = &holders[first]; holder < &holders[watch->holder_count]; holder++) {
		if (holder->key == key && holder->program == program)
			return holder;
		spare = holder->hold.is_held || holder->has_claimed ? spare : holder;
	}
	if (!spare && watch->holder_count < first + KEYED_HOLDERS_MAX)
		spare = &holders[watch->holder_count++];
	if (!spare) {
		warn_of_too_many_keys(judge, &judge->scenario->roles[role]);
		spare = &holders[first + watch->evictions++ % KEYED_HOLDERS_MAX];
	}
	*spare = (struct role_holder){.key = key, .program = program, .is_suspended = holders[program].is_suspended};
	return spare;
}

static void follow_processes(const struct judge *judge, uint32_t role)
{
	struct role_holder *holders = holders_of(judge, role);

	for (uint32_t i = 0; i < properties_of(judge)->roles[role].holder_count; i++)
		if (holders[i].program == judge->seen->context && role_loses_process(judge, &holders[i].hold))
			holders[i].hold.is_held = holders[i].was_active = 0;
}

static void match_role(const struct judge *judge, uint32_t number, uint32_t program)
{
	const struct exclusive_role *role = &judge->scenario->roles[number];
	struct role_watch *watch = &properties_of(judge)->roles[number];
	struct role_holder *holder = &holders_of(judge, number)[program];
	const char *text;
	const enum role_change change = role_change_of_line(judge, role, &text);
	const uint64_t key = text && role->is_keyed ? key_of(line_after(judge->seen->text, text)) : 0;

	holder->has_matched |= change != ROLE_STAYS;
	if (change == ROLE_ENDS)
		give_up_role(judge, number, key);
	if (change != ROLE_BEGINS)
		return;
	if (watch->phase == ROLE_UNUSED)
		watch->phase = ROLE_TAKEN;
	if (key)
		holder = keyed_holder(judge, number, key);
	if (!holder->hold.is_held)
		holder->resumed_ns = 0;
	holder->has_claimed = 1;
	role_take(judge, &holder->hold, text);
}

/* An instance may well be a follower throughout, but a program whose instances print neither text is not checked. */
static bool is_unmatched(const struct role_holder *holders, struct program_range range)
{
	for (uint32_t i = 0; i < range.count; i++)
		if (holders[range.first + i].has_matched)
			return false;
	return true;
}

uint32_t exclusive_count(const struct scenario *scenario)
{
	return scenario->role_count;
}

bool exclusive_was_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim)
{
	const struct exclusive_role *role = &judge->scenario->roles[number];
	const bool is_unused = properties_of(judge)->roles[number].phase == ROLE_UNUSED;
	char programs[512] = "";

	for (uint32_t i = 0; i < role->range_count && !is_unused; i++)
		if (is_unmatched(holders_of(judge, number), role->ranges[i]))
			say(programs, "%s%s", *programs ? ", " : " of ",
			    range_name(judge->scenario->programs, role->ranges[i]));
	claim->at = role->at;
	say(claim->reason, "exclusive checked nothing%s: no instance printed a line with ", programs);
	append_texts(claim->reason, role->from);
	claim->fix = "compare 'from' with the output that -v shows, and let the program flush each line";
	return !is_unused && !*programs;
}

/* ---- never, sometimes ---- */

bool line_pattern_matches(const struct line_pattern *pattern, const struct observation *line)
{
	return range_has_program(pattern->programs, (uint32_t)line->context) &&
	       line_contains(line->text, pattern->text);
}

static void report_forbidden_line(const struct judge *judge, const struct line_pattern *pattern)
{
	struct verdict verdict;
	char quote[4 * ROLE_QUOTE_BYTES];

	judge_expectation(judge, &verdict, EXPECTED_NEVER, pattern->at, judge->seen->node, NOBODY);
	verdict.programs[0] = (uint32_t)judge->seen->context + 1;
	say(verdict.expected, "never: %s prints no line with " LINE_TEXT,
	    range_name(judge->scenario->programs, pattern->programs), LINE_TEXT_ARGUMENTS(pattern->text));
	copy_quote(quote, sizeof quote, judge->seen->text, pattern->text);
	append_quote(verdict.came, judge, (uint32_t)judge->seen->context, judge->seen->time_ns, quote);
	judge_tell(judge, &verdict);
}

static void match_line(const struct judge *judge)
{
	const struct scenario *scenario = judge->scenario;
	const struct sometimes *sometimes = scenario_sometimes(scenario);
	const uint32_t program = (uint32_t)judge->seen->context;

	for (uint32_t i = 0; i < scenario->role_count; i++)
		if (role_has_program(&scenario->roles[i], program))
			match_role(judge, i, program);
	for (uint32_t i = 0; i < scenario->never_count; i++)
		if (!reported_patterns(judge)[i] && line_pattern_matches(&scenario->never[i], judge->seen)) {
			reported_patterns(judge)[i] = 1;
			report_forbidden_line(judge, &scenario->never[i]);
		}
	/* A takeover that only the end of the run causes is not what a scenario is about. */
	for (uint32_t i = 0; sometimes && i < sometimes->count && !programs_are_ending(judge); i++)
		if (line_pattern_matches(&sometimes->conditions[i].line, judge->seen))
			properties_of(judge)->sometimes |= UINT64_C(1) << i;
}

static bool is_true_now(const struct judge *judge, const struct expectation *state)
{
	for (uint32_t i = 0; i < condition_count(state); i++)
		if (condition_truth(judge, state, i) != IS_TRUE)
			return false;
	return true;
}

void sometimes_sample(const struct judge *judge)
{
	const struct sometimes *sometimes = scenario_sometimes(judge->scenario);

	for (uint32_t i = 0; sometimes && i < sometimes->count; i++)
		if (!(properties_of(judge)->sometimes >> i & 1) && sometimes->conditions[i].state &&
		    is_true_now(judge, sometimes->conditions[i].state))
			properties_of(judge)->sometimes |= UINT64_C(1) << i;
}

/* ---- entry points ---- */

void properties_advance_clock(const struct judge *judge)
{
	struct properties *properties = properties_of(judge);

	for (uint32_t i = 0; i < judge->scenario->role_count && judge->seen->time_ns > properties->instant_ns; i++)
		end_instant(judge, i);
	properties->instant_ns = judge->seen->time_ns;
	properties->instant_step = judge->seen->step;
}

void properties_init(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->scenario->role_count; i++) {
		properties_of(judge)->roles[i].holder_count = judge->scenario->program_count;
		for (uint32_t k = 0; k < judge->scenario->program_count; k++)
			holders_of(judge, i)[k].program = k;
	}
}

void properties_observe(const struct judge *judge)
{
	if (judge->seen->kind == OBSERVE_PROGRAM_LINE)
		match_line(judge);
	for (uint32_t i = 0; i < judge->scenario->role_count && judge->seen->kind != OBSERVE_PROGRAM_LINE; i++)
		follow_processes(judge, i);
}

void properties_run_end(const struct judge *judge)
{
	const struct scenario *scenario = judge->scenario;

	properties_advance_clock(judge);
	judge->check->expectations += scenario_property_count(scenario, SCOPE_ANY) - (scenario->progress != NULL);
	for (uint32_t i = 0; i < scenario->role_count; i++) {
		struct role_watch *watch = &properties_of(judge)->roles[i];

		end_instant(judge, i);
		if (watch->phase == ROLE_VIOLATED)
			report_violation(judge, watch, judge->seen->time_ns);
	}
}
