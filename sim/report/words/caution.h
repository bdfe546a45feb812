/* The warnings that accompany a recommended change. */
#ifndef SIM_REPORT_WORDS_CAUTION_H
#define SIM_REPORT_WORDS_CAUTION_H

/* Once in each report that recommends one. */
#define CHANGE_CAUTION                                                                                            \
	"Caution: changing quorum, fencing or watchdog settings of a running cluster can reset nodes or restart " \
	"resources, so follow the vendor's procedure."

/* Of sbd, beside a new quorum device. */
#define SBD_AGAINST_DEVICE                                                                                    \
	"without a disk, it resets all nodes unless its watchdog timeout (default 5 s) exceeds the device's " \
	"sync_timeout (default 30 s)"

#endif
