"""The commit at which all files are known to have passed clang-tidy, and what has changed since."""

import contextlib
import os
import subprocess

from .older import LIST, git


def known_base(root: str) -> str:
    """$BASE, the commit at which this work left its upstream branch, or the last release; "" if there is none.

    A clean checkout is never its own base: in a fresh clone, the upstream branch is the very commit to check.
    """
    def commit(*arguments: str) -> str:
        with contextlib.suppress(subprocess.CalledProcessError):
            return "".join(git(root, *arguments))
        return ""

    if "BASE" in os.environ:
        return commit("rev-parse", "--verify", "--end-of-options", os.environ["BASE"] + "^{commit}")
    head, upstream = commit("rev-parse", "HEAD"), commit("merge-base", "HEAD", "@{upstream}")
    release = commit("log", "-1", "--format=%H", "-G^VERSION", "HEAD", "--", "harness/make/release.mk")
    if not commit("rev-parse", "--verify", f"{release}^"):  # the first commit of a shallow clone adds every file
        release = ""
    if git(root, "diff", "--name-only", "HEAD"):
        return upstream or release
    if release == head:
        return ""
    return upstream if upstream not in ("", head) else release


def changed_since(root: str, base: str) -> set[str]:
    """The files that were edited, added or deleted, or have lost their exemption."""
    no_longer_exempt = [line[1:] for line in git(root, "diff", "--no-color", "--no-ext-diff", base, "--", LIST) if line.startswith("-")]
    return {*git(root, "diff", "--name-only", "--no-renames", base), *git(root, "ls-files", "--others", "--exclude-standard"), *no_longer_exempt}
