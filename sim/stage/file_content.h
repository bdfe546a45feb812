/* What an existing file contains, as far as that decides whether an output may replace it (file_guard.h). */
#ifndef SIM_STAGE_FILE_CONTENT_H
#define SIM_STAGE_FILE_CONTENT_H

enum file_content {
	CONTENT_OTHER, /* also a report, a trace, an empty file, and anything but a regular file */
	CONTENT_SCENARIO,
	CONTENT_CONF,
	CONTENT_CIB,
	CONTENT_LOG,
	CONTENT_ARCHIVE,
	CONTENT_PROGRAM,
	CONTENT_RECORDING,
	CONTENT_FINDINGS,
	CONTENT_CHECKPOINT,
};

/* Judges by the beginning of the file, which need not be valid: a scenario with an error is a scenario. */
enum file_content file_content_of(const char *path);
/* "a scenario" */
const char *file_content_name(enum file_content content);

#endif
