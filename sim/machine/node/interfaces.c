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
#define RULE_PRIORITY 1u /* after the local table, before all routes */

/* ---- netlink ---- */

struct netlink_message {
	struct nlmsghdr *head;
	_Alignas(struct nlmsghdr) char bytes[MESSAGE_BYTES];
};

static void begin_netlink(struct netlink_message *message, uint16_t type, uint16_t flags, const void *header,
			  size_t size)
{
	memset(message->bytes, 0, sizeof message->bytes);
	message->head = (struct nlmsghdr *)(void *)message->bytes;
	*message->head = (struct nlmsghdr){
		.nlmsg_len = NLMSG_LENGTH((uint32_t)size),
		.nlmsg_type = type,
		.nlmsg_flags = (uint16_t)(NLM_F_REQUEST | NLM_F_ACK | flags),
	};
	memcpy(NLMSG_DATA(message->head), header, size);
}

static struct rtattr *add_attribute(struct netlink_message *message, uint16_t type, const void *value, size_t size)
{
	struct rtattr *attribute = (struct rtattr *)(void *)(message->bytes + NLMSG_ALIGN(message->head->nlmsg_len));

	attribute->rta_type = type;
	attribute->rta_len = (uint16_t)RTA_LENGTH(size);
	if (size)
		memcpy(RTA_DATA(attribute), value, size);
	message->head->nlmsg_len = NLMSG_ALIGN(message->head->nlmsg_len) + (uint32_t)RTA_SPACE(size);
	return attribute;
}

/* Attributes are nested in this one until end_nested(). */
static struct rtattr *begin_nested(struct netlink_message *message, uint16_t type)
{
	return add_attribute(message, type, NULL, 0);
}

static void end_nested(const struct netlink_message *message, struct rtattr *nested)
{
	nested->rta_len = (uint16_t)(message->bytes + message->head->nlmsg_len - (char *)nested);
}

static bool send_request(int fd, const struct netlink_message *message)
{
	char bytes[MESSAGE_BYTES * 2];
	const struct nlmsghdr *reply = (const struct nlmsghdr *)(const void *)bytes;
	const struct nlmsgerr *result = NLMSG_DATA(reply);
	_Static_assert(sizeof bytes >= NLMSG_LENGTH(sizeof *result), "the reply must fit");

	if (send(fd, message->bytes, message->head->nlmsg_len, 0) < 0 || recv(fd, bytes, sizeof bytes, 0) < 0)
		return false;
	errno = reply->nlmsg_type == NLMSG_ERROR ? -result->error : EPROTO;
	return errno == 0;
}

/* ---- interfaces ---- */

/* A dummy interface has IFF_NOARP at first, with which arping(8) would not announce an address. */
static bool set_link_up(int fd, int index)
{
	const struct ifinfomsg header = {.ifi_index = index, .ifi_flags = IFF_UP, .ifi_change = IFF_UP | IFF_NOARP};
	struct netlink_message message;

	begin_netlink(&message, RTM_NEWLINK, 0, &header, sizeof header);
	return send_request(fd, &message);
}

/* Disables IPv6 link-local addresses, which would appear after a delay in real time. */
static void disable_link_local(int fd, int index)
{
	const struct ifinfomsg header = {.ifi_index = index};
	const uint8_t no_address = IN6_ADDR_GEN_MODE_NONE;
	struct rtattr *families, *family;
	struct netlink_message message;

	begin_netlink(&message, RTM_NEWLINK, 0, &header, sizeof header);
	families = begin_nested(&message, IFLA_AF_SPEC);
	family = begin_nested(&message, AF_INET6);
	add_attribute(&message, IFLA_INET6_ADDR_GEN_MODE, &no_address, sizeof no_address);
	end_nested(&message, family);
	end_nested(&message, families);
	(void)send_request(fd, &message); /* some kernels have no IPv6 */
}

/* The MAC address is derived from the node and link, so that it is the same in every run. */
static void add_name_and_mac(struct netlink_message *message, uint32_t node, uint32_t link)
{
	const uint8_t hardware[6] = {2, 0, 0, (uint8_t)link, (uint8_t)((node + 1) >> 8), (uint8_t)(node + 1)};
	char name[IF_NAMESIZE];

	add_attribute(message, IFLA_IFNAME, name, (size_t)snprintf(name, sizeof name, "eth%u", link) + 1);
	add_attribute(message, IFLA_ADDRESS, hardware, sizeof hardware);
}

static struct {
	int network, socket; /* of the run's network namespace */
} peers = {-1, -1};

void interfaces_prepare(void)
{
	peers.network = open("/proc/self/ns/net", O_RDONLY | O_CLOEXEC);
	peers.socket = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);
}

static void add_peer_name(struct netlink_message *message, uint32_t node, uint32_t link)
{
	char name[IF_NAMESIZE];

	add_attribute(message, IFLA_IFNAME, name, (size_t)snprintf(name, sizeof name, "n%u-%u", node, link) + 1);
}

/* The peer from before a crash may still exist. */
static void remove_peer(uint32_t node, uint32_t link)
{
	const struct ifinfomsg header = {0};
	struct netlink_message message;

	begin_netlink(&message, RTM_DELLINK, 0, &header, sizeof header);
	add_peer_name(&message, node, link);
	(void)send_request(peers.socket, &message);
}

static bool set_peer_up(uint32_t node, uint32_t link)
{
	const struct ifinfomsg header = {.ifi_flags = IFF_UP, .ifi_change = IFF_UP};
	struct netlink_message message;

	begin_netlink(&message, RTM_NEWLINK, 0, &header, sizeof header);
	add_peer_name(&message, node, link);
	return send_request(peers.socket, &message);
}

static void add_peer(struct netlink_message *message, uint32_t node, uint32_t link)
{
	const struct ifinfomsg header = {.ifi_index = LOOPBACK + 1 + (int)(node * NETWORK_LINKS_MAX + link)};
	struct rtattr *data = begin_nested(message, IFLA_INFO_DATA),
		      *peer = add_attribute(message, VETH_INFO_PEER, &header, sizeof header);

	add_peer_name(message, node, link);
	add_attribute(message, IFLA_NET_NS_FD, &peers.network, sizeof peers.network);
	end_nested(message, peer);
	end_nested(message, data);
}

static bool create_interface(int fd, const char *kind, uint32_t node, uint32_t link)
{
	const struct ifinfomsg header = {.ifi_index = LOOPBACK + 1 + (int)link};
	struct netlink_message message;
	struct rtattr *info;
	bool has_peer = strcmp(kind, "veth") == 0;

	if (has_peer)
		remove_peer(node, link);
	begin_netlink(&message, RTM_NEWLINK, NLM_F_CREATE | NLM_F_EXCL, &header, sizeof header);
	add_name_and_mac(&message, node, link);
	info = begin_nested(&message, IFLA_LINKINFO);
	add_attribute(&message, IFLA_INFO_KIND, kind, strlen(kind));
	if (has_peer)
		add_peer(&message, node, link);
	end_nested(&message, info);
	if (!send_request(fd, &message) || (has_peer && !set_peer_up(node, link)))
		return false;
	disable_link_local(fd, header.ifi_index);
	return set_link_up(fd, header.ifi_index);
}

/* The kernel updates the carrier state lazily; this query forces the update. */
static void update_carrier(int fd, uint32_t link)
{
	struct ethtool_value link_up = {.cmd = ETHTOOL_GLINK};
	struct ifreq request = {.ifr_data = (void *)&link_up};

	snprintf(request.ifr_name, sizeof request.ifr_name, "eth%u", link);
	(void)ioctl(fd, SIOCETHTOOL, &request);
}

/* ---- addresses ---- */

/* The length in bytes of the prefix that all nodes' addresses on a link share. */
static uint32_t common_prefix_bytes(const struct scenario *scenario, uint32_t link,
				    const struct network_address *address)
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

static bool add_address(int fd, const struct scenario *scenario, uint32_t node, uint32_t link, int index)
{
	const struct network_address address = network_address_of(scenario, node, link);
	const size_t size = address.is_ipv6 ? 16 : 4;
	const uint32_t shared = index == LOOPBACK ? 0 : common_prefix_bytes(scenario, link, &address);
	const struct ifaddrmsg header = {
		.ifa_family = address.is_ipv6 ? AF_INET6 : AF_INET,
		.ifa_prefixlen = (uint8_t)(8 * (shared ? shared : size)),
		.ifa_flags = IFA_F_NODAD,
		.ifa_index = (uint32_t)index,
	};
	struct netlink_message message;

	begin_netlink(&message, RTM_NEWADDR, NLM_F_CREATE | NLM_F_EXCL, &header, sizeof header);
	add_attribute(&message, IFA_LOCAL, address.bytes, size);
	add_attribute(&message, IFA_ADDRESS, address.bytes, size);
	return send_request(fd, &message) || errno == EEXIST;
}

/* Makes every remote address unreachable through the kernel, so that a sender fails at once instead of blocking. */
static void add_unreachable_rule(int fd, uint8_t family)
{
	const struct fib_rule_hdr header = {.family = family, .action = FR_ACT_UNREACHABLE};
	const uint32_t priority = RULE_PRIORITY;
	struct netlink_message message;

	begin_netlink(&message, RTM_NEWRULE, NLM_F_CREATE | NLM_F_EXCL, &header, sizeof header);
	add_attribute(&message, FRA_PRIORITY, &priority, sizeof priority);
	(void)send_request(fd, &message);
}

bool interfaces_create(const struct scenario *scenario, uint32_t node, bool has_simulated_network)
{
	int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE), error;
	bool is_ok = fd >= 0 && set_link_up(fd, LOOPBACK);

	for (uint32_t link = 0; is_ok && link < network_links(scenario); link++) {
		bool has_interface =
			create_interface(fd, "dummy", node, link) || create_interface(fd, "veth", node, link);

		if (has_interface)
			update_carrier(fd, link);
		is_ok = add_address(fd, scenario, node, link, has_interface ? LOOPBACK + 1 + (int)link : LOOPBACK);
	}
	if (is_ok && !has_simulated_network) {
		add_unreachable_rule(fd, AF_INET);
		add_unreachable_rule(fd, AF_INET6);
	}
	error = errno;
	if (fd >= 0)
		close(fd);
	errno = error;
	return is_ok;
}
