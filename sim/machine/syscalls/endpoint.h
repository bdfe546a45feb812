/*
 * Where a program listens or sends, and the name that this has on its node. Sockets of programs for IP are local ones
 * (AF_UNIX) with such names: what is for the same node finds its way by itself, and what is for another one reaches
 * votesim, which has a socket with the name of the other end.
 */
#ifndef SIM_MACHINE_SYSCALLS_ENDPOINT_H
#define SIM_MACHINE_SYSCALLS_ENDPOINT_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/socket.h>
#include <sys/un.h>

struct socket_endpoint {
	uint8_t address[16]; /* of IPv6; one of IPv4 as ::ffff:a.b.c.d */
	uint16_t port;
	bool is_stream; /* TCP; else UDP */
};

static inline bool ip_is_v4(const uint8_t address[16])
{
	for (int i = 0; i < 12; i++)
		if (address[i] != (i < 10 ? 0 : 0xff))
			return false;
	return true;
}

/* Of shared_thread's ports. */
static inline uint64_t port_bit(uint16_t port)
{
	return 1ull << port % 64;
}

/* All addresses of a node: 0.0.0.0 or ::. */
static inline bool ip_is_any(const uint8_t address[16])
{
	for (int i = ip_is_v4(address) ? 12 : 0; i < 16; i++)
		if (address[i])
			return false;
	return true;
}

/* prefix: "" where the node has a network namespace of its own. Its size as the kernel wants it. */
static inline uint32_t endpoint_to_name(const struct socket_endpoint *place, const char *prefix,
					struct sockaddr_un *name)
{
	static const char digits[] = "0123456789abcdef";
	char *at = name->sun_path;

	name->sun_family = AF_UNIX;
	*at++ = '\0';
	while (*prefix)
		*at++ = *prefix++;
	*at++ = place->is_stream ? 'T' : 'U';
	for (int i = 0; i < 16; i++) {
		*at++ = digits[place->address[i] >> 4];
		*at++ = digits[place->address[i] & 15];
	}
	for (int i = 12; i >= 0; i -= 4)
		*at++ = digits[place->port >> i & 15];
	return (uint32_t)(at - (char *)name);
}

/* 0 .. 15; 16: it is no digit. */
static inline unsigned place_digit(char digit)
{
	if (digit >= '0' && digit <= '9')
		return (unsigned)(digit - '0');
	return digit >= 'a' && digit <= 'f' ? (unsigned)(digit - 'a') + 10 : 16;
}

/* False: it is no such name. */
static inline bool endpoint_from_name(const struct sockaddr_un *name, uint32_t size, struct socket_endpoint *place)
{
	const uint32_t length = 1 + 2 * 16 + 4, head = (uint32_t)(name->sun_path - (const char *)name);
	uint8_t digits[2 * 16 + 4];
	const char *at;

	if (size < head + 1 + length || size > sizeof *name || name->sun_path[0] != '\0')
		return false;
	at = name->sun_path + (size - head - length);
	if (*at != 'T' && *at != 'U')
		return false;
	place->is_stream = *at == 'T';
	for (uint32_t i = 0; i < sizeof digits; i++) {
		digits[i] = (uint8_t)place_digit(at[1 + i]);
		if (digits[i] > 15)
			return false;
	}
	for (uint32_t i = 0; i < 16; i++)
		place->address[i] = (uint8_t)(digits[2 * i] << 4 | digits[2 * i + 1]);
	place->port = (uint16_t)(digits[32] << 12 | digits[33] << 8 | digits[34] << 4 | digits[35]);
	return true;
}

#endif
