/* The one lock of libvotesim. A thread cannot be cancelled while it holds it. */
#ifndef SIM_LIBRARY_LIBRARY_LOCK_H
#define SIM_LIBRARY_LIBRARY_LOCK_H

void library_lock(void);
void library_unlock(void);
/* Unlocks, and returns its argument. */
int library_unlock_with(int result);

/* Around a blocking system call: other threads may lock, but this one still counts as inside the library. */
void library_suspend(void);
void library_resume(void);

/* Is this thread inside the library? A signal handler or an interposed function must not lock then. */
bool library_is_entered(void);
/* Is another thread waiting in library_lock()? */
bool library_is_wanted(void);

#endif
