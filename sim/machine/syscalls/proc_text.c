#include "sim/machine/syscalls/proc_text.h"

#include <stdcountof.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/cpu_time.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/hardware.h"

/* Every process seems to have this size. */
#define VIRTUAL_KB "65536"
#define RESIDENT_KB "8192"
#define VIRTUAL_BYTES "67108864"
#define VIRTUAL_PAGES "16384"
#define RESIDENT_PAGES "2048"

struct proc_text {
	long source, to;
	uint64_t written;
	uint32_t id;                        /* of the process or thread */
	const struct shared_thread *thread; /* NULL: the file is not about a thread of the simulation */
	bool is_task;                       /* about one thread, not its process */
	size_t size;
	char buffer[2048];
};

/* ---- output ---- */

static void flush_text(struct proc_text *text)
{
	K(pwrite64, text->to, text->buffer, text->size, text->written);
	text->written += text->size;
	text->size = 0;
}

static void put_bytes(struct proc_text *text, const char *bytes, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (text->size == sizeof text->buffer)
			flush_text(text);
		text->buffer[text->size++] = bytes[i];
	}
}

static void put_string(struct proc_text *text, const char *string)
{
	put_bytes(text, string, text_length(string));
}

static void put_number(struct proc_text *text, uint64_t number, const char *suffix)
{
	char digits[24];

	text_append_number(digits, digits + sizeof digits, number);
	put_string(text, digits);
	put_string(text, suffix);
}

static void put_signed(struct proc_text *text, int number, const char *suffix)
{
	put_string(text, number < 0 ? "-" : "");
	put_number(text, (uint64_t)(number < 0 ? -number : number), suffix);
}

static void put_hex(struct proc_text *text, uint64_t number, unsigned digits, const char *suffix)
{
	while (digits--)
		put_bytes(text, &"0123456789abcdef"[number >> 4 * digits & 15], 1);
	put_string(text, suffix);
}

/* Calls `rewrite` for each line of the kernel's file, without the newline. Longer lines come in pieces. */
static void rewrite_lines(struct proc_text *text, void (*rewrite)(struct proc_text *text, const char *line))
{
	char chunk[1024] = "", line[4352];
	size_t size = 0;
	long count;

	while ((count = K(read, text->source, chunk, sizeof chunk)) > 0)
		for (long i = 0; i < count; i++) {
			if (chunk[i] != '\n')
				line[size++] = chunk[i];
			if (chunk[i] != '\n' && size < sizeof line - 1)
				continue;
			line[size] = '\0';
			rewrite(text, line);
			put_string(text, "\n");
			size = 0;
		}
}

/* ---- the machine ---- */

static void put_seconds(struct proc_text *text, uint64_t ticks, const char *suffix)
{
	put_number(text, ticks / 100, ticks % 100 < 10 ? ".0" : ".");
	put_number(text, ticks % 100, suffix);
}

static void print_uptime(struct proc_text *text)
{
	put_seconds(text, uptime_ns() / TICK_NS, " ");
	put_seconds(text, uptime_ns() / TICK_NS * NODE_CPU_COUNT, "\n");
}

static void print_machine_stat(struct proc_text *text)
{
	const struct shared_boot *boot = &shared->boots[node];

	put_string(text, "cpu  0 0 0 ");
	put_number(text, uptime_ns() / TICK_NS * NODE_CPU_COUNT, " 0 0 0 0 0 0\n");
	for (uint32_t cpu = 0; cpu < NODE_CPU_COUNT; cpu++) {
		put_string(text, "cpu");
		put_number(text, cpu, " 0 0 0 ");
		put_number(text, uptime_ns() / TICK_NS, " 0 0 0 0 0 0\n");
	}
	put_string(text, "intr 0\nctxt 0\nbtime ");
	put_number(text, ((uint64_t)(boot->realtime_ns - boot->monotonic_ns) + SECOND_NS / 2) / SECOND_NS,
		   "\nprocesses 1\nprocs_running 1\nprocs_blocked 0\nsoftirq 0\n");
}

/* Version 4, variant 1. */
static void put_uuid(struct proc_text *text, const uint64_t bits[2])
{
	put_hex(text, bits[0] >> 32, 8, "-");
	put_hex(text, bits[0] >> 16, 4, "-4");
	put_hex(text, bits[0], 3, "-");
	put_hex(text, (bits[1] >> 48 & 0x3fff) | 0x8000, 4, "-");
	put_hex(text, bits[1], 12, "\n");
}

static void print_boot_id(struct proc_text *text)
{
	put_uuid(text, shared->boots[node].id);
}

static void print_uuid(struct proc_text *text)
{
	uint64_t bits[2];

	handle_getrandom(bits, sizeof bits);
	put_uuid(text, bits);
}

/* ---- a process ---- */

/* In the kernel, every thread but the caller sleeps: it waits for its turn. */
static char state_of(const struct proc_text *text, char in_kernel)
{
	const struct shared_thread *thread = text->thread;

	if (in_kernel == 'Z' || in_kernel == 'T')
		return in_kernel;
	if (!thread)
		return 'S';
	if (atomic_load(&thread->state) != THREAD_BLOCKED || thread->until_ns <= virtual_now_ns() ||
	    (thread->spin && thread->spin_until_ns > now_ns()))
		return 'R';
	return (thread->kind == WAIT_FUTEX || thread->kind == WAIT_SHARED_FUTEX) && thread->is_woken ? 'R' : 'S';
}

static bool will_recheck(const struct shared_thread *thread)
{
	return atomic_load(&thread->state) == THREAD_BLOCKED &&
	       (thread->must_recheck || thread->may_have_input ||
		((waits_for_input(thread) || thread->kind == WAIT_PIPE) &&
		 thread->seen_wakeups != wakeups_for(shared, thread)));
}

/*
 * Many wake-ups are needless, and only the woken thread can tell. So it runs before its state is shown. The caller may
 * have been woken too, and get the turn first.
 */
static void let_woken_thread_run(const struct shared_thread *thread)
{
	const uint64_t until_ns = after_ns(1);

	while (thread && !thread_data()->spawned && will_recheck(thread) && now_ns() < until_ns)
		yield_turn(until_ns, WAIT_TIME, "for its turn");
}

static uint64_t start_ticks(const struct shared_thread *thread)
{
	return thread ? (thread->started_ns + (uint64_t)shared->boots[node].monotonic_ns) / TICK_NS : 0;
}

/* Fields 14 to 17: user and system time, then those of its children. */
static uint64_t cpu_time_ns(const struct proc_text *text, unsigned index)
{
	const uint32_t scope = text->is_task ? CPU_CLOCK_OF_THREAD : 0;
	const uint64_t user_ns = cpu_clock_ns(CPU_CLOCK(text->id, scope | CPU_CLOCK_USER));

	if (index <= 15)
		return index == 14 ? user_ns : cpu_clock_ns(CPU_CLOCK(text->id, scope | CPU_CLOCK_PROFILE)) - user_ns;
	if (!text->thread)
		return 0;
	return index == 16 ? text->thread->children_time.user_ns : text->thread->children_time.system_ns;
}

/* Fields 18, 19 and 39 to 41: priority, nice value, CPU, real-time priority and policy. */
static int scheduling_field(const struct shared_thread *thread, unsigned index)
{
	const struct thread_priority priority = thread ? thread->priority : (struct thread_priority){0};

	switch (index) {
	case 18:
		return priority.level ? -1 - priority.level : 20 + priority.nice;
	case 19:
		return priority.nice;
	case 39: /* the lowest of its two */
		return thread && thread->excluded_cpus & 1;
	default:
		return index == 40 ? priority.level : priority.policy;
	}
}

/* `index` as in proc_pid_stat(5). False: the kernel's value stays. */
static bool put_stat_field(struct proc_text *text, unsigned index, const char *in_kernel)
{
	static const char fixed[][10] = {
		[10] = "0", [11] = "0", [12] = "0", [13] = "0", [23] = VIRTUAL_BYTES, [24] = RESIDENT_PAGES,
		[29] = "0", [30] = "0", [32] = "0", [35] = "0", [42] = "0",
	};
	const char state = state_of(text, *in_kernel);

	if (index == 3)
		put_bytes(text, &state, 1);
	else if (index >= 14 && index <= 17)
		put_number(text, cpu_time_ns(text, index) / TICK_NS, "");
	else if (index == 18 || index == 19 || (index >= 39 && index <= 41))
		put_signed(text, scheduling_field(text->thread, index), "");
	else if (index == 22)
		put_number(text, start_ticks(text->thread), "");
	else if (!text->thread && ((index >= 26 && index <= 28) || (index >= 45 && index <= 51)))
		put_string(text, "0"); /* the node's init has votesim's addresses, which are random */
	else if (index < countof(fixed) && *fixed[index])
		put_string(text, fixed[index]);
	else
		return false;
	return true;
}

static void rewrite_stat(struct proc_text *text, const char *line)
{
	const char *field = line + text_length(line);

	while (field > line && field[-1] != ')') /* the command name may contain anything */
		field--;
	if (field == line)
		field += text_length(line);
	put_bytes(text, line, (size_t)(field - line));
	for (unsigned index = 3; *field == ' '; index++) {
		const char *end = ++field;

		while (*end && *end != ' ')
			end++;
		put_string(text, " ");
		if (!put_stat_field(text, index, field))
			put_bytes(text, field, (size_t)(end - field));
		field = end;
	}
	put_string(text, field);
}

static void print_stat(struct proc_text *text)
{
	if (text->thread && text->thread->pid == my_slot()->pid)
		count_cpu_time_read();
	rewrite_lines(text, rewrite_stat);
}

static bool put_fixed_status(struct proc_text *text, const char *line)
{
	static const char fixed[][40] = {
		"VmPeak:\t   " VIRTUAL_KB " kB",
		"VmSize:\t   " VIRTUAL_KB " kB",
		"VmHWM:\t    " RESIDENT_KB " kB",
		"VmRSS:\t    " RESIDENT_KB " kB",
		"RssAnon:\t    " RESIDENT_KB " kB",
		"RssFile:\t       0 kB",
		"RssShmem:\t       0 kB",
		"VmStk:\t     132 kB",
		"VmPTE:\t      64 kB",
		"VmSwap:\t       0 kB",
		"SigQ:\t0/15000",
		"Mems_allowed:\t1",
		"Mems_allowed_list:\t0",
		"voluntary_ctxt_switches:\t0",
		"nonvoluntary_ctxt_switches:\t0",
	};

	for (size_t i = 0; i < countof(fixed); i++) {
		size_t at = 0;

		while (line[at] == fixed[i][at] && line[at] != ':')
			at++;
		if (line[at] == ':' && fixed[i][at] == ':') {
			put_string(text, fixed[i]);
			return true;
		}
	}
	return false;
}

static void rewrite_status(struct proc_text *text, const char *line)
{
	_Static_assert(NODE_CPU_COUNT == 2, "Cpus_allowed_list is written for two CPUs");
	const uint32_t cpus = 3 & ~(text->thread ? text->thread->excluded_cpus : 0);
	const char state = text_has_prefix(line, "State:\t") ? state_of(text, line[sizeof "State:"]) : '\0';

	if (state == 'R' || state == 'S') {
		put_string(text, state == 'R' ? "State:\tR (running)" : "State:\tS (sleeping)");
	} else if (text_has_prefix(line, "Cpus_allowed:")) {
		put_string(text, "Cpus_allowed:\t");
		put_number(text, cpus, "");
	} else if (text_has_prefix(line, "Cpus_allowed_list:")) {
		put_string(text, "Cpus_allowed_list:\t");
		put_string(text, cpus == 3 ? "0-1" : cpus == 1 ? "0" : "1");
	} else if (text_has_prefix(line, "SigBlk:") && text->thread) { /* the kernel's mask is the library's */
		put_string(text, "SigBlk:\t");
		put_hex(text, text->thread == my_slot() ? thread_data()->blocked : text->thread->blocked, 16, "");
	} else if (!put_fixed_status(text, line)) {
		put_string(text, line);
	}
}

static void print_status(struct proc_text *text)
{
	rewrite_lines(text, rewrite_status);
}

/* Which pages are resident depends on the host. */
static void rewrite_smaps(struct proc_text *text, const char *line)
{
	const size_t size = text_length(line);
	size_t key = 0;

	while (line[key] && line[key] != ':' && line[key] != ' ')
		key++;
	if (line[key] != ':' || size < 3 || !text_equals(line + size - 3, " kB") ||
	    (key >= 4 && memcmp(line + key - 4, "Size", 4) == 0)) {
		put_string(text, line);
		return;
	}
	put_bytes(text, line, key + 1);
	put_string(text, "        0 kB");
}

static void print_smaps(struct proc_text *text)
{
	rewrite_lines(text, rewrite_smaps);
}

static void print_oom_score(struct proc_text *text)
{
	put_signed(text, text->thread ? text->thread->oom_score : 0, "\n");
}

/* ---- which file is it? ---- */

#define NO_PRESSURE                                        \
	"some avg10=0.00 avg60=0.00 avg300=0.00 total=0\n" \
	"full avg10=0.00 avg60=0.00 avg300=0.00 total=0\n"

static const struct proc_view {
	const char *directory; /* below /proc; NULL: that of a process or thread */
	const char *name;
	void (*print)(struct proc_text *text);
	const char *fixed; /* without `print` */
} views[] = {
	{"", "uptime", print_uptime, NULL},
	{"", "stat", print_machine_stat, NULL},
	{"", "vmstat", NULL,
	 "nr_free_pages 786432\npgpgin 0\npgpgout 0\npswpin 0\npswpout 0\npgfault 0\npgmajfault 0\n"},
	{"", "diskstats", NULL, ""},
	{"", "interrupts", NULL, "           CPU0       CPU1\n"},
	{"", "softirqs", NULL, "           CPU0       CPU1\n"},
	{"pressure/", "cpu", NULL, NO_PRESSURE},
	{"pressure/", "io", NULL, NO_PRESSURE},
	{"pressure/", "memory", NULL, NO_PRESSURE},
	{"sys/kernel/random/", "boot_id", print_boot_id, NULL},
	{"sys/kernel/random/", "uuid", print_uuid, NULL},
	{"sys/kernel/random/", "entropy_avail", NULL, "256\n"},
	{NULL, "stat", print_stat, NULL},
	{NULL, "status", print_status, NULL},
	{NULL, "oom_score_adj", print_oom_score, NULL},
	{NULL, "smaps", print_smaps, NULL},
	{NULL, "smaps_rollup", print_smaps, NULL},
	{NULL, "statm", NULL, VIRTUAL_PAGES " " RESIDENT_PAGES " 0 256 0 1024 0\n"},
	{NULL, "schedstat", NULL, "0 0 0\n"},
	{NULL, "sched", NULL, ""},
	{NULL, "wchan", NULL, "0"},
	{NULL, "io", NULL,
	 "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\ncancelled_write_bytes: 0\n"},
};
#define VIEW_COUNT countof(views)

bool proc_text_may_apply(const char *name)
{
	for (size_t i = 0; i < VIEW_COUNT; i++)
		if (*name == *views[i].name && text_equals(name, views[i].name))
			return true;
	return false;
}

/* Consumes "123/". 0: the path does not begin so. */
static uint32_t parse_id(const char **path)
{
	const char *end = *path;
	uint32_t id = 0;

	while (*end >= '0' && *end <= '9')
		id = 10 * id + (uint32_t)(*end++ - '0');
	if (*end != '/' || !id)
		return 0;
	*path = end + 1;
	return id;
}

bool proc_text_write(const char *path, long source, long to)
{
	struct proc_text text = {.source = source, .to = to};
	uint32_t id;

	if (!text_has_prefix(path, "/proc/"))
		return false;
	path += sizeof "/proc/" - 1;
	id = parse_id(&path);
	text.is_task = id && text_has_prefix(path, "task/");
	if (text.is_task) {
		path += sizeof "task/" - 1;
		id = parse_id(&path);
	}
	text.id = id;
	let_woken_thread_run(id ? find_thread(id) : NULL);
	text.thread = id ? find_thread(id) : NULL;
	for (const struct proc_view *view = views; view < views + VIEW_COUNT; view++) {
		const char *directory = view->directory ? view->directory : "";

		if (!id != !!view->directory || !text_has_prefix(path, directory) ||
		    !text_equals(path + text_length(directory), view->name))
			continue;
		if (view->print)
			view->print(&text);
		else
			put_string(&text, view->fixed);
		flush_text(&text);
		K(ftruncate, to, text.written);
		return true;
	}
	return false;
}
