#include "sim/machine/syscalls/static_program.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/mman.h>

#define SCRIPTS_MAX 4 /* that are run by one another */
#define PARTS_MAX 32

static char path_of_ours[PATH_MAX];

/* ---- what is it? ---- */

static enum program_kind kind_of_elf(long fd, const Elf64_Ehdr *header)
{
	bool has_parts = false;
	Elf64_Phdr part = {0};

	if (header->e_ident[EI_CLASS] != ELFCLASS64 || header->e_machine != EM_X86_64)
		return PROGRAM_FOREIGN;
	for (unsigned i = 0; i < header->e_phnum; i++) {
		if (K(pread64, fd, &part, sizeof part, header->e_phoff + i * sizeof part) != sizeof part)
			return PROGRAM_DYNAMIC;
		if (part.p_type == PT_INTERP)
			return PROGRAM_DYNAMIC;
		has_parts |= part.p_type == PT_LOAD;
	}
	return has_parts ? PROGRAM_STATIC : PROGRAM_DYNAMIC;
}

static bool is_blank(char byte)
{
	return byte == ' ' || byte == '\t';
}

/* "#! /bin/interpreter argument": NULL, or the interpreter; *argument: NULL, or all that stands behind it. */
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

static enum program_kind look_at(long folder, const char *path, int scripts)
{
	union {
		Elf64_Ehdr header;
		char text[256];
	} head;
	long fd = K(openat, folder, path, O_RDONLY | O_CLOEXEC), size;
	enum program_kind kind = PROGRAM_DYNAMIC;
	char *interpreter, *argument;

	if (fd < 0)
		return PROGRAM_DYNAMIC;
	size = K(pread64, fd, head.text, sizeof head.text - 1, 0);
	head.text[size > 0 ? size : 0] = '\0';
	if (size >= (long)sizeof head.header && memcmp(head.text, ELFMAG, SELFMAG) == 0)
		kind = kind_of_elf(fd, &head.header);
	else if (scripts && (interpreter = interpreter_of(head.text, &argument)))
		kind = look_at(AT_FDCWD, interpreter, scripts - 1);
	K(close, fd);
	return kind;
}

/* Called by its name it loads a program, and our library beside that, as the kernel has it do. */
static bool is_loader(const char *path)
{
	const char *name = path;

	for (const char *at = path; *at; at++)
		if (*at == '/')
			name = at + 1;
	return text_begins(name, "ld-linux") || text_begins(name, "ld-musl");
}

enum program_kind program_kind(long folder, const char *path)
{
	if (is_loader(path))
		return PROGRAM_DYNAMIC;
	return look_at(folder, path, SCRIPTS_MAX);
}

/* ---- how the host is told ---- */

static long whole_path(long folder, const char *path, char *to)
{
	char link[32] = "/proc/self/fd/";
	long fd = K(openat, folder, path, O_PATH | O_CLOEXEC), size;

	if (fd < 0)
		return fd;
	text_add_number(link + text_size(link), link + sizeof link, (uint64_t)fd);
	size = K(readlink, link, to, PATH_MAX - 1);
	K(close, fd);
	to[size > 0 ? size : 0] = '\0';
	return size;
}

static bool read_head(const char *path, char *head, size_t room)
{
	long fd = K(openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC), size = fd < 0 ? 0 : K(read, fd, head, room - 1);

	if (fd >= 0)
		K(close, fd);
	head[size > 0 ? size : 0] = '\0';
	return size > 0;
}

bool static_loader_arguments(long folder, const char *path, char **arguments, size_t count, char **given,
			     char room[STATIC_BYTES])
{
	char *program = room, *head = room + PATH_MAX, *interpreter, *argument;
	size_t at = 0;

	if (whole_path(folder, path, program) <= 0)
		return false;
	given[at++] = program;
	given[at++] = program;
	if (read_head(program, head, 256) && (interpreter = interpreter_of(head, &argument))) {
		given[0] = given[1] = interpreter;
		given[at++] = interpreter;
		if (argument)
			given[at++] = argument;
		given[at++] = program;
		arguments += count != 0;
		count -= count != 0;
	}
	for (size_t i = 0; i < count; i++)
		given[at++] = arguments[i];
	given[at] = NULL;
	return true;
}

/* ---- in the host ---- */

const char *static_program(void)
{
	return *path_of_ours ? path_of_ours : NULL;
}

struct image {
	uint64_t base, headers, entry, header_count;
};

static int rights_of(const Elf64_Phdr *part)
{
	return (part->p_flags & PF_R ? PROT_READ : 0) | (part->p_flags & PF_W ? PROT_WRITE : 0) |
	       (part->p_flags & PF_X ? PROT_EXEC : 0);
}

static void map_part(long fd, uint64_t base, const Elf64_Phdr *part)
{
	uint64_t from = (base + part->p_vaddr) & ~4095ull, file_end = base + part->p_vaddr + part->p_filesz;
	uint64_t end = base + part->p_vaddr + part->p_memsz, page_end = (file_end + 4095) & ~4095ull;

	if (part->p_filesz && K(mmap, from, file_end - from, rights_of(part), MAP_PRIVATE | MAP_FIXED, fd,
				part->p_offset & ~4095ull) < 0)
		die("a statically linked program cannot be loaded: its addresses are taken");
	if (!part->p_filesz)
		page_end = from;
	else if (end > file_end && part->p_flags & PF_W)
		memset((void *)file_end, 0, (page_end < end ? page_end : end) - file_end);
	if (end > page_end)
		K(mmap, page_end, end - page_end, rights_of(part), MAP_PRIVATE | MAP_FIXED | MAP_ANONYMOUS, -1, 0);
}

static struct image map_program(const char *path)
{
	struct image image = {0};
	Elf64_Phdr parts[PARTS_MAX] = {0};
	Elf64_Ehdr header = {0};
	uint64_t end = 0;
	long fd = K(openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC);

	if (fd < 0 || K(pread64, fd, &header, sizeof header, 0) != sizeof header || header.e_phnum > PARTS_MAX)
		die("a statically linked program cannot be read");
	K(pread64, fd, parts, header.e_phnum * sizeof *parts, header.e_phoff);
	for (unsigned i = 0; i < header.e_phnum; i++)
		if (parts[i].p_type == PT_LOAD && parts[i].p_vaddr + parts[i].p_memsz > end)
			end = parts[i].p_vaddr + parts[i].p_memsz;
	if (header.e_type == ET_DYN)
		image.base = (uint64_t)K(mmap, 0, end, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	for (unsigned i = 0; i < header.e_phnum; i++) {
		if (parts[i].p_type != PT_LOAD)
			continue;
		map_part(fd, image.base, &parts[i]);
		if (parts[i].p_offset <= header.e_phoff && header.e_phoff < parts[i].p_offset + parts[i].p_filesz)
			image.headers = image.base + parts[i].p_vaddr + header.e_phoff - parts[i].p_offset;
	}
	K(close, fd);
	image.entry = image.base + header.e_entry;
	image.header_count = header.e_phnum;
	return image;
}

/* Two arguments are the host's own: the rest is what the kernel would have given. */
_Noreturn void load_static_program(long *stack)
{
	long count = stack[0] - 2;
	struct image image;
	uint64_t *auxiliary;

	text_add(path_of_ours, path_of_ours + sizeof path_of_ours, (const char *)stack[2]);
	image = map_program(path_of_ours);
	stack += 2;
	stack[0] = count;
	auxiliary = (uint64_t *)stack + 1 + count + 1;
	while (*auxiliary++) /* behind the environment */
		;
	for (; *auxiliary; auxiliary += 2)
		switch (*auxiliary) {
		case AT_PHDR:
			auxiliary[1] = image.headers;
			break;
		case AT_PHNUM:
			auxiliary[1] = image.header_count;
			break;
		case AT_BASE:
			auxiliary[1] = 0;
			break;
		case AT_ENTRY:
			auxiliary[1] = image.entry;
			break;
		case AT_EXECFN:
			auxiliary[1] = (uint64_t)path_of_ours;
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
