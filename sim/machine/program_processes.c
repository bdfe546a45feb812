#include "sim/machine/program_processes.h"

#include <dirent.h>
#include <stdio.h>

#include "sim/machine/turns.h"

static bool is_alive(const struct shared_thread *thread)
{
	const uint32_t state = atomic_load(&thread->state);

	return state == THREAD_NEW || state == THREAD_RUNNING || state == THREAD_BLOCKED;
}

void program_adopt(struct shared *shared, uint32_t program, pid_t pid)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (is_alive(&shared->threads[i]) && shared->threads[i].host_pid == (uint32_t)pid)
			shared->threads[i].program_plus_one = program + 1;
}

uint32_t program_of_process(const struct shared *shared, pid_t pid)
{
	for (uint32_t i = 0; i < shared->slots_used && pid; i++)
		if (is_alive(&shared->threads[i]) && shared->threads[i].host_pid == (uint32_t)pid)
			return shared->threads[i].program_plus_one - 1;
	return UINT32_MAX;
}

bool program_has_thread(const struct shared_thread *thread, uint32_t program)
{
	return thread->program_plus_one == program + 1 && is_alive(thread);
}

const struct shared_thread *program_next_process(const struct shared *shared, uint32_t program,
						 const struct shared_thread *previous)
{
	const struct shared_thread *next = NULL;

	for (const struct shared_thread *thread = shared->threads; thread < shared->threads + shared->slots_used;
	     thread++)
		if (program_has_thread(thread, program) && (!previous || thread->pid > previous->pid) &&
		    (!next || thread->pid < next->pid))
			next = thread;
	return next;
}

static uint64_t loop_ns(const struct shared *shared, const struct shared_thread *thread)
{
	return thread->tight_loop_ns ? thread->tight_loop_ns : thread_spin_ns(shared, thread);
}

static bool is_busier(const struct shared *shared, const struct shared_thread *one, const struct shared_thread *other)
{
	if (one->is_preempted != other->is_preempted)
		return one->is_preempted;
	if (loop_ns(shared, one) != loop_ns(shared, other))
		return loop_ns(shared, one) > loop_ns(shared, other);
	return one->thread_time.system_ns > other->thread_time.system_ns;
}

struct shared_thread *program_busiest_thread(struct shared *shared, uint32_t program)
{
	struct shared_thread *busiest = NULL;

	for (struct shared_thread *thread = shared->threads; thread < shared->threads + shared->slots_used; thread++)
		if (program_has_thread(thread, program) && (!busiest || is_busier(shared, thread, busiest)))
			busiest = thread;
	return busiest;
}

uint64_t program_spin_ns(const struct shared *shared, uint32_t program)
{
	uint64_t longest_ns = 0;

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		const struct shared_thread *thread = &shared->threads[i];
		const uint64_t spin_ns = loop_ns(shared, thread);

		if (program_has_thread(thread, program) && spin_ns > longest_ns)
			longest_ns = spin_ns;
	}
	return longest_ns;
}

uint32_t program_count_descriptors(const struct shared *shared, uint32_t program)
{
	const struct shared_thread *process = NULL;
	uint32_t count = 0;

	while ((process = program_next_process(shared, program, process))) {
		const struct dirent *entry;
		char path[64];
		DIR *descriptors;

		(void)snprintf(path, sizeof path, "/proc/%u/fd", process->host_pid);
		descriptors = opendir(path);
		while (descriptors && (entry = readdir(descriptors)))
			count += entry->d_name[0] != '.';
		if (descriptors)
			closedir(descriptors);
	}
	return count;
}
