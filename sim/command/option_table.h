/*
 * Every command, and every option with all that is known of it. The reading of options, --help, completion in shells
 * and the lists of votesim.1 are made of these rows. Who includes this file defines what becomes of a row.
 *
 * A new option is a row here, and a `case OPTION_ID:` where its commands take their options.
 *
 * COMMAND  id, name, what it takes, what --help says (NULL: it is another way to use the command of this name)
 * OPTION   id, name, letter or 0, its value, the release that it came with, its commands, what --help says
 * TITLE    id, its commands, a line of --help above the options that follow
 *
 * value     NOTHING, TEXT("FILE"), NUMBER("N", lowest, highest), THREADS or ONE_OF("this|that").
 *           MAYBE_TEXT("FILE") and MAYBE_NUMBER("N", lowest, highest) may be left out, and are given as --name=VALUE.
 * release   1 to 3, or 4 for the next one. What was short for an option of an older release stays short for it.
 * words     NULL: those of the next row are for both.
 */
#ifndef COMMAND
#define COMMAND(...)
#endif
#ifndef OPTION
#define OPTION(...)
#endif
#ifndef TITLE
#define TITLE(...)
#endif
/* clang-format off */

COMMAND(RUN, run, "SCENARIO...",
	"run scenarios (files, or folders of *.yaml), and judge every callback and every answer")
COMMAND(EXEC, exec, "SCENARIO --node N -- PROGRAM [ARG...]", "play the scenario with a program of yours on a node")
COMMAND(CHECK, check, "FILE...",
	"check files and run nothing: is the scenario valid, does corosync start with the corosync.conf?")
COMMAND(LINT, lint, "SCENARIO...",
	"warn of what is legal but likely wrong, such as expectations that cannot fail; exit status 1 if there are "
	"warnings")
COMMAND(FMT, fmt, "SCENARIO...",
	"give scenario files a uniform layout, and keep comments; '-': from standard input to standard output")
COMMAND(NEW, new, "[CONF]",
	"write first scenarios for the cluster of a corosync.conf. Without CONF: write a first scenario, whose "
	"expectations are what a run shows; without options, too, ask at the terminal")
COMMAND(RECORD, record, "LOG...",
	"make a scenario from corosync's logs, one of each node; ID=LOG names the node of a log")
COMMAND(EXPLORE, explore, "CONF",
	"show what failures do to the cluster of a corosync.conf; with a scenario (*.yaml): list the rules that can"
	" be broken")
COMMAND(SERVICES, explore, "CONF --cib CIB", NULL)
COMMAND(SWARM, swarm, "[CONF]",
	"play random stories of failures and client calls, on random clusters or yours; make findings small")
COMMAND(CAMPAIGN, campaign, "[CONF...]",
	"play random stories for a night, on all cores or on many machines; stopped, it goes on where it was")
COMMAND(SHRINK, shrink, "SCENARIO", "find the smallest scenario that still fails for the same reason")
COMMAND(EXPLAIN, explain, "SCENARIO --recording FILE",
	"find an order of events that gives exactly this recorded trace")
COMMAND(REPLAY, replay, "SCENARIO",
	"go through a run, forward and back; commands come from a prompt or a pipe, 'help' lists them")
COMMAND(DOCTOR, doctor, "", "try what works on this machine, and say what allows the rest")
COMMAND(BENCH, bench, "changes", "measure how fast votesim simulates changes of membership")

/* ---- runs ---- */

OPTION(NODE, "node", 0, TEXT("N"), 2, EXEC, "the node that the program runs on: its id or its name")
OPTION(STEP, "step", 0, TEXT("K"), 2, EXEC, "start the program with step K (default: when the node is ready)")
OPTION(WAIT, "wait", 0, NOTHING, 4, EXEC, "keep the cluster running until the program exits, and return its status")
OPTION(USER, "user", 0, TEXT("NAME"), 3, EXEC, "run it as this user of the node, not as root")
OPTION(COMMANDS, "command", 'c', TEXT("COMMANDS"), 1, REPLAY, "do these commands instead, separated by ';'")
OPTION(REPLAY_JSON, "json", 0, NOTHING, 1, REPLAY, "answer in JSON, one object a line")
OPTION(SEED, "seed", 0, TEXT("N"), 1, RUN | EXEC | SHRINK | REPLAY,
	"play another order of events; the same number or text always gives the same order")
OPTION(RUN_SEEDS, "seeds", 0, TEXT("A..B"), 4, RUN, "run each scenario once for each of these seeds: 1..100, or 3,7,20..25")
OPTION(STRICT, "strict", 0, NOTHING, 4, RUN | EXEC, "fail on a warning, on a hazard that the scenario does not expect, and when a run is left out")
OPTION(TRACE, "trace", 0, TEXT("FILE"), 1, RUN | EXEC,
	"write the trace, one JSON object a line ('-': to standard output)")
OPTION(TRACE_ALL, "trace-all", 0, NOTHING, 1, RUN, "with every event, not only what clients see")
OPTION(JUNIT, "junit", 0, TEXT("FILE"), 1, RUN, NULL)
OPTION(JSON, "json", 0, TEXT("FILE"), 1, RUN, NULL)
OPTION(TAP, "tap", 0, TEXT("FILE"), 1, RUN, NULL)
OPTION(MARKDOWN, "markdown", 0, TEXT("FILE"), 1, RUN, "write the verdicts in this format ('-': to standard output)")
OPTION(GITHUB, "github", 0, TEXT("FILE"), 1, RUN, NULL)
OPTION(GITLAB, "gitlab", 0, TEXT("FILE"), 1, RUN,
	"write failures for display beside the lines of the scenario: GitHub's commands, GitLab's code quality "
	"report")
OPTION(REPORT, "report", 0, TEXT("DIR"), 1, RUN,
	"write DIR/index.html, a page with the failures, a diagram of each run, and each node at any moment")
OPTION(COVERAGE, "coverage", 0, TEXT("DIR"), 1, RUN,
	"write DIR/coverage.html and .json: what your scenarios try and what they do not try yet, with commands "
	"that write the missing scenarios")
OPTION(COVERAGE_MIN, "coverage-min", 0, TEXT("KIND=PERCENT|FILE"), 1, RUN,
	"fail if less is covered; kinds: failures, tracking, pairs, rules, errors, configuration, history, ...")
OPTION(ONLY, "only", 0, TEXT("NAME"), 1, RUN | EXEC | SHRINK | REPLAY,
	"run only the scenario of this name, or one run of its matrix: \"name [variant]\"; takes * and ?; for run, may be "
	"given several times")
OPTION(JOBS, "jobs", 'j', THREADS, 1, RUN | LINT, "run N scenarios at a time (default 1)")
OPTION(QUIET, "quiet", 'q', NOTHING, 1, RUN, "print only failures and the summary")
OPTION(VERBOSE, "verbose", 'v', NOTHING, 1, RUN | EXEC, "draw each run as a table: rings, quorum, callbacks")
OPTION(WATCH, "watch", 0, NOTHING, 1, RUN, "run again whenever a file changes")
OPTION(REAL, "real", 0, MAYBE_TEXT("PROGRAM"), 3, RUN | EXEC | REPLAY,
	"run the real corosync on every node, in virtual time: the installed one, or a build of yours")
OPTION(SWARM_REAL, "real", 0, MAYBE_TEXT("PROGRAM"), 3, SWARM,
	"with the real corosync on every node: 100 runs with failures around the steps of a scenario, or on your cluster")
OPTION(AGAINST, "against", 0, TEXT("PROGRAM"), 3, RUN,
	"with --real: play each run with this build of corosync, too, and show which come out otherwise")
OPTION(SHRINK_REAL, "real", 0, MAYBE_TEXT("PROGRAM"), 3, SHRINK,
	"with the real corosync on every node, as the scenario was run")
OPTION(EXPLORE_REAL, "real", 0, MAYBE_TEXT("PROGRAM"), 3, EXPLORE,
	"with the real corosync on every node: let each die after each single packet of a change")
OPTION(EXPLORE_STEP, "step", 0, TEXT("K"), 3, EXPLORE, "with --real: only in step K (default: in all that change the cluster)")
OPTION(PROGRAMS, "programs", 0, NOTHING, 2, RUN | REPLAY | SHRINK | EXPLORE,
	"start the real programs that scenarios name, on virtual nodes of this machine")
OPTION(PACEMAKER, "pacemaker", 0, TEXT("DIR"), 3, RUN | EXEC | REPLAY | SHRINK | SERVICES,
	"with the Pacemaker of this folder, where its packages are unpacked, instead of this machine's")
OPTION(TIME, "time", 0, TEXT("still|running"), 2, RUN | EXEC | REPLAY | SHRINK | SWARM | CAMPAIGN,
	"while real programs compute, their clock stands (default) or goes on")
OPTION(SPEED, "speed", 0, TEXT("N"), 2, RUN | EXEC | REPLAY | SHRINK | SWARM | CAMPAIGN,
	"their clock is the machine's, and N times as fast while all of them wait")
OPTION(RECORDING, "record", 0, TEXT("FILE"), 3, RUN | EXEC,
	"keep all that real programs did, for votesim replay FILE")
OPTION(KEEP, "keep", 0, TEXT("DIR"), 3, RUN | EXEC, "keep the files that they wrote on each node, in DIR/NODE")
OPTION(SHARE, "share", 0, TEXT("DIR"), 4, RUN | EXEC | REPLAY | SHRINK | EXPLORE | SWARM | CAMPAIGN,
	"let all nodes write through to this directory of the host; may be given several times")

/* ---- files ---- */

OPTION(CHECK_JSON, "json", 0, NOTHING, 2, CHECK, "print what was read, one JSON object a line")
OPTION(CHECK_COROSYNC, "corosync", 0, TEXT("VERSION"), 2, CHECK, "check for 3.1.7, 3.1.9, 3.1.10 or next")
OPTION(LINT_JSON, "json", 0, NOTHING, 1, LINT, "print one JSON object a line")
OPTION(IGNORE, "ignore", 0, TEXT("ID"), 1, LINT, "leave out warnings of this id")
OPTION(FMT_CHECK, "check", 0, NOTHING, 1, FMT,
	"write nothing, list the files that would change; exit status 1 if there are any")
OPTION(DIFF, "diff", 0, NOTHING, 1, FMT, "write nothing, show what would change")

/* ---- new scenarios ---- */

OPTION(SKETCH_NODES, "nodes", 0, NUMBER("N", 1, SKETCH_NODES_MAX), 1, NEW, "how many nodes (default 3)")
OPTION(FEATURE, "feature", 0, TEXT("FEATURE"), 1, NEW,
	"none, two_node, wait_for_all, auto_tie_breaker, last_man_standing, allow_downscale or device")
OPTION(FAULT, "fault", 0, TEXT("FAULT"), 1, NEW,
	"crash, stop, partition, pause, power or server; may be given several times: one after the other")
OPTION(CLIENT, "client", 0, NOTHING, 1, NEW, NULL)
OPTION(NO_CLIENT, "no-client", 0, NOTHING, 1, NEW, "with a client on node 1 that subscribes (default), or without")
OPTION(FLAGS, "flags", 0, TEXT("FLAG,..."), 1, NEW, "flags of the client: CURRENT, CHANGES, CHANGES_ONLY")
OPTION(LIVE, "live", 0, NOTHING, 1, RECORD,
	"instead of logs, follow the corosync of this machine until you interrupt votesim")
OPTION(SECONDS, "seconds", 0, NUMBER("N", 1, 31536000), 1, RECORD, "with --live: end after N seconds")
OPTION(CONF, "conf", 0, TEXT("FILE"), 1, RECORD,
	"the corosync.conf of the cluster; give it once more for each reload")
OPTION(NAME, "name", 0, TEXT("NAME"), 1, NEW | RECORD, "the name of the scenario")
OPTION(OUTPUT, "output", 'o', TEXT("FILE"), 1, NEW | RECORD | SHRINK, "write the scenario to this file")
OPTION(FORCE, "force", 0, NOTHING, 1, NEW | RECORD, "write over a file that exists")
TITLE(CELLS, NEW, "To fill a gap in coverage; the coverage page of votesim run shows these commands:")
OPTION(EVENT, "event", 0, TEXT("EVENT"), 1, NEW, NULL)
OPTION(DISPATCH, "dispatch", 0, TEXT("TYPE"), 1, NEW, "a tracker meets this (see --feature, --flags)")
OPTION(CALL, "call", 0, TEXT("CALL"), 1, NEW, NULL)
OPTION(ERROR, "error", 0, TEXT("ERROR"), 1, NEW, "a call gets this answer")
OPTION(CELL_CHECK, "check", 0, TEXT("CHECK"), 1, NEW, NULL)
OPTION(STAGE, "stage", 0, TEXT("start|reload|running"), 1, NEW, "a check of the configuration fails")
OPTION(CELL_RULE, "rule", 0, TEXT("ID"), 1, NEW, "a rule is put to the test")
OPTION(ROW, "row", 0, TEXT("N"), 1, NEW, "a defect that corosync had")
OPTION(NEWS, "news", 0, TEXT("NEWS"), 2, NEW, NULL)
OPTION(MODEL, "model", 0, TEXT("0|1"), 2, NEW, "a client of libquorum is told this")
OPTION(DEVICE, "device", 0, TEXT("EVENT"), 2, NEW, NULL)
OPTION(ALGORITHM, "algorithm", 0, TEXT("ffsplit|lms|2nodelms|test"), 2, NEW, "this happens to quorum devices")

/* ---- searches ---- */

OPTION(COMPARE, "compare", 0, TEXT("CONF"), 1, EXPLORE, "show what changes with another configuration")
OPTION(COROSYNC, "corosync", 0, TEXT("VERSION"), 2, RECORD | EXPLORE | SERVICES | SWARM | CAMPAIGN,
	"read corosync.conf as this version does")
OPTION(FOR, "for", 0, TEXT("proxmox|pacemaker|none"), 3, EXPLORE,
	"what runs on the cluster (default: as the file shows)")
OPTION(PAGE, "report", 0, TEXT("DIR"), 3, EXPLORE | SERVICES, "write the page for browsers, to send to others")
OPTION(FORMAT, "format", 0, ONE_OF("page|list|json"), 1, EXPLORE | SERVICES,
	"a page, a list of broken rules, or the page as JSON")
OPTION(WAYS, "ways", 0, NUMBER("N", 0, UINT32_MAX), 1, EXPLORE, "at most N ways of each kind (default 6, 0: all)")
OPTION(DEPTH, "depth", 'd', NUMBER("N", 1, EXPLORE_DEPTH_MAX), 1, EXPLORE | SERVICES,
	"try all sequences of up to N events (default: as many as some seconds allow; for a list: 4)")
OPTION(RUNS, "runs", 0, NUMBER("N", 1, 1000000000000), 1, SWARM, "play N stories (default 20000)")
OPTION(FIRST, "first", 0, NUMBER("K", 0, 1000000000000), 1, SWARM, "begin with story number K")
OPTION(ONE_RUN, "run", 0, TEXT("K"), 1, SWARM, "play only the story of this number or name")
OPTION(LEARN, "learn", 0, MAYBE_TEXT("FILE"), 3, SWARM,
	"go on from where stories showed something new; FILE has the findings of those before")
OPTION(CAMPAIGN_REAL, "real", 0, MAYBE_TEXT("PROGRAM"), 3, CAMPAIGN,
	"with the real corosync on every node, failures around the steps of a scenario, or on your cluster")
OPTION(CAMPAIGN_PROGRAMS, "programs", 0, NOTHING, 3, CAMPAIGN,
	"with a scenario that has real programs: keep its steps, and draw failures around them")
OPTION(CAMPAIGN_RUNS, "runs", 0, NUMBER("N", 1, 1000000000000), 3, CAMPAIGN, "until N stories are played")
OPTION(CAMPAIGN_FOR, "for", 0, TEXT("TIME"), 3, CAMPAIGN, "for this time: 8h, 30m; what was stopped goes on for the rest of it")
OPTION(SCHEDULER, "scheduler", 0, TEXT("ADDRESS"), 3, CAMPAIGN,
	"on the workers of this Dask scheduler, tcp://HOST:8786, instead of this machine")
OPTION(CAMPAIGN_FOLDER, "output", 'o', TEXT("DIR"), 3, CAMPAIGN,
	"keep results and the report in this folder (default: campaign)")
OPTION(CAMPAIGN_JOBS, "jobs", 'j', THREADS, 3, CAMPAIGN, "play N stories at a time on this machine (default: all cores)")
OPTION(SWARM_SEED, "seed", 0, TEXT("N"), 1, SWARM | CAMPAIGN, "play other stories")
OPTION(SWARM_NODES, "nodes", 0, TEXT("N|A..B"), 1, SWARM | CAMPAIGN, "nodes of a random cluster (default 2..5)")
OPTION(EVENTS, "events", 0, NUMBER("N", 1, DRAW_EVENTS_MAX), 1, SWARM | CAMPAIGN,
	"up to N failures and calls in a story (default 8)")
OPTION(NO_ADMINISTRATOR, "no-administrator", 0, NOTHING, 1, SWARM | CAMPAIGN,
	"without reloads, setvotes, setexpected and the like")
OPTION(OUTPUT_FOLDER, "output", 'o', TEXT("DIR"), 1, EXPLORE | SWARM, "write a scenario for each finding")
OPTION(SEARCH_JOBS, "jobs", 'j', THREADS, 1, EXPLORE | SERVICES | SWARM, "use N threads (default 1)")
OPTION(AROUND_PROGRAMS, "programs", 0, NOTHING, 2, SWARM,
	"with a scenario that has real programs: keep its steps, and play 100 runs with failures around them")
OPTION(SWARM_FORMAT, "format", 0, ONE_OF("text|json"), 3, SWARM, "the result as text, or as JSON with every scenario")
OPTION(FINDINGS, "findings", 0, TEXT("FILE"), 3, SWARM,
	"instead of telling what was found, write it to FILE; votesim campaign adds such files up")
OPTION(TELL, "tell", 0, TEXT("FILE"), 3, SWARM, "play nothing, and tell what is in FILE: such files, one behind the other")
OPTION(AROUND_CIB, "cib", 0, TEXT("CIB"), 2, SWARM | CAMPAIGN,
	"with a corosync.conf: run Pacemaker with stand-ins for the services of this CIB, and tell which of them run "
	"twice or do not come back")
OPTION(STATES, "states", 0, NUMBER("N", 1, 1000000000), 1, EXPLORE, "keep at most N states (default 2000000)")
OPTION(MEMORY, "memory", 0, NUMBER("MIB", 64, 16777216), 1, EXPLORE, "keep as many states as fit into MIB mebibytes")
OPTION(INTERLEAVINGS, "interleavings", 0, MAYBE_NUMBER("RUNS", 1, 100000000), 1, EXPLORE,
	"try other orders of messages, too, with at most RUNS runs for each event (default 1000)")
TITLE(LIST, EXPLORE, "Only for a list:")
OPTION(STATS, "stats", 0, TEXT("FILE"), 1, EXPLORE, "write figures about the search as JSON")
OPTION(RESUME, "resume", 0, TEXT("FILE"), 1, EXPLORE, "save the search to this file, and continue from it")
OPTION(ADMIN, "admin", 0, NOTHING, 1, EXPLORE, "try an administrator's calls, too")
OPTION(EXACT, "exact", 0, NOTHING, 1, EXPLORE, "keep states apart even if they cannot go on differently")
OPTION(RUN_ALL, "run-all", 0, NOTHING, 1, EXPLORE, "simulate every event, even if its result is known")
OPTION(SYMMETRY, "symmetry", 0, NOTHING, 1, EXPLORE, "treat equal nodes as interchangeable")
TITLE(SERVICES, SERVICES, "What failures do to services of Pacemaker:")
OPTION(CIB, "cib", 0, TEXT("CIB"), 2, SERVICES,
	"show this for the services of this CIB; with -j (default: all cores), --depth 1|2, --format page|json, "
	"--report, --corosync and these:")
OPTION(TRY, "try", 0, TEXT("WHAT"), 2, SERVICES,
	"also show what would change with fencing, 'property NAME=VALUE', 'clear RESOURCE' or 'delay NODE=SECONDS'")
OPTION(SEEDS, "seeds", 0, NUMBER("N", 1, 100), 2, SERVICES, "play each failure N times (default 3)")
OPTION(SAVE, "save", 0, TEXT("DIR"), 2, SERVICES, "write a scenario for each problem, as a test")
OPTION(DURATIONS, "durations", 0, TEXT("FILE"), 2, SERVICES, "how long your services take to start and stop")
OPTION(FENCING_NETWORK, "fencing-network", 0, ONE_OF("own|same"), 2, SERVICES,
	"same: a split also cuts the way to fencing devices")
OPTION(SHRINK_RULE, "rule", 0, TEXT("ID"), 1, SHRINK, "look at failures of this rule only")
OPTION(EXPLAINED, "recording", 0, TEXT("FILE"), 1, EXPLAIN, "the recording, in the format of the trace")
OPTION(EXPLAIN_STATES, "states", 0, NUMBER("N", 1, 1000000000), 1, EXPLAIN, "give up after N states (default 500000)")
OPTION(EXPLAIN_MEMORY, "memory", 0, NUMBER("MIB", 64, 16777216), 2, EXPLAIN,
	"give up beyond MIB mebibytes (default 1024)")
OPTION(BENCH_NODES, "nodes", 0, NUMBER("N", 2, 4096), 1, BENCH, "how many nodes (default 3)")
OPTION(CHANGES, "changes", 0, NUMBER("N", 1, 1000000), 1, BENCH, "how many changes (default 20000)")
OPTION(NO_CHECKS, "no-checks", 0, NOTHING, 1, BENCH, "without the judge")

/* clang-format on */
#undef COMMAND
#undef OPTION
#undef TITLE
