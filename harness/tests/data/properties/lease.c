/*
 * `lease server` on node 3 grants a lease of 8 s; the others ask for it every second. With -DFAULTY a holder measures
 * its lease in rounds of its loop, not by the clock, so it does not notice that it was paused. With -DWALL_HOLDER or
 * -DWALL_SERVER, that side measures it by the time of day.
 */
#include "udp.h"

#define LEASE_MS 8000
#define MARGIN_MS 3000

#ifdef WALL_SERVER
#define SERVER_CLOCK CLOCK_REALTIME
#else
#define SERVER_CLOCK CLOCK_MONOTONIC
#endif
#ifdef WALL_HOLDER
#define HOLDER_CLOCK CLOCK_REALTIME
#else
#define HOLDER_CLOCK CLOCK_MONOTONIC
#endif

static void serve(void)
{
	int fd = open_port(7000);
	long expiry_ms = clock_ms(SERVER_CLOCK) + LEASE_MS,
	     asked_ms; /* a lease from before a restart may still be valid */
	struct sockaddr_in from = {0};
	in_addr_t holder = 0;

	for (;;) {
		if (!receive_number(fd, -1, &asked_ms, &from) ||
		    (from.sin_addr.s_addr != holder && clock_ms(SERVER_CLOCK) < expiry_ms))
			continue;
		holder = from.sin_addr.s_addr;
		expiry_ms = clock_ms(SERVER_CLOCK) + LEASE_MS;
		send_number(fd, from, asked_ms);
	}
}

int main(int count, char **arguments)
{
	long rounds = 0, expiry_ms = 0, granted_ms;
	struct sockaddr_in from = {0};
	int fd, leads = 0;

	if (count > 1 && strcmp(arguments[1], "server") == 0)
		serve();
	for (fd = open_port(0);; sleep(1), rounds++) {
#ifdef FAULTY
		const long time_ms = rounds * 1000;
#else
		const long time_ms = clock_ms(HOLDER_CLOCK);
#endif
		while (receive_number(fd, 0, &granted_ms, &from))
			expiry_ms = granted_ms + LEASE_MS - MARGIN_MS;
		if (leads != (time_ms < expiry_ms))
			puts((leads = !leads) ? "became leader" : "stepped down");
		send_number(fd, address_of(3, 7000), time_ms);
	}
}
