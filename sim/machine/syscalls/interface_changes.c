#include "sim/machine/syscalls/interface_changes.h"

#include <linux/if.h>
#include <linux/rtnetlink.h>
#include <linux/sockios.h>

#include "sim/machine/syscalls/carriers.h"
#include "sim/machine/syscalls/refusals.h"

#define LOOPBACK_INDEX 1
#define USE_A_STEP "; use a partition or link step"

static void warn_of_no_effect(const char *change)
{
	refuse_because(0, change, "it has no effect on the simulated network" USE_A_STEP);
}

static void warn_of_route(bool is_added)
{
	warn_of_no_effect(is_added ? "adding a route, rule, neighbor or qdisc" : "deleting a route");
}

static void warn_of_mtu(void)
{
	warn_of_no_effect("setting an interface's MTU");
}

static void check_flags(bool is_loopback, uint32_t flags, uint32_t changed)
{
	if (is_loopback && changed & IFF_UP && !(flags & IFF_UP))
		warn_of_no_effect("taking the loopback interface down");
	if (changed & flags & IFF_NOARP)
		warn_of_no_effect("turning ARP off");
}

static void follow_addresses(void)
{
	if (network_call(CALL_ADDRESSES_CHANGED, 0) > 0)
		refuse_because(0, "taking an address of corosync down or away",
			       "it cuts off programs, but not the simulated corosync" USE_A_STEP ", or --real");
}

static void check_link_request(const struct nlmsghdr *request, size_t size)
{
	const struct ifinfomsg *link = NLMSG_DATA(request);
	const struct rtattr *attribute;

	if (size > request->nlmsg_len)
		size = request->nlmsg_len;
	if (size < NLMSG_SPACE(sizeof *link) || request->nlmsg_flags & NLM_F_CREATE)
		return;
	check_flags(link->ifi_index == LOOPBACK_INDEX, link->ifi_flags, link->ifi_change);
	for (size_t at = NLMSG_SPACE(sizeof *link); at + sizeof *attribute <= size;
	     at += RTA_ALIGN(attribute->rta_len)) {
		attribute = (const void *)((const char *)request + at);
		if (attribute->rta_type == IFLA_MTU)
			warn_of_mtu();
		if (attribute->rta_len < sizeof *attribute)
			break;
	}
}

void interface_changed_by_netlink(const struct msghdr *message)
{
	const struct nlmsghdr *request = message->msg_iovlen ? message->msg_iov->iov_base : NULL;
	const int type = request && message->msg_iov->iov_len >= sizeof *request ? request->nlmsg_type : RTM_NEWADDR;

	if (type == RTM_NEWROUTE || type == RTM_DELROUTE || type == RTM_NEWRULE || type == RTM_NEWNEIGH ||
	    type == RTM_NEWQDISC)
		warn_of_route(type != RTM_DELROUTE);
	if (type == RTM_NEWLINK || type == RTM_SETLINK)
		check_link_request(request, message->msg_iov->iov_len);
	if (type == RTM_NEWADDR || type == RTM_DELADDR || type == RTM_NEWLINK || type == RTM_DELLINK ||
	    type == RTM_SETLINK)
		follow_addresses();
}

void interface_changed_by_ioctl(uint32_t request, const void *argument)
{
	const struct ifreq *interface = argument;

	if (request == SIOCADDRT || request == SIOCDELRT || request == SIOCSARP)
		warn_of_route(request != SIOCDELRT);
	if (request == SIOCSIFMTU)
		warn_of_mtu();
	if (request == SIOCSIFFLAGS)
		check_flags(interface->ifr_flags & IFF_LOOPBACK, (uint16_t)interface->ifr_flags, UINT32_MAX);
	if (request == SIOCSIFADDR || request == SIOCSIFFLAGS || request == SIOCSIFNETMASK)
		follow_addresses();
}
