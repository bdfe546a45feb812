"""No output of any command has a secret of its inputs. Commands and outputs come from the option table; secret_inputs.py plants the markers."""

import base64
import itertools
import os
import pickle
import shutil
import subprocess
import sys
from dataclasses import replace

import pytest

from harness.support import ROOT, votesim
from harness.tests.python.test_plugin import run_pytest

from . import cases, secret_inputs
from .cases import Case, Setting
from .inputs import BUILT_IN, given
from .secret_inputs import FILES, INPUTS, MARKER, MISTAKEN, VARIABLE, markers_below, markers_in, planted

WITH_NODES = pytest.mark.needs("namespaces", "corosync", "Pacemaker")
SEARCH_A_CIB = ("explore --cib", "swarm", "campaign")  # each such search takes seconds, so the gate runs only one
# No input of this test makes the command write them.
NEVER_WRITTEN = {("explore", "coverage"): "it needs an instrumented corosync, and has only that build's sources"}


class Workplace:
    """Runs each case in a fresh copy of the inputs, and searches all that it prints and leaves behind."""

    def __init__(self, program, directory):
        self.program, self.directory, self.numbers = program, directory, itertools.count()
        self.inputs = directory / "inputs"
        secret_inputs.write_all(self.inputs, program)
        self.leaks, self.written = {}, set()

    def run(self, case):
        directory = shutil.copytree(self.inputs, self.directory / str(next(self.numbers)))
        if case.command == "init":  # it overwrites nothing
            (directory / "votesim.yaml").unlink()
        done = subprocess.run([self.program, *case.arguments()], cwd=directory, env=os.environ | {VARIABLE: planted("variable")},
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=600)
        assert done.returncode in (0, 1, 2), f"{case}\n{done.stderr.decode()}"
        found = {"standard output": markers_in(done.stdout), "standard error": markers_in(done.stderr), **markers_below(directory)}
        if case.given.name == "agents":  # these are the nodes' own files, and a real agent gets its parameters from them
            found = {name: markers for name, markers in found.items() if not name.startswith("out/keep/")}
        self.leaks |= {f"{case}: {name}": markers for name, markers in found.items() if markers}
        self.written |= {path.relative_to(directory / "out").parts[0] for path in directory.glob("out/**/*") if path.is_file()}
        shutil.rmtree(directory)
        return done

    def run_if_possible(self, case):
        """Follows the advice of a refusal, such as that --stats needs --format list."""
        done = self.run(case)
        for corrected in cases.corrections(case, done.stderr.decode()) if done.returncode == 2 else []:
            self.run(corrected)
        return done


@pytest.fixture
def workplace(program, tmp_path):
    return Workplace(program, tmp_path)


def run_with_every_output(workplace, plain):
    """All files at once if the command accepts that, and each way to print by itself."""
    reports = [setting for setting in cases.settings(plain.form) if setting.only_reports and setting.name != "jobs"]
    files = [setting for setting in reports if setting.writes or setting.name == "trace-all"]
    is_accepted = bool(files) and (workplace.run(plain.plus(*files)).returncode != 2 or plain.given.status == 2)
    for setting in reports:
        if not (is_accepted and setting in files):
            workplace.run_if_possible(plain.plus(setting))


def test_every_command_has_inputs():
    assert list(INPUTS) == list(cases.table())


@WITH_NODES
@pytest.mark.parametrize("form, is_whole", [*((form, form not in SEARCH_A_CIB) for form in INPUTS),
                                            *(pytest.param(form, True, marks=pytest.mark.full("time")) for form in SEARCH_A_CIB)])
def test_no_output_has_a_secret(workplace, form, is_whole):
    for each in INPUTS[form]:
        plain = Case(form, BUILT_IN, each)
        is_once = each.name == "cib" and not is_whole
        done = workplace.run(plain.plus(*[one for one in cases.settings(form) if one.name in ("save", "report")]) if is_once else plain)
        assert (done.returncode == 2) == (each.status == 2), f"{plain}\n{done.stdout.decode()}{done.stderr.decode()}"
        if not is_once:
            run_with_every_output(workplace, plain)
    for name in MISTAKEN:
        workplace.run(Case(form, BUILT_IN, replace(INPUTS[form][-1 if form == "explore --cib" else 0], name="mistaken", operands=(name,))))
    assert not workplace.leaks, "\n".join(f"{name}: {sorted(markers)}" for name, markers in workplace.leaks.items())
    outputs = {setting.name for setting in cases.settings(form) if setting.writes}
    assert outputs - workplace.written == {name for command, name in NEVER_WRITTEN if command == form}, "no input makes it write these"


@WITH_NODES
def test_the_search_finds_a_secret_that_a_program_prints(workplace):
    """votesim cannot know that a line is one. This is the control of the test above."""
    prints = given("control", "plain.yaml", 1, ("sh", "-c", f"echo ${VARIABLE}; cat keyed.conf >&2; base64 cib.xml -w0 >/var/lib/copy"), node="1", step="1")
    workplace.run(Case("exec", BUILT_IN, prints, (Setting("keep", "out/keep"), Setting("record", "out/record"))))
    found = {name.rpartition(": ")[2]: markers for name, markers in workplace.leaks.items()}
    assert planted("variable") in found["standard output"] and planted("key") in found["standard error"]
    assert found["out/keep/n1/var/lib/copy"] == {"in base64"}


@pytest.mark.parametrize("shift", range(3))
def test_the_search_finds_an_encoded_marker(shift):
    text = ("." * shift + MARKER + "..").encode()
    assert [markers_in(each) for each in (text, text.hex().encode(), base64.b64encode(text), b"sound")] == [
        {MARKER}, {"in hexadecimal"}, {"in base64"}, set()]


@WITH_NODES
@pytest.mark.parametrize("backend", [[], ["--real"]], ids=["simulated", "real"])
def test_nodes_get_a_made_up_key_of_the_same_length(workplace, backend):
    done = votesim(workplace.program, "run", "--programs", *backend, "--trace=-", "program.yaml", cwd=workplace.inputs)
    made_up = "(redacted)".ljust(len(planted("key") * 12), "x")
    assert f'"totem.key (str) = {made_up}"' in done.stdout and f'"key: {made_up}"' in done.stdout


@WITH_NODES
def test_a_changed_key_is_noticed_although_both_are_made_up(workplace):
    (workplace.inputs / "other.conf").write_text(FILES["keyed.conf"].replace("_key", "_new"))
    compared = [votesim(workplace.program, "explore", "--depth=1", "keyed.conf", "--compare", name, cwd=workplace.inputs).stdout
                for name in ("other.conf", "keyed.conf")]
    assert ["totem.key" in text for text in compared] == [True, False]
    edit = "sed -i s/redacted/01234567/ /etc/corosync/corosync.conf; corosync-cfgtool -R"
    done = votesim(workplace.program, "exec", "plain.yaml", "--node=1", "--step=1", "--", "sh", "-c", edit, cwd=workplace.inputs)
    assert "it changes totem.key" in done.stderr


@WITH_NODES
def test_a_real_agent_gets_its_parameter_and_pacemakers_log_loses_it(workplace):
    done = votesim(workplace.program, "run", "--programs", "--trace=-", "--trace-all", "--keep=kept", "agents.yaml", cwd=workplace.inputs, timeout=300)
    assert "agents.yaml:8:" in done.stderr and "agents.yaml:6:" not in done.stderr, done.stderr  # the resource runs
    assert "Setting copy[n1]: (redacted)" in done.stdout and 'name=\\"copy\\" value=\\"(redacted)\\"' in done.stdout
    assert planted("parameter") in markers_below(workplace.inputs)["kept/n1/var/log/pacemaker/pacemaker.log"]


@WITH_NODES
def test_a_recording_without_pacemakers_messages_repeats_its_run(workplace):
    recorded = votesim(workplace.program, "run", "--programs", "--record=recording", "agents.yaml", cwd=workplace.inputs, timeout=300)
    replayed = votesim(workplace.program, "run", "recording", cwd=workplace.inputs)
    assert recorded.stdout.split()[:2] == replayed.stdout.split()[:2] and recorded.stdout.startswith("failed ")  # and the hash


# ---- pytest ----

CONFTEST = f"""
import os

os.environ["{VARIABLE}"] = "{MARKER[:3]}" + "{planted('variable')[3:]}"
"""
SUITE = """
import os

def test_key(votesim_cluster):
    cluster = votesim_cluster(corosync_conf="keyed.conf", programs={"app": {"node": 1, "run": "corosync-cmapctl totem.; ./covered", "env": os.environ}})
    cluster.start()
    cluster.run("app")
    cluster.wait("1s")
    assert not cluster.output("app")

def test_refused(votesim_cluster):
    cluster = votesim_cluster(corosync_conf="refused.conf")
    cluster.start()
    assert cluster.quorate(1)

def test_cib(votesim_cluster):
    cluster = votesim_cluster(corosync_conf="two-node.conf", pacemaker={"cib": "cib.xml", "agents": "stand-ins"})
    cluster.start()
    assert not cluster.run(node=1, command="cibadmin --query").stdout
"""


@WITH_NODES
def test_no_output_of_pytest_has_a_secret(workplace):
    (workplace.inputs / "conftest.py").write_text(CONFTEST + "os.environ['VOTESIM_SAVE'] = 'sessions'\nimport sys; sys.dont_write_bytecode = True\n")
    (workplace.inputs / "test_it.py").write_text(SUITE)
    output = run_pytest(workplace.inputs, "test_it.py", "program.yaml", "--votesim-programs", "-vv", "--showlocals", "--junitxml=junit.xml",
                        "--votesim-save=saved", "--votesim-coverage=coverage")
    assert " 4 failed in " in output and f"variables {VARIABLE}" in output and "(redacted)" in output, output
    shutil.rmtree(workplace.inputs / "__pycache__", ignore_errors=True)  # that of conftest.py has the joined text
    assert all(list(workplace.inputs.glob(pattern)) for pattern in ("junit.xml", "saved/*/*.yaml", "sessions/*.yaml", "coverage/*.html"))
    assert not markers_in(output.encode()) and not markers_below(workplace.inputs)


# ---- what campaign sends ----

# Runs a campaign on local threads that take the place of Dask's workers, and saves each job as Dask would send it.
RECORDING_CAMPAIGN = """
import pickle, sys
sys.path.insert(0, sys.argv.pop(1))
import campaign, pools

class RecordingPool(pools.LocalPool):
    def submit(self, worker, function, job):
        with open("sent", "ab") as file:
            pickle.dump((job.files, repr(job), job.learned, job.originals), file)
        return super().submit(worker, function, job)

campaign.DaskPool = lambda address, stopped: RecordingPool(sys.argv[1].partition("=")[2], 1)
sys.exit(campaign.main())
"""
WITH_FOLDER = "scenario: s\ncluster: {corosync_conf: two-node.conf}\nprograms: {app: {node: 1, run: 'true', folder: data}}\nsteps: [start: all, run: app]\n"


def send(workplace, scheduler, *arguments):
    """Returns the campaign's result, and the jobs that it has sent. It connects to nothing."""
    done = subprocess.run([sys.executable, "-Bc", RECORDING_CAMPAIGN, f"{ROOT}/sim/search/campaign", f"--program={workplace.program}", "--called=votesim",
                           f"--scheduler={scheduler}", *arguments], cwd=workplace.inputs, capture_output=True, text=True, timeout=600)
    sent = workplace.inputs / "sent"
    return done, sent.read_bytes() if sent.exists() else b""


@WITH_NODES
@pytest.mark.parametrize("arguments, files", [
    ("--input=two-node.conf --runs=600", {"two-node.conf"}),
    ("--input=two-node.conf --cib=cib.xml --runs=1", {"two-node.conf", "votesim-inputs/cib.xml"}),
    ("--input=passing-stubs.yaml --runs=1 -- --programs", {"passing-stubs.yaml", "two-node.conf", "bundle.xml"}),
    ("--input=folder.yaml --runs=1 -- --programs", {"folder.yaml", "two-node.conf", "data/keyed.conf", "data/cib.xml"}),
], ids=["key", "cib", "stubs", "folder"])
def test_workers_get_no_secret(workplace, arguments, files):
    (workplace.inputs / "folder.yaml").write_text(WITH_FOLDER)
    (workplace.inputs / "data").mkdir()
    for name in ("keyed.conf", "cib.xml"):
        shutil.copy(workplace.inputs / name, workplace.inputs / "data")
    done, sent = send(workplace, "tcp://scheduler.invalid:8786", *arguments.split())
    assert done.returncode < 2 and "gets no runs" not in done.stderr, done.stdout + done.stderr
    assert {name for name, (content, _) in pickle.loads(sent)[0].items() if content} == files
    assert not markers_in(sent) and not markers_below(workplace.inputs / "campaign")


@WITH_NODES
def test_the_findings_of_workers_are_those_of_this_host(workplace):
    send(workplace, "tcp://scheduler.invalid:8786", "--input=two-node.conf", "--runs=600", "--output=remote")
    votesim(workplace.program, "campaign", "--runs=600", "--output=local", "two-node.conf", cwd=workplace.inputs)
    remote, local = ({path.name: path.read_text() for path in workplace.inputs.glob(f"{name}/findings/*")} for name in ("remote", "local"))
    assert remote == local != {}


@WITH_NODES
@pytest.mark.parametrize("scheduler, is_sent", [("tls://scheduler.invalid:8786", True), ("tcp://127.0.0.1:8786", True),
                                                ("tcp://scheduler.invalid:8786", False), ("scheduler.invalid:8786", False)])
def test_the_parameters_of_real_agents_never_cross_a_network_unencrypted(workplace, scheduler, is_sent):
    done, sent = send(workplace, scheduler, "--input=passing-agents.yaml", "--runs=1", "--", "--programs")
    if is_sent:
        assert done.returncode < 2 and pickle.loads(sent)[0]["real.xml"][0] == FILES["real.xml"].encode(), done.stderr
        assert planted("other_key") not in markers_in(sent)
    else:
        assert (done.returncode, sent) == (2, b"") and "real.xml: real agents need its parameters" in done.stderr and "tls://" in done.stderr
