#include "sim/scenario/machine_faults.h"

#include <stdio.h>

#include "sim/scenario/scenario.h"

#define DEFAULT_DATE 20300101u

const char *const unsynced_names[UNSYNCED_COUNT] = {
	[UNSYNCED_KEPT] = "kept", [UNSYNCED_SOME] = "some", [UNSYNCED_LOST] = "lost"};
const char *const disk_error_names[DISK_ERROR_COUNT] = {
	[DISK_WORKS] = "none", [DISK_EIO] = "EIO", [DISK_EROFS] = "EROFS"};

enum unsynced unsynced_of(const struct scenario *scenario, const struct step *step)
{
	if (step && step->unsynced)
		return step->unsynced;
	if (scenario->unsynced)
		return scenario->unsynced;
	return scenario_has_user_programs(scenario) ? UNSYNCED_LOST : UNSYNCED_KEPT;
}

bool step_loses_ring_id(const struct scenario *scenario, const struct step *step)
{
	return step->wipe ||
	       (step->verb == VERB_CRASH && !step->process && unsynced_of(scenario, step) != UNSYNCED_KEPT);
}

static bool loses_unsynced(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].unsynced > UNSYNCED_KEPT)
			return true;
	return scenario->unsynced > UNSYNCED_KEPT;
}

bool scenario_keeps_some_unsynced(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].unsynced == UNSYNCED_SOME)
			return true;
	return scenario->unsynced == UNSYNCED_SOME;
}

bool scenario_has_disk_faults(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].verb == VERB_DISK)
			return true;
	return loses_unsynced(scenario);
}

uint64_t scenario_writeback_ns(const struct scenario *scenario)
{
	if (!scenario->writeback_ns)
		return scenario_has_user_programs(scenario) ? WRITEBACK_LINUX_NS : 0;
	return scenario->writeback_ns == WRITEBACK_NEVER ? 0 : scenario->writeback_ns;
}

void scenario_pin_power_loss(struct scenario *scenario)
{
	if (!scenario_has_user_programs(scenario))
		return;
	scenario->unsynced = unsynced_of(scenario, NULL);
	if (loses_unsynced(scenario) && !scenario->writeback_ns)
		scenario->writeback_ns = WRITEBACK_LINUX_NS;
}

void scenario_assume_writeback(struct scenario *scenario)
{
	if (!scenario->writeback_ns && !scenario_has_user_programs(scenario) && loses_unsynced(scenario))
		scenario->writeback_ns = WRITEBACK_LINUX_NS;
}

uint64_t scenario_memory_bytes(const struct scenario *scenario)
{
	return scenario->memory_bytes ? scenario->memory_bytes : MEMORY_DEFAULT_BYTES;
}

static uint32_t start_date(const struct scenario *scenario)
{
	return scenario->date ? scenario->date : DEFAULT_DATE;
}

const char *scenario_date_text(const struct scenario *scenario, char text[DATE_TEXT_SIZE])
{
	const uint32_t date = start_date(scenario);

	(void)snprintf(text, DATE_TEXT_SIZE, "%04u-%02u-%02u", date / 10000, date / 100 % 100, date % 100);
	return text;
}

uint32_t days_in_month(uint32_t year, uint32_t month)
{
	static const uint8_t days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
	const bool is_leap_year = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);

	return month < 1 || month > 12 ? 0 : days[month - 1] + (uint32_t)(month == 2 && is_leap_year);
}

/* timegm() would end in 2038 where time_t has 32 bits. */
uint64_t scenario_epoch_ns(const struct scenario *scenario)
{
	const uint32_t date = start_date(scenario), months = date / 10000 * 12 + date / 100 % 100 - 1;
	uint64_t days = date % 100 - 1;

	for (uint32_t month = 1970 * 12; month < months; month++)
		days += days_in_month(month / 12, month % 12 + 1);
	return days * 86400 * 1000 * SCENARIO_MS;
}

bool scenario_preempts(const struct scenario *scenario)
{
	return scenario->preemption >= PREEMPT_ON;
}

/* sign 1: the highest; -1: the lowest. */
static int32_t extreme_drift_ppm(const struct scenario *scenario, int32_t sign)
{
	int32_t extreme_ppm = 0;

	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (sign * scenario->steps[i].clock.drift_ppm > sign * extreme_ppm)
			extreme_ppm = scenario->steps[i].clock.drift_ppm;
	return extreme_ppm;
}

uint64_t shortest_with_drift(const struct scenario *scenario, uint64_t duration)
{
	return duration_with_drift(duration, extreme_drift_ppm(scenario, 1));
}

uint64_t longest_with_drift(const struct scenario *scenario, uint64_t duration)
{
	return duration_with_drift(duration, extreme_drift_ppm(scenario, -1));
}
