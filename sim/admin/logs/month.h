/* Names of months in logs. */
#ifndef SIM_ADMIN_LOGS_MONTH_H
#define SIM_ADMIN_LOGS_MONTH_H

#include <stddef.h>

/* 1 to 12 for a short name such as "Nov", "nov." or "Dez", whatever the locale here; 0: no month is called so. */
unsigned month_of(const char *name, size_t size);

#endif
