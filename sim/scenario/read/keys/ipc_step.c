#include "sim/scenario/read/keys/ipc_step.h"

#include <ctype.h>
#include <stdcountof.h>

#include "sim/base/ensure.h"

#define CONNECTION_NUMBER_MAX 4095u
#define REQUEST_HEADER_SIZE 16u
#define ZERO_RUN_MIN 3u /* shorter runs are no shorter as (N) */

static const char *const services[] = {"cmap", "cfg", "cpg"}; /* by corosync's service id */
#define SERVICE_NAMES countof(services)

const char *ipc_service_name(uint32_t service)
{
	ALWAYS(service < SERVICE_NAMES);
	return services[service];
}

char *ipc_request_text(const unsigned char *request, size_t size)
{
	char *text = allocate(2 * size + 1, 1), *end = text;

	for (size_t i = 0, zeros; i < size; i += zeros) {
		for (zeros = 0; i + zeros < size && !request[i + zeros];)
			zeros++;
		if (zeros >= ZERO_RUN_MIN) {
			end += sprintf(end, "(%zu)", zeros);
			continue;
		}
		*end++ = "0123456789abcdef"[request[i] >> 4];
		*end++ = "0123456789abcdef"[request[i] & 15];
		zeros = 1;
	}
	return text;
}

static int hex_digit(char digit)
{
	return digit <= '9' ? digit - '0' : (digit | ' ') - 'a' + 10;
}

/* Returns the size, or SIZE_MAX for invalid text. `request` is zeroed, or NULL. */
static size_t decode(const char *text, unsigned char *request)
{
	size_t size = 0;

	while (*text && size <= IPC_REQUEST_MAX) {
		const size_t digits = *text == '(' ? strspn(text + 1, "0123456789") : 0;

		if (digits && digits < 9 && text[1 + digits] == ')') {
			size += strtoul(text + 1, NULL, 10);
			text += digits + 2;
			continue;
		}
		if (!isxdigit((unsigned char)text[0]) || !isxdigit((unsigned char)text[1]))
			return SIZE_MAX;
		if (request)
			request[size] = (unsigned char)(hex_digit(text[0]) << 4 | hex_digit(text[1]));
		size++;
		text += 2;
	}
	return size;
}

static void read_request(struct reader *reader, const struct field *send, struct ipc_step *ipc)
{
	const size_t size = decode(send->text, NULL);
	unsigned char *request;

	if (size < REQUEST_HEADER_SIZE || size > IPC_REQUEST_MAX)
		expected(reader, send->tree, "send", "16 bytes to 64 MiB in hexadecimal, as in \"06(7)10(7)\"");
	request = take(&reader->reading, size, 1);
	ipc->size = (uint32_t)decode(send->text, request);
	ipc->request = request;
}

void read_ipc(struct reader *reader, const struct tree *value, struct step *step)
{
	struct ipc_step *ipc = take(&reader->reading, 1, sizeof *ipc);
	const struct field *open, *send, *close;
	struct fields fields;

	fields_read(reader, &words_ipc, value, &fields);
	open = field(&fields, "open");
	send = field(&fields, "send");
	close = field(&fields, "close");
	if (!!open + !!send + !!close != 1 || (close && !close->number))
		mistake(&reader->reading, value->at, "ipc: give exactly one of 'open', 'send' and 'close: true'");
	if (scenario_has_programs(reader->scenario))
		mistake(&reader->reading, value->at,
			"ipc: not in a scenario with real programs: let a program make the call");
	step->nodes = read_nodes(reader, field(&fields, "node")->tree, "node");
	ipc->connection = (uint32_t)read_number(reader, field(&fields, "connection")->tree, "connection", 0,
						CONNECTION_NUMBER_MAX);
	ipc->action = open ? IPC_OPEN : send ? IPC_SEND : IPC_CLOSE;
	if (open)
		ipc->service = read_word(reader, open->tree, "service", services, SERVICE_NAMES);
	if (send)
		read_request(reader, send, ipc);
	step->ipc = ipc;
	reader->scenario->has_ipc = true;
}

void write_ipc(struct yaml *yaml, const struct ipc_step *ipc)
{
	yaml_number(yaml, "connection", ipc->connection);
	if (ipc->action == IPC_OPEN) {
		yaml_word(yaml, "open", ipc_service_name(ipc->service));
	} else if (ipc->action == IPC_CLOSE) {
		yaml_bool(yaml, "close", true);
	} else {
		char *text = ipc_request_text(ipc->request, ipc->size);

		yaml_text(yaml, "send", text);
		free(text);
	}
}
