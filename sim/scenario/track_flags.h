/* The flags of trackstart, as a C program writes them. */
#ifndef SIM_SCENARIO_TRACK_FLAGS_H
#define SIM_SCENARIO_TRACK_FLAGS_H

#include <stdint.h>
#include <stdio.h>

/* "CS_TRACK_CURRENT | CS_TRACK_CHANGES"; bits without a name, and no flag at all, in hexadecimal. */
void track_flags_print(uint32_t flags, FILE *to);

#endif
