/* --real --against: what only one of the two builds has, so that no run can compare it. */
#ifndef SIM_COMMAND_BACKEND_UNCOMPARED_H
#define SIM_COMMAND_BACKEND_UNCOMPARED_H

/* A list on one line, or "". The caller frees it. */
char *uncompared_features(const char *base, const char *changed);
/* The client libraries whose code differs, separated by commas; or "". The caller frees it. */
char *differing_libraries(const char *base, const char *changed);

#endif
