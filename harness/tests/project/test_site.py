"""The site of `make manual`."""

import functools
import json
import re
import subprocess
import threading
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
import yaml
from lxml import html
from markdown_it import MarkdownIt

from harness.support import ROOT, need, npm

pytestmark = pytest.mark.needs("mkdocs")

SOURCES = ["README.md", *(str(path.relative_to(ROOT)) for name in ("manual", "results") for path in Path(ROOT, "reports", name).glob("*.md"))]
SEARCHES = {"--agree-until": "commands.html#votesim-probe", "long-cut": "checks.html#warnings"}


def address(source):
    return source.replace("README.md", "index.md").replace(".md", ".html")


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    """What the sample workflow would upload."""
    need("mkdocs", "mkdocs")
    top = tmp_path_factory.mktemp("site").resolve()
    *_, build, upload = yaml.safe_load(Path(ROOT, "reports/site/github-pages.yml").read_text())["jobs"]["build"]["steps"]
    assert build["run"] == "make manual"
    subprocess.run(["make", "manual", f"BUILD={top}/build"], cwd=ROOT, check=True)
    return top / upload["with"]["path"]


@pytest.fixture(scope="module")
def pages(site):
    return {path: html.parse(str(path)) for path in site.rglob("*.html") if path.name != "404.html"}


def test_the_navigation_has_every_page_and_begins_with_the_tutorial(site, pages):
    links = [link for link in pages[site / "index.html"].xpath("//nav[contains(@class, 'md-nav--primary')]//li/a/@href") if "#" not in link]
    assert sorted(links) == sorted(map(address, SOURCES))
    assert [Path(link).stem for link in links[2:5]] == ["install", "daemon", "guide"]


def test_no_link_or_anchor_is_dead(pages):
    ids = {path: {"", *page.xpath("//@id")} for path, page in pages.items()}
    links = [(path, *link.partition("#")[::2]) for path, page in pages.items() for link in page.xpath("//article//a/@href") if ":" not in link]
    assert len(links) > 500
    assert [(path.name, file, anchor) for path, file, anchor in links if anchor not in ids.get((path.parent / file).resolve() if file else path, ())] == []


def test_pages_load_only_files_of_the_site(pages):
    loaded = {path.parent / link for path, page in pages.items() for link in page.xpath("//@src | //link/@href")}
    assert loaded and [path for path in loaded if not path.is_file()] == []


def test_pages_have_the_same_content_as_on_github(site, pages):
    """mkdocs has another dialect of Markdown, and garbles a code block, a list or a table without a warning."""
    def content(root):
        return [(element.tag, re.sub(r"[\s¶]+", " ", element.text_content()).strip()) for element in root.iter("h1", "h2", "h3", "pre", "li", "td", "code")]

    for source in SOURCES:
        expected = html.fromstring(MarkdownIt().enable("table").render(Path(ROOT, source).read_text(encoding="utf-8")))
        assert content(pages[site / address(source)].find(".//article")) == content(expected), source


@pytest.mark.parametrize("word, section", SEARCHES.items())
def test_the_search_index_has_options_and_warnings_but_no_listings(site, word, section):
    texts = {entry["location"]: entry["text"] for entry in json.loads((site / "search/search_index.json").read_text())["docs"]}
    assert word in texts[f"reports/manual/{section}"]
    assert (site / "scenarios/programs/journal.c.html").exists() and not any(location.startswith("scenarios/") for location in texts)


# A hit is a page, followed by its best sections.
DEFINITIONS = {"CS_TRACK_CHANGES_ONLY": "flags.html#what-each-flag-delivers", "knet": "how-it-works.html#membership", "install": "install.html",
               "html report": "failures.html#in-the-browser", "baseline": "ci.html#baselines", "grace period": "probe.html#a-role",
               "coverage": "coverage.html", "fencing": "glossary.html#clusters"}


@pytest.fixture(scope="module")
def found(site):
    need("chromium", "chromium")
    npm("reports/html")
    with ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(SimpleHTTPRequestHandler, directory=site)) as server:
        threading.Thread(target=server.serve_forever).start()
        try:
            address = f"http://127.0.0.1:{server.server_port}/"
            return json.loads(subprocess.check_output(["node", f"{ROOT}/reports/site/search.mjs", address, *SEARCHES, *DEFINITIONS]))
        finally:
            server.shutdown()


@pytest.mark.release("a browser")
def test_the_search_finds_an_option_and_an_id_as_they_are_typed(found):
    for query, section in SEARCHES.items():
        assert f"/reports/manual/{section}" in found[query]


@pytest.mark.release("a browser")
def test_the_definition_of_a_term_is_among_the_first_two_hits(found):
    assert {query: found[query][:2] for query, section in DEFINITIONS.items() if f"/reports/manual/{section}" not in found[query][:2]} == {}


@pytest.mark.release("a browser")
def test_notes_on_releases_rank_last(found):
    for query in "knet", "CS_TRACK_CHANGES_ONLY":
        is_note = [bool(re.search("/(upgrade|changelog).html", link)) for link in found[query]]
        assert is_note == sorted(is_note) and (any(is_note) or query != "knet"), found[query]
