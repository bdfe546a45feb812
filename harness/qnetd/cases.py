"""Recorded answers of corosync-qnetd as sim/world/qnetd/qnetd_answers_test.c reads them: harness/truth/qnetd/server.txt.

python3 -m harness.qnetd.cases RECORDINGS.jsonl > harness/truth/qnetd/server.txt
"""

import json
import sys
from typing import Any

CASTS = {1: "+", 0: "-", None: "?"}
ANSWERS = {"ack": "a", "nack": "n", "wait": "w", "ask_later": "l", "no_change": "=", "12": "x", "18": "y"}
HEAD = """# What corosync-qnetd 3.0.3 said to devices, message by message.
#
# case NAME ALGORITHM TIE_BREAKER KEEP NODES [FIRST_ID], then a line for each step: what happened > what each device would cast
# after it (+ the vote, - none, ? nothing) > what each was told in it, where that was recorded: answers a (ack), n (nack),
# w (wait), l (ask later), = (no change), x (error 12), y (error 18); votes that came by themselves A and N.
"""


def step_words(step: list[Any]) -> str:
    """A step: its verb, then nodes; a | between rings."""
    verb, *values = step
    if verb in ("ring", "ring_unreported"):
        return f"{verb} " + " | ".join(" ".join(map(str, ring)) for ring in values)
    return " ".join([verb, *map(str, values)])


def told(said: list[list[Any]]) -> str:
    """By node, in the order in which each was told: 1lA== 2A."""
    by_node: dict[int, str] = {}
    for node, kind, answer in said:
        letter = ANSWERS[str(answer)]
        by_node[node] = by_node.get(node, "") + (letter.upper() if kind == "info" else letter)
    return " ".join(f"{node}{letters}" for node, letters in sorted(by_node.items()))


def case_lines(case: dict[str, Any]) -> list[str]:
    keep = "off" if case.get("keep") is False else "on"
    first = f" {case['first_id']}" if "first_id" in case else ""
    lines = [f"case {case['name']} {case['algorithm']} {case.get('tie_breaker', 'lowest')} {keep} {case['nodes']}{first}"]
    for index, step in enumerate(case["steps"]):
        casts = " ".join(f"{node}{CASTS[cast]}" for node, cast in sorted(case["cast"][index].items()))
        line = f"{step_words(step)} > {casts}".rstrip()
        if "said" in case:
            line = f"{line} > {told(case['said'][index])}".rstrip()
        lines.append(line)
    return lines


def main() -> None:
    with open(sys.argv[1], encoding="utf-8") as file:
        cases = [json.loads(line) for line in file]
    print(HEAD + "\n".join("\n".join(case_lines(case)) for case in cases))


if __name__ == "__main__":
    main()
