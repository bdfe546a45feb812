/* The loader: maps a position-independent executable, and relocates it. Its text is shared between all guests. */
#include <string.h>
#include <sys/mman.h>

#include "sim/base/ensure.h"
#include "sim/world/real_core/guest.h"
#include "sim/world/real_core/guest_cpu.h"

#define GAP_BYTES (1u << 20) /* inaccessible, around the image and the heap */
#define IMAGE_BYTES_MAX (256u << 20)
#define DAMAGED "the executable is damaged"
#ifndef SHT_RELR /* before glibc 2.36 */
#define SHT_RELR 19
#endif

/* A service's table begins with a pointer to its title, so no symbol is needed to find it. */
static const char *const titles[GUEST_CMAP + 1] = {
	[REAL_CORE_QUORUM] = "corosync cluster quorum service v0.1",
	[REAL_CORE_VOTEQUORUM] = "corosync vote quorum service v1.0",
	[GUEST_CMAP] = "corosync configuration map access",
};

static uint64_t page_down(uint64_t address)
{
	return address & ~(uint64_t)(GUEST_PAGE - 1);
}

static uint64_t page_up(uint64_t address)
{
	return page_down(address + GUEST_PAGE - 1);
}

static const Elf64_Ehdr *header_of(const struct real_core_build *build)
{
	return (const void *)build->elf.bytes;
}

static const Elf64_Phdr *segment_at(const struct real_core_build *build, uint32_t index)
{
	return (const Elf64_Phdr *)(const void *)(build->elf.bytes + header_of(build)->e_phoff) + index;
}

/* The entries of a section of this type, and their number in *count; none for another type. */
static const void *entries_of(const struct real_core_build *build, const Elf64_Shdr *section, uint32_t type,
			      size_t entry_size, size_t *count)
{
	const char *bytes = section && section->sh_type == type ? elf_section_bytes(&build->elf, section) : NULL;

	*count = bytes && section->sh_offset % 8 == 0 ? (size_t)section->sh_size / entry_size : 0;
	return bytes;
}

const char *guest_symbol_name(const struct real_core_build *build, uint32_t symbol)
{
	const Elf64_Shdr *names = elf_section(&build->elf, ".dynstr");
	const char *name = names ? elf_string_at(&build->elf, names->sh_addr + build->symbols[symbol].st_name) : NULL;

	return name ? name : "";
}

/* ---- relocations ---- */

typedef bool relocation_visitor(void *ctx, const Elf64_Rela *relocation);

/* A packed table has addresses, each followed by bitmaps of the next 63 words. The addends are in the words. */
static bool each_packed_relocation(const struct real_core_build *build, const Elf64_Shdr *section,
				   relocation_visitor *visit, void *ctx)
{
	size_t count;
	const uint64_t *entries = entries_of(build, section, SHT_RELR, sizeof *entries, &count);
	uint64_t address = 0;

	for (size_t i = 0; i < count; i++) {
		const bool is_bitmap = entries[i] & 1;

		address = is_bitmap ? address : entries[i];
		for (uint64_t bits = is_bitmap ? entries[i] >> 1 : 1, at = address; bits; bits >>= 1, at += 8)
			if (bits & 1 && !visit(ctx, &(Elf64_Rela){at, guest_cpu_base_relocation(),
								  (Elf64_Sxword)elf_word_at(&build->elf, at)}))
				return false;
		address += is_bitmap ? 63 * 8 : 8;
	}
	return true;
}

static bool each_relocation(const struct real_core_build *build, relocation_visitor *visit, void *ctx)
{
	for (uint32_t i = 0; i < build->elf.section_count; i++) {
		const Elf64_Shdr *section = &build->elf.sections[i];
		size_t count;
		const Elf64_Rela *entries = entries_of(build, section, SHT_RELA, sizeof *entries, &count);

		for (size_t k = 0; k < count && section->sh_flags & SHF_ALLOC; k++)
			if (!visit(ctx, &entries[k]))
				return false;
		if (!each_packed_relocation(build, section, visit, ctx))
			return false;
	}
	return true;
}

static enum guest_relocation kind_of(const Elf64_Rela *relocation)
{
	return guest_cpu_relocation(ELF64_R_TYPE(relocation->r_info));
}

static bool is_data(const struct real_core_build *build, uint64_t address, uint64_t size)
{
	return address >= build->data_begin && address <= build->data_end && size <= build->data_end - address;
}

static bool find_service(void *ctx, const Elf64_Rela *relocation)
{
	struct real_core_build *build = ctx;
	const char *text = elf_string_at(&build->elf, (uint64_t)relocation->r_addend);

	for (uint32_t i = 0; i <= GUEST_CMAP && text && kind_of(relocation) == RELOCATE_BASE; i++)
		if (strcmp(text, titles[i]) == 0 &&
		    is_data(build, relocation->r_offset, sizeof(struct guest_service)))
			build->services[i] = relocation->r_offset;
	return true;
}

static bool is_supported(void *ctx, const Elf64_Rela *relocation)
{
	const struct real_core_build *build = ctx;

	return kind_of(relocation) == RELOCATE_NOTHING ||
	       (kind_of(relocation) != RELOCATE_UNKNOWN && ELF64_R_SYM(relocation->r_info) < build->symbol_count &&
		is_data(build, relocation->r_offset, 8));
}

static bool relocate(void *ctx, const Elf64_Rela *relocation)
{
	const struct real_core *guest = ctx;
	const struct real_core_build *build = guest->build;
	const size_t index = (size_t)ELF64_R_SYM(relocation->r_info);
	uintptr_t value = (uintptr_t)relocation->r_addend;

	if (kind_of(relocation) == RELOCATE_NOTHING || kind_of(relocation) == RELOCATE_COPY)
		return true; /* copied variables, such as stderr and optarg, stay 0 */
	if (kind_of(relocation) == RELOCATE_BASE)
		value += (uintptr_t)guest->image;
	else if (build->symbols[index].st_shndx != SHN_UNDEF)
		value += (uintptr_t)guest->image + (uintptr_t)build->symbols[index].st_value;
	else
		value += (uintptr_t)build->imports[index];
	memcpy(guest->image + relocation->r_offset, &value, sizeof value);
	return true;
}

/* ---- inspecting ---- */

static bool measure_segments(struct real_core_build *build)
{
	const Elf64_Ehdr *header = header_of(build);

	if (header->e_phoff % 8 || header->e_phoff > build->elf.size ||
	    header->e_phnum > (build->elf.size - header->e_phoff) / sizeof(Elf64_Phdr))
		return false;
	for (uint32_t i = 0; i < header->e_phnum; i++) {
		const Elf64_Phdr *segment = segment_at(build, i);

		if (segment->p_type != PT_LOAD)
			continue;
		/* Writable segments come last, so the data is one range. */
		if (segment->p_vaddr > IMAGE_BYTES_MAX || segment->p_memsz > IMAGE_BYTES_MAX ||
		    segment->p_filesz > segment->p_memsz || segment->p_offset > build->elf.size ||
		    segment->p_filesz > build->elf.size - segment->p_offset ||
		    (segment->p_vaddr - segment->p_offset) % GUEST_PAGE || segment->p_vaddr < build->image_bytes ||
		    (build->data_end && !(segment->p_flags & PF_W)))
			return false;
		build->image_bytes = segment->p_vaddr + segment->p_memsz;
		if (!(segment->p_flags & PF_W))
			continue;
		build->data_begin = build->data_end ? build->data_begin : page_down(segment->p_vaddr);
		build->data_end = page_up(build->image_bytes);
	}
	return build->data_end != 0;
}

static bool imports_prefix(const struct real_core_build *build, const char *prefix)
{
	for (uint32_t i = 0; i < build->symbol_count; i++)
		if (strncmp(guest_symbol_name(build, i), prefix, strlen(prefix)) == 0)
			return true;
	return false;
}

const char *guest_image_inspect(struct real_core_build *build)
{
	size_t count;

	if (header_of(build)->e_machine != guest_cpu_machine())
		return "it is built for another processor: use a build for this host";
	if (!elf_find_text(&build->elf, ".rodata", titles[REAL_CORE_VOTEQUORUM]))
		return "it has no votequorum service: specify the corosync daemon, such as /usr/sbin/corosync";
	if (header_of(build)->e_type != ET_DYN)
		return "it is not position-independent: build it with -fPIE and -pie";
	build->symbols =
		entries_of(build, elf_section(&build->elf, ".dynsym"), SHT_DYNSYM, sizeof(Elf64_Sym), &count);
	build->symbol_count = (uint32_t)count;
	if (!count || !measure_segments(build))
		return DAMAGED;
	if (imports_prefix(build, "__asan_") || imports_prefix(build, "__ubsan_") || imports_prefix(build, "__tsan_"))
		return "it is built with a sanitizer, which needs a process of its own: use --real";
	if (!each_relocation(build, is_supported, build))
		return "it has thread-local variables or other relocations that cannot be loaded: use --real";
	(void)each_relocation(build, find_service, build);
	return build->services[REAL_CORE_QUORUM] && build->services[REAL_CORE_VOTEQUORUM] ? NULL : DAMAGED;
}

/* ---- mapping ---- */

static size_t mapping_bytes(const struct real_core_build *build)
{
	return (size_t)build->data_end + GUEST_HEAP_BYTES + 3 * GAP_BYTES;
}

static bool map_segment(const struct real_core *guest, const Elf64_Phdr *segment)
{
	const uint64_t begin = page_down(segment->p_vaddr);

	if (segment->p_flags & PF_W) {
		memcpy(guest->image + segment->p_vaddr, guest->build->elf.bytes + segment->p_offset,
		       (size_t)segment->p_filesz);
		return true;
	}
	return !segment->p_filesz ||
	       mmap(guest->image + begin, (size_t)(segment->p_vaddr + segment->p_filesz - begin),
		    PROT_READ | (segment->p_flags & PF_X ? PROT_EXEC : 0), MAP_PRIVATE | MAP_FIXED,
		    guest->build->text_file, (off_t)page_down(segment->p_offset)) != MAP_FAILED;
}

static bool make_writable(char *begin, size_t size)
{
	/* A huge page would make megabytes resident, of which a guest uses a few pages. */
	(void)madvise(begin, size, MADV_NOHUGEPAGE);
	return mprotect(begin, size, PROT_READ | PROT_WRITE) == 0;
}

bool guest_image_map(struct real_core *guest)
{
	const struct real_core_build *build = guest->build;
	char *mapping =
		mmap(NULL, mapping_bytes(build), PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
	bool is_mapped;

	if (mapping == MAP_FAILED)
		return false;
	guest->image = mapping + GAP_BYTES;
	guest->heap = guest->image + build->data_end + GAP_BYTES;
	is_mapped = make_writable(guest->image + build->data_begin, (size_t)(build->data_end - build->data_begin)) &&
		    make_writable(guest->heap, GUEST_HEAP_BYTES);
	for (uint32_t i = 0; i < header_of(build)->e_phnum && is_mapped; i++)
		is_mapped = segment_at(build, i)->p_type != PT_LOAD || map_segment(guest, segment_at(build, i));
#ifdef MADV_POPULATE_READ /* the first snapshot reads every page: this saves a page fault for each */
	(void)madvise(guest->image + build->data_begin, (size_t)(build->data_end - build->data_begin),
		      MADV_POPULATE_READ);
#endif
	return is_mapped && each_relocation(build, relocate, guest);
}

void guest_image_unmap(struct real_core *guest)
{
	if (guest->image)
		munmap(guest->image - GAP_BYTES, mapping_bytes(guest->build));
}

/* ---- starting ---- */

void guest_image_enter(void *guest)
{
	const struct real_core *own = guest;

	((void (*)(void))(uintptr_t)(own->image + header_of(own->build)->e_entry))();
}

void guest_image_construct(const struct real_core *guest)
{
	const Elf64_Shdr *section = elf_section(&guest->build->elf, ".init_array");

	for (uint64_t at = 0; section && at + 8 <= section->sh_size; at += 8)
		(*(void (**)(void))(void *)(guest->image + section->sh_addr + at))();
}
