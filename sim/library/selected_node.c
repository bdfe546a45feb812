/*
 * A new thread inherits nothing from its creator that could carry a binding, so libvotesim interposes the functions that create
 * threads. The symbols are weak: a test may have fakes of its own.
 */
#include "sim/library/selected_node.h"

#include <dlfcn.h>
#include <errno.h>
#include <mqueue.h>
#include <stdlib.h>
#include <threads.h>

/* A thread may outlive its simulation, so it holds a number instead of a pointer. */
struct thread_binding {
	uint64_t simulation; /* 0: none */
	uint32_t nodeid;
};

static struct node_selection of_process;
static struct votesim *with_bindings; /* a list */
static uint64_t last_binding;
static _Thread_local struct thread_binding of_thread;

struct node_selection selection_get(void)
{
	for (struct votesim *sim = with_bindings; sim; sim = sim->next_bound)
		if (sim->binding == of_thread.simulation)
			return (struct node_selection){sim, of_thread.nodeid};
	return of_process;
}

void selection_set(struct node_selection selection)
{
	of_process = selection;
	of_thread.simulation = 0;
}

void selection_bind_thread(struct node_selection selection)
{
	struct votesim *sim = selection.sim;

	if (!sim->binding) {
		sim->binding = ++last_binding;
		sim->next_bound = with_bindings;
		with_bindings = sim;
	}
	of_thread = (struct thread_binding){sim->binding, selection.nodeid};
}

void selection_detach(struct votesim *sim)
{
	struct votesim **link = &with_bindings;

	if (of_process.sim == sim)
		of_process.sim = NULL;
	while (*link && *link != sim)
		link = &(*link)->next_bound;
	if (*link)
		*link = sim->next_bound;
}

/* ---- new threads ---- */

struct bound_start {
	struct thread_binding binding;
	void *(*posix_function)(void *argument);
	thrd_start_t c11_function;
	void *argument;
};

/* A sanitizer's own start function may be the one that this calls, so no function that it intercepts must run before. */
__attribute__((no_sanitize("address", "thread"))) static void *start_thread(void *argument)
{
	const struct bound_start *start = argument;
	void *result;

	of_thread = start->binding;
	pthread_cleanup_push(free, argument);
	result = start->c11_function ? (void *)(intptr_t)start->c11_function(start->argument)
				     : start->posix_function(start->argument);
	pthread_cleanup_pop(true);
	return result;
}

typedef int create_function(pthread_t *restrict thread, const pthread_attr_t *restrict attributes,
			    void *(*function)(void *), void *restrict argument);

/* A static program has no next definition, but glibc's has this alias, and the reference to mq_notify() links it. */
#ifdef __GLIBC__
#if __GLIBC_PREREQ(2, 34)
__attribute__((used)) static const __typeof__(&mq_notify) links_static_create = mq_notify;
#endif
#endif
__attribute__((weak)) create_function static_create __asm__("__pthread_create");

static create_function *next_create(void)
{
	create_function *next = (create_function *)dlsym(RTLD_NEXT, "pthread_create");

	return next ? next : static_create;
}

static int create_thread(pthread_t *thread, const pthread_attr_t *attributes, struct bound_start start)
{
	struct bound_start *copy = malloc(sizeof *copy);
	int error;

	if (!copy)
		return EAGAIN;
	start.binding = of_thread;
	*copy = start;
	error = next_create()(thread, attributes, start_thread, copy);
	if (error)
		free(copy);
	return error;
}

__attribute__((weak)) int pthread_create(pthread_t *restrict thread, const pthread_attr_t *restrict attributes,
					 void *(*function)(void *), void *restrict argument)
{
	if (!of_thread.simulation)
		return next_create()(thread, attributes, function, argument);
	return create_thread(thread, attributes,
			     (struct bound_start){.posix_function = function, .argument = argument});
}

/* In libc this is a POSIX thread too, but it bypasses the function above. */
__attribute__((weak)) int thrd_create(thrd_t *thread, thrd_start_t function, void *argument)
{
	const int error =
		create_thread(thread, NULL, (struct bound_start){.c11_function = function, .argument = argument});

	return !error ? thrd_success : error == ENOMEM ? thrd_nomem : thrd_error;
}
