/*
 * All commands and options, as X macros. Option parsing, --help, shell completion and the option lists of votesim.1
 * are generated from these rows. The including file defines the macros that it needs.
 *
 * To add an option, add a row here and a `case OPTION_ID:` to the option handler of each of its commands. If it may
 * be given several times, add it to is_repeatable() of options.c.
 *
 * COMMAND  id, name, operands, its line in votesim --help, help text. Without the line, the command is unlisted;
 *          without both, the row is a second form of the same command.
 * GROUP    id of a command, a heading in votesim --help for the commands from that one on
 * OPTION   id, name, short option or 0, value, commands, help text (NULL: shared with the next row)
 * ALIAS    id of an option, another name that is accepted for it and never shown
 * TITLE    id, commands, a heading in --help for the options that follow
 *
 * value    NOTHING, TEXT("FILE"), NUMBER("N", min, max), THREADS or ONE_OF("this|that").
 *          MAYBE_TEXT("FILE") and MAYBE_NUMBER("N", min, max) are optional values, given as --name=VALUE.
 * commands RUN | PROBE, and so on. With UNLISTED, the option is left out of --help, completion and commands.md.
 */
#ifndef COMMAND
#define COMMAND(...)
#endif
#ifndef GROUP
#define GROUP(...)
#endif
#ifndef OPTION
#define OPTION(...)
#endif
#ifndef ALIAS
#define ALIAS(...)
#endif
#ifndef TITLE
#define TITLE(...)
#endif
/* clang-format off */

COMMAND(INIT, init, "[-- PROGRAM [ARG...]]", "observe your program; write votesim.yaml and a first scenario",
	"observe your program, and write votesim.yaml and a first scenario in tests/; without a program, for simulated "
	"clients; overwrites nothing")
COMMAND(TEST, test, "[SCENARIO...]", "run votesim.yaml: probe, the scenarios, and their coverage",
	"run the project of votesim.yaml: probe, the scenarios, and the thresholds of their coverage; with a SCENARIO, only "
	"those files and directories")
COMMAND(RUN, run, "SCENARIO...", "run scenarios, and check every callback and reply",
	"run scenarios (files, or directories of *.yaml) and check every callback and reply")
COMMAND(PROBE, probe, "[CONF] [-- PROGRAM [ARG...]]", "test your client program: does it cope with every event and error?",
	"test a client of libvotequorum, libquorum or libcpg: observe its calls, then put it through every situation, race, error and "
	"outage of corosync that it can meet; CONF is a corosync.conf, or a scenario or votesim.yaml, which may have the program and its properties (default: three nodes)")
COMMAND(COVERAGE, coverage, "INPUT...", "add up the coverage of several runs and of unit tests",
	"add up coverage, and check the sum against thresholds; each INPUT is a directory of --coverage or "
	"--votesim-coverage, or an lcov tracefile")
GROUP(CHECK, "Write and debug scenarios (see 'votesim help KEY' and 'man votesim'):")
COMMAND(CHECK, check, "FILE...", "validate scenarios or a corosync.conf, without running them",
	"validate scenarios, or check whether corosync starts with a corosync.conf; runs nothing")
COMMAND(LINT, lint, "SCENARIO...", "warn about suspicious scenarios",
	"warn about valid but suspicious scenarios, such as expectations that cannot fail; exit status 1 if there "
	"are warnings")
COMMAND(FMT, fmt, "SCENARIO...", "format scenario files",
	"format scenario files, keeping comments; '-' reads standard input and writes standard output")
COMMAND(NEW, new, "[CONF]", "generate a starter scenario, or scenarios that close coverage gaps",
	"generate starter scenarios for a corosync.conf. Without CONF: generate one scenario, with expectations "
	"taken from a run; interactive if no option is given")
COMMAND(RULES, rules, "[ID...]", "list the rules that are checked, each with its source",
	"list the rules that every run is checked against, each with its source, and the hazards and warnings; with "
	"an ID, show its details")
COMMAND(REPLAY, replay, "SCENARIO", "step through a run, forward and backward",
	"step through a run, forward and backward; reads commands from a prompt or a pipe ('help' lists them)")
COMMAND(SHRINK, shrink, "SCENARIO", "find the smallest scenario that still fails",
	"find the smallest scenario that still fails for the same reason")
COMMAND(EXEC, exec, "SCENARIO --node N -- PROGRAM [ARG...]", "run a scenario with your own program on one node",
	"run a scenario with your own program on one node")
GROUP(EXPLORE, "Search for failures, without writing scenarios:")
COMMAND(EXPLORE, explore, "CONF", "systematic: which failures does your corosync.conf survive?",
	"analyse how the cluster of a corosync.conf behaves under failures; for a scenario (*.yaml), list the rules "
	"that can be violated")
COMMAND(SERVICES, explore, "CONF --cib CIB", NULL, NULL)
COMMAND(SWARM, swarm, "[CONF]", "random, in seconds: run fault sequences and shrink the failures",
	"run random fault sequences and shrink the failures, on random clusters or on yours")
COMMAND(CAMPAIGN, campaign, "[CONF...]", "random, overnight: swarm on all cores or many machines, resumable",
	"overnight fuzzing, on all cores or on many machines; resumes after an interruption")
GROUP(DIAGNOSE, "Investigate a real cluster, or this installation (also 'votesim --version'):")
COMMAND(DIAGNOSE, diagnose, "LOG...|DIR", "explain from logs what happened to a cluster",
	"explain what happened to a cluster, and what would have prevented it, from logs or from a sosreport or "
	"crm_report directory; ID=LOG names the node that wrote a log")
COMMAND(RECORD, record, "LOG...", "build a scenario from corosync logs",
	"build a scenario from corosync logs, one per node; ID=LOG names the node that wrote a log")
COMMAND(EXPLAIN, explain, "SCENARIO --recording FILE", NULL,
	"find an order of events that gives exactly this recorded trace")
COMMAND(DOCTOR, doctor, "", "check which features work on this host",
	"check which features work on this host, and how to enable the others")
COMMAND(BENCH, bench, "changes", NULL, "measure how fast votesim simulates membership changes")

/* ---- runs ---- */

OPTION(NODE, "node", 0, TEXT("N"), EXEC, "the node to run the program on, by id or name")
OPTION(STEP, "step", 0, TEXT("K"), EXEC, "start the program at step K (default: when the node is ready)")
OPTION(WAIT, "wait", 0, NOTHING, EXEC, "keep the cluster running until the program exits, and return its status")
OPTION(USER, "user", 0, TEXT("NAME"), EXEC, "run the program as this user of the node (default: root)")
OPTION(ACTIVE, "active", 0, TEXT("TEXT"), PROBE,
	"the program starts to act when it prints a line with this text; it must stop when it loses quorum or corosync, and resume afterwards; may be repeated")
OPTION(INACTIVE, "inactive", 0, TEXT("TEXT"), PROBE, "it stops acting when it prints a line with this text, or exits; may be repeated")
OPTION(HOLDERS, "holders", 0, ONE_OF("one|all"), PROBE, "also run it on every node: so many instances of a quorate partition must hold the role of --active")
OPTION(AGREE, "agree", 0, TEXT("TEXT"), PROBE, "also run it on every node: the instances must agree on what follows this text in their last such line")
OPTION(AGREE_UNTIL, "agree-until", 0, TEXT("TEXT"), PROBE, "with --agree: compare only up to this text, to leave out a time stamp")
OPTION(REQUEST, "request", 0, TEXT("COMMAND"), PROBE, "also run it on every node, and send requests with this shell command: none may hang or keep failing; $VOTESIM_REQUEST is a unique word")
OPTION(STATE, "state", 0, TEXT("COMMAND"), PROBE, "this shell command prints an instance's state: the states must agree, and keep the word of each acknowledged request")
OPTION(SETUP, "setup", 0, TEXT("COMMAND"), PROBE, "with --request: run this shell command once, before the first request")
OPTION(DURABLE, "durable", 0, NOTHING, PROBE, "with --request and --state: each acknowledged write must survive a power loss of all nodes")
OPTION(CHECK_EXITS, "check-exits", 0, NOTHING, PROBE, "fail if it exits after a single CS_ERR_TRY_AGAIN, or with status 0 after an error")
OPTION(GRACE, "grace", 0, TEXT("DURATION"), PROBE, "how long it may take to notice a change, or to recover after a fault (default 60s)")
OPTION(PROBE_LOG, "log", 0, TEXT("FILE"), PROBE, "the lines that the program writes to this file are its output too; may be repeated")
OPTION(PROBE_OUTPUT, "output", 'o', TEXT("DIR"), PROBE, "also write every scenario, for votesim run --programs DIR")
OPTION(PROBE_FORCE, "force", 0, NOTHING, PROBE, "with -o: replace the scenarios that probe wrote there before")
OPTION(PROBE_ONLY, "only", 0, TEXT("NAME"), PROBE, "run only the scenario of this name; accepts * and ?")
OPTION(PROBE_STRICT, "strict", 0, NOTHING, PROBE,
	"also fail on the warnings preempted, misaligned and client-rule")
OPTION(BASELINE, "baseline", 0, TEXT("FILE"), PROBE,
	"accept the findings that FILE lists for each scenario, and fail for any other")
OPTION(BASELINE_UPDATE, "update", 0, NOTHING, PROBE, "with --baseline: accept the present findings, and write them to FILE")
OPTION(TEST_OUTPUT, "output", 'o', TEXT("DIR"), TEST, "write junit.xml, index.html and coverage/ to DIR (default: votesim-results)")
OPTION(TEST_UPDATE, "update", 0, NOTHING, TEST, "accept probe's findings in the baseline, and fill in the scenarios' expectations")
OPTION(COMMANDS, "command", 'c', TEXT("COMMANDS"), REPLAY, "run these commands, separated by ';', and exit")
OPTION(REPLAY_JSON, "json", 0, NOTHING, REPLAY, "print JSON, one object per line")
TITLE(COMMON, RUN, "Common options:")
OPTION(ONLY, "only", 0, TEXT("NAME"), TEST | RUN | EXEC | SHRINK | REPLAY,
	"select a scenario by name, or one run of its matrix as \"name [variant]\"; accepts * and ?; run accepts it "
	"several times")
OPTION(TAG, "tag", 0, TEXT("TAG"), RUN,
	"select the scenarios with this tag; accepts * and ?; may be repeated; with --only, a run must match both")
OPTION(SKIP_TAG, "skip-tag", 0, TEXT("TAG"), RUN, "leave out the scenarios with this tag; accepts * and ?; may be repeated")
OPTION(LIST, "list", 0, NOTHING, RUN, "print the selected runs, one per line, and run nothing; -v adds files and tags")
OPTION(FAIL_FAST, "fail-fast", 'x', NOTHING, TEST | RUN, "stop at the first run that fails")
OPTION(PROBE_FAIL_FAST, "fail-fast", 'x', NOTHING, PROBE, "stop at the first scenario with a finding that is not accepted")
OPTION(SHARD, "shard", 0, TEXT("K/N"), TEST | RUN | PROBE, "run only part K of N disjoint parts, for N parallel jobs")
OPTION(TWICE, "twice", 0, NOTHING, RUN, "run each scenario again, and fail at the first event that differs")
OPTION(STRICT, "strict", 0, NOTHING, RUN | EXEC,
	"also fail on the warnings preempted, misaligned and client-rule, and on runs that need another backend")
OPTION(JOBS, "jobs", 'j', THREADS, TEST | RUN | PROBE | LINT, "run N scenarios in parallel (default 1, for test and probe auto: one per core)")
OPTION(QUIET, "quiet", 'q', NOTHING, TEST | RUN | PROBE, "print only failures and the summary")
OPTION(VERBOSE, "verbose", 'v', NOTHING, TEST | RUN | PROBE | EXEC, "print each run as a table: rings, quorum, callbacks")
OPTION(UPDATE, "update", 0, NOTHING, RUN,
	"fill in empty expectations and correct wrong ones in the files, print the diff, and run them")
OPTION(WATCH, "watch", 0, NOTHING, RUN, "run again whenever a file changes")
TITLE(ORDER, RUN, "Order of events:")
OPTION(SEED, "seed", 0, TEXT("N"), RUN | EXEC | SHRINK | REPLAY,
	"randomise the order of events; the same number or text always gives the same order")
OPTION(RUN_SEEDS, "seeds", 0, TEXT("A..B"), TEST | RUN, "run each scenario once for each of these seeds: 1..100, or 3,7,20..25")
OPTION(SUM_OUTPUT, "output", 'o', TEXT("DIR"), COVERAGE, "write the sum to DIR: the same files as --coverage writes")
OPTION(SUM_QUIET, "quiet", 'q', NOTHING, COVERAGE, "print only the leading figures")
OPTION(SUM_VERBOSE, "verbose", 'v', NOTHING, COVERAGE, "print all figures")
TITLE(REPORTS, RUN | PROBE, "Reports (missing directories are created):")
OPTION(JUNIT, "junit", 0, TEXT("FILE"), RUN | PROBE | COVERAGE, NULL)
OPTION(JSON, "json", 0, TEXT("FILE"), RUN | PROBE, NULL)
OPTION(TAP, "tap", 0, TEXT("FILE"), RUN | PROBE, NULL)
OPTION(MARKDOWN, "markdown", 0, TEXT("FILE"), RUN | PROBE | COVERAGE, "write the results in this format ('-': standard output)")
OPTION(GITHUB, "github", 0, TEXT("FILE"), RUN | PROBE | COVERAGE, NULL)
OPTION(GITLAB, "gitlab", 0, TEXT("FILE"), RUN | PROBE | COVERAGE,
	"write failures as annotations of source or scenario lines: GitHub workflow commands, or a GitLab code quality "
	"report")
OPTION(REPORT, "report", 0, TEXT("DIR"), RUN | PROBE,
	"write an HTML report to DIR/index.html: failures, a diagram of each run, and each node's state over time")
OPTION(TRACE, "trace", 0, TEXT("FILE"), RUN | PROBE | EXEC,
	"write the trace, one JSON object per line ('-': standard output)")
OPTION(TRACE_ALL, "trace-all", 0, NOTHING, RUN | PROBE, "trace every event, not only what clients see")
TITLE(COVERAGE, RUN | PROBE, "Coverage:")
OPTION(COVERAGE, "coverage", 0, TEXT("DIR"), RUN | PROBE,
	"write DIR/coverage.html and .json: what your scenarios cover, and commands that generate the missing "
	"scenarios; also the lines and branches of an instrumented corosync or program")
OPTION(COVERAGE_MIN, "coverage-min", 0, TEXT("KIND=PERCENT|FILE"), RUN | PROBE | COVERAGE,
	"fail if coverage is lower; kinds: lines, branches, functions, program, flags, CURRENT, CHANGES, CHANGES_ONLY, rules, ...")
OPTION(COVERAGE_EXCLUDE, "coverage-exclude", 0, TEXT("PATTERN"), RUN | PROBE | EXEC | EXPLORE | SWARM | CAMPAIGN | COVERAGE,
	"leave out the sources whose path in the coverage report matches, such as 'third_party/*'; may be repeated")
TITLE(REAL, RUN, "Real corosync and real programs:")
OPTION(REAL_CORE, "real-core", 0, MAYBE_TEXT("PROGRAM"), RUN | REPLAY | SHRINK | EXPLORE | SWARM | CAMPAIGN | BENCH,
	"run corosync's own votequorum on every simulated node, under all rules: the installed one, or your own build")
OPTION(REAL, "real", 0, MAYBE_TEXT("PROGRAM"), RUN | EXEC | REPLAY,
	"run the real corosync on every node, in virtual time: the installed one, or your own build")
OPTION(SWARM_REAL, "real", 0, MAYBE_TEXT("PROGRAM"), SWARM,
	"use the real corosync: 300 runs on random clusters or yours, or 100 with faults between a scenario's steps")
OPTION(AGAINST, "against", 0, TEXT("PROGRAM"), RUN | EXPLORE | SWARM,
	"with --real-core, or --real of run and swarm: also run this changed build of corosync, and report what has changed")
OPTION(SWARM_VERBOSE, "verbose", 'v', NOTHING, SWARM, "with --against: also list what is unchanged")
OPTION(MARGIN, "margin", 0, TEXT("DURATION"), RUN,
	"with --against: fail a run if the time of an event differs by more than this (default 1s)")
OPTION(SHRINK_REAL, "real", 0, MAYBE_TEXT("PROGRAM"), SHRINK,
	"use the real corosync, for a scenario that fails with run --real")
OPTION(EXPLORE_REAL, "real", 0, MAYBE_TEXT("PROGRAM"), EXPLORE,
	"use the real corosync: crash each node after each packet of a membership change")
OPTION(EXPLORE_STEP, "step", 0, TEXT("K"), EXPLORE,
	"with --real: explore only step K (default: every step that changes the cluster)")
OPTION(PROGRAMS, "programs", 0, NOTHING, RUN | REPLAY | SHRINK | EXPLORE,
	"start the real programs that scenarios name, on virtual nodes on this host")
OPTION(PACEMAKER, "pacemaker", 0, TEXT("DIR"), RUN | EXEC | REPLAY | SHRINK | SERVICES,
	"use the Pacemaker packages unpacked in this directory instead of the host's")
OPTION(TIME, "time", 0, TEXT("still|running"), RUN | EXEC | REPLAY | SHRINK | SWARM | CAMPAIGN,
	"whether virtual time stops (still, the default) or advances (running) while real programs compute")
OPTION(SPEED, "speed", 0, TEXT("N"), RUN | EXEC | REPLAY | SHRINK | SWARM | CAMPAIGN,
	"move virtual time at N times real time, to watch a run or use interactive programs")
OPTION(PREEMPT, "preempt", 0, NOTHING, RUN | EXEC | REPLAY | SHRINK | SWARM,
	"let the seed switch the threads and processes of real programs at any system call, to find races")
OPTION(RECORDING, "record", 0, TEXT("FILE"), RUN | EXEC,
	"record everything that the real programs do, for votesim replay FILE")
OPTION(KEEP, "keep", 0, TEXT("DIR"), RUN | EXEC,
	"keep the files that real programs write on each node, in DIR/NODE")
OPTION(CODE_COVERAGE, "coverage", 0, TEXT("DIR"), EXEC | EXPLORE | SWARM | CAMPAIGN,
	"write the line and branch coverage of an instrumented corosync or program to DIR, as HTML and Cobertura")
OPTION(SHARE, "share", 0, TEXT("DIR"), RUN | EXEC | REPLAY | SHRINK | EXPLORE | SWARM | CAMPAIGN,
	"let all nodes write to this host directory; may be repeated")

/* ---- files ---- */

OPTION(CHECK_JSON, "json", 0, NOTHING, CHECK, "print the parsed files, one JSON object per line")
OPTION(CHECK_COROSYNC, "corosync", 0, TEXT("VERSION"), CHECK, "check for 3.1.7, 3.1.9, 3.1.10 or 3.2.0")
OPTION(LINT_JSON, "json", 0, NOTHING, LINT, "print one JSON object per line")
OPTION(LINT_GITHUB, "github", 0, MAYBE_TEXT("FILE"), CHECK | LINT,
	"also write errors and warnings as GitHub annotations (default: to standard output)")
OPTION(LINT_GITLAB, "gitlab", 0, TEXT("FILE"), CHECK | LINT,
	"also write them as a GitLab code quality report ('-': standard output)")
OPTION(RULES_JSON, "json", 0, NOTHING, RULES, "print one JSON object per line")
OPTION(IGNORE, "ignore", 0, TEXT("ID"), LINT, "suppress the warnings with this id")
OPTION(FMT_CHECK, "check", 0, NOTHING, FMT,
	"only list the files that would change; exit status 1 if there are any")
OPTION(DIFF, "diff", 0, NOTHING, FMT, "only show what would change")

/* ---- new scenarios ---- */

OPTION(SKETCH_NODES, "nodes", 0, NUMBER("N", 1, SKETCH_NODES_MAX), NEW, "number of nodes (default 3)")
OPTION(FEATURE, "feature", 0, TEXT("FEATURE"), NEW,
	"one of none, two_node, wait_for_all, auto_tie_breaker, last_man_standing, allow_downscale or device")
OPTION(FAULT, "fault", 0, TEXT("FAULT"), NEW,
	"one of crash, stop, partition, pause, power or server; repeat it for a sequence of faults")
OPTION(CLIENT, "client", 0, NOTHING, NEW, NULL)
OPTION(NO_CLIENT, "no-client", 0, NOTHING, NEW, "include a tracking client on node 1 (default), or not")
OPTION(FLAGS, "flags", 0, TEXT("FLAG,..."), NEW, "the client's tracking flags: CURRENT, CHANGES, CHANGES_ONLY")
OPTION(LIVE, "live", 0, NOTHING, RECORD, "follow this host's corosync until interrupted, instead of reading logs")
OPTION(SECONDS, "seconds", 0, NUMBER("N", 1, 31536000), RECORD, "with --live: stop after N seconds")
OPTION(CONF, "conf", 0, TEXT("FILE"), RECORD, "the cluster's corosync.conf; repeat it for each reload")
OPTION(DIAGNOSE_CONF, "conf", 0, TEXT("FILE"), DIAGNOSE, "the cluster's corosync.conf, for its names and timeouts")
OPTION(DIAGNOSE_FORMAT, "format", 0, ONE_OF("text|json"), DIAGNOSE, "print the diagnosis as text, or as JSON")
OPTION(NAME, "name", 0, TEXT("NAME"), NEW | RECORD, "the name of the scenario")
OPTION(OUTPUT, "output", 'o', TEXT("FILE"), NEW | RECORD | SHRINK, "write the scenario to this file")
OPTION(FORCE, "force", 0, NOTHING, NEW | RECORD | SHRINK, "overwrite an existing scenario")
TITLE(CELLS, NEW, "To fill a coverage gap (the coverage report shows the full command):")
OPTION(BEHAVIOUR, "behaviour", 0, TEXT("NAME"), NEW,
	"exercise this documented behaviour of the tracking flags; 'all' or a list such as a,b,c writes one file for each into the directory of -o")
OPTION(EVENT, "event", 0, TEXT("EVENT"), NEW, NULL)
OPTION(DISPATCH, "dispatch", 0, TEXT("TYPE"), NEW, "a tracking client sees this event (see --feature, --flags)")
OPTION(CALL, "call", 0, TEXT("CALL"), NEW, NULL)
OPTION(ERROR, "error", 0, TEXT("ERROR"), NEW, "this library call returns this error")
OPTION(CELL_CHECK, "check", 0, TEXT("CHECK"), NEW, NULL)
OPTION(STAGE, "stage", 0, TEXT("start|reload|running"), NEW, "this configuration check fails at this stage")
OPTION(CELL_RULE, "rule", 0, TEXT("ID"), NEW, "exercise this rule")
OPTION(ROW, "row", 0, TEXT("N"), NEW, "a regression from corosync's history")
OPTION(NOTIFICATION, "notification", 0, TEXT("KIND"), NEW, NULL)
OPTION(MODEL, "model", 0, TEXT("0|1"), NEW, "a libquorum client gets this callback or reply")
OPTION(DEVICE, "device", 0, TEXT("EVENT"), NEW, NULL)
OPTION(ALGORITHM, "algorithm", 0, TEXT("ffsplit|lms|2nodelms|test"), NEW, "this quorum device event occurs")

/* ---- searches ---- */

OPTION(COMPARE, "compare", 0, TEXT("CONF"), EXPLORE, "report the differences from another configuration")
OPTION(COROSYNC, "corosync", 0, TEXT("VERSION"), RECORD | EXPLORE | SERVICES | SWARM | CAMPAIGN,
	"parse corosync.conf as this version of corosync does")
OPTION(FOR, "for", 0, TEXT("proxmox|pacemaker|none"), EXPLORE,
	"what runs on the cluster (default: detected from the file)")
OPTION(PAGE, "report", 0, TEXT("DIR"), EXPLORE | SERVICES | DIAGNOSE,
	"write the report as a self-contained HTML file in DIR")
OPTION(FORMAT, "format", 0, ONE_OF("page|list|json"), EXPLORE | SERVICES,
	"the report as text (page), a list of violated rules, or the report as JSON")
OPTION(EXPLORE_VERBOSE, "verbose", 'v', NOTHING, EXPLORE | SERVICES, "print the whole report, also in a terminal")
OPTION(EXAMPLES, "examples", 0, NUMBER("N", 0, UINT32_MAX), EXPLORE,
	"show at most N examples of each failure mode (default 6, 0: all)")
OPTION(DEPTH, "depth", 'd', NUMBER("N", 1, EXPLORE_DEPTH_MAX), EXPLORE | SERVICES,
	"try all sequences of up to N events (default: as many as take a few seconds; for a list: 4)")
OPTION(RUNS, "runs", 0, NUMBER("N", 1, 1000000000000), SWARM, "run N fault sequences (default 20000)")
OPTION(FIRST, "first", 0, NUMBER("K", 0, 1000000000000), SWARM, "start at run number K")
OPTION(ONE_RUN, "run", 0, TEXT("K"), SWARM, "repeat only the run with this number or name")
OPTION(LEARN, "learn", 0, MAYBE_TEXT("FILE"), SWARM,
	"guided search: extend the runs that reached new states; FILE holds the findings of earlier runs")
OPTION(CAMPAIGN_REAL, "real", 0, MAYBE_TEXT("PROGRAM"), CAMPAIGN,
	"use the real corosync: inject faults between the steps of a scenario, or into your cluster")
OPTION(CAMPAIGN_PROGRAMS, "programs", 0, NOTHING, CAMPAIGN,
	"for a scenario with real programs: keep its steps and inject random faults between them")
OPTION(CAMPAIGN_RUNS, "runs", 0, NUMBER("N", 1, 1000000000000), CAMPAIGN, "stop after N runs in total")
OPTION(CAMPAIGN_FOR, "for", 0, TEXT("TIME"), CAMPAIGN,
	"stop after this time, such as 8h or 30m; a resumed campaign runs for the remainder")
OPTION(SCHEDULER, "scheduler", 0, TEXT("ADDRESS"), CAMPAIGN,
	"run on the workers of this Dask scheduler (tls://HOST:8786) instead of this host")
OPTION(CAMPAIGN_FOLDER, "output", 'o', TEXT("DIR"), CAMPAIGN,
	"directory for the results and the report (default: campaign)")
OPTION(CAMPAIGN_JOBS, "jobs", 'j', THREADS, CAMPAIGN, "number of parallel runs on this host (default: all cores)")
OPTION(SWARM_SEED, "seed", 0, TEXT("N"), SWARM | CAMPAIGN, "random seed, a number or any text (default 0)")
OPTION(SWARM_NODES, "nodes", 0, TEXT("N|A..B"), SWARM | CAMPAIGN, "size of the random clusters (default 2..5)")
OPTION(EVENTS, "events", 0, NUMBER("N", 1, DRAW_EVENTS_MAX), SWARM | CAMPAIGN,
	"at most N faults and calls per run (default 8)")
OPTION(NO_ADMINISTRATOR, "no-administrator", 0, NOTHING, SWARM | CAMPAIGN,
	"no administrative operations: reloads, setvotes, setexpected and the like")
OPTION(KNOWN, "known", 0, TEXT("ID"), RUN | PROBE | EXPLORE | SWARM | CAMPAIGN,
	"this rule, known defect, warning or hazard is listed but does not fail; may be repeated. RULE:PLACE: one finding of probe. reference-model: every difference from that model")
OPTION(OUTPUT_FOLDER, "output", 'o', TEXT("DIR"), EXPLORE | SWARM, "write a scenario for each finding")
OPTION(SEARCH_JOBS, "jobs", 'j', THREADS, EXPLORE | SERVICES | SWARM, "use N threads (default 1; auto: one per core)")
OPTION(AROUND_PROGRAMS, "programs", 0, NOTHING, SWARM,
	"for a scenario with real programs: 100 runs that keep its steps and inject random faults between them")
OPTION(SWARM_FORMAT, "format", 0, ONE_OF("text|json"), SWARM,
	"print the result as text, or as JSON that includes every scenario")
OPTION(FINDINGS, "findings", 0, TEXT("FILE"), SWARM,
	"save the findings to FILE instead of printing them; votesim campaign merges such files")
OPTION(LOAD, "load", 0, TEXT("FILE"), SWARM,
	"run nothing; print the findings in FILE, one or more concatenated --findings files; may be repeated")
OPTION(AROUND_CIB, "cib", 0, TEXT("CIB"), SWARM | CAMPAIGN,
	"with a corosync.conf: run Pacemaker with stub agents for this CIB, and report resources that run twice or "
	"do not recover")
OPTION(STATES, "states", 0, NUMBER("N", 1, 1000000000), EXPLORE, "keep at most N states (default 2000000)")
OPTION(MEMORY, "memory", 0, NUMBER("MIB", 64, 16777216), EXPLORE, "keep as many states as fit in MIB mebibytes")
OPTION(INTERLEAVINGS, "interleavings", 0, MAYBE_NUMBER("RUNS", 1, 100000000), EXPLORE,
	"also try other message orders, with at most RUNS runs per event (default 1000)")
TITLE(LIST, EXPLORE, "Only with --format list:")
OPTION(STATS, "stats", 0, TEXT("FILE"), EXPLORE | UNLISTED, "write search statistics as JSON")
OPTION(RESUME, "resume", 0, TEXT("FILE"), EXPLORE, "checkpoint the search to this file, and resume from it")
OPTION(ADMIN, "admin", 0, NOTHING, EXPLORE, "also try administrative operations")
OPTION(EXACT, "exact", 0, NOTHING, EXPLORE | UNLISTED, "do not merge states that behave identically")
OPTION(RUN_ALL, "run-all", 0, NOTHING, EXPLORE | UNLISTED, "simulate every event, even if its result is known")
OPTION(SYMMETRY, "symmetry", 0, NOTHING, EXPLORE, "treat equal nodes as interchangeable")
TITLE(SERVICES, SERVICES, "How failures affect Pacemaker resources:")
OPTION(CIB, "cib", 0, TEXT("CIB"), SERVICES,
	"analyse the resources of this CIB; also accepts -j (default: all cores), --depth 1|2, "
	"--format page|json, --report and --corosync")
OPTION(TRY, "try", 0, TEXT("WHAT"), SERVICES,
	"also show the effect of a change: fencing, 'property NAME=VALUE', 'clear RESOURCE' or 'delay NODE=SECONDS'")
OPTION(SEEDS, "seeds", 0, NUMBER("N", 1, 100), SERVICES, "run each failure N times (default 3)")
OPTION(SAVE, "save", 0, TEXT("DIR"), SERVICES, "write a regression scenario for each problem")
OPTION(DURATIONS, "durations", 0, TEXT("FILE"), SERVICES, "how long your resources take to start and stop")
OPTION(FENCING_NETWORK, "fencing-network", 0, ONE_OF("own|same"), SERVICES,
	"with 'same', a partition also cuts off the fencing devices")
OPTION(SHRINK_RULE, "rule", 0, TEXT("ID"), SHRINK, "shrink only violations of this rule")
OPTION(EXPLAINED, "recording", 0, TEXT("FILE"), EXPLAIN, "the recording, in trace format")
OPTION(EXPLAIN_STATES, "states", 0, NUMBER("N", 1, 1000000000), EXPLAIN, "give up after N states (default 500000)")
OPTION(EXPLAIN_MEMORY, "memory", 0, NUMBER("MIB", 64, 16777216), EXPLAIN,
	"give up beyond MIB mebibytes (default 1024)")
OPTION(BENCH_NODES, "nodes", 0, NUMBER("N", 2, 4096), BENCH, "number of nodes (default 3)")
OPTION(CHANGES, "changes", 0, NUMBER("N", 1, 1000000), BENCH, "number of membership changes (default 20000)")
OPTION(NO_CHECKS, "no-checks", 0, NOTHING, BENCH, "disable the checker")

/* ---- names that the manual of 1.6.0 shows ---- */

ALIAS(BEHAVIOUR, "behavior")
ALIAS(NOTIFICATION, "news")
ALIAS(EXAMPLES, "ways")
ALIAS(LOAD, "tell")

/* clang-format on */
#undef COMMAND
#undef GROUP
#undef OPTION
#undef ALIAS
#undef TITLE
