"""Logs that a mail program, a forum or a terminal has wrapped, run together or marked up."""

import html
import re
import textwrap
from pathlib import Path

import pytest

from harness.tests.cli.log_lines import CARD, CUT_OFF, FENCES, GETS_3, LOSES_3, OLD_FILE, PAUSE, VOTES, log, report

LOGS = {
    "pause": log("db1", *LOSES_3, *GETS_3) + log("db3", *PAUSE),
    "card": log("db1", *LOSES_3) + log("db3", CARD, *CUT_OFF),
    "fencing": log("db1", *FENCES),
    "old file": log("db3", *OLD_FILE),
    "ring": log("db1", (1, "[TOTEM ] Marking ringid 1 interface 192.168.250.101 FAULTY"), (6, "[TOTEM ] Automatically recovered ring 1")),
}


def without_line_numbers(printed: str) -> str:
    return re.sub(r"(\.log|\.txt):\d+|\s+", "", printed)


@pytest.mark.parametrize("name", LOGS)
def test_the_column_does_not_change_the_report(program: str, tmp_path: Path, name: str) -> None:
    expected = without_line_numbers(report(program, tmp_path, LOGS[name]))
    for column in range(72, 150, 3):
        wrapped = "".join(f"{part}\n" for line in LOGS[name].splitlines() for part in textwrap.wrap(line, column, break_on_hyphens=False))
        assert without_line_numbers(report(program, tmp_path, wrapped)) == expected, column


@pytest.mark.parametrize("comment", ["Then nothing happened", "and the other node:", "db2:/var/log/messages"])
def test_a_comment_below_a_wide_line_is_no_part_of_it(program: str, tmp_path: Path, comment: str) -> None:
    printed = report(program, tmp_path, log("db1", *FENCES[:-1]) + comment + "\n")
    assert "no longer part of the cluster" in printed
    assert comment not in printed


def rows(text: str, columns: int) -> str:
    return "".join(f"{line[at:at + columns]}\n" for line in text.splitlines() for at in range(0, len(line), columns))


def each_line(form: str):
    return lambda text: "".join(form.format(line) + "\n" for line in text.splitlines())


FORMS = {
    "one paragraph": lambda text: "My log: " + text.replace("\n", " "),
    "reflowed": lambda text: textwrap.fill(text, 76, break_on_hyphens=False),
    "a terminal's rows": lambda text: rows(text, 80),
    "rows without trailing blanks": lambda text: re.sub(" +\n", "\n", rows(text, 83)),
    "padded": each_line("{:200}"),
    "bold in Markdown": each_line("**{}**"),
    "bold in BBCode": each_line("[B][COLOR=rgb(184, 49, 47)]{}[/COLOR][/B]"),
    "arrows": each_line("{}   <---- here"),
    "escaped for Markdown": lambda text: re.sub(r"([][_*])", r"\\\1", text),
    "HTML": lambda text: each_line("<b>{}</b><br>")(html.escape(text)),
    "typographic quotation marks": lambda text: re.sub("'(.*?)'", "\u2018\\1\u2019", text),
}


@pytest.mark.parametrize("form", FORMS)
def test_the_form_does_not_change_the_report(program: str, tmp_path: Path, form: str) -> None:
    for name in "pause", "card", "fencing":
        expected = without_line_numbers(report(program, tmp_path, LOGS[name]))
        if form == "one paragraph":
            expected = re.sub(r"(?<=of)\d+(?=lines)", lambda total: str(int(total[0]) + 1), expected)  # "My log:"
        assert without_line_numbers(report(program, tmp_path, FORMS[form](LOGS[name]))) == expected, name


@pytest.mark.parametrize("words", ["app '4f1c****' at 10.0.**.** is expired", "down since Apr 07 10:00:01 2026 at least", "a [b-side] & c"])
def test_the_words_of_a_message_are_kept(program: str, tmp_path: Path, words: str) -> None:
    assert words in report(program, tmp_path, log("db1", (1, f"pengine[9]: warning: Cluster node db2 will be fenced: {words}")))


def test_a_prompt_in_a_list_archive_names_the_host(program: str, tmp_path: Path) -> None:
    text = "[root at db1 ~]# corosync-quorumtool\n" + VOTES.format(3, 2, "")
    assert "db1 (node 10) has no quorum" in report(program, tmp_path, text)


def test_the_unread_end_of_a_paragraph_is_reported(program: str, tmp_path: Path) -> None:
    text = (LOGS["fencing"] + log("db1", (30, "cron[1]: something else")) * 2000).replace("\n", " ")
    printed = report(program, tmp_path, text)
    assert "was fenced" in printed
    assert "Truncated lines" in printed
