"""Distinguishes new files from those that predate the lint checks. older.txt lists the latter, and git tracks their renames."""

import os
import subprocess

LIST = "harness/lint/older.txt"
HEADING = "# Written by python3 -m harness.lint --update: files that are older than the checks of `make lint`.\n"


def git(root: str, *arguments: str) -> list[str]:
    """The lines that git prints."""
    return subprocess.run(["git", *arguments], cwd=root, capture_output=True, text=True, check=True).stdout.splitlines()


def is_c(path: str) -> bool:
    return path.endswith((".c", ".h"))


def sources(root: str) -> list[str]:
    """Every C and Python file of the tree, committed or not."""
    listed = git(root, "ls-files", "--cached", "--others", "--exclude-standard")
    return sorted(path for path in set(listed) if (is_c(path) or path.endswith(".py")) and os.path.exists(f"{root}/{path}"))


def moved(root: str) -> list[tuple[str, str]]:
    """(old name, new name) of each file that was renamed since the list was written, in chronological order."""
    renames = ["--find-renames", "--diff-filter=R", "--name-status"]
    written = git(root, "log", "-1", "--format=%H", "--", LIST)
    committed = git(root, "log", "--reverse", "--format=", *renames, "HEAD", "--not", f"{written[0]}^@") if written else []
    found = [line.split("\t") for line in committed + git(root, "diff", "HEAD", *renames) if line]
    return [(old, new) for _, old, new in found]


def older(root: str) -> set[str]:
    """The files that predate the checks, by their current names."""
    with open(f"{root}/{LIST}", encoding="utf-8") as file:
        found = {line.strip() for line in file if line.strip() and line[0] != "#"}
    for old, new in moved(root):
        if old in found:
            found = found - {old} | {new}
    return found


def new_files(root: str) -> list[str]:
    """The files to check."""
    return sorted(set(sources(root)) - older(root))


def update(root: str, revision: str) -> None:
    """Rewrites the list without deleted files. With a revision, adds all C files of that revision."""
    found = older(root) | (set(filter(is_c, git(root, "ls-tree", "-r", "--name-only", revision))) if revision else set())
    with open(f"{root}/{LIST}", "w", encoding="utf-8") as file:
        file.write(HEADING + "".join(f"{path}\n" for path in sorted(found & set(sources(root)))))
