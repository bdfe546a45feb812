"""The rules of the house, as far as a program can check them: what includes what, what the core may call, what
every folder and the Makefile say.
"""

import fnmatch
import glob
import os
import re
import subprocess

import pytest

from harness.support import ROOT, need, object_of

# What the core may call: memory and text, nothing that allocates, tells the time, or does I/O; and the ways to end
# when an assertion fails.
CORE_CALLS = {"memchr", "memcmp", "memcpy", "memmove", "memset", "strcmp", "strlen", "strncmp", "strchr", "abort",
              "fprintf", "stderr", "__stack_chk_fail", "_GLOBAL_OFFSET_TABLE_"}


def sources(folder: str) -> list[str]:
    return sorted(os.path.relpath(path, ROOT) for suffix in "ch" for path in glob.glob(f"{ROOT}/{folder}/**/*.{suffix}", recursive=True))


def includes(path: str) -> list[str]:
    with open(os.path.join(ROOT, path), encoding="utf-8") as file:
        return re.findall(r'^#include "([^"]+)"', file.read(), re.M)


@pytest.fixture(scope="module")
def symbols() -> list[tuple[str, str]]:
    """(kind, name) of every symbol in the core's library, as nm tells them."""
    done = subprocess.run(["nm", "build/libvotequorum_core.a"], cwd=ROOT, capture_output=True, text=True, check=True)
    return [(words[-2], words[-1]) for words in map(str.split, done.stdout.splitlines()) if len(words) >= 2]


def test_the_core_calls_nothing_but_itself_and_memory(symbols):
    own = {name for kind, name in symbols if kind not in "Uw"}
    called = {name for kind, name in symbols if kind == "U"}
    assert called - own <= CORE_CALLS


def test_the_core_has_no_global_that_changes(symbols):
    done = subprocess.run(["objdump", "-t", "build/libvotequorum_core.a"], cwd=ROOT, capture_output=True, text=True, check=True)
    objects = [line.split() for line in done.stdout.splitlines() if " O " in line]
    assert objects
    assert [words[-1] for words in objects if re.search(r"\s(\.data|\.bss|\*COM\*|\.t\w+)\s", " ".join(words) + " ")] == []


def test_the_core_exports_its_own_names_only(symbols):
    assert [name for kind, name in symbols if kind in "TRV" and not name.startswith("vq")] == []


def test_arrows_point_one_way():
    """core/ knows nobody; sim/ knows the core's public headers; sim/judge/ does not even know the world."""
    public = {"core/votequorum.h", "core/message.h"}
    for path in sources("core"):
        if not path.endswith("_test.c") and not os.path.basename(path).startswith(("fuzz_", "fake_")):
            assert all("/" not in name or name.startswith("core/") for name in includes(path)), path
    for path in sources("sim"):
        assert {name for name in includes(path) if name.startswith("core/")} <= public | {"core/fake_host.h", "core/testing_brief.h"}, path
        assert not [name for name in includes(path) if name.startswith(("harness/", "reports/"))], path
    for path in sources("sim/judge"):
        if not path.endswith("_test.c"):
            known = ("sim/judge/", "sim/world/observe.h", "sim/scenario/scenario.h", "sim/conf/conf.h", "core/votequorum.h", "sim/base/ensure.h",
                     "sim/base/amount.h", "sim/base/nearest_word.h", "sim/base/printable.h", "sim/scenario/choice_kind.h", "sim/scenario/write_conf.h",
                     "sim/conf/totem_options.h", "sim/conf/knet_settings.h", "sim/scenario/program_clients.h", "sim/scenario/command_line.h", "sim/scenario/config_version.h",
                     "sim/scenario/fault_queue.h", "sim/scenario/read/keys/extra_info_key.h", "sim/scenario/node_overrides.h", "sim/scenario/stepwise.h",
                     "sim/scenario/step_visitor.h", "sim/scenario/program_faults.h", "sim/scenario/expect_keys.h", "sim/base/xxhash.h", "sim/base/text.h",
                     "sim/scenario/line_text.h", "sim/scenario/tags.h", "sim/scenario/request_keys.h",
                     # the formats of what real daemons and their clients report
                     "sim/world/log_flags.h", "sim/world/real/daemon_log.h", "sim/world/real/daemon_settings.h", "sim/world/real/daemon_spin.h",
                     "sim/world/real/totem_event.h", "sim/world/request_event.h", "sim/world/real/workload_protocol.h",
                     "sim/world/real/client_protocol.h", "sim/world/program_event.h", "sim/world/sender_event.h",
                     "sim/world/library_call.h")
            assert [name for name in includes(path) if "/" in name and not name.startswith(known)] == [], path


def is_for_tests(path: str) -> bool:
    """Programs of tests are above all folders, wherever they lie."""
    return path.endswith("_test.c") or os.path.basename(path).startswith(("fake_", "fuzz_", "bench_"))


def is_product(path: str) -> bool:
    return not is_for_tests(path) and not os.path.basename(path).startswith(("tool_", "serve_"))


@pytest.fixture(scope="module")
def dependencies() -> list[tuple[str, str, str]]:
    """(file, file that it uses, how) for every include and every linked symbol in sim/. For symbols, one file stands for its unit."""
    product = list(filter(is_product, sources("sim")))
    found = [(path, name, "#include") for path in product for name in includes(path) if name.startswith("sim/")]
    objects = {object_of(path): path for path in product if path.endswith(".c") and not path.startswith(("sim/programs/agent/", "sim/no_machine/"))}
    listed = subprocess.run(["nm", "--portability", "--print-file-name", "--extern-only", *filter(os.path.exists, objects)],
                            cwd=ROOT, capture_output=True, text=True, check=True).stdout
    symbols = [(objects[name], symbol, kind) for name, symbol, kind in re.findall(r"^(\S+): (\S+) (\w)", listed, re.M)]
    defined_in = {symbol: path for path, symbol, kind in symbols if kind not in "UwW"}  # a weak definition interposes on libc
    linked = [(path, defined_in[symbol], symbol) for path, symbol, kind in symbols if kind in "Uw" and symbol in defined_in]
    assert len(linked) > 3000
    return found + linked


def cycle_from(directory: str, uses: dict[str, set[str]], path: tuple[str, ...] = ()) -> tuple[str, ...]:
    """A chain of dependencies that returns to a directory; () if there is none."""
    if directory in path:
        return path[path.index(directory):] + (directory,)
    return next((cycle for name in sorted(uses.get(directory, ())) if (cycle := cycle_from(name, uses, path + (directory,)))), ())


def test_sibling_directories_have_no_dependency_cycle(dependencies):
    """A module and its own subdirectories may use each other."""
    uses: dict[str, set[str]] = {}
    for path, used, _ in dependencies:
        first, second = os.path.dirname(path), os.path.dirname(used)
        if os.path.commonpath([first, second]) not in (first, second) and first.split("/")[1] == second.split("/")[1]:
            uses.setdefault(first, set()).add(second)
    assert len(uses) > 8
    assert [cycle for directory in sorted(uses) if (cycle := cycle_from(directory, uses))] == []


def modules() -> dict[str, int]:
    """The directories of sim/, with the levels that its README gives them."""
    with open(f"{ROOT}/sim/README.md", encoding="utf-8") as file:
        return {name: int(level) for name, level in re.findall(r"^\| `(\w+)/` \| (\d+) \|", file.read(), re.M)}


def uses_between_modules(dependencies) -> list[tuple[str, str, str, str]]:
    """(module, module that it uses, file, how)"""
    return [(path.split("/")[1], used.split("/")[1], path, how) for path, used, how in dependencies if path.split("/")[1] != used.split("/")[1]]


def test_modules_use_only_those_with_a_lower_level(dependencies):
    level = modules()
    assert [name for name in level if not os.path.exists(f"{ROOT}/sim/{name}/README.md")] == []
    assert sorted(level) == sorted(name for name in os.listdir(f"{ROOT}/sim") if os.path.isdir(f"{ROOT}/sim/{name}"))
    assert [use for use in uses_between_modules(dependencies) if level[use[1]] >= level[use[0]]] == []


def test_the_code_for_administrators_is_off_the_path_of_a_run(dependencies):
    uses = uses_between_modules(dependencies)
    assert {os.path.dirname(path) for _, used, path, _ in uses if used == "admin" and not path.startswith("sim/command/")} == {"sim/writing/lint"}
    assert [use for use in uses if use[:2] == ("report", "search")] == []


def test_file_names_are_unique():
    """Whoever looks for a file by its name finds one."""
    names = [os.path.basename(path) for folder in ("core", "sim") for path in sources(folder)]
    assert len(names) > 700
    assert sorted({name for name in names if names.count(name) > 1}) == []


def defined(pattern: str) -> dict[str, set[str]]:
    """The files that define each name, tests left out."""
    found: dict[str, set[str]] = {}
    for path in sources("core") + sources("sim"):
        if not is_for_tests(path) and not os.path.basename(path).startswith("tool_"):
            with open(os.path.join(ROOT, path), encoding="utf-8") as file:
                for name in re.findall(pattern, file.read(), re.M):
                    found.setdefault(name, set()).add(path)
    return found


def test_type_names_are_unique():
    """A debugger and link-time optimisation identify a type by its tag."""
    names = defined(r"^(?:struct|enum|union) (\w+) \{")
    assert len(names) >= 600
    assert {name: files for name, files in names.items() if len(files) > 1} == {}


def test_readmes_name_files_that_are_there():
    missing = []
    for path in glob.glob(f"{ROOT}/sim/**/README.md", recursive=True):
        with open(path, encoding="utf-8") as file:
            for name in re.findall(r"`([\w./*-]+\.(?:[ch]|yaml))`", file.read()):
                if not any(glob.glob(os.path.join(folder, name), recursive=True) for folder in (f"{os.path.dirname(path)}/**", ROOT, f"{ROOT}/sim", f"{ROOT}/build")):
                    missing.append((os.path.relpath(path, ROOT), name))
    assert missing == []


def test_every_source_file_is_in_a_readme():
    """In that of its directory, or of one above. A file and its header count as one."""
    named: dict[str, list[str]] = {}
    for path in glob.glob("core/README.md", root_dir=ROOT) + glob.glob("sim/**/README.md", root_dir=ROOT, recursive=True):
        with open(f"{ROOT}/{path}", encoding="utf-8") as file:
            named[os.path.dirname(path) + "/"] = [name for name in re.findall(r"([\w*]+)\.(?:[ch*]|\[ch\])`", file.read()) if name != "*"]
    assert [path for path in filter(is_product, sources("core") + sources("sim"))
            if not any(fnmatch.fnmatch(os.path.basename(path)[:-2], name) for directory in named if path.startswith(directory) for name in named[directory])] == []


def test_worlds_are_made_and_judges_wired_on_the_stage_alone():
    """Whoever wants a run asks sim/stage for one; sim/world/world_test.c tests the making itself."""
    def callers(function: str) -> list[str]:
        found = []
        for path in sources("sim"):
            with open(os.path.join(ROOT, path), encoding="utf-8") as file:
                if re.search(rf"^\t.*\b{function}\(", file.read(), re.M):
                    found.append(path)
        return found

    assert callers("world_create") == ["sim/stage/stage.c", "sim/world/world_test.c"]
    assert [path for path in callers("check_observe") if not path.startswith("sim/judge/")] == ["sim/stage/stage.c"]


def test_every_folder_says_what_lives_there():
    folders = ["core", "sim", "scenarios", "harness", "reports"]
    assert [name for name in folders if not os.path.exists(os.path.join(ROOT, name, "README.md"))] == []


def test_help_names_every_target_that_people_call():
    told = subprocess.run(["make", "help"], cwd=ROOT, capture_output=True, text=True, check=True).stdout
    for target in ("all", "run", "test", "test-all", "lint", "report-template", "test-report", "report-screenshots", "coverage", "fuzz", "fuzz-corpus", "bench", "compare", "mutants", "conform", "conform-live", "truth", "conf-verdicts", "wild", "clean", "help"):
        assert f"make {target} " in told


def test_set_up_is_silent_when_nothing_is_missing():
    done = subprocess.run(["harness/setup.sh", "run"], cwd=ROOT, capture_output=True, text=True)
    assert (done.returncode, done.stdout, done.stderr) == (0, "", "")


def test_set_up_says_in_one_line_what_it_cannot_install(tmp_path):
    """With a dpkg-query that knows nothing, and neither root nor sudo."""
    for name, text in (("dpkg-query", "exit 1"), ("id", "echo 1000")):
        (tmp_path / name).write_text(f"#!/bin/sh\n{text}\n")
        (tmp_path / name).chmod(0o755)
    for tool in ("awk", "sh", "env"):
        (tmp_path / tool).symlink_to(subprocess.run(["which", tool], capture_output=True, text=True, check=True).stdout.strip())
    done = subprocess.run(["harness/setup.sh", "run"], cwd=ROOT, capture_output=True, text=True, env={"PATH": str(tmp_path)})
    assert done.returncode == 2
    assert len(done.stderr.splitlines()) == 1 and "apt-get install" in done.stderr and "libyaml-dev" in done.stderr


@pytest.mark.full("npm")
@pytest.mark.parametrize("lock, registry, status, words", [
    ('{"lockfileVersion": 3, "packages": {"": {"dependencies": {"preact": "11.2.0"}}, "node_modules/preact": {"version": "11.2.0"}}}', "http://127.0.0.1:9/",
     0, "the registry cannot be reached, so the packages of FOLDER were not installed"),
    ("no json", "", 2, "npm ci failed in FOLDER"),
])
def test_packages_that_npm_does_not_give_are_told(tmp_path, lock, registry, status, words):
    """Without the registry tests are skipped; anything else fails."""
    need("npm", "npm")
    (tmp_path / "package.json").write_text('{"private": true, "dependencies": {"preact": "11.2.0"}}')
    (tmp_path / "package-lock.json").write_text(lock)
    environment = {**os.environ, "npm_config_fetch_retries": "0", "npm_config_registry": registry, "npm_config_cache": str(tmp_path / "cache")}
    done = subprocess.run(["harness/make/npm.sh", str(tmp_path)], cwd=ROOT, capture_output=True, text=True, env=environment)
    assert done.returncode == status and words.replace("FOLDER", str(tmp_path)) in done.stderr
    assert not (tmp_path / "node_modules").exists()


@pytest.mark.parametrize("code, status", [("SELF_SIGNED_CERT_IN_CHAIN", 0), ("E407", 0), ("ETIMEDOUT", 0), ("EINTEGRITY", 2), ("E404", 2)])
def test_what_npm_fails_of_decides(tmp_path, code, status):
    """With an npm that fails of `code`: no way to the registry is no failure, a lock file that cannot be followed is one."""
    (tmp_path / "npm").write_text(f"#!/bin/sh\necho 'npm ERR! code {code}'\nexit 1\n")
    (tmp_path / "npm").chmod(0o755)
    (tmp_path / "package-lock.json").write_text("{}")
    environment = {**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}"}
    done = subprocess.run(["harness/make/npm.sh", str(tmp_path)], cwd=ROOT, capture_output=True, text=True, env=environment)
    assert done.returncode == status and code in done.stderr


def test_signals_and_timers_have_one_owner():
    """Two modules that each install a handler replace each other's."""
    owned = "sigaction|signal|__sysv_signal|sigprocmask|pthread_sigmask|sigaltstack|sigtimedwait|signalfd|alarm|setitimer|timer_create|timer_settime"
    objects = ["build/libsim.a", "build/sim/command/main.o", *{object_of(path) for path in glob.glob("sim/library/*.c", root_dir=ROOT) if is_product(path)}]
    listed = subprocess.run(["nm", "--print-file-name", "--undefined-only", *objects], cwd=ROOT, capture_output=True, text=True, check=True).stdout
    users = set(re.findall(rf"([\w-]+)\.o: +U (?:{owned})$", listed, re.M))
    assert users == {"process_signals"}
