/* A node's sockets as netstat(8) and ss(8) read them: /proc/net/tcp and its siblings, and sock_diag(7). */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/machine/network/ip_socket.h"

#include <linux/inet_diag.h>
#include <linux/rtnetlink.h>
#include <linux/sock_diag.h>

static bool is_listed(const struct ip_socket *socket, enum socket_kind kind, int family)
{
	return socket->kind == kind && socket->family == family &&
	       (kind == SOCKET_TCP ? socket->state != TCP_CLOSE : socket->holds_port);
}

static struct ip_socket *first_of_kind(struct node_network *network, uint32_t node, enum socket_kind kind)
{
	socket_reap_all(network, node);
	return kind == SOCKET_TCP ? network->hosts[node].streams : network->hosts[node].datagrams;
}

static void copy_address(uint32_t to[4], int family, const uint8_t address[16])
{
	memcpy(to, family == AF_INET ? address + 12 : address, family == AF_INET ? 4 : 16);
}

static struct inet_diag_msg describe(const struct node_network *network, const struct ip_socket *socket)
{
	uint64_t due_ns, now_ns = network_now_ns(network);
	enum tcp_timer timer = tcp_running_timer(socket, &due_ns);
	bool is_listener = socket->state == TCP_LISTEN;
	struct inet_diag_msg entry = {
		.idiag_family = (uint8_t)socket->family,
		.idiag_state = socket->state,
		.idiag_timer = (uint8_t)timer,
		.idiag_retrans = (uint8_t)(timer == TIMER_RETRANSMIT ? socket->tcp.backoff : socket->tcp.probes),
		.id = {.idiag_sport = htons(socket->local.port),
		       .idiag_dport = htons(socket->peer.port),
		       .idiag_cookie = {socket->serial, 0}},
		.idiag_expires = (uint32_t)(due_ns > now_ns ? (due_ns - now_ns) / MILLISECOND_NS : 0),
		.idiag_rqueue = is_listener ? socket->tcp.pending : socket_unread_bytes(network, socket),
		.idiag_wqueue = is_listener ? socket->tcp.backlog : (uint32_t)tcp_queued_bytes(socket),
		.idiag_uid = socket->uid,
		.idiag_inode = socket->state == TCP_TIME_WAIT ? 0 : (uint32_t)socket->inode,
	};

	copy_address(entry.id.idiag_src, socket->family, socket->local.address);
	copy_address(entry.id.idiag_dst, socket->family, socket->peer.address);
	return entry;
}

/* ---- /proc/net ---- */

static int print_endpoint(FILE *out, int family, const uint32_t address[4], uint16_t port)
{
	int length = fprintf(out, " ");

	for (int i = 0; i < (family == AF_INET ? 1 : 4); i++)
		length += fprintf(out, "%08X", address[i]);
	return length + fprintf(out, ":%04X", ntohs(port));
}

/* The lines for IPv4 have a fixed width. */
static void end_line(FILE *out, enum socket_kind kind, int family, int length)
{
	int width = family != AF_INET ? 0 : kind == SOCKET_TCP ? 149 : 127;

	fprintf(out, "%*s\n", width > length ? width - length : 0, "");
}

static void print_socket(FILE *out, const struct node_network *network, const struct ip_socket *socket,
			 uint32_t number)
{
	struct inet_diag_msg entry = describe(network, socket);
	bool is_retransmitting = entry.idiag_timer == TIMER_RETRANSMIT;
	int length = fprintf(out, "%*u:", socket->kind == SOCKET_TCP ? 4 : 5, number);

	length += print_endpoint(out, socket->family, entry.id.idiag_src, entry.id.idiag_sport);
	length += print_endpoint(out, socket->family, entry.id.idiag_dst, entry.id.idiag_dport);
	length += fprintf(out, " %02X %08X:%08X %02X:%08X %08X %5u %8u %u", entry.idiag_state,
			  socket->state == TCP_LISTEN ? 0 : entry.idiag_wqueue, entry.idiag_rqueue, entry.idiag_timer,
			  entry.idiag_expires / 10, is_retransmitting ? entry.idiag_retrans : 0, entry.idiag_uid,
			  is_retransmitting ? 0 : entry.idiag_retrans, entry.idiag_inode);
	if (socket->kind == SOCKET_TCP)
		length += fprintf(out, " 1 0000000000000000 %u 0 0 10 -1",
				  (unsigned)(tcp_timeout_ns(socket) / (10 * MILLISECOND_NS)));
	else
		length += fprintf(out, " 2 0000000000000000 %u", socket->drops);
	end_line(out, socket->kind, socket->family, length);
}

static void print_table(FILE *out, struct node_network *network, uint32_t node, enum socket_kind kind, int family)
{
	const struct ip_socket *first = first_of_kind(network, node, kind);
	uint32_t number = 0;

	end_line(out, kind, family,
		 fprintf(out, "%s  sl  %s st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode%s",
			 kind == SOCKET_UDP && family == AF_INET ? " " : "",
			 family == AF_INET
				 ? "local_address rem_address  "
				 : "local_address                         remote_address                       ",
			 kind == SOCKET_UDP ? " ref pointer drops" : ""));
	for (int listeners = 1; listeners >= 0; listeners--)
		for (const struct ip_socket *socket = first; socket; socket = socket->next)
			if (is_listed(socket, kind, family) && (socket->state == TCP_LISTEN) == listeners)
				print_socket(out, network, socket, number++);
}

/* states: a bit for each. */
static uint32_t count_sockets(struct node_network *network, uint32_t node, enum socket_kind kind, int family,
			      uint32_t states)
{
	uint32_t count = 0;

	for (const struct ip_socket *socket = first_of_kind(network, node, kind); socket; socket = socket->next)
		count += is_listed(socket, kind, family ? family : socket->family) && states >> socket->state & 1;
	return count;
}

static void print_totals(FILE *out, struct node_network *network, uint32_t node, int family)
{
	const uint32_t waiting = 1u << TCP_TIME_WAIT;
	uint32_t tcp = count_sockets(network, node, SOCKET_TCP, family, ~waiting),
		 udp = count_sockets(network, node, SOCKET_UDP, family, ~0u),
		 all_tcp = count_sockets(network, node, SOCKET_TCP, AF_UNSPEC, ~waiting);

	if (family == AF_INET6)
		fprintf(out, "TCP6: inuse %u\nUDP6: inuse %u\nRAW6: inuse 0\nFRAG6: inuse 0 memory 0\n", tcp, udp);
	else
		fprintf(out,
			"sockets: used %u\nTCP: inuse %u orphan 0 tw %u alloc %u mem 0\nUDP: inuse %u mem 0\n"
			"RAW: inuse 0\nFRAG: inuse 0 memory 0\n",
			all_tcp + count_sockets(network, node, SOCKET_UDP, AF_UNSPEC, ~0u), tcp,
			count_sockets(network, node, SOCKET_TCP, AF_UNSPEC, waiting), all_tcp, udp);
}

/* The kernel's own counters, which see no traffic, with the number of connections filled in. */
static void print_snmp(FILE *out, struct node_network *network, uint32_t node)
{
	const int fields_before = 9; /* CurrEstab */
	char text[4096];
	const char *field;

	machine_network_enter(&network->plan.machines[node]);
	read_file_once("/proc/thread-self/net/snmp", text, sizeof text);
	machine_network_leave();
	field = strstr(text, "\nTcp: ");
	field = field ? strstr(field + 1, "\nTcp: ") : NULL;
	for (int i = 0; field && i < fields_before; i++)
		field = strchr(field + 1, ' ');
	if (field)
		fprintf(out, "%.*s %u%s", (int)(field - text), text,
			count_sockets(network, node, SOCKET_TCP, AF_UNSPEC,
				      1u << TCP_ESTABLISHED | 1u << TCP_CLOSE_WAIT),
			field + 1 + strcspn(field + 1, " "));
}

static void print_file(FILE *out, struct node_network *network, uint32_t node, enum proc_table table)
{
	int family = table == PROC_TCP6 || table == PROC_UDP6 || table == PROC_SOCKSTAT6 ? AF_INET6 : AF_INET;

	if (table == PROC_SNMP)
		print_snmp(out, network, node);
	else if (table >= PROC_SOCKSTAT)
		print_totals(out, network, node, family);
	else
		print_table(out, network, node, table <= PROC_TCP6 ? SOCKET_TCP : SOCKET_UDP, family);
}

long listing_read_proc(struct node_network *network, struct network_call *call)
{
	size_t offset = (uint32_t)call->args[1], size;

	if (!offset) {
		FILE *out;

		free(network->listing);
		out = open_memstream(&network->listing, &network->listing_size);
		ALWAYS_GETS(out != NULL);
		print_file(out, network, call->node, (enum proc_table)call->args[0]);
		ALWAYS_GETS(fclose(out) == 0);
	}
	if (offset >= network->listing_size)
		return 0;
	size = network->listing_size - offset < sizeof call->data ? network->listing_size - offset
								  : sizeof call->data;
	memcpy(call->data, network->listing + offset, size);
	return (long)size;
}

/* ---- sock_diag ---- */

struct diag_exchange {
	struct node_network *network;
	struct ip_socket *socket; /* that asks */
	struct nlmsghdr head;
	struct inet_diag_req_v2 request;
};

static void deliver_reply(const struct diag_exchange *exchange, const struct nlmsghdr *message)
{
	const struct sockaddr_nl kernel = {.nl_family = AF_NETLINK};
	struct received_header header = {.name_size = sizeof kernel};

	memcpy(header.name, &kernel, sizeof kernel);
	socket_deliver_message(exchange->network, exchange->socket, &header, message, message->nlmsg_len);
}

static void reply(const struct diag_exchange *exchange, uint16_t type, const void *body, size_t size)
{
	struct {
		struct nlmsghdr head;
		uint8_t body[256];
	} message = {.head = {.nlmsg_len = NLMSG_LENGTH((uint32_t)size),
			      .nlmsg_type = type,
			      .nlmsg_flags = type != NLMSG_ERROR && exchange->head.nlmsg_flags & NLM_F_DUMP
						     ? NLM_F_MULTI
						     : 0,
			      .nlmsg_seq = exchange->head.nlmsg_seq,
			      .nlmsg_pid = exchange->socket->serial}};

	ALWAYS(size <= sizeof message.body);
	memcpy(message.body, body, size);
	deliver_reply(exchange, (const struct nlmsghdr *)(const void *)&message);
}

static void reply_with_error(const struct diag_exchange *exchange, int error)
{
	const struct nlmsgerr body = {-error, exchange->head};

	reply(exchange, NLMSG_ERROR, &body, sizeof body);
}

static void reply_with_socket(const struct diag_exchange *exchange, const struct ip_socket *socket)
{
	struct {
		struct inet_diag_msg entry;
		struct rtattr v6_only_head;
		uint8_t v6_only[4];
		struct rtattr info_head;
		struct tcp_info info;
	} body = {.entry = describe(exchange->network, socket),
		  .v6_only_head = {RTA_LENGTH(1), socket->family == AF_INET6 ? INET_DIAG_SKV6ONLY : INET_DIAG_PAD},
		  .v6_only = {socket_option(socket, IPPROTO_IPV6, IPV6_V6ONLY, 0) != 0},
		  .info_head = {RTA_LENGTH(sizeof body.info), INET_DIAG_INFO}};
	bool has_info = socket->kind == SOCKET_TCP && exchange->request.idiag_ext & 1 << (INET_DIAG_INFO - 1);

	tcp_fill_info(exchange->network, socket, &body.info);
	reply(exchange, SOCK_DIAG_BY_FAMILY, &body,
	      has_info ? sizeof body : sizeof body - sizeof body.info - sizeof body.info_head);
}

/* ss(8) applies its filter expression to the answer, too, so the filter in the request is ignored. */
static void dump(const struct diag_exchange *exchange, enum socket_kind kind)
{
	const struct ip_socket *first = first_of_kind(exchange->network, exchange->socket->node, kind);
	const int no_error = 0;

	for (int listeners = 1; listeners >= 0; listeners--)
		for (const struct ip_socket *socket = first; socket; socket = socket->next)
			if (is_listed(socket, kind, exchange->request.sdiag_family) &&
			    (socket->state == TCP_LISTEN) == listeners &&
			    exchange->request.idiag_states >> socket->state & 1)
				reply_with_socket(exchange, socket);
	reply(exchange, NLMSG_DONE, &no_error, sizeof no_error);
}

/* For ss --kill. */
static int destroy(const struct diag_exchange *exchange)
{
	for (struct ip_socket *socket = exchange->network->hosts[exchange->socket->node].streams; socket;
	     socket = socket->next) {
		if (socket->serial != exchange->request.id.idiag_cookie[0])
			continue;
		if (socket->state == TCP_LISTEN)
			return EOPNOTSUPP;
		tcp_abort(exchange->network, socket, ECONNABORTED);
		return 0;
	}
	return ENOENT;
}

/* False: that was the last one. */
static bool forward_replies(const struct diag_exchange *exchange, struct nlmsghdr *head, size_t size)
{
	for (; size >= sizeof *head && head->nlmsg_len >= sizeof *head && NLMSG_ALIGN(head->nlmsg_len) <= size;) {
		size_t length = NLMSG_ALIGN(head->nlmsg_len);

		head->nlmsg_pid = exchange->socket->serial;
		if (!memmem(head, head->nlmsg_len, CARRIER_STEM, sizeof CARRIER_STEM - 1))
			deliver_reply(exchange, head);
		if (head->nlmsg_type == NLMSG_DONE || head->nlmsg_type == NLMSG_ERROR)
			return false;
		head = (struct nlmsghdr *)(void *)((char *)head + length);
		size -= length;
	}
	return true;
}

/* The node's kernel knows the sockets that are not emulated. Carriers are left out. */
static void ask_kernel(const struct diag_exchange *exchange, const void *request, size_t size)
{
	static _Alignas(struct nlmsghdr) char bytes[32768];
	ssize_t got;
	int fd;

	machine_network_enter(&exchange->network->plan.machines[exchange->socket->node]);
	fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_SOCK_DIAG);
	machine_network_leave();
	if (fd < 0 || send(fd, request, size, 0) < 0)
		reply_with_error(exchange, ENOENT);
	else
		while ((got = recv(fd, bytes, sizeof bytes, 0)) > 0 &&
		       forward_replies(exchange, (struct nlmsghdr *)(void *)bytes, (size_t)got))
			;
	if (fd >= 0)
		close(fd);
}

long listing_answer_diag(struct node_network *network, struct ip_socket *socket, const void *request, size_t size)
{
	struct diag_exchange exchange = {.network = network, .socket = socket};
	uint8_t family, protocol;

	if (size < sizeof exchange.head)
		return (long)size;
	memcpy(&exchange.head, request, sizeof exchange.head);
	memcpy(&exchange.request, (const char *)request + sizeof exchange.head,
	       size - sizeof exchange.head < sizeof exchange.request ? size - sizeof exchange.head
								     : sizeof exchange.request);
	family = exchange.request.sdiag_family;
	protocol = exchange.request.sdiag_protocol;
	if ((family == AF_UNIX || family == AF_NETLINK) && exchange.head.nlmsg_type == SOCK_DIAG_BY_FAMILY &&
	    exchange.head.nlmsg_len == size)
		ask_kernel(&exchange, request, size);
	else if ((family != AF_INET && family != AF_INET6) || (protocol != IPPROTO_TCP && protocol != IPPROTO_UDP))
		reply_with_error(&exchange, ENOENT);
	else if (exchange.head.nlmsg_type == SOCK_DIAG_BY_FAMILY && exchange.head.nlmsg_flags & NLM_F_DUMP)
		dump(&exchange, protocol == IPPROTO_TCP ? SOCKET_TCP : SOCKET_UDP);
	else if (exchange.head.nlmsg_type == SOCK_DESTROY && protocol == IPPROTO_TCP)
		reply_with_error(&exchange, socket->uid ? EPERM : destroy(&exchange));
	else
		reply_with_error(&exchange, EOPNOTSUPP);
	return (long)size;
}
