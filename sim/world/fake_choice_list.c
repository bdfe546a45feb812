#include "sim/world/fake_choice_list.h"

static uint32_t choose_from_list(void *ctx, uint64_t *, uint32_t n, enum choice_kind)
{
	struct choice_list *list = ctx;
	uint32_t index = list->asked_count++;
	uint32_t taken = index < list->taken_count ? list->taken[index] : 0;

	if (list->asked && index < list->asked_capacity)
		list->asked[index] = n;
	return taken < n ? taken : n - 1;
}

struct choice choice_from_list(struct choice_list *list)
{
	return (struct choice){list, choose_from_list};
}
