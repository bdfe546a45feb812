enum role { INACTIVE, WAITING, ACTIVE };

enum role role_after(enum role role, int quorate);
const char *role_name(enum role role);
int role_parse(const char *name);
