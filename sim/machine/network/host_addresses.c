/* A node's addresses, routes and settings. Its kernel keeps them, so that ip(8) and sysctl(8) work as they are. */
#include <errno.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/machine/network/network_stack.h"

#define TENTATIVE_POLL_US 500u
#define TENTATIVE_POLLS 6000

static void add_address(struct network_host *host, const struct interface_address *address)
{
	host->addresses = reallocate(host->addresses, host->address_count + 1, sizeof *host->addresses);
	host->addresses[host->address_count++] = *address;
}

/* Only the addresses of node `changed` have changed. */
static void compare_with_configuration(struct node_network *network, uint32_t changed)
{
	struct shared_network *shared = &network->shared->network;
	uint32_t count = 0;

	for (uint32_t i = 0; i < shared->address_count && i < SHARED_ADDRESSES; i++)
		for (uint32_t node = 0; node < network->host_count; node++)
			count += host_answers_for(&network->hosts[node], shared->addresses[i].bytes) !=
				 (node == shared->addresses[i].node);
	if (count != shared->addresses_differ && network->watch.report_addresses)
		network->watch.report_addresses(network->watch.ctx, changed, count);
	shared->addresses_differ = count;
}

/* As node/interfaces.c assigns it: the bytes that all nodes share on the link, but no node is the broadcast address. */
static uint32_t configured_prefix_bits(const struct node_network *network, uint32_t index)
{
	const struct shared_address *all = network->shared->network.addresses;
	uint32_t first = index - index % network->host_count, bytes = ip_is_v4(all[index].bytes) ? 15 : 8;
	uint32_t shortest = ip_is_v4(all[index].bytes) ? 13 : 1;

	for (uint32_t i = first; i < first + network->host_count && i < SHARED_ADDRESSES; i++)
		while (bytes >= shortest && (memcmp(all[i].bytes, all[index].bytes, bytes) != 0 ||
					     (bytes == 15 && all[i].bytes[15] == 0xff)))
			bytes--;
	return bytes < shortest ? 128 : 8 * bytes;
}

void host_reset_addresses(struct node_network *network, uint32_t node)
{
	const struct shared_network *shared = &network->shared->network;
	struct network_host *host = &network->hosts[node];

	host->address_count = host->neighbor_count = 0;
	for (uint32_t i = 0; i < shared->address_count && i < SHARED_ADDRESSES; i++) {
		struct interface_address address = {.interface = FIRST_INTERFACE + host->address_count,
						    .is_up = true};

		if (shared->addresses[i].node != node)
			continue;
		memcpy(address.bytes, shared->addresses[i].bytes, sizeof address.bytes);
		address.prefix_bits = configured_prefix_bits(network, i);
		add_address(host, &address);
	}
	if (shared->addresses_differ)
		compare_with_configuration(network, node);
}

/* ---- reading them from the kernel ---- */

static uint32_t count_bits(const void *bytes, size_t size)
{
	uint32_t count = 0;

	for (size_t i = 0; i < size; i++)
		count += (uint32_t)__builtin_popcount(((const uint8_t *)bytes)[i]);
	return count;
}

/* The kernel makes a new IPv6 address usable in real time. No program may see it before that. */
static void wait_while_tentative(const struct sockaddr *address)
{
	int fd = socket(AF_INET6, SOCK_DGRAM | SOCK_CLOEXEC, 0);

	for (int i = 0; fd >= 0 && i < TENTATIVE_POLLS; i++) {
		if (bind(fd, address, sizeof(struct sockaddr_in6)) == 0 || errno != EADDRNOTAVAIL)
			break;
		usleep(TENTATIVE_POLL_US);
	}
	if (fd >= 0)
		close(fd);
}

static void add_kernel_address(struct network_host *host, const struct ifaddrs *entry)
{
	struct interface_address address = {.is_up = entry->ifa_flags & IFF_UP};
	const struct sockaddr_in *in4 = (const void *)entry->ifa_addr, *mask4 = (const void *)entry->ifa_netmask;
	const struct sockaddr_in6 *in6 = (const void *)entry->ifa_addr, *mask6 = (const void *)entry->ifa_netmask;

	if (!in4 || !mask4 || (in4->sin_family != AF_INET && in4->sin_family != AF_INET6))
		return;
	if (in4->sin_family == AF_INET) {
		ip_from_v4(address.bytes, &in4->sin_addr);
		address.prefix_bits = 96 + count_bits(&mask4->sin_addr, sizeof mask4->sin_addr);
	} else {
		memcpy(address.bytes, &in6->sin6_addr, sizeof address.bytes);
		address.prefix_bits = count_bits(&mask6->sin6_addr, sizeof mask6->sin6_addr);
		if (entry->ifa_flags & IFF_RUNNING)
			wait_while_tentative(entry->ifa_addr);
	}
	address.interface = if_nametoindex(entry->ifa_name);
	if (!ip_is_loopback(address.bytes))
		add_address(host, &address);
}

void host_read_addresses(struct node_network *network, uint32_t node)
{
	struct ifaddrs *list;

	if (!network->plan.machines[node].init_pid) /* they would be the host's */
		return;
	machine_network_enter(&network->plan.machines[node]);
	if (getifaddrs(&list) == 0) {
		network->hosts[node].address_count = 0;
		for (const struct ifaddrs *entry = list; entry; entry = entry->ifa_next)
			add_kernel_address(&network->hosts[node], entry);
		freeifaddrs(list);
	}
	machine_network_leave();
	compare_with_configuration(network, node);
}

long host_setting(const struct node_network *network, uint32_t node, const char *name, int index, long fallback)
{
	char path[96], text[64], *at = text, *end;
	long value = fallback;

	if (!network->plan.machines[node].init_pid)
		return fallback;
	snprintf(path, sizeof path, "/proc/sys/net/%s", name);
	machine_network_enter(&network->plan.machines[node]);
	read_file_once(path, text, sizeof text);
	machine_network_leave();
	for (int i = 0; i <= index; i++, at = end) {
		value = strtol(at, &end, 10);
		if (end == at)
			return fallback;
	}
	return value;
}

/* ---- routes ---- */

const struct interface_address *host_find_address(const struct network_host *host, const uint8_t address[16])
{
	for (uint32_t i = 0; i < host->address_count; i++)
		if (same_address(host->addresses[i].bytes, address))
			return &host->addresses[i];
	return NULL;
}

bool host_is_local(const struct network_host *host, const uint8_t address[16])
{
	return ip_is_loopback(address) || host_find_address(host, address);
}

bool host_answers_for(const struct network_host *host, const uint8_t address[16])
{
	const struct interface_address *found = host_find_address(host, address);

	return found && found->is_up;
}

static bool is_on_link(const struct interface_address *own, const uint8_t address[16])
{
	uint32_t bytes = own->prefix_bits / 8, bits = own->prefix_bits % 8;

	return ip_is_v4(own->bytes) == ip_is_v4(address) && memcmp(own->bytes, address, bytes) == 0 &&
	       (!bits || (own->bytes[bytes] ^ address[bytes]) >> (8 - bits) == 0);
}

bool host_is_broadcast(const struct network_host *host, const uint8_t address[16])
{
	uint32_t value =
		(uint32_t)address[12] << 24 | (uint32_t)address[13] << 16 | (uint32_t)address[14] << 8 | address[15];

	if (!ip_is_v4(address))
		return false;
	for (uint32_t i = 0; i < host->address_count; i++) {
		uint32_t bits = host->addresses[i].prefix_bits;

		if (bits > 96 && bits < 127 && is_on_link(&host->addresses[i], address) && !(~value << (bits - 96)))
			return true;
	}
	return value == UINT32_MAX;
}

/* All nodes are neighbors, whatever their prefixes are. */
static bool is_known_address(const struct node_network *network, const uint8_t address[16])
{
	for (uint32_t i = 0; i < network->host_count; i++)
		if (host_find_address(&network->hosts[i], address))
			return true;
	return false;
}

bool host_route(const struct node_network *network, uint32_t node, const uint8_t target[16], uint8_t source[16])
{
	const struct network_host *host = &network->hosts[node];
	const struct interface_address *best = NULL, *first = NULL;

	if (host_is_local(host, target)) {
		memcpy(source, target, 16);
		if (ip_is_loopback(target) && ip_is_v4(target))
			ip_from_v4(source, (const uint8_t[]){127, 0, 0, 1});
		return true;
	}
	for (uint32_t i = 0; i < host->address_count; i++) {
		const struct interface_address *own = &host->addresses[i];

		if (!own->is_up || ip_is_v4(own->bytes) != ip_is_v4(target))
			continue;
		first = first ? first : own;
		if (is_on_link(own, target) && (!best || own->prefix_bits > best->prefix_bits))
			best = own;
	}
	if (!best && (is_known_address(network, target) || host_is_broadcast(host, target)))
		best = first;
	if (best)
		memcpy(source, best->bytes, 16);
	return best != NULL;
}
