"""Builds the manual as a site, with mkdocs (make manual).

usage: python3 -m harness.tools.manual_site DIRECTORY      replaces the contents of DIRECTORY

The pages are written for a checkout, so mkdocs gets converted copies, under the same paths. README.md is the home page, and the
navigation follows the indexes of the manual and the results. A scenario or another file that a page links to becomes a page too.
A link to a directory, or to a page for contributors, becomes plain text.
"""

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MANUAL = "reports/manual/README.md"
GLOSSARY = "reports/manual/glossary.md"
RESULTS = "reports/results/README.md"
FENCE = re.compile(r"^(```.*?^```)$", re.M | re.S)
LINK = re.compile(r"\[([^][]*)\]\(([^)#:\s]+)(#[^)]*)?\)")
LANGUAGES = {".yaml": "yaml", ".yml": "yaml", ".c": "c", ".h": "c", ".py": "python", ".json": "json", ".xml": "xml", ".xsd": "xml"}


def read(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def resolve(page: str, link: str) -> str:
    return os.path.normpath(os.path.join(os.path.dirname(page), link))


def listed_pages(index: str, text: str) -> list[dict[str, str]]:
    """The pages with which the items of a list or the rows of a table begin, by their titles."""
    pages = [resolve(index, link) for link in re.findall(r"^(?:-|\d\.|\|) \[[^]]*\]\(([^)]+)\)", text, re.M)]
    return [{re.findall(r"^# (.*)", read(page), re.M)[0].replace("`", ""): page} for page in pages]


def navigation() -> list[object]:
    parts = [{text.partition("\n")[0]: listed_pages(MANUAL, text)} for text in read(MANUAL).split("\n## ")[1:]]
    return [{"Home": "README.md"}, {"Contents": MANUAL}, *parts, {"Results": [{"Overview": RESULTS}, *listed_pages(RESULTS, read(RESULTS))]}]


def convert_row(row: re.Match[str]) -> str:
    """In a table, GitHub needs a backslash before a bar in a code span. mkdocs would print it."""
    return re.sub(r"`[^`]*`", lambda span: span[0].replace("\\|", "|"), row[0])


class Sources:
    """The input of mkdocs: a page, and all that it links to."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.added: set[str] = set()
        self.listings: set[str] = set()

    def add(self, path: str) -> None:
        if path in self.added:
            return
        self.added.add(path)
        target = self.directory / path
        target.parent.mkdir(parents=True, exist_ok=True)
        if target.suffix == ".png":
            shutil.copy(ROOT / path, target)
        elif target.suffix == ".md":
            target.write_text(self.convert(path), encoding="utf-8")
        else:
            self.listings.add(path)
            Path(f"{target}.md").write_text(f"# {path}\n\n```{LANGUAGES.get(target.suffix, 'text')}\n{read(path)}```\n", encoding="utf-8")

    def convert_link(self, page: str, link: re.Match[str]) -> str:
        path = resolve(page, link[2])
        if not (ROOT / path).exists():
            sys.exit(f"{page}: the link {link[2]} leads to no file")
        if (ROOT / path).is_dir() or (path.endswith(".md") and not path.startswith(("reports/", "README.md"))):
            return link[1]
        self.add(path)
        return f"[{link[1]}]({link[2]}.md)" if path in self.listings else link[0]

    def convert(self, page: str) -> str:
        text = ""
        for part in FENCE.split(read(page)):
            if part.startswith("```"):  # with a bare file name, mkdocs would not read the block as code
                text += re.sub(r"\A(```\w+) (\S+)", r'\1 title="\2"', part)
            else:
                text += re.sub(r"^\|.*", convert_row, LINK.sub(lambda link: self.convert_link(page, link), part), flags=re.M)
        return text


def defined_terms() -> dict[str, list[str]]:
    """By a location in the site, the words that it defines: a page's name, and the terms of the glossary that link to it."""
    terms = {f"reports/manual/{page.stem}.html": [page.stem] for page in (ROOT / MANUAL).parent.glob("*.md")}
    for part in read(GLOSSARY).split("\n## ")[1:]:
        own = f"{GLOSSARY}#{part.splitlines()[0].lower()}"
        for term, meaning in re.findall(r"^\| (.*?) \| (.*)", part, re.M)[1:]:
            link = LINK.search(meaning)
            location = resolve(GLOSSARY, link[2]) + (link[3] or "") if link else own
            terms.setdefault(location.replace(".md", ".html"), []).extend(re.findall(r"[\w-]+", term))
    return terms


def rank_search(site: Path, listings: set[str]) -> None:
    """Schemas and scenarios repeat the manual's words so often that they would be the first results. A tag outweighs any text."""
    path = site / "search/search_index.json"
    index, terms = json.loads(path.read_text(encoding="utf-8")), defined_terms()
    index["docs"] = [entry | ({"tags": terms[entry["location"]]} if entry["location"] in terms else {})
                     for entry in index["docs"] if entry["location"].partition(".html")[0] not in listings]
    path.write_text(json.dumps(index), encoding="utf-8")


def build(site: Path) -> None:
    with tempfile.TemporaryDirectory() as directory:
        sources = Sources(Path(directory, "docs"))
        sources.add("README.md")
        shutil.copytree(ROOT / "reports/site/theme", Path(directory, "theme"))
        config = Path(directory, "mkdocs.yml")
        config.write_text(f"{read('reports/site/mkdocs.yml')}nav: {json.dumps(navigation())}\n", encoding="utf-8")
        # --quiet would hide the warnings from --strict too.
        done = subprocess.run([sys.executable, "-m", "mkdocs", "build", "--strict", "--config-file", config, "--site-dir", site],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        if done.returncode:
            sys.exit(done.stdout)
    rank_search(site, sources.listings)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("directory", type=Path)
    site = parser.parse_args().directory
    build(site.resolve())
    print(f"The manual is in {site}/index.html. Its search needs a server: python3 -m http.server -b 127.0.0.1 -d {site}")


if __name__ == "__main__":
    main()
