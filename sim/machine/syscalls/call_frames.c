/*
 * The formats are those of DWARF's section "Call Frame Information", and of the Linux Standard Base's "Exception
 * Frames". A module's .eh_frame_hdr is a sorted table of its functions. Each function's entry (FDE), together with a
 * common entry (CIE), is a small program that says where the caller's registers are at each instruction.
 *
 * libgcc has such a walker, but loading it would change the program. This one knows only what compilers and glibc
 * emit, and ends the walk at anything else.
 */
#include "sim/machine/syscalls/call_frames.h"

#include <elf.h>

#include "sim/machine/syscalls/loaded_objects.h"
#include "sim/machine/syscalls/user_memory.h"

#define CODE_MAPPINGS_MAX 512u
#define FRAMES_MAX 1024u
#define SAVED_STATES_MAX 4u

/* DWARF's numbers of the registers. */
enum { DWARF_RBX = 3, DWARF_RBP = 6, DWARF_RSP = 7, DWARF_RIP = 16, DWARF_REGISTERS };
enum { ENCODING_UDATA4 = 0x03, ENCODING_RELATIVE_SDATA4 = 0x1b, ENCODING_TABLE_SDATA4 = 0x3b };

static struct code_mapping {
	uint64_t start, end, header;
} code_mappings[CODE_MAPPINGS_MAX];
static uint32_t code_mapping_count;
static const uint8_t *unsorted_start, *unsorted_end;

void call_frames_add_code(uint64_t start, uint64_t end, uint64_t header)
{
	if (code_mapping_count < CODE_MAPPINGS_MAX)
		code_mappings[code_mapping_count++] = (struct code_mapping){start, end, header};
}

void call_frames_set_unsorted(uint64_t start, uint64_t size)
{
	unsorted_start = (const uint8_t *)start;
	unsorted_end = unsorted_start + size;
}

void call_frames_forget_code(uint64_t start, uint64_t size)
{
	for (uint32_t i = code_mapping_count; i-- > 0;)
		if (code_mappings[i].start - start < size)
			code_mappings[i] = code_mappings[--code_mapping_count];
}

/* ---- reading ---- */

static uint64_t read_fixed(const uint8_t **at, uint32_t bytes)
{
	uint64_t value = 0;

	for (uint32_t i = 0; i < bytes; i++)
		value |= (uint64_t)*(*at)++ << 8 * i;
	return value;
}

static int64_t read_leb128(const uint8_t **at, bool is_signed)
{
	uint64_t value = 0;
	uint32_t shift = 0;
	uint8_t byte;

	do {
		byte = *(*at)++;
		value |= (uint64_t)(byte & 0x7f) << shift % 64;
		shift += 7;
	} while (byte & 0x80);
	return (int64_t)(is_signed && byte & 0x40 && shift < 64 ? value | ~0ull << shift : value);
}

static bool read_stack_word(uint64_t address, uint64_t *value)
{
	if (!can_read((const void *)address, sizeof *value))
		return false;
	*value = *(const uint64_t *)address;
	return true;
}

/* ---- finding a function ---- */

/* The dynamic linker knows where a library begins, but not where an executable with a fixed position does. */
static uint64_t module_start_of(uint64_t address)
{
	const struct link_map *object;

	for (const struct code_mapping *code = code_mappings; code < code_mappings + code_mapping_count; code++)
		if (address - code->start < code->end - code->start)
			return code->header;
	object = object_of_code(address);
	return object ? object->l_addr : 0;
}

/* NULL: the address is in no module, or its module has no such table. */
static const uint8_t *frame_table_of(uint64_t address)
{
	const uint64_t start = module_start_of(address);
	const Elf64_Ehdr *header = (const Elf64_Ehdr *)start;
	const Elf64_Phdr *segments;
	uint64_t bias = 0;

	if (!can_read(header, sizeof *header) || memcmp(header, ELFMAG, SELFMAG) != 0)
		return NULL;
	segments = (const Elf64_Phdr *)(start + header->e_phoff);
	for (uint32_t i = 0; i < header->e_phnum; i++) {
		if (segments[i].p_type == PT_LOAD && !segments[i].p_offset)
			bias = start - segments[i].p_vaddr;
		if (segments[i].p_type == PT_GNU_EH_FRAME)
			return (const uint8_t *)(bias + segments[i].p_vaddr);
	}
	return NULL;
}

/* The entry of the last function that begins at or before the address. NULL: there is none. */
static const uint8_t *find_entry(uint64_t address)
{
	const uint8_t *table = frame_table_of(address);
	const struct {
		int32_t function, entry; /* relative to the table */
	} *rows = table ? (const void *)(table + 12) : NULL;
	uint32_t low = 0, high;

	if (!table || table[1] != ENCODING_RELATIVE_SDATA4 || table[2] != ENCODING_UDATA4 ||
	    table[3] != ENCODING_TABLE_SDATA4)
		return NULL;
	high = *(const uint32_t *)(const void *)(table + 8);
	while (low < high) {
		const uint32_t middle = low + (high - low) / 2;

		if ((uint64_t)(table + rows[middle].function) <= address)
			low = middle + 1;
		else
			high = middle;
	}
	return low ? table + rows[low - 1].entry : NULL;
}

struct function_entry {
	uint64_t start, size;
	int64_t data_alignment;
	const uint8_t *common, *common_end, *own, *own_end; /* instructions */
	bool is_signal_frame;
};

/* Its augmentation string lists what its data has: 'R' the encoding of addresses, 'P' and 'L' that for exceptions. */
static bool parse_common_entry(const uint8_t *at, struct function_entry *entry)
{
	const uint64_t length = read_fixed(&at, 4);
	const char *augmentation = (const char *)at + 5;
	int64_t data_size;

	entry->common_end = at + length;
	at = (const uint8_t *)augmentation + text_length(augmentation) + 1;
	if (*augmentation != 'z' || read_leb128(&at, false) != 1)
		return false;
	entry->data_alignment = read_leb128(&at, true);
	(void)read_leb128(&at, false); /* the register of the return address */
	data_size = read_leb128(&at, false);
	entry->common = at + data_size;
	entry->is_signal_frame = augmentation[text_length(augmentation) - 1] == 'S';
	return augmentation[text_length(augmentation) - 1 - entry->is_signal_frame] == 'R' &&
	       entry->common[-1] == ENCODING_RELATIVE_SDATA4;
}

/* False: it is not the entry of the function at this address. */
static bool parse_entry(const uint8_t *at, uint64_t address, struct function_entry *entry)
{
	const uint64_t length = read_fixed(&at, 4);
	uint64_t distance;
	int64_t data_size;

	entry->own_end = at + length;
	distance = length ? read_fixed(&at, 4) : 0; /* to its common entry; 0: it is one */
	if (!distance || !parse_common_entry(at - 4 - distance, entry))
		return false;
	entry->start = (uint64_t)at;
	entry->start += (uint64_t)(int32_t)read_fixed(&at, 4);
	entry->size = read_fixed(&at, 4);
	data_size = read_leb128(&at, false);
	entry->own = at + data_size;
	return address - entry->start < entry->size;
}

static bool find_function(uint64_t address, struct function_entry *entry)
{
	const uint8_t *at = find_entry(address);

	if (at)
		return parse_entry(at, address, entry);
	for (at = unsorted_start; at < unsorted_end; at = entry->own_end)
		if (parse_entry(at, address, entry))
			return true;
	return false;
}

/* ---- running its instructions ---- */

/* A value is `base + offset`, or the word at that address. */
#define BASE_NONE 0u /* for a register: it keeps its value */
#define BASE_FRAME 1u
#define BASE_UNKNOWN 2u
#define BASE_REGISTER 3u /* plus its number */

struct value_rule {
	int32_t offset;
	uint8_t base;
	bool is_in_memory;
};

struct frame_rules {
	struct value_rule frame, registers[DWARF_REGISTERS + 1]; /* the last takes those that do not matter */
};

struct rule_machine {
	const struct function_entry *entry;
	uint64_t address; /* from which `rules` hold */
	struct frame_rules rules, initial, saved[SAVED_STATES_MAX];
	uint32_t saved_count;
};

static uint8_t base_of_register(int64_t number)
{
	return number < DWARF_REGISTERS ? (uint8_t)(BASE_REGISTER + number) : BASE_UNKNOWN;
}

static uint32_t read_register(const uint8_t **at)
{
	const int64_t number = read_leb128(at, false);

	return number < DWARF_REGISTERS ? (uint32_t)number : DWARF_REGISTERS;
}

/* Signal frames and realigned stacks need only a register plus an offset (DW_OP_breg), and perhaps DW_OP_deref. */
static struct value_rule read_expression(const uint8_t **at, bool is_address)
{
	enum { OP_DEREF = 0x06, OP_BREG0 = 0x70 };
	const int64_t size = read_leb128(at, false);
	const uint8_t *next = *at, *end = *at + size;
	struct value_rule rule = {.base = BASE_UNKNOWN};

	*at = end;
	if (*next < OP_BREG0 || *next >= OP_BREG0 + DWARF_REGISTERS)
		return rule;
	rule.base = base_of_register(*next++ - OP_BREG0);
	rule.offset = (int32_t)read_leb128(&next, true);
	rule.is_in_memory = is_address || (next < end && *next++ == OP_DEREF);
	return next == end ? rule : (struct value_rule){.base = BASE_UNKNOWN};
}

static struct value_rule read_saved_at(const struct rule_machine *machine, const uint8_t **at, bool is_signed)
{
	return (struct value_rule){(int32_t)(read_leb128(at, is_signed) * machine->entry->data_alignment), BASE_FRAME,
				   true};
}

enum frame_instruction {
	CFA_NOP = 0x00,
	CFA_ADVANCE_LOC1 = 0x02,
	CFA_ADVANCE_LOC2 = 0x03,
	CFA_ADVANCE_LOC4 = 0x04,
	CFA_OFFSET_EXTENDED = 0x05,
	CFA_RESTORE_EXTENDED = 0x06,
	CFA_UNDEFINED = 0x07,
	CFA_SAME_VALUE = 0x08,
	CFA_REGISTER = 0x09,
	CFA_REMEMBER_STATE = 0x0a,
	CFA_RESTORE_STATE = 0x0b,
	CFA_DEF_CFA = 0x0c,
	CFA_DEF_CFA_REGISTER = 0x0d,
	CFA_DEF_CFA_OFFSET = 0x0e,
	CFA_DEF_CFA_EXPRESSION = 0x0f,
	CFA_EXPRESSION = 0x10,
	CFA_OFFSET_EXTENDED_SF = 0x11,
	CFA_GNU_ARGS_SIZE = 0x2e,
	CFA_ADVANCE_LOC = 0x40, /* these three have an operand in their low six bits */
	CFA_OFFSET = 0x80,
	CFA_RESTORE = 0xc0,
};

static bool set_register_rule(struct rule_machine *machine, enum frame_instruction instruction, uint32_t number,
			      const uint8_t **at)
{
	struct value_rule *rule = &machine->rules.registers[number];

	switch (instruction) {
	case CFA_OFFSET_EXTENDED:
	case CFA_OFFSET_EXTENDED_SF:
		*rule = read_saved_at(machine, at, instruction == CFA_OFFSET_EXTENDED_SF);
		return true;
	case CFA_RESTORE_EXTENDED:
		*rule = machine->initial.registers[number];
		return true;
	case CFA_UNDEFINED:
	case CFA_SAME_VALUE:
		*rule = (struct value_rule){.base = instruction == CFA_UNDEFINED ? BASE_UNKNOWN : BASE_NONE};
		return true;
	case CFA_REGISTER:
		*rule = (struct value_rule){.base = base_of_register(read_leb128(at, false))};
		return true;
	case CFA_EXPRESSION:
		*rule = read_expression(at, true);
		return true;
	default:
		return false;
	}
}

/* False: the instruction is not known. */
static bool run_instruction(struct rule_machine *machine, const uint8_t **at)
{
	const uint8_t byte = *(*at)++, operand = byte & 0x3f;
	const enum frame_instruction instruction = byte >= CFA_ADVANCE_LOC ? byte & 0xc0 : byte;
	struct value_rule *frame = &machine->rules.frame;

	switch (instruction) {
	case CFA_NOP:
		return true;
	case CFA_GNU_ARGS_SIZE:
		return read_leb128(at, false) >= 0;
	case CFA_ADVANCE_LOC:
		machine->address += operand;
		return true;
	case CFA_ADVANCE_LOC1:
	case CFA_ADVANCE_LOC2:
	case CFA_ADVANCE_LOC4:
		machine->address += read_fixed(at, 1u << (instruction - CFA_ADVANCE_LOC1));
		return true;
	case CFA_OFFSET:
	case CFA_RESTORE:
		return set_register_rule(machine,
					 instruction == CFA_OFFSET ? CFA_OFFSET_EXTENDED : CFA_RESTORE_EXTENDED,
					 operand < DWARF_REGISTERS ? operand : DWARF_REGISTERS, at);
	case CFA_REMEMBER_STATE:
		if (machine->saved_count == SAVED_STATES_MAX)
			return false;
		machine->saved[machine->saved_count++] = machine->rules;
		return true;
	case CFA_RESTORE_STATE:
		if (!machine->saved_count)
			return false;
		machine->rules = machine->saved[--machine->saved_count];
		return true;
	case CFA_DEF_CFA:
	case CFA_DEF_CFA_REGISTER:
		frame->base = base_of_register(read_leb128(at, false));
		frame->is_in_memory = false;
		if (instruction == CFA_DEF_CFA)
			frame->offset = (int32_t)read_leb128(at, false);
		return true;
	case CFA_DEF_CFA_OFFSET:
		frame->offset = (int32_t)read_leb128(at, false);
		return true;
	case CFA_DEF_CFA_EXPRESSION:
		*frame = read_expression(at, false);
		return true;
	default:
		return set_register_rule(machine, instruction, read_register(at), at);
	}
}

static bool run_instructions(struct rule_machine *machine, const uint8_t *at, const uint8_t *end, uint64_t address)
{
	while (at < end && machine->address <= address)
		if (!run_instruction(machine, &at))
			return false;
	return true;
}

/* ---- from a frame to its caller ---- */

static bool apply_rule(struct value_rule rule, const uint64_t *registers, uint64_t frame, uint64_t *value)
{
	if (rule.base == BASE_NONE || rule.base == BASE_UNKNOWN)
		return rule.base == BASE_NONE;
	*value = (rule.base == BASE_FRAME ? frame : registers[rule.base - BASE_REGISTER]) + (uint64_t)rule.offset;
	return !rule.is_in_memory || read_stack_word(*value, value);
}

/* False: this is the outermost frame, or the stack is damaged. */
static bool move_to_caller(const struct function_entry *entry, uint64_t address, uint64_t *registers)
{
	struct rule_machine machine = {.entry = entry, .address = entry->start};
	uint64_t caller[DWARF_REGISTERS], frame = 0;

	if (!run_instructions(&machine, entry->common, entry->common_end, address))
		return false;
	machine.initial = machine.rules;
	if (!run_instructions(&machine, entry->own, entry->own_end, address) ||
	    !apply_rule(machine.rules.frame, registers, 0, &frame) ||
	    machine.rules.registers[DWARF_RIP].base == BASE_NONE)
		return false;
	memcpy(caller, registers, sizeof caller);
	caller[DWARF_RSP] = frame;
	for (uint32_t i = 0; i < DWARF_REGISTERS; i++)
		if (!apply_rule(machine.rules.registers[i], registers, frame, &caller[i]) && i == DWARF_RIP)
			return false;
	memcpy(registers, caller, sizeof caller);
	return true;
}

static bool is_at_system_call(uint64_t address)
{
	static const uint8_t instruction[] = {0x0f, 0x05};

	/* A call that will be restarted has been moved back to its start. */
	return can_read((const void *)(address - 2), 4) &&
	       (memcmp((const void *)(address - 2), instruction, 2) == 0 ||
		memcmp((const void *)address, instruction, 2) == 0);
}

void call_frames_walk(call_frame_visitor *visit, void *ctx)
{
	extern char __ehdr_start[] __attribute__((visibility("hidden"))),
		etext[] __attribute__((visibility("hidden")));
	uint64_t registers[DWARF_REGISTERS] = {0};
	bool follows_signal = false;

	__asm__ volatile("mov %%rbx, %0\nmov %%rbp, %1\nmov %%rsp, %2\nlea 0(%%rip), %%rax\nmov %%rax, %3"
			 : "=m"(registers[DWARF_RBX]), "=m"(registers[DWARF_RBP]), "=m"(registers[DWARF_RSP]),
			   "=m"(registers[DWARF_RIP])
			 :
			 : "rax");
	for (uint32_t i = 0; i < FRAMES_MAX; i++) {
		const uint64_t next = registers[DWARF_RIP];
		const bool is_own = next >= (uint64_t)__ehdr_start && next < (uint64_t)etext;
		struct call_frame frame = {next - !follows_signal,
					   .is_interrupted = follows_signal && !is_own && !is_at_system_call(next)};
		struct function_entry entry;
		const bool is_known = find_function(frame.address, &entry);

		if (is_known) {
			frame.function = entry.start;
			frame.function_size = entry.size;
		}
		if (!visit(ctx, &frame) || !is_known || !move_to_caller(&entry, frame.address, registers))
			return;
		follows_signal = entry.is_signal_frame;
	}
}
