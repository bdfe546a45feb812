"""Runs the benchmarks, and prints each median with the command that produced it.

usage: python3 -m harness.bench [--times N] [--json FILE] [PART...]

Exit status: 1 if a ratio of the part `previous_release` is above its limit; 2 if a part was not measured.
The other entries of the column `target` are aims, most of which depend on the host. The reference rates of 94 and 45
membership changes per second are those of corosync-vqsim 3.1.7 with 3 and 32 nodes, on the host where they were measured.

An event is either run through the cores of all nodes, or its result is taken from a cache (sim/search/explore/walker.h). The
engine's rates are events per CPU second, once with the cache and once without (--run-all).
"""

import argparse
import json
import math
import os
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time

from harness.bench import spin
from harness.bench import cluster_report, coverage_cost, first_builds, large_journal, messages, probe_cost, python_programs, python_sessions
from harness.bench import project_cost, race_cost, real_core, release_ratio, slowdown
from harness.support import LIBRARY_WITHOUT_PROGRAMS, ROOT, make

RELEASE = "build/release"
PROGRAM = os.environ.get("VOTESIM", f"{RELEASE}/votesim")
SMALL = """\
scenario: small
cluster: {nodes: 3}
steps:
  - start: all
  - partition: [[1, 2], [3]]
    expect: {quorate: {1: true, 3: false}}
"""
SIZES = [3, 8, 16, 32, 64, 128, 256, 384]
PARTS = ["changes", "start_up", "library", "cores", "sessions", "learning", "engine", "programs", "probe", "probe_loop", "probe_daemons",
         "probe_pacemaker", "coverage", "projects", "races", "previous_release", "live_sessions", "multicasts", "stacks", "cluster_reports", "pages", "diagnose"]
LONG = ["builds"]  # it takes five minutes, so it runs only when it is named
VQSIM_CHANGES_PER_S = {3: 94, 32: 45}


def pinned(command: list[str]) -> list[str]:
    """The command, kept to one core."""
    return ["taskset", "-c", "0", *command]


def output_of(command: list[str]) -> dict:
    """The last line that the command prints, which is JSON. Raises CalledProcessError, ValueError."""
    done = subprocess.run(pinned(command), cwd=ROOT, capture_output=True, text=True, check=True)
    return json.loads(done.stdout.strip().splitlines()[-1])


def median_of(command: list[str], key: str, times: int) -> float:
    """Median of the number named `key` in what the command prints, over `times` runs."""
    return statistics.median(float(output_of(command)[key]) for _ in range(times))


def wall_s(command: list[str], times: int) -> float:
    """Median seconds from start to end of a command."""
    taken = []
    for _ in range(times):
        begin = time.perf_counter()
        subprocess.run(pinned(command), cwd=ROOT, check=True, capture_output=True)
        taken.append(time.perf_counter() - begin)
    return statistics.median(taken)


def slope(points: list[tuple[int, float]]) -> float:
    """The exponent of growth: least squares on logarithms."""
    xs, ys = [math.log(x) for x, _ in points], [math.log(y) for _, y in points]
    x_mean, y_mean = statistics.mean(xs), statistics.mean(ys)
    return sum((x - x_mean) * (y - y_mean) for x, y in zip(xs, ys)) / sum((x - x_mean) ** 2 for x in xs)


def changes(times: int) -> list[dict]:
    """Membership changes of a settled cluster, every node tracked, checks on, by size; memory of the world; growth."""
    rows, cost = [], []
    asked = {3: ">= 100000 /s", 32: ">= 3000 /s", 384: "< 0.2 s each"}
    for size in SIZES:
        count = max(10, min(20000, 2_000_000 // size**2))
        command = [PROGRAM, "bench", "changes", "--nodes", str(size), "--changes", str(count)]
        results = [output_of(command) for _ in range(times)]
        rate = statistics.median(float(result["changes_per_second"]) for result in results)
        cost.append((size, 1.0 / rate))
        beside = f", {rate / VQSIM_CHANGES_PER_S[size]:.0f} x vqsim" if size in VQSIM_CHANGES_PER_S else ""
        rows.append(row(f"changes of {size} nodes", f"{rate:,.0f} /s ({1e3 / rate:.3g} ms each{beside})", asked.get(size, ""), command, rate))
        if "world_bytes" in results[0]:
            rows.append(row(f"world of {size} nodes", f"{results[0]['world_bytes'] / 1024:,.0f} KiB", "", command, results[0]["world_bytes"]))
    growth = slope([point for point in cost if point[0] >= 32])
    rows.append(row("growth of a change's cost", f"nodes^{growth:.2f} from 32 to 384 nodes", "<= nodes^2", [PROGRAM, "bench", "changes", "..."], growth))
    return rows


def sessions(times: int) -> list[dict]:
    """Unit tests through libvotesim: a short one, and long sessions against short ones."""
    command = [f"{RELEASE}/bench_session"]
    test_ms, short_s, long_s = (median_of(command, key, times) for key in ("test_ms", "steps_1000_s", "steps_10000_s"))
    os.environ["VOTESIM_LIBRARY"] = f"{RELEASE}/lib/libvotesim.so.0"
    python, module = python_sessions.measure(), ["python3", "-m", "harness.bench.python_sessions"]
    python_ms, python_ratio = 1000 * python["three-node test"], python["10,000 steps"] / python["1,000 steps"]
    return [row("three-node test from C", f"{test_ms:.2f} ms", "< 1 ms", command, test_ms),
            row("10,000 steps against 1,000, from C", f"{long_s / short_s:.1f} times, {long_s:.2f} s", "10 times", command, long_s / short_s),
            row("three-node test from Python", f"{python_ms:.2f} ms", "< 5 ms", module, python_ms),
            row("10,000 steps against 1,000, from Python", f"{python_ratio:.1f} times, {python['10,000 steps']:.2f} s", "10 times", module, python_ratio)]


def multicasts(times: int) -> list[dict]:
    """A stream of cpg messages: beside real daemons, and a long one beside a short one."""
    return [row(name, f"{ratio:.2f} times: {medians}", f"<= {aim} times", ["python3", "-m", "harness.bench.messages"], ratio)
            for name, medians, ratio, aim in messages.figures(os.path.join(ROOT, PROGRAM), times)]


def live_sessions(times: int) -> list[dict]:
    """Programs that Python drives step by step: beside one run of the saved scenario, and long polls beside short ones."""
    os.environ |= {"VOTESIM": os.path.join(ROOT, PROGRAM), "VOTESIM_LIBRARY": f"{RELEASE}/lib/libvotesim.so.0"}
    module = ["python3", "-m", "harness.bench.python_programs"]
    return [row(name, f"{ratio:.1f} times", f"<= {limit} times", module, ratio) for name, ratio, limit in python_programs.figures(times)]


def start_up(times: int) -> list[dict]:
    """A whole `votesim run` of one small scenario."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(SMALL)
        file.flush()
        taken = wall_s([PROGRAM, "run", file.name], max(times, 21))
    nothing = wall_s(["/bin/true"], max(times, 21))
    return [row("run of one small scenario", f"{taken * 1e3:.2f} ms (process start: {nothing * 1e3:.2f} ms)", "< 5 ms",
                [PROGRAM, "run", "small.yaml"], taken)]


def library(times: int) -> list[dict]:
    """The whole scenario library."""
    command = [PROGRAM, "run", *LIBRARY_WITHOUT_PROGRAMS]
    return [row("the scenario library", f"{wall_s(command, times) * 1e3:.0f} ms", "", command, 0)]


def cores(times: int) -> list[dict]:
    """--real-core beside corosync-vqsim and the built-in core."""
    return [row(*figure) for figure in real_core.figures(os.path.join(ROOT, PROGRAM), times)]


def builds(_times: int) -> list[dict]:
    """`make run` from nothing, and `make install` after it."""
    return [row(*figure) for figure in first_builds.figures()]


def cluster_reports(times: int) -> list[dict]:
    """`votesim explore corosync.conf`."""
    return [row(*figure) for figure in cluster_report.figures(os.path.join(ROOT, PROGRAM), times)]


def previous_release(times: int) -> list[dict]:
    """Commands that take seconds, beside the previous release."""
    return [row(*figure) | {"limit": slowdown.LIMIT} for figure in slowdown.figures(os.path.join(ROOT, PROGRAM), times)]


def split(nodes: int) -> str:
    """A scenario of so many nodes in which half are cut off and come back, and an expectation fails at the end."""
    return (f"scenario: split-{nodes}\ncluster: {{nodes: {nodes}, capacity: {max(nodes, 384)}}}\nsteps:\n  - start: {{nodes: all, together: true}}\n"
            f"  - trackstart: {{node: 1, client: one, flags: [CHANGES]}}\n  - partition: [{list(range(1, nodes // 2 + 1))}]\n  - heal: all\n"
            f"  - crash: {nodes}\n    expect: {{quorate: {{1: false}}}}\n")


def clients(nodes: int, count: int) -> str:
    """A scenario in which so many clients, ./poll, go through a split: 17 s of story with 3 nodes."""
    named = "".join(f"  c{i}: {{node: {i % nodes + 1}, run: [./poll]}}\n" for i in range(count))
    started = "".join(f"  - run: c{i}\n" for i in range(count))
    return (f"scenario: clients-{count}\ntags: [long-cut, program-running]\n"
            f"cluster: {{nodes: {nodes}}}\nprograms:\n{named}steps:\n  - start: all\n{started}  - wait: 3s\n"
            f"  - partition: [{list(range(1, nodes // 2 + 2))}]\n  - wait: 3s\n  - heal: all\n  - wait: 3s\n")


def pacemakers(nodes: int) -> str:
    """A scenario of more than two minutes: the node with the service is cut off, comes back, and the next one crashes."""
    return (f"scenario: pacemaker-{nodes}\ntags: [long-cut]\ncluster: {{nodes: {nodes}}}\n"
            f"pacemaker: {{cib: {ROOT}/scenarios/pacemaker/database.xml, fencing: votesim}}\n"
            f"steps:\n  - start: {{nodes: all, together: true}}\n    expect: {{resources: {{database: [1]}}}}\n"
            f"  - partition: [[1]]\n  - wait: 30s\n  - heal: all\n  - crash: 2\n  - wait: 30s\n")


def daemons(transport: str) -> str:
    """A scenario of a minute in which three nodes form a ring and keep it; where its corosync.conf stands beside it."""
    return (f"scenario: real-{transport}\ncluster: {{corosync_conf: {transport}.conf}}\n"
            "steps:\n  - start: {nodes: all, together: true}\n    expect: {quorate: {all: true}}\n  - wait: 57s\n")


def conf_of_daemons(transport: str) -> str:
    nodes = "".join(f"    node {{\n        ring0_addr: 10.0.0.{node}\n        nodeid: {node}\n    }}\n" for node in (1, 2, 3))
    return f"totem {{\n    version: 2\n    transport: {transport}\n}}\nnodelist {{\n{nodes}}}\nquorum {{\n    provider: corosync_votequorum\n}}\n"


def node_starts(nodes: int) -> str:
    """A scenario that does little but start its nodes."""
    return f"scenario: s\ncluster: {{nodes: {nodes}}}\nsteps:\n  - start: all\n" + "".join(
        f"  - run: {{node: {node}, command: [/bin/true]}}\n" for node in range(1, nodes + 1))


def programs(times: int) -> list[dict]:
    """Real programs on virtual nodes, on all cores."""
    rows = []
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["cc", "-O2", f"{ROOT}/scenarios/programs/poll.c", "-lvotequorum", "-o", f"{folder}/poll"], check=True, capture_output=True)
        cases = [("a client", clients(3, 1), "< 0.02 s", "--programs"), ("128 clients on 16 nodes", clients(16, 128), "", "--programs"),
                 ("16 nodes that run /bin/true", node_starts(16), "", "--programs")]
        for transport, asked in (("udpu", "< 0.3 s"), ("knet", "< 1 s")):
            with open(f"{folder}/{transport}.conf", "w", encoding="utf-8") as file:
                file.write(conf_of_daemons(transport))
            cases.append((f"3 real corosyncs, {transport}", daemons(transport), asked, "--real"))
        cases += [("3 nodes with Pacemaker", pacemakers(3), "< 3.5 s", "--programs"), ("8 nodes with Pacemaker", pacemakers(8), "< 15 s", "--programs")]
        for what, text, asked, how in cases:
            with open(f"{folder}/s.yaml", "w", encoding="utf-8") as file:
                file.write(text)
            command = [os.path.join(ROOT, PROGRAM), "run", how, "s.yaml"]
            seconds = statistics.median(release_ratio.wall_seconds(command, folder) for _ in range(times))
            subprocess.run([*command, "--trace-all", "--trace", "trace"], cwd=folder, check=True, capture_output=True)
            with open(f"{folder}/trace", encoding="utf-8") as trace:
                story_s = json.loads(trace.readlines()[-1])["t"] / 1e9
            used = release_ratio.cpu_seconds(command, folder)
            measured = f"{seconds:.3g} s for {story_s:.0f} s of virtual time"
            rows.append(row(what, f"{measured}; CPU {used:.3g} s", asked, [PROGRAM, *command[1:]], seconds))
    return rows


def probe(times: int) -> list[dict]:
    """votesim probe on small C clients."""
    return [row(*figure) for figure in probe_cost.client_figures(os.path.join(ROOT, PROGRAM), times)]


def probe_loop(_times: int) -> list[dict]:
    """votesim probe on a shell loop around corosync-quorumtool; measured once."""
    return [row(*probe_cost.loop_figure(os.path.join(ROOT, PROGRAM)))]


def probe_daemons(_times: int) -> list[dict]:
    """votesim probe on Debian's corosync-notifyd, corosync-qdevice and sbd; measured once."""
    return [row(*figure) for figure in probe_cost.daemon_figures(os.path.join(ROOT, PROGRAM))]


def probe_pacemaker(_times: int) -> list[dict]:
    """votesim probe on pacemakerd, without the cluster scenarios; measured once."""
    return [row(*figure) for figure in probe_cost.pacemaker_figures(os.path.join(ROOT, PROGRAM))]


def coverage(times: int) -> list[dict]:
    """The fixed cost of --coverage."""
    return [row(*figure) for figure in coverage_cost.figures(os.path.join(ROOT, PROGRAM), times)]


def projects(times: int) -> list[dict]:
    """What `votesim test` and `extends` add."""
    return [row(*figure) for figure in project_cost.figures(os.path.join(ROOT, PROGRAM), times)]


def races(times: int) -> list[dict]:
    """What the other outcomes of races add to a run with programs."""
    return [row(*figure) for figure in race_cost.figures(os.path.join(ROOT, PROGRAM), times)]


def stacks(times: int) -> list[dict]:
    """The examples of scenarios/stacks, as multiples of real time."""
    rows = []
    with tempfile.TemporaryDirectory() as folder:
        for name in ("postgresql/asynchronous", "postgresql/synchronous", "galera/galera", "etcd/etcd", "redis/redis"):
            path = f"scenarios/stacks/{name}.yaml"
            command = [os.path.join(ROOT, PROGRAM), "run", "--programs", os.path.join(ROOT, path)]
            subprocess.run([*command, "--trace-all", "--trace", "trace"], cwd=folder, capture_output=True, text=True, check=True)
            with open(f"{folder}/trace", encoding="utf-8") as trace:
                virtual_s = json.loads(trace.readlines()[-1])["t"] / 1e9
            seconds = statistics.median(release_ratio.wall_seconds(command, folder) for _ in range(times))
            rows.append(row(name, f"{virtual_s / seconds:.1f} times real time: {seconds:.3g} s for {virtual_s:.0f} s of virtual time",
                            "> 5 times" if name.startswith("postgresql") else "", [PROGRAM, "run", "--programs", path], virtual_s / seconds))
    return rows


def pages(times: int) -> list[dict]:
    """How long the HTML report takes to load and to answer, in Debian's Chromium, on as many cores as there are."""
    modules = f"{ROOT}/reports/html/node_modules"
    if not os.path.isdir(modules) or not shutil.which("chromium"):
        raise ValueError("chromium or npm's packages are not installed (make bench installs them)")
    rows, files = [], []
    with tempfile.TemporaryDirectory() as folder:
        for name, text in (("small.yaml", SMALL.replace("3: false", "3: true")), ("384.yaml", split(384)), ("500.yaml", split(500))):
            with open(f"{folder}/{name}", "w", encoding="utf-8") as file:
                file.write(text)
            subprocess.run([PROGRAM, "run", "--report", f"{folder}/{name}.d", f"{folder}/{name}"], cwd=ROOT, capture_output=True, check=False)
            files.append(f"{folder}/{name}.d/index.html")
        subprocess.run([PROGRAM, "run", "--report", f"{folder}/library", *LIBRARY_WITHOUT_PROGRAMS], cwd=ROOT, capture_output=True, check=True)
        files.append(f"{folder}/library/index.html")
        done = subprocess.run(["node", "test/times.mjs", str(times), *files], cwd=f"{ROOT}/reports/html", capture_output=True, text=True, check=True)
        names = ["a failing run of 3 nodes"] + [f"{nodes} nodes, {events_in(file) / 1e6:.1f} M events" for nodes, file in ((384, files[1]), (500, files[2]))] + ["the scenario library"]
    for name, asked, taken in zip(names, ("< 1 s", "< 1 s", "< 3 s", "< 1 s"), json.loads(done.stdout)):
        load = taken.pop("load")
        acts = ", ".join(f"{what} {ms:.0f}" for what, ms in taken.items())
        rows.append(row(f"report: {name}", f"load {load:.0f} ms" + (f"; {acts} ms" if acts else ""), f"{asked}; each < 50 ms", ["node", "test/times.mjs", str(times), "index.html"], load))
    return rows


def events_in(file: str) -> int:
    """How many events the only run of a report has."""
    with open(file, encoding="utf-8") as page:
        return int(re.search(r'"histories":\s*\[.*?"count":\s*(\d+)', page.read(), re.S).group(1))


def learning(times: int) -> list[dict]:
    """Runs until a known defect is found, drawn blindly and by a search that learns."""
    command, rows = [f"{RELEASE}/bench_learning", str(4 * times)], []
    for line in subprocess.run(pinned(command), cwd=ROOT, capture_output=True, text=True, check=True).stdout.splitlines():
        found = json.loads(line)
        rows.append(row(found["defect"], f"{found['learns']:,} runs, unguided {found['blind']:,}", "fewer", command, found["learns"]))
    return rows


def engine(times: int) -> list[dict]:
    """Events a CPU second of votesim explore, all sequences of 7: each with what came of it in real cores with the judge on, run once
    or, with --run-all, every time."""
    rows = []
    with tempfile.TemporaryDirectory() as folder:
        for nodes in (4, 5):
            for what, more, asked in (("events", [], ">= 500000 /s, < 60 s"), ("events, each run", ["--run-all"], "")):
                stats = f"{folder}/{nodes}.json"
                command = [*spin.explore_command(spin.Cluster(nodes), 7, PROGRAM), *more]
                runs = []
                for _ in range(times):
                    subprocess.run(pinned([*command, "--stats", stats]), cwd=ROOT, check=True, capture_output=True)
                    with open(stats, encoding="utf-8") as file:
                        runs.append(json.load(file))
                run = sorted(runs, key=lambda each: each["transitions_a_cpu_second"])[len(runs) // 2]
                rows.append(row(f"{nodes} nodes: {what}", f"{run['transitions_a_cpu_second']:,} /s, {run['seconds']:.2f} s in total", asked,
                                command, run["transitions_a_cpu_second"]))
    return rows


def table(rows: list[dict]) -> str:
    """The rows in columns as wide as they need, the command under what it measured when it would be far to the right."""
    lines = [("what", "measured", "target", "command")] + [(r["what"], r["measured"], r["asked"], r["command"]) for r in rows]
    widths = [max(len(line[i]) for line in lines if len(line[1]) <= 70) for i in range(3)]
    widths[0] = max(len(line[0]) for line in lines)
    told = []
    for line in lines:
        if len(line[1]) <= 70:
            told.append("  ".join([*(cell.ljust(width) for cell, width in zip(line, widths)), line[3]]))
        else:
            told += [f"{line[0].ljust(widths[0])}  {line[1]}", f"{'':{widths[0]}}  by {line[3]}"]
    return "\n".join(line.rstrip() for line in told)


def diagnose(_times: int) -> list[dict]:
    """A journal of 1 GB."""
    seconds, megabytes = large_journal.measure(PROGRAM)
    return [row("diagnose, a journal of 1 GB", f"{seconds:.1f} s, {megabytes:.0f} MB", "< 30 s, < 200 MB", [PROGRAM, "diagnose", "-"], seconds)]


def row(what: str, measured: str, asked: str, command: list[str], value: float) -> dict:
    return {"what": what, "measured": measured, "asked": asked, "command": " ".join(command), "value": value}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--times", type=int, default=5)
    parser.add_argument("--json", help="also write the rows to this file")
    parser.add_argument("only", nargs="*", metavar="PART", help=f"run only these parts: {', '.join(PARTS + LONG)}")
    options = parser.parse_args()
    if unknown := [part for part in options.only if part not in PARTS + LONG]:
        parser.error(f"unknown part {unknown[0]}; expected one of {', '.join(PARTS + LONG)}")
    make("build-bench")
    rows, unmeasured = [], []
    for part in [globals()[name] for name in options.only or PARTS]:
        try:
            rows += part(options.times)
        except Exception as why:  # the other parts still run
            unmeasured.append(f"{part.__name__}: not measured: {why} {getattr(why, 'stderr', None) or ''}".rstrip())
    print(f"medians of at least {options.times} runs, on one core; threads, programs and pages use all cores")
    print(table(rows))
    if options.json:
        with open(options.json, "w", encoding="utf-8") as file:
            json.dump(rows, file, indent=1)
    slow = [f"{each['what']}: {each['measured']}; the limit is {each['limit']}" for each in rows if "limit" in each and each["value"] > each["limit"]]
    sys.stdout.flush()
    for line in slow + unmeasured:
        print(f"FAILED {line}", file=sys.stderr)
    return 2 if unmeasured else 1 if slow else 0
