/*
 * IP endpoints encoded as abstract AF_UNIX names. A program's TCP and UDP sockets are really AF_UNIX sockets bound to
 * such names. Traffic within a node needs no help; traffic for another node reaches a proxy socket that votesim binds
 * to the remote endpoint's name.
 */
#ifndef SIM_MACHINE_SYSCALLS_ENDPOINT_H
#define SIM_MACHINE_SYSCALLS_ENDPOINT_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/socket.h>
#include <sys/un.h>

struct socket_endpoint {
	uint8_t address[16]; /* IPv6, or IPv4 as ::ffff:a.b.c.d */
	uint16_t port;
	bool is_stream;  /* TCP; else UDP */
	bool is_delayed; /* UDP: names the proxy through which a node's packets to itself pass, if they are delayed */
};

static inline bool ip_is_v4(const uint8_t address[16])
{
	for (int i = 0; i < 12; i++)
		if (address[i] != (i < 10 ? 0 : 0xff))
			return false;
	return true;
}

/* The port's bit in shared_thread.ports. */
static inline uint64_t port_bit(uint16_t port)
{
	return 1ull << port % 64;
}

/* 0.0.0.0 or :: */
static inline bool ip_is_any(const uint8_t address[16])
{
	for (int i = ip_is_v4(address) ? 12 : 0; i < 16; i++)
		if (address[i])
			return false;
	return true;
}

/* Returns the address length for bind(2). prefix: "" if the node has its own network namespace. */
static inline uint32_t endpoint_to_name(const struct socket_endpoint *endpoint, const char *prefix,
					struct sockaddr_un *name)
{
	static const char digits[] = "0123456789abcdef";
	char *at = name->sun_path;

	name->sun_family = AF_UNIX;
	*at++ = '\0';
	while (*prefix)
		*at++ = *prefix++;
	*at++ = endpoint->is_stream ? 'T' : endpoint->is_delayed ? 'D' : 'U';
	for (int i = 0; i < 16; i++) {
		*at++ = digits[endpoint->address[i] >> 4];
		*at++ = digits[endpoint->address[i] & 15];
	}
	for (int i = 12; i >= 0; i -= 4)
		*at++ = digits[endpoint->port >> i & 15];
	return (uint32_t)(at - (char *)name);
}

/* 16: not a hexadecimal digit. */
static inline unsigned hex_digit_value(char digit)
{
	if (digit >= '0' && digit <= '9')
		return (unsigned)(digit - '0');
	return digit >= 'a' && digit <= 'f' ? (unsigned)(digit - 'a') + 10 : 16;
}

/* False: the name does not encode an endpoint. */
static inline bool endpoint_from_name(const struct sockaddr_un *name, uint32_t size, struct socket_endpoint *endpoint)
{
	const uint32_t length = 1 + 2 * 16 + 4, head = (uint32_t)(name->sun_path - (const char *)name);
	uint8_t digits[2 * 16 + 4];
	const char *at;

	if (size < head + 1 + length || size > sizeof *name || name->sun_path[0] != '\0')
		return false;
	at = name->sun_path + (size - head - length);
	if (*at != 'T' && *at != 'U' && *at != 'D')
		return false;
	endpoint->is_stream = *at == 'T';
	endpoint->is_delayed = *at == 'D';
	for (uint32_t i = 0; i < sizeof digits; i++) {
		digits[i] = (uint8_t)hex_digit_value(at[1 + i]);
		if (digits[i] > 15)
			return false;
	}
	for (uint32_t i = 0; i < 16; i++)
		endpoint->address[i] = (uint8_t)(digits[2 * i] << 4 | digits[2 * i + 1]);
	endpoint->port = (uint16_t)(digits[32] << 12 | digits[33] << 8 | digits[34] << 4 | digits[35]);
	return true;
}

#endif
