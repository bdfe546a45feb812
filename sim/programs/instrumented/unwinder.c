/* libdw is loaded on demand, and its few functions are declared here, so that votesim builds and runs without it. */
#include "sim/programs/instrumented/unwinder.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

#include "sim/base/text.h"
#include "sim/programs/instrumented/debug_info.h"

#define UNWOUND_MAX 64u /* a damaged stack can be endless */

struct libdw_callbacks {
	int (*find_elf)(void *module, void **data, const char *name, uint64_t base, char **path, void **elf);
	int (*find_debuginfo)(void);
	void *section_address, *debuginfo_path;
};

#define LIBDW_FUNCTIONS(F)                                                                           \
	F(void *, begin, const struct libdw_callbacks *)                                             \
	F(void, end, void *)                                                                         \
	F(int, linux_proc_report, void *, pid_t)                                                     \
	F(int, report_end, void *, void *, void *)                                                   \
	F(int, linux_proc_attach, void *, pid_t, bool)                                               \
	F(int, linux_proc_find_elf, void *, void **, const char *, uint64_t, char **, void **)       \
	F(int, getthread_frames, void *, pid_t, int (*)(void *, void *), void *)                     \
	F(bool, frame_pc, void *, uint64_t *, bool *)                                                \
	F(void *, addrmodule, void *, uint64_t)                                                      \
	F(const char *, module_info, void *, void *, void *, void *, void *, void *, void *, void *) \
	F(void *, module_getelf, void *, uint64_t *)                                                 \
	F(const char *, module_addrname, void *, uint64_t)                                           \
	F(const char *, errmsg, int)

#define LIBDW_MEMBER(result, name, ...) result (*(name))(__VA_ARGS__);
static struct {
	LIBDW_FUNCTIONS(LIBDW_MEMBER)
} dwfl;

/* libdw passes no context to find_elf. Only the single-threaded process that runs the programs gets here. */
static pid_t unwound_thread;

static bool load_libdw(void)
{
	void *library = dlopen(LIBDW, RTLD_NOW | RTLD_LOCAL);

#define LIBDW_LOOKUP(result, name, ...) &&(dwfl.name = (__typeof__(dwfl.name))dlsym(library, "dwfl_" #name))
	return library LIBDW_FUNCTIONS(LIBDW_LOOKUP);
}

/* A node has its own file system. */
static int find_elf(void *module, void **data, const char *name, uint64_t base, char **path, void **elf)
{
	char *on_node = text_format("/proc/%d/root%s", unwound_thread, name);
	const int fd = *name == '/' ? open(on_node, O_RDONLY | O_CLOEXEC | O_NONBLOCK) : -1;

	free(on_node);
	return fd >= 0 ? fd : dwfl.linux_proc_find_elf(module, data, name, base, path, elf);
}

/* Unwinding needs no separate debug information, and the default search may download some. */
static int find_no_debuginfo(void)
{
	return -1;
}

struct unwinding {
	void *session;
	frame_visitor *visit;
	void *ctx;
	uint32_t count;
};

/* Returns 0 to continue. */
static int visit_frame(void *state, void *ctx)
{
	struct unwinding *unwinding = ctx;
	uint64_t address, bias;
	bool is_interrupted;
	void *module;

	if (!dwfl.frame_pc(state, &address, &is_interrupted))
		return 1;
	address -= !is_interrupted; /* a return address may belong to the line after the call */
	module = dwfl.addrmodule(unwinding->session, address);
	if (module && dwfl.module_getelf(module, &bias)) {
		const char *symbol = dwfl.module_addrname(module, address);
		const struct unwound_frame frame = {
			dwfl.module_info(module, NULL, NULL, NULL, NULL, NULL, NULL, NULL), symbol ? symbol : "",
			address - bias};

		unwinding->visit(unwinding->ctx, &frame);
	}
	return ++unwinding->count == UNWOUND_MAX;
}

static bool unwind_stopped(pid_t thread, struct unwinding *unwinding, char *why, size_t why_size)
{
	static const struct libdw_callbacks callbacks = {.find_elf = find_elf, .find_debuginfo = find_no_debuginfo};
	void *session = unwinding->session = dwfl.begin(&callbacks);

	unwound_thread = thread;
	/* Many stacks end with an error, so only one without any frame is a failure. */
	if (session && dwfl.linux_proc_report(session, thread) == 0 && dwfl.report_end(session, NULL, NULL) == 0 &&
	    dwfl.linux_proc_attach(session, thread, true) == 0)
		(void)dwfl.getthread_frames(session, thread, visit_frame, unwinding);
	dwfl.end(session);
	return unwinding->count || fail_with(why, why_size, "libdw cannot read it: %s", dwfl.errmsg(-1));
}

/*
 * Unlike libdw's own PTRACE_ATTACH, this sends no SIGSTOP that the program could notice. An exit is left for the
 * process's parent to reap. Returns the signal that the thread was about to get, 0 for none, or -1 on failure.
 */
static int stop_thread(pid_t thread)
{
	siginfo_t stop = {0};

	if (ptrace(PTRACE_SEIZE, thread, NULL, NULL) != 0 || ptrace(PTRACE_INTERRUPT, thread, NULL, NULL) != 0)
		return -1;
	while (waitid(P_PID, (id_t)thread, &stop, WSTOPPED | WEXITED | WNOWAIT | __WALL) != 0)
		if (errno != EINTR)
			return -1;
	return stop.si_code == CLD_TRAPPED && stop.si_status >> 8 == 0 ? stop.si_status : 0;
}

bool unwind_thread(pid_t thread, frame_visitor *visit, void *ctx, char *why, size_t why_size)
{
	bool has_frames;
	long signal;

	if (!load_libdw())
		return fail_with(why, why_size, "install libdw1 (Debian, SUSE) or elfutils-libs (Fedora, RHEL)");
	signal = stop_thread(thread);
	if (signal < 0)
		return fail_with_errno(why, why_size, "this host must allow ptrace()");
	has_frames = unwind_stopped(thread, &(struct unwinding){.visit = visit, .ctx = ctx}, why, why_size);
	(void)ptrace(PTRACE_DETACH, thread, NULL, signal);
	return has_frames;
}
