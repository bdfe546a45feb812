/* Callbacks as a scenario writes them: "quorum: {quorate: true}". */
#ifndef SIM_JUDGE_CALLBACK_TEXT_H
#define SIM_JUDGE_CALLBACK_TEXT_H

#include "sim/judge/judge.h"

/* In place of the pattern_field bits in which a callback differs from a pattern. */
#define DIFFERENT_KIND UINT32_MAX

/* "member", or the number of a state without a name. */
void say_node_state(char text[512], uint32_t state);
void say_pattern(char text[512], const struct callback_pattern *pattern);
/* The pattern_field bits that are shown of any callback of this kind. */
uint32_t usual_fields(uint32_t kind);
/* It matches the callback in these fields. It points into `entries`, and into `changes`, which is twice as large. */
struct callback_pattern received_pattern(const struct vq_notification *callback, uint32_t fields,
					 struct vq_entry *entries, uint32_t *changes, uint32_t capacity);
/* With its main field, and those that the expectation compares. `omitted` of its entries were not kept. */
void say_received(char text[512], const struct callbacks_expected *expected, const struct vq_notification *callback,
		  uint32_t omitted);
/* "   <- different context, quorate" */
void say_differences(char text[512], uint32_t fields);

/* The quorum callback of libvotequorum lists dead nodes too, and libquorum's nodelist those that have left. */
static inline bool entry_is_member(const struct vq_notification *callback, const struct vq_entry *entry)
{
	if (callback->kind == VQ_NODELIST)
		return !(entry->state & ENTRY_GONE);
	return notification_is_of_libquorum(callback) || (entry->nodeid && entry->state != VQ_STATE_DEAD);
}

#endif
