/** One run. Its first screen has the first failure in the scenario, who was quorate then, and the diagram. Tables follow. */
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Place } from "./address";
import { Command } from "./command";
import { Console } from "./console";
import { data, titleOf, type Verdict } from "./data";
import { describe, Diagram } from "./diagram";
import { fields, isEvent, plural, seconds, eventText, type EventKind } from "./format";
import { Partitions } from "./quorum";
import { openRun, type Run } from "./run";
import { Source } from "./source";
import { EventTable, KIND_LABELS, StateTable } from "./tables";
import { classOf, entriesOf, failsRun, fileErrorOf, groupBy, isNote, LABELS, leadingVerdict, oneLine, SIGNS, outcomeOf } from "./verdicts";

/** The kinds of marks that are drawn at first, and the others. */
const SHOWN: EventKind[] = ["callback", "call", "error", "refused", "node", "timer", "device", "resource", "program"];
const OPTIONAL: EventKind[] = ["reply", "read", "notice", "quorum", "ring", "queue"];

/** With more nodes than this, nodes with identical histories share a lane by default. */
const MANY_NODES = 12;

export interface Chosen {
  /** the selected moment: after this event */
  at: number;
  node: number;
  event: number;
  /** the verdict that was found then, if it was selected */
  verdict?: Verdict;
}

/** The initial selection: the place in the URL, else the run's leading verdict, else its end. */
export function opening(run: Run, place: Place): Chosen {
  const verdict = leadingVerdict(run.result);
  const node = run.nodes.indexOf(place.node);
  if (place.event >= 0 && place.event < run.events.count) return { at: place.event, node, event: place.event };
  if (place.t >= 0) return { at: run.eventAt(place.t, place.step >= 0 ? place.step : Infinity), node, event: -1 };
  return verdict ? atVerdict(run, verdict) : { at: run.last, node: -1, event: -1 };
}

const atVerdict = (run: Run, verdict: Verdict): Chosen => ({ at: run.eventOf(verdict), node: run.nodes.indexOf(verdict.node ?? -1), event: -1, verdict });

function momentName(run: Run, { at, verdict }: Chosen): string {
  if (!verdict || !failsRun(verdict)) return at === run.last ? "at the end" : "at";
  return isEvent(run.events.text[at], "deadline") ? "at the deadline" : "at the failure";
}

/** As indexes into the run's programs. The commands of all steps share a name. */
const programsOf = (run: Run, { programs = [], node }: Verdict) =>
  programs
    .map((name) => run.activity.programs.findIndex((one) => one.name === name && (name !== "command" || run.nodes[one.node] === node)))
    .filter((index) => index >= 0);

/** The selection as URL fields. */
export function placeOf(index: number, chosen: Chosen): Place {
  const run = openRun(index);
  const { events } = run;
  return { run: index, t: events.t[chosen.at] ?? 0, step: events.step[chosen.at] ?? 0, node: run.nodes[chosen.node] ?? -1, event: chosen.event };
}

/** Parses "1-3,7" or "db1,db2" into node ids; null: all nodes; undefined: invalid. */
function readNodes(run: Run, text: string): Set<number> | null | undefined {
  if (!text.trim()) return null;
  const ids = new Set<number>();
  for (const part of text.split(/[\s,]+/).filter(Boolean)) {
    const named = run.nodes.find((id) => run.nodeName(id) === part);
    if (named !== undefined) {
      ids.add(named);
      continue;
    }
    const match = /^(\d+)(?:[-–](\d+))?$/.exec(part);
    if (!match) return undefined;
    const [low, high] = [Number(match[1]), Number(match[2] ?? match[1])];
    if (high - low > 100000) return undefined;
    for (let id = low; id <= high; id++) ids.add(id);
  }
  return ids;
}

/** All entries, one for each step, folded. */
function Entries({ run, entries, open, onVerdict }: { run: Run; entries: Verdict[][]; open: Verdict[]; onVerdict(verdict: Verdict): void }) {
  const kindOf = (verdict: Verdict) => (isNote(verdict) ? "remark" : verdict.kind);
  const later = entries.filter(([first]) => failsRun(first)).slice(1);
  const notes = groupBy(
    entries.flat().filter((verdict) => !failsRun(verdict)),
    kindOf,
  ).map((same) => plural(same.length, kindOf(same[0])));
  const summary = [...(later.length ? [`${plural(later.flat().length, "more failure")} in ${plural(later.length, "later step")}`] : []), ...notes].join(", ");
  return !summary || (entries.length === 1 && entries[0] === open) ? null : (
    <details class="entries">
      <summary class={later.length ? "failed" : ""}>{summary}</summary>
      <ol>
        {entries.map((entry, i) => (
          <li key={i}>
            <button class={`folded ${classOf(entry[0])}`} aria-current={entry === open} onClick={() => onVerdict(entry[0])}>
              <b>
                {entry[0].step === undefined ? "scenario" : `step ${run.steps[entry[0].step].number}`}
                {entry.length > 1 && ` (${entry.length})`}
              </b>{" "}
              {oneLine(entry[0])}
            </button>
          </li>
        ))}
      </ol>
    </details>
  );
}

function Contents({ run, event }: { run: Run; event: number }) {
  if (event < 0) return null;
  return (
    <section class="contents" aria-label="The selected event">
      <h3>{describe(run, event)}</h3>
      <dl>
        {fields(run.events.text[event]).map(([key, value]) => (
          <div key={key}>
            <dt>{key}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

export function RunView({ index, chosen, onChosen, link }: { index: number; chosen: Chosen; onChosen(chosen: Chosen): void; link: string }) {
  const run = useMemo(() => openRun(index), [index]);
  const [kinds, setKinds] = useState(new Set<EventKind>(SHOWN));
  const [messages, setMessages] = useState<"none" | "node" | "all">("none");
  const [zoom, setZoom] = useState(1);
  const zoomBy = (factor: number) => setZoom((now) => Math.min(16, Math.max(1 / 16, now * factor)));
  const [rings, setRings] = useState(false);
  const [nodeText, setNodeText] = useState("");
  const nodes = readNodes(run, nodeText);
  const [together, setTogether] = useState(run.nodes.length > MANY_NODES);
  const lanes = useMemo(() => run.lanes((node) => !nodes || nodes.has(run.nodes[node]), together && !nodes), [run, nodeText, together]);
  const { result } = run;
  const { at } = chosen;
  const t = run.events.t[at] ?? 0;
  const outcome = outcomeOf(result);
  const moment = Math.max(0, run.momentOf(at));
  const step = run.stepAt(at);
  const goTo = (event: number) => onChosen({ at: event, node: chosen.node, event: -1 });
  const goToMoment = (number: number) => goTo(run.moments[Math.min(run.moments.length - 1, Math.max(0, number))] ?? 0);
  const goToStep = (number: number) => {
    const wanted = run.steps[Math.min(run.steps.length - 1, Math.max(0, number))];
    if (wanted && wanted.from !== Infinity) goToMoment(run.momentOf(wanted.from));
  };
  const stepBefore = () => goToStep(moment > run.momentOf(run.steps[step]?.from ?? 0) ? step : step - 1);
  const onVerdict = (verdict: Verdict) => onChosen(atVerdict(run, verdict));
  const onMoment = (moment: number, node: number, event: number) => onChosen({ at: moment, node, event });
  const entries = useMemo(() => entriesOf(result), [run]);
  // An entry stays open while other moments are looked at.
  const lastVerdict = useRef(leadingVerdict(result));
  lastVerdict.current = chosen.verdict ?? lastVerdict.current;
  const entry = useMemo(() => entries.find((one) => one.includes(lastVerdict.current!)) ?? [], [lastVerdict.current]);
  const failures = useMemo(
    () =>
      entries
        .flat()
        .filter((verdict) => !isNote(verdict))
        .map((verdict) => {
          const there = atVerdict(run, verdict);
          return {
            ...there,
            fails: failsRun(verdict),
            program: programsOf(run, verdict).at(-1) ?? -1,
            client: run.clients.findIndex((client) => client.name === verdict.client && (there.node < 0 || client.node === there.node)),
          };
        }),
    [run],
  );
  const suspects = useMemo(() => [...new Set(entry.flatMap((verdict) => programsOf(run, verdict)))], [entry]);
  const bootEnd = useMemo(() => run.bootEnd(), [run]);
  const [showsBoot, setShowsBoot] = useState(at < bootEnd || failures.some((failure) => failure.at < bootEnd));
  useLayoutEffect(() => {
    if (at < bootEnd) setShowsBoot(true);
  }, [at]);
  const hasConsole = run.activity.account.length > 0;

  useLayoutEffect(() => {
    const onKey = (e: KeyboardEvent) => {
      if ((e.target as Element).closest?.("input, select, textarea, dialog") || e.ctrlKey || e.metaKey || e.altKey) return;
      switch (e.key) {
        case ",":
          return goToMoment(moment - 1);
        case ".":
          return goToMoment(moment + 1);
        case "[":
          return stepBefore();
        case "]":
          return goToStep(step + 1);
        case "+":
        case "=":
          return zoomBy(1.5);
        case "-":
          return zoomBy(1 / 1.5);
        case "m":
          return setMessages((m) => (m === "none" ? "node" : m === "node" ? "all" : "none"));
        case "n":
        case "p":
          if (entries.length)
            onVerdict(entries.at((entries.indexOf(entry) + (!chosen.verdict && entry.length ? 0 : e.key === "n" ? 1 : -1)) % entries.length)![0]);
      }
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  });

  const stepText = step >= 0 ? `step ${run.steps[step].number}: ${run.steps[step].name ?? run.steps[step].summary}` : "before the first step";
  const tick = (label: string, on: boolean, set: (on: boolean) => void) => (
    <label key={label} class="tick">
      <input type="checkbox" checked={on} onChange={(e) => set(e.currentTarget.checked)} /> {label}
    </label>
  );
  const head = (
    <header class="run-head">
      <h1 id="run-title" tabIndex={-1}>
        <span class={`badge ${outcome}`}>
          <span aria-hidden="true">{SIGNS[outcome]} </span>
          {LABELS[outcome]}
        </span>{" "}
        {titleOf(result)}
      </h1>
      <p title={result.description}>{result.description}</p>
      {!fileErrorOf(result) && <Command text={data.commands[index]} />}
    </header>
  );
  const source = <Source run={run} at={at} entry={entry} atEntry={Boolean(chosen.verdict)} onStep={goToStep} onVerdict={onVerdict} />;
  if (fileErrorOf(result))
    return (
      <article class="first" aria-labelledby="run-title">
        {head}
        <div class="beside alone">{source}</div>
      </article>
    );

  return (
    <article class="run-view" aria-labelledby="run-title">
      <div class={hasConsole ? "first with-console" : "first"}>
        {head}
        <div class="beside">
          {source}
          <div>
            <Partitions run={run} at={at} when={momentName(run, chosen)} />
            <Entries run={run} entries={entries} open={entry} onVerdict={onVerdict} />
            {hasConsole && (
              <Console
                key={entries.indexOf(entry)}
                run={run}
                at={at}
                event={chosen.event}
                suspects={suspects}
                quoting={entry.filter((verdict) => verdict.events)}
                onMoment={onMoment}
              />
            )}
          </div>
        </div>
        <section class="timeline" aria-labelledby="diagram-head">
          <div class="tools">
            <h2 id="diagram-head">Timeline</h2>
            <span class="steppers">
              <button onClick={stepBefore} aria-label="previous step" title="previous step ([)">
                «
              </button>
              <button onClick={() => goToMoment(moment - 1)} aria-label="previous moment" title="previous moment (,)">
                ‹
              </button>
              <button onClick={() => goToMoment(moment + 1)} aria-label="next moment" title="next moment (.)">
                ›
              </button>
              <button onClick={() => goToStep(step + 1)} aria-label="next step" title="next step (])">
                »
              </button>
            </span>
            <input
              class="slider"
              type="range"
              min={0}
              max={Math.max(0, run.moments.length - 1)}
              value={moment}
              aria-label="moment"
              aria-valuetext={`${seconds(t)}, ${stepText}`}
              onInput={(e) => goToMoment(Number(e.currentTarget.value))}
            />
            <output>
              <a href={link} title="a link to this moment">
                {seconds(t)}
              </a>{" "}
              {stepText}
            </output>
            {tick("rings", rings, setRings)}
            <details class="menu">
              <summary>show</summary>
              <div>
                <label>
                  messages{" "}
                  <select value={messages} onChange={(e) => setMessages(e.currentTarget.value as "none")}>
                    <option value="none">hidden</option>
                    <option value="node">of the selected node</option>
                    <option value="all">all</option>
                  </select>
                </label>
                <label>
                  nodes{" "}
                  <input
                    class="short"
                    value={nodeText}
                    placeholder="all, or 1-3,7"
                    aria-invalid={nodes === undefined}
                    onInput={(e) => setNodeText(e.currentTarget.value)}
                  />
                </label>
                {bootEnd > 0 && tick("booting", showsBoot, setShowsBoot)}
                {tick("merge identical nodes", together, setTogether)}
                <p>
                  {[...SHOWN, ...OPTIONAL].map((kind) =>
                    tick(KIND_LABELS[kind]!, kinds.has(kind), (on) => setKinds(new Set(on ? [...kinds, kind] : [...kinds].filter((one) => one !== kind)))),
                  )}
                </p>
              </div>
            </details>
            <span class="steppers">
              <button aria-label="zoom out" title="zoom out (-)" onClick={() => zoomBy(1 / 1.5)}>
                −
              </button>
              <button aria-label="zoom in" title="zoom in (+)" onClick={() => zoomBy(1.5)}>
                +
              </button>
            </span>
          </div>
          {run.leftOut && <p class="where">This run is incomplete: {run.leftOut}.</p>}
          <p id="diagram-help" class="unseen">
            Arrow keys move from mark to mark: left and right in a lane, up and down between lanes. The table of events below has the same information as text.
          </p>
          <Diagram
            run={run}
            lanes={lanes}
            kinds={kinds}
            messages={messages}
            rings={rings}
            zoom={zoom}
            folded={showsBoot ? 0 : bootEnd}
            at={at}
            node={chosen.node}
            event={chosen.event}
            failures={failures}
            onMoment={onMoment}
          />
        </section>
      </div>
      <Contents run={run} event={chosen.event} />
      <section aria-labelledby="state-head">
        <h2 id="state-head">
          {`Every node at ${seconds(t)}`} <small>changes at this moment are highlighted</small>
        </h2>
        <StateTable run={run} at={at} node={chosen.node} onNode={(node) => onChosen({ ...chosen, node, event: -1 })} />
      </section>
      <section aria-labelledby="events-head">
        <h2 id="events-head">Events</h2>
        <EventTable run={run} at={at} onMoment={onMoment} />
      </section>
      <p class="where facts">
        {[
          plural(run.nodes.length, "node"),
          plural(run.events.count, "event"),
          `${plural(result.callbacks, "callback")} checked`,
          `${seconds(result.virtual_ns)} of virtual time`,
          result.plain ? "the default order of events" : `seed ${result.seed}`,
          `trace ${result.trace}`,
        ].join(" · ")}
      </p>
      <p
        class="unseen"
        role="status"
        aria-live="polite"
      >{`${seconds(t)}, ${stepText}${chosen.event >= 0 ? `: ${eventText(run.events.text[chosen.event], run.nodeName)}` : ""}`}</p>
    </article>
  );
}
