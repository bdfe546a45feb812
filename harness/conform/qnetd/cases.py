"""Converts recorded replies of corosync-qnetd to harness/conform/truth/qnetd/server.txt, which sim/world/qnetd/qnetd_answers_test.c reads.

python3 -m harness.conform.qnetd.cases RECORDINGS.jsonl > harness/conform/truth/qnetd/server.txt
"""

import json
import sys
from typing import Any

CASTS = {1: "+", 0: "-", None: "?"}
ANSWERS = {"ack": "a", "nack": "n", "wait": "w", "ask_later": "l", "no_change": "=", "12": "x", "18": "y"}
HEADER = """# The messages that corosync-qnetd 3.0.3 sent to quorum devices.
#
# case NAME ALGORITHM TIE_BREAKER KEEP NODES [FIRST_ID], then a line for each step: the step > each device's vote
# after it (+ cast, - not cast, ? undecided) > the messages to each device, if recorded. Replies: a (ack), n (nack),
# w (wait), l (ask later), = (no change), x (error 12), y (error 18). Unsolicited votes: A and N.
"""


def format_step(step: list[Any]) -> str:
    """A step as its verb and its nodes, with | between rings."""
    verb, *values = step
    if verb in ("ring", "ring_unreported"):
        return f"{verb} " + " | ".join(" ".join(map(str, ring)) for ring in values)
    return " ".join([verb, *map(str, values)])


def format_messages(messages: list[list[Any]]) -> str:
    """The messages to each node, in order, such as "1lA== 2A"."""
    by_node: dict[int, str] = {}
    for node, kind, answer in messages:
        letter = ANSWERS[str(answer)]
        by_node[node] = by_node.get(node, "") + (letter.upper() if kind == "info" else letter)
    return " ".join(f"{node}{letters}" for node, letters in sorted(by_node.items()))


def case_lines(case: dict[str, Any]) -> list[str]:
    keep = "off" if case.get("keep") is False else "on"
    first = f" {case['first_id']}" if "first_id" in case else ""
    lines = [f"case {case['name']} {case['algorithm']} {case.get('tie_breaker', 'lowest')} {keep} {case['nodes']}{first}"]
    for index, step in enumerate(case["steps"]):
        casts = " ".join(f"{node}{CASTS[cast]}" for node, cast in sorted(case["cast"][index].items()))
        line = f"{format_step(step)} > {casts}".rstrip()
        if "said" in case:
            line = f"{line} > {format_messages(case['said'][index])}".rstrip()
        lines.append(line)
    return lines


def main() -> None:
    with open(sys.argv[1], encoding="utf-8") as file:
        cases = [json.loads(line) for line in file]
    print(HEADER + "\n".join("\n".join(case_lines(case)) for case in cases))


if __name__ == "__main__":
    main()
