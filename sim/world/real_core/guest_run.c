/* One guarded call into a guest, and the description of its fault. Addresses are given as offsets in the file. */
#include <inttypes.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "sim/world/real_core/guest.h"
#include "sim/world/real_core/guest_guard.h"

#define POISONED_FOR_CLIENTS 4096u /* bytes of the stack; notifications are built in large buffers */
#define POISONED_OTHERWISE 1024u

_Thread_local struct real_core *running_guest;

void guest_fail(const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	(void)vsnprintf(running_guest->stop_reason, sizeof running_guest->stop_reason, format, arguments);
	va_end(arguments);
	guard_stop(GUARD_STOPPED);
}

void guest_finish(void)
{
	running_guest->call.is_finished = true;
	guard_stop(GUARD_STOPPED);
}

__attribute__((format(printf, 2, 3))) static void append(struct real_core *guest, const char *format, ...)
{
	const size_t used = strlen(guest->state.fault);
	va_list arguments;

	va_start(arguments, format);
	(void)vsnprintf(guest->state.fault + used, sizeof guest->state.fault - used, format, arguments);
	va_end(arguments);
}

/* False: the crash has another cause. */
static bool describe_unsupported(struct real_core *guest, const struct guard_crash *crash)
{
	struct real_core_build *build = guest->build;
	const uintptr_t denied = crash->address - (uintptr_t)build->denied;

	if (denied >= build->symbol_count + GUEST_DAEMON_SLOTS)
		return false;
	if (denied < build->symbol_count)
		append(guest, "votesim does not provide %s()", guest_symbol_name(build, (uint32_t)denied));
	else
		append(guest, "votesim does not provide slot %u of the daemon's table",
		       (uint32_t)denied - build->symbol_count);
	pthread_mutex_lock(&build->lock);
	if (!*build->unsupported ||
	    strcmp(guest->state.fault, build->unsupported) < 0) /* whichever thread is first */
		strcpy(build->unsupported, guest->state.fault);
	pthread_mutex_unlock(&build->lock);
	return true;
}

/* Those that guard_install() claims. glibc has sigabbrev_np() only from 2.32 on. */
static const char *const fault_names[] = {
	[SIGSEGV] = "SIGSEGV", [SIGBUS] = "SIGBUS", [SIGFPE] = "SIGFPE", [SIGILL] = "SIGILL", [SIGTRAP] = "SIGTRAP"};

static void describe_crash(struct real_core *guest, const struct guard_crash *crash)
{
	const struct real_core_build *build = guest->build;
	const uint64_t offset = crash->instruction - (uintptr_t)guest->image;
	const char *function = elf_function_at(&build->elf, offset);

	if (offset < build->image_bytes)
		append(guest, "%s at corosync+0x%" PRIx64 "%s%s", fault_names[crash->signal], offset,
		       function ? " in " : "", function ? function : "");
	else
		append(guest, "%s in a function that it called", fault_names[crash->signal]);
}

/* Log calls name their place, even in a stripped executable. */
static void describe_place(struct real_core *guest)
{
	const struct elf_file *elf = &guest->build->elf;
	const char *function = elf_string_at(elf, (uintptr_t)guest->state.place.function - (uintptr_t)guest->image);
	const char *file = elf_string_at(elf, (uintptr_t)guest->state.place.file - (uintptr_t)guest->image);

	if (guest->call.log_calls && function && file)
		append(guest, ", after %s:%u (%s)", basename(file), guest->state.place.line, function);
}

static void describe_fault(struct real_core *guest, enum guard_ending ending, const struct guard_crash *crash,
			   const char *input)
{
	if (ending == GUARD_STOPPED)
		append(guest, "%s", guest->stop_reason);
	else if (ending == GUARD_ENDLESS)
		append(guest, "it hangs in an endless loop");
	else if (ending == GUARD_STACK_OVERFLOW)
		append(guest, "stack overflow");
	else if (!describe_unsupported(guest, crash))
		describe_crash(guest, crash);
	describe_place(guest);
	append(guest, ", on %s", input);
}

__attribute__((noinline)) void guest_poison_stack(void)
{
	const bool is_for_client = running_guest->state.has_had_client && !running_guest->call.is_quiet;
	const size_t size = is_for_client ? POISONED_FOR_CLIENTS : POISONED_OTHERWISE;
	unsigned char bytes[POISONED_FOR_CLIENTS];

	memset(bytes + sizeof bytes - size, 0xa5, size);
	__asm__ volatile("" : : "r"(bytes) : "memory");
}

bool guest_run(struct real_core *guest, void (*function)(void *), void *argument, const char *input)
{
	struct guard_crash crash;
	enum guard_ending ending;

	guest->call.log_calls = guest->call.message_bytes = 0;
	guest->call.is_quiet = guest->call.is_finished = false;
	memset(guest->call.counts, 0, sizeof guest->call.counts);
	running_guest = guest;
	ending = guard_call(function, argument, &crash);
	running_guest = NULL;
	if (ending == GUARD_RETURNED || guest->call.is_finished)
		return true;
	describe_fault(guest, ending, &crash, input);
	return false;
}
