/* Does a quorum device help at all? The same failures are tried on the cluster without it. */
#ifndef SIM_ADMIN_SURVEY_DEVICE_BENEFIT_H
#define SIM_ADMIN_SURVEY_DEVICE_BENEFIT_H

#include "sim/admin/survey/survive.h"

enum device_benefit {
	BENEFIT_SOME,     /* some failure is survived only with the device, or the comparison is not possible */
	BENEFIT_NONE,     /* the cluster survives the same failures without it */
	BENEFIT_NEGATIVE, /* likewise, and with it the cluster survives fewer while qnetd is down */
};

/* What the cluster survives with its device: `served` while qnetd answers, `unserved` while it does not. */
enum device_benefit device_benefit(const struct scenario *scenario, const struct survive *served,
				   const struct survive *unserved);

#endif
