/** The report: the list of runs beside the selected run. */
import { render } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { hashOf, readHash } from "./address";
import { data, results, titleOf } from "./data";
import { backend, coverageUrl, Evidence, percent, uncheckedCount } from "./evidence";
import { openRun } from "./run";
import { filtered, folds, KNOWN, RunList, type Filter } from "./runs";
import { opening, placeOf, RunView, type Chosen } from "./view";
import { plural } from "./format";
import { fileErrorOf } from "./verdicts";

type ColorScheme = "" | "light" | "dark";

const KEYS: [string, string][] = [
  ["/", "search for a run"],
  ["j k", "next, previous run"],
  ["n p", "next, previous step with a failure or a note"],
  ["] [", "next, previous step"],
  [". ,", "next, previous moment"],
  ["+ -", "zoom"],
  ["m", "messages: hidden, of the selected node, all"],
  ["o", "overview"],
  ["d", "dark or light"],
  ["← → ↑ ↓", "in the diagram: from mark to mark"],
  ["Enter", "select the mark and show its contents below the diagram"],
  ["Esc", "close the dialog or tooltip"],
  ["?", "this list"],
];

function start(): { run: number; chosen: Chosen | null } {
  const place = readHash(location.hash);
  const failed = results.findIndex((result) => result.failed && !result.same_as);
  const run = place.run >= 0 ? place.run : location.hash === "#overview" ? -1 : failed >= 0 ? failed : results.length === 1 ? 0 : -1;
  return { run, chosen: run >= 0 ? opening(openRun(run), place) : null };
}

function outcomeText(fileErrors: number): string {
  const { files, runs, failed } = data.results.summary;
  if (fileErrors) return `nothing was run: ${fileErrors === 1 ? "an error" : "errors"} in ${fileErrors} of ${plural(files, "file")}`;
  const counts = data.finding_counts && `${data.finding_counts}; `;
  if (runs <= 1) return runs ? `${counts}the run ${failed ? "failed" : "passed"}` : "nothing was run";
  return counts + (failed ? `${failed} of ${runs} runs failed` : `all ${runs} runs passed`);
}

function App() {
  const [at, setAt] = useState(start);
  const [filter, setFilter] = useState<Filter>({ text: "", outcome: "", directory: "", unfolded: [] });
  const [shade, setShade] = useState<ColorScheme>("");
  const [listOpen, setListOpen] = useState(() => !matchMedia("(max-width: 60rem)").matches);
  const help = useRef<HTMLDialogElement>(null);

  useEffect(() => {
    const onHash = () => {
      setAt(start());
      if (matchMedia("(max-width: 60rem)").matches) setListOpen(false);
    };
    addEventListener("hashchange", onHash);
    return () => removeEventListener("hashchange", onHash);
  }, []);
  useEffect(() => {
    document.documentElement.dataset.shade = shade;
  }, [shade]);
  useEffect(() => {
    document.title = `${at.run >= 0 ? titleOf(results[at.run]) : "overview"} – votesim report`;
  }, [at.run]);

  const choose = (chosen: Chosen) => {
    setAt({ run: at.run, chosen });
    history.replaceState(null, "", hashOf(placeOf(at.run, chosen)));
  };
  const nextRun = (by: number) => {
    const list = filtered(filter, at.run);
    const here = list.indexOf(at.run);
    const next = list[Math.min(list.length - 1, Math.max(0, here + by))];
    if (next !== undefined) location.hash = hashOf({ run: next });
  };
  const toggleScheme = () => setShade((s) => ((s || (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light")) === "dark" ? "light" : "dark"));

  useLayoutEffect(() => {
    const onKey = (e: KeyboardEvent) => {
      if ((e.target as Element).closest?.("input, select, textarea") || e.ctrlKey || e.metaKey || e.altKey) return;
      if (e.key === "/") {
        e.preventDefault();
        setListOpen(true);
        requestAnimationFrame(() => document.getElementById("search")?.focus());
      } else if (e.key === "?") help.current?.showModal();
      else if (e.key === "j" || e.key === "k") nextRun(e.key === "j" ? 1 : -1);
      else if (e.key === "d") toggleScheme();
      else if (e.key === "o") location.hash = "#overview";
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  });

  const { summary } = data.results;
  const skipped = data.results.not_run ?? [];
  const knownCount = folds.filter((fold) => fold === KNOWN).length;
  const many = results.length > 1 && at.run >= 0;
  const [figure] = data.coverage;
  const fileErrors = results.filter(fileErrorOf).length;
  const jobFailures = (data.results.failures ?? []).map((failure) => failure.message).join("; ");
  const hasFailed = summary.failed || !summary.runs || jobFailures;
  const outcome = outcomeText(fileErrors);
  const headline = jobFailures && summary.runs ? `${outcome}, ${summary.failed ? "and" : "but"} ${jobFailures}` : outcome;
  return (
    <>
      <a
        class="skip"
        href="#main"
        onClick={(e) => {
          e.preventDefault();
          document.getElementById("main")!.focus();
        }}
      >
        Skip to the run
      </a>
      <header class="top">
        <b>votesim</b>
        <p class={`headline ${hasFailed ? "failed" : "held"}`}>
          <span aria-hidden="true">{hasFailed ? "✗" : "✓"} </span>
          {headline}
        </p>
        <p class="more">
          {[
            knownCount && `${knownCount} ${KNOWN}`,
            summary.with_warning && `${summary.with_warning} with a warning`,
            !fileErrors && skipped.length && `${skipped.length} not run`,
            uncheckedCount && `${uncheckedCount} not checked`,
            summary.vacuous && `${summary.vacuous} without expectations`,
            backend,
          ]
            .filter(Boolean)
            .join(" · ")}
        </p>
        <span class="buttons">
          <a href="#overview">overview</a>
          {figure && coverageUrl && (
            <a href={coverageUrl}>
              coverage: {figure.name} {percent(figure.permille)}
            </a>
          )}
          <button onClick={toggleScheme} aria-label="dark or light">
            ◐
          </button>
          <button onClick={() => help.current?.showModal()} aria-label="keys">
            ?
          </button>
        </span>
      </header>
      <div class={`page${many ? "" : " single"}`}>
        {many && (
          <nav aria-label="Runs">
            <details open={listOpen} onToggle={(e) => setListOpen(e.currentTarget.open)}>
              <summary>{`All ${results.length} runs: search and select`}</summary>
              <RunList chosen={at.run} filter={filter} onFilter={setFilter} />
            </details>
          </nav>
        )}
        <main id="main" tabIndex={-1}>
          {results.length === 1 && at.run >= 0 && !results[0].failed && <Evidence />}
          {at.chosen ? (
            <RunView key={at.run} index={at.run} chosen={at.chosen} onChosen={choose} link={hashOf(placeOf(at.run, at.chosen))} />
          ) : (
            <div class="first">
              <h1 class="unseen">Overview</h1>
              <Evidence />
              <RunList chosen={-1} filter={filter} onFilter={setFilter} />
            </div>
          )}
        </main>
      </div>
      <dialog ref={help} aria-labelledby="keys">
        <h2 id="keys">Keys</h2>
        <dl>
          {KEYS.map(([key, what]) => (
            <div key={key}>
              <dt>
                {key.split(" ").map((k) => (
                  <kbd key={k}>{k}</kbd>
                ))}
              </dt>
              <dd>{what}</dd>
            </div>
          ))}
        </dl>
        <form method="dialog">
          <button autofocus>close</button>
        </form>
      </dialog>
    </>
  );
}

render(<App />, document.getElementById("app")!);
