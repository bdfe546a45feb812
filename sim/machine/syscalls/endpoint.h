/* IP addresses and ports, as votesim and the programs' library both represent them. */
#ifndef SIM_MACHINE_SYSCALLS_ENDPOINT_H
#define SIM_MACHINE_SYSCALLS_ENDPOINT_H

#include <stdint.h>

struct socket_endpoint {
	uint8_t address[16]; /* IPv6, or IPv4 as ::ffff:a.b.c.d */
	uint16_t port;
};

static inline bool ip_is_v4(const uint8_t address[16])
{
	for (int i = 0; i < 12; i++)
		if (address[i] != (i < 10 ? 0 : 0xff))
			return false;
	return true;
}

/* 0.0.0.0 or :: */
static inline bool ip_is_any(const uint8_t address[16])
{
	for (int i = ip_is_v4(address) ? 12 : 0; i < 16; i++)
		if (address[i])
			return false;
	return true;
}

static inline bool ip_is_loopback(const uint8_t address[16])
{
	if (ip_is_v4(address))
		return address[12] == 127;
	for (int i = 0; i < 15; i++)
		if (address[i])
			return false;
	return address[15] == 1;
}

static inline bool ip_is_multicast(const uint8_t address[16])
{
	return ip_is_v4(address) ? address[12] >> 4 == 14 : address[0] == 0xff;
}

static inline void ip_from_v4(uint8_t address[16], const void *v4)
{
	for (int i = 0; i < 16; i++)
		address[i] = i < 10 ? 0 : i < 12 ? 0xff : ((const uint8_t *)v4)[i - 12];
}

#endif
