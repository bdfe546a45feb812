#include "sim/base/json_document.h"

#include <errno.h>

#include "sim/base/ensure.h"

#define JSON_DEPTH_MAX 32 /* the library's time is quadratic in the depth */

/* Replaces the escapes that the library rejects. False: the text is nested too deeply, or is not one object. */
static bool prepare_json(char *text)
{
	bool is_in_string = false;
	int depth = 0;

	for (char *at = text + strspn(text, " \t\r\n"); *at && depth <= JSON_DEPTH_MAX; at++) {
		if (*at == '\\' && at[1]) {
			at++;
			if (strncmp(at, "ud", 2) == 0 && at[2] >= '8' && strnlen(at, 5) == 5)
				memcpy(at + 1, "fffd", 4);
		} else if (*at == '"') {
			is_in_string = !is_in_string;
		} else if (!is_in_string) {
			depth += (*at == '{' || *at == '[') - (*at == '}' || *at == ']');
		}
		if (depth <= 0)
			return *at == '}' && !at[1 + strspn(at + 1, " \t\r\n")];
	}
	return false;
}

bool json_document_parse(struct json_document *json, char *text, size_t size)
{
	yaml_parser_t parser;

	if (strlen(text) != size || !prepare_json(text))
		return false;
	if (!yaml_parser_initialize(&parser))
		memory_out();
	yaml_parser_set_input_string(&parser, (const unsigned char *)text, size);
	json->is_damaged = !yaml_parser_load(&parser, &json->yaml);
	if (parser.error == YAML_MEMORY_ERROR)
		memory_out();
	yaml_parser_delete(&parser);
	json->root = json->is_damaged ? NULL : yaml_document_get_root_node(&json->yaml);
	return !json->is_damaged;
}

void json_document_free(struct json_document *json)
{
	yaml_document_delete(&json->yaml);
}

static bool require_type(struct json_document *json, const yaml_node_t *value, yaml_node_type_t type)
{
	const bool has_type = value && value->type == type;

	json->is_damaged |= !has_type;
	return has_type;
}

static const char *scalar_text(struct json_document *json, const yaml_node_t *value)
{
	return require_type(json, value, YAML_SCALAR_NODE) ? (const char *)value->data.scalar.value : "";
}

static bool is_literal(const yaml_node_t *value, const char *literal)
{
	return value && value->type == YAML_SCALAR_NODE && value->data.scalar.style == YAML_PLAIN_SCALAR_STYLE &&
	       strcmp((const char *)value->data.scalar.value, literal) == 0;
}

const yaml_node_t *json_member(struct json_document *json, const yaml_node_t *object, const char *key)
{
	if (!require_type(json, object, YAML_MAPPING_NODE))
		return NULL;
	for (const yaml_node_pair_t *pair = object->data.mapping.pairs.start; pair < object->data.mapping.pairs.top;
	     pair++) {
		const yaml_node_t *value = yaml_document_get_node(&json->yaml, pair->value);

		if (strcmp(scalar_text(json, yaml_document_get_node(&json->yaml, pair->key)), key) == 0)
			return is_literal(value, "null") ? NULL : value;
	}
	return NULL;
}

const yaml_node_t *json_item(struct json_document *json, const yaml_node_t *array, uint64_t index)
{
	if (!require_type(json, array, YAML_SEQUENCE_NODE) ||
	    index >= (uint64_t)(array->data.sequence.items.top - array->data.sequence.items.start))
		return NULL;
	return yaml_document_get_node(&json->yaml, array->data.sequence.items.start[index]);
}

uint64_t json_count(struct json_document *json, const yaml_node_t *value)
{
	const char *text = scalar_text(json, value);
	uint64_t count;

	errno = 0;
	count = strtoull(text, NULL, 10);
	if (*text && !text[strspn(text, "0123456789")] && !errno)
		return count;
	json->is_damaged = true;
	return 0;
}

uint64_t json_member_count(struct json_document *json, const yaml_node_t *object, const char *key)
{
	return json_count(json, json_member(json, object, key));
}

const char *json_member_text(struct json_document *json, const yaml_node_t *object, const char *key)
{
	return scalar_text(json, json_member(json, object, key));
}

bool json_member_is_true(struct json_document *json, const yaml_node_t *object, const char *key)
{
	return is_literal(json_member(json, object, key), "true");
}
