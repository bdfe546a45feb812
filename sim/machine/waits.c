#include "sim/machine/waits.h"

#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/living_thread.h"
#include "sim/machine/program_processes.h"
#include "sim/machine/stalls.h"

#define GROUPS_SHOWN 3u
#define WAITS_TEXT_BYTES 180u /* without ", and 12 more" */

static void free_group(struct wait_group *group)
{
	free(group->name);
	free(group->first);
	free(group->wait);
}

void wait_list_add(struct wait_list *list, struct wait_group thread)
{
	for (struct wait_group *group = list->groups; group && group < list->groups + list->count; group++)
		if (strcmp(group->name, thread.name) == 0 && strcmp(group->wait, thread.wait) == 0) {
			group->count++;
			free_group(&thread);
			return;
		}
	thread.count = 1;
	list->groups = doubled(list->groups, list->count, sizeof thread);
	list->groups[list->count++] = thread;
}

static char *group_text(const struct wait_group *group, bool repeats_name)
{
	struct text_stream text;
	FILE *to = text_open(&text);
	const bool is_brief = repeats_name && *group->first;

	if (!is_brief)
		(void)fprintf(to, "'%s'%s", group->name, *group->first ? " (" : "");
	(void)fputs(group->first, to);
	if (group->count > 1)
		(void)fprintf(to, ", like %u more%s", group->count - 1, is_brief || !*group->first ? "," : "");
	(void)fprintf(to, "%s %s", *group->first && !is_brief ? ")" : "", group->wait);
	return text_close(&text);
}

char *wait_list_close(struct wait_list *list)
{
	struct text_stream text;
	FILE *to = text_open(&text);
	uint32_t omitted = 0;

	for (uint32_t i = 0; i < list->count; i++) {
		const struct wait_group *group = &list->groups[i];
		char *part = group_text(group, i && strcmp(group->name, group[-1].name) == 0);

		if (i && (omitted || i == GROUPS_SHOWN || (size_t)ftell(to) + strlen(part) > WAITS_TEXT_BYTES))
			omitted += group->count;
		else
			(void)fprintf(to, "%s%s", i ? ", " : "", part);
		free(part);
	}
	if (omitted)
		(void)fprintf(to, ", and %u more", omitted);
	while (list->count)
		free_group(&list->groups[--list->count]);
	free(list->groups);
	return text_close(&text);
}

/* ---- with the system call engine ---- */

static bool takes_descriptor(const char *call)
{
	static const char *const calls[] = {"read",    "readv",   "write",    "writev",    "flock",   "fcntl",
					    "accept",  "accept4", "connect",  "sendto",    "sendmsg", "recvfrom",
					    "recvmsg", "fsync",   "pwrite64", "fdatasync", NULL};

	return text_is_in(call, calls);
}

/* Without the inode number of a pipe or socket, which differs between runs. */
static void print_descriptor(const struct shared_thread *thread, FILE *to)
{
	char link[64], target[PATH_MAX] = "";

	(void)snprintf(link, sizeof link, "/proc/%d/fd/%u", (int)living_thread_of((pid_t)thread->host_pid),
		       thread->call_argument);
	if (readlink(link, target, sizeof target - 1) <= 0)
		return;
	if (*target == '/')
		(void)fprintf(to, " of %s", target);
	else
		(void)fprintf(to, " of descriptor %u (%.*s)", thread->call_argument, (int)strcspn(target, ":"),
			      target);
}

static bool is_spinning(const struct shared_thread *thread)
{
	return thread->spin && thread->spin_until_ns == thread->until_ns;
}

static char *wait_text(const struct shared *shared, const struct shared_thread *thread)
{
	const char *call = syscall_name(thread->call);
	struct text_stream text;
	FILE *to = text_open(&text);

	if (power_is_frozen(&shared->power, thread->node))
		(void)fputs("is frozen", to);
	else if (atomic_load(&thread->stop) == STOP_STOPPED)
		(void)fputs("is stopped", to);
	else if (thread->tight_loop_ns)
		(void)fputs("loops without a system call, since it was", to);
	else if (is_spinning(thread))
		(void)fputs("loops without blocking, now", to);
	else
		(void)fprintf(to, "waits %.*s", (int)sizeof thread->wait_reason, thread->wait_reason);
	(void)fprintf(to, " in %s()", call);
	if (takes_descriptor(call))
		print_descriptor(thread, to);
	return text_close(&text);
}

static bool is_blocked_in(const struct shared_thread *thread, uint32_t program)
{
	return atomic_load(&thread->state) == THREAD_BLOCKED && thread->host_pid &&
	       program_has_thread(thread, program);
}

/* Threads that loop come first, and otherwise the newest. */
static uint64_t rank_of(const struct shared_thread *thread)
{
	return (uint64_t)(thread->tight_loop_ns || is_spinning(thread)) << 32 | thread->tid;
}

const struct shared_thread *next_blocked_thread(const struct shared *shared, uint32_t program,
						const struct shared_thread *previous)
{
	const struct shared_thread *next = NULL;

	for (const struct shared_thread *thread = shared->threads; thread < shared->threads + shared->slots_used;
	     thread++)
		if ((!previous || rank_of(thread) < rank_of(previous)) &&
		    (!next || rank_of(thread) > rank_of(next)) && is_blocked_in(thread, program))
			next = thread;
	return next;
}

char *describe_waits(const struct shared *shared, uint32_t program)
{
	struct wait_list list = {0};
	char name[STALL_NAME_SIZE];

	for (const struct shared_thread *thread = NULL; (thread = next_blocked_thread(shared, program, thread));)
		wait_list_add(&list,
			      (struct wait_group){text_copy(process_name((pid_t)thread->host_pid, name)),
						  text_format("%s %u", thread->tid == thread->pid ? "pid" : "thread",
							      thread->tid),
						  .wait = wait_text(shared, thread)});
	return wait_list_close(&list);
}
