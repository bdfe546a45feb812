/* A diagnosis as a document for the terminal or a browser, and as JSON. */
#ifndef SIM_ADMIN_DIAGNOSE_DIAGNOSIS_REPORT_H
#define SIM_ADMIN_DIAGNOSE_DIAGNOSIS_REPORT_H

#include "sim/admin/diagnose/incident.h"
#include "sim/admin/document/document.h"

struct log_timeline_entry {
	const struct log_event *event; /* the first that it stands for */
	const char *template;
	struct claim claim;
	uint32_t repeats;
};

struct timeline_entries {
	uint32_t count;
	struct log_timeline_entry *list;
};

/* timeline_entries.c: the events in words; what several logs say of the same thing is one entry. */
struct timeline_entries timeline_entries_of(struct diagnosis *diagnosis);

/* remarks: about the input. is_long: for a browser, with more details and a longer timeline than for a terminal. */
struct doc_node *diagnosis_document(struct diagnosis *diagnosis, const struct incident_notes *remarks, bool is_long);
void diagnosis_write_html(const struct doc_node *doc, FILE *to);
void diagnosis_write_json(struct diagnosis *diagnosis, const struct incident_notes *remarks, FILE *to);
/* A sentence on how many lines were recognized. */
const char *diagnosis_recognition(struct diagnosis *diagnosis);

#endif
