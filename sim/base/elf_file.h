/* Reads an x86-64 executable or shared library. Every access is checked against the file's size. */
#ifndef SIM_BASE_ELF_FILE_H
#define SIM_BASE_ELF_FILE_H

#include <elf.h>
#include <stddef.h>
#include <stdint.h>

struct elf_file {
	char *bytes; /* a private mapping, relocated as if loaded at address 0 */
	size_t size;
	const Elf64_Shdr *sections;
	uint32_t section_count;
};

/* False: it cannot be read, or is no such file. */
bool elf_open(struct elf_file *elf, const char *path);
void elf_close(struct elf_file *elf);

/* These return NULL if the file does not have what is asked for. */
const Elf64_Shdr *elf_section(const struct elf_file *elf, const char *name);
const char *elf_section_bytes(const struct elf_file *elf, const Elf64_Shdr *section);
const char *elf_string_at(const struct elf_file *elf, uint64_t address);
/* The 8 bytes at this address; 0 if the file does not have them. */
uint64_t elf_word_at(const struct elf_file *elf, uint64_t address);
/* Where the section contains this text, which is followed by a NUL within the section; or NULL. */
const char *elf_find_text(const struct elf_file *elf, const char *section_name, const char *text);
/* The name of the function at this address, unless the file is stripped. */
const char *elf_function_at(const struct elf_file *elf, uint64_t address);
/* The initial value of this 64-bit variable; 0 if the file lacks it, or is stripped. */
uint64_t elf_variable(const struct elf_file *elf, const char *wanted);
/* The next function that a shared library exports, or NULL. *cursor begins at 0. */
const char *elf_next_export(const struct elf_file *elf, size_t *cursor);

#endif
