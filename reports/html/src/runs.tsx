/** The list of all runs: searched, filtered by verdict and theme, failures first. */
import { useMemo, useRef } from "preact/hooks";
import { useVirtualizer } from "@tanstack/react-virtual";
import { results, titleOf, textOf } from "./data";
import { failsRun, LABELS, MEANINGS, SIGNS, outcomeOf, type Outcome } from "./verdicts";

const ORDER: Outcome[] = ["failed", "finding", "hazard", "warning", "vacuous", "held"];
export const outcomes = results.map(outcomeOf);

export interface Filter {
  text: string;
  outcome: Outcome | "";
  theme: string;
}

export function filtered(filter: Filter): number[] {
  const parts = filter.text.toLowerCase().split(/\s+/).filter(Boolean);
  return results
    .map((_, i) => i)
    .filter((i) => {
      const result = results[i];
      if ((filter.outcome && outcomes[i] !== filter.outcome) || (filter.theme && result.theme !== filter.theme)) return false;
      const all = `${titleOf(result)} ${result.path} ${result.description} ${outcomes[i]} ${LABELS[outcomes[i]]} ${result.verdicts.map((v) => `${v.rule ?? ""} ${v.warning ?? ""} ${v.hazard ? `h${v.hazard}` : ""}`).join(" ")}`.toLowerCase();
      return parts.every((part) => all.includes(part));
    })
    .sort((a, b) => ORDER.indexOf(outcomes[a]) - ORDER.indexOf(outcomes[b]) || a - b);
}

export function RunList({ chosen, filter, onFilter, hrefOf }: { chosen: number; filter: Filter; onFilter(filter: Filter): void; hrefOf(run: number): string }) {
  const list = useMemo(() => filtered(filter), [filter]);
  const themes = useMemo(() => [...new Set(results.map((r) => r.theme))].sort(), []);
  const box = useRef<HTMLDivElement>(null);
  const rows = useVirtualizer({ count: list.length, getScrollElement: () => box.current, estimateSize: () => 44, overscan: 12 });
  return (
    <div class="runs">
      <div class="filters" role="search">
        <label>
          <span>Search <kbd>/</kbd></span>
          <input id="search" type="search" value={filter.text} placeholder="name, file, rule, verdict" onInput={(e) => onFilter({ ...filter, text: e.currentTarget.value })} />
        </label>
        <div class="pair">
          <label>
            <span>Verdict</span>
            <select value={filter.outcome} onChange={(e) => onFilter({ ...filter, outcome: e.currentTarget.value as Outcome | "" })}>
              <option value="">all</option>
              {ORDER.filter((outcome) => outcomes.includes(outcome)).map((outcome) => <option key={outcome} value={outcome}>{`${LABELS[outcome]} (${outcomes.filter((w) => w === outcome).length})`}</option>)}
            </select>
          </label>
          <label>
            <span>Theme</span>
            <select value={filter.theme} onChange={(e) => onFilter({ ...filter, theme: e.currentTarget.value })}>
              <option value="">all</option>
              {themes.filter(Boolean).map((theme) => <option key={theme} value={theme}>{theme}</option>)}
            </select>
          </label>
        </div>
      </div>
      <p class="count" role="status">{`${list.length} of ${results.length} runs`}</p>
      <div class="run-list" ref={box} tabIndex={list.length ? -1 : 0}>
        <ul style={{ height: rows.getTotalSize() }}>
          {rows.getVirtualItems().map((row) => {
            const i = list[row.index];
            return (
              <li key={i} data-index={row.index} ref={rows.measureElement} style={{ transform: `translateY(${row.start}px)` }}>
                <a href={hrefOf(i)} title={`${titleOf(results[i])}\n${results[i].path}`} class={`run ${outcomes[i]}`} aria-current={i === chosen ? "true" : undefined}>
                  <span class="sign" title={MEANINGS[outcomes[i]]}>{SIGNS[outcomes[i]]}<span class="unseen">{LABELS[outcomes[i]]}</span></span>
                  <span class="name">{results[i].scenario}</span>
                  <span class="where">{results[i].variant || results[i].path.slice(results[i].path.lastIndexOf("/") + 1)}</span>
                </a>
              </li>
            );
          })}
        </ul>
      </div>
    </div>
  );
}

/** Verdicts by theme. */
export function Themes({ onTheme }: { onTheme(theme: string, outcome: Outcome | ""): void }) {
  const themes = [...new Set(results.map((r) => r.theme))].sort();
  const shown = ORDER.filter((outcome) => outcomes.includes(outcome));
  return (
    <div class="scroll-x">
      <table class="themes">
        <thead>
          <tr><th scope="col">Theme</th><th scope="col">Runs</th>{shown.map((outcome) => <th key={outcome} scope="col" title={MEANINGS[outcome]}><span class={`sign ${outcome}`} aria-hidden="true">{SIGNS[outcome]}</span> {LABELS[outcome]}</th>)}</tr>
        </thead>
        <tbody>
          {themes.map((theme) => {
            const inTheme = results.map((r, i) => (r.theme === theme ? outcomes[i] : null)).filter((w) => w !== null);
            return (
              <tr key={theme}>
                <th scope="row"><button class="link" onClick={() => onTheme(theme, "")}>{theme || "(no directory)"}</button></th>
                <td>{inTheme.length}</td>
                {shown.map((outcome) => {
                  const count = inTheme.filter((w) => w === outcome).length;
                  return <td key={outcome} class={count ? outcome : "none"}>{count ? <button class="link" aria-label={`${count} ${LABELS[outcome]} in ${theme}`} onClick={() => onTheme(theme, outcome)}>{count}</button> : "–"}</td>;
                })}
              </tr>
            );
          })}
        </tbody>
        {themes.length > 1 && (
          <tfoot>
            <tr><th scope="row">all</th><td>{results.length}</td>{shown.map((outcome) => <td key={outcome}>{outcomes.filter((w) => w === outcome).length}</td>)}</tr>
          </tfoot>
        )}
      </table>
    </div>
  );
}

const LISTED_MAX = 50;

/** Lists the failures, each with its first verdict; if there are none, the warnings, hazards and findings. */
export function NotableRuns({ hrefOf }: { hrefOf(run: number): string }) {
  const failed = results.map((_, i) => i).filter((i) => outcomes[i] === "failed");
  const list = failed.length ? failed : results.map((_, i) => i).filter((i) => outcomes[i] === "finding" || outcomes[i] === "hazard" || outcomes[i] === "warning");
  if (!list.length) return null;
  return (
    <section aria-labelledby="worth">
      <h2 id="worth">{failed.length ? "Failures" : list.some((i) => outcomes[i] === "warning") ? "Warnings, hazards and findings" : "Hazards and findings"}</h2>
      <ul class="worth">
        {list.slice(0, LISTED_MAX).map((i) => {
          const verdict = results[i].verdicts.find((v) => !failed.length || failsRun(v));
          return (
            <li key={i} class={outcomes[i]}>
              <span class="sign" aria-hidden="true">{SIGNS[outcomes[i]]}</span>
              <a href={hrefOf(i)}>{titleOf(results[i])}</a> <span class="where">{results[i].path}{verdict?.line ? `:${verdict.line}` : ""}</span>
              {verdict ? <p>{verdict.expected && <><b>expected</b> {oneLine(textOf(verdict).expected)} <b>got</b> </>}{oneLine(textOf(verdict).came)}</p> : results[i].stuck && <p>{results[i].stuck}</p>}
            </li>
          );
        })}
      </ul>
      {list.length > LISTED_MAX && <p class="where">{`${list.length - LISTED_MAX} more are in the list of runs.`}</p>}
    </section>
  );
}

const oneLine = (text: string) => text.replace(/\n/g, "; ").replace(/:; /g, ": ");
