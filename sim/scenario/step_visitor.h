/*
 * A long session forgets old steps, and the others move up (stage/session/old_steps.c). So whoever stores the index of a step passes
 * it to a visitor, which keeps that step and returns its new index. A `reload` that has run never moves, and needs no visit.
 */
#ifndef SIM_SCENARIO_STEP_VISITOR_H
#define SIM_SCENARIO_STEP_VISITOR_H

#include <stdint.h>

struct step_visitor {
	/* Returns UINT32_MAX unchanged. */
	uint32_t (*visit)(void *ctx, uint32_t step);
	void *ctx;
};

static inline void visit_step(struct step_visitor visitor, uint32_t *step)
{
	*step = visitor.visit(visitor.ctx, *step);
}

/* For a field that holds 1 + the index, or 0. */
static inline void visit_optional_step(struct step_visitor visitor, uint32_t *step)
{
	*step = 1 + visitor.visit(visitor.ctx, *step - 1);
}

#endif
