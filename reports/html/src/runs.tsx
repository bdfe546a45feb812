/** The list of all runs, failures first: narrow beside a run, and with each run's timeline in the overview. */
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { useVirtualizer } from "@tanstack/react-virtual";
import { hashOf } from "./address";
import { results, titleOf } from "./data";
import { plural } from "./format";
import { Run, stateOf } from "./run";
import { StateKeys } from "./symbols";
import { groupBy, headOf, LABELS, leadingVerdict, oneLine, SIGNS, outcomeOf, type Outcome } from "./verdicts";

const ORDER: Outcome[] = ["failed", "warning", "vacuous", "finding", "hazard", "held"];
export const outcomes = results.map(outcomeOf);
export const KNOWN = "with known behaviour of corosync";
/** By run: the folded row that it is in; "" if it has its own. */
export const folds = results.map(({ same_as, verdicts }, i) => {
  if (same_as) return "with the same findings";
  return (outcomes[i] === "finding" || outcomes[i] === "hazard") && !verdicts.some((verdict) => verdict.programs) ? KNOWN : "";
});
const directories = groupBy(results, (result) => result.theme).sort(([a], [b]) => (a.theme < b.theme ? -1 : 1));

export interface Filter {
  text: string;
  outcome: Outcome | "";
  directory: string;
  unfolded: string[];
}

const canFold = (filter: Filter) => folds.includes("") && !(filter.text || filter.outcome || filter.directory);

/** The open run is listed even if its row is folded. */
export function filtered(filter: Filter, chosen: number): number[] {
  const parts = filter.text.toLowerCase().split(/\s+/).filter(Boolean);
  return results
    .map((_, i) => i)
    .filter((i) => {
      const result = results[i];
      if ((filter.outcome && outcomes[i] !== filter.outcome) || (filter.directory && (result.theme || ".") !== filter.directory)) return false;
      if (!parts.length) return !folds[i] || i === chosen || filter.unfolded.includes(folds[i]) || !canFold(filter);
      const all =
        `${titleOf(result)} ${result.path} ${result.description} ${outcomes[i]} ${LABELS[outcomes[i]]} ${result.verdicts.map((v) => `${v.rule ?? ""} ${v.warning ?? ""} ${v.hazard ? `h${v.hazard}` : ""}`).join(" ")}`.toLowerCase();
      return parts.every((part) => all.includes(part));
    })
    .sort((a, b) => ORDER.indexOf(outcomes[a]) - ORDER.indexOf(outcomes[b]) || a - b);
}

const THUMBNAIL_LANES = 8;

/** By state: the outline of its bars in a unit square. Steps are equally wide, and so are the moments of a step. */
function outlines(run: Run): Map<string, string> {
  const all = run
    .lanes(() => true, run.nodes.length > THUMBNAIL_LANES)
    .filter((lane) => lane.node >= 0 && lane.client < 0 && lane.program === undefined && !lane.requests);
  const lanes = all.filter((_, i) => i % Math.ceil(all.length / THUMBNAIL_LANES) === 0);
  const starts = [...run.steps.filter((step) => step.from !== Infinity).map((step) => run.momentOf(step.from)), run.moments.length];
  const x = (event: number) => {
    const step = Math.min(run.stepAt(event), starts.length - 2);
    return event === Infinity ? 1 : (step + (0.6 * (run.momentOf(event) - starts[step])) / (starts[step + 1] - starts[step])) / (starts.length - 1) || 0;
  };
  const paths = new Map<string, string>();
  lanes.forEach(({ node }, row) => {
    for (const span of run.spans[node]) {
      const [left, right, state] = [x(span.from), x(span.to), stateOf(span)];
      if (right > left) paths.set(state, `${paths.get(state) ?? ""}M${left},${row / lanes.length}H${right}v${0.82 / lanes.length}H${left}Z`);
    }
  });
  return paths;
}

const thumbnails = new Map<number, Map<string, string>>();

/** A run is decoded only when its row is shown, after the first paint. */
function Thumbnail({ index }: { index: number }) {
  const [paths, setPaths] = useState(thumbnails.get(index));
  useEffect(() => {
    const timer = paths ? 0 : setTimeout(() => setPaths(thumbnails.set(index, outlines(new Run(index))).get(index)));
    return () => clearTimeout(timer);
  }, []);
  return (
    <svg class="thumbnail" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
      {[...(paths ?? [])].map(([state, d]) => (
        <path key={state} class={state} d={d} />
      ))}
    </svg>
  );
}

function Row({ index, wide, chosen }: { index: number; wide: boolean; chosen: boolean }) {
  const result = results[index];
  const verdict = leadingVerdict(result);
  return (
    <a href={hashOf({ run: index })} title={`${titleOf(result)}\n${result.path}`} class={`run ${outcomes[index]}`} aria-current={chosen || undefined}>
      <span class="sign">
        {SIGNS[outcomes[index]]}
        <span class="unseen">{LABELS[outcomes[index]]}</span>
      </span>
      <span class="name">
        {wide ? titleOf(result) : result.scenario}
        <small>{wide ? result.path : result.variant || result.path.slice(result.path.lastIndexOf("/") + 1)}</small>
      </span>
      {wide && <Thumbnail index={index} />}
      {wide && (
        <span class="about">
          {verdict ? (
            <>
              <b>{headOf(verdict)}:</b> {oneLine(verdict)}
            </>
          ) : (
            result.description
          )}
          <small>
            {plural(result.callbacks, "callback")} and {plural(Object.keys(result.exercised).length, "rule")} checked{result.vacuous && "; expects nothing"}
          </small>
        </span>
      )}
    </a>
  );
}

export function RunList({ chosen, filter, onFilter }: { chosen: number; filter: Filter; onFilter(filter: Filter): void }) {
  const list = useMemo(() => filtered(filter, chosen), [filter, chosen]);
  const box = useRef<HTMLDivElement>(null);
  const rows = useVirtualizer({ count: list.length, getScrollElement: () => box.current, estimateSize: () => 46, overscan: 2 });
  // Only when another run is opened: unfolding a group must not scroll away from that group.
  useEffect(() => {
    if (list.includes(chosen)) rows.scrollToIndex(list.indexOf(chosen));
  }, [chosen]);
  const select = (label: string, key: "outcome" | "directory", options: string[][]) => (
    <select aria-label={label} value={filter[key]} onChange={(e) => onFilter({ ...filter, [key]: e.currentTarget.value })}>
      <option value="">any {label}</option>
      {options.map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
  return (
    <div class={chosen < 0 ? "runs wide" : "runs"}>
      <div class="filters" role="search">
        <input
          id="search"
          type="search"
          aria-label="search"
          value={filter.text}
          placeholder="search: name, file, rule"
          onInput={(e) => onFilter({ ...filter, text: e.currentTarget.value })}
        />
        {select(
          "verdict",
          "outcome",
          ORDER.filter((outcome) => outcomes.includes(outcome)).map((outcome) => [
            outcome,
            `${LABELS[outcome]} (${outcomes.filter((one) => one === outcome).length})`,
          ]),
        )}
        {select(
          "directory",
          "directory",
          directories.map((runs) => [
            runs[0].theme || ".",
            `${runs[0].theme || "."} (${runs.some((run) => run.failed) ? `${runs.filter((run) => run.failed).length} failed of ` : ""}${runs.length})`,
          ]),
        )}
        <p class="count" role="status">{`${list.length} of ${results.length} runs`}</p>
        {chosen < 0 && (
          <ul class="legend" aria-label="Legend">
            <StateKeys />
          </ul>
        )}
      </div>
      {canFold(filter) &&
        groupBy(folds.filter(Boolean), String).map(([fold, ...others]) => {
          const isOpen = filter.unfolded.includes(fold);
          const unfolded = isOpen ? filter.unfolded.filter((other) => other !== fold) : [...filter.unfolded, fold];
          return (
            <button key={fold} class="folded fold" aria-expanded={isOpen} onClick={() => onFilter({ ...filter, unfolded })}>
              {plural(others.length + 1, "run")} {fold}
            </button>
          );
        })}
      <div class="run-list" ref={box} tabIndex={list.length ? -1 : 0}>
        <ul style={{ height: rows.getTotalSize() }}>
          {rows.getVirtualItems().map(({ index, start }) => (
            <li key={list[index]} data-index={index} ref={rows.measureElement} style={{ transform: `translateY(${start}px)` }}>
              <Row index={list[index]} wide={chosen < 0} chosen={list[index] === chosen} />
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}
