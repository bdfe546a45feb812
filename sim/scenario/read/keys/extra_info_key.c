#include "sim/scenario/read/keys/extra_info_key.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/read/reader.h"

#define BRIEF_BYTES 24u

static struct vq_extra_info read_hex(struct reader *reader, const struct tree *tree)
{
	const char *text = read_text(reader, tree, "hex");
	const size_t size = tree->size / 2;
	unsigned char *bytes = take(&reader->reading, size + 1, 1);

	if (tree->size % 2 || strspn(text, "0123456789abcdefABCDEF") != tree->size)
		mistake(&reader->reading, tree->at,
			"hex: expected two hexadecimal digits for each byte, as in '00ff'");
	for (size_t i = 0; i < size; i++)
		bytes[i] = (unsigned char)strtoul((char[]){text[2 * i], text[2 * i + 1], 0}, NULL, 16);
	return (struct vq_extra_info){.size = (uint32_t)size, .bytes = bytes};
}

struct vq_extra_info read_extra_info(struct reader *reader, const struct fields *fields)
{
	const struct field *info = field(fields, "info"), *hex = field(fields, "hex");

	if (info != NULL && hex != NULL)
		mistake(&reader->reading, hex->tree->at, "hex: an alternative to 'info': remove one of them");
	if (info != NULL)
		return (struct vq_extra_info){.size = (uint32_t)info->tree->size, .bytes = info->text};
	return hex != NULL ? read_hex(reader, hex->tree) : (struct vq_extra_info){0};
}

/* "${" would be read as a placeholder. */
static bool is_plain(unsigned char byte)
{
	return byte >= ' ' && byte <= '~' && byte != '$';
}

char *extra_info_hex(struct vq_extra_info info)
{
	char *text = allocate(2 * (size_t)info.size + 1, 1);

	for (size_t i = 0; i < info.size; i++)
		(void)snprintf(text + 2 * i, 3, "%02x", ((const unsigned char *)info.bytes)[i]);
	return text;
}

bool extra_info_is_text(struct vq_extra_info info)
{
	for (uint32_t i = 0; i < info.size; i++)
		if (!is_plain(((const unsigned char *)info.bytes)[i]))
			return false;
	return true;
}

void write_extra_info(struct yaml *yaml, struct vq_extra_info info)
{
	const bool is_text = extra_info_is_text(info);
	char *text;

	if (!info.bytes)
		return;
	text = is_text ? memcpy(allocate((size_t)info.size + 1, 1), info.bytes, info.size) : extra_info_hex(info);
	yaml_text(yaml, is_text ? "info" : "hex", text);
	free(text);
}

bool extra_info_equal(struct vq_extra_info a, struct vq_extra_info b)
{
	return a.size == b.size && (!a.size || memcmp(a.bytes, b.bytes, a.size) == 0);
}

const char *extra_info_brief(struct vq_extra_info info, char text[EXTRA_INFO_BRIEF])
{
	const unsigned char *bytes = info.bytes;
	char *end = text;

	*end++ = '\'';
	for (uint32_t i = 0; i < info.size && i < BRIEF_BYTES; i++)
		end += snprintf(end, 5, is_plain(bytes[i]) ? "%c" : "\\x%02x", bytes[i]);
	strcpy(end, info.size > BRIEF_BYTES ? "'..." : "'");
	return text;
}
