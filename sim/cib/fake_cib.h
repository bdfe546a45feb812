/* For tests: a CIB from text in memory, with nodes alfa (1) and bravo (2) in corosync.conf. */
#ifndef SIM_CIB_FAKE_CIB_H
#define SIM_CIB_FAKE_CIB_H

#include "sim/cib/cib.h"

#define CIB(configuration)                                                    \
	"<cib validate-with=\"pacemaker-3.7\" epoch=\"1\" num_updates=\"0\" " \
	"admin_epoch=\"0\">\n<configuration>" configuration "</configuration><status/></cib>\n"
#define NODES "<nodes><node id=\"1\" uname=\"alfa\"/><node id=\"2\" uname=\"bravo\"/></nodes>"
#define OPTIONS(pairs) "<crm_config><cluster_property_set id=\"o\">" pairs "</cluster_property_set></crm_config>"
#define UNFENCED OPTIONS("<nvpair id=\"o-s\" name=\"stonith-enabled\" value=\"false\"/>")
#define RUNS(resources, constraints) \
	UNFENCED NODES "<resources>" resources "</resources><constraints>" constraints "</constraints>"
#define SINGLE(id, type) "<primitive id=\"" id "\" class=\"ocf\" provider=\"heartbeat\" type=\"" type "\"/>"

struct fake_cib {
	struct reading reading;
	struct cib cib;
	struct cib_node nodes[2];
	char message[1024]; /* the error, or "" */
	const char *path;
	bool rewrites;
	void (*check)(struct fake_cib *fake);
};

/* Reads the text, rewrites it if `rewrites` is set, and calls check(). Frees everything but the message. */
void fake_cib_try(struct fake_cib *fake, const char *text, size_t size);
/* The same for a text that must be valid: cib_read() only, or followed by cib_rewrite(). */
void fake_cib_read(const char *text, void (*check)(struct fake_cib *fake));
void fake_cib_rewrite(const char *text, void (*check)(struct fake_cib *fake));
/* The CIB as XML on one line. The caller frees it. */
char *fake_cib_written(const struct cib *cib);
/* The first note with that code. Fails the test if there is none. */
const struct cib_note *fake_cib_note(const struct cib *cib, const char *code);

#endif
