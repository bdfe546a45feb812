#include "sim/stage/stage.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/stage/control_runs.h"
#include "sim/stage/core_choice.h"

static void add_judge(struct stage *stage, check_report *report, void *ctx)
{
	stage->check_bytes = check_size(stage->scenario);
	stage->check = reallocate(NULL, 1, stage->check_bytes);
	check_init(stage->check, stage->scenario);
	if (stage->core)
		check_use_real_core(stage->check);
	stage->judge =
		(struct judge){.check = stage->check, .scenario = stage->scenario, .report = report, .ctx = ctx};
	stage_observe(stage, check_observe(&stage->judge));
}

static void ignore_verdict(void *ctx, const struct verdict *verdict)
{
	(void)ctx;
	(void)verdict;
}

static bool has_info(const struct expectation *always)
{
	return always && always->info_count;
}

/*
 * A step with `within` ends when the checker says so, and real daemons are polled while it samples their getinfo:
 * without a checker it would be another run.
 */
static bool needs_checker(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++) {
		const struct step *step = &scenario->steps[i];

		if (step->expect.within_at.line ||
		    (scenario->daemons && (has_info(step->always_after) || has_info(step->expect.always) ||
					   sometimes_has_info(step->sometimes))))
			return true;
	}
	return false;
}

/* Commands leave out the scenarios that need the built-in core before they get here. */
static struct real_core_build *core_for(const struct stage_plan *plan)
{
	struct real_core_build *core = plan->core || plan->is_control ? plan->core : core_default();

	if (!core || plan->scenario->daemons)
		return NULL;
	NEVER(core_obstacle(core, plan->scenario, &(struct position){0}));
	return core;
}

void stage_open(struct stage *stage, const struct stage_plan *plan)
{
	stage->scenario = plan->scenario;
	stage->core = core_for(plan);
	stage->world = world_create(plan->scenario, plan->choice, plan->seed, stage->core);
	if (plan->steady)
		world_steady(stage->world);
	if (plan->outside.next)
		world_open(stage->world, plan->outside);
	for (uint32_t i = 0; i < plan->observer_count; i++)
		stage_observe(stage, plan->observers[i]);
	if (plan->report && stage->core && !plan->is_control) {
		stage->controls = control_runs_open(stage, plan);
		add_judge(stage, control_runs_report, stage->controls);
	} else if (plan->report)
		add_judge(stage, plan->report, plan->ctx);
	else if (needs_checker(plan->scenario))
		add_judge(stage, ignore_verdict, NULL);
}

void stage_close(struct stage *stage)
{
	if (stage->controls)
		control_runs_close(stage->controls);
	world_destroy(stage->world);
	free(stage->check);
	memset(stage, 0, sizeof *stage);
}

bool stage_fits(const struct stage *stage, uint32_t first)
{
	return world_fits(stage->world, first) && check_fits(stage->check, stage->scenario, first);
}

void stage_observe(struct stage *stage, struct observer observer)
{
	world_observe(stage->world, observer);
}

/* ---- going on ---- */

bool stage_advance(struct stage *stage)
{
	return world_advance(stage->world);
}

void stage_run(struct stage *stage)
{
	while (stage_advance(stage))
		;
}

void stage_take_step(struct stage *stage, uint32_t step)
{
	while (world_step(stage->world) <= step && stage_advance(stage))
		;
}

/* ---- going back ---- */

void stage_save(const struct stage *stage, struct stage_copy *copy)
{
	copy->world_bytes = world_bytes(stage->world);
	if (copy->world_bytes > copy->room) {
		free(copy->world);
		copy->room = copy->world_bytes;
		copy->world = allocate(1, copy->room);
	}
	world_save(stage->world, copy->world);
	if (stage->controls)
		control_runs_save(stage->controls, &copy->controls);
	if (!stage->check)
		return;
	if (!copy->check)
		copy->check = allocate(1, stage->check_bytes);
	memcpy(copy->check, stage->check, stage->check_bytes);
}

void stage_restore(struct stage *stage, const struct stage_copy *copy)
{
	world_restore(stage->world, copy->world, copy->world_bytes);
	if (stage->check)
		memcpy(stage->check, copy->check, stage->check_bytes);
	if (stage->controls)
		control_runs_restore(stage->controls, copy->controls);
}

size_t stage_copy_bytes(const struct stage *stage, const struct stage_copy *copy)
{
	return copy->room + stage->check_bytes +
	       (copy->controls ? control_runs_copy_bytes(stage->controls, copy->controls) : 0);
}

void stage_copy_free(struct stage_copy *copy)
{
	if (copy->controls)
		control_runs_copy_free(copy->controls);
	free(copy->world);
	free(copy->check);
	memset(copy, 0, sizeof *copy);
}
