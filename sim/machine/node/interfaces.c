#include "sim/machine/node/interfaces.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/ethtool.h>
#include <linux/fib_rules.h>
#include <linux/if_link.h>
#include <linux/rtnetlink.h>
#include <linux/sockios.h>
#include <linux/veth.h>
#include <net/if.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include "sim/scenario/network_address.h"

#define MESSAGE_BYTES 1024u
#define LOOPBACK 1
#define RULE_PRIORITY 1u /* behind the node's own addresses, before all routes */

/* ---- messages to the kernel ---- */

struct netlink_message {
	struct nlmsghdr *head;
	_Alignas(struct nlmsghdr) char bytes[MESSAGE_BYTES];
};

static void begin_netlink(struct netlink_message *message, uint16_t type, uint16_t flags, const void *about,
			  size_t size)
{
	memset(message->bytes, 0, sizeof message->bytes);
	message->head = (struct nlmsghdr *)(void *)message->bytes;
	*message->head = (struct nlmsghdr){
		.nlmsg_len = NLMSG_LENGTH((uint32_t)size),
		.nlmsg_type = type,
		.nlmsg_flags = (uint16_t)(NLM_F_REQUEST | NLM_F_ACK | flags),
	};
	memcpy(NLMSG_DATA(message->head), about, size);
}

static struct rtattr *put_netlink(struct netlink_message *message, uint16_t type, const void *value, size_t size)
{
	struct rtattr *attribute = (struct rtattr *)(void *)(message->bytes + NLMSG_ALIGN(message->head->nlmsg_len));

	attribute->rta_type = type;
	attribute->rta_len = (uint16_t)RTA_LENGTH(size);
	if (size)
		memcpy(RTA_DATA(attribute), value, size);
	message->head->nlmsg_len = NLMSG_ALIGN(message->head->nlmsg_len) + (uint32_t)RTA_SPACE(size);
	return attribute;
}

/* What is put from now on is a part of this one, until end(). */
static struct rtattr *open_part(struct netlink_message *message, uint16_t type)
{
	return put_netlink(message, type, NULL, 0);
}

static void close_part(const struct netlink_message *message, struct rtattr *part)
{
	part->rta_len = (uint16_t)(message->bytes + message->head->nlmsg_len - (char *)part);
}

static bool ask_kernel(int fd, const struct netlink_message *message)
{
	char bytes[MESSAGE_BYTES * 2];
	const struct nlmsghdr *answer = (const struct nlmsghdr *)(const void *)bytes;
	const struct nlmsgerr *result = NLMSG_DATA(answer);
	_Static_assert(sizeof bytes >= NLMSG_LENGTH(sizeof *result), "an answer has room");

	if (send(fd, message->bytes, message->head->nlmsg_len, 0) < 0 || recv(fd, bytes, sizeof bytes, 0) < 0)
		return false;
	errno = answer->nlmsg_type == NLMSG_ERROR ? -result->error : EPROTO;
	return errno == 0;
}

/* ---- interfaces ---- */

static bool raise_interface(int fd, int index)
{
	const struct ifinfomsg about = {.ifi_index = index, .ifi_flags = IFF_UP, .ifi_change = IFF_UP};
	struct netlink_message message;

	begin_netlink(&message, RTM_NEWLINK, 0, &about, sizeof about);
	return ask_kernel(fd, &message);
}

/* No address comes by itself, which would be there only after a while. */
static void keep_bare(int fd, int index)
{
	const struct ifinfomsg about = {.ifi_index = index};
	const uint8_t no_address = IN6_ADDR_GEN_MODE_NONE;
	struct rtattr *families, *family;
	struct netlink_message message;

	begin_netlink(&message, RTM_NEWLINK, 0, &about, sizeof about);
	families = open_part(&message, IFLA_AF_SPEC);
	family = open_part(&message, AF_INET6);
	put_netlink(&message, IFLA_INET6_ADDR_GEN_MODE, &no_address, sizeof no_address);
	close_part(&message, family);
	close_part(&message, families);
	(void)ask_kernel(fd, &message); /* some kernels have no IPv6 */
}

/* Its address is made of the node's, so that it is the same on each run. */
static void put_names(struct netlink_message *message, uint32_t node, uint32_t link)
{
	const uint8_t hardware[6] = {2, 0, 0, (uint8_t)link, (uint8_t)((node + 1) >> 8), (uint8_t)(node + 1)};
	char name[IF_NAMESIZE];

	put_netlink(message, IFLA_IFNAME, name, (size_t)snprintf(name, sizeof name, "eth%u", link) + 1);
	put_netlink(message, IFLA_ADDRESS, hardware, sizeof hardware);
}

static struct {
	int network, socket; /* of the run's own namespace */
} far = {-1, -1};

void interfaces_prepare(void)
{
	far.network = open("/proc/self/ns/net", O_RDONLY | O_CLOEXEC);
	far.socket = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);
}

static void put_far_name(struct netlink_message *message, uint32_t node, uint32_t link)
{
	char name[IF_NAMESIZE];

	put_netlink(message, IFLA_IFNAME, name, (size_t)snprintf(name, sizeof name, "n%u-%u", node, link) + 1);
}

/* A machine that has just lost its power may still have one. */
static void remove_far_end(uint32_t node, uint32_t link)
{
	const struct ifinfomsg about = {0};
	struct netlink_message message;

	begin_netlink(&message, RTM_DELLINK, 0, &about, sizeof about);
	put_far_name(&message, node, link);
	(void)ask_kernel(far.socket, &message);
}

static bool raise_far_end(uint32_t node, uint32_t link)
{
	const struct ifinfomsg about = {.ifi_flags = IFF_UP, .ifi_change = IFF_UP};
	struct netlink_message message;

	begin_netlink(&message, RTM_NEWLINK, 0, &about, sizeof about);
	put_far_name(&message, node, link);
	return ask_kernel(far.socket, &message);
}

static void put_far_end(struct netlink_message *message, uint32_t node, uint32_t link)
{
	const struct ifinfomsg about = {.ifi_index = LOOPBACK + 1 + (int)(node * NETWORK_LINKS_MAX + link)};
	struct rtattr *data = open_part(message, IFLA_INFO_DATA),
		      *peer = put_netlink(message, VETH_INFO_PEER, &about, sizeof about);

	put_far_name(message, node, link);
	put_netlink(message, IFLA_NET_NS_FD, &far.network, sizeof far.network);
	close_part(message, peer);
	close_part(message, data);
}

static bool make_interface(int fd, const char *kind, uint32_t node, uint32_t link)
{
	const struct ifinfomsg about = {.ifi_index = LOOPBACK + 1 + (int)link};
	struct netlink_message message;
	struct rtattr *info;
	bool has_far_end = strcmp(kind, "veth") == 0;

	if (has_far_end)
		remove_far_end(node, link);
	begin_netlink(&message, RTM_NEWLINK, NLM_F_CREATE | NLM_F_EXCL, &about, sizeof about);
	put_names(&message, node, link);
	info = open_part(&message, IFLA_LINKINFO);
	put_netlink(&message, IFLA_INFO_KIND, kind, strlen(kind));
	if (has_far_end)
		put_far_end(&message, node, link);
	close_part(&message, info);
	if (!ask_kernel(fd, &message) || (has_far_end && !raise_far_end(node, link)))
		return false;
	keep_bare(fd, about.ifi_index);
	return raise_interface(fd, about.ifi_index);
}

/* The kernel looks only now and then whether a cable is plugged in; who asks has it look at once. */
static void settle_link(int fd, uint32_t link)
{
	struct ethtool_value link_up = {.cmd = ETHTOOL_GLINK};
	struct ifreq request = {.ifr_data = (void *)&link_up};

	snprintf(request.ifr_name, sizeof request.ifr_name, "eth%u", link);
	(void)ioctl(fd, SIOCETHTOOL, &request);
}

/* ---- addresses ---- */

/* Bytes that all nodes' addresses on a link begin with. */
static uint32_t shared_bytes(const struct scenario *scenario, uint32_t link, const struct network_address *address)
{
	uint32_t shared = address->is_ipv6 ? 8 : 3;

	for (uint32_t i = 0; i < scenario->node_count; i++) {
		const struct network_address other = network_address_of(scenario, i, link);
		uint32_t same = 0;

		while (same < shared && other.is_ipv6 == address->is_ipv6 &&
		       other.bytes[same] == address->bytes[same])
			same++;
		shared = same;
	}
	return shared;
}

static bool put_address(int fd, const struct scenario *scenario, uint32_t node, uint32_t link, int index)
{
	const struct network_address address = network_address_of(scenario, node, link);
	const size_t size = address.is_ipv6 ? 16 : 4;
	const uint32_t shared = index == LOOPBACK ? 0 : shared_bytes(scenario, link, &address);
	const struct ifaddrmsg about = {
		.ifa_family = address.is_ipv6 ? AF_INET6 : AF_INET,
		.ifa_prefixlen = (uint8_t)(8 * (shared ? shared : size)),
		.ifa_flags = IFA_F_NODAD,
		.ifa_index = (uint32_t)index,
	};
	struct netlink_message message;

	begin_netlink(&message, RTM_NEWADDR, NLM_F_CREATE | NLM_F_EXCL, &about, sizeof about);
	put_netlink(&message, IFA_LOCAL, address.bytes, size);
	put_netlink(&message, IFA_ADDRESS, address.bytes, size);
	return ask_kernel(fd, &message) || errno == EEXIST;
}

/* No packet leaves the node by the kernel: who sends one is told so at once, and does not wait. */
static void close_ways(int fd, uint8_t family)
{
	const struct fib_rule_hdr about = {.family = family, .action = FR_ACT_UNREACHABLE};
	const uint32_t priority = RULE_PRIORITY;
	struct netlink_message message;

	begin_netlink(&message, RTM_NEWRULE, NLM_F_CREATE | NLM_F_EXCL, &about, sizeof about);
	put_netlink(&message, FRA_PRIORITY, &priority, sizeof priority);
	(void)ask_kernel(fd, &message);
}

bool interfaces_make(const struct scenario *scenario, uint32_t node)
{
	int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE), error;
	bool is_whole = fd >= 0 && raise_interface(fd, LOOPBACK);

	for (uint32_t link = 0; is_whole && link < network_links(scenario); link++) {
		bool has_own = make_interface(fd, "dummy", node, link) || make_interface(fd, "veth", node, link);

		if (has_own)
			settle_link(fd, link);
		is_whole = put_address(fd, scenario, node, link, has_own ? LOOPBACK + 1 + (int)link : LOOPBACK);
	}
	if (is_whole) {
		close_ways(fd, AF_INET);
		close_ways(fd, AF_INET6);
	}
	error = errno;
	if (fd >= 0)
		close(fd);
	errno = error;
	return is_whole;
}
