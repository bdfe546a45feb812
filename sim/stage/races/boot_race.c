#include "sim/stage/races/boot_race.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"

static bool boot_program_uses_corosync(const struct scenario *scenario, const struct inputs *inputs)
{
	for (uint32_t i = 0; i < inputs->count; i++) {
		const struct incoming *input = &inputs->entries[i].incoming;

		if (input->kind == IN_CONNECT && input->is_of_program && scenario->programs[input->program].boots)
			return true;
	}
	return false;
}

enum boot_order boot_race_other_order(const struct scenario *scenario, struct boot_race race,
				      const struct inputs *inputs)
{
	if (!race.step_plus_one || !boot_program_uses_corosync(scenario, inputs))
		return BOOT_ORDER_CHOSEN;
	return race.has_early_start ? BOOT_ORDER_LATE : BOOT_ORDER_EARLY;
}

bool boot_race_is_pinned(const struct scenario *scenario)
{
	for (uint32_t i = 0; scenario->has_choices && i < scenario->choice_count; i++)
		if (scenario->choices[i].kind == CHOOSE_BOOT)
			return true;
	return false;
}

char *boot_race_describe(const struct scenario *scenario, struct boot_race race, enum boot_order order)
{
	ALWAYS(race.step_plus_one && order != BOOT_ORDER_CHOSEN);
	return text_format(
		"on real nodes, a boot program races with its node's join in line %u (boot-order). This fails "
		"if it starts %s",
		scenario->steps[race.step_plus_one - 1].at.line,
		order == BOOT_ORDER_LATE ? "after the join. A client then gets no callback for the join, unless it "
					   "tracks with CS_TRACK_CHANGES or asks for the state"
					 : "before the join");
}
