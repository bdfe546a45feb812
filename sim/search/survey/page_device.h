/*
 * The quorum device of a configuration: does corosync-qdevice start with it, and whom does
 * its server vote for?
 */
#ifndef SIM_SEARCH_SURVEY_PAGE_DEVICE_H
#define SIM_SEARCH_SURVEY_PAGE_DEVICE_H

#include "sim/world/qnetd/qnetd_answers.h"
#include "sim/conf/conf.h"
#include "sim/scenario/scenario.h"

struct page_device {
	bool configured;       /* there is a device section, whatever comes of it */
	const char *refusal;   /* corosync-qdevice ends with this in its log; NULL: it runs */
	const char *instead;   /* what to write so that it does run; NULL: nobody knows */
	uint32_t refusal_line; /* 0: what is missing has no line */
	struct qnetd_rules rules;
	struct conf_device conf; /* all that corosync-qdevice reads */
};

void device_read(struct page_device *device, const struct scenario *scenario);

/* How long an attempt to reach the server may take. */
uint64_t device_connect_ms(const struct scenario *scenario, const struct conf_device *conf);

/* The same cluster whose file has no quorum device; false: its nodes have different files. device_put_back() frees it. */
bool device_take_out(const struct scenario *from, struct scenario *without);
void device_put_back(struct scenario *without);

#endif
