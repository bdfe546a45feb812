/* reboot(2), /proc/sysrq-trigger and /dev/watchdog act on the node, never on the host. */
#include "sim/machine/syscalls/descriptors.h"

#include <errno.h>
#include <linux/futex.h>
#include <linux/watchdog.h>

#include "sim/machine/preload/shared_page.h"

/* The values of the kernel's softdog driver. */
#define WATCHDOG_DEFAULT_S 60
#define WATCHDOG_MAX_S 65535

static struct node_power *node_power_state(void)
{
	shared->power.is_used = 1;
	return &shared->power.nodes[node];
}

static _Noreturn void request_power(enum power_request request)
{
	node_power_state()->request = request;
	for (;;)
		yield_turn(SHARED_NEVER, WAIT_TIME, "for its node's reset");
}

long handle_reboot(const long args[6])
{
	const uint32_t command = (uint32_t)args[2];

	if (shared->is_unisolated || K(geteuid) != 0)
		return -EPERM;
	if ((uint32_t)args[0] != LINUX_REBOOT_MAGIC1)
		return -EINVAL;
	if (power_request_of(command) != POWER_REQUEST_NONE)
		request_power(power_request_of(command));
	return command == LINUX_REBOOT_CMD_CAD_ON || command == LINUX_REBOOT_CMD_CAD_OFF ? 0 : -EINVAL;
}

/* ---- the watchdog ---- */

static int watchdog_timeout_s(void)
{
	return node_power_state()->watchdog_s ? (int)node_power_state()->watchdog_s : WATCHDOG_DEFAULT_S;
}

static void feed_watchdog(void)
{
	node_power_state()->fed_ns = shared->now_ns;
	node_power_state()->watchdog_ns =
		virtual_time_ns(&shared->boots[node], after_ns((uint64_t)watchdog_timeout_s() * SECOND_NS));
}

long handle_watchdog_ioctl(unsigned request, void *argument)
{
	int *number = argument;

	if (request == WDIOC_KEEPALIVE) {
		feed_watchdog();
		return 0;
	}
	if (_IOC_TYPE(request) != WATCHDOG_IOCTL_BASE)
		return -ENOTTY;
	if (K(futex, argument, FUTEX_WAKE, 0) < 0) /* probes the pointer: corosync passes an integer instead */
		return -EFAULT;
	switch (request) {
	case WDIOC_GETSUPPORT:
		*(struct watchdog_info *)argument = (struct watchdog_info){
			WDIOF_SETTIMEOUT | WDIOF_KEEPALIVEPING | WDIOF_MAGICCLOSE, 0, "Software Watchdog"};
		return 0;
	case WDIOC_GETSTATUS:
	case WDIOC_GETBOOTSTATUS:
		*number = 0;
		return 0;
	case WDIOC_SETOPTIONS:
		if (*number & WDIOS_DISABLECARD)
			node_power_state()->watchdog_ns = 0;
		if (*number & WDIOS_ENABLECARD)
			feed_watchdog();
		return 0;
	case WDIOC_SETTIMEOUT:
		if (*number < 1 || *number > WATCHDOG_MAX_S)
			return -EINVAL;
		node_power_state()->watchdog_s = (uint32_t)*number;
		if (node_power_state()->watchdog_ns)
			feed_watchdog();
		return 0;
	case WDIOC_GETTIMEOUT:
		*number = watchdog_timeout_s();
		return 0;
	default:
		return -EOPNOTSUPP;
	}
}

/* ---- device files ---- */

enum descriptor_kind power_file_kind(uint64_t device, uint64_t inode)
{
	if (device != shared->power_files.device)
		return DESCRIPTOR_FILE;
	if (inode == shared->power_files.watchdog)
		return DESCRIPTOR_WATCHDOG;
	return inode == shared->power_files.sysrq ? DESCRIPTOR_SYSRQ : DESCRIPTOR_FILE;
}

/* Some kernels have no /proc/sysrq-trigger to mount over, so the path is redirected instead. */
const char *power_file_path(const char *path)
{
	return !shared->is_unisolated && text_equals(path, "/proc/sysrq-trigger") ? RUN_DIRECTORY "/" SHARED_SYSRQ
										  : path;
}

void power_file_opened(long fd, const char *path)
{
	const char *name = path + text_length(path);

	while (name > path && name[-1] != '/')
		name--;
	if (text_has_prefix(name, SHARED_WATCHDOG) && descriptor_kind(fd) == DESCRIPTOR_WATCHDOG)
		feed_watchdog();
}

void power_file_written(enum descriptor_kind kind, const char *bytes, size_t size)
{
	if (kind == DESCRIPTOR_SYSRQ) {
		if (bytes[0] == 'b' || bytes[0] == 'c')
			request_power(POWER_REQUEST_SYSRQ_REBOOT);
		if (bytes[0] == 'o')
			request_power(POWER_REQUEST_SYSRQ_POWER_OFF);
		return;
	}
	feed_watchdog();
	/* The magic character disarms at once; a real driver waits for the following close. */
	for (size_t i = 0; i < size; i++)
		if (bytes[i] == 'V')
			node_power_state()->watchdog_ns = 0;
}
