/* The step `ipc`, and the text form of its requests: hexadecimal, with (N) for N zero bytes. */
#ifndef SIM_SCENARIO_IPC_STEP_H
#define SIM_SCENARIO_IPC_STEP_H

#include "sim/base/yaml_text.h"
#include "sim/scenario/read/reader.h"

#define IPC_REQUEST_MAX (64u << 20) /* bytes */

void read_ipc(struct reader *reader, const struct tree *value, struct step *step);
/* The keys after `node`. */
void write_ipc(struct yaml *yaml, const struct ipc_step *ipc);
/* The caller frees the text. */
char *ipc_request_text(const unsigned char *request, size_t size);

#endif
