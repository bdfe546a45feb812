"""The results of playing the scenario library on real daemons: the table, files for a CI server, and a page of the docs.

A result is {"path", "title", "verdict": one of ORDER, "why", "seconds"}, and where it was played twice "first": the verdict,
reason and lateness of the first time.
"transport" and "difference" are for known_differences.py.
"""

import collections
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path
from xml.etree import ElementTree as xml

from harness.conform import known_differences

ORDER = ["same", "explained", "settled", "different", "skipped"]
BEGIN, END = "<!-- results: begin -->", "<!-- results: end -->"
PAGE_REASONS = 5  # for skipped runs; the terminal gets all
PROGRESS_S = 30  # where there is no terminal


def first_line(*command: str, environment: dict | None = None) -> str:
    """The first line that a command prints, `unknown` when it prints none, or why it cannot be run."""
    try:
        done = subprocess.run(command, capture_output=True, text=True, env={**os.environ, **(environment or {})})
    except OSError as error:
        return str(error)
    return ((done.stdout or done.stderr).splitlines() or ["unknown"])[0].strip()


def plain_version(line: str) -> str:
    """The version that corosync or votesim prints, without other words or a commit id."""
    return re.sub(r"^Corosync .* version '|'$|^votesim |\.g[0-9a-f]+", "", line)


def versions(program: str, **grounds: str) -> dict[str, str]:
    """What was compared with what: `grounds` (name to version), the simulator, the kernel, the day."""
    return {**grounds, "votesim": first_line(program, "--version").removeprefix("votesim "), "kernel": os.uname().release,
            "machine": f"{os.cpu_count()} cores", "date": time.strftime("%Y-%m-%d")}


class Progress:
    """How many are done and how long the rest may take: a line that is overwritten on a terminal, now and then one elsewhere."""

    def __init__(self, count: int):
        self.count, self.done, self.begin, self.terminal = count, 0, time.monotonic(), sys.stderr.isatty()
        self.told = self.begin

    def step(self, name: str) -> None:
        """One more is done."""
        self.done += 1
        now = time.monotonic()
        if not self.terminal and now - self.told < PROGRESS_S:
            return
        self.told = now
        left = (now - self.begin) / self.done * (self.count - self.done)
        text = f"{self.done} of {self.count}, about {left // 60:.0f} min {left % 60:.0f} s left: {name[:60]}"
        sys.stderr.write(f"\r\033[K{text}" if self.terminal else text + "\n")
        sys.stderr.flush()

    def clear(self) -> None:
        """Make room for other words."""
        if self.terminal:
            sys.stderr.write("\r\033[K")
            sys.stderr.flush()


def theme(result: dict) -> str:
    """The folder of its scenario."""
    return os.path.basename(os.path.dirname(result["path"])) or "."


def counts(results: list[dict]) -> list[list[str]]:
    """Verdicts by theme: the heads, a row for each theme, and one for all."""
    themes = collections.defaultdict(collections.Counter)
    for result in results:
        themes[theme(result)][result["verdict"]] += 1
    kinds = [kind for kind in ORDER if kind != "settled" or any(counter[kind] for counter in themes.values())]
    rows = [[name, *(str(counter[kind]) for kind in kinds)] for name, counter in sorted(themes.items())]
    total = ["all", *(str(sum(counter[kind] for counter in themes.values())) for kind in kinds)]
    return [["theme", *kinds], *rows, total]


def table(results: list[dict]) -> str:
    """Verdicts by theme, for a terminal."""
    return "\n".join(f"{row[0]:14}" + "".join(f"{cell:>11}" for cell in row[1:]) for row in counts(results))


def skipped(results: list[dict]) -> list[tuple[int, str]]:
    """How many were skipped for each reason, the most first."""
    reasons = collections.Counter(result["why"] for result in results if result["verdict"] == "skipped")
    return [(count, why) for why, count in sorted(reasons.items(), key=lambda item: (-item[1], item[0]))]


def totals(results: list[dict]) -> str:
    """The number of runs with each verdict, as a sentence."""
    count = collections.Counter(result["verdict"] for result in results)
    settled = f" {count['settled']} with only the same settled states," if count["settled"] else ""
    return (f"{len(results)} runs: {count['same']} identical, {count['explained']} with another event order,{settled} "
            f"{count['different']} different, {count['skipped']} not run.")


def write_json(path: str, results: list[dict], found: dict, note: str = "") -> None:
    """All there is."""
    with open(path, "w", encoding="utf-8") as file:
        json.dump({"versions": found, **({"note": note} if note else {}), "results": results}, file, indent=1)


def write_junit(path: str, suite: str, results: list[dict], found: dict) -> None:
    """The verdicts for a CI server, in the form of reports/junit.xsd."""
    def shown(text: str) -> str:
        """XML has no place for control characters."""
        return re.sub(r"[^\t\n -\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]", lambda found: f"\\x{ord(found[0]):02x}", text)

    def add_to(parent, tag: str, text: str = "", **attributes) -> xml.Element:
        element = xml.SubElement(parent, tag, {key: shown(str(value)) for key, value in attributes.items()})
        element.text = shown(text) or None
        return element

    verdicts = [result["verdict"] for result in results]
    top = xml.Element("testsuites")
    own = add_to(top, "testsuite", name=suite, tests=len(results), failures=verdicts.count("different"), errors=0,
                 skipped=verdicts.count("skipped"))
    for result in results:
        # Readers take what stands before the last dot of a class for its package.
        case = add_to(own, "testcase", classname=os.path.splitext(result["path"])[0].replace(".", "_"), name=result["title"], file=result["path"],
                      time=f"{result['seconds']:.2f}")
        if result["verdict"] == "different":
            add_to(case, "failure", result["why"], type="different", message=(result["why"].splitlines() or ["different"])[0])
        elif result["verdict"] == "skipped":
            add_to(case, "skipped", message=result["why"])
        notes = [f"run twice, first {result['first']['verdict']}: {result['first']['why']}"] if "first" in result else []
        add_to(case, "system-out", "\n".join([*notes, *(f"{key} {value}" for key, value in found.items())]))
    xml.indent(top, "  ")
    xml.ElementTree(top).write(path, "UTF-8", xml_declaration=True)


def choices(why: str) -> str:
    """What `votesim explain` said that differs from the plain run, in a line: the causes, or else the choices, without their moments."""
    causes = [line.removeprefix("because ") for line in why.splitlines() if line.startswith("because ")]
    if causes:
        return "; ".join(causes)
    found = [re.sub(r"^at [\d.]+ s, (step \d+ \(\w+\)): ", r"\1: ", line.strip()) for line in why.splitlines()[1:]]
    found = [line for line in found if line and not line.startswith("by messages that circulate each ring")]
    return "; ".join(found) or why.splitlines()[0].partition(": ")[2] or why


def markdown(results: list[dict], found: dict, note: str = "") -> str:
    """The part of a page between its marks: versions, a note, and the runs that `explain` could not reproduce."""
    def listed(head, kind, text):
        chosen = [result for result in results if kind(result)]
        return [f"### {head}", "", *(f"- `{result['path'].removeprefix('scenarios/')}` {result['title']}: {text(result)}" for result in chosen), ""] if chosen else []
    stated = ", ".join(f"{key} {plain_version(value)}" for key, value in found.items() if key not in ("kernel", "machine"))
    lines = [f"{totals(results)} Measured with {stated}.", "", *([note, ""] if note else [])]
    lines += listed("Settled runs: intermediate rings differ, but every settled state is the same", lambda r: r["verdict"] == "settled",
                    lambda r: r["why"].splitlines()[0])
    lines += listed("Different runs", lambda r: r["verdict"] == "different", lambda r: r["why"].partition("\n")[0].removesuffix(":"))
    if repeated := sum("first" in result for result in results):
        lines += [f"Runs that count with their second try: {repeated}.", ""]
    reasons = skipped(results)
    lines += ["### Skipped runs", "", *(f"- {count}: {why}" for count, why in reasons[:PAGE_REASONS])]
    if others := sum(count for count, _ in reasons[PAGE_REASONS:]):
        lines.append(f"- {others}: other reasons, which the command prints")
    return "\n".join(lines)


def write_explained(path: str, results: list[dict]) -> None:
    """The explained runs with their choices, as tab-separated values. Without any, there is no file."""
    rows = [f"{result['path'].removeprefix('scenarios/')}\t{result['title']}\t{choices(result['why'])}\n"
            for result in results if result["verdict"] == "explained"]
    if rows:
        with open(path, "w", encoding="utf-8") as file:
            file.writelines(["file\trun\tchoices\n", *rows])
    elif os.path.exists(path):
        os.remove(path)


def replace_between(path: Path, begin: str, end: str, text: str) -> None:
    """Replaces what stands between two lines of a page. Raises ValueError unless it has each once."""
    page = path.read_text(encoding="utf-8")
    if page.count(begin) != 1 or page.count(end) != 1:
        raise ValueError(f"{path}: cannot insert the results: expected one {begin} line and one {end} line")
    path.write_text(f"{page[:page.index(begin)]}{begin}\n{text}\n{page[page.index(end):]}", encoding="utf-8")


def write_page(path: str, results: list[dict], found: dict, note: str = "") -> None:
    """Put the results between the marks of PAGE.md, and the explained runs into PAGE-explained.tsv. Raises ValueError without marks."""
    replace_between(Path(path), BEGIN, END, markdown(results, found, note))
    write_explained(f"{path.removesuffix('.md')}-explained.tsv", results)


def tell_all(options, suite: str, came: list[dict], found: dict, note: str = "", known: Path | None = None) -> int:
    """Prints skips, versions, the table and `note`, writes what `options` (json, junit, page) ask for; the exit status:
    1 if a run is different and the list `known` does not excuse it, 2 if no run was compared, else 0.
    """
    for count, why in skipped(came):
        print(f"skipped    {count} runs: {why}")
    print(", ".join(f"{key} {value}" for key, value in found.items()))
    print(table(came), *([note] if note else []), sep="\n")
    if options.json:
        write_json(options.json, came, found, note)
    if options.junit:
        write_junit(options.junit, suite, came, found)
    if options.page:
        write_page(options.page, came, found, note)
    if all(result["verdict"] == "skipped" for result in came):
        print("no run was compared", file=sys.stderr)
        return 2
    new = known_differences.unexcused(came, known)
    if any(result["verdict"] == "different" for result in came):
        print(f"New differences: {', '.join(new) or 'none'}")
    return int(bool(new))
