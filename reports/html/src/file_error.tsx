/** A file with an error: nothing was run, so only its text is shown. */
import { useMemo } from "preact/hooks";
import { openRun } from "./run";
import { Source } from "./source";
import { fileErrorOf, SIGNS } from "./verdicts";

export function FileErrorView({ index }: { index: number }) {
  const run = useMemo(() => openRun(index), [index]);
  const { result } = run;
  const error = fileErrorOf(result)!;
  return (
    <article class="run-view mistaken" aria-labelledby="run-title">
      <header class="run-head">
        <h1 id="run-title" tabIndex={-1}><span class="badge failed"><span aria-hidden="true">{SIGNS.failed} </span>failed</span> {result.scenario}</h1>
        <p>This file has an error, so nothing was run.</p>
      </header>
      <div class="card failed chosen">
        <p class="pre">{error.came}</p>
        <p class="where">{error.line ? `${result.path}:${error.line}:${error.column}` : result.path}</p>
      </div>
      <section aria-labelledby="source-head">
        <h2 id="source-head">Scenario</h2>
        <Source run={run} at={0} verdict={0} onStep={() => undefined} />
      </section>
    </article>
  );
}
