"""A program behaves alike as a command line and as a list."""

import pytest

from .machine_runs import command, run

pytestmark = pytest.mark.needs("namespaces")

SERVICE = "#!/bin/sh\ntrap 'echo reloading' HUP\ntrap 'echo shutting down; exit 3' TERM INT\nwhile :; do sleep 1; done\n"
SIGWAIT = "from signal import *\npthread_sigmask(SIG_BLOCK, [1, 15])\nwhile sigwait([1, 15]) == 1: print('reloading')\nprint('shutting down'); exit(3)"
HANDLED = ["reloading", "shutting down"]


def signalled(program, directory, forms, signals, *options, **keys):
    """Runs one form after the other. Each comes with its expected status. Returns their lines."""
    (directory / "service").write_text(SERVICE)
    (directory / "service").chmod(0o755)
    (directory / "waits.py").write_text(SIGWAIT)
    steps = []
    for number, (_, status) in enumerate(forms):
        steps += [{"run": f"p{number}"}, {"wait": "1500ms"}]
        for signal in signals:
            steps += [{"signal": {f"p{number}": signal}}, {"wait": "2s"}]
        steps[-1]["expect"] = {"exit": {f"p{number}": status}}
    return run(program, directory, steps, *options, **keys, programs={f"p{number}": {"node": 1, "run": form} for number, (form, _) in enumerate(forms)})


@pytest.mark.parametrize("time, signal", [("still", "TERM"), ("still", "INT"), ("running", "TERM")])
def test_a_signal_reaches_the_command(program, tmp_path, time, signal):
    forms = [(["./service", "-f"], 3), ("./service  -f\n", 3), ("A=1 ./service 'a b'", 3), ("cd . && ./service 2>&1", 3), ("exec ./service", 3),
             ("(./service; exit 4); exit $?", 4), ("./service | cat", 0), ("sleep 99 & ./service; kill $!", 0)]
    if (time, signal) == ("still", "TERM"):
        forms += [("./service & wait $!", 3), ("/usr/bin/python3 'waits.py'", 3)]
    tags = ["program-failed"]  # the status 3 before `| cat`
    assert signalled(program, tmp_path, forms, ["HUP", signal], "--time", time, tags=tags) == HANDLED * len(forms)


@pytest.mark.parametrize("signal, status", [("TERM", 143), ("INT", 130)])
def test_an_unhandled_signal_ends_the_whole_line(program, tmp_path, signal, status):
    forms = ["sleep 99", "sleep 2; echo after", "while :; do sleep 1; done", "(sleep 2; echo after) | cat"]
    assert signalled(program, tmp_path, [(form, status) for form in forms], [signal]) == []


def test_a_trap_of_the_line_gets_the_signal(program, tmp_path):
    assert signalled(program, tmp_path, [(SERVICE, 3)], ["HUP", "TERM"]) == HANDLED


def test_builtins_still_have_a_shell(program, tmp_path):
    run(program, tmp_path, [command("exit 7", exit=7), command("cd /"), command("umask"), command("A=b printenv A", output=["b"]), command(" ")])
