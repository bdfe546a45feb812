/* Follows each client's queue of injected faults, and warns of those that no call uses. */
#ifndef SIM_JUDGE_INJECTED_FAULTS_H
#define SIM_JUDGE_INJECTED_FAULTS_H

#include "sim/judge/judge.h"

/* At the start of a `fault` step, at OBSERVE_FAULT, at OBSERVE_CLIENT_DIED, and at the end of the run. */
void injected_faults_add(const struct judge *judge, const struct step *fault);
void injected_faults_use(const struct judge *judge);
void injected_faults_client_died(const struct judge *judge);
void injected_faults_run_end(const struct judge *judge);

/* The fault that such a call of the observed client would get now, or NULL. */
const struct step *injected_fault_for(const struct judge *judge, enum verb call);
/* A fault that still waits to inject this error, or NULL. */
const struct step *injected_fault_waiting(const struct judge *judge, int error);
/* Does the fault wait for the default client, although it could have failed this call of another one? */
bool fault_lacks_client(const struct scenario *scenario, const struct step *fault, const struct step *call);

#endif
