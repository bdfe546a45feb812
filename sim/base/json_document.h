/* Reading JSON, with the YAML library. */
#ifndef SIM_BASE_JSON_DOCUMENT_H
#define SIM_BASE_JSON_DOCUMENT_H

#include <stdint.h>
#include <yaml.h>

/* An accessor that does not find what it is asked for sets `is_damaged`, and returns an empty value. */
struct json_document {
	yaml_document_t yaml;
	const yaml_node_t *root;
	bool is_damaged;
};

/* Changes `text`: escaped surrogates become U+FFFD. False: it is not one JSON object, and there is nothing to free. */
bool json_document_parse(struct json_document *json, char *text, size_t size);
void json_document_free(struct json_document *json);

/* NULL: the key is absent or its value is null, which is no damage. */
const yaml_node_t *json_member(struct json_document *json, const yaml_node_t *object, const char *key);
/* NULL: past the end. */
const yaml_node_t *json_item(struct json_document *json, const yaml_node_t *array, uint64_t index);
uint64_t json_count(struct json_document *json, const yaml_node_t *value);
uint64_t json_member_count(struct json_document *json, const yaml_node_t *object, const char *key);
const char *json_member_text(struct json_document *json, const yaml_node_t *object, const char *key);
/* False if the key is absent. */
bool json_member_is_true(struct json_document *json, const yaml_node_t *object, const char *key);

#endif
