/* exec(): makes sure that the new program loads this library, whatever its environment, ids and way of linking. */
#include <errno.h>
#include <fcntl.h>
#include <stdcountof.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/refusals.h"
#include "sim/machine/syscalls/common/static_program.h"
#include "sim/machine/syscalls/tsc.h"
#include "sim/machine/syscalls/user_memory.h"

#define PRELOAD_ASSIGN "LD_PRELOAD="
#define NODE_ASSIGN ENV_NODE_INDEX "="
#define PREFIX_ASSIGN ENV_SOCKET_PREFIX "="
#define ISOLATED_LIBRARY RUN_DIRECTORY "/" SHARED_LIBRARY
#define UNMAPPED_ID 65534u

static char library[256], node_variable[32], prefix_variable[96];

/* ---- the environment ---- */

const char *find_variable(char **envp, const char *name)
{
	for (; envp && *envp; envp++)
		if (text_has_prefix(*envp, name) && (*envp)[text_length(name)] == '=')
			return *envp + text_length(name) + 1;
	return NULL;
}

/* The dynamic linker removes LD_PRELOAD for a set-uid program, which gets this library from /etc/ld.so.preload. */
void save_environment(char **envp)
{
	const char *preload = find_variable(envp, "LD_PRELOAD"), *node_index = find_variable(envp, ENV_NODE_INDEX);
	const char *sockets = find_variable(envp, ENV_SOCKET_PREFIX);
	char *to = library;

	if (!preload)
		preload = ISOLATED_LIBRARY;
	while (*preload && *preload != ':' && *preload != ' ' && to < library + sizeof library - 1)
		*to++ = *preload++;
	*to = '\0';
	text_append(text_append(node_variable, node_variable + sizeof node_variable, NODE_ASSIGN),
		    node_variable + sizeof node_variable, node_index ? node_index : "0");
	if (sockets)
		text_append(text_append(prefix_variable, prefix_variable + sizeof prefix_variable, PREFIX_ASSIGN),
			    prefix_variable + sizeof prefix_variable, sockets);
}

char *run_directory_path(char *path, const char *end, const char *name)
{
	char *at = text_append(path, end, library);

	while (at > path && at[-1] != '/')
		at--;
	text_append(at, end, name);
	return path;
}

/* Our library comes first, then the program's own LD_PRELOAD. */
static void add_preload(char *to, const char *end, const char *original)
{
	to = text_append(text_append(to, end, PRELOAD_ASSIGN), end, library);
	if (!original || !*original)
		return;
	if (text_has_prefix(original, library))
		original += text_length(library);
	if (*original && *original != ':')
		to = text_append(to, end, ":");
	text_append(to, end, original);
}

/* `to` has room for four entries more than `envp`. */
static void extend_environment(char **to, char **envp, char preload[PATH_MAX])
{
	add_preload(preload, preload + PATH_MAX, find_variable(envp, "LD_PRELOAD"));
	*to++ = preload;
	*to++ = node_variable;
	if (prefix_variable[0])
		*to++ = prefix_variable;
	for (; envp && *envp; envp++)
		if (!text_has_prefix(*envp, PRELOAD_ASSIGN) && !text_has_prefix(*envp, NODE_ASSIGN) &&
		    !text_has_prefix(*envp, PREFIX_ASSIGN))
			*to++ = *envp;
	*to = NULL;
}

/* ---- programs that would leave the simulation, or get other ids than on Linux ---- */

static const char *exec_call(char call[64], const char *path)
{
	const char *name = path;

	for (const char *at = path; *at; at++)
		if (*at == '/')
			name = at + 1;
	text_append(text_append(text_append(call, call + 64, "execve("), call + 62, name), call + 64, ")");
	return call;
}

/* NULL: the dynamic linker will load the library. */
static const char *escape_route(void)
{
	const bool has_other_ids = K(geteuid) != K(getuid) || K(getegid) != K(getgid);

	if (K(access, library, F_OK) != 0)
		return "it would leave the simulation, because " RUN_DIRECTORY " is out of its reach";
	if (has_other_ids && (shared->is_unisolated || K(access, "/etc/ld.so.preload", F_OK) != 0))
		return "with another effective id it would leave the simulation, unless the node has its own "
		       "/etc/ld.so.preload";
	return NULL;
}

/* NULL: the kernel treats the file's set-id bits as it would on a real machine. */
static const char *set_id_obstacle(const struct stat *file, enum program_kind kind)
{
	const long user = K(geteuid);

	if (!(file->st_mode & (S_ISUID | S_ISGID)) || user == 0 ||
	    (file->st_uid == user && !(file->st_mode & S_ISGID)))
		return NULL;
	if (kind == PROGRAM_STATIC)
		return "it is statically linked, so it runs without its set-uid or set-gid bit";
	if (shared->is_unisolated || shared->uses_seccomp)
		return "on this host it runs without its set-uid or set-gid bit, which need namespaces and Linux "
		       "5.11";
	if (file->st_uid == UNMAPPED_ID)
		return "it runs without its set-uid or set-gid bit; for those, start votesim as root";
	return NULL;
}

/* 0, or the error with which exec() fails. */
static long check_program(long dirfd, const char *path, long flags, enum program_kind *kind)
{
	static const char foreign[] =
		"votesim: a program built for another architecture cannot run on a virtual node\n";
	struct stat file = {0};
	const char *reason;
	char call[64];
	long result = K(newfstatat, dirfd, path, &file, flags & AT_SYMLINK_NOFOLLOW);

	if (result != 0)
		return result;
	if (!S_ISREG(file.st_mode))
		return S_ISLNK(file.st_mode) ? -ELOOP : -EACCES;
	*kind = program_kind(dirfd, path);
	if (*kind == PROGRAM_FOREIGN) {
		K(write, 2, foreign, sizeof foreign - 1);
		return -ENOEXEC;
	}
	if (*kind == PROGRAM_MUSL)
		return refuse_because(-ELIBBAD, exec_call(call, path), "it " MUSL_OBSTACLE);
	if (*kind == PROGRAM_STATIC && K(faccessat2, dirfd, path, X_OK, AT_EACCESS) == -EACCES)
		return -EACCES;
	if ((reason = escape_route()))
		return refuse_because(-EPERM, exec_call(call, path), reason);
	if ((reason = set_id_obstacle(&file, *kind)))
		refuse_because(0, exec_call(call, path), reason);
	return 0;
}

/* ---- the call ---- */

struct exec_request {
	long dirfd, flags;
	const char *path;
	char **argv, **envp;
	long argument_count, variable_count;
};

/* -EFAULT: the list or one of its strings cannot be read. */
static long list_length(char **list)
{
	long count = 0;

	for (; list; count++) {
		if (!can_read(list + count, sizeof *list) || (list[count] && !can_read(list[count], 1)))
			return -EFAULT;
		if (!list[count])
			break;
	}
	return count;
}

/* `lists` has room for the new environment and the loader's arguments. */
static long exec_static(const struct exec_request *request, long dirfd, const char *path, char **lists)
{
	char **argv = lists + request->variable_count + 4;
	char buffer[STATIC_BYTES], loader[sizeof library + 8];

	if (!static_loader_arguments(dirfd, path, request->argv, (size_t)request->argument_count, argv, buffer))
		return -ENOENT;
	return K(execve, run_directory_path(loader, loader + sizeof loader, SHARED_STATIC_LOADER), argv, lists);
}

static long exec_program(const struct exec_request *request, char **lists)
{
	struct shared_thread *thread = thread_data()->spawned ? thread_data()->spawned : my_slot();
	const bool is_descriptor = request->flags & AT_EMPTY_PATH && !*request->path;
	char link[DESCRIPTOR_LINK_SIZE], preload[PATH_MAX];
	const char *path = is_descriptor ? descriptor_link(request->dirfd, link) : request->path;
	enum program_kind kind = PROGRAM_DYNAMIC;
	long result;

	if (is_descriptor && K(fcntl, request->dirfd, F_GETFD) < 0)
		return -EBADF;
	result = check_program(request->dirfd, path, is_descriptor ? 0 : request->flags, &kind);
	if (result != 0)
		return result;
	extend_environment(lists, request->envp, preload);
	thread->blocked = thread_data()->blocked;
	wake_node();
	report_possible_close();
	atomic_store(&thread->is_loading, !find_variable(request->envp, "LD_TRACE_LOADED_OBJECTS"));
	tsc_before_exec();
	result = kind == PROGRAM_STATIC
			 ? exec_static(request, request->dirfd, path, lists)
			 : K(execveat, request->dirfd, request->path, request->argv, lists, request->flags);
	tsc_after_failed_exec();
	atomic_store(&thread->is_loading, 0);
	return result; // NOLINT(clang-analyzer-core.StackAddressEscape): the caller does not read `lists` again
}

/*
 * Long lists do not fit on the library's stack. The memory for them is kept, because a posix_spawn() child would leave
 * it behind in its parent anyway. NULL: there is none.
 */
static char **large_lists(size_t count)
{
	static char **memory;
	static size_t capacity;
	long address;

	if (count <= capacity)
		return memory;
	address = K(mmap, 0, count * sizeof *memory, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	if (address < 0)
		return NULL;
	if (memory)
		K(munmap, memory, capacity * sizeof *memory);
	capacity = count;
	return memory = (char **)address;
}

long sys_exec(ucontext_t *, long number, const long args[6])
{
	const long *rest = args + (number == SYS_execveat);
	struct exec_request request = {
		.dirfd = number == SYS_execveat ? (int)args[0] : AT_FDCWD,
		.flags = number == SYS_execveat ? (int)args[4] : 0,
		.path = (const char *)rest[0],
		.argv = (char **)rest[1],
		.envp = (char **)rest[2],
		.argument_count = list_length((char **)rest[1]),
		.variable_count = list_length((char **)rest[2]),
	};
	const size_t count = (size_t)(request.argument_count + request.variable_count) + 4 + STATIC_ARGUMENTS;
	char *small_lists[512], **lists = small_lists;

	if (request.flags & ~(AT_EMPTY_PATH | AT_SYMLINK_NOFOLLOW))
		return -EINVAL;
	if (!can_read(request.path, 1) || request.argument_count < 0 || request.variable_count < 0)
		return -EFAULT;
	if (static_program_path() && text_equals(request.path, "/proc/self/exe"))
		request.path = static_program_path();
	if (count > countof(small_lists))
		lists = large_lists(count);
	return lists ? exec_program(&request, lists) : -ENOMEM;
}
