/* The Makefile preprocesses this file, to learn what the compiler and the system's headers are too old for. */
#include <features.h>
#include <linux/futex.h>

#if !__GLIBC_PREREQ(2, 31)
#define LACKING_TIME
#endif

#if !__GLIBC_PREREQ(2, 31) || !defined(FUTEX_LOCK_PI2) /* of Linux 5.14 */
#define LACKING_MACHINE
#endif

#if defined(__clang__) ? __clang_major__ < 18 : __GNUC__ < 14
#define LACKING_C23
#endif

/* Older ones have hundreds of false warnings under -Wextra and -Wconversion. */
#if !defined(__clang__) && __GNUC__ < 12
#define LACKING_WARNINGS
#endif
