/*
 * --save: fault sequences as regression tests. The scenario of a finding fails until the finding is fixed; those of
 * survived failures pass at once. Each expects that no service runs twice and that no downtime is unusually long.
 */
#include <string.h>

#include "sim/admin/outage/outcome.h"
#include "sim/admin/outage/outage_sequences.h"
#include "sim/admin/services_report/services_report.h"
#include "sim/base/yaml_text.h"
#include "sim/judge/rules.h"
#include "sim/judge/warnings.h"

#define SECOND_NS 1000000000u
/* Longer than any failover with one-second operations, and shorter than the waits in a sequence. */
#define DOWNTIME_MAX_NS (60ull * SECOND_NS)

const char *services_scenario_name(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	if (!finding_is_fixable(finding))
		return NULL;
	return analysis_format(analysis, "found-%s-%s", outage_problem_id(finding->problem),
			       analysis->outcome->sequences[finding->sequence].name);
}

/* ---- which expectations apply ---- */

struct expected {
	const struct outage_analysis *analysis;
	const struct outcome_sequence *sequence;
	const struct outage_finding *finding; /* NULL for a survived sequence */
};

static bool is_of_finding(const struct expected *expected, uint32_t service)
{
	return expected->finding != NULL && expected->finding->services[service];
}

/* The downtime limit, rounded up to 10 s; 0 if the service may stay down. */
static uint64_t downtime_limit_ns(const struct expected *expected, uint32_t service)
{
	const struct outcome *outcome = expected->analysis->outcome;
	const struct outcome_sequence *sequence = expected->sequence;
	uint64_t max_ns = DOWNTIME_MAX_NS + (uint64_t)outcome->extra_wait_s * SECOND_NS;
	bool must_recover = expected->finding && expected->finding->problem != PROBLEM_MULTIPLE_ACTIVE &&
			    expected->finding->problem != PROBLEM_STALE_DATA && is_of_finding(expected, service);

	for (uint32_t i = 0; i < sequence->event_count; i++)
		if (sequence->events[i].kind == OUTAGE_SERVICE_FAILS || sequence->events[i].kind == OUTAGE_DISCONNECT)
			max_ns += (uint64_t)outcome->services.services[sequence->events[i].service].monitor_ms *
					  1000000 +
				  SEQUENCE_MONITOR_SLACK_S * SECOND_NS;
	for (uint32_t run = 0; !must_recover && run < sequence->run_count; run++)
		for (uint32_t i = 0; i < sequence->runs[run].downtime_count; i++) {
			const struct outcome_downtime *downtime = &sequence->runs[run].downtimes[i];
			uint64_t ns = downtime->until_ns - downtime->from_ns;

			if (downtime->service != service)
				continue;
			if (downtime->persists || ns > 2 * max_ns)
				return 0;
			max_ns = ns + ns / 2 > max_ns ? ns + ns / 2 : max_ns;
		}
	return (max_ns + 10ull * SECOND_NS - 1) / (10ull * SECOND_NS) * (10ull * SECOND_NS);
}

static bool is_single_instance(const struct expected *expected, uint32_t service)
{
	const struct cib_service *config = &expected->analysis->outcome->services.services[service];

	return config->kind == CIB_SINGLE || (config->kind == CIB_PROMOTABLE && config->promoted_max == 1);
}

static bool is_stale(const struct expected *expected, uint32_t service)
{
	return expected->finding && expected->finding->problem == PROBLEM_STALE_DATA &&
	       is_of_finding(expected, service) &&
	       expected->analysis->outcome->services.services[service].promoted_max == 1;
}

static bool is_down(const struct expected *expected, uint32_t service)
{
	return downtime_limit_ns(expected, service) != 0;
}

/* ---- writing expectations ---- */

static const char *id_of(const struct expected *expected, uint32_t service)
{
	return expected->analysis->outcome->services.services[service].id;
}

static void write_id(const struct expected *expected, struct yaml *yaml, uint32_t service)
{
	yaml_text(yaml, NULL, id_of(expected, service));
}

/* An explicit limit, so that the test also fails if a later CIB turns the service into a clone. */
static void write_instance_limit(const struct expected *expected, struct yaml *yaml, uint32_t service)
{
	yaml_number(yaml, id_of(expected, service), 1);
}

static void write_downtime_limit(const struct expected *expected, struct yaml *yaml, uint32_t service)
{
	yaml_open(yaml, id_of(expected, service), '{');
	yaml_duration(yaml, "max", downtime_limit_ns(expected, service));
	yaml_close(yaml, '}');
}

/* brackets: "[]" or "{}". */
static void write_services(const struct expected *expected, struct yaml *yaml, const char *key, const char *brackets,
			   bool (*is_in)(const struct expected *expected, uint32_t service),
			   void (*write_one)(const struct expected *expected, struct yaml *yaml, uint32_t service))
{
	bool is_open = false;

	for (uint32_t i = 0; i < expected->analysis->outcome->services.count; i++) {
		if (!is_in(expected, i))
			continue;
		if (!is_open)
			yaml_open(yaml, key, brackets[0]);
		is_open = true;
		write_one(expected, yaml, i);
	}
	if (is_open)
		yaml_close(yaml, brackets[1]);
}

static void write_expected(const struct expected *expected, FILE *file)
{
	struct yaml yaml = {.to = file};

	fputs("    expect: ", file);
	yaml_open(&yaml, NULL, '{');
	write_services(expected, &yaml, "never_twice", "{}", is_single_instance, write_instance_limit);
	write_services(expected, &yaml, "never_stale", "[]", is_stale, write_id);
	write_services(expected, &yaml, "away", "{}", is_down, write_downtime_limit);
	yaml_close(&yaml, '}');
	fputc('\n', file);
}

/* ---- files ---- */

/* The prefix of the only steps in which virtual time passes. */
static const char wait[] = "  - wait: ";

/* A saved test is about the resources. The warnings and hazards that its sequence has had must not fail it. */
static void write_tags(const struct outcome_sequence *sequence, FILE *file)
{
	uint32_t warnings = 0, hazards = 0;

	for (uint32_t i = 0; i < sequence->run_count; i++) {
		warnings |= sequence->runs[i].warnings;
		hazards |= sequence->runs[i].hazards;
	}
	fputs("tags: [programs", file);
	for (uint32_t hazard = 0; hazard < HAZARD_COUNT; hazard++)
		if (hazards >> hazard & 1)
			fprintf(file, ", %s", hazard_id(hazard));
	for (enum warning_kind warning = WARNING_NONE + 1; warning < WARNING_COUNT; warning++)
		if (warnings >> warning & 1)
			fprintf(file, ", %s", warning_id(warning));
	fputs("]\n", file);
}

/* The seed is included, so that a race has the same result again. */
static void write_sequence(const struct expected *expected, uint64_t seed, FILE *file)
{
	const char *text = expected->sequence->scenario;

	for (bool is_first = true; *text != '\0'; is_first = false) {
		size_t size = strcspn(text, "\n");

		if (strncmp(text, "tags: ", strlen("tags: ")) == 0)
			write_tags(expected->sequence, file);
		else
			fprintf(file, "%.*s\n", (int)size, text);
		if (is_first)
			fprintf(file, "seed: %llu\n", (unsigned long long)seed);
		if (strncmp(text, wait, strlen(wait)) == 0)
			write_expected(expected, file);
		text += size + (text[size] == '\n');
	}
}

void services_write_finding(struct outage_analysis *analysis, const struct outage_finding *finding, FILE *file)
{
	const struct expected expected = {analysis, &analysis->outcome->sequences[finding->sequence], finding};

	fprintf(file, "# When %s: %s.\n", describe_cause(analysis, finding), describe_problem(analysis, finding));
	write_sequence(&expected, expected.sequence->runs[finding->run].seed, file);
}

/* True if the sequence showed no problem that could be fixed. */
static bool is_survived(const struct outage_analysis *analysis, uint32_t number)
{
	const struct outcome_sequence *sequence = &analysis->outcome->sequences[number];

	for (uint32_t i = 0; i < analysis->finding_count; i++)
		if (analysis->findings[i].sequence == number && finding_is_fixable(&analysis->findings[i]))
			return false;
	for (uint32_t run = 0; run < sequence->run_count; run++) {
		const struct outcome_run *current = &sequence->runs[run];

		if (current->error || current->overlap_count)
			return false;
		for (uint32_t i = 0; i < current->downtime_count; i++)
			if (current->downtimes[i].persists &&
			    !outage_group_has(&analysis->idle, current->downtimes[i].service) &&
			    sequence->events[sequence->event_count - 1].kind != OUTAGE_ONE_BACK)
				return false;
	}
	return sequence->run_count != 0;
}

/* A single failure and its recovery; the effect of a second one depends on timing. */
static bool is_single_failure(const struct outage_analysis *analysis, uint32_t number)
{
	const struct outcome_sequence *sequence = &analysis->outcome->sequences[number];

	return sequence->event_count < 3 && sequence->events[0].kind != OUTAGE_FENCING_SILENT;
}

uint32_t services_count_survived(const struct outage_analysis *analysis)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < analysis->outcome->sequence_count; i++)
		count += is_single_failure(analysis, i) && is_survived(analysis, i);
	return count;
}

void services_write_survived(struct outage_analysis *analysis, FILE *file)
{
	const char *head = "# Failures that this cluster survives.\n";

	for (uint32_t i = 0; i < analysis->outcome->sequence_count; i++) {
		const struct expected expected = {analysis, &analysis->outcome->sequences[i], NULL};

		if (!is_single_failure(analysis, i) || !is_survived(analysis, i))
			continue;
		fputs(head, file);
		head = "---\n";
		write_sequence(&expected, expected.sequence->runs[0].seed, file);
	}
}
