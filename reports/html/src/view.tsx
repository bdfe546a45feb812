/** One run: its failures first, then the scenario beside the diagram, the slider, the states and the events. */
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { data, titleOf, textOf, type Verdict } from "./data";
import { callbackPairs } from "./callbacks";
import { describe, Diagram, SYMBOLS, NODE_SYMBOLS, RESOURCE_SYMBOLS, SERVER_SYMBOLS } from "./diagram";
import { openRun, type Run } from "./run";
import { Source } from "./source";
import { hasPrograms } from "./programs";
import { EventTable, StateTable } from "./tables";
import { failsRun, groupVerdicts, isNote, LABELS, SIGNS, outcomeOf } from "./verdicts";
import { why } from "./why";
import { fields, seconds, eventText, type EventKind } from "./format";
import type { Place } from "./address";

const SHOWN: EventKind[] = ["callback", "call", "reply", "error", "refused", "node", "quorum", "notice", "timer", "ring", "device", "resource", "program"];

/** Longer lists scroll. */
const LONG_LIST = 12;

/** With more nodes than this, nodes with identical histories share a lane by default. */
const MANY_NODES = 12;

export interface Chosen {
  /** the selected moment: after this event */
  at: number;
  node: number;
  event: number;
  verdict: number;
}

/** The initial selection: the run's first failure, else its first hazard or finding, else its end. */
export function opening(run: Run, place: Place): Chosen {
  const failed = run.result.verdicts.findIndex(failsRun);
  const index = failed >= 0 ? failed : run.result.verdicts.findIndex((v) => v.line > 0 && !isNote(v));
  const node = run.nodes.indexOf(place.node);
  if (place.event >= 0 && place.event < run.events.count) return { at: place.event, node, event: place.event, verdict: -1 };
  if (place.t >= 0) return { at: run.eventAt(place.t, place.step >= 0 ? place.step : Infinity), node, event: -1, verdict: -1 };
  return index >= 0 ? atVerdict(run, index) : { at: run.last, node: -1, event: -1, verdict: -1 };
}

export function atVerdict(run: Run, index: number): Chosen {
  const verdict = run.result.verdicts[index];
  return { at: run.eventAt(verdict.time_ns, verdict.step), node: verdict.node === undefined ? -1 : run.nodes.indexOf(verdict.node), event: -1, verdict: index };
}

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

/** A command with a copy button. */
function Command({ text }: { text: string }) {
  const [label, setLabel] = useState("copy");
  const code = useRef<HTMLElement>(null);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      setLabel("copied");
    } catch {
      getSelection()!.selectAllChildren(code.current!);
      setLabel("selected: press Ctrl+C");
    }
  };
  return <p class="command"><code ref={code}>{text}</code><button onClick={copy} aria-label={`copy: ${text}`}>{label}</button></p>;
}

function Failures({ run, chosen, numbers, onVerdict }: { run: Run; chosen: number; numbers: Map<number, number>; onVerdict(index: number): void }) {
  const { verdicts, stuck } = run.result;
  const cards = groupVerdicts(verdicts).filter(([first]) => !isNote(verdicts[first])).sort(([a], [b]) => Number(failsRun(verdicts[b])) - Number(failsRun(verdicts[a])) || a - b);
  if (!cards.length && !stuck) return null;
  const failed = numbers.size + (stuck ? 1 : 0);
  return (
    <section aria-labelledby="failures">
      <h2 id="failures">{failed ? `${failed} ${failed === 1 ? "failure" : "failures"}` : "Warnings, hazards and findings"}</h2>
      {stuck && <div class="card failed"><p><b>did not finish:</b> {stuck}</p></div>}
      <ol class={`cards${cards.length > 1 ? " two" : ""}${cards.length > 4 ? " many" : ""}`}>
        {cards.map((indexes) => <Card key={indexes[0]} run={run} indexes={indexes} numbers={numbers} chosen={chosen} onVerdict={onVerdict} />)}
      </ol>
    </section>
  );
}

/** Remarks are listed as plain lines, each with its step. */
function Notes({ run, onVerdict }: { run: Run; onVerdict(index: number): void }) {
  const { verdicts } = run.result;
  const notes = verdicts.map((_, i) => i).filter((i) => isNote(verdicts[i]));
  if (!notes.length) return null;
  return (
    <section aria-labelledby="notes">
      <h2 id="notes">{notes.length === 1 ? "A remark" : "Remarks"}</h2>
      <ul class="notes">
        {notes.map((i) => (
          <li key={i}>{textOf(verdicts[i]).came} <button class="link where" onClick={() => onVerdict(i)} aria-label={`show the moment: ${locationOf(run, verdicts[i])}`}>{locationOf(run, verdicts[i])}</button></li>
        ))}
      </ul>
    </section>
  );
}

function headOf(verdict: Verdict): string {
  switch (verdict.kind) {
    case "expectation": return verdict.warning ? `Warning ${verdict.warning}, with --strict` : verdict.hazard ? `Hazard H${verdict.hazard}, with --strict` : "Expectation failed";
    case "warning": return `Warning ${verdict.warning}`;
    case "breach": return `Rule ${verdict.rule} was violated`;
    case "hazard": return `Hazard H${verdict.hazard} (documented)`;
    case "finding": return `Known finding: ${verdict.rule}`;
    default: return "Error in the file";
  }
}

const signOf = (verdict: Verdict, index: number, numbers: Map<number, number>) =>
  failsRun(verdict) ? `✗${numbers.get(index)}` : SIGNS[verdict.kind as keyof typeof SIGNS] ?? "▲";

function locationOf(run: Run, verdict: Verdict): string {
  const step = verdict.step === undefined ? null : run.steps[verdict.step];
  return [
    verdict.line ? `${run.result.path}:${verdict.line}:${verdict.column}` : "",
    step ? `step ${step.number} (${step.name ?? step.verb})` : "",
    verdict.node === undefined ? "" : `node ${run.nodeName(verdict.node)}`,
    verdict.client === undefined ? "" : `client ${verdict.client}`,
    `at ${seconds(verdict.time_ns)}`,
  ].filter(Boolean).join(", ");
}

function Card({ run, indexes, numbers, chosen, onVerdict }: { run: Run; indexes: number[]; numbers: Map<number, number>; chosen: number; onVerdict(index: number): void }) {
  const { verdicts } = run.result;
  const shown = indexes.includes(chosen) ? chosen : indexes[0];
  const verdict = verdicts[shown];
  const bad = failsRun(verdict);
  const reasons = useMemo(() => why(run, verdict, atVerdict(run, shown).at), [run, shown]);
  return (
    <li class={`card ${bad ? "failed" : verdict.kind}${indexes.includes(chosen) ? " chosen" : ""}`}>
      <div class="card-head">
        <span class="sign" aria-hidden="true">{signOf(verdict, shown, numbers)}</span>
        <b>{headOf(verdict)}</b>
        {indexes.length === 1 && <button onClick={() => onVerdict(shown)} aria-pressed={shown === chosen}>{shown === chosen ? "shown below" : "show this moment"}</button>}
      </div>
      {indexes.length > 1 && (
        <p class="same">{`${indexes.length} nodes with this result:`} {indexes.map((i) => <button key={i} onClick={() => onVerdict(i)} aria-pressed={i === chosen} aria-label={`show node ${run.nodeName(verdicts[i].node!)}`}>{`${signOf(verdicts[i], i, numbers)} node ${run.nodeName(verdicts[i].node!)}`}</button>)}</p>
      )}
      <Compared run={run} verdict={verdict} />
      {verdict.why && <p class="why"><b>{verdict.warning ? "fix" : "why"}</b> {textOf(verdict).why}</p>}
      {reasons.map((line) => <p key={line} class="why">{line}</p>)}
      <p class="where">{locationOf(run, verdict)}</p>
      {verdict.says && <p class="where"><b>{verdict.rule}:</b> {verdict.says} <i>{verdict.source}</i></p>}
    </li>
  );
}

/** Splits "1. nodelist: {members: [1, 2]}   <- different members" and highlights the annotation. */
function withAnnotation(line: string | undefined) {
  if (line === undefined) return null;
  const [text, remark] = line.split(/\s+<- /);
  return <>{text}{remark && <mark>{` ${remark}`}</mark>}</>;
}

/** Expected and actual side by side: callbacks are aligned, other lists are compared line by line. */
function Compared({ run, verdict }: { run: Run; verdict: Verdict }) {
  const pairs = useMemo(() => callbackPairs(run, verdict), [run, verdict]);
  const text = textOf(verdict);
  const [expected, came] = [text.expected.split("\n"), text.came.split("\n")];
  const caption = expected.length > 1 && expected[0].endsWith(":") ? expected.shift() : "";
  const cameCaption = came.length > 1 && came[0].endsWith(":") ? came.shift() : "";
  if (pairs?.length)
    return <Lists caption={text.expected.split("\n")[0].replace(/:$/, "")} rows={pairs.map((pair) => [pair.expected || "–", <>{pair.came || "–"}{pair.remark && <mark>{` ${pair.remark}`}</mark>}</>, !pair.remark])} />;
  if (!text.expected) return <p>{text.came}</p>;
  if (expected.length < 2 && came.length < 2)
    return (
      <dl class="pairs">
        <div><dt>expected{caption && `: ${caption}`}</dt><dd class="pre">{expected[0]}</dd></div>
        <div><dt>got{cameCaption && `: ${cameCaption}`}</dt><dd class="pre came">{withAnnotation(came[0])}</dd></div>
      </dl>
    );
  return <Lists caption={caption?.replace(/:$/, "") ?? ""} cameCaption={cameCaption?.replace(/:$/, "")} rows={Array.from({ length: Math.max(expected.length, came.length) }, (_, i) => [withAnnotation(expected[i]), withAnnotation(came[i]), false])} />;
}

function Lists({ caption, cameCaption, rows }: { caption: string; cameCaption?: string; rows: [ComponentChildren, ComponentChildren, boolean][] }) {
  return (
    <div class={rows.length > LONG_LIST ? "long" : ""} {...(rows.length > LONG_LIST ? { tabIndex: 0, role: "region", "aria-label": "expected and got" } : {})}>
      <table class="compared">
        <thead><tr><th scope="col">expected{caption && `: ${caption}`}</th><th scope="col">got{cameCaption && `: ${cameCaption}`}</th></tr></thead>
        <tbody>{rows.map(([expected, came, fits], i) => <tr key={i} class={fits ? "fits" : ""}><td class="pre">{expected}</td><td class="pre came">{came}</td></tr>)}</tbody>
      </table>
    </div>
  );
}

function Legend() {
  return (
    <details class="legend">
      <summary>Legend</summary>
      <ul>
        {SHOWN.filter((kind) => kind !== "node").map((kind) => (
          <li key={kind}><svg width="18" height="18" viewBox="-9 -9 18 18" aria-hidden="true"><g class={`mark ${kind}`}><path class="shape" d={SYMBOLS[kind]!.path} /></g></svg> {SYMBOLS[kind]!.name}</li>
        ))}
        {Object.values(NODE_SYMBOLS).map((symbol) => (
          <li key={symbol.name}><svg width="18" height="18" viewBox="-9 -9 18 18" aria-hidden="true"><g class="mark node"><path class="shape" d={symbol.path} /></g></svg> {symbol.name}</li>
        ))}
        {Object.values(SERVER_SYMBOLS).map((symbol) => (
          <li key={symbol.name}><svg width="18" height="18" viewBox="-9 -9 18 18" aria-hidden="true"><g class="mark device"><path class="shape" d={symbol.path} /></g></svg> {symbol.name}</li>
        ))}
        {hasPrograms && Object.values(RESOURCE_SYMBOLS).map((symbol) => (
          <li key={symbol.name}><svg width="18" height="18" viewBox="-9 -9 18 18" aria-hidden="true"><g class="mark resource"><path class="shape" d={symbol.path} /></g></svg> {symbol.name}</li>
        ))}
        {hasPrograms && <li><svg width="34" height="16" aria-hidden="true"><g class="span resource twice"><rect class="body" width="34" height="16" /></g></svg> a resource runs on more nodes than allowed</li>}
        <li>a hollow square: quorum lost, or never gained</li>
        <li><svg width="34" height="18" aria-hidden="true"><g class="gap"><path d="M12,14L16,6M17,14L21,6" /></g></svg> on the time axis: a second or more without visible events</li>
        <li><svg width="34" height="16" aria-hidden="true"><g class="span ring0 quorate"><rect class="body" width="34" height="16" /></g></svg> in a ring, quorate: each ring has a colour and its name, {"{its members}"}</li>
        <li><svg width="34" height="16" aria-hidden="true"><g class="span ring0"><rect class="body" width="34" height="16" /><rect width="34" height="16" fill="url(#no-quorum)" /></g></svg> hatched: not quorate; dotted: its sync has not ended</li>
        <li><svg width="34" height="16" aria-hidden="true"><line class="forming" x1="0" x2="34" y1="8" y2="8" /></svg> under a bar: a real daemon gathers or recovers for its next ring</li>
        <li><svg width="34" height="16" aria-hidden="true"><line class="base" x1="0" x2="34" y1="8" y2="8" /></svg> no bar: the node is down</li>
        <li><svg width="34" height="16" aria-hidden="true"><line class="cut" x1="0" x2="34" y1="8" y2="8" /></svg> the network is cut between the nodes above and below</li>
      </ul>
    </details>
  );
}

function Contents({ run, event }: { run: Run; event: number }) {
  if (event < 0) return null;
  return (
    <section class="contents" aria-label="The selected event">
      <h3>{describe(run, event)}</h3>
      <dl>{fields(run.events.text[event]).map(([key, value]) => <div key={key}><dt>{key}</dt><dd>{value}</dd></div>)}</dl>
    </section>
  );
}

/** Ticks below the slider, for steps and failures. */
function Ticks({ run, failures }: { run: Run; failures: number[] }) {
  const place = (event: number) => `${(100 * Math.max(0, run.momentOf(event))) / Math.max(1, run.moments.length - 1)}%`;
  return (
    <span class="ticks" aria-hidden="true">
      {run.steps.length <= 60 && run.steps.map((step, i) => step.from !== Infinity && <i key={`s${i}`} style={{ left: place(step.from) }} />)}
      {failures.slice(0, 20).map((event, i) => <b key={`f${i}`} style={{ left: place(event) }}>✗</b>)}
    </span>
  );
}

export function RunView({ index, chosen, onChosen, link }: { index: number; chosen: Chosen; onChosen(chosen: Chosen): void; link: string }) {
  const run = useMemo(() => openRun(index), [index]);
  const [kinds, setKinds] = useState(new Set<EventKind>(SHOWN.filter((kind) => kind !== "ring")));
  const [messages, setMessages] = useState<"none" | "node" | "all">("none");
  const [zoom, setZoom] = useState(1);
  const [nodeText, setNodeText] = useState("");
  const nodes = readNodes(run, nodeText);
  const many = run.nodes.length > MANY_NODES;
  const [together, setTogether] = useState(many);
  const lanes = useMemo(() => run.lanes((node) => !nodes || nodes.has(run.nodes[node]), together && !nodes), [run, nodeText, together]);
  const { result } = run;
  const { at } = chosen;
  const t = run.events.t[at] ?? 0;
  const outcome = outcomeOf(result);
  const moment = Math.max(0, run.momentOf(at));
  const step = run.stepAt(at);
  const goTo = (event: number) => onChosen({ ...chosen, at: event, event: -1, verdict: -1 });
  const goToMoment = (number: number) => goTo(run.moments[Math.min(run.moments.length - 1, Math.max(0, number))] ?? 0);
  const goToStep = (number: number) => {
    const wanted = run.steps[Math.min(run.steps.length - 1, Math.max(0, number))];
    if (wanted && wanted.from !== Infinity) goToMoment(run.momentOf(wanted.from));
  };
  const stepBefore = () => goToStep(moment > run.momentOf(run.steps[step]?.from ?? 0) ? step : step - 1);
  const order = result.verdicts.map((_, i) => i).filter((i) => failsRun(result.verdicts[i]));
  const failures = order.map((i, place) => {
    const there = atVerdict(run, i);
    return { at: there.at, node: there.node, client: run.clients.findIndex((client) => client.name === result.verdicts[i].client && (there.node < 0 || client.node === there.node)), label: textOf(result.verdicts[i]).came, number: place + 1 };
  });

  useLayoutEffect(() => {
    const onKey = (e: KeyboardEvent) => {
      if ((e.target as Element).closest?.("input, select, textarea, dialog") || e.ctrlKey || e.metaKey || e.altKey) return;
      const failure = order.indexOf(chosen.verdict);
      switch (e.key) {
        case ",": return goToMoment(moment - 1);
        case ".": return goToMoment(moment + 1);
        case "[": return stepBefore();
        case "]": return goToStep(step + 1);
        case "+": case "=": return setZoom((z) => Math.min(16, z * 1.5));
        case "-": return setZoom((z) => Math.max(1 / 16, z / 1.5));
        case "m": return setMessages((m) => (m === "none" ? "node" : m === "node" ? "all" : "none"));
        case "n": case "p": if (order.length) onChosen(atVerdict(run, order[(failure + (e.key === "n" ? 1 : order.length - 1) + (failure < 0 && e.key === "p" ? 1 : 0)) % order.length]));
      }
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  });

  const stepText = step >= 0 ? `step ${run.steps[step].number}: ${run.steps[step].name ?? run.steps[step].summary}` : "before the first step";
  const onKinds = (kind: EventKind, on: boolean) => {
    const next = new Set(kinds);
    if (on) next.add(kind);
    else next.delete(kind);
    setKinds(next);
  };

  return (
    <article class="run-view" aria-labelledby="run-title">
      <header class="run-head">
        <h1 id="run-title" tabIndex={-1}><span class={`badge ${outcome}`}><span aria-hidden="true">{SIGNS[outcome]} </span>{LABELS[outcome]}</span> {titleOf(result)}</h1>
        <p>{result.description}</p>
        <Command text={data.commands[index]} />
        <details class="facts"><summary>{`${result.path}:${result.line}, ${run.nodes.length} nodes, ${run.events.count.toLocaleString("en")} events`}</summary>
          <dl>
            <div><dt>choices</dt><dd>{result.plain ? "the default order of events" : `random, from seed ${result.seed}`}</dd></div>
            <div><dt>trace</dt><dd><code>{result.trace}</code></dd></div>
            <div><dt>callbacks checked</dt><dd>{result.callbacks}</dd></div>
            <div><dt>virtual time</dt><dd>{seconds(result.virtual_ns)}</dd></div>
          </dl>
        </details>
      </header>
      <Failures run={run} chosen={chosen.verdict} numbers={new Map(order.map((i, place) => [i, place + 1]))} onVerdict={(i) => onChosen(atVerdict(run, i))} />
      <Notes run={run} onVerdict={(i) => onChosen(atVerdict(run, i))} />
      <section class="moment" aria-labelledby="moment">
        <h2 id="moment" class="unseen">The moment</h2>
        <div class="tools">
          <span class="steppers">
            <button onClick={stepBefore} aria-label="previous step" title="previous step ([)">|◀</button>
            <button onClick={() => goToMoment(moment - 1)} aria-label="previous moment" title="previous moment (,)">◀</button>
            <button onClick={() => goToMoment(moment + 1)} aria-label="next moment" title="next moment (.)">▶</button>
            <button onClick={() => goToStep(step + 1)} aria-label="next step" title="next step (])">▶|</button>
          </span>
          <span class="slider-box">
            <input class="slider" type="range" min={0} max={Math.max(0, run.moments.length - 1)} value={moment} aria-label="moment" aria-valuetext={`${seconds(t)}, ${stepText}`}
              onInput={(e) => goToMoment(Number(e.currentTarget.value))} />
            <Ticks run={run} failures={failures.map((failure) => failure.at)} />
          </span>
          <output><b>{seconds(t)}</b> <span>{stepText}</span></output>
          <a href={link} title="a link to this moment">link</a>
        </div>
      </section>
      <div class="beside">
        <section aria-labelledby="source-head">
          <h2 id="source-head">Scenario</h2>
          <Source run={run} at={at} verdict={chosen.verdict} onStep={goToStep} />
        </section>
        <section aria-labelledby="diagram-head" class="diagram-part">
          <div class="head-tools">
            <h2 id="diagram-head">What happened</h2>
            <label>messages <select value={messages} onChange={(e) => setMessages(e.currentTarget.value as "none")}>
              <option value="none">hidden</option><option value="node">of the selected node</option><option value="all">all</option>
            </select></label>
            {run.nodes.length > 2 && <label class="tick" title="nodes with the same history share one lane"><input type="checkbox" checked={together} onChange={(e) => setTogether(e.currentTarget.checked)} /> merge identical</label>}
            <label>nodes <input class="short" value={nodeText} placeholder="all" aria-invalid={nodes === undefined} onInput={(e) => setNodeText(e.currentTarget.value)} title={`such as ${run.nodeName(run.nodes[0])}${run.nodes.length > 1 ? `,${run.nodeName(run.nodes[1])}` : ""}, or ids: 1-3,7`} /></label>
            <span class="steppers"><button aria-label="zoom out" title="zoom out (-)" onClick={() => setZoom(Math.max(1 / 16, zoom / 1.5))}>−</button><button aria-label="zoom in" title="zoom in (+)" onClick={() => setZoom(Math.min(16, zoom * 1.5))}>+</button></span>
            <details class="menu"><summary>marks</summary><div>{SHOWN.concat("queue").map((kind) => <label key={kind} class="tick"><input type="checkbox" checked={kinds.has(kind)} onChange={(e) => onKinds(kind, e.currentTarget.checked)} /> {SYMBOLS[kind]!.name}</label>)}</div></details>
          </div>
          {run.leftOut && <p class="where">This run is incomplete: {run.leftOut}.</p>}
          <p id="diagram-help" class="unseen">Arrow keys move from mark to mark: left and right in a lane, up and down between lanes. The table of events below has the same information as text.</p>
          <Diagram run={run} lanes={lanes} kinds={kinds} messages={messages} zoom={zoom} at={at} node={chosen.node} event={chosen.event} failures={failures}
            onMoment={(moment, node, mark) => onChosen({ at: moment, node, event: mark, verdict: -1 })} />
          <Legend />
          <Contents run={run} event={chosen.event} />
        </section>
      </div>
      <section aria-labelledby="state-head">
        <h2 id="state-head">{`Every node at ${seconds(t)}`} <small>changes at this moment are highlighted</small></h2>
        <StateTable run={run} at={at} node={chosen.node} onNode={(node) => onChosen({ ...chosen, node, event: -1 })} />
      </section>
      <section aria-labelledby="events-head">
        <h2 id="events-head">Events</h2>
        <EventTable run={run} at={at} onMoment={(moment, node, mark) => onChosen({ at: moment, node, event: mark, verdict: -1 })} />
      </section>
      <p class="unseen" role="status" aria-live="polite">{`${seconds(t)}, ${stepText}${chosen.event >= 0 ? `: ${eventText(run.events.text[chosen.event], run.nodeName)}` : ""}`}</p>
    </article>
  );
}
