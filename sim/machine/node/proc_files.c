/*
 * Replacements for the files in /proc and /sys that report uptime, load, CPUs and memory. Programs adapt to these
 * (Pacemaker runs two jobs per CPU), so they must not depend on the host.
 */
#include "sim/machine/node/kernel_files.h"

#include <fcntl.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/machine/node/overlay_tree.h"
#include "sim/machine/preload/shared_page.h"

#define HUNDREDTH_NS 10000000ull
#define UPTIME "uptime"

static char directory[TREE_PATH_MAX];
static uint64_t total_bytes, epoch_ns;
static int uptime_fd = -1;
static uint64_t shown; /* hundredths of a second */

static bool write_file(const char *name, void (*print)(FILE *to))
{
	char path[TREE_PATH_MAX + 16];
	FILE *to;

	snprintf(path, sizeof path, "%s/%s", directory, name);
	to = fopen(path, "we");
	if (!to)
		return false;
	print(to);
	return fclose(to) == 0;
}

static void print_stat(FILE *to)
{
	static const char *const names[1 + NODE_CPU_COUNT] = {"cpu", "cpu0", "cpu1"};

	for (size_t i = 0; i < countof(names); i++)
		fprintf(to, "%-4s 0 0 0 %llu 0 0 0 0 0 0\n", names[i], VIRTUAL_UPTIME_NS / HUNDREDTH_NS);
	fprintf(to, "intr 0\nctxt 0\nbtime %llu\nprocesses 1\nprocs_running 1\nprocs_blocked 0\nsoftirq 0\n",
		(epoch_ns - VIRTUAL_UPTIME_NS) / 1000000000u);
}

/* Copies the host's first CPU, whose features programs can detect anyway, without its current frequency. */
static void print_cpu(FILE *to, uint32_t number)
{
	FILE *from = fopen("/proc/cpuinfo", "re");
	char line[8192];

	fprintf(to, "processor\t: %u\n", number);
	while (from && fgets(line, sizeof line, from) && *line != '\n')
		if (strncmp(line, "processor", 9) != 0 && strncmp(line, "cpu MHz", 7) != 0)
			fputs(line, to);
	fputc('\n', to);
	if (from)
		fclose(from);
}

static void print_cpuinfo(FILE *to)
{
	for (uint32_t i = 0; i < NODE_CPU_COUNT; i++)
		print_cpu(to, i);
}

static void print_cpu_range(FILE *to)
{
	fprintf(to, "0-%u\n", NODE_CPU_COUNT - 1);
}

static void print_meminfo(FILE *to)
{
	const unsigned long long total = total_bytes / 1024, unused = NODE_FREE_BYTES(total);

	fprintf(to,
		"MemTotal:       %llu kB\nMemFree:        %llu kB\nMemAvailable:   %llu kB\nBuffers:        0 kB\n"
		"Cached:         0 kB\nSwapCached:     0 kB\nShmem:          0 kB\nSReclaimable:   0 kB\n"
		"SwapTotal:      0 kB\nSwapFree:       0 kB\nHugePages_Total: 0\nHugePages_Free:  0\n"
		"Hugepagesize:   2048 kB\n",
		total, unused, unused);
}

static void print_loadavg(FILE *to)
{
	fputs("0.00 0.00 0.00 1/100 1\n", to);
}

static void print_uptime(FILE *to)
{
	fprintf(to, "%llu.00 %llu.00\n", VIRTUAL_UPTIME_NS / 1000000000u, VIRTUAL_UPTIME_NS / 1000000000u);
}

static const struct {
	const char *name, *path;
	void (*print)(FILE *to);
} files[] = {
	{"stat", "/proc/stat", print_stat},
	{"loadavg", "/proc/loadavg", print_loadavg},
	{UPTIME, "/proc/uptime", print_uptime},
	{"meminfo", "/proc/meminfo", print_meminfo},
	{"cpuinfo", "/proc/cpuinfo", print_cpuinfo},
	{"online", "/sys/devices/system/cpu/online", print_cpu_range},
	{"present", "/sys/devices/system/cpu/present", print_cpu_range},
	{"possible", "/sys/devices/system/cpu/possible", print_cpu_range},
};
#define FILE_COUNT countof(files)

bool proc_files_prepare(const char *new_directory, const struct scenario *scenario)
{
	char path[TREE_PATH_MAX + 16];

	total_bytes = scenario_memory_bytes(scenario);
	epoch_ns = scenario_epoch_ns(scenario);
	snprintf(directory, sizeof directory, "%s", new_directory);
	snprintf(path, sizeof path, "%s/" UPTIME, directory);
	if (mkdir(directory, 0755) != 0)
		return false;
	for (size_t i = 0; i < FILE_COUNT; i++)
		if (!write_file(files[i].name, files[i].print))
			return false;
	uptime_fd = open(path, O_WRONLY | O_CLOEXEC);
	return uptime_fd >= 0;
}

void proc_files_mount(const char *root)
{
	for (size_t i = 0; i < FILE_COUNT; i++) {
		char from[TREE_PATH_MAX + 16], to[TREE_PATH_MAX];

		snprintf(to, sizeof to, "%s%s", root, files[i].path);
		snprintf(from, sizeof from, "%s/%s", directory, files[i].name);
		(void)mount(from, to, NULL, MS_BIND, NULL);
	}
}

void proc_set_time(uint64_t now_ns)
{
	uint64_t hundredths = (VIRTUAL_UPTIME_NS + now_ns) / HUNDREDTH_NS;
	char text[64];
	int size;

	if (uptime_fd < 0 || hundredths == shown)
		return;
	shown = hundredths;
	size = snprintf(text, sizeof text, "%llu.%02llu %llu.%02llu\n", (unsigned long long)(hundredths / 100),
			(unsigned long long)(hundredths % 100), (unsigned long long)(hundredths / 100),
			(unsigned long long)(hundredths % 100));
	(void)!pwrite(uptime_fd, text, (size_t)size, 0);
}
