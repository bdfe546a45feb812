# Edits of three daemons, each as the old and the new text. The verdicts are model-labelled.
# A harmless edit passes everywhere. A defect fails `votesim test`, with words that name its cause. If the project's own scenarios
# reach it, it `also` fails `votesim run --programs` and pytest.
gate.c:
  harmless:
    logs-when-idle: ["poll(&events, 1, -1);", "if (poll(&events, 1, 30000) == 0) fputs(\"gate: alive\\n\", stderr);"]
    retries-sooner: ["sleep(1);", "usleep(200000);"]
    asks-in-its-callback: ["serve(quorate);", "votequorum_getinfo(handle, 0, &(struct votequorum_info){0}); serve(quorate);"]
    logs-to-syslog: ["(void)fprintf(stderr,", "syslog(LOG_INFO,"]
    forks-at-its-start: ["for (;;) {", "if (daemon(1, 1)) return 1; for (;;) {"]
  defects:
    tracks-changes-only: {edit: ["CS_TRACK_CHANGES)", "CS_TRACK_CHANGES_ONLY)"], words: CS_TRACK_CHANGES, also: [run, pytest]}
    crashes-without-quorum: {edit: ["serve(quorate);", "if (is_serving && !quorate) *(volatile int *)0 = 1; serve(quorate);"], words: SIGSEGV, also: [run, pytest]}
    never-starts: {edit: ["for (;;) {", "if (!fopen(\"/etc/gate.conf\", \"r\")) { perror(\"gate.conf\"); return 1; } for (;;) {"], words: gate.conf, also: [run, pytest]}
    serves-without-corosync: {edit: ["serve(false);", ""], words: paused}
    never-finalizes: {edit: ["votequorum_finalize(handle);", ""], words: descriptors}
lease.py:
  harmless:
    waits-longer: ["monotonic() + 2", "monotonic() + 5"]
    logs-each-view: ["is_candidate = quorate", "log(f'members: {members}'); is_candidate = quorate"]
    logs-the-time: ["print(text,", "print(time.strftime('%T'), text,"]
    starts-slowly: ["\nmain()", "\ntime.sleep(3)\nmain()"]
    has-a-thread: ["\nmain()", "\nimport threading\nthreading.Thread(target=time.sleep, args=[1e6], daemon=True).start()\nmain()"]
  defects:
    raises-when-alone: {edit: ["is_candidate = quorate", "holds and members[1]; is_candidate = quorate"], words: IndexError, also: [run, pytest]}
    never-starts: {edit: ["import select", "import select, lease_settings"], words: ModuleNotFoundError, also: [run, pytest]}
    ignores-quorum: {edit: ["quorate and min(members)", "min(members)"], words: has had no quorum, also: [run, pytest]}
    spins-without-corosync: {edit: ["check(quorum.quorum_dispatch(handle, CS_DISPATCH_ALL))", "quorum.quorum_dispatch(handle, CS_DISPATCH_ALL)"], words: dispatch}
    every-member-holds-it: {edit: ["quorate and min(members) == me.value", "quorate"], words: lease acquired, also: [run, pytest]}
epoch.c:
  harmless:
    another-temporary-file: ["epoch.new", ".epoch.tmp"]
    flushes-only-data: ["fsync(file)", "fdatasync(file)"]
    removes-a-stale-file: ["\tload();", "\tunlink(\"state/epoch.new\"); load();"]
    loads-at-each-gain: ["epoch++;", "load(); epoch++;"]
    has-a-pid-file: ["\tload();", "\tint pid = open(\"epoch.pid\", O_WRONLY | O_CREAT | O_TRUNC, 0644); dprintf(pid, \"%d\\n\", getpid()); close(pid); load();"]
  defects:
    deletes-its-files: {edit: ["\tload();", "\tif (system(\"rm -rf ./* && mkdir state\")) return 1; load();"], words: epoch, also: [run, pytest]}
    never-flushes: {edit: ["#include <unistd.h>", "#include <unistd.h>\n#define fsync(file) 0"], words: online in epoch, also: [run, pytest]}
    aborts-in-its-second-epoch: {edit: ["epoch++;", "if (epoch++) abort();"], words: SIGABRT, also: [run, pytest]}
    exits-quietly-without-quorum: {edit: ["syslog(LOG_INFO, \"offline\");", "exit(0);"], words: exit, also: [run, pytest]}
    hangs-without-quorum: {edit: ["syslog(LOG_INFO, \"offline\");", "syslog(LOG_INFO, \"offline\"); pause();"], words: callback, also: [run, pytest]}
