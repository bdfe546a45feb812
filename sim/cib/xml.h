/* XML by libxml2, which is loaded when it is needed: it takes longer to start than votesim. */
#ifndef SIM_CIB_XML_H
#define SIM_CIB_XML_H

#include "sim/cib/element.h"

/* The root of the text, which begins at its first element but for blanks. A mistake when it is no XML, or when there is
 * no libxml2: what to install. */
struct cib_element *xml_read(struct reading *reading, const char *text, size_t size);

#endif
