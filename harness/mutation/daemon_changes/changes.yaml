# Each change maps texts of the daemon's source to their replacements. Each text occurs there once.
# `results` has the status and the id that probe must give for each defect.

python-client:
  source: harness/tests/data/daemons/client.py
  options: [--active, serving, --inactive, suspended]
  results:
    blocks-in-dispatch: 1 stuck
    typo-in-callback: 2 never printed a line
    serves-without-corosync: 1 needs-quorum
    no-finalize: 1 leak
    no-pause: 1 hot-retry
    tracks-changes-only: 1 deaf
  harmless:
    logs-time-and-level:
      'format="%(message)s"': 'format="%(asctime)s %(levelname)s [%(process)d] %(message)s"'
    backs-off:
      "while True:\n": "pause = 0.5\nwhile True:\n    began = time.monotonic()\n"
      time.sleep(1): "pause = 0.5 if time.monotonic() - began > 5 else min(2 * pause, 16)\n        time.sleep(pause)"
    metrics-thread:
      "import time\n": "import threading\nimport time\n"
      "logging.basicConfig(": |-
        def export_metrics():
            while True:
                handle, quorate = ctypes.c_uint64(), ctypes.c_int()
                if libquorum.quorum_initialize(ctypes.byref(handle), None, ctypes.byref(ctypes.c_uint32())) == CS_OK:
                    if libquorum.quorum_getquorate(handle, ctypes.byref(quorate)) == CS_OK:
                        with open("/run/quorate.prom", "w") as file:
                            print("quorate", quorate.value, file=file)
                    libquorum.quorum_finalize(handle)
                time.sleep(15)


        threading.Thread(target=export_metrics, daemon=True).start()
        logging.basicConfig(
    daemonizes:
      "import select\n": "import os\nimport select\n"
      "logging.basicConfig(": "if os.fork():\n    os._exit(0)\nos.setsid()\nif os.fork():\n    os._exit(0)\nlogging.basicConfig("
    dispatches-each-second:
      "        call(\"fd_get\", handle, ctypes.byref(fd))\n": ""
      "while select.select([fd.value], [], []):": "while not time.sleep(1):"
  defects:
    blocks-in-dispatch:  # always present: Python runs its handler of SIGTERM only after the call
      "while select.select([fd.value], [], []):": "while True:"
      'call("dispatch", handle, CS_DISPATCH_ALL)': 'call("dispatch", handle, 1)'
    typo-in-callback:  # always present: ctypes prints the exception, and goes on
      '"serving" if quorate else': '"serving" if is_quorate else'
    serves-without-corosync:
      '"suspended: %s"': '"reconnecting: %s"'
    no-finalize:
      "        cleanup.callback(libquorum.quorum_finalize, handle)\n": ""
    no-pause:
      time.sleep(1): continue
    tracks-changes-only:
      "CS_DISPATCH_ALL = 1, 2, 2": "CS_DISPATCH_ALL = 1, 4, 2"

elect:
  source: scenarios/programs/elect.c
  options: [--active, became leader, --inactive, stepped down, --holders, one]
  results:
    all-lead: 1 two-holders
    none-leads: 2 never printed a line
    ignores-quorum: 1 needs-quorum
    leads-once: 1 no-resume
    at-most-16-members: 1 crash
  harmless:
    watchdog:
      "#define DELAY_S": "#define WATCHDOG\n#define DELAY_S"
    longer-delay:
      DELAY_S 15: DELAY_S 25
    highest-leads:
      members[i] >= me: members[i] <= me
    id-from-votequorum:
      "#include <corosync/cmap.h>": "#include <corosync/votequorum.h>"
      "cmap_handle_t cmap;": "votequorum_handle_t votes;\n\tstruct votequorum_info info;"
      cmap_initialize(&cmap): votequorum_initialize(&votes, NULL)
      'cmap_get_uint32(cmap, "runtime.votequorum.this_node_id", &me) != CS_OK': "votequorum_getinfo(votes, 0, &info) != CS_OK || !(me = info.node_id)"
    reports-its-exit:
      "return 0; /* corosync is gone": "step_down(0);\n\tPRINT(\"corosync is gone\");\n\treturn 1; /* corosync is gone"
  defects:
    all-lead:  # always present
      is_first &= members[i] >= me: is_first |= members[i] >= me && quorate
    none-leads:  # always present
      members[i] >= me: members[i] > me
    ignores-quorum:
      is_first = quorate != 0: is_first = 1
    leads-once:
      "\tif (seconds_first >= DELAY_S)\n\t\tPRINT(\"stepped down\");\n\tseconds_first = 0;": "\tstatic int has_led;\n\n\tif (seconds_first >= DELAY_S && !has_led++)\n\t\tPRINT(\"stepped down\");\n\tseconds_first = has_led ? DELAY_S : 0;"
    at-most-16-members:
      "#include <signal.h>": "#include <assert.h>\n#include <signal.h>"
      "\t(void)ring;\n": "\t(void)ring;\n\tassert(count <= 16);\n"

journal:
  source: scenarios/programs/journal.c
  options: [--request, ./daemon $VOTESIM_REQUEST, --state, cat /var/lib/journal.txt]
  results:
    no-flush: 2 the state is always empty
    records-only-its-own: 1 lost-write
    records-twice: 1 copies:2
    truncates-at-start: 1 lost-write
    aborts-when-a-node-fails: 1 crash
  harmless:
    syncs:
      "#include <string.h>": "#include <string.h>\n#include <unistd.h>"
      fflush(journal);: "fflush(journal);\n\t\tfdatasync(fileno(journal));"
    records-the-sender:
      'fprintf(journal, "%s\n", (char *)text)': 'fprintf(journal, "node %u: %s\n", node, (char *)text)'
    retries-the-multicast:
      "#include <string.h>": "#include <string.h>\n#include <unistd.h>"
      "int main(": |-
        static cs_error_t send_word(cpg_handle_t handle, cpg_guarantee_t guarantee, const struct iovec *text, unsigned int count)
        {
        	cs_error_t result;

        	for (int i = 0; (result = cpg_mcast_joined(handle, guarantee, text, count)) == CS_ERR_TRY_AGAIN && i < 20; i++)
        		usleep(250000);
        	return result;
        }

        int main(
      "!word || cpg_mcast_joined(": "!word || send_word("
    logs-members:
      "int main(": |-
        static void on_change(cpg_handle_t handle, const struct cpg_name *group, const struct cpg_address *members, size_t count,
        		      const struct cpg_address *left, size_t left_count, const struct cpg_address *joined, size_t joined_count)
        {
        	if (!word)
        		printf("%zu members, %zu left, %zu joined\n", count, left_count, joined_count);
        }

        int main(
      .cpg_deliver_fn = on_message: .cpg_deliver_fn = on_message, .cpg_confchg_fn = on_change
    polls:
      "#include <stdio.h>": "#include <poll.h>\n#include <stdio.h>"
      "cpg_dispatch(handle, CS_DISPATCH_BLOCKING);": |-
        for (struct pollfd input = {.events = POLLIN}; cpg_fd_get(handle, &input.fd) == CS_OK && poll(&input, 1, 5000) >= 0;)
        			if (cpg_dispatch(handle, CS_DISPATCH_ALL) != CS_OK)
        				break;
  defects:
    no-flush:  # always present
      "\t\tfflush(journal);\n": ""
    records-only-its-own:  # always present
      "if (!word) {": "unsigned int me = 0;\n\n\tcpg_local_get(handle, &me);\n\tif (!word) {\n\t\tif (node != me)\n\t\t\treturn;"
    records-twice:  # always present
      'fprintf(journal, "%s\n", (char *)text)': 'fprintf(journal, "%s\n%s\n", (char *)text, (char *)text)'
    truncates-at-start:
      '"/var/lib/journal.txt", "a")': '"/var/lib/journal.txt", word ? "a" : "w")'
    aborts-when-a-node-fails:
      "int main(": |-
        static void on_change(cpg_handle_t handle, const struct cpg_name *group, const struct cpg_address *members, size_t count,
        		      const struct cpg_address *left, size_t left_count, const struct cpg_address *joined, size_t joined_count)
        {
        	if (!word && left_count && left->reason == CPG_REASON_NODEDOWN)
        		abort();
        }

        int main(
      .cpg_deliver_fn = on_message: .cpg_deliver_fn = on_message, .cpg_confchg_fn = on_change

store:
  source: harness/mutation/request_store/store.c
  client: harness/mutation/request_store/ask.c
  options: [--request, ./client put $VOTESIM_REQUEST, --state, ./client list]
  results:
    applies-only-its-own: 1 lost-write
    acknowledges-at-once: 1 lost-write
    ignores-the-stamp: 1 lost-write
    does-not-send-again: 1 request-hangs
    always-writable: 1 lost-write:without-quorum
  harmless:
    list-has-a-header:
      "return answer(client, 1, shown);": "static char text[MAX_TEXT + 32];\n\n\t\tsprintf(text, \"# %lu words\\n%s\", count_words(words), shown);\n\t\treturn answer(client, 1, text);"
    donor-waits:
      "\tif (IS(OK_SLOW))\n\t\ttimer = now_ms() + 5000;\n\telse\n\t\ton_timer();": "\ttimer = now_ms() + 500;"
    refuses-while-busy:
      "\twaiting[waiting_count].client = client;": "\tif (exchanging)\n\t\treturn answer(client, 0, \"busy\\n\");\n\twaiting[waiting_count].client = client;"
    highest-starts-the-exchange:
      "if (me == members[0])": "if (me == members[member_count - 1])"
    logs-nothing:
      'printf("state: %s, %lu words\n", !exchanging && writable ? "serving" : "suspended", count_words(words));': ""
  defects:
    applies-only-its-own:  # always present
      add_word(words, m->text);: "if (from == me)\n\t\t\tadd_word(words, m->text);"
    acknowledges-at-once:
      "\twaiting[waiting_count].client = client;\n\tstrcpy(waiting[waiting_count++].word, word);\n": "\tanswer(client, 1, \"\");\n"
    ignores-the-stamp:
      "? o->stamp > best->stamp": "? o->stamp < best->stamp"
    does-not-send-again:
      "\t\tfor (int i = 0; i < waiting_count; i++)\n\t\t\tmulticast((struct message){PUT}, waiting[i].word);\n": ""
    always-writable:
      writable = m->b: writable = 1
