/* usage: logs glibc|perror|forks|libqb|libqb-both|journal    Logs "line 0" to "line 29". */
#include <qb/qblog.h>
#include <string.h>
#include <syslog.h>
#include <unistd.h>

int sd_journal_print(int priority, const char *format, ...);

int main(int argc, char **argv)
{
	const char *mode = argv[argc - 1];

	if (strcmp(mode, "forks") == 0 && (daemon(0, 0) != 0 || sleep(1) != 0))
		return 1;
	if (strstr(mode, "libqb")) {
		qb_log_init("logs", LOG_DAEMON, LOG_INFO);
		qb_log_format_set(QB_LOG_SYSLOG, "%b");
		qb_log_format_set(QB_LOG_STDERR, "logs: %b");
		qb_log_filter_ctl(QB_LOG_STDERR, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*", LOG_INFO);
		qb_log_ctl(QB_LOG_STDERR, QB_LOG_CONF_ENABLED, strstr(mode, "both") != NULL);
	} else {
		openlog("logs", strcmp(mode, "perror") == 0 ? LOG_PERROR : LOG_PID, LOG_DAEMON);
	}
	setlogmask(LOG_UPTO(LOG_INFO));
	syslog(LOG_DEBUG, "masked");
	for (int i = 0; i < 30; i += 2) {
		if (strcmp(mode, "journal") == 0) {
			sd_journal_print(LOG_INFO, "line %d\nline %d", i, i + 1);
		} else if (strstr(mode, "libqb")) {
			qb_log(LOG_INFO, "line %d", i);
			qb_log(LOG_INFO, "line %d", i + 1);
		} else {
			syslog(LOG_INFO, "line %d", i);
			syslog(LOG_INFO, "line %d\n", i + 1);
		}
	}
	return 0;
}
