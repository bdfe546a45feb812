"""Turns a sample job of reports/ci into a shell script that does what the CI service would do with it.

The script runs in the user's repository. $SERVICE is a directory that outlasts the job, for caches and artifacts.
"""

import glob
import os
import re
import shlex
from typing import Any

import yaml

from harness.support import ROOT

JOBS = sorted(os.path.basename(path) for path in glob.glob(f"{ROOT}/reports/ci/*.yml"))
ACTION = "OWNER/votesim/reports/ci/action@COMMIT"
EXPRESSION = re.compile(r"\$\{\{ (.*?) \}\}")
EVEN_AFTER_FAILURE = "always()", "!cancelled()"

GITHUB_RUNNER = """\
export GITHUB_ACTIONS=true RUNNER_TEMP=/tmp/runner GITHUB_STEP_SUMMARY=$SERVICE/summary.md
export GITHUB_OUTPUT=$RUNNER_TEMP/output GITHUB_ENV=$RUNNER_TEMP/env GITHUB_PATH=$RUNNER_TEMP/path
mkdir -p "$RUNNER_TEMP" "$SERVICE/cache" "$SERVICE/artifacts"
: >"$GITHUB_OUTPUT" >"$GITHUB_ENV" >"$GITHUB_PATH"
declare -A outputs outcomes
failed=0
# usage: end_step ID STATUS
end_step() {
    while IFS='=' read -r key value; do outputs[$1.$key]=$value; done <"$GITHUB_OUTPUT"
    while read -r line; do export "$line"; done <"$GITHUB_ENV"
    while read -r line; do PATH=$line:$PATH; done <"$GITHUB_PATH"
    : >"$GITHUB_OUTPUT" >"$GITHUB_ENV" >"$GITHUB_PATH"
    outcomes[$1]=success
    [ "$2" = 0 ] || outcomes[$1]=failure failed=$2
}
"""
# Stubs of GitHub's own actions, whose inputs are variables.
GITHUB_ACTIONS = {
    "actions/checkout@v7": "true",
    "actions/cache/restore@v6": '[ ! -e "$SERVICE/cache/$key" ] || { cp -a "$SERVICE/cache/$key" "$path"; echo cache-hit=true >>"$GITHUB_OUTPUT"; }',
    "actions/cache/save@v6": 'cp -a "$path" "$SERVICE/cache/$key"',
    "actions/upload-artifact@v7": 'cp -a "$path" "$SERVICE/artifacts/$name"',
}


def job_file(name: str) -> dict[str, Any]:
    with open(f"{ROOT}/reports/ci/{name}", encoding="utf-8") as file:
        content: dict[str, Any] = yaml.load(file, yaml.BaseLoader)
    if "include" in content:
        template = job_file(content["include"]["file"].removeprefix("reports/ci/"))
        return template | content | {"votesim": template["votesim"] | content.get("votesim", {})}
    return content


def job(name: str) -> dict[str, Any]:
    content = job_file(name)
    return next(iter(content["jobs"].values())) if "jobs" in content else content["votesim"]


def action_inputs(step: dict[str, Any]) -> dict[str, str]:
    """Raises ValueError if the step has an input that the action lacks."""
    defaults = {name: declared["default"] for name, declared in job_file("action/action.yml")["inputs"].items()}
    if unknown := set(step.get("with", {})) - set(defaults):
        raise ValueError(f"the action has no input {min(unknown)}")
    return defaults | step.get("with", {})


def operand(text: str, inputs: dict[str, str]) -> str:
    """An operand of a GitHub expression, as a word of the shell."""
    match text.split("."):
        case _ if re.fullmatch("'[^']*'", text):
            return text
        case ["inputs", name]:
            return shlex.quote(inputs[name])
        case ["steps", step, "outputs", name]:
            return f'"${{outputs[{step}.{name}]:-}}"'
        case ["steps", step, "outcome"]:
            return f'"${{outcomes[{step}]:-skipped}}"'
    raise ValueError(f"cannot evaluate {text}")


def word(value: str, inputs: dict[str, str]) -> str:
    return "".join(operand(part, inputs) if index % 2 else shlex.quote(part) for index, part in enumerate(EXPRESSION.split(value)))


def term(text: str, inputs: dict[str, str]) -> str:
    if text in ("", *EVEN_AFTER_FAILURE):
        return "true"
    left, operator, right = text.split(" ", 2)
    return f"[ {operand(left, inputs)} {operator} {operand(right, inputs)} ]"


def condition(text: str, inputs: dict[str, str]) -> str:
    """The `if` of a step, as a command of the shell. Raises ValueError for what it cannot translate."""
    alternatives = [alternative.split(" && ") for alternative in EXPRESSION.sub(r"\1", text).split(" || ")]
    command = " || ".join(f"{{ {' && '.join(term(each, inputs) for each in terms)}; }}" for terms in alternatives)
    return command if any(function in text for function in EVEN_AFTER_FAILURE) else f'[ "$failed" = 0 ] && {{ {command}; }}'


def github_step(step: dict[str, Any], inputs: dict[str, str], source: str) -> str:
    if step.get("uses") == ACTION:
        return "".join(github_step(inner, action_inputs(step), source) for inner in job_file("action/action.yml")["runs"]["steps"])
    variables = step.get("env", {}) | step.get("with", {}) | {"GITHUB_ACTION_PATH": f"{source}/reports/ci/action"}
    assignments = " ".join(f"{name}={word(value, inputs)}" for name, value in variables.items())
    shell = "bash -eo pipefail" if step.get("shell") == "bash" else "sh -e"
    command = shlex.quote(step["run"] if "run" in step else GITHUB_ACTIONS[step["uses"]])
    return f"if {condition(step.get('if', ''), inputs)}; then\n    {assignments} {shell} -c {command}\n    end_step {step.get('id', '-')} $?\nfi\n"


def github_script(name: str, source: str) -> str:
    return GITHUB_RUNNER + "".join(github_step(step, {}, source) for step in job(name)["steps"]) + 'exit "$failed"\n'


def gitlab_script(name: str, source: str) -> str:
    found = job(name)
    variables = job_file(name).get("variables", {}) | found.get("variables", {})
    variables |= {"VOTESIM_REPOSITORY": source, "VOTESIM_VERSION": "HEAD", "CI_JOB_NAME_SLUG": "votesim"}
    (cached,), (artifact,) = found["cache"]["paths"], found["artifacts"]["paths"]
    reports = " ".join(path for kind, path in found["artifacts"]["reports"].items() if kind != "coverage_report")  # that needs a program
    return "\n".join([
        *(f"export {key}={shlex.quote(value)}" for key, value in variables.items()),
        f'cache="$SERVICE/cache/{found["cache"]["key"]}"',
        'mkdir -p "$SERVICE/cache" "$SERVICE/artifacts"',
        f'[ ! -e "$cache" ] || cp -a "$cache" {cached}',
        "bash -eo pipefail -c " + shlex.quote("\n".join(found["before_script"] + found["script"])),
        "failed=$?",
        f'rm -rf "$cache" && cp -a {cached} "$cache" && cp -a {artifact} "$SERVICE/artifacts/votesim" && ls {reports} || exit',
        'exit "$failed"\n'])


def script(name: str, source: str) -> str:
    """For bash. `source` is the checkout of votesim."""
    return (github_script if "jobs" in job_file(name) else gitlab_script)(name, source)
