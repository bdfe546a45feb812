#include "sim/base/elf_file.h"

#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

static char *bytes_at(const struct elf_file *elf, uint64_t offset, uint64_t size)
{
	return offset <= elf->size && size <= elf->size - offset ? elf->bytes + offset : NULL;
}

const char *elf_section_bytes(const struct elf_file *elf, const Elf64_Shdr *section)
{
	return section && section->sh_type != SHT_NOBITS ? bytes_at(elf, section->sh_offset, section->sh_size) : NULL;
}

/* *rest: the bytes from there to the end of its section. */
static char *find_address(const struct elf_file *elf, uint64_t address, uint64_t *rest)
{
	for (uint32_t i = 0; i < elf->section_count; i++) {
		const Elf64_Shdr *section = &elf->sections[i];
		uint64_t offset = address - section->sh_addr;

		if (!(section->sh_flags & SHF_ALLOC) || offset >= section->sh_size ||
		    !elf_section_bytes(elf, section))
			continue;
		*rest = section->sh_size - offset;
		return elf->bytes + section->sh_offset + offset;
	}
	*rest = 0;
	return NULL;
}

static void relocate(const struct elf_file *elf)
{
	const Elf64_Shdr *section = elf_section(elf, ".rela.dyn");
	const char *entries = elf_section_bytes(elf, section);
	const size_t count = entries ? section->sh_size / sizeof(Elf64_Rela) : 0;

	for (size_t i = 0; i < count; i++) {
		Elf64_Rela entry;
		uint64_t rest;
		char *target;

		memcpy(&entry, entries + i * sizeof entry, sizeof entry);
		if (ELF64_R_TYPE(entry.r_info) != R_X86_64_RELATIVE)
			continue;
		target = find_address(elf, entry.r_offset, &rest);
		if (rest >= sizeof entry.r_addend)
			memcpy(target, &entry.r_addend, sizeof entry.r_addend);
	}
}

static bool read_header(struct elf_file *elf)
{
	const Elf64_Ehdr *header = (const void *)bytes_at(elf, 0, sizeof *header);

	if (!header || memcmp(header->e_ident, ELFMAG, SELFMAG) != 0 || header->e_ident[EI_CLASS] != ELFCLASS64 ||
	    header->e_shstrndx >= header->e_shnum || header->e_shoff % 8)
		return false;
	elf->section_count = header->e_shnum;
	elf->sections = (const void *)bytes_at(elf, header->e_shoff, header->e_shnum * sizeof *elf->sections);
	return elf->sections != NULL;
}

bool elf_open(struct elf_file *elf, const char *path)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	void *bytes = MAP_FAILED;
	struct stat status;

	*elf = (struct elf_file){0};
	if (fd < 0)
		return false;
	if (fstat(fd, &status) == 0 && S_ISREG(status.st_mode))
		bytes = mmap(NULL, (size_t)status.st_size, PROT_READ | PROT_WRITE, MAP_PRIVATE, fd, 0);
	close(fd);
	if (bytes == MAP_FAILED)
		return false;
	*elf = (struct elf_file){.bytes = bytes, .size = (size_t)status.st_size};
	if (!read_header(elf)) {
		elf_close(elf);
		return false;
	}
	relocate(elf);
	return true;
}

void elf_close(struct elf_file *elf)
{
	if (elf->bytes)
		munmap(elf->bytes, elf->size);
	*elf = (struct elf_file){0};
}

const Elf64_Shdr *elf_section(const struct elf_file *elf, const char *name)
{
	const uint32_t index = ((const Elf64_Ehdr *)(const void *)elf->bytes)->e_shstrndx;
	const size_t size = strlen(name) + 1;

	for (uint32_t i = 0; i < elf->section_count && index < elf->section_count; i++) {
		const char *own = bytes_at(elf, elf->sections[index].sh_offset + elf->sections[i].sh_name, size);

		if (own && memcmp(own, name, size) == 0)
			return &elf->sections[i];
	}
	return NULL;
}

const char *elf_string_at(const struct elf_file *elf, uint64_t address)
{
	uint64_t rest;
	const char *text = find_address(elf, address, &rest);

	return text && memchr(text, '\0', rest) ? text : NULL;
}

uint64_t elf_word_at(const struct elf_file *elf, uint64_t address)
{
	uint64_t rest, word = 0;
	const char *bytes = find_address(elf, address, &rest);

	if (rest >= sizeof word)
		memcpy(&word, bytes, sizeof word);
	return word;
}

const char *elf_find_text(const struct elf_file *elf, const char *section_name, const char *text)
{
	const Elf64_Shdr *section = elf_section(elf, section_name);
	const char *bytes = elf_section_bytes(elf, section);
	const char *found = bytes ? memmem(bytes, section->sh_size, text, strlen(text)) : NULL;

	return found && memchr(found, '\0', section->sh_size - (size_t)(found - bytes)) ? found : NULL;
}

/* The name of the next symbol of this type that the table defines, or NULL. */
static const char *next_symbol(const struct elf_file *elf, const Elf64_Shdr *table, const Elf64_Shdr *names, int type,
			       size_t *cursor, Elf64_Sym *symbol)
{
	const char *symbols = elf_section_bytes(elf, table), *text = elf_section_bytes(elf, names);

	while (symbols && text && *cursor < table->sh_size / sizeof *symbol) {
		memcpy(symbol, symbols + (*cursor)++ * sizeof *symbol, sizeof *symbol);
		if (ELF64_ST_TYPE(symbol->st_info) == type && symbol->st_shndx != SHN_UNDEF &&
		    symbol->st_name < names->sh_size &&
		    memchr(text + symbol->st_name, '\0', (size_t)(names->sh_size - symbol->st_name)))
			return text + symbol->st_name;
	}
	return NULL;
}

const char *elf_next_export(const struct elf_file *elf, size_t *cursor)
{
	return next_symbol(elf, elf_section(elf, ".dynsym"), elf_section(elf, ".dynstr"), STT_FUNC, cursor,
			   &(Elf64_Sym){0});
}

const char *elf_function_at(const struct elf_file *elf, uint64_t address)
{
	const Elf64_Shdr *table = elf_section(elf, ".symtab"), *names = elf_section(elf, ".strtab");
	Elf64_Sym symbol;
	size_t cursor = 0;

	for (const char *name; (name = next_symbol(elf, table, names, STT_FUNC, &cursor, &symbol));)
		if (address - symbol.st_value < symbol.st_size)
			return name;
	return NULL;
}

uint64_t elf_variable(const struct elf_file *elf, const char *wanted)
{
	const Elf64_Shdr *table = elf_section(elf, ".symtab"), *names = elf_section(elf, ".strtab");
	Elf64_Sym symbol;
	size_t cursor = 0;

	for (const char *name; (name = next_symbol(elf, table, names, STT_OBJECT, &cursor, &symbol));)
		if (strcmp(name, wanted) == 0)
			return elf_word_at(elf, symbol.st_value);
	return 0;
}
