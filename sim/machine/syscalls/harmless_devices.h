/* The host's devices that programs may use, apart from terminals. */
#ifndef SIM_MACHINE_SYSCALLS_HARMLESS_DEVICES_H
#define SIM_MACHINE_SYSCALLS_HARMLESS_DEVICES_H

#define HARMLESS_DEVICE_MAJOR 1u
#define HARMLESS_DEVICE_COUNT 5u

static const struct {
	const char *path;
	unsigned minor;
} harmless_devices[HARMLESS_DEVICE_COUNT] = {
	{"/dev/null", 3}, {"/dev/zero", 5}, {"/dev/full", 7}, {"/dev/random", 8}, {"/dev/urandom", 9},
};

#endif
