#include "sim/machine/syscalls/common/static_program.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <unistd.h>

#define SCRIPTS_MAX 4 /* nested interpreters */
#define SEGMENTS_MAX 32

static char loaded_path[PATH_MAX];

/* ---- classifying a program ---- */

static const char *base_name(const char *path)
{
	const char *name = path;

	for (const char *at = path; *at; at++)
		if (*at == '/')
			name = at + 1;
	return name;
}

static bool is_musl_linker(const char *path)
{
	return text_has_prefix(base_name(path), "ld-musl");
}

static enum program_kind kind_of_interpreter(long fd, const Elf64_Phdr *segment)
{
	char path[256] = "";

	K(pread64, fd, path, sizeof path - 1, segment->p_offset);
	return is_musl_linker(path) ? PROGRAM_MUSL : PROGRAM_DYNAMIC;
}

static enum program_kind kind_of_elf(long fd, const Elf64_Ehdr *header)
{
	bool has_segments = false;
	Elf64_Phdr segment = {0};

	if (header->e_ident[EI_CLASS] != ELFCLASS64 || header->e_machine != EM_X86_64)
		return PROGRAM_FOREIGN;
	for (unsigned i = 0; i < header->e_phnum; i++) {
		if (K(pread64, fd, &segment, sizeof segment, header->e_phoff + i * sizeof segment) != sizeof segment)
			return PROGRAM_DYNAMIC;
		if (segment.p_type == PT_INTERP)
			return kind_of_interpreter(fd, &segment);
		has_segments |= segment.p_type == PT_LOAD;
	}
	return has_segments ? PROGRAM_STATIC : PROGRAM_DYNAMIC;
}

static bool is_blank(char byte)
{
	return byte == ' ' || byte == '\t';
}

/* Parses "#! /bin/interpreter argument" in place. Returns the interpreter, or NULL; *argument: the rest, or NULL. */
static char *interpreter_of(char *head, char **argument)
{
	char *begin = head + 2, *end;

	*argument = NULL;
	if (head[0] != '#' || head[1] != '!')
		return NULL;
	while (is_blank(*begin))
		begin++;
	for (end = begin; *end && *end != '\n'; end++)
		;
	while (end > begin && is_blank(end[-1]))
		end--;
	*end = '\0';
	for (end = begin; *end && !is_blank(*end); end++)
		;
	if (*end) {
		*end++ = '\0';
		while (is_blank(*end))
			end++;
		*argument = end;
	}
	return *begin ? begin : NULL;
}

static enum program_kind inspect_program(long dirfd, const char *path, int scripts)
{
	union {
		Elf64_Ehdr header;
		char text[256];
	} head;
	long fd = K(openat, dirfd, path, O_RDONLY | O_CLOEXEC), size;
	enum program_kind kind = PROGRAM_DYNAMIC;
	char *interpreter, *argument;

	if (fd < 0)
		return PROGRAM_DYNAMIC;
	size = K(pread64, fd, head.text, sizeof head.text - 1, 0);
	head.text[size > 0 ? size : 0] = '\0';
	if (size >= (long)sizeof head.header && memcmp(head.text, ELFMAG, SELFMAG) == 0)
		kind = kind_of_elf(fd, &head.header);
	else if (scripts && (interpreter = interpreter_of(head.text, &argument)))
		kind = inspect_program(AT_FDCWD, interpreter, scripts - 1);
	K(close, fd);
	return kind;
}

/* It has no PT_INTERP, but honours LD_PRELOAD when it is run directly. */
static bool is_dynamic_linker(const char *path)
{
	return text_has_prefix(base_name(path), "ld-linux");
}

enum program_kind program_kind(long dirfd, const char *path)
{
	if (is_dynamic_linker(path))
		return PROGRAM_DYNAMIC;
	return is_musl_linker(path) ? PROGRAM_MUSL : inspect_program(dirfd, path, SCRIPTS_MAX);
}

/* ---- the loader's arguments ---- */

static long resolve_path(long dirfd, const char *path, char *to)
{
	char link[DESCRIPTOR_LINK_SIZE];
	long fd = K(openat, dirfd, path, O_PATH | O_CLOEXEC), size;

	if (fd < 0)
		return fd;
	size = K(readlinkat, AT_FDCWD, descriptor_link(fd, link), to, PATH_MAX - 1);
	to[size > 0 ? size : 0] = '\0';
	if (size > 0 &&
	    K(faccessat, AT_FDCWD, to, F_OK) != 0) { /* a memfd, or deleted: the loader inherits the descriptor */
		K(fcntl, fd, F_SETFD, 0);
		return text_append(to, to + PATH_MAX, link) - to;
	}
	K(close, fd);
	return size;
}

static bool read_head(const char *path, char *head, size_t buffer)
{
	long fd = K(openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC), size = fd < 0 ? 0 : K(read, fd, head, buffer - 1);

	if (fd >= 0)
		K(close, fd);
	head[size > 0 ? size : 0] = '\0';
	return size > 0;
}

bool static_loader_arguments(long dirfd, const char *path, char **argv, size_t count, char **loader_argv,
			     char buffer[STATIC_BYTES])
{
	char *program = buffer, *head = buffer + PATH_MAX, *interpreter, *argument;
	size_t at = 0;

	if (resolve_path(dirfd, path, program) <= 0)
		return false;
	loader_argv[at++] = program;
	loader_argv[at++] = program;
	if (read_head(program, head, 256) && (interpreter = interpreter_of(head, &argument))) {
		loader_argv[0] = loader_argv[1] = interpreter;
		loader_argv[at++] = interpreter;
		if (argument)
			loader_argv[at++] = argument;
		loader_argv[at++] = program;
		argv += count != 0;
		count -= count != 0;
	}
	for (size_t i = 0; i < count; i++)
		loader_argv[at++] = argv[i];
	loader_argv[at] = NULL;
	return true;
}

/* ---- in the loader ---- */

/* Each variable that the dynamic linker removes for a set-uid program leaves one more NULL. */
uint64_t *auxv_after(char **envp)
{
	while (*envp)
		envp++;
	while (!*envp)
		envp++;
	return (uint64_t *)envp;
}

const char *static_program_path(void)
{
	return *loaded_path ? loaded_path : NULL;
}

struct loaded_image {
	uint64_t base, headers, entry, header_count;
};

static int segment_protection(const Elf64_Phdr *segment)
{
	return (segment->p_flags & PF_R ? PROT_READ : 0) | (segment->p_flags & PF_W ? PROT_WRITE : 0) |
	       (segment->p_flags & PF_X ? PROT_EXEC : 0);
}

static void map_segment(long fd, uint64_t base, const Elf64_Phdr *segment)
{
	uint64_t from = (base + segment->p_vaddr) & ~4095ull, file_end = base + segment->p_vaddr + segment->p_filesz;
	uint64_t end = base + segment->p_vaddr + segment->p_memsz, page_end = (file_end + 4095) & ~4095ull;

	if (segment->p_filesz && K(mmap, from, file_end - from, segment_protection(segment), MAP_PRIVATE | MAP_FIXED,
				   fd, segment->p_offset & ~4095ull) < 0)
		die("cannot load a statically linked program: its address range is in use");
	if (!segment->p_filesz)
		page_end = from;
	else if (end > file_end && segment->p_flags & PF_W)
		memset((void *)file_end, 0, (page_end < end ? page_end : end) - file_end);
	if (end > page_end)
		K(mmap, page_end, end - page_end, segment_protection(segment),
		  MAP_PRIVATE | MAP_FIXED | MAP_ANONYMOUS, -1, 0);
}

static struct loaded_image map_program(const char *path)
{
	struct loaded_image image = {0};
	Elf64_Phdr segments[SEGMENTS_MAX] = {0};
	Elf64_Ehdr header = {0};
	uint64_t end = 0;
	long fd = K(openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC);

	if (fd < 0 || K(pread64, fd, &header, sizeof header, 0) != sizeof header || header.e_phnum > SEGMENTS_MAX)
		die("cannot read a statically linked program");
	K(pread64, fd, segments, header.e_phnum * sizeof *segments, header.e_phoff);
	for (unsigned i = 0; i < header.e_phnum; i++)
		if (segments[i].p_type == PT_LOAD && segments[i].p_vaddr + segments[i].p_memsz > end)
			end = segments[i].p_vaddr + segments[i].p_memsz;
	if (header.e_type == ET_DYN)
		image.base = (uint64_t)K(mmap, 0, end, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	for (unsigned i = 0; i < header.e_phnum; i++) {
		if (segments[i].p_type != PT_LOAD)
			continue;
		map_segment(fd, image.base, &segments[i]);
		if (segments[i].p_offset <= header.e_phoff &&
		    header.e_phoff < segments[i].p_offset + segments[i].p_filesz)
			image.headers = image.base + segments[i].p_vaddr + header.e_phoff - segments[i].p_offset;
	}
	K(close, fd);
	image.entry = image.base + header.e_entry;
	image.header_count = header.e_phnum;
	return image;
}

/* Drops the loader's two arguments, which leaves the stack that the kernel would have built. */
_Noreturn void load_static_program(long *stack, void (*on_mapped)(void))
{
	long count = stack[0] - 2;
	struct loaded_image image;
	uint64_t *auxv;
	char **envp;

	text_append(loaded_path, loaded_path + sizeof loaded_path, (const char *)stack[2]);
	image = map_program(loaded_path);
	on_mapped();
	stack += 2;
	stack[0] = count;
	K(prctl, PR_SET_NAME, base_name(loaded_path));
	envp = (char **)stack + 1 + count + 1;
	auxv = auxv_after(envp);
	while (*envp)
		envp++;
	while ((uint64_t *)++envp < auxv) /* the program expects a single NULL */
		envp[-1] = (char *)"VOTESIM_STATIC=1";
	for (; *auxv; auxv += 2)
		switch (*auxv) {
		case AT_PHDR:
			auxv[1] = image.headers;
			break;
		case AT_PHNUM:
			auxv[1] = image.header_count;
			break;
		case AT_BASE:
			auxv[1] = 0;
			break;
		case AT_ENTRY:
			auxv[1] = image.entry;
			break;
		case AT_EXECFN:
			auxv[1] = (uint64_t)loaded_path;
			break;
		}
#ifdef __x86_64__
	__asm__ volatile("mov %0, %%rsp\nxor %%edx, %%edx\nxor %%ebp, %%ebp\njmp *%1"
			 :
			 : "a"(stack), "c"(image.entry)
			 : "memory");
#endif
	__builtin_unreachable();
}
