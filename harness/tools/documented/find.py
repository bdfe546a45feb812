"""Extracts command lines from pages, manual pages and sample jobs. Console blocks are left to documents.py."""

import os
import re
import shlex
from dataclasses import dataclass, field

from markdown_it import MarkdownIt

from harness.tools.generate.documents import DOCUMENTS, read
from harness.tools.systems.jobs import job, job_file

from .synopsis import MAN_PAGE, is_only_a_name, usages

# Inline code is a command if it calls one of these programs with arguments or variables. Every line of a block is one.
PROGRAM = (r"(\./\S+|harness/\S+|(\S+/)?votesim|make|(cc|gcc|clang)(?= .*\.c)|cmake|man|pip|pytest|python3|sudo|apt|apt-get|dpkg|git|ssh|addr2line|"
           r"debootstrap|pcs|crm|cibadmin|pvecm|sbd|systemctl)")
INLINE = re.compile(rf"(^|[|&;] ){PROGRAM} |^(\w+=\S+ )+{PROGRAM}( |$)")
# A here-document, or a line with its continuations.
LINE = re.compile(r"^[^\n]*<<'?(\w+)'?\n.*?^\1$|^(?:[^\n]*\\\n)*[^\n]+", re.M | re.S)


@dataclass(frozen=True)
class Line:
    text: str
    variables: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Example:
    """Commands that are typed one after the other, in one directory."""

    page: str
    lines: list[Line]
    cflags: str = ""  # of the build of corosync that the page has last described
    variant: str = ""  # of a job's matrix


def simple_commands(text: str) -> list[list[str]]:
    """The words of each part of a pipeline or list, without leading assignments."""
    text = re.sub(r"<<'?(\w+)'?\n.*?^\1$", "", text.replace("\\\n", ""), flags=re.M | re.S)
    lexer = shlex.shlex(re.sub(r"^\s*#.*", "", text, flags=re.M).replace("\n", " ; "), posix=True, punctuation_chars=";|&>")
    lexer.whitespace_split = True
    found: list[list[str]] = [[]]
    for word in lexer:
        if word in (";", "|", "&", "&&", "||"):
            found.append([])
        elif found[-1] or not re.match(r"\w+=", word):
            found[-1].append(word)
    return [words for words in found if words]


def votesim_calls(text: str) -> list[list[str]]:
    """The arguments of each call of votesim."""
    return [words[1:] for words in simple_commands(text) if os.path.basename(words[0]) == "votesim"]


def is_name(span: str) -> bool:
    words = span.split()
    return os.path.basename(words[0]) == "votesim" and words[1] in usages() and is_only_a_name(words[1], words[2:])


def lines_of(block: str) -> list[Line]:
    texts = (match[0] if match[1] else re.sub(r"(^|\s+)# .*|^#.*", "", match[0]).strip() for match in LINE.finditer(block))
    return [Line(text) for text in texts if text]


def code_of(page: str) -> list[tuple[bool, str]]:
    """(is inline, text) of the indented blocks, the sh blocks, and the inline code that looks like a command."""
    found = []
    for token in MarkdownIt().enable("table").parse(read(page)):
        if token.type == "code_block" or token.type == "fence" and token.info == "sh":
            found.append((False, token.content))
        elif not page.startswith("reports/results/"):  # their inline code says how a figure was measured
            found += [(True, span.content) for span in token.children or [] if span.type == "code_inline" and INLINE.search(span.content)]
    return found


def page_examples(page: str) -> list[Example]:
    found: list[Example] = []
    cflags = ""
    for is_inline, text in code_of(page):
        if flags := re.search(r'\./configure .*CFLAGS="(.*?)"', text):
            cflags = flags[1]
        example = Example(page, lines_of(text), cflags)
        if not (is_inline and is_name(text)) and example not in found:
            found.append(example)
    return found


def man_examples() -> list[Example]:
    """The literal blocks of votesim-scenario(5) are scenarios, which test_man.py runs."""
    return [Example(MAN_PAGE, lines_of(block)) for block in re.findall(r"^\.Bd -literal.*?\n(.*?)^\.Ed", read(MAN_PAGE), re.M | re.S)]


PAGES = [*DOCUMENTS, "reports/manual/reference.md"]


def document_examples() -> list[Example]:
    return [example for page in PAGES for example in page_examples(page)] + man_examples()


def names() -> list[tuple[str, str]]:
    """(page, text) of the inline code that names a command of votesim without being complete."""
    return [(page, text) for page in PAGES for is_inline, text in code_of(page) if is_inline and is_name(text)]


def applies(condition: str, build: str) -> bool:
    """Evaluates what a GitHub condition says about the matrix."""
    return all((value == build) == (operator == "==") for operator, value in re.findall(r"matrix\.build ([!=]=) '(\w+)'", condition))


def evaluate(value: str, matrix: dict[str, str]) -> str:
    if choice := re.fullmatch(r"\$\{\{ (.*) && '(.*)' \|\| '(.*)' \}\}", value):
        return choice[2] if applies(choice[1], matrix["build"]) else choice[3]
    return re.sub(r"\$\{\{ matrix\.(\w+) \}\}", lambda match: matrix[match[1]], value)


def job_example(name: str, matrix: dict[str, str]) -> Example:
    """Each step is one line."""
    found = job(name)
    shared = job_file(name)["env"]
    lines = [Line(re.sub(r"^#.*\n", "", step["run"], flags=re.M).strip(),
                  {key: evaluate(value, matrix) for key, value in (shared | step.get("env", {})).items()})
             for step in found["steps"] if "run" in step and applies(step.get("if", ""), matrix.get("build", ""))]
    return Example(f"reports/ci/{name}", lines, matrix.get("flags", ""), matrix.get("build", ""))


def job_examples() -> list[Example]:
    """This one needs corosync's source. `make systems` and test_corosync_job.py run the other jobs."""
    name = "github-corosync-nightly.yml"
    return [job_example(name, matrix) for matrix in job(name)["strategy"]["matrix"]["include"]]
