"""Installing, as people do it who package votesim or write programs on its core, and the examples for CI."""

import contextlib
import os
import pathlib
import pty
import re
import select
import shutil
import subprocess
import time

import pytest

from harness.support import BUILD, ROOT, votesim
from harness.tests.simulator.test_c_companions import EXAMPLES, need_header
from harness.tests.simulator.test_c_library import exported, public_names

pytestmark = pytest.mark.release("an installation")

HOST = """
#include <stdio.h>
#include <votequorum-core/votequorum.h>
int main(void)
{
	const struct vq_limits limits = {.nodes = 3, .connections = 1};
	printf("%d\\n", vq_size(&limits) > 0);
	return 0;
}
"""


def need(program: str) -> str:
    path = shutil.which(program)
    if not path:
        pytest.skip(f"{program} is not installed")
    return path


def make(*arguments: str, **environment: str) -> str:
    """What a target that is under test prints."""
    done = subprocess.run(["make", "--no-print-directory", *arguments], cwd=ROOT, capture_output=True, text=True,
                          env={**os.environ, "MAKEFLAGS": "", **environment})
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-2000:]
    return done.stdout


@pytest.fixture(scope="module")
def stage(tmp_path_factory):
    """A folder into which `make install` has put everything, with the prefix /opt/votesim."""
    folder = tmp_path_factory.mktemp("stage")
    make("install", f"DESTDIR={folder}", "prefix=/opt/votesim")
    return folder


def test_install_writes_below_destdir_and_uninstall_takes_all_of_it(stage, tmp_path):
    assert [entry.name for entry in stage.iterdir()] == ["opt"]
    copy = tmp_path / "stage"
    shutil.copytree(stage, copy)
    make("uninstall", f"DESTDIR={copy}", "prefix=/opt/votesim")
    assert [path for path in copy.rglob("*") if path.is_file()] == []


def test_no_installed_file_has_a_foreign_rpath(stage):
    binaries = [path for path in stage.rglob("*") if path.is_file() and path.read_bytes().startswith(b"\x7fELF")]
    paths = re.findall(r"R(?:UN)?PATH.*\[(.*)\]", subprocess.check_output(["readelf", "-d", *binaries], text=True))
    assert set(paths) == {"$ORIGIN"}


def test_the_installed_program_runs_the_installed_scenarios(stage):
    share = stage / "opt/votesim/share/votesim"
    done = votesim(str(stage / "opt/votesim/bin/votesim"), "run", "-q", "scenarios/flags", cwd=share)
    assert done.returncode == 0 and "all passed" in done.stdout
    schemas = [name for name in os.listdir(f"{ROOT}/reports") if name.endswith((".json", ".xsd"))]
    assert sorted(path.name for path in share.iterdir()) == sorted([*schemas, "scenarios"])


def test_installing_says_one_line(tmp_path):
    """So it has nothing to build either."""
    said = make("install", f"DESTDIR={tmp_path}")
    assert said == f"{votesim(str(tmp_path / 'usr/local/bin/votesim'), '--version').stdout.strip()} is installed in {tmp_path}/usr/local\n"


def sections(path) -> list[str]:
    return re.findall(r"\] (\.\S+)", subprocess.run(["readelf", "-SW", path], capture_output=True, text=True, check=True).stdout)


def test_what_is_installed_is_the_default_build(stage):
    assert (stage / "opt/votesim/bin/votesim").read_bytes() == pathlib.Path(ROOT, "votesim").read_bytes()


@pytest.mark.builds("build-release")
def test_one_variable_installs_the_release_build(tmp_path):
    """Its library has object code, and nothing that only one compiler can link."""
    stage = tmp_path / "stage"
    make("install", "CONFIG=release", f"DESTDIR={stage}", "prefix=/opt/votesim")
    assert (stage / "opt/votesim/bin/votesim").read_bytes() == pathlib.Path(BUILD, "release/votesim").read_bytes()
    assert any(name.startswith(".gnu.lto_") for name in sections(f"{BUILD}/release/sim/command/main.o"))
    for name in ("libvotesim.so", "libvotesim.a"):
        assert exported(stage / "opt/votesim/lib" / name) == public_names()
    library = stage / "opt/votesim/lib/libvotequorum_core.a"
    assert [name for name in sections(library) if "lto_" in name] == []
    (tmp_path / "host.c").write_text(HOST)
    subprocess.run([need("clang"), f"-I{stage}/opt/votesim/include", "host.c", library, "-o", "host"], cwd=tmp_path, check=True)
    assert subprocess.run([tmp_path / "host"], capture_output=True, text=True, check=True).stdout == "1\n"


def links(page: pathlib.Path) -> list[str]:
    """What the page links to, but for addresses of the net."""
    found = [link.partition("#")[0] for link in re.findall(r"\]\(([^)\s]+)\)", page.read_text(encoding="utf-8"))]
    return [link for link in found if link and ":" not in link]


def dead_links(folder: pathlib.Path) -> list[tuple[str, str]]:
    return [(str(page), link) for page in sorted(folder.rglob("*.md")) for link in links(page) if not (page.parent / link).exists()]


def test_only_the_users_documentation_is_installed_and_no_link_is_dead(stage):
    folder = stage / "opt/votesim/share/doc/votesim"
    wanted = {link for link in links(pathlib.Path(ROOT, "README.md")) if link.startswith("reports/")}
    assert wanted and [link for link in wanted if not (folder / link).is_file()] == []
    assert dead_links(folder) == []
    assert [name for name in (".github", "harness/README.md", "harness/conform", "sim/README.md", "sim/machine") if (folder / name).exists()] == []
    assert (folder / "LICENSE").read_text().startswith("BSD 2-Clause License")
    assert "Yann Collet" in (folder / "licenses/libxxhash").read_text() and "==== preact" in (folder / "licenses/html-report").read_text()


def test_a_tree_behind_a_symbolic_link_installs_the_same_pages(tmp_path):
    def installed(tree, target):
        subprocess.run(["harness/packaging/install-pages", target, "README.md"], cwd=tree, env=os.environ | {"PWD": str(tree)}, check=True)
        return {str(path.relative_to(target)): path.read_bytes() for path in target.rglob("*") if path.is_file()}

    (tmp_path / "link").symlink_to(ROOT)
    pages = installed(os.path.realpath(ROOT), tmp_path / "direct")
    assert "reports/manual/daemon.md" in pages
    assert installed(tmp_path / "link", tmp_path / "linked") == pages


def test_a_program_finds_the_core_by_pkg_config(stage, tmp_path):
    need("pkg-config")
    (tmp_path / "host.c").write_text(HOST)
    environment = os.environ | {"PKG_CONFIG_PATH": f"{stage}/opt/votesim/lib/pkgconfig", "PKG_CONFIG_SYSROOT_DIR": str(stage)}
    flags = subprocess.run(["pkg-config", "--cflags", "--libs", "votequorum-core >= 0.1"], env=environment,
                           capture_output=True, text=True, check=True).stdout.split()
    subprocess.run(["cc", "-Wall", "-Werror", "host.c", *flags, "-o", "host"], cwd=tmp_path, check=True)
    assert subprocess.run([tmp_path / "host"], capture_output=True, text=True, check=True).stdout == "1\n"


def test_a_program_finds_the_core_by_cmake(stage, tmp_path):
    need("cmake")
    (tmp_path / "host.c").write_text(HOST)
    (tmp_path / "CMakeLists.txt").write_text(
        "cmake_minimum_required(VERSION 4.4)\nproject(host C)\nfind_package(votequorum-core 0.1 REQUIRED)\n"
        "add_executable(host host.c)\ntarget_link_libraries(host votequorum-core::votequorum-core)\n")
    subprocess.run(["cmake", "-B", "build", f"-DCMAKE_PREFIX_PATH={stage}/opt/votesim"], cwd=tmp_path, check=True, capture_output=True)
    subprocess.run(["cmake", "--build", "build"], cwd=tmp_path, check=True, capture_output=True)
    assert subprocess.run([tmp_path / "build/host"], capture_output=True, text=True, check=True).stdout == "1\n"


def example(stage, tmp_path) -> pathlib.Path:
    """A copy of the installed cmocka example."""
    return shutil.copytree(stage / "opt/votesim/share/doc/votesim/examples/cmocka", tmp_path / "example")


@pytest.mark.parametrize("static", [False, True])
def test_the_cmocka_example_builds_by_pkg_config(stage, tmp_path, static):
    need("pkg-config")
    lib = stage / "opt/votesim/lib"
    (tmp_path / "pc").mkdir()
    (tmp_path / "pc/votesim.pc").write_text((lib / "pkgconfig/votesim.pc").read_text().replace("=/opt/", f"={stage}/opt/"))
    environment = {**os.environ, "PKG_CONFIG_PATH": str(tmp_path / "pc"), "MAKEFLAGS": ""}
    directory = example(stage, tmp_path)
    done = subprocess.run(["make", "coverage", *["STATIC=1"] * static], cwd=directory, env=environment, capture_output=True, text=True)
    assert done.returncode == 0 and "lines: 100.0%" in done.stdout, done.stdout + done.stderr
    needed = subprocess.run(["objdump", "-p", directory / "test_guard"], capture_output=True, text=True, check=True).stdout
    assert ("libvotesim.so.0" in needed) != static and "libvotequorum" not in needed


@pytest.mark.parametrize("target", ["votesim", "votesim-static"])
def test_the_cmocka_example_builds_by_cmake(stage, tmp_path, target):
    need("cmake")
    directory = example(stage, tmp_path)
    listing = directory / "CMakeLists.txt"
    listing.write_text(listing.read_text().replace("votesim::votesim", f"votesim::{target}"))
    for command in (["cmake", "-B", "build", f"-DCMAKE_PREFIX_PATH={stage}/opt/votesim"], ["cmake", "--build", "build"], ["ctest", "--test-dir", "build"]):
        done = subprocess.run(command, cwd=directory, capture_output=True, text=True)
        assert done.returncode == 0, done.stdout + done.stderr
    assert "100% tests passed" in done.stdout


@pytest.mark.parametrize("name, source, right, wrong", EXAMPLES, ids=[row[0] for row in EXAMPLES])
def test_an_installed_example_passes_as_an_ordinary_user_and_fails_if_it_ignores_a_loss_of_quorum(
        stage: pathlib.Path, tmp_path: pathlib.Path, name: str, source: str, right: str, wrong: str) -> None:
    need("pkg-config")
    need_header("corosync/cmap.h", "libcmap-dev libquorum-dev")
    need_header("pacemaker/crm/cluster.h", "pacemaker-dev")
    directory = shutil.copytree(stage / "opt/votesim/share/doc/votesim/examples" / name, tmp_path / "example")
    for file in (stage / "opt/votesim/lib/pkgconfig").iterdir():
        (tmp_path / file.name).write_text(file.read_text().replace("=/opt/", f"={stage}/opt/"))
    # Only its owner can enter pytest's directory, so the libraries are found through the working directory.
    (directory / "lib").mkdir()
    for library in (stage / "opt/votesim/lib").glob("*.so.0"):
        shutil.copy(library, directory / "lib")
    environment = {**os.environ, "PKG_CONFIG_PATH": str(tmp_path), "MAKEFLAGS": "", "LD_LIBRARY_PATH": "/proc/self/cwd/lib"}
    user = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"] * (os.getuid() == 0)

    def check() -> subprocess.CompletedProcess:
        subprocess.run(["make", "-B", f"test_{source}"], cwd=directory, env=environment, check=True)
        return subprocess.run([*user, f"./test_{source}"], cwd=directory, env=environment, capture_output=True, text=True, timeout=60)

    done = check()
    assert done.returncode == 0 and "[  PASSED  ]" in done.stderr, done.stdout + done.stderr
    (directory / f"{source}.c").write_text((directory / f"{source}.c").read_text().replace(right, wrong))
    assert "1 FAILED TEST(S)" in check().stderr


@pytest.mark.parametrize("name", ["libvotesim.so", "libvotesim.a"])
def test_the_installed_library_exports_only_public_names(stage, name):
    assert exported(stage / "opt/votesim/lib" / name) == public_names()


def test_one_version_is_everywhere(stage, program):
    full_version = votesim(program, "--version").stdout.split()[1]
    version = full_version.partition("+")[0]
    lib = stage / "opt/votesim/lib"
    assert f"\nVersion: {version}\n" in (lib / "pkgconfig/votequorum-core.pc").read_text()
    assert f'set(PACKAGE_VERSION "{version}")' in (lib / "cmake/votequorum-core/votequorum-core-config-version.cmake").read_text()
    assert [path.name for path in lib.rglob("votesim-*.dist-info")] == [f"votesim-{full_version}.dist-info"]
    assert subprocess.run(["pkg-config", "--atleast-version=0.2.0", lib / "pkgconfig/votesim.pc"]).returncode == 0


def complete(program, *words: str) -> list[str]:
    """What bash offers for the last of the words."""
    quoted = " ".join(f"'{word}'" for word in words)
    script = (f"PATH={os.path.dirname(os.path.abspath(program))}:$PATH; . {ROOT}/sim/command/completion/votesim.bash; COMP_WORDS=(votesim {quoted}); "
              f"COMP_CWORD={len(words)}; _votesim; printf '%s\\n' \"${{COMPREPLY[@]}}\"")
    done = subprocess.run(["bash", "-c", script], capture_output=True, text=True, check=True)
    assert done.stderr == ""
    return sorted(filter(None, done.stdout.split("\n")))


def test_bash_completes_what_help_tells_of(program):
    text = votesim(program, "--help").stdout
    commands = set(re.findall(r"^  ([a-z]+)  ", text, re.M))
    assert commands >= {"run", "check", "explore", "doctor"}
    assert commands <= set(complete(program, ""))
    assert complete(program, "ch") == ["check"]
    assert "--junit" in complete(program, "run", "--") and "--depth" not in complete(program, "run", "--")
    assert complete(program, "run", "--ju") == ["--junit"] and "--depth" in complete(program, "explore", "--d")
    of_run = votesim(program, "run", "--help").stdout
    told = set(re.findall(r"(?<![\w-])--?[a-z][a-z-]*", of_run))
    assert told == set(complete(program, "run", "-"))


# What is typed, and what may stand there; [] for what the shell completes by itself: a file, or nothing.
VALUES = [
    ("explore --format ", ["json", "list", "page"]),
    ("explore --format=p", ["page"]),
    ("check --corosync 3.1.1", ["3.1.10"]),
    ("new --event crash --dispatch ONE", ["ONE", "ONE_NONBLOCKING"]),
    ("new --flags CURRENT,CHANGES_", ["CURRENT,CHANGES_ONLY"]),
    ("run --coverage-min tr", ["tracking="]),
    ("lint --ignore inert", ["inert-fault"]),
    ("run --time ", ["running", "still"]),
    ("explore --fencing-network ", ["own", "same"]),
    ("new --fault p", ["partition", "pause", "power"]),
    ("new --event crash --feature auto", ["auto_tie_breaker", "auto_tie_breaker_highest", "auto_tie_breaker_list"]),
    ("shrink --rule last", ["last-man-standing"]),
    ("run scenarios/flags/changes.yaml --only ", ["flags-changes"]),
    ("new -o ", []),
    ("run --trace ", []),
    ("swarm --nodes ", []),
]


@pytest.mark.parametrize("typed, values", VALUES, ids=[typed for typed, _ in VALUES])
def test_bash_completes_values(program, typed, values):
    there = sorted(os.listdir(ROOT))
    assert complete(program, *re.split(r" |(?<==)|(?==)", typed)) == values
    assert sorted(os.listdir(ROOT)) == there, "asking for values has written something"


# A shell at a terminal that keeps what it would offer, and ends at the first completion.
ZSH = """\
PROMPT=ready
fpath=({folder} $fpath)
path=({program} $path)
autoload -Uz compinit && compinit -u -D
compadd() {{
    [[ ${{@[1,(i)(-|--)]}} == *-(O|A|D)\\ * ]] || {{ local -a found; builtin compadd -A found "$@"; print -rl -- $found >> caught }}
    builtin compadd "$@"
}}
finish() {{ print -r -- END >> caught; exit }}
comppostfuncs=(finish)
bindkey '^I' complete-word
zstyle ':completion:*' insert-tab false
"""


@pytest.fixture
def zsh_completes(program, tmp_path):
    """What zsh offers when the tabulator key comes behind this line."""
    shell = need("zsh")
    caught = tmp_path / "caught"
    (tmp_path / ".zshrc").write_text(ZSH.format(folder=f"{ROOT}/sim/command/completion", program=os.path.dirname(os.path.abspath(program))))

    def ended() -> bool:
        return caught.exists() and caught.read_text().endswith("END\n")

    def run(line: str) -> list[str]:
        caught.unlink(missing_ok=True)
        ours, theirs = pty.openpty()
        environment = {"PATH": os.environ["PATH"], "HOME": str(tmp_path), "ZDOTDIR": str(tmp_path), "TERM": "dumb", "LC_ALL": "C"}
        process = subprocess.Popen([shell, "-d", "-i"], stdin=theirs, stdout=theirs, stderr=theirs, cwd=tmp_path, start_new_session=True,
                                   env=environment)
        os.close(theirs)
        shown, typed, until_s = b"", False, time.monotonic() + 60
        while time.monotonic() < until_s and not ended() and process.poll() is None:
            if select.select([ours], [], [], 0.05)[0]:
                with contextlib.suppress(OSError):
                    shown += os.read(ours, 4096)
            if b"ready" in shown and not typed:
                os.write(ours, f"{line}\t".encode())
                typed = True
        process.kill()
        process.wait()
        os.close(ours)
        assert ended(), shown
        return sorted(caught.read_text().splitlines()[:-1])
    return run


def test_zsh_completes_what_help_tells_of(program, zsh_completes, tmp_path):
    commands = set(re.findall(r"^  ([a-z]+)  ", votesim(program, "--help").stdout, re.M))
    assert commands >= {"run", "fmt"} and commands <= set(zsh_completes("votesim "))
    assert zsh_completes("votesim fm") == ["fmt"]
    assert zsh_completes("votesim run --ju") == ["--junit"]
    assert zsh_completes("votesim fmt --") == complete(program, "fmt", "--") == ["--check", "--diff"]
    (tmp_path / "first.yaml").touch()
    assert zsh_completes("votesim check fi") == ["first.yaml"]


def test_zsh_completes_values(zsh_completes, tmp_path):
    (tmp_path / "scenarios").symlink_to(f"{ROOT}/scenarios")
    for typed, values in VALUES:
        if values:
            # Of a list the shell is offered what is behind the last comma.
            assert zsh_completes(f"votesim {typed}") == [value.rpartition(",")[2] for value in values], typed
    (tmp_path / "first.yaml").touch()
    assert zsh_completes("votesim new -o fi") == ["first.yaml"]


def test_the_debian_packages_pass_lintian_and_work(tmp_path):
    """With less optimization than `make dist` has, which takes most of the time. Other tests run the release build."""
    need("lintian")
    need("dh")
    flags = "-Og -g1 -DXXH_NO_INLINE_HINTS"  # xxHash needs the macro at this level
    make("deb", f"BUILD={tmp_path}/build", DEB_CFLAGS_APPEND=flags, DEBFULLNAME="Ada Example", DEBEMAIL="ada@example.org")
    packages = sorted(path.name.split("_")[0] for path in (tmp_path / "build/deb").glob("*.deb"))
    assert [name for name in packages if not name.endswith("-dbgsym")] == ["libvotequorum-core-dev", "libvotesim-dev", "libvotesim0", "votesim"]
    package, = (tmp_path / "build/deb").glob("votesim_*.deb")
    fields = subprocess.run(["dpkg-deb", "-f", package, "Maintainer"], capture_output=True, text=True, check=True)
    assert fields.stdout == "Ada Example <ada@example.org>\n"
    assert "python3" in subprocess.run(["dpkg-deb", "-f", package, "Depends"], capture_output=True, text=True, check=True).stdout
    assert "-flto" in (tmp_path / "build/deb/build.log").read_text()
    subprocess.run(["dpkg-deb", "-x", package, tmp_path / "root"], check=True)
    usr = tmp_path / "root/usr"
    assert (usr / "share/doc/votesim/reports/manual/guide.md").is_file()
    assert dead_links(usr) == [] and [path for path in usr.rglob("*") if not path.exists()] == []
    assert [path.name for path in (usr / "share/doc").rglob("*.gz")] == ["changelog.gz"]
    assert "all passed" in votesim(str(usr / "bin/votesim"), "run", "-q", "scenarios/flags", cwd=usr / "share/votesim").stdout
