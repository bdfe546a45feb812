/*
 * Reads cases from standard input and prints each line with the simulated server's replies, in the format of
 * harness/conform/truth/qnetd/server.txt. `python3 -m harness.conform.qnetd.servers` compares that with the real server.
 */
#include <stdio.h>
#include <string.h>

#include "sim/world/qnetd/fake_devices.h"

int main(void)
{
	struct fake_devices devices = {0};
	char line[512], casts[FAKE_TEXT_MAX], replies[FAKE_TEXT_MAX];

	while (fgets(line, sizeof line, stdin)) {
		bool is_case = strncmp(line, "case ", 5) == 0;

		line[strcspn(line, "\n")] = '\0';
		if (is_case ? !fake_devices_begin(&devices, line)
			    : !devices.server || !fake_devices_step(&devices, line)) {
			(void)fprintf(stderr, "expected a case, then its steps, found '%s'\n", line);
			return 2;
		}
		if (is_case) {
			(void)puts(line);
			continue;
		}
		fake_devices_casts(&devices, casts);
		fake_devices_replies(&devices, replies);
		(void)printf("%s >%s%s >%s%s\n", line, *casts ? " " : "", casts, *replies ? " " : "", replies);
	}
	fake_devices_end(&devices);
	return 0;
}
