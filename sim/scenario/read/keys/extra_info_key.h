/* A quorum device's extra information in a scenario: the key `info` for text, and `hex` for any bytes. */
#ifndef SIM_SCENARIO_EXTRA_INFO_KEY_H
#define SIM_SCENARIO_EXTRA_INFO_KEY_H

#include "core/votequorum.h"
#include "sim/base/yaml_text.h"

struct reader;
struct fields;

/* Its bytes are NULL if neither key is given. */
struct vq_extra_info read_extra_info(struct reader *reader, const struct fields *fields);
/* Is it printable ASCII, without a dollar sign? */
bool extra_info_is_text(struct vq_extra_info info);
/* Writes `info` if it is text, else `hex`; nothing if its bytes are NULL. */
void write_extra_info(struct yaml *yaml, struct vq_extra_info info);
/* Two digits for each byte. The caller frees it. */
char *extra_info_hex(struct vq_extra_info info);
bool extra_info_equal(struct vq_extra_info a, struct vq_extra_info b);

#define EXTRA_INFO_BRIEF 128u
/* For messages: its first bytes, in quotes. */
const char *extra_info_brief(struct vq_extra_info info, char text[EXTRA_INFO_BRIEF]);

#endif
