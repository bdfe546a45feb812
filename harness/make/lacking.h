/* The Makefile preprocesses this file, to learn what the system's headers are too old for. */
#include <features.h>
#include <linux/futex.h>

#if !__GLIBC_PREREQ(2, 31)
#define LACKING_TIME
#endif

#if !__GLIBC_PREREQ(2, 31) || !defined(FUTEX_LOCK_PI2) /* of Linux 5.14 */
#define LACKING_MACHINE
#endif
