/* Parses XML with libxml2, which is loaded on demand because it takes longer to start than votesim does. */
#ifndef SIM_CIB_XML_H
#define SIM_CIB_XML_H

#include "sim/cib/element.h"

/* Returns the root element. Malformed XML or a missing libxml2 is an input error. */
struct cib_element *xml_read(struct reading *reading, const char *text, size_t size);

#endif
