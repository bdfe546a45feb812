"""libvotesim as its users link it, against corosync's own headers. sim/library has the tests of its behaviour."""

import os
import pathlib
import re
import shutil
import subprocess

import pytest

from harness.support import BUILD, ROOT, missing, need

FLAGS = [f"VOTESIM_CFLAGS=-I{BUILD}/include", f"VOTESIM_LIBS=-L{BUILD}/lib -lvotesim -Wl,-rpath,{BUILD}/lib"]
NEXT_FUNCTIONS = {"votequorum_model_initialize", "votequorum_set_qdevice_extra_info", "votequorum_get_qdevice_extra_info"}


def functions(*headers):
    code = re.sub(r"/\*.*?\*/", "", "".join(pathlib.Path(ROOT, header).read_text() for header in headers), flags=re.S)
    return set(re.findall(r"\b((?:votesim|votequorum|quorum)_\w+) ?\((?!\*)", code))


def public_names():
    return functions("sim/library/votesim.h", "sim/library/corosync_abi.h", "sim/library/companions.h") | {"getsockopt", "pthread_create", "thrd_create"}


def exported(library):
    listed = subprocess.run(["nm", "--extern-only", "--defined-only", *["--dynamic"] * (library.suffix == ".so"), library],
                            capture_output=True, text=True, check=True).stdout
    return set(re.findall(r"^[0-9a-f]+ \w (\S+)$", listed, re.M))


@pytest.fixture
def headers():
    found = [f"/usr/include/corosync/{name}.h" for name in ("votequorum", "quorum")]
    if not all(pathlib.Path(path).exists() for path in found):
        missing("corosync's headers", "libvotequorum-dev libquorum-dev")
    return found


@pytest.mark.parametrize("name", ["libvotesim.so", "libvotesim.a"])
def test_only_the_public_names_are_exported(name):
    assert len(public_names()) > 35 and exported(pathlib.Path(BUILD, "lib", name)) == public_names()


@pytest.mark.needs("corosync's headers")
def test_every_function_of_corosyncs_headers_exists(headers):
    assert functions(*headers) | NEXT_FUNCTIONS == functions("sim/library/corosync_abi.h")


@pytest.mark.needs("corosync's headers")
def test_the_types_have_the_layout_of_corosyncs(headers, tmp_path):
    pairs = {"struct votequorum_info": ("struct abi_info", {"flags": "flags", "qdevice_name": "qdevice_name"}),
             "votequorum_ring_id_t": ("struct abi_ring_id", {"seq": "seq"}),
             "struct quorum_ring_id": ("struct abi_ring_id", {"seq": "seq"}),
             "votequorum_node_t": ("struct abi_node", {"state": "state"}),
             "votequorum_callbacks_t": ("struct votequorum_callbacks", {"votequorum_expectedvotes_notify_fn": "expected_votes",
                                                                        "votequorum_nodelist_notify_fn": "nodelist"}),
             "quorum_model_v1_data_t": ("struct quorum_model_data", {"quorum_notify_fn": "v1.quorum", "nodelist_notify_fn": "v1.nodelist"})}
    types = re.sub(r"^int \w+\([^;]*;", "", pathlib.Path(ROOT, "sim/library/corosync_abi.h").read_text(), flags=re.M)
    checks = [f"sizeof({theirs}) == sizeof({ours})" for theirs, (ours, _) in pairs.items()]
    checks += [f"offsetof({theirs}, {a}) == offsetof({ours}, {b})" for theirs, (ours, members) in pairs.items() for a, b in members.items()]
    (tmp_path / "layout.c").write_text("".join(f"#include <{name}>\n" for name in ["stddef.h", *headers]) + types
                                       + "".join(f'_Static_assert({check}, "");\n' for check in checks))
    done = subprocess.run(["cc", "-fsyntax-only", tmp_path / "layout.c"], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr


@pytest.mark.needs("corosync's headers")
@pytest.mark.parametrize("ignores_loss_of_quorum", [False, True])
def test_the_example_fails_exactly_if_its_code_ignores_a_loss_of_quorum(headers, tmp_path, ignores_loss_of_quorum):
    example = shutil.copytree(f"{ROOT}/harness/examples/cmocka", tmp_path / "example")
    if ignores_loss_of_quorum:
        (example / "guard.c").write_text((example / "guard.c").read_text().replace("may_write = quorate", "may_write |= quorate"))
    done = subprocess.run(["make", "check", *FLAGS], cwd=example, env={**os.environ, "MAKEFLAGS": ""}, capture_output=True, text=True)
    output = done.stdout + done.stderr
    assert (done.returncode != 0, "[  FAILED  ] stops_writing_in_a_minority" in output) == (ignores_loss_of_quorum,) * 2, output


@pytest.mark.needs("corosync's headers")
def test_one_command_gives_the_flag_coverage_of_the_example_and_applies_a_threshold(headers, program, tmp_path):
    example = shutil.copytree(f"{ROOT}/harness/examples/cmocka", tmp_path / "example")
    for minimum, passes in (([], True), (["FLAGS_MIN=90"], False)):
        done = subprocess.run(["make", "flag-coverage", f"VOTESIM={os.path.abspath(program)}", *FLAGS, *minimum], cwd=example,
                              env={**os.environ, "MAKEFLAGS": ""}, capture_output=True, text=True)
        summary = "all passed" if passes else "3 passed, but coverage is too low"
        assert (done.returncode == 0) == passes and f"3 runs of 3 files: {summary}" in done.stdout, done.stdout + done.stderr


@pytest.mark.needs("corosync")
@pytest.mark.parametrize("real_core", ["0", "1"])
def test_the_command_that_reproduces_a_failure_names_the_core(tmp_path: pathlib.Path, real_core: str) -> None:
    need("corosync", "corosync")
    source = '''#include <votesim.h>
int main(void) { return !votesim_close(votesim_open("{cluster: {nodes: 3}, steps: [{start: 1, expect: {quorate: {1: true}}}]}")); }'''
    subprocess.run(["cc", "-x", "c", "-", f"-I{BUILD}/include", f"-L{BUILD}/lib", "-lvotesim", f"-Wl,-rpath,{BUILD}/lib", "-o", tmp_path / "test"],
                   input=source, text=True, check=True)
    done = subprocess.run([tmp_path / "test"], env=os.environ | {"VOTESIM_REAL_CORE": real_core}, capture_output=True, text=True)
    options = re.search(r"then: votesim run -v (.*)", done.stderr)[1]
    assert options.startswith("--real-core=/") == (real_core == "1")
